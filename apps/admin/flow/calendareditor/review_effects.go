package calendareditor

import (
	"slices"
	"strconv"

	"okienko/internal/text/hourstext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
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

// The IDs of the notes on which other parts of a page depend.
const (
	closesNote    = "closes"    // the change closes services that it does not name
	ownTimesNote  = "own_times" // it adds hours in which nothing can be booked
	fromTodayNote = "today"     // it applies already today
)

func (p *preview) hasNote(id string) bool {
	return slices.ContainsFunc(p.notes, func(b page.Block) bool { return b.ID == id })
}

func warning(id string, text phrase.Text) page.Block {
	return page.Block{Kind: page.Note, ID: id, Severity: page.Warning, Text: text}
}

func remark(id string, text phrase.Text) page.Block {
	return page.Block{Kind: page.Note, ID: id, Severity: page.Info, Text: text}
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

	im := m.impactOf(c, out.next)
	if isThorough {
		out.notes = append(appointments.RoomNotes(out.next, m.env.Now), im.otherClosedNotes(c)...)
	}
	if len(out.restored) > 0 {
		out.notes = append(out.notes, warning("restored", phrase.T("dates.restored", "Number", strconv.Itoa(len(out.restored)))))
	}
	if c.from.What == plan.OfferedOnly && c.to.What != plan.OfferedOnly { // a season no longer limits the days
		out.notes = append(out.notes, warning("season", phrase.T("dates.season_removed")))
	}
	if c.to.ID == "" || c.to.When.EndsBefore(m.today()) { // a removal or a past entry announces nothing
		return out
	}

	out.lines = m.announcement(c, out.days)
	out.notes = slices.Concat(out.notes,
		m.conflictNotes(out.next, &c.to),
		im.leftOpenNotes(),
		im.openedDaysNotes(),
		im.absenceNotes(m.planAfter(change{from: c.from})),
		im.unbookableNotes())
	if !isThorough {
		return out
	}

	if out.lines != nil {
		out.heading = m.headingOfLater(out.days, c.to)
	}
	out.notes = slices.Concat(out.notes, im.ownTimesNotes(), im.noTurnNotes(), im.darkDisplayNotes(m.displays, m.env.Zone))
	if c.to.When.Has(m.today()) {
		out.notes = append(out.notes, warning(fromTodayNote, phrase.T("dates.from_today")))
	}
	return out
}

// announcement returns the lines that residents will read about what c saves. after are the days after c.
func (m *Model) announcement(c change, after plan.Days) []string {
	before := m.daysWithout(c.from)
	lang := m.form.shownLang(m.env.Lang)
	lines := hourstext.Announcement(after, before, c.to, m.today(), lang)
	if !c.savesClosure() {
		return lines
	}

	closed := hourstext.Announcement(after, before, c.closure.to, m.today(), lang)
	return append(lines, filter(closed, func(line string) bool { return !slices.Contains(lines, line) })...)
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
