package planeditor

import (
	"slices"
	"strconv"

	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/changes"
	"okienko/apps/admin/flow/setup/listform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// A form shows an item's regular hours, room and so on. An entry in the office's calendar can
// override these on some days. So the form names the entries that override it, and has buttons that
// begin a new entry for its item.

// datedFields says which values of an item's form the calendar can override.
type datedFields struct {
	who        plan.Subjects     // the item, as an entry would name it
	department plan.DepartmentID // of a service or desk, to which the department's entries apply too

	// These fields say whether the form has hours, a room, and the choice between tickets and
	// appointments (access).
	hours, room, access bool
	bookings            bool // the item is a service that can be booked
}

// sharesAny reports whether a and b have an element in common.
func sharesAny[T comparable](a, b []T) bool {
	return slices.ContainsFunc(a, func(v T) bool { return slices.Contains(b, v) })
}

// isAmong reports whether s names the form's item, or its department.
func (f datedFields) isAmong(s plan.Subjects) bool {
	if f.who.Office && s.Office {
		return true
	}
	return sharesAny(f.who.Sites, s.Sites) ||
		sharesAny(f.who.Units, s.Units) ||
		sharesAny(f.who.Departments, s.Departments) ||
		sharesAny(f.who.Services, s.Services) ||
		sharesAny(f.who.Desks, s.Desks) ||
		slices.Contains(s.Departments, f.department)
}

// isOverriddenBy reports whether an entry overrides one of the form's values. An entry applies to
// the items in its Who, apart from those in its Except. An entry about hours counts only if it
// names the item or its department. An entry about rooms, access or bookings also counts if it is
// for the whole office.
func (f datedFields) isOverriddenBy(e *plan.CalendarEntry) bool {
	if f.isAmong(e.Except) {
		return false
	}

	isNamed := f.isAmong(e.Who)
	switch e.What {
	case plan.OtherHours, plan.OfferedOnly:
		return f.hours && isNamed
	case plan.Closed, plan.OnDuty: // only entries without an end: a form need not mention single days off
		return f.hours && isNamed && !e.When.HasEnd()
	case plan.OtherRoom:
		return f.room && (isNamed || e.Who.Office)
	case plan.OtherAccess:
		return f.access && (isNamed || e.Who.Office)
	case plan.NoNewBookings:
		return f.bookings && (isNamed || e.Who.Office)
	}
	return false
}

// maxOverrideNotes limits the entries that are named, so that the form stays in sight.
const maxOverrideNotes = 2

// entryLink describes a button that begins a new calendar entry.
type entryLink struct {
	id, label string
	entry     plan.CalendarEntry // without its subject
}

var (
	seasonLink = entryLink{"dated_season", "usual.do_season", plan.CalendarEntry{What: plan.OfferedOnly}}
	hoursLink  = entryLink{"dated_hours", "usual.do_hours", plan.CalendarEntry{What: plan.OtherHours}}
	roomLink   = entryLink{"dated_room", "usual.do_room", plan.CalendarEntry{What: plan.OtherRoom}}
)

// entryLinks adds the buttons that begin a new calendar entry for the selected item, who.
func entryLinks(pg *listform.Page, who plan.Subjects, links ...entryLink) {
	if edit.IsNew(pg.List.Key(pg.Plan, pg.Index)) { // an entry cannot name an item that is only in the draft
		return
	}

	var buttons []screen.Item
	for _, link := range links {
		link.entry.Who = who
		buttons = append(buttons, entryButton(pg, link.id, link.label, link.entry))
	}
	pg.SmallPrint(phrase.T("usual.later"))
	pg.Actions("dated", buttons...)
}

// overrideNotes adds a note for each current or coming entry that overrides a value of an item's
// form, the earliest first.
func overrideNotes(pg *listform.Page, dated datedFields) {
	var found []plan.CalendarEntry
	today := pg.Office.Today()
	for i := range pg.Base.Calendar {
		if e := &pg.Base.Calendar[i]; dated.isOverriddenBy(e) && !e.When.EndsBefore(today) {
			found = append(found, *e)
		}
	}

	slices.SortStableFunc(found, func(a, b plan.CalendarEntry) int { return a.When.Bounds().From.Compare(b.When.Bounds().From) })
	for _, e := range found[:min(len(found), maxOverrideNotes)] {
		pg.Add(page.Block{
			Kind:  page.Note,
			ID:    "override " + string(e.ID),
			Glyph: "calendar",
			Text:  phrase.T("usual.overridden", "Entry", changes.EntryText(pg.Base, e, today, pg.Lang)),
			Items: []screen.Item{entryButton(pg, "entry "+string(e.ID), "usual.do_entry", e)},
		})
	}
	if more := len(found) - maxOverrideNotes; more > 0 {
		pg.SmallPrint(phrase.T("usual.more_entries", "Number", strconv.Itoa(more)))
	}
}

// entryButton returns a button that opens e in the calendar's editor.
func entryButton(pg *listform.Page, id, label string, e plan.CalendarEntry) screen.Item {
	return pg.IntentButton(id, label, section.OpenCalendarEntry{Entry: e})
}
