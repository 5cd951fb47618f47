package flow_test

import (
	"strings"
	"testing"
	"time"

	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/speech"
	"okienko/internal/ui/page"
	"okienko/office/officetest"
	"okienko/office/queue"
)

func (l listener) reaches(id string) { l.Send(FormFocused{Form: l.Screen().Card.Name, ID: id}) }

// listeningToCard returns a clerk who has just opened the card of A002.
func listeningToCard(t *testing.T) listener {
	l := listening(t, "en")
	l.comes(1, "pl")
	l.comes(2, "pl")
	l.Send(MenuOpened{Ticket: officetest.ID(902)})
	return l
}

func TestACardByEar(t *testing.T) {
	l := listeningToCard(t)
	if all := l.hears("A002", "This person is told", "Call now, key 1"); strings.Contains(all, "Priority") {
		t.Errorf("the card opens with %q, want no fields", all)
	}
	l.reaches("service")
	l.hears("Service, drop-down list, Identity card")
	l.Send(speech.ControlFocused{Label: "Property tax"})
	l.hears("Property tax")
	l.reaches("service")
	l.hears("Service")
	l.reaches("place")
	l.hears("Place, choice, By arrival, 2 of 3")
	l.SendFormInput(page.Chose{ID: "place", Option: 0})
	l.hears("Place, At the front", "Save, Enter")
	l.SendFormInput(page.Picked{ID: "needs", Row: string(queue.HearingLoop)})
	l.hears("hearing loop, ticked")
	l.reaches("needs")
	for row, want := range map[string]string{"hearing loop": "hearing loop, ticked.", "large print": "large print."} {
		l.Send(speech.ControlFocused{Label: row})
		l.hears(want)
	}
	l.Press(SayAgain)
	l.hears("A002", "Service", "Place, choice, At the front", "Priority, tick box, not ticked", "hearing loop", "Note, text field", "Escape", "Serving until")
	l.reaches(string(Accept))
	l.hears("Save, button")
	l.Press(Accept)
	l.hears("A002: the changes are saved")
}

func TestACardSpeaksUnaskedOnlyToWarn(t *testing.T) {
	l := listeningToCard(t)
	l.reaches("priority")
	l.SendFormInput(page.Pressed{ID: "priority"})
	l.hears("Priority, ticked")
	l.reaches("priority")
	l.Do(queue.TakeDesk{Desk: "d2", Clerk: "Jan"})
	l.Do(queue.CallTicket{Desk: "d2", Ticket: officetest.ID(901)})
	l.Wait(time.Minute)
	l.hearsNothing()
	l.Do(queue.FinishServing{Desk: "d2"})
	l.Do(queue.CallTicket{Desk: "d2", Ticket: officetest.ID(902)})
	l.hears("A002 has changed")
}

func TestALockedWindowSaysNothingOfItsCard(t *testing.T) {
	l := listener{workingWithPINs(), t, "pl"}
	l.Press(Next)
	l.Press(Note)
	l.Send(FieldChanged{Text: "Brak zdjęcia"})
	l.Press(SayAgain)
	l.hears("Brak zdjęcia")
	l.Press(Lock)
	l.Press(SayAgain)
	if all := l.hears("Okno zablokowane"); strings.Contains(all, "zdjęcia") {
		t.Errorf("a locked window says %q, want no note", all)
	}
}

func TestTheDesksStatusByEar(t *testing.T) {
	l := listening(t, "en")
	l.Press(Break)
	l.hears("I am back, in 15 minutes", "Residents will read", "Enter")
	l.Press(Duration)
	l.hears("I am back, in 30 minutes", "Residents will read")
	l.Wait(time.Minute)
	l.hearsNothing()
	l.Press(Accept)
	if all, _ := l.heard(); strings.Count(all, "Break until") != 1 {
		t.Errorf("got %q, want the break's end once", all)
	}
	l.Press(Break)
	l.hears("Serving until")
}

func TestAFieldsFaultByEar(t *testing.T) {
	l := listening(t, "en")
	l.comes(1, "pl")
	l.Press(Next)
	l.Press(Transfer)
	l.Press(AttachNote)
	l.hears("Note, text field")
	long := strings.Repeat("word ", 900)
	l.Send(FieldChanged{Text: long})
	l.hears("Shorten the text")
	l.Send(FieldChanged{Text: long + "a"})
	if all, _ := l.heard(); all != "a." {
		t.Errorf("another letter says %q, want only its echo", all)
	}
	l.reaches("place")
	l.reaches("note")
	l.hears("Note", "Shorten the text")
}

func TestAScreenReaderIsToldWhatAFormsFocusDoesNotTell(t *testing.T) {
	l := listening(t, "en")
	l.Press(Speech)
	l.Send(speech.ReaderChanged{Present: true})
	l.comes(1, "pl")
	for i, step := range []struct {
		do   func()
		want string
	}{
		{func() { l.Send(MenuOpened{Ticket: officetest.ID(901)}) }, "This person is told"},
		{func() { l.reaches("note"); l.Send(FieldChanged{Text: "a"}) }, "Save, Enter"},
		{func() { l.Send(FieldChanged{Text: "ab"}) }, ""},
		{func() { l.reaches("priority"); l.SendFormInput(page.Pressed{ID: "priority"}) }, ""},
		{func() { l.Press(SayAgain) }, "Priority, tick box, ticked"},
		{func() { l.Press(Cancel); l.Press(Break) }, "Residents will read"},
		{func() { l.Press(Duration) }, "I am back, in 30 minutes"},
	} {
		l.Wait(11 * time.Second) // earlier news goes
		step.do()
		if got := announcementsOf(l.Desk); !strings.Contains(got, step.want) || step.want == "" && got != "" {
			t.Errorf("step %d announces %q, want %q", i, got, step.want)
		}
	}
}

func TestANoteIsTypedWithoutHearingTheWholeCard(t *testing.T) {
	l := listeningToCard(t)
	l.Press(Cancel)
	l.heard()
	l.Press(Note)
	if all := l.hears("Note, text field"); strings.Contains(all, "is told") {
		t.Errorf("she hears %q, want the field without what the holder is told", all)
	}
}
