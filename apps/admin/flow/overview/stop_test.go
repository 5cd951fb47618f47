package overview

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/queuetext"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

const whichID, servingID, appointmentsID, changeID = "which", "serving", "appointments", "change"

// The options of the stop form.
const (
	for15Minutes, for60Minutes, forToday, forUnknown = 0, 2, 3, 4
	theyStand, withdrawThem                          = 0, 1
	stopServing                                      = 1
)

// stoppingCivil opens the civil department's stop form at 9:30, with one appointment in the office.
func stoppingCivil(t *testing.T, service plan.ServiceID, at string) *supervisor {
	w := followingTheCalendar(t)
	p := w.queue().Plan
	p.Revision++
	p.Appointments = []plan.Offer{{ID: "all", Minutes: 15, Services: []plan.ServiceID{service}, WhenOpen: true}}
	w.office.Do(queue.AdoptPlan{Plan: p})
	w.office.State.Bookings.Zone = booking.ZoneOf(time.UTC, w.queue().Now)
	w.office.State.Bookings.Bookings = []booking.Booking{{ID: "b", Service: service, At: w.at(at), Minutes: 15, Phase: booking.Booked}}
	w.sendState()
	w.wantStranded(0)
	w.open("civil")
	w.press(shutID)
	return w
}

func (w *supervisor) hasBlock(id string) bool {
	_, there := w.m.Page(window).Block(id)
	return there
}

func (w *supervisor) wantStranded(want int) {
	w.t.Helper()
	if got := len(w.m.calendar.Stranded(w.m.now)); got != want {
		w.t.Errorf("got %d appointments withdrawn, want %d; the page says\n%s", got, want, w.pageText())
	}
}

// phone returns what the holder of a ticket is told.
func (w *supervisor) phone(number string) public.Answer {
	q := w.queue()
	f := forecast.Read(q, q.Now)()
	return public.Ask(q, &f, q.Now).Ticket(w.number(number).ID).With(&f, q.Now)
}

func TestAStopWithdrawsAppointmentsOnlyAtHerWord(t *testing.T) {
	for name, c := range map[string]struct {
		duration, serving, answer, withdrawn int
	}{
		"an hour, standing":            {for60Minutes, 0, theyStand, 0},
		"an hour, withdrawn":           {for60Minutes, 0, withdrawThem, 1},
		"today, standing":              {forToday, 0, theyStand, 0},
		"today, withdrawn":             {forToday, 0, withdrawThem, 1},
		"an unserved hour, standing":   {for60Minutes, stopServing, theyStand, 0},
		"an unserved day, withdrawn":   {forToday, stopServing, withdrawThem, 1},
		"an unknown length, standing":  {forUnknown, 0, theyStand, 0},
		"unserved, and then not known": {forUnknown, stopServing, theyStand, 0},
	} {
		t.Run(name, func(t *testing.T) {
			w := stoppingCivil(t, "id-card", "10:00")
			w.choose(servingID, c.serving)
			w.choose(untilID, c.duration)
			w.press(doID)
			w.wantText("First choose whether the appointments stand.")
			if w.sent != nil {
				t.Fatalf("got %v before her answer, want no command", w.sent)
			}
			w.choose(appointmentsID, c.answer)
			w.press(doID)
			w.wantStranded(c.withdrawn)
			if w.queue().Refuses("id-card", w.queue().Now) == nil {
				t.Error("tickets are still issued")
			}
			w.press(undoID)
			w.wantStranded(0)
			if r := w.queue().Refuses("id-card", w.queue().Now); r != nil {
				t.Errorf("after undo, got the refusal %v, want tickets", r)
			}
		})
	}
}

func TestAStopAsksOnlyAboutAppointmentsThatItConcerns(t *testing.T) {
	for name, c := range map[string]struct {
		service  plan.ServiceID
		at       string
		only     string // the service that is stopped; empty for all
		duration int
		asks     bool
	}{
		"after the stop":          {"id-card", "9:45", "", for15Minutes, false},
		"of another department":   {"tax", "10:00", "", forToday, false},
		"of another service":      {"id-card", "10:00", "passport", forToday, false},
		"missed long ago":         {"id-card", "8:30", "", forToday, false},
		"elsewhere, no end known": {"tax", "10:00", "", forUnknown, false},
		"a little late":           {"id-card", "9:25", "", for15Minutes, true},
		"later, no end known":     {"id-card", "15:00", "", forUnknown, true},
	} {
		w := stoppingCivil(t, c.service, c.at)
		w.pick(whichID, c.only)
		w.choose(untilID, c.duration)
		asks := w.hasBlock(appointmentsID)
		w.press(doID)
		if isSent := w.sent != nil; asks != c.asks || isSent == c.asks {
			t.Errorf("%s: got the question: %t and the commands %v, want the question: %t", name, asks, w.sent, c.asks)
		}
	}
}

func TestAStopAsksAboutWhoeverMayStillComeLate(t *testing.T) {
	for lateMinutes, wantsQuestion := range map[int]bool{30: true, 15: false} {
		w := stoppingCivil(t, "id-card", "9:10")
		p := w.queue().Plan
		p.Revision++
		p.Rules.LateMinutes = lateMinutes
		w.office.Do(queue.AdoptPlan{Plan: p})
		w.sendState()
		w.choose(untilID, forToday)
		if asks := w.hasBlock(appointmentsID); asks != wantsQuestion {
			t.Errorf("with %d minutes to be late, got the question: %t, want %t", lateMinutes, asks, wantsQuestion)
		}
	}
}

func TestAnswersThatContradictEachOtherAreRefused(t *testing.T) {
	for want, c := range map[string]struct{ duration, serving, answer int }{
		"To withdraw appointments, choose for how long.": {forUnknown, 0, withdrawThem},
		"Appointments cannot stand":                      {forToday, stopServing, theyStand},
	} {
		w := stoppingCivil(t, "id-card", "10:00")
		w.write(textID+"pl", "Awaria")
		w.choose(servingID, c.serving)
		w.choose(untilID, c.duration)
		w.choose(appointmentsID, c.answer)
		w.press(doID)
		w.wantText(want)
		if w.sent != nil || w.m.form.text.PL != "Awaria" {
			t.Errorf("%s: got the commands %v and the reason %q, want none and the reason kept", want, w.sent, w.m.form.text.PL)
		}
	}
}

func TestAnUnknownLengthPromisesNoMinutesAndNotTomorrow(t *testing.T) {
	for name, before := range map[string]func(*supervisor){
		"at work": func(*supervisor) {},
		"on a break": func(w *supervisor) {
			for _, desk := range []plan.DeskID{"d1", "d2"} {
				w.office.Do(queue.BeginBreak{Desk: desk, What: queue.BackOffice, Until: w.at("9:45")})
			}
		},
		"after a call during a shorter stop": func(w *supervisor) {
			w.office.Do(queue.StopService{Service: "id-card", Until: w.at("9:45")})
			w.happens("at 9:31", "desk 1 calls next")
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := watchByPlan(t)
			before(w)
			w.sendState()
			if !w.phone("A001").Wait.Known {
				t.Fatal("no wait is told even before the stop")
			}
			w.open("civil")
			w.press(shutID)
			w.choose(untilID, forUnknown)
			w.press(doID)
			phone := w.phone("A001")
			said := i18n.Localize("en", queuetext.JoinParts("en", queuetext.Lines(phone, "en", time.UTC)...))
			if phone.Wait.Known || !strings.Contains(said, "suspended") {
				t.Errorf("got %q on the phone, want a suspension and no minutes", said)
			}
			q := w.queue()
			f := forecast.Read(q, q.Now)()
			offer := public.Ask(q, &f, q.Now).Department("civil").With(&f, q.Now)
			if offer.Status != public.Paused || offer.From != 0 || offer.Wait.Known {
				t.Errorf("got the offer %+v, want a pause without any time", offer)
			}
		})
	}
}

func TestAStopChangedToAnUnknownLengthLetsNoTicketThrough(t *testing.T) {
	w := watchByPlan(t)
	w.office.Do(queue.StopService{Service: "id-card", Until: w.at("9:45")})
	w.happens("at 9:31", "desk 1 calls next")
	w.open("civil")
	w.press(shutID)
	w.choose(untilID, forUnknown)
	w.press(doID)
	if slices.Contains(w.sent, office.Command(queue.ResumeService{Service: "id-card"})) {
		t.Errorf("got the commands %v, want none that resumes", w.sent)
	}
	if stop, _ := w.queue().Stopped("id-card", w.queue().Now); !stop.NoEnd || w.phone("A001").Wait.Known {
		t.Errorf("got %+v, want a pause without an end, and no minutes on the phone", stop)
	}
}

func TestAppointmentsThatStoodCanBeWithdrawnLater(t *testing.T) {
	for _, serving := range []int{0, stopServing} {
		w := stoppingCivil(t, "id-card", "15:00")
		w.choose(untilID, forUnknown)
		w.choose(appointmentsID, theyStand)
		w.press(doID)
		w.press(shutID)
		w.press(changeID)
		w.choose(untilID, forToday)
		w.choose(servingID, serving)
		w.choose(appointmentsID, withdrawThem)
		w.press(doID)
		w.wantStranded(1)
		if stop, _ := w.queue().Stopped("id-card", w.queue().Now); stop.Pause {
			t.Errorf("got %+v, want the pause ended", stop)
		}
		w.press(undoID)
		w.wantStranded(0)
		if stop, _ := w.queue().Stopped("id-card", w.queue().Now); !stop.NoEnd {
			t.Errorf("after undo, got %+v, want the pause back", stop)
		}
	}
}

func TestOneServiceStopsServingAndResumesFromItsPage(t *testing.T) {
	w := stoppingCivil(t, "tax", "10:00")
	w.pick(whichID, "passport")
	w.choose(untilID, forToday)
	w.choose(servingID, stopServing)
	w.press(doID)
	q := w.queue()
	if q.Refuses("passport", q.Now) == nil || q.Refuses("id-card", q.Now) != nil {
		t.Fatalf("got the entries %+v, want only passports closed", q.Plan.Calendar)
	}
	w.pick(servicesID, "passport")
	w.press(stopID)
	w.press(doID)
	if r := q.Refuses("passport", q.Now); r != nil {
		t.Errorf("after resuming, got the refusal %v, want tickets", r)
	}
}

func TestAStopThatChangesNothingSaysSo(t *testing.T) {
	w := watch(t, "stop passport")
	w.open("civil")
	w.press(shutID)
	w.pick(whichID, "passport")
	w.choose(untilID, for15Minutes)
	w.press(doID)
	w.wantText("These tickets are already stopped for that time.")
}

func TestAStoppedDepartmentIsNotCalledClosed(t *testing.T) {
	w := stoppingCivil(t, "id-card", "15:00")
	w.choose(untilID, for15Minutes)
	w.press(doID)
	for _, ticket := range w.queue().Tickets { // or the row would say that nobody calls them
		if ticket.Phase == queue.Waiting {
			w.office.Do(queue.CancelTicket{Ticket: ticket.ID})
		}
	}
	w.sendState()
	civil, _ := w.queue().Plan.Department("civil")
	status := w.m.statusOf(civil)
	if got := i18n.Localize("en", w.m.outlookText(status)); got != "stopped services: 2" || status.outlookTone() != page.Strong {
		t.Errorf("got %q in the tone %v, want only the stop, in bold", got, status.outlookTone())
	}
}
