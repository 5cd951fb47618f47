package guidance

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/stats"
	"okienko/test/kit/suite"
)

// The kinds of failure on a quiet day.
const (
	atFreeDesk    = "unnoticed at a free desk"
	atClosedDesk  = "unnoticed at a closed desk"
	behindVisit   = "unnoticed behind a finished visit"
	wrongMeanTime = "the mean visit is wrong"
	sentInVain    = "sent to a front office that cannot say why"
	clerkNotAsked = "sent away before the clerk was asked"
	discouraged   = "the kiosk discourages a ticket that would ring"
	nagged        = "too many signals"
)

// maxUnnoticed is the most minutes for which a resident may wait unnoticed. Minutes in which an
// open visit may well be a real one do not count.
const maxUnnoticed = 15

// maxSignals is the most signals that a clerk should hear in a day of six hours.
const maxSignals = 18

// habits describes how clerks and residents behave on quiet days.
type habits struct {
	forgetful        bool // clerks forget things and go to lunch, and on Thursday one falls ill
	arrivalPercent   int  // the chance that a resident arrives in a given minute
	longVisitPercent int  // the chance that a visit takes three times the usual length
}

// quietDay simulates one day in an office whose clerks have other work. It checks that nobody waits
// unnoticed for long: either a clerk is alerted, or the resident is sent to a front office that
// knows of the problem.
type quietDay struct {
	*week
	habits
	staff []*quietClerk // in the order of the plan's desks, so the front office is last
	stats *quietStats

	// These count the minutes in which a ticket waits and no clerk of its service is serving.
	unnoticed  map[queue.TicketID]int // in a row, without advice that the front office can explain
	unreported map[queue.TicketID]int // without a notice at the front office
	advised    map[queue.TicketID]int // with advice on the phone and in the hall
}

// withFrontOffice opens the office at 9:00, and adds a front office in room 1.
func withFrontOffice(p *plan.Plan) {
	for day := time.Monday; day <= time.Friday; day++ {
		p.Hours.Week[day] = calendar.Span{From: 9 * 60, To: closes}
	}

	desk := p.Desks[0]
	desk.ID = "d4"
	desk.Number = 4
	desk.Department = "front"
	desk.Room = "1"
	desk.Services = []plan.ServiceID{"letters"}
	p.Desks = append(p.Desks, desk)

	name := plan.Names{PL: "Front office", EN: "Front office"}
	p.FrontOffice = "front"
	p.Departments = append(p.Departments, plan.Department{ID: "front", Site: "main", Name: name})
	p.Series = append(p.Series, plan.Series{Letters: "C", First: 1, Last: 999})
	p.Services = append(p.Services, plan.Service{ID: "letters", Department: "front", Name: name, Series: "C", Minutes: 5})
}

// playQuietDays plays days from Monday on, and compares the mean visit in the office's report with
// the true mean.
func playQuietDays(seed uint64, level, days int, h habits) (*week, quietStats) {
	w := newWeek(seed, level)
	w.replan(withFrontOffice)

	var totals quietStats
	report := stats.NewFold(stats.Query{From: monday.String(), To: monday.AddDays(days).String()})
	for day := range days {
		w.beginDay(day)
		q := &quietDay{
			week:       w,
			habits:     h,
			stats:      &totals,
			unnoticed:  map[queue.TicketID]int{},
			unreported: map[queue.TicketID]int{},
			advised:    map[queue.TicketID]int{},
		}
		q.play()
		report.Add(new(stats.Summarize(history.Of(w.Queue.Today()), zone, w.now)))
	}

	all := report.Report().All
	w.events[notTimed] = all.Flagged
	totals.reportedMean = all.Serving.Mean

	// A visit that was left open for under three times its usual length looks real, and raises the
	// reported mean.
	trueMean := totals.visitSeconds.mean()
	if totals.reportedMean < trueMean*3/4 || totals.reportedMean > trueMean*3/2 {
		w.failf(wrongMeanTime, "the report says %d seconds, and it was %d", totals.reportedMean, trueMean)
	}
	return w, totals
}

// play plays the day until 40 minutes after closing time, or until the last visit ends.
func (q *quietDay) play() {
	day, _ := queue.PlannedDay(&q.Queue.Plan, q.today, zone)
	q.now = day.Opens
	q.mustDo(day)
	for _, desk := range q.Queue.Plan.Desks {
		if !q.Queue.Plan.Absent(desk.ID, q.today) {
			q.switchOn(desk)
		}
	}

	end := day.Closes.Add(40 * time.Minute)
	for q.now < end || slices.ContainsFunc(q.staff, (*quietClerk).isServing) {
		q.playMinute()
		q.now = q.now.Add(time.Minute)
	}

	q.countDay()
	q.mustDo(queue.CloseDay{})
}

func (q *quietDay) playMinute() {
	if q.forgetful && q.today.Weekday() == time.Thursday {
		q.fallIll(q.staff[2]) // the only clerk for maps
	}
	if q.percent(q.arrivalPercent) {
		q.takeTicket(q.random.IntN(2))
	}
	for _, c := range q.staff {
		q.playClerk(c)
	}

	q.checkAdvice()
	q.checkKiosk()

	if slices.ContainsFunc(q.residents, q.isListening) {
		q.refreshHall()
	}
	refresh := sync.OnceFunc(q.refresh) // it is costly, and in most minutes nobody reads
	for _, r := range q.residents {
		ticket, _ := q.Queue.Ticket(r.id)
		servesQueue := func(c *quietClerk) bool { return c.isServing() && c.Offers(ticket.Service) }
		if ticket.Phase != queue.Waiting || slices.ContainsFunc(q.staff, servesQueue) {
			delete(q.unnoticed, ticket.ID)
			continue
		}
		refresh()
		q.playUnattended(r, ticket)
	}
}

// fallIll sends a clerk home at 11:00. The manager enters the absence two hours later.
func (q *quietDay) fallIll(c *quietClerk) {
	c.leavesAt = moment(q.today, 11*60)
	if q.now == moment(q.today, 13*60) {
		q.replan(func(p *plan.Plan) { p.Absences = []plan.Absence{{Desk: c.ID, From: q.today, To: q.today.AddDays(1)}} })
	}
}

// takeTicket lets a resident ask for a ticket, and checks that none is given for an absent clerk.
func (q *quietDay) takeTicket(tile int) {
	isAbsent := tile == mapsTile && q.Queue.Plan.Absent(mapsDesk, q.today) && q.now < q.Queue.Day.Closes
	r := q.walkIn(tile)
	if r != nil && isAbsent {
		q.failf(closedDoor, "the kiosk gives %s for a clerk who is ill", r.paper.Number)
	}
}

// isListening reports whether a resident cannot see and is waiting in the hall.
func (q *quietDay) isListening(r *resident) bool {
	ticket, _ := q.Queue.Ticket(r.id)
	return r.channel == byEar && ticket.Phase == queue.Waiting
}

// playUnattended plays one minute of a waiting resident while no clerk of their service is serving.
func (q *quietDay) playUnattended(r *resident, ticket queue.Ticket) {
	_, phone := q.phonePage(ticket.ID)
	hall := fmt.Sprint(q.boardText(ticket.Number()), q.queueLine(ticket.Number()))
	if r.channel == byEar {
		announced := q.listen(r)
		if givesAdvice(announced) {
			q.events[advisedByEar]++
		}
		r.heard += announced
		hall = r.heard
	}

	isAdvised := givesAdvice(phone) && givesAdvice(hall)
	isReported := q.frontOfficeKnows(ticket.Service)
	if isAdvised {
		q.advised[ticket.ID]++
	}
	if !isReported {
		q.unreported[ticket.ID]++
	}
	q.unnoticed[ticket.ID]++
	if q.seemsBusy(ticket.Service) || isAdvised && isReported {
		q.unnoticed[ticket.ID] = 0
	}

	// Asking at the front office takes five minutes. After 50 minutes, anybody knocks at the door.
	if q.advised[ticket.ID] >= 5 || q.now.Since(ticket.Issued) >= 50*time.Minute {
		for _, c := range q.staff {
			if c.Offers(ticket.Service) {
				c.isAlerted = true
			}
		}
	}

	if q.unnoticed[ticket.ID] == maxUnnoticed+1 {
		q.failf(q.unnoticedKind(ticket.Service), "%s reads %q on the phone and %q in the hall", ticket.Number(), phone, hall)
	}
}

// unnoticedKind returns the kind of failure for an unnoticed wait, from the state of the
// service's desks.
func (q *quietDay) unnoticedKind(service plan.ServiceID) string {
	kind := atClosedDesk
	for _, c := range q.staff {
		if !c.Offers(service) {
			continue
		}
		switch desk, _ := q.Queue.Desk(c.ID); {
		case desk.Ticket != "":
			kind = behindVisit
		case desk.Taken():
			kind = atFreeDesk
		}
	}
	return kind
}

// givesAdvice reports whether a text sends its reader to the front office, or home.
func givesAdvice(text string) bool {
	return containsAny(strings.ToLower(text), "ask at room 1", "will not call", "no more calls", "ask at room one", "call nobody else")
}

var ordinaryClerks = habits{forgetful: true, arrivalPercent: 4}

func TestNobodyWaitsUnnoticedForOrdinaryClerks(t *testing.T) {
	t.Parallel()
	suite.EachSeed(t, suite.Count(1, 4), func(seed uint64) {
		w, totals := playQuietDays(seed, office.Level, 5, ordinaryClerks)
		t.Log(w.events, totals)
		if len(w.failures) > 0 {
			t.Errorf("seed %d:\n%s", seed, strings.Join(w.failures, "\n"))
		}

		for _, want := range []event{forgotToOpen, forgotToLook, forgotToFinish, deskAway, frontOfficeTold, notTimed, advisedByEar, sentAway, invited} {
			if w.events[want] == 0 {
				t.Errorf("the week of seed %d had no event %q, so it was not tried", seed, want)
			}
		}
	})
}

func TestOrdinaryClerksFindTheFaultsOfTheOlderRules(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	w, _ := playQuietDays(1, feature.AwayDesks-1, 5, ordinaryClerks)
	failures := strings.Join(w.failures, "\n")
	for _, kind := range []string{atFreeDesk, wrongMeanTime, closedDoor, discouraged} {
		if !strings.Contains(failures, kind) {
			t.Errorf("the fault %q was not found among:\n%s", kind, failures)
		}
	}
}

func TestAttentiveClerksAreNeverTakenForAbsent(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		habits
		needs event
	}{
		"a quiet day": {habits{arrivalPercent: 4}, signalled},
		"long visits": {habits{arrivalPercent: 10, longVisitPercent: 30}, visitConfirmed},
		"a crowd":     {habits{arrivalPercent: 35, longVisitPercent: 5}, served},
	} {
		w, totals := playQuietDays(1, office.Level, suite.Count(1, 2), c.habits)
		t.Log(name, w.events, totals)

		alarms := w.events[deskAway] + w.events[frontOfficeTold] + w.events[sentAway] + w.events[notTimed]
		if w.events[c.needs] == 0 || len(w.failures) > 0 || alarms > 0 {
			t.Errorf("%s: got %v and the faults %q; want %q, and no alarm", name, w.events, w.failures, c.needs)
		}
	}
}
