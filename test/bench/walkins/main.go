// Command walkins measures who waits how long when appointments, preferential tickets and walk-ins
// share the desks. It simulates the same offices and days under the real rules (officesim): with and
// without appointments.
//
//	go run ./test/bench/walkins
//
// It prints a table, and -write FILE also puts the table into a page. README.md has the method and
// the results. Seeds are fixed, so the table is reproducible.
package main

import (
	"flag"
	"fmt"
	"os"
	"strings"

	"okienko/office/plan"
	"okienko/test/kit/officesim"
	"okienko/test/kit/results"
)

func main() {
	page := flag.String("write", "", "put the table into this page")
	offices := flag.Int("offices", 24, "how many offices for each row")
	flag.Parse()
	text := table(*offices)
	fmt.Print(text)
	if *page == "" {
		return
	}
	if err := results.Rewrite(*page, "make long-run NAME=walkins", text); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

const header = `| load | would book | rule | had an appointment | started within 10 min | with 3 desks open | delay | preferential wait | ordinary wait |
| --- | --- | --- | --- | --- | --- | --- | --- | --- |
`

// rule is a calling order.
type rule struct {
	name   string
	inARow int // how many priority calls may follow each other; 0 for the default
}

var (
	defaultOrder = rule{"default", 0}
	// noTurns shows how much of the delay is left if ordinary tickets always go last.
	noTurns = rule{"no turns", 100}
)

func table(offices int) string {
	var b strings.Builder
	b.WriteString(header)
	for _, load := range []float64{0.75, 1.1} {
		for _, wouldBook := range []float64{0, 0.15, 0.3, 0.7} {
			rules := []rule{defaultOrder}
			if wouldBook == 0.3 {
				rules = append(rules, noTurns)
			}
			for _, r := range rules {
				w := measure(setting(load, wouldBook, r), offices)
				fmt.Fprintf(&b, "| %.2f | %.0f %% | %s | %.0f %% | %s | %s | %s | %s | %s |\n", load, 100*wouldBook, r.name,
					100*float64(w.appointments)/float64(w.all), w.booked.punctual(), w.bookedWellStaffed.punctual(), w.booked, w.preferential, w.ordinary)
			}
		}
	}
	return b.String()
}

func setting(load, wouldBook float64, r rule) officesim.Setting {
	s := officesim.DefaultSetting("", 1, load)
	s.Booked = 0
	s.WouldBook = wouldBook
	s.BookedWeight = plan.FairWeightBooked
	s.Patient = true
	s.FavouredInARow = r.inARow
	return s
}
