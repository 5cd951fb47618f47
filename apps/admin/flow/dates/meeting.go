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

// noteMeetings says which entry holds wherever e meets another, that is, where both have the same day and subject.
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
		subjects := sharedSubjects(o.next, e, other)
		if subjects == nil {
			continue
		}
		compared++
		key := verdict(o.next, e.ID, other.ID, subjects, days)
		if needsSaying(key, e, other) {
			lines = append(lines, m.say(phrase.T(key, "Entry", m.entries[i].text)))
			if key == otherHolds {
				weight = page.Warning
			}
		}
	}
	if lines != nil {
		o.note("meets", weight, phrase.Words(strings.Join(lines, "\n")))
	}
}

// needsSaying is false for a verdict on entries that do not contradict each other, such as two closures.
func needsSaying(verdict string, e, other *plan.CalendarEntry) bool {
	isPlainClosure := e.What == plan.Closed && !e.HasHours()
	otherClosesAll := other.What == plan.Closed && other.Except.IsZero()
	if verdict == thisHolds && isPlainClosure && otherClosesAll {
		return false
	}
	areOfOneKind := isOfPlace(e) == isOfPlace(other)
	return verdict == otherHolds || verdict != "" && areOfOneKind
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

const (
	thisHolds  = "dates.this_holds"
	otherHolds = "dates.other_holds"
	bothHold   = "dates.both_hold"
)

// verdict compares the days that two entries give together and each alone. It is empty if they do not meet.
// If this entry alone gives 8–12, the other alone closes the day, and together they close it, the other holds.
func verdict(p *plan.Plan, this, other plan.EntryID, subjects []subject, days []calendar.Date) (key string) {
	withoutOther := p.WithoutEntry(other)
	for _, d := range days {
		together, alone := p.On(d), withoutOther.On(d)
		otherAlone, bare := together.Without(this), alone.Without(this)
		for _, s := range subjects {
			both := findingOf(together, s)
			mine := findingOf(alone, s)
			theirs := findingOf(otherAlone, s)
			neither := findingOf(bare, s)
			found := bothHold
			mineDoesNothing := mine == neither && both == theirs
			theirsDoesNothing := theirs == neither && both == mine
			agree := mine == theirs && both == mine
			switch {
			case mineDoesNothing, theirsDoesNothing, agree:
				continue
			case both == theirs:
				found = otherHolds
			case both == mine:
				found = thisHolds
			}
			if key != "" && key != found { // each entry decides some day or subject
				return bothHold
			}
			key = found
		}
	}
	return key
}
