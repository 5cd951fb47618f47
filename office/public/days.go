package public

import (
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The web program works out opening hours itself, from the planned days (Office.Days) and from what
// staff have changed today (Live.Today). The state records today's changes as moments, and may lack
// the time zone that turns them into times of day. So they are sent as minutes since an origin, and
// the web program converts them.

// Days returns when and where services are served: the planned days from o, with what staff have
// changed today from l.
func Days(o *Office, l *Live, zone *time.Location) plan.Days {
	days := o.Days
	days.Today = l.Today.In(zone)
	return days
}

// ClosedOn returns the advice for a service that is closed on a date: when it returns, and where to ask.
func ClosedOn(days plan.Days, id plan.ServiceID, date calendar.Date) Advice {
	a := adviceOn(days.Plan, id, date, Absence)
	a.Returns = days.NextOpen(id, date) // adviceOn goes by the plan alone, without what staff have changed today
	return a
}

// Today is a plan.Today that can be read without a time zone. The state has a zone only if the office takes appointments.
type Today struct {
	Origin  queue.Moment `json:"origin"`
	Counted plan.Today   `json:"counted"` // its times are minutes since Origin
}

// readToday reads the business day without the office's zone. It makes up a zone whose midnight is
// the origin, so that each time of day in it is the minutes since then.
//
// For example, if the office closes at 16:00, the origin is 16:00 of the day before. An opening at
// 8:00 is then sent as 960 minutes, which [Today.In] turns back into 8:00.
func readToday(q *queue.State, at queue.Moment) Today {
	date := q.Planned().Date
	if date.IsZero() {
		return Today{}
	}

	// Times of day cover only 24 hours, so the origin is put 24 hours before closing. That leaves
	// the most room for times before the opening. If the business day is longer than 24 hours, the
	// origin is its opening.
	origin := min(q.Day.Opens, q.Day.Closes.Add(-24*time.Hour)).Time().Truncate(time.Minute)
	offset := time.Date(date.Year, date.Month, date.Day, 0, 0, 0, 0, time.UTC).Sub(origin) // makes the origin 0:00 on date
	madeUp := time.FixedZone("", int(offset.Seconds()))
	return Today{Origin: queue.At(origin), Counted: q.Days(at, madeUp).PublicToday()}
}

// In returns the day with its times of day converted to the office's zone.
func (t Today) In(zone *time.Location) plan.Today {
	// clock turns minutes since Origin into local time. A time on an earlier date becomes 0:00, and on a later one 24:00.
	clock := func(minutes calendar.TimeOfDay) calendar.TimeOfDay {
		at := t.Origin.Time().Add(time.Duration(minutes) * time.Minute).In(zone)
		switch date := calendar.DateOf(at, zone); {
		case date.Before(t.Counted.Date):
			return 0
		case date != t.Counted.Date:
			return calendar.AllDay().To
		}
		return calendar.TimeOfDay(60*at.Hour() + at.Minute())
	}
	local := func(b calendar.Break) calendar.Break {
		if b == (calendar.Break{}) {
			return b
		}
		return calendar.Break{From: clock(b.From), To: clock(b.To)}
	}

	today := t.Counted
	today.Services = nil
	for _, service := range t.Counted.Services {
		if counted := service.Hours; counted.Valid() {
			// Intersecting with the whole day turns hours that have become empty into the zero
			// Span.
			service.Hours = calendar.Span{From: clock(counted.From), To: clock(counted.To)}.Within(calendar.AllDay())
			for _, b := range counted.Breaks() {
				service.Hours = service.Hours.Without(local(b))
			}
		}
		service.Stop = local(service.Stop)
		today.Services = append(today.Services, service)
	}
	return today
}

// firstPublicDate returns the first date whose hours are published, which is normally the business
// day. If there has been none yet, or its date is still to come in every time zone, it returns
// yesterday by UTC: the earliest date that today can have anywhere.
func firstPublicDate(q *queue.State) calendar.Date {
	first := q.Planned().Date
	if utc := calendar.DateOf(q.Now.Time(), time.UTC); first.IsZero() || utc.AddDays(1).Before(first) {
		first = utc.AddDays(-1)
	}
	return first
}
