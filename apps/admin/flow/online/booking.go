package online

import (
	"strconv"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// This file has two steps: offering appointments on the web, and making a first booking there.

// Browse asks to show one of the office's pages in a browser.
type Browse struct{ Address string }

// browse opens one of the office's web pages in the user's language.
func (m *Model) browse(path string) {
	m.request(Browse{m.plan.WebAddress() + path + "?lang=" + m.env.Lang})
}

// bookable returns the services that residents may book themselves.
func (m Model) bookable() (all []plan.ServiceID) {
	seen := map[plan.ServiceID]bool{}
	for _, o := range m.plan.Appointments {
		for _, id := range o.Services {
			if !seen[id] && o.Online != plan.None && !m.plan.Rests(id) {
				all = append(all, id)
				seen[id] = true
			}
		}
	}
	return all
}

// offersVerdict checks that some service can be booked, and has a free time.
func (m Model) offersVerdict() verdict {
	if m.bookable() == nil {
		return toDo.because("online.offers_none")
	}
	if v, isUntested := m.verdictWithoutTest(); isUntested {
		return v
	}

	free := m.tests.FreeSlot
	switch {
	case free.Unknown:
		return waiting.because("online.no_answer")
	case free.At == 0:
		return failing.because("online.offers_full")
	}

	service, _ := m.plan.Service(free.Service)
	at := free.At.Time().In(m.env.Zone)
	return working.because("online.offers_work", "Service", service.Name.In(m.env.Lang), "Date", m.date(at), "Time", phrase.Clock(at))
}

func (pb *pageBuilder) offersForm() {
	pb.Body(phrase.T("online.offers_count", "Some", strconv.Itoa(len(pb.bookable())), "All", strconv.Itoa(len(pb.plan.Services))))
	pb.next("online.do_offers", func() { pb.open(section.Services, "offers") })
	pb.PressOnOpen(stepsID, nextID) // there is no field for Enter to move to
}

func (m Model) bookingVerdict() verdict {
	switch {
	case m.hasOnlineBooking:
		return working.because("online.booking_works")
	case m.computers == nil:
		return m.waitingFor(computerStep)
	case m.plan.WebAddress() == "":
		return m.waitingFor(addressStep)
	case m.certificateVerdict().state == toDo:
		return m.waitingFor(certificateStep)
	case m.bookable() == nil:
		return m.waitingFor(offersStep)
	}
	return toDo.because("online.booking_none")
}

// bookingForm offers the booking page. It does not wait for the test of the address, which may fail
// only from inside the office's network.
func (pb *pageBuilder) bookingForm() {
	if pb.plan.WebAddress() == "" || pb.bookingVerdict().state == waiting {
		return
	}
	pb.Body(phrase.T("online.booking_how"))
	pb.qrCode(pb.plan.WebAddress() + "book")
	pb.next("online.do_book", func() { pb.browse("book") })
}
