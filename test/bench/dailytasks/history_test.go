package dailytasks

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/office/audittrail"
	"okienko/office/calendar"
	"okienko/office/history"
	"okienko/office/queue"
	"okienko/office/stats"
)

// The past of an office begins on firstDay, and has a change of a setting on every business day.
var firstDay = today.AddDays(-350)

const businessDays = 250

// BenchmarkYear measures the history and the statistics of the past year. They share a member, since
// it takes long to give it that year.
func BenchmarkYear(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		if o.shape == full {
			b.Skip("its past is the same as the even office's")
		}
		w := startWithPast(b, o)

		// This is Management's search until the manager chooses a category.
		changes := audittrail.Filter{NoTickets: true, OnlyChanges: true, From: opening(firstDay), To: opening(today)}
		b.Run("history_first_page", func(b *testing.B) { measureFirstPage(b, w, changes) })
		b.Run("history", func(b *testing.B) {
			measure(b, func() {
				if found := countEntries(b, w, changes); found != businessDays {
					b.Fatalf("got %d changes, want %d", found, businessDays)
				}
			})
		})

		ticket := audittrail.Filter{Ticket: "AA012", From: changes.From, To: changes.To}
		b.Run("history_of_ticket", func(b *testing.B) { measureFirstPage(b, w, ticket) })

		// These searches include the tickets, and cover more days than a member reads for one page.
		everything := audittrail.Filter{From: changes.From, To: changes.To}
		b.Run("history_of_all", func(b *testing.B) { measureFirstPage(b, w, everything) })

		byClerk := everything
		byClerk.Person = string(o.plan().People[1].ID)
		byClerk.Name = o.plan().People[1].Name
		b.Run("history_of_person", func(b *testing.B) { measureFirstPage(b, w, byClerk) })

		measureStatistics(b, o, w)
	})
}

func measureFirstPage(b *testing.B, w *clustertest.Window, f audittrail.Filter) {
	measure(b, func() {
		if got, err := w.Trace(patient(b), audittrail.Query{Filter: f}); err != nil || got.Found == 0 || got.Missing > 0 {
			b.Fatalf("got %d entries, and %d days are missing (%v)", got.Found, got.Missing, err)
		}
	})
}

// countEntries asks for all pages of a search.
func countEntries(b *testing.B, w *clustertest.Window, f audittrail.Filter) (n int) {
	for q := (audittrail.Query{Filter: f}); ; {
		got, err := w.Trace(patient(b), q)
		if err != nil {
			b.Fatal(err)
		}
		n += len(got.Entries)
		if got.Older == nil {
			return n
		}
		q = f.Older(*got.Older)
	}
}

// startWithPast starts a member that has a year of sealed days and their summaries, and returns a
// manager's connection to it.
func startWithPast(b *testing.B, o *testOffice) *clustertest.Window {
	m, recoveryKey := clustertest.FoundTuned(b, *o.plan(), onOfficeTime(o))
	w := m.Window()
	w.Until("the day is open", takesBookings)
	state := w.State()
	w.Close()
	m.Stop()

	files, err := clustertest.OpenBlobs(filepath.Join(m.Dir, "blobs"))
	if err != nil {
		b.Fatal(err)
	}

	random := rand.New(rand.NewPCG(*seed, 1))
	for n := range businessDays {
		day := generateDay(o, firstDay.AddDays(n/5*7+n%5), random)
		file, err := day.Encode()
		if err != nil {
			b.Fatal(err)
		}
		address, err := files.Put(file)
		if err != nil {
			b.Fatal(err)
		}
		state.History.Sealed = append(state.History.Sealed, history.Seal{Date: day.Date, Count: day.Count, Sum: address.String()})
	}

	// The member begins anew from the changed state, as after a restore.
	authority, err := cluster.OpenOffice(&state.Machines, recoveryKey)
	if err != nil {
		b.Fatal(err)
	}
	anew := member.Anew{Machine: m.Credentials().Machine, State: state, Now: state.Queue.Now.Time()}
	anew.Incarnation, err = authority.Incarnate(1, anew.Machine, time.Now())
	if err != nil {
		b.Fatal(err)
	}
	if _, err := member.BeginAnew(m.Dir, anew); err != nil {
		b.Fatal(err)
	}
	m.Start()

	w = m.Window()
	for missing := businessDays; missing > 0; { // each question has some more days summarised
		got, err := w.Figures(patient(b), stats.Query{From: firstDay.String(), To: today.String()})
		if err != nil || got.Missing >= missing {
			b.Fatalf("%d days are still missing (%v)", got.Missing, err)
		}
		missing = got.Missing
	}
	return w
}

// opening returns 8:00 on a date.
func opening(d calendar.Date) queue.Moment {
	return queue.At(time.Date(d.Year, d.Month, d.Day, 8, 0, 0, 0, warsaw))
}

// generateDay returns a business day on which every desk is staffed and every visitor is served.
func generateDay(o *testOffice, date calendar.Date, random *rand.Rand) history.Day {
	d := history.Day{
		Date:     date.String(),
		Opens:    opening(date),
		Closes:   opening(date).Add(8 * time.Hour),
		Count:    usualVisits * int(o.size),
		Arranged: o.State.Queue.Today().Arranged,
	}
	p := o.plan()
	for n, desk := range p.Desks {
		d.Attended = append(d.Attended, queue.Attendance{Desk: desk.ID, Clerk: p.People[n].Name, Began: d.Opens, Ended: d.Closes})
		d.Traced = append(d.Traced, queue.Traced{At: d.Opens, Person: p.People[n].Name, What: queue.TakeDesk{}.Kind(), About: "desk/" + string(desk.ID)})
	}
	d.Traced = append(d.Traced, queue.Traced{At: d.Closes, What: queue.AdoptPlan{}.Kind(), About: "service/service-0/minutes", From: "5", To: "10"})

	for n := range d.Count {
		deskIndex := random.IntN(len(p.Desks))
		desk, clerk := p.Desks[deskIndex], p.People[deskIndex].Name
		issued := d.Opens.Add(time.Duration(n) * 7 * time.Hour / time.Duration(d.Count))
		called := issued.Add(time.Duration(random.IntN(1200)) * time.Second)
		started := called.Add(time.Minute)
		ended := started.Add(time.Duration(60+random.IntN(900)) * time.Second)
		service := pick(random, desk.Services)

		d.Tickets = append(d.Tickets, history.Ticket{
			ID: queue.TicketID(fmt.Sprintf("%016x%016x", random.Uint64(), random.Uint64())), Series: "AA", No: n%999 + 1,
			Service: service, Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "pl", Place: "kiosk",
			Phase: queue.Finished, Issued: issued, EndedAt: ended, Print: queue.Print{State: queue.Printed},
			Legs: []queue.Leg{{
				Service: service, Began: issued, Reference: issued, FirstCalled: called, StartedAt: started, Ended: ended,
				Desk: desk.ID, Clerk: clerk, ServedMillis: ended.Since(started).Milliseconds(), Calls: 1, How: queue.LegFinished,
			}},
			Moves: []queue.Move{
				{At: issued, What: queue.TicketIssued{}.Kind(), Phase: queue.Waiting},
				{At: called, What: queue.TicketCalled{}.Kind(), Phase: queue.Called, Desk: desk.ID, Clerk: clerk},
				{At: started, What: queue.ServingStarted{}.Kind(), Phase: queue.Serving, Desk: desk.ID, Clerk: clerk},
				{At: ended, What: queue.TicketFinished{}.Kind(), Phase: queue.Finished, Desk: desk.ID, Clerk: clerk},
			},
		})
	}
	return d
}
