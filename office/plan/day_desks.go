package plan

import (
	"slices"

	"okienko/office/calendar"
)

// This file works out which desks are staffed on a [Day]. A desk is away while an absence applies
// to it. The absence may name stand-ins: other desks that serve its services meanwhile.

// Away returns the hours in which nobody is expected at a desk.
func (d Day) Away(id DeskID) (hours calendar.Span) {
	// Plan.Absences is how absences were stored before the calendar had entries. They all end, so
	// the usual day ignores them.
	covers := func(a Absence) bool { return a.Desk == id && !d.Date.Before(a.From) && !a.To.Before(d.Date) }
	if !d.isUsual && slices.ContainsFunc(d.plan.Absences, covers) {
		hours = calendar.AllDay()
	}

	for i := range d.entries {
		if e := &d.entries[i]; e.What == Away && slices.Contains(e.Who.Desks, id) {
			hours = hours.Union(e.during())
		}
	}

	if slices.Contains(d.today.Present, id) { // somebody works there in spite of the absence
		return calendar.Span{}
	}
	return hours
}

// Absent reports whether nobody is expected at a desk all day.
func (d Day) Absent(id DeskID) bool { return d.Away(id) == calendar.AllDay() }

// HasAbsences is a quick check: if it is false, no desk is away.
func (d Day) HasAbsences() bool {
	hasOlderAbsences := len(d.plan.Absences) > 0 && !d.isUsual
	return hasOlderAbsences || slices.ContainsFunc(d.entries, func(e dayEntry) bool { return e.What == Away })
}

// StandsIn returns the hours in which a desk stands in for any of the desks that match.
func (d Day) StandsIn(id DeskID, match func(*Desk) bool) (hours calendar.Span) {
	for i := range d.entries {
		if e := &d.entries[i]; slices.Contains(e.StandIns, id) && d.plan.anyDesk(e.Who.Desks, match) {
			hours = hours.Union(e.during())
		}
	}
	return hours
}

// anyDesk reports whether match is true for any of the listed desks.
func (p *Plan) anyDesk(among []DeskID, match func(*Desk) bool) bool {
	for i := 0; i < len(p.Desks) && len(among) > 0; i++ {
		if slices.Contains(among, p.Desks[i].ID) && match(&p.Desks[i]) {
			return true
		}
	}
	return false
}

// anyDeskHas reports whether any of the listed desks has a service as its own.
func (p *Plan) anyDeskHas(among []DeskID, id ServiceID) bool {
	return p.anyDesk(among, havingService(id))
}

func havingService(id ServiceID) func(*Desk) bool {
	return func(desk *Desk) bool { return slices.Contains(desk.Services, id) }
}

// Serves reports whether a desk has a service on this day, as its own or as a stand-in. It does not
// check whether the desk itself is away.
func (d Day) Serves(desk *Desk, id ServiceID) bool {
	return slices.Contains(desk.Services, id) || d.StandsIn(desk.ID, havingService(id)).Valid()
}

// DeskHours returns the hours in which a desk does the work that match selects. That is all day if
// the desk itself matches, and otherwise while it stands in for a desk that matches. The hours in
// which the desk is away are taken out.
func (d Day) DeskHours(desk *Desk, match func(*Desk) bool) calendar.Span {
	if match(desk) {
		return d.Expected(desk.ID)
	}

	hours := d.StandsIn(desk.ID, match)
	if !hours.Valid() {
		return hours
	}
	return d.withoutAway(desk.ID, hours)
}

// Expected returns the whole day, less the hours in which a desk is away.
func (d Day) Expected(id DeskID) calendar.Span { return d.withoutAway(id, calendar.AllDay()) }

func (d *Day) withoutAway(id DeskID, hours calendar.Span) calendar.Span {
	if away := d.Away(id); away.Valid() {
		return hours.Outside(away)
	}
	return hours
}

// AllAbsent reports whether every desk that could call a service is absent all day. These are the
// service's own desks, their stand-ins, and the desks of departments that the plan lets help with
// its queue.
func (d Day) AllAbsent(id ServiceID) bool {
	if !d.HasAbsences() {
		return false
	}

	for desk := range d.ownDesks(id) { // these come first, since one of them is nearly always there
		if !d.Absent(desk.ID) {
			return false
		}
	}

	service, _ := d.plan.Service(id)
	hasDesk := false
	for i := range d.plan.Desks {
		if desk := &d.plan.Desks[i]; d.Serves(desk, id) || d.plan.helps(desk, service.Department) {
			if !d.Absent(desk.ID) {
				return false
			}
			hasDesk = true
		}
	}
	return hasDesk // a service without any desk has nobody who could be absent
}

// isAbsentWithoutEnd reports whether the absences without an end would close a service by
// themselves.
func (d Day) isAbsentWithoutEnd(id ServiceID) bool {
	d.isUsual = true // makes Away ignore Plan.Absences, which all end
	return d.without(func(e *CalendarEntry) bool { return !e.IsIndefinite() }).AllAbsent(id)
}

// staffedHours returns the whole day, less the hours in which absences for part of the day leave a service without a desk.
// If all its desks are absent all day, nothing is taken away: AllAbsent reports that, and a clerk who comes in after all can
// still open the service.
//
// For example, one of two desks is on leave and the other is away 10:00-12:00. The result is all day but 10:00-12:00.
func (d Day) staffedHours(s *Service) (hours calendar.Span) {
	d.today = Today{} // only the plan counts, whoever has come in today

	mayCall := func(desk *Desk) bool {
		return slices.Contains(desk.Services, s.ID) || slices.Contains(d.StandIns(), desk.ID) || d.plan.helps(desk, s.Department)
	}
	isAwayForSomeHours := func(e dayEntry) bool {
		return e.What == Away && e.During.Valid() && d.plan.anyDesk(e.Who.Desks, mayCall)
	}
	if !slices.ContainsFunc(d.entries, isAwayForSomeHours) {
		return calendar.AllDay()
	}

	helping := func(desk *Desk) bool { return d.plan.helps(desk, s.Department) }
	for _, match := range [...]func(*Desk) bool{havingService(s.ID), helping} {
		for i := range d.plan.Desks {
			expected := d.DeskHours(&d.plan.Desks[i], match)
			if expected == calendar.AllDay() {
				return expected
			}
			if expected.Valid() {
				hours = hours.Union(expected)
			}
		}
	}

	// Day.Service itself closes a service whose desks are all absent all day, or that has no desk in the plan.
	if !hours.Valid() && (d.AllAbsent(s.ID) || !d.isServed(s.ID)) {
		return calendar.AllDay()
	}
	return hours
}
