package screens

import (
	"slices"
	"strconv"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// After an alert is raised, each screen reports when it has shown it. A screen that has done so is called
// lit, and a screen that should have but has not is unlit. This file reports how far the alert has got.

// delivery says how far an alert has reached its screens.
type delivery int

const (
	deliveryAhead     delivery = iota // an official warning that has not begun
	deliveryNoScreens                 // it is for a place that has only desks and kiosks
	deliveryComplete                  // every screen has shown it
	deliveryLagging                   // it is in force, and some screens have not shown it yet
	deliveryMissed                    // it is over, and some screens never showed it
)

func (m *Model) deliveryOf(a signage.Alert) delivery {
	if isAhead(a, m.env.Now) {
		return deliveryAhead
	}
	if len(a.Lit) == 0 && m.hasNoScreens(a) {
		return deliveryNoScreens
	}
	if len(m.state.Unlit(a)) == 0 {
		return deliveryComplete
	}
	if isOver(a, m.env.Now) {
		return deliveryMissed
	}
	return deliveryLagging
}

// deliveryReport says whether all screens have shown an alert, and lists them.
func (pb *pageBuilder) deliveryReport(a signage.Alert) {
	switch pb.deliveryOf(a) {
	case deliveryAhead:
		pb.Heading(pb.alertState(a))
	case deliveryNoScreens:
		pb.Heading(pb.litText(a))
		if !isOver(a, pb.env.Now) {
			pb.Warning(phrase.T("noscreens.warn"))
		}
	case deliveryComplete:
		pb.addVerdict(a, page.Info, "check", phrase.T("alert.all_lit"))
	case deliveryLagging:
		lag := pb.durationText(max(0, pb.env.Now.Since(a.From)), 0)
		pb.addVerdict(a, page.Alarm, "warning", phrase.T("alert.unlit", "Time", lag))
	case deliveryMissed:
		pb.addVerdict(a, page.Warning, "warning", phrase.T("alert.unlit_past"))
	}
}

// addVerdict adds a note, and below it the unlit screens and then the lit ones, the slowest first.
func (pb *pageBuilder) addVerdict(a signage.Alert, severity page.Severity, glyph string, text phrase.Text) {
	pb.Add(page.Block{Kind: page.Note, ID: "verdict", Severity: severity, Glyph: glyph, Text: text})

	var rows []page.Row
	for _, v := range pb.sortedByUnit(pb.state.Unlit(a)) {
		rows = append(rows, pb.deliveryRow(v.ID, "warning", stateCell(phrase.T("alert.not_shown"), true)))
	}
	for _, l := range slices.Backward(a.Lit) {
		rows = append(rows, pb.deliveryRow(l.Screen, "check", page.Cell{Text: pb.delayText(l.At.Since(a.From)), Order: int64(l.At)}))
	}

	// Each alert's table has an ID of its own, so that the sorting of an earlier one cannot hide the unlit screens.
	pb.Table("lit:"+string(a.ID), rows, nil, "plays.head_screen", "alert.head_shown", "screens.field_unit")
}

func (m *Model) deliveryRow(id signage.ScreenID, glyph string, shown page.Cell) page.Row {
	v, _ := m.state.Screen(id)
	return page.Row{
		ID:    string(id),
		Glyph: glyph,
		Text:  m.screenName(id),
		Cells: []page.Cell{shown, {Text: m.unitName(v.Settings.Unit)}},
	}
}

// litText says how many of an alert's screens have shown it.
func (m *Model) litText(a signage.Alert) phrase.Text {
	if len(a.Lit) == 0 && m.hasNoScreens(a) {
		return phrase.T("noscreens.none")
	}
	return phrase.T("alert.lit", "Some", strconv.Itoa(len(a.Lit)), "All", strconv.Itoa(len(a.Lit)+len(m.state.Unlit(a))))
}

func (m *Model) delayText(d time.Duration) phrase.Text {
	return phrase.T("alert.after", "Time", m.durationText(max(0, d), 1))
}

// durationText formats d in seconds with the given number of decimals, or in whole minutes if it is
// long.
func (m *Model) durationText(d time.Duration, decimals int) string {
	if d >= 2*time.Minute {
		return m.localize(phrase.Plural("common.minutes", int(d/time.Minute)))
	}
	step := time.Second // becomes the value of the last digit, such as 100 ms for one decimal
	for range decimals {
		step /= 10
	}
	return m.localize(phrase.T("alert.seconds", "Seconds", i18n.Number(m.env.Lang, int(d.Round(step)/step), decimals)))
}
