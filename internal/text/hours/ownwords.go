package hours

import (
	"cmp"
	"slices"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// RestOfDay returns the hours from a local time until midnight.
func RestOfDay(now time.Time) calendar.Span {
	return calendar.Span{From: calendar.TimeOf(now), To: wholeDay.To}
}

// Sentences returns those of some entries that touch some hours, each once and fit to stand alone. open is the day's
// hours of the service or building of which they are said.
func Sentences(entries []*plan.CalendarEntry, open, within calendar.Span) (all []plan.Names) {
	for _, e := range entries {
		if s := withFact(e, open); touches(e, within) && !slices.Contains(all, s) {
			all = append(all, s)
		}
	}
	return all
}

// ServiceSentences is Sentences for a service's day.
func ServiceSentences(day plan.Day, id plan.ServiceID, within calendar.Span) []plan.Names {
	entries := day.ServiceSentences(id)
	if len(entries) == 0 {
		return nil
	}
	return Sentences(entries, day.Service(id).Hours, within)
}

// BreakReason returns the sentence of an entry that interrupts all of the audience's services at a local time.
func (a Audience) BreakReason(now time.Time) plan.Names {
	day, minute := a.Days.On(calendar.DateOf(now, now.Location())), calendar.TimeOf(now)
	return firstSentence(day.Entries(), func(e *plan.CalendarEntry) bool {
		if e.What != plan.Closed || e.Sentence.Main() == "" || !e.During.Within(calendar.Span{From: minute, To: minute + 1}).Valid() {
			return false
		}
		closed := a.Days.Plan.ServicesOf(*e)
		return !slices.ContainsFunc(a.services(), func(id plan.ServiceID) bool {
			return !slices.Contains(closed, id) && day.Service(id).Hours.Valid()
		})
	})
}

func touches(e *plan.CalendarEntry, hours calendar.Span) bool {
	return cmp.Or(e.During, wholeDay).Within(hours).Valid()
}

// withFact begins a sentence with the hours that it explains: "Break 10:00–11:00: Meeting". It adds no language, so
// that one voice can say all of it.
func withFact(e *plan.CalendarEntry, open calendar.Span) plan.Names {
	s := e.Sentence
	for _, lang := range [...]string{"pl", "en", "uk"} {
		w := writer{lang: lang}
		if s.Only(lang) == "" {
			continue
		}
		if fact := w.factOf(e, open); fact != "" {
			*s.At(lang) = capitalised(w.say(phrase.T("differs.line", "Days", fact, "What", s.Only(lang))))
		}
	}
	return s
}

func (w writer) factOf(e *plan.CalendarEntry, open calendar.Span) string {
	during, closes := calendartext.Hours(e.During), e.What == plan.Closed && !touches(e, open)
	switch {
	case e.What == plan.OtherHours && open.Valid():
		return w.hours(open)
	case !e.During.Valid():
		return ""
	case closes && open.From < e.During.From && e.During.To < open.To:
		return w.say(phrase.T("differs.break")) + " " + during
	case closes:
		return w.say(phrase.T("differs.closed")) + " " + during
	case e.Access == plan.AppointmentsOnly:
		return w.say(phrase.T("differs.by_appointment")) + " " + during
	}
	return join(", ", w.room(e.Room), during)
}

// stillTrue returns the first sentence whose entry holds in hours that something else has changed too.
func stillTrue(entries []*plan.CalendarEntry, open, within calendar.Span) plan.Names {
	for _, e := range entries {
		switch {
		case e.IsLasting() || !touches(e, within):
		case e.What == plan.Closed && !touches(e, open) && open.Valid() == e.During.Valid():
			return withFact(e, open)
		case e.What == plan.OtherHours && open.Valid() && keepsEnds(e, open):
			return e.Sentence
		}
	}
	return plan.Names{}
}

// keepsEnds reports whether hours begin and end as an entry says.
func keepsEnds(e *plan.CalendarEntry, open calendar.Span) bool {
	from, to := cmp.Or(e.Opens, e.Hours.From), cmp.Or(e.Closes, e.Hours.To)
	return from+to > 0 && cmp.Or(from, open.From) == open.From && cmp.Or(to, open.To) == open.To
}
