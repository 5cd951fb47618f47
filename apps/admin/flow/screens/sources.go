package screens

import (
	"cmp"
	"slices"
	"time"

	"okienko/apps/admin/flow/tableform"
	"okienko/internal/sheets/table"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// sourcesPage lists the outside sources from which screens get data, such as weather or a calendar, beside the details of
// the selected one. If the selected source is gone, the first takes its place.
func (pb *pageBuilder) sourcesPage() {
	all := pb.state.Sources
	chosen := selectedIndex(all, func(v signage.Source) bool { return v.ID == pb.source })
	// The buttons "add" and "change" share one keyboard shortcut. It is "add" that has it until the user picks a row.
	addShortcut, _ := pb.firstKeys()
	whyNot := pb.refusalText(signage.SetSource{Origin: signage.Origin{Unit: pb.firstUnitForSources()}})
	pb.HeaderButton(pb.buttonUnless(whyNot, string(atAddSource), "screens.page.source_add", pb.addSource), addShortcut)
	// A row warns if its source is failing or unconfirmed. Unconfirmed means that screens show its table in place of a
	// chart, until an editor has checked the data.
	rows := builder.Map(all, func(v signage.Source) page.Row {
		return page.Row{
			ID:   string(v.ID),
			Text: phrase.Literal(v.Name),
			On:   v.ID == all[chosen].ID,
			Cells: []page.Cell{
				stateCell(pb.sourceState(v), v.Failing != 0 || pb.isUnconfirmed(v)),
			},
		}
	})

	pick := func(i int) {
		pb.source = all[i].ID
		pb.isPicked = true
	}
	table := pb.Table("source_list", rows, pick, "screens.head_source", "screens.head_state")
	table.Empty = phrase.T("screens.sources_how")
	table.Filter = len(all) > maxUnfilteredRows

	if len(all) == 0 {
		pb.SmallPrint(whyNot)
		return
	}

	pb.Page.LeftShare = tableShare
	pb.Page.Focus = table.ID
	pb.PressOnOpen(table.ID, string(atSourceForm))
	pb.UseRightColumn()
	pb.sourceDetails(all[chosen])
	table.Items = pb.Page.Buttons // the row offers the buttons that sourceDetails has just added
}

// sourceState says what a source last returned, or since when fetching it fails. s.Failing is the
// time since which fetching fails, and s.Answered is the time of the last success. Each is zero if
// there is no such time.
func (m *Model) sourceState(s signage.Source) phrase.Text {
	const overdue = 10 * time.Minute
	switch {
	case s.Failing != 0:
		return phrase.T("screens.source_failing", "Time", m.momentText(s.Failing))
	case s.Answered == 0:
		return phrase.T("screens.source_new")
	case m.env.Now > s.Answered.Add(s.Format.Every()+overdue):
		return phrase.T("screens.source_overdue", "Time", m.momentText(s.Answered))
	}

	answered := phrase.T("screens.source_answered", "Time", m.momentText(s.Answered), "What", m.localize(m.answerSummary(s)))
	hasNote := slices.ContainsFunc(s.Data.Notes, func(n signage.Note) bool { return !table.IsRoutineNote(n) })
	if m.isUnconfirmed(s) || hasNote || len(s.Sample) > 0 {
		return phrase.T("feeds.noted", "State", m.localize(answered))
	}
	return answered
}

// answerSummary says in a few words what the last successful fetch of a source returned.
func (m *Model) answerSummary(s signage.Source) phrase.Text {
	d := s.Data
	switch {
	case d.Weather != nil && d.Weather.Forecast:
		return phrase.Literal(cmp.Or(d.Weather.Station, s.Name))
	case d.Weather != nil:
		return phrase.T("screens.told_station", "Station", d.Weather.Station)
	case d.Air != nil:
		return phrase.T("screens.told_station", "Station", d.Air.Station)
	case s.Format.Feeds(signage.Warnings):
		over := func(w signage.Warning) bool { return w.Until != 0 && w.Until <= m.env.Now }
		if n := len(slices.DeleteFunc(slices.Clone(d.Warnings), over)); n > 0 {
			return phrase.Plural("screens.told_warnings", n)
		}
		return phrase.T("screens.told_no_warnings")
	}
	return phrase.Plural("screens.told_entries", len(d.News)+len(d.Events)+len(d.Table.Rows))
}

// isUnconfirmed reports whether screens show a source's table in place of a chart, because no
// editor has checked its data yet.
func (m *Model) isUnconfirmed(v signage.Source) bool {
	return tableform.IsChartUnconfirmed(v, m.state.Items)
}
