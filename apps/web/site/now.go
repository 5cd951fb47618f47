package site

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"time"

	"okienko/internal/text/hourstext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// This file builds the first page, "the office now", and its version for embedding in other sites.
// For each building it shows whether it is open and how long the wait for each service is.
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
	Several   bool      // there is more than one building
	Quiet     quietPage // the quiet hours of the next day that has any
	Bookable  bool      // the page offers booking
	ComeBack  string    // when booking should work again, while it does not
	Notices   string    // link to the notices, if any unit has such a page
	Urgent    []urgentLink
}

// building is the current status of one building.
type building struct {
	Name        string
	Closed      bool   // it issues no tickets, and nobody waits
	Alert       bool   // an alert has stopped it
	Duty        string // what is open although it is closed today
	Why         string // the reason for which it is closed today, unless Differences say that
	EmbeddedWhy string // the same, for the page that has no Differences
	Opens       string // when it opens next, if no newcomer gets a turn today
	Until       string // when its last tickets are issued
	Services    []queueLine
	Unattended  string // the services that nobody serves and nobody waits for
	Departments []queueLine
	Differences []string // how the coming days differ from the regular week
	Days        []openingDay
}

// queueLine is the line of a service or a department, with what a newcomer is told about it.
type queueLine struct {
	Name, Says string // Says is the wait or the status
	Note       string
	Services   []public.Service  // those that share the answer
	Department plan.DepartmentID // set if Name is the department's, under which Services are folded
}

func showNow(req *request) {
	req.sendQueuesPage("now", page{Title: req.t("site.now"), Here: req.link(""), Indexed: true}, "layout", "", "events")
}

// showEmbed serves the only page that other sites may frame. It has no form, so it cannot be used
// for clickjacking.
func showEmbed(req *request) {
	req.w.Header().Set("Content-Security-Policy", contentSecurityPolicy+"*") // the policy ends with "frame-ancestors "
	req.sendQueuesPage("embed", page{Title: req.t("site.now")}, "embedded", "embed", "embed/events")
}

// sendQueuesPage completes p with the current waits, and sends it with the template name and its
// layout. path and events are the paths of the page and of its stream.
func (req *request) sendQueuesPage(name string, p page, layout, path, events string) {
	req.sendSharedPage(name, name, layout, func() page {
		data := req.nowPage()
		data.liveLinks = req.liveLinks(path, events)
		data.Quiet = req.quietPage(func(calendar.Date) bool { return true })
		p.Data = data
		p.Scripts = []string{"live.js"}
		return p
	})
}

// sendSharedPage sends a page that is the same for everybody. It calls build only if the page is not yet
// cached under key.
func (req *request) sendSharedPage(key, name, layout string, build func() page) {
	c, err := cached(req, key, func() (content, error) {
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
	return u.Parts["urgent"], [3]string{u.Parts["queues"], u.Parts["week"], u.Parts["offer"]}
}

func (name queuesPage) update(req *request) (update, error) {
	return cached(req, string(name)+" update", func() (update, error) {
		ids := []string{"queues"}
		if name == "now" {
			ids = append(ids, "week", "offer", "urgent")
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
	b := building{Name: req.name(site.Name), Closed: true, Duty: req.duty(site.ID, nil), Days: req.comingDays(site.ID)}
	admits := false // a newcomer may still get a turn today
	var queues []public.Queue
	for _, q := range req.live.Queues {
		if d, _ := req.office.Department(q.Department); d.Site == site.ID {
			queues = append(queues, req.withoutUnexpected(q, b.Duty != ""))
			answer := public.Answer{Offer: q.Offer, People: q.Ahead}
			b.Departments = append(b.Departments, req.queueLine(req.name(d.Name), answer, req.sharedClosure(q)))

			// From is when tickets begin or resume later today.
			mayGiveTickets := q.Status == public.Open || q.From != 0 || q.IsPausedWithoutEnd()
			if mayGiveTickets || req.servesBooked(q) {
				admits = true
			}
			b.Alert = q.Status == public.Alert                             // an alert stops all of a building's queues
			hasPeopleToCall := q.Waiting != 0 && q.Risk != public.NotToday // NotToday: nobody will call them
			if q.Status != public.Closed || req.servesBooked(q) || hasPeopleToCall {
				b.Closed = false
			}
		}
	}

	req.listServices(&b, queues)
	b.Differences = req.differences(site.ID)
	// Until the usual closing time, the line about today's closure names the duty. After that the duty needs its own line.
	if b.Duty != "" && req.days.On(req.today()).Site(site.ID).Usual.To <= req.timeOfDay(req.now()) {
		b.Differences = append([]string{b.Duty}, b.Differences...)
	}

	if req.stale && req.isClosed(site.ID) { // the last that was heard may be from before closing time
		b.Closed = true
		b.Alert = false
		admits = false
	}

	stillServes := req.servesAfterLastTicket(site.ID, queues)
	if stillServes {
		b.Closed = false
	}
	if b.Closed {
		b.Services = req.closedServices(queues)
	}
	if !admits && !stillServes {
		b.Opens = req.nextOpening(site.ID)
	}

	// The reason for a closure is left out if the first line of the differences gives it already.
	firstLine := b.Differences[:min(1, len(b.Differences))]
	b.Why = req.whyClosed(site.ID, firstLine)
	b.EmbeddedWhy = cmp.Or(b.Duty, req.whyClosed(site.ID, nil))
	return b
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

// withoutUnexpected returns q without the closed services that nobody expects today: those out of season
// and, if onlyDuty is set, those that are not part of the duty.
func (req *request) withoutUnexpected(q public.Queue, onlyDuty bool) public.Queue {
	day := req.days.On(req.today())
	q.Services = slices.DeleteFunc(slices.Clone(q.Services), func(o public.ServiceOffer) bool {
		if o.Status != public.Closed || o.Waiting != 0 {
			return false
		}
		own := day.Service(o.Service)
		isOffDuty := onlyDuty && !own.Hours.Valid()
		return own.Why == plan.OutOfSeason || isOffDuty
	})
	return q
}

// listServices adds a line for each service to b, since residents know what they come for and not
// which department deals with it. Services that nobody serves and nobody waits for are only named,
// in b.Unattended.
func (req *request) listServices(b *building, queues []public.Queue) {
	last := lastTicket(queues)
	midday := sharedBreak(queues)
	today := req.days.On(req.today())
	if last != 0 {
		b.Until = req.ticketsUntil(last, midday)
	}

	var unattended []string
	for _, q := range queues {
		var lines []queueLine
		for _, o := range q.Services {
			line := req.serviceLine(o)

			// The first case that applies decides the note: advice on where to ask; that the queue
			// is so long that tickets will end sooner than planned; how to get a turn, if a ticket
			// will not do in all hours; or the service's own hours of tickets, if they differ from
			// the building's.
			switch {
			case o.Advice.Concerns(o.Waiting): // the note of serviceLine stays
			case o.Sooner != 0:
				line.Note = req.t("site.sooner", "Time", req.clock(o.Sooner))
			case o.Status == public.Open && !hourstext.Access(today, o.Service).Empty():
				line.Note = req.localize(hourstext.Access(today, o.Service))
			case o.Status == public.Open && (o.Until != last || o.Midday != midday):
				line.Note = req.ticketsUntil(o.Until, o.Midday)
			}

			// Deserted means that no desk calls or is on a break, no visit is open, and nobody is
			// ahead.
			isDeserted := o.Unattended() && !o.InVisit && o.Ahead == 0
			isInItsHours := o.Status == public.Open || o.Status == public.TooLate
			if isDeserted && isInItsHours && line.Note == "" {
				unattended = append(unattended, line.Name)
			} else {
				lines = withLine(lines, line)
			}
		}

		if b.Duty == "" { // during a duty, a department's name would promise all its services
			lines = req.groupUnderDepartment(q, lines)
		}
		b.Services = append(b.Services, lines...)
	}
	b.Unattended = strings.Join(unattended, betweenNames)
}

// betweenNames separates names on a line, and never begins the next line.
const betweenNames = "\u00a0· "

// withLine adds a service to the lines of its department. Services with the same answer share a line.
func withLine(lines []queueLine, line queueLine) []queueLine {
	i := slices.IndexFunc(lines, func(l queueLine) bool { return l.Says == line.Says && l.Note == line.Note })
	if i < 0 {
		return append(lines, line)
	}
	lines[i].Name += betweenNames + line.Name
	lines[i].Services = append(lines[i].Services, line.Services...)
	return lines
}

// groupUnderDepartment gives the department's name to the line that most of its services share. The
// other lines keep their own names and come first, so that nobody mistakes the department's answer
// for that of their service.
func (req *request) groupUnderDepartment(q public.Queue, lines []queueLine) []queueLine {
	at := -1
	sharers := 1 // a line needs at least two services
	for i, l := range lines {
		if len(l.Services) > sharers {
			at = i
			sharers = len(l.Services)
		}
	}
	if at < 0 {
		return lines
	}

	shared := lines[at]
	shared.Department = q.Department
	shared.Name = req.shortName(q.Department)
	if sharers < len(q.Services) {
		shared.Name = req.t("site.other_services", "Department", shared.Name)
	}
	return append(slices.Delete(lines, at, at+1), shared)
}

// sharedBreak returns the coming midday break if all open services have the same one, or else the
// zero interval.
func sharedBreak(queues []public.Queue) queue.Interval {
	var all []queue.Interval
	for _, q := range queues {
		for _, o := range q.Services {
			if o.Status == public.Open {
				all = append(all, o.Midday)
			}
		}
	}
	if len(slices.Compact(all)) != 1 {
		return queue.Interval{}
	}
	return all[0]
}

// ticketsUntil says until when tickets are issued, and names the midday break if there is one.
func (req *request) ticketsUntil(last queue.Moment, midday queue.Interval) string {
	text := req.t("site.tickets_until", "Time", req.clock(last))
	if midday.IsZero() {
		return text
	}
	return text + ", " + req.t("answer.midday", "Hours", queuetext.Interval(midday, req.zone))
}

// serviceLine returns the line of one service. Its note is the staff's reason, or else advice on
// where to ask.
func (req *request) serviceLine(o public.ServiceOffer) queueLine {
	service, _ := req.office.Service(o.Service)
	line := req.queueLine(req.name(service.Name), public.Answer{Offer: o.Offer, People: o.Ahead}, req.closureOf(o))
	line.Services = []public.Service{service}
	line.Note = req.name(o.Reason)
	if line.Note == "" && o.Advice.Concerns(o.Waiting) {
		line.Note = req.localize(queuetext.WhereToAsk(req.marker().advice(o.Advice), req.lang))
	}
	return line
}

// queueLine formats an answer as a line. absence is the advice about a coming closure, and may be
// zero.
func (req *request) queueLine(name string, a public.Answer, absence public.Advice) queueLine {
	if a.Advice.Cause == public.Absence {
		return queueLine{Name: name, Says: req.localize(queuetext.ReopensOn(a.Advice, req.lang))}
	}
	parts := append([]phrase.Text{queuetext.People(a)}, queuetext.Summary(a, req.zone)...)
	parts = append(parts, queuetext.ReopensOn(absence, req.lang))
	return queueLine{Name: name, Says: req.localize(queuetext.JoinParts(req.lang, parts...))}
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

// closedServices returns, for a closed building, the lines of the services that will still be
// closed when it opens.
func (req *request) closedServices(queues []public.Queue) (lines []queueLine) {
	for _, q := range queues {
		for _, o := range q.Services {
			o.Advice = req.closureOf(o)
			if o.Advice.Given() {
				lines = append(lines, req.serviceLine(o))
			}
		}
	}
	return lines
}
