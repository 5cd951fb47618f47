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
	key := flags.String("key", "-", "file with the recovery key, or - for the input")
	name := flags.String("name", hostname(), "what people call this machine")
	at := flags.String("at", "", "any member of the office, host:port; several with commas. Without it, whoever is heard on the network is asked")
	rescue := flags.Bool("rescue", false, "if the office stands still, go on without the voters that do not answer: they are gone for good")
	aside := flags.Bool("set-aside", false, "set data of another office on this machine aside; it is kept")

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

		fmt.Println("Asking the office.") // also ends the prompt's line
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
		fmt.Printf("This machine is %q now, %s.\nStart it with \"okienko-member run\", or start its window. Then revoke the lost machines.\n",
			admitted.Credentials.Name, admitted.Credentials.Machine)
		return nil
	}
}

// printMissingVoters prints the details of a [member.NoMajorityError]: which voters did not answer,
// and what a rescue would lose. It ignores other errors.
func printMissingVoters(err error) {
	var noMajority *member.NoMajorityError
	if !errors.As(err, &noMajority) {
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
	var upgrading *member.UpgradingError
	if !errors.As(err, &upgrading) {
		return
	}
	for _, name := range upgrading.Older {
		fmt.Printf("Older: %s\n", name)
	}
}
