package dates

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// Typing stays fast in a full calendar, since only so many entries are compared and named. The grid shows the rest.
const (
	maxCompared = 20
	maxMeetings = 3
)

// noteMeetings names the entries that defeat e, and those that e defeats. Entries that merely share a day go unnamed.
func (m *Model) noteMeetings(o *outlook, e *plan.CalendarEntry) {
	if e.What == plan.OnlySentence {
		return
	}
	var lines []string
	var compared int
	weight := page.Info
	for i := 0; i < len(m.entries) && compared < maxCompared && len(lines) < maxMeetings; i++ {
		other := &m.entries[i].CalendarEntry
		isAsked := slices.ContainsFunc(m.draft.questions, func(q question) bool { return q.id == dutyID+string(other.ID) })
		isItself := other.ID == e.ID || other.ID == m.form.old.ID
		if isItself || other.What == plan.OnlySentence || isAsked {
			continue
		}
		days := m.sharedDates(e.When, other.When)
		if days == nil {
			continue
		}
		mayLose, mayWin := m.mayLoseTo(e, other), m.mayReplace(e, other)
		if !mayLose && !mayWin {
			continue
		}
		subjects := sharedSubjects(o.next, e, other)
		if subjects == nil {
			continue
		}
		compared++
		v := verdictOf(o.next, e.ID, other.ID, subjects, days)
		switch {
		case mayLose && v.thisLoses:
			lines = append(lines, m.say(phrase.T("dates.other_holds", "Entry", m.entries[i].text)))
			weight = page.Warning
		case mayWin && v.otherLoses && !v.otherMatters:
			lines = append(lines, m.say(phrase.T("dates.this_holds", "Entry", m.entries[i].text)))
		}
	}
	if lines != nil {
		o.note("meets", weight, phrase.Words(strings.Join(lines, "\n")))
	}
}

// mayLoseTo reports whether it would be a defeat if the other entry held in place of e. It is none where the other is an
// ordinary exception: a department's own hours within the office's, or a day off within a new week.
func (m *Model) mayLoseTo(e, other *plan.CalendarEntry) bool {
	theirs := split(other.Who)
	takesASubject := slices.ContainsFunc(split(e.Who), func(s subject) bool { return s.isWithin(m.plan, theirs...) })
	switch {
	case !takesASubject:
		return false
	case m.hasAllDaysOf(other.When, e.When):
		return true
	case e.What == plan.Closed, other.When.HasEnd() && !e.When.HasEnd():
		return false
	case other.What == plan.Closed: // hours for Wednesdays are defeated by "closed on Wednesdays"; hours for July are not
		namesWeekdays := len(e.When.Weekdays) > 0 || e.Week != calendar.Week{}
		closesEveryWeek := len(other.When.Weekdays) > 0 || !other.When.HasEnd()
		return namesWeekdays && closesEveryWeek
	}
	return true
}

// mayReplace reports whether e has all the subjects and days of the other entry, and so could leave nothing of it.
func (m *Model) mayReplace(e, other *plan.CalendarEntry) bool {
	areClosures := e.What == plan.Closed && !e.HasHours() && other.What == plan.Closed && other.Except.IsZero()
	if areClosures || isOfPlace(e) != isOfPlace(other) {
		return false
	}
	mine := split(e.Who)
	keepsASubject := slices.ContainsFunc(split(other.Who), func(s subject) bool { return !s.isWithin(m.plan, mine...) })
	if keepsASubject {
		return false
	}
	rest := other.When
	if !e.When.HasEnd() && !rest.HasEnd() { // one new week follows another, which keeps only the days until then
		rest.Days = e.When.Days
	}
	return m.hasAllDaysOf(e.When, rest)
}

// hasAllDaysOf reports whether a period lasts as long as another, and has its first coming days.
func (m *Model) hasAllDaysOf(p, other calendar.Period) bool {
	endsSooner := p.HasEnd() && (!other.HasEnd() || p.EndsBefore(other.Bounds().To))
	if endsSooner {
		return false
	}
	return !slices.ContainsFunc(m.firstDates(other), func(d calendar.Date) bool { return !p.Has(d) })
}

// isOfPlace tells entries about rooms and absences from those about hours. That a new room and new hours both hold needs no
// saying.
func isOfPlace(e *plan.CalendarEntry) bool { return e.What == plan.Away || e.What == plan.OtherRoom }

// sharedSubjects returns some of the buildings, units and services that both entries speak of.
func sharedSubjects(p *plan.Plan, a, b *plan.CalendarEntry) []subject {
	const maxSubjects = 12
	all := slices.Concat(named(p, a), named(p, b), named(p, &plan.CalendarEntry{Who: a.Except}), named(p, &plan.CalendarEntry{Who: b.Except}))
	changesAccess := a.Access != "" || b.Access != ""
	changesRoom := a.What == plan.OtherRoom || b.What == plan.OtherRoom
	if changesAccess || changesRoom {
		all = append(all, subjectsOf(serviceKind, p.ServicesOf(*a))...)
	}
	// Of these candidates, keep those that lie within both entries.
	for _, e := range []*plan.CalendarEntry{a, b} {
		who := append(split(e.Who), named(p, e)...)
		all = only(all, func(s subject) bool { return s.isWithin(p, who...) })
	}
	return all[:min(len(all), maxSubjects)]
}

// verdict says how two entries fare where they meet. Each field is true if it is so on any day, for any subject.
type verdict struct {
	thisLoses, otherLoses bool
	otherMatters          bool // the day would be different without the other
}

// verdictOf compares the days that two entries give together and each alone.
// If this entry alone gives 8–12, the other alone closes the day, and together they close it, this one loses.
func verdictOf(p *plan.Plan, this, other plan.EntryID, subjects []subject, days []calendar.Date) (v verdict) {
	withoutOther := p.WithoutEntry(other)
	for _, d := range days {
		together, alone := p.On(d), withoutOther.On(d)
		otherAlone, bare := together.Without(this), alone.Without(this)
		for _, s := range subjects {
			both := findingOf(together, s)
			mine := findingOf(alone, s)
			theirs := findingOf(otherAlone, s)
			neither := findingOf(bare, s)
			if both != mine {
				v.otherMatters = true
			}
			switch {
			case mine == theirs: // they agree
			case both == theirs && mine != neither:
				v.thisLoses = true
			case both == mine && theirs != neither:
				v.otherLoses = true
			}
		}
	}
	return v
}
