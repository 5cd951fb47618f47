package screens

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/machines"
	"okienko/office/signage"
)

// The home page of the section lists the information screens, beside the details of the selected one.
//
// One row is always selected, at first by default. It counts as picked (isPicked) only once the user
// has chosen it. The shortcut firstKey opens the sources until then, and afterwards the settings of
// the picked screen, until Esc is pressed.
//
// Rights are checked by asking whether the rules would refuse a sample command, which is never sent.

// tableShare is the part of a page's width that the table of screens or sources takes.
const tableShare = 0.6

// homePage lists the screens beside the details of the selected one. The devices themselves are
// managed in the list of computers.
func (pb *pageBuilder) homePage() {
	sourcesKey, _ := pb.firstKeys() // empty once a row is picked
	links := []struct {
		pageID
		key string
	}{
		{atSources, sourcesKey},
		{atPlays, secondKey},
		{atAlerts, thirdKey},
	}
	for _, to := range links {
		if pb.hasPage(to.pageID) {
			pb.HeaderButton(pb.Button(string(to.pageID), title(to.pageID), func() { pb.open(to.pageID) }), to.key)
		}
	}

	empty := phrase.T("screens.add_who")
	if pb.env.Forbids(machines.InviteMachine{}) == nil {
		empty = phrase.T("screens.none")
	}

	all := pb.sortedByUnit(pb.state.Screens)
	chosen := selectedIndex(all, func(v signage.Screen) bool { return v.ID == pb.screen })
	rows := builder.Map(all, func(v signage.Screen) page.Row {
		d := pb.display(v.ID)
		return page.Row{
			ID:    string(v.ID),
			Text:  phrase.Literal(d.Name),
			On:    v.ID == all[chosen].ID,
			Cells: []page.Cell{stateCell(pb.shownNow(v, d)), {Text: pb.unitName(v.Settings.Unit)}},
		}
	})

	table := pb.Table("screens", rows, func(i int) { pb.chooseScreen(all[i].ID) }, "plays.head_screen", "screens.fact_now", "screens.field_unit")
	table.Empty = empty
	table.Filter = len(all) > maxUnfilteredRows
	const unitColumn = 2
	table.Columns[unitColumn].Extra = true

	if len(all) == 0 {
		return
	}

	pb.Page.LeftShare = tableShare
	pb.Page.Focus = "screens"

	// Opening a row leads to the screen's settings if the user may change them, and else to its playlist.
	opens := playlistID
	if pb.env.Forbids(signage.SetScreen{Screen: all[chosen].ID, Settings: all[chosen].Settings}) == nil {
		opens = string(atSettings)
	}
	pb.PressOnOpen("screens", opens)

	pb.UseRightColumn()
	contextMenu := pb.addScreenDetails(all[chosen])
	table.Items = contextMenu
	if pb.isPicked {
		pb.OnEscape(pb.back)
	}
}

// hasPage reports whether this computer offers a page. A computer that only edits content receives
// no proof of play, and cannot handle alerts.
func (m *Model) hasPage(p pageID) bool {
	if m.env.IsEditorComputer {
		return p != atPlays && p != atAlerts
	}
	return true
}

// maxUnfilteredRows is the number of rows that need no filter.
const maxUnfilteredRows = 12

func (m *Model) chooseScreen(id signage.ScreenID) {
	m.screen = id
	m.isPicked = true
}

// sortedByUnit returns screens in the order of their units.
func (m *Model) sortedByUnit(list []signage.Screen) []signage.Screen {
	units := m.units()
	return slices.SortedStableFunc(slices.Values(list), func(a, b signage.Screen) int {
		return slices.Index(units, a.Settings.Unit) - slices.Index(units, b.Settings.Unit)
	})
}
