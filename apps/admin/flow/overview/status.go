package overview

import (
	"cmp"
	"slices"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/queue"
)

// departmentStatus is the current status of a department, which fills its row in the overview and
// the top of its own page. It is computed from the model whenever it is needed.
type departmentStatus struct {
	plan.Department
	services         []plan.ServiceID
	letter           string          // of its first service
	waiting          []*queue.Ticket // longest wait first
	longest          time.Duration
	inTurn           []*queue.Ticket // waiting, without the tickets of interrupted services
	isLate           bool            // a wait exceeds its service's limit
	desks, openDesks int
	isServed         bool         // some desk can call its tickets
	lastWorked       queue.Moment // idleness counts from here: the last ticket, the opening or a break's end
	isUnnoticed      bool         // somebody has waited too long for a desk that nobody attends
	isAbsent         bool         // absences close all its services
	isQueueClosed    bool         // no waiting ticket may be called, as the calendar closes its service; true if none waits
	hasClerkOnBreak  bool
	isOffered        bool          // some service issues tickets
	hasForecast      bool          // wait is known
	wait             queue.Range   // the expected wait of the slowest service
	medianWait       time.Duration // the highest median wait among its services
	stoppedServices  int
	issuance         issuance        // how many services the kiosk refuses, and why
	state            departmentState // summarizes the other fields; see stateAt
	breakEnds        queue.Moment    // when the first service ends the midday break that it is in
}

// departmentState says what keeps a department from working as usual. Its value is the last part of
// a catalogue key.
type departmentState string

const (
	working     departmentState = ""
	closed      departmentState = "closed"     // the day is closed, or no service issues tickets
	absent      departmentState = "absent"     // absences close its services
	nobodyCalls departmentState = "nobody"     // people wait, and are not being called
	noTickets   departmentState = "no_tickets" // the queue is too long for new tickets today
	onBreak     departmentState = "break"      // nobody serves, and a clerk is on a break
	middayBreak departmentState = "midday"     // a planned break in its hours
	unstaffed   departmentState = "empty"      // nobody serves
)

// statuses returns the status of every department, in plan order.
func (m Model) statuses() []departmentStatus {
	s := &m.office.Queue
	callers := s.Callers(m.now)
	waiting := m.waitingByDepartment()
	unnoticed := m.unnoticed()

	all := make([]departmentStatus, len(s.Plan.Departments))
	for i, d := range s.Plan.Departments {
		all[i] = m.newStatus(d, callers, waiting[d.ID], unnoticed[d.ID])
	}
	return all
}

// waitingByDepartment returns each department's waiting tickets, in order of issue.
func (m Model) waitingByDepartment() map[plan.DepartmentID][]*queue.Ticket {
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

// statusOf computes the status of a department.
func (m Model) statusOf(d plan.Department) departmentStatus {
	return m.newStatus(d, m.office.Queue.Callers(m.now), m.waitingByDepartment()[d.ID], m.unnoticed()[d.ID])
}

// newStatus computes the status of a department from values that [Model.statuses] computes once for
// all of them. It sorts waiting in place.
func (m Model) newStatus(d plan.Department, callers queue.Callers, waiting []*queue.Ticket, isUnnoticed bool) departmentStatus {
	s := &m.office.Queue
	status := departmentStatus{Department: d, waiting: waiting}
	for i := range s.Plan.Services {
		if service := &s.Plan.Services[i]; service.Department == d.ID {
			m.addService(&status, service)
		}
	}

	for _, t := range waiting {
		status.longest = max(status.longest, m.now.Since(t.Reference)) // a ticket's wait counts from Reference
		status.isLate = status.isLate || s.WaitsTooLong(*t, m.now)
	}
	slices.SortStableFunc(status.waiting, func(a, b *queue.Ticket) int { return cmp.Compare(a.Reference, b.Reference) })
	status.inTurn = slices.DeleteFunc(slices.Clone(waiting), func(t *queue.Ticket) bool { return s.IsInterrupted(t.Service) })

	for i := range s.Plan.Desks {
		if config := &s.Plan.Desks[i]; config.Department == d.ID {
			desk, _ := s.Desk(config.ID)
			status.desks++
			if desk.Open() {
				status.openDesks++
			}
			status.hasClerkOnBreak = status.hasClerkOnBreak || desk.OnBreak()
			status.lastWorked = max(status.lastWorked, m.recent.lastWorked[config.ID])
		}
	}
	status.lastWorked = max(status.lastWorked, s.Day.Opens)

	status.isServed = status.openDesks > 0 || slices.ContainsFunc(status.services, callers.Serve) // another department may help
	status.isAbsent = m.closedByAbsence(status.services...)
	mayBeCalled := func(t *queue.Ticket) bool { return !m.isClosedNow(t.Service) || t.IgnoresClosure() }
	status.isQueueClosed = !slices.ContainsFunc(waiting, mayBeCalled)
	status.isUnnoticed = isUnnoticed && !status.isQueueClosed
	status.state = status.stateAt(m.now, &s.Day)
	return status
}

// expectedWait returns the wait for a resident who comes for a service of the department now. It is empty while
// nobody calls, when any forecast would mislead.
func (m Model) expectedWait(status departmentStatus, id plan.ServiceID) phrase.Text {
	if !m.waits.hasForecast(id) || !status.isServed || status.state == nobodyCalls {
		return phrase.Text{}
	}
	wait := m.waits.offers[id].Wait
	return phrase.BriefWait(wait.From, wait.To)
}

// addService merges a service's status and expected wait into its department's.
func (m Model) addService(status *departmentStatus, service *plan.Service) {
	status.services = append(status.services, service.ID)
	status.letter = cmp.Or(status.letter, service.Series)
	status.lastWorked = max(status.lastWorked, m.recent.lastServed[service.ID])
	if _, stopped := m.office.Queue.Stopped(service.ID, m.now); stopped {
		status.stoppedServices++
	}

	// lastWorked may lie in the future. Moving it to the end of a planned break that has begun
	// keeps the department from counting as idle until idleAfter has passed since that end.
	for _, b := range m.office.Queue.Day.BreaksOf(service.ID) {
		if b.From <= m.now {
			status.lastWorked = max(status.lastWorked, b.To)
		}
		if b.Has(m.now) && (status.breakEnds == 0 || b.To < status.breakEnds) {
			status.breakEnds = b.To
		}
	}

	// Nobody is idle either while tickets are issued before the opening.
	if early := m.office.Queue.Day.Of(service.ID).BeforeOpening(); !early.IsZero() && early.From <= m.now {
		status.lastWorked = max(status.lastWorked, early.To)
	}

	// The rest considers fewer services at each step: those in use, then those that issue tickets,
	// then those with a forecast.
	if m.planned.Rests(service.ID) {
		return
	}
	status.issuance.add(m.waits.offers[service.ID])
	if !m.waits.isOffered(service.ID) {
		return
	}
	status.isOffered = true
	status.medianWait = max(status.medianWait, m.waits.medians[service.ID])
	if !m.waits.hasForecast(service.ID) {
		return
	}

	// The slowest service stands for the department, since a range such as "5–110 minutes" would be
	// useless. Comparing the sums compares the middles of the ranges.
	if wait := m.waits.offers[service.ID].Wait; wait.From+wait.To >= status.wait.From+status.wait.To {
		status.hasForecast = true
		status.wait = wait
	}
}

const (
	slowAfter = 15 * time.Minute // a longer wait is emphasized
	longAfter = 30 * time.Minute // a longer wait is shown as bad
	idleAfter = 10 * time.Minute // a department that leaves somebody waiting and handles no ticket for this long is not calling
)

// stateAt returns the most pressing reason why the department does not work as usual.
func (status *departmentStatus) stateAt(now queue.Moment, day *queue.Day) departmentState {
	isDayOpen := day.Open

	// Residents who have come before their appointment or before the opening expect no call yet.
	isAwaited := slices.ContainsFunc(status.inTurn, func(t *queue.Ticket) bool {
		return !t.IsEarly(now) && !day.Of(t.Service).BeforeOpening().Has(now)
	})
	shouldCall := isDayOpen && isAwaited && !status.isQueueClosed
	hasLongWait := len(status.inTurn) > 0 && now.Since(status.inTurn[0].Reference) >= idleAfter
	isIdle := hasLongWait && status.lastWorked <= now.Add(-idleAfter)

	switch {
	case status.isUnnoticed:
		return nobodyCalls
	case status.isAbsent && !isAwaited:
		return absent
	case isDayOpen && status.breakEnds != 0 && !status.isOffered:
		return middayBreak
	case shouldCall && (!status.isServed || isIdle):
		return nobodyCalls
	case !isDayOpen || !status.isOffered:
		return closed
	case status.issuance.isCutOff():
		return noTickets
	case !status.isServed && status.hasClerkOnBreak:
		return onBreak
	case !status.isServed:
		return unstaffed
	}
	return working
}

// toneOf returns the highlighting of a wait that has really occurred, as opposed to a forecast.
func toneOf(wait time.Duration, isLate bool) page.Tone {
	switch {
	case isLate || wait > longAfter:
		return page.Bad
	case wait > slowAfter:
		return page.Strong
	}
	return page.Plain
}

// longestTone returns the highlighting of the longest wait. There is none during the midday break,
// of which the waiting residents were informed.
func (status *departmentStatus) longestTone() page.Tone {
	if status.state == middayBreak {
		return page.Plain
	}
	return toneOf(status.longest, status.isLate)
}

// outlookTone returns the highlighting of [Model.outlookText]. A forecast alone is never an alarm.
func (status *departmentStatus) outlookTone() page.Tone {
	switch {
	// Tickets usually run out shortly before closing, so that is an alarm only with a long wait.
	case status.state == nobodyCalls, status.state == noTickets && status.medianWait > time.Hour:
		return page.Bad
	case !status.issuance.notice().Empty(), status.isWhollyStopped(), status.state == working && status.medianWait > longAfter:
		return page.Strong
	case status.state != working:
		return page.Dim
	}
	return page.Plain
}

// urgency ranks a department: the higher it is, the sooner a manager should look. It relies on the
// order of the tones, in which Bad is above Strong. A department without such highlighting gets 0,
// or -1 if it is not working today or is closed with nobody waiting.
func (status *departmentStatus) urgency() int {
	tone := max(status.longestTone(), status.outlookTone())
	switch {
	case tone >= page.Strong:
		return int(tone)
	case status.state == absent, status.state == closed && len(status.waiting) == 0:
		return -1
	}
	return 0
}

// outlookText says what a resident who comes now can expect: a wait, or why there are no tickets.
func (m Model) outlookText(status departmentStatus) phrase.Text {
	text := status.issuance.notice()
	switch {
	case status.state == absent:
		text = m.reopeningText(status.services...)
	case status.state == closed && !m.plannedText(status.services...).Empty():
		text = m.plannedText(status.services...)
	case status.isWhollyStopped(): // The count of stopped services below says it, and the desks may still serve.
	case status.state == middayBreak:
		text = phrase.T("now.state.midday", "Time", m.clock(status.breakEnds))
	case status.state == nobodyCalls, text.Empty() && status.state != working:
		text = phrase.T("now.state." + string(status.state))
	case text.Empty() && status.hasForecast:
		text = phrase.BriefWait(status.wait.From, status.wait.To)
	}

	if m.isOnDuty(status.services) {
		text = m.joined(phrase.T("differs.on_duty"), text)
	}
	if status.stoppedServices > 0 {
		return m.joined(text, phrase.T("now.stopped", "Number", itoa(status.stoppedServices)))
	}
	return text
}

// isWhollyStopped reports whether the department gives no tickets only because staff have stopped them all.
func (status *departmentStatus) isWhollyStopped() bool {
	return status.state == closed && status.stoppedServices > 0 && status.stoppedServices == len(status.services)
}

// notes returns a note that says what is wrong in a department, or nil if it works as usual.
func (status *departmentStatus) notes() []page.Block {
	b := page.Block{Kind: page.Note, ID: "state", Text: phrase.T("now.state_says." + string(status.state))}
	switch {
	case status.state == working:
		return nil
	case status.outlookTone() == page.Bad:
		b.Severity = page.Alarm
	case status.state != closed && status.state != absent && status.state != middayBreak:
		b.Severity = page.Warning
	}
	return []page.Block{b}
}
