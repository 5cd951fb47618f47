package now

import (
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/queue"
)

// toReschedule returns the decision to change today's hours.
func (m Model) toReschedule() decision {
	s := &m.office.Queue
	before := s.Day.Span(m.cfg.Zone)
	hours, ok := calendartext.ReadHours(m.form.hours)
	change := queue.Rescheduled(&s.Plan, s.Day, hours, m.cfg.Zone)
	d := decision{
		fields:   []page.Block{{Kind: page.Field, ID: spanID, Text: phrase.T("now.field_hours"), Hint: phrase.T("now.hours_how"), Value: m.form.hours}},
		commands: []office.Command{change}, done: phrase.T("now.done.hours", "Hours", calendartext.Hours(hours)),
		back: []office.Command{queue.ChangeHours(s.Day.Again())}, undone: phrase.T("now.done.hours", "Hours", calendartext.Hours(before)),
		holds: func(s *queue.State) bool {
			return s.Day.Opens == change.Opens && s.Day.Closes == change.Closes && s.Day.Break == change.Break
		},
	}
	service, own, second := queue.SecondBreak(&s.Plan, s.Day, hours, m.cfg.Zone)
	switch {
	case !ok || !hours.Valid():
		d.fault = phrase.T("now.fault_hours")
	case hours == before:
		d.fault = phrase.T("now.fault_same_hours")
	case second:
		d.fault = phrase.T("now.fault_two_breaks", "Name", m.serviceName(service), "Hours", calendartext.Hours(calendar.Span{From: own.From, To: own.To}))
	default:
		d.effects = m.effectsOf(hours, change.Closes)
	}
	return d
}

// effectsOf describes the effects of new hours: until when tickets are issued, and when the last
// waiting resident will be served.
func (m Model) effectsOf(hours calendar.Span, closes queue.Moment) []phrase.Text {
	effects := []phrase.Text{phrase.T("now.effect.hours", "Hours", calendartext.Hours(hours))}
	if closes <= m.now {
		effects = append(effects, phrase.T("now.effect.hours_over"))
	}
	n, last := 0, queue.Moment(0)
	for _, w := range m.seen.tickets {
		n, last = n+1, max(last, w.Ends)
	}
	if n > 0 {
		effects = append(effects, phrase.Plural("now.effect.hours_waiting", n, "Time", m.clock(last)))
	}
	return effects
}

// toClose returns the decision to close the business day.
func (m Model) toClose() decision {
	waiting, kept, others := 0, 0, 0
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
		effects: []phrase.Text{phrase.T("now.effect.close")}, grave: true, commands: []office.Command{s.Closing(s.Day.Date)},
		done: phrase.T("now.done.close"), undone: phrase.T("now.done.open_again"),
		back:  []office.Command{s.Day.Again()},
		holds: func(s *queue.State) bool { return !s.Day.Open },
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

// toOpen returns the decision to open or reopen the business day.
func (m Model) toOpen() decision {
	day := queue.OpenedByHand(&m.office.Queue.Plan, m.now, m.cfg.Zone)
	d := decision{
		effects:  []phrase.Text{phrase.T("now.effect.open", "Time", m.closing(day.Closes))},
		commands: []office.Command{day}, done: phrase.T("now.done.open", "Time", m.closing(day.Closes)),
		back: []office.Command{m.office.Queue.Closing(day.Date)}, undone: phrase.T("now.done.close"),
		holds: func(s *queue.State) bool { return s.Day.Open },
	}
	if day.Date == m.office.Queue.Day.Date {
		d.effects = append(d.effects, phrase.T("now.effect.open_again"))
	}
	return d
}
