package mail

import (
	"slices"
	"strings"

	"okienko/internal/mail/ical"
	"okienko/internal/text/i18n"
	"okienko/internal/text/queuetext"
	"okienko/office/plan"
)

// This file words where an appointment takes place. A service may move to another room, building or
// address for a day or for some hours, so the place is looked up for the appointment's own time.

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

// building returns the appointment's building, or zero if the mail must not reveal it.
func (w writer) building() plan.Site {
	if w.hidesBuilding {
		return plan.Site{}
	}
	return w.Plan.Building(w.venue())
}

// officeAndBuilding returns the names of the office and of a building, or only one of them if both name the office.
func (w writer) officeAndBuilding(site plan.Site) []string {
	office, building := w.office(), site.Name.In(w.lang)
	switch {
	case building == "", strings.HasPrefix(office+" ", building+" "):
		return []string{office}
	// Translations of one name may have no word in common, so the office's own language counts too.
	case namesOffice(building, office), namesOffice(site.Name.Main(), w.Plan.Name.Main()):
		return []string{building}
	}
	return []string{office, building}
}

// namesOffice reports whether a building's name has the office's in it, or begins with the same two words.
// "Urząd Gminy, budynek B" names "Urząd Gminy Próbna", but "Urząd Stanu Cywilnego" does not.
func namesOffice(building, office string) bool {
	building, office = strings.ToLower(building), strings.ToLower(office)
	firstWords := func(name string) []string {
		words := strings.Fields(strings.ReplaceAll(name, ",", " "))
		return words[:min(2, len(words))]
	}
	return strings.Contains(building, office) || slices.Equal(firstWords(building), firstWords(office))
}

// street returns the building's address without the name of the office or the building, with which it may begin.
func (w writer) street() string {
	site := w.building()
	address := site.Address
	if w.venue().Address != "" { // nothing else names such a place
		return address
	}
	for _, name := range []plan.Names{w.Plan.Name, site.Name} {
		address = strings.TrimPrefix(address, name.Main()+", ")
	}
	return address
}

// address returns the line with the street address, or "" if there is none.
func (w writer) address() string {
	if street := w.street(); street != "" {
		return w.translate("mail.address", "Address", street)
	}
	return ""
}

// whereText returns the place, its address, the note about stairs and a link to a map. A cancelled
// appointment needs only the first two.
func (w writer) whereText() string {
	where := w.translate("mail.place", "Place", w.place())
	if w.venue().Address == "" { // a venue's own address is already part of place()
		where = lines(where, w.address())
	}
	if w.isCalledOff() {
		return where
	}

	visit := w.day().During(w.Zone.Hours(w.Booking))
	if note := queuetext.GroundFloorNote(&w.Plan, visit, w.Booking.Service, w.venue()); !note.Empty() {
		where = lines(where, i18n.Localize(w.lang, note))
	}
	if link := w.building().MapLink(); link != "" {
		return lines(where, w.translate("mail.map"), link)
	}
	return where
}

// location returns the place for the calendar entry. Calendars look it up on a map, so it leaves
// out the room if the building has an address.
func (w writer) location() string {
	if b := w.building(); b.Address != "" {
		return ical.Location(b.Name.In(w.lang), b.Address)
	}
	return w.place()
}

// phone returns the line with the building's telephone number, or "" if there is none.
func (w writer) phone() string {
	if phone := w.Plan.PhoneOf(w.building().ID); phone != "" {
		return w.translate("mail.phone", "Phone", phone)
	}
	return ""
}
