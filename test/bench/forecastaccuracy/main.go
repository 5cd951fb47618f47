// Command forecastaccuracy measures the accuracy of our wait forecast and of five baselines
// on simulated days (officesim), or on the records of real queues.
//
//	go run ./test/bench/forecastaccuracy
//	go run ./test/bench/forecastaccuracy -records FOLDER
//
// It prints a table, and -write FILE also puts the table into a page. README.md has the method and
// the results. Seeds are fixed, so the table is reproducible.
package main

import (
	"flag"
	"fmt"
	"os"

	"okienko/test/kit/officesim"
	"okienko/test/kit/realqueues"
	"okienko/test/kit/results"
)

func main() {
	page := flag.String("write", "", "put the table into this page")
	offices := flag.Int("offices", 4, "how many offices of each kind")
	every := flag.Int("every", 3, "tell the wait to every nth resident; the office corrects its ranges by those")
	level := flag.Int("level", 0, "the feature level of the simulated offices; 0 for the newest")
	folder := flag.String("records", "", realqueues.Flag)
	flag.Parse()

	var text, madeBy string
	var err error
	if *folder != "" {
		madeBy = "go run ./test/bench/forecastaccuracy -records FOLDER"
		text, err = measureReal(*folder, max(1, *every))
	} else {
		madeBy = "make long-run NAME=forecastaccuracy"
		text = measureSimulated(*offices, *every, *level)
	}

	if err == nil && *page != "" {
		err = results.Rewrite(*page, madeBy, text)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// measureSimulated prints and returns the table of the simulated offices.
func measureSimulated(offices, every, level int) string {
	fmt.Print(header)
	var rows []row
	add := func(s officesim.Setting, daysBefore int) {
		s.Level = level
		rows = append(rows, row{s.Name, measure(s, offices, daysBefore, every)})
		fmt.Println(rows[len(rows)-1].line())
	}

	for _, s := range officesim.Settings() {
		add(s, warmUpDays)
	}
	add(officesim.DefaultSetting("the first day of an office", 3, 0.85), 0)
	fmt.Println(totalRow(rows).line())
	return formatTable(rows)
}

// warmUpDays is the number of training days before the measured one.
const warmUpDays = 5
