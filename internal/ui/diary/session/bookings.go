package session

import (
	"maps"
	"slices"

	"okienko/internal/status/keyholders"
	"okienko/internal/ui/diaryprint"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Bookings is a window's copy of the office's appointments, with the facts about the office that
// the diary needs beside them. The host calls [Bookings.Updated] with each new state.
type Bookings struct {
	booking.State
	Level     int                 // the office's feature level
	Notified  map[booking.ID]bool // called-off appointments whose holders learn of it by mail or SMS
	SendsMail bool                // the office sends mail
	SendsSMS  bool                // an SMS would go out now
	Revision  int                 // counts the changes of the bookings and of what has become of them

	// SoleKeyHolder names the only computer that could decrypt contacts, for a warning before the first one is stored. It is
	// empty if the office has contacts already, has several such computers, or has accepted the risk.
	SoleKeyHolder string

	callCount  int                        // the length of the list of residents to telephone
	keyHolders []machines.Machine         // the computers that can decrypt contacts
	kiosks     map[plan.SiteID]string     // for each building, a kiosk that can print slips
	tickets    map[queue.TicketID]arrival // of the residents who have come today, whoever has served them
}

// arrival is what has become of an appointment's ticket.
type arrival struct {
	number string
	phase  queue.Phase
}

// Updated returns a copy that matches s. The bookings are many, so they are copied only after a change.
func (old Bookings) Updated(s *office.State) Bookings {
	c := Bookings{
		State:     s.Bookings,
		Level:     s.Machines.Level,
		Revision:  old.Revision,
		Notified:  s.Bookings.ToldOfWithdrawal(s.Queue.Now),
		SendsMail: s.Bookings.Server.Address != "",
		SendsSMS:  s.Bookings.SMSWorks(booking.ByStaff, s.Queue.Now),
		tickets:   make(map[queue.TicketID]arrival),
	}

	// The office changes Bookings, Outbox and ClockJumps in place, so c must not share them. The previous copy of the bookings is
	// reused, and replaced below if it is out of date.
	c.Bookings = old.Bookings
	c.Outbox = slices.Clone(c.Outbox)
	c.ClockJumps = nil

	c.keyHolders = keyholders.Among(s.Machines.Machines)
	if !keyholders.HasContacts(s) {
		c.SoleKeyHolder = keyholders.Sole(&s.Machines)
	}

	// Record the tickets of the residents who have come for an appointment: those issued at
	// check-in, and those that staff have joined to an appointment. Notable returns the indexes of
	// the tickets that the queue has not grouped as routine visits.
	for _, i := range s.Queue.Notable() {
		if t := &s.Queue.Tickets[i]; t.Source == queue.FromBooking || t.IsJoined() {
			c.tickets[t.ID] = arrival{t.Number(), t.Phase}
		}
	}

	sameBookings := slices.EqualFunc(old.Bookings, s.Bookings.Bookings, SameBooking)
	if !sameBookings {
		c.Bookings = slices.Clone(s.Bookings.Bookings)
	}

	c.callCount = len(c.ToRing(s.Queue.Now))
	c.kiosks = make(map[plan.SiteID]string)
	for _, k := range s.Queue.Plan.Kiosks {
		c.kiosks[k.Site] = diaryprint.Kiosk(s, k.Site)
	}

	// The diary caches what it shows until Revision changes. So everything that it shows from here
	// must be compared, and a new field that staff can see belongs in this comparison or in
	// SameBooking.
	sameCalls := c.callCount == old.callCount && c.Flood == old.Flood
	sameOffice := c.Level == old.Level && c.Zone.Name == old.Zone.Name
	sameOutcomes := maps.Equal(c.Notified, old.Notified) && maps.Equal(c.tickets, old.tickets)
	isUnchanged := sameBookings && sameCalls && sameOffice && sameOutcomes
	if !isUnchanged {
		c.Revision++
	}
	return c
}

// SameBooking reports whether two bookings are alike in all that staff can see. If all bookings are
// the same, [Bookings.Updated] keeps its old copy, so a change to a field that is not compared here
// may never reach the window.
func SameBooking(a, b booking.Booking) bool {
	sameVisit := a.ID == b.ID && a.At == b.At && a.Minutes == b.Minutes && a.People == b.People && a.Desk == b.Desk
	sameServices := a.Service == b.Service && a.Also == b.Also &&
		a.Retired == b.Retired && slices.Equal(a.RetiredAlso, b.RetiredAlso)
	sameState := a.Phase == b.Phase && a.Until == b.Until && a.Ticket == b.Ticket && a.Withdrawn == b.Withdrawn &&
		a.Ended == b.Ended && a.ExcusedFor == b.ExcusedFor && a.Suspect == b.Suspect && a.Changes == b.Changes && a.Edits == b.Edits
	sameResident := a.Lang == b.Lang && a.Contact.Key == b.Contact.Key && a.Lost == b.Lost &&
		a.Interpreter == b.Interpreter && slices.Equal(a.Needs, b.Needs)
	sameExceptions := a.Extra == b.Extra && a.OutsideOffers == b.OutsideOffers && a.Despite == b.Despite
	sameMessages := a.Trouble == b.Trouble && a.Texted == b.Texted && a.News == b.News && a.Was == b.Was &&
		a.Rung == b.Rung && a.RingUntil == b.RingUntil
	return sameVisit && sameServices && sameState && sameResident && sameExceptions && sameMessages
}
