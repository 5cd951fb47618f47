package plan

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"okienko/office/calendar"
)

// absenceFilter finds the parts of absences that residents notice. An absence is a calendar entry
// that says that nobody is at a desk, and it may name stand-ins: desks that serve in its place.
// [Days.Public] may publish only the noticed parts, since the rest is the staff's own business. For
// each date the filter takes away one absence after the other, as long as residents would find the
// same hours and places.
//
// For example, desks 1 and 2 serve passports in one room. Desk 1 is on leave from Monday to Friday,
// and desk 2 is away on Wednesday. Passports close only on Wednesday, so the result has both desks
// away on that day, and nothing of the rest.
type absenceFilter struct {
	days         Days                  // the plan with only room changes and absences in its calendar, each absence for one desk
	fullyStaffed Plan                  // the plan with everything but absences
	services     map[DeskID][]*Service // for each desk with an absence, the services that it can affect
	public       []CalendarEntry       // the absences without an end that findWithoutEnd has chosen to publish
}

// noticedAbsences returns the parts of the absences that close, shorten or move a service in the
// count days that begin with first. Each result is for one desk, and has no ID.
func (all Days) noticedAbsences(first calendar.Date, count int) []CalendarEntry {
	f := newAbsenceFilter(all, first)
	if len(f.services) == 0 {
		return nil
	}

	f.findWithoutEnd(first, count)
	return slices.Concat(f.public, f.datedAbsences(first, count, all.Today.Date))
}

// newAbsenceFilter returns a filter for the absences that have not ended before first.
func newAbsenceFilter(all Days, first calendar.Date) *absenceFilter {
	p := *all.Plan
	p.Absences = nil
	p.Calendar = nil
	f := &absenceFilter{
		days:         Days{Plan: &p, OpenInAbsence: all.OpenInAbsence},
		fullyStaffed: p,
		services:     make(map[DeskID][]*Service),
	}

	// add records the absence of one desk. It copies only the fields that residents could notice.
	add := func(id DeskID, e CalendarEntry) {
		if e.When.EndsBefore(first) {
			return
		}
		p.Calendar = append(p.Calendar, CalendarEntry{
			What:     Away,
			Who:      Subjects{Desks: []DeskID{id}},
			When:     e.When,
			During:   e.During,
			StandIns: e.StandIns,
			Sentence: e.Sentence,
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
		f.fullyStaffed.Calendar = append(f.fullyStaffed.Calendar, e)
		if e.What == OtherRoom {
			p.Calendar = append(p.Calendar, e)
		}
	}
	return f
}

// servicesAt returns the services that a desk serves or helps with, also as a stand-in. It includes resting services, since
// they may still have appointments.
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

// findWithoutEnd fills f.public with the absences that residents would still notice once every
// entry with a last day is over. Only these are published as having no end.
//
// For example, desk 1 is away until further notice. If it is a service's only desk, that is
// published. If desk 2 serves it too, residents notice only during desk 2's leave, and
// datedAbsences gives desk 1 just those days.
func (f *absenceFilter) findWithoutEnd(first calendar.Date, count int) {
	seen := make(map[string]bool)
	for n := range count {
		day := f.withPublic(f.days.On(first.AddDays(n)))
		day = day.without(func(e *CalendarEntry) bool { return e.When.HasEnd() })

		// Dates with the same entries and weekday give the same result, so only the first of them is examined.
		key := day.entriesKey() + day.Date.Weekday().String()
		if seen[key] {
			continue
		}
		seen[key] = true

		for _, e := range f.noticedOn(day, Day.lastingStaffingOf) {
			f.public = withWeekday(f.public, e, day.Date)
		}
	}

	// An absence that is noticed on all seven weekdays needs no list of them, unless Nth picks monthly days from that list.
	for i := range f.public {
		if when := &f.public[i].When; len(when.Weekdays) == len(everyWeekday) && when.Nth == nil {
			when.Weekdays = nil
		}
	}
}

// withWeekday records in a list that an absence without an end is noticed on a date's weekday. If the absence is listed
// already, it gains that weekday. Otherwise it is added with that weekday alone.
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

	// If the date lies in the absence's last range, the one without an end, it is published as beginning on that date. A
	// lasting absence, such as free Fridays, keeps its real first day, or it would be announced as new every week.
	if !e.IsLasting() && e.When.Days[len(e.When.Days)-1].Has(date) {
		e.When.Days = []calendar.Range{{From: date}}
	}
	e.When.Weekdays = []time.Weekday{date.Weekday()}
	return append(list, e)
}

// includesDays reports whether part has the same ranges as whole, or lies within the last range of whole.
func includesDays(whole, part calendar.Period) bool {
	return slices.Equal(whole.Days, part.Days) || whole.Days[len(whole.Days)-1].Includes(part.Bounds())
}

// isSameAbsence reports whether two absences of one desk each differ at most in their days.
func isSameAbsence(a, b *CalendarEntry) bool {
	return a.Who.Desks[0] == b.Who.Desks[0] && a.During == b.During && a.Sentence == b.Sentence && slices.Equal(a.StandIns, b.StandIns)
}

// datedAbsences returns the absences that are not in f.public, cut to the days on which residents notice them. A range neither
// begins nor ends on a day that is closed anyway, unless its stand-in covers a public absence. Today always counts as open,
// since staff may open it by hand. Days in a row form one range, since splitting it would give away the date of somebody
// else's absence.
//
// For example, a service's only desk is away from a Saturday until the Sunday 15 days later. The result is one range, from
// the first Monday to the last Friday.
func (f *absenceFilter) datedAbsences(first calendar.Date, count int, today calendar.Date) (list []CalendarEntry) {
	found := make(map[string][]CalendarEntry)    // a cache of noticedOn, by entriesKey
	unbrokenUntil := make(map[int]calendar.Date) // by index in list: the last date reached without a gap, closed days included

	for n := range count {
		day := f.withPublic(f.days.On(first.AddDays(n)))
		key := day.entriesKey()
		if _, known := found[key]; !known {
			found[key] = f.noticedOn(day, Day.staffingOf)
		}

		fullyStaffed := f.fullyStaffed.On(day.Date)
		for _, e := range found[key] {
			i := slices.IndexFunc(list, func(o CalendarEntry) bool { return isSameAbsence(&o, &e) })
			// For an absence that is not listed yet, i is -1 and has no date in the map.
			continues := unbrokenUntil[i] == day.Date.AddDays(-1)
			wouldBeOpen := day.Date == today || f.isOpenDuring(day, fullyStaffed, &e) || day.coversPublicAbsence(&e)
			if !wouldBeOpen && !continues {
				continue
			}

			switch {
			case !wouldBeOpen: // a weekend neither lengthens the range nor breaks it
			case continues: // the absence's last range grows
				ranges := list[i].When.Days
				ranges[len(ranges)-1].To = day.Date
			case i >= 0: // a listed absence is noticed again after a gap
				list[i].When.Days = append(list[i].When.Days, calendar.Range{From: day.Date, To: day.Date})
			default: // the absence is noticed for the first time
				e.When = calendar.Between(day.Date, day.Date)
				i = len(list)
				list = append(list, e)
			}
			unbrokenUntil[i] = day.Date
		}
	}
	return list
}

// withPublic adds the absences of f.public to a day. It gives them a negative order, by which
// isPrivateAbsence recognises them.
func (f *absenceFilter) withPublic(d Day) Day {
	for i := range f.public {
		if e := &f.public[i]; e.When.Has(d.Date) {
			d.entries = append(d.entries, dayEntry{CalendarEntry: e, order: -1 - i})
		}
	}
	return d
}

// coversPublicAbsence reports whether e names a stand-in for a desk whose absence without an end is public. Residents
// notice that even on a closed day, on which they would otherwise read that the service has no day of return.
func (d Day) coversPublicAbsence(e *CalendarEntry) bool {
	isPublicAtDesk := func(other dayEntry) bool { return other.order < 0 && other.Who.Desks[0] == e.Who.Desks[0] }
	return len(e.StandIns) > 0 && slices.ContainsFunc(d.entries, isPublicAtDesk)
}

// isPrivateAbsence reports whether an entry is an absence, and not one that withPublic has added.
func (e *dayEntry) isPrivateAbsence() bool { return e.What == Away && e.order >= 0 }

// entriesKey returns a cache key, which is equal for all dates that have the same entries with the
// same strength.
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

// isOpenDuring reports whether an absence affects a service that would otherwise be open. fullyStaffed is the same day
// without absences.
func (f *absenceFilter) isOpenDuring(day, fullyStaffed Day, e *CalendarEntry) bool {
	return slices.ContainsFunc(f.services[e.Who.Desks[0]], func(s *Service) bool {
		hours := fullyStaffed.planned(s).Planned
		// Even an absence outside the service's hours can show on an open day: through its stand-in, or through its sentence
		// if the service has no desk all day.
		isToldAllDay := e.Sentence.Main() != "" && day.AllAbsent(s.ID)
		showsInOtherHours := hours.Valid() && (len(e.StandIns) > 0 || isToldAllDay)
		return hours.Within(e.during()).Valid() || showsInOtherHours
	})
}

// staffing holds everything about a service's day that absences can change. If two values are
// equal, residents notice no difference. Lists are stored as text, so that == compares them. Only
// lastingStaffingOf sets hasNoEnd and the fields about the usual day.
type staffing struct {
	isClosed, hasNoEnd, isUsuallyClosed bool
	hours, usualHours                   calendar.Span
	place, usualPlace                   Place
	placeChanges                        string // see Day.placeChanges
	sentences                           string
}

func (d Day) staffingOf(s *Service) staffing {
	var sentences string
	for _, e := range d.closingAbsences(s) {
		sentences += fmt.Sprintln(e.During, e.Sentence.PL, e.Sentence.EN, e.Sentence.UK)
	}
	return staffing{
		isClosed:     !d.openInAbsence && d.AllAbsent(s.ID),
		hours:        d.staffedHours(s),
		place:        d.place(s.ID),
		placeChanges: d.placeChanges(s.ID),
		sentences:    sentences,
	}
}

// placeChanges lists the times at which absences of some hours change a service's place, each with
// the new place.
func (d Day) placeChanges(id ServiceID) (list string) {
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

// lastingStaffingOf is like staffingOf, but adds what only absences without an end can change: the
// usual day, and whether the service is closed without a day of return.
func (d Day) lastingStaffingOf(s *Service) staffing {
	all := d.staffingOf(s)
	usual := d.Usual().staffingOf(s)
	all.hasNoEnd = d.isAbsentWithoutEnd(s.ID)
	all.isUsuallyClosed = usual.isClosed
	all.usualHours = usual.hours
	all.usualPlace = usual.place
	return all
}

// noticedOn cuts a day's absences down to what residents notice, and returns what is left. observe
// returns what residents see of a service. The cuts are made in d.entries, which the caller's day
// shares.
//
// It first tries the day without an absence. If residents would notice that, it tries the absence
// without each stand-in, without its sentence, and with fewer hours. For example, of two desks in
// one room, one is away 8:00-12:00 and the other 11:00-14:00. Their service closes only
// 11:00-12:00, so both absences are cut to that hour.
func (f *absenceFilter) noticedOn(d Day, observe func(Day, *Service) staffing) (noticed []CalendarEntry) {
	original := make(map[*Service]staffing) // what residents find before anything is taken away

	// try replaces an absence by a reduced one, and takes that back if residents would notice. It
	// reports whether the replacement stays. e points into d.entries, so writing to it changes what
	// observe(d, s) returns.
	try := func(e *dayEntry, reduced CalendarEntry) bool {
		before := e.CalendarEntry
		services := f.services[e.Who.Desks[0]]
		for _, s := range services {
			if _, known := original[s]; !known {
				original[s] = observe(d, s)
			}
		}

		e.CalendarEntry = &reduced
		if slices.ContainsFunc(services, func(s *Service) bool { return observe(d, s) != original[s] }) {
			e.CalendarEntry = before
		}
		return e.CalendarEntry != before
	}

	for i := range d.entries {
		e := &d.entries[i]
		if !e.isPrivateAbsence() {
			continue
		}
		isDropped := try(e, CalendarEntry{}) // an empty entry has no effect
		if isDropped {
			continue
		}

		for _, id := range e.StandIns {
			if e.When.HasEnd() { // an absence without an end is also published for other days, which may need the stand-in
				reduced := *e.CalendarEntry
				reduced.StandIns = without(reduced.StandIns, func(other DeskID) bool { return other == id })
				try(e, reduced)
			}
		}

		if isAbsenceWithSentence(*e) {
			reduced := *e.CalendarEntry
			reduced.Sentence = Names{}
			try(e, reduced)
		}

		// Last, try to cut the absence to the hours in which one of its services has no desk.
		// original holds the hours in which each service has one.
		reduced := *e.CalendarEntry
		reduced.When.FurtherNotice = e.IsIndefinite() // or, cut to some hours, it would count as part of the usual week
		reduced.During = calendar.Span{}
		for _, s := range f.services[e.Who.Desks[0]] {
			reduced.During = reduced.During.Union(e.during().Outside(original[s].hours))
		}
		before := e.CalendarEntry
		if !reduced.During.Valid() || reduced.During == e.during() {
			continue
		}
		isShortened := try(e, reduced)
		if isShortened && d.Absent(e.Who.Desks[0]) {
			e.CalendarEntry = before // with its other absences the desk is still away all day, so the cut is undone
		}
	}

	// An absence may have mattered only together with one that has been dropped since, so try each again.
	for i := range d.entries {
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
