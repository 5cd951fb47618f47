package flow

import (
	"okienko/internal/page"
	"okienko/internal/phrase"
	"okienko/internal/screen"
)

// Rare and emergency actions have their own page, apart from routine ones.

// moreID is the button that opens the page, and waysID is its list.
const (
	moreID = "more"
	waysID = "ways"
)

// The rows of the list.
const (
	checkRow  = "check_key"
	newKeyRow = "new_key"
	offRow    = "switch_off"
)

// moreButton returns the button for the page if this machine stores the office's data.
func (m Model) moreButton() []screen.Item {
	if !m.cfg.CanRescue {
		return nil
	}
	return []screen.Item{page.Button(moreID, phrase.T("admin.do_more"), "")}
}

func (m Model) morePage() page.Page {
	return page.Page{
		Title: phrase.T("admin.title_more"),
		Left: []page.Block{{Kind: page.List, ID: waysID, Whole: true, Rows: append(m.keyRows(),
			page.Row{ID: offRow, Glyph: "cross", Text: phrase.T("admin.way_off"), Detail: phrase.T("admin.way_off_detail")},
		)}},
		Buttons: []screen.Item{back()},
	}
}

func (m Model) moreDoes(id string) (Model, []Intent) {
	if id == backID {
		return m.turn(overview), nil
	}
	return m, nil
}

// places maps each row to the page that it opens.
var places = map[string]place{checkRow: checkingKey, newKeyRow: replacingKey, offRow: switchingOff}

func (m Model) morePicked(row string) Model {
	for _, one := range m.morePage().Left[0].Rows {
		if to := places[row]; one.ID == row && !one.Off {
			return m.turn(to)
		}
	}
	return m
}
