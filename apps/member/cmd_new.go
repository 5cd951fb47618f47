package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"net"
	"os"
	"strings"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member"
	"okienko/internal/machine/config"
	"okienko/internal/machine/enrol"
	"okienko/internal/machine/supervisor"
	"okienko/internal/status/feed"
	"okienko/internal/sys/clock"
	"okienko/internal/sys/durable"
	"okienko/internal/sys/version"
)

// discover lists the offices that broadcast on the network.
func discover(ctx context.Context, file string) error {
	if _, err := config.ReadMachine(file); err != nil {
		return err
	}
	found := joining.Look(ctx, enrol.ListenFor, nil)
	if len(found) == 0 {
		fmt.Println("No office was found. Many networks block broadcasts, so try \"okienko-member join\" with -at and a member's address.")
	}
	for _, o := range found {
		fmt.Printf("%s\n  office %s, at %s\n", o.Name, o.Office, strings.Join(o.Addresses, ", "))
	}
	return nil
}

// newOffice creates an office with this machine as its first member.
func newOffice(flags *flag.FlagSet) func(context.Context, string) error {
	name := flags.String("name", hostname(), "this machine's `name`, as staff will see it")
	anyway := flags.Bool("anyway", false, "create the office even if another office is found on the network")
	aside := flags.Bool("set-aside", false, "if this machine already belongs to an office, rename its data folder first")
	empty := flags.Bool("empty", false, "start without an office file, and set the office up in Management")
	unproven := flags.String("unproven", "", "used by Management: create an office with this `name`, which stays inactive until its recovery key is confirmed")
	keyFile := flags.String("recovery-file", "", "write the recovery key to this `file` instead of printing it")

	return func(ctx context.Context, file string) error {
		m, err := readUnjoinedMachine(ctx, file, *aside)
		if err != nil {
			return err
		}
		if err := checkOfficeFile(m.Office, *empty); err != nil {
			return err
		}
		if err := checkPortFree(m.Listen); err != nil {
			return err
		}
		if found := otherOffices(ctx, *anyway); len(found) > 0 {
			return fmt.Errorf("there is already an office on this network: %s at %s. Join it with \"okienko-member join\", or pass -anyway to create another office",
				found[0].Name, strings.Join(found[0].Addresses, ", "))
		}

		if err := reserveKeyFile(*keyFile); err != nil {
			return err
		}
		recovery, err := cluster.Found(joining.Folder(m.Identity), cluster.Founding{
			Machine:   *name,
			Addresses: cluster.Reachable(m.Listen),
			Version:   version.Text(),
			Unproven:  *unproven != "",
			Office:    *unproven,
		}, clock.Now())
		if err != nil {
			return errors.Join(err, releaseKeyFile(*keyFile))
		}

		fmt.Println("The office was created. Start its first member with \"okienko-member run\".")
		return outputRecoveryKey(recovery, *keyFile)
	}
}

// reserveKeyFile creates the file for the recovery key. It refuses an existing file, which may hold the
// only copy of another office's key.
func reserveKeyFile(keyFile string) error {
	if keyFile == "" {
		return nil
	}
	f, err := os.OpenFile(keyFile, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if errors.Is(err, fs.ErrExist) {
		return fmt.Errorf("%s already exists, and may contain the only copy of a key: choose another file with -recovery-file. Nothing was changed", keyFile)
	}
	if err != nil {
		return fmt.Errorf("the recovery key could not be written: %w. Nothing was changed", err)
	}
	return f.Close()
}

// releaseKeyFile removes the reserved file when there is no key to write.
func releaseKeyFile(keyFile string) error {
	if keyFile == "" {
		return nil
	}
	return os.Remove(keyFile)
}

// checkOfficeFile checks that there is a valid office file or, if the office is to start empty, that there
// is none: an existing file would be read regardless.
func checkOfficeFile(file string, empty bool) error {
	if !empty {
		for _, warning := range config.OfficeWarnings(file) {
			fmt.Fprintln(os.Stderr, warning)
		}
		_, err := config.ReadOffice(file)
		if _, statErr := os.Stat(file); errors.Is(statErr, fs.ErrNotExist) {
			return fmt.Errorf("%w\nCreate this office file, or pass -empty to set the office up in Management", err)
		}
		return err
	}

	if _, err := os.Stat(file); !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("-empty cannot be used while there is an office file: move %s away, or omit -empty", file)
	}
	return nil
}

// otherOffices returns the offices found on the network, or nil if anyway is set.
func otherOffices(ctx context.Context, anyway bool) []joining.Seen {
	if anyway {
		return nil
	}
	return joining.Look(ctx, enrol.ListenFor, nil)
}

// outputRecoveryKey prints the recovery key or writes it to keyFile. The key is stored nowhere else.
func outputRecoveryKey(recovery, keyFile string) error {
	if keyFile != "" {
		if err := durable.WriteFile(keyFile, []byte(recovery+"\n"), 0o600); err != nil {
			return fmt.Errorf("the recovery key is in use, but could not be written: %w. Write it down now: %s", err, recovery)
		}
		fmt.Printf("The recovery key is in %s. Print it, put the paper into a safe, and delete the file.\n", keyFile)
		return nil
	}
	fmt.Printf("\nRecovery key:\n\n    %s\n\nWrite it down and put it into a safe. You need it to restore a backup or to rescue the\noffice. It is not stored anywhere, and will not be shown again.\n", recovery)
	return nil
}

// errNamedInFile means that the machine cannot take a new identity, because its machine file sets
// the identity.
var errNamedInFile = errors.New("this machine file is for an office that is set up from files: to use this command, remove \"id\", \"members\" and \"keys\" from it")

// readUnjoinedMachine reads the machine file and checks that the machine does not belong to an
// office yet. If it does and aside is set, the member is stopped and the data folder is renamed, so
// that the machine can start afresh. The keys to contacts wait there for rejoin.CarryKeys.
func readUnjoinedMachine(ctx context.Context, file string, aside bool) (config.Machine, error) {
	m, err := config.ReadMachine(file)
	if err != nil {
		return m, err
	}
	if !m.Joins {
		return m, errNamedInFile
	}

	if !joining.Belongs(m.Data) {
		return m, nil
	}
	if !aside {
		return m, &member.Fault{
			Trouble: feed.WrongOffice, What: m.Data, Err: errors.New("the folder already contains an office's data"),
			Remedy: "To leave that office, pass -set-aside, which renames the folder and keeps it. Nothing was changed.",
		}
	}

	if err := supervisor.Stop(ctx, m.Data); err != nil {
		return m, err
	}
	oldData, err := joining.SetAside(m.Data, time.Now())
	if err != nil {
		return m, fmt.Errorf("%w. If a member or a window is still running, stop it first", err)
	}
	fmt.Printf("The old data is kept in %s.\n", oldData)
	return m, nil
}

// checkPortFree returns a [member.Fault] if the member could not listen on address.
func checkPortFree(address string) error {
	l, err := net.Listen("tcp", address)
	if err != nil {
		return &member.Fault{
			Trouble: feed.PortTaken, What: address, Err: err,
			Remedy: "Another program uses this port. Stop that program, or set another address under \"listen\" in the machine file.",
		}
	}
	return l.Close()
}

func hostname() string {
	name, err := os.Hostname()
	if err != nil {
		return "first machine"
	}
	return name
}
