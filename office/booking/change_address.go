package booking

import (
	"okienko/office/feature"
	"okienko/office/queue"
)

// ChangeAddress is the command with which a resident who booked online replaces or removes her mail
// address. The booking keeps its time and code, and every link that was mailed stops working. The
// new address is unverified, even if somebody had confirmed the old one.
type ChangeAddress struct {
	Booking ID     `json:"booking"`
	Version int    `json:"version,omitempty"` // of the booking from which Contact was made
	Contact Sealed `json:"contact,omitzero"`  // the whole new contact, with a new token and secret
}

// maxAddressChanges keeps one booking from being used to mail one address after another.
const maxAddressChanges = 5

// Kind names the command in the log.
func (ChangeAddress) Kind() string { return "change_address" }

// FeatureLevel returns the level that brought the command.
func (ChangeAddress) FeatureLevel() int { return feature.ConfirmedAddresses }

func (c ChangeAddress) apply(s *State, q *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	b, refusal := s.amendableBooking(q, s.booking(c.Booking), now)
	switch {
	case refusal != nil:
		return nil, refusal
	case !c.Contact.valid():
		return nil, wrongField("contact")
	case c.Version != b.Version():
		return nil, refuse(ChangedMeanwhile)
	case c.Contact.HasMail && b.Readdressed >= maxAddressChanges:
		return nil, refuse(TooManyAddresses)
	}

	b.Edits++
	Amend{Contact: &c.Contact, NewMail: true}.replaceContact(s, &b, now)
	b.Unverified = c.Contact.HasMail
	if b.Phase == Unconfirmed {
		s.completeOrAsk(&b, q, now)
	}
	*s.booking(b.ID) = b

	if b.Earlier == 0 { // without an address it has left the waiting list
		s.endProposal(q, b.ID, now)
	}
	return changedEvents(b), nil
}
