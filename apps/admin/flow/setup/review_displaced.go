package setup

import (
	"okienko/apps/admin/flow/displaced"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/booking"
)

// An appointment is displaced if the next plan leaves no place for it, as when the office will be
// closed then. Before such a plan is sent, a page lists the residents, so that staff can contact
// them.

// displacedBookings returns the appointments that the next plan leaves without a place.
func (m Model) displacedBookings() []booking.Booking {
	p := m.nextPlan()
	return m.calendar.DisplacedByPlan(&p, m.now)
}

// callList returns the displaced residents, in the form in which package displaced shows them.
func (m Model) callList() displaced.List {
	p := m.nextPlan()
	return displaced.List{
		Calendar: m.calendar,
		People:   m.displacedBookings(),
		Keepable: m.calendar.KeepableByPlan(&p, m.now),
		Now:      m.now,
		Lang:     m.lang,
	}
}

// displacementNote warns that the next plan displaces people, and counts the appointments that are kept
// although it no longer offers their times.
func (pb *pageBuilder) displacementNote() {
	if bookings := pb.displacedBookings(); len(bookings) > 0 {
		pb.Add(displaced.WarningText(bookings))
		pb.SmallPrint(phrase.T("displaced.list_first"))
	}

	p := pb.nextPlan()
	if count := pb.calendar.OutsideOffers(&p, pb.now); count > 0 {
		pb.Add(page.Block{
			ID:       "outlasting",
			Kind:     page.Note,
			Severity: page.Info,
			Text:     phrase.Plural("displaced.outlasting", count),
		})
	}
}

// displacedPage lists the residents whom the next plan displaces, with a button that saves it
// anyway.
func (pb *pageBuilder) displacedPage() {
	openContacts := func(o displaced.OpenContacts) { pb.request(o) }
	list := pb.callList()
	pb.displacedList.AddPreview(pb.Builder, &pb.Page, list, pb.env.User, pb.env.Forbids, openContacts)

	pb.FooterButton(pb.backButton(pb.goBack), page.BackKey)
	anyway := pb.Bind(page.Primary("anyway", phrase.T("displaced.do_anyway"), ""), func() {
		if why := pb.displacedList.MissingAnswer(list.Keepable); !why.Empty() {
			pb.nav.Warn(why)
			return
		}
		pb.save()
	})
	pb.FooterButton(pb.ifAllowed(anyway), applyKey)
}

// WithoutContacts returns the model with the contact details of displaced residents hidden again.
func (m Model) WithoutContacts() Model {
	m.displacedList = displaced.Model{}
	return m
}
