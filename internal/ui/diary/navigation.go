package diary

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/diary/finder"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/calendar"
)

// Day returns the chosen day.
func (m Model) Day(s session.Session) calendar.Date { return m.content(s).query.day }

// Listed returns the appointments in the list: the chosen day's, the search results, or the call
// list.
func (m Model) Listed(s session.Session) []booking.Seat { return m.content(s).seats }

// Selected returns the selected appointment, or false if the selected row is not an appointment.
func (m Model) Selected(s session.Session) (booking.Booking, bool) {
	for _, seat := range m.Listed(s) {
		if string(seat.ID) == m.selected {
			return seat.Booking, true
		}
	}
	return booking.Booking{}, false
}

// StepDay shows the nearest earlier (-1) or later (1) day that is today or has appointments.
func (m *Model) StepDay(s session.Session, direction int) []Intent {
	from := m.Day(s)
	best := calendar.Date{}
	// Compare returns -1 or 1, like direction. A nearer day lies between the shown day and the best one so far.
	isNearer := func(d calendar.Date) bool {
		isOnTheWay := d.Compare(from) == direction
		comesBeforeBest := best.IsZero() || best.Compare(d) == direction
		return isOnTheWay && comesBeforeBest
	}

	if isNearer(s.Today()) {
		best = s.Today()
	}
	for _, b := range s.Bookings.Bookings {
		d := s.Bookings.Zone.Date(b.At)
		isBooked := b.Code != "" && b.Phase != booking.Cancelled // a time that is only held has no code yet
		if isBooked && isNearer(d) && m.scope.has(s, b) {
			best = d
		}
	}

	m.line = page.StatusLine{}
	if best.IsZero() {
		m.line.Text = phrase.T("agenda.no_other_day")
		return nil
	}

	m.showDay(s, best)
	m.revealSelection(s)
	return m.refresh(s)
}

// showDay turns to a day, and ends any search. Today is stored as zero, so that the diary moves on at midnight.
func (m *Model) showDay(s session.Session, d calendar.Date) {
	if d == s.Today() {
		d = calendar.Date{}
	}

	m.day = d
	m.selected = ""
	m.text = ""
	m.search = finder.ContactSearch{}
	m.isCallListShown = false
}

// MoveSelection moves the selection by some rows: among the suggestions of the open card, or else
// in the diary's list.
func (m *Model) MoveSelection(s session.Session, by int) {
	if !m.Card.IsOpen() {
		m.step(s, by)
		return
	}

	key := card.Down
	if by < 0 {
		key = card.Up
		by = -by
	}
	for range by {
		m.Card.Update(s, key)
	}
}

// step moves the selection in the list, and stops at either end.
func (m *Model) step(s session.Session, by int) {
	if c := m.content(s); len(c.rows) > 0 {
		m.selected = c.rows[max(0, min(c.index(m.selected)+by, len(c.rows)-1))].ID
		m.revealSelection(s)
	}
}

// Enter passes the Enter key to the side panel. If that is closed, it opens the selected row.
func (m *Model) Enter(s session.Session) []Intent {
	m.line = page.StatusLine{}
	switch {
	case m.Card.IsOpen():
		return m.Update(s, card.Enter)
	case m.block.isOpen():
		return m.enterBlock(s)
	case m.erasure.isOpen:
		m.line.Text = phrase.T("diary.erasure.press_button")
		return nil
	}
	return m.openRow(s, m.selected)
}

// openRow does what a click on a visible row or box does. It ignores the row of a ticket, which the
// host opens.
func (m *Model) openRow(s session.Session, id string) []Intent {
	c := m.content(s)
	isInWeek := slices.ContainsFunc(c.days, func(d page.DiaryDay) bool { return boxIndex(d, id) >= 0 })
	isInSight := isInWeek || c.index(id) >= 0
	if id == "" || !isInSight {
		return nil
	}

	if entry, isBlock := entryOfRow(id); isBlock {
		m.openBlock(s, entry)
		return nil
	}
	if department, isDepartment := finder.DepartmentOfRow(id); isDepartment {
		return m.chooseDepartment(s, department)
	}
	if id == finder.ContactsRow {
		return m.searchContacts(s)
	}
	return m.Open(s, booking.ID(id))
}

// Escape goes one step back. It returns false if only the diary itself is left to close.
func (m *Model) Escape(s session.Session) bool {
	m.line = page.StatusLine{}
	switch {
	case m.Card.IsOpen():
		m.Card.Update(s, card.Escape)
		m.ensureSelection(m.content(s)) // the diary's own list may have changed behind the card's day
	case m.block.isOpen():
		m.block = blockForm{}
	case m.erasure.isOpen:
		m.erasure = erasureForm{}
	case m.isCallListShown:
		m.showDay(s, m.Day(s))
		m.selected = m.content(s).first
	default:
		return false
	}
	return true
}
