package calendareditor

import (
	"slices"
	"strconv"

	"okienko/apps/admin/flow/displaced"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/hourstext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// Before a change to the calendar is applied, the user sees what it would do. This file computes
// that preview: the announcement for residents, the appointments that are affected, any reason why
// the change is refused, and a note for each side effect that the user may not expect.

// preview describes what a [change] would do. It is shown below the grid while the user fills in
// the form, and on the review page.
type preview struct {
	next     *plan.Plan        // the plan after the change
	days     plan.Days         // the days of next, including today as the change would leave it
	lines    []string          // the announcement that residents will read
	heading  phrase.Text       // says when the announcement appears, if not today
	notes    []page.Block      // warnings and remarks
	lost     []booking.Booking // appointments that lose their time, unless they are kept
	keepable []booking.Booking // appointments that the user may keep
	restored []booking.Booking // appointments that get their time back
	blocker  phrase.Text       // why the change cannot be applied; empty if it can
}

func (p *preview) note(id string, severity page.Severity, text phrase.Text) {
	p.notes = append(p.notes, page.Block{Kind: page.Note, ID: id, Severity: severity, Text: text})
}

// The values of previewOf's isThorough argument. The preview is quick after each keystroke, and
// thorough for the review page.
const quickPreview, thoroughPreview = false, true

// previewOf computes the preview of c. Only a thorough preview runs the slow checks, such as
// searching a whole year of a long entry for an effect.
func (m *Model) previewOf(c change, isThorough bool) preview {
	after := m.queueAfter(c)
	out := preview{
		next:    &after.Plan,
		days:    m.daysIn(after),
		blocker: m.blockerOf(c, &after.Plan, isThorough),
	}

	appointments := m.affectedAppointments(c)
	out.lost, out.restored = appointments.Changes(after, m.env.Now)
	showsAppointments := !m.env.IsEditorComputer // and so may ask whether to keep them
	if showsAppointments && (isThorough || len(out.lost) > 0) {
		out.keepable = appointments.Keepable(after)
	}
	if isThorough {
		out.notes = appointments.RoomNotes(out.next, m.env.Now)
		m.noteOtherClosed(&out, c)
	}
	if len(out.restored) > 0 {
		out.note("restored", page.Warning, phrase.T("dates.restored", "Number", strconv.Itoa(len(out.restored))))
	}

	e := c.to
	if c.from.What == plan.OfferedOnly && e.What != plan.OfferedOnly { // a season no longer limits the days
		out.note("season", page.Warning, phrase.T("dates.season_removed"))
	}
	if e.ID == "" || e.When.EndsBefore(m.today()) { // a removal or a past entry announces nothing
		return out
	}

	out.lines = hourstext.Announcement(out.days, m.daysWithout(c.from), e, m.today(), m.form.shownLang(m.env.Lang))
	if c.closure != nil && c.closure.to.ID != "" {
		closed := hourstext.Announcement(out.days, m.daysWithout(c.from), c.closure.to, m.today(), m.form.shownLang(m.env.Lang))
		out.lines = append(out.lines, filter(closed, func(line string) bool { return !slices.Contains(out.lines, line) })...)
	}
	if isThorough && out.lines != nil {
		out.heading = m.headingOfLater(out.days, e)
	}
	m.noteConflicts(&out, &e)
	m.noteLeftOpen(&out, &e)

	m.noteClosedDays(&out, &e)
	m.noteAbsence(&out, &e, m.planAfter(change{from: c.from}))
	m.noteUnbookable(&out, &e)
	if isThorough {
		m.noteOwnTimes(&out, &e)
		m.noteNoTurn(&out, &e)
		m.noteDarkDisplays(&out, &e)
	}

	if isThorough && e.When.Has(m.today()) {
		out.note("today", page.Warning, phrase.T("dates.from_today"))
	}
	return out
}

// headingOfLater returns a heading that says from when an entry will be announced. It is empty if
// that is today, or if the entry names a unit (such as a library), since units publish their own
// notices.
func (m *Model) headingOfLater(days plan.Days, e plan.CalendarEntry) phrase.Text {
	onScreens, onWebsite := hourstext.FirstAnnounced(days, e, m.today())
	day := func(d calendar.Date) string { return i18n.DayOfMonth(m.env.Lang, hourstext.Noon(d)) }
	switch {
	case onScreens == m.today(), len(e.Who.Units) > 0:
		return phrase.Text{}
	case onWebsite == onScreens:
		return phrase.T("dates.told_from", "Date", day(onScreens))
	case onWebsite == m.today():
		return phrase.T("dates.told_online_now", "Date", day(onScreens))
	}
	return phrase.T("dates.told_online_from", "Online", day(onWebsite), "Date", day(onScreens))
}

// blockerOf returns the reason why c cannot be applied, or an empty text if it can. next is the
// plan after c.
func (m *Model) blockerOf(c change, next *plan.Plan, isThorough bool) phrase.Text {
	e := c.to
	today := m.today()
	if r := m.env.Forbids(m.commandFor(c)); r != nil {
		return refusal.Text(r)
	}
	if c.closure != nil {
		if r := m.env.Forbids(m.commandFor(*c.closure)); r != nil {
			return refusal.Text(r)
		}
	}

	// A change that is sent as a whole plan must leave a valid plan.
	if isThorough && c.edit != nil {
		if problems := next.Check(); len(problems) > 0 {
			return problemText(problems[0])
		}
	}

	isOver := e.When.EndsBefore(today)

	// The cases without a body let the change pass. The remaining cases refuse an entry that lies
	// in the past, that overfills the calendar, or that changes nothing.
	switch {
	case e.ID == "", c.isUndo: // no new entry is to be judged
	case isOver && e.When.Bounds().From == c.from.When.Bounds().From: // the user ends an entry early
	case isOver:
		return phrase.T("dates.past", "Days", calendartext.FormatWhen(calendartext.When{Period: e.When}, m.env.Lang))
	// A calendar that is over the limit already may still change, as long as it does not grow.
	case comingCount(next, today) > max(plan.MaxEntries, comingCount(m.plan, today)):
		return phrase.T("dates.too_many", "Number", strconv.Itoa(plan.MaxEntries))
	// An entry that has begun need not have an effect any more: only a weekend of it may be left.
	case c.from.ID != "" && e.When.Bounds().From.Before(today):
	case !isThorough && m.draft.errors != nil: // an answer may yet give it an effect
	// A quick preview searches for an effect only in an entry of fewer than sampleDates days.
	case (isThorough || len(m.firstDates(e.When)) < sampleDates) && !m.hasEffect(c, next):
		return m.noEffectText(&e)
	}
	return phrase.Text{}
}

// comingCount returns the number of calendar entries that are not over yet.
func comingCount(p *plan.Plan, today calendar.Date) (n int) {
	for i := range p.Calendar {
		if !p.Calendar[i].When.EndsBefore(today) {
			n++
		}
	}
	return n
}

// hasEffect reports whether the entry that c saves changes anything from today on. next is the plan
// after c.
func (m *Model) hasEffect(c change, next *plan.Plan) bool {
	if c.closure != nil && c.closure.to.ID != "" { // A closure is added only if it closes something.
		return true
	}
	return next.HasEffect(c.to, m.today())
}

// noEffectText returns the most likely reason why e changes nothing.
func (m *Model) noEffectText(e *plan.CalendarEntry) phrase.Text {
	switch {
	case m.firstDates(e.When) == nil:
		return phrase.T("dates.no_such_day")
	case e.What == plan.OnDuty && !e.HasHours():
		return phrase.T("dates.no_effect_hours")
	case e.What == plan.Closed:
		return phrase.T("dates.closed_anyway")
	case e.What == plan.NoNewBookings:
		return phrase.T("dates.unbookable_anyway")
	case e.Opens > 0 || e.Closes > 0:
		return phrase.T("dates.no_effect_one_end")
	case e.TicketHours.From > 0:
		return phrase.T("dates.no_effect_early", "Setting", m.localize(phrase.T("setup.field.rule_tickets_before")))
	}
	return phrase.T("dates.no_effect")
}

// noteClosedDays adds a note that names the closed days which e opens.
func (m *Model) noteClosedDays(out *preview, e *plan.CalendarEntry) {
	if e.What != plan.OtherHours {
		return
	}

	opened := filter(hourChanges(m.plan, out.next, namedSubjects(out.next, e), m.firstDates(e.When)), func(s hourChange) bool { return !s.was.Valid() })
	days := slices.Compact(builder.Map(opened, func(s hourChange) string { return displaced.DayText(m.env.Lang, s.date) }))
	if len(days) > 0 {
		out.note("opens", page.Info, phrase.T("dates.opens", "Names", shortList(days)))
	}
}

// noteUnbookable warns if e promises appointments for services that take no bookings.
func (m *Model) noteUnbookable(out *preview, e *plan.CalendarEntry) {
	open := *e // Its subjects are the ones that stay open. For a closure, they are the exceptions.
	p := out.next
	if e.What == plan.Closed {
		open = plan.CalendarEntry{Who: e.Except}
	}
	if e.Access == "" || e.Access == plan.TicketsOnly {
		return
	}

	day := p.On(m.today())
	services := filter(p.ServicesOf(open), func(id plan.ServiceID) bool { return !day.Rests(id) && p.Served(id) })
	lacking := filter(services, func(id plan.ServiceID) bool { return !p.TakesBookings(id) })
	// "Tickets and appointments" for a whole department needs no warning just because some of its services have only
	// tickets.
	ticketsRemain := e.Access == plan.BothWays && !e.TicketHours.Valid()
	isMeantForTheOthers := open.Who.Services == nil && len(lacking) < len(services)
	isHarmless := ticketsRemain && isMeantForTheOthers
	if lacking != nil && !isHarmless {
		out.note("unbookable", page.Warning, phrase.T("dates.unbookable", "Names", m.namesOf(subjectsOf(serviceKind, lacking))))
	}
}

// noteOwnTimes warns if e adds hours in which a service has no appointments, because its bookable
// times do not follow the opening hours.
func (m *Model) noteOwnTimes(out *preview, e *plan.CalendarEntry) {
	if e.Access != "" || !e.HasHours() || e.What == plan.Closed {
		return
	}

	services := filter(out.next.ServicesOf(*e), func(id plan.ServiceID) bool {
		return slices.ContainsFunc(out.next.Appointments, func(offer plan.Offer) bool {
			return !offer.WhenOpen && slices.Contains(offer.Services, id) // the offer has fixed times
		})
	})

	var lacking []plan.ServiceID
	for _, d := range m.firstDates(e.When) {
		was, is := m.plan.On(d), out.next.On(d)
		lacking = append(lacking, filter(services, func(id plan.ServiceID) bool {
			added := is.Service(id).Hours.Outside(was.Service(id).Hours)
			return !slices.Contains(lacking, id) && added.Valid() && !is.Appointments(id).Within(added).Valid()
		})...)
	}
	if lacking != nil {
		out.note("own_times", page.Warning, phrase.T("dates.own_times", "Names", m.namesOf(subjectsOf(serviceKind, lacking))))
	}
}

// noteNoTurn warns if e leaves a bookable service, on some day, with neither tickets nor times to
// book.
func (m *Model) noteNoTurn(out *preview, e *plan.CalendarEntry) {
	if e.Access != plan.AppointmentsOnly {
		return
	}

	services := filter(out.next.ServicesOf(*e), out.next.TakesBookings)
	var lacking []plan.ServiceID
	for _, d := range m.firstDates(e.When) {
		day := out.next.On(d)
		lacking = append(lacking, filter(services, func(id plan.ServiceID) bool {
			return !slices.Contains(lacking, id) && day.Service(id).IsByAppointment() && !day.Appointments(id).Valid()
		})...)
	}
	if lacking != nil {
		out.note("no_turn", page.Warning, phrase.T("dates.no_turn", "Names", m.namesOf(subjectsOf(serviceKind, lacking))))
	}
}

// noteDarkDisplays warns of displays whose own hours would leave them dark during the hours that e
// adds.
func (m *Model) noteDarkDisplays(out *preview, e *plan.CalendarEntry) {
	var names []string
	for _, display := range m.displays {
		missesAddedHours := func(d calendar.Date) bool {
			added := display.Settings.OpeningHours(out.next, d).Outside(display.Settings.OpeningHours(m.plan, d))
			return added.Valid() && out.next.On(d).KeepsHours(display.Settings.Unit) && display.IsDarkWhileOpen(out.next, d, m.env.Zone)
		}
		if slices.ContainsFunc(m.firstDates(e.When), missesAddedHours) {
			names = append(names, display.Name)
		}
	}
	if names != nil {
		out.note("dark", page.Warning, phrase.T("dates.dark", "Names", shortList(names)))
	}
}
