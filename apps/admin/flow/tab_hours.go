package flow

import (
	"slices"

	"okienko/apps/admin/flow/calendareditor"
	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// hoursTab connects the sidebar entry Hours, which two sections share. Its first page is the
// calendar (m.dates). The pages below the calendar, the regular week and the holidays, belong to
// the set-up; m.isBelowCalendar says which section is shown.
func hoursTab() tab {
	return tab{
		entries: []section.NavItem{section.Hours},
		update:  Model.updateHours,
		hits:    func(m Model) []section.Hit { return m.dates.Hits(m.env()) },
		page: func(m Model) (page.Page, bool) {
			if m.showsSetup() {
				return m.setupPage()
			}
			return m.dates.Page(m.env()), m.dates.AtHome()
		},
		warnings: warningSource{
			entry:    section.Hours,
			priority: 20,
			list: func(m Model, w section.Env) []section.Warning {
				return slices.Concat(m.holidayWarnings(), m.dates.Warnings(w))
			},
		},
	}
}

// showsSetup reports whether the page is one of the set-up's. In an office without a plan,
// Hours shows the set-up's guide instead of the calendar.
func (m Model) showsSetup() bool {
	if m.tab == section.Hours {
		return (m.isBelowCalendar || m.stage == officeNew) && m.editsHours()
	}
	return slices.Contains(setupTab().entries, m.tab)
}

// updateHours gives input to the calendar or the set-up, whichever is shown. Other messages go only to the calendar,
// since setupTab already passes them to the set-up.
func (m Model) updateHours(msg Msg) (_ Model, intents []Intent) {
	o, opens := msg.(section.Open)
	if o.Item != "" { // a link to an item that is not the calendar's leads to a page of the set-up
		m.isBelowCalendar = !calendareditor.OwnsItem(o.Item)
	}

	if m.showsSetup() && (opens || isUserInput(msg)) {
		return m.updateSetup(msg)
	}
	m.dates, intents = calendareditor.Update(m.dates, msg, m.env())
	return m, intents
}

// onCalendarRead opens the review of the calendar changes that a restore has lost, unless the user
// has left the page Computers meanwhile.
func (m Model) onCalendarRead(read computers.LostCalendarRead) (Model, []Intent) {
	m, intents := m.handleEvent(read)
	if read.Changes.Count() == 0 || m.tab != section.Computers {
		return m, intents
	}

	if m.awaitsUpgrade() { // the changes can be read again afterwards
		m.deniedTab = section.Hours
	} else if m.offers(section.Hours) {
		m.setup = m.setup.WithLostChanges(read.Changes)
		intents = append(intents, section.Open{NavItem: section.Hours, Item: setup.ReviewItem})
	}
	return m, intents
}

// openCalendarEntry opens the calendar's form for an entry.
func (m Model) openCalendarEntry(o section.OpenCalendarEntry) (Model, []Intent) {
	m, intents := m.openForSection(section.Open{NavItem: section.Hours, Item: calendareditor.Item})
	if m.tab != section.Hours {
		return m, intents
	}
	m, more := m.updateHours(o)
	return m, append(intents, more...)
}

// hasCalendar reports whether the user is offered the calendar. Besides people who set hours or may
// close a department, that is whoever publishes for a unit: the librarian enters the days on which
// the library is closed.
func (m Model) hasCalendar() bool {
	if m.usesAny(plan.EditHours, plan.StopIssuing) {
		return true
	}

	p := &m.office.plan
	publishesFor := func(u plan.Unit) bool {
		return !m.auth.NeedsPIN() || p.MayInUnit(m.auth.who, plan.PublishContent, u.ID)
	}
	return slices.ContainsFunc(p.Units, publishesFor)
}

// hidesCalendarEntry reports whether the calendar's form has an unsaved entry while another page is shown.
func (m Model) hidesCalendarEntry() bool {
	showsCalendar := m.tab == section.Hours && !m.showsSetup()
	if showsCalendar || !m.dates.HasUnsavedEntry() {
		return false
	}
	return m.offers(section.Hours) && !m.screens.ShowsEmergencyPages()
}

// warnOfUnsavedEntry shows the unsaved entry of the calendar that signing out or switching off would lose, and reports whether
// it has done so. It warns once, so a second attempt goes through.
func (m Model) warnOfUnsavedEntry(d calendareditor.Departure) (_ Model, warns bool) {
	if m.needsSignIn() || m.screens.ShowsEmergencyPages() || !m.offers(section.Hours) {
		return m, false
	}
	if !m.dates.MustWarn(d) {
		return m, false
	}

	m.dates = m.dates.Warn(d)
	m.tab = section.Hours
	m.isBelowCalendar = false
	m.search = searchState{}
	return m, true
}
