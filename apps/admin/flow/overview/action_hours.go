package overview

import (
	"reflect"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Today's hours are normally changed by a calendar entry. A short form sets them by hand instead if
// the office has no calendar, if the user may not save that entry, or if today's hours have already
// been set by hand.

// setsHoursInCalendar reports whether today's hours are changed in the calendar's form.
func (m Model) setsHoursInCalendar() bool {
	if !m.office.Queue.Day.ByPlan {
		return false
	}
	save := queue.SaveEntry{Entry: m.todaysHoursEntry()}
	return m.office.Forbids(m.cfg.Self, m.client, save, m.now) == nil
}

// todaysHoursEntry returns the entry that gives the whole office other hours for today alone. If
// there is none, it returns a new entry without an ID or hours.
func (m Model) todaysHoursEntry() plan.CalendarEntry {
	today, _ := m.today()
	fresh := plan.CalendarEntry{What: plan.OtherHours, Who: plan.Subjects{Office: true}, When: calendar.Between(today, today)}
	for _, e := range m.planned.Entries() {
		isForToday := e.What == fresh.What && e.When.Bounds() == fresh.When.Bounds()
		if isForToday && reflect.DeepEqual(e.Who, fresh.Who) {
			return *e
		}
	}
	return fresh
}

// begin starts an action. It opens the action's form, or else asks to open the calendar's form.
func (m Model) begin(a actionKind) (Model, []Intent) {
	if a == changeHours && m.setsHoursInCalendar() {
		return m, []Intent{section.OpenCalendarEntry{Entry: m.todaysHoursEntry(), IsTodaysHours: true}}
	}
	return m.openForm(a), nil
}

// plannedHours returns today's hours according to the calendar, and the command that returns to
// them. ok is true only if today's hours were set by hand and the calendar opens the office today.
func (m Model) plannedHours() (hours calendar.Span, change queue.ChangeHours, ok bool) {
	day, opens := queue.PlannedDay(&m.office.Queue.Plan, m.planned.Date, m.cfg.Zone)
	running := m.office.Queue.Day
	ok = opens && !running.ByPlan && running.Date == day.Date
	planned := day.Day()
	return planned.Span(m.cfg.Zone), queue.ChangeHours(day), ok
}

func (pb *pageBuilder) addHoursField() {
	field := pb.Field("span", phrase.T("now.field_hours"), pb.form.hours, pb.setter(&pb.form.hours))
	field.Hint = phrase.T("now.hours_how")
	if planned, _, ok := pb.plannedHours(); ok {
		pb.SmallPrint(phrase.T("now.hours_by_hand", "Hours", calendartext.FormatHours(planned)))
	}
}

// hoursDecision returns the decision to change today's hours.
func (m Model) hoursDecision() decision {
	s := &m.office.Queue
	before := s.Day.Span(m.cfg.Zone)
	hours, ok := calendartext.ParseHours(m.form.hours)
	change := queue.Rescheduled(&s.Plan, s.Day, hours, m.cfg.Zone)

	// Typing the calendar's hours makes the day follow the calendar again.
	planned, toPlan, isByHand := m.plannedHours()
	returnsToPlan := isByHand && hours == planned
	if returnsToPlan {
		change = toPlan
	}

	d := decision{
		commands: []office.Command{change},
		done:     phrase.T("now.done.hours", "Hours", calendartext.FormatHours(hours)),
		undo:     []office.Command{queue.ChangeHours(s.Day.Again())},
		undone:   phrase.T("now.done.hours", "Hours", calendartext.FormatHours(before)),
		isInEffect: func(s *queue.State) bool {
			if s.Day.Amended != nil { // undoing would override a later entry
				return false
			}
			// Break is the day's first break, and Later holds any after it.
			hasSameBreaks := s.Day.Break == change.Break && s.Day.Later == change.Later
			return hasSameBreaks && s.Day.Opens == change.Opens && s.Day.Closes == change.Closes
		},
	}

	switch {
	case !ok || !hours.Valid():
		d.inputError = phrase.T("now.fault_hours")
	case hours == before && !returnsToPlan:
		d.inputError = phrase.T("now.fault_same_hours")
	default:
		d.effects = m.hoursEffects(hours, change.Closes)
	}
	return d
}

// hoursEffects describes the effects of new hours: until when tickets are issued, and when the last
// waiting resident will be served.
func (m Model) hoursEffects(hours calendar.Span, closes queue.Moment) []phrase.Text {
	effects := []phrase.Text{phrase.T("now.effect.hours", "Hours", calendartext.FormatHours(hours))}
	if closes <= m.now {
		effects = append(effects, phrase.T("now.effect.hours_over"))
	}

	var lastEnd queue.Moment
	for _, w := range m.waits.tickets {
		lastEnd = max(lastEnd, w.Ends)
	}
	if waiting := len(m.waits.tickets); waiting > 0 {
		effects = append(effects, phrase.Plural("now.effect.hours_waiting", waiting, "Time", m.clock(lastEnd)))
	}
	return effects
}
