package setup

import (
	"testing"

	"okienko/office/calendar"
	"okienko/test/kit/dayphrases"
)

func TestAHolidayTakesEveryPhraseForADay(t *testing.T) {
	for _, p := range dayphrases.On(dayphrases.Monday) {
		before := town()
		before.Hours.Holidays = calendar.HolidayList{Own: true, Days: []calendar.Closure{{Date: dayphrases.Monday.AddDays(30)}}}
		w := newManager(t, before)
		w.open(holidaysPart)
		w.press(holidayDays)
		w.write(holidayDays+"[0].date", p.Text)
		if got := w.m.draft.Hours.Holidays.Days[0].Date; got != p.Ahead {
			t.Errorf("%q: got %v, want %v", p.Text, got, p.Ahead)
		}
	}
}

func TestASeasonTakesEveryPhraseForADay(t *testing.T) {
	for _, p := range dayphrases.On(dayphrases.Monday) {
		w := withColleague(t)
		w.write(w.addSeasonal("Bon"), p.Text)
		if got := draftSeasons(&w.m.draft)[0].When.Bounds().From; got != p.Ahead {
			t.Errorf("%q: got %v, want %v", p.Text, got, p.Ahead)
		}
	}
}
