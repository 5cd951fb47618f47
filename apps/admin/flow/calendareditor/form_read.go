package calendareditor

import (
	"cmp"
	"strconv"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// The [form] stores raw input, such as the text "4 May 8-12". This file parses it into a calendar entry,
// and finds the fields that are invalid. It changes neither the form nor the plan.

// fieldError is a validation error, which prevents the entry from being saved.
type fieldError struct {
	id  string // of its control; empty if it has none
	why phrase.Text
}

// entryReader collects the entry and the errors while [readEntry] goes through the form's fields.
type entryReader struct {
	form  *form
	plan  *plan.Plan
	today calendar.Date

	entry  plan.CalendarEntry
	errors []fieldError // in the order of the form's fields
}

// readEntry returns the entry that a form describes, and its errors. While the form has no effect,
// such as a closure, only its days are read.
func readEntry(f *form, p *plan.Plan, today calendar.Date) (plan.CalendarEntry, []fieldError) {
	r := entryReader{form: f, plan: p, today: today}
	r.entry = plan.CalendarEntry{ID: f.id, What: f.what, Who: joined(f.who...), Except: joined(f.except...), When: f.period()}
	r.readWhen()
	if f.what == "" {
		return r.entry, r.errors
	}

	r.require(f.who != nil, whoID, "dates.fault_nobody")
	r.readHours()
	r.readDetails()
	r.closeIfNoHours()

	entry := p.Tidied(r.entry)
	if r.errors != nil {
		return entry, r.errors
	}
	return entry, ruleErrors(p, entry)
}

// refuse adds a validation error for the control with the given ID.
func (r *entryReader) refuse(id string, why phrase.Text) {
	r.errors = append(r.errors, fieldError{id, why})
}

// require adds a validation error with the given catalogue key, unless isValid is true.
func (r *entryReader) require(isValid bool, id, key string) {
	if !isValid {
		r.refuse(id, phrase.T(key))
	}
}

// span parses the hours in the field with the given ID, which may be empty. It adds an error if
// they are invalid.
func (r *entryReader) span(id string) calendar.Span {
	text := r.form.text(id)
	if span, ok := calendartext.ParseHours(text); ok {
		return span
	}

	// One end alone, such as "until 15", runs from or to midnight. A weekday's field, whose ID
	// begins with hoursID, needs both ends.
	h, ok := calendartext.ParseEntryHours(text)
	isOneEnd := h.Opens+h.Closes > 0
	isWeekday := strings.HasPrefix(id, hoursID)
	if ok && isOneEnd && isWeekday {
		r.refuse(id, phrase.T("dates.fault_both_ends"))
	} else {
		r.require(ok && (h.Hours.Valid() || isOneEnd), id, "problem.wrong_hours")
	}

	// Without whole hours, a missing opening is 0:00 and a missing closing is 24:00.
	return cmp.Or(h.Hours, calendar.Span{From: h.Opens, To: cmp.Or(h.Closes, calendar.AllDay().To)})
}

// readWhen validates the entry's days, and reads the part of the day to which it applies.
func (r *entryReader) readWhen() {
	f, e := r.form, &r.entry
	if e.When.Days == nil {
		r.refuse(daysID, f.daysError(r.today))
	}
	r.require(len(e.When.Nth) == 0 || len(e.When.Weekdays) > 0, weekdaysID, "dates.fault_weekday")

	// Hours can be typed into the days field too, as in "4 May 8-12" (f.typed.During). Another room
	// applies to whole days, so it allows none. An effect that gives hours takes them as its hours
	// (see readHours), unless hours are also typed elsewhere. For any other effect they are the
	// part of the day.
	switch {
	case f.is(plan.OtherRoom):
		r.require(!f.typed.During.Valid(), daysID, "dates.fault_whole_days")
	case f.givesHours():
		hasNoOtherHours := f.text(hoursID) == "" && !f.byWeekday
		r.require(!f.typed.During.Valid() || hasNoOtherHours, daysID, "dates.fault_hours_twice")
	default:
		e.During = cmp.Or(f.typed.During, r.span(duringID))
	}
}

// readHours reads the opening hours from the weekdays' fields, from the hours field, or else from
// the days field.
func (r *entryReader) readHours() {
	f, e := r.form, &r.entry
	if !f.asksHours() {
		return
	}
	if f.byWeekday && f.givesHours() {
		r.readWeek()
		return
	}

	var h calendartext.EntryHours
	isValid := true
	if text := f.text(hoursID); text != "" {
		h, isValid = calendartext.ParseEntryHours(text)
	} else if f.typed.During.Valid() {
		h = hoursTypedWithDays(f.typed.During)
	} else {
		isValid = !f.is(plan.OtherHours) // the other effects can do without hours
	}
	e.Hours, e.Week, e.Opens, e.Closes = h.Hours, h.Week, h.Opens, h.Closes
	r.require(isValid, hoursID, "dates.fault_hours")
}

// hoursTypedWithDays converts hours that were typed into the days field. An end at midnight counts
// as not given, as in "until 15".
func hoursTypedWithDays(during calendar.Span) calendartext.EntryHours {
	switch {
	case during.From == 0:
		return calendartext.EntryHours{Closes: during.To}
	case during.To == calendar.AllDay().To:
		return calendartext.EntryHours{Opens: during.From}
	}
	return calendartext.EntryHours{Hours: during}
}

// readDetails reads the fields that only some effects have.
func (r *entryReader) readDetails() {
	f, e := r.form, &r.entry
	if f.is(plan.OtherAccess) || (f.asksHours() && f.hasQueues()) {
		r.readAccess()
	}

	if f.is(plan.OtherRoom) {
		e.Room = r.printable(roomID, f.text(roomID))
		e.Floor = r.names(floorID, f.floor)
		e.Address = r.printable(addressID, f.text(addressID))
		r.require(e.Address == "" || len(e.Who.Desks)+len(e.Except.Desks) == 0, addressID, "dates.fault_desk_address")
	}

	if f.is(plan.Away) {
		e.StandIns = joined(f.standIns...).Desks
		e.Reason = f.text(reasonID)
	}

	e.Sentence = r.names(sentenceID, f.sentence)
}

func (r *entryReader) readAccess() {
	e := &r.entry
	e.Access = r.form.access()
	r.require(e.Access != "" || !r.form.is(plan.OtherAccess), accessID, "dates.fault_answer")

	if e.Access == plan.TicketsOnly || e.Access == plan.BothWays {
		e.TicketHours = r.span(ticketHoursID)
	}
	if e.Access == plan.AppointmentsOnly || e.Access == plan.BothWays {
		e.BookingHours = r.span(bookingHoursID)
	}
}

// names tidies a text in each language. Unless all are empty, the one in the office's main language is required.
func (r *entryReader) names(id string, typed plan.Names) plan.Names {
	n := plan.Names{PL: r.printable(id, typed.PL), EN: r.printable(id, typed.EN), UK: r.printable(id, typed.UK)}
	if n == (plan.Names{}) {
		return n
	}
	r.require(n.Only(r.plan.Lang()) != "", id, "dates.fault_main_language")
	return n
}

// printable returns text tidied. It adds an error if text has a character that residents would not
// see.
func (r *entryReader) printable(id, text string) string {
	const quoted = 20 // The error quotes up to this many letters before that character.

	text = plan.Tidy(text)
	before, found := plan.Unshown(text)
	letters := []rune(before)
	if found && before != "" {
		r.refuse(id, phrase.T("setup.fault_sign", "Before", string(letters[max(0, len(letters)-quoted):])))
	} else if found {
		r.refuse(id, phrase.T("setup.fault_first_sign"))
	}
	return text
}

// ruleErrors returns the errors that the office's rules find in an entry.
func ruleErrors(p *plan.Plan, e plan.CalendarEntry) (errors []fieldError) {
	// A problem's path, such as "entry.room", names a field. This table gives that field's control.
	controls := map[string]string{
		"when":     daysID,
		"hours":    hoursID,
		"room":     roomID,
		"floor":    floorID,
		"address":  addressID,
		"sentence": sentenceID,
		"reason":   reasonID,
		"who":      whoID,
	}
	for _, problem := range p.CheckEntry(e) {
		field, _, _ := strings.Cut(strings.TrimPrefix(problem.Path, "entry."), ".")
		errors = append(errors, fieldError{controls[field], problemText(problem)})
	}
	return errors
}

func problemText(p plan.Problem) phrase.Text {
	return phrase.T("problem."+string(p.Fault), "From", strconv.Itoa(max(0, p.From)), "To", strconv.Itoa(p.To))
}
