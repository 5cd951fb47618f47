package screens

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/signage"
)

// The controls of alerts that have been raised.
const (
	alertsID = "alerts"
	endID    = "end"
)

// inForce returns the alerts in force: those of people before warnings, and the newest first.
func (m Model) inForce() (own []signage.Alert) {
	var warnings []signage.Alert
	for _, a := range slices.Backward(m.state.Alerts) {
		switch {
		case m.isOver(a) || m.isAhead(a):
		case a.Source != "":
			warnings = append(warnings, a)
		default:
			own = append(own, a)
		}
	}
	return append(own, warnings...)
}

// Banner returns the note about the alerts in force, which every tab shows.
func (m Model) Banner(w Window) []page.Block {
	m.win = w
	open := m.inForce()
	if len(open) == 0 {
		return nil
	}
	a := open[0]
	weight, key := page.Alarm, "alert.banner"
	if a.Source != "" {
		weight, key = page.Warning, "alert.banner_warning"
	}
	said := []phrase.Text{phrase.T(key, "Title", m.titleOf(a).Words, "Time", m.when(a.Until)), m.litText(a)}
	if len(open) > 1 {
		said = append(said, phrase.T("alert.banner_more", "Number", strconv.Itoa(len(open)-1)))
	}
	return []page.Block{{Kind: page.Note, ID: "alert_banner", Weight: weight, Glyph: "warning", Text: phrase.Words(i18n.SayAll(w.Lang, said))}}
}

func (m Model) titleOf(a signage.Alert) phrase.Text {
	title := a.Title.In(signage.Variant(m.win.Lang))
	if a.Drill {
		title = m.say(phrase.T("alert.drill_of", "Title", title))
	}
	return phrase.Words(title)
}

func (m Model) litText(a signage.Alert) phrase.Text {
	if len(a.Lit) == 0 && m.withoutScreens(a.Audience) {
		return phrase.T("noscreens.none")
	}
	return phrase.T("alert.lit", "Some", strconv.Itoa(len(a.Lit)), "All", strconv.Itoa(len(a.Lit)+len(m.state.Unlit(a))))
}

// isOver reports whether an alert can no longer be shown.
func (m Model) isOver(a signage.Alert) bool { return a.Ended != 0 || a.Until <= m.win.Now }

// isAhead reports whether an alert is a warning whose time has not come.
func (m Model) isAhead(a signage.Alert) bool {
	return a.Source != "" && a.From > cmp.Or(a.Ended, m.win.Now)
}

func (m Model) alertState(a signage.Alert) phrase.Text {
	switch {
	case a.Ended != 0:
		return phrase.T("alert.state_ended", "Time", m.when(a.Ended))
	case m.isOver(a):
		return phrase.T("alert.state_over", "Time", m.when(a.Until))
	case m.isAhead(a):
		return phrase.T("alert.state_ahead", "Time", m.when(a.From))
	}
	return phrase.T("alert.state_in_force", "Time", m.when(a.Until))
}

func (m Model) alertRow(a signage.Alert) page.Row {
	row := page.Row{ID: string(a.ID), Glyph: "clock", Text: m.titleOf(a), Detail: m.alertState(a)}
	if !m.isAhead(a) {
		row.End = phrase.Words(strconv.Itoa(len(a.Lit)) + "/" + strconv.Itoa(len(a.Lit)+len(m.state.Unlit(a))))
	}
	if !m.isOver(a) {
		row.Glyph = "warning"
	}
	return row
}

func (m Model) alertsPage() page.Page {
	rows := each(m.state.Alerts, m.alertRow)
	slices.Reverse(rows)
	about := phrase.T("alert.past_how")
	if len(rows) == 0 {
		about = phrase.T("alert.past_none")
	}
	return page.Page{
		Title:   phrase.T("alert.title_past"),
		Left:    []page.Block{{Kind: page.Body, Text: about}, {Kind: page.List, ID: alertsID, Rows: rows}},
		Buttons: []screen.Item{back()},
	}
}

func (m Model) alertsTakes(msg Msg) (Model, []Intent) {
	picked, _ := msg.(page.Picked)
	if a, known := m.state.Alert(signage.AlertID(picked.Row)); known {
		m.alert, m.over = a.ID, proving
	}
	return m, nil
}

func (m Model) proofPage() page.Page {
	a, _ := m.state.Alert(m.alert)
	p := page.Page{
		Title: m.titleOf(a), Under: m.alertState(a), Left: m.unlitBlocks(a),
		Right:   []page.Block{{Kind: page.Facts, ID: "facts", Rows: m.alertFacts(a)}},
		Buttons: []screen.Item{back()},
	}
	if len(a.Lit) > 0 {
		lit := func(l signage.Lit) page.Row {
			return page.Row{ID: string(l.Screen), Glyph: "check", Text: phrase.Words(m.win.Device(l.Screen).Name), End: m.after(l.At.Since(a.From))}
		}
		rows := each(a.Lit, lit)
		slices.Reverse(rows) // the slowest first
		p.Right = append(p.Right, page.Block{Kind: page.List, ID: "lit", Rows: rows})
	}
	if !m.isOver(a) {
		end, why := m.win.Forbids.Allow(keyed(page.Button(endID, phrase.T("alert.do_end"), "cross"), thirdKey), signage.EndAlert{Alert: a.ID})
		p.Buttons, p.Line.Text = append(p.Buttons, end), why
	} else {
		p.Top = m.Banner(m.win) // another may still fill the screens
	}
	return p
}

// unlitBlocks says how many screens have shown an alert, and names those that have not.
func (m Model) unlitBlocks(a signage.Alert) []page.Block {
	if m.isAhead(a) {
		return []page.Block{{Kind: page.Lead, Text: m.alertState(a)}}
	}
	blocks := []page.Block{{Kind: page.Lead, ID: "lit_count", Text: m.litText(a)}}
	unlit := m.byUnit(m.state.Unlit(a))
	note := page.Block{Kind: page.Note, ID: "verdict", Weight: page.Warning, Glyph: "warning", Text: phrase.T("alert.unlit_past")}
	switch {
	case len(a.Lit) == 0 && m.withoutScreens(a.Audience):
		if m.isOver(a) {
			return blocks
		}
		note.Text = phrase.T("noscreens.warn")
		return append(blocks, note)
	case len(unlit) == 0:
		return append(blocks, page.Block{Kind: page.Note, ID: "verdict", Glyph: "check", Text: phrase.T("alert.all_lit")})
	case !m.isOver(a):
		note.Weight, note.Text = page.Alarm, phrase.T("alert.unlit", "Time", m.span(max(0, m.win.Now.Since(a.From)), 0))
	}
	row := func(s signage.Screen) page.Row {
		return page.Row{ID: string(s.ID), Glyph: "screen", Text: phrase.Words(m.win.Device(s.ID).Name), Detail: m.unitName(s.Settings.Unit), Warn: true}
	}
	return append(blocks, note, page.Block{Kind: page.List, ID: "unlit", Rows: each(unlit, row)})
}

func (m Model) alertFacts(a signage.Alert) []page.Row {
	rows := []page.Row{fact("alert.fact_from", phrase.Words(m.when(a.From)))}
	by := a.By
	if person, known := m.plan.Person(plan.PersonID(by)); known && a.Source == "" {
		by = person.Name
	}
	if by != "" {
		rows = append(rows, fact("alert.fact_by", phrase.Words(by)))
	}
	if n := len(a.Lit); n > 0 {
		rows = append(rows, fact("alert.fact_last", m.after(a.Lit[n-1].At.Since(a.From))))
	}
	return rows
}

func (m Model) after(d time.Duration) phrase.Text {
	return phrase.T("alert.after", "Time", m.span(max(0, d), 1))
}

// span writes a time in seconds with some decimals, or a long one in minutes.
func (m Model) span(d time.Duration, decimals int) string {
	if d >= 2*time.Minute {
		return m.say(phrase.Plural("common.minutes", int(d/time.Minute)))
	}
	step := time.Second
	for range decimals {
		step /= 10
	}
	return m.say(phrase.T("alert.seconds", "Seconds", i18n.Number(m.win.Lang, int(d.Round(step)/step), decimals)))
}

func (m Model) proofTakes(msg Msg) (Model, []Intent) {
	switch {
	case msg != page.Pressed{ID: endID}:
		return m, nil
	case m.asked != endID:
		return m.ask(endID, phrase.T("alert.line_end_sure")), nil
	}
	return m.send(proving, phrase.T("alert.line_ended"), signage.EndAlert{Alert: m.alert})
}
