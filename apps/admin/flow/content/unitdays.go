package content

import (
	"fmt"
	"hash/fnv"
	"slices"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/closures"
	"okienko/internal/text/hours"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

func onlyUnit(u plan.UnitID) plan.Subjects { return plan.Subjects{Units: []plan.UnitID{u}} }

// keepsDays reports whether the user can make the calendar's entries for a unit.
func (m *Model) keepsDays(u plan.UnitID) bool {
	return m.level >= plan.StaffLevel && m.canClose(u) && m.may(plan.PublishContent, u)
}

// closureEntry returns the work as an entry of the calendar. It is false if that would lose anything that she has
// given, such as a picture or other screens: the work then remains a notice that closes.
func (m *Model) closureEntry() (plan.CalendarEntry, bool) {
	w, c := &m.work, &m.work.Post.Content
	if _, isStored := m.signage.Item(w.Item); isStored || !c.Closes || !m.keepsDays(w.Unit) {
		return plan.CalendarEntry{}, false
	}
	plain := signage.Post{
		Content:  signage.Content{Kind: signage.Notice, Language: c.Language, Closes: true, At: c.At, Until: c.Until, Text: c.Text},
		Audience: signage.Audience{Units: []plan.UnitID{w.Unit}}, Schedule: signage.Schedule{Until: m.eventEnd(c)}, Often: true,
	}
	m.setClosureTitle(&plain.Content)
	id := fnv.New64a()
	fmt.Fprint(id, w.Item)
	first, last := m.dateOf(c.At), m.dateOf(max(c.At, c.Until-1))
	e := plan.CalendarEntry{
		ID: plan.EntryID(fmt.Sprintf("e%016x", id.Sum64())), What: plan.Closed, Who: onlyUnit(w.Unit), When: calendar.Between(first, last),
		Sentence: plan.Names{PL: c.Text.PL, EN: c.Text.EN, UK: c.Text.UK}.Marked(m.plan.Language),
	}
	if !m.isWholeDays(c) {
		if e.During = (calendar.Span{From: m.minuteOfDay(c.At), To: calendar.AllDay().To}); m.dateOf(c.Until) == first {
			e.During.To = m.minuteOfDay(c.Until)
		}
	}
	isSentence := c.Text.Easy == "" && !strings.Contains(c.Text.PL+c.Text.EN+c.Text.UK, "\n")
	return e, isOnePeriod(c) && (m.isWholeDays(c) || first == last) && isSentence && samePost(&plain, &w.Post) && len(m.plan.CheckEntry(e)) == 0
}

func (m *Model) saveClosure(e plan.CalendarEntry) {
	// A unit without hours has no open day to compare, so this asks only whether another closure says as much.
	isClosed := func(o plan.CalendarEntry) bool {
		hasHours := !o.During.Valid() || e.During.Valid() && e.During.Within(o.During) == e.During
		hasDays := o.When.Weekdays == nil && slices.ContainsFunc(o.When.Days, func(r calendar.Range) bool { return r.Includes(e.When.Bounds()) })
		return o.What == plan.Closed && slices.Contains(o.Who.Units, m.work.Unit) && hasDays && hasHours
	}
	switch {
	case slices.ContainsFunc(m.plan.Calendar, isClosed):
		m.nav.Warn(phrase.T("unitdays.exists"))
	case m.dateOf(m.now).DaysUntil(e.When.Bounds().From) > closures.NoticeDays:
		m.send(queue.SaveEntry{Entry: e}, m.work.Ref, phrase.T("unitdays.saved_ahead"))
	default:
		m.send(queue.SaveEntry{Entry: e}, m.work.Ref, phrase.T("unitdays.saved"))
	}
}

func (m *Model) onClosureSaved(s job, e plan.CalendarEntry) {
	if m.forget(s.by, s.item.Item); s.by != m.owner {
		return
	}
	if m.work.Item == s.item.Item {
		m.goHome()
	}
	m.undo = undoable{entry: &e, notice: s.notice}
	m.nav.Inform(s.notice)
}

// undoClosure returns the function that removes an entry, or nil if somebody has changed it since.
func (m *Model) undoClosure(saved plan.CalendarEntry) func() {
	e, exists := m.plan.Entry(saved.ID)
	if !exists || !queue.SameEntry(e, m.plan.Tidied(saved)) {
		return nil
	}
	return func() {
		m.send(queue.RemoveEntry{Entry: e.ID, Version: e.Version}, signage.Ref{}, phrase.T("unitdays.removed"))
	}
}

// closureButtons lead to the entries that the unit's screens announce, since those are not in the list.
func (pb *pageBuilder) closureButtons() {
	unit, today := pb.homeUnit(pb.unit), pb.dateOf(pb.now)
	if !pb.keepsDays(unit) {
		return
	}
	var buttons []screen.Item
	for e := range closures.Announced(pb.plan, unit, today) {
		days := strings.TrimSpace(hours.When(e.When, today, pb.win.Lang) + " " + calendartext.Hours(e.During))
		buttons = append(buttons, pb.Button(fmt.Sprint("closure_", len(buttons)), phrase.T("unitdays.change", "Days", days), func() { pb.request(section.OpenEntry{Entry: *e}) }))
	}
	if len(buttons) > 0 {
		pb.Actions("closures", buttons...)
	}
}

// hoursAdvice says who changes the hours that the item shows, or leads to the calendar.
func (pb *pageBuilder) hoursAdvice() {
	switch unit := pb.work.Unit; {
	case pb.keepsDays(unit):
		pb.SmallPrint(phrase.T("unitdays.hours_hint"))
		pb.Actions("hours", pb.Button("change_hours", phrase.T("unitdays.hours"), func() {
			pb.request(section.OpenEntry{Entry: plan.CalendarEntry{What: plan.OtherHours, Who: onlyUnit(unit)}})
		}))
	case unit != "" && pb.level >= plan.StaffLevel:
		pb.SmallPrint(phrase.T("unitdays.hours_ask"))
	default:
		pb.SmallPrint(phrase.T("editor.hours_hint"))
	}
}
