package view_test

import (
	"cmp"
	"fmt"
	"hash/fnv"
	"slices"
	"strings"
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/overview"
	"okienko/internal/status/feed"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/officetest"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/stats"
)

// today returns a time on the day that all scenes use.
func today(hour, minute int) queue.Moment {
	return queue.At(time.Date(2026, 11, 23, hour, minute, 0, 0, warsaw))
}

// day is an office with scheduled commands, which are collected first and then applied in time
// order.
type day struct {
	*office.State
	plans *[]scheduled
}

type scheduled struct {
	at queue.Moment
	queue.Command
}

// at schedules a command for a moment.
func (d day) at(at queue.Moment, c queue.Command) { *d.plans = append(*d.plans, scheduled{at, c}) }

// ago schedules a command for some minutes before the scenes' present time.
func (d day) ago(minutes int, c queue.Command) {
	d.at(morning.Add(-time.Duration(minutes)*time.Minute), c)
}

// run applies the scheduled commands.
func (d day) run() day {
	slices.SortStableFunc(*d.plans, func(a, b scheduled) int { return cmp.Compare(a.at, b.at) })
	for _, v := range *d.plans {
		if _, _, r := d.Queue.Apply(v.Command, v.at); r != nil {
			panic(fmt.Sprintf("%s: %+v", v.Kind(), r))
		}
	}
	*d.plans = nil
	return d
}

// number returns the ID of the ticket issued for service ago minutes earlier.
func number(service plan.ServiceID, ago int) queue.TicketID {
	h := fnv.New64a()
	h.Write([]byte(service))
	return queue.TicketID(fmt.Sprintf("%016x%016x", h.Sum64(), ago))
}

// come schedules one ticket for each of the given ages in minutes.
func (d day) come(service plan.ServiceID, class queue.Class, ago ...int) {
	for _, minutes := range ago {
		d.ago(minutes, queue.IssueTicket{
			Ticket: number(service, minutes), Service: service, Class: class, Source: queue.FromKiosk, Lang: "pl", Place: "entrance",
		})
	}
}

// crowded returns the morning with more people at two departments than they can serve today.
func crowded() day {
	d := aMorning()
	for service, count := range map[plan.ServiceID]int{"identity-card": 90, "property-tax": 40} {
		for n := range count {
			d.ago(0, queue.IssueTicket{
				Ticket: number(service, 100+n), Service: service, Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "pl", Place: "entrance",
			})
		}
	}
	return d.run()
}

// backlog returns the morning with forty more people who have waited about an hour.
func backlog() day {
	return aMorning(func(d day) {
		for n := range 40 {
			class := []queue.Class{queue.Ordinary, queue.Ordinary, queue.Ordinary, queue.Preferential}[n%4]
			d.come([]plan.ServiceID{"identity-card", "residence"}[n%2], class, 59+n/2)
		}
	})
}

// aMorning returns the example office on a Monday, with short and very long waits, a desk on a
// break and an unstaffed department.
func aMorning(more ...func(day)) day {
	d := day{office.New(), &[]scheduled{}}
	d.Machines = town().Machines
	d.Machines.Level, d.Machines.Recovery, d.Machines.Confirmed = office.Level, "age1", 1
	d.at(today(7, 0), queue.AdoptPlan{Plan: example()})
	d.at(today(8, 0), queue.OpenDay{Date: "2026-11-23", Opens: today(8, 0), Closes: today(17, 30)})

	for _, who := range []struct {
		desk  plan.DeskID
		clerk string
	}{
		{"desk-1", "Anna Kowalska"}, {"desk-2", "Jan Nowak"}, {"desk-3", "Ewa Wiśniewska"}, {"desk-5", "Maria Wójcik"}, {"desk-6", "Piotr Kamiński"}, {"desk-7", "Zofia Lewandowska"},
		{"desk-9", "Tomasz Zieliński"}, {"desk-10", "Katarzyna Szymańska"}, {"desk-12", "Aleksandra Dąbrowska-Majewska"},
	} {
		d.at(today(8, 5), queue.TakeDesk{Desk: who.desk, Clerk: who.clerk})
	}

	d.come("identity-card", queue.Ordinary, 58, 55, 49, 41, 36, 30, 22, 14, 9, 3)
	d.come("residence", queue.Ordinary, 40, 27)
	d.come("residence", queue.Preferential, 12, 6)
	d.come("file-letter", queue.Ordinary, 9, 4)
	d.come("property-tax", queue.Ordinary, 25, 21, 17, 11, 8, 2)
	d.come("waste-fee", queue.Ordinary, 19, 7)
	d.come("certificates", queue.Ordinary, 14)
	d.come("dividing-land", queue.Ordinary, 11)
	d.come("trees", queue.Ordinary, 12, 5)
	d.come("eu-funds", queue.Ordinary, 8)

	for _, who := range []struct {
		desk plan.DeskID
		ago  int
	}{{"desk-1", 3}, {"desk-3", 6}, {"desk-5", 13}, {"desk-6", 2}, {"desk-7", 5}, {"desk-9", 10}, {"desk-12", 7}} {
		d.ago(who.ago, queue.CallNext{Desk: who.desk})
		d.ago(who.ago, queue.StartServing{Desk: who.desk})
	}

	d.ago(12, queue.BeginBreak{Desk: "desk-10", What: queue.Rest})
	d.ago(0, queue.StopService{Service: "trusted-profile", Until: today(12, 0), Reason: plan.Names{PL: "Awaria systemu"}})

	for _, add := range more {
		add(d)
	}
	return d.run()
}

// watching returns a window on d's live overview.
func watching(d day, msgs ...flow.Msg) flow.Model {
	m := flow.New(flow.Config{Languages: []string{"pl", "en", "uk"}, Zone: warsaw, Self: "m-1"})
	for _, msg := range append([]flow.Msg{
		feed.Tick{Now: morning}, feed.Update{State: d.State, Now: morning}, feed.Contact{Current: true}, health(), press("tab_now"), feed.Tick{Now: morning},
	}, msgs...) {
		m = d.tell(m, msg)
	}
	return m
}

// tell delivers a message and applies the resulting commands.
func (d day) tell(m flow.Model, msg flow.Msg) flow.Model {
	m, intents := flow.Update(m, msg)
	for _, i := range intents {
		if c, asks := i.(overview.Count); asks {
			m = d.tell(m, mondays(c))
		}
		if s, sent := i.(feed.Send); sent {
			m = d.tell(d.tell(m, d.answer(s)), feed.Update{State: d.State, Now: morning})
		}
	}
	return m
}

// mondays invents the figures of this morning, and of the Mondays before it.
func mondays(c overview.Count) (told overview.Counted) {
	for week, q := range c.Days {
		r := stats.Report{Query: q}
		for i, n := range []int{14, 25, 29, 27, 19, 17, 22, 12, 16, 6} {
			if row := (stats.Row{Key: fmt.Sprintf("%02d", 8+i)}); week > 0 || today(8+i, 0) < morning {
				row.Issued = n + 2 - week
				r.Rows, r.All.Issued = append(r.Rows, row), r.All.Issued+row.Issued
			}
		}
		r.All.People, r.All.Wait = r.All.Issued-28, stats.Spread{Count: 40, Mean: 840 - 50*week}
		told.Days = append(told.Days, r)
	}
	return told
}

// openDepartment returns the message that opens a department's row.
func openDepartment(id string) flow.Msg { return page.Opened{ID: "departments", Row: id} }

// answer applies a command sent by the window.
func (d day) answer(s feed.Send) feed.Answered {
	_, events, r := d.Queue.Apply(s.Command.(queue.Command), morning)
	return feed.Answered{Tag: s.Tag, Answer: office.Answer{Events: events, Refusal: r}}
}

// as returns the window of a signed-in user with the given rights.
func as(rights []plan.Right, msgs ...flow.Msg) flow.Model {
	d := aMorning()
	p := &d.Queue.Plan
	p.Roles = append(p.Roles, plan.Role{ID: "own", Name: plan.Names{PL: "Zastępca"}, Rights: rights})
	p.People[1].Grants = []plan.Grant{{Role: "own"}}
	for _, id := range []plan.PersonID{"anna", "jan"} {
		c := officetest.SetPIN(id, strings.Repeat("a", 32), "735281")
		d.People.PINs = append(d.People.PINs, people.PIN{Person: id, Salt: c.Salt, Verifier: c.Verifier, Since: morning})
	}
	return signedIn(d.State, "jan", msgs...)
}

// callingForHelp is the morning on which a clerk is threatened.
func callingForHelp() day {
	d := aMorning()
	if _, _, r := d.Queue.Apply(queue.CallForHelp{Desk: "desk-2"}, morning); r != nil {
		panic(r)
	}
	return d
}

// abused is a morning on which one visitor has taken many tickets, and tried many codes.
func abused() day {
	d := aMorning()
	d.Bookings.CodeSearch.Closed = morning
	d.Queue.Visitors = []queue.Visitor{{Tag: "0000000a"}}
	for _, t := range d.Queue.Tickets {
		d.Queue.Visitors[0].Tickets = append(d.Queue.Visitors[0].Tickets, t.ID)
	}
	return d
}

// shortStaffed is the morning with one clerk on leave, and another who does not answer.
func shortStaffed() day {
	d, p := aMorning(), example()
	monday := calendar.DateOf(morning.Time(), warsaw)
	p.Revision, p.Absences = p.Revision+1, []plan.Absence{{Desk: "desk-12", From: monday, To: monday.AddDays(4)}}
	d.ago(0, queue.FinishServing{Desk: "desk-12"})
	d.ago(0, queue.AdoptPlan{Plan: p})
	d.ago(0, queue.TakeDesk{Desk: "desk-2", Clerk: "Jan Nowak", Still: true, Presence: queue.Away})
	return d.run()
}

// closedDay is an office that was closed early.
func closedDay() day {
	d := aMorning()
	d.ago(0, queue.CloseDay{})
	return d.run()
}

// first is the longest-waiting ticket for identity cards.
var first = string(number("identity-card", 49))

// nowScenes returns the pages of today's overview and of its actions.
func nowScenes() map[string]flow.Model {
	within := openDepartment("citizens")
	return map[string]flow.Model{
		"now":              watching(aMorning()),
		"now-absent":       watching(shortStaffed()),
		"now-visitors":     watching(abused()),
		"now-no-tickets":   watching(crowded()),
		"now-backlog":      watching(backlog(), within),
		"now-silent":       watching(aMorning(), contact(feed.Contact{Since: morning.Add(-3 * time.Minute)})),
		"now-department":   watching(aMorning(), within),
		"now-nobody":       watching(aMorning(), openDepartment("land")),
		"now-ticket":       watching(aMorning(), within, pickIn("waiting", first)),
		"now-send":         watching(aMorning(), within, pickIn("waiting", first), press("send")),
		"now-move":         watching(aMorning(), within, pickIn("waiting", first), press("send"), pickIn("to", "file-letter//")),
		"now-send-desk":    watching(aMorning(), within, pickIn("waiting", first), press("send"), choose("aim", 1)),
		"now-send-person":  watching(aMorning(), within, pickIn("waiting", first), press("send"), choose("aim", 2)),
		"now-moved":        watching(aMorning(), within, pickIn("waiting", first), press("send"), pickIn("to", "file-letter//"), press("do")),
		"now-front":        watching(aMorning(), within, pickIn("waiting", first), press("front")),
		"now-cancel":       watching(aMorning(), within, pickIn("waiting", first), press("cancel")),
		"now-service":      watching(aMorning(), openDepartment("front-office"), pickIn("services", "trusted-profile")),
		"now-shut":         watching(aMorning(), within, press("shut")),
		"now-stop":         watching(aMorning(), within, pickIn("services", "identity-card"), press("stop"), choose("until", 2)),
		"now-stop-several": watching(aMorning(), within, press("shut"), pickIn("which", "identity-card"), pickIn("which", "residence"), choose("until", 4)),
		"now-resume":       watching(aMorning(), pickIn("departments", "front-office")),
		"now-desk":         watching(aMorning(), openDepartment("front-office"), pickIn("desks", "desk-2")),
		"now-helpers":      watching(aMorning(), within, press("help")),
		"now-help":         watching(aMorning(), within, press("help"), pickIn("helpers", "taxes")),
		"now-message":      watching(aMorning(), press("message"), write("text_pl", "Kasa jest dziś czynna do 14:00.")),
		"now-hours":        watching(aMorning(), press("hours"), write("span", "8-12, 13-14")),
		"now-close":        watching(aMorning(), press("day")),
		"now-open":         watching(closedDay(), press("day")),
		"now-closed":       watching(closedDay()),
		"now-done":         watching(aMorning(), press("message"), write("text_pl", "Kasa jest dziś czynna do 14:00."), press("do")),
		"now-alarm":        watching(callingForHelp()),
		"now-grey":         as([]plan.Right{plan.Serve, plan.Messages, plan.StopIssuing}, press("tab_now")),
		"now-forbidden":    as([]plan.Right{plan.Serve, plan.Transfer}, press("tab_now"), within, pickIn("waiting", first)),
	}
}
