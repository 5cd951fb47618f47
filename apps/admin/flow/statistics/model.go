// Package statistics is the section of the manager's window that shows, saves and prints the office's figures.
package statistics

import (
	"time"

	"okienko/apps/admin/flow/saving"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/ui/nav"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/figures"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Model is the state of the section.
type Model struct {
	nav nav.State[string, any] // a job is the intent that waits for its entry in the audit trail
	w   section.Window         // as of the present call

	plan     *plan.Plan
	names    map[string]plan.Names // of departments and services
	firstDay string                // with history; empty if none has

	asked figures.Question
	own   bool        // the user types the dates
	typed page.Fields // those dates
	wrong bool        // and has left them wrong
	topic int

	report figures.Report // on screen; lags behind asked until the reply arrives
	known  bool           // there is a report
	told   queue.Moment   // when it was current
	failed string
	at     queue.Moment // of the last request
	asking bool
	stale  bool // the office has changed since the request
}

// name tags the section's commands and files.
const name = "statistics"

// New returns the section before it has heard of the office.
func New() Model {
	return Model{nav: nav.New[string, any](name, "figures"), plan: &plan.Plan{}, asked: figures.Question{By: figures.ByService}}
}

// Count asks for figures.
type Count struct{ Question figures.Question }

// Counted is the result of Count. On failure, Why is a catalogue key.
type Counted struct {
	Question figures.Question
	Report   figures.Report
	Why      string
}

// Update applies a message and returns the next model and its intents.
func Update(m Model, msg any, w section.Window) (Model, []any) {
	m.w = w
	if o, _ := m.nav.Hear(msg); o != nil && o.Done {
		return m, []any{o.Job}
	}
	switch msg := msg.(type) {
	case feed.News:
		m = m.hearOffice(msg)
	case feed.Tick:
		m.w.Now = msg.Now
		return m.follow()
	case Counted:
		m = m.hear(msg)
	case saving.Saved:
		if msg.ID == name {
			m.nav.Say(msg.Line())
		}
	case section.Open:
		if m.asked.From == "" {
			return m.show(monthOf(m.today()))
		}
		return m.count()
	case page.Pressed:
		return m.pressed(msg.ID)
	case page.Picked:
		return m.picked(msg)
	case page.Typed:
		m.typed, m.wrong = m.typed.With(msg), false
	case page.Left:
		return m.showTyped()
	case page.FileChosen:
		return m.save(msg)
	}
	return m, nil
}

func (m Model) hearOffice(n feed.News) Model {
	if n.State == nil {
		return m
	}
	m.stale = m.stale || n.Jump || len(n.Events) > 0
	if sealed := n.State.History.Sealed; len(sealed) > 0 {
		m.firstDay = sealed[0].Date
	}
	if n.Jump || m.names == nil || n.State.Queue.Plan.Revision != m.plan.Revision {
		p := n.State.Queue.Plan // replaced as a whole, and never changed
		m.plan, m.names = &p, namesIn(&p)
	}
	return m
}

func (m Model) today() calendar.Date { return calendar.DateOf(m.w.Now.Time(), m.w.Zone) }

// count requests the figures. The old ones stay on screen until the reply.
func (m Model) count() (Model, []any) {
	if m = m.withhold(); m.forbids(m.asked) != nil {
		return m, nil
	}
	m.asking, m.stale, m.at = true, false, m.w.Now
	return m, []any{Count{m.asked}}
}

// freshEvery is the interval between automatic refreshes. One more visit changes little, and a
// table that keeps changing cannot be read.
const freshEvery = 30 * time.Second

// follow refreshes figures that include today if the office has changed.
func (m Model) follow() (Model, []any) {
	if m.w.Entry != section.Statistics {
		return m, nil
	}
	m = m.withhold()
	changes := m.asked.Covers(m.today().String()) || m.report.Question != m.asked
	if m.asking || !m.stale || m.known && !(changes && m.w.Now >= m.at.Add(freshEvery)) {
		return m, nil
	}
	return m.count()
}

// hear stores a result. It ignores the reply to a superseded question.
func (m Model) hear(c Counted) Model {
	if c.Question != m.asked {
		return m
	}
	m.asking = false
	if m.failed = c.Why; c.Why == "" {
		m.report, m.known, m.told = c.Report, true, m.at
		m.report.Question = c.Question
	}
	return m
}
