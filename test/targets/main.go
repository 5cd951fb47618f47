// Command targets reads the output of benchmarks, and prints each figure beside its target. "make
// bench" runs it. It fails if a figure is missing, but not if one is behind: that depends on the machine.
package main

import (
	"flag"
	"fmt"
	"os"
	"runtime"
	"slices"
	"time"

	"okienko/test/results"
)

func main() {
	docs := flag.String("docs", "", "file whose marked table is written anew")
	busy := flag.Bool("busy", false, "the benchmarks have also run on the busy day")
	flag.Parse()
	if err := run(*docs, *busy); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(docs string, busy bool) error {
	measured, err := parse(os.Stdin)
	if err != nil {
		return err
	}
	targets, note := slices.Concat(windowTargets(), logTargets), "`make bench BUSY=1` adds the day of 10,000 tickets with 60 windows.\n"
	if busy {
		targets, note = slices.Concat(targets, busyWindowTargets(), busyLogTargets), ""
	}
	text, err := table(targets, measured)
	text += fmt.Sprintf("\nMeasured on %s, on %d cores (%s), with %s.\n%s", time.Now().Format("2 January 2006"), runtime.NumCPU(), measured.cpu, runtime.Version(), note)
	fmt.Print(text)
	if err != nil || docs == "" {
		return err
	}
	return results.Rewrite(docs, "make bench", text)
}
