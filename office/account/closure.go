package account

import (
	"encoding/json"
	"slices"
	"strings"
	"time"

	"okienko/office/audittrail"
	"okienko/office/calendar"
	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A manager who interrupts a service until a given time does so by a calendar entry that closes it
// for those hours. This file finds such entries in the audit trail of the day to which they apply.

// closuresOf returns an interruption for each service that an entry of day d closed for some hours
// of that same day.
func closuresOf(d history.Day, zone *time.Location) (all []period) {
	for _, change := range d.Traced {
		if !strings.HasPrefix(change.About, audittrail.AboutCalendar) {
			continue
		}

		// Changing or removing an entry ends what it had closed.
		for i := range all {
			if all[i].subject == change.About {
				all[i].to = min(all[i].to, change.At)
			}
		}
		all = append(all, closedBy(change, d, zone)...)
	}
	return slices.DeleteFunc(all, func(p period) bool { return p.to <= p.from })
}

// closedBy returns the interruptions that one change of the calendar causes on day d.
func closedBy(change queue.Traced, d history.Day, zone *time.Location) (all []period) {
	var entry plan.CalendarEntry
	if json.Unmarshal([]byte(change.To), &entry) != nil { // the entry was removed
		return nil
	}
	date, _ := calendar.ParseDate(d.Date)
	begins, ends, hasHours := entry.During.On(date, zone)
	if entry.What != plan.Closed || !entry.When.Has(date) || !hasHours {
		return nil
	}

	for _, service := range d.Arranged.Services {
		who := entry.Who
		if who.Office || slices.Contains(who.Departments, service.Department) || slices.Contains(who.Services, service.ID) {
			all = append(all, period{
				Period:  audittrail.Period{Kind: audittrail.Interrupted, Service: service.ID},
				subject: change.About,
				from:    max(change.At, queue.At(begins)),
				to:      queue.At(ends),
			})
		}
	}
	return all
}
