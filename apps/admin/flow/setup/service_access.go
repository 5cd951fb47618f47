package setup

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// A service's access says whether residents take a ticket, book an appointment, or may do either.
// The plan has no such field: the access follows from Service.ByAppointment, and from whether an
// offer of appointments includes the service. So choosing it also edits the offers.

// accessField is the name of the field for a service's access.
const accessField = "access"

var accessOptions = []option{
	{id: string(plan.TicketsOnly), text: phrase.T("usual.tickets")},
	{id: string(plan.BothWays), text: phrase.T("usual.both")},
	{id: string(plan.AppointmentsOnly), text: phrase.T("usual.appointments")},
}

// access adds the field for the access of service i.
func (f *form) access(i int) {
	added := f.selectFixed(accessField, accessOptions, func(p *plan.Plan) string { return string(accessOf(p, i)) }, nil)
	added.chooseWithBase = func(base, p *plan.Plan, id string) { setAccess(base, p, i, plan.Access(id)) }
	added.changesOthers = true
}

// firstOffer returns the index of the first offer that includes a service, or -1.
func firstOffer(p *plan.Plan, id plan.ServiceID) int {
	return slices.IndexFunc(p.Appointments, func(o plan.Offer) bool { return slices.Contains(o.Services, id) })
}

func accessOf(p *plan.Plan, i int) plan.Access {
	switch s := &p.Services[i]; {
	case s.ByAppointment:
		return plan.AppointmentsOnly
	case firstOffer(p, s.ID) >= 0:
		return plan.BothWays
	}
	return plan.TicketsOnly
}

// setAccess gives service i of the draft p another access. base is the plan in force.
func setAccess(base, p *plan.Plan, i int, to plan.Access) {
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
	if firstOffer(p, s.ID) < 0 {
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
	if firstOffer(p, id) < 0 {
		lowerBookedWeight(p)
		p.Appointments = append(p.Appointments, plan.Offer{
			ID:       plan.OfferID(edit.NewID(p)),
			Services: only,
			Minutes:  slotFor(p, only),
			People:   1,
			WhenOpen: true,
		})
	}
}

// followDepartmentOffers makes a new service bookable like its department, unless somebody has chosen otherwise.
func followDepartmentOffers(p *plan.Plan, s plan.Service) {
	if n := firstOffer(p, s.ID); n >= 0 && len(p.Appointments[n].Services) == 1 { // an offer of its own is such a choice
		return
	}
	edit.OfferLikeDepartment(p, s.ID)
	if s.ByAppointment {
		makeBookable(p, s.ID)
	}
}

// newTimesNote adds a note about the offer that choosing the access of service i has just created,
// with a button that opens it. If the service becomes appointment-only, the note stays until the
// draft is applied, or the offer gets hours of its own or is closed to online booking.
//
// isJustChosen says that the access was the last thing edited. Only then is pb.beforeEdit.draft,
// the draft from before that choice, sure to be set.
func (pb *pageBuilder) newTimesNote(i int, isJustChosen bool) {
	s := &pb.draft.Services[i]
	n := firstOffer(&pb.draft, s.ID)
	if n < 0 {
		return
	}

	offer := &pb.draft.Appointments[n]
	becomesByAppointment := s.ByAppointment && firstOffer(&pb.base, s.ID) < 0

	// The offer follows the opening hours, and online booking is not turned off (plan.None).
	isUnlimited := offer.WhenOpen && offer.Online != plan.None
	isJustMade := isJustChosen && edit.IsNew(string(offer.ID)) && firstOffer(pb.beforeEdit.draft, s.ID) < 0
	if isJustMade || (becomesByAppointment && isUnlimited) {
		open := pb.button("show_times", "setup.part.appointments", "", func() { pb.goTo(itemPath("appointments", n)) })
		pb.Add(page.Block{Kind: page.Note, ID: "new_times", Text: phrase.T("usual.new_times"), Items: []screen.Item{open}})
	}
}

// askIfByAppointment turns the note that service i has no tile into the question whether it is by
// appointment only. Before a service could be marked in that way, offices left out its tile
// instead.
func (pb *pageBuilder) askIfByAppointment(note *page.Block, i int) {
	if accessOf(&pb.draft, i) == plan.BothWays {
		note.Text = phrase.T("usual.no_tile")
		note.Items = []screen.Item{pb.button("by_appointment", "common.yes", "", func() {
			pb.editDraft(func(p *plan.Plan) { setAccess(&pb.base, p, i, plan.AppointmentsOnly) })
		})}
	}
}
