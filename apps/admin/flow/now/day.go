package now

import (
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/queue"
)

// toReschedule returns the decision to change today's hours.
func (m Model) toReschedule() decision {
	day := m.office.Queue.Day
	d := decision{
		glyph: "clock",
		fields: []page.Block{
			{Kind: page.Field, ID: opensID, Text: phrase.T("now.field_opens"), Value: m.form.opens, Half: true},
			{Kind: page.Field, ID: closesID, Text: phrase.T("now.field_closes"), Value: m.form.closes, Half: true},
		},
		effects: []phrase.Text{phrase.T("now.effect.hours_now", "From", m.clock(day.Opens), "To", m.closing(day.Closes))},
	}
	opens, okA := m.atTime(m.form.opens)
	closes, okB := m.atTime(m.form.closes)
	change := m.change(opens, closes)
	d.commands = []office.Command{change}
	switch {
	case !okA || !okB:
		d.fault = phrase.T("now.fault_hours")
	case closes <= opens:
		d.fault = phrase.T("now.fault_hours_order")
	case opens == day.Opens && closes == day.Closes:
		d.fault = phrase.T("now.fault_same_hours")
	default:
		d.effects = append(d.effects, m.effectsOf(opens, closes)...)
	}
	d.done = phrase.T("now.done.hours", "From", m.clock(opens), "To", m.closing(closes))
	d.back = []office.Command{queue.ChangeHours{Date: day.Date, Opens: day.Opens, Closes: day.Closes, Hours: day.Hours, ByPlan: day.ByPlan}}
	d.undone = phrase.T("now.done.hours", "From", m.clock(day.Opens), "To", m.closing(day.Closes))
	d.holds = func(s *queue.State) bool { return s.Day.Opens == opens && s.Day.Closes == closes }
	return d
}

// atTime parses a typed time of day on the date of the business day.
func (m Model) atTime(text string) (queue.Moment, bool) {
	date, err := calendar.ParseDate(m.office.Queue.Day.Date)
	if err != nil {
		return 0, false
	}
	t, ok := calendartext.ReadTime(text)
	return queue.At(time.Date(date.Year, date.Month, date.Day, 0, int(t), 0, 0, m.cfg.Zone)), ok
}

// change returns the command that sets new hours. A service's own hours are clamped to them, and
// move with them where the service opens or closes with the day. They are taken from the plan, so
// extending the day restores hours that were cut short earlier.
func (m Model) change(opens, closes queue.Moment) queue.ChangeHours {
	day := m.office.Queue.Day
	c := queue.ChangeHours{Date: day.Date, Opens: opens, Closes: closes}
	planned := m.planned()
	for _, h := range planned.Hours {
		if h.Closes <= h.Opens { // it does not open today
			c.Hours = append(c.Hours, h)
			continue
		}
		if h.Opens == planned.Opens {
			h.Opens = opens
		}
		if h.Closes == planned.Closes {
			h.Closes = closes
		}
		h.Opens, h.Closes = max(h.Opens, opens), min(h.Closes, closes)
		if h.Closes <= h.Opens {
			h.Opens, h.Closes = 0, 0
		}
		c.Hours = append(c.Hours, h)
	}
	return c
}

// planned returns the business day as planned. It returns the zero value for an unplanned day or
// one opened after its planned hours; services then follow the day's hours.
func (m Model) planned() queue.OpenDay {
	day := m.office.Queue.Day
	date, err := calendar.ParseDate(day.Date)
	if err != nil {
		return queue.OpenDay{}
	}
	planned, open := queue.PlannedDay(&m.office.Queue.Plan, date, m.cfg.Zone)
	if !open || day.Opens >= planned.Closes {
		return queue.OpenDay{}
	}
	return planned
}

// effectsOf describes the effects of new hours: until when tickets are issued, and when the last
// waiting resident will be served.
func (m Model) effectsOf(opens, closes queue.Moment) []phrase.Text {
	effects := []phrase.Text{phrase.T("now.effect.hours", "From", m.clock(opens), "To", m.closing(closes))}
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
		effects: []phrase.Text{phrase.T("now.effect.close")}, grave: true, glyph: "door", commands: []office.Command{s.Closing(s.Day.Date)},
		done: phrase.T("now.done.close"), undone: phrase.T("now.done.open_again"),
		back:  []office.Command{queue.OpenDay{Date: s.Day.Date, Opens: s.Day.Opens, Closes: s.Day.Closes, Hours: s.Day.Hours, ByPlan: s.Day.ByPlan}},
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
		effects: []phrase.Text{phrase.T("now.effect.open", "Time", m.closing(day.Closes))}, glyph: "door",
		commands: []office.Command{day}, done: phrase.T("now.done.open", "Time", m.closing(day.Closes)),
		back: []office.Command{m.office.Queue.Closing(day.Date)}, undone: phrase.T("now.done.close"),
		holds: func(s *queue.State) bool { return s.Day.Open },
	}
	if day.Date == m.office.Queue.Day.Date {
		d.effects = append(d.effects, phrase.T("now.effect.open_again"))
	}
	return d
}
