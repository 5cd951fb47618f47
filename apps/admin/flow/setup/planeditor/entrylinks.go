package planeditor

import (
	"slices"
	"strconv"

	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/changes"
	"okienko/apps/admin/flow/setup/forms"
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

// datedFieldsOf describes item i of the list of a kind. It returns the zero value for a kind that
// the calendar does not affect.
func datedFieldsOf(p *plan.Plan, kind forms.Kind, i int) datedFields {
	switch kind {
	case forms.WeekKind:
		return datedFields{who: plan.Subjects{Office: true}, hours: true}
	case forms.SiteKind:
		return datedFields{who: plan.Subjects{Sites: []plan.SiteID{p.Sites[i].ID}}, hours: true}
	case forms.UnitKind:
		return datedFields{who: plan.Subjects{Units: []plan.UnitID{p.Units[i].ID}}, hours: true}
	case forms.DepartmentKind:
		return datedFields{who: plan.Subjects{Departments: []plan.DepartmentID{p.Departments[i].ID}}, hours: true, room: true}
	case forms.ServiceKind:
		return datedFields{
			who:        plan.Subjects{Services: []plan.ServiceID{p.Services[i].ID}},
			department: p.Services[i].Department,
			hours:      true,
			access:     true,
			bookings:   p.TakesBookings(p.Services[i].ID),
		}
	case forms.DeskKind:
		return datedFields{who: plan.Subjects{Desks: []plan.DeskID{p.Desks[i].ID}}, department: p.Desks[i].Department, room: true}
	}
	return datedFields{}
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

// entryLinks adds the buttons that begin a new calendar entry for item i.
func (pb *pageBuilder) entryLinks(l forms.List, i int) {
	dated := datedFieldsOf(pb.plan, l.Kind, i)
	if pb.OnlyFields || dated.who.IsZero() {
		return
	}
	isService := l.Kind == forms.ServiceKind
	if edit.IsNew(l.Key(pb.plan, i)) { // an entry cannot name an item that is only in the draft
		return
	}

	var links []screen.Item
	if isService {
		links = append(links, pb.entryButton("dated_season", "usual.do_season", plan.CalendarEntry{What: plan.OfferedOnly, Who: dated.who}))
	}
	if dated.hours && (!isService || pb.state.isUnfolded) { // a service's hours are folded too
		links = append(links, pb.entryButton("dated_hours", "usual.do_hours", plan.CalendarEntry{What: plan.OtherHours, Who: dated.who}))
	}
	if dated.room {
		links = append(links, pb.entryButton("dated_room", "usual.do_room", plan.CalendarEntry{What: plan.OtherRoom, Who: dated.who}))
	}

	pb.SmallPrint(phrase.T("usual.later"))
	pb.Actions("dated", links...)
}

// overrideNotes adds a note for each current or coming entry that overrides a value of an item's
// form, the earliest first.
func (pb *pageBuilder) overrideNotes(l forms.List, item int) {
	var found []plan.CalendarEntry
	dated := datedFieldsOf(pb.plan, l.Kind, item)
	today := pb.Office.Today()
	for i := range pb.base.Calendar {
		if e := &pb.base.Calendar[i]; dated.isOverriddenBy(e) && !e.When.EndsBefore(today) {
			found = append(found, *e)
		}
	}

	slices.SortStableFunc(found, func(a, b plan.CalendarEntry) int { return a.When.Bounds().From.Compare(b.When.Bounds().From) })
	for _, e := range found[:min(len(found), maxOverrideNotes)] {
		pb.Add(page.Block{
			Kind:  page.Note,
			ID:    "override " + string(e.ID),
			Glyph: "calendar",
			Text:  phrase.T("usual.overridden", "Entry", changes.EntryText(pb.base, e, today, pb.Lang)),
			Items: []screen.Item{pb.entryButton("entry "+string(e.ID), "usual.do_entry", e)},
		})
	}
	if more := len(found) - maxOverrideNotes; more > 0 {
		pb.SmallPrint(phrase.T("usual.more_entries", "Number", strconv.Itoa(more)))
	}
}

// entryButton returns a button that opens e in the calendar's editor.
func (pb *pageBuilder) entryButton(id, label string, e plan.CalendarEntry) screen.Item {
	return pb.intentButton(id, label, section.OpenCalendarEntry{Entry: e})
}
