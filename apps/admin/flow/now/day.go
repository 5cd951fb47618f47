package now

import (
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/queue"
)

// dayAction returns the action that closes an open day, or opens a closed one.
func (m Model) dayAction() actionKind {
	if m.office.Queue.Day.Open {
		return closeDay
	}
	return openDay
}

func (pb *pageBuilder) addHoursField() {
	pb.Field("span", phrase.T("now.field_hours"), pb.form.hours, setter(pb, &pb.form.hours)).Hint = phrase.T("now.hours_how")
}

// hoursDecision returns the decision to change today's hours.
func (m Model) hoursDecision() decision {
	s := &m.office.Queue
	before := s.Day.Span(m.cfg.Zone)
	hours, ok := calendartext.ReadHours(m.form.hours)
	change := queue.Rescheduled(&s.Plan, s.Day, hours, m.cfg.Zone)
	d := decision{
		addFields: (*pageBuilder).addHoursField,
		commands:  []office.Command{change},
		done:      phrase.T("now.done.hours", "Hours", calendartext.Hours(hours)),
		undo:      []office.Command{queue.ChangeHours(s.Day.Again())},
		undone:    phrase.T("now.done.hours", "Hours", calendartext.Hours(before)),
		isInEffect: func(s *queue.State) bool {
			if s.Day.Amended != nil { // undoing would override a later entry
				return false
			}
			// Break is the day's first break, and Later holds any after it.
			hasSameBreaks := s.Day.Break == change.Break && s.Day.Later == change.Later
			return hasSameBreaks && s.Day.Opens == change.Opens && s.Day.Closes == change.Closes
		},
	}
	service, ownBreak, hasSecondBreak := queue.SecondBreak(&s.Plan, s.Day, hours, m.cfg.Zone)
	switch {
	case !ok || !hours.Valid():
		d.fault = phrase.T("now.fault_hours")
	case hours == before:
		d.fault = phrase.T("now.fault_same_hours")
	case hasSecondBreak && !m.hasCalendar():
		d.fault = phrase.T("now.fault_two_breaks", "Name", m.serviceName(service), "Hours", calendartext.Hours(calendar.Span{From: ownBreak.From, To: ownBreak.To}))
	default:
		d.effects = m.hoursEffects(hours, change.Closes)
	}
	return d
}

// hoursEffects describes the effects of new hours: until when tickets are issued, and when the last
// waiting resident will be served.
func (m Model) hoursEffects(hours calendar.Span, closes queue.Moment) []phrase.Text {
	effects := []phrase.Text{phrase.T("now.effect.hours", "Hours", calendartext.Hours(hours))}
	if closes <= m.now {
		effects = append(effects, phrase.T("now.effect.hours_over"))
	}
	n, last := 0, queue.Moment(0)
	for _, w := range m.waits.tickets {
		n++
		last = max(last, w.Ends)
	}
	if n > 0 {
		effects = append(effects, phrase.Plural("now.effect.hours_waiting", n, "Time", m.clock(last)))
	}
	return effects
}

// closeDayDecision returns the decision to close the business day.
func (m Model) closeDayDecision() decision {
	var waiting, kept, others int
	s := &m.office.Queue
	s.Live(func(t queue.Ticket) {
		switch {
		case s.Overnight(t):
			kept++
		case t.Phase == queue.Waiting:
			waiting++
		default:
			others++
		}
	})
	d := decision{
		effects: []phrase.Text{phrase.T("now.effect.close")}, isGrave: true, commands: []office.Command{s.Closing(s.Day.Date)},
		done: phrase.T("now.done.close"), undone: phrase.T("now.done.open_again"),
		undo:       []office.Command{s.Day.Again()},
		isInEffect: func(s *queue.State) bool { return !s.Day.Open && s.Day.Amended == nil },
	}
	if waiting > 0 {
		d.effects = append(d.effects, phrase.Plural("now.effect.close_waiting", waiting))
	}
	if others > 0 {
		d.effects = append(d.effects, phrase.Plural("now.effect.close_others", others))
	}
	if kept > 0 {
		d.effects = append(d.effects, phrase.Plural("now.effect.close_kept", kept))
	}
	d.effects = append(d.effects, phrase.T("now.effect.close_notes"))
	return d
}

// openDayDecision returns the decision to open or reopen the business day.
func (m Model) openDayDecision() decision {
	day := queue.OpenedByHand(&m.office.Queue.Plan, m.now, m.cfg.Zone)
	d := decision{
		effects:  []phrase.Text{phrase.T("now.effect.open", "Time", m.closingTime(day.Closes))},
		commands: []office.Command{day}, done: phrase.T("now.done.open", "Time", m.closingTime(day.Closes)),
		undo: []office.Command{m.office.Queue.Closing(day.Date)}, undone: phrase.T("now.done.close"),
		isInEffect: func(s *queue.State) bool { return s.Day.Open },
	}
	if day.Date == m.office.Queue.Day.Date {
		d.effects = append(d.effects, phrase.T("now.effect.open_again"))
	}
	return d
}
