package plan

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"okienko/office/calendar"
)

// absenceFilter finds the parts of absences that residents notice. Only those may be published, since the rest is the
// staff's own business. For each date it takes away one absence after the other, as long as residents would find the same.
//
// For example, desks 1 and 2 serve passports in one room. Desk 1 is on leave from Monday to Friday, and desk 2 is away
// on Wednesday. Passports close only on Wednesday, so the result has both desks away on that day, and nothing of the rest.
type absenceFilter struct {
	days     Days                  // its calendar has only rooms and absences, each absence for one desk
	open     Plan                  // the whole plan, without absences
	services map[DeskID][]*Service // on which a desk's absence can bear
	public   []CalendarEntry       // the absences without an end that are noticed by themselves
}

// noticedAbsences returns as much of the absences as closes, shortens or moves a service, within some days from a date
// on. Each is for one desk, and has no id.
func (all Days) noticedAbsences(first calendar.Date, days int) []CalendarEntry {
	f := newAbsenceFilter(all, first)
	if len(f.services) == 0 {
		return nil
	}
	f.findWithoutEnd(first, days)
	return slices.Concat(f.public, f.dated(first, days, all.Today.Date))
}

func newAbsenceFilter(all Days, first calendar.Date) *absenceFilter {
	p := *all.Plan
	p.Absences, p.Calendar = nil, nil
	f := &absenceFilter{days: Days{Plan: &p, OpenInAbsence: all.OpenInAbsence}, open: p, services: make(map[DeskID][]*Service)}
	add := func(id DeskID, e CalendarEntry) {
		if e.When.EndsBefore(first) {
			return
		}
		p.Calendar = append(p.Calendar, CalendarEntry{
			What: Away, Who: Subjects{Desks: []DeskID{id}},
			When: e.When, During: e.During, StandIns: e.StandIns, Sentence: e.Sentence,
		})
		if _, known := f.services[id]; !known {
			f.services[id] = all.Plan.servicesAt(id)
		}
	}
	for _, a := range all.Plan.Absences {
		add(a.Desk, CalendarEntry{When: calendar.Between(a.From, a.To)})
	}
	for _, e := range all.Plan.Calendar {
		if e.What == Away {
			for _, id := range e.Who.Desks {
				add(id, e)
			}
			continue
		}
		f.open.Calendar = append(f.open.Calendar, e)
		if e.What == OtherRoom {
			p.Calendar = append(p.Calendar, e)
		}
	}
	return f
}

// servicesAt returns the services that a desk serves or helps with, also as a stand-in. A resting one may still have
// appointments.
func (p *Plan) servicesAt(id DeskID) (list []*Service) {
	desks := []DeskID{id}
	for i := range p.Calendar {
		if e := &p.Calendar[i]; slices.Contains(e.StandIns, id) {
			desks = append(desks, e.Who.Desks...)
		}
	}
	for i := range p.Services {
		s := &p.Services[i]
		servesOrHelps := func(desk *Desk) bool { return desk.Offers(s.ID) || p.helps(desk, s.Department) }
		if p.anyDesk(desks, servesOrHelps) {
			list = append(list, s)
		}
	}
	return list
}

// findWithoutEnd finds the absences that residents notice even when all that has an end is over. Only these are said to
// have no end.
//
// For example, desk 1 is away until further notice. If it is a service's only desk, that is published. If desk 2 serves
// it too, residents notice only during desk 2's leave, and dated gives desk 1 just those days.
func (f *absenceFilter) findWithoutEnd(first calendar.Date, days int) {
	seen := make(map[string]bool)
	for n := range days {
		day := f.withPublic(f.days.On(first.AddDays(n)))
		day = day.without(func(e *CalendarEntry) bool { return e.When.HasEnd() })
		key := day.entriesKey() + day.Date.Weekday().String()
		if seen[key] {
			continue
		}
		seen[key] = true
		for _, e := range f.noticedOn(day, Day.lastingStaffing) {
			f.public = withWeekday(f.public, e, day.Date)
		}
	}
	for i := range f.public {
		if when := &f.public[i].When; len(when.Weekdays) == len(everyWeekday) && when.Nth == nil {
			when.Weekdays = nil
		}
	}
}

// withWeekday adds an absence without an end to a list, for the weekday of a date on which it is noticed.
func withWeekday(list []CalendarEntry, e CalendarEntry, date calendar.Date) []CalendarEntry {
	e.When.FurtherNotice = e.IsIndefinite()
	for i := range list {
		if !isSameAbsence(&list[i], &e) {
			continue
		}
		listed := &list[i].When
		repeatsAlike := listed.FurtherNotice == e.When.FurtherNotice && slices.Equal(listed.Nth, e.When.Nth)
		if repeatsAlike && includesDays(e.When, *listed) {
			if !slices.Contains(listed.Weekdays, date.Weekday()) {
				listed.Weekdays = append(listed.Weekdays, date.Weekday())
			}
			return list
		}
	}
	// It is said to begin when it is first noticed. Usual hours keep their first day, or they would always seem new.
	if !e.IsLasting() && e.When.Days[len(e.When.Days)-1].Has(date) {
		e.When.Days = []calendar.Range{{From: date}}
	}
	e.When.Weekdays = []time.Weekday{date.Weekday()}
	return append(list, e)
}

func includesDays(whole, part calendar.Period) bool {
	return slices.Equal(whole.Days, part.Days) || whole.Days[len(whole.Days)-1].Includes(part.Bounds())
}

// isSameAbsence reports whether two absences of one desk each differ at most in their days.
func isSameAbsence(a, b *CalendarEntry) bool {
	return a.Who.Desks[0] == b.Who.Desks[0] && a.During == b.During && a.Sentence == b.Sentence && slices.Equal(a.StandIns, b.StandIns)
}

// dated returns the other absences, for the days on which they are noticed. A range neither begins nor ends on a day
// that is closed anyway, except the business day, which staff may open by hand. Days in a row form one range, since a
// division would give away the date of somebody else's absence.
//
// For example, a service's only desk is away from a Saturday until the Sunday 15 days later. The result is one range, from
// the first Monday to the last Friday.
func (f *absenceFilter) dated(first calendar.Date, days int, business calendar.Date) (list []CalendarEntry) {
	found := make(map[string][]CalendarEntry)    // a cache of noticedOn, by entriesKey
	unbrokenUntil := make(map[int]calendar.Date) // by place in the list
	for n := range days {
		day := f.withPublic(f.days.On(first.AddDays(n)))
		key := day.entriesKey()
		if _, known := found[key]; !known {
			found[key] = f.noticedOn(day, Day.staffing)
		}
		open := f.open.On(day.Date)
		for _, e := range found[key] {
			i := slices.IndexFunc(list, func(o CalendarEntry) bool { return isSameAbsence(&o, &e) })
			// For an absence that is not listed yet, i is -1 and has no date in the map.
			continues := unbrokenUntil[i] == day.Date.AddDays(-1)
			wouldBeOpen := day.Date == business || f.isOpenDuring(day, open, &e)
			if !wouldBeOpen && !continues {
				continue
			}
			switch {
			case !wouldBeOpen: // a weekend neither lengthens the range nor breaks it
			case continues:
				ranges := list[i].When.Days
				ranges[len(ranges)-1].To = day.Date
			case i >= 0:
				list[i].When.Days = append(list[i].When.Days, calendar.Range{From: day.Date, To: day.Date})
			default:
				e.When = calendar.Between(day.Date, day.Date)
				i = len(list)
				list = append(list, e)
			}
			unbrokenUntil[i] = day.Date
		}
	}
	return list
}

// withPublic adds the absences that are public already. A negative order marks them for isPrivateAbsence.
func (f *absenceFilter) withPublic(d Day) Day {
	for i := range f.public {
		if e := &f.public[i]; e.When.Has(d.Date) {
			d.entries = append(d.entries, dayEntry{CalendarEntry: e, order: -1 - i})
		}
	}
	return d
}

// isPrivateAbsence reports whether an entry is an absence, and not one that withPublic has added.
func (e *dayEntry) isPrivateAbsence() bool { return e.What == Away && e.order >= 0 }

// entriesKey is the same for all dates that have the same entries, with the same strength.
func (d Day) entriesKey() string {
	var key []byte
	for _, e := range d.entries {
		key = append(strconv.AppendInt(key, int64(e.order), 10), ' ')
		if len(e.When.Days) > 1 { // each range has a strength of its own
			key = append(key, e.days.From.String()...)
		}
	}
	return string(key)
}

// isOpenDuring reports whether an absence bears on a service that would be open. open is the day without absences.
func (f *absenceFilter) isOpenDuring(day, open Day, e *CalendarEntry) bool {
	return slices.ContainsFunc(f.services[e.Who.Desks[0]], func(s *Service) bool {
		hours := open.planned(*s).Planned
		isToldAllDay := e.Sentence.Main() != "" && day.AllAbsent(s.ID)
		showsInOtherHours := hours.Valid() && (len(e.StandIns) > 0 || isToldAllDay)
		return hours.Within(e.during()).Valid() || showsInOtherHours
	})
}

// staffing is all that absences decide of a service's day.
type staffing struct {
	isClosed, hasNoEnd, isUsuallyClosed bool
	hours, usualHours                   calendar.Span
	place, usualPlace                   Place
	moves                               string // see Day.moves
	sentences                           string
}

func (d Day) staffing(s *Service) staffing {
	var sentences string
	for _, e := range d.closingAbsences(s) {
		sentences += fmt.Sprintln(e.During, e.Sentence.PL, e.Sentence.EN, e.Sentence.UK)
	}
	return staffing{
		isClosed:  !d.openInAbsence && d.AllAbsent(s.ID),
		hours:     d.staffedHours(s),
		place:     d.place(s.ID),
		moves:     d.moves(s.ID),
		sentences: sentences,
	}
}

// moves lists the times at which absences of some hours change a service's place, with the places.
func (d Day) moves(id ServiceID) (list string) {
	var edges []calendar.TimeOfDay
	for _, e := range d.entries {
		if e.What == Away && e.During.Valid() {
			for _, part := range e.During.Parts() {
				edges = append(edges, part.From, part.To)
			}
		}
	}
	if edges == nil {
		return ""
	}
	slices.Sort(edges)
	last := d.place(id)
	for _, edge := range slices.Compact(edges) {
		if place := d.At(edge).place(id); place != last {
			list += fmt.Sprintln(edge, place)
			last = place
		}
	}
	return list
}

// lastingStaffing adds what only absences without an end decide.
func (d Day) lastingStaffing(s *Service) staffing {
	all, usual := d.staffing(s), d.Usual().staffing(s)
	all.hasNoEnd = d.isAbsentWithoutEnd(s.ID)
	all.isUsuallyClosed = usual.isClosed
	all.usualHours = usual.hours
	all.usualPlace = usual.place
	return all
}

// noticedOn returns the least of a day's absences that has the same result. It changes the day's list of entries.
//
// It first tries the day without an absence. If residents would notice that, it tries the absence without each stand-in,
// without its sentence, and with fewer hours. For example, of two desks in one room, one is away 8:00-12:00 and the other
// 11:00-14:00. Their service closes only 11:00-12:00, so both absences are cut to that hour.
func (f *absenceFilter) noticedOn(d Day, result func(Day, *Service) staffing) (noticed []CalendarEntry) {
	wanted := make(map[*Service]staffing) // what residents find before anything is taken away
	// try puts less in the place of an absence, unless residents would notice that. It reports whether it did.
	try := func(e *dayEntry, less CalendarEntry) bool {
		before := e.CalendarEntry
		services := f.services[e.Who.Desks[0]]
		for _, s := range services {
			if _, known := wanted[s]; !known {
				wanted[s] = result(d, s)
			}
		}
		e.CalendarEntry = &less
		if slices.ContainsFunc(services, func(s *Service) bool { return result(d, s) != wanted[s] }) {
			e.CalendarEntry = before
		}
		return e.CalendarEntry != before
	}
	for i := range d.entries {
		e := &d.entries[i]
		if !e.isPrivateAbsence() {
			continue
		}
		isDropped := try(e, CalendarEntry{})
		if isDropped {
			continue
		}
		for _, id := range e.StandIns {
			if e.When.HasEnd() { // an absence without an end is also published for other days, which may need the stand-in
				less := *e.CalendarEntry
				less.StandIns = without(less.StandIns, func(other DeskID) bool { return other == id })
				try(e, less)
			}
		}
		if isWordedAbsence(*e) {
			less := *e.CalendarEntry
			less.Sentence = Names{}
			try(e, less)
		}
		// Last, it is cut to the hours in which one of its services has no desk.
		less := *e.CalendarEntry
		less.When.FurtherNotice = e.IsIndefinite() // some hours without an end would count as usual
		less.During = calendar.Span{}
		for _, s := range f.services[e.Who.Desks[0]] {
			less.During = less.During.Union(e.during().Outside(wanted[s].hours))
		}
		before := e.CalendarEntry
		if !less.During.Valid() || less.During == e.during() {
			continue
		}
		isShortened := try(e, less)
		if isShortened && d.Absent(e.Who.Desks[0]) {
			e.CalendarEntry = before // together with another it still fills the day
		}
	}
	for i := range d.entries { // an absence may have mattered only beside one that has gone since
		e := &d.entries[i]
		if !e.isPrivateAbsence() {
			continue
		}
		isDropped := try(e, CalendarEntry{})
		if !isDropped {
			noticed = append(noticed, *e.CalendarEntry)
		}
	}
	return noticed
}
