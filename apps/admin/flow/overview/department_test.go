package overview

import "testing"

func TestATicketThatIsPutAtTheFrontHeadsTheList(t *testing.T) {
	w := quiet(t, "kiosk issues id-card\nkiosk issues id-card\nkiosk issues id-card")
	w.onTicket("A005")
	w.press(frontID)
	w.press(doID)

	list, _ := w.m.Page(window).Block(waitingID)
	var got string
	for _, row := range list.Rows {
		got += row.Number + " "
	}
	if want := "A005 A003 A004 A006 "; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestADayThatIsNotCountedShowsNoFigures(t *testing.T) {
	w := quiet(t, "kiosk issues id-card")
	w.office.State.History.StatisticsBegin = "2026-11-24"
	w.happens("kiosk issues id-card")

	p := w.m.Page(window)
	note, _ := p.Block("begins")
	if _, hasCards := p.Block(CardsID); hasCards || note.Text.With["Date"] != "24.11.2026" {
		t.Errorf("got cards %v and the note %v, want only the day on which statistics begin", hasCards, note.Text)
	}
}
