package signage

import (
	"slices"

	"okienko/office/queue"
)

// A cancelled row of a programme is remembered by a mark: a copy of its title, place and time in Cancelled.Rows. Editors
// and sources go on changing the programme, so the marks must follow their rows. For example, a cancelled "Koncert koled"
// that is corrected to "Koncert kolęd" stays cancelled.
//
// A programme is an item that lists events, its rows. They are typed into each edition, or come
// from an outside calendar (a source), so one event may be worded differently in several lists. It
// then has a mark for each wording. The helper without(list, f) drops the elements for which f is true.

// MaxCancelledRows is how many marks a programme keeps. Its editions and its source may word one row differently.
const MaxCancelledRows = 4 * MaxEntries

func (e Event) hasNameOf(other Event) bool {
	name, _ := e.Name()
	otherName, _ := other.Name()
	return name == otherName
}

// isSameRow reports whether two rows have the same beginning, place and name. A mark applies only
// to such a row.
func (e Event) isSameRow(other Event) bool {
	return e.From == other.From && e.Place == other.Place && e.hasNameOf(other)
}

func (e Event) isIn(rows []Event) bool { return slices.ContainsFunc(rows, e.isSameRow) }

// successor returns the row that e became when the list before was changed into the list after, or
// false if that is unknown. The successor is the same row, or else the only new row with e's time
// and ID. If either row has no ID, the titles must match instead, apart from spelling. A row that
// was already in the earlier list is another event.
func (e Event) successor(before, after []Event) (Event, bool) {
	if n := slices.IndexFunc(after, e.isSameRow); n >= 0 {
		return after[n], true
	}

	isAlike := func(other Event) bool {
		if e.ID != "" && other.ID != "" {
			return e.From == other.From && e.ID == other.ID
		}
		return e.From == other.From && isRespelled(e.Title, other.Title) && e.isIn(before)
	}
	added := without(after, func(row Event) bool { return !isAlike(row) || row.isIn(before) })

	// If another such row has gone too, nobody can tell which of the two the new one continues.
	isRival := func(row Event) bool { return isAlike(row) && !e.isSameRow(row) && !row.isIn(after) }
	hasRival := slices.ContainsFunc(before, isRival)
	if len(added) != 1 || hasRival {
		return Event{}, false
	}
	return added[0], true
}

// programmes returns the lists of rows that editions can show: for each programme, the rows of its
// source and the rows that were typed in.
func (s *State) programmes(editions []*Edition) (lists [][]Event) {
	for _, e := range editions {
		if e.Content.Kind == Events {
			source, _ := s.Source(e.Content.Source)
			lists = append(lists, source.Data.Events, e.Content.Data.Events)
		}
	}
	return lists
}

// programmeRows returns all the rows that editions can show, in one list.
func (s *State) programmeRows(editions ...*Edition) []Event {
	return slices.Concat(s.programmes(editions)...)
}

// wordingsOf returns the wordings that a row has in the lists, as marks. It returns nil if no list
// contains the row.
func wordingsOf(row Event, lists [][]Event) (forms []Event) {
	// The first list that has the row serves as the "before" from which its successor in each list
	// is sought.
	own := slices.IndexFunc(lists, row.isIn)
	if own < 0 {
		return nil
	}
	for _, list := range lists {
		if form, found := row.successor(lists[own], list); found {
			forms = withMark(forms, form)
		}
	}
	return forms
}

// withMark returns a copy of marks with exactly one mark for a row. If the row had a mark already,
// the later end applies.
func withMark(marks []Event, row Event) []Event {
	// A mark's Until is when the row leaves the screens. A timer then removes the mark.
	mark := Event{ID: row.ID, Title: row.Title, Place: row.Place, From: row.From, Until: row.ListedUntil()}

	marks = slices.Clone(marks)
	n := slices.IndexFunc(marks, row.isSameRow)
	if n < 0 {
		return append(marks, mark)
	}
	marks[n].Until = max(marks[n].Until, mark.Until)
	if mark.ID != "" {
		marks[n].ID = mark.ID
	}
	return marks
}

// withoutMarks returns c without the matching marks of rows, and without their renamings and
// remarks.
func (c Cancelled) withoutMarks(match func(Event) bool) Cancelled {
	c.Rows = ListOf(without(c.Rows.All(), match)...)
	c.Renamed = ListOf(without(c.Renamed.All(), func(r Renaming) bool { return !r.Marked.isIn(c.Rows.All()) })...)
	return c.withoutStrayRemarks()
}

// withoutRows returns c without the marks of rows. It also drops the marks of their former
// wordings, which an edit could bring back.
func (c Cancelled) withoutRows(rows []Event, lists [][]Event) Cancelled {
	return c.withoutMarks(func(mark Event) bool {
		// A mark is a former wording if one of the rows would be its successor in a list that had only the
		// mark. Such a mark stays while some list still has that wording.
		_, isFormer := mark.successor([]Event{mark}, rows)
		return mark.isIn(rows) || isFormer && !slices.ContainsFunc(lists, mark.isIn)
	})
}

// withinLimit drops the marks of rows that no list contains, but only if there are more than
// MaxCancelledRows. Otherwise such marks stay, since a source may leave a row out for a while.
func (c Cancelled) withinLimit(lists [][]Event) Cancelled {
	if len(c.Rows.All()) <= MaxCancelledRows {
		return c
	}
	return c.withoutMarks(func(mark Event) bool { return !slices.ContainsFunc(lists, mark.isIn) })
}

// withSuccessorsMarked returns c with a further mark for the successor of each marked row, after the list
// before was changed into the list after.
func (c Cancelled) withSuccessorsMarked(before, after []Event) Cancelled {
	for _, mark := range c.Rows.All() {
		if row, found := mark.successor(before, after); found {
			c.Rows = ListOf(withMark(c.Rows.All(), row)...)
			c = c.withRemarkPassedOn(mark, row)
		}
	}
	return c
}

// marksAfterEdit returns the marks that an item's next version has. A cancelled row whose wording
// the edit corrects gets a further mark for the new wording.
func (s *State) marksAfterEdit(old, next Version) Cancelled {
	if old.Cancelled.Rows == nil {
		return old.Cancelled
	}

	after := s.programmeRows(next.Edition())
	known := s.programmeRows(old.editions()...)
	marks := old.Cancelled.withSuccessorsMarked(s.programmeRows(old.Edition()), after)

	// A new mark is dropped if some edition already lists that wording as taking place. Otherwise
	// saving a draft could cancel a published row without anybody's approval.
	marks = marks.withoutMarks(func(mark Event) bool { return mark.isIn(known) && !mark.isIn(old.Cancelled.Rows.All()) })
	return marks.withinLimit(s.programmes(next.editions()))
}

// updateMarksForSource updates the marks of all items that show source, whose events have just changed from
// before.
func (s *State) updateMarksForSource(source Source, before []Event) {
	s.changeMarks(func(v Version) Cancelled {
		if !slices.ContainsFunc(v.editions(), func(e *Edition) bool { return e.Content.Source == source.ID }) {
			return v.Cancelled
		}
		after := source.Data.Events
		return v.Cancelled.withSuccessorsMarked(before, after).withRenamings(before, after).withinLimit(s.programmes(v.editions()))
	})
}

// changeMarks applies change to each item that has cancelled rows or a cancelled day, and to the
// version that undo returns to. No editor has made this change, so the items keep their revisions.
func (s *State) changeMarks(change func(Version) Cancelled) {
	for _, i := range s.Items {
		if i.firstMarkEnds() == 0 { // it has no cancelled rows or day
			continue
		}
		i.Cancelled = change(i.Version)
		if i.Before != nil {
			before := *i.Before
			before.Cancelled = change(before)
			i.Before = &before
		}
		s.Items = put(s.Items, i)
	}
}

// firstMarkEnds returns when an item's cancelled day, or the first of its cancelled rows, is over. It returns zero if the
// item has neither.
func (i Item) firstMarkEnds() (ends queue.Moment) {
	marks := i.Cancelled.Rows.All()
	ends = i.Cancelled.Day.To
	if i.Before != nil {
		ends = earlier(ends, i.Before.Cancelled.Day.To)
		marks = slices.Concat(marks, i.Before.Cancelled.Rows.All())
	}
	for _, mark := range marks {
		ends = earlier(ends, mark.Until)
	}
	return ends
}

// marked returns a copy of rows in which Event.Cancelled is set for each marked row. A row that its
// source has renamed gets back the wording under which it was cancelled.
func (c Cancelled) marked(rows []Event) []Event {
	rows = slices.Clone(rows)
	for n := range rows {
		rows[n] = c.asMarked(rows[n], rows)
		rows[n].Cancelled = rows[n].isIn(c.Rows.All())
	}
	return rows
}

// UnmarkedBy returns the cancelled rows that a new edition e seems to retitle or to move, so that
// they would no longer be shown as cancelled. Only the editor knows whether the new row is the same
// event.
func (s *State) UnmarkedBy(i Item, e *Edition, now queue.Moment) []Event {
	if i.Cancelled.Rows == nil {
		return nil
	}

	before := s.Rows(i, now)
	marks := s.marksAfterEdit(i.Version, Version{Draft: e})
	after := marks.marked(s.programmeRows(e))
	added := without(after, func(row Event) bool { return row.Cancelled || row.isIn(before) })

	// Keep the rows that lose their mark while a new row has their time or their title.
	return without(before, func(old Event) bool {
		next, stays := old.successor(before, after)
		staysCancelled := stays && next.Cancelled
		if !old.Cancelled || staysCancelled {
			return true
		}
		mayReplace := func(row Event) bool { return row.From == old.From || row.hasNameOf(old) }
		return !slices.ContainsFunc(added, mayReplace)
	})
}
