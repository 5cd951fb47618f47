package screens

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"okienko/apps/admin/flow/saving"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/signage"
)

// The proof of play reports how often and for how long the screens have shown each item in a
// period. It is shown as a table, and can be saved as a CSV file.
//
// The office stores counts of plays by day, or only as a month's total. A count's Period is
// accordingly "2026-03-14" or "2026-03".

// grouping is what a row of the proof of play stands for.
type grouping int

const (
	byItem grouping = iota
	byScreen
	byUnit
	inDetail // a day, an item and a screen
)

// groupings holds the catalogue keys of the columns' heads, indexed by byItem, byScreen and byUnit.
var groupings = []string{"plays.head_item", "plays.head_screen", "plays.head_unit"}

// The periods on offer.
const (
	thisMonth = iota
	lastMonth
	lastWeek
	otherDays
)

// The controls of the proof of play.
const (
	fromID = "from"
	toID   = "to"
	saveID = "plays_save"
)

// report is the proof of play that is shown. It is recomputed when its inputs change, not whenever
// the page is built.
type report struct {
	period    int // thisMonth, lastMonth, lastWeek or otherDays
	by        grouping
	typed     page.Fields   // the texts of the two date fields
	from, to  calendar.Date // zero while the typed dates are invalid
	lines     []playTotal
	isPartial bool // some plays are left out, because only their month's total is stored
}

// playSubject is what a row is about. Fields that its grouping does not use are empty.
type playSubject struct {
	period string
	item   signage.ItemID
	label  string
	unit   plan.UnitID
	screen signage.ScreenID
}

type playTotal struct {
	playSubject
	signage.Tally
}

// subject returns the row to which a count belongs under this grouping.
func (by grouping) subject(e signage.EditionID, c signage.Count) playSubject {
	switch by {
	case byItem:
		return playSubject{item: e.Item, label: e.Label}
	case byScreen:
		return playSubject{screen: c.Screen}
	case byUnit:
		return playSubject{unit: e.Unit}
	}
	return playSubject{period: c.Period, item: e.Item, label: e.Label, unit: e.Unit, screen: c.Screen}
}

// periodDays returns the first and the last day of a count's period, which is a month ("2026-03") or a day.
func periodDays(period string) (first, last string) {
	if month, err := time.Parse("2006-01", period); err == nil {
		return month.Format(time.DateOnly), month.AddDate(0, 1, -1).Format(time.DateOnly)
	}
	return period, period
}

// countPlays sums up the plays between two days, inclusive. The lines are sorted by date, and then
// by the time shown, longest first. partial reports whether a monthly total was left out because
// only some of its days are in the range.
func countPlays(records []signage.Record, from, to calendar.Date, by grouping) (lines []playTotal, partial bool) {
	type days struct{ first, last string } // written year first, so that they compare as texts
	sums := map[playSubject]signage.Tally{}
	spans := map[string]days{}
	begin, end := from.String(), to.String()

	for _, r := range records {
		for _, c := range r.Counts {
			span, known := spans[c.Period]
			if !known {
				span.first, span.last = periodDays(c.Period)
				spans[c.Period] = span
			}

			if begin <= span.first && span.last <= end {
				s := by.subject(r.Edition, c)
				sums[s] = sums[s].Plus(c.Tally)
			} else if begin <= span.last && span.first <= end { // a month's total of which only some days are wanted
				partial = true
			}
		}
	}

	for s, sum := range sums {
		lines = append(lines, playTotal{s, sum})
	}
	slices.SortFunc(lines, func(a, b playTotal) int {
		return cmp.Or(
			cmp.Compare(a.period, b.period),
			b.Seconds-a.Seconds,
			cmp.Compare(a.label, b.label),
			cmp.Compare(a.item, b.item),
			cmp.Compare(a.screen, b.screen),
			cmp.Compare(a.unit, b.unit),
		)
	})
	return lines, partial
}

// span returns the first and last day of the chosen period, or zero dates if the typed dates are
// invalid.
func (r report) span(today calendar.Date) (from, to calendar.Date) {
	firstOf := func(d calendar.Date) calendar.Date { return d.AddDays(1 - d.Day) }
	switch r.period {
	case thisMonth:
		return firstOf(today), today
	case lastMonth:
		to = firstOf(today).AddDays(-1)
		return firstOf(to), to
	case lastWeek:
		return today.AddDays(-6), today // seven days, including today
	}

	from, to, ok := calendartext.ParsePastRange(r.typed[fromID], r.typed[toID], today)
	if !ok {
		return calendar.Date{}, calendar.Date{}
	}
	return from, to
}

// recount recomputes the report.
func (m *Model) recount() {
	r := &m.report
	r.from, r.to = r.span(m.today())
	r.lines, r.isPartial = countPlays(m.state.Plays, r.from, r.to, r.by)
}

// table returns lines as a table with headers and a total. With inDetail it has columns for the
// day, item, screen and unit. Any other grouping keeps just its own column, whose index among the
// last three is the value of by.
func (m *Model) table(lines []playTotal, by grouping) screen.Table {
	heads := groupings
	if by == inDetail {
		heads = append([]string{"plays.head_day"}, heads...)
	} else {
		heads = heads[by : by+1]
	}

	var t screen.Table
	for _, head := range slices.Concat(heads, []string{"plays.head_times", "plays.head_minutes", "plays.head_cut"}) {
		t.Columns = append(t.Columns, screen.Column{Header: phrase.T(head)})
	}

	var total signage.Tally
	names := map[signage.ScreenID]phrase.Text{"": {}} // a line about no single screen has no name to look up
	for _, line := range lines {
		if _, known := names[line.screen]; !known {
			names[line.screen] = m.screenName(line.screen)
		}
		cells := builder.Map([]phrase.Text{itemName(line.label), names[line.screen], m.unitName(line.unit)}, phrase.TextCell)
		if by == inDetail {
			cells = append([]phrase.Cell{periodCell(line.period)}, cells...)
		} else {
			cells = cells[by : by+1]
		}
		t.Rows = append(t.Rows, slices.Concat(cells, tallyCells(line.Tally)))
		total = total.Plus(line.Tally)
	}
	t.Total = append([]phrase.Cell{phrase.TextCell(phrase.T("plays.total"))}, tallyCells(total)...)
	return t
}

func itemName(label string) phrase.Text {
	if label == "" {
		return phrase.T("plays.unnamed")
	}
	return phrase.Literal(label)
}

func periodCell(period string) phrase.Cell {
	if day, err := time.Parse(time.DateOnly, period); err == nil {
		return phrase.DateCell(phrase.Literal(period), day, "yyyy-mm-dd")
	}
	return phrase.TextCell(phrase.Literal(period))
}

// tallyCells returns the cells for the number of plays, their minutes, and the number that were cut
// short.
func tallyCells(t signage.Tally) []phrase.Cell {
	const secondsPerTenth = 6 // of a minute
	roundedTenths := (t.Seconds + secondsPerTenth/2) / secondsPerTenth
	return []phrase.Cell{phrase.CountCell(t.Times), phrase.DecimalCell(roundedTenths, 1), phrase.CountCell(t.Cut)}
}

// playsPage shows the proof of play below its filters.
func (pb *pageBuilder) playsPage() {
	r := &pb.report
	pb.Page.Focus = "period"
	pb.UseColumn(&pb.Page.Top)
	pb.playFilters()
	if r.isPartial {
		pb.Warning(phrase.T("plays.partial"))
	}

	pb.UseColumn(&pb.Page.Left)
	t := pb.table(r.lines, r.by)
	table := pb.Add(page.Block{Kind: page.Table, ID: "table", Filter: true, Empty: phrase.T("plays.none")})
	for i, c := range t.Columns {
		table.Columns = append(table.Columns, page.Column{Header: c.Header, Number: i > 0})
	}

	text := func(c phrase.Cell) phrase.Text { return phrase.Literal(i18n.Cell(pb.env.Lang, c)) }
	// add appends a row of a name and three numbers. sum gives the values by which those three columns sort.
	add := func(id string, cells []phrase.Cell, sum signage.Tally) {
		row := page.Row{ID: id, Text: text(cells[0])}
		for n, order := range []int{sum.Times, sum.Seconds, sum.Cut} {
			row.Cells = append(row.Cells, page.Cell{Text: text(cells[n+1]), Order: int64(order)})
		}
		table.Rows = append(table.Rows, row)
	}

	if len(r.lines) > 0 {
		add(page.TotalID, t.Total, signage.Tally{})
	}
	for i, l := range r.lines {
		add(strconv.Itoa(i), t.Rows[i], l.Tally)
	}

	if r.from.IsZero() {
		table.Empty = phrase.T("trace.line_wrong_date")
	}

	pb.SmallPrint(phrase.T("plays.how"))
	pb.HeaderButton(pb.saveButton(saveID, "plays.do_save", inDetail), firstKey)
	pb.Page.Menu = []screen.Item{pb.saveButton("plays_sums", "plays.do_save_sums", r.by)}
}

// playFilters adds the controls for the period and the grouping. Typing into either date field
// switches the period to otherDays.
func (pb *pageBuilder) playFilters() {
	r := &pb.report
	if r.period != otherDays {
		r.typed = page.Fields{fromID: calendartext.FormatDate(r.from), toID: calendartext.FormatDate(r.to)}
	}

	periods := []string{"plays.this_month", "plays.last_month", "plays.last_week", "plays.other_days"}
	setPeriod := func(p int) {
		r.period = p
		pb.recount()
	}
	periodName := func(p int) phrase.Text { return phrase.T(periods[p]) }
	periodOptions := builder.OneOf(r.period, setPeriod, periodName, thisMonth, lastMonth, lastWeek, otherDays)
	pb.Select("period", "plays.field_period", periodOptions).HalfWidth = true

	dayField := func(id, label string) {
		b := pb.Field(id, phrase.T(label), r.typed[id], func(text string) {
			r.period = otherDays
			r.typed = r.typed.With(page.Typed{ID: id, Text: text})
			pb.recount()
		})
		b.HalfWidth = true
		b.Today = pb.today().String()
	}
	dayField(fromID, "trace.field_from")
	dayField(toID, "trace.field_to")

	setGrouping := func(by grouping) {
		r.by = by
		pb.recount()
	}
	groupingName := func(by grouping) phrase.Text { return phrase.T(groupings[by]) }
	pb.Select("by", "plays.field_by", builder.OneOf(r.by, setGrouping, groupingName, byItem, byScreen, byUnit)).HalfWidth = true
}

// saveButton returns a button that asks for a file name, and then saves the plays to that file with
// the given grouping.
func (pb *pageBuilder) saveButton(id, label string, by grouping) screen.Item {
	r := pb.report
	pb.On(id, func(f page.FileChosen) {
		lines, partial := countPlays(pb.state.Plays, r.from, r.to, by)
		d := screen.Document{Title: title(atPlays), Tables: []screen.Table{pb.table(lines, by)}}
		if partial {
			d.Gaps = []phrase.Text{phrase.T("plays.partial")}
		}
		pb.request(saving.Save{ID: saveID, Path: f.Path, Format: saving.CSV, Document: d, Lang: pb.env.Lang})
	})

	b := pb.Button(id, phrase.T(label), func() {
		name := strings.Join([]string{"okienko", pb.localize(phrase.T("plays.file_name")), r.from.String(), r.to.String()}, "-")
		pb.request(saving.ChoosePath(id, title(atPlays), pb.env.Folder, name, saving.CSV))
	})
	b.Off = len(r.lines) == 0
	return b
}
