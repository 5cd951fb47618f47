package diaryprint_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"okienko/internal/status/printerstate"
	"okienko/internal/ui/diaryprint"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
)

var ten = time.Date(2026, time.November, 24, 10, 0, 0, 0, time.UTC)

// example returns a booking of two services, which only room 12 serves together.
func example() (*office.State, booking.Booking) {
	s := office.New()
	s.Queue.Level = feature.BookingSlips
	s.Queue.Plan = officetest.Plan(func(p *plan.Plan) {
		p.Rules.LateMinutes = 10
		p.Services[0].Bring = []plan.Names{{PL: "zdjęcie"}}
		p.Services[1].Bring = []plan.Names{{PL: "zdjęcie"}, {PL: "dowód wpłaty"}}
		p.Desks[1].Room, p.Desks[1].Services = "77", []plan.ServiceID{"id-card"}
	})
	return s, booking.Booking{Service: "id-card", Also: booking.AlsoOf("passport"), At: queue.At(ten), Minutes: 25, Phase: booking.Booked, Code: "483905"}
}

func wantTimes(t *testing.T, d diaryprint.Document, want map[string]int) {
	t.Helper()
	text := strings.ReplaceAll(fmt.Sprint(d), "\u00a0", " ")
	for words, times := range want {
		if got := strings.Count(text, words); got != times {
			t.Errorf("%q is there %d times, want %d: %s", words, got, times, text)
		}
	}
}

func TestSlip(t *testing.T) {
	s, b := example()
	for lang, date := range map[string]string{"": "24 listopada", "en": "24 November", "uk": "24 листопада"} {
		b.Lang = lang
		wantTimes(t, diaryprint.Slip(&s.Queue, b, time.UTC), map[string]int{
			date: 1, "10:00": 1, "Dowód osobisty": 1, "Paszport": 1, " 12": 1, "77": 0, "zdjęcie": 1, "dowód wpłaty": 1, "483 905": 1, booking.ScanText(b.Code): 1,
		})
	}
	b.Also, b.Desk, b.Lang, s.Queue.Plan.Kiosks = booking.Also{}, "d2", "en", nil
	wantTimes(t, diaryprint.Slip(&s.Queue, b, time.UTC), map[string]int{"77": 1, " 12": 0, "kiosk": 0, "to the staff": 1})
}

func TestDayListHasWhatStandsAndNoCodes(t *testing.T) {
	s, b := example()
	arrived, cancelled, withdrawn := b, b, b
	arrived.Phase, arrived.At, arrived.Also, arrived.People = booking.Arrived, b.At.Add(-time.Hour), booking.Also{}, 2
	cancelled.Phase, withdrawn.Withdrawn = booking.Cancelled, true
	entries := []diaryprint.DayListRow{{Booking: b, Desk: "d1", Surname: "=1+1\n{{.Date}} %s"}, {Booking: arrived}, {Booking: cancelled}, {Booking: withdrawn}}
	list := diaryprint.DayList(&s.Queue, calendar.DateOf(ten, time.UTC), "", entries, "en", ten)
	want := [][]string{{"9:00", "25", "Dowód osobisty (2 people)", "", ""}, {"10:00", "25", "Dowód osobisty\n+\u00a0Paszport", "1", "=1+1 {{.Date}} %s"}}
	if !reflect.DeepEqual(list.Rows, want) {
		t.Errorf("got %q, want %q", list.Rows, want)
	}
	wantTimes(t, list, map[string]int{"483": 0, "no appointments": 0})
	wantTimes(t, diaryprint.DayList(&s.Queue, calendar.DateOf(ten, time.UTC), "", entries[2:], "en", ten), map[string]int{"no appointments": 1})
}

func TestOnlyAWorkingKioskOfTheBuildingPrints(t *testing.T) {
	for condition, want := range map[printerstate.Condition]string{
		printerstate.OK: "kiosk", printerstate.PaperLow: "kiosk", printerstate.Unknown: "kiosk", printerstate.PaperOut: "", printerstate.NoPrinter: "",
	} {
		s, _ := example()
		s.Queue.Printers = []queue.PrinterState{{Place: "kiosk", Condition: string(condition)}}
		if got := diaryprint.Kiosk(s, "house"); got != want || diaryprint.Kiosk(s, "annex") != "" {
			t.Errorf("%s: got %q, want %q, and none in the annex", condition, got, want)
		}
	}
}

func TestDayListMarksWhatAwaitsConfirmation(t *testing.T) {
	s, b := example()
	b.Phase = booking.Unconfirmed
	list := diaryprint.DayList(&s.Queue, calendar.DateOf(ten, time.UTC), "", []diaryprint.DayListRow{{Booking: b}}, "en", ten)
	wantTimes(t, list, map[string]int{"Paszport": 1, "(not confirmed)": 1, "no appointments": 0})
}

func TestSlipNamesNoRoomThatIsLeftDuringTheVisit(t *testing.T) {
	date := calendar.DateOf(ten, time.UTC)
	for from, want := range map[calendar.TimeOfDay]int{10*60 + 10: 0, 10*60 + 25: 1} {
		s, b := example()
		b.Also = booking.Also{}
		s.Queue.Plan.Calendar = []plan.CalendarEntry{{
			ID: "away", What: plan.Away, Who: plan.Subjects{Desks: []plan.DeskID{"d2"}},
			When: calendar.Between(date, date), During: calendar.Span{From: from, To: 12 * 60},
		}}
		wantTimes(t, diaryprint.Slip(&s.Queue, b, time.UTC), map[string]int{" 12": 1, "77": want})
	}
}
