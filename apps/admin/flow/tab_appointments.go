package flow

import (
	"slices"

	"okienko/apps/admin/flow/appointments"
	"okienko/apps/admin/flow/section"
	"okienko/internal/ui/page"
)

// appointmentsTab connects the Appointments section, with the staff's diary, to the window; see
// [tab]. It must come after nowTab in tabs, since it uses the calendar that nowTab has just updated.
func appointmentsTab() tab {
	return tab{
		entries: []section.NavItem{section.Appointments},
		update: func(m Model, msg Msg) (_ Model, intents []Intent) {
			m.appointments, intents = appointments.Update(m.appointments.WithCalendar(m.overview.Calendar()), msg, m.env())
			return m, intents
		},
		page:  Model.appointmentsPage,
		hits:  func(m Model) []section.Hit { return appointments.Hits(m.prefs.Lang) },
		badge: func(m Model, _ section.NavItem) int { return m.appointments.Badge(m.env()) },
		warnings: warningSource{
			entry:    section.Appointments,
			priority: 60,
			list:     func(m Model, _ section.Env) []section.Warning { return m.bookingWarnings() },
		},
		worksAtDesk:   true, // a computer that was added as a desk may do this work too
		blocksRestart: true, // the window does not restart while an inner page is open
	}
}

// appointmentsPage returns the section's current page, and whether that is its top-level page.
//
// If only one computer could decrypt residents' contacts, a note advises adding a second before the
// first contact is taken. The set-up pages show that note when a manager reviews the first bookable
// times. Staff can book without such times, so it is shown here too while no appointment is booked.
func (m Model) appointmentsPage() (page.Page, bool) {
	p := m.appointments.Page(m.env())
	p.Top = slices.Concat(p.Top, m.computers.SecondCopyNote(m.env()))
	return p, m.appointments.AtHome()
}

// withAppointment adds a hit for an appointment if text is a booking code or a telephone number.
func (s searchState) withAppointment(m Model, text string) searchState {
	// The hit for the previously typed text is dropped.
	s.all = slices.DeleteFunc(slices.Clone(s.all), func(f findable) bool {
		return f.NavItem == section.Appointments && appointments.IsCodeHit(f.Item)
	})
	if hit, found := m.appointments.CodeHit(text, m.env()); found && m.offers(section.Appointments) {
		s.all = append(s.all, findable{hit, text})
	}
	return s
}
