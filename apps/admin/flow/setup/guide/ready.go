package guide

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// readyOnWeekday holds the catalogue keys of "the office opens on Monday" and so on, by
// time.Weekday.
var readyOnWeekday = [...]string{
	"setup.line_ready_sunday", "setup.line_ready_monday", "setup.line_ready_tuesday", "setup.line_ready_wednesday",
	"setup.line_ready_thursday", "setup.line_ready_friday", "setup.line_ready_saturday",
}

// ReadyNotice returns the message that the office is ready with its first plan p. If it is closed now,
// the message gives its next opening time. now is in the time zone that the office had without a plan.
func ReadyNotice(p plan.Plan, now time.Time) phrase.Text {
	zone := now.Location()

	// A plan has a Language only if that is not Polish, and only then does the guide ask for a time zone.
	if own, err := time.LoadLocation(p.Zone); err == nil && p.Language != "" {
		zone = own
	}

	opens, ok := p.Hours.NextOpening(now, zone)
	if !ok || p.Hours.OpenAt(now, zone) {
		return phrase.T("setup.line_open")
	}

	opens = opens.In(zone)
	today := calendar.DateOf(now, zone)
	day := calendar.DateOf(opens, zone)
	key := "setup.line_ready_date"
	switch {
	case day == today:
		key = "setup.line_ready_today"
	case day.Before(today.AddDays(7)):
		key = readyOnWeekday[opens.Weekday()]
	}
	return phrase.T(key, "Date", opens.Format("2.01.2006"), "Time", phrase.Clock(opens))
}
