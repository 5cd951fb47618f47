package screens

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// The proof of play reports how often and for how long the screens have shown each item. This file turns
// its totals into a table, for the page and for the CSV file.

// heads returns the catalogue keys of the columns that say what a row is about.
func (by grouping) heads() []string {
	switch by {
	case byItem:
		return []string{"plays.head_item"}
	case byScreen:
		return []string{"plays.head_screen"}
	case byUnit:
		return []string{"plays.head_unit"}
	}
	return []string{"plays.head_day", "plays.head_item", "plays.head_screen", "plays.head_unit"}
}

// table returns lines as a table with headers and a total.
func (m *Model) table(lines []playTotal, by grouping) screen.Table {
	var t screen.Table
	for _, head := range append(by.heads(), "plays.head_times", "plays.head_minutes", "plays.head_cut") {
		t.Columns = append(t.Columns, screen.Column{Header: phrase.T(head)})
	}

	var total signage.Tally
	screenNames := map[signage.ScreenID]phrase.Text{"": {}} // each is looked up once; "" is no single screen
	for _, line := range lines {
		if _, known := screenNames[line.screen]; !known {
			screenNames[line.screen] = m.screenName(line.screen)
		}
		about := m.subjectCells(by, line.playSubject, screenNames[line.screen])
		t.Rows = append(t.Rows, append(about, tallyCells(line.Tally)...))
		total = total.Plus(line.Tally)
	}
	t.Total = append([]phrase.Cell{phrase.TextCell(phrase.T("plays.total"))}, tallyCells(total)...)
	return t
}

// subjectCells returns a row's cells under [grouping.heads].
func (m *Model) subjectCells(by grouping, s playSubject, screenName phrase.Text) []phrase.Cell {
	item := phrase.TextCell(itemName(s.label))
	onScreen := phrase.TextCell(screenName)
	unit := phrase.TextCell(m.unitName(s.unit))

	switch by {
	case byItem:
		return []phrase.Cell{item}
	case byScreen:
		return []phrase.Cell{onScreen}
	case byUnit:
		return []phrase.Cell{unit}
	}
	return []phrase.Cell{periodCell(s.period), item, onScreen, unit}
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
