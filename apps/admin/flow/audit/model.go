package audit

import (
	"slices"
	"strconv"
	"time"

	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/saving"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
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

// Search asks a member for entries.
type Search struct {
	Tag   string
	Query audittrail.Query
}

// SearchResult holds the results of a Search, or the reason it failed.
type SearchResult struct {
	Tag         string
	Entries     []queue.Traced     // newest first
	Total       int                // total, including omitted entries
	MissingDays int                // days that could not be searched
	Older       *audittrail.Cursor // continues the search; nil if nothing is older
	Reason      phrase.Text
}

// Model is the state of the page. It is a value type.
//
// A search has three stages. requestSearch asks a member, and sets the tag in lastSearch. onFound
// clears the tag, and sends the office a record of the viewing; the results wait in nav's job. Once
// the office accepts that record, onRecorded moves them to results, which the page shows. An export
// is recorded first in the same way.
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

// results are one page of a search.
type results struct {
	filter audittrail.Filter
	pages  []audittrail.Cursor // stack of older pages, current last; empty on the newest
	found  SearchResult
}

// access is a viewing or an export of the trail. It is itself recorded in the trail, and takes place only after that.
type access struct {
	results
	export    Intent     // saves or prints; nil for a viewing
	explained *Explained // set if a ticket's account is viewed instead of results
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

// openingDays is how many days the history opens on, since most days have no change.
const openingDays = 30

// typedDays returns the texts of the first and the last day. Until the user types one, the history covers openingDays,
// but a ticket is looked for only today, since numbers repeat daily.
func (m Model) typedDays() [2]string {
	if m.hasTypedDays {
		return m.days
	}
	first := m.today()
	if !m.complaint.isShown && m.typedTicket() == "" {
		first = first.AddDays(1 - openingDays)
	}
	return [2]string{calendartext.FormatDate(first), calendartext.FormatDate(m.today())}
}

// typedFilter returns the filter entered in the form, or the ID of an invalid field.
func (m Model) typedFilter() (f audittrail.Filter, invalidField string) {
	today, days := m.today(), m.typedDays()
	from, to, ok := calendartext.ParsePastRange(days[0], days[1], today)
	if from.IsZero() {
		return f, fromID
	}
	if !ok {
		return f, toID
	}

	f = audittrail.Filter{
		Person: string(m.person),
		Desk:   string(m.desk),
		Ticket: m.typedTicket(),
		From:   queue.At(startOf(from, m.zone)),
		To:     queue.At(startOf(to.AddDays(1), m.zone)),
	}

	if m.kind != allKinds {
		f.Kind = m.kind
		f.NoTickets = m.kind == "" && f.Ticket == ""
		f.OnlyChanges = f.NoTickets && f.Desk == "" // whoever asks about a desk means its work
	}
	if p, known := m.plan.Person(m.person); known {
		f.Name = p.Name
	}
	return f, ""
}

// allKinds is the category that also includes the entries about tickets.
const allKinds audittrail.Kind = "all"

// typedTicket returns the typed words as a ticket's number, or "" if they are not one. While the
// category of tickets is chosen, anything shaped like a number counts, since its series may have
// been removed.
func (m Model) typedTicket() string {
	number := ticketNumber(m.words)
	if m.isOfASeries(number) || m.kind == audittrail.OfTickets && ticketShape.MatchString(number) {
		return number
	}
	return ""
}

func (m *Model) search(w section.Env) {
	f, invalidField := m.typedFilter()
	m.invalidField = invalidField
	if invalidField == "" && w.Forbids(audittrail.RecordAuditView{}) == nil {
		m.requestSearch(f, nil)
	}
}

// cancelSearch drops a search that is under way, and reports whether a new one may begin. During an export it may not.
func (m *Model) cancelSearch() bool {
	if job, busy := m.nav.Job(); busy && job.export != nil {
		m.nav.Warn(phrase.T("sending.busy"))
		return false
	}
	m.nav.Reset()
	m.lastSearch.found.Tag = ""
	m.complaint.awaitedTag = ""
	return true
}

// requestSearch asks a member for a page of results, starting from the last cursor in pages.
func (m *Model) requestSearch(f audittrail.Filter, pages []audittrail.Cursor) {
	mayBegin := m.cancelSearch()
	if !mayBegin {
		return
	}

	if f != m.filter { // what is shown must match the filters
		m.results = results{}
		m.acts = nil
	}

	m.searchCount++
	m.lastSearch = results{filter: f, pages: pages, found: SearchResult{Tag: strconv.Itoa(m.searchCount)}}
	m.intents = append(m.intents, Search{Tag: m.lastSearch.found.Tag, Query: searchQuery(f, pages)})
}

// searchQuery returns the query for the last of pages, or for the newest entries if pages is empty.
func searchQuery(f audittrail.Filter, pages []audittrail.Cursor) audittrail.Query {
	if len(pages) == 0 {
		return audittrail.Query{Filter: f}
	}
	return f.Older(pages[len(pages)-1])
}

func (m Model) isSearching() bool { return m.lastSearch.found.Tag != "" }

// onFound handles search results. They are not shown until the access has been recorded.
func (m *Model) onFound(result SearchResult) {
	if !m.isSearching() || result.Tag != m.lastSearch.found.Tag {
		return
	}

	m.lastSearch.found.Tag = ""
	if !result.Reason.Empty() {
		m.nav.Warn(result.Reason)
		return
	}

	m.record(access{results: results{filter: m.lastSearch.filter, pages: m.lastSearch.pages, found: result}})
}

// record puts an access into the audit trail.
func (m *Model) record(a access) {
	c := audittrail.RecordAuditView{Filter: searchQuery(a.filter, a.pages).Filter, Found: a.found.Total, Exported: a.export != nil}
	m.intents = append(m.intents, m.nav.Send(a, c)...)
}

// onRecorded carries out an access, now that the office has recorded it.
func (m *Model) onRecorded(a access) {
	switch {
	case a.export != nil:
		m.intents = append(m.intents, a.export)
	case a.explained != nil:
		m.complaint.show(a)
	default:
		m.results = a.results
		m.chosen = 0
		m.describeActs()
	}
}
