package plan

import (
	"okienko/office/calendar"
	"slices"
)

// Today holds the live state of the current business day, as far as it overrides the plan: the
// queue's hours, stops of tickets, and who is at the desks. [Days.On] applies it to its date.
type Today struct {
	Date     calendar.Date  `json:"date"`
	ByHand   bool           `json:"by_hand,omitempty"`  // its hours were set by hand, or it was closed early
	Services []ServiceToday `json:"services,omitempty"` // the services that residents see
	Present  []DeskID       `json:"present,omitempty"`  // the desks at which somebody works in spite of an absence
}

// ServiceToday is a service's part of Today.
type ServiceToday struct {
	Service ServiceID      `json:"service"`
	Hours   calendar.Span  `json:"hours,omitzero"`
	Stop    calendar.Break `json:"stop,omitzero"`     // the time for which staff have stopped its tickets; zero if none
	Reason  Names          `json:"reason,omitzero"`   // the reason that staff gave for the stop
	Absent  bool           `json:"absent,omitempty"`  // an absence closes it, and nobody stands in
	Helpers []DeskID       `json:"helpers,omitempty"` // other departments' desks that call it while nobody is at its own
	Vacant  []DeskID       `json:"vacant,omitempty"`  // desks without a clerk; residents are sent there only if no other is left
}

// tickets returns the hours in which the service gives tickets, and the pause within them. A stop
// that lasts until closing shortens the hours instead of being a pause.
func (s ServiceToday) tickets() (hours calendar.Span, pause calendar.Break) {
	if s.Stop.To < s.Hours.To { // a pause, or no stop at all
		return s.Hours, s.Stop
	}
	return s.Hours.Without(s.Stop), calendar.Break{}
}

func (t Today) service(id ServiceID) (ServiceToday, bool) {
	return find(t.Services, func(s *ServiceToday) bool { return s.Service == id })
}

// withSettings yields each of today's services with its settings, which are zero if the plan lacks the
// service. Both lists usually have the same order, so each search begins where the last one ended.
func (t Today) withSettings(p *Plan) func(yield func(ServiceToday, Service) bool) {
	return func(yield func(ServiceToday, Service) bool) {
		rest := p.Services
		for _, today := range t.Services {
			var settings Service
			if i := slices.IndexFunc(rest, func(s Service) bool { return s.ID == today.Service }); i >= 0 {
				settings, rest = rest[i], rest[i+1:]
			} else {
				settings, _ = p.Service(today.Service)
			}

			if !yield(today, settings) {
				return
			}
		}
	}
}

// hoursOf returns the hours in which the matching services give tickets, and whether staff have
// changed these hours.
func (t Today) hoursOf(p *Plan, match func(Service) bool) (hours calendar.Span, changed bool) {
	var openHours, ticketHours []calendar.Span
	for s, service := range t.withSettings(p) {
		if match(service) {
			tickets, _ := s.tickets()
			openHours = append(openHours, s.Hours)
			ticketHours = append(ticketHours, tickets)
		}
	}

	hours = calendar.Cover(ticketHours...)
	// Staff change them by setting hours, or by a stop that ends the tickets before closing.
	return hours, len(openHours) > 0 && (t.ByHand || hours != calendar.Cover(openHours...))
}
