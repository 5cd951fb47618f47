package calendareditor

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// The form stores raw input. This file parses it into a calendar entry, and validates that entry.

// draft is the calendar entry that results from the [form], with its errors and effects.
// [Model.compose] rebuilds it after each input, and pages only read it.
type draft struct {
	preview // zero while a field is invalid
	entry   plan.CalendarEntry
	dates   []calendar.Date // the entry's first days, from today on

	closure plan.CalendarEntry // saved with the entry, or zero; see [composer.closeWeekdays]

	errors       []fieldError // invalid fields and unanswered questions
	questions    []question
	asksWithdraw bool         // see [composer.askWithdrawal]
	remarks      []page.Block // notes on what was decided without a question
}

// fieldError is a validation error, which prevents the entry from being saved.
type fieldError struct {
	id  string // of its control; empty if it has none
	why phrase.Text
}

// composer turns the form into the draft. Its methods fill in the entry through e, and add
// validation errors and questions to the model's draft.
type composer struct {
	*Model
	f    *form               // points at the model's form
	e    *plan.CalendarEntry // points at the draft's entry
	base *plan.Plan          // the plan without the legacy dates and the closure that the entry replaces
}

// compose rebuilds the draft from the form. Questions are asked, and the preview is computed, only
// if all fields are valid. As a side effect, a new entry gets its ID in the form as soon as it has
// an effect.
func (m *Model) compose() {
	f := &m.form
	if f.id == "" && f.what != "" {
		f.id = m.newID()
	}
	m.draft = draft{entry: plan.CalendarEntry{
		ID:     f.id,
		What:   f.what,
		Who:    joined(f.who...),
		Except: joined(f.except...),
		When:   f.period(),
	}}
	c := composer{Model: m, f: f, e: &m.draft.entry, base: m.plan}

	c.readWhen()
	if f.what == "" {
		return
	}
	c.require(f.who != nil, whoID, "dates.fault_nobody")
	c.readHours()
	c.readDetails()
	c.closeIfNoHours()
	*c.e = m.plan.Tidied(*c.e)
	if m.draft.errors == nil {
		c.check()
	}
	if m.draft.errors != nil {
		return
	}

	// The questions compare plans with and without the entry. So the base plan must not contain
	// what the entry replaces under another ID: legacy dates, or the closure that was saved with
	// it.
	if f.old.ID.IsOld() {
		c.base = m.plan.WithoutEntry(f.old.ID)
	}
	if closure := m.storedClosure(); closure.ID != "" { // closeWeekdays recreates it if it is still needed.
		c.base = c.base.WithoutEntry(closure.ID)
	}

	m.draft.dates = m.firstDates(c.e.When)
	c.askQuestions()
	m.draft.preview = m.previewOf(m.formChange(), quickPreview)
	m.draft.notes = append(m.draft.notes, m.draft.remarks...)
}

// updateSentence puts a changed sentence for residents into the draft without comparing any days,
// which is slow in a large office. It returns false if the caller has to compose the whole draft
// instead. That is so if there is no preview yet, if the preview did not show the old sentence, or
// if the new sentence is empty or invalid. The draft may then be partly updated.
func (m *Model) updateSentence() bool {
	d := &m.draft
	lang := m.form.shownLang(m.env.Lang)
	if d.next == nil {
		return false
	}

	c := composer{Model: m, f: &m.form, e: &d.entry, base: m.plan}
	errorsBefore := len(d.errors)
	before := d.entry.Sentence.In(lang)
	d.errors = slices.Clip(d.errors) // Copies of the model share the array, so do not append in place.
	d.entry.Sentence = c.names(sentenceID, m.form.sentence)
	d.entry = m.plan.Tidied(d.entry)
	c.check()
	after := d.entry.Sentence.In(lang)

	// The lines that residents will read end with the sentence, so only that end is replaced.
	isShown := false
	d.lines = builder.Map(d.lines, func(line string) string {
		if start, found := strings.CutSuffix(line, " "+before); found {
			line = start + " " + after
			isShown = true
		}
		return line
	})
	return isShown && after != "" && len(d.errors) == errorsBefore
}

// formChange returns the change that would save the draft.
func (m *Model) formChange() change {
	return change{from: m.form.old, to: m.draft.entry, closure: m.changeOfClosure(m.draft.closure)}
}

// refuse adds a validation error for the control with the given ID.
func (c composer) refuse(id string, why phrase.Text) {
	c.draft.errors = append(c.draft.errors, fieldError{id, why})
}

// require adds a validation error with the given catalogue key, unless isValid is true.
func (c composer) require(isValid bool, id, key string) {
	if !isValid {
		c.refuse(id, phrase.T(key))
	}
}

// span parses the hours in the field with the given ID, which may be empty. It adds an error if
// they are invalid.
func (c composer) span(id string) calendar.Span {
	text := c.f.text(id)
	if span, ok := calendartext.ParseHours(text); ok {
		return span
	}

	// One end alone, such as "until 15", runs from or to midnight. A weekday's field, whose ID
	// begins with hoursID, needs both ends.
	h, ok := calendartext.ParseEntryHours(text)
	isOneEnd := h.Opens+h.Closes > 0
	isWeekday := strings.HasPrefix(id, hoursID)
	if ok && isOneEnd && isWeekday {
		c.refuse(id, phrase.T("dates.fault_both_ends"))
	} else {
		c.require(ok && (h.Hours.Valid() || isOneEnd), id, "problem.wrong_hours")
	}

	// Without whole hours, a missing opening is 0:00 and a missing closing is 24:00.
	return cmp.Or(h.Hours, calendar.Span{From: h.Opens, To: cmp.Or(h.Closes, calendar.AllDay().To)})
}

// readWhen validates the entry's days, and reads the part of the day to which it applies.
func (c composer) readWhen() {
	f, e := c.f, c.e
	if e.When.Days == nil {
		c.refuse(daysID, c.daysError())
	}
	c.require(len(e.When.Nth) == 0 || len(e.When.Weekdays) > 0, weekdaysID, "dates.fault_weekday")

	// Hours can be typed into the days field too, as in "4 May 8-12" (f.typed.During). Another room
	// applies to whole days, so it allows none. An effect that gives hours takes them as its hours
	// (see readHours), unless hours are also typed elsewhere. For any other effect they are the
	// part of the day.
	switch {
	case f.is(plan.OtherRoom):
		c.require(!f.typed.During.Valid(), daysID, "dates.fault_whole_days")
	case f.givesHours():
		hasNoOtherHours := f.text(hoursID) == "" && !f.byWeekday
		c.require(!f.typed.During.Valid() || hasNoOtherHours, daysID, "dates.fault_hours_twice")
	default:
		e.During = cmp.Or(f.typed.During, c.span(duringID))
	}
}

// readHours reads the opening hours from the weekdays' fields, from the hours field, or else from
// the days field.
func (c composer) readHours() {
	f, e := c.f, c.e
	switch during := f.typed.During; {
	case !c.asksHours():
		return
	case f.byWeekday && f.givesHours():
		c.readWeek()
	case f.text(hoursID) != "":
		h, ok := calendartext.ParseEntryHours(f.text(hoursID))
		e.Hours, e.Week, e.Opens, e.Closes = h.Hours, h.Week, h.Opens, h.Closes
		c.require(ok, hoursID, "dates.fault_hours")
	case !during.Valid(): // no hours were typed anywhere, which only OtherHours forbids
		c.require(!f.is(plan.OtherHours), hoursID, "dates.fault_hours")
	default:
		h := hoursTypedWithDays(during)
		e.Hours, e.Opens, e.Closes = h.Hours, h.Opens, h.Closes
	}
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

// asksHours reports whether the form has a field for opening hours.
func (m *Model) asksHours() bool {
	return m.form.givesHours() || m.form.keepsSomeOpen()
}

// hasQueues reports whether the form applies to anything that issues tickets.
func (m *Model) hasQueues() bool {
	// Units have no queues, so at least one subject must be something else.
	return len(filter(m.form.who, ofKind(unitKind))) < len(m.form.who)
}

// readDetails reads the fields that only some effects have.
func (c composer) readDetails() {
	f, e := c.f, c.e
	if f.is(plan.OtherAccess) || (c.asksHours() && c.hasQueues()) {
		c.readAccess()
	}

	if f.is(plan.OtherRoom) {
		e.Room = c.printable(roomID, f.text(roomID))
		e.Floor = c.names(floorID, f.floor)
		e.Address = c.printable(addressID, f.text(addressID))
		c.require(e.Address == "" || len(e.Who.Desks)+len(e.Except.Desks) == 0, addressID, "dates.fault_desk_address")
	}

	if f.is(plan.Away) {
		e.StandIns = joined(f.standIns...).Desks
		e.Reason = f.text(reasonID)
	}

	e.Sentence = c.names(sentenceID, f.sentence)
}

// access returns the chosen way of getting a turn (by ticket, by appointment or both), or "" for
// the usual way.
func (f *form) access() plan.Access {
	if f.texts[accessID] == asUsual {
		return ""
	}
	return plan.Access(f.texts[accessID])
}

func (c composer) readAccess() {
	e := c.e
	e.Access = c.f.access()
	c.require(e.Access != "" || !c.f.is(plan.OtherAccess), accessID, "dates.fault_answer")

	if e.Access == plan.TicketsOnly || e.Access == plan.BothWays {
		e.TicketHours = c.span(ticketHoursID)
	}
	if e.Access == plan.AppointmentsOnly || e.Access == plan.BothWays {
		e.BookingHours = c.span(bookingHoursID)
	}
}

// names tidies a text in each language. Unless all are empty, the one in the office's main language is required.
func (c composer) names(id string, typed plan.Names) plan.Names {
	n := plan.Names{PL: c.printable(id, typed.PL), EN: c.printable(id, typed.EN), UK: c.printable(id, typed.UK)}
	if n == (plan.Names{}) {
		return n
	}
	c.require(n.Only(c.plan.Lang()) != "", id, "dates.fault_main_language")
	return n
}

// printable returns text tidied. It adds an error if text has a character that residents would not
// see.
func (c composer) printable(id, text string) string {
	const quoted = 20 // The error quotes up to this many letters before that character.

	text = plan.Tidy(text)
	before, found := plan.Unshown(text)
	letters := []rune(before)
	if found && before != "" {
		c.refuse(id, phrase.T("setup.fault_sign", "Before", string(letters[max(0, len(letters)-quoted):])))
	} else if found {
		c.refuse(id, phrase.T("setup.fault_first_sign"))
	}
	return text
}

// check adds the errors that the office's rules find in the entry.
func (c composer) check() {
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
	for _, p := range c.plan.CheckEntry(*c.e) {
		field, _, _ := strings.Cut(strings.TrimPrefix(p.Path, "entry."), ".")
		c.refuse(controls[field], problemText(p))
	}
}

func problemText(p plan.Problem) phrase.Text {
	return phrase.T("problem."+string(p.Fault), "From", strconv.Itoa(max(0, p.From)), "To", strconv.Itoa(p.To))
}
