package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"okienko/cluster"
	"okienko/cluster/backup"
	"okienko/cluster/member"
	"okienko/internal/machine/config"
	"okienko/internal/machine/rejoin"
	"okienko/internal/sys/version"
)

// restore restores the office on this machine from a backup.
func restore(flags *flag.FlagSet) func(context.Context, string) error {
	from := flags.String("from", "", "the backup `file` to restore (required)")
	key := flags.String("key", "-", "read the recovery key from this `file`, or from standard input if it is -")
	name := flags.String("name", hostname(), "this machine's `name`, as staff will see it")
	anyway := flags.Bool("anyway", false, "restore even if the office is still running or has newer data; that data is then lost")
	stage := flags.Bool("stage", false, "used by Management: restore into a separate folder, which replaces the data folder at Management's next start")

	return func(_ context.Context, file string) error {
		if *from == "" {
			return errors.New("-from is required: pass the backup file to restore")
		}
		m, err := config.ReadMachine(file)
		if err != nil {
			return err
		}

		if !m.Joins { // a restore gives a new identity, but this machine file fixes one
			return errNamedInFile
		}
		if *stage { // the old member keeps its folder and port until Management's next start
			m.Data = rejoin.RestoredFolder(m)
		} else if err := checkPortFree(m.Listen); err != nil {
			return err
		}
		return restoreFrom(m, *from, *key, *name, *anyway)
	}
}

// printProgress prints the progress of reading a backup, for the user or for the window that ran the
// subcommand.
func printProgress(percent int) error {
	if percent%10 == 0 {
		fmt.Printf("Read: %d %%\n", percent)
	}
	return nil
}

// restoreFrom restores the backup at the path from into the machine's data folder, and prints what
// to do next. key, name and anyway are the flags of those names.
func restoreFrom(m config.Machine, from, key, name string, anyway bool) error {
	secret, err := readRecoveryKey(key)
	if err != nil {
		return err
	}
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer in.Close()

	var missingMedia int
	var unreachable []string // the members that did not answer
	header, state, err := member.Restore(backup.Watched(in, printProgress), member.Restoring{
		Dir:       m.Data,
		Key:       secret,
		Machine:   name,
		Addresses: cluster.Reachable(m.Listen),
		Version:   version.Text(),
		Now:       time.Now(),
		Beside:    filepath.Dir(from),
		Lacks:     func(files int) { missingMedia = files },
		Beacons:   true,
		Anyway:    anyway,
		Silent:    func(names []string) { unreachable = names },
	})
	if remains, ok := errors.AsType[*cluster.RemainsError](err); ok {
		return withAlternative(remains)
	}
	if err != nil {
		return explainBackupError(from, err)
	}

	fmt.Printf("The office is restored on this machine.\n%s\n"+
		"Changes after the backup are lost. Start this machine with \"okienko-member run\", and then the others, which switch\n"+
		"to it automatically. Remove lost machines, repeat any removals made after the backup, and choose a backup folder.\n"+
		"Bring newer appointments and calendar entries back under \"Needs attention\" in Management, or enter them again.\n"+
		"Residents' contacts, the mail password and the SMS token come back only if this machine or another old one had them.\n"+
		"Otherwise type the password and the token again.\n",
		backupSummary(header, state, missingMedia))
	if anyway {
		fmt.Println("Start this machine within 24 hours. If the old office keeps working for longer, its machines refuse the restore.")
	}
	if len(unreachable) > 0 {
		warnOfUnreachable(unreachable, m.Data)
	}
	return nil
}

// warnOfUnreachable names the machines that did not answer. It asks for no confirmation, since
// scripts restore too. The old machines learn of a restore only when its member starts, so the user
// can still back out.
func warnOfUnreachable(names []string, data string) {
	fmt.Printf("\nWARNING: these machines did not answer, and may have newer data than the backup: %s.\n"+
		"If they are only switched off, do not start this machine. Move its folder %s away\n"+
		"and switch them on: nothing is lost then. Once this machine runs, they switch to it and set their newer data aside.\n"+
		"Management can then bring back the appointments in it, but no tickets or settings.\n", strings.Join(names, ", "), data)
}

// withAlternative adds advice to the error that machines of the office still work or have newer
// data than the backup.
func withAlternative(e *cluster.RemainsError) error {
	advice := "If its manager's computer is lost, start Management here and choose \"Manage this office with the recovery key\"."
	if !e.Works() {
		advice = fmt.Sprintf("That machine has data up to %s. Switch the other machines on, or run \"okienko-member recover\" there.", formatMoment(e.Newest()))
	}
	return fmt.Errorf("%w. Nothing was changed.\n%s\nTo test the backup, use \"okienko-member backup -check\". To replace that data with the backup, pass -anyway", e, advice)
}
