package overview

import (
	"cmp"
	"time"

	"okienko/apps/admin/flow/displaced"
	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/forecastcache"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Config is the initial configuration of the pages.
type Config struct {
	Zone         *time.Location     // of the office; nil is UTC
	Self         string             // the machine that this window runs on
	ReadForecast forecastcache.Read // nil: forecast.ReadWaits
}

// Intent is a side effect that Update or a Request method asks for: feed.Send, [Count],
// [SimulateAdvice], [Signal], section.Open or section.OpenCalendarEntry.
type Intent = any

// pageID identifies a page.
type pageID string

// The pages.
const (
	atOverview   pageID = "everywhere"
	atDepartment pageID = "within"
	atTicket     pageID = "ticket"
	atService    pageID = "service"
	atDesk       pageID = "desk"
	atAction     pageID = "deciding" // the form of an action
	atAdvice     pageID = "why"      // the reasons for the advice
)

// Model is the state of the pages. It is a value type: Update returns a new one.
//
// The pages form a stack in nav. The overview leads to a department, and a department to one of its
// tickets, services or desks. Each of these pages can open the form of an action. Confirming the
// form sends a [job]. When the job succeeds, the form closes and the job becomes last, which Undo
// reverses.
type Model struct {
	cfg      Config
	nav      nav.State[pageID, job]
	client   string // this window's name in the log
	user     plan.PersonID
	lang     string
	now      queue.Moment
	isHidden bool // another section or the sign-in page is shown

	// These fields are derived from the office's state.
	office    *office.State // an excerpt; nil until a state is received
	waits     expectedWaits
	recent    recentActivity
	paused    []plan.ServiceID // see servicesWithPausedHelp
	planned   plannedDay
	calendar  displaced.Calendar
	forecasts forecastcache.Cache
	ranking   ranking
	figures   dayFigures
	advisor   advisorState
	signalled map[plan.DepartmentID]bool // see signalUnnoticed; never modified in place

	// These fields say what the user has selected and typed. Each page reads the ones that it
	// needs.
	department    plan.DepartmentID
	service       plan.ServiceID
	ticket        queue.TicketID
	desk          plan.DeskID
	explainedMove forecast.Move // the move that the advice page explains
	action        actionKind
	form          form
	formCount     int // how many forms have been opened
	last          lastAction
}

// New returns the initial model.
func New(cfg Config) Model {
	cfg.Zone = cmp.Or(cfg.Zone, time.UTC)
	if cfg.ReadForecast == nil {
		cfg.ReadForecast = forecast.ReadWaits
	}
	return Model{cfg: cfg, nav: nav.New[pageID, job]("now", atOverview), forecasts: forecastcache.New(cfg.ReadForecast)}
}

// Update applies a message, and returns the new model and the side effects that it requests.
func Update(m Model, msg any, env section.Env) (Model, []Intent) {
	m.lang = env.Lang
	m.client = env.Client
	if env.User != "" && env.User != m.user { // another person begins at the overview, with nothing to undo
		m.user = env.User
		m.last = lastAction{}
		m.nav.GoHome()
	}

	outcome, next := m.nav.Update(msg)
	if outcome != nil {
		return m.onOutcome(*outcome), nil
	}

	switch msg := msg.(type) {
	case feed.Update:
		m = m.onUpdate(msg)
	case feed.Tick:
		m.now = feed.SteadyTime(m.now, msg.Now)
		var signal []Intent
		m, signal = m.withPlannedDay().refreshForecast().rankIfDue().signalUnnoticed(env.IsConnected)
		next = append(next, signal...)
	case Counted:
		m.figures = m.figures.withReports(msg)
	case AdviceSimulated:
		m.advisor = m.advisor.withSimulation(msg)
	case section.Open:
		if m.office != nil {
			return m.open(msg.Item)
		}
	case page.Typed, page.Chose, page.Picked, page.Opened, page.Pressed:
		if m.office != nil {
			return m.onInput(msg)
		}
	}
	return m, next
}

// onUpdate copies the state that the pages need.
func (m Model) onUpdate(update feed.Update) Model {
	m.now = feed.SteadyTime(m.now, update.Now)
	m.cfg.Zone = update.In(m.cfg.Zone)
	if update.State == nil {
		return m
	}

	q := &update.State.Queue
	m.office = excerpt(update.State)
	m.calendar = m.calendar.WithState(update.State, m.now)
	m.recent = newRecentActivity(q, m.now)
	m.paused = servicesWithPausedHelp(q)
	m.forecasts = m.forecasts.Update(q, m.now, !m.isHidden)
	m.waits = newExpectedWaits(q, m.forecasts.Forecast())
	m.figures = m.figures.withUpdate(update)
	m.advisor = m.advisor.withState(q)
	return m.withPlannedDay().dropStaleUndo().leaveStalePage().rankIfDue()
}

// leaveStalePage leaves a page whose department, service or desk no longer exists, or whose ticket
// no longer waits. It stays while a job is being sent, since that job may be the cause.
func (m Model) leaveStalePage() Model {
	s := &m.office.Queue
	_, hasDepartment := s.Plan.Department(m.department)
	_, hasService := s.Plan.Service(m.service)
	_, hasDesk := s.Plan.Desk(m.desk)
	t, _ := s.Ticket(m.ticket)

	in := m.nav.Contains
	switch {
	case m.nav.Busy():
		return m
	case in(atDepartment) && !hasDepartment:
		m.nav.GoHome()
	case in(atTicket) && t.Phase != queue.Waiting, in(atService) && !hasService, in(atDesk) && !hasDesk:
		m.nav.Open(atDepartment)
	default:
		return m
	}
	m.nav.Warn(phrase.T("now.line_gone"))
	return m
}

// Calendar returns the appointments in the last state received.
func (m Model) Calendar() displaced.Calendar { return m.calendar }

// AtHome reports whether the overview is shown.
func (m Model) AtHome() bool { return m.nav.AtHome() }

// IsIdle reports whether the overview is shown, and no forecast, notice or undo is about to change it.
func (m Model) IsIdle() bool {
	line := m.nav.StatusLine()
	isNoticeExpiring := !line.Text.Empty() && line.Severity == page.Info
	hasRecentJob := m.nav.Busy() || m.canUndo() || isNoticeExpiring
	return m.AtHome() && !m.forecasts.IsDue() && !hasRecentJob
}

// Page returns the page that is shown now.
func (m Model) Page(env section.Env) page.Page {
	m.lang = env.Lang
	m.client = env.Client
	return m.buildPage().Page
}

func (m Model) title(of pageID) phrase.Text {
	switch of {
	case atDepartment:
		d, _ := m.office.Queue.Plan.Department(m.department)
		return m.shortText(d)
	case atTicket:
		return phrase.T("now.queue")
	case atService:
		return phrase.T("frame.services")
	case atDesk:
		return phrase.T("now.head.desks")
	case atAdvice:
		return phrase.T("advice.title")
	case atAction:
		return phrase.T("now.title."+string(m.action), m.titleArgs()...)
	}
	return phrase.T("frame.now")
}
