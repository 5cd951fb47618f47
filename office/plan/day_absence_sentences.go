package plan

import (
	"cmp"
	"slices"

	"okienko/office/calendar"
)

// An absence is the staff's private business, but its author may add a sentence for residents. That
// sentence is shown only for the services and hours that the absence closes.

// AbsenceSentences returns the absences that close a service, for the day or for some hours, and have a sentence for
// residents. Each is a copy that is cut to the closed hours, and names neither desks nor a reason.
func (d Day) AbsenceSentences(id ServiceID) []*CalendarEntry {
	if !slices.ContainsFunc(d.entries, isAbsenceWithSentence) {
		return nil
	}

	service, _ := d.plan.Service(id)
	absences := d.closingAbsences(&service)
	if absences == nil || service.Resting {
		return nil
	}

	withoutAbsences := d.without(func(e *CalendarEntry) bool { return e.What == Away }).planned(&service).Planned
	actual := d.Service(id).Hours // an absent clerk may have come in after all

	// Leave out an absence if the service would be closed then anyway, or is open in spite of it.
	return without(absences, func(e *CalendarEntry) bool {
		isClosedAnyway := !withoutAbsences.Within(e.during()).Valid()
		return isClosedAnyway || actual.Within(e.during()).Valid()
	})
}

func isAbsenceWithSentence(e dayEntry) bool { return e.What == Away && e.Sentence.Main() != "" }

// closingAbsences is like [Day.AbsenceSentences], but considers only whether a desk is left, and
// not whether the service would be open. It sorts by sentence, so that the result is the same for
// [Days.Public], which reorders the absences.
func (d Day) closingAbsences(s *Service) (list []*CalendarEntry) {
	for _, e := range d.entries {
		if !isAbsenceWithSentence(e) || !d.plan.anyDeskHas(e.Who.Desks, s.ID) {
			continue
		}

		var closed calendar.Span // zero stands for the whole day
		if !d.AllAbsent(s.ID) {
			closed = e.during().Outside(d.staffedHours(s))
			if !closed.Valid() {
				continue
			}
		}

		next := &CalendarEntry{
			ID:       e.ID,
			What:     Away,
			When:     e.When,
			During:   closed,
			Sentence: e.Sentence,
		}
		// Of two absences with the same sentence, one that covers the other's hours is enough.
		if !slices.ContainsFunc(list, func(listed *CalendarEntry) bool { return listed.coversSentenceOf(next) }) {
			list = slices.DeleteFunc(list, next.coversSentenceOf)
			list = append(list, next)
		}
	}

	slices.SortFunc(list, func(a, b *CalendarEntry) int {
		return cmp.Or(cmp.Compare(a.Sentence.Main(), b.Sentence.Main()), cmp.Compare(a.During.String(), b.During.String()))
	})
	return list
}

// coversSentenceOf reports whether e has the same sentence as other, for at least the same hours.
func (e *CalendarEntry) coversSentenceOf(other *CalendarEntry) bool {
	return e.Sentence == other.Sentence && !other.during().Outside(e.during()).Valid()
}
