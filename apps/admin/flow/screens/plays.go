package screens

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/signage"
)

// Save asks to write the proof of play as a CSV file. The result is Saved.
type Save struct {
	Document screen.Document
	Folder   string
	Name     string // without extension
}

// Open asks to open a saved file.
type Open struct{ Path string }

// Saved is the result of Save. Why is empty on success, and otherwise a catalogue key.
type Saved struct{ Path, Why string }

// grouping is what a row of the proof of play stands for.
type grouping int

const (
	byItem grouping = iota
	byScreen
	byUnit
	inDetail // a day, an item and a screen
)

// The periods on offer.
const (
	thisMonth = iota
	lastMonth
	lastWeek
	otherDays
)

// The controls of the proof of play.
const (
	periodID = "period"
	byID     = "by"
	fromID   = "from"
	toID     = "to"
	folderID = "folder"
	detailID = "detail"
	openID   = "open"
)

// report is the proof of play that is shown. It is counted when it changes, not when it is drawn.
type report struct {
	period   int
	by       grouping
	typed    page.Fields
	from, to calendar.Date // zero while the typed days make no sense
	lines    []line
	partial  bool // some plays are left out, because only their month's total is kept
	summed   bool // the file has the rows of the page, and not the details
	written  string
}

// subject is what a row is about. Fields that its grouping does not use are empty.
type subject struct {
	period string
	item   signage.ItemID
	label  string
	unit   plan.UnitID
	screen signage.ScreenID
}

type line struct {
	subject
	signage.Tally
}

func (by grouping) subject(e signage.Edition, c signage.Count) subject {
	switch by {
	case byItem:
		return subject{item: e.Item, label: e.Label}
	case byScreen:
		return subject{screen: c.Screen}
	case byUnit:
		return subject{unit: e.Unit}
	}
	return subject{c.Period, e.Item, e.Label, e.Unit, c.Screen}
}

// days returns the first and the last day of a count's period.
func days(period string) (first, last string) {
	if month, err := time.Parse("2006-01", period); err == nil {
		return month.Format(time.DateOnly), month.AddDate(0, 1, -1).Format(time.DateOnly)
	}
	return period, period
}

// count sums up the plays between two days: by date, and then the longest shown first.
func count(records []signage.Record, from, to calendar.Date, by grouping) (lines []line, partial bool) {
	sums, spans := map[subject]signage.Tally{}, map[string][2]string{}
	begin, end := from.String(), to.String()
	for _, r := range records {
		for _, c := range r.Counts {
			span, known := spans[c.Period]
			if !known {
				span[0], span[1] = days(c.Period)
				spans[c.Period] = span
			}
			if begin <= span[0] && span[1] <= end {
				s := by.subject(r.Edition, c)
				sums[s] = sums[s].Plus(c.Tally)
			} else if begin <= span[1] && span[0] <= end {
				partial = true
			}
		}
	}
	for s, sum := range sums {
		lines = append(lines, line{s, sum})
	}
	slices.SortFunc(lines, func(a, b line) int {
		return cmp.Or(cmp.Compare(a.period, b.period), b.Seconds-a.Seconds,
			cmp.Compare(a.label, b.label), cmp.Compare(a.item, b.item), cmp.Compare(a.screen, b.screen), cmp.Compare(a.unit, b.unit))
	})
	return lines, partial
}

// span returns the days of the chosen period, or zero dates.
func (r report) span(today calendar.Date) (from, to calendar.Date) {
	firstOf := func(d calendar.Date) calendar.Date { return d.AddDays(1 - d.Day) }
	switch r.period {
	case thisMonth:
		return firstOf(today), today
	case lastMonth:
		to = firstOf(today).AddDays(-1)
		return firstOf(to), to
	case lastWeek:
		return today.AddDays(-6), today
	}
	from, begins := calendartext.ReadPastDate(r.typed[fromID], today)
	to, ends := calendartext.ReadPastDate(r.typed[toID], today)
	if !begins || !ends || to.Before(from) {
		return calendar.Date{}, calendar.Date{}
	}
	return from, to
}

func (m Model) recount() Model {
	r := &m.report
	r.from, r.to = r.span(m.today())
	r.lines, r.partial = count(m.state.Plays, r.from, r.to, r.by)
	return m
}

// table returns lines with their heads and their total.
func (m Model) table(lines []line, by grouping) screen.Table {
	heads := []string{"plays.head_item", "plays.head_screen", "plays.head_unit"}
	if by == inDetail {
		heads = append([]string{"plays.head_day"}, heads...)
	} else {
		heads = heads[by : by+1]
	}
	var t screen.Table
	for _, head := range slices.Concat(heads, []string{"plays.head_times", "plays.head_minutes", "plays.head_cut"}) {
		t.Columns = append(t.Columns, screen.Column{Head: phrase.T(head)})
	}
	var total signage.Tally
	names := map[signage.ScreenID]phrase.Text{"": {}}
	for _, l := range lines {
		if _, known := names[l.screen]; !known {
			names[l.screen] = phrase.Words(m.win.Device(l.screen).Name)
		}
		cells := each([]phrase.Text{itemName(l.label), names[l.screen], m.unitName(l.unit)}, phrase.Word)
		if by == inDetail {
			cells = append([]phrase.Cell{periodCell(l.period)}, cells...)
		} else {
			cells = cells[by : by+1]
		}
		t.Rows, total = append(t.Rows, slices.Concat(cells, figures(l.Tally))), total.Plus(l.Tally)
	}
	t.Total = append([]phrase.Cell{phrase.Word(phrase.T("figures.together"))}, figures(total)...)
	return t
}

func itemName(label string) phrase.Text {
	if label == "" {
		return phrase.T("plays.unnamed")
	}
	return phrase.Words(label)
}

func periodCell(period string) phrase.Cell {
	if day, err := time.Parse(time.DateOnly, period); err == nil {
		return phrase.Date(phrase.Words(period), day, "yyyy-mm-dd")
	}
	return phrase.Word(phrase.Words(period))
}

func figures(t signage.Tally) []phrase.Cell {
	const secondsPerTenth = 6 // of a minute
	return []phrase.Cell{phrase.Count(t.Times), phrase.Decimal((t.Seconds+secondsPerTenth/2)/secondsPerTenth, 1), phrase.Count(t.Cut)}
}

func (r report) spanText() phrase.Text {
	return phrase.Words(calendartext.Date(r.from) + " – " + calendartext.Date(r.to))
}

func (m Model) playsPage() page.Page {
	r := m.report
	save := keyed(page.Primary(string(saving), phrase.T("plays.do_save"), "save"), firstKey)
	save.Off = len(r.lines) == 0
	p := page.Page{
		Title: phrase.T("plays.title"), Share: 0.4, Focus: periodID,
		Left: []page.Block{
			choice(byID, "figures.title_by", int(r.by), phrase.T("plays.head_item"), phrase.T("plays.head_screen"), phrase.T("plays.head_unit")),
			choice(periodID, "figures.kind_label", r.period,
				phrase.T("plays.this_month"), phrase.T("plays.last_month"), phrase.T("plays.last_week"), phrase.T("plays.other_days")),
		},
		Right:   m.playsShown(),
		Buttons: []screen.Item{back(), save},
	}
	if r.period == otherDays {
		p.Left = append(p.Left,
			page.Block{Kind: page.Field, ID: fromID, Half: true, Text: phrase.T("plays.field_from"), Value: r.typed[fromID]},
			page.Block{Kind: page.Field, ID: toID, Half: true, Text: phrase.T("figures.field_to"), Value: r.typed[toID]})
	}
	p.Left = append(p.Left, quiet(phrase.T("plays.how")))
	if r.partial {
		p.Line = page.Warn("plays.partial")
	}
	return p
}

func (m Model) playsShown() []page.Block {
	r := m.report
	if r.from.IsZero() {
		return []page.Block{{Kind: page.Body, Text: phrase.T("figures.line_wrong_date")}}
	}
	lead := page.Block{Kind: page.Lead, ID: "span", Text: r.spanText()}
	if len(r.lines) == 0 {
		return []page.Block{lead, {Kind: page.Body, Text: phrase.T("plays.none")}}
	}
	t := m.table(r.lines, r.by)
	sheet := page.SheetData{
		Heads: each(t.Columns, func(c screen.Column) phrase.Text { return c.Head }),
		Rows:  []page.SheetRow{{Cells: t.Total, Strong: true}},
	}
	for _, cells := range t.Rows {
		sheet.Rows = append(sheet.Rows, page.SheetRow{Cells: cells})
	}
	return []page.Block{lead, {Kind: page.Sheet, ID: "table", Sheet: sheet}}
}

func (m Model) playsTakes(msg Msg) (Model, []Intent) {
	r := &m.report
	switch msg := msg.(type) {
	case page.Typed:
		r.typed = r.typed.With(msg)
	case page.Chose:
		if msg.ID == byID {
			r.by = option([]grouping{byItem, byScreen, byUnit}, msg)
			break
		}
		if r.period = msg.Option; r.period == otherDays && !r.from.IsZero() {
			r.typed = r.typed.With(page.Typed{ID: fromID, Text: calendartext.Date(r.from)}).With(page.Typed{ID: toID, Text: calendartext.Date(r.to)})
		}
	case page.Pressed:
		if msg.ID == string(saving) && len(r.lines) > 0 {
			r.written, r.typed = "", r.typed.With(page.Typed{ID: folderID, Text: cmp.Or(r.typed[folderID], m.win.Folder)})
			return m.turn(saving), nil
		}
	}
	return m.recount(), nil
}

func (m Model) savePage() page.Page {
	r, detail := m.report, 0
	if r.summed {
		detail = 1
	}
	p := page.Page{
		Title: phrase.T("plays.title"),
		Left: []page.Block{
			{Kind: page.Lead, Text: r.spanText()},
			{Kind: page.Field, ID: folderID, Text: phrase.T("figures.field_folder"), Value: r.typed[folderID]},
			choice(detailID, "plays.field_detail", detail, phrase.T("plays.in_detail"), phrase.T("plays.summed")),
		},
		Buttons: []screen.Item{back()},
	}
	if r.written != "" {
		p.Buttons = append(p.Buttons, page.Button(openID, phrase.T("figures.do_open"), "arrow-right"))
	}
	p.Buttons = append(p.Buttons, page.Forward(nextID, phrase.T("figures.do_save_now"), "save"))
	return p
}

func (m Model) saveTakes(msg Msg) (Model, []Intent) {
	r := &m.report
	switch msg := msg.(type) {
	case page.Typed:
		r.typed = r.typed.With(msg)
	case page.Chose:
		r.summed = msg.Option == 1
	case page.Pressed:
		if msg.ID == openID {
			return m, []Intent{Open{r.written}}
		}
		m.line = page.Line{Text: phrase.T("admin.line_running")}
		name := strings.Join([]string{"okienko", m.say(phrase.T("plays.file_name")), r.from.String(), r.to.String()}, "-")
		return m, []Intent{Save{m.document(), r.typed[folderID], name}}
	}
	return m, nil
}

func (m Model) document() screen.Document {
	r, by := m.report, inDetail
	if r.summed {
		by = r.by
	}
	lines, partial := count(m.state.Plays, r.from, r.to, by)
	d := screen.Document{Title: phrase.T("plays.title"), Tables: []screen.Table{m.table(lines, by)}}
	if partial {
		d.Gaps = []phrase.Text{phrase.T("plays.partial")}
	}
	return d
}

func (m Model) saved(s Saved) Model {
	if m.shown() != saving {
		return m
	}
	m.report.written, m.line = s.Path, page.Line{Text: phrase.T("figures.line_saved", "Path", s.Path)}
	if s.Why != "" {
		m.line = page.Warn(s.Why)
	}
	return m
}
