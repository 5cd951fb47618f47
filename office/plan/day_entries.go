package plan

import (
	"cmp"
	"math"
	"slices"

	"okienko/office/calendar"
)

// This file selects the calendar entries that apply to a date and a subject, such as a building or
// a service, and ranks them by strength. The resolver in day_hours.go then applies them from the
// weakest to the strongest.

// depth says how narrowly an entry names a subject: the greater, the narrower. For the passport
// service, an entry for the whole office has the depth asOffice, an entry for passports has
// asService, and an entry for taxes has unnamed.
type depth int

const (
	unnamed depth = iota
	asOffice
	asSite
	asUnit
	asDepartment
	asService
	asDesk
)

// subject is the building, unit, department, service or desk whose day is being resolved, together
// with everything that it is part of. For a service, for example, site, department and service are
// set.
type subject struct {
	site       SiteID
	unit       UnitID
	department DepartmentID
	service    ServiceID
	desk       DeskID

	hasOwnWeek     bool           // a unit with a week of its own, which ignores entries for office and building
	departmentWeek *calendar.Week // nil if it has none
	settings       *Service       // the service as the plan has it; nil for other subjects
}

func (p *Plan) departmentSubject(id DepartmentID) subject {
	who := subject{department: id}
	for i := range p.Departments {
		if d := &p.Departments[i]; d.ID == id {
			who.site = d.Site
			if d.Hours != (calendar.Week{}) {
				who.departmentWeek = &d.Hours
			}
			break
		}
	}
	return who
}

func (p *Plan) serviceSubject(s *Service) subject {
	who := p.departmentSubject(s.Department)
	who.service = s.ID
	who.settings = s
	return who
}

func (d Day) unitSubject(id UnitID) subject {
	u, _ := d.plan.Unit(id)
	givesWeek := func(e dayEntry) bool {
		return e.What == OtherHours && e.Week != calendar.Week{} && slices.Contains(e.Who.Units, id)
	}

	who := subject{site: u.Site, unit: id, hasOwnWeek: u.HasHours()}
	if !who.hasOwnWeek && u.Site == "" { // a unit in none of the buildings may get its week from an entry
		who.hasOwnWeek = slices.ContainsFunc(d.entries, givesWeek)
	}
	return who
}

// depthOf returns the narrowest depth at which s names a subject, or unnamed if it does not.
func (s *Subjects) depthOf(who *subject) depth {
	switch {
	case slices.Contains(s.Desks, who.desk):
		return asDesk
	case slices.Contains(s.Services, who.service):
		return asService
	case slices.Contains(s.Departments, who.department):
		return asDepartment
	case slices.Contains(s.Units, who.unit):
		return asUnit
	case who.hasOwnWeek:
		return unnamed
	case slices.Contains(s.Sites, who.site):
		return asSite
	case s.Office:
		return asOffice
	}
	return unnamed
}

// appliesTo reports whether an entry applies to a subject: e.Who names it more narrowly than
// e.Except does.
func (e *CalendarEntry) appliesTo(who *subject) bool {
	return e.Who.depthOf(who) > e.Except.depthOf(who)
}

// ServicesOf returns the services to which an entry applies, in the plan's order. A desk in the
// entry stands for the services that it serves.
func (p *Plan) ServicesOf(e CalendarEntry) (list []ServiceID) {
	var ofDesks []ServiceID
	for i := range p.Desks {
		if desk := &p.Desks[i]; slices.Contains(e.Who.Desks, desk.ID) {
			ofDesks = append(ofDesks, desk.Services...)
		}
	}

	// Most entries are absences, for which no service's department need be looked up.
	e.Who.Desks = nil
	namesMore := !e.Who.IsZero()
	for i := range p.Services {
		s := &p.Services[i]
		if slices.Contains(ofDesks, s.ID) || (namesMore && e.appliesTo(new(p.serviceSubject(s)))) {
			list = append(list, s.ID)
		}
	}
	return list
}

// dayEntry is an entry on one of its dates.
type dayEntry struct {
	*CalendarEntry
	days   calendar.Range // the entry's range that includes the date
	length int            // of that range, in days; the shorter entry is the stronger
	order  int            // its index in Plan.Calendar; the higher is the newer

	// These say what the entry means for one subject. entriesFor sets them.
	depth  depth
	effect Effect // the entry's What, but OtherHours for a subject that a closure excepts
	beyond bool   // the entry's Beyond, but true for a subject that stays open in a closed building
}

// exceptsSubject reports whether the entry is a closure during which the subject stays open.
func (e *dayEntry) exceptsSubject() bool { return e.effect != e.What }

// Some entries are ranked by a fixed length, since their days cannot simply be counted.
const (
	monthlyLength = 14                // a monthly day outweighs a summer's hours, and yields to a week's
	noEndLength   = math.MaxInt32 - 1 // an entry without a last day yields to any that has one
	lastingLength = math.MaxInt32     // a change of the usual week for good is the weakest of all
)

// lengthOf returns the length by which one range of an entry is ranked; see byStrength.
func lengthOf(e *CalendarEntry, days calendar.Range) int {
	length := noEndLength
	switch {
	case !days.To.IsZero():
		length = days.From.DaysUntil(days.To) + 1
	case e.IsLasting():
		return lastingLength
	}

	if len(e.When.Nth) > 0 {
		return min(length, monthlyLength)
	}
	return length
}

// pickEntries fills d.entries with the entries that include d.Date, and d.seasons with the seasons
// of all dates.
func (d *Day) pickEntries() {
	for i := range d.plan.Calendar {
		e := &d.plan.Calendar[i]
		if e.What == OfferedOnly {
			d.seasons = append(d.seasons, e)
		}
		if days, has := e.When.RangeOf(d.Date); has {
			d.entries = append(d.entries, dayEntry{CalendarEntry: e, days: days, length: lengthOf(e, days), order: i})
		}
	}
}

// byStrength sorts the weaker entry first (rule 2 of docs/reference/calendar.md). The shorter entry wins, and then the one
// for the narrower subject, the one that begins later, the one with fewer weekdays, and the newer.
func byStrength(a, b dayEntry) int {
	weekdays := func(e dayEntry) int { return cmp.Or(len(e.When.Weekdays), 7) }
	return cmp.Or(
		b.length-a.length,
		int(a.depth-b.depth),
		a.days.From.Compare(b.days.From),
		weekdays(b)-weekdays(a),
		a.order-b.order,
	)
}

// entriesFor returns the date's entries that apply to a subject, the weakest first. It sets their
// depth, effect and beyond for that subject.
func (d Day) entriesFor(who subject) (list []dayEntry) {
	for i := range d.entries {
		if who.desk == "" && d.entries[i].What == Away { // most entries are absences, which name only desks
			continue
		}
		named := d.entries[i].Who.depthOf(&who)
		if named == unnamed {
			continue
		}

		e := d.entries[i]
		e.depth = named
		e.effect = e.What
		e.beyond = e.Beyond

		if excepted := e.Except.depthOf(&who); excepted >= named {
			if e.What != Closed {
				continue
			}

			// "The office is closed, except the registry, 9:00-12:00" means other hours for the
			// registry. They apply although its building is closed.
			e.depth = excepted
			e.effect = OtherHours
			e.beyond = named <= asSite
		}
		list = append(list, e)
	}

	slices.SortFunc(list, byStrength)
	return list
}

func (d Day) hasBuildingEntry() bool {
	return slices.ContainsFunc(d.entries, func(e dayEntry) bool { return e.Who.Office || len(e.Who.Sites) > 0 })
}

// isSeasonal reports whether a subject is offered only on the days of some entries; see
// [OfferedOnly].
func (d Day) isSeasonal(who subject) bool {
	return slices.ContainsFunc(d.seasons, func(e *CalendarEntry) bool { return e.appliesTo(&who) })
}

// without returns the day without the entries and seasons for which drop returns true. The result
// has its own entries slice, which the caller may modify.
func (d Day) without(drop func(*CalendarEntry) bool) Day {
	all := d.entries
	d.entries = nil
	d.seasons = without(d.seasons, drop)
	for _, e := range all {
		if !drop(e.CalendarEntry) {
			d.entries = append(d.entries, e)
		}
	}
	return d
}

// Without returns the day as it would be without an entry. Comparing the two days shows what the
// entry changes.
func (d Day) Without(id EntryID) Day {
	return d.without(func(e *CalendarEntry) bool { return e.ID == id })
}

// Usual returns the day that people are used to. Only the weeks and the lasting entries count (see
// [CalendarEntry.IsLasting]), and not holidays, temporary entries or today's changes.
func (d Day) Usual() Day { return d.UsualWith("") }

// UsualWith returns the usual day with one more entry applied. It shows what that entry does by
// itself.
func (d Day) UsualWith(id EntryID) Day {
	d = Day{
		Date:          d.Date,
		plan:          d.plan,
		index:         d.index,
		entries:       d.entries,
		seasons:       d.seasons,
		openInAbsence: d.openInAbsence,
		isUsual:       true,
	}
	return d.without(func(e *CalendarEntry) bool { return !e.IsLasting() && (id == "" || e.ID != id) })
}

// Certain returns the day without the closures and absences that may be over by its date. For example, a clerk is ill until
// further notice, and her appointments are withdrawn only until Friday. Next Monday's certain day has her at her desk.
func (d Day) Certain() Day {
	return d.without(func(e *CalendarEntry) bool { return !e.WithdrawUntil.IsZero() && e.WithdrawUntil.Before(d.Date) })
}

// Entries returns the entries that include this date, even if others overrule them. Callers must
// not modify them.
func (d Day) Entries() (list []*CalendarEntry) {
	for _, e := range d.entries {
		list = append(list, e.CalendarEntry)
	}
	return list
}
