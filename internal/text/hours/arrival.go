package hours

import (
	"time"

	"okienko/office/calendar"
)

// usualLead leaves time for the kiosk and the stairs.
const usualLead = 5 * time.Minute

// ArrivalLead returns how long before an appointment its holder is asked to come. That is no earlier than the office
// allows, and not while the building is closed.
func ArrivalLead(at calendar.TimeOfDay, building calendar.Span, allowed time.Duration) time.Duration {
	lead := min(usualLead, allowed)
	for _, part := range building.Parts() {
		if part.From <= at {
			lead = min(lead, time.Duration(at-part.From)*time.Minute)
		}
	}
	return lead
}
