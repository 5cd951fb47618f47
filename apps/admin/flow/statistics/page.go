package statistics

import (
	"math"
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/internal/ui/screen"
)

// Page describes what the section shows.
func (m Model) Page(w section.Env) page.Page {
	m.env = w
	return m.buildPage().Page
}

// pageBuilder builds a page, and binds each control to its action on the model.
type pageBuilder struct {
	*Model
	*builder.Builder
	Page    page.Page
	intents []Intent
}

// apply stores the result of a control's action.
func (pb *pageBuilder) apply(m Model, intents []Intent) {
	*pb.Model = m
	pb.intents = append(pb.intents, intents...)
}

// buildPage first drops from m what the user may not see, and then builds the page.
func (m *Model) buildPage() *pageBuilder {
	*m = m.withoutForbidden()
	pb := &pageBuilder{
		Model: m,
		Page:  page.Page{Name: m.nav.Current(), Focus: periodID, Title: phrase.T("figures.title"), Line: m.nav.StatusLine()},
	}
	pb.Builder = builder.New(&pb.Page)

	if why := m.forbids(m.query); why != nil {
		pb.addWarning(refusal.Text(why))
		return pb
	}

	pb.addTabs()
	pb.addExportButtons()
	pb.UseColumn(&pb.Page.Top)
	pb.addFilters()
	pb.addNotes()
	pb.addFirstDayButton()
	pb.UseColumn(&pb.Page.Left)
	pb.addFigures()
	return pb
}

// addFigures adds the current topic's figures, or a text in their place.
func (pb *pageBuilder) addFigures() {
	if pb.shown == nil {
		if pb.failure == "" {
			pb.SmallPrint(phrase.T("figures.wait"))
		}
		return
	}
	// After a change of filters the old figures stay until the reply arrives, so the subtitle says what they cover.
	if q := pb.shown.Queries[detail]; periodOf(q) != periodOf(pb.query) || q.Department != pb.query.Department {
		pb.Page.Subtitle = phrase.Literal(pb.localize(periodOf(q).text()) + " · " + pb.localize(pb.department(q.Department)))
	} else if pb.shown.isUnfinished {
		pb.Page.Subtitle = pb.asOf()
	}

	switch {
	case !pb.tabHasData(pb.topic):
		pb.Body(phrase.T("figures.nothing"))
	case pb.topic.id == summaryID:
		pb.addSummary()
	default:
		pb.addTopic()
	}
}

// Hits lists the topics and the exports for the search.
func Hits(lang string, maySeeClerks bool) (all []section.Hit) {
	add := func(item string, name phrase.Text) {
		all = append(all, section.Hit{Open: section.Open{NavItem: section.Statistics, Item: item}, Name: name})
	}
	for _, t := range topics {
		add(t.id, phrase.T("figures.hit", "Topic", i18n.Localize(lang, t.name()))) // "Desks" alone would hide the page that sets them up
	}
	if maySeeClerks {
		add(clerksID, phrase.T("figures.hit", "Topic", i18n.Localize(lang, phrase.T("figures.do_by.clerk"))))
	}
	for _, e := range exports {
		add(e.id, e.name())
	}
	return all
}

// addTabs adds a tab for the summary, for the current topic, and for each other topic that has
// data.
func (pb *pageBuilder) addTabs() {
	for _, t := range topics {
		if t.joins != "" {
			continue
		}
		isShown := t.id == pb.topic.id
		hasFigures := pb.shown != nil && pb.tabHasData(t)
		if isShown || hasFigures || t.id == summaryID {
			const isRare = false
			pb.Tab(t.id, t.name(), isShown, isRare, func() { pb.apply(pb.withTopic(t.id).refresh()) })
		}
	}
}

func (pb *pageBuilder) addExportButtons() {
	for i, e := range exports {
		b := pb.Button(e.id, e.name(), func() {
			if pb.hasOwnDates { // dates are read on leaving their field, which a shortcut does not do
				pb.apply(pb.showTypedPeriod())
			}
			pb.apply(pb.beginExport(e.id))
		})
		b.Primary = i == 0
		b.Off = pb.shown == nil
		if i < firstInMenu {
			pb.HeaderButton(b, e.key)
		} else {
			pb.Page.Menu = append(pb.Page.Menu, builder.WithKey(b, e.key))
		}
	}
}

func (pb *pageBuilder) addWarning(t phrase.Text) { pb.Note(page.Warning, t).ID = "trouble" }

// addNotes explains figures that are absent, incomplete or not those asked for.
func (pb *pageBuilder) addNotes() {
	switch {
	case pb.hasWrongDates:
		pb.addWarning(phrase.T("figures.line_wrong_date"))
	case pb.failure != "":
		pb.addWarning(phrase.T(pb.failure))
	case pb.shown != nil && pb.gaps() != nil:
		pb.addWarning(pb.gaps()[0])
	}
	for _, kept := range pb.erasedNamesNote() {
		pb.Note(page.Info, kept).ID = "names"
	}
}

// addSummary adds the cards, the timeline, the heat map and the ranking.
func (pb *pageBuilder) addSummary() {
	cards := builder.Map(pb.cards(), func(c screen.Card) page.Row {
		return page.Row{Text: c.Label, End: c.Value, Detail: c.Change}
	})
	pb.UseColumn(&pb.Page.Top)
	pb.Add(page.Block{Kind: page.Stats, ID: "cards", Rows: cards})
	basis := i18n.LocalizeAll(pb.env.Lang, append([]phrase.Text{pb.comparisonText()}, pb.notTimed()...))
	if days, matters := pb.coverage(); matters {
		basis = days + ". " + basis
	}
	pb.Add(page.Block{Kind: page.SecondaryText, ID: "basis", Text: phrase.Literal(basis)})

	days := pb.timeline()
	pb.UseColumn(&pb.Page.Left)
	pb.Add(page.Block{Kind: page.Chart, ID: "timeline", Text: days.Title, Chart: days.Chart})
	if t := pb.heatMap(); len(t.Rows) > 0 {
		pb.UseRightColumn()
		pb.addHeatMap("heat", t)
	}

	// The table lists all departments, or all services of the chosen department.
	ranking := pb.withShortNames().ranking(parts, math.MaxInt)
	ranking.Total = nil // it is on the cards
	pb.UseColumn(&pb.Page.Bottom)
	pb.Add(pb.tableBlock(pb.topic, ranking))
}

func (pb *pageBuilder) addHeatMap(id string, t screen.Table) {
	pb.Add(page.Block{Kind: page.HeatMap, ID: id, Text: t.Title, Hint: t.Note, Sheet: page.SheetData{
		Headers: builder.Map(t.Columns, func(c screen.Column) phrase.Text { return c.Header }),
		Rows:    builder.Map(t.Rows, func(row []phrase.Cell) page.SheetRow { return page.SheetRow{Cells: row} }),
	}})
}

// addTopic adds the table and the chart of the current topic, and of the topics that share its tab.
func (pb *pageBuilder) addTopic() {
	tab := pb.topic
	outcomes, _ := findTopic(outcomeID)
	hasOutcomes := tab.id == peopleID && pb.hasData(outcomes)
	if hasOutcomes {
		tab.columns = slices.Concat(tab.columns, outcomes.columns)
	}

	table := pb.withShortNames().tableOf(tab)
	pb.Page.LeftShare = 0.66
	pb.Add(pb.tableBlock(tab, table))

	switch pb.topic.id {
	case servingID:
		for _, note := range append(pb.timedFromCall(), pb.notTimed()...) {
			pb.SmallPrint(note)
		}
	case desksID:
		for _, note := range pb.notTimed() {
			pb.SmallPrint(note)
		}
	}

	if !hasOutcomes { // with the outcomes the table needs the whole width, so the chart goes below it
		pb.UseRightColumn()
	}
	pb.addChart("chart", tab, table)
	if tab.id == waitingID {
		queue, _ := findTopic(queueID)
		pb.addChart("chart_"+queueID, queue, pb.tableOf(queue))
		if t := pb.waitMap(); len(t.Rows) > 0 {
			pb.UseColumn(&pb.Page.Bottom)
			pb.addHeatMap("wait_heat", t)
		}
		pb.addRareTopics()
	}
}

func (pb *pageBuilder) addChart(id string, of topic, t screen.Table) {
	if len(t.Chart.Labels) > 0 {
		pb.Add(page.Block{Kind: page.Chart, ID: id, Text: phrase.T("figures.chart." + of.id), Chart: t.Chart})
	}
}

// rareID is the ID of the fold that holds the least used figures.
const rareID = "rare"

// addRareTopics adds the fold of the least used figures below the waiting times.
func (pb *pageBuilder) addRareTopics() {
	var rare []topic
	for _, id := range []string{fairID, estimateID, queueID} {
		if t, _ := findTopic(id); pb.hasData(t) {
			rare = append(rare, t)
		}
	}
	if rare == nil {
		return
	}

	pb.UseColumn(&pb.Page.Bottom)
	pb.Add(page.Block{Kind: page.Fold, ID: rareID, Text: phrase.T("figures.rare"), On: pb.showsRare})
	pb.On(rareID, func(page.Pressed) { pb.showsRare = !pb.showsRare })
	if !pb.showsRare {
		return
	}

	for _, rareTopic := range rare {
		t := pb.withShortNames().tableOf(rareTopic)
		table := pb.tableBlock(rareTopic, t)
		table.FullHeight, table.Filter = true, false
		pb.Heading(rareTopic.name())
		pb.Add(table)
		switch rareTopic.id {
		case fairID:
			pb.addOvertakings()
		case estimateID:
			pb.addChart("chart_"+estimateID, rareTopic, t)
		}
		if rareTopic.id == pb.soughtRare {
			pb.Page.Focus = table.ID
		}
	}
}

func (pb *pageBuilder) addOvertakings() {
	pb.Heading(phrase.T("figures.fair_lead"))
	all := pb.overtakings()
	if all == nil {
		pb.Body(phrase.T("figures.fair_nobody"))
	}
	for _, text := range all {
		pb.Body(text)
	}
}

// heading returns a column's header with its unit.
func (m Model) heading(c screen.Column) phrase.Text {
	if c.Unit.Empty() {
		return c.Header
	}
	return phrase.Literal(m.localize(c.Header) + " (" + m.localize(c.Unit) + ")")
}

// minRowsForFilter is the number of rows from which a topic's table has a filter.
const minRowsForFilter = 16

// tableBlock returns a table for the screen, with its total first.
func (m Model) tableBlock(of topic, t screen.Table) page.Block {
	b := page.Block{
		Kind:       page.Table,
		ID:         "table_" + of.id,
		HidesLabel: true,
		Text:       t.Title,
		Filter:     of.columns != nil && len(t.Rows) >= minRowsForFilter,
	}
	for i, c := range t.Columns {
		b.Columns = append(b.Columns, page.Column{Header: m.heading(c), Number: i > 0})
	}

	add := func(id string, tone page.Tone, cells []phrase.Cell) {
		row := page.Row{
			ID:    id,
			Text:  cells[0].Text,
			Order: int64(24 * 60 * cells[0].Days), // a date or time sorts by its value in minutes
			Cells: make([]page.Cell, 0, len(cells)-1),
		}
		for i, c := range cells[1:] {
			cell := page.Cell{Text: phrase.Literal(i18n.Cell(m.env.Lang, c)), Order: int64(c.Number), Tone: tone}
			if c.Kind == phrase.KindEmpty { // a missing figure sorts below every number
				cell.Order, cell.Tone = math.MinInt32, page.Dim
			} else if t.Columns[i+1].Signed {
				cell.Text = phrase.Literal(m.signed(c))
			}
			row.Cells = append(row.Cells, cell)
		}
		b.Rows = append(b.Rows, row)
	}

	if t.Total != nil {
		add(page.TotalID, page.Strong, t.Total)
	}
	for _, row := range t.Rows {
		add("", page.Plain, row)
	}
	return b
}
