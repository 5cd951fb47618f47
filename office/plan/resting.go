package plan

// A resting service is one that the office has taken out of use for now; see Service.Resting.

// Rests reports whether a service is not offered now.
func (p *Plan) Rests(id ServiceID) bool {
	service, _ := p.Service(id)
	return service.Resting
}

// TakesBookings reports whether new appointments can be made for a service.
func (p *Plan) TakesBookings(id ServiceID) bool { return !p.Rests(id) && len(p.OffersOf(id)) > 0 }

// WithoutResting returns a menu as residents see it: without resting services, and without the
// groups that are left empty.
func (p *Plan) WithoutResting(menu []MenuItem) []MenuItem {
	resting := make(map[ServiceID]bool)
	for i := range p.Services {
		if p.Services[i].Resting {
			resting[p.Services[i].ID] = true
		}
	}
	if len(resting) == 0 {
		return menu
	}

	return menuWith(menu, func(id ServiceID) bool { return !resting[id] })
}
