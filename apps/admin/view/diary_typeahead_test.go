package view_test

import (
	"strings"
	"testing"

	"okienko/internal/ui/diary"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/page"
	"okienko/office"
)

func TestANumberTypedOnBookAnywayIsKeptAndTicksNothing(t *testing.T) {
	d := bookedMorning()
	d.Machines.Level, d.Queue.Level = office.Level, office.Level
	m := watching(d, press("tab_appointments"), press(diary.NewID), write(card.ServiceID, "dow"), press(card.AcceptID),
		write(card.WhenID, "jutro 9:05"), press(card.AcceptID))
	if focus := m.Page().Focus; focus != card.AnywayID {
		t.Fatalf("got the focus on %q, want it on the tick box: %s", focus, m.Page().Line.Text.Key)
	}
	const number = "600 100 200"
	m, _, _ = whileBusy(t, m, strings.Split(number, "")...)
	phone, _ := m.Page().Block(card.PhoneID)
	box, _ := m.Page().Block(card.AnywayID)
	if phone.Value != number || box.Kind != page.Check || box.On {
		t.Errorf("got the number %q and the box %+v, want %q and no tick", phone.Value, box, number)
	}
}
