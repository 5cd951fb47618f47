package audit

import (
	"strconv"
	"strings"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/queue"
)

func itoa(n int) string { return strconv.Itoa(n) }

// dateLayout is the date layout in all supported languages.
const dateLayout = "2.01.2006"

func startOf(d calendar.Date, zone *time.Location) time.Time {
	return time.Date(d.Year, d.Month, d.Day, 0, 0, 0, 0, zone)
}

// span returns the first and last day that the results cover.
func (m Model) span() (from, to calendar.Date) {
	day := func(at queue.Moment) calendar.Date { return calendar.DateOf(at.Time(), m.zone) }
	return day(m.filter.From), day(searchQuery(m.filter, m.pages).To - 1)
}

// moment formats a time, omitting the date if the search covers a single day.
func (m Model) moment(at queue.Moment) string {
	if from, to := m.span(); from == to {
		return phrase.Clock(at.Time().In(m.zone))
	}
	return m.longMoment(at)
}

func (m Model) longMoment(at queue.Moment) string {
	t := at.Time().In(m.zone)
	return t.Format(dateLayout) + ", " + phrase.Clock(t)
}

// gapTimes formats when a gap in the data began and ended, with the dates unless it lies within one
// day.
func gapTimes(gap queue.Interval, zone *time.Location) (from, to string) {
	first := gap.From.Time().In(zone)
	last := gap.To.Time().In(zone)
	if first.Format(dateLayout) == last.Format(dateLayout) {
		return phrase.Clock(first), phrase.Clock(last)
	}
	return first.Format(dateLayout) + ", " + phrase.Clock(first), last.Format(dateLayout) + ", " + phrase.Clock(last)
}

// localTimes formats a date or timestamp of the log, or a range such as "FROM/TO", in the office's
// zone. It returns any other word unchanged.
func (m Model) localTimes(word string) string {
	parts := strings.Split(word, "/")
	for i, p := range parts {
		if date, err := calendar.ParseDate(p); err == nil {
			parts[i] = calendartext.FormatDate(date)
			continue
		}
		t, err := time.Parse(time.RFC3339, p)
		if err != nil {
			return word
		}
		parts[i] = phrase.Clock(t.In(m.zone))
		if hour, minute, _ := t.In(m.zone).Clock(); i > 0 && hour == 0 && minute == 0 {
			parts[i] = "24:00" // the end of a day
		}
	}
	return strings.Join(parts, "–")
}
