package content

import (
	"cmp"
	"fmt"
	"hash/fnv"
	"slices"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/closures"
	"okienko/internal/text/hourstext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// A unit, such as a library, can be closed by a calendar entry, which the screens announce by
// themselves. So a plain "closed" notice is saved as a calendar entry instead of an item, if the
// user may make one.

func onlyUnit(u plan.UnitID) plan.Subjects { return plan.Subjects{Units: []plan.UnitID{u}} }

// mayEditUnitCalendar reports whether the user can make calendar entries for a unit.
func (ov *officeView) mayEditUnitCalendar(u plan.UnitID) bool {
	return ov.canClose(u) && ov.may(plan.PublishContent, u)
}

// closureEntry returns the edited item as a calendar entry. It returns false if the entry would
// lose anything that the user has given, such as a picture or other screens. The item then remains
// a notice that announces a closure.
func (it editedItem) closureEntry() (plan.CalendarEntry, bool) {
	w, c := it.buffer, &it.buffer.Edition.Content
	if _, isStored := it.office.signage.Item(w.Item); isStored || !c.Closes || !it.office.mayEditUnitCalendar(w.Unit) {
		return plan.CalendarEntry{}, false
	}

	// The item must equal this edition, which has all that an entry can say. Where a unit has the web,
	// its closures go there too.
	plain := signage.Edition{
		Content:  signage.Content{Kind: signage.Notice, Language: c.Language, Closes: true, At: c.At, Until: c.Until, Text: c.Text},
		Audience: it.office.newAudience(w.Unit),
		Schedule: signage.Schedule{Until: it.office.eventEnd(c)},
		Often:    true,
	}
	it.setClosureTitle(&plain.Content)

	// The entry's ID is a hash of the item's ID, so the same item always makes the same entry.
	id := fnv.New64a()
	fmt.Fprint(id, w.Item)
	first := it.office.dateOf(c.At)
	last := it.office.dateOf(max(c.At, c.Until-1)) // an end at midnight belongs to the day before
	e := plan.CalendarEntry{
		ID:       plan.EntryID(fmt.Sprintf("e%016x", id.Sum64())),
		What:     plan.Closed,
		Who:      onlyUnit(w.Unit),
		When:     calendar.Between(first, last),
		Sentence: plan.Names{PL: c.Text.PL, EN: c.Text.EN, UK: c.Text.UK}.Marked(it.office.plan.Language),
	}

	// A closure for a part of a day lasts until midnight, unless it ends on the same day.
	if !it.office.isWholeDays(c) {
		e.During = (calendar.Span{From: it.office.minuteOfDay(c.At), To: calendar.AllDay().To})
		if it.office.dateOf(c.Until) == first {
			e.During.To = it.office.minuteOfDay(c.Until)
		}
	}

	// An entry has only one line of text, without easy-to-read wording. It also has the same hours
	// on all its days, so a closure with hours must be within one day.
	isSentence := c.Text.Easy == "" && !strings.Contains(c.Text.PL+c.Text.EN+c.Text.UK, "\n")
	fitsCalendar := isOnePeriod(c) && (it.office.isWholeDays(c) || first == last)
	losesNothing := fitsCalendar && isSentence && sameEdition(&plain, &w.Edition)
	return e, losesNothing && len(it.office.plan.CheckEntry(e)) == 0
}

// saveClosure sends an entry that closes the edited item's unit, unless the unit is closed for that
// time already.
func (sv *saver) saveClosure(e plan.CalendarEntry) {
	// A unit without hours is never open, so it counts as closed only if another closure covers
	// these days and hours.
	isClosed := func(o plan.CalendarEntry) bool {
		// An entry without a valid During holds all day.
		hasHours := !o.During.Valid() || e.During.Valid() && e.During.Within(o.During) == e.During
		hasDays := o.When.Weekdays == nil && slices.ContainsFunc(o.When.Days, func(r calendar.Range) bool { return r.Includes(e.When.Bounds()) })
		closesUnit := o.What == plan.Closed && slices.Contains(o.Who.Units, sv.editor.buffer.Unit)
		return closesUnit && hasDays && hasHours
	}

	switch {
	case slices.ContainsFunc(sv.office.plan.Calendar, isClosed) && !sv.office.isOpenDuring(sv.editor.buffer.Unit, e):
		sv.route.nav.Warn(phrase.T("unitdays.exists"))
	case sv.office.dateOf(sv.office.now).DaysUntil(e.When.Bounds().From) > closures.NoticeDays:
		sv.sender.send(queue.SaveEntry{Entry: e}, sv.editor.buffer.Ref, phrase.T("unitdays.saved_ahead"))
	default:
		sv.sender.send(queue.SaveEntry{Entry: e}, sv.editor.buffer.Ref, phrase.T("unitdays.saved"))
	}
}

// isOpenDuring reports whether a unit has opening hours within a closure's time, as it may when it
// is on duty.
func (ov *officeView) isOpenDuring(u plan.UnitID, e plan.CalendarEntry) bool {
	const maxDays = 366
	for d := range e.When.Dates(ov.dateOf(ov.now), maxDays) {
		if ov.plan.On(d).Unit(u).Hours.Within(cmp.Or(e.During, calendar.AllDay())).Valid() {
			return true
		}
	}
	return false
}

// onClosureSaved discards the notice that has become a calendar entry, and offers to undo the
// entry.
func (sv *saver) onClosureSaved(done job, e plan.CalendarEntry) {
	sv.unsaved.forget(done.by, done.item.Item)
	if done.by != sv.office.owner {
		return
	}

	if sv.editor.buffer.Item == done.item.Item {
		sv.editor.goHome()
	}
	sv.list.undo = undoable{entry: &e, notice: done.notice}
	sv.route.nav.Inform(done.notice)
}

// undoClosure returns the function that removes an entry, or nil if somebody has changed it since.
func (sv *saver) undoClosure(saved plan.CalendarEntry) func() {
	e, exists := sv.office.plan.Entry(saved.ID)
	if !exists || !queue.SameEntry(e, sv.office.plan.Tidied(saved)) {
		return nil
	}
	return func() {
		sv.sender.send(queue.RemoveEntry{Entry: e.ID, Version: e.Version}, signage.Ref{}, phrase.T("unitdays.removed"))
	}
}

// closureButtons adds a button for each calendar entry that the unit's screens announce, since the
// list has only items.
func (pb *listPages) closureButtons() {
	unit := pb.office.homeUnit(pb.list.unit)
	today := pb.office.dateOf(pb.office.now)
	if !pb.office.mayEditUnitCalendar(unit) {
		return
	}

	var buttons []screen.Item
	for e := range closures.Announced(pb.office.plan, unit, today) {
		days := strings.TrimSpace(hourstext.When(e.When, today, pb.office.env.Lang) + " " + calendartext.FormatHours(e.During))
		id := fmt.Sprint("closure_", len(buttons))
		open := func() { pb.out.request(section.OpenCalendarEntry{Entry: *e}) }
		buttons = append(buttons, pb.Button(id, phrase.T("unitdays.change", "Days", days), open))
	}
	if len(buttons) > 0 {
		pb.Actions("closures", buttons...)
	}
}

// hoursAdvice says who changes the opening hours that the item shows, or leads to the calendar.
func (pb *editorPages) hoursAdvice() {
	var buttons []screen.Item
	switch unit := pb.editor.buffer.Unit; {
	case pb.office.mayEditUnitCalendar(unit):
		pb.SmallPrint(phrase.T("unitdays.hours_hint"))
		buttons = append(buttons, pb.Button("change_hours", phrase.T("unitdays.hours"), func() {
			pb.out.request(section.OpenCalendarEntry{Entry: plan.CalendarEntry{What: plan.OtherHours, Who: onlyUnit(unit)}})
		}))
	case pb.office.mayCloseOffice():
		pb.SmallPrint(phrase.T("unitdays.hours_hint"))
		buttons = append(buttons, pb.Button("change_hours", phrase.T("unitdays.hours"), func() { pb.out.request(section.Open{NavItem: section.Hours}) }))
	case unit != "":
		pb.SmallPrint(phrase.T("unitdays.hours_ask"))
	default:
		pb.SmallPrint(phrase.T("editor.hours_hint"))
	}

	buttons = append(buttons, pb.heldHoursOffer()...)
	if len(buttons) > 0 {
		pb.Actions("hours", buttons...)
	}
}
