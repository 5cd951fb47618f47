package inconsistency

import (
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// An office may list its own public holidays, instead of using Poland's built-in ones. Such a list has
// fixed dates, so it runs out and must be extended.

// holidayWarningDays is how many days before the end of an office's own list the warning appears.
const holidayWarningDays = 90

// HolidayWarning returns a warning that the office may soon be open, and take appointments, on
// public holidays. It returns empty text if the holidays are in order.
func HolidayWarning(p *plan.Plan, today calendar.Date) phrase.Text {
	// The warning comes 90 days before the list ends, or earlier if residents can book far ahead.
	// An offer's Horizon is how many days ahead they can book.
	ahead := holidayWarningDays
	for _, o := range p.Appointments {
		ahead = max(ahead, o.Horizon+holidayWarningDays/3) // a month before residents can book beyond the list
	}

	// Own is false while the office uses Poland's built-in holidays.
	switch holidays := p.Hours.Holidays; {
	case !holidays.Own && p.Abroad():
		return phrase.T("holidays.still_polish")
	case len(holidays.Days) == 0 && p.Zone == plan.UsualZone("uk"):
		// In Ukraine no holiday is a day off under martial law, so an empty list needs no warning.
	case holidays.RunsOut(today):
		return phrase.T("holidays.none_left")
	case holidays.RunsOut(today.AddDays(ahead)):
		return phrase.T("holidays.run_out", "Date", calendartext.FormatDate(holidays.Last()))
	}
	return phrase.Text{}
}
