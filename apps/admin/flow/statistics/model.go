// Package statistics is the section of the manager's window that shows, saves and prints the office's figures.
package statistics

import (
	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/saving"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/stats"
)

// Intent is a side effect that Update requests.
type Intent = any

// Model is the state of the section.
//
// The field query is the user's selection, and shown holds the last figures that arrived.
// Changing the selection sends a request and sets isCounting, while the old figures stay on the
// page. The reply clears isCounting and either replaces shown or sets failure. An export that is
// asked for meanwhile waits in pendingExport.
type Model struct {
	nav nav.State[string, job]
	env section.Env // as of the present call

	plan         *plan.Plan
	names        map[string]plan.Names // of departments and services, by nameKey
	businessDays []string              // their dates, oldest first
	lastDay      string                // the last of them
	isDayOpen    bool                  // the last of them is not over

	namesErasedUntil string // the last day whose names were erased
	level            int    // the office's feature level
	begins           string // the first day that statistics count, or ""; businessDays has no earlier one
	beginning        beginningForm

	topic         topic    // the one whose tab is shown
	showsRare     bool     // the fold of the waiting tab is open
	soughtRare    string   // the topic in that fold to which the search has led
	by            stats.By // the grouping that the user chose; the topic or the rights may need another
	query         stats.Query
	hasOwnDates   bool // the user types the period
	typedDates    page.Fields
	hasWrongDates bool // the user has left a field with dates that cannot be read

	lastRequest   request
	isCounting    bool    // lastRequest awaits its reply
	pendingExport string  // the ID of an export that awaits that reply
	failure       string  // a catalogue key
	isStale       bool    // the office has changed since lastRequest
	shown         *result // lags behind query until the reply arrives
}

// name tags the section's commands and files.
const name = "statistics"

// New returns the initial model.
func New() Model {
	m := Model{
		nav:  nav.New[string, job](name, "figures"),
		plan: &plan.Plan{},
		by:   stats.ByService,
	}
	return m.withTopic(summaryID)
}

// Update applies a message and returns the next model and its intents.
func Update(m Model, msg any, w section.Env) (Model, []Intent) {
	if w.User != m.env.User { // the next person must not get the last one's figures or export
		m.nav.Reset()
		m.shown, m.pendingExport = nil, ""
	}
	m.env = w
	if w.NavItem != section.Statistics {
		m.pendingExport = ""
	}

	outcome, _ := m.nav.Update(msg)
	if outcome != nil && outcome.Done {
		if saved := outcome.Job.beginning; saved != nil {
			return m.onBeginningSaved(*saved), nil
		}
		return m, []Intent{outcome.Job.export}
	}

	switch msg := msg.(type) {
	case feed.Update:
		beganBefore := m.begins
		m = m.onOfficeUpdate(msg)
		if m.begins != beganBefore {
			return m.refresh()
		}
	case feed.Tick:
		m.env.Now = msg.Now
		return m.refresh()
	case Counted:
		return m.onCounted(msg).resumeExport()
	case saving.Saved:
		if msg.ID == name {
			m.nav.SetNotice(msg.StatusLine())
		}
	case section.Open:
		// The item names a topic, the clerks, the beginning or an export. It is tried as each, and an
		// unknown ID does nothing.
		if !m.nav.AtHome() {
			m.nav.GoHome()
		}
		if msg.Item == beginID && m.mayChooseBeginning() {
			m.openBeginning()
		}
		m = m.withTopic(msg.Item)
		if msg.Item == clerksID {
			m = m.withClerks()
		}
		m.pendingExport = msg.Item
		if m.query.From == "" {
			return m.showPeriod(m.openingMonth())
		}
		return m.count()
	case page.Pressed, page.Picked, page.Typed:
		return m.onInput(msg)
	case page.FocusLost: // the keyboard has left a field
		return m.showTypedPeriod()
	case page.FileChosen: // its button may be off the page by now
		return m.save(msg)
	}
	return m, nil
}

// resumeExport begins the export that has waited for the figures.
func (m Model) resumeExport() (Model, []Intent) {
	if m.isCounting {
		return m, nil
	}
	id := m.pendingExport
	m.pendingExport = ""
	if m.failure != "" {
		return m, nil
	}
	return m.beginExport(id)
}

// onInput passes the user's input to its control.
func (m Model) onInput(msg any) (Model, []Intent) {
	if open, ok := saving.OpenIntent(name, builder.ControlID(msg)); ok {
		return m, []Intent{open}
	}
	pb := m.buildPage()
	pb.Dispatch(msg) // changes m, to which pb points
	return m, pb.intents
}

// onOfficeUpdate copies the plan and the list of business days from the office's state, and notes whether
// the figures may have changed.
func (m Model) onOfficeUpdate(update feed.Update) Model {
	if update.State == nil {
		return m
	}
	q := &update.State.Queue
	mustReload := update.Jump || m.names == nil || m.begins != update.State.History.StatisticsBegin
	m.begins = update.State.History.StatisticsBegin
	m.level = update.State.Machines.Level
	m.isStale = m.isStale || update.Jump || len(update.Events) > 0
	m.isDayOpen = q.Day.Open
	m.namesErasedUntil = update.State.History.ErasedUntil(history.Names)

	if mustReload || q.Day.Date != m.lastDay {
		m.lastDay = q.Day.Date
		m.businessDays = businessDays(update.State)
	}
	if mustReload || q.Plan.Revision != m.plan.Revision {
		p := q.Plan // a shallow copy is safe, since a plan is only ever replaced as a whole
		m.plan = &p
		m.names = namesIn(&p)
	}
	return m
}

func (m Model) today() calendar.Date { return calendar.DateOf(m.env.Now.Time(), m.env.Zone) }

// openingMonth returns the period that the section first shows: this month, or the previous month
// until this month has a business day behind it.
func (m Model) openingMonth() period {
	this := monthOf(m.today())
	last := this.shift(-1)
	daysBehind := m.daysIn(period{this.from, m.today().AddDays(-1)})
	if len(daysBehind) == 0 && len(m.daysIn(last)) > 0 {
		return last
	}
	return this
}

func (m Model) localize(t phrase.Text) string { return i18n.Localize(m.env.Lang, t) }

func (m Model) officeName() phrase.Text { return phrase.Literal(m.plan.Name.In(m.env.Lang)) }

// job is what the page does once the office has accepted its command. Only one field is set.
type job struct {
	export    Intent                   // goes ahead, now that it is recorded
	beginning *history.BeginStatistics // is confirmed on the page
}
