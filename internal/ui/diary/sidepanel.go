package diary

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/status/feed"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
)

// The side panel shows one card at a time, but a second card may exist: a half-made booking that
// was put aside when the clerk opened something else. Both may await answers, so each card has a
// number, which is added to the tags of its requests.

// HasSidePanel reports whether the card or one of the diary's forms is open.
func (m Model) HasSidePanel() bool { return m.Card.IsOpen() || m.block.isOpen() || m.erasure.isOpen }

// SidePanel returns the page of the side panel, or false if that is closed.
func (m Model) SidePanel(s session.Session) (page.Page, bool) {
	switch {
	case m.Card.IsOpen():
		return m.withPrinting(s, m.Card.Page(s)), true
	case m.block.isOpen():
		pb := m.newPage(s)
		pb.blockPage()
		return pb.page, true
	case m.erasure.isOpen:
		pb := m.newPage(s)
		pb.erasurePage()
		return pb.page, true
	}
	return page.Page{}, false
}

// SidePanelFocusSeq is like [Model.FocusSeq] for the side panel. It changes with each new card, and
// when a card moves its focus.
func (m Model) SidePanelFocusSeq() int {
	const movesPerCard = 1024 // more than a card is likely to make, so that two cards give different results
	return m.cardNo*movesPerCard + m.Card.FocusSeq()
}

// Open opens the card of an appointment, and turns to its day unless it is listed.
func (m *Model) Open(s session.Session, id booking.ID) []Intent {
	m.isShown = true
	b, exists := s.Bookings.Booking(id)
	isOpen := m.Card.IsOpen() && m.Card.Booking() == id
	if !exists || isOpen {
		return m.refresh(s)
	}
	if !m.closeSidePanel() {
		return m.refresh(s)
	}

	// The clerk may have put a new appointment's card aside before the office confirmed it. The appointment now exists, so
	// that card is no longer needed.
	if m.aside.Booking() == id {
		m.aside = card.Model{}
	}

	m.turnTo(s, b)
	opened, intents := card.Open(s, id)
	m.setCard(opened)
	return append(m.tagCardIntents(m.cardNo, intents), m.refresh(s)...)
}

// Book begins a new appointment, or returns to a half-made one.
func (m *Model) Book(s session.Session) []Intent { return m.BookFrom(s, card.Prefill{}) }

// BookFrom is Book with something chosen already. If the clerk has put a half-made appointment aside, that one reopens instead
// and start is ignored, so that her work is not lost.
func (m *Model) BookFrom(s session.Session, start card.Prefill) []Intent {
	m.isShown = true
	if why := whyNoBooking(s); !why.Empty() {
		m.warn(why)
		return m.refresh(s)
	}

	hasRoom := m.closeSidePanel()
	switch {
	case !hasRoom: // closeSidePanel has shown why
	case m.aside.IsOpen():
		m.Card = m.aside
		m.cardNo = m.asideNo
		m.aside = card.Model{}
		if start.At != 0 { // she has clicked on a time, and must learn why the card shows another
			m.line = page.Warn("diary.finish_card")
		}
	default:
		shown, _ := m.scope.department(s) // zero if the diary shows several
		start.Department = cmp.Or(start.Department, shown.ID)
		m.setCard(card.New(s, start))
	}
	return m.refresh(s)
}

// LateBooking returns an appointment that was booked from this window, but whose code nobody has seen. That happens when the
// clerk leaves the card before the office confirms the booking.
func (m Model) LateBooking(s session.Session) (booking.Booking, bool) {
	for _, id := range m.unseen {
		isInSight := m.isShown && m.Card.IsOpen() && m.Card.Booking() == id
		b, _ := s.Bookings.Booking(id)
		if b.Phase == booking.Booked && !isInSight && (s.Sees(b) == booking.InFull || s.MayBook(b.Service)) {
			return b, true
		}
	}
	return booking.Booking{}, false
}

// setCard shows c under a new number.
func (m *Model) setCard(c card.Model) {
	m.serial++
	m.Card = c
	m.cardNo = m.serial
}

func (m *Model) hasUnsavedWork() bool {
	return m.Card.IsOpen() && (m.Card.HasChanges() || m.Card.IsBusy())
}

// putAside closes the card of a new appointment, and keeps it if anything would be lost.
func (m *Model) putAside() {
	if !m.Card.IsOpen() || !m.Card.IsNew() {
		return
	}

	if m.hasUnsavedWork() {
		m.aside = m.Card
		m.asideNo = m.cardNo
	}
	m.Card = card.Model{}
}

// closeSidePanel closes the card or the form, and reports whether it could. If an existing
// appointment's card has unsaved work, it stays open and the clerk is warned.
func (m *Model) closeSidePanel() bool {
	m.putAside()
	if m.hasUnsavedWork() {
		m.line = page.Warn("diary.finish_card")
		return false
	}
	m.Card = card.Model{}
	m.block = blockForm{}
	m.erasure = erasureForm{}
	return true
}

// turnTo selects an appointment, and turns to its day unless it is listed already.
func (m *Model) turnTo(s session.Session, b booking.Booking) {
	if m.contentFor(s, cardKey{}).index(string(b.ID)) < 0 {
		m.showDay(s, s.Bookings.Zone.Date(b.At))
	}
	m.selected = string(b.ID)
}

// refreshCard brings the card up to date. After a booking or a move, the week turns to the appointment, but only once,
// so that the clerk can look at other days while the card is open.
func (m *Model) refreshCard(s session.Session) []Intent {
	if !m.Card.IsOpen() {
		m.Card = card.Model{}
		return nil
	}
	intents := m.tagCardIntents(m.cardNo, m.Card.Refresh(s))

	// Once the card shows the saved appointment, the clerk has seen its code.
	if i := slices.Index(m.unseen, m.Card.Booking()); i >= 0 && !m.Card.IsNew() {
		m.unseen = slices.Delete(slices.Clone(m.unseen), i, i+1)
	}

	if !m.Card.ShowsCode() || m.isCallListShown {
		return intents
	}

	b, exists := s.Bookings.Booking(m.Card.Booking())
	hasTurned := m.turnedTo.ID == b.ID && m.turnedTo.At == b.At
	if exists && !hasTurned {
		m.turnedTo.ID = b.ID
		m.turnedTo.At = b.At
		m.turnTo(s, b)
	}
	return intents
}

// updateCard passes a message to the visible card.
func (m *Model) updateCard(s session.Session, msg any) []Intent {
	return m.updateCardNo(s, m.cardNo, msg)
}

// updateCardNo passes a message to the card with a number, whether that is visible, put aside or held.
// It does nothing if that card has been closed.
func (m *Model) updateCardNo(s session.Session, cardNo int, msg any) []Intent {
	switch {
	case cardNo == m.cardNo && m.Card.IsOpen():
		return m.trackSlips(s, m.tagCardIntents(cardNo, m.Card.Update(s, msg)))
	case cardNo == m.asideNo && m.aside.IsOpen():
		return m.tagCardIntents(cardNo, m.aside.Update(s, msg))
	}
	return m.updateHeld(s, cardNo, msg)
}

// tagCardIntents adds a card's number to the tags of its intents, so that a late answer cannot
// reach the next caller's card. It also records each new booking as unseen, until a card has shown
// it.
func (m *Model) tagCardIntents(cardNo int, intents []Intent) []Intent {
	suffix := "#" + strconv.Itoa(cardNo)
	for i, intent := range intents {
		switch intent := intent.(type) {
		case feed.Send:
			if c, books := intent.Command.(booking.BookByStaff); books && !slices.Contains(m.unseen, c.Booking) {
				m.unseen = append(slices.Clip(m.unseen), c.Booking)
			}
			intent.Tag += suffix
			intents[i] = intent
		case session.Seal:
			intent.Tag += suffix
			intents[i] = intent
		case session.OpenContacts:
			intent.Tag += suffix
			intents[i] = intent
		}
	}
	return intents
}

// cutCardNo splits a tag from tagCardIntents into the card's own tag and the card's number. If the
// host has called Model.Card directly, the tag has no number and belongs to the visible card.
func (m *Model) cutCardNo(tag string) (string, int) {
	tag, digits, _ := strings.Cut(tag, "#")
	if cardNo, err := strconv.Atoi(digits); err == nil {
		return tag, cardNo
	}
	return tag, m.cardNo
}
