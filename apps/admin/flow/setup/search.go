package setup

import (
	"cmp"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// The window's search finds the section's tabs, items and actions. The Item of each hit is the ID of a part
// of the plan. It may be followed by "/" and an item's key, or by "!" and a button's ID: "desks",
// "desks/desk-3" or "desks!add desks".

// Hits returns the tabs, items and actions that the window's search can find.
func (m Model) Hits() (all []section.Hit) {
	if !m.draft.HasBase() {
		return nil
	}
	for _, part := range forms.Parts {
		all = append(all, partHits(part, m.draft.Plan(), m.lang)...)
	}

	b := builder.New(new(page.Page)) // only to learn the buttons' labels, and which are enabled
	for _, button := range append(m.planActions(b), m.reviewButton(b)) {
		if !button.Off {
			all = append(all, hit(forms.PartOf(forms.OfficePart), "!"+button.ID, button.Label, ""))
		}
	}
	return all
}

func hit(part forms.Part, suffix string, name phrase.Text, keywords string) section.Hit {
	return section.Hit{Open: section.Open{NavItem: part.NavItem, Item: part.ID + suffix}, Name: name, Keywords: keywords}
}

// partHits returns the hits for a part's tab, its Add buttons and its items.
func partHits(part forms.Part, p *plan.Plan, lang string) (all []section.Hit) {
	// The search shows the sidebar's items too, and must not show one word twice.
	if i18n.Localize(lang, part.Name()) != i18n.Localize(lang, forms.TitleOf(part.NavItem)) {
		keywords := ""
		if part.ID == forms.BrandPart {
			keywords = i18n.Localize(lang, phrase.T("brand.crest")) // such as "logo"
		}
		all = append(all, hit(part, "", part.Name(), keywords))
	}

	for _, l := range part.Lists {
		if !l.IsFixed {
			all = append(all, hit(part, "!"+controls.AddID+l.Path, phrase.T("setup.add."+string(l.Kind)), ""))
		}
		if l.Key == nil || l.IsSingle {
			continue
		}
		for i := range l.Size(p) {
			item := hit(part, "/"+l.Key(p, i), l.Row(p, i, lang).Text, itemKeywords(l, p, i, lang))
			item.IsThing = true
			all = append(all, item)
		}
	}
	return all
}

// itemKeywords returns further words by which item i is found: a service's names in every language,
// and synonyms for some rules.
func itemKeywords(l forms.List, p *plan.Plan, i int, lang string) string {
	switch l.Kind {
	case forms.ServiceKind:
		s := &p.Services[i]
		return strings.Join([]string{s.Name.PL, s.Name.EN, s.Name.UK, cmp.Or(s.Keywords.Only(lang), s.Keywords.Only(p.Lang()))}, " ")
	case forms.BookingRulesKind:
		return i18n.Localize(lang, phrase.T("synonyms.booking_rules"))
	case forms.RulesKind:
		if l.Key(p, i) == forms.CloseRules {
			return i18n.Localize(lang, phrase.T("synonyms.day_ends"))
		}
	}
	return ""
}

// ReviewItem is the Item that opens the review of unapplied changes.
const ReviewItem = "review"

// onOpen shows what the Item of a section.Open names: a hit (see [Model.Hits]), a [FieldHit],
// [ReviewItem], or "offers".
func (m *Model) onOpen(item string, env section.Env) {
	if item == "" || !m.draft.HasBase() {
		return
	}
	if item == ReviewItem {
		m.openReview()
		return
	}

	if path, isPath := strings.CutPrefix(item, pathItem); isPath {
		m.goTo(path)
		return
	}
	if item == "offers" {
		item = forms.OffersPart
	}

	item, key, hasKey := strings.Cut(item, "/")
	id, button, hasButton := strings.Cut(item, "!")
	m.onEditorResult(m.editor.ShowPart(m.draft.Plan(), forms.PartOf(id)))
	switch {
	case hasKey:
		m.editor.SelectByKey(m.draft.Plan(), key)
	case hasButton:
		m.onInput(page.Pressed{ID: button}, env)
	}
}
