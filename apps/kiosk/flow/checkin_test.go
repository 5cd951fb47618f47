package flow_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/kiosk/flow"
	"okienko/apps/kiosk/keypad"
	"okienko/apps/kiosk/kiosktest"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/booking"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/suite"
)

func bookedKiosk() *kiosktest.Kiosk { return kiosktest.NewKiosk(panel, kiosktest.OfficeWithBookings()) }

// screenText returns all text on the screen, in English.
func screenText(k *kiosktest.Kiosk) string {
	var all []string
	for _, it := range k.Screen().Items {
		for _, text := range append([]phrase.Text{it.Label}, it.Detail...) {
			all = append(all, i18n.Localize("en", text))
		}
	}
	return strings.Join(all, "|")
}

// reads checks that the kiosk shows a page, and that the page contains each of the texts.
func reads(t *testing.T, k *kiosktest.Kiosk, page string, texts ...string) {
	t.Helper()
	shows(t, k, page)
	for _, want := range texts {
		if got := screenText(k); !strings.Contains(got, want) {
			t.Errorf("%q is not in %s", want, got)
		}
	}
}

func offers(k *kiosktest.Kiosk, id string) bool {
	_, there := k.Screen().Item(id)
	return there
}

// checkIn takes the ticket that the screen offers, and returns it and its paper in English.
func checkIn(t *testing.T, k *kiosktest.Kiosk) (queue.Ticket, string) {
	t.Helper()
	k.Touch("take")
	k.Settle()
	if len(k.Prints) != 1 {
		t.Fatalf("%d tickets were printed; the screen says %s, want one ticket", len(k.Prints), screenText(k))
	}
	ticket, _ := k.Office.Queue.Ticket(k.Prints[0].Ticket)
	return ticket, paperOf(k.Prints[0])
}

func paperOf(p flow.PrintTicket) string {
	p.Printout.Lang = "en"
	return fmt.Sprint(p.Printout.Localize())
}

func jumpTo(k *kiosktest.Kiosk, at queue.Moment) {
	k.Now = at
	k.SendEvents()
}

func TestOnlyAnOfficeWithAppointmentsAsksForThem(t *testing.T) {
	k := newKiosk()
	if offers(k, "arrive") {
		t.Error("an office without appointments has the button")
	}
	k.Send(flow.Scanned{Text: booking.ScanText("123456"), Now: k.Now})
	shows(t, k, "place")

	k = bookedKiosk()
	k.Office.Queue.Plan.Appointments = nil
	k.SendEvents()
	if !offers(k, "arrive") {
		t.Error("the offers have ended, and those who booked before cannot arrive")
	}
}

func TestAScannedAppointmentKeepsItsHourLanguageAndNeeds(t *testing.T) {
	o := kiosktest.OfficeWithBookingsIn(kiosktest.Plan(), "uk")
	kiosktest.Do(o, queue.OpenDay{Date: "2026-11-24", Opens: kiosktest.At(8, 0), Closes: kiosktest.At(16, 0)}, kiosktest.At(7, 40))
	k := kiosktest.NewKiosk(panel, o)
	k.Touch("tile:2") // left by the last person
	k.ScanCode(kiosktest.OnTime)
	reads(t, k, "before", "today at 10:00")
	if len(k.Sent) > 0 {
		t.Errorf("a scan alone sent %v, want none", k.Sent)
	}
	k.Touch("needs")
	k.Touch("need:hearing_loop")
	k.Wait(5 * time.Second)
	k.ScanCode(kiosktest.OnTime) // the phone has passed the scanner again
	ticket, paper := checkIn(t, k)
	if ticket.Class != queue.Booked || ticket.Lang != "uk" || !slices.Equal(ticket.Needs, []queue.Need{queue.HearingLoop}) {
		t.Errorf("the ticket is %+v, want it booked, in uk, with a hearing loop", ticket)
	}
	reads(t, k, "ticket", "Appointment at 10:00")
	if !strings.Contains(paper, "Appointment at 10:00") || strings.Contains(paper+screenText(k), "Ahead of you") || strings.Contains(paper, "Priority") {
		t.Errorf("the paper says %s, and the screen %s, want the appointment's time alone", paper, screenText(k))
	}

	k.Send(flow.PrintDone{Ticket: ticket.ID, Err: "paper-jam"})
	k.Settle()
	k.Wait(150 * time.Second)
	k.SendEvents(kiosktest.Do(o, queue.PrintAgain{Ticket: ticket.ID, Place: "k1"}, k.Now)...)
	k.Prints[1].Printout.Address = k.Prints[0].Printout.Address // the kiosk has forgotten it, and made another
	if again := paperOf(k.Prints[1]); again != paper {
		t.Errorf("a clerk's reprint says %s, the first %s, want the same", again, paper)
	}
}

func TestACodeBringsItsLanguageUnlessOneWasJustChosen(t *testing.T) {
	for _, c := range []struct {
		chosen string
		ago    time.Duration
		typed  bool
		want   string
	}{
		{"", 0, true, "uk"},
		{"pl", 0, true, "pl"},
		{"en", 30 * time.Second, true, "en"},
		{"en", 5 * time.Second, false, "en"},
		{"en", 30 * time.Second, false, "uk"}, // the last person's
	} {
		k := bookedKiosk()
		for i := range k.Office.Bookings.Bookings {
			k.Office.Bookings.Bookings[i].Lang = "uk"
		}
		if c.chosen != "" {
			k.Touch("lang:" + c.chosen)
		}
		k.Wait(c.ago)
		if c.typed {
			k.Press(flow.Next) // still there
			k.EnterCode(k.Code(kiosktest.OnTime))
			k.Touch("check")
		} else {
			k.ScanCode(kiosktest.OnTime)
		}
		if ticket, _ := checkIn(t, k); ticket.Lang != c.want {
			t.Errorf("%+v: the ticket is in %s, want %s", c, ticket.Lang, c.want)
		}
	}
}

func TestSomebodyOnTimeClaimsPriority(t *testing.T) {
	k := bookedKiosk()
	k.ScanCode(kiosktest.OnTime)
	k.Touch("favour")
	ticket, paper := checkIn(t, k)
	k.Touch("contrast")
	reads(t, k, "ticket", "Priority")
	if all := paper + screenText(k); ticket.Class != queue.Preferential || !strings.Contains(paper, "Priority") || strings.Contains(all, "10:00") {
		t.Errorf("the ticket is %+v, and says %s, want priority without the booked time", ticket, all)
	}
}

func TestACodeIsTouchedAndCorrected(t *testing.T) {
	k := bookedKiosk()
	code := k.Code(kiosktest.OnTime)
	k.Touch("lang:en")
	k.EnterCode(code[:5])
	k.Touch("check")
	reads(t, k, "code", "Too few digits")
	k.Touch("code:" + string('0'+(code[5]-'0'+1)%10))
	k.Touch("code:7") // a seventh digit
	k.Touch("check")
	reads(t, k, "appointment", "Unknown code", "Correct it")
	for _, id := range []string{"back", "erase", "code:" + code[5:], "check"} {
		k.Touch(id)
	}
	if ticket, _ := checkIn(t, k); ticket.Booked != kiosktest.At(10, 0) || ticket.Lang != "en" {
		t.Errorf("the ticket is %+v, want it booked for 10:00, in en", ticket)
	}
}

func TestACodeIsTypedInSilence(t *testing.T) {
	for row, erase := range map[string]keypad.Stroke{"": "BackSpace", "KP": "KP*"} {
		k := bookedKiosk()
		k.InstallVoices(languages...)
		k.Touch("arrive")
		for i, d := range "0" + k.Code(kiosktest.OnTime) {
			k.PressStroke(keypad.Stroke(row + string(d)))
			if i == 0 {
				k.PressStroke(erase)
			}
		}
		k.PressStroke("KP_Enter")
		reads(t, k, "before", "today at 10:00")
		if heard := k.Heard(); heard != "" {
			t.Errorf("everybody hears %q, want nothing", heard)
		}
	}
}

func TestDigitsTypedAsFastAsAScanCount(t *testing.T) {
	k := bookedKiosk()
	k.Touch("arrive")
	k.Send(flow.Scanned{Text: "481", Now: k.Now})
	reads(t, k, "code", "4 8 1 · _ _ _")
}

func TestATaughtNumberPadStillMovesTheFocus(t *testing.T) {
	cfg := panel
	cfg.Settings.Keys = keypad.Layout{"KP2": flow.Next, "KP5": flow.Select}
	k := kiosktest.NewKiosk(cfg, kiosktest.OfficeWithBookings())
	k.Choose("arrive")
	for _, s := range []keypad.Stroke{"KP2", "KP2", "KP5"} {
		k.PressStroke(s)
	}
	reads(t, k, "code", "3 _ _ · _ _ _")
}

func TestCodesThatGiveNoTicketNow(t *testing.T) {
	for token, want := range map[booking.Token]string{
		kiosktest.TooEarly:  "Come back for your ticket from 12:30.|Your appointment is today at 13:00.",
		kiosktest.Tomorrow:  "tomorrow at 11:00",
		kiosktest.Friday:    "Friday, 27 November, at 11:30",
		kiosktest.Cancelled: "was cancelled",
	} {
		k := bookedKiosk()
		if token == kiosktest.TooEarly {
			k.SetLevel(feature.EarlyCheckIn - 1)
		}
		k.Touch("lang:en")
		k.EnterCode(k.Code(token))
		k.Touch("check")
		reads(t, k, "appointment", want)
		before, _ := k.Office.Bookings.Booking(token.ID())
		k.Touch("ordinary")
		ticket, paper := checkIn(t, k)
		after, _ := k.Office.Bookings.Booking(token.ID())
		if ticket.Class != queue.Ordinary || ticket.Service != "dowody" || after.Phase != before.Phase || strings.Contains(paper, "It is past") {
			t.Errorf("%s: the ticket is %+v, the booking %s, the paper %s", token, ticket, after.Phase, paper)
		}
	}
}

func TestSomebodyLateJoinsTheQueue(t *testing.T) {
	for _, class := range []queue.Class{queue.Ordinary, queue.Preferential} {
		k := bookedKiosk()
		k.ScanCode(kiosktest.Late)
		reads(t, k, "before", "Your appointment was at 9:15", "5 people")
		if class == queue.Preferential {
			k.Touch("favour")
		}
		ticket, paper := checkIn(t, k)
		k.Touch("contrast")
		reads(t, k, "ticket", "It is past 9:15")
		if ticket.Class != class || ticket.Source != queue.FromBooking || !strings.Contains(paper, "It is past 9:15") {
			t.Errorf("the ticket is %+v, the paper %s, want a late arrival", ticket, paper)
		}
	}
}

func TestSomebodyLateIsNotLostAfterHours(t *testing.T) {
	k := bookedKiosk()
	jumpTo(k, kiosktest.At(16, 2))
	shows(t, k, "closed")
	k.EnterCode(k.Code(kiosktest.TooEarly))
	k.Touch("check")
	k.Touch("needs")
	if _, paper := checkIn(t, k); !strings.Contains(paper, "We may not reach you today") || strings.Contains(paper, "shortly") {
		t.Errorf("the paper says %s, want it to tell the risk", paper)
	}

	k.SendEvents(kiosktest.Do(k.Office, queue.CloseDay{}, k.Now)...)
	k.Wait(2 * time.Minute)
	if offers(k, "arrive") {
		t.Error("the day is closed, and the button is still there")
	}
	k.ScanCode(kiosktest.Late)
	reads(t, k, "appointment", "We have closed for today")
}

func TestTheFirstAppointmentArrivesBeforeOpening(t *testing.T) {
	k := kiosktest.NewKiosk(panel, kiosktest.OfficeWithBookingsIn(kiosktest.Plan(), "pl"))
	jumpTo(k, kiosktest.At(7, 39).Add(50*time.Second))
	k.ScanCode(kiosktest.First)
	reads(t, k, "appointment", "shortly before we open", "today at 8:00")
	k.Wait(10 * time.Second)
	k.SendEvents(kiosktest.Do(k.Office, queue.OpenDay{Date: "2026-11-24", Opens: kiosktest.At(8, 0), Closes: kiosktest.At(16, 0)}, k.Now)...)
	if ticket, _ := checkIn(t, k); ticket.Class != queue.Booked {
		t.Errorf("the ticket is %+v, want it booked", ticket)
	}
}

func TestAnAppointmentGivesOneTicket(t *testing.T) {
	k := bookedKiosk()
	k.ScanCode(kiosktest.OnTime)
	k.Touch("take")
	k.Tap("take")
	k.ScanCode(kiosktest.OnTime)
	k.Settle()
	for range 4 { // the phone lies under the scanner
		k.Wait(time.Second)
		k.ScanCode(kiosktest.OnTime)
	}
	shows(t, k, "ticket")
	if n := len(sent[booking.Arrive](k)); n != 1 {
		t.Errorf("it arrived %d times, want once", n)
	}

	k = kiosktest.NewKiosk(panel, k.Office) // after a crash
	k.ScanCode(kiosktest.OnTime)
	reads(t, k, "appointment", "You already have B006", "Appointment at 10:00")
	if offers(k, "take") || offers(k, "ordinary") {
		t.Error("a second ticket is offered")
	}
}

func TestASpentCodeLeadsToAnOrdinaryTicket(t *testing.T) {
	k := bookedKiosk()
	kiosktest.Do(k.Office, booking.Arrive{Code: k.Code(kiosktest.OnTime), Ticket: kiosktest.ID(700), Place: "d2"}, k.Now)
	k.SendEvents(kiosktest.Do(k.Office, queue.GiveUpOnline{Ticket: kiosktest.ID(700)}, k.Now)...)
	k.ScanCode(kiosktest.OnTime)
	reads(t, k, "appointment", "Code already used", "B006 is no longer valid")
	k.Touch("ordinary")
	if ticket, _ := checkIn(t, k); ticket.Class != queue.Ordinary || ticket.Service != "dowody" {
		t.Errorf("the new ticket is %+v, want an ordinary one for dowody", ticket)
	}
}

func TestThePaperNamesTheDepartmentsRoomIfItsDesksHaveNone(t *testing.T) {
	k := bookedKiosk()
	p := &k.Office.Queue.Plan
	p.Desks, p.Departments = slices.Clone(p.Desks), slices.Clone(p.Departments)
	for i := range p.Desks {
		p.Desks[i].Room, p.Desks[i].Floor = "", plan.Names{}
	}
	for i := range p.Departments {
		p.Departments[i].Room = "417"
	}
	k.SendEvents()
	k.ScanCode(kiosktest.OnTime)
	if _, paper := checkIn(t, k); !strings.Contains(paper, "417") {
		t.Errorf("the paper says %s, want it to contain %q", paper, "417")
	}
}

func TestAnAppointmentChangesWhileItIsOnTheScreen(t *testing.T) {
	k := bookedKiosk()
	k.ScanCode(kiosktest.OnTime)
	k.Touch("take")
	kiosktest.Do(k.Office, booking.Arrive{Code: k.Code(kiosktest.OnTime), Ticket: kiosktest.ID(700), Place: "d2"}, k.Now)
	k.Settle()
	reads(t, k, "appointment", "You already have B006")

	k.ScanCode(kiosktest.Wedding)
	k.SendEvents(kiosktest.Do(k.Office, booking.Cancel{Booking: kiosktest.Wedding.ID()}, k.Now)...)
	reads(t, k, "appointment", "was cancelled")
}

func TestAnAppointmentInAnotherBuilding(t *testing.T) {
	k := bookedKiosk()
	k.MoveRegistry()
	k.ScanCode(kiosktest.Wedding)
	reads(t, k, "appointment", "Another building", "at: Pałac Ślubów", "today at 10:00")

	k.Office.Queue.Plan.Kiosks = k.Office.Queue.Plan.Kiosks[:1]
	k.SendEvents()
	if _, paper := checkIn(t, k); !strings.Contains(paper, "Pałac Ślubów") {
		t.Errorf("that building has no kiosk, and the paper says %s, want it to contain %q", paper, "Pałac Ślubów")
	}
}

func TestGuessingIsSlowedDown(t *testing.T) {
	k := bookedKiosk()
	answeredIn := func(code string) time.Duration {
		began := k.Now
		k.Send(flow.Scanned{Text: booking.ScanText(code), Now: k.Now})
		for strings.Contains(screenText(k), "We are checking") {
			k.Wait(time.Second)
		}
		return k.Now.Since(began) / time.Second
	}
	var waits []time.Duration
	for n := range 7 {
		waits = append(waits, answeredIn(fmt.Sprintf("%06d", n)))
		k.SendEvents()
	}
	waits = append(waits, answeredIn(k.Code(kiosktest.OnTime)))
	shows(t, k, "before")
	k.Wait(3 * time.Minute)
	waits = append(waits, answeredIn("000008"), answeredIn("000009"))
	if want := []time.Duration{0, 0, 0, 5, 10, 15, 15, 15, 0, 0}; !slices.Equal(waits, want) {
		t.Errorf("the answers took %d seconds, want %d", waits, want)
	}
}

func TestArrivingWithoutContact(t *testing.T) {
	k := bookedKiosk()
	k.GrantOfflineNumbers(5, "B")
	k.Send(feed.Contact{})
	for token, want := range map[booking.Token]string{
		kiosktest.Cancelled: "was cancelled",
		kiosktest.Friday:    "take an ordinary ticket", kiosktest.Wedding: "member of staff",
	} {
		k.ScanCode(token)
		reads(t, k, "appointment", want)
	}
	k.ScanCode(kiosktest.OnTime)
	reads(t, k, "before", "you get an ordinary ticket")
	_, paper := checkIn(t, k)
	if ask := k.Offline[0].Request; ask.Service != "dowody" || ask.Class != queue.Ordinary || k.Offline[0].Code != k.Code(kiosktest.OnTime) ||
		!strings.Contains(paper, "you booked for 10:00") {
		t.Errorf("it asked for %+v, and the paper says %s, want an ordinary ticket with the appointment's code", ask, paper)
	}
	for _, contact := range []bool{false, true} {
		k.Send(feed.Contact{Current: contact})
		k.Wait(time.Minute)
		k.ScanCode(kiosktest.OnTime)
		reads(t, k, "appointment", "You already have B950")
	}
}

func TestAKioskThatStartedWithoutContactSendsAnAppointmentToTheStaff(t *testing.T) {
	k := bookedKiosk()
	k.Model = flow.New(panel)
	k.Send(feed.Contact{})
	k.ScanCode(kiosktest.OnTime)
	reads(t, k, "appointment", "member of staff")
}

func TestAnUnansweredArrivalGetsAnOfflineNumberForTheSameTicket(t *testing.T) {
	k := bookedKiosk()
	k.GrantOfflineNumbers(5, "B")
	k.ScanCode(kiosktest.OnTime)
	k.Touch("take")
	k.Wait(2 * time.Second)
	k.Settle()
	reads(t, k, "ticket", "B950")
	if len(k.Prints) != 1 || k.Prints[0].Ticket != sent[booking.Arrive](k)[0].Ticket || k.Offline[0].Code == "" {
		t.Errorf("it sent %+v and printed %+v, want the same ticket, with its code", k.Sent, k.Prints)
	}
}

func TestTheNextPersonFindsNoCode(t *testing.T) {
	k := bookedKiosk()
	k.EnterCode("4815")
	k.Wait(81 * time.Second)
	k.Touch("arrive")
	reads(t, k, "code", "_ _ _ · _ _ _")

	k.ScanCode(kiosktest.OnTime)
	k.Wait(81 * time.Second)
	k.Touch("tile:0")
	if ticket, _ := checkIn(t, k); ticket.Source != queue.FromKiosk {
		t.Errorf("the next person's ticket is %+v, want one from the kiosk", ticket)
	}
}

func TestTheButtonForAppointmentsIsOnTheFirstScreenInEveryMode(t *testing.T) {
	suite.Slow(t)
	scenes := []string{"start-booked", "closed-booked", "entries", "entry-duty", "entry-before-duty", "entry-appointment", "entry-ask"}
	for _, r := range everyScreen() {
		if _, there := r.screen.Item("arrive"); there != slices.ContainsFunc(scenes, func(s string) bool { return strings.HasSuffix(r.name, s) }) {
			t.Errorf("%s has the button: %v", r.name, there)
		}
	}
}

func TestAnAppointmentWaitsForADayThatBeginsLate(t *testing.T) {
	for _, wasClosed := range []bool{false, true} {
		k := bookedKiosk()
		if wasClosed {
			kiosktest.Do(k.Office, queue.CloseDay{}, k.Now)
		}
		jumpTo(k, kiosktest.At(24+11, 2))
		k.ScanCode(kiosktest.Tomorrow)
		reads(t, k, "appointment", "We open in a moment.", "today at 11:00")
	}
}
