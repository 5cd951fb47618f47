package public

import (
	"time"

	"okienko/office/calendar"
	"okienko/office/queue"
	"okienko/office/stats"
)

// Hour is the usual wait of those who come in one hour of the week.
type Hour struct {
	Weekday time.Weekday `json:"weekday"`
	Hour    int          `json:"hour"`
	Minutes int          `json:"minutes"` // the mean
}

// UsualDays is how many of the latest business days show the usual waits: about eight weeks.
const UsualDays = 40

// An hour is published only with this many days and visits behind it, so that no unusual day or single visit decides
// it.
const (
	minDays   = 2
	minVisits = 4
)

// Week collects the waits of past days, by weekday and hour. The zero value is empty.
type Week [7][24]struct{ days, visits, seconds int }

// Add counts the ordinary tickets of a day that were called.
func (w *Week) Add(s *stats.Summary) {
	date, err := calendar.ParseDate(s.Date)
	if err != nil {
		return
	}

	var seen [24]bool
	for _, v := range s.Visits {
		hour, isCounted := hourOfOrdinaryTicket(s, v)
		if !isCounted || !v.Called || v.Flag { // Flag marks an offline call, whose time is unknown
			continue
		}

		cell := &w[date.Weekday()][hour]
		cell.visits++
		cell.seconds += v.Wait
		if !seen[hour] {
			seen[hour] = true
			cell.days++
		}
	}
}

// Hours returns the hours for which there is enough data, from Monday morning on.
func (w *Week) Hours() []Hour {
	var all []Hour
	for i := range w {
		day := time.Weekday((i + 1) % 7)
		for hour, cell := range w[day] {
			if cell.days >= minDays && cell.visits >= minVisits {
				meanSeconds := cell.seconds / cell.visits
				all = append(all, Hour{Weekday: day, Hour: hour, Minutes: (meanSeconds + 30) / 60})
			}
		}
	}
	return all
}

// hourOfOrdinaryTicket returns the hour of the day in which v's wait began. It returns false unless
// v is the first visit of an ordinary ticket, and began on the summary's own date.
func hourOfOrdinaryTicket(s *stats.Summary, v stats.Visit) (hour int, ok bool) {
	const secondsPerHour = 3600
	hour = v.Began / secondsPerHour

	isOnDate := v.Began >= 0 && hour < 24
	return hour, v.First && isOnDate && s.Words[v.Class] == string(queue.Ordinary)
}
