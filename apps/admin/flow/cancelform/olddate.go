package cancelform

import (
	"slices"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/periodtext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// When an editor moves an event, other items may still announce its old date. This file finds them. An
// announcement is a whole item or one row of a programme, and an edition is a version of an item's
// content: Live is on the screens, and Before.Live was there before the last change.

// maxNamedDates is how many old dates the warning names.
const maxNamedDates = 3

// SuggestOldDateItems lists other items that may still announce an event's old date after the last
// change to i has moved it. For example, a concert is moved from Friday to Sunday in the programme,
// while its poster still says Friday. Picking an item calls open.
//
// The list is derived from the item's stored editions, so it survives a restart of the window, and
// whoever approves the change sees it too.
func (o Env) SuggestOldDateItems(b *builder.Builder, i signage.Item, open func(signage.Item)) {
	m := o.lastMove(i)
	var others []signage.Announcement
	for _, c := range o.candidates(m.from) { // the same that a cancellation would offer
		if c.relation != isOfOtherDay && o.lagsBehind(c.Announcement, m) {
			others = append(others, c.Announcement)
		}
	}
	if len(others) == 0 {
		return
	}

	names := builder.Map(m.from, o.DatedTitle)
	if len(names) > maxNamedDates {
		names = append(names[:maxNamedDates], "…")
	}
	b.Warning(phrase.T("calloff.old_day", "Names", strings.Join(names, "; ")))

	list := page.Block{Kind: page.List, ID: "old_day", Rows: builder.Map(others, o.oldDateRow)}
	b.Rows(list, func(n int) { open(others[n].Item) })
}

// oldDateRow returns the row that leads to editing an announcement.
func (o Env) oldDateRow(a signage.Announcement) page.Row {
	row := o.listRow(a)
	if a.IsCancelled() {
		row.Detail = phrase.Literal(periodtext.Join(" · ", row.Detail.Literal, i18n.Localize(o.Lang, phrase.T("calloff.status"))))
	}
	row.End = phrase.T("editor.do.edit")
	return row
}

// move is a change to an item that has replaced some coming dates by others. The zero value means
// that nothing has moved.
type move struct {
	item     signage.Item
	from, to []signage.Announcement
}

// lagsBehind reports whether a may still announce an old date of a move. a is on one of the old days,
// or has no date.
func (o Env) lagsBehind(a signage.Announcement, m move) bool {
	if a.Item.ID == m.item.ID || beginsWithAny(a, m.to) {
		return false
	}
	if !isUndated(a) {
		return true
	}

	// Switched is when an item's published editions or their cancellations last changed.
	isOlderThanMove := a.Item.Switched <= m.item.Changed
	return isOlderThanMove && o.namesAny(a.Item, m.from)
}

// lastMove returns what an item's last published or submitted change has moved.
func (o Env) lastMove(i signage.Item) move {
	isSent := i.Phase == signage.Published || i.Phase == signage.Submitted
	if i.Live == nil || i.Before == nil || !isSent {
		return move{}
	}

	// The old dates are in the live edition while the change awaits approval, and afterwards in the one before it.
	if m := o.moveSince(i, i.Live); m.from != nil {
		return m
	}
	return o.moveSince(i, i.Before.Live)
}

// moveSince compares an earlier edition of an item with its newest. A date that has passed, or that
// keeps its time and only has new words, has not moved.
func (o Env) moveSince(i signage.Item, earlier *signage.Edition) move {
	before, after := o.datesIn(i, earlier), o.datesIn(i, i.Edition())
	added := except(after, before)
	removed := slices.DeleteFunc(except(before, after), func(a signage.Announcement) bool {
		return beginsWithAny(a, added) || periodtext.EndOfDay(startTime(a), o.Zone) <= o.Now
	})

	if len(removed) == 0 || len(added) == 0 {
		return move{}
	}
	return move{item: i, from: removed, to: added}
}

// beginsWithAny reports whether a begins at the same moment as one of the others.
func beginsWithAny(a signage.Announcement, others []signage.Announcement) bool {
	return slices.ContainsFunc(others, func(other signage.Announcement) bool { return startTime(other) == startTime(a) })
}

// datesIn returns the dated announcements in the edition e of an item. e may be nil.
func (o Env) datesIn(i signage.Item, e *signage.Edition) []signage.Announcement {
	if e == nil {
		return nil
	}
	// This copy of the item is made to look as if e were its published edition.
	i.Version = signage.Version{Phase: signage.Published, Live: e}
	return slices.DeleteFunc(o.announcements(i), isUndated)
}

// except returns the announcements of all that are not among others.
func except(all, others []signage.Announcement) []signage.Announcement {
	known := map[string]bool{}
	for _, a := range others {
		known[Key(a)] = true
	}
	return slices.DeleteFunc(slices.Clone(all), func(a signage.Announcement) bool { return known[Key(a)] })
}
