package setup

import (
	"slices"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// Every name that residents see has a Polish, an English and a Ukrainian text. The text in the
// office's language is the main one, and the others are its translations.

// languages lists the languages of a name, in the order of its fields.
var languages = plan.Languages("")

func languageName(lang string) phrase.Text { return phrase.T("setup.language." + lang) }

// officeLang returns the language of the draft, or of the office that the guide describes.
func (m Model) officeLang() string {
	if m.nav.Contains(guidePageID) {
		return m.guide.lang()
	}
	return m.draft.Lang()
}

// tabLanguages returns the languages in the order of a field's tabs: the office's first.
func (m Model) tabLanguages() []string { return plan.Languages(m.officeLang()) }

// editedLang returns the language of the names that forms show.
func (m Model) editedLang() string { return m.tabLanguages()[m.langTab] }

// language adds the fields for the office's language and time zone.
func (f *form) language() {
	language := f.selectFixed("language", languageOptions(), (*plan.Plan).Lang, (*plan.Plan).SetLang)
	language.hintKey = "language.hint"
	f.selectOne("zone", func(p *plan.Plan) []option { return zoneOptions(p.Zone) }, func(p *plan.Plan) *string { return &p.Zone })
}

func languageOptions() (all []option) {
	for _, lang := range languages {
		all = append(all, option{id: lang, text: languageName(lang)})
	}
	return all
}

// zoneOptions returns the time zones to choose from, including chosen even if it is not a usual
// choice.
func zoneOptions(chosen string) (all []option) {
	names := plan.Zones()
	if chosen != "" && !slices.Contains(names, chosen) {
		names = append([]string{chosen}, names...)
	}
	for _, z := range names {
		all = append(all, option{id: z, text: phrase.Literal(strings.ReplaceAll(z, "_", " "))})
	}
	return all
}

// untranslatedNote warns how many names lack a text in the language that the draft gives the
// office. The review lists them.
func (pb *pageBuilder) untranslatedNote() {
	lang := pb.draft.Lang()
	n := 0
	for _, p := range pb.validation.problems {
		if p.Fault == plan.NotIn(lang) {
			n++
		}
	}

	if n > 0 && lang != pb.base.Lang() {
		pb.Note(page.Warning, phrase.T("language.names_missing", "In", i18n.InLanguage(pb.lang, lang), "Number", itoa(n))).ID = "untranslated"
	}
}
