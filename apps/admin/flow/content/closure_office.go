package content

import (
	"cmp"
	"slices"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/signage"
)

// A notice cannot close the office: tickets, appointments and the opening hours follow the calendar
// alone. So while a notice says that the office is closed and the calendar does not, whoever writes
// or sees the notice is led to the calendar.

// missingClosure returns the calendar entry that is needed to make a notice true, or false if none
// is.
func (ov *officeView) missingClosure(unit plan.UnitID, c *signage.Content) (plan.CalendarEntry, bool) {
	if unit != "" || !c.Closes || !isOnePeriod(c) {
		return plan.CalendarEntry{}, false
	}
	for _, e := range ov.officeClosures(c) {
		if ov.isOfficeOpenDuring(e) {
			return e, true
		}
	}
	return plan.CalendarEntry{}, false
}

// missingClosureOf is like missingClosure for an edition of a stored item. It returns false if the
// edition is nil or cancelled.
func (ov *officeView) missingClosureOf(item signage.Item, e *signage.Edition) (plan.CalendarEntry, bool) {
	if e == nil || !e.Content.Closes || item.IsCancelled(e) {
		return plan.CalendarEntry{}, false
	}
	return ov.missingClosure(item.Unit, &e.Content)
}

// officeClosures returns the entries that close the office for a notice's time, from today on. An
// entry has the same hours on all its days, so "Thursday 14:00 to Monday 10:00" takes three.
func (ov *officeView) officeClosures(c *signage.Content) (all []plan.CalendarEntry) {
	begins := max(c.At, ov.momentOn(ov.dateOf(ov.now), 0))
	ends := cmp.Or(c.Until, ov.endOfDay(c.At))

	for begins < ends {
		first := ov.dateOf(begins)
		e := plan.CalendarEntry{What: plan.Closed, Who: plan.Subjects{Office: true}, When: calendar.Between(first, first)}
		next := ov.endOfDay(begins)
		switch {
		case ends < next: // it ends within this day
			e.During = calendar.Span{From: ov.minuteOfDay(begins), To: ov.minuteOfDay(ends)}
		case !ov.isMidnight(begins): // the rest of this day
			e.During = calendar.Span{From: ov.minuteOfDay(begins), To: calendar.AllDay().To}
		default: // whole days
			e.When = calendar.Between(first, ov.dateOf(ends).AddDays(-1))
			next = ov.momentOn(ov.dateOf(ends), 0)
		}

		all = append(all, e)
		begins = next
	}
	return all
}

// isOfficeOpenDuring reports whether any building still has hours to come within an entry's time. A
// department on duty does not count, since somebody has entered that on purpose.
func (ov *officeView) isOfficeOpenDuring(e plan.CalendarEntry) bool {
	const maxDays = 366
	today := ov.dateOf(ov.now)
	sites := ov.plan.Sites
	if len(sites) == 0 {
		sites = []plan.Site{{}}
	}

	for date := range e.When.Dates(today, maxDays) {
		closed := cmp.Or(e.During, calendar.AllDay())
		if date == today {
			closed.From = max(closed.From, ov.minuteOfDay(ov.now))
		}

		day := ov.days.On(date)
		isOpen := func(s plan.Site) bool { return day.Site(s.ID).Hours.Within(closed).Valid() }
		if closed.Valid() && slices.ContainsFunc(sites, isOpen) {
			return true
		}
	}
	return false
}

func (ov *officeView) mayEditHours() bool {
	return ov.env.User == "" || ov.plan.MayEverywhere(ov.env.User, plan.EditHours)
}

// mayCloseOffice reports whether the user can enter a closure of the office at this computer.
func (ov *officeView) mayCloseOffice() bool {
	return ov.mayEditHours() && !ov.env.IsEditorComputer
}

// officeStaysOpenText says that a notice closes nothing, and who can help if the user cannot.
func (ov *officeView) officeStaysOpenText() phrase.Text {
	const maxNames = 3
	open := phrase.T("showtime.office.open")
	if ov.mayCloseOffice() {
		return open
	}

	var names []string
	for _, p := range ov.plan.People {
		if len(names) < maxNames && ov.plan.MayEverywhere(p.ID, plan.EditHours) {
			names = append(names, p.Name)
		}
	}

	if ov.mayEditHours() || names == nil {
		return ov.sentences(open, phrase.T("showtime.office.elsewhere"))
	}
	or := " " + ov.localize(phrase.T("approval.or")) + " "
	return ov.sentences(open, phrase.T("showtime.office.ask", "Names", strings.Join(names, or)))
}

// openOfficeNote tells the writer what is still needed to close the office.
func (pb *editorPages) openOfficeNote() {
	w := pb.editor.buffer
	if _, isOpen := pb.office.missingClosure(w.Unit, &w.Edition.Content); !isOpen {
		return
	}
	text := pb.office.officeStaysOpenText()
	if pb.office.mayCloseOffice() {
		text = pb.office.sentences(text, phrase.T("showtime.office.next"))
	}
	pb.Warning(text)
}

// followUpClosure runs after a notice has been sent. If the calendar lacks the announced closure,
// it opens the calendar's form, or says whom to ask.
func (sv *saver) followUpClosure(done job) {
	save, isSave := done.command.(signage.SaveItem)
	if !isSave || !done.isFromEditor || save.Phase == signage.Draft {
		return
	}

	entry, isOpen := sv.office.missingClosure(save.Unit, &save.Edition.Content)
	switch {
	case !isOpen:
	case sv.office.mayCloseOffice():
		sv.sender.out.request(openRequiredEntry(entry))
	default:
		sv.route.nav.Warn(sv.office.sentences(done.notice, sv.office.officeStaysOpenText()))
	}
}

func openRequiredEntry(e plan.CalendarEntry) section.OpenCalendarEntry {
	return section.OpenCalendarEntry{Entry: e, RequiredBecause: phrase.T("showtime.office.owed")}
}

// missingClosureNote warns beside a published or submitted notice that the calendar still has the
// office open.
func (pb *itemPages) missingClosureNote(item signage.Item) {
	e, isOpen := pb.office.missingClosureOf(item, item.Live)
	if !isOpen && item.Phase == signage.Submitted {
		e, isOpen = pb.office.missingClosureOf(item, item.Draft)
	}
	switch {
	case !isOpen:
	case pb.office.mayCloseOffice():
		enter := pb.Button("enter_closure", phrase.T("showtime.office.enter"), func() { pb.out.request(openRequiredEntry(e)) })
		pb.Warning(pb.office.officeStaysOpenText(), enter)
	default:
		pb.Warning(pb.office.officeStaysOpenText())
	}
}
