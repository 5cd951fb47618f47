package plan

import (
	"cmp"
	"slices"

	"okienko/office/calendar"
)

// AbsenceSentences returns the absences with a sentence that close a service, for the day or for some hours. Each has
// only those hours, and neither desks nor a reason.
func (d Day) AbsenceSentences(id ServiceID) []*CalendarEntry {
	if !slices.ContainsFunc(d.entries, isWordedAbsence) {
		return nil
	}
	service, _ := d.plan.Service(id)
	all := d.closingAbsences(&service)
	if all == nil || service.Resting {
		return nil
	}
	open := d.without(func(e *CalendarEntry) bool { return e.What == Away }).planned(service).Planned
	left := d.Service(id).Hours // somebody may have come after all
	// An absence is left out if the service would be closed then anyway, or is open in spite of it.
	return without(all, func(e *CalendarEntry) bool {
		isClosedAnyway := !open.Within(e.during()).Valid()
		return isClosedAnyway || left.Within(e.during()).Valid()
	})
}

func isWordedAbsence(e dayEntry) bool { return e.What == Away && e.Sentence.Main() != "" }

// closingAbsences is like AbsenceSentences, but asks only whether a desk is left, and not whether the service would be
// open. It sorts by the words, since a public plan has its absences in another order.
func (d Day) closingAbsences(s *Service) (list []*CalendarEntry) {
	for _, e := range d.entries {
		if !isWordedAbsence(e) || !d.plan.anyOffers(e.Who.Desks, s.ID) {
			continue
		}
		var closed calendar.Span // zero stands for the whole day
		if !d.AllAbsent(s.ID) {
			closed = e.during().Outside(d.staffedHours(s))
			if !closed.Valid() {
				continue
			}
		}
		next := &CalendarEntry{ID: e.ID, What: Away, When: e.When, During: closed, Sentence: e.Sentence}
		// Of two absences with the same sentence, one that covers the other's hours is enough.
		if !slices.ContainsFunc(list, func(o *CalendarEntry) bool { return o.saysAllOf(next) }) {
			list = slices.DeleteFunc(list, next.saysAllOf)
			list = append(list, next)
		}
	}
	slices.SortFunc(list, func(a, b *CalendarEntry) int {
		return cmp.Or(cmp.Compare(a.Sentence.Main(), b.Sentence.Main()), cmp.Compare(a.During.String(), b.During.String()))
	})
	return list
}

// saysAllOf reports whether an entry has another's sentence, for at least the same hours.
func (e *CalendarEntry) saysAllOf(o *CalendarEntry) bool {
	return e.Sentence == o.Sentence && !o.during().Outside(e.during()).Valid()
}
