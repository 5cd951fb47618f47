package content

import (
	"cmp"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
	"okienko/office/signage"
)

// An item can be copied, as it is or with its dates moved to the coming year. The copy opens in the
// editor as a new item. Its end must not be taken over blindly, since it was chosen for the original.

// copyActions returns the menu's items that copy an item.
func (pb *itemPages) copyActions(item signage.Item) []screen.Item {
	if len(pb.office.writableUnits()) == 0 {
		return nil
	}

	e := item.Edition()
	all := []screen.Item{pb.button("copy", func() { pb.editor.duplicate(item.Unit, *e, pb.office.endOfCopy(item)) })}
	if days := pb.office.daysToNextYear(e); days > 0 {
		all = append(all, pb.button("copy_year", func() {
			shifted := pb.office.withLateStart(e.Shifted(days, pb.office.zone))
			pb.editor.duplicate(item.Unit, shifted, savedEnd(&shifted))
			pb.route.nav.Inform(phrase.T("editor.line_shifted"))
		}))
	}
	return all
}

// endOfCopy returns the choice of end that a copy begins with. The copy keeps the original's end only
// if somebody chose that end, it has not passed, and the edition needs none. Otherwise the end follows
// from the copy's own date, or publishing asks for it.
func (ov *officeView) endOfCopy(item signage.Item) endChoice {
	e := item.Edition()
	if needsEnd(e) || ov.hasImpliedEnd(item) || ov.hasPastDate(e) {
		return endImplied
	}
	return savedEnd(e)
}

// daysToNextYear returns by how many days an edition's dates must move to be whole years later and
// still ahead, or zero if it has no dates.
func (ov *officeView) daysToNextYear(edition *signage.Edition) int {
	// The date that must lie ahead is the first that is set: the event's, the end or the beginning
	// of the showing, or else the date of a programme's last event.
	last := cmp.Or(edition.Content.At, edition.Schedule.Until, edition.Schedule.From)
	for _, e := range slices.Backward(edition.Content.Data.Events) {
		last = cmp.Or(last, e.From)
	}

	if last == 0 {
		return 0
	}

	was := ov.local(last)
	next := was.AddDate(1, 0, 0)
	for years := 2; next.Before(ov.local(ov.now)); years++ {
		next = was.AddDate(years, 0, 0)
	}
	return ov.daysBetween(last, queue.At(next))
}

// withLateStart returns an edition that begins a month before its event or its end, if it has no
// beginning. Otherwise a copy for next year would be shown at once.
func (ov *officeView) withLateStart(e signage.Edition) signage.Edition {
	last := cmp.Or(e.Content.At, e.Schedule.Until)
	if !needsEnd(&e) || last == 0 || e.Schedule.From != 0 {
		return e
	}

	from := ov.momentOn(ov.dateOf(last).AddDays(-daysInMonth), 0)
	isBeforeEnd := e.Schedule.Until == 0 || from < e.Schedule.Until
	if from > ov.now && isBeforeEnd {
		e.Schedule.From = from
	}
	return e
}
