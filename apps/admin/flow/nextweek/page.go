package nextweek

import (
	"strconv"

	"okienko/apps/admin/flow/saving"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/staffing"
)

// This file draws the page about next week: advice on where to open or spare a desk, and a table of the waits
// that are expected. An outlook is a department's expected wait on one day. It misses the target if it is
// longer than the plan allows.

// Page describes what the section shows.
func (m Model) Page(w section.Env) page.Page {
	m.env = w
	return m.buildPage().Page
}

// pageBuilder builds the page, and binds each control to its action on the model.
type pageBuilder struct {
	*Model
	*builder.Builder
	Page    page.Page
	intents []Intent
}

// buildPage builds the page.
func (m *Model) buildPage() *pageBuilder {
	pb := &pageBuilder{Model: m}
	pb.Page = page.Page{
		Name:     name,
		Title:    phrase.T("frame.next_week"),
		Subtitle: phrase.Literal(m.period(m.monday())),
		Line:     m.nav.StatusLine(),
	}
	pb.Builder = builder.New(&pb.Page)
	if state := m.weekState(); state != weekReady {
		pb.Add(page.Block{Kind: page.Body, ID: "about", Text: phrase.T("nextweek.about")})
		pb.Add(m.whyNoFigures(state))
		return pb
	}

	pb.addExportButtons()
	pb.Page.Menu = append(pb.Page.Menu, pb.Button("target", phrase.T("nextweek.change"), func() {
		pb.intents = []Intent{section.Open{NavItem: section.Settings, Item: "rules/order"}}
	}))
	pb.addWeek()
	return pb
}

func (pb *pageBuilder) addExportButtons() {
	file := "okienko-" + pb.lastRequest.First.String()
	pb.HeaderButton(pb.Bind(page.Primary("print", phrase.T("nextweek.print"), ""), func() {
		pb.intents = pb.record(saving.Print{ID: name, Name: file, Document: pb.document(), Lang: pb.env.Lang})
	}), "Ctrl+P")
	pb.HeaderButton(pb.Button(pdfID, phrase.T("nextweek.pdf"), func() {
		pb.intents = []Intent{saving.ChoosePath(pdfID, phrase.T("nextweek.save"), pb.env.Folder, file, saving.PDF)}
	}), "")
}

// addWeek adds the advice, and the waits that it rests on.
func (pb *pageBuilder) addWeek() {
	pb.UseColumn(&pb.Page.Top)
	for i, sentence := range pb.advice() {
		kind := page.Body
		if i == 0 {
			kind = page.Lead
		}
		pb.Add(page.Block{Kind: kind, ID: "advice_" + strconv.Itoa(i), Text: sentence})
	}

	legend := pb.waitsLegend()
	if pb.needsMoreThanUsual() {
		legend = append(legend, phrase.T("nextweek.see_printout"))
	}
	pb.Add(page.Block{Kind: page.Body, ID: "legend", Text: pb.joined(legend)})

	pb.UseColumn(&pb.Page.Left)
	pb.Add(pb.weekTable())
	pb.Add(page.Block{Kind: page.SecondaryText, ID: "basis", Text: pb.joined(pb.basisText())})
}

// whyNoFigures returns the block that explains a state other than weekReady.
func (m Model) whyNoFigures(state weekState) page.Block {
	why := page.Block{Kind: page.Note, ID: "why"}
	switch state {
	case weekForbidden:
		why.Severity = page.Warning
		why.Text = phrase.T("pastdays.no_right")
	case weekFailed:
		why.Severity = page.Warning
		why.Text = phrase.T(m.failure)
	case weekInWork:
		why.Kind = page.SecondaryText
		why.Text = phrase.T("nextweek.working", "Percent", strconv.Itoa(m.percent))
	case weekTooFewDays:
		why.Text = phrase.T("nextweek.too_short", "Needed", strconv.Itoa(staffing.FewestDays), "Had", strconv.Itoa(m.pastDays()))
	case weekClosed:
		why.Text = phrase.T("nextweek.closed")
	case weekTooFewVisits:
		why.Text = phrase.T("nextweek.too_little")
	}
	return why
}

// weekTable returns the table of waits, with a row for each department and a column for each day.
func (m Model) weekTable() page.Block {
	table := page.Block{
		Kind:       page.Table,
		ID:         "week",
		HidesLabel: true,
		Text:       phrase.T("nextweek.whole"),
		Columns:    []page.Column{{Header: phrase.T("nextweek.department")}},
	}
	for _, d := range m.week.Days {
		table.Columns = append(table.Columns, page.Column{Header: m.dayName(d.Date)})
	}

	for i := range m.week.Departments {
		d := &m.week.Departments[i]
		row := page.Row{Text: phrase.Literal(m.departmentName(d.ID)), Cells: make([]page.Cell, len(m.week.Days))}
		if d.TooLittle { // too few past visits for a forecast
			row.Cells[0] = page.Cell{Text: phrase.T("nextweek.few_visits"), Tone: page.Dim}
		}
		for day, outlook := range d.Days {
			row.Cells[day] = page.Cell{Text: m.waitsText(outlook), Order: int64(outlook.Expected)}
			opensDesk := m.week.Open.Department == d.ID && m.week.Open.Day == day
			keepsMissing := d.Missed != staffing.NoMiss && outlook.Miss != staffing.NoMiss
			if outlook.Miss == staffing.LargeMiss {
				row.Cells[day].Tone = page.Bad
			} else if opensDesk || keepsMissing { // the advice is about it
				row.Cells[day].Tone = page.Strong
			}
		}
		table.Rows = append(table.Rows, row)
	}
	return table
}
