package booking

import (
	"time"

	"okienko/office/calendar"
	"okienko/office/queue"
)

// Zone is the office's time zone for a few years. Computers differ in their time zone databases,
// but must all compute the same state from the log. So the leader logs the offsets, and the rules
// use no other source.
type Zone struct {
	Name    string       `json:"name"`
	Offsets []Offset     `json:"offsets"` // oldest first
	Until   queue.Moment `json:"until"`   // end of the last offset
}

// Offset is the difference between local time and UTC from a moment on.
type Offset struct {
	Since   queue.Moment `json:"since"`
	Seconds int          `json:"seconds"`
}

const (
	day  = 24 * time.Hour
	year = 366 * day
)

// noon is 12:00, in minutes since midnight.
const noon calendar.TimeOfDay = 12 * 60

// ZoneOf returns the offsets of loc from a year before now to two years after.
func ZoneOf(loc *time.Location, now queue.Moment) Zone {
	z := Zone{Name: loc.String(), Until: now.Add(2 * year)}
	for t := now.Add(-year).Time().In(loc); !t.IsZero() && queue.At(t) < z.Until; t = endOfOffset(t) {
		_, seconds := t.Zone()
		z.Offsets = append(z.Offsets, Offset{Since: queue.At(t), Seconds: seconds})
	}
	return z
}

// endOfOffset returns when t's offset may next change, or zero for never.
//
// It works around a fault in Go. Where a zone continues by a rule, as in the data built into
// programs for Windows, ZoneBounds ends a leap year a day early, and returns that same end for
// times on the last day.
func endOfOffset(t time.Time) time.Time {
	if _, end := t.ZoneBounds(); end.IsZero() || end.After(t) {
		return end
	}
	return t.Add(day) // steps over that last day, on which ZoneOf would loop for ever
}

// Covers reports whether z is the named zone and knows the coming year.
func (z Zone) Covers(name string, now queue.Moment) bool {
	return z.Name == name && len(z.Offsets) > 0 && z.Offsets[0].Since <= now && now.Add(year) <= z.Until
}

// offsetAt returns the difference between local time and UTC at m, in seconds.
func (z Zone) offsetAt(m queue.Moment) (seconds int) {
	for i, o := range z.Offsets {
		if i == 0 || o.Since <= m { // the first offset also covers all time before it
			seconds = o.Seconds
		}
	}
	return seconds
}

// wallClock returns what a local clock shows at m, as a time in UTC.
func (z Zone) wallClock(m queue.Moment) time.Time {
	return m.Time().Add(time.Duration(z.offsetAt(m)) * time.Second)
}

// Date returns the local date of m.
func (z Zone) Date(m queue.Moment) calendar.Date { return calendar.DateOf(z.wallClock(m), time.UTC) }

// TimeOfDay returns the local time of m.
func (z Zone) TimeOfDay(m queue.Moment) calendar.TimeOfDay {
	hour, minute, _ := z.wallClock(m).Clock()
	return calendar.TimeOfDay(60*hour + minute)
}

// Hours returns the local times at which a booking begins and ends.
func (z Zone) Hours(b Booking) calendar.Span {
	from := z.TimeOfDay(b.At)
	return calendar.Span{From: from, To: from + calendar.TimeOfDay(b.Minutes)}
}

// Moment returns when a local clock first shows a date and time. It returns false for a time that
// is skipped when the clocks go forward.
func (z Zone) Moment(d calendar.Date, t calendar.TimeOfDay) (queue.Moment, bool) {
	wall := queue.At(time.Date(d.Year, d.Month, d.Day, 0, int(t), 0, 0, time.UTC))
	// Each offset is tried. Two of them fit in the hour that repeats when the clocks go back.
	var first queue.Moment
	for _, o := range z.Offsets {
		m := wall.Add(-time.Duration(o.Seconds) * time.Second)
		if (first == 0 || m < first) && z.offsetAt(m) == o.Seconds {
			first = m
		}
	}
	return first, first != 0
}

// SetZone replaces the zone. The leader sends it.
type SetZone struct {
	Zone Zone `json:"zone"`
}

// Kind names the command in the log.
func (SetZone) Kind() string { return "set_zone" }

// maxOffsets limits the size of a Zone. The three years of ZoneOf normally have fewer than a dozen.
const maxOffsets = 32

func (c SetZone) apply(s *State, q *queue.State, _ queue.Moment) ([]queue.Event, *queue.Refusal) {
	if n := len(c.Zone.Offsets); n == 0 || n > maxOffsets || c.Zone.Name != q.Plan.Zone {
		return nil, wrongField("zone")
	}
	s.Zone = c.Zone
	return nil, nil
}
