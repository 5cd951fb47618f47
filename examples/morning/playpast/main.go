// Command playpast plays the example's past month, and writes it to a file. It runs when the example is built, so that
// no visitor waits for it. The example looks for past.gz beside its own program.
//
//	playpast FILE
package main

import (
	"fmt"
	"os"
	_ "time/tzdata" // a bare system has none

	"okienko/examples/morning/town"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: playpast FILE")
		os.Exit(2)
	}
	if err := write(os.Args[1]); err != nil {
		fmt.Fprintln(os.Stderr, "play the example's past:", err)
		os.Exit(1)
	}
}

func write(file string) error {
	s, err := town.Example()
	if err != nil {
		return err
	}
	past, err := town.PlayPast(s)
	if err != nil {
		return err
	}
	return past.Save(file)
}
