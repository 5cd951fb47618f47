package edit

import (
	"slices"

	"okienko/office/plan"
)

// OfferLikeDepartment makes a new service bookable like the rest of its department. It first takes
// the service out of the offers that it shares with others. Then it adds the service to each offer
// that has all the department's other services, and a desk that serves the new one.
func OfferLikeDepartment(p *plan.Plan, id plan.ServiceID) {
	removeFromOffers(p, func(o plan.Offer, s plan.ServiceID) bool { return s == id && len(o.Services) > 1 })

	service, _ := p.Service(id)
	rest := without(ServicesOf(p, service.Department), func(s plan.ServiceID) bool { return s == id })
	for i, o := range p.Appointments {
		lacks := func(s plan.ServiceID) bool { return !slices.Contains(o.Services, s) }
		serves := func(d plan.Desk) bool { return o.Includes(&d) && d.Offers(id) }
		if len(rest) > 0 && !slices.ContainsFunc(rest, lacks) && slices.ContainsFunc(p.Desks, serves) {
			p.Appointments[i].Services = append(o.Services, id)
		}
	}
}
