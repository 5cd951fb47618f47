package site

import (
	"crypto/rand"

	"okienko/office/booking"
)

// The mail that asks for confirmation contains the booking's token, and a mistyped address gives
// that token to a stranger. Two rules keep the stranger away from the resident's data:
//
//   - A token that was mailed does not open the draft, which has what the resident typed. That takes
//     a second token, draft.Next, which is only in the pages of the browser that sent the form.
//   - A token that was mailed never gets another hold. If its booking is corrected, is given up or
//     lapses, the resident continues under draft.Next.

// nextKey names the form field and the URL parameter that carry draft.Next.
const nextKey = "next"

// ownDraft returns the draft of the token's booking. It returns false if there is none, or if the
// visitor may have the token only from a mail.
func (req *bookingRequest) ownDraft() (draft, bool) {
	d, drafted := req.booker.drafts.get(req.id())
	if !drafted || d.Mailed && req.next != d.Next {
		return draft{}, false
	}
	return d, true
}

// mayHaveBeenMailed reports whether the token of a form of times may have been in a mail. The ledger
// knows that only for a day, and not across a restart. So a first form is trusted only while its
// challenge is valid, which ends sooner than either.
func (req *bookingRequest) mayHaveBeenMailed() bool {
	now := req.booker.office.Now().Time()
	if req.booker.ledger.WasBooked(req.id(), now) {
		return true
	}
	isFirstForm := req.r.PathValue("token") == "" // later forms need a draft, which a restart erases too
	return isFirstForm && !req.booker.challenger.Issued(req.field("challenge"), string(req.token), now)
}

// setMailed records whether the token may have been mailed.
func (req *bookingRequest) setMailed(mailed bool) {
	req.booker.drafts.edit(req.id(), func(d *draft) {
		d.Mailed = mailed
		req.next = d.Next
	})
}

// redirect is like [request.redirect], but passes the visitor's second token on to the booking's
// own page, unless that page has no use for it.
func (req *bookingRequest) redirect(path string, query ...string) {
	d, drafted := req.booker.drafts.get(req.id())
	isNeeded := d.Mailed || !drafted // without a draft, it may lead to the booking's successor
	if req.next != "" && isNeeded && path == req.token.Page() {
		query = append(query, nextKey, string(req.next))
	}
	req.request.redirect(path, query...)
}

// renewToken gives the visitor a token that was never mailed, in place of a token that no longer
// has a booking. Her own draft and her count against the limits move to the new token.
func (req *bookingRequest) renewToken() {
	oldID := req.id()
	old, isOwn := req.ownDraft()

	req.token = booking.Token(rand.Text())
	req.next = ""
	req.linkedBooking = ""
	if isOwn {
		req.token = old.Next
		req.booker.drafts.edit(req.id(), func(d *draft) {
			old.Next = d.Next
			old.Mailed = false
			*d = old
		})
		req.booker.drafts.erase(oldID)
	}
	req.booker.ledger.Rename(oldID, req.id())
}

// showNoBooking responds to a token that has no booking. A resident whose hold or time to confirm
// has run out chooses a time again.
func (req *bookingRequest) showNoBooking() {
	d, isOwn := req.ownDraft()
	switch {
	case isOwn:
		if d.Mailed {
			req.renewToken()
		}
		req.redirect(req.token.Page() + "/time")
	case req.next != "": // she has corrected the address, and then gone back to the old page
		req.request.redirect(req.next.Page())
	default:
		req.showGone()
	}
}
