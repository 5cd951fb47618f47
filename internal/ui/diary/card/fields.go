package card

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The card has an appointment's values in three versions. form is what the card shows, and base is
// what was last saved, so any difference between them is the clerk's unsaved change. stored is what
// the card last saw in the window's copy of the office. It normally equals base, but lags behind
// just after a save, when the office has answered and the copy has not caught up yet. Comparing
// with stored keeps that old copy from being merged as if it were somebody's change.

// fields holds every value that the clerk can change on the card.
type fields struct {
	visit
	contact booking.Contact
}

// visit holds the fields other than the contact, which is separate because the office stores it
// encrypted.
type visit struct {
	service plan.ServiceID
	also    booking.Also // further services in the same visit
	at      queue.Moment
	length  string // minutes as typed; empty for the usual length
	people  int
	desk    plan.DeskID
	lang    string
	needs   []queue.Need
}

func (f fields) equal(g fields) bool { return f.contact == g.contact && f.visit.equal(g.visit) }

func (v visit) equal(w visit) bool {
	return v.hasSlotOf(w) && v.lang == w.lang && slices.Equal(v.needs, w.needs)
}

// hasSlotOf reports whether two visits agree in time, services, length, people and desk. Language and support may differ.
func (v visit) hasSlotOf(w visit) bool {
	return !v.isMovedFrom(w) && v.length == w.length && v.people == w.people && v.desk == w.desk
}

// isMovedFrom reports whether two visits differ in time or services.
func (v visit) isMovedFrom(w visit) bool {
	return v.at != w.at || v.service != w.service || v.also != w.also
}

// minutes parses the length, as in "45" or "45 min". Zero stands for the usual length.
func (v visit) minutes() (n int, ok bool) {
	text := strings.ToLower(strings.TrimSpace(v.length))
	digits := strings.TrimRightFunc(text, unicode.IsLetter)
	unit := text[len(digits):]

	n, err := strconv.Atoi(strings.TrimSpace(digits))
	isInRange := err == nil && n >= 1 && n <= booking.MaxMinutes
	isInMinutes := unit == "" || strings.HasPrefix(unit, "m") || strings.HasPrefix(unit, "хв") // the last is Ukrainian
	if !isInRange || !isInMinutes {
		return 0, text == "" // an empty field is valid
	}
	return n, true
}

func (e *editor) usualMinutes(v visit) int {
	return booking.UsualMinutes(e.s.Office, v.service, v.also, v.people, e.dateOf(cmp.Or(v.at, e.s.Now)))
}

// visitOf returns the fields of a saved appointment. The length is filled in only if staff chose it by hand. Otherwise it
// stays empty, so that it is worked out anew when the clerk changes the service or the number of people.
func (e *editor) visitOf(b booking.Booking) visit {
	v := visit{
		service: b.Service,
		also:    b.Also,
		at:      b.At,
		people:  b.Places(),
		desk:    b.Desk,
		lang:    b.Lang,
		needs:   b.Needs,
	}

	// The length counts as chosen by hand if it is neither the usual one nor explained by an offer
	// (hours set up for appointments). Each offer has its own minutes per person: at 20 minutes, it
	// explains 40 minutes for two people. It cannot explain a visit with further services (Also),
	// or a visit that staff booked outside the offers (Extra).
	explainsLength := func(o plan.Offer) bool {
		return b.Also == booking.Also{} && !b.Extra && o.On(e.dateOf(b.At)).Minutes*v.people == b.Minutes
	}
	isUnusual := b.Minutes != e.usualMinutes(v)
	if isUnusual && !slices.ContainsFunc(e.s.Office.Plan.OffersOf(b.Service), explainsLength) {
		v.length = strconv.Itoa(b.Minutes)
	}
	return v
}

// request returns what the form asks to book. A saved appointment keeps its length unless its time,
// services, length, people or desk are changed.
func (e *editor) request() booking.Request {
	f := e.form
	r := booking.Request{
		Service: f.service,
		Also:    f.also,
		At:      f.at,
		People:  queue.StoredPeople(f.people),
		Desk:    f.desk,
	}
	r.Minutes, _ = f.minutes() // zero, the usual length, if the field is empty or invalid
	if !e.isNew {
		r.Booking = e.id
		if f.hasSlotOf(e.base.visit) {
			r.Minutes = e.booking().Minutes
		}
	}
	return r
}

// refresh merges the changes that were made in the office into the card, and keeps the clerk's own
// changes.
func (e *editor) refresh() {
	if !e.IsOpen() {
		return
	}

	if b, exists := e.s.Bookings.Booking(e.id); exists {
		e.finishAppliedAttempt(b)
		e.mergeVisit(e.visitOf(b))
		e.refreshBox(b)

		// Cancelling erases the resident's needs in the office, so the card remembers them for
		// "Book again".
		if b.Phase != booking.Cancelled {
			e.lastNeeds.list = b.Needs
			e.lastNeeds.isKnown = true
		}
		if e.stage == readingOut && b.Phase == booking.Cancelled {
			e.resetToIdle() // there is nothing left to read out
		}
	} else if e.stored.at != 0 && len(e.sent.attempts) == 0 && !e.HasChanges() {
		// The card has seen this appointment before (stored has a time), so the office has erased it. No command is pending
		// and no change would be lost, so the card closes.
		*e.Model = Model{}
		return
	}

	e.presetRequester()
	e.refreshTimes()
	e.showConflicts()
}

// mergeVisit merges a change that was made elsewhere, field by field. For example, the clerk is
// changing the language while the resident moves the visit on the web. The card then shows the new
// time, keeps the clerk's language, and warns her.
func (e *editor) mergeVisit(latest visit) {
	if latest.equal(e.stored) { // nothing has changed since the card last looked
		return
	}

	// If latest equals base, the change is this card's own save, and needs no warning.
	if !latest.equal(e.base.visit) && (e.HasChanges() || e.stage == cancelling) {
		e.line = page.Warn("bookingcard.changed")
	}
	e.noteConflicts(fields{latest, e.base.contact})

	f := &e.form
	old := e.base
	merge(&f.service, old.service, latest.service)
	merge(&f.also, old.also, latest.also)
	merge(&f.at, old.at, latest.at)
	merge(&f.length, old.length, latest.length)
	merge(&f.people, old.people, latest.people)
	merge(&f.desk, old.desk, latest.desk)
	merge(&f.lang, old.lang, latest.lang)
	if slices.Equal(f.needs, old.needs) {
		f.needs = latest.needs
	}

	e.base.visit = latest
	e.stored = latest
	hasOtherLanguage := latest.lang != "" && latest.lang != e.languages()[0]
	hasUnusualLength := latest.also != booking.Also{} || latest.length != "" || latest.people > 1
	hasRareValues := hasUnusualLength || len(latest.needs) > 0 || latest.desk != "" || hasOtherLanguage
	if hasRareValues && !e.hidesNeedsAndRemark() {
		e.isUnfolded = true
	}
}

// merge gives a field its new value, unless the clerk has changed it.
func merge[T comparable](field *T, old, latest T) {
	if *field == old {
		*field = latest
	}
}

// toggled returns a copy of list with v removed if it is there, and added otherwise.
func toggled[T comparable](list []T, v T) []T {
	if i := slices.Index(list, v); i >= 0 {
		return slices.Delete(slices.Clone(list), i, i+1)
	}
	return append(slices.Clip(list), v)
}
