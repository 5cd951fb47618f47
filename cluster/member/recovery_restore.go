package member

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"okienko/cluster"
	"okienko/cluster/backup"
	"okienko/cluster/internal/blob"
	"okienko/cluster/joining"
	"okienko/cluster/member/internal/backups"
	"okienko/cluster/member/internal/fault"
	"okienko/cluster/member/internal/media"
	"okienko/cluster/member/internal/upgrade"
	"okienko/internal/status/feed"
	"okienko/internal/sys/durable"
	"okienko/internal/sys/logfile"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
)

// A restore continues an office from a backup, on a new machine. The backup is encrypted to the
// recovery key, which the office keeps on paper. That key also decrypts the key of the office's
// certificate authority, so the machine can sign its own certificate and the new incarnation (see
// recovery_incarnation.go). recovery_tentative.go covers the case that the old office still works.

// Restoring holds the parameters for restoring an office from a backup.
type Restoring struct {
	Dir       string   // data folder; may contain only backups
	Key       string   // the recovery key, as a person types it
	Machine   string   // the machine's display name
	Addresses []string // where its member will listen
	Version   string   // program version, for display
	Now       time.Time

	Beside string          // the folder that contains the backup, and beside it its pictures and films
	Lacks  func(files int) // called with the number of missing pictures and films; may be nil

	Network cluster.Network // on which to look for the office; nil means the real one
	Beacons bool            // look beyond the addresses in the backup
	Anyway  bool            // replace the office if any of it answers, even if it works

	Silent func(names []string) // called with the members that do not answer; may be nil
}

// Restore creates a new machine's data folder from a backup. The office continues there in its
// next incarnation, with this machine, in the manager's role, as its only member. Machines of the
// old incarnation set their stores aside and follow. The error is a *cluster.RemainsError if some of
// them work or have newer data.
//
// Everything is built and verified in a temporary sibling folder before it is moved into place, so
// an error leaves nothing behind.
func Restore(from io.Reader, r Restoring) (backup.Header, *office.State, error) {
	if err := checkOnlyBackups(r.Dir); err != nil {
		return backup.Header{}, nil, err
	}

	if err := os.MkdirAll(filepath.Dir(r.Dir), 0o700); err != nil {
		return backup.Header{}, nil, fault.Storage(r.Dir, err)
	}
	tempDir, err := os.MkdirTemp(filepath.Dir(r.Dir), filepath.Base(r.Dir)+"-restoring-")
	if err != nil {
		return backup.Header{}, nil, fault.Storage(r.Dir, err)
	}
	defer os.RemoveAll(tempDir) // empty or gone after a successful move

	header, state, err := r.build(tempDir, from)
	if err == nil {
		err = r.moveIntoPlace(tempDir)
	}
	if fault.IsDiskFull(err) {
		err = fault.Storage(r.Dir, err)
	}
	if err != nil {
		return backup.Header{}, nil, err
	}
	return header, state, nil
}

// checkOnlyBackups returns an error if dir contains anything but backups, logs and unused keys.
func checkOnlyBackups(dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fault.Storage(dir, err)
	}

	for _, e := range entries {
		isAllowed := e.Name() == backups.DefaultFolder || e.Name() == logfile.Folder || isUnusedIdentityFolder(dir, e.Name())
		if !isAllowed {
			remedy := fmt.Sprintf("A backup is restored into an empty data folder. Rename this one to %s: "+
				"the restored office then finds the keys to residents' contacts in it. Nothing was changed.", joining.AsidePath(dir, time.Now()))
			return fault.New(feed.WrongOffice, dir, fmt.Errorf("there is data in the folder: %s", e.Name()), remedy)
		}
	}
	return nil
}

// isUnusedIdentityFolder reports whether name is an identity folder as a failed join leaves it: with nothing but keys.
func isUnusedIdentityFolder(dir, name string) bool {
	folder := string(joining.FolderIn(dir))
	files, err := os.ReadDir(folder)
	if err != nil || name != filepath.Base(folder) {
		return false
	}
	isNoKey := func(f fs.DirEntry) bool { return filepath.Ext(f.Name()) != ".key" }
	return !slices.ContainsFunc(files, isNoKey)
}

// nextIncarnation returns the unsigned incarnation that supersedes the backup and what remains of the
// office. An incarnation is the office's history from one rescue or restore to the next, and machines
// follow the one with the highest number. The result may be used only if the error is nil.
func (r Restoring) nextIncarnation(h backup.Header, s *machines.State) (joining.Incarnation, error) {
	// The remains are the answers of the old members that are still on. They outweigh the backup if
	// the office works or has newer data.
	remains, err := cluster.FindRemains(context.Background(), r.Network, s, r.Beacons)
	if err == nil && !r.Anyway && remains.Outweigh(h.Made) {
		err = &cluster.RemainsError{Remains: remains}
	}
	if r.Silent != nil {
		r.Silent(remains.Silent(s))
	}

	// The office may have had more incarnations since the backup, which only machines that are silent
	// now know of. So the number is taken from the clock: it rises faster than anybody recovers, and
	// fits 32 bits.
	const secondsPerNumber = 5
	number := max(h.Incarnation+1, int(r.Now.Unix()/secondsPerNumber))

	// Anyway overrides only machines that answer. If none does, as when the cable was pulled after
	// the warning, the office may go on working for months, and must not yield to this copy then.
	// Such an incarnation is Tentative: machines whose office went on working do not follow it.
	overrides := r.Anyway && len(remains) > 0
	next := joining.Incarnation{Number: number, Began: r.Now, Addresses: r.Addresses, Tentative: !overrides}

	// Outnumber every incarnation that answered. A spell is a period in which a machine saw the
	// office work, so Sighted becomes the last time at which the overridden office is known to have
	// worked.
	for _, sighting := range remains {
		next.Number = max(next.Number, sighting.Incarnation+1)
		for _, spell := range sighting.Spells {
			if overrides && spell.Until.After(next.Sighted) {
				next.Sighted = spell.Until
			}
		}
	}
	return next, err
}

// build creates the contents of the new data folder in dir.
func (r Restoring) build(dir string, from io.Reader) (backup.Header, *office.State, error) {
	secret, _, err := joining.ParseRecoveryKey(r.Key)
	if err != nil {
		return backup.Header{}, nil, err
	}

	blobs, err := blob.Open(filepath.Join(dir, blobFolder), nil)
	if err != nil {
		return backup.Header{}, nil, err
	}
	header, state, err := backup.Read(from, secret, blobs.Take)
	if err != nil {
		return header, nil, err
	}

	authority, err := cluster.OpenOffice(&state.Machines, r.Key)
	if err != nil {
		return header, nil, err
	}
	incarnation, err := r.nextIncarnation(header, &state.Machines)
	if err != nil {
		return header, nil, err
	}

	if err := r.restoreMedia(dir, header, secret); err != nil {
		return header, nil, err
	}

	folder := joining.FolderIn(dir)
	keys, err := folder.Keys()
	if err != nil {
		return header, nil, err
	}

	before := state.Queue
	creds, err := r.registerMachine(state, authority, keys, secret)
	if err != nil {
		return header, nil, fmt.Errorf("admit this machine into the office: %w", err)
	}

	// Admitting the machine has moved the state's time from the backup to the present, and the
	// rules may have recorded that jump (ClockJumps, RecentClockJumps, Doubts). That is undone here, because
	// BeginAnew must take this step itself to see how much is lost.
	if q := &state.Queue; q.Now > before.Now {
		q.Now = before.Now
		q.ClockJumps = before.ClockJumps
		q.RecentClockJumps = before.RecentClockJumps
		q.Doubts = before.Doubts
		q.Level = before.Level
	}

	entry, _ := state.Machines.Machine(machines.ID(creds.Machine)) // the register adds a number to a name that is taken
	incarnation.Machine = creds.Machine
	incarnation.Name = entry.Name
	incarnation.Backup = header.Made.Time()
	incarnation, err = authority.Begin(incarnation)
	if err != nil {
		return header, nil, err
	}

	old, err := BeginAnew(dir, Anew{
		Machine:     creds.Machine,
		State:       state,
		Index:       header.Index,
		Term:        header.Term,
		Incarnation: incarnation,
		Now:         r.Now,
	})
	if err == nil {
		err = os.Remove(old) // empty: there was no store
	}
	if err != nil {
		return header, nil, err
	}

	if err := upgrade.SkipTrial(dir, &state.Machines); err != nil {
		return header, nil, err
	}
	return header, state, folder.Keep(creds)
}

// restoreMedia copies the pictures and films from beside the backup into the new data folder.
func (r Restoring) restoreMedia(dir string, h backup.Header, secret string) error {
	files, err := blob.Open(filepath.Join(dir, media.Folder), nil)
	if err != nil {
		return err
	}
	lacks, err := backup.ReadMedia(r.Beside, h, secret, files)
	if r.Lacks != nil {
		r.Lacks(lacks)
	}
	return err
}

// registerMachine creates this machine's credentials, registers it, and re-encrypts to it the secrets that
// the recovery key opens.
func (r Restoring) registerMachine(s *office.State, authority joining.Authority, keys joining.Keys, secret string) (joining.Credentials, error) {
	creds := joining.Credentials{Office: s.Machines.Office, Role: string(machines.Admin), Name: r.Machine, Keeps: true}
	var err error
	creds.Machine, err = joining.MachineID(&keys.Machine.PublicKey)
	if err != nil {
		return creds, err
	}

	subject := joining.Subject{Machine: creds.Machine, Role: creds.Role, Office: creds.Office}
	cert, err := authority.Issue(&keys.Machine.PublicKey, subject, r.Now)
	if err != nil {
		return creds, err
	}
	creds.Certificate = cert.Raw

	for _, a := range s.Machines.Authorities {
		creds.Authorities = append(creds.Authorities, a.Certificate)
	}
	for _, a := range r.Addresses {
		creds.Members = append(creds.Members, joining.Address{Machine: creds.Machine, Address: a})
	}

	key := joining.KeyHash(cert)
	err = r.apply(s, creds.Machine, 1, machines.RegisterMachine{Machine: machines.Machine{
		ID:        machines.ID(creds.Machine),
		Name:      r.Machine,
		Role:      machines.Admin,
		Keeps:     true,
		StaysOn:   true,
		Key:       hex.EncodeToString(key[:]),
		Recipient: keys.Recipient,
		Addresses: r.Addresses,
		Level:     office.Level,
		Version:   r.Version,
		Serial:    cert.SerialNumber.Text(16),
		Expires:   queue.At(cert.NotAfter),
	}})
	if err != nil {
		return creds, err
	}

	// The machines that can decrypt the office's key may all be gone.
	sealed, err := authority.SealKey(s.Machines.KeyRecipients()...)
	if err != nil {
		return creds, err
	}
	due := []office.Command{
		machines.SealAuthority{Sealed: sealed},
		machines.ConfirmRecoveryKey{Recovery: s.Machines.Recovery}, // a person has just typed the key
	}
	due = append(due, resealAllSecrets(s, secret)...)
	for i, c := range due {
		if err := r.apply(s, creds.Machine, uint64(i+2), c); err != nil { // RegisterMachine was command 1
			return creds, err
		}
	}
	return creds, nil
}

// apply applies a command directly to the state, before the new log starts.
func (r Restoring) apply(s *office.State, machine string, seq uint64, c office.Command) error {
	step := s.Apply(office.Envelope{
		At:      queue.At(r.Now),
		Origin:  machine,
		Client:  "restore-" + machine,
		Seq:     seq,
		Level:   recoveryLevel(s),
		Own:     true,
		Command: c,
	})
	if step.Answer.Refusal != nil {
		return step.Answer.Refusal
	}
	return nil
}

// moveIntoPlace moves the new files into the data folder. The identity goes last, because it marks the
// machine as joined.
func (r Restoring) moveIntoPlace(from string) error {
	identity := filepath.Base(string(joining.FolderIn(from)))
	if isUnusedIdentityFolder(r.Dir, identity) {
		if err := os.RemoveAll(filepath.Join(r.Dir, identity)); err != nil {
			return err
		}
	}

	// An empty or missing data folder is replaced whole. One that holds backups or logs is filled entry by entry.
	if err := os.Remove(r.Dir); err == nil || errors.Is(err, fs.ErrNotExist) {
		if err := durable.Rename(from, r.Dir); err != nil {
			return err
		}
		return durable.SyncFolder(filepath.Dir(r.Dir))
	}

	entries, err := os.ReadDir(from)
	if err != nil {
		return err
	}

	// The first pass moves everything but the identity, and the second only the identity.
	for _, identityPass := range []bool{false, true} {
		for _, e := range entries {
			if (e.Name() == identity) != identityPass {
				continue
			}
			if err := durable.Rename(filepath.Join(from, e.Name()), filepath.Join(r.Dir, e.Name())); err != nil {
				return err
			}
		}
		if err := durable.SyncFolder(r.Dir); err != nil {
			return err
		}
	}
	return nil
}
