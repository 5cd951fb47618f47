package diary

import (
	"cmp"
	"slices"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/booking"
)

// The call list names the residents whom staff must telephone (ring), because the office has
// changed their appointments and no message has told them. A clerk ticks each row off after the
// call. These fields of a booking matter here:
//
//   - News is the kind of change that the resident has not learnt of. Its values are named after
//     the mail that would report it, such as MovedMail.
//   - Rung means that staff have ticked the call off.
//   - Withdrawn means that a closure or an absence has called the appointment off. Unlike a
//     cancelled appointment, it is still in the phase Booked, and can be moved.
//   - Trouble says why the resident may have missed a message.
//   - Lost means that no computer can decrypt her contact any more.
//
// Contacts are stored encrypted. To open a contact, as in mayOpen and numbersToOpen, is to decrypt
// it (see contact_cache.go). [Model.Open] is unrelated: it shows an appointment's card.

// phoneCall is a row of the call list.
type phoneCall struct {
	booking.Booking
	message     phrase.Text    // what to tell the resident
	tickCommand office.Command // sent by the row's tick box
	isDone      bool
}

// PendingCalls returns the appointments whose holders the viewer has still to ring.
func PendingCalls(s session.Session) []booking.Booking {
	return pendingBookings(phoneCalls(s, defaultScope))
}

// CallsText returns the sentence that asks to ring the holders of some appointments. It says "tell"
// instead if one of them may have no telephone number.
func CallsText(list []booking.Booking) phrase.Text {
	if slices.ContainsFunc(list, mayLackNumber) {
		return phrase.Plural("diary.tell_count", len(list))
	}
	return phrase.Plural("diary.ring_count", len(list))
}

func mayLackNumber(b booking.Booking) bool { return b.Lost || session.MayHaveOnlyMail(b) }

// pendingBookings returns the appointments of the calls that are not ticked off.
func pendingBookings(all []phoneCall) (list []booking.Booking) {
	for _, c := range all {
		if !c.isDone {
			list = append(list, c.Booking)
		}
	}
	return list
}

// phoneCalls returns the call list, ordered by time. A resident is listed once, for the first
// reason that applies: she has not learnt of a change, or she may have missed a message.
//
// A clerk who looks at another department keeps her own calls, and gets that department's too if
// she may book for it.
func phoneCalls(s session.Session, shown scope) (all []phoneCall) {
	if s.AwaitsUpgrade() {
		return nil
	}

	isListed := map[booking.ID]bool{}
	add := func(c phoneCall) {
		if replacement := s.ReplacementText(c.Booking); !replacement.Empty() {
			c.message = s.Join(c.message, replacement)
		}
		isInScope := defaultScope.has(s, c.Booking) || shown.has(s, c.Booking)
		if isListed[c.ID] || !isInScope {
			return
		}

		// A desk lists only the services that its clerk may book, since she can deal with no others.
		// If she has yet to sign in, she sees that calls are due, but no numbers. Management, the other
		// window with a diary, lists every call in scope.
		if !s.AtDesk() || s.MayBook(c.Service) {
			all = append(all, c)
			isListed[c.ID] = true
		}
	}

	// The office's own list of changes to report. A ticked call stays on it for the rest of the
	// day, so that a wrong tick can be undone.
	for _, b := range s.Bookings.ToRing(s.Now) {
		toggle := booking.MarkRung{Booking: b.ID, Changes: b.Changes, Rung: !b.Rung}
		message := changeText(s, b)
		if b.IsMailedLate() {
			message = s.Join(message, phrase.T("diary.mailed_late"))
		}
		add(phoneCall{Booking: b, message: message, tickCommand: toggle, isDone: b.Rung})
	}

	// The residents who may have missed a message. Ticking such a row dismisses the trouble, which
	// removes the row.
	for _, b := range s.Bookings.Troubled(s.Now) {
		// Flood is set after a suspicious rush of on-line bookings. Those are probably a robot's, with nobody to ring.
		if s.Bookings.Flood != 0 && s.Bookings.InFlood(b, s.Now) {
			continue
		}

		// A lost contact alone is no reason to ring. If the office has also changed the
		// appointment, ToRing has listed it above.
		if b.Trouble == booking.ContactLost {
			continue
		}
		message := phrase.T("unreached." + string(b.Trouble))
		if b.Phase == booking.Cancelled {
			message = s.Join(phrase.T("unreached.cancelled"), message)
		}
		add(phoneCall{Booking: b, message: message, tickCommand: booking.DismissTroubles{Bookings: []booking.ID{b.ID}}})
	}

	slices.SortStableFunc(all, func(a, b phoneCall) int { return cmp.Compare(a.At, b.At) })
	return all
}

// changeText describes the change that the holder of b has not learnt of.
func changeText(s session.Session, b booking.Booking) phrase.Text {
	switch {
	case b.News == booking.MovedMail && b.Was != 0 && b.Was != b.At: // Was, if set, is the time that the resident still expects
		return phrase.T("diary.moved_from", "When", calendartext.FormatDate(s.Bookings.Zone.Date(b.Was))+" "+s.FormatTime(b.Was))
	case b.News == booking.MovedMail:
		return phrase.T("diary.changed")
	case b.News == booking.RestoredMail:
		return phrase.T("diary.restored")
	case b.News == booking.RelocatedMail:
		return phrase.T("diary.relocated")
	}
	return phrase.T("agenda.state.withdrawn")
}

func (c *content) findCall(id booking.ID) (phoneCall, bool) {
	for i := range c.calls {
		if c.calls[i].ID == id {
			return c.calls[i], true
		}
	}
	return phoneCall{}, false
}

// state returns the badge for an appointment's state, and whether its holder is still to be rung. A
// [booking.Seat] is a booking together with the desk that is planned for it.
func (c *content) state(s session.Session, seat booking.Seat) (session.Badge, bool) {
	call, isListed := c.findCall(seat.ID)
	mustRing := isListed && !call.isDone

	// A call that is due replaces the usual state of a coming appointment. The exception is an
	// appointment that has lost its desk (is displaced), for which s.State returns a warning of its
	// own.
	if mustRing && !s.IsDisplaced(seat) && seat.At >= s.Now {
		if session.IsUnreachable(seat.Booking) {
			return session.Badge{Glyph: "warning", Text: s.Join(call.message, s.ReachabilityText(seat.Booking))}, true
		}
		if session.MayHaveOnlyMail(seat.Booking) {
			return session.Badge{Glyph: "message", Text: s.Join(phrase.T("diary.tell_them"), call.message)}, true
		}
		return session.Badge{Glyph: "phone", Text: s.Join(phrase.T("diary.ring_them"), call.message)}, true
	}
	return s.State(seat), mustRing
}

// ShowCalls shows the call list, and asks for its telephone numbers to be decrypted.
func (m *Model) ShowCalls(s session.Session) []Intent {
	if s.CanSignIn {
		return []Intent{session.SignIn{}}
	}
	if !m.isCallListShown {
		m.showDay(s, m.Day(s)) // ends any search
	}
	m.isShown = true
	m.isCallListShown = true

	// Forgetting the numbers makes refresh ask again, also for those that could not be decrypted. The
	// revision is part of [contentKey], so raising it discards the rows that were built with them.
	m.numbers = contactCache{revision: m.numbers.revision + 1}

	m.focusSeq++ // makes the window move the keyboard focus; see [Model.FocusSeq]
	m.closeSidePanel()
	return m.refresh(s)
}

// ShowsCalls reports whether the call list is shown.
func (m Model) ShowsCalls() bool { return m.isCallListShown }

// listCalls fills c with the call list.
func (m *Model) listCalls(s session.Session, c *content) {
	c.title = phrase.T(c.callsTitle())
	c.empty = phrase.T("unreached.nobody")
	if open := pendingBookings(c.calls); len(open) > 0 { // the calls that are not ticked off
		c.heading = CallsText(open)
	}

	for _, call := range c.calls {
		name, number := m.nameAndNumber(s, c, call.Booking)
		r := page.Row{
			ID:     string(call.ID),
			Glyph:  "phone",
			Number: s.FormatTime(call.At),
			Warn:   !call.isDone,
			Text:   s.Join(number, name),
		}

		reason := s.Bookings.WhyWithdrawn(s.Office, call.Booking).In(s.Lang)
		// call.Reason is what staff typed when they last moved or cancelled the appointment. If they moved it and a closure
		// then took the new time away, that text is out of date, and the closure's reason stays.
		wasMoved := call.News == booking.MovedMail && !call.Withdrawn
		if call.Phase == booking.Cancelled || wasMoved {
			reason = cmp.Or(call.Reason, reason)
		}

		date := calendartext.FormatDate(s.Bookings.Zone.Date(call.At))
		r.Detail = s.Join(phrase.Literal(date), call.message, phrase.Literal(s.ServiceNames(call.Booking)), phrase.Literal(reason))

		// The cells for the surname and the desk stay empty: r.Text has the name, and the call list
		// names no desks. For the same reason, the row's seat below has no desk.
		r.Cells = c.cells(s, call.Booking, phrase.Text{}, call.message, phrase.Text{})
		if call.isDone {
			r.Glyph = "check"
			r.End = phrase.T("diary.told")
		} else {
			c.first = cmp.Or(c.first, r.ID)
		}
		c.seats = append(c.seats, booking.Seat{Booking: call.Booking})
		c.rows = append(c.rows, r)
	}
}

// nameAndNumber returns a resident's surname and her number or mail address, or a text that stands in for a missing number. It
// also lists the contact in c, so that refresh has it decrypted.
func (m *Model) nameAndNumber(s session.Session, c *content, b booking.Booking) (name, number phrase.Text) {
	switch {
	case b.Lost:
		return name, phrase.T("displaced.lost_contact")
	case !b.Contact.CanReach():
		return m.surname(s, c, b), phrase.T("displaced.no_contact")
	case !c.mayOpen(s, b):
		return name, phrase.T("displaced.has_contact")
	}

	c.numbersToOpen = append(c.numbersToOpen, contactIDOf(b))
	switch opened, has := m.numbers.opened[contactIDOf(b)]; {
	case !has: // it is not decrypted yet
		return name, phrase.T("displaced.has_contact")
	case m.numbers.hasFailed(contactIDOf(b)):
		return name, phrase.T("unreached.unreadable")
	default:
		return phrase.Literal(opened.Name), phrase.Literal(cmp.Or(s.FormatPhone(opened.Phone), opened.Mail))
	}
}

func (pb *pageBuilder) callsButton(label string) screen.Item {
	return pb.Button(CallsID, phrase.T(label), func() { pb.intents = pb.ShowCalls(pb.s) })
}

// CallsNoteID is the ID of the warning that somebody is to be rung.
const CallsNoteID = "diary/calls_note"

// addCallsNote adds a warning that leads to the call list, while anybody is to be rung.
func (pb *pageBuilder) addCallsNote(c *content) {
	if open := pendingBookings(c.calls); len(open) > 0 {
		note := pb.Note(page.Warning, CallsText(open))
		note.ID = CallsNoteID
		note.Glyph = "phone"
		note.Items = []screen.Item{pb.callsButton("diary.show_numbers")}
	}
}

// callsTitle returns the catalogue key of the list's title, which says "tell" instead of "ring" if somebody may have no
// number.
func (c *content) callsTitle() string {
	if slices.ContainsFunc(c.calls, func(one phoneCall) bool { return mayLackNumber(one.Booking) }) {
		return "diary.to_tell"
	}
	return "diary.to_ring"
}

// addCallsToolbar adds the toolbar of the call list.
func (pb *pageBuilder) addCallsToolbar(c *content) {
	var items []screen.Item
	var troubles booking.DismissTroubles
	for _, call := range c.calls {
		if _, isTrouble := call.tickCommand.(booking.DismissTroubles); isTrouble {
			troubles.Bookings = append(troubles.Bookings, call.ID)
		}
	}

	if len(troubles.Bookings) > 1 {
		dismissAll := func() { pb.intents = pb.send(pb.s, troubles, phrase.T("unreached.line_done")) }
		items = append(items, pb.Button(DismissID, phrase.T("diary.dismiss_all"), dismissAll))
	}
	if slices.ContainsFunc(c.numbersToOpen, pb.numbers.hasFailed) {
		items = append(items, pb.callsButton("diary.show_numbers"))
	}
	items = append(items, pb.Button(WeekID, phrase.T("diary.show_week"), func() { pb.showDay(pb.s, c.query.day) }))
	call, isSelected := c.findCall(booking.ID(pb.selected))
	if isSelected {
		items = append(items, pb.Button("diary/open", phrase.T("agenda.open"), func() { pb.intents = pb.Open(pb.s, call.ID) }))
	}
	pb.Add(page.Block{Kind: page.Toolbar, ID: toolbarID, Text: c.title, Items: items})
}

// addTick adds to the selected row the tick box for "told".
func (pb *pageBuilder) addTick(c *content) {
	call, isSelected := c.findCall(booking.ID(pb.selected))
	if !isSelected {
		return
	}

	tick := pb.Checkbox(TickID, "diary.told", call.isDone, func(bool) { pb.intents = pb.send(pb.s, call.tickCommand, phrase.Text{}) })
	if !call.Lost { // otherwise the row has neither a name nor a number
		row := c.rows[c.index(pb.selected)]
		tick.Text = phrase.T("diary.tick", "Name", pb.s.Localize(row.Text))
	}
	tick.Off = pb.s.Forbids(call.tickCommand) != nil
	tick.Inline = true
}
