package stats

import (
	"time"

	"okienko/office/calendar"
)

// Weekday holds the visits of all Mondays of a period, or of all Tuesdays, and so on.
type Weekday struct {
	Day    time.Weekday `json:"day"`
	Days   int          `json:"days"`   // business days included
	Visits [24]int      `json:"visits"` // by the hour in which they began

	// Calls counts those of the visits that have a wait, and Waited sums their waits in seconds.
	Calls  [24]int `json:"calls,omitzero"`
	Waited [24]int `json:"waited,omitzero"`
}

// week accumulates visits by weekday, from Monday.
type week [7]Weekday

// countDay counts a business day and returns its weekday.
func (w *week) countDay(date string) *Weekday {
	d, _ := calendar.ParseDate(date)
	day := &w[(d.Weekday()+6)%7] // time.Weekday counts from Sunday
	day.Day = d.Weekday()
	day.Days++
	return day
}

func (d *Weekday) add(v *Visit) {
	if v.Began < 0 { // it came on an earlier day
		return
	}

	hour := min(v.Began/3600, 23)
	d.Visits[hour]++
	if v.Called && !v.Flag { // as in [Tally.Visit]
		d.Calls[hour]++
		d.Waited[hour] += v.Wait
	}
}

// report returns the weekdays that have at least one business day.
func (w *week) report() (all []Weekday) {
	for _, d := range w {
		if d.Days > 0 {
			all = append(all, d)
		}
	}
	return all
}
