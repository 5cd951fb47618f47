package screens

import (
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
	"okienko/office/signage"
)

// The proof of play reports how often and for how long the screens have shown each item in a period. This
// file has its page: the filters, the table, and the buttons that save a CSV file.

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
	item      signage.ItemID // the only item that it counts; empty for all
	period    int            // thisMonth, lastMonth, lastWeek or otherDays
	by        grouping
	typed     page.Fields   // the texts of the two date fields
	from, to  calendar.Date // zero while the typed dates are invalid
	lines     []playTotal
	isPartial bool // some plays are left out, because only their month's total is stored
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

// reportOn limits the report to one item, with a row for each screen, from its first play until today.
func (m *Model) reportOn(item signage.ItemID) {
	m.report = report{item: item, period: otherDays, by: byScreen}

	today := m.today().String()
	from := today
	for _, record := range m.reportedPlays() {
		for _, c := range record.Counts {
			first, _ := periodDays(c.Period)
			from = min(from, first) // the year is written first, so days compare as texts
		}
	}

	first, _ := time.Parse(time.DateOnly, from)
	m.report.typed = page.Fields{
		fromID: calendartext.FormatDate(calendar.DateOf(first, time.UTC)),
		toID:   calendartext.FormatDate(m.today()),
	}
	m.recount()
}

// reportedPlays returns the records that the report counts.
func (m *Model) reportedPlays() []signage.Record {
	if m.report.item == "" {
		return m.state.Plays
	}
	return slices.DeleteFunc(slices.Clone(m.state.Plays), func(r signage.Record) bool { return r.Edition.Item != m.report.item })
}

// recount recomputes the report.
func (m *Model) recount() {
	r := &m.report
	r.from, r.to = r.span(m.today())
	r.lines, r.isPartial = countPlays(m.reportedPlays(), r.from, r.to, r.by)
}

// playsPage shows the proof of play below its filters.
func (pb *pageBuilder) playsPage() {
	r := &pb.report
	pb.Page.Focus = "period"
	if item, found := pb.state.Item(r.item); found {
		pb.Page.Subtitle = itemName(item.Edition().Label())
	}
	pb.UseColumn(&pb.Page.Top)
	pb.playFilters()
	if r.isPartial {
		pb.Warning(phrase.T("plays.partial"))
	}

	pb.UseColumn(&pb.Page.Left)
	pb.Add(pb.playsBlock(*r))
	pb.SmallPrint(phrase.T("plays.how"))
	pb.HeaderButton(pb.saveButton(saveID, "plays.do_save", inDetail), firstKey)
	pb.Page.Menu = []screen.Item{pb.saveButton("plays_sums", "plays.do_save_sums", r.by)}
}

// playsBlock returns the report's table for the page, with its total first.
func (m *Model) playsBlock(r report) page.Block {
	t := m.table(r.lines, r.by)
	block := page.Block{Kind: page.Table, ID: "table", Filter: true, Empty: phrase.T("plays.none")}
	if r.from.IsZero() {
		block.Empty = phrase.T(calendartext.ErrorKey(r.typed[fromID]+" - "+r.typed[toID], "trace.line_wrong_date"))
	}
	for i, c := range t.Columns {
		block.Columns = append(block.Columns, page.Column{Header: c.Header, Number: i > 0})
	}

	if len(r.lines) > 0 {
		block.Rows = []page.Row{m.playsRow(page.TotalID, t.Total, signage.Tally{})}
	}
	for i, line := range r.lines {
		block.Rows = append(block.Rows, m.playsRow(strconv.Itoa(i), t.Rows[i], line.Tally))
	}
	return block
}

// playsRow returns a row of a name and three numbers. sum gives the values by which those three sort.
func (m *Model) playsRow(id string, cells []phrase.Cell, sum signage.Tally) page.Row {
	texts := builder.Map(cells, func(c phrase.Cell) phrase.Text { return phrase.Literal(i18n.Cell(m.env.Lang, c)) })
	return page.Row{ID: id, Text: texts[0], Cells: []page.Cell{
		{Text: texts[1], Order: int64(sum.Times)},
		{Text: texts[2], Order: int64(sum.Seconds)},
		{Text: texts[3], Order: int64(sum.Cut)},
	}}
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
	groupingName := func(by grouping) phrase.Text { return phrase.T(by.heads()[0]) }
	pb.Select("by", "plays.field_by", builder.OneOf(r.by, setGrouping, groupingName, byItem, byScreen, byUnit)).HalfWidth = true
}

// saveButton returns a button that asks for a file name, and then saves the plays to that file with
// the given grouping.
func (pb *pageBuilder) saveButton(id, label string, by grouping) screen.Item {
	r := pb.report
	pb.On(id, func(f page.FileChosen) {
		lines, partial := countPlays(pb.reportedPlays(), r.from, r.to, by)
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
