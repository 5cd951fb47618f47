package booking

import "cmp"

// A holder opens the booking's web page by a link with a secret Token. If the link was mailed to a
// mistyped address, a stranger may have it. So when the address is corrected or erased, the
// token is replaced and the old link stops working. The state stores only the digests of tokens.

// link returns the digest of the one token that opens the booking.
func (b *Booking) link() ID { return cmp.Or(b.Link, b.ID) }

// relink updates the booking's link before its contact is replaced by next. A link in next replaces
// the old one. If the contact is being erased, a link that was mailed stops working.
func (b *Booking) relink(next Sealed) {
	wasMailed := b.Contact.HasMail && b.Kiosk.At == 0 // the link on a kiosk's slip is never mailed
	switch {
	case next.Link != "":
		b.Link = next.Link
	case next.IsZero() && wasMailed && !b.Lost:
		b.Link = ID(Digest("closed " + string(b.ID))) // this matches no token, since none has a space
	}
}

// countReaddressing increments b.Readdressed if replacing the contact by next drops an address or a
// number that gets messages, since a stranger may then have a message with the code. Call it before
// relink.
func (b *Booking) countReaddressing(next Sealed, isNewMail, isNewPhone bool) {
	hasNewLink := next.Link != "" && next.Link != b.Link
	dropsMail := b.Contact.HasMail && (isNewMail || !next.HasMail || hasNewLink)
	dropsPhone := b.Contact.Mobile && (isNewPhone || !next.Mobile)
	if !b.Lost && (dropsMail || dropsPhone) { // replacing a lost contact only types it in again
		b.Readdressed++
	}
}

// Linked returns the ID of the booking that the token with the given digest opens. The ID and the
// digest differ once the first token is replaced. A digest that opens nothing is returned as it is.
func (s *State) Linked(digest ID) ID {
	for i := range s.Bookings {
		if b := &s.Bookings[i]; b.link() == digest {
			return b.ID
		}
	}
	return digest
}

// IsClosedTo reports whether t has been replaced by a newer token, and so must no longer show the
// view.
func (v View) IsClosedTo(t Token) bool { return v.Link != "" && v.Link != t.ID() }

func (id ID) isEmptyOrDigest() bool { return id == "" || isDigest(string(id)) }
