package kiosktest

import (
	"slices"
	"time"

	"okienko/apps/kiosk/flow"
	"okienko/internal/status/feed"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

// Scene is one screen as a resident sees it, with the steps that lead there from the first page.
type Scene struct {
	Name string
	Page string // the name of the screen
	play func(k *Kiosk)
}

// Scenes returns all kiosk screens and their visually distinct variants.
//
// Tiles are numbered as in the menu of [Plan]: 0 is identity cards, 1 the civil registry, 2 taxes,
// 4 land survey (its quota is used up), 5 a group, and 6 external funds.
func Scenes() []Scene {
	return append([]Scene{
		{"start", "start", func(*Kiosk) {}},
		{"group", "group", func(k *Kiosk) { k.touchOnAnyPart("tile:5") }},
		{"before", "before", func(k *Kiosk) { k.touchOnAnyPart("tile:0") }},
		{"before-long", "before", func(k *Kiosk) {
			k.Send(flow.PrinterChanged{Condition: "paper-out"})
			k.touchOnAnyPart("tile:2")
		}},
		{"before-full", "before", func(k *Kiosk) {
			k.Send(flow.PrinterChanged{Condition: "paper-out"})
			k.Office = crowded()
			k.SendEvents()
			k.touchOnAnyPart("tile:0")
		}},
		{"before-break", "before", func(k *Kiosk) {
			k.StartLunchBreak()
			k.touchOnAnyPart("tile:2")
		}},
		{"ticket-break", "ticket", func(k *Kiosk) {
			k.StartLunchBreak()
			k.ticket()
		}},
		{"start-nobody", "start", func(k *Kiosk) { k.goHome() }},
		{"before-unserved", "before", func(k *Kiosk) {
			k.goHome()
			k.touchOnAnyPart("tile:0")
		}},
		{"ticket-unserved", "ticket", func(k *Kiosk) {
			k.goHome()
			k.ticket()
		}},
		{"why", "why", func(k *Kiosk) { k.touchOnAnyPart("tile:4") }},
		{"start-absent", "start", func(k *Kiosk) { k.SendOnLeave("d4") }},
		{"why-absent", "why", func(k *Kiosk) {
			k.SendOnLeave("d4")
			k.touchOnAnyPart("tile:2")
		}},
		{"give-back", "give-back", func(k *Kiosk) {
			k.ticket()
			k.Wait(2 * time.Second)
			k.touchOnAnyPart("wrong-ticket")
		}},
		{"start-limited", "start", func(k *Kiosk) { k.limit() }},
		{"why-stopped", "why", func(k *Kiosk) {
			k.limit()
			k.touchOnAnyPart("tile:2")
		}},
		{"why-hours", "why", func(k *Kiosk) {
			k.limit()
			k.touchOnAnyPart("tile:0")
		}},
		{"why-no-desk", "why", func(k *Kiosk) {
			k.withoutDesks("fundusze")
			k.touchOnAnyPart("tile:6")
		}},
		{"issuing", "issuing", func(k *Kiosk) { k.take() }},
		{"late", "issuing", func(k *Kiosk) {
			k.take()
			k.Wait(6 * time.Second)
		}},
		{"ticket", "ticket", func(k *Kiosk) { k.ticket() }},
		{"ticket-priority", "ticket", func(k *Kiosk) {
			for _, id := range []string{"tile:2", "favour", "take"} {
				k.touchOnAnyPart(id)
			}
			k.Settle()
		}},
		{"ticket-printed", "ticket", func(k *Kiosk) {
			k.ticket()
			k.Send(flow.PrintDone{Ticket: k.Prints[0].Ticket})
		}},
		{"ticket-failed", "ticket", func(k *Kiosk) {
			k.ticket()
			k.Send(flow.PrintDone{Ticket: k.Prints[0].Ticket, Err: "paper-jam"})
		}},
		{"before-paperless", "before", func(k *Kiosk) {
			k.Send(flow.PrinterChanged{Condition: "no-printer"})
			k.touchOnAnyPart("tile:0")
		}},
		{"ticket-paperless", "ticket", func(k *Kiosk) {
			k.Send(flow.PrinterChanged{Condition: "no-printer"})
			k.ticket()
		}},
		{"ticket-called", "ticket", func(k *Kiosk) {
			k.Send(flow.PrinterChanged{Condition: "no-printer"})
			k.ticket()
			tickets := k.Office.Queue.Tickets
			k.SendEvents(Do(k.Office, queue.CallTicket{Desk: "d3", Ticket: tickets[len(tickets)-1].ID}, k.Now)...)
		}},
		{"sorry", "sorry", func(k *Kiosk) {
			k.take()
			// In place of its own answer, the kiosk gets the refusal of a service that is sold out.
			tag := k.Sent[len(k.Sent)-1].Tag
			k.unanswered = nil
			answer := Try(k.Office, queue.IssueTicket{
				Ticket: ID(77), Service: plan.ServiceID("geodezja"), Class: queue.Ordinary, Source: queue.FromKiosk,
			}, k.Now)
			k.Send(feed.Answered{Tag: tag, Answer: answer})
		}},
		{"closed", "closed", func(k *Kiosk) {
			Do(k.Office, queue.CloseDay{}, k.Now)
			k.Office.Queue.Plan.Hours.Closures = []calendar.Closure{{Date: calendar.DateOf(k.Now.Time(), time.UTC).AddDays(2), Reason: "Awaria wody"}}
			k.Send(feed.Update{State: k.Office, Now: k.Now})
		}},
		{"midday", "start", (*Kiosk).StartMiddayBreak},
		{"closed-midday", "closed", func(k *Kiosk) {
			Do(k.Office, queue.CloseDay{}, k.Now)
			week := &k.Office.Queue.Plan.Hours.Week
			for day := range week {
				week[day] = week[day].Without(calendar.Break{From: 12 * 60, To: 13 * 60})
			}
			k.SendEvents()
		}},
		{"contact", "contact", func(k *Kiosk) { k.Send(feed.Contact{}) }},
		// In the "own" scenes the kiosk is cut off, and issues its own offline numbers.
		{"own-start", "start", func(k *Kiosk) { k.cutOff() }},
		{"own-before", "before", func(k *Kiosk) {
			k.cutOff()
			k.touchOnAnyPart("tile:0")
		}},
		{"own-ticket", "ticket", func(k *Kiosk) {
			k.cutOff()
			k.take()
		}},
		{"own-fetched", "ticket", func(k *Kiosk) {
			k.cutOff()
			for _, id := range []string{"tile:0", "needs", "need:" + string(queue.FetchMe), "take"} {
				k.touchOnAnyPart(id)
			}
		}},
		{"own-why", "why", func(k *Kiosk) {
			k.cutOff()
			k.touchOnAnyPart("tile:2")
		}},
		{"trouble", "trouble", func(k *Kiosk) { k.Send(feed.Contact{Trouble: feed.DiskFull}) }},
		{"alert", "alert", func(k *Kiosk) { k.RaiseAlert(Evacuation()) }},
		{"alert-drill", "alert", func(k *Kiosk) {
			drill := Evacuation()
			drill.Drill = true
			k.RaiseAlert(drill)
		}},
		{"alert-long", "alert", func(k *Kiosk) { k.RaiseAlert(longestAlert()) }},
		{"starting", "starting", func(k *Kiosk) { k.Model = flow.New(k.Config()) }},
		{"help", "help", func(k *Kiosk) { k.Press(flow.Help) }},
		{"warning", "before", func(k *Kiosk) {
			k.touchOnAnyPart("tile:1")
			k.WaitForWarning()
		}},
		{"warning-ticket", "ticket", func(k *Kiosk) {
			k.ticket()
			k.WaitForWarning()
		}},
		{"focus", "start", func(k *Kiosk) {
			k.Press(flow.Next)
			k.Press(flow.Next)
		}},
		{"needs", "needs", func(k *Kiosk) {
			k.touchOnAnyPart("tile:0")
			k.touchOnAnyPart("needs")
			k.touchOnAnyPart("need:fetch_me")
		}},
		{"ticket-fetched", "ticket", func(k *Kiosk) {
			for _, id := range []string{"tile:0", "needs", "need:fetch_me", "take"} {
				k.touchOnAnyPart(id)
			}
			k.Settle()
		}},
		{"voice", "voice", func(k *Kiosk) {
			k.InstallVoices("pl", "en", "uk")
			k.PlugHeadphones(true)
			k.Choose("help")
		}},
		{"mute", "mute", func(k *Kiosk) {
			k.InstallVoices()
			k.PlugHeadphones(true)
		}},
		{"place", "place", func(k *Kiosk) {
			k.ticket()
			k.ScanTicket(k.Prints[0].Ticket)
		}},
		{"place-unknown", "place", func(k *Kiosk) { k.ScanTicket(ID(9999)) }},
		{"pin-easy", "pin", func(k *Kiosk) {
			k.staffPage("pin")
			k.Type("000000")
		}},
		{"pin-none", "pin", func(k *Kiosk) { k.PressStroke("F12") }},
		{"pin", "pin", func(k *Kiosk) {
			k.staffPage("pin")
			k.Type("48")
		}},
		{"staff", "staff", func(k *Kiosk) { k.OpenStaffMenu() }},
		{"loudness", "loudness", func(k *Kiosk) { k.staffPage("loudness") }},
		{"keypad", "keypad", func(k *Kiosk) { k.staffPage("keypad") }},
		{"teach", "teach", func(k *Kiosk) {
			k.staffPage("keypad")
			k.touchOnAnyPart("staff:teach")
		}},
		{"touch-test", "touch-test", func(k *Kiosk) { k.staffPage("touch") }},
	}, slices.Concat(arrivalScenes(), comeBackScenes(), unusualDayScenes(), entryScenes())...)
}

// Play returns a new kiosk at the scene, with the language and modes selected first.
func (s Scene) Play(cfg flow.Config, lang string, modes ...string) *Kiosk {
	k := NewKiosk(cfg, Office())
	if lang != "" && lang != "pl" {
		k.Touch("lang:" + lang)
	}
	for _, m := range modes {
		k.Touch(m)
	}
	s.play(k)
	return k
}

// Listening returns the scene for somebody who has headphones in from the start, and chooses by keys.
func (s Scene) Listening() Scene {
	play := s.play
	s.play = func(k *Kiosk) {
		k.InstallVoices("pl", "en", "uk")
		k.PlugHeadphones(true)
		k.byKeys = true
		play(k)
	}
	return s
}

// touchOnAnyPart touches an item, on this or a later part of the page.
func (k *Kiosk) touchOnAnyPart(id string) {
	const maxParts = 8
	for range maxParts {
		if _, ok := k.Screen().Item(id); ok {
			k.Touch(id)
			return
		}
		k.Touch("more")
	}
	panic("there is no " + id)
}

func (k *Kiosk) staffPage(name string) {
	k.OpenStaffMenu()
	k.touchOnAnyPart("staff:" + name)
}

// StartLunchBreak sends every clerk on a break of half an hour.
func (k *Kiosk) StartLunchBreak() {
	for _, d := range k.Office.Queue.Plan.Desks {
		Try(k.Office, queue.BeginBreak{Desk: d.ID, What: queue.Rest, Until: k.Now.Add(30 * time.Minute)}, k.Now)
	}
	k.SendEvents()
}

// SendOnLeave makes a desk absent from today until Friday of next week.
func (k *Kiosk) SendOnLeave(desk plan.DeskID) {
	k.AdoptPlan(func(p *plan.Plan) {
		p.Absences = append(p.Absences, plan.Absence{Desk: desk, From: Date(0), To: Date(10)})
	})
}

// goHome makes every clerk leave their desk. Only the front office's window goes on running.
func (k *Kiosk) goHome() {
	front, _ := k.Office.Queue.Plan.FrontDepartment()
	for _, d := range k.Office.Queue.Plan.Desks {
		Do(k.Office, queue.LeaveDesk{Desk: d.ID}, k.Now)
		if d.Department == front.ID {
			Do(k.Office, queue.WatchDesk{Desk: d.ID}, k.Now)
		}
	}
	k.Send(feed.Update{State: k.Office, Now: k.Now})
}

// withoutDesks removes a department's desks from the plan, leaving it a room for enquiries.
func (k *Kiosk) withoutDesks(id plan.DepartmentID) {
	p := edit.Clone(k.Office.Queue.Plan)
	p.Revision++
	p.Desks = slices.DeleteFunc(p.Desks, func(d plan.Desk) bool { return d.Department == id })
	for i := range p.Departments {
		if d := &p.Departments[i]; d.ID == id {
			d.Room, d.Floor = "18", names("I piętro", "first floor", "другий поверх")
		}
	}

	for _, d := range k.Office.Queue.Plan.Desks {
		if d.Department == id {
			Do(k.Office, queue.LeaveDesk{Desk: d.ID}, k.Now)
		}
	}
	Do(k.Office, queue.AdoptPlan{Plan: p}, k.Now)
	k.Send(feed.Update{State: k.Office, Now: k.Now})
}

// cutOff disconnects the kiosk, leaving it offline numbers for every service but taxes.
func (k *Kiosk) cutOff() {
	k.GrantOfflineNumbers(40, "A", "B", "D", "E", "F", "G", "H", "K")
	k.Send(feed.Contact{Since: k.Now})
}

// take asks for a ticket for identity cards, and leaves the request unanswered.
func (k *Kiosk) take() {
	k.touchOnAnyPart("tile:0")
	k.touchOnAnyPart("take")
}

// ticket is like take, but the office answers.
func (k *Kiosk) ticket() {
	k.take()
	k.Settle()
}

// StartMiddayBreak gives the whole office a break from now until 13:00.
func (k *Kiosk) StartMiddayBreak() {
	day := k.Office.Queue.Day.Again()
	day.Break = queue.Interval{From: k.Now, To: At(13, 0)}
	k.SendEvents(Do(k.Office, queue.ChangeHours(day), k.Now)...)
}

// limit gives a service other hours, closes one for the day and stops a third.
func (k *Kiosk) limit() {
	d := k.Office.Queue.Day
	Do(k.Office, queue.ChangeHours{Date: d.Date, Opens: d.Opens, Closes: d.Closes, Hours: []queue.Opening{
		{Service: "dowody", Opens: d.Opens.Add(2 * time.Hour), Closes: d.Opens.Add(6 * time.Hour)}, {Service: "usc"},
	}}, k.Now)
	Do(k.Office, queue.StopService{Service: "podatki", Reason: names(
		"Nie działa system podatkowy. Naprawiamy go.", "The tax system is down. We are mending it.", "Не працює податкова система. Ми її лагодимо.",
	)}, k.Now)
	k.Send(feed.Update{State: k.Office, Now: k.Now})
}
