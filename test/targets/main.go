// Command targets reads the output of benchmarks, and prints each figure beside its target. "make
// bench" runs it. It fails if a figure is missing, but not if one is behind: that depends on the machine.
package main

import (
	"flag"
	"fmt"
	"os"
	"runtime"
	"time"

	"okienko/test/results"
)

func main() {
	docs := flag.String("docs", "", "file whose marked table is written anew")
	flag.Parse()
	if err := run(*docs); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(docs string) error {
	measured, err := parse(os.Stdin)
	if err != nil {
		return err
	}
	text, err := table(targets, measured)
	text += fmt.Sprintf("\nMeasured on %s, on %d cores (%s), with %s.\n", time.Now().Format("2 January 2006"), runtime.NumCPU(), measured.cpu, runtime.Version())
	fmt.Print(text)
	if err != nil || docs == "" {
		return err
	}
	return results.Rewrite(docs, "make bench", text)
}
