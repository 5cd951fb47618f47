package office_test

import (
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/office/feature"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/property"
)

// oneDesk is an open office in which only desk 1 calls.
type oneDesk struct {
	queue.State
	t    fataler
	made int
}

func newOneDesk(t fataler, level int) *oneDesk {
	o := &oneDesk{State: queue.State{Level: level}, t: t}
	o.must(queue.AdoptPlan{Plan: officetest.Plan()}, start)
	o.must(queue.OpenDay{Date: "2026-11-23", Opens: start, Closes: start.Add(72 * time.Hour)}, start)
	o.must(queue.TakeDesk{Desk: "d1", Clerk: "Anna"}, start)
	return o
}

func (o *oneDesk) must(c queue.Command, at queue.Moment) []queue.Event {
	_, events, r := o.Apply(c, at)
	if r != nil {
		o.t.Fatalf("%#v is refused: %v", c, r)
	}
	return events
}

func (o *oneDesk) issue(service plan.ServiceID, class queue.Class, booked queue.Moment) queue.TicketIssued {
	o.made++
	c := queue.IssueTicket{Ticket: officetest.ID(o.made), Service: service, Class: class, Booked: booked, Source: queue.FromClerk}
	return o.must(c, o.Now)[0].(queue.TicketIssued)
}

// visit calls the next ticket and serves it for as long as planned.
func (o *oneDesk) visit() queue.TicketID {
	id := o.must(queue.CallNext{Desk: "d1"}, o.Now)[0].(queue.TicketCalled).Ticket
	t, _ := o.Ticket(id)
	service, _ := o.Plan.Service(t.Service)
	o.must(queue.StartServing{Desk: "d1"}, o.Now)
	o.must(queue.FinishServing{Desk: "d1"}, o.Now.Add(time.Duration(service.Minutes)*time.Minute))
	return id
}

// TestPeopleAheadComeTrue checks that every way of asking tells the order in which a desk then calls.
func TestPeopleAheadComeTrue(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		o, services := newOneDesk(t, feature.AheadByCallOrder), []plan.ServiceID{"id-card", "id-card"}
		helps := rapid.Bool().Draw(t, "helps")
		if helps {
			o.must(queue.OpenOverflow{Department: "civil", Helps: "cash", On: true}, o.Now)
			services = append(services, "pay")
		}
		for range rapid.IntRange(1, 20).Draw(t, "tickets") {
			o.must(queue.PassTime{}, o.Now.Add(time.Duration(rapid.IntRange(0, 15).Draw(t, "minutes"))*time.Minute))
			if o.CountWaiting() > 0 && rapid.IntRange(0, 4).Draw(t, "visit") == 0 {
				o.visit()
			}
			service := rapid.SampledFrom(services).Draw(t, "service")
			class := rapid.SampledFrom([]queue.Class{queue.Ordinary, queue.Ordinary, queue.Preferential, queue.Booked}).Draw(t, "class")
			if class == queue.Booked {
				o.issue(service, class, o.Now.Add(time.Duration(rapid.IntRange(-10, 30).Draw(t, "early"))*time.Minute))
				continue
			}
			before := o.AheadOfNew(service, class, o.Now)
			if e := o.issue(service, class, 0); e.Ahead != before || e.Ahead != o.Ahead(e.Ticket, o.Now) {
				t.Fatalf("%s: %d ahead before, %d on paper, %d after", e.Number, before, e.Ahead, o.Ahead(e.Ticket, o.Now))
			}
		}
		list, all := o.InOrder("d1", o.Now), o.Lines(o.Now).AheadOfAll()
		if len(list) != o.CountWaiting() {
			t.Fatalf("%d wait, and the list has %d", o.CountWaiting(), len(list))
		}
		for n, k := range list {
			if ahead := o.Ahead(k.ID, o.Now); ahead != n || all[k.ID] != n {
				t.Fatalf("%s has %d before it in the list, and is told %d and %d", k.Number(), n, ahead, all[k.ID])
			}
		}
		for n, k := range list {
			if id := o.visit(); id != k.ID {
				t.Fatalf("call %d is of %s, and %s was foretold", n, id, k.ID)
			}
		}
	})
}

// TestPriorityBesideTheOverdueByLevel checks that the rule changes with the level, and no sooner.
func TestPriorityBesideTheOverdueByLevel(t *testing.T) {
	for level, want := range map[int]int{feature.PriorityBeforeOverdue - 1: 3, feature.PriorityBeforeOverdue: 0} {
		o := newOneDesk(t, level)
		for range 3 {
			o.issue("id-card", queue.Ordinary, 0)
		}
		o.must(queue.PassTime{}, o.Now.Add(time.Hour))
		first := o.issue("id-card", queue.Preferential, 0)
		calls := []queue.TicketID{o.visit(), o.visit(), o.visit(), o.visit()}
		if got := slices.Index(calls, first.Ticket); got != want || first.Ahead != want {
			t.Errorf("level %d: told %d ahead and called after %d, want %d", level, first.Ahead, got, want)
		}
	}
}
