package review

import (
	"slices"

	"okienko/apps/admin/flow/setup/changes"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/omission"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

// The review's table has a row for each problem, omission and change. A problem prevents applying a
// draft, while an omission, such as a service without a desk, does not. The ID of a row is the path of
// its value in the next plan, such as "services[2].minutes", so that the row can lead to its form.

// Rows returns the rows of the table. The review of an undo has only the changes. Texts that have stayed
// as they were come last, since they are understood only after the change that has left them behind.
func (r Review) Rows() []page.Row {
	changed := changeRows(r.changes())
	if r.Purpose == Undo {
		return changed
	}
	return slices.Concat(r.problemRows(), r.omissionRows(), r.newTextRows(), r.leftBehindRows(), changed, r.staleTextRows())
}

func (r Review) changes() []changes.Change {
	return changes.Between(r.Base, r.Next, r.Office.Activity, r.Lang)
}

var changeGlyphs = map[changes.Kind]string{
	changes.Changed:      "repeat",
	changes.Added:        "plus",
	changes.Removed:      "cross",
	changes.RemovedInUse: "repeat",
}

// changeRows returns a row for each change. An added item is followed by rows for its main fields.
func changeRows(all []changes.Change) (rows []page.Row) {
	for _, c := range all {
		row := page.Row{ID: c.Path, Glyph: changeGlyphs[c.Kind], Text: c.Item, Cells: []page.Cell{
			{Text: c.Detail}, {Text: phrase.Literal(c.Before), Tone: page.Dim}, forms.TextCell(c.After),
		}}
		if c.Kind == changes.RemovedInUse {
			row.Warn = true
			row.Cells[0].Tone = page.Bad
		}

		rows = append(rows, row)
		if c.Fields != nil {
			rows = append(rows, changeRows(c.Fields())...)
		}
	}
	return rows
}

// problemRows returns a row for each text that did not parse, and for each problem of the plan.
func (r Review) problemRows() (rows []page.Row) {
	for _, input := range r.InvalidInputs {
		rows = append(rows, r.warningRow(input.Field, phrase.T(input.Error), input.Text))
	}
	for _, p := range r.Problems {
		rows = append(rows, r.warningRow(p.Path, forms.ProblemText(p), ""))
	}
	return rows
}

// omissionRows returns a row for each omission that the draft introduces.
func (r Review) omissionRows() (rows []page.Row) {
	hasWebRow := false // one address serves all offers, so one row is enough
	for _, o := range omission.Introduced(r.Base, r.Next) {
		why := phrase.T("setup.lack_short." + string(o.Kind))
		if o.TurnsAway {
			rows = append(rows, r.warningRow(o.Path, why, ""))
		} else if o.Kind != omission.NoWebAddress {
			rows = append(rows, r.adviceRow(o.Path, "info", why))
		} else if !hasWebRow {
			hasWebRow = true
			row := r.adviceRow(o.Path, "info", phrase.T("review.awaits_address"))
			row.Text = phrase.T("review.online_booking")
			rows = append(rows, row)
		}
	}
	return rows
}

// leftBehindRows returns the hours and bookable times that have not followed the changes.
func (r Review) leftBehindRows() (rows []page.Row) {
	for _, i := range r.inconsistencies().OffersKeepingHours() {
		rows = append(rows, r.adviceRow(forms.ItemPath("appointments", i), "clock", phrase.T("facts.keeps_hours")))
	}

	for i, s := range r.Next.Services {
		_, existed := r.Base.Service(s.ID)
		if !existed && len(r.Next.Appointments) > 0 && r.Next.OffersOf(s.ID) == nil {
			row := r.adviceRow(forms.ItemPath("services", i), "calendar", phrase.T("facts.unbookable"))
			row.ID = "appointments" // where it can be made bookable
			rows = append(rows, row)
		}
	}
	return rows
}

// warningRow returns a row of the review that warns of the item or field at a path. text is the
// offending text, if any.
func (r Review) warningRow(path string, why phrase.Text, text string) page.Row {
	if f, found := forms.FieldOf(r.Next, path); found {
		why = phrase.Literal(i18n.Localize(r.Lang, f.Title()) + ": " + i18n.Localize(r.Lang, why))
	}
	return page.Row{
		ID:    path,
		Warn:  true,
		Text:  forms.NameAt(r.Next, path, r.Lang),
		Cells: []page.Cell{{Text: why, Tone: page.Bad}, {}, {Text: phrase.Literal(forms.InOneLine(text))}},
	}
}

// adviceRow returns a row about the item at a path that neither blocks the draft nor turns residents
// away. It is emphasised, since the manager knows only what she typed.
func (r Review) adviceRow(path, glyph string, advice phrase.Text) page.Row {
	return page.Row{
		ID:    path,
		Glyph: glyph,
		Text:  forms.NameAt(r.Next, path, r.Lang),
		Cells: []page.Cell{{Text: advice, Tone: page.Strong}, {}, {}},
	}
}
