package card

import (
	"cmp"
	"fmt"
	"slices"

	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/office"
	"okienko/office/booking"
)

// try is a command whose outcome is not known yet.
type try struct {
	tag       string
	command   office.Command
	form      fields // what it saves
	key       string // of the box that it leaves
	isSealing bool   // it has yet to be sent
	isMove    bool
	isErasure bool
}

// newTag returns a tag that no earlier card of the same appointment has used.
func (e *editor) newTag() string {
	e.tags++
	return fmt.Sprintf("%s%s%s/%d/%d", session.TagPrefix, Prefix, e.id, e.s.Now, e.tags)
}

func (e *editor) isInContact() bool { return e.s.Current || e.passes(phrase.T("agenda.not_now")) }

func (e *editor) save() {
	if !e.isNew && !e.HasChanges() && !e.search.isTyped {
		e.rest()
		return
	}
	if !e.passes(e.whyFixed()) || !e.isInContact() || !e.checkContact() || !e.checkSlot() {
		return
	}
	warning, _ := e.verdict()
	if warning != "" && !e.isAccepted(warning) {
		e.passesAt(AnywayID, phrase.T("bookingcard.decide"))
		return
	}
	if !e.checkWho() {
		return
	}
	seal := session.Seal{Booking: e.id, Contact: e.form.contact}
	if e.isNew {
		e.token = cmp.Or(e.token, e.s.NewToken)
		e.id, seal.Booking, seal.Contact.Token = e.token.ID(), "", e.token
	}
	if e.form.contact == e.base.contact {
		e.send(e.command(warning))
		return
	}
	seal.Tag = e.begin(e.command(warning), true) // commands are saved to disk, so none holds a contact in the clear
	e.intents = append(e.intents, seal)
}

func (e *editor) command(accepted booking.Warning) office.Command {
	r, f := e.request(), e.form
	switch {
	case e.isNew:
		c := booking.BookByStaff{
			Booking: e.id, Service: r.Service, Also: r.Also, At: r.At, Minutes: r.Minutes, People: r.People, Desk: r.Desk,
			Lang: f.lang, Needs: f.needs, Accepted: accepted,
		}
		if e.isUpgraded() {
			c.Replaces = e.replaces
		}
		return c
	case !e.isUpgraded():
		return booking.Move{Booking: e.id, At: r.At, ByStaff: booking.ByStaff}
	}
	c := booking.AmendOf(e.booking())
	c.Service, c.Also, c.At, c.Minutes, c.People, c.Desk = r.Service, r.Also, r.At, r.Minutes, r.People, r.Desk
	c.Lang, c.Needs, c.Accepted = f.lang, f.needs, accepted
	c.NewMail = f.contact.Mail != "" && f.contact.Mail != e.base.contact.Mail
	c.NewPhone = f.contact.Phone != "" && f.contact.Phone != e.base.contact.Phone
	c.ByOffice, c.Reason = e.officeWish()
	return c
}

func (e *editor) cancel() {
	if why := e.whyNotCancel(); !why.Empty() { // its holder was faster
		e.rest()
		return
	}
	if e.isInContact() && e.checkWho() {
		c := booking.Cancel{Booking: e.id, ByStaff: booking.ByStaff}
		c.ByOffice, c.Reason = e.officeWish()
		e.send(c)
	}
}

func (e *editor) begin(c office.Command, isSealing bool) (tag string) {
	e.awaited = e.newTag()
	e.tries = append(slices.Clip(e.tries), try{
		tag: e.awaited, command: c, form: e.form, key: e.box.key, isSealing: isSealing, isMove: !e.isNew && e.form.isMovedFrom(e.base.visit),
		isErasure: e.stage == erasing,
	})
	return e.awaited
}

func (e *editor) send(c office.Command) {
	e.intents = append(e.intents, feed.Send{Tag: e.begin(c, false), Command: c})
}

func (e *editor) findTry(tag string) int {
	return slices.IndexFunc(e.tries, func(t try) bool { return t.tag == tag })
}

func (e *editor) dropTry(i int) {
	if e.tries[i].tag == e.awaited {
		e.awaited = ""
	}
	e.tries = slices.Delete(slices.Clone(e.tries), i, i+1)
}

func (e *editor) onAnswer(a session.Answer) {
	switch i := e.findTry(a.Tag); {
	case a.Tag == "":
	case a.Tag == e.box.tag:
		e.onOpened(a)
	case a.Tag == e.printTag:
		e.printTag, e.line = "", page.Line{Text: a.Done}
		e.passes(a.Why)
	case i >= 0 && e.tries[i].isSealing:
		e.onSealed(i, a)
	}
}

func (e *editor) whyNotSealed(a session.Answer) phrase.Text {
	advice := e.s.SwitchOn(a.Off)
	switch {
	case !advice.Empty() && e.isNew:
		return phrase.T("holders.not_booked", "Advice", e.s.Say(advice))
	case !advice.Empty():
		return phrase.T("holders.not_saved", "Advice", e.s.Say(advice))
	case e.isNew:
		return phrase.T("agenda.not_sealed")
	case !a.Why.Empty():
		return a.Why
	}
	return phrase.T("bookingcard.not_saved")
}

func (e *editor) onSealed(i int, a session.Answer) {
	t := e.tries[i]
	if !a.Why.Empty() || !e.s.Current || a.Sealed.IsZero() && t.form.contact != (booking.Contact{}) {
		e.dropTry(i)
		e.passes(e.whyNotSealed(a))
		return
	}
	switch c := t.command.(type) {
	case booking.BookByStaff:
		c.Contact = a.Sealed
		t.command = c
	case booking.Amend:
		c.Contact = &a.Sealed
		t.command = c
	}
	t.key, t.isSealing = a.Sealed.Key, false
	e.tries = slices.Clone(e.tries)
	e.tries[i] = t
	e.intents = append(e.intents, feed.Send{Tag: t.tag, Command: t.command})
}

func (e *editor) onAnswered(a feed.Answered) {
	i := e.findTry(a.Tag)
	switch r := a.Answer.Refusal; {
	case i < 0:
	case a.Lost:
		e.awaited, e.line = "", page.Warn("agenda.lost")
	case r == nil:
		e.finish(e.tries[i])
	default:
		c, wasAwaited := e.tries[i].command, a.Tag == e.awaited
		e.dropTry(i)
		switch {
		case r.Code == booking.BookedAlready: // by an earlier try, which the news will show
		case r.Code == booking.PlaceTaken && wasAwaited:
			e.onTaken()
		case !e.IsBusy():
			e.passes(refusal.Text(refusal.Of(c, r)))
		}
	}
}

// followTries ends a try whose effect the news shows before its answer comes.
func (e *editor) followTries(b booking.Booking) {
	for _, t := range e.tries {
		if !t.isSealing && t.isShownBy(b) {
			e.finish(t)
			return
		}
	}
	if e.isNew { // booked, and changed by somebody since
		e.finish(try{form: e.form})
	}
}

func (t try) isShownBy(b booking.Booking) bool {
	f := t.form
	minutes, _ := f.minutes()
	isSame := b.Service == f.service && b.Also == f.also && b.At == f.at && b.Places() == f.people && b.Desk == f.desk &&
		(minutes == 0 || b.Minutes == minutes) && b.Lang == f.lang && slices.Equal(b.Needs, f.needs) && b.Contact.Key == t.key
	switch c := t.command.(type) {
	case booking.Cancel:
		return b.Phase == booking.Cancelled
	case booking.MarkRung:
		return b.ID == c.Booking && b.Rung == c.Rung
	case booking.PrintSlip:
		return false
	case booking.Amend:
		if t.isErasure {
			return b.Contact.IsZero()
		}
		return isSame && b.Version() != c.Version
	}
	return isSame
}

// finish shows a try's result. What was typed since it was sent stays on the card, as a change.
func (e *editor) finish(t try) {
	e.tries, e.awaited, e.line = nil, "", page.Line{}
	switch t.command.(type) {
	case booking.MarkRung:
		return
	case booking.PrintSlip:
		e.line.Text = phrase.T("paper.sent_to_kiosk")
		return
	case booking.Cancel:
		e.rest()
		e.form = e.base
		return
	}
	if t.isErasure {
		e.rest()
		e.line.Text = phrase.T("bookingcard.erased")
		return
	}
	wasNew := e.isNew
	if t.key == e.box.key && !wasNew { // the contact may have been opened meanwhile
		t.form.contact = e.base.contact
	}
	e.isNew, e.base, e.box.saved, e.wasMoved = false, t.form, t.key, t.isMove
	if e.HasChanges() {
		e.line = page.Warn("bookingcard.saved_earlier")
		return
	}
	e.rest()
	if wasNew || t.isMove {
		e.stage = readingOut
	} else {
		e.line = page.Line{Text: phrase.T("bookingcard.saved")}
	}
}
