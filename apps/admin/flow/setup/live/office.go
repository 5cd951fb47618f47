// Package live holds what is going on in an office, as far as it matters to a change of the office's
// configuration, its plan: the time, waiting tickets, booked appointments, displays and so on. The
// pages that edit the plan read it, and never change it.
package live

import (
	"slices"
	"time"

	"okienko/apps/admin/flow/displaced"
	"okienko/apps/admin/flow/screenform"
	"okienko/apps/admin/flow/simulation"
	"okienko/internal/status/feed"
	"okienko/office/calendar"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Office is a snapshot of the office's state, apart from its plan.
type Office struct {
	Now   queue.Moment
	Zone  *time.Location
	Level int // the office's feature level, which limits what its plan may contain

	Activity    Activity
	BusinessDay plan.Today           // what staff have done to today's hours
	Bookings    displaced.Calendar   // finds the appointments that another plan would displace
	History     simulation.History   // the past days that can be simulated
	Staff       people.State         // only its PINs
	Displays    []screenform.Display // those with hours of their own
	Editions    []*signage.Edition   // those that are published and have not ended

	// These fields are what the privacy notice says beyond the plan.
	Privacy             public.Privacy
	SendsMail, SendsSMS bool
}

// Updated returns the snapshot with the news of an update.
func (o Office) Updated(update feed.Update) Office {
	o.Now = update.Now
	o.Zone = update.In(o.Zone)
	state := update.State
	if state == nil {
		return o
	}

	o.Level = state.Machines.Level
	o.Activity = ActivityIn(&state.Queue)
	o.BusinessDay = state.Queue.Days(o.Now, o.Zone).Today
	o.Bookings = o.Bookings.WithState(state, o.Now)
	o.History = simulation.HistoryOf(&state.History)
	o.Staff = people.State{PINs: slices.Clone(state.People.PINs)}
	o.Displays = screenform.DisplaysWithHours(state)
	o.Editions = currentEditions(&state.Signage, o.Now)
	o.Privacy = public.PrivacyOf(state)
	o.SendsMail = state.Bookings.Server.Address != ""
	o.SendsSMS = state.Bookings.SMS.Country != ""
	return o
}

// Time returns the present time in the office's time zone.
func (o Office) Time() time.Time { return o.Now.Time().In(o.Zone) }

// Today returns the present date in the office's time zone.
func (o Office) Today() calendar.Date { return calendar.DateOf(o.Now.Time(), o.Zone) }

// currentEditions returns the published editions that have no end, or have not reached it.
func currentEditions(s *signage.State, now queue.Moment) (all []*signage.Edition) {
	for _, item := range s.Items {
		if e := item.Live; e != nil && (item.End(e) == 0 || item.End(e) > now) {
			all = append(all, e)
		}
	}
	return all
}
