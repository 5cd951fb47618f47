package appshell

import (
	"errors"
	"fmt"
	"log"
	"log/slog"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"
	_ "time/tzdata" // Windows brings no time zones

	"okienko/cluster"
	"okienko/internal/machine/config"
	"okienko/internal/machine/identity"
	"okienko/internal/machine/machinefile"
	"okienko/internal/machine/secrets"
	"okienko/internal/sys/localstore"
	"okienko/internal/sys/logfile"
	"okienko/internal/sys/version"
)

// Shell holds the settings, keys and log of the machine on which a window runs. A program gets
// it from [Open], and then calls [Shell.Connect] to reach the office.
type Shell struct {
	File     string // the path of the machine file
	Machine  config.Machine
	Identity *cluster.Identity
	Zone     *time.Location
	Log      *slog.Logger
	Keyring  *secrets.Keyring  // decrypts the secrets shared with this machine
	Journal  *localstore.Store // nil before OpenJournal, or if it cannot be opened

	credentialStore cluster.CredentialStore
	slotLock        *os.File               // held until the process exits; see identity.LockSlot
	restart         atomic.Bool            // set by Link.Restart
	language        atomic.Pointer[string] // nil until SetLanguage is called
}

// SetLanguage notes the language that a member of staff has chosen in the window.
func (s *Shell) SetLanguage(code string) { s.language.Store(&code) }

// Language returns the language for staff: the chosen one, or else the machine's.
func (s *Shell) Language() string {
	if code := s.language.Load(); code != nil {
		return *code
	}
	return s.Machine.Language
}

// LogToFile makes the window's log, the toolkit's messages and the trace of a crash go into the data
// folder too.
func (s *Shell) LogToFile(window string) {
	out := logfile.Tee(s.Machine.Data, window)
	s.Log = logfile.Logger(out)
	log.SetOutput(out)
	logfile.RecordCrashes(s.Machine.Data, window)
	s.Log.Info("started", "version", version.Text())
}

// LogFailure writes to a window's log why the window cannot start. args are as for [Open].
func LogFailure(args []string, window string, err error) {
	log := logfile.Logger(logfile.Open(machinefile.Data(args), window))
	if mistakes, ok := errors.AsType[config.Mistakes](err); ok {
		log.Error("cannot start", "version", version.Text(), "mistakes", mistakes.Positions())
		return
	}
	log.Error("cannot start", "version", version.Text(), "error", err)
}

// MustRestart reports whether the program is to start anew now that its window has closed: on
// request, or because the office has removed the machine and it has to join again.
func (s *Shell) MustRestart() bool {
	return s.restart.Load() || s.Machine.Joins && !identity.BelongsToOffice(s.Machine)
}

// OpenJournal opens the window's journal, which holds data that must survive a crash. A window works
// without one, so a failure is only logged. A damaged journal is quarantined next to the new one.
func (s *Shell) OpenJournal(window string) {
	path := filepath.Join(s.Machine.Data, window+".journal")
	err := os.MkdirAll(s.Machine.Data, 0o700)
	if err == nil {
		s.Journal, err = localstore.Open(path)
	}

	switch {
	case err != nil:
		s.Log.Warn("the window keeps nothing over a crash", "error", err)
	case s.Journal.QuarantinedPath() != "":
		s.Log.Warn("the window's journal was damaged, and something in it may be lost", "set aside", s.Journal.QuarantinedPath())
	}
}

// fallbackZone is the time zone used when no office file gives one.
const fallbackZone = "Europe/Warsaw"

// Open reads the machine file named in args, or else the installed one. A config.Mistakes error
// lists every mistake in the files. If only the keys or the saved incarnation cannot be loaded,
// Open may return an incomplete shell along with the error.
func Open(args []string) (*Shell, error) {
	file, err := machinefile.Find(args)
	if err != nil {
		return nil, err
	}

	s := &Shell{File: file, Log: logfile.Logger(os.Stderr)}
	s.Machine, err = config.ReadMachine(file)
	if err != nil {
		return nil, err
	}

	var keysErr error // reported after any mistakes in the office file
	s.Identity, s.credentialStore, keysErr = identity.Load(&s.Machine)

	// A machine with Joins set gets its keys by joining an office, rather than from its machine
	// file. If it has none, it has not joined yet.
	if keysErr != nil && s.Machine.Joins {
		return nil, fmt.Errorf("%w: %w", ErrNoOffice, keysErr)
	}

	// Only a member, which stores a replica of the office's log, reads the office file.
	zone := fallbackZone
	if s.Machine.Member {
		office, err := s.Machine.ReadOffice()
		if err != nil {
			return nil, err
		}
		if office.Zone != "" {
			zone = office.Zone
		}
	}
	s.Zone, err = time.LoadLocation(zone)
	if err != nil {
		return nil, fmt.Errorf("time zone of the office: %w", err)
	}

	if keysErr != nil {
		return s, keysErr
	}
	s.Keyring = secrets.New(s.Identity.SealingKey())
	return s, s.loadIncarnation()
}

// loadIncarnation gives the identity the office's newest incarnation from the data folder, and has
// newer ones saved there. The incarnation is a number that rises each time the office is rescued or
// restored. It tells the computers from before that event from the computers after it.
func (s *Shell) loadIncarnation() error {
	warn := func(msg string, args ...any) { s.Log.Warn(msg, args...) } // LogToFile replaces the log later
	return identity.TrackIncarnation(s.Identity, s.Machine.Data, warn)
}

// ErrNoOffice means that the machine is configured to join by code but has not joined yet. Its
// window offers to do so.
var ErrNoOffice = errors.New("this machine belongs to no office yet")
