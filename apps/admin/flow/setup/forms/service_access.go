package forms

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// A service's access says whether residents take a ticket, book an appointment, or may do either.
// The plan has no such field: the access follows from Service.ByAppointment, and from whether an
// offer of appointments includes the service. So choosing it also edits the offers.

var accessOptions = []Option{
	{ID: string(plan.TicketsOnly), Text: phrase.T("usual.tickets")},
	{ID: string(plan.BothWays), Text: phrase.T("usual.both")},
	{ID: string(plan.AppointmentsOnly), Text: phrase.T("usual.appointments")},
}

// access adds the field for the access of service i.
func (f *form) access(i int) {
	added := f.selectFixed("access", accessOptions, func(p *plan.Plan) string { return string(AccessOf(p, i)) }, nil)
	added.chooseWithBase = func(base, p *plan.Plan, id string) { SetAccess(base, p, i, plan.Access(id)) }
	added.ChangesOthers = true
	added.Role = ServiceAccess
}

// FirstOffer returns the index of the first offer that includes a service, or -1.
func FirstOffer(p *plan.Plan, id plan.ServiceID) int {
	return slices.IndexFunc(p.Appointments, func(o plan.Offer) bool { return slices.Contains(o.Services, id) })
}

// AccessOf returns the access of service i.
func AccessOf(p *plan.Plan, i int) plan.Access {
	switch s := &p.Services[i]; {
	case s.ByAppointment:
		return plan.AppointmentsOnly
	case FirstOffer(p, s.ID) >= 0:
		return plan.BothWays
	}
	return plan.TicketsOnly
}

// SetAccess gives service i of the draft p another access. base is the plan in force.
func SetAccess(base, p *plan.Plan, i int, to plan.Access) {
	s := &p.Services[i]
	s.ByAppointment = to == plan.AppointmentsOnly
	if s.ByAppointment && !edit.OnMenu(p.Menu, s.ID) {
		edit.PutAmongOthers(p, s.ID) // the tile is what tells residents to book
	}

	if to == plan.TicketsOnly {
		leaveOffers(p, s.ID)
		return
	}

	// The service gets its former offers back. Only if it had none does makeBookable add a new one.
	if FirstOffer(p, s.ID) < 0 {
		rejoinOffers(base, p, s.ID)
	}
	makeBookable(p, s.ID)
}

// leaveOffers takes a service out of all offers, and removes those that had no other.
func leaveOffers(p *plan.Plan, id plan.ServiceID) {
	var kept []plan.Offer
	for _, o := range p.Appointments {
		if !slices.Equal(o.Services, []plan.ServiceID{id}) {
			o.Services = slices.DeleteFunc(o.Services, func(s plan.ServiceID) bool { return s == id })
			kept = append(kept, o)
		}
	}
	p.Appointments = kept
}

// rejoinOffers puts a service back into the offers that it has in the plan in force, so that its
// appointments stay valid.
func rejoinOffers(base, p *plan.Plan, id plan.ServiceID) {
	for n, old := range base.Appointments {
		if !slices.Contains(old.Services, id) {
			continue
		}
		i := slices.IndexFunc(p.Appointments, func(o plan.Offer) bool { return o.ID == old.ID })
		if i >= 0 {
			p.Appointments[i].Services = toggled(p.Appointments[i].Services, id, serviceOptions(p)) // adds it, in plan order
		} else { // the draft has removed the offer, so it returns to its old place
			old.Services = []plan.ServiceID{id}
			p.Appointments = slices.Insert(p.Appointments, min(n, len(p.Appointments)), old)
		}
	}
}

// makeBookable gives a service that is in no offer an offer of its own, which can be changed
// without affecting other services.
func makeBookable(p *plan.Plan, id plan.ServiceID) {
	only := []plan.ServiceID{id}
	if FirstOffer(p, id) < 0 {
		LowerBookedWeight(p)
		p.Appointments = append(p.Appointments, plan.Offer{
			ID:       plan.OfferID(edit.NewID(p)),
			Services: only,
			Minutes:  SlotFor(p, only),
			People:   1,
			WhenOpen: true,
		})
	}
}

// followDepartmentOffers makes a new service bookable like its department, unless somebody has chosen otherwise.
func followDepartmentOffers(p *plan.Plan, s plan.Service) {
	if n := FirstOffer(p, s.ID); n >= 0 && len(p.Appointments[n].Services) == 1 { // an offer of its own is such a choice
		return
	}
	edit.OfferLikeDepartment(p, s.ID)
	if s.ByAppointment {
		makeBookable(p, s.ID)
	}
}
