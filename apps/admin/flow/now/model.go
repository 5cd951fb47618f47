package now

import (
	"strconv"
	"time"

	"okienko/apps/admin/flow/displaced"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/destination"
	"okienko/internal/ui/forecastcache"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Config is the initial configuration of the pages.
type Config struct {
	Zone *time.Location     // of the office; nil is UTC
	Self string             // the machine that this window runs on
	Read forecastcache.Read // nil: forecast.Read
}

// Msg is an input to Update: feed.News, feed.Tick, feed.Contact, feed.Answered, or a message of
// package page.
type Msg = any

// Intent is a side effect that Update requests: feed.Send.
type Intent = any

// place identifies a page.
type place string

// The pages.
const (
	everywhere place = "everywhere" // all departments
	within     place = "within"     // one department
	ofTicket   place = "ticket"
	ofService  place = "service"
	ofDesk     place = "desk"
	sending    place = "sending" // choice of a transfer destination
	helpers    place = "helpers" // choice of a helping department
	deciding   place = "deciding"
)

// Model is the state of the pages. It is a value type: Update returns a new one.
type Model struct {
	cfg       Config
	client    string // this window's name in the log
	now       queue.Moment
	lang      string
	office    *office.State // an excerpt; nil until a state is received
	seen      prospects
	calendar  displaced.Calendar
	forecasts forecastcache.Cache
	hidden    bool // another tab or the sign-in page is shown
	current   bool // connected to the office

	at, from   place // from is the page that started the action
	department plan.DepartmentID
	service    plan.ServiceID
	ticket     queue.TicketID
	desk       plan.DeskID
	to         destination.Place // destination of a transfer
	deed       actionKind
	form       form
	turns      int // number of page changes

	line    page.Line
	pending string // tag of the command in flight
	rest    []office.Command
	doing   decision // the decision being carried out
	undoes  bool     // the commands are an undo
	held    bool     // their effect has been seen in the state
	back    decision // the decision that can be undone
	backFor queue.Moment
	seq     int
}

// New returns the initial model.
func New(cfg Config) Model {
	if cfg.Zone == nil {
		cfg.Zone = time.UTC
	}
	return Model{cfg: cfg, at: everywhere, lang: "pl", forecasts: forecastcache.New(cfg.Read)}
}

// Named returns the model with the window's client name in the log.
func (m Model) Named(client string) Model {
	m.client = client
	return m
}

// Update applies a message. lang is the user's language.
func Update(m Model, msg Msg, lang string) (Model, []Intent) {
	m.lang = lang
	switch msg := msg.(type) {
	case feed.News:
		return m.news(msg), nil
	case feed.Tick:
		m.now = feed.SteadyTime(m.now, msg.Now)
		return m.forget().refreshForecast(), nil
	case feed.Contact:
		m.current = msg.Current
	case feed.Answered:
		return m.answered(msg)
	case page.Typed:
		return m.write(msg), nil
	case page.Chose:
		return m.chose(msg), nil
	case page.Picked:
		return m.picked(msg), nil
	case page.Pressed:
		return m.pressed(msg.ID)
	}
	return m, nil
}

// news copies the state that the pages need, and leaves a page whose subject no longer exists.
func (m Model) news(n feed.News) Model {
	m.now, m.cfg.Zone = feed.SteadyTime(m.now, n.Now), n.In(m.cfg.Zone)
	if n.State == nil {
		return m
	}
	m.office, m.calendar = excerpt(n.State), m.calendar.Hear(n.State, m.now)
	m = m.dropStaleUndo()
	m.forecasts = m.forecasts.Update(&n.State.Queue, m.now, !m.hidden)
	m.seen = newProspects(&n.State.Queue, m.forecasts.Forecast())
	if m.pending == "" && !m.subjectExists() {
		to := within
		if _, known := m.office.Queue.Plan.Department(m.department); !known {
			to = everywhere
		}
		m = m.turn(to)
		m.line = page.Line{Weight: page.Warning, Text: phrase.T("now.line_gone")}
	}
	return m
}

// subjectExists reports whether the subject of the current page still exists.
func (m Model) subjectExists() bool {
	s := &m.office.Queue
	_, department := s.Plan.Department(m.department)
	_, service := s.Plan.Service(m.service)
	_, desk := s.Plan.Desk(m.desk)
	t, _ := s.Ticket(m.ticket)
	switch subject := m.subject(); subject {
	case ofTicket:
		return department && t.Phase == queue.Waiting
	case ofService:
		return department && service
	case ofDesk:
		return department && desk
	case within:
		return department
	}
	return true
}

// subject returns the main page of the ticket, service, desk or department that the current page
// concerns.
func (m Model) subject() place {
	at := m.at
	if at == deciding {
		at = m.from
	}
	switch at {
	case sending:
		return ofTicket
	case helpers:
		return within
	}
	return at
}

// turn goes to a page.
func (m Model) turn(to place) Model {
	m.at, m.line = to, page.Line{}
	m.turns++
	return m
}

// Calendar returns the appointments as last heard.
func (m Model) Calendar() displaced.Calendar { return m.calendar }

// Home reports whether the top-level page, which has the window's tabs, is shown.
func (m Model) Home() bool { return m.at == everywhere }

// Resting reports whether the overview is shown, and neither a forecast nor the end of an undo is awaited.
func (m Model) Resting() bool { return m.Home() && !m.forecasts.Due() && len(m.back.back) == 0 }

// Page describes what is shown now.
func (m Model) Page() page.Page {
	p := map[place]func(Model) page.Page{
		everywhere: Model.everywherePage, within: Model.withinPage, ofTicket: Model.ticketPage, ofService: Model.servicePage,
		ofDesk: Model.deskPage, sending: Model.sendingPage, helpers: Model.helpersPage, deciding: Model.decidingPage,
	}[m.at](m)
	p.Name = "now-" + string(m.at) + "-" + strconv.Itoa(m.turns)
	if p.Line.Text.Empty() {
		p.Line = m.line
	}
	return p
}

// The lists and buttons of the pages.
const (
	departmentsID = "departments"
	waitingID     = "waiting"
	desksID       = "desks"
	servicesID    = "services"
	toID          = "to"
	helpersID     = "helpers"

	backID    = "back"
	doID      = "do"
	undoID    = "undo"
	messageID = "message"
	clearID   = "clear"
	hoursID   = "hours"
	dayID     = "day"
	helpID    = "help"
	sendID    = "send"
	frontID   = "front"
	cancelID  = "cancel"
	stopID    = "stop"
	shutID    = "shut"
	leaveID   = "leave"
)

// picked handles a list selection.
func (m Model) picked(p page.Picked) Model {
	if m.pending != "" {
		return m
	}
	switch p.ID {
	case departmentsID:
		m.department = plan.DepartmentID(p.Row)
	case waitingID:
		m.ticket = queue.TicketID(p.Row)
	case servicesID:
		m.service = plan.ServiceID(p.Row)
	case desksID:
		m.desk = plan.DeskID(p.Row)
	case toID:
		return m.aimAt(p.Row)
	case helpersID:
		return m.decideHelp(plan.DepartmentID(p.Row))
	default:
		return m
	}
	return m.turn(pageOf[p.ID])
}

// pageOf maps each list to the page for its items.
var pageOf = map[string]place{departmentsID: within, waitingID: ofTicket, servicesID: ofService, desksID: ofDesk}

// pressed handles a button press.
func (m Model) pressed(id string) (Model, []Intent) {
	if m.pending != "" {
		return m, nil // busy, as the status message says
	}
	if d, is := buttonActions[id]; is && m.at != deciding {
		return m.decide(d.of(m)), nil
	}
	switch id {
	case backID:
		return m.goBack(), nil
	case doID:
		return m.do()
	case undoID:
		return m.undoLast()
	case sendID:
		m.form = form{}
		return m.turn(sending), nil
	case helpID:
		return m.turn(helpers), nil
	case clearID:
		return m.decide(clearing), nil
	}
	return m, nil
}

// goBack returns to the previous page.
func (m Model) goBack() Model {
	switch m.at {
	case deciding:
		return m.turn(m.from)
	case within:
		return m.turn(everywhere)
	case sending:
		return m.turn(ofTicket)
	case everywhere:
		return m
	}
	return m.turn(within)
}

func back() screen.Item {
	return page.Back(backID, phrase.T("admin.do_back"), "arrow-left")
}
