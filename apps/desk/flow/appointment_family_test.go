package flow_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	"okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/attention"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

func wantStart(t *testing.T, got phrase.Text, want string) {
	t.Helper()
	if !strings.HasPrefix(english(got), want) {
		t.Errorf("got %q, want %q", english(got), want)
	}
}

func wantOnePerson(t *testing.T, d *desktest.Desk) {
	t.Helper()
	d.SendFormInput(page.Pressed{ID: card.MoreID})
	rows := controlOf(d, card.PeopleID).Rows
	wantStart(t, rows[slices.IndexFunc(rows, func(r page.Row) bool { return r.On })].Text, "1")
}

func beforeFamilies(d *desktest.Desk) *desktest.Desk {
	d.Office.Machines.Level = feature.FamilyBookings - 1
	d.Do(queue.PassTime{})
	return d
}

func TestAFamilyIsOfferedOnlyTimesThatHoldIt(t *testing.T) {
	d := withAppointments()
	d.Book("tax", desktest.At(0, 12, 0))
	atTimes(d).Send(flow.ActionPressed{Action: PeopleCount})
	d.Send(flow.ActionPressed{Action: PeopleCount}) // at once
	d.Press(Accept)
	d.Press(Accept)
	if b := d.Office.Bookings.Bookings[1]; b.People != 3 || b.At != desktest.At(0, 12, 30) {
		t.Errorf("got %+v, want three people at 12:30", b)
	}
	wantStart(t, phrase.Literal(factsShown(d, "deskforms.service")), "3 people")
	d.Press(Accept)
	wantOnePerson(t, atTimes(d))
}

func TestNeedsBelongToTheBookingOnEachOfItsPages(t *testing.T) {
	d := withAppointments()
	waiting := d.Issue("id", 1, queue.Ordinary)
	note := func(number string, back Action) {
		d.Press(Needs)
		typeText(d, number)
		d.Press(back)
	}
	inEnglish(d).Press(Book)
	typeText(d, "property")
	note("2", Accept)
	d.Press(Accept)
	typeText(d, "14")
	note("3", Accept)
	d.Press(Accept)
	typeText(d, "601234567")
	note("5", Cancel)
	d.Press(Accept)
	b, want := d.Office.Bookings.Bookings[0], []queue.Need{queue.SignLanguage, queue.HearingLoop, queue.GroundFloor}
	if !slices.Equal(b.Needs, want) || b.At != desktest.At(0, 14, 0) || d.Contacts[b.ID].Phone == "" {
		t.Errorf("got %+v, want %v at 14:00, with a telephone", b, want)
	}
	d.Press(Needs)
	if other, _ := d.Office.Queue.Ticket(waiting); other.Needs != nil || codeShown(d) == "" {
		t.Errorf("the key has reached the waiting ticket: %+v", frontScreen(d).StatusLine)
	}
}

func TestListsAndTheVisitShowAFamily(t *testing.T) {
	d := inEnglish(withAppointments()).CheckInFamily("id", desktest.At(0, 14, 0), 4)
	row := d.Screen().List.Rows[0]
	wantStart(t, row.Badges[0].Text, "4 people")
	wantStart(t, row.End, "early")
	d.Press(Next)
	wantStart(t, d.Screen().Current.Badges[0].Text, "4 people")
	d.Press(OpenDiary)
	wantStart(t, frontScreen(d).Choices[0].Text, "4 people")
}

func TestAnEarlyArrivalIsSignalledOnceAndMayBeIgnoredUntilItsTime(t *testing.T) {
	d := idleForFiveMinutes().OfferAppointments().CheckInFamily("move", desktest.At(0, 11, 20), 1)
	d.WaitInTicks(30 * time.Minute)
	wantSignals(t, d, 1, false)
	wantSignalText(t, d, "booked for 11:20 is here")
	d.WaitInTicks(4 * time.Minute)
	wantSignalText(t, d, "since 11:20")
	d.WaitInTicks(queue.AwayAfter)
	wantSignals(t, d, 3, true)
}

func TestOnlyAnIdleDeskHearsOfAnEarlyArrival(t *testing.T) {
	d := idleForFiveMinutes().OfferAppointments()
	d.Issue("move", 0, queue.Ordinary)
	d.Press(Next)
	d.Intents = nil
	d.CheckInFamily("move", desktest.At(0, 14, 0), 1).WaitInTicks(5 * time.Minute)
	wantSignals(t, d, 0, false)
	d.Press(Finish)
	d.WaitInTicks(3 * time.Minute)
	wantSignals(t, d, 1, false)
	d.Press(Next)
	if len(intentsOf[attention.WithdrawSignal](d)) != 1 {
		t.Errorf("got %+v, want the signal withdrawn", d.Intents)
	}
}

// expectingAtEleven returns an idle desk at 10:47, and an appointment at 11:00.
func expectingAtEleven(desk plan.DeskID, service plan.ServiceID) (*desktest.Desk, booking.Booking) {
	d := inEnglish(desktest.Quiet()).OfferAppointments()
	d.SignIn(desk)
	d.WaitInTicks(5 * time.Minute)
	return d, d.Book(service, desktest.At(0, 11, 0))
}

func TestALoneClerkHearsOnceOfAnAppointmentThatHasNotCheckedIn(t *testing.T) {
	d, _ := expectingAtEleven("d3", "tax")
	d.WaitInTicks(14 * time.Minute)
	wantSignals(t, d, 0, false)
	d.WaitInTicks(time.Minute)
	wantSignals(t, d, 1, false)
	wantSignalText(t, d, "Nobody has checked in for 11:00.")
	d.WaitInTicks(15 * time.Minute)
	wantSignals(t, d, 1, false)
	if len(intentsOf[attention.WithdrawSignal](d)) != 1 {
		t.Errorf("got %+v, want the signal withdrawn", d.Intents)
	}
}

func TestNoClerkIsSentToTheDoorWithoutNeed(t *testing.T) {
	for name, c := range map[string]struct {
		desk    plan.DeskID
		service plan.ServiceID
		then    func(*desktest.Desk, booking.Booking)
	}{
		"a row of counters":  {"d1", "move", nil},
		"another department": {"d1", "tax", nil},
		"a visit":            {"d3", "tax", func(d *desktest.Desk, _ booking.Booking) { issueNow(d, "tax"); d.Press(Next) }},
		"a queue":            {"d3", "tax", func(d *desktest.Desk, _ booking.Booking) { issueNow(d, "tax") }},
		"a break":            {"d3", "tax", func(d *desktest.Desk, _ booking.Booking) { d.Do(queue.BeginBreak{Desk: "d3", What: queue.Rest}) }},
		"cancelled": {"d3", "tax", func(d *desktest.Desk, b booking.Booking) {
			d.Do(booking.Cancel{Booking: b.ID, ByStaff: booking.ByStaff})
		}},
	} {
		d, b := expectingAtEleven(c.desk, c.service)
		d.WaitInTicks(12 * time.Minute)
		if c.then != nil {
			c.then(d, b)
		}
		d.WaitInTicks(5 * time.Minute)
		for _, s := range intentsOf[attention.Signal](d) {
			if strings.Contains(s.Title, "checked in") {
				t.Errorf("%s: got %+v, want no such signal", name, s)
			}
		}
	}
}
