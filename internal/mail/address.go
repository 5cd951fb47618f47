package mail

import (
	"okienko/office/booking"
	"okienko/office/plan"
)

// day returns the day of the appointment.
func (w writer) day() plan.Day {
	return plan.Days{Plan: &w.Plan, Today: w.Today}.On(w.Zone.Date(w.Booking.At))
}

// venue returns where the appointment is served, at its own time.
func (w writer) venue() plan.Place {
	return w.Booking.PlaceOn(&w.Plan, w.day().During(w.Zone.Hours(w.Booking)))
}

// isInOtherBuilding reports whether the service has left its own building for that day.
func (w writer) isInOtherBuilding() bool {
	service, _ := w.Plan.Service(w.Booking.Service)
	department, _ := w.Plan.Department(service.Department)
	at := w.venue()
	return at.Site != department.Site || at.Address != ""
}

// building returns the appointment's building. A mail with a link to confirm may reach a stranger. It names no building if the
// office has several, or if the service has moved to another address: the building could give the service away.
func (w writer) building() plan.Site {
	if w.Kind == booking.ConfirmMail && (len(w.Plan.Sites) > 1 || w.venue().Address != "") {
		return plan.Site{}
	}
	return w.Plan.Building(w.venue())
}

func (w writer) address() string {
	if address := w.building().Address; address != "" {
		return w.translate("mail.address", "Address", address)
	}
	return ""
}

// whereText returns the place, its address and a link to a map. A cancelled appointment needs no map.
func (w writer) whereText() string {
	where := w.translate("mail.place", "Place", w.place())
	if w.venue().Address == "" { // a venue's own address is already part of place()
		where = lines(where, w.address())
	}
	if link := w.building().MapLink(); link != "" && !w.isCalledOff() {
		return lines(where, w.translate("mail.map"), link)
	}
	return where
}

// location is what a calendar looks up on a map, which knows no rooms.
func (w writer) location() string {
	if b := w.building(); b.Address != "" {
		return join(", ", b.Name.In(w.lang), b.Address)
	}
	return w.place()
}

func (w writer) phone() string {
	if phone := w.Plan.PhoneOf(w.building().ID); phone != "" {
		return w.translate("mail.phone", "Phone", phone)
	}
	return ""
}
