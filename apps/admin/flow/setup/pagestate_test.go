package setup

import (
	"slices"
	"testing"

	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/office/calendar"
)

// These tests check that a page forgets what it remembers about its form when another item is selected.

func TestAllOffersAreTickedAgainWhenTheRulesAreReopened(t *testing.T) {
	w := atBookingRules(t, threeOffers())
	rows := w.table().Rows
	w.pick(horizonOffersID, "far")

	w.row(rows[0].ID)
	w.row(rows[len(rows)-1].ID)
	w.write(horizonID, "60")
	w.wantHorizons(*w.draft(), 60, 60, 60)
}

func TestTheDaysOfOneHolidayStayWhenAnotherIsEdited(t *testing.T) {
	p := town()
	p.Hours.Holidays = calendar.HolidayList{Own: true, Days: []calendar.Closure{{Date: calendar.Date{Year: 2026, Month: 12, Day: 1}}}}
	w := newManager(t, p)
	w.open(forms.HolidaysPart)
	w.press(forms.HolidayDays, controls.AddID+forms.HolidayDays)
	w.write(forms.HolidayDays+"[1].date", "24-27.12.2026")
	w.write(forms.HolidayDays+"[1].date", "24-26.12.2026")

	w.row(w.table().Rows[0].ID)
	w.write(forms.HolidayDays+"[0].date", "2.12.2026")

	var got []int
	for _, day := range w.draft().Hours.Holidays.Days {
		got = append(got, day.Date.Day)
	}
	if want := []int{2, 24, 25, 26}; !slices.Equal(got, want) {
		t.Errorf("got the days %v of December, want %v", got, want)
	}
}
