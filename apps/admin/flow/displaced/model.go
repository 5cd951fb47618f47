package displaced

import (
	"maps"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/office/audittrail"
	"okienko/office/booking"
	"okienko/office/queue"
)

// OpenContacts asks a member for the contacts of bookings. The result is Contacts.
type OpenContacts struct{ Bookings []booking.ID }

// Contacts is the result of [OpenContacts]. On failure, Reason says why.
type Contacts struct {
	Requested []booking.ID
	Found     map[booking.ID]booking.Contact
	Reason    phrase.Text
}

// List is a list of appointments, with what is needed to describe them.
type List struct {
	Calendar
	People []booking.Booking
	Now    queue.Moment
	Lang   string

	Restored []booking.Booking // the appointments in People that get their time back
	Keepable []booking.Booking // the appointments that the user may keep
}

// Model is the state of a list while it is shown: the selection, and the contacts that have been
// revealed. Its owner drops it when the user leaves the list, and so forgets the contacts. The zero
// value is ready for use.
type Model struct {
	chosen   booking.ID
	contacts map[booking.ID]booking.Contact // has an entry for each answered booking, even if nothing was found
	awaited  []booking.ID                   // the bookings of the request that is not answered yet
	failure  phrase.Text                    // why the last request brought no contacts
	answer   keepAnswer
}

// TableID is the ID of a list's table.
const TableID = "displaced"

// Selected returns the selected booking, or else the first. It returns false if the list is empty.
func (m Model) Selected(l List) (booking.Booking, bool) {
	if len(l.People) == 0 {
		return booking.Booking{}, false
	}
	for _, b := range l.People {
		if b.ID == m.chosen {
			return b, true
		}
	}
	return l.People[0], true
}

// WithoutContacts keeps only the user's choices.
func (m Model) WithoutContacts() Model { return Model{chosen: m.chosen, answer: m.answer} }

// hiddenContacts returns the bookings whose contacts are not shown yet, at most as many as one
// request may name.
func (m Model) hiddenContacts(l List) (ids []booking.ID) {
	for _, b := range l.People {
		_, asked := m.contacts[b.ID]
		hasContact := b.Contact.CanReach() && !b.Lost
		if hasContact && !asked && len(ids) < audittrail.MaxContacts {
			ids = append(ids, b.ID)
		}
	}
	return ids
}

// WithContacts stores the answer to [OpenContacts], unless that answer is no longer awaited.
func (m Model) WithContacts(c Contacts) Model {
	if m.awaited == nil || !slices.Equal(m.awaited, c.Requested) {
		return m
	}

	m.awaited, m.failure = nil, c.Reason
	if !c.Reason.Empty() {
		return m
	}

	all := make(map[booking.ID]booking.Contact)
	maps.Copy(all, m.contacts)
	for _, id := range c.Requested {
		all[id] = c.Found[id]
	}
	m.contacts = all
	return m
}
