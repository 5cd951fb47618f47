// Command walkins measures what appointments do to the waits of those who just come. It simulates
// the same offices with and without them, under the real rules (officesim).
//
//	go run ./test/bench/walkins                              # prints the table
//	go run ./test/bench/walkins -write docs/reference/appointments.md  # and updates the docs
//
// Seeds are fixed, so the table is reproducible.
package main

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"okienko/office/queue"
	"okienko/test/kit/officesim"
	"okienko/test/kit/results"
)

// days is four working weeks.
const days = 20

func main() {
	page := flag.String("write", "", "put the table into this page")
	offices := flag.Int("offices", 24, "how many offices for each row")
	flag.Parse()
	text := table(*offices)
	fmt.Print(text)
	if *page == "" {
		return
	}
	if err := results.Rewrite(*page, "make walkins", text); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func table(offices int) string {
	var b strings.Builder
	b.WriteString("| load | would book | weight_booked | had an appointment | walk-ins: mean | 90th percentile | booked: mean |\n")
	b.WriteString("| --- | --- | --- | --- | --- | --- | --- |\n")
	for _, load := range []float64{0.6, 0.75, 0.9} {
		for _, c := range []struct {
			wish   float64
			weight int
		}{{0, 0}, {0.3, 150}, {0.3, 115}, {0.7, 115}} {
			w := measure(setting(load, c.wish, c.weight), offices)
			weight, booked := "", ""
			if c.wish > 0 {
				weight, booked = fmt.Sprintf("%d %%", c.weight), fmt.Sprintf("%.1f", mean(w.booked))
			}
			fmt.Fprintf(&b, "| %.2f | %.0f %% | %s | %.0f %% | %.1f | %.1f | %s |\n", load, 100*c.wish, weight,
				100*float64(len(w.booked))/float64(w.all), mean(w.walkIns), w.walkIns[len(w.walkIns)*9/10], booked)
		}
	}
	return b.String()
}

func setting(load, wish float64, weight int) officesim.Setting {
	s := officesim.Usual("", 1, load)
	s.Booked, s.WouldBook, s.BookedWeight, s.Patient = 0, wish, weight, true
	return s
}

// waits holds minutes until the first call.
type waits struct {
	walkIns []float64 // without priority; ascending
	booked  []float64 // from the booked time, or from a later arrival
	all     int
}

func measure(s officesim.Setting, offices int) waits {
	var w waits
	for seed := range offices {
		o := officesim.NewOffice(uint64(seed), s)
		for day := range days {
			o.Reseed(uint64(seed*days + day))
			o.Day(1, officesim.Hooks{Called: func(id queue.TicketID, wait time.Duration) {
				w.all++
				switch t, _ := o.State.Ticket(id); {
				case t.Booked != 0:
					w.booked = append(w.booked, max(0, wait.Minutes()))
				case t.Class == queue.Ordinary:
					w.walkIns = append(w.walkIns, wait.Minutes())
				}
			}})
		}
	}
	slices.Sort(w.walkIns)
	return w
}

func mean(list []float64) float64 {
	sum := 0.0
	for _, v := range list {
		sum += v
	}
	return sum / float64(len(list))
}
