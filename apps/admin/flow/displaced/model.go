package displaced

import (
	"maps"
	"slices"
	"strconv"

	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/queue"
	"okienko/office/trace"
)

// Intent is a side effect that Update requests: feed.Send or OpenContacts.
type Intent = any

// OpenContacts asks a member for the contacts of bookings. The result is Contacts.
type OpenContacts struct{ Bookings []booking.ID }

// Contacts is the result of OpenContacts, or why there is none.
type Contacts struct {
	Asked []booking.ID
	Found map[booking.ID]booking.Contact
	Why   phrase.Text
}

// List is what the pages show.
type List struct {
	Calendar
	People []booking.Booking
	Now    queue.Moment
	Lang   string
}

// Model is the state of one visit to the list. Its owner drops it on leaving, and the contacts with
// it. The zero value is ready for use.
type Model struct {
	chosen   booking.ID
	contacts map[booking.ID]booking.Contact // has an entry for each that was asked for
	asking   bool                           // for contacts
	moving   bool                           // the page of free times is shown
	days     []booking.Day
	day      int // index in days
	to       queue.Moment
	warned   booking.ID // the next press cancels this one
	pending  string     // tag of the command in flight
	done     phrase.Text
	line     page.Line

	turned map[booking.ID]bool // bookings of a flood whose tick the manager has changed
}

// The lists and buttons of the pages.
const (
	BackID = "back" // on the first page, its owner handles it

	peopleID   = "displaced"
	daysID     = "days"
	timesID    = "times"
	contactsID = "contacts"
	moveID     = "move"
	moveToID   = "move_to"
	cancelID   = "cancel"
	stayID     = "stay"
)

// Update applies user input, Contacts or feed.Answered. Its intents are OpenContacts and feed.Send.
func (m Model) Update(msg any, l List) (Model, []Intent) {
	switch msg := msg.(type) {
	case Contacts:
		return m.opened(msg), nil
	case feed.Answered:
		return m.answered(msg, l), nil
	case page.Picked:
		return m.picked(msg), nil
	case page.Pressed:
		if m.pending == "" {
			return m.pressed(msg.ID, l)
		}
	}
	return m, nil
}

// person returns the selected booking, or else the first.
func (m Model) person(l List) (booking.Booking, bool) {
	if len(l.People) == 0 {
		return booking.Booking{}, false
	}
	return l.People[max(0, slices.IndexFunc(l.People, func(b booking.Booking) bool { return b.ID == m.chosen }))], true
}

func (m Model) picked(p page.Picked) Model {
	m.line, m.warned = page.Line{}, ""
	switch p.ID {
	case peopleID:
		m.chosen = booking.ID(p.Row)
	case floodID:
		m.turned = m.turn(booking.ID(p.Row))
	case daysID:
		m.day, m.to = max(0, slices.IndexFunc(m.days, func(d booking.Day) bool { return d.Date.String() == p.Row })), 0
	case timesID:
		at, _ := strconv.ParseInt(p.Row, 10, 64) // zero is no time
		m.to = queue.Moment(at)
	}
	return m
}

func (m Model) pressed(id string, l List) (Model, []Intent) {
	b, some := m.person(l)
	again := m.warned == b.ID
	m.line, m.warned = page.Line{}, ""
	switch {
	case id == allID || id == noneID:
		m.turned = tickAll(l, id == allID)
	case id == reopenID:
		return m.reopen(l, again)
	case id == stayID:
		m.moving = false
	case id == moveToID && m.to == 0:
		m.line = page.Warn("displaced.line_no_time")
	case id == moveToID: // the chosen one, even if they have left the list meanwhile
		return m.send(booking.Move{Booking: m.chosen, At: m.to, ByStaff: booking.ByStaff}, l, phrase.T("displaced.line_moved", "When", l.when(m.to, l.Lang)))
	case !some:
	case id == contactsID && !m.asking && len(m.unopened(l)) > 0:
		m.asking, m.line = true, page.Line{Text: phrase.T("admin.line_running")}
		return m, []Intent{OpenContacts{m.unopened(l)}}
	case id == dismissID:
		return m.dismiss(l, b)
	case id == dismissAllID:
		return m.dismiss(l, l.People...)
	case id == moveID:
		m.chosen, m.moving, m.days, m.to = b.ID, true, l.freeDays(b, l.Now), 0
		m.day = nearest(m.days, b.At)
	case id == cancelID && !again:
		m.warned, m.line = b.ID, page.Warn("displaced.line_cancel_again", "When", l.when(b.At, l.Lang))
	case id == cancelID:
		return m.send(booking.Cancel{Booking: b.ID, ByStaff: booking.ByStaff}, l, phrase.T("displaced.line_cancelled", "When", l.when(b.At, l.Lang)))
	}
	return m, nil
}

// nearest returns the first day with a free time that is not before at, or else the last day.
// Whoever has booked for next week can seldom come today.
func nearest(days []booking.Day, at queue.Moment) int {
	for i, d := range days {
		if slices.ContainsFunc(d.Free, func(free queue.Moment) bool { return free >= at }) {
			return i
		}
	}
	return max(0, len(days)-1)
}

// unopened returns the bookings whose contacts are not shown yet, as many as one question may have.
func (m Model) unopened(l List) (ids []booking.ID) {
	for _, b := range l.People {
		if _, asked := m.contacts[b.ID]; !asked && !b.Contact.IsZero() && !b.Lost && len(ids) < trace.MaxContacts {
			ids = append(ids, b.ID)
		}
	}
	return ids
}

func (m Model) opened(c Contacts) Model {
	if !m.asking {
		return m
	}
	m.asking, m.line = false, page.Line{}
	if !c.Why.Empty() {
		m.line = page.Line{Weight: page.Warning, Text: c.Why}
		return m
	}
	all := make(map[booking.ID]booking.Contact)
	maps.Copy(all, m.contacts)
	for _, id := range c.Asked {
		all[id] = c.Found[id]
	}
	m.contacts = all
	return m
}

func (m Model) send(c office.Command, l List, done phrase.Text) (Model, []Intent) {
	m.pending, m.done = "displaced-"+c.Kind()+"-"+strconv.FormatInt(int64(l.Now), 10), done
	m.line = page.Line{Text: phrase.T("admin.line_running")}
	return m, []Intent{feed.Send{Tag: m.pending, Command: c}}
}

func (m Model) answered(a feed.Answered, l List) Model {
	if m.pending == "" || a.Tag != m.pending {
		return m
	}
	m.pending = ""
	switch {
	case a.Lost:
		m.line = page.Warn("admin.line_lost")
	case a.Answer.Refusal != nil:
		m.line = page.Line{Weight: page.Warning, Text: refusal.Text(a.Answer.Refusal)}
		if b, known := l.bookings.Booking(m.chosen); known && m.moving {
			m.days, m.to = l.freeDays(b, l.Now), 0
			m.day = max(0, min(m.day, len(m.days)-1))
		}
	default:
		m.moving, m.line = false, page.Line{Text: m.done}
	}
	return m
}
