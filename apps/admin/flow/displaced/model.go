package displaced

import (
	"maps"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/queue"
	"okienko/office/trace"
)

// Intent is a side effect that Update requests: OpenContacts.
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
	asking   []booking.ID                   // for contacts
	why      phrase.Text                    // there were none
}

// The table and buttons of a list.
const (
	BackID     = "back" // its owner handles it
	TableID    = "displaced"
	contactsID = "contacts"
)

// Update applies user input or Contacts.
func (m Model) Update(msg any, l List) (Model, []Intent) {
	switch msg := msg.(type) {
	case Contacts:
		m = m.opened(msg)
	case page.Picked:
		if msg.ID == TableID {
			m.chosen = booking.ID(msg.Row)
		}
	case page.Pressed:
		if hidden := m.unopened(l); msg.ID == contactsID && m.asking == nil && hidden != nil {
			m.asking, m.why = hidden, phrase.Text{}
			return m, []Intent{OpenContacts{hidden}}
		}
	}
	return m, nil
}

// Person returns the selected booking, or else the first.
func (m Model) Person(l List) (booking.Booking, bool) {
	if len(l.People) == 0 {
		return booking.Booking{}, false
	}
	return l.People[max(0, slices.IndexFunc(l.People, func(b booking.Booking) bool { return b.ID == m.chosen }))], true
}

// WithoutContacts keeps only the selection.
func (m Model) WithoutContacts() Model { return Model{chosen: m.chosen} }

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
	if m.asking == nil || !slices.Equal(m.asking, c.Asked) {
		return m
	}
	if m.asking, m.why = nil, c.Why; !c.Why.Empty() {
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
