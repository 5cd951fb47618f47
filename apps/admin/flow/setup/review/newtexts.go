package review

import (
	"slices"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// Residents read the names in a plan, in three languages. The review mentions each text that cannot be
// printed or lacks a translation, unless the plan in force already has that text.

// flawedText is a text with one of those flaws.
type flawedText struct {
	path string // of its item or field
	text string
	key  string // identifies it in any plan
}

// newTextRows returns a row for each flawed text that the next plan introduces.
func (r Review) newTextRows() (rows []page.Row) {
	for _, t := range onlyIn(unprintable(r.Next), unprintable(r.Base)) {
		rows = append(rows, r.warningRow(t.path, forms.UnprintableError(t.text), ""))
	}

	why := phrase.T("language.only", "In", i18n.InLanguage(r.Lang, r.Next.Lang()))
	for _, t := range onlyIn(untranslated(r.Next), untranslated(r.Base)) {
		rows = append(rows, page.Row{
			ID:    t.path,
			Glyph: "globe",
			Text:  forms.NameAt(r.Next, t.path, r.Lang),
			Cells: []page.Cell{{Text: why}, {}, forms.TextCell(t.text)},
		})
	}
	return rows
}

// onlyIn returns the texts of some that are not among others.
func onlyIn(some, others []flawedText) []flawedText {
	known := make(map[string]bool, len(others))
	for _, t := range others {
		known[t.key] = true
	}
	return slices.DeleteFunc(some, func(t flawedText) bool { return known[t.key] })
}

// unprintable returns the texts with characters that cannot be shown to residents.
func unprintable(p *plan.Plan) (all []flawedText) {
	for _, u := range p.Unseen() {
		all = append(all, flawedText{path: u.Path, text: u.Text, key: u.Text})
	}
	return all
}

// untranslated returns the texts for residents that lack a translation.
func untranslated(p *plan.Plan) (all []flawedText) {
	add := func(path, id string, texts ...plan.Names) {
		for _, t := range texts {
			lacksLanguage := t.PL == "" || t.EN == "" || t.UK == ""
			if t.Only(p.Lang()) != "" && lacksLanguage {
				all = append(all, flawedText{path: path, text: t.Main(), key: id + " " + t.Main()})
			}
		}
	}

	for i, d := range p.Departments {
		add(forms.ItemPath("departments", i), string(d.ID), d.Name, d.Short, d.Floor)
	}
	for i, s := range p.Services {
		add(forms.ItemPath("services", i), string(s.ID), append([]plan.Names{s.Name}, s.Bring...)...)
	}
	add("priority", "priority", p.Priority)
	for i, item := range p.Menu {
		add(forms.ItemPath("menu", i), "menu", item.Name)
	}
	return all
}
