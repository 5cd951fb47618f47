package now

import (
	"cmp"
	"slices"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/queue"
)

// view is the current status of a department.
type view struct {
	plan.Department
	services    []plan.ServiceID
	letter      string          // of its first service
	waiting     []*queue.Ticket // longest wait first
	longest     time.Duration
	late        bool // a wait exceeds its service's limit
	desks, open int
	served      bool         // some desk can call its tickets
	worked      queue.Moment // when a desk last had a ticket
	resting     bool         // a clerk is on a break
	offered     bool
	foretold    bool // wait is known
	wait        queue.Range
	middle      time.Duration
	stopped     int
	issuance    issuance
	state       state
	back        queue.Moment // when the first service ends the midday break that it is in
}

// state is what keeps a department from working as usual, as the end of a catalogue key.
type state string

const (
	working   state = ""
	closed    state = "closed"
	nobody    state = "nobody" // people wait, and are not being called
	noTickets state = "no_tickets"
	onBreak   state = "break"
	midday    state = "midday"
	unstaffed state = "empty"
)

// views returns the status of every department, in plan order.
func (m Model) views() []view {
	s := &m.office.Queue
	all, callers, waiting := make([]view, len(s.Plan.Departments)), s.Callers(m.now), m.waitingFor()
	for i, d := range s.Plan.Departments {
		all[i] = m.viewWith(d, callers, waiting[d.ID])
	}
	return all
}

// waitingFor returns each department's waiting tickets, in order of issue.
func (m Model) waitingFor() map[plan.DepartmentID][]*queue.Ticket {
	s := &m.office.Queue
	departments := make(map[plan.ServiceID]plan.DepartmentID, len(s.Plan.Services))
	for _, service := range s.Plan.Services {
		departments[service.ID] = service.Department
	}
	waiting := make(map[plan.DepartmentID][]*queue.Ticket)
	for i := range s.Tickets { // the excerpt has only live ones
		if t := &s.Tickets[i]; t.Phase == queue.Waiting {
			d := departments[t.Service]
			waiting[d] = append(waiting[d], t)
		}
	}
	return waiting
}

// viewOf computes the status of a department.
func (m Model) viewOf(d plan.Department) view {
	return m.viewWith(d, m.office.Queue.Callers(m.now), m.waitingFor()[d.ID])
}

func (m Model) viewWith(d plan.Department, callers queue.Callers, waiting []*queue.Ticket) view {
	s, v := &m.office.Queue, view{Department: d, waiting: waiting}
	for i := range s.Plan.Services {
		if service := &s.Plan.Services[i]; service.Department == d.ID {
			m.add(&v, service)
		}
	}
	for _, t := range waiting {
		v.longest, v.late = max(v.longest, m.now.Since(t.Reference)), v.late || s.WaitsTooLong(*t, m.now)
	}
	slices.SortStableFunc(v.waiting, func(a, b *queue.Ticket) int { return cmp.Compare(a.Reference, b.Reference) })
	for i := range s.Plan.Desks {
		if place := &s.Plan.Desks[i]; place.Department == d.ID {
			desk, _ := s.Desk(place.ID)
			if v.desks++; desk.Open() {
				v.open++
			}
			v.resting, v.worked = v.resting || desk.OnBreak(), max(v.worked, m.recent.worked[place.ID])
		}
	}
	v.worked = max(v.worked, s.Day.Opens)
	v.served = v.open > 0 || slices.ContainsFunc(v.services, callers.Serve) // another department may help
	v.state = v.stateAt(m.now, s.Day.Open)
	return v
}

// expected returns the wait for a resident who comes for a service of v now. It is empty while
// nobody calls, when any forecast would mislead.
func (m Model) expected(v view, id plan.ServiceID) phrase.Text {
	if !m.seen.hasForecast(id) || !v.served || v.state == nobody {
		return phrase.Text{}
	}
	wait := m.seen.offers[id].Wait
	return phrase.BriefWait(wait.From, wait.To)
}

// add merges a service's status and expected wait into v.
func (m Model) add(v *view, service *plan.Service) {
	v.services, v.letter = append(v.services, service.ID), cmp.Or(v.letter, service.Series)
	v.worked = max(v.worked, m.recent.served[service.ID])
	if _, stopped := m.office.Queue.Stopped(service.ID, m.now); stopped {
		v.stopped++
	}
	if b := m.office.Queue.BreakOf(service.ID); b.From <= m.now {
		if v.worked = max(v.worked, b.To); b.Has(m.now) { // nobody is idle during a break
			v.back = min(cmp.Or(v.back, b.To), b.To)
		}
	}
	v.issuance.add(m.seen.offers[service.ID])
	if !m.seen.offered(service.ID) {
		return
	}
	v.offered, v.middle = true, max(v.middle, m.seen.middles[service.ID])
	if !m.seen.hasForecast(service.ID) {
		return
	}
	// The slowest service speaks for all: "5–110 minutes" would say nothing.
	if wait := m.seen.offers[service.ID].Wait; wait.From+wait.To >= v.wait.From+v.wait.To {
		v.foretold, v.wait = true, wait
	}
}

const (
	slowAfter = 15 * time.Minute
	longAfter = 30 * time.Minute
	idleAfter = 10 * time.Minute // an open desk that lets somebody wait so long, with no ticket in hand, is not calling
)

func (v *view) stateAt(now queue.Moment, open bool) state {
	switch idle := v.longest >= idleAfter && v.worked <= now.Add(-idleAfter); {
	case open && v.back != 0 && !v.offered:
		return midday
	case open && len(v.waiting) > 0 && (!v.served || idle):
		return nobody
	case !open || !v.offered:
		return closed
	case v.issuance.cutOff():
		return noTickets
	case !v.served && v.resting:
		return onBreak
	case !v.served:
		return unstaffed
	}
	return working
}

// toneOf says how a real wait stands out.
func toneOf(wait time.Duration, late bool) page.Tone {
	switch {
	case late || wait > longAfter:
		return page.Bad
	case wait > slowAfter:
		return page.Strong
	}
	return page.Plain
}

// tone is that of the longest wait. Those who wait through the midday break were told of it.
func (v *view) tone() page.Tone {
	if v.state == midday {
		return page.Plain
	}
	return toneOf(v.longest, v.late)
}

// outlook says how the prospects of a new ticket stand out. A forecast alone is never an alarm.
func (v *view) outlook() page.Tone {
	switch {
	case v.state == nobody, v.state == noTickets && v.middle > time.Hour: // shortly before closing it is usual
		return page.Bad
	case !v.issuance.notice().Empty(), v.state == working && v.middle > longAfter:
		return page.Strong
	case v.state != working:
		return page.Dim
	}
	return page.Plain
}

// urgency is the higher the sooner a manager should look.
func (v *view) urgency() int {
	switch tone := max(v.tone(), v.outlook()); {
	case tone >= page.Strong:
		return int(tone)
	case v.state == closed && len(v.waiting) == 0:
		return -1
	}
	return 0
}

// prospect says what awaits a resident who comes now.
func (m Model) prospect(v view) phrase.Text {
	says := v.issuance.notice()
	switch {
	case v.state == midday:
		says = phrase.T("now.state.midday", "Time", m.clock(v.back))
	case v.state == nobody, says.Empty() && v.state != working:
		says = phrase.T("now.state." + string(v.state))
	case says.Empty() && v.foretold:
		says = phrase.BriefWait(v.wait.From, v.wait.To)
	}
	if v.stopped > 0 {
		return m.joined(says, phrase.T("now.stopped", "Number", itoa(v.stopped)))
	}
	return says
}

// notes says what is wrong in a department, if anything. Forecasts stand only beside their services.
func (v *view) notes() []page.Block {
	b := page.Block{Kind: page.Note, ID: "state", Text: phrase.T("now.state_says." + string(v.state))}
	switch {
	case v.state == working:
		return nil
	case v.outlook() == page.Bad:
		b.Weight = page.Alarm
	case v.state != closed && v.state != midday:
		b.Weight = page.Warning
	}
	return []page.Block{b}
}
