package e2e

import (
	"context"
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/internal/feed"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/lab"
)

// benchOffice is three members as real processes, with disks and certificates, and two headless
// clients.
type benchOffice struct {
	*lab.Office
	b           *testing.B
	ctx         context.Context
	near, far   *cluster.Client // connected to different members
	called      chan time.Time  // when the far client received a call
	nearIsReady chan struct{}
	issued      int
}

// newBenchOffice starts members and opens a day that is long enough for all tickets.
func newBenchOffice(b *testing.B) *benchOffice {
	dir := programs(b)
	l := newLab(b)
	b.Cleanup(l.Close)
	ctx, cancel := context.WithTimeout(b.Context(), 8*time.Minute)
	b.Cleanup(cancel)
	o := &benchOffice{b: b, ctx: ctx, called: make(chan time.Time, 1), nearIsReady: make(chan struct{}, 1)}
	var err error
	o.Office, err = l.Office(lab.Settings{Programs: dir, OfficeFile: officeFile(b), Printer: "folder:tickets", Desk: 3})
	o.check(err)
	for _, m := range o.Machines() {
		_, err := o.Member(m)
		o.check(err)
	}
	o.near = o.client(o.FrontDoor, func(n feed.News) {
		if n.State.Queue.Plan.Revision > 0 {
			select {
			case o.nearIsReady <- struct{}{}:
			default:
			}
		}
	})
	o.far = o.client(o.Hall, func(n feed.News) {
		for _, e := range n.Events {
			if _, ok := e.(queue.TicketCalled); ok {
				o.called <- time.Now()
			}
		}
	})
	<-o.nearIsReady
	now := o.near.Now()
	date, until := calendar.DateOf(now.Time(), time.UTC).String(), now.Add(1000*time.Hour)
	o.do(queue.OpenDay{Date: date, Opens: now, Closes: until})
	o.do(queue.ChangeHours{Date: date, Opens: now, Closes: until}) // if the day was already open
	o.do(queue.TakeDesk{Desk: "desk-3", Clerk: "Anna Nowak"})
	return o
}

func (o *benchOffice) check(err error) {
	o.b.Helper()
	if err != nil {
		o.b.Fatal(err)
	}
}

// client opens a client that connects only to m's member.
func (o *benchOffice) client(m *lab.Machine, news func(feed.News)) *cluster.Client {
	identity, err := o.Identity()
	o.check(err)
	c := cluster.Open(cluster.ClientConfig{
		Identity: identity, Members: []cluster.Member{{ID: m.ID, Address: m.Address}}, News: news,
	})
	o.b.Cleanup(c.Close)
	return c
}

// do sends a command and returns its latency. An already open day is not an error.
func (o *benchOffice) do(c queue.Command) time.Duration {
	o.b.Helper()
	began := time.Now()
	a, err := o.near.Do(o.ctx, c)
	o.check(err)
	if a.Refusal != nil && a.Refusal.Code != queue.DayIsOpen {
		o.b.Fatalf("%s: %v", c.Kind(), a.Refusal)
	}
	return time.Since(began)
}

// services span several series, because one series has only 999 numbers.
var services = []plan.ServiceID{"identity-card", "residence", "birth", "no-arrears", "file-letter"}

// issue takes a ticket for the service and returns the latency.
func (o *benchOffice) issue(service plan.ServiceID) time.Duration {
	o.b.Helper()
	o.issued++
	return o.do(queue.IssueTicket{
		Ticket: queue.TicketID(fmt.Sprintf("%032x", o.issued)), Service: service,
		Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "pl", Place: "entrance",
	})
}

// BenchmarkTouchToTicket measures from a command to its answer, which includes the flush on two of
// three members.
func BenchmarkTouchToTicket(b *testing.B) {
	o := newBenchOffice(b)
	var took []time.Duration
	for i := 0; b.Loop(); i++ {
		took = append(took, o.issue(services[i%len(services)]))
	}
	report(b, took)
}

// BenchmarkKeyToHall measures from the clerk's key to a display connected to another member.
func BenchmarkKeyToHall(b *testing.B) {
	o := newBenchOffice(b)
	var took []time.Duration
	for b.Loop() {
		o.issue("identity-card")
		began := time.Now()
		o.do(queue.CallNext{Desk: "desk-3"})
		took = append(took, (<-o.called).Sub(began))
		o.do(queue.StartServing{Desk: "desk-3"})
		o.do(queue.FinishServing{Desk: "desk-3"})
	}
	report(b, took)
}

// report reports the median and tail latency.
func report(b *testing.B, took []time.Duration) {
	b.ReportMetric(percentile(took, 0.5), "p50-ms")
	b.ReportMetric(percentile(took, 0.99), "p99-ms")
	b.ReportMetric(0, "ns/op") // would include each round's set-up
}

// percentile returns milliseconds by nearest rank: of few rounds, the 99th percentile is the slowest.
func percentile(took []time.Duration, part float64) float64 {
	i := int(math.Ceil(part*float64(len(took)))) - 1
	return float64(slices.Sorted(slices.Values(took))[i].Microseconds()) / 1000
}
