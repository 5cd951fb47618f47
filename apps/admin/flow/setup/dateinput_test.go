package setup

import (
	"slices"
	"testing"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/office/calendar"
	"okienko/test/kit/dayphrases"
)

func TestAHolidayTakesEveryPhraseForADay(t *testing.T) {
	for _, p := range dayphrases.On(dayphrases.Monday) {
		before := town()
		before.Hours.Holidays = calendar.HolidayList{Own: true, Days: []calendar.Closure{{Date: dayphrases.Monday.AddDays(30)}}}
		w := newManager(t, before)
		w.open(forms.HolidaysPart)
		w.press(forms.HolidayDays)
		w.write(forms.HolidayDays+"[0].date", p.Text)
		if got := w.draft().Hours.Holidays.Days[0].Date; got != p.Ahead {
			t.Errorf("%q: got %v, want %v", p.Text, got, p.Ahead)
		}
	}
}

func TestASeasonTakesEveryPhraseForADay(t *testing.T) {
	for _, p := range dayphrases.On(dayphrases.Monday) {
		w := withColleague(t)
		w.write(w.addSeasonal("Bon"), p.Text)
		if got := w.draft().Calendar[slices.IndexFunc(w.draft().Calendar, forms.IsDraftSeason)].When.Bounds().From; got != p.Ahead {
			t.Errorf("%q: got %v, want %v", p.Text, got, p.Ahead)
		}
	}
}
