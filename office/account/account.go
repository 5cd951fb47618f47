// Package account answers "I was skipped": it tells what happened to one ticket, who was called before it,
// what disrupted its wait, and what the displays reported of its calls. It states only what was recorded,
// so a call may have no reason.
//
// An account is made to be handed to a resident. It holds no clerk, note or need, and nothing that tells
// whether a ticket was preferential, since that may be a matter of health.
package account

import (
	"slices"
	"time"

	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Query asks a member for the account of a ticket; see [Shelf.Find].
type Query struct {
	Date   string `json:"date"`          // a date on which the ticket was in the queue: "2026-11-23"
	Number string `json:"number"`        // "A012"; empty to ask for the day's List
	Nth    int    `json:"nth,omitempty"` // which of the tickets with that number: an index into Answer.Issued
}

// Answer is a member's response to a [Query].
type Answer struct {
	Missing bool           `json:"missing,omitempty"` // the member lacks the file of a day that is needed
	Issued  []queue.Moment `json:"issued,omitempty"`  // when each ticket with the number was issued; a short series repeats
	Account *Account       `json:"account,omitempty"`
	List    *List          `json:"list,omitempty"` // a member of an earlier release gives none

	// Gaps lists the times in which a failure may have lost that day's tickets. It is set only if
	// there is no Account.
	Gaps []queue.Interval `json:"gaps,omitempty"`
}

// Account is what happened to one ticket.
type Account struct {
	Number  string       `json:"number"`
	Lang    string       `json:"lang"`
	Service plan.Names   `json:"service"` // the first, if it had several
	Issued  queue.Moment `json:"issued"`
	Booked  queue.Moment `json:"booked,omitempty"`
	Told    *queue.Range `json:"told,omitempty"` // the wait that the resident was shown
	Phase   queue.Phase  `json:"phase"`
	Steps   []Step       `json:"steps"`            // oldest first
	Ahead   []Ahead      `json:"ahead,omitempty"`  // in the order called
	Others  int          `json:"others,omitempty"` // later tickets of other queues that were called while it waited

	Disruptions []Disruption `json:"disruptions,omitempty"` // oldest first

	// Gaps lists the times in which a failure may have lost some of the ticket's steps.
	Gaps []queue.Interval `json:"gaps,omitempty"`
}

// Of returns the account of a ticket. days are the days on which it was in the queue, oldest first,
// and zone is the office's time zone.
func Of(t history.Ticket, days []history.Day, zone *time.Location) Account {
	names := dayNames(days)
	a := Account{
		Number:  t.Number(),
		Lang:    t.Lang,
		Service: names.service(legAt(t, 0).Service),
		Issued:  t.Issued,
		Booked:  t.Booked,
		Told:    t.Told,
		Phase:   t.Phase,
		Steps:   stepsOf(t, names),
	}

	w := waitsOf(t)
	w.periods = periodsOf(days, zone)
	a.Ahead, a.Others = w.ticketsAhead(days)
	a.Disruptions = w.disruptions(names)
	return a
}

// Calls returns the steps that called the ticket, except the calls that were withdrawn.
func (a Account) Calls() []Step {
	return slices.DeleteFunc(slices.Clone(a.Steps), func(s Step) bool { return !s.What.Calls() || s.Withdrawn })
}

// Unanswered returns the calls after which a desk recorded that nobody came.
func (a Account) Unanswered() (calls []Step) {
	var pending []Step
	for _, s := range a.Steps {
		switch {
		case s.Withdrawn:
		case s.What.Calls():
			pending = append(pending, s)
		case s.What == Absent, s.What == Missed:
			calls = append(calls, pending...)
			pending = nil
		default: // something other than an absence followed these calls
			pending = nil
		}
	}
	return calls
}

// dayNames looks up desks and services as they were on some days. The latest day that has one
// counts.
type dayNames []history.Day

// desk returns a desk's number, or 0 if it is unknown.
func (days dayNames) desk(id plan.DeskID) int {
	for _, d := range slices.Backward(days) {
		for _, desk := range d.Arranged.Desks {
			if desk.ID == id {
				return desk.Number
			}
		}
	}
	return 0
}

// service returns a service's name, or its ID if it is unknown.
func (days dayNames) service(id plan.ServiceID) plan.Names {
	for _, d := range slices.Backward(days) {
		for _, v := range d.Arranged.Services {
			if v.ID == id {
				return v.Name
			}
		}
	}
	return plan.Names{PL: string(id)}
}

// legAt returns the leg that a ticket was in at a time, or its first leg for an earlier time. A leg
// is a ticket's stay with one service.
func legAt(t history.Ticket, at queue.Moment) (leg queue.Leg) {
	for i, l := range t.Legs {
		if i == 0 || l.Began <= at {
			leg = l
		}
	}
	return leg
}
