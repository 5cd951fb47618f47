package plan

import "okienko/office/calendar"

// Today is the business day as staff have made it. Days.On lays it over the plan.
type Today struct {
	Date     calendar.Date  `json:"date"`
	ByHand   bool           `json:"by_hand,omitempty"`  // its hours were set by hand, or it was closed early
	Services []ServiceToday `json:"services,omitempty"` // those that residents see
	Present  []DeskID       `json:"present,omitempty"`  // the desks at which somebody works in spite of an absence
}

// ServiceToday is a service's part of Today.
type ServiceToday struct {
	Service ServiceID      `json:"service"`
	Hours   calendar.Span  `json:"hours,omitzero"`
	Stop    calendar.Break `json:"stop,omitzero"`     // when staff have it give no tickets
	Reason  Names          `json:"reason,omitzero"`   // for that
	Absent  bool           `json:"absent,omitempty"`  // an absence closes it, and nobody stands in
	Helpers []DeskID       `json:"helpers,omitempty"` // the desks that stand in, while nobody is at its own
	Vacant  []DeskID       `json:"vacant,omitempty"`  // the desks to which nobody is sent while another remains
}

// tickets returns when the service gives tickets, and the pause within that. A stop that lasts until closing is no pause.
func (s ServiceToday) tickets() (hours calendar.Span, pause calendar.Break) {
	if s.Stop.To < s.Hours.To { // a pause, or no stop at all
		return s.Hours, s.Stop
	}
	return s.Hours.Without(s.Stop), calendar.Break{}
}

func (t Today) service(id ServiceID) (ServiceToday, bool) {
	return find(t.Services, func(s *ServiceToday) bool { return s.Service == id })
}

// hoursOf returns when some services give tickets, and whether staff have changed that.
func (t Today) hoursOf(p *Plan, has func(Service) bool) (hours calendar.Span, changed bool) {
	var served, issued []calendar.Span
	for _, s := range t.Services {
		if service, _ := p.Service(s.Service); has(service) {
			tickets, _ := s.tickets()
			served = append(served, s.Hours)
			issued = append(issued, tickets)
		}
	}
	hours = calendar.Cover(issued...)
	// Staff change them by setting hours, or by a stop that ends the tickets before closing.
	return hours, len(served) > 0 && (t.ByHand || hours != calendar.Cover(served...))
}
