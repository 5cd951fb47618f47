package flow_test

import (
	"slices"
	"strings"
	"testing"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	. "okienko/apps/desk/flow/viewmodel"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/finder"
	"okienko/internal/ui/diary/session"
	"okienko/office/booking"
)

func searches(d *desktest.Desk) (numbers []string) {
	for _, i := range d.Intents {
		if f, is := i.(session.Find); is {
			numbers = append(numbers, f.Text)
		}
	}
	return numbers
}

func TestACallerIsFoundByTelephone(t *testing.T) {
	d := inEnglish(withAppointments())
	d.Book("id", desktest.At(0, 11, 0))
	coming := d.Book("move", desktest.At(3, 9, 0))
	d.Contacts[d.Book("id", desktest.At(1, 9, 0)).ID] = booking.Contact{Phone: "602 000 000"}
	d.Wait(desktest.At(0, 12, 0).Since(d.Now))
	for _, r := range "601 234 567 " { // into the main window
		d.Send(KeyTyped{r})
	}
	if len(searches(d)) > 0 {
		t.Fatal("the search does not wait for Enter")
	}
	d.Press(Accept)
	if got := listedTimes(d); len(got) != 2 || !slices.Equal(searches(d), []string{"601 234 567"}) {
		t.Fatalf("searched for %q, and listed %q, want one search and two appointments", searches(d), got)
	}
	wantSelection(t, d, "9:00")
	d.Press(Accept)
	if !strings.Contains(d.Screen().Card.Name, string(coming.ID)) {
		t.Errorf("opened %+v, want the coming appointment", d.Screen().Card.Name)
	}
}

func TestOnlyAWholeNumberIsSearchedFor(t *testing.T) {
	d := withAppointments()
	d.Press(OpenDiary)
	for _, typed := range []string{"60123456", "24.11.2026 9", "+48 22 123-10-10", "+380501234567"} {
		typeText(d, typed)
		d.Press(Accept)
	}
	if got := searches(d); !slices.Equal(got, []string{"22 123 10 10", "+380501234567"}) || frontScreen(d).NoChoice.Key != "agenda.no_such_phone" {
		t.Errorf("searched for %q, and says %+v, want both numbers, and agenda.no_such_phone", got, frontScreen(d).NoChoice)
	}
}

func TestASearchThatFailedIsNotTakenForNoAppointment(t *testing.T) {
	d := withAppointments()
	b := d.Book("id", desktest.At(1, 9, 0))
	d.Press(OpenDiary)
	says := func(want string) {
		t.Helper()
		s := frontScreen(d)
		mayRetry := len(s.Choices) == 1 && s.Choices[0].ID == finder.ContactsRow
		isWarned := mayRetry && s.Diary.Line.Text.Key == want
		if !isWarned && (s.NoChoice.Key != want || len(s.Choices) > 0) {
			t.Fatalf("says %+v and lists %+v, want %s", s.NoChoice, s.Choices, want)
		}
	}
	d.DefersAnswers = true
	typeText(d, "601234567")
	d.Press(Accept)
	d.Send(session.Answer{Tag: session.TagPrefix + "0", Found: []booking.ID{b.ID}}) // of an earlier search
	says("diary.searching")
	d.Send(session.Answer{Tag: intentsOf[session.Find](d)[0].Tag, Failure: phrase.T("diary.not_searched")})
	says("diary.not_searched")
	d.DefersAnswers = false
	d.Send(feed.Contact{Since: d.Now})
	d.Press(Accept)
	says("diary.not_searched")
	d.Send(feed.Contact{Current: true})
	d.Press(Accept)
	wantSelection(t, d, "9:00")
}

func TestLockingForgetsTheSearchByTelephone(t *testing.T) {
	d := desktest.NewWithPINs().OfferAppointments()
	d.SignInWithPIN("anna", "d1")
	d.Book("id", desktest.At(1, 9, 0))
	d.Press(OpenDiary)
	typeText(d, "601 234 567")
	d.Press(Accept)
	wantSelection(t, d, "9:00")
	d.Press(Lock)
	d.Type(desktest.PINs["anna"])
	if s := frontScreen(d); s.Name != Working || len(s.Choices) > 0 || mentions(d, "601 234 567") {
		t.Errorf("shown is %+v, want no appointment and no telephone number", s)
	}
}
