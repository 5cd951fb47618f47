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
	old, added := o.lastMove(i)

	// Leave out the item itself, anything that has the new date already, and undated content that
	// is newer than the move or does not name the event.
	others := slices.DeleteFunc(o.onSameDays(old), func(a signage.Announcement) bool {
		hasFollowed := slices.ContainsFunc(added, func(moved signage.Announcement) bool { return startTime(moved) == startTime(a) })
		if a.Item.ID == i.ID || hasFollowed {
			return true
		}
		if !isUndated(a) {
			return false
		}
		isNewerThanMove := a.Item.Switched > i.Changed // Switched is when its published editions or their cancellations last changed
		return isNewerThanMove || !o.namesAny(a.Item, old)
	})
	if len(others) == 0 {
		return
	}

	names := builder.Map(old, o.DatedTitle)
	if len(names) > maxNamedDates {
		names = append(names[:maxNamedDates], "…")
	}
	b.Warning(phrase.T("calloff.old_day", "Names", strings.Join(names, "; ")))

	rows := builder.Map(others, func(a signage.Announcement) page.Row {
		row := o.listRow(a)
		if a.IsCancelled() {
			row.Detail = phrase.Literal(periodtext.Join(" · ", row.Detail.Literal, i18n.Localize(o.Lang, phrase.T("calloff.status"))))
		}
		row.End = phrase.T("editor.do.edit")
		return row
	})
	b.Rows(page.Block{Kind: page.List, ID: "old_day", Rows: rows}, func(n int) { open(others[n].Item) })
}

// lastMove returns the coming dates that an item's last published or submitted change has removed,
// and the dates that it has added. Both are nil unless it has done both. An announcement that keeps
// its time and only has new words does not count as removed.
func (o Env) lastMove(i signage.Item) (old, added []signage.Announcement) {
	isSent := i.Phase == signage.Published || i.Phase == signage.Submitted
	if i.Live == nil || i.Before == nil || !isSent {
		return nil, nil
	}

	after := o.datesIn(i, i.Edition())
	// The old dates are in the live edition while the change awaits approval, and afterwards in the one before it.
	for _, e := range []*signage.Edition{i.Live, i.Before.Live} {
		before := o.datesIn(i, e)
		added = except(after, before)
		old = slices.DeleteFunc(except(before, after), func(a signage.Announcement) bool {
			isReworded := slices.ContainsFunc(added, func(other signage.Announcement) bool { return startTime(other) == startTime(a) })
			return isReworded || periodtext.EndOfDay(startTime(a), o.Zone) <= o.Now
		})
		if len(old) > 0 && len(added) > 0 {
			return old, added
		}
	}
	return nil, nil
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
