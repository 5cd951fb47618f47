package statistics

import (
	"slices"
	"strconv"
	"unicode"
	"unicode/utf8"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/stats"
)

// This file makes the summary, for the screen, the printout and the workbook. It reads
// m.shown.reports, the answers to one request: parts is grouped by department (or by service within
// one), services by service, timeline by hour, day or month, and earlier is like parts for the
// period before.

// The measures of the summary: on cards, and in the table below them.
var (
	headlineMeasures = []measure{peopleServed, waitMean, servingMean, unserved}
	furtherMeasures  = []measure{issued, waitNinetieth, booked, noShows, flagged}
)

// summary returns the contents of the printed report and of the workbook's first sheet.
func (m Model) summary() *screen.Summary {
	r := &m.shown.reports[parts]
	// The rankings and the table of requests for support share a fixed number of rows on the printout.
	// The heading of each further table takes as much room as screen.RankingHead rows.
	support := m.support()
	rows := screen.RankingRows
	for _, t := range support {
		rows -= screen.RankingHead + len(t.Rows)
	}

	s := &screen.Summary{
		Name:      phrase.T("figures.topic.summary"),
		Office:    m.officeName(),
		Title:     phrase.T("figures.report"),
		Period:    m.capitalized(m.periodText()),
		Subject:   m.department(r.Department),
		CreatedAt: phrase.T("figures.made", "Date", calendartext.FormatDate(m.today())),
		Basis:     m.basisText(),
		Warnings:  m.warnings(),
		Cards:     m.cards(),
		Numbers:   m.numbers(),
		Timeline:  m.timeline(),
		HeatMap:   m.heatMap(),
		Rankings:  []screen.Table{m.ranking(parts, rows)},
		Glossary:  glossary(recordedIn(&r.All, slices.Concat(headlineMeasures, []measure{waitNinetieth}))),
	}

	const minRows, maxRows = 3, 10
	room := rows - screen.RankingHead - len(r.Rows)
	if r.By != stats.ByService && len(r.Rows) > 0 && room >= minRows { // the services get a ranking too
		s.Rankings = append(s.Rankings, m.ranking(services, min(room, maxRows)))
	}
	s.Rankings = append(s.Rankings, support...)
	return s
}

// support returns the table of requests for support, if the report has any.
func (m Model) support() []screen.Table {
	s := m.shown.reports[parts].Support
	if len(s.Requests) == 0 {
		return nil
	}
	t := screen.Table{
		Title:   phrase.T("figures.support.title"),
		Note:    phrase.T("figures.support.until", "Date", calendartext.FormatDate(dateOf(s.To))),
		Columns: []screen.Column{{}, {Header: phrase.T("figures.support.requests")}},
	}
	for _, r := range s.Requests {
		count := phrase.CountCell(r.Count)
		if r.Count == 0 { // a small count is withheld, and shown as "under" the limit
			count = phrase.TextCell(phrase.T("figures.support.under", "Number", strconv.Itoa(stats.MinShownRequests)))
		}
		t.Rows = append(t.Rows, []phrase.Cell{phrase.TextCell(phrase.T("figures.need." + string(r.Need))), count})
	}
	return []screen.Table{t}
}

func (m Model) capitalized(t phrase.Text) phrase.Text {
	text := m.localize(t)
	first, size := utf8.DecodeRuneInString(text)
	return phrase.Literal(string(unicode.ToUpper(first)) + text[size:])
}

// cards returns the headline measures, each with its change from the earlier period.
func (m Model) cards() (all []screen.Card) {
	for _, c := range headlineMeasures {
		now := c.cell(&m.shown.reports[parts].All)
		then := c.cell(&m.shown.reports[earlier].All)
		card := screen.Card{Label: c.header(), Value: phrase.Literal(m.withUnit(c, now))}
		switch by := change(now, then); {
		case !m.shown.isComparable() || then.Kind != phrase.KindNumber: // nothing to compare with
		case by.Number == 0:
			card.Change = phrase.T("figures.was", "Then", m.withUnit(c, then))
		default:
			card.Change = phrase.T("figures.changed", "By", m.signed(by), "Then", m.withUnit(c, then))
		}
		all = append(all, card)
	}
	return all
}

func (m Model) withUnit(of measure, c phrase.Cell) string {
	text := i18n.Cell(m.env.Lang, c)
	if c.Kind == phrase.KindNumber && of.unit == minutesUnit {
		text += " " + m.localize(of.unit.brief())
	}
	return text
}

func (m Model) signed(c phrase.Cell) string {
	if c.Number > 0 {
		return "+" + i18n.Cell(m.env.Lang, c)
	}
	return i18n.Cell(m.env.Lang, c)
}

func changeColumn(head string) screen.Column {
	return screen.Column{Header: phrase.T(head), Unit: percentUnit.brief(), Signed: true}
}

// numbers returns a table of the summary's measures, beside the earlier period's if that is
// comparable.
func (m Model) numbers() screen.Table {
	now, then := &m.shown.reports[parts], &m.shown.reports[earlier]
	t := screen.Table{
		Title:   phrase.T("figures.further"),
		Columns: []screen.Column{{}, {Header: periodOf(now.Query).text()}},
	}
	if m.shown.isComparable() {
		t.Columns = append(t.Columns, screen.Column{Header: periodOf(then.Query).text()}, changeColumn("figures.change"))
	}
	for _, c := range slices.Concat(headlineMeasures, recordedIn(&now.All, furtherMeasures)) {
		current, previous := c.cell(&now.All), c.cell(&then.All)
		row := []phrase.Cell{phrase.TextCell(m.heading(c.column())), current, previous, change(current, previous)}
		t.Rows = append(t.Rows, row[:len(t.Columns)])
	}
	return t
}

// timeline returns the people served by hour, day or month. Days off stay in the chart as gaps, which show the weeks.
func (m Model) timeline() screen.Table {
	r := &m.shown.reports[timeline]
	t := m.table(r, []measure{peopleServed})
	t.Title = phrase.T("figures.timeline." + string(r.By))
	t.Total = nil
	t.Chart = m.chart(r, []measure{peopleServed})
	t.Chart.Axis = phrase.Text{}
	if r.By != stats.ByDay || len(r.Rows) == 0 {
		return t
	}

	p := periodOf(r.Query)
	labels := make([]phrase.Text, p.days())
	values := slices.Repeat([]int{screen.NoValue}, p.days())
	for i := range labels {
		d := p.from.AddDays(i)
		labels[i] = phrase.Literal(strconv.Itoa(d.Day))
		if p.months() != 1 {
			labels[i] = m.axisLabel(r.By, &stats.Row{Key: d.String()})
		}
	}
	for i := range r.Rows {
		dayIndex := period{p.from, dateOf(r.Rows[i].Key)}.days() - 1
		values[dayIndex] = r.Rows[i].People
	}
	t.Chart.Form = screen.ColumnChart
	t.Chart.Labels = labels
	t.Chart.Series[0].Values = values
	return t
}
