// Command rehearsals checks whether rehearsals tell the truth. It rehearses changes on the days of
// simulated offices (quirksim), really applies each change to the same residents, and compares. Given
// the records of real queues, it adds the error of rehearsing them unchanged.
//
//	go run ./test/bench/rehearsals -records DIR
//
// It prints a table, and -write FILE also puts the table into a page. README.md has the method and
// the results. Seeds are fixed, so the table is reproducible. The model was tuned on those below 100.
package main

import (
	"flag"
	"fmt"
	"os"

	"okienko/office/rehearsal"
	"okienko/test/kit/realqueues"
	"okienko/test/kit/results"
)

func main() {
	page := flag.String("write", "", "put the table into this page")
	folder := flag.String("records", "", realqueues.Flag)
	offices := flag.Int("offices", 15, "how many offices to simulate")
	first := flag.Int("seed", 1000, "of the first office")
	flag.Parse()
	if err := run(*page, *folder, *first, *offices); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(page, folder string, firstSeed, offices int) (err error) {
	var realRows string
	if folder != "" {
		realRows, err = recordedRows(folder)
		if err != nil {
			return err
		}
	} else if page != "" {
		return fmt.Errorf("%s would lose the rows of the real queues: name their folder with -records", page)
	}
	text := header + simulatedRows(firstSeed, offices, rehearsal.Days) + realRows
	fmt.Print(text)
	if page == "" {
		return nil
	}
	return results.Rewrite(page, "make long-run NAME=rehearsals", text)
}
