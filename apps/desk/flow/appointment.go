package flow

import (
	"strings"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
)

// A walk-in may have an appointment recorded elsewhere. A booked ticket queues from its
// appointment time, so the clerk enters that time. The queue's rule decides whether it is still
// valid, and the result is shown before the ticket is issued.

// askHour switches the field to the appointment time.
func (m Model) askHour() Model {
	said := ""
	if m.ask.booked != 0 {
		said = m.clock(m.ask.booked)
	}
	return m.turnPage(hourPage, said)
}

// sayHour stores the appointment time and returns to the main page. An empty field means no
// appointment.
func (m Model) sayHour() Model {
	hour, ok := m.parseHour(m.ask.typed)
	if !ok {
		m.line = warn("desk.reason_no_hour")
		return m
	}
	m.ask.booked = hour
	return m.turnBack()
}

// parseHour parses a time today, such as "10:30", "10.30", "1030" or "10". Empty text yields zero.
func (m Model) parseHour(text string) (queue.Moment, bool) {
	if strings.TrimSpace(text) == "" {
		return 0, true
	}
	clock, ok := calendartext.ReadTime(text)
	if !ok {
		return 0, false
	}
	today := m.now.Time().In(m.cfg.Zone)
	return queue.At(time.Date(today.Year(), today.Month(), today.Day(), 0, int(clock), 0, 0, m.cfg.Zone)), true
}

// hourItem returns the Hour button, showing the appointment time and whether the person is early
// or late.
func (m Model) hourItem() screen.Item {
	it, booked := m.item(Hour), m.ask.booked
	if booked == 0 {
		return it
	}
	label := "desk.booked_for"
	switch it.On = m.office.OnTime(booked, m.now); {
	case it.On:
	case booked > m.now:
		label = "desk.booked_early"
	default:
		label = "desk.booked_late"
	}
	it.Label = phrase.T(label, "Time", m.clock(booked))
	return it
}

// hourShown returns the prompt for the appointment time.
func (m Model) hourShown() Line {
	yes := m.item(Accept)
	yes.Primary, yes.Label = true, phrase.T("desk.do.keep")
	return Line{Field: m.field("desk.ask_hour", ""), Items: []screen.Item{yes, m.cancelItem()}}
}
