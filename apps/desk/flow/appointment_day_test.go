package flow_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	. "okienko/apps/desk/flow/viewmodel"
	"okienko/internal/status/feed"
	"okienko/internal/status/trial"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/session"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/queue"
)

// listedTimes returns the time and the detail of each choice.
func listedTimes(d *desktest.Desk) (all []string) {
	for _, c := range frontScreen(d).Choices {
		all = append(all, strings.TrimSpace(c.Number+" "+english(c.Detail)))
	}
	return all
}

// selection returns the heading and the time of the selected choice.
func selection(d *desktest.Desk) string {
	s := frontScreen(d)
	for _, c := range s.Choices {
		if c.On {
			return cmp.Or(english(s.Heading), english(c.Text)) + " " + c.Number
		}
	}
	return ""
}

func wantSelection(t *testing.T, d *desktest.Desk, suffix string) {
	t.Helper()
	if got := selection(d); !strings.HasSuffix(got, suffix) {
		t.Fatalf("selected is %q, want %q", got, suffix)
	}
}

// openByCode types a code into the main window, and presses Enter.
func openByCode(d *desktest.Desk, b booking.Booking) {
	for _, r := range b.Code {
		d.Send(KeyTyped{r})
	}
	d.Press(Accept)
}

func TestWhileTheDiaryAwaitsTheUpgradeAppointmentsAreStillServed(t *testing.T) {
	d := inEnglish(withAppointments())
	b := d.Book("id", desktest.At(0, 11, 0))
	d.Office.Machines.Level = trial.PreviousLevel - 1
	d.Do(queue.PassTime{})

	d.Press(OpenDiary)
	wantStart(t, frontScreen(d).NoChoice, "The diary waits")
	d.Press(Cancel)
	d.Press(Book)
	if d.Screen().Card.IsOpen() {
		t.Error("a new appointment can be begun")
	}

	openByCode(d, b)
	d.Press(CancelBooking)
	d.Press(CheckIn)
	if got, _ := d.Office.Bookings.Booking(b.ID); got.Phase != booking.Arrived {
		t.Errorf("got the phase %v, want the holder checked in", got.Phase)
	}
}

func TestTheDayGoesByTimeWithEachState(t *testing.T) {
	d := inEnglish(withAppointments())
	d.Book("id", desktest.At(0, 11, 0))
	came := d.Book("id", desktest.At(0, 11, 0))
	d.Book("move", desktest.At(0, 11, 20))
	d.Book("id", desktest.At(0, 12, 0))
	d.Book("tax", desktest.At(0, 12, 0)) // another department's
	d.Book("id", desktest.At(0, 17, 0))
	d.Do(booking.SetMailServer{Server: booking.MailServer{Address: "mail:587", From: "urzad@example.org"}})
	online := booking.Token("online").ID()
	d.Do(booking.Hold{Booking: online, Service: "id", At: desktest.At(0, 13, 0)})
	d.Do(booking.Book{Booking: online, Contact: came.Contact})
	d.Do(booking.ClaimMail{Mail: d.Office.Bookings.LastMail})
	d.Do(booking.EndMail{Mail: d.Office.Bookings.LastMail})
	d.Do(booking.Arrive{Code: came.Code, Ticket: queue.TicketID(strings.Repeat("c", 32)), Lang: "pl", Place: "k"})
	for _, c := range []queue.Command{queue.TakeDesk{Desk: "d2", Clerk: "Jan"}, queue.CallNext{Desk: "d2"},
		queue.StartServing{Desk: "d2"}, queue.FinishServing{Desk: "d2"}} {
		d.Do(c)
	}
	p := d.Office.Queue.Plan
	p.Revision++
	p.Appointments = slices.Clone(p.Appointments)
	p.Appointments[0].Hours[time.Monday] = calendar.Span{From: 8 * 60, To: 16 * 60}
	p.Hours.Week[time.Monday].To = 16 * 60
	d.Do(queue.AdoptPlan{Plan: p})
	d.Wait(40 * time.Minute)
	if got := english(d.Screen().Appointment); got != "Next appointment: 11:20, Registration of residence" {
		t.Errorf("the main window says %q, want the appointment at 11:20", got)
	}
	d.Press(OpenDiary)
	want := []string{
		"11:00 did not come", "11:00 served as A001 · desk 2", "11:20 late", "12:00", "13:00 not confirmed",
		"17:00 called off by the office",
	}
	if got := listedTimes(d); !slices.Equal(got, want) {
		t.Errorf("listed %q, want %q", got, want)
	}
	wantSelection(t, d, "11:20")
}

func TestTheDayNamesWhatWasAskedForWhenBooking(t *testing.T) {
	d := inEnglish(withAppointments())
	d.Do(booking.BookByStaff{Booking: booking.Token("deaf").ID(), Service: "id", At: desktest.At(0, 11, 0), Needs: []queue.Need{queue.SignLanguage}})
	d.Press(OpenDiary)
	if got := listedTimes(d); len(got) != 1 || !strings.Contains(got[0], "sign language") {
		t.Errorf("listed %q, want one appointment with sign language", got)
	}
}

func TestOtherDaysAndCodesAreFound(t *testing.T) {
	d := inEnglish(withAppointments())
	d.Book("id", desktest.At(2, 9, 0))
	d.Book("move", desktest.At(7, 10, 0))
	far := d.Book("tax", desktest.At(3, 8, 30))
	d.Press(OpenDiary)
	for _, step := range []struct {
		key  Action
		want string
	}{{DayAfter, "25 November 9:00"}, {DayAfter, "30 November 10:00"}, {DayAfter, "30 November 10:00"}, {DayBefore, "25 November 9:00"}} {
		d.Press(step.key)
		wantSelection(t, d, step.want)
	}
	for typed, want := range map[string]string{
		"30.11": "30 November 10:00", "ident": "25 November 9:00", far.Code[:3] + " " + far.Code[3:]: "code 8:30", booking.ScanText(far.Code): "code 8:30",
	} {
		typeText(d, typed)
		wantSelection(t, d, want)
	}
	typeText(d, "0000000")
	if got := frontScreen(d).NoChoice.Key; got != "agenda.no_such_code" {
		t.Errorf("a wrong code says %q, want agenda.no_such_code", got)
	}
}

func TestSomebodyWithoutTheCodeIsFoundByDayAndTime(t *testing.T) {
	d := inEnglish(withAppointments())
	for _, at := range []queue.Moment{
		desktest.At(0, 11, 0), desktest.At(0, 12, 20), desktest.At(1, 9, 0), desktest.At(1, 10, 0), desktest.At(4, 9, 0), desktest.At(4, 14, 0),
	} {
		d.Book("id", at)
	}
	d.Press(OpenDiary)
	for typed, want := range map[string]string{
		"12:20": "23 November 12:20", "12.20": "23 November 12:20", "12": "23 November 12:20", "ident 12": "23 November 12:20",
		"tomorrow": "24 November 9:00", "tomorrow 10": "24 November 10:00", "fri 14:00": "27 November 14:00", "27.11 14": "27 November 14:00",
	} {
		typeText(d, typed)
		wantSelection(t, d, want)
	}
}

func TestTheDayFollowsTheTicket(t *testing.T) {
	d, id := inEnglish(withAppointments()), queue.TicketID(strings.Repeat("c", 32))
	d.Do(booking.Arrive{Code: d.Book("id", desktest.At(0, 11, 0)).Code, Ticket: id, Lang: "pl", Place: "k"})
	d.Press(OpenDiary)
	got := listedTimes(d)
	d.Do(queue.GiveUpOnline{Ticket: id})
	got = append(got, listedTimes(d)...)
	if want := []string{"11:00 has ticket A001", "11:00 A001 is no longer waiting"}; !slices.Equal(got, want) {
		t.Errorf("listed %q, want %q", got, want)
	}
}

func TestCheckingInAtTheDesk(t *testing.T) {
	for _, paper := range []bool{false, true} {
		d := withAppointments()
		b := d.Book("id", desktest.At(0, 11, 0))
		openByCode(d, b)
		if paper {
			d.Press(TogglePrinting)
		}
		d.Press(Accept)
		d.Send(ActionPressed{Action: Accept}) // a bouncing key leaves the number on the screen
		ticket := d.Office.Queue.Tickets[0]
		if ticket.Booked != b.At || ticket.Lang != "uk" || (ticket.Print.State != queue.NoPaper) != paper || d.Screen().Issued.Number != ticket.Number() {
			t.Errorf("with paper %v: %+v, shown %+v, want the booking's time and language on the ticket, and its number shown", paper, ticket, d.Screen().Issued)
		}
		if undo, _ := d.Screen().Item(string(Undo)); !undo.Off {
			t.Error("undoing would spend the appointment")
		}
	}
}

func TestWhoCannotCheckInIsToldWhy(t *testing.T) {
	d := withAppointments()
	cancelled := d.Book("id", desktest.At(0, 11, 0))
	d.Do(booking.Cancel{Booking: cancelled.ID})
	for want, b := range map[string]booking.Booking{
		"Check in from 11:30.":                    d.Book("id", desktest.At(0, 12, 0)),
		"Check in on the day of the appointment.": d.Book("id", desktest.At(1, 11, 0)),
		"This appointment is cancelled.":          cancelled,
	} {
		openByCode(beforeFamilies(d), b)
		d.Press(CheckIn)
		if got := english(frontScreen(d).StatusLine.Text); got != want || len(d.Office.Queue.Tickets) > 0 || len(d.Refusals) > 0 {
			t.Errorf("%q, want %q; refused %v", got, want, d.Refusals)
		}
	}
}

func TestMovingKeepsTheCode(t *testing.T) {
	d := withAppointments()
	b := d.Book("id", desktest.At(0, 12, 0))
	openByCode(d, b)
	d.Press(Rebook)
	typeText(d, "25.11 14")
	d.Press(Accept)
	moved, _ := d.Office.Bookings.Booking(b.ID)
	if s := frontScreen(d); moved.At != desktest.At(2, 14, 0) || codeShown(d) != phrase.Code(b.Code) || !mentions(d, "środa, 25 listopada, 14:00") {
		t.Errorf("it is at %v, and the window says %+v, want Wednesday at 14:00 in both", moved.At.Time(), s.Card)
	}
}

func TestCancellingAsksFirst(t *testing.T) {
	d := withAppointments()
	b := d.Book("id", desktest.At(1, 12, 0))
	phase := func() booking.Phase { now, _ := d.Office.Bookings.Booking(b.ID); return now.Phase }
	openByCode(d, b)
	d.Press(CancelBooking)
	d.Press(Cancel)
	if phase() != booking.Booked {
		t.Fatal("cancelled without a yes")
	}
	d.Press(CancelBooking)
	d.Press(Accept)
	if got := d.Screen().Card.Subtitle.Literal; phase() != booking.Cancelled || !strings.Contains(got, "odwołana") {
		t.Errorf("got %s, and the window says %q, want it cancelled in both", phase(), got)
	}
}

func TestTheContactIsShownOnlyOnItsCard(t *testing.T) {
	const phone = "601 234 567"
	for name, away := range map[string]func(*desktest.Desk){
		"back":       func(d *desktest.Desk) { d.Press(Cancel) },
		"other work": func(d *desktest.Desk) { pressAll(d, WalkIn, OpenDiary) },
		"locked":     func(d *desktest.Desk) { d.Press(Lock); d.Type(desktest.PINs["anna"]) },
	} {
		d, _ := withSurname()
		d.Press(OpenDiary)
		if mentions(d, phone) {
			t.Fatal("shown unasked")
		}
		d.Press(Accept)
		if !mentions(d, phone) {
			t.Fatalf("not shown: %+v", d.Screen().Card)
		}
		away(d)
		d.Send(d.MemberResponse(intentsOf[session.OpenContacts](d)[0])) // a slow answer
		if d.Screen().Name != Working || mentions(d, phone) {
			t.Errorf("%s: %s shows %+v, want no contact", name, d.Screen().Name, d.Screen().Card)
		}
	}
}

func TestAppointmentsOfAnotherDepartmentNeedItsRight(t *testing.T) {
	d := desktest.NewWithPINs().OfferAppointments()
	d.SignInWithPIN("anna", "d1")
	openByCode(d, d.Book("tax", desktest.At(1, 12, 0)))
	for _, a := range []Action{Rebook, CancelBooking, ShowContact} {
		d.Press(a)
		if frontScreen(d).StatusLine.Text.Key != "agenda.forbidden" {
			t.Errorf("%s says %+v, want the missing right", a, frontScreen(d).StatusLine.Text)
		}
	}
	d.Press(Book)
	if c := frontScreen(d).Choices; len(c) != 3 || c[0].ID != "id" || c[1].ID != "move" || c[2].ID != "car" {
		t.Errorf("she may book %+v, want her department's services", c)
	}
}

func TestTheDayCanBeReadWithoutContact(t *testing.T) {
	d := withAppointments()
	b := d.Book("id", desktest.At(0, 11, 0))
	d.Send(feed.Contact{Since: d.Now})
	sent := len(d.Sent)
	openByCode(d, b)
	for _, a := range []Action{CheckIn, Rebook, CancelBooking, ShowContact} {
		d.Press(a)
		if frontScreen(d).StatusLine.Text.Key != "agenda.not_now" || len(d.Sent) > sent {
			t.Errorf("%s says %+v, want agenda.not_now, and nothing sent", a, frontScreen(d).StatusLine.Text)
		}
	}
}

func TestWhatResidentsDoOnTheWebIsNamed(t *testing.T) {
	d := withAppointments()
	id := d.Issue("id", 5, queue.Ordinary)
	d.Do(queue.Postpone{Ticket: id})
	s := frontScreen(d)
	if marks := s.List.Rows[0].Badges; len(marks) != 1 || english(marks[0].Text) != "asked for more time, until 10:52" {
		t.Errorf("the list says %+v, want one mark with the time 10:52", marks)
	}
	if got := english(s.Next.Service); got != "A001 needs time until 10:52" {
		t.Errorf("instead of the next person: %q, want that A001 needs time until 10:52", got)
	}
	d.Wait(queue.PostponeFor)
	if s := frontScreen(d); s.Next.Number != "A001" || len(s.Next.Badges) > 0 {
		t.Errorf("after the ten minutes: %+v, want A001 without marks", s.Next)
	}
	d.Do(queue.GiveUp{Ticket: d.Issue("id", 0, queue.Ordinary), Place: "k"})
	d.Wait(time.Second)
	d.Do(queue.GiveUpOnline{Ticket: id})
	d.Press(ListMissed)
	if rows := frontScreen(d).List.Rows; len(rows[0].Badges) != 1 || rows[0].Badges[0].Text.Key != "desk.mark_left_online" || len(rows[1].Badges) > 0 {
		t.Errorf("who gave up: %+v, want only the first marked as having left online", rows)
	}
}

func TestOnlyThoseWhoGetNoMessageAreToBeCalled(t *testing.T) {
	const call = "17:00 must be moved: call them"
	for name, c := range map[string]struct {
		server           string
		hasMail, refused bool
		want             string
	}{
		"mailed":         {"mail:587", true, false, "17:00 called off by the office"},
		"no mail server": {"", true, false, call},
		"no address":     {"mail:587", false, false, call},
		"refused":        {"mail:587", true, true, call},
	} {
		d := inEnglish(withAppointments())
		d.Book("id", desktest.At(0, 17, 0))
		all := &d.Office.Bookings
		all.Server.Address, all.Bookings[0].Contact.HasMail = c.server, c.hasMail
		p := d.Office.Queue.Plan
		p.Revision++
		p.Hours.Week[time.Monday].To = 16 * 60
		d.Do(queue.AdoptPlan{Plan: p})
		if c.refused {
			all.Bookings[0].Trouble = booking.MailRefused
		}
		d.Do(queue.PassTime{})
		d.Press(OpenDiary)
		if got := listedTimes(d); !slices.Equal(got, []string{c.want}) {
			t.Errorf("%s: listed %q, want %q", name, got, c.want)
		}
	}
}
