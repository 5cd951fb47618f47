package setup

import (
	"testing"
	"time"

	"okienko/apps/admin/flow/displaced"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/calendar"
)

func TestShorterHoursOfAServiceCanKeepItsAppointments(t *testing.T) {
	shorter := offering()
	for i := range shorter.Services {
		shorter.Services[i].Hours[time.Monday] = calendar.Span{From: 8 * 60, To: 10 * 60}
	}

	for option, isWithdrawn := range []bool{false, true} {
		w := newManager(t, offering())
		w.office.Machines.Level = office.Level
		w.book(11)
		w.update(page.FileChosen{ID: importID, Path: "/office.yaml"})
		w.update(FileRead{Path: "/office.yaml", Plan: shorter})
		w.sent = nil
		w.press(w.page().Buttons[len(w.page().Buttons)-1].ID)
		w.press(anywayID)
		if len(w.sent) > 0 {
			t.Fatalf("got the intents %v before an answer, want none", w.sent)
		}

		w.update(page.Chose{ID: displaced.KeepID, Option: option})
		w.press(anywayID)
		w.executeSent(0)
		if got := w.office.Bookings.Bookings[0].Withdrawn; got != isWithdrawn {
			t.Errorf("option %d: got withdrawn: %t, want %t", option, got, isWithdrawn)
		}
	}
}
