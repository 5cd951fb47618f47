package site

import (
	"net/http"
	"slices"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/hours"
	"okienko/internal/text/i18n"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/public"
)

// maxOpenDays is a working week.
const maxOpenDays = 5

// serviceFacts is the data of the template "service_facts": what somebody needs who comes without an appointment.
type serviceFacts struct {
	AsOf     string
	Now      queueLine // zero if the queue is not known
	Alert    bool
	NoDesk   bool
	NoReturn bool // it has no day within a year
	Days     []serviceDay
	Closures []string // why Days pass over a usual day

	Where    string // on the first of Days
	Building public.Site
	Bring    []plan.Names
}

type serviceDay struct {
	Date, Hours string
	Where       string // if the days differ in that
}

// servicePage is the data of pages/service.html.
type servicePage struct {
	Service  public.Service
	Rests    bool
	ComeBack string // when booking should work again, while it does not
	Facts    serviceFacts
}

// showService shows the page of a service for which no time can be chosen. The page of times has the same facts.
func (v *visit) showService(s public.Service) {
	data := servicePage{Service: s, Rests: v.days.On(v.today()).Rests(s.ID), Facts: v.serviceFacts(s)}
	status := http.StatusOK
	if s.Bookable {
		status, data.ComeBack = v.bookingOutage()
	}
	v.render(status, "service", page{Title: v.name(s.Name), Back: v.link("book"), Phone: data.Facts.Building.Phone, Data: data})
}

// bookingOutage returns the status and advice of a page that is of use although it cannot book.
func (v *visit) bookingOutage() (status int, advice string) {
	v.w.Header().Set("Retry-After", "10")
	return http.StatusServiceUnavailable, v.comeBackAdvice()
}

func (v *visit) serviceFacts(s public.Service) serviceFacts {
	o, isListed := v.offerOf(s.ID)
	f := serviceFacts{AsOf: v.clock(v.asOf), Bring: s.Bring}
	f.NoDesk = v.days.On(v.today()).Service(s.ID).Why == plan.NoDesk || v.olderMember && !isListed
	switch {
	case v.stale || !isListed:
	case o.Status == public.Alert:
		f.Alert = true
	case o.Status == public.Closed && !(v.live.Day.Open && v.days.On(v.today()).Service(s.ID).Hours.Valid()):
		f.Now = v.closedLine(o)
	default:
		f.Now = v.serviceLine(o)
	}
	if f.Now.Says == "" || !v.closureOf(o).Given() { // or the wait has named the day of return
		f.Closures = v.comingClosures(s)
	}
	first := v.today()
	if dates := v.openDates(s.ID, o.Status); len(dates) > 0 {
		first, f.Days = dates[0], v.serviceDays(s.ID, dates)
	} else {
		f.NoReturn = !v.olderMember && !f.NoDesk && v.hasWeek(v.siteOf(s.ID))
	}
	at := v.venueOn(s.ID, first)
	f.Where, f.Building = v.where(at), at.Building
	return f
}

// closedLine gives the day of return, if the service will miss a usual day.
func (v *visit) closedLine(o public.ServiceOffer) queueLine {
	if o.Advice = v.closureOf(o); o.Advice.Given() {
		return v.serviceLine(o)
	}
	return queueLine{Says: v.t("kiosk.closed")}
}

// openDates returns the next days on which a ticket can be had.
func (v *visit) openDates(id plan.ServiceID, status public.Status) (dates []calendar.Date) {
	if v.olderMember { // it does not tell a service's week
		return nil
	}
	date := v.today()
	isOver := v.hasBegun() && (!v.live.Day.Open || status == public.Closed || status == public.SoldOut)
	if !isOver && v.timeOfDay(v.now()) < v.days.On(date).Service(id).Tickets.To {
		dates = append(dates, date)
	}
	for len(dates) < maxOpenDays {
		if date = v.days.NextOpen(id, date); date.IsZero() {
			break
		}
		dates = append(dates, date)
	}
	return dates
}

func (v *visit) serviceDays(id plan.ServiceID, dates []calendar.Date) (days []serviceDay) {
	first := v.days.On(dates[0]).Place(id)
	moves := slices.ContainsFunc(dates, func(date calendar.Date) bool { return v.days.On(date).Place(id) != first })
	for _, date := range dates {
		day := serviceDay{Date: i18n.ShortDate(v.lang, hours.Noon(date)), Hours: calendartext.Hours(v.days.On(date).Service(id).Tickets)}
		if date == v.today() {
			day.Date = v.t("differs.today")
		}
		if moves && len(v.office.Sites) > 1 {
			day.Where = v.where(v.venueOn(id, date))
		} else if moves {
			day.Where = v.venueOn(id, date).Room
		}
		days = append(days, day)
	}
	return days
}

// Moves reports whether the days name their places themselves.
func (f serviceFacts) Moves() bool { return len(f.Days) > 0 && f.Days[0].Where != "" }
