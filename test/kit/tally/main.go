// Command tally runs a command, shows the failures in any "go test -json" output that it prints, and
// ends with what was skipped, the names of failed tests and a count. Meanwhile it says how far they have come.
//
//	tally NAME COMMAND [ARGUMENT...]
//
// A tally that runs under another adds its results to the outer one's and succeeds, so that a
// Makefile goes on to the next group of tests. Only the outermost prints the count, and fails.
package main

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"okienko/test/kit/results"
)

// outerFile is the environment variable that names the file in which the outermost tally collects results.
const outerFile = "OKIENKO_TALLY"

const statusInterval = 30 * time.Second

func main() {
	if len(os.Args) < 3 {
		fmt.Fprintln(os.Stderr, "Usage: tally NAME COMMAND [ARGUMENT...]")
		os.Exit(2)
	}
	// Ctrl+C also reaches the command. What has run until then is still reported.
	signal.Notify(make(chan os.Signal, 1), os.Interrupt)

	name := os.Args[1]
	command := exec.Command(os.Args[2], os.Args[3:]...)
	var total count
	var err error
	if file := os.Getenv(outerFile); file != "" { // under another tally, total stays empty
		err = results.Append(file, run(name, command, os.Stdout))
	} else {
		total, err = collect(name, command)
		if err == nil {
			fmt.Print(total)
		}
	}

	if err != nil {
		fmt.Fprintln(os.Stderr, "tally:", err)
	}
	if err != nil || len(total.Failed) > 0 {
		os.Exit(1)
	}
}

// collect runs a command, and returns its results with those of the tallies under it.
func collect(name string, command *exec.Cmd) (total count, err error) {
	dir, err := os.MkdirTemp("", "tally")
	if err != nil {
		return total, err
	}
	defer os.RemoveAll(dir)

	file := filepath.Join(dir, "counts.jsonl")
	command.Env = append(os.Environ(), outerFile+"="+file)
	if err := results.Append(file, run(name, command, os.Stdout)); err != nil {
		return total, err
	}

	counts, err := results.Read[count](file)
	for _, c := range counts {
		total.add(c)
	}
	return total, err
}

// run runs a command and counts its tests. The command itself is a failure if it was killed, or if
// it failed and no test says why.
func run(name string, command *exec.Cmd, out io.Writer) count {
	events := newReader(out)
	command.Stdin, command.Stdout, command.Stderr = os.Stdin, events, os.Stderr

	began := time.Now()
	ended := make(chan error)
	go func() { ended <- command.Run() }()

	var err error
	for running := true; running; {
		select {
		case err = <-ended:
			running = false
		case <-time.After(statusInterval):
			if status := events.status(packagesIn(command.Args)); status != "" {
				fmt.Fprintf(out, "... %s, %v: %s\n", name, time.Since(began).Round(time.Second), status)
			}
		}
	}

	c := events.finish()
	if took := time.Since(began); took > statusInterval && command.ProcessState != nil {
		used := command.ProcessState.UserTime() + command.ProcessState.SystemTime()
		fmt.Fprintf(out, "%s took %v, and %v of processor time.\n", name, took.Round(time.Second), used.Round(time.Second))
	}
	if err != nil && (len(c.Failed) == 0 || !command.ProcessState.Exited()) {
		c.Failed = append(c.Failed, fmt.Sprintf("%s (%v)", name, err))
	}
	return c
}

// packagesIn counts the packages that a "go test -json" names. It returns 0 for another command, and if a pattern hides the count.
func packagesIn(args []string) (n int) {
	if !slices.Contains(args, "-json") {
		return 0
	}
	for _, arg := range args[1:] {
		if !strings.HasPrefix(arg, "./") {
			continue
		}
		if strings.HasSuffix(arg, "...") {
			return 0
		}
		n++
	}
	return n
}
