package queue

import (
	"reflect"
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/plan"
)

// A day normally takes its hours from the plan, and follows every change of the calendar. Once
// staff have set the hours by hand or closed the day, recomputing them would overrule staff. Later
// calendar entries are therefore recorded in an [Amendment] and applied on top of the hours that
// staff chose.
//
// This takes two steps. noteAmendment records a change while the command that made it is applied.
// The leader then calls [State.FollowCalendar], and sends the resulting hours as a new command.
//
// An [Opening] holds hours as moments, and a [calendar.Span] holds them by the local clock. A duty
// is an entry that adds opening hours. Barred hours ([plan.Day.Barred]) are those that an entry
// keeps closed, whatever hours staff set.

// Amendment records how the calendar has changed a day since its hours were set by hand, or since
// it closed. The rules know no time zone, so the leader turns the record into hours; see
// [State.FollowCalendar]. It stores the original hours, so that removing an entry restores them.
type Amendment struct {
	Changes  int              `json:"changes"`           // the number of changes recorded
	Before   OpenDay          `json:"before"`            // the hours before the first change
	Closed   Moment           `json:"closed,omitempty"`  // when staff closed the day early; 0 if they did not
	Entries  []plan.EntryID   `json:"entries,omitempty"` // the entries added or changed since Before
	Services []AmendedService `json:"services,omitempty"`
}

// AmendedService is a service whose hours the calendar has changed.
type AmendedService struct {
	Service plan.ServiceID `json:"service"`
	Planned calendar.Span  `json:"planned,omitzero"` // its planned hours before the change
}

// noteAmendment updates Day.Amended after the plan or its calendar has changed, unless the day
// follows the plan anyway. A change of the weekly hours leaves such a day alone, but calendar
// entries and new rules on tickets amend it.
func (s *State) noteAmendment(before *plan.Plan) {
	day := &s.Day
	followsPlan := day.Open && day.ByPlan
	if !s.AtLevel(feature.CalendarEntries) || day.Date == "" || day.Sealed || followsPlan {
		return
	}

	amendment := Amendment{Before: day.Again()}
	if day.Amended != nil {
		amendment = *day.Amended
	} else if !day.Open && !day.Over { // staff closed the day before its hours ended
		amendment.Closed = day.Closed
	}

	oldDay, newDay := before.On(day.date()).Indexed(), s.Planned().Indexed()
	// Saving or removing an entry keeps the plan's revision. A new revision counts only if the
	// day's entries differ.
	byEntry := before.Revision == s.Plan.Revision || !reflect.DeepEqual(oldDay.Entries(), newDay.Entries())
	changesHours := false
	if byEntry {
		changesHours = amendment.recordChanges(&s.Plan, oldDay, newDay)
	}

	// Apart from the opening hours, the hours in which tickets are issued may have changed.
	hasOtherLimit := func(service plan.Service) bool {
		return ticketLimit(before, oldDay, service.ID) != ticketLimit(&s.Plan, newDay, service.ID)
	}

	// The leader converts local hours to moments by counting from Day.Noon, and supplies it only on
	// a day with a part-day absence. The first such absence therefore needs a new command from the
	// leader.
	lacksNoon := func() bool { return day.Noon == 0 && len(s.resolved().partDays) > 0 }
	changesTickets := func() bool {
		old, rules := &before.Rules, &s.Plan.Rules
		hasOtherRules := old.TicketsBefore != rules.TicketsBefore || old.TicketsEndBefore != rules.TicketsEndBefore
		return hasOtherRules || slices.ContainsFunc(s.Plan.Services, hasOtherLimit)
	}

	// Storing the amendment with a higher count makes FollowCalendar recompute the day, and makes
	// any command that it has already built stale.
	if changesHours || day.Open && (lacksNoon() || changesTickets()) {
		amendment.Changes++
		day.Amended = &amendment
	}
}

// ticketLimit returns the hours in which a service may issue tickets. A service that the plan lacks
// has no limit.
func ticketLimit(p *plan.Plan, day plan.Day, id plan.ServiceID) calendar.Span {
	if _, known := p.Service(id); !known {
		return calendar.AllDay()
	}
	return day.Service(id).TicketLimit
}

// recordChanges compares two versions of a planned day, and reports whether the hours of any
// service differ. If so, it adds those services and the new or changed entries to the amendment.
// Merely rewording an entry changes nothing.
func (a *Amendment) recordChanges(p *plan.Plan, oldDay, newDay plan.Day) (isChanged bool) {
	old := make(map[plan.EntryID]*plan.CalendarEntry)
	for _, entry := range oldDay.Entries() {
		old[entry.ID] = entry
	}

	// A duty within the regular hours leaves the planned hours as they are, but it does change a day
	// that was cut short.
	var onDuty []plan.ServiceID
	var saved []plan.EntryID
	for _, entry := range newDay.Entries() {
		if !reflect.DeepEqual(old[entry.ID], entry) && !slices.Contains(a.Entries, entry.ID) {
			saved = append(saved, entry.ID)
			if old[entry.ID] == nil && entry.What == plan.OnDuty {
				onDuty = append(onDuty, p.ServicesOf(*entry)...)
			}
		}
	}

	for i := range p.Services {
		id := p.Services[i].ID
		planned := oldDay.Service(id).Planned
		hasSameHours := planned == newDay.Service(id).Planned && oldDay.Barred(id) == newDay.Barred(id)
		if hasSameHours && !slices.Contains(onDuty, id) {
			continue
		}
		isChanged = true
		if a.indexOf(id) < 0 {
			a.Services = append(slices.Clip(a.Services), AmendedService{id, planned})
		}
	}

	if isChanged {
		a.Entries = slices.Concat(a.Entries, saved)
	}
	return isChanged
}

// indexOf returns the index of a service in a.Services, or -1.
func (a *Amendment) indexOf(id plan.ServiceID) int {
	return slices.IndexFunc(a.Services, func(v AmendedService) bool { return v.Service == id })
}

// isStale reports whether c is a command from FollowCalendar that is out of date, because staff or
// another entry have changed the day since the leader built it.
func (d *Day) isStale(c OpenDay) bool {
	if c.Amends == 0 {
		return false
	}
	return d.Amended == nil || d.Amended.Changes != c.Amends || c.Date != d.Date
}

// FollowCalendar returns the command that brings the business day into line with the plan and its
// calendar, or nil if none is needed. The leader sends it.
//
// The command is a [ChangeHours], or an [OpenDay] if an entry has given a closed day further hours.
// If the calendar leaves an open day no hours at all, the command ends the issuing of tickets now.
func (s *State) FollowCalendar(now Moment, zone *time.Location) Command {
	current := &s.Day
	followsPlan := current.Open && current.ByPlan

	var wanted OpenDay // the hours that the day should have
	switch amendment := current.Amended; {
	case current.date().IsZero(), current.Sealed, amendment == nil && !followsPlan:
		return nil
	case amendment == nil || amendment.Before.ByPlan && amendment.Closed == 0: // staff have neither set hours nor closed early
		wanted = plannedDay(&s.Plan, s.Planned(), zone)
	default:
		wanted = amendment.hours(&s.Plan, s.Planned(), zone)
	}
	if current.Amended != nil {
		wanted.Amends = current.Amended.Changes
	}

	switch hasNoHours := wanted.Closes <= wanted.Opens; {
	case !current.Open && max(now, current.Closed) < wanted.Closes: // a closed day has gained hours, and opens again
		return wanted
	case !current.Open, hasNoHours && current.Closes <= now:
		return nil
	case hasNoHours: // the hours end now; they must begin earlier, since empty hours are refused
		wanted.Opens = min(current.Opens, now-1)
		wanted.Closes = now
		wanted.Hours = nil
	}

	if next := wanted.Day(); next.whole() == current.whole() && next.Noon == current.Noon && slices.Equal(next.Hours, current.Hours) {
		return nil
	}
	return ChangeHours(wanted)
}

// hours returns the command for the hours that staff had set, with the calendar's later changes
// applied.
func (a *Amendment) hours(p *plan.Plan, planned plan.Day, zone *time.Location) OpenDay {
	before := a.Before.Day()
	whole := before.whole() // the hours of the office as a whole
	if a.Closed != 0 {
		whole = whole.between(whole.Opens, a.Closed)
	}

	// earlier is the plan without the entries made since. It keeps every season (an OfferedOnly
	// entry, which limits the dates on which a service is offered), since a season gives no hours
	// by itself.
	earlier := *p
	earlier.Calendar = slices.DeleteFunc(slices.Clone(p.Calendar), func(e plan.CalendarEntry) bool {
		return slices.Contains(a.Entries, e.ID) && e.What != plan.OfferedOnly
	})

	byHand := whole.Span(zone)
	earlierDay := earlier.On(planned.Date)
	moved := movedHours(&earlier, before, planned.Date, byHand, zone)

	// Compute the hours of each service. A service that the calendar has changed goes through two
	// steps: afterRemovals accounts for the entries removed since, and afterEntries applies those
	// added or changed since.
	var spans []calendar.Span
	var isChanged bool
	openings := make(map[plan.ServiceID]Opening, len(p.Services))
	for i := range p.Services {
		id := p.Services[i].ID
		opening := before.Of(id).between(whole.Opens, whole.Closes)
		span := opening.Span(zone)

		if index := a.indexOf(id); index >= 0 {
			oldPlanned, newPlanned := a.Services[index].Planned, earlierDay.Service(id).Planned
			own := a.afterRemovals(span, byHand, oldPlanned, newPlanned)
			if !span.Valid() && !oldPlanned.Valid() {
				// The service was closed all day when staff set the hours. It gets those that it
				// would have got otherwise.
				own = moved(p.Services[i]).Within(byHand)
			}
			if next := a.afterEntries(planned, id, own, newPlanned); next != span {
				opening = openingOn(next, planned.Date, zone)
				span = next
				isChanged = true
			}
		}

		openings[id] = opening
		spans = append(spans, span)
	}

	// If any service's hours have changed, the office is open whenever some service is.
	if cover := calendar.Cover(spans...); isChanged && cover != byHand {
		whole = openingOn(cover, planned.Date, zone)
	}
	return openDayCommand(p, planned, whole, zone, func(service plan.Service) Opening { return openings[service.ID] })
}

// afterRemovals returns a service's own hours after the removal of entries has changed its planned
// hours from was to is. Regained time stays within the office's hours (whole) at each end that
// staff have moved.
//
// For example, an entry closed a service at 13:00 instead of 16:00, and staff then ended the whole
// day at 12:00. Removing the entry gives back 13:00 to 16:00 in the plan, but the service still
// closes at 12:00.
func (a *Amendment) afterRemovals(own, whole, was, is calendar.Span) calendar.Span {
	// The limit has no breaks, and is open at each end that staff left alone.
	limit := calendar.Span{From: whole.From, To: whole.To}
	if own.From == was.From {
		limit.From = 0
	}
	if own.To == was.To && a.Closed == 0 {
		limit.To = midnight
	}

	lost := was.Outside(is)
	regained := is.Outside(was).Within(limit)
	return own.Outside(lost).Union(regained)
}

// afterEntries returns a service's own hours with the amendment's entries applied. withoutEntries
// is the service's planned hours without those entries.
func (a *Amendment) afterEntries(planned plan.Day, id plan.ServiceID, own, withoutEntries calendar.Span) calendar.Span {
	hours := planned.Amend(id, own, a.Entries)
	if a.Closed == 0 {
		return hours
	}

	// Staff have closed the day and gone home. Only duties and added hours reopen it; shorter hours
	// do not.
	var duties []plan.EntryID
	for _, e := range planned.Entries() {
		if slices.Contains(a.Entries, e.ID) && (e.What == plan.OnDuty || e.What == plan.Closed) {
			duties = append(duties, e.ID)
		}
	}
	return planned.Amend(id, own, duties).Union(hours.Outside(withoutEntries))
}
