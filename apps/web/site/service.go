package site

import (
	"fmt"
	"net/http"
	"slices"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/hourstext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/queuetext"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/public"
)

// This file tells a resident when, how and where to come for one service. The same facts appear on
// the service's own page and on its page of free times.
//
// The facts have two sources. req.days gives the planned hours of any date, and the service's offer
// (offerOf) gives the state of its queue now. req.stale means that the office does not answer, so
// the offer may be outdated.

// maxOpenDays is the number of coming days that are listed for a service: a working week.
const maxOpenDays = 5

// serviceFacts is the data of the templates in pages/_service.html: when, how and where to come.
type serviceFacts struct {
	Room  string // on the first of Days; with the building, if there could be a doubt
	Today string // today's hours, or that a newcomer is not served today
	Next  string // the next day with its hours, if a newcomer is not served today

	Hindered bool         // Now says that the service is not served as Today promises, or why it is closed
	AsOf     string       // the time of day of Now
	Now      queueLine    // zero if the queue is not known
	Alert    *alertNotice // nil unless an alert has stopped the queue
	NoDesk   bool         // no desk serves it
	NoTile   bool         // the kiosk does not offer it
	Quota    int          // tickets a day
	NoReturn string       // says that it is not served on any day within a year
	Days     []serviceDay
	Notes    []string // see serviceNotes

	ByAppointment bool // on all of Days

	Where    string // on the first of Days
	Building public.Site
	Bring    []plan.Names
}

// serviceDay is one of the coming days on which a service is served.
type serviceDay struct {
	Date, Hours string
	Access      string // how to get a turn; empty if a ticket will do in all those hours
	Early       string // from when kiosks give tickets, if that is before those hours
	Where       string // set only if the days differ in their location
}

// servicePage is the data of pages/service.html.
type servicePage struct {
	Service  public.Service
	Rests    bool   // the office has suspended the service
	ComeBack string // when booking should work again, while it does not
	Facts    serviceFacts
}

// showService shows the page of a service for which no time can be chosen. The page of times has the same facts.
func (req *request) showService(s public.Service) {
	data := servicePage{Service: s, Rests: req.days.On(req.today()).Rests(s.ID), Facts: req.serviceFacts(s)}
	status := http.StatusOK
	if s.Bookable { // such a service gets this page only while the office does not answer
		status, data.ComeBack = req.bookingOutage()
	}
	req.render(status, "service", page{Title: req.name(s.Name), Back: req.link(""), Phone: data.Facts.Building.Phone, Data: data})
}

// bookingOutage returns the status and advice for a page that is still useful while booking is
// unavailable. It also sets the header Retry-After.
func (req *request) bookingOutage() (status int, advice string) {
	req.w.Header().Set("Retry-After", "10")
	return http.StatusServiceUnavailable, req.comeBackAdvice()
}

func (req *request) serviceFacts(s public.Service) serviceFacts {
	o, isListed := req.offerOf(s.ID)
	f := serviceFacts{
		AsOf:          req.clock(req.asOf),
		Bring:         s.Bring,
		NoTile:        s.NoTile,
		Quota:         s.Quota,
		ByAppointment: req.isByAppointment(s.ID),
	}
	today := req.days.On(req.today()).Service(s.ID)
	f.NoDesk = today.Why == plan.NoDesk

	// f.Now describes the queue at this moment. It stays zero in the first three cases.
	isServedToday := req.hasBegun() && req.live.Day.Open && today.Hours.Valid()
	switch {
	case req.stale || !isListed: // its queue is not known
	case o.Status == public.Closed && today.Why == plan.OutOfSeason: // the notes name its season
	case o.Status == public.Alert:
		f.Alert = req.alertNotice(req.siteOf(s.ID))
	case o.Status == public.Closed && !isServedToday:
		f.Now = req.closedLine(o)
	default:
		f.Now = req.serviceLine(o)
		f.Hindered = o.Status == public.Paused || o.Status == public.TooLate
	}
	f.Hindered = f.Hindered || f.Now.Note != ""

	// The notes name coming closures, unless f.Now already gives the day of return.
	withClosures := f.Now.Says == "" || !req.closureOf(o).Given()
	first := req.today()
	dates := req.openDates(s.ID, o.Offer)
	f.Notes = req.cachedForMinute(fmt.Sprint("notes ", s.ID, dates, withClosures), func() []string {
		return req.serviceNotes(s, dates, withClosures)
	})

	// Without any coming day, say why: the season is over, or the service is closed without an end.
	// The latter cannot be concluded if no desk serves the service, or its building has no weekly hours.
	switch {
	case len(dates) > 0:
		first = dates[0]
		f.Days = req.serviceDays(s.ID, dates)
	case req.days.On(first).Service(s.ID).Seasonal:
		f.NoReturn = req.t("offered.not_now")
	case !f.NoDesk && req.hasWeek(req.siteOf(s.ID)):
		f.NoReturn = req.localize(queuetext.OpenEndedClosure(req.closedAdvice(s.ID, first).ForGood))
	}

	at := req.venueOn(s.ID, first)
	f.Where, f.Building = req.where(at), at.Building
	f.Room = at.Room
	if at.Address != "" || len(req.office.Sites) > 1 {
		f.Room = req.whereAlone(at)
	}

	if len(dates) > 0 && first == req.today() {
		f.Today = commaList(req.t("servicepage.today", "Hours", f.Days[0].Hours), f.Days[0].Access)
		return f
	}
	f.Today = req.whyNotToday(s.ID)
	if len(dates) > 0 {
		f.Next = commaList(req.t("servicepage.next", "Date", f.Days[0].Date, "Hours", f.Days[0].Hours), f.Days[0].Access)
	}
	return f
}

// whyNotToday says why somebody who came now would get no turn today. It returns "" if the
// service has no planned hours to go by.
func (req *request) whyNotToday(id plan.ServiceID) string {
	day := req.days.On(req.today())
	hours := day.Reception(id)
	isDayEnded := req.hasBegun() && !req.live.Day.Open
	switch {
	case day.Service(id).Why == plan.NoDesk, !hours.Valid() && !req.hasWeek(req.siteOf(id)):
		return ""
	case !hours.Valid():
		return req.t("servicepage.closed_today")
	case isDayEnded || hours.To <= req.timeOfDay(req.now()):
		return req.t("servicepage.over_today")
	}
	return req.t("servicepage.tickets_over")
}

// closedLine returns the line of a service that is closed today. It names the day of return if the
// service will miss a regular day.
func (req *request) closedLine(o public.ServiceOffer) queueLine {
	o.Advice = req.closureOf(o)
	if o.Advice.Given() {
		return req.serviceLine(o)
	}
	line := queueLine{Says: req.t("kiosk.closed")}
	if site := req.siteOf(o.Service); req.days.On(req.today()).Site(site).Entry == "" { // an entry's sentence is among the notes
		line.Note = req.whyClosed(site, nil)
	}
	return line
}

// openDates returns the next days on which a service is served. Today counts while somebody can still get a turn.
func (req *request) openDates(id plan.ServiceID, o public.Offer) []calendar.Date {
	dates := req.laterDates(id)
	today := req.days.On(req.today()).Service(id)

	// last is the time of day until which somebody can get a turn: the end of tickets or, for a
	// service by appointment, the end of the hours in which residents can come.
	last := today.Tickets.To
	if o.ByAppointment || today.IsByAppointment() {
		last = req.days.On(req.today()).Reception(id).To
	}

	isClosedToAll := o.Status == public.Closed && !o.ByAppointment
	givesNoTurns := !req.live.Day.Open || isClosedToAll || o.Status == public.SoldOut
	isOver := req.hasBegun() && givesNoTurns
	if !isOver && req.timeOfDay(req.now()) < last {
		dates = append([]calendar.Date{req.today()}, dates...)
	}
	return dates[:min(len(dates), maxOpenDays)]
}

// laterDates returns the next days after today on which a service is served.
func (req *request) laterDates(id plan.ServiceID) []calendar.Date {
	return req.cachedForMinute("dates "+string(id), func() (dates []calendar.Date) {
		date := req.today()
		for len(dates) < maxOpenDays {
			date = req.days.NextOpen(id, date)
			if date.IsZero() {
				break
			}
			dates = append(dates, date)
		}
		return dates
	})
}

// isByAppointment reports whether a service gives tickets neither today nor on its next days.
func (req *request) isByAppointment(id plan.ServiceID) bool {
	hasTickets := func(date calendar.Date) bool { return req.days.On(date).Service(id).Tickets.Valid() }
	dates := req.laterDates(id)
	return len(dates) > 0 && !hasTickets(req.today()) && !slices.ContainsFunc(dates, hasTickets)
}

// serviceDays describes a service's dates, of which there must be at least one. If its location
// varies, each day names its own.
func (req *request) serviceDays(id plan.ServiceID, dates []calendar.Date) (days []serviceDay) {
	first := req.days.On(dates[0]).Place(id)
	moves := slices.ContainsFunc(dates, func(date calendar.Date) bool { return req.days.On(date).Place(id) != first })

	for _, date := range dates {
		day := req.serviceDay(id, req.days.On(date))
		if moves {
			at := req.venueOn(id, date)

			// The room is enough, unless a day has another address or the office has several
			// buildings.
			day.Where = at.Room
			if at.Address != "" || first.Address != "" || len(req.office.Sites) > 1 {
				day.Where = req.whereAlone(at)
			}
			if at.Address == "" && first.Address != "" { // the page's address is not that day's
				day.Where = commaList(day.Where, req.marker().untranslated(at.Building.Address))
			}
		}
		days = append(days, day)
	}
	return days
}

func (req *request) serviceDay(id plan.ServiceID, on plan.Day) serviceDay {
	own := on.Service(id)
	day := serviceDay{
		Date:   i18n.ShortDate(req.lang, hourstext.Noon(on.Date)),
		Hours:  calendartext.FormatHours(own.Tickets),
		Access: req.localize(hourstext.Access(on, id)),
	}
	if on.Date == req.today() {
		day.Date = req.t("differs.today")
	}

	if day.Access == "" && own.TicketsEnd != 0 && own.Tickets.Valid() {
		day.Access = req.t("differs.tickets_until", "Time", timeText(own.Tickets.To))
	}
	if day.Access != "" {
		day.Hours = calendartext.FormatHours(on.Reception(id))
	}
	if own.Early.Valid() {
		day.Early = req.t("kiosk.off_stopped", "Time", timeText(own.Early.From))
	}
	return day
}

// IsWalkIn reports whether a kiosk's ticket will do in all the hours of Days.
func (f serviceFacts) IsWalkIn() bool {
	return !f.NoTile && f.NoReturn == "" && !slices.ContainsFunc(f.Days, func(d serviceDay) bool { return d.Access != "" })
}

// Moves reports whether the location varies between the days, so that each day names its own.
func (f serviceFacts) Moves() bool { return len(f.Days) > 0 && f.Days[0].Where != "" }
