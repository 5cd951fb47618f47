package booking

import (
	"time"

	"okienko/office/feature"
	"okienko/office/queue"
)

// A mail address that was typed online may be a stranger's, so it proves nothing until its owner has
// followed a link in a mail (Booking.Unverified). Bookings differ only in whether they lapse without
// that confirmation. One that does is in the phase Unconfirmed, which lasts an hour.
//
// From [feature.MailOutcomes] on, an unconfirmed booking is erased only if that mail went out, and
// the web program reports ([ReportPages]) that its pages then worked for the whole hour. Otherwise
// the office was at fault, and the booking is completed when its timer ends. That is safe: the link
// proves only a mail address, and anybody may book without one.

// MailLate is how long a due mail may wait before the office's mail counts as stuck.
const MailLate = 2 * time.Minute

// soonVisit is how near a visit must be to need no confirmation. The hour to confirm could
// otherwise end after its holder has to set out.
const soonVisit = 2 * time.Hour

// isSoon reports whether b begins so soon that it needs no confirmation.
func (b Booking) isSoon(q *queue.State, now queue.Moment) bool {
	return b.At.Since(now) <= soonVisit && q.AtLevel(feature.SoonVisitsNeedNoConfirmation)
}

// pagesReportTimeout is how long the web program has for reporting that an hour to confirm is over.
const pagesReportTimeout = 2 * time.Minute

// completeOrAsk decides whether an online booking lapses without confirmation. It does if the link
// can be mailed now and the visit is not soon. Otherwise it is completed.
func (s *State) completeOrAsk(b *Booking, q *queue.State, now queue.Moment) {
	// In older logs, a mail that is too late to be of use also counts as stuck.
	countsOutdated := !q.AtLevel(feature.OutdatedMailIsNotStuck)
	isStuck := q.AtLevel(feature.MailOutcomes) && s.isMailStuck(now, countsOutdated)

	if s.canMailHolder(*b) && q.Plan.WebAddress() != "" && !isStuck && !b.isSoon(q, now) {
		s.askToConfirm(b, q, now)
	} else {
		s.complete(b, now)
	}
}

// askToConfirm makes a booking wait for the link in a mail, which replaces its unsent mail.
func (s *State) askToConfirm(b *Booking, q *queue.State, now queue.Moment) {
	s.dropMail(func(m Mail) bool { return m.isWaitingFor(b.ID) })

	b.Phase = Unconfirmed
	b.Sent = 0
	if b.Code == "" && q.AtLevel(feature.ConfirmedAddresses) {
		b.Code = s.newCode(b.ID)
	}

	b.Until = now.Add(ConfirmFor)
	if q.AtLevel(feature.MailOutcomes) { // the hour starts only once the mail has gone out
		b.Unsent = true
		b.Until = now.Add(MailLate)
	}
	s.queueMail(*b, ConfirmMail, now)
}

// stopLapsing ends the wait for a confirmation.
func (b *Booking) stopLapsing() {
	b.Until = 0
	b.Unsent = false
	b.Sent = 0
}

// isFinal reports whether b has been completed, and so cannot lapse any more.
func (b Booking) isFinal() bool { return b.Code != "" && b.Phase != Unconfirmed }

// IsFinal reports whether the booking has been completed, and so cannot lapse any more.
func (v View) IsFinal() bool { return v.Code != "" && v.Phase != Unconfirmed }

// Confirmation is all that the link to confirm may reveal, since a stranger may have it.
type Confirmation struct {
	At          queue.Moment `json:"at"`
	IsDone      bool         `json:"is_done,omitempty"`
	IsWithdrawn bool         `json:"is_withdrawn,omitempty"`

	Booking ID `json:"booking"` // for Confirm; it must not be shown, since the code follows from it
}

// Confirmation returns what the secret with the digest proof confirms. It returns false if that
// booking has lapsed, was cancelled, is over, or has another address by now.
func (s *State) Confirmation(proof string, now queue.Moment) (Confirmation, bool) {
	b := s.find(func(b *Booking) bool { return b.Contact.HasMail && b.Contact.Proof == proof })
	if b == nil || b.Phase == Cancelled || s.Past(*b, now) {
		return Confirmation{}, false
	}

	isDone := b.Phase != Unconfirmed && !b.Unverified
	return Confirmation{At: b.At, IsDone: isDone, IsWithdrawn: b.Withdrawn, Booking: b.ID}, true
}

// startConfirmPeriod starts the hour to confirm, unless it has started already. The booking's timer
// is set a little later than the end of that hour, so that ReportPages can erase it first.
func (b *Booking) startConfirmPeriod(now queue.Moment) {
	if b.Unsent {
		b.Unsent = false
		b.Sent = now
		b.Until = now.Add(ConfirmFor + pagesReportTimeout)
	}
}

// completesOnTimeout reports whether an Unconfirmed booking is completed when its timer ends. That
// is so if its link never went out (Unsent), or went out (Sent) but no ReportPages followed. Older
// logs set neither field, and their bookings are erased instead.
func (b Booking) completesOnTimeout() bool { return b.Unsent || b.Sent != 0 }

// ConfirmBy returns until when the holder of an Unconfirmed booking can count on confirming it.
func (b Booking) ConfirmBy(now queue.Moment) queue.Moment {
	switch {
	case b.Unsent:
		return now.Add(ConfirmFor)
	case b.Sent != 0:
		return b.Sent.Add(ConfirmFor)
	}
	return b.Until
}

func (b Booking) isConfirmPeriodOver(now queue.Moment) bool {
	return b.Sent != 0 && b.ConfirmBy(now) <= now
}

// Lapsed reports whether any booking's hour to confirm is over, so that a [ReportPages] is due.
func (s *State) Lapsed(now queue.Moment) bool {
	return s.find(func(b *Booking) bool { return b.isConfirmPeriodOver(now) }) != nil
}

// waiveConfirmation completes a booking whose holder had no fair chance to confirm it.
func (s *State) waiveConfirmation(b *Booking, q *queue.State, now queue.Moment) {
	// The mail with the code is dated back by the time for which the link has waited. It then
	// counts as late at once, so the holder's page keeps warning that mail does not work.
	if b.Unsent {
		now = now.Add(-MailLate)
	}
	s.complete(b, now)
	s.ReviewDay(q, b.At) // in older logs reviews skip unconfirmed bookings, so that day may be closed by now

	// The queue has its own list of today's appointments. Package office updates it after an event
	// about a booking, but a timer emits none.
	if date := s.Zone.Date(b.At); q.Day.Open && q.Day.Date == date.String() {
		q.Expected = s.Expected(date)
	}
}

// MailStuck reports whether a mail is late, and none has gone out since it fell due. A mail that is
// too late to be of use (see [State.Outdated]) does not count.
func (s *State) MailStuck(now queue.Moment) bool {
	return s.isMailStuck(now, false /* countsOutdated */)
}

// isMailStuck is like [State.MailStuck], but also counts outdated mail if countsOutdated is set.
func (s *State) isMailStuck(now queue.Moment, countsOutdated bool) bool {
	for _, m := range s.Outbox {
		isUntried := !m.SMS && m.Tries == 0
		isStuck := isUntried && m.isLate(now) && m.Due > s.LastSent
		if isStuck && (countsOutdated || !s.Outdated(m, now)) {
			return true
		}
	}
	return false
}

// isLate reports whether m is unclaimed, and has either failed before or been due for [MailLate].
func (m Mail) isLate(now queue.Moment) bool {
	return m.By == "" && (m.Tries > 0 || now.Since(m.Due) >= MailLate)
}
