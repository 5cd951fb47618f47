package site

import (
	"cmp"
	"crypto/rand"
	"strings"

	"okienko/office/booking"
)

// The browser that books is recognised by one thing only: the secret in "?next=", from which the
// booking's token is derived. Every link between its pages carries that secret, and no mail does.
// Only this browser sees what was typed and can change the mail address. It keeps its page when the
// mailed links end.
//
// A token whose booking had a mail address never gets another hold, since a stranger may have been
// mailed it. The resident then continues under a new secret.

// nextKey names the URL parameter that carries the browser's secret.
const nextKey = "next"

func newSecret() booking.BrowserSecret { return booking.BrowserSecret(rand.Text()) }

// useSecret makes the visitor the browser that books with secret.
func (req *bookingRequest) useSecret(secret booking.BrowserSecret) {
	req.secret = secret
	req.token = secret.Token()
	req.linkedBooking = ""
}

// isBooker reports whether the visitor is the browser that makes, or made, the token's booking.
func (req *bookingRequest) isBooker() bool { return req.secret != "" }

// withSecret adds the visitor's secret to the query of a path, if the path belongs to her booking.
func (req *bookingRequest) withSecret(path string, query []string) []string {
	if req.isBooker() && strings.HasPrefix(path, req.token.Page()) {
		return append(query, nextKey, string(req.secret))
	}
	return query
}

// link is like [request.link], but passes the visitor's secret on.
func (req *bookingRequest) link(path string, query ...string) string {
	return req.request.link(path, req.withSecret(path, query)...)
}

// redirect is like [request.redirect], but passes the visitor's secret on.
func (req *bookingRequest) redirect(path string, query ...string) {
	req.request.redirect(path, req.withSecret(path, query)...)
}

// ownDraft returns the draft of the token's booking. It returns false if there is none, or if the
// visitor may have the token only from a mail.
func (req *bookingRequest) ownDraft() (draft, bool) {
	d, drafted := req.booker.drafts.get(req.id())
	if !drafted || d.Mailed && !req.isBooker() {
		return draft{}, false
	}
	return d, true
}

// renewToken gives the visitor a new secret, in place of one whose booking is gone. Her draft and
// her count against the limits move to the new token. While the old draft lasts, a repeat leads to
// the same secret, so that a double click makes only one hold.
func (req *bookingRequest) renewToken() {
	oldID := req.id()
	old, isOwn := req.ownDraft()
	req.useSecret(cmp.Or(old.Successor, newSecret()))
	req.booker.ledger.Rename(oldID, req.id())

	if _, isRepeat := req.booker.drafts.get(req.id()); isOwn && !isRepeat {
		req.booker.drafts.edit(req.id(), func(d *draft) { d.entries = old.entries })
		req.booker.drafts.clear(oldID)
	}
}

// leaveMailedToken renews the token of a form of times, unless it has a booking or was certainly
// never mailed. It returns the booking of the token that then applies.
func (req *bookingRequest) leaveMailedToken(own booking.View) (booking.View, bool) {
	// Only a draft knows that its token was mailed, and a restart erases it. So a first form is
	// trusted only while its challenge is valid, which ends sooner. Later forms need a draft.
	isFirstForm := req.r.PathValue("token") == ""
	now := req.booker.office.Now().Time()
	isDoubtful := isFirstForm && !req.booker.challenger.Issued(req.field("challenge"), string(req.token), now)

	for own.Phase == noBooking {
		if d, _ := req.ownDraft(); !d.Mailed && !isDoubtful {
			break
		}
		isDoubtful = false
		req.renewToken()

		var ok bool
		if own, ok = req.loadBooking(); !ok {
			return own, false
		}
	}
	return own, true
}

// showNoBooking responds to a token that has no booking. A resident whose hold or time to confirm
// has run out chooses a time again.
func (req *bookingRequest) showNoBooking() {
	switch d, _ := req.ownDraft(); {
	case d.Mailed:
		req.renewToken()
		req.redirect(req.token.Page())
	case d.hasChoice():
		req.redirect(req.token.Page() + "/time")
	default:
		req.showGone()
	}
}
