package statistics

import (
	"math"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/internal/ui/screen"
)

// This file draws the frame of the statistics: the tabs, the buttons that export, the filters and the notes,
// and below them the summary or a topic. m.query is what the user has selected. m.shown holds the last
// figures that arrived, which may still be those of an earlier selection.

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

	if m.nav.Current() == beginID {
		pb.beginningPage()
		return pb
	}

	pb.addTabs()
	pb.addExportButtons()
	pb.UseColumn(&pb.Page.Top)
	pb.addFilters()
	pb.addNotes()
	pb.addBeginning()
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
	add := func(item string, name phrase.Text, family string) {
		all = append(all, section.Hit{Open: section.Open{NavItem: section.Statistics, Item: item}, Name: name, Family: family})
	}
	for _, t := range topics {
		add(t.id, phrase.T("figures.hit", "Topic", i18n.Localize(lang, t.name())), "topic") // "Desks" alone would hide the page that sets them up
	}
	if maySeeClerks {
		add(clerksID, phrase.T("figures.hit", "Topic", i18n.Localize(lang, phrase.T("figures.do_by.clerk"))), "topic")
	}
	for _, e := range exports {
		add(e.id, e.name(), "")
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
		typed := pb.typedDates[fromID] + " - " + pb.typedDates[toID]
		pb.addWarning(phrase.T(calendartext.ErrorKey(typed, "figures.line_wrong_date")))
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
