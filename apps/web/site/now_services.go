package site

import (
	"slices"

	"okienko/internal/text/hourstext"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// The first page lists every service, since residents know what they come for and not which
// department deals with it. Each is a link to its own page, which names its room and documents.

// departmentLines lists the services of one department. Services with the same answer share a line.
type departmentLines struct {
	Name  string
	Lines []queueLine
}

// listServices returns the services of a building's queues, without those that are out of season.
func (req *request) listServices(b building, queues []public.Queue) (all []departmentLines) {
	today := req.days.On(req.today())
	last := lastTicket(queues)
	midday := sharedBreak(queues)

	for _, q := range queues {
		var lines []queueLine
		for _, o := range q.Services {
			own := today.Service(o.Service)
			isIdle := o.Status == public.Closed && o.Waiting == 0
			isOffDuty := b.Duty != "" && !own.Hours.Valid()
			switch {
			case isIdle && own.Why == plan.OutOfSeason:
			case b.Closed:
				lines = withLine(lines, req.lineWhileClosed(o, ""))
			case isIdle && isOffDuty:
				lines = withLine(lines, req.lineWhileClosed(o, req.t("kiosk.closed_day")))
			default:
				lines = withLine(lines, req.lineWhileOpen(o, last, midday))
			}
		}
		if len(lines) > 0 {
			all = append(all, departmentLines{req.shortName(q.Department), lines})
		}
	}
	return all
}

// lineWhileClosed returns the line of a service whose building is closed. If the service will still
// be closed when the building opens, the line says when it returns. Otherwise it has the text says.
func (req *request) lineWhileClosed(o public.ServiceOffer, says string) queueLine {
	o.Advice = req.closureOf(o)
	if o.Advice.Given() {
		return req.serviceLine(o)
	}
	service, _ := req.office.Service(o.Service)
	return queueLine{Says: says, Services: []public.Service{service}}
}

// lineWhileOpen returns the line of a service whose building gives tickets until last, and has the
// break midday.
func (req *request) lineWhileOpen(o public.ServiceOffer, last queue.Moment, midday queue.Interval) queueLine {
	line := req.serviceLine(o)
	access := hourstext.Access(req.days.On(req.today()), o.Service)

	// The first case that applies decides the note: advice on where to ask; that the queue is so
	// long that tickets will end sooner than planned; how to get a turn, if a ticket will not do in
	// all hours; or the service's own hours of tickets, if they differ from the building's.
	switch {
	case o.Advice.Concerns(o.Waiting): // the note of serviceLine stays
	case o.Sooner != 0:
		line.Note = req.t("site.sooner", "Time", req.clock(o.Sooner))
	case o.Status == public.Open && !access.Empty():
		line.Note = req.localize(access)
	case o.Status == public.Open && (o.Until != last || o.Midday != midday):
		line.Note = req.ticketsUntil(o.Until, o.Midday)
	}
	return line
}

// withLine adds a service to the lines of its department. A line without an answer stays last, so
// that the answer of the next line is not taken for its own.
func withLine(lines []queueLine, line queueLine) []queueLine {
	i := slices.IndexFunc(lines, func(l queueLine) bool { return l.Says == line.Says && l.Note == line.Note })
	if i >= 0 {
		lines[i].Services = append(lines[i].Services, line.Services...)
		return lines
	}
	if n := len(lines); n > 0 && lines[n-1].Says == "" {
		return slices.Insert(lines, n-1, line)
	}
	return append(lines, line)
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
