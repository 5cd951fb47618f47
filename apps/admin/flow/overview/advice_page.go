package overview

import (
	"slices"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/advice"
	"okienko/office/forecast"
)

// The overview advises the manager how to shorten a long queue, by one change in staffing, called a
// move. This file explains that advice. A simulation gives an effect for each department: its mean wait
// without the move, and with it.

// advicePage explains the advice.
func (pb *pageBuilder) advicePage() {
	pb.FooterButton(pb.backButton(), page.BackKey)
	a := pb.advisor.Advice
	if !pb.advisor.isReady() { // it has just been followed
		return
	}

	for _, e := range a.Effects {
		if e.Department == advice.QueueOf(a.Move) { // The overview's figure is smoothed. This one must match the table.
			a.Minutes = max(0, wholeMinutes(e.Without)-wholeMinutes(e.With))
		}
	}

	effects := pb.gainsAndLosses(a)
	assumption := phrase.T("advice.how_help")
	if !slices.ContainsFunc(a.Effects, advice.Loses) {
		effects += " " + pb.localize(phrase.T("advice.nobody_loses"))
	}
	if a.Desk != "" {
		assumption = phrase.T("advice.how_desk")
	}

	pb.Page.Help = "advice"
	pb.Page.Focus = builder.BackID
	pb.Heading(pb.adviceText(a))
	pb.Body(phrase.Literal(effects))
	pb.Add(pb.effectsTable(a))
	pb.SmallPrint(phrase.T("advice.rule"))
	pb.SmallPrint(phrase.T("advice.how"))
	pb.SmallPrint(assumption)
	pb.FooterButton(pb.followButton(a.Move), "")
}

// effectsTable shows the waits with and without the advised move, in the departments that it concerns.
func (m Model) effectsTable(a advice.Advice) page.Block {
	table := page.Block{Kind: page.Table, ID: "effects", FullHeight: true, Columns: []page.Column{column("department")}}
	for _, head := range []string{"people", "without", "with"} {
		table.Columns = append(table.Columns, page.Column{Header: phrase.T("advice.head." + head), Number: true})
	}

	for _, e := range a.Effects {
		if e.Department != a.Department && e.Department != a.Helps && !advice.Loses(e) {
			continue
		}
		row := page.Row{ID: string(e.Department), Text: phrase.Literal(m.shortNameOf(e.Department))}
		row.Cells = []page.Cell{{Text: phrase.Literal(itoa(peopleOf(e))), Order: int64(peopleOf(e))}}
		for _, wait := range []time.Duration{e.Without, e.With} {
			row.Cells = append(row.Cells, page.Cell{Text: briefMinutes(wholeMinutes(wait)), Order: int64(wait)})
		}
		table.Rows = append(table.Rows, row)
	}
	return table
}

// gainsAndLosses says what the advice would save, and who would lose by it.
func (m Model) gainsAndLosses(a advice.Advice) string {
	text := m.localize(phrase.Plural("advice.saves", a.Minutes))
	if a.Minutes == 0 {
		text = m.localize(phrase.T("advice.saves_little"))
	}

	gaining, losing := 0, 0
	for _, e := range a.Effects {
		switch {
		case advice.Loses(e):
			losing += peopleOf(e)
			text += " " + m.localize(phrase.Plural("advice.loses", wholeMinutes(-e.Saves()), "Department", m.shortNameOf(e.Department)))
		case e.Department == advice.QueueOf(a.Move) && a.Minutes > 0:
			gaining += peopleOf(e)
		}
	}

	if losing > 0 { // minutes alone read as a loss when many gain a little
		text += " " + m.localize(phrase.T("advice.people", "Gaining", itoa(gaining), "Losing", itoa(losing)))
	}
	return text
}

// peopleOf returns the number of residents whom an effect concerns.
func peopleOf(e forecast.Effect) int { return e.Waiting + e.Coming }

func wholeMinutes(d time.Duration) int { return int(d.Round(time.Minute).Minutes()) }
