// Command forecastaccuracy measures the accuracy of our wait forecast and of four common baselines
// on simulated days (officesim).
//
//	go run ./test/bench/forecastaccuracy                          # prints the table
//	go run ./test/bench/forecastaccuracy -write docs/developers/figures.md   # and updates the docs
//
// Seeds are fixed, so the table is reproducible.
package main

import (
	"flag"
	"fmt"
	"os"

	"okienko/test/kit/officesim"
	"okienko/test/kit/results"
)

func main() {
	page := flag.String("write", "", "put the table into this page")
	offices := flag.Int("offices", 4, "how many offices of each kind")
	flag.Parse()
	if err := run(*page, *offices); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(page string, offices int) error {
	fmt.Print(header)
	var rows []row
	for _, s := range officesim.Settings() {
		rows = append(rows, row{s.Name, measure(s, offices, warmUp)})
		fmt.Println(rows[len(rows)-1].line())
	}
	rows = append(rows, row{"the first day of an office", measure(officesim.Usual("", 3, 0.85), offices, 0)})
	fmt.Printf("%s\n%s\n", rows[len(rows)-1].line(), all(rows).line())
	if page == "" {
		return nil
	}
	return results.Rewrite(page, "make forecast", write(rows))
}

// warmUp is the number of training days before the measured one.
const warmUp = 5
