package booking

import (
	"okienko/office/feature"
	"okienko/office/queue"
)

// ErasePersonalData is the command with which staff meet a resident's request for erasure. Each
// booking loses its surname, contacts, remark and needs. It keeps its time, services and code, and
// is erased after [KeepFor] like any other. A booking that no longer exists is skipped, and a repeat
// changes nothing.
type ErasePersonalData struct {
	Bookings []ID `json:"bookings"`
}

// Kind names the command in the log.
func (ErasePersonalData) Kind() string { return "erase_personal_data" }

// FeatureLevel returns the level that brought the command.
func (ErasePersonalData) FeatureLevel() int { return feature.ErasureOnRequest }

// HasPersonalData reports whether [ErasePersonalData] would erase anything of b.
func (b Booking) HasPersonalData() bool { return !b.Contact.IsZero() || len(b.Needs) > 0 || b.Priority }

func (c ErasePersonalData) apply(s *State, q *queue.State, now queue.Moment) (events []queue.Event, _ *queue.Refusal) {
	for _, id := range c.Bookings {
		b := s.booking(id)
		if b == nil || !b.HasPersonalData() {
			continue
		}

		s.eraseContact(b)
		b.forgetNeeds()
		b.Unverified = false
		if b.Phase == Unconfirmed { // nobody can confirm it any more, and it must not lapse
			s.complete(b, now)
		}

		events = append(events, changedEvents(*b)...) // before endProposal, which may shift the list that b points into
		s.endProposal(q, id, now)
	}
	return events, nil
}
