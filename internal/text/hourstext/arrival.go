package hourstext

import (
	"time"

	"okienko/office/calendar"
)

// defaultLead leaves time for the kiosk and the stairs.
const defaultLead = 5 * time.Minute

// ArrivalLead returns how long before an appointment its holder is asked to come. The result is at
// most allowed, the office's limit on checking in early, and never asks the holder to come while
// the building is closed.
func ArrivalLead(at calendar.TimeOfDay, building calendar.Span, allowed time.Duration) time.Duration {
	lead := min(defaultLead, allowed)
	for _, part := range building.Parts() {
		if part.From <= at {
			lead = min(lead, time.Duration(at-part.From)*time.Minute)
		}
	}
	return lead
}

// IsEarlyLimitRelevant reports whether the holder of an appointment should be told the limit on
// checking in early. It returns false if the building is not open before that limit: a resident who
// is booked for 8:15 would take "not before 7:45" for the time to come.
func IsEarlyLimitRelevant(at calendar.TimeOfDay, building calendar.Span, allowed time.Duration) bool {
	earliest := at - calendar.TimeOfDay(allowed/time.Minute)
	return earliest > building.From
}

// IsOpenAfter reports whether a building is still open at some time after t, so that a latecomer can
// be promised a ticket. It is true if the building's hours are not known.
func IsOpenAfter(t calendar.TimeOfDay, building calendar.Span) bool {
	return !building.Valid() || t < building.To
}
