// Command advicegain measures what following the overview's advice does to waits and to staff hours. It simulates the same
// offices and residents (quirksim) under a manager who does nothing, one who follows a rule of thumb, and one who follows the advice.
//
//	go run ./test/bench/advicegain
//
// It prints a table, and -write FILE also puts the table into a page. README.md has the method and
// the results. Seeds are fixed, so the table is reproducible.
package main

import (
	"flag"
	"fmt"
	"os"
	"strings"

	"okienko/test/kit/quirksim"
	"okienko/test/kit/results"
)

func main() {
	page := flag.String("write", "", "put the table into this page")
	offices := flag.Int("offices", 6, "how many offices for each row")
	flag.Parse()

	text := table(*offices)
	fmt.Print(text)
	if *page == "" {
		return
	}
	if err := results.Rewrite(*page, "make long-run NAME=advicegain", text); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

const header = `| load | help | the manager | mean wait | ninth decile | not served | hours at desks | clicks a day |
| --- | --- | --- | --- | --- | --- | --- | --- |
`

// weeks is how long each office is measured, after the days from which it has learned.
const weeks = 2

// table returns the Markdown table, with a row for each load and policy. The first policy is the
// baseline.
func table(offices int) string {
	var b strings.Builder
	b.WriteString(header)
	for _, load := range []float64{0.7, 0.9} {
		const days = 5 * weeks
		all := measure(quirksim.Setting{Departments: 3, Load: load, SpareDesks: 1}, policies, offices, days)
		for i, o := range all {
			compared := func(of func(outcome) float64) string {
				if i == 0 {
					return fmt.Sprintf("%.1f", of(o))
				}
				return fmt.Sprintf("%.1f (%+.0f %%)", of(o), 100*(of(o)/of(all[0])-1))
			}

			notServed := 100 * float64(o.came-o.served) / float64(o.came)
			hoursAtDesks := 100 * o.worked.Hours() / all[0].worked.Hours()
			dailyClicks := float64(o.clicks) / float64(offices*days)
			fmt.Fprintf(&b, "| %.2f | %s | %s | %s | %s | %.1f %% | %.1f %% | %.1f |\n", load, policies[i].help, policies[i].name,
				compared(outcome.mean), compared(outcome.ninthDecile), notServed, hoursAtDesks, dailyClicks)
		}
	}
	return b.String()
}
