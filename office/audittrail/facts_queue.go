package audittrail

import (
	"fmt"
	"slices"
	"strings"

	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// This file has the facts for the commands of package queue. A [Fact] is an audited value with its
// path. These functions run before and after a command, and each difference becomes an entry of the
// audit trail. An empty value means that the thing does not exist or is off, so the zero value that
// the lookup of an unknown ID returns needs no special case.

// dayFacts returns the state and hours of the business day.
func dayFacts(o Office) []Fact {
	d := o.Queue.Day
	if d.Date == "" {
		return []Fact{{About: "day"}, {About: "day/hours"}}
	}

	state := "closed"
	if d.Open {
		state = "open"
	}

	// Of("") gives the hours of the whole office.
	facts := []Fact{{"day", d.Date + " " + state}, {"day/hours", openHours(d.Of(""))}}
	for _, v := range d.Hours {
		facts = append(facts, Fact{"day/hours/" + string(v.Service), openHours(v)})
	}
	return facts
}

// openHours returns the open periods as "from/to", with a space for each break: "from/to from/to".
func openHours(h queue.Opening) string {
	text := formatMoment(h.Opens)
	for _, b := range h.Breaks() {
		text += "/" + formatMoment(b.From) + " " + formatMoment(b.To)
	}
	return text + "/" + formatMoment(h.Closes)
}

// stopFacts returns whether staff have stopped or paused a service's tickets, why, and until when.
func stopFacts(o Office, id plan.ServiceID) []Fact {
	fact := Fact{About: "service/" + string(id) + "/stopped"}
	for _, stop := range o.Queue.Stops {
		// A service may have two stops: one that staff have ordered, and one that follows from its
		// clerks' signing out or taking a break (ByDesks). As in State.Stopped, the ordered one
		// wins.
		if stop.Service == id && (fact.Value == "" || !stop.ByDesks) {
			what := "yes"
			switch {
			case stop.NoEnd && o.Queue.AtLevel(feature.AuditOfInterruptions):
				what = Interrupted
			case stop.Pause:
				what = Paused
			}
			fact.Value = joinWords(what, stop.Reason.Only(o.Queue.Plan.Lang()), formatUntil(stop.Until))
		}
	}
	return []Fact{fact}
}

// overflowFacts returns which services of another department a department has been ordered to help
// with, and until when. If the order is for one desk, it returns that desk's settings for today.
func overflowFacts(o Office, c queue.OpenOverflow) []Fact {
	if c.Desk != "" {
		return deskTodayFacts(o, queue.SetDeskToday{Desk: c.Desk})
	}
	fact := Fact{About: "department/" + string(c.Department) + "/helps/" + string(c.Helps)}
	services, isOrdered := o.Queue.OrderedHelp(c.Department, c.Helps)

	var names []string
	for _, id := range services {
		service, _ := o.Queue.Plan.Service(id)
		names = append(names, service.Name.Main())
	}

	fact.Value = strings.Join(names, ", ")
	if isOrdered && services == nil { // the order covers all services
		fact.Value = formatFlag(true)
	}
	fact.Value = joinWords(fact.Value, formatUntil(o.Queue.OrderedHelpEnds(c.Department, c.Helps)))
	return []Fact{fact}
}

func breakFacts(o Office, id plan.DeskID) []Fact {
	d, _ := o.Queue.Desk(id)
	// Record the reason's name: the plan may have changed by the time it is read.
	why, _ := o.Queue.Plan.BreakReason(d.Break.Why)
	return []Fact{
		{"desk/" + string(id) + "/break", joinWords(string(d.Break.What), why.Name.Main(), d.Break.Reason)},
		{"desk/" + string(id) + "/no_tickets", formatNoTickets(d.Break.NoTickets, d.Break.Until)},
	}
}

func formatNoTickets(on bool, until queue.Moment) string {
	if !on {
		return ""
	}
	return joinWords(formatFlag(on), formatUntil(until))
}

func deskTodayFacts(o Office, c queue.SetDeskToday) []Fact {
	d, _ := o.Queue.Desk(c.Desk)

	var helped []string
	for _, id := range d.Helps {
		department, _ := o.Queue.Plan.Department(id)
		helped = append(helped, department.Name.Main())
	}

	first, _ := o.Queue.Plan.Service(d.First)
	about := "desk/" + string(c.Desk)
	return []Fact{
		{about + "/serves_all", formatFlag(d.ServesAll)},
		{about + "/also_calls", strings.Join(helped, ", ")},
		{about + "/calls_first", first.Name.Main()},
	}
}

func deskRoomFacts(o Office, c queue.MoveDesk) []Fact {
	room, floor := o.Queue.NamedRoom(c.Desk, c.Date)
	return []Fact{{"desk/" + string(c.Desk) + "/room_today", joinWords(room, floor.Main())}}
}

func messageFacts(o Office, id plan.HallID) []Fact {
	f := Fact{About: "hall/" + string(id) + "/message"}
	for _, v := range o.Queue.Messages {
		if v.Hall == id {
			f.Value = joinWords(v.Text.Main(), formatUntil(v.Until))
		}
	}
	return []Fact{f}
}

// burstFacts returns what staff decided about a burst of tickets from one address.
func burstFacts(_ Office, c queue.EndBurst) []Fact {
	if c.Cancel {
		return []Fact{{"day/burst", "burst_cancelled"}}
	}
	return []Fact{{"day/burst", "burst_real"}}
}

// callForHelpFacts returns the facts of the clerks' calls for help, or below
// feature.AuditOfHelpCalls only the fact of the latest call.
func callForHelpFacts(o Office, _ queue.CallForHelp) (facts []Fact) {
	if !o.Queue.AtLevel(feature.AuditOfHelpCalls) {
		return []Fact{helpFact(o, o.Queue.LastHelp)}
	}

	// List every call, since Compare takes a missing fact for one that has ended.
	for _, call := range o.Queue.HelpCalls {
		facts = append(facts, helpFact(o, call.No))
	}
	return facts
}

func helpFact(o Office, no uint64) Fact {
	return Fact{"help/" + formatNumber(int(no)), helpDesks(o, no)}
}

// helpDesks returns the calling and the responding desk of the call for help with the given number,
// or "" if there is no such call.
func helpDesks(o Office, no uint64) string {
	for _, call := range o.Queue.HelpCalls {
		switch {
		case call.No != no: // another call
		case call.ByManager:
			return "desk/" + string(call.Desk) + " answered"
		case call.Accepted():
			return "desk/" + string(call.Desk) + " desk/" + string(call.By)
		default:
			return "desk/" + string(call.Desk)
		}
	}
	return ""
}

// deskFacts returns who is at a desk, and whether the clerk who left it has stopped its tickets.
func deskFacts(o Office, id plan.DeskID) []Fact {
	d, _ := o.Queue.Desk(id)
	return []Fact{
		{"desk/" + string(id), d.Clerk},
		{"desk/" + string(id) + "/no_tickets", formatNoTickets(d.Out.NoTickets, d.Out.Until)},
	}
}

func printFacts(o Office, id queue.TicketID) []Fact {
	t, known := o.Queue.Ticket(id)
	if !known {
		return nil
	}
	return []Fact{{"ticket/" + t.Number(), joinWords(string(t.Print.State), t.Print.Cause)}}
}

func printerFacts(o Office, place string) []Fact {
	fact := Fact{About: "printer/" + place}
	if p := o.Queue.Printer(place); p != nil {
		fact.Value = p.Condition
	}
	return []Fact{fact}
}

func speechFacts(o Office, place string) []Fact {
	fact := Fact{About: "speech/" + place}
	if slices.Contains(o.Queue.Mute, place) {
		fact.Value = "mute"
	}
	return []Fact{fact}
}

// numberFacts returns the ranges of ticket numbers that a kiosk has reserved for offline use.
func numberFacts(o Office, machine string) []Fact {
	var blocks []string
	for _, b := range o.Queue.BlocksOf(machine) {
		blocks = append(blocks, fmt.Sprintf("%s%03d-%03d", b.Series, b.From, b.To))
	}
	return []Fact{{"machine/" + machine + "/numbers", strings.Join(blocks, ", ")}}
}

// RequestWithdrawn is the value of a request to open a desk that the manager took back.
const RequestWithdrawn = "retracted"

// requestFacts returns the state of a manager's request to open a desk. It includes the time of
// asking, so that asking again after a request has expired leaves an entry. withdraws is set if the
// command takes the request back, which removes it from the state.
func requestFacts(o Office, id plan.DeskID, withdraws bool) []Fact {
	f := Fact{About: "desk/" + string(id) + "/request"}
	r, found := o.Queue.Request(id)
	switch {
	case !found && withdraws:
		f.Value = RequestWithdrawn
	case r.Fate == queue.RequestSent, r.Fate == queue.RequestSeen: // one value for both, so that being seen leaves no entry
		f.Value = joinWords(string(queue.RequestSent), formatUntil(r.At))
	case r.Fate != queue.RequestMet: // a request that was met, since the desk has opened, has an empty value
		f.Value = string(r.Fate)
	}
	return []Fact{f}
}
