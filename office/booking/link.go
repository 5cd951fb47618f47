package booking

import "cmp"

// link returns the digest of the one token that opens the booking.
func (b *Booking) link() ID { return cmp.Or(b.Link, b.ID) }

// relink ends a link that was mailed to an address which the next contact drops, since that may be a stranger's. The
// next contact's link takes its place. If the contact is erased, no link opens the booking any more.
func (b *Booking) relink(next Sealed) {
	wasMailed := b.Contact.HasMail && b.Kiosk.At == 0 // the link on a kiosk's slip is never mailed
	switch {
	case next.Link != "":
		b.Link = next.Link
	case next.IsZero() && wasMailed && !b.Lost:
		b.Link = ID(Digest("closed " + string(b.ID))) // no token has a space
	}
}

// noteReaddressing counts a correction after which a stranger may hold a message with the code. Call it before relink.
func (b *Booking) noteReaddressing(next Sealed, isNewMail, isNewPhone bool) {
	hasNewLink := next.Link != "" && next.Link != b.Link
	dropsMail := b.Contact.HasMail && (isNewMail || !next.HasMail || hasNewLink)
	dropsPhone := b.Contact.Mobile && (isNewPhone || !next.Mobile)
	if !b.Lost && (dropsMail || dropsPhone) { // a lost contact is only typed again
		b.Readdressed++
	}
}

// Linked returns the booking that a later token with this digest opens, and otherwise the digest itself.
func (s *State) Linked(digest ID) ID {
	for i := range s.Bookings {
		if b := &s.Bookings[i]; b.link() == digest {
			return b.ID
		}
	}
	return digest
}

// IsClosedTo reports whether a token that led to the view has been replaced.
func (v View) IsClosedTo(t Token) bool { return v.Link != "" && v.Link != t.ID() }

func (id ID) isEmptyOrDigest() bool { return id == "" || isDigest(string(id)) }
