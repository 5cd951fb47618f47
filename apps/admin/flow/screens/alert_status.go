package screens

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/signage"
)

// These pages show an alert after it has been raised: whether it is in force, and which screens
// have shown it. A screen that has shown an alert is called lit, and a screen that should have
// shown it but has not is unlit.

// alertsInForce returns the alerts in force. Alerts raised by people come before official warnings,
// and within each group the newest comes first.
func (m *Model) alertsInForce() (own []signage.Alert) {
	var warnings []signage.Alert
	for _, a := range slices.Backward(m.state.Alerts) {
		switch {
		case m.isOver(a) || m.isAhead(a) || a.AllClear: // not in force
		case a.Source != "":
			warnings = append(warnings, a)
		default:
			own = append(own, a)
		}
	}
	return append(own, warnings...)
}

func (m *Model) titleOf(a signage.Alert) phrase.Text {
	title := a.TitleIn(m.env.Lang, m.plan.Language)
	if a.Drill {
		title = m.localize(phrase.T("alert.drill_of", "Title", title))
	}
	return phrase.Literal(title)
}

// litText says how many of an alert's screens have shown it.
func (m *Model) litText(a signage.Alert) phrase.Text {
	if len(a.Lit) == 0 && m.hasNoScreens(a) {
		return phrase.T("noscreens.none")
	}
	return phrase.T("alert.lit", "Some", strconv.Itoa(len(a.Lit)), "All", strconv.Itoa(len(a.Lit)+len(m.state.Unlit(a))))
}

// isOver reports whether an alert can no longer be shown.
func (m *Model) isOver(a signage.Alert) bool { return a.Ended != 0 || a.Until <= m.env.Now }

// isAhead reports whether an alert is an official warning that has not begun, or was ended before it began.
func (m *Model) isAhead(a signage.Alert) bool {
	return a.Source != "" && a.From > cmp.Or(a.Ended, m.env.Now)
}

func (m *Model) alertState(a signage.Alert) phrase.Text {
	switch {
	case a.Ended != 0:
		return phrase.T("alert.state_ended", "Time", m.momentText(a.Ended))
	case m.isOver(a):
		return phrase.T("alert.state_over", "Time", m.momentText(a.Until))
	case m.isAhead(a):
		return phrase.T("alert.state_ahead", "Time", m.momentText(a.From))
	case a.UntilEnded():
		return phrase.T("alert.state_open")
	}
	return phrase.T("alert.state_in_force", "Time", m.momentText(a.Until))
}

// alertTable adds a table of alerts, each with its state and its count of lit screens.
func (pb *pageBuilder) alertTable(all []signage.Alert, pick func(signage.AlertID)) *page.Block {
	rows := builder.Map(all, func(a signage.Alert) page.Row {
		state := stateCell(pb.alertState(a), !pb.isOver(a))
		lit := page.Cell{Order: int64(len(a.Lit))}
		state.Order = int64(a.From) // The column sorts by time, not by severity.
		if !pb.isAhead(a) {
			lit.Text = phrase.Literal(strconv.Itoa(len(a.Lit)) + "/" + strconv.Itoa(len(a.Lit)+len(pb.state.Unlit(a))))
		}
		return page.Row{ID: string(a.ID), Text: pb.titleOf(a), Cells: []page.Cell{state, lit}}
	})

	table := pb.Table("alerts", rows, func(i int) { pick(all[i].ID) }, "alert.do_open", "screens.head_state", "alert.head_lit")
	const litColumn = 2
	table.Columns[litColumn].Number = true
	return table
}

// alertsPage lists past and present alerts. It has no button to end one: thirdKey both ends an alert and opens this
// page, and may still be held down.
func (pb *pageBuilder) alertsPage() {
	all := slices.DeleteFunc(slices.Clone(pb.state.Alerts), func(a signage.Alert) bool { return a.AllClear })
	slices.Reverse(all)
	pb.Page.Subtitle = phrase.T("alert.past_how")
	pb.Page.Help = "alerts"

	table := pb.alertTable(all, builder.Setter(&pb.alert))
	table.Empty = phrase.T("alert.past_none")
	if len(all) == 0 {
		return
	}

	chosen := selectedIndex(all, func(a signage.Alert) bool { return a.ID == pb.alert })
	a := all[chosen]
	table.Rows[chosen].On = true
	pb.UseRightColumn()
	pb.Heading(pb.titleOf(a))
	pb.alertDetails(a)
	pb.deliveryReport(a)
	if !pb.isOver(a) {
		pb.FooterButton(pb.Button("prove", phrase.T("alert.do_prove"), func() { pb.showAlertStatus(a.ID) }), "")
		pb.PressOnOpen(table.ID, "prove")
	}
}

// showAlertStatus opens the status page of an alert, over the current section.
func (m *Model) showAlertStatus(id signage.AlertID) {
	m.alert = id
	m.isAlerting = true
	m.restartEmergency(atAlertStatus)
}

// alertStatusPage shows which screens have an alert, and lets the user end it.
func (pb *pageBuilder) alertStatusPage() {
	a, _ := pb.state.Alert(pb.alert)
	pb.Page.Title = pb.titleOf(a)
	pb.Page.Subtitle = pb.alertState(a)
	pb.Page.Bar = pb.litText(a)
	const reportShare = 0.7 // of the page's width
	pb.Page.LeftShare = reportShare

	pb.deliveryReport(a)
	pb.UseRightColumn()
	pb.alertDetails(a)

	pb.FooterButton(pb.Back(func() { pb.isAlerting = false }), page.BackKey)
	if pb.isOver(a) {
		return
	}

	end := signage.EndAlert{Alert: a.ID}
	prompt := "alert.line_end_sure"
	pb.SmallPrint(pb.refusalText(end))
	// An alert that stops the calls gets two buttons: one ends it quietly, and the main one adds an all-clear.
	if a.StopsCalls() && pb.level >= feature.AllClear {
		pb.FooterButton(pb.endButton("end_quietly", "allclear.do_without", prompt, end), "")
		end.AllClear = signage.AllClear{Title: translated("allclear.title"), Text: translated("allclear.text")}
		prompt = "allclear.sure"
	}
	pb.PrimaryButton(pb.endButton("end", "alert.do_end", prompt, end), thirdKey)
}

// endButton returns a button that ends an alert at the second press. The first press shows prompt,
// a catalogue key.
func (pb *pageBuilder) endButton(id, label, prompt string, end signage.EndAlert) screen.Item {
	return pb.buttonUnless(pb.refusalText(end), id, label, func() {
		isConfirmed := pb.confirm(id, phrase.T(prompt))
		if isConfirmed {
			pb.restartEmergency(atAlertStatus)
			pb.request(pb.emergency.Send(job{notice: phrase.T("alert.line_ended")}, end)...)
		}
	})
}

// translated returns a text of the catalogue in all languages.
func translated(key string) signage.Text {
	t := phrase.T(key)
	return signage.Text{PL: i18n.Localize("pl", t), EN: i18n.Localize("en", t), UK: i18n.Localize("uk", t)}
}

// deliveryReport lists the screens that have not shown an alert, and then the others, the slowest
// first.
func (pb *pageBuilder) deliveryReport(a signage.Alert) {
	unlit := pb.sortedByUnit(pb.state.Unlit(a))
	// Unless a case below applies, the alert is over and some screens never showed it.
	note := page.Block{
		Kind:     page.Note,
		ID:       "verdict",
		Severity: page.Warning,
		Glyph:    "warning",
		Text:     phrase.T("alert.unlit_past"),
	}
	switch {
	case pb.isAhead(a):
		pb.Heading(pb.alertState(a))
		return
	case len(a.Lit) == 0 && pb.hasNoScreens(a):
		pb.Heading(pb.litText(a))
		if !pb.isOver(a) {
			pb.Warning(phrase.T("noscreens.warn"))
		}
		return
	case len(unlit) == 0:
		note.Severity = page.Info
		note.Glyph = "check"
		note.Text = phrase.T("alert.all_lit")
	case !pb.isOver(a):
		note.Severity = page.Alarm
		note.Text = phrase.T("alert.unlit", "Time", pb.durationText(max(0, pb.env.Now.Since(a.From)), 0))
	}
	pb.Add(note)

	row := func(id signage.ScreenID, glyph string, shown page.Cell) page.Row {
		v, _ := pb.state.Screen(id)
		return page.Row{
			ID:    string(id),
			Glyph: glyph,
			Text:  pb.screenName(id),
			Cells: []page.Cell{shown, {Text: pb.unitName(v.Settings.Unit)}},
		}
	}

	rows := builder.Map(unlit, func(v signage.Screen) page.Row {
		return row(v.ID, "warning", stateCell(phrase.T("alert.not_shown"), true))
	})
	for _, l := range slices.Backward(a.Lit) {
		rows = append(rows, row(l.Screen, "check", page.Cell{Text: pb.delayText(l.At.Since(a.From)), Order: int64(l.At)}))
	}
	// Each alert's table has an ID of its own, so that the sorting of an earlier one cannot hide the unlit screens.
	pb.Table("lit:"+string(a.ID), rows, nil, "plays.head_screen", "alert.head_shown", "screens.field_unit")
}

func (pb *pageBuilder) alertDetails(a signage.Alert) {
	by := a.By
	if person, known := pb.plan.Person(plan.PersonID(by)); known && a.Source == "" {
		by = person.Name
	}

	if a.Source == "" {
		pb.LabelValue("alert.field_where", pb.buildingsText(a))
	}
	pb.LabelValue("alert.fact_from", phrase.Literal(pb.momentText(a.From)))
	pb.LabelValue("alert.fact_by", phrase.Literal(by))
	if allClear, given := pb.state.Alert(a.AllClearID()); given {
		pb.LabelValue("allclear.fact", pb.litText(allClear))
	}
	if n := len(a.Lit); n > 0 && len(pb.state.Unlit(a)) == 0 {
		pb.LabelValue("alert.fact_last", pb.delayText(a.Lit[n-1].At.Since(a.From)))
	}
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
