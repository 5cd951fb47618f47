package appointments

import (
	"slices"
	"strconv"

	"okienko/apps/admin/flow/displaced"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/booking"
	"okienko/office/queue"
)

const (
	daysID   = "days"
	timesID  = "times"
	moveToID = "move_to"
)

// move is the form that gives an appointment another time.
type move struct {
	of   booking.Booking
	days []booking.Day
	day  int // index in days
	to   queue.Moment
}

// newMove begins on the first day with a free time that is not before from, or else on the last.
// Whoever has booked for next week can seldom come today.
func (m Model) newMove(b booking.Booking, from queue.Moment, w section.Window) move {
	v := move{of: b, days: m.calendar.FreeDays(b, w.Now)}
	for v.day = range v.days {
		if slices.ContainsFunc(v.days[v.day].Free, func(free queue.Moment) bool { return free >= from }) {
			break
		}
	}
	return v
}

func (v move) picked(p page.Picked) move {
	switch p.ID {
	case daysID:
		v.day, v.to = max(0, slices.IndexFunc(v.days, func(d booking.Day) bool { return d.Date.String() == p.Row })), 0
	case timesID:
		at, _ := strconv.ParseInt(p.Row, 10, 64) // zero is no time
		v.to = queue.Moment(at)
	}
	return v
}

func (m Model) sendMove(w section.Window) (Model, []Intent) {
	v := m.move
	if v.to == 0 {
		m.nav.Warn(phrase.T("displaced.line_no_time"))
		return m, nil
	}
	done := phrase.T("displaced.line_moved", "When", m.calendar.When(v.to, w.Lang))
	return m.send(job{done, v.of.ID}, booking.Move{Booking: v.of.ID, At: v.to, ByStaff: booking.ByStaff})
}

func (m Model) movePage(w section.Window) page.Page {
	v, c := m.move, m.calendar
	p := page.Page{
		Focus: daysID, Buttons: []screen.Item{back()},
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.Words(c.Service(v.of.Service, w.Lang))},
			{Kind: page.Body, Text: phrase.T("displaced.was", "When", c.When(v.of.At, w.Lang), "Contact", i18n.Say(w.Lang, m.people.Reach(v.of)))},
		},
	}
	if len(v.days) == 0 {
		p.Left = append(p.Left, page.Block{Kind: page.Note, Weight: page.Warning, Text: phrase.T("displaced.no_times")})
		return p
	}
	days := page.Block{Kind: page.Select, ID: daysID, Half: true, Text: phrase.T("appointments.date")}
	times := page.Block{Kind: page.Select, ID: timesID, Half: true, Text: phrase.T("appointments.time"), Empty: phrase.T("now.choose")}
	for i, d := range v.days {
		days.Rows = append(days.Rows, page.Row{ID: d.Date.String(), Text: phrase.Words(displaced.Day(w.Lang, d.Date)), On: i == v.day})
	}
	for _, at := range v.days[v.day].Free {
		times.Rows = append(times.Rows, page.Row{ID: strconv.FormatInt(int64(at), 10), Text: phrase.Words(c.Clock(at)), On: at == v.to})
	}
	do := page.Primary(moveToID, phrase.T("displaced.do_move"), "")
	do.Value = moveKey
	p.Left, p.Buttons = append(p.Left, days, times, page.Block{Kind: page.Quiet, Text: phrase.T("displaced.move_how")}), append(p.Buttons, do)
	return p
}
