package site

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// This file builds the first page, "the office now", and its version for embedding in other sites.
// For each building it shows whether it is open, and today's hours. now_services.go lists the
// building's services, each with its wait and a link to its page.
//
// A [public.Queue] belongs to a department. It and each of its services has an offer, which is what
// somebody who came now would find: whether tickets are issued, and the wait. An Advice tells
// residents why a service is not served and where to ask. A duty is a service's hours on a day
// when its building is otherwise closed. req.stale means that the office does not answer, so the
// data is the last that was received.

// nowPage is the data of pages/now.html and pages/embed.html.
type nowPage struct {
	liveLinks
	Buildings []building
	Several   bool   // there is more than one building
	Quiet     string // link to the quiet hours of the next day that has any
	Bookable  bool   // the page offers booking
	ComeBack  string // when booking should work again, while it does not
	Notices   string // link to the notices, if any unit has such a page
	Urgent    []urgentLink
}

// building is the current status of one building.
type building struct {
	Name        string
	Site        public.Site
	Headline    string       // whether it is open now
	Open        bool         // Headline says that it is
	Hours       string       // today's hours, unless they would contradict Headline
	Closed      bool         // nobody who came now would be served today, or before it opens
	Alert       *alertNotice // nil unless an alert has stopped it
	Duty        string       // what is open although it is closed today
	Why         string       // the reason for which it is closed today, unless Differences say that
	EmbeddedWhy string       // the same, for the page that has no Differences
	Opens       string       // when it opens next, if no newcomer gets a turn today
	Tickets     string       // when its last tickets are issued, unless Hours says that
	Services    []departmentLines
	Departments []queueLine
	Differences []string // how the coming days differ from the regular week
	Days        []openingDay
}

// queueLine is what a newcomer is told about a department, or about some of its services.
type queueLine struct {
	Name, Says string // Says is the wait or the status
	Note       string
	Services   []public.Service // the services that share the answer
}

func showNow(req *request) {
	req.sendQueuesPage("now", page{Title: req.t("site.now"), Here: req.link(""), Indexed: true}, "layout", "", "events")
}

// showEmbed serves the only page that other sites may frame. It has no form, so it cannot be used
// for clickjacking.
func showEmbed(req *request) {
	req.w.Header().Set("Content-Security-Policy", contentSecurityPolicy+"*") // the policy ends with "frame-ancestors "
	req.sendQueuesPage("embed", page{Title: req.t("site.queues")}, "embedded", "embed", "embed/events")
}

// sendQueuesPage completes p with the current waits, and sends it with the template name and its
// layout. path and events are the paths of the page and of its stream.
func (req *request) sendQueuesPage(name string, p page, layout, path, events string) {
	req.sendSharedPage(name, name, layout, func() page {
		data := req.nowPage()
		data.liveLinks = req.liveLinks(path, events)
		if days := req.quietPage(func(calendar.Date) bool { return false }).Days; len(days) > 0 {
			data.Quiet = days[0].Link
		}
		p.Data = data
		p.Scripts = []string{"live.js"}
		return p
	})
}

// sendSharedPage sends a page that is the same for everybody. It calls build only if the page is not yet
// cached under key.
func (req *request) sendSharedPage(key, name, layout string, build func() page) {
	c, err := req.cached(key, func() (content, error) {
		body, err := req.execute(name, layout, req.document(build()))
		return newContent(htmlType, body), err
	})
	if err != nil {
		req.renderFailed(name, err)
		return
	}

	req.w.Header().Set("Cache-Control", "no-cache")
	req.w.Header().Set("Vary", "Accept-Language")
	c.send(req.w, req.r, http.StatusOK)
}

// queuesPage is the livePage of the current waits. Its value is the template's name, "now" or
// "embed".
type queuesPage string

func (name queuesPage) serveStream(req *request) { req.stream(name, req.officeQuotas()...) }

func (name queuesPage) state(req *request) (urgent, rest any) {
	u, _ := name.update(req) // an error shows when it is sent
	return u.Parts["urgent"], [4]string{u.Parts["status"], u.Parts["queues"], u.Parts["week"], u.Parts["offer"]}
}

func (name queuesPage) update(req *request) (update, error) {
	return req.cached(string(name)+" update", func() (update, error) {
		ids := []string{"queues"}
		if name == "now" {
			ids = append(ids, "status", "week", "offer", "urgent")
		}
		parts, err := req.parts(string(name), req.nowPage(), ids...)
		return update{Parts: parts}, err
	})
}

func (req *request) nowPage() nowPage {
	p := nowPage{Bookable: req.office.Bookable(), Notices: req.firstNoticesLink(), Urgent: req.urgentLinks()}
	if p.Bookable && req.stale {
		p.Bookable = false
		p.ComeBack = req.comeBackAdvice()
	}
	for _, site := range req.office.Sites {
		if b := req.building(site); len(b.Departments) > 0 {
			p.Buildings = append(p.Buildings, b)
		}
	}
	p.Several = len(p.Buildings) > 1
	return p
}

// building returns the current status of a building.
func (req *request) building(site public.Site) building {
	// It counts as closed until one of its queues shows otherwise.
	b := building{Name: req.name(site.Name), Site: site, Closed: true, Duty: req.duty(site.ID, nil), Days: req.comingDays(site.ID)}
	admits := false // a newcomer may still get a turn today
	var queues []public.Queue
	for _, q := range req.live.Queues {
		if d, _ := req.office.Department(q.Department); d.Site == site.ID {
			queues = append(queues, q)
			answer := public.Answer{Offer: q.Offer, People: q.Ahead}
			b.Departments = append(b.Departments, req.queueLine(req.name(d.Name), answer, req.sharedClosure(q)))

			// From is when tickets begin or resume later today.
			mayGiveTickets := q.Status == public.Open || q.From != 0 || q.IsPausedWithoutEnd()
			if mayGiveTickets || req.servesBooked(q) {
				admits = true
			}
			if q.Status == public.Alert { // an alert stops all of a building's queues
				b.Alert = req.alertNotice(site.ID)
			}
			hasPeopleToCall := q.Waiting != 0 && q.Risk != public.NotToday // NotToday: nobody will call them
			if q.Status != public.Closed || req.servesBooked(q) || hasPeopleToCall {
				b.Closed = false
			}
		}
	}

	b.Differences = req.differences(site.ID)
	// Until the usual closing time, the line about today's closure names the duty. After that the duty needs its own line.
	if b.Duty != "" && req.days.On(req.today()).Site(site.ID).Usual.To <= req.timeOfDay(req.now()) && !req.announcesDuty(site.ID) {
		b.Differences = append([]string{b.Duty}, b.Differences...)
	}

	if req.stale && req.isClosed(site.ID) { // the last that was heard may be from before closing time
		b.Closed = true
		b.Alert = nil
		admits = false
	}

	stillServes := req.servesAfterLastTicket(site.ID, queues)
	if stillServes {
		b.Closed = false
	}
	if !admits && !stillServes {
		b.Opens = req.nextOpening(site.ID)
		// After closing time the desks may still call those who wait, but a newcomer finds it closed.
		b.Closed = b.Closed || req.isClosed(site.ID)
	}

	b.Headline, b.Open = req.headline(b)
	b.Hours = req.hoursToday(b)
	b.Services = req.listServices(b, queues)
	switch {
	case b.Closed, !req.hasBegun(): // the queues may be those of an earlier day
	case admits:
		b.Tickets = req.ticketHours(site.ID, queues)
	default:
		b.Tickets = req.t("site.tickets_over")
	}

	// The reason for a closure is left out if the first line of the differences gives it already.
	firstLine := b.Differences[:min(1, len(b.Differences))]
	b.Why = req.whyClosed(site.ID, firstLine)
	b.EmbeddedWhy = cmp.Or(b.Duty, req.whyClosed(site.ID, nil))
	return b
}

// headline says in a few words whether a building is open now, and reports whether it is.
func (req *request) headline(b building) (text string, isOpen bool) {
	doors := req.days.On(req.today()).Doors(b.Site.ID)
	now := req.timeOfDay(req.now())
	if b.Closed {
		return req.t("kiosk.closed"), false
	}

	// The business day may have begun before the doors open, and it goes on during a break.
	for i, part := range doors.Parts() {
		if now >= part.To {
			continue
		}
		if now >= part.From {
			break
		}
		if i == 0 {
			return req.t("kiosk.opens_today", "Time", timeText(part.From)), false
		}
		reopens, _, _ := part.On(req.today(), req.zone)
		return req.localize(queuetext.BreakUntil(queue.At(reopens), req.zone)), false
	}

	if b.Duty != "" && !req.days.On(req.today()).Site(b.Site.ID).Open {
		return req.t("hall.on_duty"), true
	}
	return req.t("site.open"), true
}

// hoursToday names a building's hours today. It returns "" if there are none, or if the building is
// closed in spite of them, as when staff have ended the day early.
func (req *request) hoursToday(b building) string {
	doors := req.days.On(req.today()).Doors(b.Site.ID)
	now := req.timeOfDay(req.now())
	if !doors.Valid() || b.Closed && doors.Holds(now, now+1) {
		return ""
	}
	return req.t("site.today", "Hours", calendartext.FormatHours(doors))
}

// ticketHours says until when a building's queues give tickets. It returns "" if they give none now,
// or give them without a break until the building closes.
func (req *request) ticketHours(site plan.SiteID, queues []public.Queue) string {
	last := lastTicket(queues)
	midday := sharedBreak(queues)
	lastsUntilClosing := req.timeOfDay(last) == req.days.On(req.today()).Doors(site).To
	if last == 0 || lastsUntilClosing && midday.IsZero() {
		return ""
	}
	return req.ticketsUntil(last, midday)
}

// servesAfterLastTicket reports whether a building is open, and one of its services is between its
// last ticket (see plan.Rules.TicketsEndBefore) and its closing time.
func (req *request) servesAfterLastTicket(site plan.SiteID, queues []public.Queue) bool {
	today := req.days.On(req.today())
	now := req.timeOfDay(req.now())
	isPastLastTicket := func(o public.ServiceOffer) bool {
		day := today.Service(o.Service)
		return day.TicketsEnd != 0 && day.TicketsEnd <= now && now < day.Hours.To
	}

	for _, q := range queues {
		if slices.ContainsFunc(q.Services, isPastLastTicket) {
			return !req.isClosed(site)
		}
	}
	return false
}

// servesBooked reports whether a department that gives no tickets has opened for those with an appointment.
func (req *request) servesBooked(q public.Queue) bool {
	return slices.ContainsFunc(q.Services, func(o public.ServiceOffer) bool { return o.ByAppointment && req.now() >= req.live.Day.Opens })
}

// nextOpening says when a building opens next, or that it is closed without an end. It returns ""
// if neither is known.
func (req *request) nextOpening(site plan.SiteID) string {
	if next, opens := req.opening(site); opens {
		return strings.TrimSpace(req.opensAt(next) + " " + req.earlyTickets(site, queue.At(next)))
	}
	if req.hasNoReturn(site) {
		return req.localize(queuetext.OpenEndedClosure(req.isClosedForGood(site))) + "."
	}
	return ""
}

// opensAt says that the office opens at next: soon, today, tomorrow or on a date.
func (req *request) opensAt(next time.Time) string {
	today := req.today()
	date := calendar.DateOf(next, req.zone)
	at := phrase.Clock(next)
	switch {
	case queue.At(next) <= req.now():
		return req.t("answer.opens_soon")
	case date == today:
		return req.t("kiosk.opens_today", "Time", at)
	case date == today.AddDays(1):
		return req.t("kiosk.opens_tomorrow", "Time", at)
	}
	return req.t("site.opens_on", "Date", i18n.ShortDate(req.lang, next), "Time", at)
}

// sharedClosure returns the closure of a department if all its services have the same one, or else
// the zero advice.
func (req *request) sharedClosure(q public.Queue) (shared public.Advice) {
	for i, o := range q.Services {
		own := req.closureOf(o)
		if i > 0 && own != shared {
			return public.Advice{}
		}
		shared = own
	}
	return shared
}
