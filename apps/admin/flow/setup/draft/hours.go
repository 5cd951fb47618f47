package draft

import (
	"slices"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/office/plan"
)

// An offer defines the times at which some services can be booked. It either follows the opening
// hours ([plan.Offer.WhenOpen]) or has hours of its own. An older plan may give an offer a copy of
// the opening hours instead. Such an offer begins to follow the opening hours when they are edited.

// followOpeningHours passes an edit of the office's hours on to the offers that have only a copy of
// them. base is the plan in force, and before is the draft before the edit.
func followOpeningHours(base, before, edited *plan.Plan) {
	if edited.Hours.Week == before.Hours.Week && slices.Equal(edited.Hours.Special, before.Hours.Special) {
		return
	}

	for i, offer := range edited.Appointments {
		// Nothing marks hours as a copy, so they count as one if they equal the office's. But an
		// offer's own hours can equal the office's by chance, while the office's are being typed. So
		// an offer whose hours differ from the office's in the plan in force is left alone.
		hadOwnHours := slices.ContainsFunc(base.Appointments, func(old plan.Offer) bool {
			return old.ID == offer.ID && old.Hours != base.Hours.Week
		})
		hasCopy := offer.Hours == before.Hours.Week && !hadOwnHours
		if hasCopy && len(offer.Services) > 0 && !isInBuildingWithOwnHours(edited, offer) {
			forms.TakeOpeningHours(&edited.Appointments[i])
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
