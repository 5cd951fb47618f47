package flow

import (
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/calendar"
	"okienko/office/figures"
	"okienko/office/plan"
	"okienko/office/queue"
)

// figuresState is the state of the figures pages.
type figuresState struct {
	asked   figures.Question
	kind    spanKind
	topic   int
	report  figures.Report // on screen; lags behind asked until the reply arrives
	known   bool           // there is a report
	told    queue.Moment   // time at which report was current
	failed  string
	at      queue.Moment // time of the last request
	asking  bool         // a request is in flight
	stale   bool         // the office has changed since the request
	folder  string
	format  int
	written string
	taking  pendingExport
}

// spanKind is the way in which a period was chosen.
type spanKind int

// The kinds of period, in display order.
const (
	aMonth spanKind = iota
	aDay
	aRange
)

// Count asks for figures.
type Count struct{ Question figures.Question }

// Counted is the result of Count. On failure, Why is a catalogue key.
type Counted struct {
	Question figures.Question
	Report   figures.Report
	Why      string
}

// Save writes a document to a file in a folder.
type Save struct {
	Document screen.Document
	Lang     string
	Folder   string
	Name     string // without extension
	Format   string // "xlsx", "csv" or "pdf"
}

// Print asks to open a document for printing.
type Print struct {
	Document screen.Document
	Lang     string
	Name     string
}

// OpenSaved asks the system to open a saved file with its usual program.
type OpenSaved struct{ Path string }

// Saved holds the path of a saved file. On failure, Why is a catalogue key.
type Saved struct {
	Path string
	Why  string
}

// today returns the date in the office's time zone.
func (m Model) today() calendar.Date { return calendar.DateOf(m.now.Time(), m.cfg.Zone) }

// beginCounting opens the figures page, initially for the current month.
func (m Model) beginCounting() (Model, []Intent) {
	if m.count.asked.From == "" {
		m.count.asked.By = figures.ByService
		m.count = m.count.month(m.today())
		m.count.folder = m.cfg.Folder
	}
	return m.turn(counted).recount()
}

// recount requests the figures again. The old ones stay on screen until the reply.
func (m Model) recount() (Model, []Intent) {
	m.count.failed = ""
	return m.countAgain()
}

func (m Model) countAgain() (Model, []Intent) {
	m.count.asking, m.count.stale, m.count.at = true, false, m.now
	return m, []Intent{Count{m.count.asked}}
}

// freshEvery is the interval between automatic refreshes. One more visit changes little, and a
// table that keeps changing cannot be read.
const freshEvery = 30 * time.Second

// follow refreshes figures that include today if the office has changed. The user keeps their
// place on the page.
func (m Model) follow() (Model, []Intent) {
	c := m.count
	seen := m.tab == section.Statistics && m.at == counted && m.forbidsCount(c.asked) == nil
	changes := c.asked.Covers(m.today().String()) || c.report.Question != c.asked
	due := !c.known || changes && m.now >= c.at.Add(freshEvery)
	if !seen || c.asking || !c.stale || !due {
		return m, nil
	}
	return m.countAgain()
}

func (c figuresState) month(d calendar.Date) figuresState {
	first := calendar.Date{Year: d.Year, Month: d.Month, Day: 1}
	last := calendar.Date{Year: d.Year, Month: d.Month, Day: daysIn(d)}
	c.kind, c.asked.From, c.asked.To = aMonth, first.String(), last.String()
	return c
}

func daysIn(d calendar.Date) int {
	return time.Date(d.Year, d.Month+1, 0, 0, 0, 0, 0, time.UTC).Day()
}

// shift moves to the previous or next period.
func (c figuresState) shift(by int) figuresState {
	from, errA := calendar.ParseDate(c.asked.From)
	to, errB := calendar.ParseDate(c.asked.To)
	if errA != nil || errB != nil {
		return c
	}
	if c.kind == aMonth {
		if by < 0 {
			return c.month(from.AddDays(-1))
		}
		return c.month(to.AddDays(1))
	}
	days := 1
	for d := from; d.Before(to); d = d.AddDays(1) {
		days++
	}
	c.asked.From, c.asked.To = from.AddDays(by*days).String(), to.AddDays(by*days).String()
	return c
}

// hear stores a result. It ignores the reply to a superseded question.
func (c figuresState) hear(msg Counted) figuresState {
	if msg.Question != c.asked {
		return c
	}
	c.asking = false
	if c.failed = msg.Why; msg.Why == "" {
		c.report, c.known, c.told = msg.Report, true, c.at
		c.report.Question = msg.Question
	}
	return c
}

// ask changes the question and requests the figures again.
func (m Model) ask(change func(*figures.Question)) (Model, []Intent) {
	change(&m.count.asked)
	m = m.withhold()
	return m.turn(counted).recount()
}

// dateWords formats a date for display: "23.11.2026".
func dateWords(date string) string {
	d, err := calendar.ParseDate(date)
	if err != nil {
		return date
	}
	return calendartext.Date(d)
}

// monthKeys are the catalogue keys for a month with its year.
var monthKeys = [...]string{
	"month.january", "month.february", "month.march", "month.april", "month.may", "month.june",
	"month.july", "month.august", "month.september", "month.october", "month.november", "month.december",
}

func monthText(year int, month time.Month) phrase.Text {
	return phrase.T(monthKeys[month-1], "Year", time.Date(year, 1, 1, 0, 0, 0, 0, time.UTC).Format("2006"))
}

// span formats the period of a question.
func span(q figures.Question) phrase.Text {
	from, err := calendar.ParseDate(q.From)
	month := figuresState{}.month(from).asked
	switch {
	case err != nil:
		return phrase.Words(q.From)
	case q.From == month.From && q.To == month.To:
		return monthText(from.Year, from.Month)
	case q.From == q.To:
		return phrase.Words(dateWords(q.From))
	}
	return phrase.Words(dateWords(q.From) + " – " + dateWords(q.To))
}

// department returns a department's display name. An empty id means all departments.
func (m Model) department(id plan.DepartmentID) phrase.Text {
	if id == "" {
		return phrase.T("figures.all_departments")
	}
	if names, known := m.office.names[string(figures.ByDepartment)+" "+string(id)]; known {
		return phrase.Words(names.In(m.look.Lang))
	}
	return phrase.Words(string(id))
}

// byText returns the label of a grouping.
func byText(by figures.By) phrase.Text {
	if by == figures.ByNothing {
		return phrase.T("figures.by.nothing")
	}
	return phrase.T("figures.by." + string(by))
}

// failure returns the status message that explains absent or incomplete figures.
func (m Model) failure() page.Line {
	switch r := m.count.report; {
	case !m.line.Text.Empty():
		return m.line
	case m.count.failed != "":
		return page.Line{Weight: page.Warning, Text: phrase.T(m.count.failed)}
	case !m.count.known:
		return page.Line{Text: phrase.T("figures.counting")}
	case r.Missing > 0:
		return page.Line{Weight: page.Warning, Text: phrase.Plural("figures.missing", r.Missing)}
	}
	return page.Line{}
}
