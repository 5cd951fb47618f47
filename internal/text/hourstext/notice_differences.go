package hourstext

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// This file compares one resolved day, which has all calendar entries and today's changes by staff
// (ByHand) applied, with the usual day. It returns each difference as a notice for that day alone.
//
// Hours are spans: Within intersects two spans, Outside subtracts one from the other, and a span
// that is not Valid is empty, or closed. The parameter within is the part of the day that is still
// to come. A lasting entry changes every week for good, and so is part of the usual day. A duty is
// a service that is open while its building is closed. A sentence is a text that staff have written
// for an entry. Access is whether residents need a ticket or an appointment.

// audienceDay is one resolved date, limited to an audience's building and services.
type audienceDay struct {
	plan.Day
	audience Audience
	usual    plan.Day // the same date with only the lasting entries
	building plan.Opening
	entries  []*plan.CalendarEntry               // the entries that apply on this date
	resolved map[plan.ServiceID]*plan.ServiceDay // the cache of Service
}

// Service returns a service's day. It caches the result, since notices ask for it many times.
func (d *audienceDay) Service(id plan.ServiceID) plan.ServiceDay {
	if known := d.resolved[id]; known != nil {
		return *known
	}
	if d.resolved == nil {
		d.resolved = make(map[plan.ServiceID]*plan.ServiceDay)
	}
	own := d.Day.Service(id)
	d.resolved[id] = &own
	return own
}

func (a Audience) day(date calendar.Date) *audienceDay {
	day := a.Days.On(date)
	return &audienceDay{
		Day:      day,
		audience: a,
		usual:    day.Usual(),
		building: a.Opening(date),
		entries:  day.Entries(),
	}
}

// differences returns the notices of the building, and then of each service, for some hours of the day.
func (d *audienceDay) differences(within calendar.Span) (all []Notice) {
	if d.building.Hours.Within(within) != d.building.Usual.Within(within) {
		all = append(all, d.buildingNotice(within))
	}
	for _, id := range d.services() {
		all = append(all, d.serviceNotices(id, within)...)
	}
	return append(all, d.entryNotices(within)...)
}

// services returns the audience's services, or nil if none can be open on this day.
func (d *audienceDay) services() (list []plan.ServiceID) {
	if !d.building.Open && len(d.entries) == 0 {
		return nil
	}
	return d.audience.services()
}

func (a Audience) services() (list []plan.ServiceID) {
	for i := range a.Days.Plan.Services {
		if s := &a.Days.Plan.Services[i]; a.hasDepartment(s.Department) {
			list = append(list, s.ID)
		}
	}
	return list
}

func (d *audienceDay) notice(kind Kind, services ...plan.ServiceID) Notice {
	return Notice{Kind: kind, First: d.Date, Last: d.Date, Services: services}
}

// buildingNotice returns the notice of the building's hours. If it is closed, that lists the services which are on duty.
func (d *audienceDay) buildingNotice(within calendar.Span) Notice {
	n := d.notice(OfBuilding)
	n.Hours = d.building.Hours
	if !d.building.ByHand {
		n.Sentence = d.sentenceOf(d.building.Entry)
		n.cause = d.entry(d.building.Entry)
	}
	n.isLonger = n.Hours.Valid() && !d.building.Usual.Outside(n.Hours).Valid()

	// Hours without a sentence of their own borrow the sentence of another entry of the building,
	// if it is still true.
	mayBorrowSentence := len(d.entries) > 0 && (d.building.Open || d.building.ByHand)
	if n.Sentence.Main() == "" && mayBorrowSentence {
		n.Sentence = stillTrue(d.SiteSentences(d.audience.Site), n.Hours, within)
	}
	if d.building.Open {
		return n
	}

	for _, id := range d.services() {
		if own := d.Service(id); own.IsOnDuty() && own.Hours.Within(within).Valid() {
			n.Duties = append(n.Duties, d.hoursNotice(id, own))
		}
	}
	n.Duties = d.audience.joinServices(n.Duties)
	if n.Duties == nil && d.building.Why == calendar.ByHoliday && !d.building.ByHand {
		n.Kind = OfHoliday
	}
	return n
}

func (d *audienceDay) sentenceOf(id plan.EntryID) plan.Names {
	return firstSentence(d.entries, func(e *plan.CalendarEntry) bool { return e.ID == id })
}

func (d *audienceDay) entry(id plan.EntryID) *plan.CalendarEntry {
	if i := slices.IndexFunc(d.entries, func(e *plan.CalendarEntry) bool { return e.ID == id }); i >= 0 && id != "" {
		return d.entries[i]
	}
	return nil
}

func firstSentence(all []*plan.CalendarEntry, match func(*plan.CalendarEntry) bool) plan.Names {
	if i := slices.IndexFunc(all, match); i >= 0 {
		return all[i].Sentence
	}
	return plan.Names{}
}

// serviceNotices returns what a service does not share with its building: another place, other
// hours, or another access. A cash desk that closes early every Friday gets a notice of kind
// OfWeekday. If it does so on one Friday only, the kind is OfService.
func (d *audienceDay) serviceNotices(id plan.ServiceID, within calendar.Span) (all []Notice) {
	service := d.Service(id)
	buildingHours := d.building.Hours.Within(within)
	remaining := service.Hours.Within(buildingHours) // what remains of the service's hours; only a duty goes beyond the building's
	if service.IsOnDuty() {
		remaining = service.Hours.Within(within)
	}

	if remaining.Valid() && d.MayMove(id) { // finding a place is slow
		move := d.placeNotice(id)
		hasPlaceToName := move.Place.Room+move.Place.Address != "" || move.Place.Site != d.audience.Site
		if move.Place.Moved && hasPlaceToName {
			all = append(all, move)
		}
	}

	// A service may usually have hours outside the building's, as a weekly duty has. If those hours
	// are cancelled on an ordinary day, the building's hours do not show it, so the service needs a
	// notice.
	isOrdinary := d.building.Hours == d.building.Usual
	isCalledOff := isOrdinary && service.Usual.Within(within).Outside(service.Hours).Outside(buildingHours).Valid()
	if service.IsOffered() && (remaining != buildingHours || isCalledOff) {
		n := d.hoursNotice(id, service)
		hasOwnWeek := d.building.Usual.Valid() && service.Usual != d.building.Usual
		keepsOwnWeek := hasOwnWeek && remaining == service.Usual.Within(buildingHours)
		isWeeklyDuty := isOrdinary && service.IsOnDuty() && service.Hours == service.Usual
		isWeekly := keepsOwnWeek || isWeeklyDuty
		if !isWeekly || isCalledOff {
			return append(all, n)
		}

		// The service differs from its building as it does every week. The notice then states only
		// the hours, and an unusual access gets a notice of its own below.
		n.Kind = OfWeekday
		n.access = access{}
		n.Sentence = plan.Names{}

		// A closure's sentence is its reason, which is shown every week. The sentence of new hours
		// announces a change, and would become stale.
		if e := d.lastingEntry(id); e != nil && e.What == plan.Closed {
			n.Sentence = e.Sentence
		}
		all = append(all, n)
	}

	if d.accessWithin(id, service, remaining).differs && d.Reception(id).Valid() {
		all = append(all, d.accessNotice(id, service))
	}
	return all
}

// hoursNotice returns the notice of a service's hours, with the sentence of the entry or the absence that explains them.
func (d *audienceDay) hoursNotice(id plan.ServiceID, own plan.ServiceDay) Notice {
	n := d.notice(OfService, id)
	n.Hours = own.Hours
	n.access = d.accessWithin(id, own, own.Hours)

	// The building's entry is explained in the building's notice. The service's own entry explains
	// its hours if they are as planned. If staff or an absence have changed them since, its
	// sentence is kept only while it is still true.
	if own.Entry != d.building.Entry && own.Hours == own.Planned {
		n.Sentence = d.sentenceOf(own.Entry)
		n.cause = d.entry(own.Entry)
	} else if own.Entry != d.building.Entry {
		isOther := func(e *plan.CalendarEntry) bool { return e.ID != own.Entry }
		n.Sentence = stillTrue(slices.DeleteFunc(d.ServiceSentences(id), isOther), own.Hours, wholeDay)
	}

	if closure := d.closureOfDuty(id, own); closure != nil {
		n.Sentence = closure.Sentence
		n.cause = closure
	}
	if absences := d.AbsenceSentences(id); len(absences) > 0 && (!own.Hours.Valid() || n.Sentence.Main() == "") {
		n.Sentence = absences[0].Sentence
	}
	return n
}

// closureOfDuty returns the entry that cancels a service's regular duty on a free day, or nil. The
// resolved day does not name that entry, since it takes nothing from the ordinary hours.
func (d *audienceDay) closureOfDuty(id plan.ServiceID, own plan.ServiceDay) *plan.CalendarEntry {
	isCalledOff := !d.building.Usual.Valid() && own.Usual.Valid() && !own.Planned.Valid()
	if !isCalledOff || own.Entry != "" {
		return nil
	}
	return d.temporaryEntry(func(e *plan.CalendarEntry) bool {
		return e.What == plan.Closed && d.Without(e.ID).Service(id).Planned.Valid()
	})
}

func (d *audienceDay) placeNotice(id plan.ServiceID) Notice {
	n := d.notice(OfService, id)
	n.Place = d.Place(id)
	if n.Place.Moved {
		n.Sentence = firstSentence(d.ServiceSentences(id), func(e *plan.CalendarEntry) bool { return e.What == plan.OtherRoom })
	}
	return n
}

func (d *audienceDay) accessNotice(id plan.ServiceID, own plan.ServiceDay) Notice {
	n := d.notice(OfService, id)
	n.access = d.accessWithin(id, own, own.Hours)
	n.onlyAccess = true
	n.Sentence = firstSentence(d.ServiceSentences(id), func(e *plan.CalendarEntry) bool { return e.What == plan.OtherAccess })
	return n
}

// accessWithin returns a service's access if it is unusual during hours, or else the zero access. A
// duty or an extra day has no usual access, so there any limit on tickets counts as unusual.
func (d *audienceDay) accessWithin(id plan.ServiceID, own plan.ServiceDay, hours calendar.Span) access {
	if len(d.entries) == 0 || !hours.Valid() {
		return access{}
	}

	usual := wholeDay
	if own.Usual.Valid() && !own.IsOnDuty() {
		usual = d.usual.Service(id).TicketLimit
	}
	if hours.Within(own.TicketLimit) == hours.Within(usual) {
		return access{}
	}
	return accessOf(own)
}

// entryNotices returns the notices for entries that change no hours, and so are not found by
// comparing days: a sentence alone, or a season at the usual hours.
func (d *audienceDay) entryNotices(within calendar.Span) (all []Notice) {
	a := d.audience
	for _, e := range d.entries {
		isSeason := e.What == plan.OfferedOnly && !e.HasHours() && !e.IsLasting()
		isSentence := changesNoDay(e) && e.Sentence.Main() != ""
		isOtherKind := !isSentence && !isSeason
		isAtOtherHours := e.During.Valid() && !e.During.Within(within).Valid()
		if isOtherKind || isAtOtherHours {
			continue
		}

		n := d.notice(OfBuilding)

		// An entry that is not about the whole building names its services that this audience can
		// use.
		hasExceptions := len(e.Except.Departments)+len(e.Except.Services) > 0
		if hasExceptions || !slices.Contains(d.SiteSentences(a.Site), e) {
			served := a.services()
			services := slices.DeleteFunc(a.Days.Plan.ServicesOf(*e), func(id plan.ServiceID) bool {
				own := d.Service(id)
				isClosedInSeason := isSeason && !own.Hours.Within(within).Valid()
				return !slices.Contains(served, id) || own.Why >= plan.NotOffered || isClosedInSeason
			})
			n = d.notice(OfService, services...)
		}
		n.Sentence = e.Sentence
		n.entry = e

		switch {
		case isSeason && n.Kind == OfService: // each may have a week of its own
			// n is appended by value, once for each service. The loop ranges over the original
			// list, which the assignment does not change.
			for _, id := range n.Services {
				n.Services = []plan.ServiceID{id}
				all = append(all, n)
			}
		case n.Kind == OfBuilding || len(n.Services) > 0:
			all = append(all, n)
		}
	}
	return all
}
