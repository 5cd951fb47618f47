package screens

import (
	"cmp"
	"slices"
	"strconv"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// These pages list the alerts that have been raised, and end one. An alert with a Source is an official
// warning that an outside source has raised. An all-clear is a short alert that says that the danger is
// over. A screen that has shown an alert is called lit.

// alertPhase says where an alert is in its life.
type alertPhase int

const (
	alertAhead   alertPhase = iota // an official warning that has not begun
	alertInForce                   // the screens show it
	alertEnded                     // somebody has ended it
	alertExpired                   // its time is up
)

func phaseOf(a signage.Alert, now queue.Moment) alertPhase {
	if a.Ended != 0 {
		return alertEnded
	}
	if a.Until <= now {
		return alertExpired
	}
	if isAhead(a, now) {
		return alertAhead
	}
	return alertInForce
}

// isOver reports whether an alert can no longer be shown.
func isOver(a signage.Alert, now queue.Moment) bool {
	phase := phaseOf(a, now)
	return phase == alertEnded || phase == alertExpired
}

// isAhead reports whether an alert is an official warning that has not begun, or was ended before it began.
func isAhead(a signage.Alert, now queue.Moment) bool {
	return a.Source != "" && a.From > cmp.Or(a.Ended, now)
}

func (m *Model) alertState(a signage.Alert) phrase.Text {
	switch phaseOf(a, m.env.Now) {
	case alertEnded:
		return phrase.T("alert.state_ended", "Time", m.momentText(a.Ended))
	case alertExpired:
		return phrase.T("alert.state_over", "Time", m.momentText(a.Until))
	case alertAhead:
		return phrase.T("alert.state_ahead", "Time", m.momentText(a.From))
	}
	if a.UntilEnded() {
		return phrase.T("alert.state_open")
	}
	return phrase.T("alert.state_in_force", "Time", m.momentText(a.Until))
}

// alertsInForce returns the alerts in force. Alerts raised by people come before official warnings,
// and within each group the newest comes first.
func (m *Model) alertsInForce() (own []signage.Alert) {
	var warnings []signage.Alert
	for _, a := range slices.Backward(m.state.Alerts) {
		if phaseOf(a, m.env.Now) != alertInForce || a.AllClear {
			continue
		}
		if a.Source != "" {
			warnings = append(warnings, a)
		} else {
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

// alertTable adds a table of alerts, each with its state and its count of lit screens.
func (pb *pageBuilder) alertTable(all []signage.Alert, pick func(signage.AlertID)) *page.Block {
	rows := builder.Map(all, func(a signage.Alert) page.Row {
		state := stateCell(pb.alertState(a), !isOver(a, pb.env.Now))
		lit := page.Cell{Order: int64(len(a.Lit))}
		state.Order = int64(a.From) // The column sorts by time, not by severity.
		if !isAhead(a, pb.env.Now) {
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
	if !isOver(a, pb.env.Now) {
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
	if isOver(a, pb.env.Now) {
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
		pb.onSecondPress(id, phrase.T(prompt), func() { pb.endAlert(end) })
	})
}

// endAlert sends end at once, even if an earlier command has had no answer.
func (m *Model) endAlert(end signage.EndAlert) {
	m.restartEmergency(atAlertStatus)
	m.request(m.emergency.Send(job{notice: phrase.T("alert.line_ended")}, end)...)
}

// translated returns a text of the catalogue in all languages.
func translated(key string) signage.Text {
	t := phrase.T(key)
	return signage.Text{PL: i18n.Localize("pl", t), EN: i18n.Localize("en", t), UK: i18n.Localize("uk", t)}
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
