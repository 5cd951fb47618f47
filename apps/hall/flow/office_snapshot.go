package flow

import (
	"reflect"
	"slices"

	"okienko/internal/brand"
	"okienko/internal/text/hourstext"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// The board is what a hall's display shows of the queue: the calls, and each department's waiting
// people (see [Board]). Whenever the office's state changes, this file copies what the board and the
// loudspeaker need into the [Model], which describes those fields.

// departmentQueue is the queue of one department.
type departmentQueue struct {
	department plan.DepartmentID
	name       plan.Names
	letters    []string     // with which its tickets' numbers begin
	closes     queue.Moment // when it stops issuing today; 0 if it issues none
	waiting    []public.Waiting

	// answer is what residents are told about the queue, such as how many wait and for how long. It
	// is zero on a display above a desk.
	answer public.Answer
}

// readState extracts the board's data from the office's state. The sender owns the state, so slices are
// copied.
//
// The order matters, because the methods called here read fields that were set before them:
//
//   - queuesIn, breaksOf and readDesk need m.audience.Days and m.day.
//   - servicesIn needs m.audience.Departments, which come from m.queues.
//   - liveIn, droppedIn, listenersIn and waitingIn need m.queues.
//   - parkedIn and callAgainIn need m.hall.
func (m Model) readState(whole *office.State) Model {
	s := &whole.Queue
	previousCallNo := m.lastCallNo
	m = m.updateCalls(s) // first, since it compares the state with the old m.hasState and m.day
	if !m.hasState {
		m.news.startedAt = m.now
	}
	m.hasState = true
	m.day = s.Day

	m.officeLang = s.Plan.Lang()
	if !m.langChosen {
		m.config.Lang = m.officeLang
	}
	m.officeName = s.Plan.Name
	m.brand = brand.Of(s.Plan.BrandOf("")) // the colour and crest of the office itself, not of a unit
	hall, _ := s.Plan.Hall(m.config.Hall)
	m.hall = public.HallOf(s, hall)
	m.hallSettings = hall
	m.pronunciations = s.Plan.Pronunciations
	m.message, _ = s.Message(m.config.Hall, m.now)

	// The audience selects what the calendar says to this hall: its building, and the departments of
	// its queues. public.Ask sends no request; it prepares what residents are told about their waits.
	previousAudience := m.audience
	m.audience = hourstext.Audience{Days: s.Days(m.now, m.config.Zone), Site: hall.Site}
	hasNewCall := m.lastCallNo != previousCallNo
	m.forecasts = m.forecasts.Update(s, m.now, !hasNewCall) // a call must not wait for a forecast
	answers := public.Ask(s, m.forecasts.Forecast(), m.now)

	m.queues = m.queuesIn(s, answers)
	for _, q := range m.queues {
		m.audience.Departments = append(m.audience.Departments, q.department)
	}

	// The comparison is quick, since an unchanged plan shares its lists.
	if !reflect.DeepEqual(m.audience, previousAudience) {
		m.notices.minute = 0 // invalidates the cache; see currentNotices
	}

	m.breaks = m.breaksOf(m.audience.Departments...)
	m.firstTicket = public.FirstTicket(&s.Day, m.servicesIn(s))

	m.live = m.liveIn(s, answers) // the unfinished tickets
	m.parked = m.parkedIn(s)      // visits on hold until the resident is back
	m.recent = public.RecentCalls(s, m.now)
	m.callAgain = m.callAgainIn(answers) // not answered, and waiting for another call
	m.services = s.Plan.Services
	m.dropped = m.droppedIn(s)     // left unserved when the day closed
	m.listeners = m.listenersIn(s) // the people to whom the loudspeaker reads news

	switch m.config.Layout {
	case OverDesk:
		m.desk = m.readDesk(s)
	case NextTen:
		m.waiting = m.waitingIn(s, answers)
	}
	return m.readPhone(whole, answers)
}

// queuesIn returns the hall's queues, in plan order. A department has a queue here if one of its
// desks calls into the hall, or a stand-in does: another desk that takes over its work today during
// an absence. Services that residents do not see are skipped; see [queue.State.Listed].
func (m Model) queuesIn(s *queue.State, answers public.Answers) (queues []departmentQueue) {
	day := m.businessDay()
	waiting := public.WaitingIn(s)
	for _, department := range s.Plan.Departments {
		isOwn := func(desk *plan.Desk) bool { return desk.Department == department.ID }
		callsHere := func(desk plan.Desk) bool {
			return desk.CallsInto(m.config.Hall) && (desk.Department == department.ID || day.StandsIn(desk.ID, isOwn).Valid())
		}
		if !slices.ContainsFunc(s.Plan.Desks, callsHere) {
			continue
		}

		q := departmentQueue{department: department.ID, name: department.Brief(), waiting: waiting[department.ID]}
		for _, service := range s.Plan.Services {
			if service.Department == department.ID && s.Listed(service) && !slices.Contains(q.letters, service.Series) {
				q.letters = append(q.letters, service.Series)
			}
		}
		if len(q.letters) == 0 && len(q.waiting) == 0 {
			continue
		}

		q.closes = m.endOfTickets(department.ID)
		if m.config.Layout != OverDesk {
			q.answer = answers.Department(department.ID)
		}
		queues = append(queues, q)
	}
	return queues
}

// queueIndex returns the index in m.queues of a ticket's queue, or -1 if the queue is not in this
// hall.
func (m Model) queueIndex(s *queue.State, t queue.Ticket) int {
	service, _ := s.Plan.Service(t.Service)
	return slices.IndexFunc(m.queues, func(l departmentQueue) bool { return l.department == service.Department })
}
