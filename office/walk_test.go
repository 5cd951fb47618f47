package office_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"time"

	"pgregory.net/rapid"

	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/history"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/wire"
)

var start = queue.At(time.Date(2026, time.November, 23, 8, 0, 0, 0, time.UTC))

// walk generates a log: an office's set-up, then arbitrary commands from several clients, valid or
// not, with late and reordered repeats.
func walk(t *rapid.T) []office.Envelope { return walkWith(t, true) }

// walkWith leaves out families, corrections and the beginning of statistics, unless withRare is set.
func walkWith(t *rapid.T, withRare bool) []office.Envelope {
	w := walker{now: start, seq: map[string]uint64{}}
	w.setUp()
	w.narrow = rapid.Bool().Draw(t, "narrow")
	for range rapid.IntRange(0, 120).Draw(t, "steps") {
		w.now = later(t, w.state, w.now)
		if rapid.IntRange(0, 9).Draw(t, "repeat") == 0 {
			e := w.log[rapid.IntRange(0, len(w.log)-1).Draw(t, "which")]
			e.At = w.now
			w.give(e)
			continue
		}
		if withRare && rapid.IntRange(0, 9).Draw(t, "family") == 9 {
			w.checkFamilyIn(t)
		}
		if withRare && rapid.IntRange(0, 4).Draw(t, "corrects") == 4 {
			w.send("desk", w.correction(t))
		}
		if withRare && rapid.IntRange(0, 29).Draw(t, "begins statistics") == 29 {
			date := rapid.SampledFrom([]string{"", "2026-11-23", "2026-11-25", "25.11"}).Draw(t, "first counted day")
			w.send("admin", history.BeginStatistics{Date: date})
		}
		w.send(rapid.SampledFrom([]string{"kiosk", "desk", "hall"}).Draw(t, "client"), w.command(t))
	}
	return w.log
}

var pauses = []time.Duration{
	0, 0, time.Millisecond, time.Second, 10 * time.Second, 40 * time.Second,
	2 * time.Minute, 6 * time.Minute, 20 * time.Minute, -time.Minute,
}

// later returns the time of the next command. It may be before the last one, but not by enough to
// count as a clock correction.
func later(t *rapid.T, s *office.State, now queue.Moment) queue.Moment {
	return max(now.Add(rapid.SampledFrom(pauses).Draw(t, "pause")), s.Queue.Now.Add(-queue.ClockTolerance))
}

type walker struct {
	log   []office.Envelope
	state *office.State // after the log so far, to look up desks' tickets
	seq   map[string]uint64
	now   queue.Moment
	made  int
	day   int
	plan  int

	narrow bool // two desks and the shortest series: collisions are likely
}

func (w *walker) setUp() {
	w.plan, w.day, w.state = 1, 23, office.New()
	w.send("admin", queue.AdoptPlan{Plan: officetest.Plan()})
	w.send("admin", w.open(23))
	for i, clerk := range []string{"Anna", "Jan", "Ewa"} {
		w.send("admin", queue.TakeDesk{Desk: officetest.Plan().Desks[i].ID, Clerk: clerk})
	}
}

func (w *walker) send(client string, c office.Command) {
	w.seq[client]++
	w.give(office.Envelope{At: w.now, Origin: "m1", Client: client, Seq: w.seq[client], Level: office.Level, Command: c})
}

func (w *walker) give(e office.Envelope) {
	w.log = append(w.log, e)
	w.state.Apply(e)
}

func (w *walker) open(day int) queue.OpenDay {
	date := time.Date(2026, time.November, day, 0, 0, 0, 0, time.UTC)
	return queue.OpenDay{Date: date.Format(time.DateOnly), Opens: start, Closes: start.Add(72 * time.Hour)}
}

// command generates one command, favouring the common ones.
func (w *walker) command(t *rapid.T) queue.Command {
	desks, reach := []plan.DeskID{"d1", "d1", "d2", "d3", "d3", "d4", "d9"}, 9
	if w.narrow {
		desks, reach = []plan.DeskID{"d3"}, 5
	}
	desk := rapid.SampledFrom(desks).Draw(t, "desk")
	id := officetest.ID(rapid.IntRange(max(1, w.made-reach), w.made+1).Draw(t, "ticket"))

	switch rapid.IntRange(0, 41).Draw(t, "kind") {
	case 40, 41:
		return w.entry(t, desk)
	case 38, 39:
		return w.byPhone(t)
	case 0, 1, 2, 3, 4, 5:
		return w.issue(t)
	case 6, 7, 8, 9:
		return queue.CallNext{Desk: desk}
	case 10, 11:
		return queue.CallTicket{Desk: desk, Ticket: id}
	case 12, 13, 14:
		return queue.StartServing{Desk: desk}
	case 15, 16:
		return queue.FinishServing{Desk: desk}
	case 17, 18:
		gone := rapid.SampledFrom([]queue.TicketID{"", "", id, w.inHand(desk, id)}).Draw(t, "gone")
		return queue.ReportAbsent{Desk: desk, Gone: gone}
	case 19, 20:
		until := rapid.SampledFrom([]int{-1, 0, 1, 10_000, 900_000}).Draw(t, "until")
		return queue.ParkTicket{Desk: desk, Until: w.now + queue.Moment(until)}
	case 21, 22, 23:
		return queue.Undo{
			Desk:   rapid.SampledFrom([]plan.DeskID{desk, desk, ""}).Draw(t, "who undoes"),
			Ticket: rapid.SampledFrom([]queue.TicketID{"", "", id}).Draw(t, "undone ticket"),
		}
	case 24:
		return queue.Recall{Desk: desk}
	case 25, 26, 27:
		return w.rare(t, desk, id)
	}
	return w.onward(t, desk, id)
}

// onward generates a command that follows on from a visit or ends a wait.
func (w *walker) onward(t *rapid.T, desk plan.DeskID, id queue.TicketID) queue.Command {
	service := rapid.SampledFrom([]plan.ServiceID{"", "id-card", "passport", "tax", "pay", "none"}).Draw(t, "to service")
	from := rapid.SampledFrom([]plan.DeskID{desk, desk, ""}).Draw(t, "from")
	place := rapid.SampledFrom([]queue.Where{"", queue.AtFront, queue.ByArrival, queue.AtEnd, "up"}).Draw(t, "where")
	outcome := rapid.SampledFrom([]queue.Outcome{queue.NotRecorded, queue.CouldBeDone, queue.NotPossible, "odd"}).Draw(t, "outcome")
	note := rapid.SampledFrom([]queue.Sealed{nil, queue.Sealed("a note")}).Draw(t, "note")
	done := []queue.Done{{Service: "id-card", Count: rapid.IntRange(0, 2).Draw(t, "times")}}
	if rapid.Bool().Draw(t, "in hand") {
		id = w.inHand(desk, id)
	}

	switch rapid.IntRange(0, 14).Draw(t, "onward kind") {
	case 0:
		return queue.CancelTicket{Desk: from, Ticket: id, Reason: "mistake"}
	case 1:
		return queue.GiveUp{Ticket: id, Place: "kiosk", Machine: rapid.SampledFrom([]string{"", "m1", "m2"}).Draw(t, "gives up at")}
	case 2, 3, 4:
		return queue.TransferTicket{
			Desk: from, Ticket: id, Service: service, Where: place, Note: note, Back: rapid.Bool().Draw(t, "back"),
			ToDesk:   rapid.SampledFrom([]plan.DeskID{"", "", "d1", "d3", "d9"}).Draw(t, "to desk"),
			ToPerson: rapid.SampledFrom([]string{"", "", "Anna", "Ewa"}).Draw(t, "to person"),
		}
	case 5:
		return queue.ContinueWith{Desk: desk, Service: service, Done: done, Outcome: outcome}
	case 6:
		return queue.FinishServing{Desk: desk, Done: done, Outcome: outcome, Note: note}
	case 7:
		return queue.CorrectFinish{Desk: from, Ticket: id, Done: done, Outcome: outcome}
	case 8:
		return queue.ParkTicket{Desk: desk, Mine: rapid.Bool().Draw(t, "mine"), Reason: "papers"}
	case 9:
		return queue.ReleaseParked{Desk: from, Ticket: id}
	case 10:
		return queue.ChangeClass{Desk: from, Ticket: id, Class: rapid.SampledFrom([]queue.Class{queue.Ordinary, queue.Preferential, queue.Booked}).Draw(t, "class")}
	case 11:
		return queue.WaitAgain{Desk: from, Ticket: id, Where: place}
	case 13:
		return queue.ServeNow{Desk: desk, Ticket: id}
	case 14:
		return queue.ServeNow{Desk: desk, Ticket: officetest.ID(rapid.IntRange(1<<20, 1<<21).Draw(t, "without a ticket")), Service: service}
	}
	needs := rapid.SampledFrom([][]queue.Need{nil, {}, {queue.HearingLoop}, {"tea"}}).Draw(t, "new needs")
	return queue.NoteTicket{Desk: from, Ticket: id, Note: note, Needs: needs}
}

// correction generates a command of a ticket's card, valid or not.
func (w *walker) correction(t *rapid.T, appointments ...*string) queue.Command {
	desk := rapid.SampledFrom([]plan.DeskID{"d1", "d2", "d3"}).Draw(t, "corrects at")
	id, other := w.anyTicket(t), w.anyTicket(t)
	if rapid.Bool().Draw(t, "in hand") {
		id = w.inHand(desk, id)
	}
	ticket, _ := w.state.Queue.Ticket(id)

	switch rapid.IntRange(0, 7).Draw(t, "correction") {
	case 0, 1, 2:
		return queue.CorrectHolder{Desk: ticket.Desk, Ticket: id, Seen: ticket.Revision(), Holder: other}
	case 3:
		return queue.CorrectHolder{Desk: desk, Ticket: id, Seen: ticket.Revision(), Holder: officetest.ID(1<<22 + len(w.log)), NoTicket: true}
	case 4:
		return queue.PrintCopy{Desk: desk, Ticket: id, Place: "kiosk"}
	}
	return queue.CorrectTicket{
		Desk: desk, Ticket: id, Seen: ticket.Revision(),
		Service:     rapid.SampledFrom([]plan.ServiceID{"", "", "passport", "id-card", "pay", "none"}).Draw(t, "service"),
		For:         rapid.SampledFrom([]*queue.Recipient{nil, nil, nil, {}, {Desk: "d2"}, {Person: "Anna"}}).Draw(t, "for"),
		Where:       rapid.SampledFrom([]queue.Where{"", "", "", queue.AtFront, queue.ByArrival, queue.AtEnd}).Draw(t, "where"),
		Appointment: rapid.SampledFrom(append([]*string{nil}, appointments...)).Draw(t, "appointment"),
		Priority:    rapid.SampledFrom([]*bool{nil, nil, new(true), new(false)}).Draw(t, "priority"),
		Needs:       rapid.SampledFrom([][]queue.Need{nil, {}, {queue.HearingLoop}}).Draw(t, "needs"),
		Note:        rapid.SampledFrom([]queue.Sealed{nil, queue.Sealed("a note")}).Draw(t, "note"),
	}
}

func (w *walker) anyTicket(t *rapid.T) queue.TicketID {
	if all := w.state.Queue.Tickets; len(all) > 0 {
		return all[rapid.IntRange(0, len(all)-1).Draw(t, "which ticket")].ID
	}
	return officetest.ID(0)
}

// entry generates a change of today's calendar, perhaps by somebody who saw another version.
func (w *walker) entry(t *rapid.T, desk plan.DeskID) queue.Command {
	e := rapid.SampledFrom([]plan.CalendarEntry{
		{ID: "a", What: plan.Closed, Who: plan.Subjects{Services: []plan.ServiceID{"id-card"}}},
		{ID: "a", What: plan.OtherAccess, Who: forCivil, Access: plan.AppointmentsOnly},
		{ID: "a", What: plan.NoNewBookings, Who: forCivil},
		{ID: "b", What: plan.Away, Who: plan.Subjects{Desks: []plan.DeskID{desk}}},
		{ID: "b", What: plan.Away, Who: plan.Subjects{Desks: []plan.DeskID{desk}}, StandIns: []plan.DeskID{"d2"}},
	}).Draw(t, "entry")
	stored, _ := w.state.Queue.Plan.Entry(e.ID)
	e.Version = rapid.SampledFrom([]int{stored.Version, stored.Version, 1}).Draw(t, "version")
	if rapid.IntRange(0, 2).Draw(t, "removes") == 2 {
		return queue.RemoveEntry{Entry: e.ID, Version: e.Version}
	}
	e.When = calendar.Between(december(w.day-30), december(1))
	return queue.SaveEntry{Entry: e}
}

// inHand returns a desk's current ticket, or otherwise if it has none.
func (w *walker) inHand(desk plan.DeskID, otherwise queue.TicketID) queue.TicketID {
	if t, ok := w.state.Queue.InHand(desk); ok {
		return t.ID
	}
	return otherwise
}

// rare generates a command that is seldom sent, such as a change of clerk, a printer's report or
// the close of the day.
func (w *walker) rare(t *rapid.T, desk plan.DeskID, id queue.TicketID) queue.Command {
	switch rapid.IntRange(0, 15).Draw(t, "rare kind") {
	case 0:
		clerk := rapid.SampledFrom([]string{"", "Anna", "Jan", "Ola"}).Draw(t, "clerk")
		presence := rapid.SampledFrom([]queue.Presence{"", queue.Away, queue.Here, queue.WindowClosed}).Draw(t, "presence")
		return queue.TakeDesk{Desk: desk, Clerk: clerk, Still: rapid.Bool().Draw(t, "still"), Presence: presence}
	case 1:
		return queue.LeaveDesk{Desk: desk, LetGo: rapid.Bool().Draw(t, "let go")}
	case 2:
		return queue.CallShown{Call: rapid.Uint64Range(0, 20).Draw(t, "call"), Display: "left", Sounded: rapid.Bool().Draw(t, "aloud")}
	case 3:
		return queue.TicketPrinted{Ticket: id}
	case 4:
		return queue.PrintFailed{Ticket: id, Cause: "no paper"}
	case 5:
		return queue.PrintAgain{Ticket: id, Place: "kiosk"}
	case 6:
		return queue.ReportPrinter{Place: "kiosk", Condition: rapid.SampledFrom([]string{"ready", "no paper"}).Draw(t, "condition")}
	case 7:
		return queue.CloseDay{}
	case 8:
		if p := &w.state.Queue.Plan; p.Rules.TicketsEndBefore > 0 { // only planned hours follow that rule
			day, _ := queue.PlannedDay(p, december(w.day-30), time.UTC)
			return day
		}
		return w.open(w.day)
	case 9:
		if rapid.Bool().Draw(t, "next day") {
			w.day++
		}
		return w.open(w.day)
	case 10:
		return w.newPlan(t)
	case 11:
		return queue.PassTime{}
	}

	if rapid.Bool().Draw(t, "staff") {
		return w.staff(t, desk)
	}
	return w.offline(t, id)
}

// staff generates a staff decision for the day, valid or not.
func (w *walker) staff(t *rapid.T, desk plan.DeskID) queue.Command {
	service := rapid.SampledFrom([]plan.ServiceID{"id-card", "tax", "none"}).Draw(t, "service")
	department := rapid.SampledFrom([]plan.DepartmentID{"civil", "tax", "cash", "none"})
	until := rapid.SampledFrom([]queue.Moment{0, 0, w.now - 1, w.now + 60_000, w.now + 86_400_000}).Draw(t, "until")
	help := rapid.Uint64Range(0, 4).Draw(t, "help")

	switch rapid.IntRange(0, 15).Draw(t, "staff kind") {
	case 15:
		return rapid.SampledFrom([]queue.Command{
			queue.AskDesk{Desk: desk}, queue.AskDesk{Desk: desk}, queue.AskDesk{Desk: desk, Withdraw: true},
			queue.WatchDesk{Desk: desk}, queue.RequestShown{Desk: desk}, queue.AnswerRequest{Desk: desk}, queue.AnswerRequest{Desk: desk, Yes: true},
		}).Draw(t, "request")
	case 0:
		by := rapid.SampledFrom([]plan.DeskID{"", desk}).Draw(t, "stopped at")
		pause := rapid.Bool().Draw(t, "pause")
		noEnd := pause && until == 0 && service == "tax"
		return queue.StopService{Service: service, Until: until, Desk: by, Pause: pause, NoEnd: noEnd}
	case 1:
		return queue.ResumeService{Service: service, Desk: rapid.SampledFrom([]plan.DeskID{"", desk}).Draw(t, "resumed at")}
	case 2, 3, 4:
		return queue.OpenOverflow{
			Department: department.Draw(t, "helper"), Helps: department.Draw(t, "helped"), On: rapid.IntRange(0, 2).Draw(t, "on") > 0,
			Service: rapid.SampledFrom([]plan.ServiceID{"", "", "", "id-card", "passport", service}).Draw(t, "helped with"),
			Desk:    rapid.SampledFrom([]plan.DeskID{"", "", "", "", desk}).Draw(t, "chosen at"),
			Until:   rapid.SampledFrom([]queue.Moment{0, 0, until}).Draw(t, "helped until"),
		}
	case 5:
		return queue.BeginBreak{Desk: desk, What: rapid.SampledFrom([]queue.BreakKind{queue.Rest, queue.BackOffice, "nap"}).Draw(t, "break")}
	case 6:
		return rapid.SampledFrom([]queue.Command{
			queue.BeginBreak{Desk: desk, What: queue.Rest, Until: until, NoTickets: true},
			queue.LeaveDesk{Desk: desk, Until: until, NotToday: until == 0, NoTickets: rapid.Bool().Draw(t, "no tickets")},
			queue.SetDeskToday{Desk: desk, ServesAll: true},
			queue.SetDeskToday{Desk: desk, Helps: []plan.DepartmentID{department.Draw(t, "helped")}},
			queue.MoveDesk{Desk: desk, Date: calendar.Date{Year: 2026, Month: 11, Day: 23}, Room: rapid.SampledFrom([]string{"", "12"}).Draw(t, "room")},
		}).Draw(t, "said")
	case 7:
		return queue.EndBreak{Desk: desk}
	case 8:
		return queue.ShowMessage{Hall: "ground", Text: plan.Names{PL: rapid.SampledFrom([]string{"", "Przerwa"}).Draw(t, "text")}, Until: until}
	case 9:
		return queue.ClearMessage{Hall: "ground"}
	case 10:
		return queue.CallForHelp{Desk: desk}
	case 11:
		if rapid.Bool().Draw(t, "by a manager") {
			return queue.AnswerHelp{Help: help, End: rapid.Bool().Draw(t, "ends")}
		}
		return queue.AcceptHelp{Desk: desk, Help: help}
	case 12:
		return queue.EndHelp{Desk: desk, Help: help}
	}

	c := queue.ChangeHours{Date: w.open(w.day).Date, Opens: start, Closes: start.Add(72 * time.Hour)}
	if rapid.Bool().Draw(t, "midday break") {
		c.Break = queue.Interval{From: w.now, To: w.now.Add(time.Duration(rapid.IntRange(-1, 60).Draw(t, "minutes")) * time.Minute)}
	}
	if rapid.Bool().Draw(t, "own hours") {
		c.Hours = []queue.Opening{{Service: service, Opens: start, Closes: rapid.SampledFrom([]queue.Moment{start - 1, start, w.now, c.Closes}).Draw(t, "closes")}}
	}
	return c
}

// byPhone takes a ticket with a display's code, after what that needs.
func (w *walker) byPhone(t *rapid.T) queue.Command {
	code, p := rapid.SampledFrom([]queue.PhoneCode{"one", "two"}).Draw(t, "code"), w.state.Queue.Plan
	if !p.Rules.PhoneTickets {
		w.plan++
		p.Revision, p.Rules.PhoneTickets = w.plan, true
		return queue.AdoptPlan{Plan: p}
	}
	if _, r := w.state.Queue.PhoneCode(code, w.now); r != nil && rapid.IntRange(0, 3).Draw(t, "shown") > 0 {
		return queue.ShowPhoneCode{Hall: "ground", Digest: code.Digest()}
	}
	phone := queue.Address(rapid.SampledFrom([]string{"a", "b", "c"}).Draw(t, "phone"))
	return queue.IssueToPhone{Ticket: phone.Digest(), Code: code, Service: "tax", Lang: "pl"}
}

func (w *walker) issue(t *rapid.T) queue.Command {
	w.made++
	c := queue.IssueTicket{
		Ticket:  officetest.ID(w.made),
		Service: rapid.SampledFrom([]plan.ServiceID{"id-card", "id-card", "passport", "tax", "tax", "pay", "none"}).Draw(t, "service"),
		Class:   rapid.SampledFrom([]queue.Class{queue.Ordinary, queue.Ordinary, queue.Preferential, queue.Booked, "vip"}).Draw(t, "class"),
		Source:  queue.FromKiosk, Lang: "pl", Place: "kiosk",
		Machine: rapid.SampledFrom([]string{"", "m1"}).Draw(t, "asked by"),
	}
	if w.narrow {
		c.Service = "tax"
	}
	if rapid.IntRange(0, 3).Draw(t, "needs") == 0 {
		c.Needs = []queue.Need{queue.TimeToWalk}
	}
	return c
}

// checkFamilyIn brings an appointment's people, late, on time or hours early. A returned booking needs no offer in the plan.
func (w *walker) checkFamilyIn(t *rapid.T) {
	w.made++
	code, early := fmt.Sprint(100_000+w.made), rapid.SampledFrom([]time.Duration{180, 25, 5, -20}).Draw(t, "minutes early")
	w.send("admin", booking.SetZone{Zone: booking.ZoneOf(time.UTC, start)})
	w.send("admin", booking.ReturnBookings{Bookings: []booking.Returned{{
		Booking: booking.Token(code).ID(), Code: code, Service: "tax", At: w.now.Add(early * time.Minute), Minutes: 60,
		People: rapid.IntRange(1, plan.MaxPeople).Draw(t, "people"),
	}}})
	w.send("kiosk", booking.Arrive{Code: code, Ticket: officetest.ID(w.made), Lang: "pl", Place: "kiosk"})
}

// offline generates a command that reports offline work, valid or not. The walk's machine is m1.
func (w *walker) offline(t *rapid.T, id queue.TicketID) queue.Command {
	machine := rapid.SampledFrom([]string{"m1", "m1", "m1", "m2"}).Draw(t, "machine")
	switch rapid.IntRange(0, 9).Draw(t, "offline kind") {
	case 0, 1:
		return queue.LeaseNumbers{Machine: machine}
	case 2:
		return queue.DropNumbers{Machine: machine}
	case 3:
		return queue.ReplayCalls{Machine: machine, Calls: []queue.EmergencyCall{{Ticket: id, Desk: "d1", At: w.now, Came: rapid.Bool().Draw(t, "came"), Back: rapid.Bool().Draw(t, "back")}}}
	}
	w.made++
	c := queue.IssueOffline{
		Machine: machine, Date: w.open(w.day).Date, Ticket: officetest.ID(w.made), Series: "A", Service: "id-card",
		No: rapid.IntRange(945, 999).Draw(t, "number"), Class: queue.Ordinary, Lang: "pl", Place: "kiosk",
		Issued: w.now.Add(-rapid.SampledFrom(pauses).Draw(t, "before")),
		HeldBy: rapid.SampledFrom([]string{"", "", "m1"}).Draw(t, "held by"),
	}
	if rapid.IntRange(0, 4).Draw(t, "known before") == 0 {
		c.Ticket = id
	}
	return c
}

// newPlan generates the next revision of the plan, with one random change.
func (w *walker) newPlan(t *rapid.T) queue.Command {
	w.plan++
	p := officetest.Plan(rapid.SampledFrom([]func(*plan.Plan){
		func(*plan.Plan) {}, officetest.WithoutDesk("d2"), officetest.WithoutService("id-card"),
		func(p *plan.Plan) { p.Rules.CallsBeforeMissed = plan.None },
		func(p *plan.Plan) { p.Series[1].First, p.Series[1].Last = 2, 5 },
		func(p *plan.Plan) { p.Services[2].Series = "A" },
		func(p *plan.Plan) { p.Services[0].Overnight, p.Services[2].Overnight = true, true },
		func(p *plan.Plan) { p.Rules.Order = plan.Strict },
		func(p *plan.Plan) {
			p.Departments[2].Helps = []plan.Help{{Department: "tax", After: 5}, {Department: "civil", After: 1}}
		},
		func(p *plan.Plan) {
			p.Desks[2].Weights = []plan.Weight{{Service: "pay", Percent: 400}}
			p.Departments[0].CallsBeforeMissed = plan.None
		},
		func(p *plan.Plan) {
			p.People = []plan.Person{{
				ID: "Anna", Name: "Anna", Grants: []plan.Grant{{Role: plan.Manager}}, Serves: []plan.ServiceID{"id-card", "tax"},
				Weights: []plan.Weight{{Service: "tax", Percent: 30}},
			}}
		},
		func(p *plan.Plan) { // a short day, so that a walk reaches its last ticket
			p.Rules.TicketsEndBefore = 45
			for day := range p.Hours.Week {
				p.Hours.Week[day] = calendar.Span{From: 8 * 60, To: 9 * 60}
			}
		},
		twoBuildings,
		func(p *plan.Plan) { // adds a service to the tax department
			p.Services = append(p.Services, plan.Service{ID: "fine", Department: "tax", Name: plan.Names{PL: "Mandat"}, Series: "A", Minutes: 5})
			p.Desks[2].Services = append(p.Desks[2].Services, "fine")
		},
	}).Draw(t, "change"))

	p.Revision = w.plan
	p.Rules.AssumeArrival = rapid.Bool().Draw(t, "arrival is assumed")
	return queue.AdoptPlan{Plan: p}
}

// twoBuildings moves taxes to another building with its own hall. The cash desk does not help out
// there, and its residents do not hear calls from there.
func twoBuildings(p *plan.Plan) {
	p.Sites = append(p.Sites, plan.Site{ID: "annex", Name: plan.Names{PL: "Oficyna"}})
	p.Halls = append(p.Halls, plan.Hall{ID: "annex", Site: "annex", Name: plan.Names{PL: "Oficyna"}})
	p.Departments[1].Site = "annex"
	p.Desks[2].Halls, p.Desks[2].Services = []plan.HallID{"annex"}, []plan.ServiceID{"tax"}
}

// run applies a log to a new state and calls see for each step.
func run(log []office.Envelope, see func(s *office.State, e office.Envelope, step office.Step)) *office.State {
	s := office.New()
	for _, e := range log {
		step := s.Apply(e)
		if see != nil {
			see(s, e, step)
		}
	}
	return s
}

func stateBytes(t fataler, s *office.State) []byte {
	var b bytes.Buffer
	if err := wire.WriteState(&b, s); err != nil {
		t.Fatalf("write the state: %v", err)
	}
	return b.Bytes()
}

// restored returns a copy of a state made through a snapshot.
func restored(t fataler, s *office.State) *office.State {
	encoded := stateBytes(t, s)
	copied, err := wire.ReadState(bytes.NewBuffer(encoded))
	if err != nil {
		t.Fatalf("read the state: %v", err)
	}
	clear(encoded) // as a member unmaps its snapshot
	return copied
}

// queueBytes encodes the state without sessions and the current time.
func queueBytes(t fataler, s *office.State) string {
	q := s.Queue
	q.Now, q.ClockJumps, q.RecentClockJumps = 0, nil, nil
	b, err := json.MarshalIndent(&q, "", " ")
	if err != nil {
		t.Fatalf("encode: %v", err)
	}
	return string(b)
}

type fataler interface{ Fatalf(string, ...any) }
