package booking

import (
	"slices"

	"okienko/office/feature"
	"okienko/office/queue"
)

// Trouble is the reason why the holder of a booking may have missed a message. Staff see it until
// they dismiss it, or until a later message goes out.
type Trouble string

// The troubles.
const (
	MailDoubtful Trouble = "doubtful" // nobody knows whether the server took it
	MailRefused  Trouble = "refused"  // the server did not take its address
	MailDropped  Trouble = "dropped"  // it was not sent, through no fault of the address
	ContactLost  Trouble = "lost"     // no computer has the key of the contact
	SMSUnsent    Trouble = "sms"      // an SMS did not go out, or may not have, and the holder gets no mail
	PlaceUntold  Trouble = "place"    // the visit is in another building, and neither mail nor SMS says so
)

// FeatureLevel returns the feature level that a command with this trouble needs, or zero if the
// trouble is as old as the commands that carry it.
func (t Trouble) FeatureLevel() int {
	return map[Trouble]int{SMSUnsent: feature.SMS, PlaceUntold: feature.BookingReviews}[t]
}

// ReportContacts lists the bookings whose contact no computer can decrypt any more, and the
// bookings whose key has turned up again.
type ReportContacts struct {
	Lost  []ID `json:"lost,omitempty"`
	Found []ID `json:"found,omitempty"`
}

// DismissTroubles says that staff have seen the Trouble of bookings.
type DismissTroubles struct {
	Bookings []ID `json:"bookings"`
}

// Kind names the command in the log.
func (ReportContacts) Kind() string { return "report_contacts" }

// Kind names the command in the log.
func (DismissTroubles) Kind() string { return "dismiss_troubles" }

func (c ReportContacts) apply(s *State, q *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	s.updateEach(c.Lost, func(b *Booking) {
		if b.Lost || b.Contact.IsZero() {
			return
		}

		b.Lost = true
		if q.AtLevel(feature.BookingLossTimes) {
			s.ContactLossDetectedAt = now
		}
		if b.Contact.CanReach() {
			b.Trouble = ContactLost
		}

		if b.Unsent { // its confirmation link can no longer be mailed
			s.waiveConfirmation(b, q, now)
		}
	})

	s.updateEach(c.Found, func(b *Booking) {
		b.Lost = false
		if b.Trouble == ContactLost {
			b.Trouble = ""
		}
	})
	return nil, nil
}

func (c DismissTroubles) apply(s *State, _ *queue.State, _ queue.Moment) ([]queue.Event, *queue.Refusal) {
	s.updateEach(c.Bookings, func(b *Booking) {
		b.Trouble = ""
		s.dropIdleContact(b)
	})
	return nil, nil
}

// Troubled returns the booked and the cancelled appointments that have a Trouble and are not over
// yet.
func (s *State) Troubled(now queue.Moment) (list []Booking) {
	for _, b := range s.Bookings {
		if b.Trouble != "" && b.Ends() > now && (b.Phase == Booked || b.Phase == Cancelled) {
			list = append(list, b)
		}
	}
	return list
}

// recordMailResult records how a mail has ended. Without a trouble, it was sent.
func (s *State) recordMailResult(m Mail, trouble Trouble, now queue.Moment) {
	if trouble == "" {
		s.LastSent = now
	}

	switch b := s.booking(m.Booking); {
	case b == nil: // erased in the meantime
	case m.Kind == ConfirmMail:
		// The time to confirm starts once the office has done its part, even if the address was wrong.
		if trouble == "" || trouble == MailRefused {
			b.startConfirmPeriod(now)
		}
	case b.Lost || s.isSuperseded(m): // this mail's result no longer matters
	case trouble != "" || m.Kind != EarlierMail && !m.Kind.IsAboutAlert():
		// A failure is always recorded. A sent mail clears the trouble, unless it lacks the full details.
		b.Trouble = trouble
	}
}

// endDoubtfulClaim ends a claim when nobody knows whether its message went out. A confirmation link
// is sent again, since getting it twice does no harm. So is an SMS, since its gateway discards
// duplicates. Any other mail is given up.
func (s *State) endDoubtfulClaim(m *Mail, now queue.Moment) {
	b, _ := s.Booking(m.Booking)
	isAwaitedLink := m.Kind == ConfirmMail && b.Unsent
	isRepeatableSMS := m.SMS && m.Repeatable(now) && m.Tries < maxTries
	if isAwaitedLink || (isRepeatableSMS && !s.isSuperseded(*m)) {
		m.postpone(now.Add(-firstRetryDelay)) // so the first repeat is due at once
		return
	}

	s.finishMail(*m, MailDoubtful, now)
}

// isMailLate reports whether mail to the holder of a booking has failed, or is likely to.
func (s *State) isMailLate(b Booking, now queue.Moment) bool {
	isLate := func(m Mail) bool { return !m.SMS && m.Booking == b.ID && m.isLate(now) }
	return b.Trouble != "" || s.MailStuck(now) || slices.ContainsFunc(s.Outbox, isLate)
}

// troubleAfter returns a booking's trouble after a change. A change clears it, unless staff made the change and the
// holder cannot be told because the contact is lost.
func (b Booking) troubleAfter(by Channel) Trouble {
	if b.Lost && by == ByStaff && !b.Contact.Unreachable {
		return ContactLost
	}
	return ""
}
