package queue

import (
	"okienko/office/calendar"
	"okienko/office/plan"
)

// Appointment is a visit booked for the business day whose holder has not checked in. Package
// office copies appointments from package booking into State.Expected. Any that remain when the day
// closes are no-shows, unless they are excused.
type Appointment struct {
	Service plan.ServiceID `json:"service"`
	Booked  Moment         `json:"booked"`
	People  int            `json:"people,omitempty"` // zero means one
	Scope   Scope          `json:"scope,omitzero"`
	Excused bool           `json:"excused,omitempty"` // an alert may have kept its holder away
}

// PlannedSpan returns the local hours that the plan gives a service on a date. The span is not
// valid if the service is closed.
func PlannedSpan(p *plan.Plan, service plan.Service, d calendar.Date) calendar.Span {
	building, own := p.ServiceHours(service, d)
	return building.Within(own)
}
