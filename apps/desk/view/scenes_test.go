package view_test

import (
	"maps"
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/health"
	"okienko/internal/status/feed"
	"okienko/internal/status/remote"
	"okienko/internal/ui/signin"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
	"okienko/test/kit/golden"
	"okienko/widgets"
)

// onTwo puts the office's data on two other computers.
func onTwo(d *desktest.Desk) *desktest.Desk {
	d.Office.Machines.Machines = []machines.Machine{
		{ID: "m-1", Name: "Sekretariat", Keeps: true, StaysOn: true}, {ID: "m-2", Name: "Biletomat przy wejściu", Keeps: true, StaysOn: true},
	}
	return d
}

// busy is an office on a busy morning.
func busy() *desktest.Desk { return withQueue(desktest.New()) }

// withQueue adds one missed ticket and 17 waiting tickets, and signs in at the first desk.
func withQueue(d *desktest.Desk) *desktest.Desk {
	d.Office.Machines.Level = office.Level
	missed := d.Issue("move", 50, queue.Ordinary)
	d.Do(queue.TakeDesk{Desk: "d2", Clerk: "Jan Nowak"})
	for range 3 {
		d.Do(queue.CallTicket{Desk: "d2", Ticket: missed})
		d.Do(queue.ReportAbsent{Desk: "d2"})
	}

	for i := range 12 {
		class, needs := queue.Ordinary, []queue.Need(nil)
		switch i {
		case 2:
			class, needs = queue.Preferential, []queue.Need{queue.SignLanguage, queue.FetchMe}
		case 5:
			class = queue.Booked
		case 7:
			needs = []queue.Need{queue.LargePrint}
		}
		d.Issue([]plan.ServiceID{"id", "move", "car"}[i%3], 38-3*i, class, needs...)
	}
	for range 5 {
		d.Issue("tax", 4, queue.Ordinary)
	}

	d.SignIn("d1")
	return d
}

// noted is such an office with a note on the next person's ticket.
func noted() *desktest.Desk {
	d := busy()
	d.Do(queue.NoteTicket{
		Desk: "d2", Ticket: d.Screen().List.Rows[0].ID,
		Note: queue.Sealed("Wraca z opłatą skarbową. Wniosek leży u nas w teczce, brakuje tylko podpisu."),
	})
	return d
}

// atPIN is the sign-in of an office with PINs, with some digits typed.
func atPIN(id plan.PersonID, digits string) *desktest.Desk {
	d := desktest.NewWithPINs()
	d.Do(queue.TakeDesk{Desk: "d2", Clerk: "Ewa Lis"})
	d.Send(DeskChosen{Desk: "d1"})
	d.Send(signin.Chose{Person: id})
	for _, r := range digits {
		d.Send(KeyTyped{Rune: r})
	}
	return d
}

// busyWithPINs is Anna at her desk on a busy morning, in an office with PINs.
func busyWithPINs() *desktest.Desk {
	d := desktest.NewWithPINs()
	for i := range 8 {
		d.Issue([]plan.ServiceID{"id", "move", "car"}[i%3], 38-3*i, queue.Ordinary)
	}
	d.SignInWithPIN("anna", "d1")
	return d
}

// servesOnly is the same with a clerk who may serve and nothing else.
func servesOnly() *desktest.Desk {
	d := desktest.NewWithPINs()
	d.AdoptPlan(func(p *plan.Plan) {
		p.Roles = []plan.Role{{ID: plan.Clerk, Name: plan.Names{PL: "Praktykant"}, Rights: []plan.Right{plan.Serve}}}
	})
	for i := range 8 {
		d.Issue([]plan.ServiceID{"id", "move", "car"}[i%3], 38-3*i, queue.Ordinary)
	}
	d.SignInWithPIN("anna", "d1")
	return d
}

func pressed(d *desktest.Desk, actions ...Action) *desktest.Desk {
	for _, a := range actions {
		d.Press(a)
	}
	return d
}

// moved presses the down arrow the given number of times.
func moved(d *desktest.Desk, times int) *desktest.Desk {
	for range times {
		d.Send(SelectionMoved{By: 1})
	}
	return d
}

// late is a desk whose call took effect after it was reported as unanswered.
func late(d *desktest.Desk) *desktest.Desk {
	unansweredCall(d)
	d.DefersAnswers = false
	d.Wait(30 * time.Second)
	d.AnswerPending()
	return d
}

// unansweredCall is a desk whose call got no answer.
func unansweredCall(d *desktest.Desk) *desktest.Desk {
	d.DefersAnswers = true
	d.Press(Next)
	call := d.InFlight[len(d.InFlight)-1]
	d.Wait(10 * time.Second)
	d.Send(feed.Answered{Tag: call.Tag, TimedOut: true})
	return d
}

// scenes returns the states of the desk for the golden tests.
func scenes() map[string]func() *desktest.Desk {
	all := queueScenes()
	maps.Copy(all, appointmentScenes())
	maps.Copy(all, pauseScenes())
	maps.Copy(all, mondayScenes())
	maps.Copy(all, requestScenes())
	maps.Copy(all, addedScenes)
	return all
}

// sentToBreak returns a desk that has just sent its ticket to a colleague who is on a break.
func sentToBreak(lang string) *desktest.Desk {
	d := pressed(busy(), Next, Arrived)
	d.Send(LanguageChosen{Lang: lang})
	d.MakesForecasts = true
	d.Do(queue.BeginBreak{Desk: "d2", What: queue.Rest, Until: d.Now.Add(10 * time.Minute)})

	d.Press(Transfer)
	d.Send(FieldChanged{Text: "Jan Nowak"})
	d.Press(Accept)
	d.Wait(time.Second)
	return d
}

func queueScenes() map[string]func() *desktest.Desk {
	return map[string]func() *desktest.Desk{
		"sign-in": func() *desktest.Desk {
			d := desktest.New()
			d.Do(queue.TakeDesk{Desk: "d2", Clerk: "Jan Nowak"})
			d.Send(NameTyped{Name: "Anna Kowalska"})
			d.Send(DeskChosen{Desk: "d1"})
			return d
		},
		"sign-in-no-rooms": func() *desktest.Desk {
			d := desktest.New()
			p := edit.Clone(d.Office.Queue.Plan)
			p.Revision++
			for i := range p.Desks {
				p.Desks[i].Room = ""
			}
			d.Do(queue.AdoptPlan{Plan: p})
			d.Do(queue.TakeDesk{Desk: "d2", Clerk: "Jan Nowak"})
			return d
		},
		"connecting": func() *desktest.Desk {
			d := &desktest.Desk{Model: New(Config{Languages: []string{"pl", "en", "uk"}, Zone: desktest.Warsaw})}
			d.Now = desktest.Morning
			d.Wait(0)
			d.Wait(6 * time.Second)
			return d
		},
		"empty": func() *desktest.Desk {
			d := desktest.New()
			d.SignIn("d1")
			return d
		},
		"waiting":     busy,
		"list-missed": func() *desktest.Desk { return pressed(busy(), ListMissed) },
		"list-done": func() *desktest.Desk {
			d := pressed(busy(), Next, Arrived, Finish, Next, Arrived, Finish, ListDone)
			d.Wait(40 * time.Second)
			return d
		},
		"list-empty": func() *desktest.Desk { return pressed(busy(), ListParked) },
		"row": func() *desktest.Desk {
			d := noted()
			d.Send(MenuOpened{Ticket: d.Screen().List.Rows[0].ID})
			return d
		},
		"row-missed": func() *desktest.Desk {
			d := pressed(busy(), ListMissed)
			d.Send(MenuOpened{Ticket: d.Screen().List.Rows[0].ID})
			return d
		},
		"row-elsewhere": func() *desktest.Desk {
			d := busy()
			d.Send(MenuOpened{Ticket: d.Issue("tax", 4, queue.Ordinary)})
			return d
		},
		"focus": func() *desktest.Desk {
			d := noted()
			d.Send(RowFocused{Ticket: d.Screen().List.Rows[0].ID})
			return d
		},
		"search": func() *desktest.Desk {
			d := busy()
			d.Send(KeyTyped{Rune: 'a'})
			d.Send(KeyTyped{Rune: '1'})
			d.Send(SelectionMoved{By: 1})
			return d
		},
		"note": func() *desktest.Desk {
			d := noted()
			d.Send(MenuOpened{Ticket: d.Screen().List.Rows[0].ID})
			d.Press(RowNote)
			d.Send(FieldChanged{Text: "Prosi o rozmowę na osobności"})
			return d
		},
		"noted": noted,
		"transfer": func() *desktest.Desk {
			d := busy()
			d.Do(queue.TakeDesk{Desk: "d3", Clerk: "Ewa Lis"})
			pressed(d, Next, Arrived, Transfer, TransferBack)
			d.Send(FieldChanged{Text: "p"})
			return d
		},
		"finish-as": func() *desktest.Desk {
			d := pressed(busy(), Next, Arrived, FinishAs)
			d.Send(FieldChanged{Text: "dow 2"})
			return d
		},
		"finish-said": func() *desktest.Desk {
			d := pressed(busy(), Next, Arrived, FinishAs)
			d.Send(FieldChanged{Text: "dow 2"})
			pressed(d, Accept, Outcome, AttachNote)
			d.Send(FieldChanged{Text: "Przyjdzie z pełnomocnictwem"})
			return pressed(d, Accept)
		},
		"correct": func() *desktest.Desk {
			d := pressed(busy(), Next, Arrived, FinishAs, Outcome, Accept, Next, Arrived, Finish)
			d.Wait(time.Minute)
			pressed(d, ListDone)
			d.Send(MenuOpened{Ticket: d.Screen().List.Rows[1].ID})
			return d
		},
		"needs": func() *desktest.Desk {
			d := pressed(busy(), Next, Needs)
			d.Send(FieldChanged{Text: "4"})
			d.Send(SelectionMoved{By: 1})
			d.Send(SelectionMoved{By: 1})
			return d
		},
		"walk-in": func() *desktest.Desk {
			d := busy()
			d.Do(queue.StopService{Service: "birth"})
			return pressed(d, WalkIn, Priority)
		},
		"booked-hour": func() *desktest.Desk {
			d := pressed(busy(), WalkIn, AppointmentTime)
			d.Send(FieldChanged{Text: "10:30"})
			return d
		},
		"booked": func() *desktest.Desk {
			d := pressed(busy(), WalkIn, AppointmentTime)
			d.Send(FieldChanged{Text: "11"})
			return pressed(d, Accept)
		},
		"booked-late": func() *desktest.Desk {
			d := pressed(busy(), WalkIn, AppointmentTime)
			d.Send(FieldChanged{Text: "10:15"})
			return pressed(d, Accept)
		},
		"message-en": func() *desktest.Desk {
			d := pressed(busy(), HallMessage)
			d.Send(FieldChanged{Text: "Kasa czynna do 14:00"})
			return pressed(d, MessageLanguage)
		},
		"given": func() *desktest.Desk { return pressed(moved(pressed(busy(), Next, Arrived, WalkIn), 1), Accept) },
		"given-on-paper": func() *desktest.Desk {
			return pressed(moved(pressed(busy(), Next, Arrived, WalkIn, TogglePrinting), 1), Accept)
		},
		"sent":    func() *desktest.Desk { return sentToBreak("pl") },
		"sent-uk": func() *desktest.Desk { return sentToBreak("uk") },
		"message": func() *desktest.Desk {
			d := busy()
			d.Do(queue.ShowMessage{Hall: "h", Text: plan.Names{PL: "Kasa czynna do 14:00"}, Until: d.Now.Add(time.Hour)})
			pressed(d, HallMessage)
			d.Send(FieldChanged{Text: "Winda nie działa. Kto nie może wejść po schodach, niech podejdzie do stanowiska 1."})
			return d
		},
		"keys": func() *desktest.Desk {
			return moved(pressed(busy(), KeyList), 2)
		},
		"foretold": func() *desktest.Desk {
			d := pressed(busy(), Next)
			d.MakesForecasts = true
			return pressed(d, Arrived)
		},
		"overrun": func() *desktest.Desk {
			d := busy()
			d.Wait(d.Office.Queue.Day.Closes.Since(d.Now) - 20*time.Minute)
			d.MakesForecasts = true
			return pressed(d, Next)
		},
		"kiosk-dead": func() *desktest.Desk {
			d := pressed(busy(), Next, Arrived)
			d.Office.Machines.Machines = []machines.Machine{{ID: "door", Name: "Biletomat przy wejściu", Role: machines.Kiosk}}
			d.Send(feed.Update{State: d.Office, Now: d.Now})
			d.Send(health.ProgramsReported{Running: []remote.Status{{Machine: "door", Program: remote.Watchdog, GaveUp: true}}})
			return d
		},
		"kiosk-silent": func() *desktest.Desk {
			d := pressed(busy(), Next, Arrived)
			d.Office.Machines.Level = office.Level
			d.Office.Machines.Machines = []machines.Machine{{ID: "door", Name: "Biletomat przy wejściu", Role: machines.Kiosk,
				Processes: []machines.Process{{Place: "kiosk-1"}}}}
			d.Send(feed.Update{State: d.Office, Now: d.Now})
			for range 2 {
				d.Now = d.Now.Add(time.Minute)
				d.Send(feed.Tick{Now: d.Now})
				d.Send(health.ProgramsReported{Running: []remote.Status{{Machine: "desk", Program: "desk"}}})
			}
			return d
		},
		"away":      func() *desktest.Desk { return leftAlone(quietVisit(), 55) },
		"away-uk":   func() *desktest.Desk { return leftAlone(pressed(quietVisit(), Language, Language), 55) },
		"forgotten": func() *desktest.Desk { return leftAlone(quietVisit(), 25) },
		"resume":    func() *desktest.Desk { return pressed(quietVisit(), Park, Accept) },
		"serve":     func() *desktest.Desk { return pressed(quietVisit(), Park, Accept, Next, Serve) },
		"unnoticed": frontBeforeWork,
		"continue":  func() *desktest.Desk { return pressed(busy(), Next, Arrived, Continue) },
		"park-own": func() *desktest.Desk {
			d := pressed(ownReasons(pressed(busy(), Next, Arrived)), Park, ParkReason)
			d.Send(SelectionMoved{By: 1})
			d.Send(SelectionMoved{By: 1})
			return d
		},
		"ask-break-own": func() *desktest.Desk {
			return moved(ownReasons(pressed(busy(), Break)), 2)
		},
		"on-break-own": func() *desktest.Desk {
			return pressed(moved(ownReasons(pressed(busy(), Break)), 2), Accept)
		},
		"break-over": func() *desktest.Desk {
			d := pressed(busy(), Break, Accept)
			d.Wait(20 * time.Minute)
			return d
		},
		"ask-break": func() *desktest.Desk { return pressed(busy(), Break) },
		"on-break":  func() *desktest.Desk { return pressed(busy(), Break, Accept) },
		"help": func() *desktest.Desk {
			d := pressed(busy(), Next, Arrived)
			d.Do(queue.CallForHelp{Desk: "d2"})
			return d
		},
		"help-comes": func() *desktest.Desk {
			d := pressed(busy(), Next, Arrived, CallForHelp)
			d.Do(queue.AcceptHelp{Help: d.Office.Queue.LastHelp, Desk: "d2"})
			return d
		},
		"noted-called": func() *desktest.Desk {
			d := noted()
			d.Do(queue.NoteTicket{Desk: "d2", Ticket: d.Screen().List.Rows[1].ID, Note: queue.Sealed("Czeka na dokument z archiwum.")})
			return pressed(d, Next)
		},
		"called": func() *desktest.Desk {
			d := pressed(busy(), Next)
			d.Wait(6 * time.Second)
			return d
		},
		"unspoken": func() *desktest.Desk {
			d := pressed(busy(), Next)
			d.Do(queue.CallShown{Call: d.Office.Queue.LastCall, Display: "left", Sounded: true})
			d.Wait(25 * time.Second)
			return d
		},
		"serving": func() *desktest.Desk {
			d := pressed(busy(), Next)
			d.Do(queue.CallShown{Call: d.Office.Queue.LastCall, Display: "left", Sounded: true})
			d.Wait(35 * time.Second)
			pressed(d, Arrived)
			d.Wait(252 * time.Second)
			return d
		},
		"offer": func() *desktest.Desk {
			d := pressed(busy(), Next, Arrived)
			d.Wait(2 * time.Second)
			return pressed(d, Next)
		},
		"absent-offer": func() *desktest.Desk {
			d := pressed(busy(), Next)
			d.Do(queue.CallShown{Call: d.Office.Queue.LastCall, Display: "left", Sounded: true})
			d.Wait(time.Minute)
			d.Press(CallAgain)
			d.Wait(2 * time.Second)
			return pressed(d, Next)
		},
		"park": func() *desktest.Desk { return pressed(busy(), Next, Arrived, Park) },
		"parked": func() *desktest.Desk {
			d := pressed(busy(), Next, Arrived, Park, Park15, Next, Absent)
			d.Wait(5 * time.Second)
			return d
		},
		"refusal": func() *desktest.Desk {
			d := busy()
			d.DefersAnswers = true
			pressed(d, Next)
			d.Send(feed.Answered{Tag: d.InFlight[0].Tag, Answer: office.Answer{Refusal: &queue.Refusal{
				Code: queue.TicketElse, Facts: map[string]string{"number": "A003", "desk": "2"},
			}}})
			return d
		},
		"search-changed": func() *desktest.Desk {
			d := busy()
			d.Send(KeyTyped{Rune: '0'})
			d.Do(queue.CallTicket{Desk: "d2", Ticket: queue.TicketID(d.Screen().Choices[0].ID)})
			return d
		},
		"late-call": func() *desktest.Desk { return late(busy()) },
		"lost-call": func() *desktest.Desk { return unansweredCall(busy()) },
		"lost-note": func() *desktest.Desk {
			d := pressed(busy(), Next, Arrived, Note)
			d.Send(FieldChanged{Text: "Wraca z opłatą skarbową"})
			d.DefersAnswers = true
			d.Press(Accept)
			d.Send(feed.Answered{Tag: d.InFlight[0].Tag, TimedOut: true})
			return d
		},
		"refused-note": func() *desktest.Desk {
			d := pressed(busy(), Note)
			d.Send(FieldChanged{Text: "Prosi o rozmowę na osobności"})
			d.DefersAnswers = true
			pressed(d, Accept)
			d.Send(feed.Answered{Tag: d.InFlight[0].Tag, Answer: office.Answer{Refusal: &queue.Refusal{
				Code: queue.NotesFull, Facts: map[string]string{"number": "A003"},
			}}})
			return d
		},
		"running": func() *desktest.Desk {
			d := busy()
			d.DefersAnswers = true
			pressed(d, Next)
			d.Wait(time.Second)
			return d
		},
		"stale": func() *desktest.Desk {
			d := pressed(onTwo(busy()), Next, Arrived)
			d.Wait(3 * time.Minute)
			d.Send(feed.Contact{Since: d.Now.Add(-2 * time.Minute)})
			return d
		},
		"cut-off": func() *desktest.Desk {
			d := pressed(onTwo(busy()), Next, Arrived)
			d.Disconnect(40 * time.Second)
			return d
		},
		"ask-emergency": func() *desktest.Desk {
			d := pressed(busy(), Next, Arrived)
			d.Disconnect(40 * time.Second)
			return pressed(d, StartEmergency)
		},
		"emergency": func() *desktest.Desk {
			d := busy()
			d.StartEmergency("id", "move", "tax", "car")
			return d
		},
		"emergency-called": func() *desktest.Desk {
			d := busy()
			d.StartEmergency("id", "move", "tax", "car")
			pressed(d, Next)
			d.AssignRequestedTickets("desk-1")
			return d
		},
		"emergency-needs": func() *desktest.Desk {
			d := busy()
			d.StartEmergency("id", "move")
			d.OfflineTickets[0].Needs = []queue.Need{queue.FetchMe, queue.LargePrint}
			d.OfflineTickets[1].Needs = []queue.Need{queue.GroundFloor}
			d.SendOfflineTickets()
			pressed(d, Next)
			d.AssignRequestedTickets("desk-1")
			return d
		},
		"emergency-empty": func() *desktest.Desk {
			d := busy()
			d.StartEmergency()
			return d
		},
		"troubles": func() *desktest.Desk {
			d := pressed(busy(), Next)
			d.Do(queue.ReportPrinter{Place: "k", Condition: "paper-out"})
			for _, t := range d.Office.Queue.Tickets[3:5] {
				d.Do(queue.PrintFailed{Ticket: t.ID, Cause: "paper-out"})
			}
			d.Send(feed.Contact{Current: true, ClockOff: 7 * time.Minute})
			return d
		},
		"ailing": func() *desktest.Desk {
			d := pressed(busy(), Next)
			d.Send(feed.Contact{Current: true, Trouble: feed.DiskFull})
			return d
		},
		"no-sound": func() *desktest.Desk {
			d := pressed(busy(), Next)
			d.Send(SoundState{On: false})
			return d
		},
		"restart-offer": func() *desktest.Desk {
			d := busy()
			d.Send(feed.Installed{Version: "0.3.2400"})
			return d
		},
		"restart-sign-in": func() *desktest.Desk {
			d := atPIN("anna", "24")
			d.Send(feed.Installed{Version: "0.3.2400"})
			return d
		},
		"no-sound-sign-in": func() *desktest.Desk {
			d := atPIN("anna", "24")
			d.Send(SoundState{On: false})
			return d
		},
		"scarce": func() *desktest.Desk {
			d := pressed(busy(), Next)
			d.Send(feed.Contact{Current: true, Trouble: feed.DiskScarce})
			return d
		},
		"copied": func() *desktest.Desk {
			d := pressed(busy(), Next)
			d.Send(feed.Contact{Trouble: feed.Copied, Since: d.Now})
			return d
		},
		"names": func() *desktest.Desk {
			d := desktest.NewWithPINs()
			d.Do(queue.TakeDesk{Desk: "d2", Clerk: "Jan Nowak"})
			d.Send(DeskChosen{Desk: "d1"})
			return moved(d, 2)
		},
		"pin": func() *desktest.Desk { return atPIN("anna", "2468") },
		"pin-wrong": func() *desktest.Desk {
			d := atPIN("anna", "111222")
			d.Press(SignIn)
			return d
		},
		"pin-locked": func() *desktest.Desk {
			d := atPIN("anna", "")
			for range 5 {
				d.Type("111222")
			}
			return d
		},
		"pin-own": func() *desktest.Desk {
			d := atPIN("jan", desktest.PINs["jan"])
			d.Press(SignIn)
			d.Type("830194")
			d.Send(KeyTyped{Rune: '8'})
			return d
		},
		"other-room": func() *desktest.Desk {
			d := desktest.NewWithPINs()
			d.AdoptPlan(func(p *plan.Plan) { p.Desks = p.Desks[1:] })
			d.SignInWithPIN("anna", "d3")
			return d
		},
		"frees": func() *desktest.Desk {
			d := desktest.NewWithPINs()
			d.Do(queue.TakeDesk{Desk: "d2", Clerk: "Jan Nowak"})
			d.SignInWithPIN("ewa", "d2")
			return d
		},
		"frees-visit": func() *desktest.Desk {
			d := pressed(busyWithPINs(), Next, Arrived, Leave, Lock, Cancel)
			d.Send(signin.Chose{Person: "zofia"})
			d.Type(desktest.PINs["zofia"])
			return d
		},
		"covered-call": func() *desktest.Desk { return pressed(busyWithPINs(), Lock, Next) },
		"covered-waiting": func() *desktest.Desk {
			d := desktest.NewWithPINs()
			d.Issue("id", 1, queue.Ordinary)
			d.SignInWithPIN("anna", "d1")
			return pressed(d, Lock)
		},
		"covered": func() *desktest.Desk {
			d := busyWithPINs()
			d.Press(Lock)
			d.Send(KeyTyped{Rune: '2'})
			return d
		},
		"covered-help": func() *desktest.Desk {
			d := busyWithPINs()
			d.Do(queue.TakeDesk{Desk: "d2", Clerk: "Jan Nowak"})
			d.Press(Lock)
			d.Do(queue.CallForHelp{Desk: "d2"})
			return d
		},
		"covered-end-alarm": func() *desktest.Desk { return pressed(busyWithPINs(), Lock, CallForHelp, CallForHelp) },
		"ask-end-alarm":     func() *desktest.Desk { return pressed(busy(), Next, Arrived, CallForHelp, CallForHelp) },
		"ask-break-serving": func() *desktest.Desk { return pressed(busy(), Next, Arrived, Break) },
		"ask-absent": func() *desktest.Desk {
			d := busy()
			d.AdoptPlan(func(p *plan.Plan) { p.Rules.AssumeArrival = true })
			d.Press(Next)
			d.Wait(5 * time.Minute)
			return pressed(d, Absent)
		},
		"covered-other": func() *desktest.Desk {
			d := busyWithPINs()
			return pressed(d, Lock, Cancel)
		},
		"ask-leave-alone": func() *desktest.Desk {
			d := desktest.New()
			d.SignIn("d3")
			for range 12 {
				d.Issue("tax", 9, queue.Ordinary)
			}
			return pressed(d, Leave)
		},
		"same-name": func() *desktest.Desk {
			d := desktest.New()
			d.Do(queue.TakeDesk{Desk: "d2", Clerk: "Anna Kowalska"})
			d.Send(NameTyped{Name: "Anna Kowalska"})
			d.Send(DeskChosen{Desk: "d1"})
			return pressed(d, SignIn)
		},
		"change-pin":        func() *desktest.Desk { return pressed(busyWithPINs(), Leave, NewPIN) },
		"ask-leave":         func() *desktest.Desk { return pressed(busyWithPINs(), Leave) },
		"ask-leave-serving": func() *desktest.Desk { return pressed(busyWithPINs(), Next, Arrived, Leave) },
		"ask-close": func() *desktest.Desk {
			d := busyWithPINs()
			d.Send(CloseRequested{})
			return d
		},
		"ask-close-serving": func() *desktest.Desk {
			d := pressed(busy(), Next, Arrived)
			d.Send(CloseRequested{})
			return d
		},
		"ask-close-alone": func() *desktest.Desk {
			d := desktest.New()
			d.SignIn("d3")
			for range 20 {
				d.Issue("tax", 9, queue.Ordinary)
			}
			pressed(d, Next, Arrived).Send(CloseRequested{})
			return d
		},
		"ask-close-called": func() *desktest.Desk {
			d := pressed(busy(), Next)
			d.Send(CloseRequested{})
			return d
		},
		"forbidden": func() *desktest.Desk {
			d := servesOnly()
			return pressed(d, Next, Arrived, Transfer)
		},
		"forbidden-row": func() *desktest.Desk {
			d := servesOnly()
			d.Send(MenuOpened{Ticket: d.Screen().List.Rows[1].ID})
			return d
		},
		"closed": func() *desktest.Desk {
			d := busy()
			d.Do(queue.CloseDay{})
			return pressed(d, OpenDay)
		},
	}
}

// ownReasons gives the office reasons of its own.
func ownReasons(d *desktest.Desk) *desktest.Desk {
	p := d.Office.Queue.Plan
	p.Revision++
	p.ParkReasons = []plan.Reason{
		{ID: "forms", Name: plan.Names{PL: "Po wniosek do biura podawczego", EN: "For a form to the front office", UK: "По заяву до канцелярії"}},
		{ID: "cash", Name: plan.Names{PL: "Do kasy banku", EN: "To the bank", UK: "До каси банку"}},
		{ID: "child", Name: plan.Names{PL: "Po osobę towarzyszącą", EN: "For a companion", UK: "По супровід"}},
		{ID: "other", Name: plan.Names{PL: "Pytamy inny referat", EN: "We ask another department", UK: "Питаємо інший відділ"}},
	}
	p.BreakReasons = []plan.BreakReason{
		{ID: "training", Name: plan.Names{PL: "Szkolenie", EN: "Training", UK: "Навчання"}, Work: true},
		{ID: "lunch", Name: plan.Names{PL: "Obiad", EN: "Lunch", UK: "Обід"}},
	}
	d.Do(queue.AdoptPlan{Plan: p})
	return d
}

// shots lists the scenes, languages and sizes that have golden files.
var shots = []shot{
	{"sign-in-pl", "sign-in", "pl", 1100, 720},
	{"calendar-closed-pl", "calendar-closed", "pl", 1100, 720},
	{"more-leave-pl", "more-leave", "pl", 1100, 720},
	{"sign-in-uk", "sign-in", "uk", 900, 600},
	{"pause-pl", "pause", "pl", 1100, 720},
	{"pause-until-en", "pause-until", "en", 900, 600},
	{"pause-today-pl", "pause-today", "pl", 900, 600},
	{"paused-pl", "paused", "pl", 900, 600},
	{"interrupted-pl", "interrupted", "pl", 900, 600},
	{"interrupted-en", "interrupted", "en", 900, 600},
	{"interrupted-uk", "interrupted", "uk", 900, 600},
	{"leave-booked-uk", "leave-booked", "uk", 900, 600},
	{"leave-tell-pl", "leave-tell", "pl", 1100, 720},
	{"request-pl", "request", "pl", 1100, 720},
	{"request-uk-small", "request", "uk", 900, 600},
	{"request-closed-en", "request-closed", "en", 900, 600},
	{"connecting-en", "connecting", "en", 900, 600},
	{"empty-pl", "empty", "pl", 1100, 720},
	{"waiting-pl", "waiting", "pl", 1100, 720},
	{"waiting-uk-small", "waiting", "uk", 900, 600},
	{"called-pl", "called", "pl", 1100, 720},
	{"called-en", "called", "en", 1100, 720},
	{"called-uk", "called", "uk", 1100, 720},
	{"serving-pl", "serving", "pl", 1100, 720},
	{"serving-en-small", "serving", "en", 900, 600},
	{"offer-pl", "offer", "pl", 1100, 720},
	{"absent-offer-uk-small", "absent-offer", "uk", 900, 600},
	{"away-pl", "away", "pl", 1100, 720},
	{"away-uk", "away-uk", "uk", 880, 480},
	{"forgotten-en", "forgotten", "en", 900, 600},
	{"forgotten-pl", "forgotten", "pl", 900, 600},
	{"resume-uk", "resume", "uk", 900, 600},
	{"serve-pl", "serve", "pl", 1100, 720},
	{"serve-uk", "serve", "uk", 880, 480},
	{"unnoticed-en", "unnoticed", "en", 1100, 720},
	{"unnoticed-uk", "unnoticed", "uk", 900, 600},
	{"park-pl", "park", "pl", 1100, 720},
	{"park-uk-small", "park", "uk", 900, 600},
	{"parked-en", "parked", "en", 1100, 720},
	{"refusal-pl", "refusal", "pl", 1100, 720},
	{"refused-note-uk-200-percent", "refused-note", "uk", 880, 480},
	{"running-pl", "running", "pl", 1100, 720},
	{"stale-pl", "stale", "pl", 1100, 720},
	{"cut-off-pl", "cut-off", "pl", 1100, 720},
	{"cut-off-uk-small", "cut-off", "uk", 900, 600},
	{"ask-emergency-pl", "ask-emergency", "pl", 1100, 720},
	{"ask-emergency-uk-small", "ask-emergency", "uk", 900, 600},
	{"emergency-pl", "emergency", "pl", 1100, 720},
	{"emergency-called-en", "emergency-called", "en", 1100, 720},
	{"emergency-called-uk-small", "emergency-called", "uk", 900, 600},
	{"emergency-needs-uk-small", "emergency-needs", "uk", 900, 600},
	{"emergency-empty-pl", "emergency-empty", "pl", 1100, 720},
	{"kiosk-dead-pl", "kiosk-dead", "pl", 1100, 720},
	{"kiosk-dead-en", "kiosk-dead", "en", 900, 600},
	{"kiosk-dead-uk", "kiosk-dead", "uk", 900, 600},
	{"kiosk-silent-pl", "kiosk-silent", "pl", 1100, 720},
	{"kiosk-silent-en", "kiosk-silent", "en", 900, 600},
	{"kiosk-silent-uk", "kiosk-silent", "uk", 900, 600},
	{"troubles-pl", "troubles", "pl", 1100, 720},
	{"troubles-uk-small", "troubles", "uk", 900, 600},
	{"ailing-pl", "ailing", "pl", 1100, 720},
	{"ailing-uk-small", "ailing", "uk", 900, 600},
	{"scarce-en", "scarce", "en", 1100, 720},
	{"restart-offer-pl", "restart-offer", "pl", 1100, 720},
	{"restart-offer-uk-small", "restart-offer", "uk", 900, 600},
	{"restart-sign-in-en", "restart-sign-in", "en", 1100, 720},
	{"no-sound-pl", "no-sound", "pl", 1100, 720},
	{"no-sound-en-small", "no-sound", "en", 900, 600},
	{"no-sound-sign-in-uk-200-percent", "no-sound-sign-in", "uk", 880, 480},
	{"copied-pl", "copied", "pl", 1100, 720},
	{"copied-uk-small", "copied", "uk", 900, 600},
	{"closed-en", "closed", "en", 1100, 720},
	{"names-pl", "names", "pl", 1100, 720},
	{"names-uk-small", "names", "uk", 900, 600},
	{"pin-pl", "pin", "pl", 1100, 720},
	{"pin-en-200-percent", "pin", "en", 880, 480},
	{"pin-wrong-uk-small", "pin-wrong", "uk", 900, 600},
	{"pin-locked-pl", "pin-locked", "pl", 1100, 720},
	{"pin-locked-uk-200-percent", "pin-locked", "uk", 880, 480},
	{"pin-own-pl", "pin-own", "pl", 1100, 720},
	{"pin-own-en-small", "pin-own", "en", 900, 600},
	{"other-room-pl", "other-room", "pl", 1100, 720},
	{"other-room-en-200-percent", "other-room", "en", 880, 480},
	{"other-room-uk-small", "other-room", "uk", 900, 600},
	{"frees-pl", "frees", "pl", 1100, 720},
	{"frees-visit-uk-small", "frees-visit", "uk", 900, 600},
	{"covered-call-uk-200-percent", "covered-call", "uk", 880, 480},
	{"covered-pl", "covered", "pl", 1100, 720},
	{"covered-uk-200-percent", "covered", "uk", 880, 480},
	{"covered-help-en", "covered-help", "en", 1100, 720},
	{"covered-end-alarm-uk-small", "covered-end-alarm", "uk", 900, 600},
	{"ask-end-alarm-en", "ask-end-alarm", "en", 1100, 720},
	{"ask-break-serving-uk-small", "ask-break-serving", "uk", 900, 600},
	{"ask-absent-pl", "ask-absent", "pl", 1100, 720},
	{"covered-other-pl", "covered-other", "pl", 1100, 720},
	{"change-pin-uk", "change-pin", "uk", 1100, 720},
	{"ask-leave-pl", "ask-leave", "pl", 1100, 720},
	{"ask-leave-uk-small", "ask-leave", "uk", 900, 600},
	{"ask-leave-serving-pl", "ask-leave-serving", "pl", 1100, 720},
	{"ask-leave-serving-uk-small", "ask-leave-serving", "uk", 900, 600},
	{"ask-leave-alone-pl", "ask-leave-alone", "pl", 1100, 720},
	{"ask-leave-alone-uk-small", "ask-leave-alone", "uk", 900, 600},
	{"same-name-uk-small", "same-name", "uk", 900, 600},
	{"ask-close-pl", "ask-close", "pl", 1100, 720},
	{"ask-close-serving-uk-small", "ask-close-serving", "uk", 900, 600},
	{"ask-close-alone-uk-small", "ask-close-alone", "uk", 900, 600},
	{"ask-close-called-uk-small", "ask-close-called", "uk", 900, 600},
	{"forbidden-pl", "forbidden", "pl", 1100, 720},
	{"forbidden-row-en-small", "forbidden-row", "en", 900, 600},
	{"list-missed-pl", "list-missed", "pl", 1100, 720},
	{"list-done-uk-small", "list-done", "uk", 900, 600},
	{"list-empty-en", "list-empty", "en", 1100, 720},
	{"row-pl", "row", "pl", 1100, 720},
	{"row-uk-small", "row", "uk", 900, 600},
	{"row-missed-pl", "row-missed", "pl", 1100, 720},
	{"row-elsewhere-pl", "row-elsewhere", "pl", 1100, 720},
	{"row-elsewhere-en-small", "row-elsewhere", "en", 900, 600},
	{"row-elsewhere-uk-small", "row-elsewhere", "uk", 900, 600},
	{"focus-pl", "focus", "pl", 1100, 720},
	{"search-pl", "search", "pl", 1100, 720},
	{"search-changed-pl", "search-changed", "pl", 1100, 720},
	{"search-changed-uk-small", "search-changed", "uk", 900, 600},
	{"search-changed-en-small", "search-changed", "en", 900, 600},
	{"lost-note-uk-small", "lost-note", "uk", 900, 600},
	{"late-call-pl", "late-call", "pl", 1100, 720},
	{"late-call-en-small", "late-call", "en", 900, 600},
	{"lost-call-uk-200-percent", "lost-call", "uk", 880, 480},
	{"lost-note-pl", "lost-note", "pl", 1100, 720},
	{"search-uk-small", "search", "uk", 900, 600},
	{"note-pl", "note", "pl", 1100, 720},
	{"noted-pl", "noted", "pl", 1100, 720},
	{"noted-pl-200-percent", "noted", "pl", 880, 480},
	{"noted-called-pl-200-percent", "noted-called", "pl", 880, 480},
	{"transfer-pl", "transfer", "pl", 1100, 720},
	{"transfer-uk-200-percent", "transfer", "uk", 880, 480},
	{"finish-as-pl", "finish-as", "pl", 1100, 720},
	{"finish-said-en", "finish-said", "en", 1100, 720},
	{"finish-said-uk-200-percent", "finish-said", "uk", 880, 480},
	{"correct-pl", "correct", "pl", 1100, 720},
	{"needs-pl", "needs", "pl", 1100, 720},
	{"needs-uk-200-percent", "needs", "uk", 880, 480},
	{"walk-in-pl", "walk-in", "pl", 1100, 720},
	{"walk-in-en-small", "walk-in", "en", 900, 600},
	{"booked-hour-pl", "booked-hour", "pl", 1100, 720},
	{"booked-en", "booked", "en", 1100, 720},
	{"booked-late-pl", "booked-late", "pl", 1100, 720},
	{"booked-late-uk-200-percent", "booked-late", "uk", 880, 480},
	{"message-en-pl", "message-en", "pl", 1100, 720},
	{"message-en-uk-200-percent", "message-en", "uk", 880, 480},
	{"walk-in-uk-200-percent", "walk-in", "uk", 880, 480},
	{"given-pl", "given", "pl", 1100, 720},
	{"given-en", "given", "en", 1100, 720},
	{"given-on-paper-en-small", "given-on-paper", "en", 900, 600},
	{"sent-pl", "sent", "pl", 1100, 720},
	{"sent-uk-200-percent", "sent-uk", "uk", 880, 480},
	{"given-uk-200-percent", "given", "uk", 880, 480},
	{"message-pl", "message", "pl", 1100, 720},
	{"message-en-small", "message", "en", 900, 600},
	{"message-uk-200-percent", "message", "uk", 880, 480},
	{"keys-pl", "keys", "pl", 1100, 720},
	{"keys-en-small", "keys", "en", 900, 600},
	{"keys-uk-200-percent", "keys", "uk", 880, 480},
	{"foretold-pl", "foretold", "pl", 1100, 720},
	{"foretold-uk-small", "foretold", "uk", 900, 600},
	{"continue-pl", "continue", "pl", 1100, 720},
	{"park-own-pl", "park-own", "pl", 1100, 720},
	{"park-own-en", "park-own", "en", 1100, 720},
	{"park-own-uk-200-percent", "park-own", "uk", 880, 480},
	{"ask-break-own-pl", "ask-break-own", "pl", 1100, 720},
	{"ask-break-own-en-small", "ask-break-own", "en", 900, 600},
	{"on-break-own-uk", "on-break-own", "uk", 1100, 720},
	{"ask-break-pl", "ask-break", "pl", 1100, 720},
	{"on-break-uk-small", "on-break", "uk", 900, 600},
	{"break-over-pl", "break-over", "pl", 1100, 720},
	{"unspoken-pl", "unspoken", "pl", 1100, 720},
	{"unspoken-en", "unspoken", "en", 1100, 720},
	{"unspoken-uk-small", "unspoken", "uk", 900, 600},
	{"help-pl", "help", "pl", 1100, 720},
	{"help-comes-uk-small", "help-comes", "uk", 900, 600},
	{"park-uk-200-percent", "park", "uk", 880, 480},
	{"row-pl-200-percent", "row", "pl", 880, 480},
	{"search-uk-200-percent", "search", "uk", 880, 480},
	{"called-pl-200-percent", "called", "pl", 960, 500},
	{"next-appointment-pl", "next-appointment", "pl", 1100, 720},
	{"next-appointment-uk-200-percent", "next-appointment", "uk", 880, 480},
	{"agenda-pl", "agenda", "pl", 1100, 720},
	{"agenda-uk-200-percent", "agenda", "uk", 880, 480},
	{"agenda-code-en-small", "agenda-code", "en", 900, 600},
	{"agenda-phone-pl", "agenda-phone", "pl", 1100, 720},
	{"foreign-appointment-pl", "foreign-appointment", "pl", 1100, 720},
	{"foreign-move-uk-200-percent", "foreign-move", "uk", 880, 480},
	{"foreign-service-en-small", "foreign-service", "en", 900, 600},
	{"undo-given-up-pl-small", "undo-given-up", "pl", 900, 600},
	{"appointment-pl", "appointment", "pl", 1100, 720},
	{"appointment-displaced-uk-200-percent", "appointment-displaced", "uk", 880, 480},
	{"call-off-en-small", "call-off", "en", 900, 600},
	{"appointment-called-off-pl-small", "appointment-called-off", "pl", 900, 600},
	{"appointment-erased-en", "appointment-erased", "en", 1100, 720},
	{"agenda-no-name-uk-200-percent", "agenda-no-name", "uk", 880, 480},
	{"block-own-en-small", "block-own", "en", 900, 600},
	{"block-elsewhere-pl-small", "block-elsewhere", "pl", 900, 600},
	{"book-closed-day-pl-200-percent", "book-closed-day", "pl", 880, 480},
	{"book-time-pl", "book-time", "pl", 1100, 720},
	{"book-taken-uk-200-percent", "book-taken", "uk", 880, 480},
	{"book-contact-en", "book-contact", "en", 1100, 720},
	{"book-not-now-pl-small", "book-not-now", "pl", 900, 600},
	{"book-family-pl", "book-family", "pl", 1100, 720},
	{"family-en", "family", "en", 1100, 720},
	{"book-code-pl", "book-code", "pl", 1100, 720},
	{"book-code-uk-200-percent", "book-code", "uk", 880, 480},
	{"booked-after-all-en-small", "booked-after-all", "en", 900, 600},
	{"monday-pl", "monday", "pl", 1100, 720},
	{"monday-pl-laptop", "monday", "pl", 1366, 700},
	{"monday-en", "monday", "en", 1100, 720},
	{"monday-uk-200-percent", "monday", "uk", 880, 480},
	{"more-pl", "more", "pl", 1100, 720},
	{"settings-uk-small", "settings", "uk", 900, 600},
	{"more-uk-200-percent", "more", "uk", 880, 480},
	{"last-clerk-en", "last-clerk", "en", 1100, 720},
	{"evacuation-pl", "evacuation", "pl", 1100, 720},
	{"evacuation-uk-200-percent", "evacuation", "uk", 880, 480},
	{"postponed-pl", "postponed", "pl", 1100, 720},
}

// contrasts lists the scenes that also have high-contrast golden files.
var contrasts = []string{"paused", "kiosk-dead", "monday", "evacuation", "on-break", "request",
	"help", "search", "row", "late-call", "sign-in", "called", "ailing", "cut-off", "emergency-called", "finish-as", "needs", "given",
	"names", "pin-locked", "covered", "forbidden", "no-sound", "restart-offer", "park-own", "agenda", "book-closed-day", "book-code", "unnoticed", "serve",
}

func TestPicturesInContrast(t *testing.T) {
	for _, scene := range contrasts {
		t.Run(scene, func(t *testing.T) {
			w := openIn(t, widgets.Contrast, 1100, 720)
			w.Show(scenes()[scene]().Screen())
			golden.Screen(t, scene+"-contrast", w.canvas, w.picture)
		})
	}
}

// Objects hidden during an alarm reappear in the normal colours.
func TestColoursAfterAnAlarm(t *testing.T) {
	all := scenes()
	w := open(t, 1100, 720)
	for _, scene := range []string{"called", "emergency", "emergency-empty", "empty", "called"} {
		d := all[scene]()
		d.Model, _ = Update(d.Model, LanguageChosen{Lang: "pl"})
		w.Show(d.Screen())
		w.picture() // render, as a real display would
	}
	golden.Screen(t, "called-pl", w.canvas, w.picture)
}

func TestPictures(t *testing.T) {
	all := scenes()
	for _, shot := range shots {
		t.Run(shot.name, func(t *testing.T) {
			d := all[shot.scene]()
			if d.Screen().Lang != shot.lang { // any input brings an away desk back
				d.Model, _ = Update(d.Model, LanguageChosen{Lang: shot.lang})
			}
			w := open(t, shot.width, shot.height)
			w.Show(d.Screen())
			golden.Screen(t, shot.name, w.canvas, w.picture)
		})
	}
}
