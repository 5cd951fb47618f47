package forms

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// Every name that residents see has a Polish, an English and a Ukrainian text. The text in the
// office's language is the main one, and the others are its translations.

// Languages lists the languages of a name, in the order of its fields.
var Languages = plan.Languages("")

// LanguageName returns the name of a language, such as "Polish".
func LanguageName(lang string) phrase.Text { return phrase.T("setup.language." + lang) }

// language adds the fields for the office's language and time zone.
func (f *form) language() {
	language := f.selectFixed("language", LanguageOptions(), (*plan.Plan).Lang, (*plan.Plan).SetLang)
	language.Role = OfficeLanguage
	language.HintKey = "language.hint"
	f.selectOne("zone", func(p *plan.Plan) []Option { return ZoneOptions(p.Zone) }, func(p *plan.Plan) *string { return &p.Zone })
}

// LanguageOptions returns an option for each language.
func LanguageOptions() (all []Option) {
	for _, lang := range Languages {
		all = append(all, Option{ID: lang, Text: LanguageName(lang)})
	}
	return all
}

// ZoneOptions returns the time zones to choose from, including chosen even if it is not a usual
// choice.
func ZoneOptions(chosen string) (all []Option) {
	names := plan.Zones()
	if chosen != "" && !slices.Contains(names, chosen) {
		names = append([]string{chosen}, names...)
	}
	for _, z := range names {
		all = append(all, Option{ID: z, Text: phrase.Literal(strings.ReplaceAll(z, "_", " "))})
	}
	return all
}
