package content

import (
	"cmp"
	"fmt"
	"hash/fnv"
	"slices"
	"strings"

	"okienko/internal/text/closures"
	"okienko/internal/text/phrase"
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
	_, isStored := it.office.signage.Item(w.Item)
	if isStored || !c.Closes || !it.office.mayEditUnitCalendar(w.Unit) || !it.saysOnlyClosed() {
		return plan.CalendarEntry{}, false
	}

	days, hours, fitsEntry := it.office.entryTime(c)
	e := plan.CalendarEntry{
		ID:       entryIDOf(w.Item),
		What:     plan.Closed,
		Who:      onlyUnit(w.Unit),
		When:     days,
		During:   hours,
		Sentence: plan.Names{PL: c.Text.PL, EN: c.Text.EN, UK: c.Text.UK}.Marked(it.office.plan.Language),
	}
	return e, fitsEntry && len(it.office.plan.CheckEntry(e)) == 0
}

// saysOnlyClosed reports whether the edited item has nothing but what an entry can say: its time, and
// one line of text without easy-to-read wording. Everything else must be as beginClosure has set it.
func (it editedItem) saysOnlyClosed() bool {
	w, c := it.buffer, &it.buffer.Edition.Content
	plain := signage.Edition{
		Content:  signage.Content{Kind: signage.Notice, Language: c.Language, Closes: true, At: c.At, Until: c.Until, Text: c.Text},
		Audience: it.office.newAudience(w.Unit),
		Schedule: signage.Schedule{Until: it.office.eventEnd(c)},
		Often:    true,
	}
	it.setClosureTitle(&plain.Content)

	isSentence := c.Text.Easy == "" && !strings.Contains(c.Text.PL+c.Text.EN+c.Text.UK, "\n")
	return isSentence && sameEdition(&plain, &w.Edition)
}

// entryTime returns the days and hours of a closure. The hours are zero for whole days. An entry has
// the same hours on all its days, so a closure with hours fits only if it is within one day.
func (ov *officeView) entryTime(c *signage.Content) (days calendar.Period, hours calendar.Span, fits bool) {
	first := ov.dateOf(c.At)
	last := ov.dateOf(max(c.At, c.Until-1)) // an end at midnight belongs to the day before
	days = calendar.Between(first, last)
	if ov.isWholeDays(c) {
		return days, hours, true
	}

	hours = calendar.Span{From: ov.minuteOfDay(c.At), To: calendar.AllDay().To}
	if ov.dateOf(c.Until) == first {
		hours.To = ov.minuteOfDay(c.Until)
	}
	return days, hours, isOnePeriod(c) && first == last
}

// entryIDOf returns a hash of an item's ID, so that the same item always makes the same entry.
func entryIDOf(item signage.ItemID) plan.EntryID {
	hash := fnv.New64a()
	fmt.Fprint(hash, item)
	return plan.EntryID(fmt.Sprintf("e%016x", hash.Sum64()))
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
	sv.list.offerUndo(e, done.notice)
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
