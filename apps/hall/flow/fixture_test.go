package flow

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/queuetext"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A town is an office and its display. Four desks call into the hall and one calls elsewhere.
type town struct {
	*testing.T
	state *office.State
	now   queue.Moment
	m     Model
	did   []Intent // since the last check
	next  int
}

var warsaw = mustLoad("Europe/Warsaw")

func mustLoad(name string) *time.Location {
	loc, err := time.LoadLocation(name)
	if err != nil {
		panic(err)
	}
	return loc
}

// morning is a Monday, the moment the doors open.
var morning = queue.At(time.Date(2026, 11, 23, 9, 30, 0, 0, warsaw))

func names(s string) plan.Names { return plan.Names{PL: s, EN: s + " en", UK: s + " uk"} }

func townPlan() plan.Plan {
	week, err := calendar.ParseWeek(map[time.Weekday]string{
		time.Monday: "09:30-17:30", time.Tuesday: "08:00-16:00", time.Wednesday: "08:00-16:00",
		time.Thursday: "08:00-16:00", time.Friday: "08:00-16:00",
	})
	if err != nil {
		panic(err)
	}

	p := plan.Plan{
		Revision: 1, Name: names("Urząd"), Zone: "Europe/Warsaw", StatusAddress: "https://x/", Hours: calendar.Calendar{Week: week},
		Sites:       []plan.Site{{ID: "s", Name: names("Ratusz")}},
		Departments: []plan.Department{{ID: "a", Site: "s", Name: names("Referat Meldunków"), Short: names("Meldunki")}, {ID: "b", Site: "s", Name: names("Kasa")}},
		Series:      []plan.Series{{Letters: "A", First: 1, Last: 999}, {Letters: "B", First: 1, Last: 999}},
		Services: []plan.Service{
			{ID: "a1", Department: "a", Name: names("Meldunek"), Series: "A", Minutes: 10},
			{ID: "a2", Department: "a", Name: names("Dowód"), Series: "A", Minutes: 20},
			{ID: "b1", Department: "b", Name: names("Wpłata"), Series: "B", Minutes: 5},
		},
		Halls: []plan.Hall{{ID: "h", Site: "s", Name: names("Parter")}, {ID: "other", Site: "s", Name: names("Piętro")}},
		Menu:  []plan.MenuItem{{Service: "a1"}, {Service: "a2"}, {Service: "b1"}},
	}

	for i := 1; i <= 5; i++ {
		d := plan.Desk{
			ID: plan.DeskID(fmt.Sprint("d", i)), Number: i, Department: "a", Room: "5", Floor: names("parter"),
			Halls: []plan.HallID{"h"}, Services: []plan.ServiceID{"a1", "a2"},
		}
		if i == 5 {
			d.Department, d.Halls, d.Services = "b", []plan.HallID{"other"}, []plan.ServiceID{"b1"}
		}
		p.Desks = append(p.Desks, d)
	}
	return p
}

var hallConfig = Config{Hall: "h", Display: "screen1", Lang: "pl", Zone: warsaw, Diagonal: 55, Distance: 8000, Width: 1920, Height: 1080}

func newTown(t *testing.T) *town {
	s := &town{T: t, state: office.New(), now: morning, m: New(hallConfig)}
	s.mustApply(queue.AdoptPlan{Plan: townPlan()})
	s.openDay("2026-11-23", morning)
	for i := 1; i <= 5; i++ {
		s.mustApply(queue.TakeDesk{Desk: plan.DeskID(fmt.Sprint("d", i)), Clerk: fmt.Sprint("clerk", i)})
	}
	return s
}

func (s *town) openDay(date string, at queue.Moment) {
	s.now = at
	s.mustApply(queue.OpenDay{Date: date, Opens: at, Closes: at.Add(8 * time.Hour)})
}

// mustApply applies a command and fails the test if it is refused.
func (s *town) mustApply(c queue.Command) {
	s.Helper()
	if r := s.try(c); r != nil {
		s.Fatalf("%s: %v", c.Kind(), r)
	}
}

func (s *town) try(c queue.Command) *queue.Refusal {
	_, _, r := s.state.Queue.Apply(c, s.now)
	return r
}

func ticketID(no int) queue.TicketID { return queue.TicketID(fmt.Sprintf("%032x", no)) }

func (s *town) issue(service plan.ServiceID) queue.TicketID {
	s.next++
	id := ticketID(s.next)
	s.mustApply(queue.IssueTicket{Ticket: id, Service: service, Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "pl"})
	return id
}

// call issues a ticket and calls it to a desk of the first department.
func (s *town) call(desk plan.DeskID) {
	s.Helper()
	s.issue("a1")
	s.mustApply(queue.CallNext{Desk: desk})
}

// news sends the office's current state to the display.
func (s *town) news() { s.tell(feed.Update{State: s.state, Now: s.now}) }

// pass advances time, delivering the ticks that the display requests.
func (s *town) pass(d time.Duration) {
	for end := s.now.Add(d); s.now < end; {
		s.now = min(end, s.now.Add(s.m.NextTick()))
		s.tell(feed.Tick{Now: s.now})
	}
}

func (s *town) tell(msg Msg) {
	var did []Intent
	s.m, did = Update(s.m, msg)
	s.did = append(s.did, did...)
}

// acts summarises the display's intents since the last check.
func (s *town) acts() []string {
	var list []string
	for _, i := range s.did {
		switch i := i.(type) {
		case PlayChime:
			list = append(list, fmt.Sprintf("chime %d", i.Call))
		case feed.Send:
			shown := i.Command.(queue.CallShown)
			list = append(list, fmt.Sprintf("shown %d %v", shown.Call, shown.Sounded))
		}
	}
	s.did = nil
	return list
}

// first returns the top row of a board.
func first(b Board) Call {
	if len(b.Calls) == 0 {
		return Call{}
	}
	return b.Calls[0]
}

// rows words the board's calls: a new one as "[A001]", an unanswered one as "(A001)", any other bare or
// with its note.
func (s *town) rows() string {
	var list []string
	for _, c := range s.m.Board().Calls {
		switch {
		case c.New:
			list = append(list, "["+c.Number+"]")
		case c.Awaited:
			list = append(list, "("+c.Number+")")
		default:
			list = append(list, c.Number+strings.TrimPrefix(c.Note.Key, "hall"))
		}
	}
	return strings.Join(list, " ")
}

// visit takes a desk's ticket from its call to its end.
func (s *town) visit(desk plan.DeskID) {
	s.Helper()
	s.mustApply(queue.StartServing{Desk: desk})
	s.mustApply(queue.FinishServing{Desk: desk})
}

// facts returns what the board says of its first queue.
func (s *town) facts() string {
	if list := s.m.Board().Queues; len(list) > 0 {
		return i18n.Localize("pl", queuetext.JoinParts("pl", list[0].Notes...))
	}
	return ""
}
