package calendareditor

import (
	"iter"
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// Two calendar entries can apply to the same [subject] (a building, a service and so on) on the
// same day, such as special hours and a closure. While a manager edits an entry, the form says if
// an existing entry would override it, or if it would leave an existing entry without any effect.
//
// The cheap tests of conflicts_suspects.go come first. For a pair that passes them, a
// few shared days are computed with and without each entry, and the results are compared.

// The search runs after every keystroke, so it is limited. The calendar grid shows the rest.
const (
	maxEntriesCompared = 20 // existing entries for which days are computed
	maxEntriesNamed    = 3  // existing entries named in the note
)

// conflictNotes names the entries which override the edited entry, and the entries which it overrides
// completely. Entries that merely share a day with it are not named. next is the plan with all of them.
func (m *Model) conflictNotes(next *plan.Plan, edited *plan.CalendarEntry) []page.Block {
	if neverConflicts(edited) {
		return nil
	}

	var lines []string
	var compared int
	severity := page.Info
	for i := 0; i < len(m.entries) && compared < maxEntriesCompared && len(lines) < maxEntriesNamed; i++ {
		other := &m.entries[i]
		s, isSuspect := m.suspectOf(next, edited, &other.CalendarEntry)
		if !isSuspect {
			continue
		}

		compared++
		results := comparisons(next, edited.ID, other.ID, s.subjects, s.days)
		if s.mayLose && isOverridden(results) {
			lines = append(lines, m.localize(phrase.T("dates.other_holds", "Entry", other.text)))
			severity = page.Warning
		} else if s.mayWin && overridesCompletely(results) {
			lines = append(lines, m.localize(phrase.T("dates.this_holds", "Entry", other.text)))
		}
	}

	if lines == nil {
		return nil
	}
	return []page.Block{{Kind: page.Note, ID: "meets", Severity: severity, Text: phrase.Literal(strings.Join(lines, "\n"))}}
}

// suspect says where and how the edited entry may conflict with another.
type suspect struct {
	days     []calendar.Date // a few that both entries have
	subjects []subject       // likewise
	mayLose  bool            // the other entry may override the edited one
	mayWin   bool            // the edited entry may leave the other without any effect
}

// suspectOf runs the cheap tests on two entries, and returns false if they rule a conflict out.
func (m *Model) suspectOf(next *plan.Plan, edited, other *plan.CalendarEntry) (s suspect, isSuspect bool) {
	isItself := other.ID == edited.ID || other.ID == m.form.old.ID
	isAsked := m.draft.asks(dutyID + string(other.ID)) // a note would repeat the form's question
	if isItself || neverConflicts(other) || isAsked {
		return s, false
	}

	s.days = sharedDates(edited.When, other.When, m.today())
	if s.days == nil {
		return s, false
	}
	s.mayLose = m.mayLoseTo(edited, other)
	s.mayWin = m.mayReplace(edited, other)
	if !s.mayLose && !s.mayWin {
		return s, false
	}
	s.subjects = sharedSubjects(next, edited, other)
	return s, s.subjects != nil
}

// sharedSubjects returns a sample of the buildings, units and services to which both entries apply.
// It returns nil if it finds none.
func sharedSubjects(p *plan.Plan, a, b *plan.CalendarEntry) []subject {
	const maxSubjects = 12

	// The candidates are the subjects that either entry names or makes an exception for.
	all := slices.Concat(
		namedSubjects(p, a),
		namedSubjects(p, b),
		namedSubjects(p, &plan.CalendarEntry{Who: a.Except}),
		namedSubjects(p, &plan.CalendarEntry{Who: b.Except}),
	)

	// A change of access or of room shows only in the availability of a service.
	changesAccess := a.Access != "" || b.Access != ""
	changesRoom := a.What == plan.OtherRoom || b.What == plan.OtherRoom
	if changesAccess || changesRoom {
		all = append(all, subjectsOf(serviceKind, p.ServicesOf(*a))...)
	}

	// Keep the candidates that lie within both entries.
	for _, e := range []*plan.CalendarEntry{a, b} {
		who := append(split(e.Who), namedSubjects(p, e)...)
		all = filter(all, func(s subject) bool { return s.isWithin(p, who...) })
	}
	return all[:min(len(all), maxSubjects)]
}

// comparison is the availability of one subject on one day under four plans: with both entries,
// with only the edited entry (mine), with only the other entry (theirs), and with neither.
type comparison struct{ both, mine, theirs, neither availability }

// comparisons yields a comparison for each day and subject. The plan p contains both entries. The
// comparisons are computed lazily, since the first one often settles the matter.
func comparisons(p *plan.Plan, edited, other plan.EntryID, subjects []subject, days []calendar.Date) iter.Seq[comparison] {
	return func(yield func(comparison) bool) {
		for _, d := range days {
			together := p.On(d)
			editedAlone := together.Without(other)
			if other.IsOld() { // Legacy dates are not among the day's entries.
				editedAlone = p.WithoutEntry(other).On(d)
			}
			otherAlone := together.Without(edited)
			bare := editedAlone.Without(edited)

			for _, s := range subjects {
				result := comparison{
					both:    availabilityOf(together, s),
					mine:    availabilityOf(editedAlone, s),
					theirs:  availabilityOf(otherAlone, s),
					neither: availabilityOf(bare, s),
				}
				if !yield(result) {
					return
				}
			}
		}
	}
}

// isOverridden reports whether the other entry applies instead of the edited entry in any of the
// results. For example, the edited entry alone gives 8–12, the other entry alone closes the day,
// and together they close it.
func isOverridden(results iter.Seq[comparison]) bool {
	for r := range results {
		wouldChangeDay := r.mine != r.neither && r.mine != r.theirs
		if wouldChangeDay && r.both == r.theirs {
			return true
		}
	}
	return false
}

// overridesCompletely reports whether the other entry would have an effect alone, but has none
// together with the edited entry.
func overridesCompletely(results iter.Seq[comparison]) (hasEffectAlone bool) {
	for r := range results {
		if r.both != r.mine {
			return false
		}
		if r.theirs != r.neither && r.theirs != r.mine {
			hasEffectAlone = true
		}
	}
	return hasEffectAlone
}
