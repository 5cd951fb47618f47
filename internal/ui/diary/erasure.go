package diary

import (
	"slices"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/diary/finder"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/feature"
)

// A resident may ask the office to erase her personal data. The clerk searches for her, and opens a
// form beside the results. There she ticks the resident's appointments, reads what will be lost and
// what will remain, and confirms once.

// The controls of the erasure.
const (
	EraseID = "diary/erase" // opens the form

	erasurePrefix   = "diary/erasure/"
	EraseConfirmID  = erasurePrefix + "confirm"
	EraseTickPrefix = erasurePrefix + "tick/" // before an appointment's ID
)

// erasureForm is the state of the form. Its appointments are the diary's search results.
type erasureForm struct {
	isOpen bool
	ticked []booking.ID
	isSent bool
}

// ExplainErasure shows the diary with a note on how to erase a resident's data.
func (m *Model) ExplainErasure(s session.Session) []Intent {
	intents := m.Search(s, "")
	m.explainsErasure = true
	return intents
}

// erasable returns the search results that have personal data which the viewer may erase, if need be
// after signing in.
func (c *content) erasable(s session.Session) (all []booking.Booking) {
	if !c.showsResults() || !s.AtLevel(feature.ErasureOnRequest) {
		return nil
	}

	for _, seat := range c.seats {
		hasRight := s.MayChange(seat.Booking) || s.CanSignIn
		if hasRight && seat.HasPersonalData() {
			all = append(all, seat.Booking)
		}
	}
	return all
}

// isBySurname reports whether the search was for a surname, which strangers may share.
func (c *content) isBySurname() bool { return !c.query.parsed.IsIdentifier() }

// openErasure opens the form. Past appointments start ticked if the search identifies their holder.
func (m *Model) openErasure(s session.Session, c *content) []Intent {
	if s.CanSignIn {
		return []Intent{session.SignIn{}}
	}
	if !m.closeSidePanel() {
		return nil
	}

	m.erasure = erasureForm{isOpen: true}
	for _, b := range c.erasable(s) {
		if !c.isBySurname() && s.Bookings.IsOver(b, s.Now) {
			m.erasure.ticked = append(m.erasure.ticked, b.ID)
		}
	}
	return nil
}

// tickedAmong returns the appointments of a list that are ticked.
func (f erasureForm) tickedAmong(all []booking.Booking) []booking.Booking {
	return slices.DeleteFunc(slices.Clone(all), func(b booking.Booking) bool { return !slices.Contains(f.ticked, b.ID) })
}

// refreshErasure closes the form once the ticked appointments are erased, or nothing is left to tick.
func (m *Model) refreshErasure(s session.Session, c *content) {
	if !m.erasure.isOpen {
		return
	}

	all := c.erasable(s)
	isDone := m.erasure.isSent && len(m.erasure.tickedAmong(all)) == 0
	if isDone || len(all) == 0 {
		m.erasure = erasureForm{}
		m.explainsErasure = false
	}
}

// addEraseButton adds the button that opens the form, if the results have anything to erase.
func (pb *pageBuilder) addEraseButton(c *content) {
	if len(c.erasable(pb.s)) > 0 && !pb.erasure.isOpen {
		open := func() { pb.intents = pb.openErasure(pb.s, c) }
		pb.Actions("diary/results_actions", pb.Button(EraseID, phrase.T("diary.erasure.title"), open))
	}
}

// addErasureNote adds the note of [Model.ExplainErasure].
func (pb *pageBuilder) addErasureNote() {
	if pb.explainsErasure && !pb.erasure.isOpen {
		pb.Note(page.Info, phrase.T("diary.erasure.how")).ID = "diary/erasure_note"
	}
}

// erasurePage builds the form. Its button has no key, so that one Enter too many erases nothing.
func (pb *pageBuilder) erasurePage() {
	s := pb.s
	c := pb.content(s)
	all := c.erasable(s)
	pb.page.Name = "diary-erasure"
	pb.page.Title = phrase.T("diary.erasure.title")
	pb.page.Line = pb.line

	if c.isBySurname() {
		pb.Body(phrase.T("diary.erasure.tick_by_name"))
	} else {
		pb.Body(phrase.T("diary.erasure.tick"))
	}
	for _, b := range all {
		pb.addErasureTick(c, b)
	}
	if len(all) > 0 {
		pb.page.Focus = EraseTickPrefix + string(all[0].ID)
	}
	if pb.search.IsStarted() {
		pb.SmallPrint(finder.SearchedOnly(s))
	}

	pb.addErasureEffects(all)
	erase := func() { pb.erase(pb.erasure.tickedAmong(all)) }
	pb.FooterButton(builder.Danger(pb.Button(EraseConfirmID, phrase.T("diary.erasure.confirm"), erase)), "")
}

// addErasureTick adds the tick box of an appointment.
func (pb *pageBuilder) addErasureTick(c *content, b booking.Booking) {
	s := pb.s
	f := &pb.erasure
	tick := pb.Checkbox(EraseTickPrefix+string(b.ID), "diary.erasure.title", slices.Contains(f.ticked, b.ID), func(on bool) {
		f.isSent = false
		f.ticked = slices.DeleteFunc(slices.Clone(f.ticked), func(id booking.ID) bool { return id == b.ID })
		if on {
			f.ticked = append(f.ticked, b.ID)
		}
	})

	tick.Text = s.Join(phrase.Literal(dateAndTime(s, b)), c.rows[c.index(string(b.ID))].Text)
}

// dateAndTime identifies an appointment in the form.
func dateAndTime(s session.Session, b booking.Booking) string {
	return calendartext.FormatDate(s.Bookings.Zone.Date(b.At)) + " " + s.FormatTime(b.At)
}

// addErasureEffects says what the resident would lose, what is erased, and what remains for how long.
func (pb *pageBuilder) addErasureEffects(all []booking.Booking) {
	s := pb.s
	isComing := func(b booking.Booking) bool { return b.Phase != booking.Cancelled && !s.Bookings.IsOver(b, s.Now) }
	isUntold := func(b booking.Booking) bool { return s.Bookings.MustRing(b, s.Now) && !s.Bookings.IsOver(b, s.Now) }
	if slices.ContainsFunc(all, isComing) {
		pb.Warning(phrase.T("diary.erasure.coming"))
	}
	for _, b := range all {
		if isUntold(b) {
			pb.Warning(phrase.T("diary.erasure.untold", "When", dateAndTime(s, b)))
		}
	}
	pb.Body(phrase.T("diary.erasure.erases"))

	concerned := pb.erasure.tickedAmong(all)
	if len(concerned) == 0 {
		concerned = all
	}
	last := s.Now
	hasTicketToday := false
	for _, b := range concerned {
		last = max(last, b.At.Add(booking.KeepFor))
		hasTicketToday = hasTicketToday || b.Phase == booking.Arrived && !s.Bookings.Past(b, s.Now)
	}

	pb.SmallPrint(phrase.T("diary.erasure.remains", "Day", i18n.DayOfMonth(s.Lang, last.Time().In(s.Location(last)))))
	if hasTicketToday {
		pb.SmallPrint(phrase.T("diary.erasure.ticket_remains"))
	}
	pb.SmallPrint(phrase.T("diary.erasure.outside"))
}

// erase sends the command that erases the personal data of some appointments.
func (pb *pageBuilder) erase(ticked []booking.Booking) {
	if len(ticked) == 0 {
		pb.line = page.Warn("diary.erasure.none_ticked")
		return
	}

	command := booking.ErasePersonalData{Bookings: builder.Map(ticked, func(b booking.Booking) booking.ID { return b.ID })}
	pb.intents = pb.send(pb.s, command, phrase.Plural("diary.erasure.done", len(ticked)))
	pb.erasure.isSent = true
}
