package flow_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow/action"
	"okienko/internal/status/feed"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/queue"
)

// atTimes is a clerk who has chosen the property tax, which has one place at a time.
func atTimes(d *desktest.Desk) *desktest.Desk {
	inEnglish(d).Press(Book)
	typeText(d, "property")
	d.Press(Accept)
	return d
}

// atContact has gone on with the first free time, and has typed a contact.
func atContact(typed string) *desktest.Desk {
	d := atTimes(withAppointments())
	d.Press(Accept)
	typeText(d, typed)
	return d
}

func TestBookingWithAContactAndALanguage(t *testing.T) {
	d := atContact("+48 601-234-567, Ola@Example.org")
	d.Press(BookingLanguage)
	d.Press(Accept)
	b := d.Office.Bookings.Bookings[0]
	if b.At != desktest.At(0, 11, 0) || b.Service != "tax" || b.Lang != "en" || !b.Contact.HasMail {
		t.Errorf("booked %+v, want tax at 11:00, in English, with a mail address", b)
	}
	if got := d.Contacts[b.ID]; got != (booking.Contact{Phone: "601 234 567", Mail: "Ola@example.org"}) {
		t.Errorf("sealed %+v, want the typed telephone number and mail address", got)
	}
	if sent := fmt.Sprintf("%+v", d.Sent); strings.Contains(sent, "234 567") || strings.Contains(sent, "Ola") {
		t.Errorf("a command holds the contact: %s", sent)
	}
	if got := codeShown(d); got != b.Code[:3]+"\u00a0"+b.Code[3:] {
		t.Errorf("the code %s is shown as %q, want two groups of three digits", b.Code, got)
	}
	d.Press(Accept)
	atTimes(d).Press(Accept)
	d.Press(Accept)
	if all := d.Office.Bookings.Bookings; len(all) != 2 || !all[1].Contact.IsZero() || all[1].Lang != "pl" {
		t.Errorf("the next caller gets %+v, want a second booking, in Polish and without a contact", all)
	}
}

func TestBookingBeforeTheDayIsOpen(t *testing.T) {
	d := desktest.NewBeforeOpening().OfferAppointments()
	d.SignIn("d1")
	atTimes(d).Do(queue.PassTime{})
	d.Press(Accept)
	d.Press(Accept)
	if codeShown(d) == "" {
		t.Errorf("the window says %+v, want the booking's code", frontScreen(d).StatusLine)
	}
}

func TestAWrongContactBooksNothing(t *testing.T) {
	for typed, want := range map[string]string{
		"601 234": "agenda.wrong_phone", "ola@example": "refusal.mail_incomplete", "ola nowak@example.org": "refusal.mail_space",
		"601234567 Ola": "bookingcard.only_number", "a@example.org b@example.org": "refusal.mail_several",
	} {
		d := atContact(typed)
		d.Press(Accept)
		if f := fieldInUse(d); f.Label.Key != want || f.Text != typed || len(d.Office.Bookings.Bookings) > 0 {
			t.Errorf("%q: got %+v, want %s above the typed text, and no booking", typed, f, want)
		}
	}
}

func TestTypingFindsADayAndAnHour(t *testing.T) {
	d := atTimes(withAppointments())
	for typed, want := range map[string]string{
		"": "23 November 11:00", "14": "23 November 14:00", "14:10": "23 November 14:10", "10": "23 November 11:00",
		"fri": "27 November 8:00", "fri 1530": "27 November 15:30", "from 28.11": "30 November 8:00", "1.12 9": "1 December 9:00",
		"2 december": "2 December 8:00", "today 14": "23 November 14:00", "tomorrow": "24 November 8:00", "tom 10": "24 November 10:00",
	} {
		typeText(d, typed)
		wantSelection(t, d, want)
	}
	typeText(d, "17")
	d.Press(DayAfter) // only Mondays are that long
	wantSelection(t, d, "30 November 17:00")
	d.Press(DayBefore)
	wantSelection(t, d, "23 November 17:00")
	typeText(d, "sunday")
	d.Press(Accept)
	if got := frontScreen(d).NoChoice.Key; got != "bookingcard.no_times" {
		t.Errorf("Sunday says %q, want bookingcard.no_times", got)
	}
}

func TestFreeTimesFollowTheOfficeAndTheClock(t *testing.T) {
	d := atTimes(withAppointments())
	d.Book("tax", desktest.At(0, 11, 0))
	d.Press(Accept)
	if s := frontScreen(d); s.Choices[0].Number != "11:30" || fieldInUse(d).Label.Key != "agenda.taken" {
		t.Errorf("Enter after the selected time was taken: %+v, want a warning that it is taken, and 11:30 first", fieldInUse(d))
	}
	d.Wait(time.Hour)
	d.Press(Accept)
	if got := frontScreen(d).Choices[0].Number; got != "12:00" {
		t.Errorf("at 11:42 the first is %s, want 12:00", got)
	}
}

func TestATakenPlaceOffersTheNextAndKeepsTheContact(t *testing.T) {
	for name, lose := range map[string]func(*desktest.Desk){
		"while typing": func(d *desktest.Desk) { d.Book("tax", desktest.At(0, 11, 0)); d.Press(Accept) },
		"on the way": func(d *desktest.Desk) {
			d.DefersAnswers = true
			d.Press(Accept)
			d.Book("tax", desktest.At(0, 11, 0))
			d.DefersAnswers = false
			d.Send(d.MemberResponse(intentsOf[session.Seal](d)[0]))
		},
	} {
		d := atContact("601234567")
		d.Press(BookingLanguage)
		lose(d)
		if got := fieldInUse(d).Label.Key; got != "agenda.taken" {
			t.Errorf("%s: it says %q, want agenda.taken", name, got)
		}
		wantSelection(t, d, "11:30")
		d.Press(Accept)
		d.Press(Accept)
		if b := d.Office.Bookings.Bookings[1]; b.At != desktest.At(0, 11, 30) || b.Lang != "en" || d.Contacts[b.ID].Phone == "" {
			t.Errorf("%s: booked %+v, want 11:30, in English, with a telephone number", name, b)
		}
	}
}

func TestWithoutContactNothingIsPromisedOrBookedLater(t *testing.T) {
	for name, d := range map[string]*desktest.Desk{"at the start": withAppointments(), "at the times": atTimes(withAppointments()), "at the end": atContact("")} {
		d.Send(feed.Contact{Since: d.Now})
		d.Press(Accept)
		d.Press(Book)
		if !mentions(d, "agenda.not_now") || len(controlOf(d, card.TimesID).Rows) > 0 {
			t.Errorf("%s: got %+v, want agenda.not_now, and no time offered", name, frontScreen(d).StatusLine)
		}
		d.Send(feed.Contact{Current: true})
		d.Wait(time.Minute)
		if len(d.Office.Bookings.Bookings) > 0 {
			t.Errorf("%s: booked", name)
		}
	}
}

func TestAContactThatCannotBeSealedIsKept(t *testing.T) {
	d := atContact("601234567")
	d.DefersAnswers = true
	d.Press(Accept)
	d.Send(session.Answer{Tag: intentsOf[session.Seal](d)[0].Tag})
	if f := fieldInUse(d); f.Label.Key != "agenda.not_sealed" || f.Text != "601 234 567" || len(d.InFlight) > 0 {
		t.Errorf("got %+v, sent %v, want agenda.not_sealed above the typed number, and nothing sent", f, d.InFlight)
	}
}

// unanswered is a booking that is still on its way when the window gives up.
func unanswered(t *testing.T) *desktest.Desk {
	d := atContact("")
	d.DefersAnswers = true
	d.Press(Accept)
	d.Send(feed.Answered{Tag: d.InFlight[0].Tag, TimedOut: true})
	if s := frontScreen(d); fieldInUse(d).Label.Key != "agenda.lost" || codeShown(d) != "" {
		t.Fatalf("got %+v, want agenda.lost, and no code", s.StatusLine)
	}
	return d
}

func TestASecondTryBooksOnce(t *testing.T) {
	d := unanswered(t)
	d.Press(Accept)
	d.AnswerPending()
	if s := frontScreen(d); len(d.Office.Bookings.Bookings) != 1 || codeShown(d) == "" || len(s.Notices) > 0 {
		t.Errorf("%d bookings, and the window says %+v, want one booking with its code, and no notice", len(d.Office.Bookings.Bookings), s.StatusLine)
	}
}

func TestASecondTryDoesNotCallItsOwnTimeTaken(t *testing.T) {
	d := unanswered(t)
	d.Do(d.InFlight[0].Command) // its news comes, and its answer does not
	d.InFlight, d.DefersAnswers = nil, false
	if codeShown(d) == "" {
		t.Fatalf("the window says %+v, want the booking's code", fieldInUse(d))
	}
	d.Press(Accept)
	d.Press(Book)
	if d.Screen().Card.Title.Key != "agenda.new" {
		t.Errorf("the next caller begins at %+v, want the question for the service", fieldInUse(d))
	}
}

func TestABookingThatWasMadeAfterAllIsAnnounced(t *testing.T) {
	d := unanswered(t)
	d.Press(Cancel)
	d.AnswerPending()
	d.Wait(time.Hour)
	if n := d.Screen().Notices; len(n) != 1 || n[0].Text.Key != "agenda.booked_late" {
		t.Fatalf("got %+v, want only agenda.booked_late", n)
	}
	d.Press(OpenDiary)
	if s := frontScreen(d); len(s.Notices) > 0 || !strings.HasSuffix(controlOf(d, card.WhenID).Value, "11:00") {
		t.Errorf("opened %+v, want the booking at 11:00, and no notice", s.Choices)
	}
}

func TestCallingSomebodyDoesNotLoseABooking(t *testing.T) {
	d := atContact("601 23")
	d.Issue("id", 0, queue.Ordinary)
	d.Press(Next)
	d.Press(Book)
	if s := frontScreen(d); s.Current.Number != "A001" || fieldInUse(d).Text != "601 23" || !strings.HasSuffix(controlOf(d, card.WhenID).Value, "11:00") {
		t.Errorf("got %+v, want the typed contact and 11:00 kept, with A001 in hand", s.StatusLine)
	}
}

func TestADoubleClickOnAServiceChoosesNoTime(t *testing.T) {
	d := withAppointments()
	d.Press(Book)
	d.SendFormInput(page.Picked{ID: card.ServicesID, Row: "tax"})
	later := page.Picked{ID: card.TimesID, Row: frontScreen(d).Choices[2].ID}
	d.SendFormInput(later)
	wantSelection(t, d, "11:00")
	d.Wait(time.Second)
	d.SendFormInput(later)
	if s := frontScreen(d); s.Card.Focus != card.PhoneID || !strings.HasSuffix(controlOf(d, card.WhenID).Value, "12:00") {
		t.Errorf("a click leads to %+v, want 12:00 and the question for the contact", s.Choices)
	}
}
