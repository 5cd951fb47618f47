package planeditor

import (
	"strconv"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/listform"
	"okienko/apps/admin/flow/setup/preview"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// This file has the small pages under the sidebar's Settings. The brand and the rules have their own files.

// officePage is the form with the office's name, language and the like, beside a sample ticket and the
// revision of the plan in force.
func officePage(pg *listform.Page) {
	pg.Tabs()
	pg.SingleForm()
	if pg.OnlyFields {
		return
	}

	looks(pg, previewer(pg).Ticket(forms.FirstService(pg.Plan))...)
	untranslatedNote(pg)
	revision := page.Row{Text: phrase.T("setup.fact_revision"), End: phrase.Literal(strconv.Itoa(pg.Base.Revision))}
	pg.Add(page.Block{Kind: page.LabelValues, ID: "about", Rows: []page.Row{revision}})
}

// untranslatedNote warns how many names lack a text in the language that the draft gives the office.
func untranslatedNote(pg *listform.Page) {
	lang := pg.Plan.Lang()
	missing := 0
	for _, p := range pg.Draft.Problems() {
		if p.Fault == plan.NotIn(lang) {
			missing++
		}
	}
	if missing > 0 && lang != pg.Base.Lang() {
		text := phrase.T("language.names_missing", "In", i18n.InLanguage(pg.Lang, lang), "Number", strconv.Itoa(missing))
		pg.Note(page.Warning, text).ID = "untranslated"
	}
}

// privacyPage is the form with the facts about personal data, beside the notice that residents will read.
func privacyPage(pg *listform.Page) {
	pg.Tabs()
	pg.SingleForm()
	if pg.OnlyFields {
		return
	}

	pg.Body(phrase.T("setup.privacy_how"))
	pg.SmallPrint(phrase.T("setup.privacy_review"))
	pg.Add(page.Block{Kind: page.Note, ID: "clause", Glyph: "document", Text: phrase.T("setup.privacy_clause")})
	pg.AddAll(previewer(pg).PrivacyNotice()...)
}

// pronunciationPage is the table of words that the voice says in a special way, beside the selected word's
// form and a button that plays it.
func pronunciationPage(pg *listform.Page) {
	pg.ItemTable(listform.Table{})
	if !pg.HasItem {
		return
	}

	pg.ItemBesideTable(listform.Form{})
	if !pg.OnlyFields {
		listenButton(pg, preview.Previewer.PronunciationSound)
	}
}
