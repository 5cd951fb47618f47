package screens

import (
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// A unit is chosen on a page of its own, because a form has no room for the long names of many.

const unitsID = "units"

// unitRowPrefix gives the office itself, whose identifier is empty, a row that can be picked.
const unitRowPrefix = "unit:"

func (m Model) unitOpener(to place, chosen plan.UnitID) page.Block {
	return page.Block{Kind: page.Opener, ID: string(to), Text: phrase.T("screens.field_unit"), Value: m.unitName(chosen).Words}
}

func (m Model) unitsPage(units []plan.UnitID, chosen plan.UnitID) page.Page {
	row := func(u plan.UnitID) page.Row {
		return page.Row{ID: unitRowPrefix + string(u), Glyph: "building", Text: m.unitName(u), On: u == chosen}
	}
	return page.Page{
		Title:   phrase.T("screens.field_unit"),
		Left:    []page.Block{{Kind: page.List, ID: unitsID, Rows: each(units, row)}},
		Buttons: []screen.Item{back()},
	}
}

func pickedUnit(msg Msg) (_ plan.UnitID, ok bool) {
	picked, _ := msg.(page.Picked)
	id, ok := strings.CutPrefix(picked.Row, unitRowPrefix)
	return plan.UnitID(id), ok
}

func (m Model) screenUnitPage() page.Page { return m.unitsPage(m.units(), m.settings.Unit) }

func (m Model) screenUnitTakes(msg Msg) (Model, []Intent) {
	if u, ok := pickedUnit(msg); ok {
		m.settings.Unit = u
	}
	return m.turn(setting), nil
}

func (m Model) sourceUnitPage() page.Page { return m.unitsPage(m.unitsForSources(), m.origin.Unit) }

func (m Model) sourceUnitTakes(msg Msg) (Model, []Intent) {
	if u, ok := pickedUnit(msg); ok {
		m.origin.Unit = u
	}
	return m.turn(editing), nil
}
