package setup

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// An offer defines the times at which some services can be booked. It either follows the opening
// hours ([plan.Offer.WhenOpen]) or has hours of its own. An older plan may give an offer a copy of
// the opening hours instead. This file lets such an offer follow when the opening hours are edited,
// and warns in the review where booking has not followed a change.
//
// m.base is the plan in force, and m.draft is the edited plan that is not applied yet.

// beginOffer gives a new offer its defaults.
func beginOffer(o *plan.Offer) {
	takeOpeningHours(o)
	o.People = 1
}

// takeOpeningHours lets an offer follow the opening hours.
func takeOpeningHours(o *plan.Offer) {
	o.WhenOpen = true
	o.Hours = calendar.Week{}
}

// followOpeningHours passes an edit of the office's hours on to the offers that have only a copy of
// them. m.draft must still be the draft before the edit.
func (m *Model) followOpeningHours(edited *plan.Plan) {
	before := m.draft.Hours
	if edited.Hours.Week == before.Week && slices.Equal(edited.Hours.Special, before.Special) {
		return
	}

	for i, offer := range edited.Appointments {
		// Nothing marks hours as a copy, so they count as one if they equal the office's. But an
		// offer's own hours can equal the office's by chance, while the office's are being typed. So
		// an offer whose hours differ from the office's in the plan in force is left alone.
		hadOwnHours := slices.ContainsFunc(m.base.Appointments, func(old plan.Offer) bool {
			return old.ID == offer.ID && old.Hours != m.base.Hours.Week
		})
		hasCopy := offer.Hours == before.Week && !hadOwnHours
		if hasCopy && len(offer.Services) > 0 && !isInBuildingWithOwnHours(edited, offer) {
			takeOpeningHours(&edited.Appointments[i])
		}
	}
}

func isInBuildingWithOwnHours(p *plan.Plan, o plan.Offer) bool {
	return slices.ContainsFunc(o.Services, func(id plan.ServiceID) bool {
		service, _ := p.Service(id)
		department, _ := p.Department(service.Department)
		site, _ := p.Site(department.Site)
		return site.HasHours()
	})
}

// keptHoursRows returns a row of the review for each offer whose own hours leave out a time at
// which the draft newly opens one of its services.
func (m *Model) keptHoursRows() (rows []page.Row) {
	days := daysToCompare(&m.draft, m.today())
	for i, o := range m.draft.Appointments {
		isLeftOut := func(id plan.ServiceID) bool {
			old, existed := m.base.Service(id)
			service, _ := m.draft.Service(id)
			return existed && slices.ContainsFunc(days, func(d calendar.Date) bool {
				open := queue.PlannedSpan(&m.draft, service, d)

				// The service is open at some time when it was closed before, and at some time
				// outside the offer's hours.
				return exceeds(open, queue.PlannedSpan(&m.base, old, d)) && exceeds(open, o.Hours[d.Weekday()])
			})
		}

		if !o.WhenOpen && slices.ContainsFunc(o.Services, isLeftOut) {
			path := itemPath("appointments", i)
			rows = append(rows, page.Row{
				ID:    path,
				Glyph: "clock",
				Text:  m.nameAt(path),
				Cells: []page.Cell{{Text: phrase.T("facts.keeps_hours")}, {}, {}},
			})
		}
	}
	return rows
}

// exceeds reports whether some part of a lies outside b.
func exceeds(a, b calendar.Span) bool { return a.Within(b).Minutes() < a.Minutes() }

// unbookableRows returns a row of the review for each new service that cannot be booked, if the
// office takes appointments.
func (m *Model) unbookableRows() (rows []page.Row) {
	for i, s := range m.draft.Services {
		_, existed := m.base.Service(s.ID)
		if !existed && len(m.draft.Appointments) > 0 && m.draft.OffersOf(s.ID) == nil {
			rows = append(rows, page.Row{
				ID:    "appointments",
				Glyph: "calendar",
				Text:  m.nameAt(itemPath("services", i)),
				Cells: []page.Cell{{Text: phrase.T("facts.unbookable")}, {}, {}},
			})
		}
	}
	return rows
}

// retirementNotes adds a warning for each service that has coming appointments, but cannot be
// booked under the next plan.
func (pb *pageBuilder) retirementNotes(next *plan.Plan) {
	for _, s := range pb.base.Services {
		endsBooking := pb.base.OffersOf(s.ID) != nil && next.OffersOf(s.ID) == nil
		if endsBooking && pb.calendar.HasComingAppointment(s.ID, pb.now) {
			pb.Note(page.Warning, phrase.T("facts.retired", "Name", s.Name.In(pb.lang))).ID = "retired " + string(s.ID)
		}
	}
}
