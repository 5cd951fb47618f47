package booking

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/feature"
	"okienko/office/queue"
)

// When the office moves, cancels or withdraws an appointment, its holder must learn of it. The
// change stays on the booking as Booking.News until a mail or an SMS has gone out. While no message
// is on its way, the booking is on the "list to ring": staff telephone the holder, and tick the
// booking off with MarkRung. Such a booking keeps its contact even if it is cancelled, but is
// erased after KeepFor like any other. Mail to an unverified address may reach a stranger, so it
// takes nobody off the list.
//
// The holder is the resident who booked. A withdrawn appointment is one that the office can no
// longer serve, and it is restored if that changes. These fields of Booking carry the state:
//   - News is the kind of change that the holder has to learn, or "" if there is none.
//   - Was is the time that the holder still believes in, after a move.
//   - Rung and RungAt record that staff have telephoned, and when.
//   - RingUntil is set if the mail went out too late to be relied on. Staff ring until that time.

// shortNotice is the time before a visit within which a mail does not replace a call,
// from feature.RingingAtShortNotice on.
const shortNotice = 4 * time.Hour

// MarkRung ticks a booking on the list to ring, or takes the tick back. A repeat changes nothing.
type MarkRung struct {
	Booking ID   `json:"booking"`
	Changes int  `json:"changes,omitempty"` // Booking.Changes as staff saw it, so that newer news is not ticked
	Rung    bool `json:"rung,omitempty"`
}

// Kind names the command in the log.
func (MarkRung) Kind() string { return "mark_rung" }

// FeatureLevel returns the level that brought the command.
func (MarkRung) FeatureLevel() int { return feature.ListToRing }

func (c MarkRung) apply(s *State, _ *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	switch b := s.booking(c.Booking); {
	case b == nil:
		return nil, refuse(UnknownBooking)
	case b.Changes != c.Changes:
		return nil, refuse(ChangedMeanwhile)
	case b.News == "" || b.Rung == c.Rung: // there is nothing to tick, or it is a repeat
	case c.Rung:
		b.Rung = true
		b.RungAt = now
		b.Trouble = ""
	default:
		b.Rung = false
		b.RungAt = 0
	}
	return nil, nil
}

// ToRing returns the bookings whose holders staff must telephone about a change by the office,
// sorted by time. A booking that is ticked stays for the rest of that day, so that a wrong tick can
// be taken back.
func (s *State) ToRing(now queue.Moment) (list []Booking) {
	for i := range s.Bookings {
		if b := &s.Bookings[i]; b.awaitsCall() && (s.MustRing(*b, now) || s.isRungToday(b, now)) {
			list = append(list, *b)
		}
	}
	return list
}

// MustRing reports whether a booking is on the list to ring, and not ticked.
func (s *State) MustRing(b Booking, now queue.Moment) bool {
	if !b.awaitsCall() || b.Rung || b.isTooLateToRing(now) {
		return false
	}

	willInform := func(m Mail) bool {
		reachesHolder := m.SMS || !b.Unverified
		return m.Booking == b.ID && reachesHolder && m.reportsChange() && s.isOnItsWay(m, now)
	}
	return !slices.ContainsFunc(s.Outbox, willInform)
}

// imminentTime returns the time at which the holder may come within [shortNotice]: either the
// appointment's time, or its time before a move. It returns the later one if both are that near,
// and zero if neither is.
func (b *Booking) imminentTime(now queue.Moment) (imminent queue.Moment) {
	for _, at := range []queue.Moment{b.At, b.Was} {
		if now < at && at < now.Add(shortNotice) {
			imminent = max(imminent, at)
		}
	}
	return imminent
}

// IsMailedLate reports whether the News has been mailed, but so shortly before the visit that it may stay unread.
func (b Booking) IsMailedLate() bool { return b.RingUntil != 0 }

// isTooLateToRing reports whether a mail went out at short notice, and the time at which the holder
// might have come has been reached.
func (b *Booking) isTooLateToRing(now queue.Moment) bool {
	return b.IsMailedLate() && now >= b.RingUntil
}

// isOnItsWay reports whether a message can be expected to go out soon.
func (s *State) isOnItsWay(m Mail, now queue.Moment) bool {
	switch {
	case m.Tries != 0 || m.isLate(now): // it has failed before, or no computer has picked it up in time
		return false
	case m.SMS:
		return !s.SMSStuck(now)
	}
	return !s.MailStuck(now)
}

// Reaches reports whether a mail or an SMS would tell the holder of a change made now.
func (s *State) Reaches(b Booking, now queue.Moment) bool {
	if s.canMailHolder(b) && !b.Unverified && !s.isMailLate(b, now) {
		return true
	}
	return s.canTextHolder(b) && b.Trouble != SMSUnsent && s.SMSWorks(ByStaff, now)
}

// awaitsCall reports whether b has news for a holder who has not arrived and has left an address or
// a number.
func (b *Booking) awaitsCall() bool {
	return b.News != "" && b.Phase != Arrived && b.Contact.CanReach()
}

func (s *State) isRungToday(b *Booking, now queue.Moment) bool {
	return b.Rung && s.Zone.Date(b.RungAt) == s.Zone.Date(now)
}

// ForgetRung clears the news that needs no call any more: it was ticked on an earlier day, or it is
// too late to ring. A cancelled booking that kept its contact only for that news then loses it.
func (s *State) ForgetRung(now queue.Moment) {
	for i := range s.Bookings {
		b := &s.Bookings[i]
		wasRungEarlier := b.Rung && !s.isRungToday(b, now)
		if wasRungEarlier || b.isTooLateToRing(now) {
			b.News = ""
			b.Was = 0
			b.RingUntil = 0
			s.dropIdleContact(b)
		}
	}
}

// setNews replaces what the holder has yet to learn; empty news means nothing. Booking.Was, the
// time that the holder knows, stays until they have been informed.
func (b *Booking) setNews(news MailKind) {
	if b.Rung || news == "" {
		b.Was = 0
	}
	b.News = news
	b.Rung = false
	b.RungAt = 0
	b.RingUntil = 0
}

// recordMoveOrCancellation records who wanted a move or a cancellation. If the office did, the
// change becomes news for the holder; a holder who asked for it knows already. was is the booking's
// time before the change.
func (b *Booking) recordMoveOrCancellation(news MailKind, byOffice bool, reason string, was queue.Moment) {
	b.ByOffice = byOffice
	b.Reason = ""
	if !byOffice {
		b.Chosen = 0
		b.setNews("")
		return
	}

	b.Reason = oneLine(reason)

	// A mail at short notice has told the holder of the time that is now given up, so the holder
	// may come at that time. It therefore replaces the older time in Was.
	if news == MovedMail && b.IsMailedLate() && b.RingUntil == was {
		b.Was = was
	}

	b.setNews(news)
	if news == MovedMail {
		// After several moves, Was is the last time that the holder was told, and Chosen the time before the first.
		b.Was = cmp.Or(b.Was, was)
		b.Chosen = cmp.Or(b.Chosen, was)
	}
}

// recordReviewNews records a withdrawal, a restoration or a move to another building as news for
// the holder.
//
// News can cancel out for a holder who gets neither mail nor SMS. For example, a closure withdraws
// an appointment, and is removed before anybody has rung. Nobody needs to ring then.
func (s *State) recordReviewNews(q *queue.State, b *Booking, news MailKind) {
	if !q.AtLevel(feature.ListToRing) {
		return
	}

	isUntold := b.News != "" && !b.Rung
	heardNothing := isUntold && !s.canMailHolder(*b) && !s.canTextHolder(*b)
	mayCancelOut := heardNothing && !b.Relocated

	switch {
	case isUntold && b.Was != 0 && news != WithdrawnMail: // the holder still knows only the old time
		b.setNews(MovedMail)
	case mayCancelOut && b.News == WithdrawnMail && news == RestoredMail:
		b.setNews("")
	case mayCancelOut && b.News == RestoredMail && news == WithdrawnMail:
		// Staff last told the holder that it is withdrawn, which is true again. Rung stays set without
		// any news, so that recordOldWithdrawal does not put the booking back on the list.
		b.News = ""
		b.Rung = true
	default:
		b.setNews(news)
	}
}

// recordOldWithdrawal puts a booking on the list to ring if it was withdrawn before
// [feature.ListToRing], and its holder got no message. b may be a copy of the stored booking.
func (s *State) recordOldWithdrawal(q *queue.State, b *Booking) {
	wasListed := b.News != "" || b.Rung
	if !b.Withdrawn || wasListed || b.Lost {
		return
	}

	wasMailed := b.Trouble == "" && s.canMailHolder(*b)
	if !wasMailed && !b.Texted {
		s.recordReviewNews(q, s.booking(b.ID), WithdrawnMail)
	}
}

// recordMessageSent clears the news of m's booking, now that m has informed the holder. Few people
// read their mail every hour, so after a mail that goes out shortly before the visit, staff must
// still ring.
func (s *State) recordMessageSent(q *queue.State, m Mail, now queue.Moment) {
	b := s.booking(m.Booking)
	if b == nil || b.News == "" {
		return
	}

	reportsStatus := m.Kind != EarlierMail && m.Kind != ConfirmMail && !m.Kind.IsAboutAlert() && !s.isSuperseded(m)
	mayBeStrangers := b.Unverified && q.AtLevel(feature.ConfirmedAddresses)
	reachesHolder := m.SMS || s.canMailHolder(*b) && !mayBeStrangers
	if !reportsStatus || !reachesHolder {
		return
	}

	imminent := b.imminentTime(now)
	isLateMail := !m.SMS && imminent != 0 && q.AtLevel(feature.RingingAtShortNotice)
	if isLateMail && !b.Rung {
		b.RingUntil = imminent
		return
	}
	b.setNews("")
}
