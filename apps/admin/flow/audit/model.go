package audit

import (
	"slices"
	"strings"
	"time"

	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/saving"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/office/audittrail"
	"okienko/office/calendar"
	"okienko/office/history"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Msg is an input to Update: feed.Update, feed.Tick, feed.Answered, a message of package page, or
// one of the types below.
type Msg = any

// Intent is a side effect that Update requests: feed.Send, Search, Explain, or one for saving or printing a file.
type Intent = any

// Model is the state of the page. It is a value type.
//
// The page has two tabs: the history of changes (see history_search.go), and the answer to a complaint
// about one ticket (see complaint.go).
type Model struct {
	namesErasedUntil string // the last day whose names were erased

	zone     *time.Location
	lang     string
	now      queue.Moment
	plan     *plan.Plan
	machines []machines.Machine
	kiosks   map[string]string // the names of the kiosks' computers
	reader   plan.PersonID     // the signed-in person
	nav      nav.State[string, access]

	days         [2]string // first and last day, as typed
	hasTypedDays bool      // the user has typed a day; until then typedDays chooses them
	words        string    // narrows the rows, or the search itself if it is a ticket's number
	person       plan.PersonID
	desk         plan.DeskID
	kind         audittrail.Kind // or allKinds; if empty, what people changed
	invalidField string          // ID of the invalid field

	results                       // the results that are shown
	acts        []act             // the rows: the entries found, grouped by command and put into words
	formerNames map[string]string // names of things removed from the plan, by their path, taken from the entries found
	chosen      int               // index into acts
	findCount   int               // how often Ctrl+F was pressed; see wordsField
	lastSearch  results           // what was last asked for; its found.Tag is set until a member answers
	searchCount int               // numbers the requests, for their tags

	complaint complaint // the second tab

	intents []Intent // what Update will return
}

// New returns the initial model.
func New(zone *time.Location) Model {
	return Model{zone: zone, plan: &plan.Plan{}, nav: nav.New[string, access]("trace", "trace")}
}

// Update applies a message.
func Update(m Model, msg Msg, w section.Env) (Model, []Intent) {
	m.now = w.Now
	if m.lang != w.Lang {
		m.lang = w.Lang
		m.describeActs()
	}

	outcome, _ := m.nav.Update(msg) // a job has one command, so nothing more is to be sent
	if outcome != nil && outcome.Done {
		m.onRecorded(outcome.Job)
	}

	switch msg := msg.(type) {
	case feed.Update:
		m.zone = msg.In(m.zone)
		if msg.State != nil {
			p := msg.State.Queue.Plan
			m.plan = &p
			m.machines = slices.Clone(msg.State.Machines.Machines)
			m.kiosks = msg.State.Machines.KioskNames()
			m.namesErasedUntil = msg.State.History.ErasedUntil(history.Names)
		}
	case SearchResult:
		m.onFound(msg)
	case Explained:
		m.onExplained(msg, w)
	case saving.Saved:
		if msg.ID == saveID {
			m.nav.SetNotice(msg.StatusLine())
		}
	case section.Open:
		m.onOpen(msg.Item, w)
	case page.FocusLost: // the focus has left a field
		if m.complaint.isShown {
			m.explainIfChanged(w)
		} else if f, fault := m.typedFilter(); f != m.lastSearch.filter || fault != "" {
			m.search(w)
		}
	default:
		m.onInput(msg, w)
	}

	intents := m.intents
	m.intents = nil
	return m, intents
}

func (m *Model) onInput(msg Msg, w section.Env) {
	id := builder.ControlID(msg)
	if open, ok := saving.OpenIntent(saveID, id); ok {
		m.intents = append(m.intents, open)
	} else if id != "" {
		m.buildPage(w).Dispatch(msg)
	}
}

// ForReader returns the model as the given person may see it. It clears another person's search, and
// clears the results if the right to view them is gone.
func (m Model) ForReader(who plan.PersonID, forbids refusal.Check) Model {
	if who != m.reader {
		m.nav.Reset()
		return Model{
			zone:        m.zone,
			lang:        m.lang,
			now:         m.now,
			plan:        m.plan,
			machines:    m.machines,
			kiosks:      m.kiosks,
			nav:         m.nav,
			searchCount: m.searchCount,
			reader:      who,

			namesErasedUntil: m.namesErasedUntil,
		}
	}

	// Every search has an end, and every complaint a date, so these are zero only if nothing was asked.
	hasAsked := m.lastSearch.filter.To != 0 || m.complaint.query.Date != ""
	if hasAsked && forbids(audittrail.RecordAuditView{}) != nil {
		m.nav.Reset()
		m.results = results{}
		m.acts = nil
		m.lastSearch = results{}
		m.complaint.forget()
	}
	return m
}

func (m Model) today() calendar.Date { return calendar.DateOf(m.now.Time(), m.zone) }

// showTab shows a tab and loads its results. A ticket's number that was typed into the history's search
// is carried over to the complaint.
func (m *Model) showTab(isComplaint bool, w section.Env) {
	if number := m.typedTicket(); number != "" && !m.complaint.isShown {
		m.complaint.ticket = number
	}
	m.complaint.isShown = isComplaint
	m.onOpen("", w)
}

// onOpen opens the tab that an item names, or else stays on the current tab, and loads that tab's
// results.
func (m *Model) onOpen(item string, w section.Env) {
	number, isComplaint := strings.CutPrefix(item, section.ComplaintItem)
	switch {
	case isComplaint:
		m.hasTypedDays = false // the ticket is looked for today
		m.explainHolder(number, w.Now, w)
	case m.complaint.isShown:
		m.explain(0, w)
	default:
		m.search(w)
	}
}
