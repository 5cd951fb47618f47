package flow_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/restart"
	"okienko/apps/desk/flow/speech"
	. "okienko/apps/desk/flow/viewmodel"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

func codeShown(d *desktest.Desk) string { return controlOf(d, card.CodeID).Value }

// factsShown returns the values that the card lists under a label.
func factsShown(d *desktest.Desk, label string) (text string) {
	for _, b := range d.Screen().Card.Left {
		for _, r := range b.Rows {
			if r.Text.Key == label {
				text += english(r.End)
			}
		}
	}
	return text
}

const surname = "Wiśniewska"

// withSurname seats Anna with her PIN. Her one appointment, at 11:00, has a surname.
func withSurname() (*desktest.Desk, booking.Booking) {
	d := desktest.NewWithPINs().OfferAppointments().EnableSurnames()
	d.SignInWithPIN("anna", "d1")
	return d, d.BookFor(booking.Contact{Name: surname, Phone: "601 234 567"}, "id", desktest.At(0, 11, 0))
}

func TestNoNameOutlastsTheClerk(t *testing.T) {
	for name, goes := range map[string]func(*desktest.Desk){
		"locked":     func(d *desktest.Desk) { d.Press(Lock) },
		"idle":       func(d *desktest.Desk) { d.Wait(time.Hour) },
		"left":       func(d *desktest.Desk) { pressAll(d, Leave, Accept) },
		"signed out": func(d *desktest.Desk) { d.ApplyUnchecked(queue.LeaveDesk{Desk: "d1"}) },
	} {
		d, _ := withSurname()
		typeText(afterPressing(d, OpenDiary, Accept, Book, Accept, Accept), "602 000 000")
		holds := func(text string) bool { return strings.Contains(fmt.Sprintf("%+v", d.Model), text) }
		if !mentions(d, surname) || !holds(surname) || !holds("602 000 000") {
			t.Fatal("the name and the typed number are not there to begin with")
		}
		goes(d)
		for _, i := range d.Intents { // slow answers
			d.Send(d.MemberResponse(i))
		}
		if holds(surname) || mentions(d, "602 000 000") || holds("601 234 567") {
			t.Errorf("%s: the window still holds a name or a number", name)
		}
		if awaitsHer := d.Screen().Name == Locked; holds("602 000 000") != awaitsHer {
			t.Errorf("%s: want her unfinished booking kept only while the window is locked", name)
		}
	}
}

func TestANameStaysWithinTheDiary(t *testing.T) {
	d, _ := withSurname()
	pressAll(d, OpenDiary, Accept)
	s := d.Screen()
	if s.Card.Title.Literal != surname {
		t.Fatalf("the card is headed %+v, want the surname", s.Card.Title)
	}
	bar := d.Model.BarScreen(s)
	s.Card, s.Diary = Card{}, Card{}
	if rest := fmt.Sprint(s, bar, d.Intents); strings.Contains(rest, surname) {
		t.Errorf("the name is in %s", rest)
	}
}

func TestTheVoiceReadsTheDiaryAndTheCard(t *testing.T) {
	d, _ := withSurname()
	d.Book("move", desktest.At(0, 12, 0))
	inEnglish(d).Press(Speech)
	for _, step := range []struct {
		msg  Msg
		want []string
	}{
		{ActionPressed{Action: OpenDiary}, []string{"Today", surname}},
		{FormInput{Form: "diary", Input: page.Stepped{ID: diary.SearchID, By: 1}}, []string{"residence"}},
		{ActionPressed{Action: Accept}, []string{"residence", "November", "Check in", "Move"}},
		{ActionPressed{Action: ShowContact}, []string{"Telephone"}},
		{ActionPressed{Action: Book}, []string{"New appointment", "Identity"}},
		{ActionPressed{Action: Accept}, []string{"November"}},
		{ActionPressed{Action: Accept}, []string{"Telephone"}},
		{ActionPressed{Action: Accept}, []string{"Booked", "November", "code", "Where"}},
	} {
		d.Wait(time.Second)
		d.Intents = nil
		d.Send(step.msg)
		said := fmt.Sprint(intentsOf[speech.Speak](d))
		if strings.Contains(said, "example.org") != (step.msg == ActionPressed{Action: ShowContact}) {
			t.Errorf("%+v says %s, want the contact only on request", step.msg, said)
		}
		for _, want := range step.want {
			if !strings.Contains(said, want) {
				t.Errorf("%+v says %s, want %q", step.msg, said, want)
			}
		}
	}
}

func TestTheHeaderSaysWhenSomebodyIsToBeRung(t *testing.T) {
	for _, byOffice := range []bool{true, false} {
		d := withAppointments()
		d.Do(booking.Cancel{Booking: d.Book("id", desktest.At(1, 9, 0)).ID, ByStaff: booking.ByStaff, ByOffice: byOffice})
		if it, _ := d.Screen().Item(string(OpenDiary)); it.On != byOffice || (english(it.Label) == "Appointments (1 to tell)") != byOffice {
			t.Errorf("cancelled by the office: %t; got %+v", byOffice, it)
		}
	}
}

func TestAnOfficeWithoutOffersHasADiary(t *testing.T) {
	d := withAppointments()
	d.AdoptPlan(func(p *plan.Plan) { p.Appointments = nil })
	typeText(afterPressing(d, More), "wizyty")
	d.Press(Accept)
	if !d.Screen().Diary.IsOpen() {
		t.Fatal("the menu does not lead to the diary")
	}
	pressAll(d, Book, Accept, Accept)
	d.SendFormInput(page.Pressed{ID: card.AnywayID})
	d.Press(Accept)
	if codeShown(d) == "" {
		t.Errorf("got %+v, want a code", frontScreen(d).StatusLine)
	}
}

func TestABookingBeginsWithThePersonAtTheDesk(t *testing.T) {
	for typed, want := range map[string]string{"": "move uk", "m": "move pl", "d": "id pl"} {
		d := withAppointments()
		d.Do(queue.IssueTicket{Ticket: queue.TicketID(strings.Repeat("c", 32)), Service: "move", Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "uk", Place: "k"})
		pressAll(d, Next, Book)
		for _, r := range typed {
			d.Send(KeyTyped{r})
		}
		pressAll(d, Accept, Accept, Accept, Accept)
		if b := d.Office.Bookings.Bookings[0]; string(b.Service)+" "+b.Lang != want || d.Screen().Diary.IsOpen() {
			t.Errorf("%q: got %s in %s, want %s, and then the queue", typed, b.Service, b.Lang, want)
		}
	}
}

func TestEnterBesideACardChecksNobodyIn(t *testing.T) {
	d, _ := withSurname()
	other := d.Book("move", desktest.At(0, 12, 0))
	pressAll(d, OpenDiary, Accept)
	d.Send(FormFocused{Form: "diary", ID: diary.SearchID})
	d.Send(FormInput{Form: "diary", Input: page.Stepped{ID: diary.SearchID, By: 1}})
	d.Press(Accept)
	if len(d.Office.Queue.Tickets) > 0 || !strings.Contains(d.Screen().Card.Name, string(other.ID)) {
		t.Errorf("got %d tickets and the card %s, want only the selected appointment opened", len(d.Office.Queue.Tickets), d.Screen().Card.Name)
	}
}

func TestAFailureBehindTheQueueIsTold(t *testing.T) {
	d := atContact("601234567")
	d.DefersAnswers = true
	pressAll(d, Accept, Search, Cancel)
	d.Send(session.Answer{Tag: intentsOf[session.Seal](d)[0].Tag, Failure: phrase.T("agenda.not_now")})
	if got := d.Screen().StatusLine.Text.Key; got != "agenda.not_sealed" {
		t.Errorf("got %q, want agenda.not_sealed", got)
	}
}

func TestARestartFirstShowsAHalfMadeBooking(t *testing.T) {
	d := atContact("601")
	d.Send(feed.Installed{Version: "0.3.9999"})
	pressAll(d, OpenDiary, Cancel, Restart)
	if len(intentsOf[restart.Program](d)) > 0 || fieldInUse(d).Text != "601" {
		t.Fatalf("got %+v, want the booking", fieldInUse(d))
	}
	pressAll(d, Cancel, Cancel, Restart)
	if len(intentsOf[restart.Program](d)) != 1 {
		t.Error("the window does not restart once the booking is discarded")
	}
}

func TestAClickedFieldStaysInItsPlace(t *testing.T) {
	d, _ := withSurname()
	before := afterPressing(d, OpenDiary, Accept).Screen().Card
	d.Send(FormFocused{Form: before.Name, ID: card.PhoneID})
	after := d.Screen().Card
	if _, checksIn := after.Item(string(CheckIn)); checksIn || len(after.Left) != len(before.Left) {
		t.Errorf("got %d rows, and checking in: %t; want %d without it", len(after.Left), checksIn, len(before.Left))
	}
}
