// Package daydiff compares the coming year's days under two plans (configurations of an office),
// and says in a few lines what opens, closes, changes its hours or moves. Management shows these
// lines before a change is saved. The package knows nothing of the edit that led from one plan to
// the other, so it also finds effects that nobody intended.
//
// [Compare] works in four steps:
//
//  1. It resolves each day of the year under both plans (year.go, entries.go).
//  2. It finds the [Effect] on each day of each subject: a building, unit or service (compare.go).
//  3. It joins the days and subjects that have the same effect into a [Change] (change.go).
//  4. It describes each change's days by a few ranges and weekly patterns (period.go).
//
// [Result.Lines] then puts the changes into words (text.go). Throughout the package, n is the index
// of a day, counted from today as day 0.
package daydiff

import (
	"cmp"
	"reflect"
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// Result is what a new plan changes.
type Result struct {
	Last             calendar.Date // the last day that was compared
	Changes          []Change      // the most surprising first
	Today            []Change      // the changes of today's hours, without Periods
	IsTodaySetByHand bool          // today would change further, had its hours not been set by hand
}

// OpensHolidays reports whether some days stop being public holidays, and open.
func (r Result) OpensHolidays() bool { return len(r.Changes) > 0 && r.Changes[0].Kind == OpensHoliday }

// comparison gathers the differences between the year under the present plan and under the next.
type comparison struct {
	before, after    *year
	isByHand         bool      // staff have set today's hours by hand
	isTodaySetByHand bool      // see Result.IsTodaySetByHand
	year, today      collector // for Result.Changes and Result.Today
}

// Compare compares the present days with the days under the next plan, for a year from today. It is
// too slow to be called for each frame or typed letter.
func Compare(present plan.Days, next *plan.Plan, today calendar.Date) Result {
	c := comparison{
		before:   newYear(plan.Days{Plan: present.Plan}, today),
		after:    newYear(plan.Days{Plan: next}, today),
		isByHand: present.Today.Date == today && present.Today.ByHand,
	}

	// Hours set by hand apply only while today's calendar entries stay the same.
	c.isByHand = c.isByHand && reflect.DeepEqual(c.before.days[0].Entries(), c.after.days[0].Entries())

	for _, s := range next.Sites {
		if _, existed := present.Plan.Site(s.ID); existed { // a new building shows through its services
			c.compareSite(s)
		}
	}

	for _, u := range next.Units {
		old, existed := present.Plan.Unit(u.ID)
		if !existed {
			continue
		}
		// A unit that only follows its building is left out, since the building has a line already.
		hasOwnHours := old.HasHours() || u.HasHours()
		hasEntries := c.before.namesUnit(u.ID) || c.after.namesUnit(u.ID)
		if hasOwnHours || hasEntries || old.Site != u.Site {
			c.compareUnit(u)
		}
	}

	hasSameSurroundings := plan.SameSurroundings(present.Plan, next)
	for _, s := range next.Services {
		if _, existed := present.Plan.Service(s.ID); !existed && !next.Served(s.ID) {
			continue // it opens on no day under either plan
		}
		if !hasSameSurroundings || isEdited(s, present.Plan, next) {
			c.compareService(s)
		}
	}
	for _, s := range present.Plan.Services {
		if _, stays := next.Service(s.ID); !stays {
			c.compareService(s)
		}
	}

	return c.result(today)
}

// isEdited reports whether a service of next has other settings or offers than in present.
func isEdited(s plan.Service, present, next *plan.Plan) bool {
	old, _ := present.Service(s.ID)
	return !reflect.DeepEqual(old, s) || !reflect.DeepEqual(present.OffersOf(s.ID), next.OffersOf(s.ID))
}

func (c *comparison) result(today calendar.Date) Result {
	r := Result{Last: today.AddDays(yearDays - 1), IsTodaySetByHand: c.isTodaySetByHand}
	sites := len(c.after.plan.Sites)
	for _, g := range c.year.sorted(sites) {
		g.Periods = fold(g.days, g.closed, today)
		r.Changes = append(r.Changes, g.Change)
	}
	for _, g := range c.today.sorted(sites) {
		r.Today = append(r.Today, g.Change)
	}
	return r
}

// compareSite records the changes of a building's hours.
func (c *comparison) compareSite(site plan.Site) {
	s := subject{kind: building, name: cmp.Or(site.Name, c.after.plan.Name)}
	before, after := c.before.site(site.ID), c.after.site(site.ID)
	for n := range yearDays {
		was, is := before[n], after[n]
		s.closed[n] = !is.Open
		switch {
		case was.Hours == is.Hours: // nothing changes
		case c.isSetByHand(n):
			c.isTodaySetByHand = true
		default:
			s.add(n, hoursEffect(was, is))
		}
	}
	c.collect(&s)
}

// compareUnit records the changes of a unit's hours.
func (c *comparison) compareUnit(u plan.Unit) {
	s := subject{kind: unit, name: u.Name}
	for n := range yearDays {
		was, is := c.before.days[n].Unit(u.ID), c.after.days[n].Unit(u.ID)
		s.closed[n] = !is.Open
		if was.Hours != is.Hours {
			s.add(n, hoursEffect(was, is))
		}
	}
	c.collect(&s)
}

// compareService records the changes of a service's hours, location, ticket hours and bookable
// hours. It leaves out what follows from the change of its building's hours.
func (c *comparison) compareService(svc plan.Service) {
	s := subject{kind: service, name: svc.Name}
	before, after := c.before.service(svc.ID), c.after.service(svc.ID)
	for n := range yearDays {
		was, is := before.days[n], after.days[n]
		s.closed[n] = !is.Hours.Valid()
		switch {
		case was.Hours == is.Hours:
			goesOnDuty := is.IsOnDuty() && !was.IsOnDuty() // it is now open at a time when its building is closed
			if goesOnDuty && !s.closed[n] {                // the building's line is not true of it
				s.add(n, Effect{Kind: StaysOpen, OldHours: was.Hours, NewHours: is.Hours})
			}
		case before.site == after.site && followsBuilding(was.ServiceDay, is.ServiceDay): // the building's line says it
			// Hours that were set by hand hide a change of the planned hours, but not one that an
			// absence causes.
		case was.isStaffed() && is.isStaffed() && c.isSetByHand(n):
			c.isTodaySetByHand = true
		case is.Why == plan.ByAbsence && s.closed[n]:
			s.add(n, Effect{Kind: Unstaffed, OldHours: was.Hours})
		default:
			s.add(n, hoursEffect(before.opening(n), after.opening(n)))
		}

		if s.closed[n] {
			continue
		}
		if was.IsOffered() && !isSamePlace(was.place, is.place) {
			s.add(n, c.moveEffect(was.place, is.place))
		}

		// TicketLimit is the time outside which the plan gives no tickets. Ticket hours get a line
		// only if the old limit, applied to the new hours, does not explain them.
		if is.Hours.Within(is.TicketLimit) != is.Hours.Within(was.TicketLimit) && was.IsOffered() {
			s.add(n, ticketsEffect(is.ServiceDay))
		}
		if changesBooking(was, is) {
			s.add(n, Effect{Kind: Booking, Bookable: is.bookable.String()})
		}
	}
	c.collect(&s)
}

// isSetByHand reports whether staff have set the nth day's hours, which then stay in spite of a new plan.
func (c *comparison) isSetByHand(n int) bool { return n == 0 && c.isByHand }

// collect adds a subject's effects to the result.
func (c *comparison) collect(s *subject) {
	for _, g := range s.groups {
		c.year.add(s, g)
	}
	if s.today != nil {
		c.today.add(s, s.today)
	}
}

// hoursEffect classifies a change of a day's hours.
func hoursEffect(was, is plan.Opening) Effect {
	e := Effect{Kind: Opens, OldHours: was.Hours, NewHours: is.Hours}
	switch {
	case !is.Hours.Valid():
		e.Kind = Closes
	case was.Hours.Valid():
		e.Kind = OtherHours
	case was.Holiday != "" && is.Holiday == "":
		e.Kind = OpensHoliday
	case is.Holiday != "" || !is.Usual.Valid():
		e.Kind = OpensExtraDay
	}
	return e
}

// ticketsEffect describes when a service issues tickets on a day under the next plan.
func ticketsEffect(is plan.ServiceDay) Effect {
	switch {
	case is.IsByAppointment():
		return Effect{Kind: NoTickets}
	case is.Tickets == is.Hours:
		return Effect{Kind: Tickets}
	}
	return Effect{Kind: Tickets, NewHours: is.Tickets}
}

// followsBuilding reports whether a service's new hours go without saying, once its building's are
// known.
//
// If the town hall closes at 14:00 and no longer at 16:00, a service that now ends at 14:00 needs
// no line of its own. Nor does a service that grows with the building, to all of the building's
// hours or back to its own regular hours.
func followsBuilding(was, is plan.ServiceDay) bool {
	if was.Building == is.Building || is.IsOnDuty() {
		return false
	}

	// kept is the part of the service's old hours that fits into the building's new hours.
	kept := was.Hours.Within(is.Building)
	if is.Hours == kept {
		return true
	}

	// The service has grown. It follows the building if it now has the building's hours or its own
	// usual hours, and has gained nothing within the building's old hours.
	isWhole := is.Hours == is.Building || is.Hours == was.Usual
	return isWhole && is.Hours.Within(was.Building) == kept
}

// changesBooking reports whether the bookable hours change by more than follows from the service's
// new opening hours. For example, a service that closes two hours earlier and loses the
// appointments in those hours needs no line about booking.
func changesBooking(was, is *serviceDay) bool {
	switch {
	case slices.Equal(was.bookable, is.bookable), was.Why == plan.ByAbsence: // unchanged, or only back after an absence
		return false
		// The service could be booked whenever it was open, and still can.
	case was.IsOffered() && was.bookable.fills(was.Hours) && is.bookable.fills(is.Hours):
		return false
	}

	// Predict the bookable hours from the old offers and the new opening hours. Any difference from
	// that prediction is a change.
	return !slices.Equal(was.offered.within(is.Hours), is.bookable)
}

// isSamePlace compares two places, apart from the translations of their floors.
func isSamePlace(a, b *plan.Place) bool {
	isSameBuilding := a.Site == b.Site && a.Address == b.Address
	isSameFloor := a.Floor == b.Floor || a.Floor.Main() == b.Floor.Main()
	return isSameBuilding && isSameFloor && a.Room == b.Room
}

// moveEffect describes a move. It names the building only if that changes, or is given by an
// address.
func (c *comparison) moveEffect(from, to *plan.Place) Effect {
	e := Effect{Kind: Moves, To: to.Location}
	if to.Address != "" {
		e.Building = c.after.plan.Named(to.Address)
	} else if from.Site != to.Site || from.Address != "" {
		site, _ := c.after.plan.Site(to.Site)
		e.Building = site.Name
	}
	return e
}
