// Package cmdline gives the programs without subcommands their --help and --version.
package cmdline

import (
	"flag"
	"fmt"
	"os"
	"slices"

	"okienko/internal/sys/version"
)

// Parse parses the flags. It exits after printing the help or the version, if either is asked for.
// The help shows the program's name, a synopsis of its arguments, and a sentence about its purpose.
func Parse(program, arguments, purpose string) {
	wantsVersion := flag.Bool("version", false, "print the version and exit")
	flag.Usage = func() {
		attachConsole()
		out := os.Stderr
		if slices.ContainsFunc(os.Args[1:], isHelp) {
			out = os.Stdout
		}
		fmt.Fprintf(out, "Usage: %s [flags] %s\n\n%s\n\nFlags:\n", program, arguments, purpose)
		flag.CommandLine.SetOutput(out)
		flag.PrintDefaults()
	}

	flag.Parse()
	if *wantsVersion {
		attachConsole()
		fmt.Println(program, version.Text())
		os.Exit(0)
	}
}

// Fail prints why the program cannot do what its command line asks, and exits.
func Fail(program string, err error) {
	attachConsole()
	fmt.Fprintf(os.Stderr, "%s: %v\n", program, err)
	os.Exit(1)
}

func isHelp(arg string) bool { return arg == "-h" || arg == "-help" || arg == "--help" }
