package plan

import (
	"slices"
	"strconv"

	"okienko/office/calendar"
)

// The web program serves the public, so it never gets the office's plan. This file makes the
// reduced copy that it gets instead, from which it resolves days in the same way as the office.

// publicDays is how far ahead absences are public. A day that can be booked may be a year away, and the search for
// a day of return goes a year further.
const publicDays = 2 * searchDays

// Public returns a copy with only what anybody may know, and without Today. From the date first on, the copy resolves like
// the original: to the same hours and sentences of buildings and services, and the same place of each open service. It is
// made field by field, so that a field which is added to the plan is not published by accident.
func (all Days) Public(first calendar.Date) Days {
	p := all.Plan
	rules := Rules{TicketsBefore: p.Rules.TicketsBefore, TicketsEndBefore: p.Rules.TicketsEndBefore}
	shown := &Plan{
		FrontOffice: p.FrontOffice,
		Hours:       calendarFrom(p.Hours, first),
		Rules:       rules,
	}

	shown.Calendar = p.publicEntries(first)
	for _, e := range all.noticedAbsences(first, publicDays) {
		e.Who.Desks = p.publicDesks(e.Who.Desks)
		e.StandIns = p.publicDesks(e.StandIns)
		shown.addAbsence(e)
	}

	for _, o := range p.Appointments {
		shown.Appointments = append(shown.Appointments, Offer{
			Services: o.Services,
			Hours:    o.Hours,
			WhenOpen: o.WhenOpen,
			From:     o.From,
			Before:   OfferTimes{Hours: o.Before.Hours, WhenOpen: o.Before.WhenOpen},
		})
	}
	for _, s := range p.Sites {
		site := Site{ID: s.ID, Name: s.Name, Hours: calendarFrom(s.Hours, first)}
		if s.HasHours() && !site.HasHours() {
			// The building has no week, and its only closures and special days were past ones, which are now dropped. With
			// nothing left it would take the office's week. One closure prevents that, so it stays closed.
			site.Hours.Closures = []calendar.Closure{{Date: first}}
		}
		shown.Sites = append(shown.Sites, site)
	}

	for _, d := range p.Departments {
		department := Department{
			ID:    d.ID,
			Site:  d.Site,
			Name:  d.Name,
			Short: d.Short,
			Floor: d.Floor,
			Room:  d.Room,
			Hours: d.Hours,
		}
		for _, h := range d.Helps {
			department.Helps = append(department.Helps, Help{Department: h.Department})
		}
		shown.Departments = append(shown.Departments, department)
	}

	for _, s := range p.Services {
		hasEnded := func(e Exception) bool { return e.To.Before(first) }
		shown.Services = append(shown.Services, Service{
			ID:            s.ID,
			Department:    s.Department,
			Name:          s.Name,
			Hours:         s.Hours,
			Resting:       s.Resting,
			ByAppointment: s.ByAppointment,
			Exceptions:    slices.DeleteFunc(slices.Clone(s.Exceptions), hasEnded),
		})
	}

	for _, d := range p.Desks {
		shown.Desks = append(shown.Desks, Desk{
			ID:         p.publicDesk(d.ID),
			Number:     d.Number,
			Department: d.Department,
			Room:       d.Room,
			Floor:      d.Floor,
			Services:   d.Services,
		})
	}

	return Days{Plan: shown, OpenInAbsence: all.OpenInAbsence}
}

// PublicToday returns the [Today] that goes with [Days.Public]. Its desks have the same public IDs.
func (all Days) PublicToday() Today {
	p, date := all.Plan, all.Today.Date
	shown := Today{Date: date, ByHand: all.Today.ByHand}
	for _, s := range all.Today.Services {
		service := ServiceToday{
			Service: s.Service,
			Hours:   s.Hours,
			Stop:    s.Stop,
			Reason:  s.Reason,
			Absent:  s.Absent,
		}
		service.Helpers = p.publicDesks(s.Helpers)
		service.Vacant = p.publicDesks(s.Vacant)
		shown.Services = append(shown.Services, service)
	}

	if len(all.Today.Present) == 0 {
		return shown
	}
	// Present would give an absence away, so it lists only the desks whose absence is public.
	noticed := all.noticedAbsences(date, 1)
	for _, id := range all.Today.Present {
		if slices.ContainsFunc(noticed, func(e CalendarEntry) bool { return e.Who.Desks[0] == id }) {
			shown.Present = append(shown.Present, p.publicDesk(id))
		}
	}
	return shown
}

// publicEntries returns the entries that matter from the date first on, except absences and entries
// that are only for units. Their days are not cut, since the length of a range decides which entry
// wins.
func (p *Plan) publicEntries(first calendar.Date) (shown []CalendarEntry) {
	publicIDs := make(map[EntryID]EntryID)
	for i := range p.Calendar {
		e := &p.Calendar[i]
		who := p.publicSubjects(e.Who)
		hasEnded := e.When.EndsBefore(first)
		stillMatters := !hasEnded || e.What == OfferedOnly // a past season still keeps its services closed
		if e.What == Away || who.IsZero() || !stillMatters {
			continue
		}

		publicIDs[e.ID] = publicEntryID(len(shown))
		c := CalendarEntry{
			ID:     publicIDs[e.ID],
			What:   e.What,
			When:   e.When,
			Who:    who,
			Except: p.publicSubjects(e.Except),
		}
		c.When.FurtherNotice = e.AwaitsEnd() // WithdrawUntil can imply this too, and is not published

		if !hasEnded { // a past season needs no details
			c.During = e.During
			c.Hours = e.Hours
			c.Week = e.Week
			c.Opens = e.Opens
			c.Closes = e.Closes
			c.OnlyShorter = e.OnlyShorter
			c.Beyond = e.Beyond
			c.Keeps = e.Keeps
			c.Cancels = e.Cancels
			c.Access = e.Access
			c.TicketHours = e.TicketHours
			c.BookingHours = e.BookingHours
			c.Room = e.Room
			c.Floor = e.Floor
			c.Address = e.Address
			c.Sentence = e.Sentence
		}
		shown = append(shown, c)
	}

	// A closure lists the duties that it keeps or cancels. They get their public ids, and unpublished ones are dropped.
	renamed := func(duties []EntryID) (list []EntryID) {
		for _, id := range duties {
			if publicIDs[id] != "" {
				list = append(list, publicIDs[id])
			}
		}
		return list
	}
	for i := range shown {
		shown[i].Keeps = renamed(shown[i].Keeps)
		shown[i].Cancels = renamed(shown[i].Cancels)
	}
	return shown
}

// publicEntryID names an entry by its index, since the id that its author chose may say something private.
func publicEntryID(index int) EntryID { return EntryID("e" + strconv.Itoa(index+1)) }

// publicSubjects returns s without its units, and with the public IDs of its desks.
func (p *Plan) publicSubjects(s Subjects) Subjects {
	return Subjects{
		Office:      s.Office,
		Sites:       s.Sites,
		Departments: s.Departments,
		Services:    s.Services,
		Desks:       p.publicDesks(s.Desks),
	}
}

// addAbsence adds one desk's absence to a public plan. Plain whole days with an end go into Plan.Absences, which is the
// shorter form. Anything else needs a calendar entry.
func (p *Plan) addAbsence(e CalendarEntry) {
	isSomeWholeDays := e.When.HasEnd() && !e.During.Valid()
	saysMore := len(e.StandIns) > 0 || e.Sentence != (Names{})
	if !isSomeWholeDays || saysMore {
		e.ID = publicEntryID(len(p.Calendar))
		p.Calendar = append(p.Calendar, e)
		return
	}
	for _, days := range e.When.Days {
		p.Absences = append(p.Absences, Absence{e.Who.Desks[0], days.From, days.To})
	}
}

func (p *Plan) publicDesks(ids []DeskID) (list []DeskID) {
	for _, id := range ids {
		list = append(list, p.publicDesk(id))
	}
	return list
}

// publicDesk names a desk by its number, since an office may have named it after its clerk.
func (p *Plan) publicDesk(id DeskID) DeskID {
	desk, _ := p.Desk(id)
	return DeskID(strconv.Itoa(desk.Number))
}

// calendarFrom returns a copy of a calendar without the dates before the first.
func calendarFrom(c calendar.Calendar, first calendar.Date) calendar.Calendar {
	isPast := func(v calendar.Closure) bool { return v.Date.Before(first) }
	coming := without(c.Special, func(v calendar.Special) bool { return v.Date.Before(first) })

	// A range such as summer hours is kept as single special days, which IsInRange recognises by their neighbours. So recent
	// days of a range that still runs are kept, or its last day would be taken for a single date.
	isOver := func(v calendar.Special) bool { return v.Date.Before(first) && !v.IsInRange(coming) }

	return calendar.Calendar{
		Week:     c.Week,
		Closures: slices.DeleteFunc(slices.Clone(c.Closures), isPast),
		Special:  slices.DeleteFunc(slices.Clone(c.Special), isOver),
		Holidays: calendar.HolidayList{Own: c.Holidays.Own, Days: slices.DeleteFunc(slices.Clone(c.Holidays.Days), isPast)},
	}
}

// OnlinePlacesADay returns how many appointments for a service residents can book online through an
// offer, on its longest usual weekday. The offer must have its defaults already; see
// [Offer.Filled].
func (p *Plan) OnlinePlacesADay(o Offer, id ServiceID) (most int) {
	if o.WhenOpen {
		o.Hours = p.UsualWeek(id)
	}
	for _, hours := range o.Hours {
		most = max(most, o.Online*(hours.Minutes()/o.Minutes))
	}
	return most
}
