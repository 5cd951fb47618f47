package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"strings"
	_ "time/tzdata" // Windows brings no time zones

	"okienko/cluster/member"
	"okienko/internal/machine/config"
	"okienko/internal/machine/supervisor"
	"okienko/internal/status/feed"
	"okienko/internal/sys/service"
)

func main() {
	runArgs := func(ctx context.Context) error { return run(ctx, os.Args[1:]) }
	if err := service.Run(runArgs, exitCode); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(exitCode(err))
	}
}

// A subcommand is one action of the program; the help text calls it a command. Its flags function
// registers the flags and returns the action, which takes the path of the machine file. A
// subcommand without a summary is left out of the help, because only other programs run it.
type subcommand struct {
	name, summary string
	flags         func(*flag.FlagSet) func(ctx context.Context, file string) error
}

// subcommands returns all subcommands, in the order in which an office needs them.
func subcommands() []subcommand {
	return append([]subcommand{
		{"discover", "list the offices on the local network", withoutFlags(discover)},
		{"new", "create an office, with this machine as its first member", newOffice},
		{"invite", "create an invitation and a code for another machine", invite},
		{"join", "join an office with an invitation or a code", join},
		{"admit", "join as a manager's computer, using the recovery key", admit},
		{"run", "run the member in the foreground", withoutFlags(runMember)},
		{supervisor.Supervise, "run the member, and restart it whenever it exits", withoutFlags(supervise)},
		{"service", "run as the system service (needs no machine file)", serve},
		{"stop", "stop a member that was started by an Okienko window", withoutFlags(stop)},
		{"check", "check the configuration, the keys and the stored data", withoutFlags(check)},
		{"status", "show the member's status, the leader and the voters", withoutFlags(printStatus)},
		{"machines", "list the office's machines", withoutFlags(listMachines)},
		{"revoke", "remove a machine from the office permanently", revoke},
		{"change-authority", "replace the office's key and all certificates", changeAuthority},
		{"recovery-key", "create or replace the recovery key, which backups need", newRecoveryKey},
		{"backup", "create a backup now, or verify an existing backup", backUp},
		{"recover", "rescue an office that has lost most of its voters", recoverOffice},
		{"restore", "restore the office from a backup", restore},
		{"keys", "create one machine's keys, for an office set up from files", withoutFlags(makeKeys)},
		{"open-day", "open the business day now, regardless of the calendar", openDay},
		{"support", "save this machine's log files in a ZIP file for support", writeSupportFile},
		{"version", "print the version", withoutFlags(printVersion)},
		{member.OrderCheck, "", storeSubcommand(member.OrderCheck)},
		{member.OrderScan, "", storeSubcommand(member.OrderScan)},
		{member.OrderMend, "", storeSubcommand(member.OrderMend)},
		{member.OrderRebuild, "", storeSubcommand(member.OrderRebuild)},
	}, installerSteps()...)
}

// needsFile reports whether the subcommand must be given a machine file.
func (cmd subcommand) needsFile() bool { return cmd.name != "version" && cmd.name != "service" }

// withoutFlags adapts a subcommand that has no flags.
func withoutFlags(do func(context.Context, string) error) func(*flag.FlagSet) func(context.Context, string) error {
	return func(*flag.FlagSet) func(context.Context, string) error { return do }
}

// run runs the subcommand that args[0] names.
func run(ctx context.Context, args []string) error {
	if len(args) == 0 {
		return errors.New(usage())
	}

	name := args[0]
	switch name {
	case "help", "-h", "-help", "--help":
		fmt.Println(usage())
		return nil
	case "-version", "--version":
		name = "version"
	}

	for _, cmd := range subcommands() {
		if cmd.name == name {
			return cmd.run(ctx, args[1:])
		}
	}
	return fmt.Errorf("unknown command %q\nRun \"okienko-member help\" for a list of commands", name)
}

// run parses the flags and runs the subcommand on the machine file.
func (cmd subcommand) run(ctx context.Context, args []string) error {
	flags := flag.NewFlagSet(cmd.name, flag.ContinueOnError)
	flags.SetOutput(io.Discard) // the returned error reports the problem
	action := cmd.flags(flags)

	err := flags.Parse(args)
	switch {
	case errors.Is(err, flag.ErrHelp):
		cmd.printHelp(flags)
		return nil
	case err != nil:
		return cmd.usageError(err)
	case flags.NArg() == 0 && cmd.needsFile():
		return cmd.usageError(errors.New("missing machine file"))
	case flags.NArg() > 1 && (flags.Arg(0) == "true" || flags.Arg(0) == "false"):
		return cmd.usageError(fmt.Errorf("unexpected argument %q: join it to its flag, as in -FLAG=%[1]s", flags.Arg(0)))
	case flags.NArg() > 1 && cmd.needsFile():
		return cmd.usageError(fmt.Errorf("unexpected argument %q: pass one machine file, after all flags", flags.Arg(1)))
	}
	return action(ctx, flags.Arg(0))
}

// usageLine returns the line that shows how to call the subcommand.
func (cmd subcommand) usageLine() string {
	line := "Usage: okienko-member " + cmd.name + " [flags]"
	if cmd.needsFile() {
		line += " MACHINE-FILE"
	}
	return line
}

// usageError reports a mistake on the command line, and says where to find help.
func (cmd subcommand) usageError(err error) error {
	return fmt.Errorf("%s: %w\n%s\nRun \"okienko-member %[1]s -help\" for details", cmd.name, err, cmd.usageLine())
}

// printHelp prints the subcommand's usage, summary and flags.
func (cmd subcommand) printHelp(flags *flag.FlagSet) {
	fmt.Printf("%s\n\n%s: %s\n", cmd.usageLine(), cmd.name, cmd.summary)

	var list strings.Builder
	flags.SetOutput(&list)
	flags.PrintDefaults()
	if list.Len() > 0 {
		fmt.Print("\nFlags:\n", list.String())
	}
}

// helpIntroduction is the help's text before the list of subcommands.
const helpIntroduction = `Usage: okienko-member COMMAND [flags] MACHINE-FILE

A member stores a copy of the office's data. MACHINE-FILE is the YAML file with
this computer's settings, and must come after the flags.

Commands:
`

// usage returns the program's help.
func usage() string {
	text := helpIntroduction
	for _, cmd := range subcommands() {
		if cmd.summary != "" {
			text += fmt.Sprintf("  %-16s %s\n", cmd.name, cmd.summary)
		}
	}
	return text + "\nRun \"okienko-member COMMAND -help\" for a command's flags."
}

// exitCode returns the exit code that tells the window that started this process what is wrong.
func exitCode(err error) int {
	var fault *member.Fault
	var mistakes config.Mistakes
	var ended *supervisor.Exit
	var inaccessible *fileAccessError

	switch {
	case errors.As(err, &inaccessible):
		return supervisor.ExitCode(inaccessible.problem)
	case errors.As(err, &ended):
		return ended.Code
	case errors.As(err, &fault):
		return supervisor.ExitCode(fault.Trouble)
	case errors.As(err, &mistakes):
		return supervisor.ExitCode(feed.WrongSettings)
	}
	return 1
}
