package site

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"okienko/internal/text/hourstext"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// This file answers the pages' questions about the office's calendar: when a building or service
// next opens, whether it is closed, and where a service is served. A "site" is a building. A
// [public.Advice] tells residents why a service is not served, when it returns and where to ask.
//
// req.days works out the planned hours of any date. req.live.Day is the business day that the
// office has last opened, and may be an earlier date. A span of hours is Valid unless it is empty.

func (req *request) today() calendar.Date { return req.dateOf(req.now()) }

// hasBegun reports whether the office has opened its business day for today. That day may have
// closed since.
func (req *request) hasBegun() bool { return req.live.Day.Date == req.today().String() }

// hasWeek reports whether a building has regular weekly hours. It is false for a building whose
// every day is opened by hand.
func (req *request) hasWeek(site plan.SiteID) bool {
	for i := range 7 {
		if req.days.On(req.today().AddDays(i)).Site(site).Usual.Valid() {
			return true
		}
	}
	return false
}

// opening returns when a building next opens, or false if no opening is found.
func (req *request) opening(site plan.SiteID) (time.Time, bool) {
	audience := hourstext.Audience{Days: req.days, Site: site}
	day := req.live.Day

	// Once today's opening time has passed, this copy of the day is marked closed, which makes
	// NextOpening skip today. If tickets resume today, as after a break, the queues say so
	// themselves.
	if req.hasBegun() && audience.Opening(req.today()).Hours.From <= req.timeOfDay(req.now()) {
		day.Open = false
	}
	// The answer is cached, since under a closure without an end the search goes through two years.
	next := req.cachedForMinute(fmt.Sprint("opening ", site, day.Open), func() time.Time {
		next, _ := audience.NextOpening(day, req.now(), req.zone)
		return next
	})
	return next, !next.IsZero()
}

// hasNoReturn reports whether a building is closed without an end date. It looks at the day that is
// maxDaysOff ahead, which lies beyond any weekend or holiday. Call it only if opening has found
// nothing.
func (req *request) hasNoReturn(site plan.SiteID) bool {
	return req.days.On(req.today().AddDays(maxDaysOff)).Site(site).NoEnd
}

// isClosedForGood reports whether the building's first closure without an end date is permanent.
func (req *request) isClosedForGood(site plan.SiteID) bool {
	for n := range maxDaysOff {
		if day := req.days.On(req.today().AddDays(n + 1)).Site(site); day.NoEnd && !day.Open {
			return day.ForGood
		}
	}
	return false
}

// earlyTickets returns a sentence that says from when kiosks give tickets before a building opens
// at opens, or "" if they do not.
func (req *request) earlyTickets(site plan.SiteID, opens queue.Moment) string {
	day := req.days.On(req.dateOf(opens))
	for _, s := range req.office.Services {
		early := day.Service(s.ID).Early
		if early.Valid() && early.To == req.timeOfDay(opens) && req.siteOf(s.ID) == site {
			return req.t("kiosk.off_stopped", "Time", timeText(early.From)) + "."
		}
	}
	return ""
}

// siteOf returns the building of a service's department.
func (req *request) siteOf(id plan.ServiceID) plan.SiteID {
	service, _ := req.office.Service(id)
	department, _ := req.office.Department(service.Department)
	return department.Site
}

// closureOf returns the advice for a service that is closed on the next day on which people would
// expect it, or the zero advice if it is open then. That day is today while tickets are issued, and
// a later day once today's tickets are over.
func (req *request) closureOf(o public.ServiceOffer) public.Advice {
	today := req.today()
	switch day := req.live.Day; {
	case !day.Open || req.now() >= day.Closes: // the day is over: look from the building's next opening
		if next, opens := req.opening(req.siteOf(o.Service)); opens {
			return req.closureFrom(o.Service, calendar.DateOf(next, req.zone))
		}
	case o.Advice.Cause == public.Absence: // the office already reports the closure
		return o.Advice
	case o.ByAppointment: // it gives no tickets, but is not closed
	// The service gives no more tickets today. If that is no closure of the whole day, look from
	// tomorrow.
	case o.Status == public.Closed, o.Status == public.SoldOut, o.Status == public.TooLate && o.Staffed:
		if advice := req.closureFrom(o.Service, today); advice.Given() {
			return advice
		}
		return req.closureFrom(o.Service, today.AddDays(1))
	}
	return public.Advice{}
}

// maxDaysOff is the longest run of weekends and holidays that a search passes over.
const maxDaysOff = 31

// closureFrom returns the advice for a service that is closed on its first regular day at or after
// date, or else the zero advice. For example, asked for a Saturday, it passes over the weekend and
// gives advice if the only clerk is on leave on Monday.
func (req *request) closureFrom(id plan.ServiceID, date calendar.Date) public.Advice {
	for range maxDaysOff {
		day := req.days.On(date).Service(id)

		// A working day is one on which the service would be open, were its clerks not absent. Why
		// says what has decided the day's hours. If no case applies, it is an ordinary day off,
		// such as a weekend or a holiday, and the search goes on.
		isWorkingDay := day.Planned.Valid() || day.Usual.Within(day.Building).Valid()
		switch {
		case day.Why == plan.OutOfSeason:
			return req.closedAdvice(id, date)
		case day.Hours.Valid(), !day.IsOffered():
			return public.Advice{}
		case day.Why == plan.ByException, day.Why == plan.ByAbsence && isWorkingDay:
			return req.closedAdvice(id, date)
		}
		date = date.AddDays(1)
	}
	return public.Advice{}
}

// closedAdvice returns what residents are told about a service that is closed on date: when it
// returns, and where to ask.
func (req *request) closedAdvice(id plan.ServiceID, date calendar.Date) public.Advice {
	return req.cachedForMinute("closed "+string(id)+" "+date.String(), func() public.Advice { return public.ClosedOn(req.days, id, date) })
}

// venue is where to go for a service on one day.
type venue struct {
	Building public.Site
	Room     string // the room and floor; if no room is known, the department and floor
	Brief    string // the room alone, preceded by the building and its address if those are not the regular ones
	Moved    bool   // the venue is not the regular one
	Address  string // set if a calendar entry gives an address; Building then has no name
}

// where names the building and the room.
func (req *request) where(at venue) string { return commaList(req.name(at.Building.Name), at.Room) }

// whereAlone is like where, but begins with the address to which the service has moved, if it has.
func (req *request) whereAlone(at venue) string { return commaList(at.Address, req.where(at)) }

// withAddress returns a building with its address and map replaced by address, unless that is
// empty.
func withAddress(site public.Site, address string) public.Site {
	if address != "" {
		site.Address, site.Map = address, plan.Site{Address: address}.MapLink()
	}
	return site
}

// venueOn returns the venue of a service on a date.
func (req *request) venueOn(id plan.ServiceID, date calendar.Date) venue {
	return req.venueAt(id, req.days.On(date).Place(id))
}

// venueFor returns the venue of somebody who comes at a moment.
func (req *request) venueFor(id plan.ServiceID, at queue.Moment) venue {
	return req.venueAt(id, req.days.On(req.dateOf(at)).At(req.timeOfDay(at)).Place(id))
}

// venueAt describes the place p of a service, in the request's language.
func (req *request) venueAt(id plan.ServiceID, p plan.Place) venue {
	at := venue{Room: formatRoom(req.lang, req.marker().room(p.Room), req.marker().floor(p.Floor)), Moved: p.Moved}
	at.Building, _ = req.office.Site(p.Site)
	if p.Address != "" {
		at.Building = withAddress(at.Building, p.Address)
		at.Building.Name = plan.Names{}
		at.Address = req.marker().untranslated(p.Address)
		at.Moved = true
	}

	service, _ := req.office.Service(id)
	department, _ := req.office.Department(service.Department)
	at.Brief = formatRoom(req.lang, req.marker().room(p.Room), plan.Names{})
	if p.Room == "" {
		at.Room = commaList(req.name(department.Name), at.Room)
		at.Brief = at.Room
	}
	if p.Site != department.Site || p.Address != "" {
		at.Brief = commaList(req.name(at.Building.Name), req.marker().untranslated(at.Building.Address), at.Brief)
	}
	return at
}

// commaList joins the parts that are not empty with commas.
func commaList(parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), ", ")
}
