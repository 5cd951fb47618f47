package audit

import (
	"slices"
	"strconv"
	"time"

	"okienko/internal/status/feed"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/internal/ui/screen"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/trace"
)

// Msg is an input to Update: feed.News, feed.Tick, feed.Answered, a message of package page, or
// one of the types below.
type Msg = any

// Intent is a side effect that Update requests: feed.Send, Search or Save.
type Intent = any

// Search asks a member for entries.
type Search struct {
	Tag      string
	Question trace.Question
}

// Found holds the results of a Search, or the reason it failed.
type Found struct {
	Tag     string
	Entries []queue.Traced // newest first
	Found   int            // total, including omitted entries
	Missing int            // days that could not be searched
	Older   *trace.Cursor  // continues the search; nil if nothing is older
	Why     phrase.Text
}

// Save asks to write the results to a file.
type Save struct {
	Document screen.Document
	Lang     string
	Name     string // without extension
}

// Saved is the result of Save. Path is empty if the file could not be written.
type Saved struct{ Path string }

// place identifies a page.
type place string

// The pages.
const (
	home           place = "trace"
	choosingPerson place = "trace_person"
	choosingDesk   place = "trace_desk"
	choosingKind   place = "trace_kind"
	results        place = "trace_found"
)

// Model is the state of the pages. It is a value type.
type Model struct {
	zone     *time.Location
	lang     string
	now      queue.Moment
	plan     *plan.Plan
	machines []machines.Machine
	reader   plan.PersonID // the signed-in person

	at      place
	days    [2]string // first and last day, as typed
	offered bool      // days has been prefilled
	ticket  string
	person  plan.PersonID
	desk    plan.DeskID
	kind    trace.Kind
	found   Found
	filter  trace.Filter   // of the last search
	pages   []trace.Cursor // stack of older pages, current last; empty on the newest
	coming  Found          // shown once the search is recorded
	turning []trace.Cursor // replaces pages when coming is shown
	chosen  int            // index of the selected entry
	exports bool           // the access being recorded is an export
	line    page.Line
	pending string
	seq     int
	fault   string // ID of the invalid field
}

// New returns the initial model.
func New(zone *time.Location) Model { return Model{zone: zone, at: home} }

// Home reports whether the first page is shown.
func (m Model) Home() bool { return m.at == home }

// Update applies a message. lang is the user's language.
func Update(m Model, msg Msg, lang string) (Model, []Intent) {
	m.lang = lang
	switch msg := msg.(type) {
	case feed.News:
		return m.news(msg), nil
	case feed.Tick:
		m.now = msg.Now
		return m.prefillDates(), nil
	case feed.Answered:
		return m.answered(msg)
	case Found:
		return m.handleFound(msg)
	case Saved:
		return m.saved(msg), nil
	case page.Typed:
		return m.wrote(msg), nil
	case page.Picked:
		return m.picked(msg), nil
	case page.Pressed:
		return m.pressed(msg.ID)
	}
	return m, nil
}

func (m Model) news(n feed.News) Model {
	m.now, m.zone = n.Now, n.In(m.zone)
	if n.State == nil {
		return m.prefillDates()
	}
	p := n.State.Queue.Plan
	m.plan, m.machines = &p, slices.Clone(n.State.Machines.Machines)
	return m.prefillDates()
}

// ForReader returns the model as the given person may see it. It clears another person's search, and
// clears the results if the right to view them is gone.
func (m Model) ForReader(who plan.PersonID, forbids refusal.Check) Model {
	if who != m.reader {
		fresh := New(m.zone)
		fresh.lang, fresh.now, fresh.plan, fresh.machines, fresh.seq, fresh.reader = m.lang, m.now, m.plan, m.machines, m.seq, who
		return fresh.prefillDates()
	}
	if forbids(trace.RecordAuditView{}) == nil {
		return m
	}
	m.found, m.coming, m.chosen, m.exports = Found{}, Found{}, 0, false
	if m.at == results || m.pending != "" {
		m = m.turn(home)
	}
	return m
}

// prefillDates prefills both date fields with today, once.
func (m Model) prefillDates() Model {
	if m.offered || m.now == 0 {
		return m
	}
	today := calendartext.Date(calendar.DateOf(m.now.Time(), m.zone))
	m.days, m.offered = [2]string{today, today}, true
	return m
}

func (m Model) turn(to place) Model {
	m.at, m.line, m.pending, m.fault = to, page.Line{}, "", ""
	return m
}

func (m Model) say(t phrase.Text) Model {
	m.line = page.Line{Weight: page.Warning, Text: t}
	return m
}

// begin assigns a new tag to the next request.
func (m Model) begin() Model {
	m.seq++
	m.pending = "trace-" + strconv.Itoa(m.seq)
	m.line = page.Line{Text: phrase.T("trace.searching")}
	return m
}

// asked returns the filter entered in the form, or the ID of an invalid field.
func (m Model) asked() (f trace.Filter, fault string) {
	today := calendar.DateOf(m.now.Time(), m.zone)
	from, ok := calendartext.ReadPastDate(m.days[0], today)
	if !ok {
		return f, fromID
	}
	to, ok := calendartext.ReadPastDate(m.days[1], today)
	if !ok || to.Before(from) {
		return f, toID
	}
	f = trace.Filter{
		Person: string(m.person), Desk: string(m.desk), Ticket: ticketNumber(m.ticket), Kind: m.kind,
		From: queue.At(startOf(from, m.zone)), To: queue.At(startOf(to.AddDays(1), m.zone)),
	}
	if p, known := m.plan.Person(m.person); known {
		f.Name = p.Name
	}
	return f, ""
}

func (m Model) search() (Model, []Intent) {
	if m.plan == nil {
		return m, nil
	}
	f, fault := m.asked()
	if fault != "" {
		m.fault = fault
		return m.say(phrase.T("trace.line_wrong_date")), nil
	}
	m.fault, m.filter = "", f
	return m.ask(nil)
}

// ask starts a search from the last cursor in pages.
func (m Model) ask(pages []trace.Cursor) (Model, []Intent) {
	m = m.begin()
	m.turning = pages
	return m, []Intent{Search{Tag: m.pending, Question: question(m.filter, pages)}}
}

// question returns the query for the last of pages, or for the newest entries if pages is empty.
func question(f trace.Filter, pages []trace.Cursor) trace.Question {
	if len(pages) == 0 {
		return trace.Question{Filter: f}
	}
	return f.Older(pages[len(pages)-1])
}

// older requests the next page of older entries; newer does the reverse.
func (m Model) older() (Model, []Intent) {
	if m.found.Older == nil {
		return m, nil
	}
	return m.ask(append(slices.Clip(m.pages), *m.found.Older))
}

func (m Model) newer() (Model, []Intent) {
	if len(m.pages) == 0 {
		return m, nil
	}
	return m.ask(m.pages[:len(m.pages)-1])
}

// handleFound handles search results. They are not shown until the access has been recorded.
func (m Model) handleFound(f Found) (Model, []Intent) {
	switch {
	case f.Tag != m.pending || m.pending == "":
		return m, nil
	case !f.Why.Empty():
		m.pending = ""
		return m.say(f.Why), nil
	}
	m.coming, m.exports = f, false
	return m.record(f, m.turning)
}

func (m Model) record(f Found, pages []trace.Cursor) (Model, []Intent) {
	m = m.begin()
	c := trace.RecordAuditView{Filter: question(m.filter, pages).Filter, Found: f.Found, Exported: m.exports}
	return m, []Intent{feed.Send{Tag: m.pending, Command: c}}
}

func (m Model) answered(a feed.Answered) (Model, []Intent) {
	if a.Tag != m.pending || m.pending == "" {
		return m, nil
	}
	m.pending, m.line = "", page.Line{}
	switch {
	case a.Lost:
		return m.say(phrase.T("admin.line_lost")), nil
	case a.Answer.Refusal != nil:
		return m.say(refusal.Text(a.Answer.Refusal)), nil
	case m.exports:
		m.exports = false
		return m, []Intent{Save{Document: m.document(), Lang: m.lang, Name: m.fileName()}}
	}
	m.found, m.pages, m.coming, m.chosen = m.coming, m.turning, Found{}, 0
	return m.turn(results), nil
}

func (m Model) saved(s Saved) Model {
	if s.Path == "" {
		return m.say(phrase.T("figures.line_not_saved"))
	}
	m.line = page.Line{Text: phrase.T("trace.line_saved", "Path", s.Path)}
	return m
}

func (m Model) wrote(t page.Typed) Model {
	if m.pending != "" {
		return m // the results must match the form
	}
	m.line, m.fault = page.Line{}, ""
	switch t.ID {
	case fromID:
		m.days[0] = t.Text
	case toID:
		m.days[1] = t.Text
	case ticketID:
		m.ticket = t.Text
	}
	return m
}
