package dailytasks

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	deskflow "okienko/apps/desk/flow"
	"okienko/apps/desk/flow/viewmodel"
	hallflow "okienko/apps/hall/flow"
	kioskflow "okienko/apps/kiosk/flow"
	"okienko/apps/kiosk/kiosktest"
	"okienko/internal/status/feed"
	"okienko/office/account"
	"okienko/office/forecast"
	"okienko/office/history"
	"okienko/office/public"
	"okienko/office/queue"
)

// These benchmarks measure what the queue costs the rules and each program.

// BenchmarkIssueTicket applies the command of a kiosk.
func BenchmarkIssueTicket(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		measureCommand(b, o, o.nextTicket(o.plan().Services[0].ID))
	})
}

// BenchmarkForecast computes the expected waits, as each program does at most once a second.
func BenchmarkForecast(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		measure(b, func() {
			f := forecast.Of(&o.State.Queue, o.Now)
			if _, known := f.Ticket(lastTicket(o).ID); !known {
				b.Fatal("the last ticket has no expected wait")
			}
		})
	})
}

// BenchmarkWebsiteView computes what a member sends to the website after each command.
func BenchmarkWebsiteView(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		f := forecast.Of(&o.State.Queue, o.Now)
		measure(b, func() {
			live := public.Read(o.State, o.Now).With(&f)
			if !slices.ContainsFunc(live.Tickets, func(t public.Ticket) bool { return t.Ahead > 0 && t.Wait.Known }) {
				b.Fatal("no ticket has a wait and people ahead of it")
			}
		})
	})
}

// BenchmarkWebsiteLock measures the part of that view and of the forecast for which a member locks
// its state. The log waits meanwhile.
func BenchmarkWebsiteLock(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		var reading public.Reading
		var later forecast.Later
		measure(b, func() {
			reading = new(public.Ended).Read(o.State, o.Now)
			later = forecast.Read(&o.State.Queue, o.Now)
		})
		if got, want := len(reading.With(new(later())).Tickets), len(o.State.Queue.Tickets); got != want {
			b.Errorf("the view has %d tickets, want %d", got, want)
		}
	})
}

func lastTicket(o *testOffice) queue.Ticket {
	return o.State.Queue.Tickets[len(o.State.Queue.Tickets)-1]
}

// afterTicket returns the update that a window gets for a new ticket at the manager's desk, and that
// ticket. It comes so late that the window also renews its forecast.
func afterTicket(b *testing.B, o *testOffice) (feed.Update, queue.Ticket) {
	later := o.clone(b)
	later.Now = later.Now.Add(5 * time.Second)
	answer := later.do(later.nextTicket(o.booked[0].Service))
	return feed.Update{State: later.State, Events: answer.Events, Now: later.Now}, lastTicket(later)
}

// BenchmarkHallTicket adds a new ticket to the hall's list of waiting numbers.
func BenchmarkHallTicket(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		m := hallflow.New(hallflow.Config{Hall: "ground", Zone: warsaw, Diagonal: 55, Distance: 8000, Width: 1920, Height: 1080})
		m, _ = hallflow.Update(m, feed.Contact{Current: true})
		m, _ = hallflow.Update(m, feed.Update{State: o.State, Now: o.Now})
		update, ticket := afterTicket(b, o)

		isListed := func(q hallflow.Queue) bool { return strings.Contains(fmt.Sprint(q.Numbers), ticket.Number()) }
		measure(b, func() {
			if next, _ := hallflow.Update(m, update); !slices.ContainsFunc(next.Board().Queues, isListed) {
				b.Fatalf("the hall does not list %s", ticket.Number())
			}
		})
	})
}

// BenchmarkKioskTicket renews a kiosk's menu after a ticket from another kiosk.
func BenchmarkKioskTicket(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		m := kioskflow.New(kiosktest.Machines()[0].Config)
		m, _ = kioskflow.Update(m, feed.Contact{Current: true})
		m, _ = kioskflow.Update(m, feed.Update{State: o.State, Now: o.Now, Jump: true})
		update, _ := afterTicket(b, o)

		measure(b, func() {
			next, _ := kioskflow.Update(m, update)
			if s := next.Screen(); len(s.Items) < 2 {
				b.Fatalf("the kiosk shows no menu: %+v", s)
			}
		})
	})
}

// BenchmarkDeskTicket shows a clerk that somebody has joined her queue.
func BenchmarkDeskTicket(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		d := openDesk(o)
		o.Now = d.Now
		before := d.Screen()
		update, _ := afterTicket(b, o)

		var after viewmodel.Screen
		measure(b, func() {
			next, _ := deskflow.Update(d.Model, update)
			after = next.Screen()
		})
		if reflect.DeepEqual(before, after) {
			b.Error("the desk's screen has not changed")
		}
	})
}

// BenchmarkComplaint explains a ticket of today, as a member does for the answer to a complaint.
func BenchmarkComplaint(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		ticket := lastTicket(o)
		measure(b, func() {
			days := account.Unsealed(&o.State.Queue)
			read := func(i int) (history.Day, bool) { return days[i], true }
			shelf := account.Shelf{Zone: warsaw, Dates: []string{today.String()}, Read: read}
			if shelf.Find(account.Query{Date: today.String(), Number: ticket.Number()}).Account == nil {
				b.Fatalf("%s has no account", ticket.Number())
			}
		})
	})
}
