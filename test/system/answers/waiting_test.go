package answers

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"okienko/office/plan/edit"
	"okienko/office/queue"
	"okienko/test/kit/suite"
)

// Every waiting ticket is in exactly one row, the row of its present queue, and no other number is
// listed. The hall and the board in a browser agree.
func TestTheHallListsEverybodyWhoWaits(t *testing.T) {
	seen := make(map[string]int)
	for seed := range suite.Count[uint64](3, 40) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { // the board's pages turn with the clock
				o := newTown(t, rand.New(rand.NewPCG(seed, 33)))
				p := edit.Clone(o.Office.Queue.Plan)
				p.Revision++
				for i := range p.Series {
					p.Series[i].Last = 12
				}
				o.must(queue.AdoptPlan{Plan: p})

				for range 5 {
					for range 25 {
						o.moveSomebody()
					}
					o.compareLists(seen)
				}
			})
		})
	}
	for _, kind := range []string{"transferred", "returned", "priority", "wrapped", "run"} {
		if seen[kind] == 0 {
			t.Errorf("no seed has: %s", kind)
		}
	}
}

// moveSomebody lets a resident come to one of three queues, or a clerk deal with one. Some of these
// commands are refused, as when a series has no free number.
func (o *town) moveSomebody() {
	p := &o.Office.Queue.Plan
	o.service = p.Services[o.random.IntN(3)]
	desk := p.Desks[o.random.IntN(4)].ID
	o.pass(10 * time.Second)

	if o.random.IntN(5) < 3 {
		o.issue([]queue.Class{queue.Ordinary, queue.Ordinary, queue.Preferential}[o.random.IntN(3)])
		return
	}

	o.Do(queue.FinishServing{Desk: desk})
	o.Do(queue.CallNext{Desk: desk})
	ticket, _ := o.Office.Queue.InHand(desk)
	outcome := o.random.IntN(8)
	if outcome == 0 {
		o.Do(queue.ReportAbsent{Desk: desk})
		return
	}

	o.Do(queue.StartServing{Desk: desk})
	switch outcome {
	case 1:
		o.Do(queue.TransferTicket{Desk: desk, Ticket: ticket.ID, Service: o.service.ID})
	case 2:
		o.Do(queue.ParkTicket{Desk: desk})
	case 3:
		o.Do(queue.ParkTicket{Desk: desk})
		o.Do(queue.ReleaseParked{Ticket: ticket.ID})
	}
}

func (o *town) compareLists(seen map[string]int) {
	want := make(map[string][]string)
	newest := make(map[string]int) // the last number issued in each series
	o.Office.Queue.Live(func(t queue.Ticket) {
		if t.Phase != queue.Waiting {
			return
		}
		service, _ := o.Office.Queue.Plan.Service(t.Service)
		want[service.Name.PL] = append(want[service.Name.PL], t.Number())
		slices.Sort(want[service.Name.PL])

		for kind, is := range map[string]bool{
			"transferred": t.Series != service.Series,
			"returned":    slices.ContainsFunc(t.Moves, func(m queue.Move) bool { return m.What == queue.ParkedReturned{}.Kind() }),
			"priority":    t.Class == queue.Preferential,
			"wrapped":     t.No < newest[t.Series],
		} {
			if is {
				seen[kind]++
			}
		}
		newest[t.Series] = t.No
	})

	hall := make(map[string][]string)
	for _, q := range o.hall().Board().Queues {
		for _, run := range q.Numbers {
			hall[q.Name] = append(hall[q.Name], numbersIn(run)...)
			seen["run"] += strings.Count(run, "–")
		}
	}

	for channel, got := range map[string]map[string][]string{"hall": hall, "board": o.boardList(want)} {
		if !maps.EqualFunc(got, want, slices.Equal) {
			o.t.Errorf("the %s lists %v, want %v", channel, got, want)
		}
	}
}

var (
	listOnBoard = regexp.MustCompile(`(?s)<div class="over">.*?</div>\s*(<ul>.*?</ul>)?`)
	pageCount   = regexp.MustCompile(`strona (\d+) z\s(\d+)`)
	numberOrRun = regexp.MustCompile(`([A-Z]+)(\d{3})(?:–[A-Z]+(\d{3}))?`)
)

// boardList reads every page of the list in a browser. A row begins with one of the keys of names.
func (o *town) boardList(names map[string][]string) map[string][]string {
	pages := []string{o.page("/tv/h1", listOnBoard)}
	if m := pageCount.FindStringSubmatch(pages[0]); m != nil {
		first, _ := strconv.Atoi(m[1])
		count, _ := strconv.Atoi(m[2])
		pages = make([]string, count)
		for i := range count {
			pages[(first-1+i)%count] = o.page("/tv/h1", listOnBoard)
			time.Sleep(10 * time.Second)
		}
	}

	list := make(map[string][]string)
	for row := range strings.Lines(strings.Join(pages, "\n")) {
		var rowName string
		for name := range names {
			if strings.Contains(row, name) {
				rowName = name
			}
		}
		if numbers := numbersIn(row); len(numbers) > 0 {
			list[rowName] = append(list[rowName], numbers...)
		}
	}
	return list
}

// numbersIn returns the numbers that a reader finds in a text, including those inside its runs.
func numbersIn(text string) (numbers []string) {
	for _, m := range numberOrRun.FindAllStringSubmatch(text, -1) {
		first, _ := strconv.Atoi(m[2])
		last, _ := strconv.Atoi(m[3]) // zero for a single number
		for no := first; no <= max(first, last); no++ {
			numbers = append(numbers, fmt.Sprintf("%s%03d", m[1], no))
		}
	}
	return numbers
}
