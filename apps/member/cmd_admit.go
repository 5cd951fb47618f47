package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member"
	"okienko/internal/machine/config"
	"okienko/internal/machine/enrol"
	"okienko/internal/sys/version"
)

// admit makes this machine a manager's computer of a running office, with the recovery key instead
// of an invitation. A window's first-start wizard runs this subcommand too, and parses the output
// lines of the form "Label: value".
func admit(flags *flag.FlagSet) func(context.Context, string) error {
	key := flags.String("key", "-", "read the recovery key from this `file`, or from standard input if it is -")
	name := flags.String("name", hostname(), "this machine's `name`, as staff will see it")
	at := flags.String("at", "", "comma-separated `addresses` (host:port) of members; by default the local network is searched")
	rescue := flags.Bool("rescue", false, "if the office has no majority, continue without the voters that do not answer; use it only if they are permanently lost")
	aside := flags.Bool("set-aside", false, "if this machine already belongs to an office, rename its data folder first")

	return func(ctx context.Context, file string) error {
		secret, err := readRecoveryKey(*key)
		if err != nil {
			return err
		}

		m, err := readUnjoinedMachine(ctx, file, *aside)
		if err != nil {
			return err
		}
		if err := checkPortFree(m.Listen); err != nil {
			return err
		}

		fmt.Println("Contacting the office.") // also ends the prompt's line
		admitted, err := member.AdmitWithKey(ctx, member.KeyAdmission{
			Folder:    joining.Folder(m.Identity),
			Key:       secret,
			Name:      *name,
			Addresses: cluster.Reachable(m.Listen),
			Version:   version.Text(),
			At:        enrol.AddressesOrDiscovered(ctx, config.SplitAddresses(*at)),
			Rescue:    *rescue,
		})
		if err != nil {
			printMissingVoters(err)
			printOlderMachines(err)
			return enrol.WithAdvice(err)
		}

		fmt.Printf("Name: %s\n", admitted.Credentials.Name)
		for _, lack := range admitted.Lacks {
			fmt.Printf("Lacks: %s\n", lack)
		}
		fmt.Printf("This machine has joined as %q (%s).\nStart it with \"okienko-member run\", or open its window. Then revoke the lost machines.\n",
			admitted.Credentials.Name, admitted.Credentials.Machine)
		return nil
	}
}

// printMissingVoters prints the details of a [member.NoMajorityError]: which voters did not answer,
// and what a rescue would lose. It ignores other errors.
func printMissingVoters(err error) {
	noMajority, ok := errors.AsType[*member.NoMajorityError](err)
	if !ok {
		return
	}

	for _, name := range noMajority.Silent {
		fmt.Printf("Silent: %s\n", name)
	}
	for _, lack := range noMajority.Lacks {
		fmt.Printf("Would lack: %s\n", lack)
	}
	fmt.Printf("Complete until: %s\n", noMajority.Newest.Time().Local().Format(time.RFC3339))
}

// printOlderMachines prints the machines that a [member.UpgradingError] names as not yet upgraded.
// It ignores other errors.
func printOlderMachines(err error) {
	upgrading, ok := errors.AsType[*member.UpgradingError](err)
	if !ok {
		return
	}
	for _, name := range upgrading.Older {
		fmt.Printf("Older: %s\n", name)
	}
}
