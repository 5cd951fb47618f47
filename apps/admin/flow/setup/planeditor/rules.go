package planeditor

import (
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/listform"
	"okienko/apps/admin/flow/setup/review"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// The rules of the queue come in fixed groups, such as the order of calls and the closing time.

// rulesPage is the table of those groups, beside the selected group's form and hints.
func rulesPage(pg *listform.Page) {
	pg.ItemTable(listform.Table{})
	pg.ItemBesideTable(listform.Form{IsFolded: func(f forms.Field) bool { return isRuleFolded(f, pg.Base) }})
	if !pg.OnlyFields {
		ruleNotes(pg, pg.List.Key(pg.Plan, pg.Index))
	}
}

// isRuleFolded reports whether a field is under "More". The weights in the order of calls are there while
// they have their defaults. The plan in force, base, decides, so that they do not move while they are typed.
func isRuleFolded(f forms.Field, base *plan.Plan) bool {
	if f.Role != forms.CallWeight {
		return f.IsRare
	}
	own, defaults := base.Rules.Filled(), plan.Rules{}.Filled()
	return own.WeightPreferential == defaults.WeightPreferential && own.WeightBooked == defaults.WeightBooked
}

// ruleNotes adds the hints and warnings under the form of a group of rules.
func ruleNotes(pg *listform.Page, group string) {
	hint := func(key string) { pg.Add(page.Block{Kind: page.SecondaryText, ID: key, Text: phrase.T(key)}) }
	switch group {
	case forms.NameRules:
		pg.AddAll(review.ErasureNotes(pg.Base, pg.Plan, pg.Office.Today())...)
		hint("names.hint")
		hint("names.hint_backups")
	case forms.PhoneRules:
		if pg.Plan.WebAddress() == "" {
			note := pg.Note(page.Warning, phrase.T("phone.needs_pages"))
			note.ID = "lacks_web"
			note.Items = []screen.Item{onlineButton(pg)}
		}
		hint("phone.hint")
	default:
		hint("setup.rules_hint")
	}
}
