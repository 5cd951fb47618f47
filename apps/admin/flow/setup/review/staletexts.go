package review

import (
	"slices"
	"strings"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// A user who rewords a name often forgets its translations, which then keep the old meaning. This file
// finds the texts whose wording in the office's language, the main language, differs between the plan
// in force and the next plan. It then lists what has stayed as it was.

// formText is one text of a form with its translations. Each line of a multi-line field is a text.
type formText struct {
	plan.Names
	id    string // the ID of its fields, without the language
	label string // the label of its fields
	role  forms.Role
	item  string // identifies the item in any plan; items without a key share that of their list
}

// staleText is a text that still has the old meaning in one language.
type staleText struct {
	formText
	lang string
}

// staleTextRows returns a row of the review for each stale text.
func (r Review) staleTextRows() (rows []page.Row) {
	for _, stale := range withoutRepeats(staleTexts(r.Base, r.Next)) {
		title := i18n.Localize(r.Lang, phrase.T("setup.field."+stale.label))
		if stale.lang != r.Next.Lang() {
			title += " (" + i18n.Localize(r.Lang, forms.LanguageName(stale.lang)) + ")"
		}

		row := r.adviceRow(stale.id+stale.lang, "globe", phrase.T("facts.unchanged", "Field", title))
		row.Cells[2] = forms.TextCell(stale.Only(stale.lang))
		rows = append(rows, row)
	}
	return rows
}

// staleTexts returns the texts of next that have not followed a rewording. A text may be repeated.
func staleTexts(base, next *plan.Plan) (all []staleText) {
	main := next.Lang()
	before, after := formTextsOf(base, next), formTextsOf(next, base)

	// A reworded text appears twice: its old wording is in gone, and its new wording in added.
	gone := formTextsOnlyIn(before, after, main)
	added := formTextsOnlyIn(after, before, main)
	if len(gone) == 0 || len(added) == 0 {
		return nil
	}

	kept := formTextsOnlyIn(formTextsOf(next, nil), added, main)
	for _, text := range added {
		for _, old := range gone {
			if old.item == text.item && old.label == text.label {
				all = append(all, keptTranslations(old, text)...)
				all = append(all, echoesOf(old, kept, main)...)
			}
		}
	}
	return all
}

// keptTranslations returns the languages in which a reworded text still equals its old version.
func keptTranslations(old, reworded formText) (all []staleText) {
	for _, lang := range forms.Languages {
		if text := reworded.Only(lang); text != "" && text == old.Only(lang) {
			all = append(all, staleText{reworded, lang})
		}
	}
	return all
}

// echoesOf returns those of the kept texts that repeat an old name, such as a building that is named
// after the office, or that are its short form.
func echoesOf(old formText, kept []formText, main string) (all []staleText) {
	if old.role != forms.ItemName && old.role != forms.ShortName {
		return nil
	}

	for _, other := range kept {
		isCopy := other.Only(main) == old.Only(main)
		isItsShortName := old.role == forms.ItemName && other.role == forms.ShortName && other.item == old.item
		if isCopy || isItsShortName {
			all = append(all, staleText{other, main})
		}
	}
	return all
}

// withoutRepeats returns each stale text once. A department shares its floor with its desks, so they
// count as one.
func withoutRepeats(all []staleText) (distinct []staleText) {
	type key struct{ id, lang, text string }
	seen := make(map[key]bool)
	for _, stale := range all {
		k := key{stale.id, stale.lang, stale.Only(stale.lang)}
		if stale.role == forms.Floor {
			k.id = ""
		}
		if !seen[k] {
			seen[k] = true
			distinct = append(distinct, stale)
		}
	}
	return distinct
}

// formTextsOf returns the texts of p. Forms are costly to build, so it may skip the items that are
// the same in other, unless other is nil.
func formTextsOf(p, other *plan.Plan) (all []formText) {
	for _, part := range forms.Parts {
		for _, l := range part.Lists {
			all = append(all, textsInList(l, p, other)...)
		}
	}
	return all
}

// textsInList is like [formTextsOf], for one list and the lists nested in it.
func textsInList(l forms.List, p, other *plan.Plan) (all []formText) {
	for i := range l.Size(p) {
		if other != nil && l.Equal != nil && i < l.Size(other) && l.Equal(p, other, i, i) {
			continue
		}

		fields := l.Form(p, i)
		item := string(l.Kind)
		if l.Key != nil {
			item += " " + l.Key(p, i)
		}
		for k, f := range fields {
			if f.Kind == forms.ListField {
				all = append(all, textsInList(l.Inner(f.ID, i), p, nil)...)
			}

			// A text has one field for each language, and they follow each other, so they are read
			// together at the first. Keywords are skipped, since each language has keywords of its
			// own.
			if f.Lang == forms.Languages[0] && f.Role != forms.Keywords {
				for _, line := range linesIn(p, fields[k:k+len(forms.Languages)]) {
					all = append(all, formText{line, strings.TrimSuffix(f.ID, f.Lang), f.Label, f.Role, item})
				}
			}
		}
	}
	return all
}

// linesIn reads the fields of one text, one for each language, and returns its lines with their
// translations. It leaves out the lines that are empty in the office's language.
func linesIn(p *plan.Plan, fields []forms.Field) (lines []plan.Names) {
	for _, f := range fields {
		for n, line := range strings.Split(f.Get(p), "\n") {
			if n == len(lines) {
				lines = append(lines, plan.Names{})
			}
			*lines[n].At(f.Lang) = line
		}
	}
	return slices.DeleteFunc(lines, func(n plan.Names) bool { return n.Only(p.Lang()) == "" })
}

// formTextsOnlyIn returns the elements of some that have no match in others. Two texts match if
// they have the same item, label and text in lang.
func formTextsOnlyIn(some, others []formText, lang string) []formText {
	type key struct{ item, label, text string }
	keyOf := func(t formText) key { return key{t.item, t.label, t.Only(lang)} }

	has := make(map[key]bool, len(others))
	for _, t := range others {
		has[keyOf(t)] = true
	}
	return slices.DeleteFunc(slices.Clone(some), func(t formText) bool { return has[keyOf(t)] })
}
