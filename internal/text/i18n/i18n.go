// Package i18n translates keys into text in the reader's language.
//
// The texts are in catalogue/GROUP.LANGUAGE.toml, where GROUP is the first segment of the key. Polish is
// the reference. catalogue/LANGUAGE.toml has no texts, only the rules and terms for translators.
//
// A new key must be added in every language; this package's tests report omissions. A window may switch language at
// any time, so there is no global current language.
//
//	i18n.Translate("pl", "common.people", 5, nil)      // "5 osób"
//	i18n.Localize("uk", phrase.Plural("common.people", 5))  // "5 осіб"
//
// {{.Count}} is always the number that selected the plural form. A text with plural forms may also have
// the form "zero", which is used for a count of 0: "Nikt nie czeka". Translation never fails: a missing text
// falls back to Polish, and then to its key.
package i18n

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	goi18n "github.com/nicksnyder/go-i18n/v2/i18n"

	"okienko/internal/text/phrase"
)

// A Language is a language of the catalogue.
type Language struct {
	Code string // as in the name of its file and in commands: "pl"
	Name string // native name: "Polski"
}

// Fallback is the language used when a translation is missing.
const Fallback = "pl"

// Languages lists the catalogue's languages in the order offered.
var Languages = []Language{
	{Fallback, "Polski"},
	{"en", "English"},
	{"uk", "Українська"},
}

// LanguagesStartingWith returns Languages with the given one first.
func LanguagesStartingWith(code string) []Language {
	all := slices.Clone(Languages)
	if i := slices.IndexFunc(all, func(l Language) bool { return l.Code == code }); i > 0 {
		all = slices.Insert(slices.Delete(all, i, i+1), 0, Languages[i])
	}
	return all
}

// InLanguage returns, in lang, the note that something is written in another language: "in
// English".
func InLanguage(lang, other string) string { return Translate(lang, "language.in."+other, 0, nil) }

// ProgramName returns the name of a role's program, for menus and the title of its window.
func ProgramName(lang, role string) string {
	return "Okienko – " + Translate(lang, "welcome.program."+role, 0, nil)
}

// Codes returns the codes of Languages.
func Codes() (all []string) {
	for _, l := range Languages {
		all = append(all, l.Code)
	}
	return all
}

// Translate returns the text of a key in a language. n selects the plural form, if any; with holds
// the other template values.
func Translate(lang, key string, n int, with map[string]string) string {
	config := &goi18n.LocalizeConfig{MessageID: key, PluralCount: n, TemplateData: templateData(n, with)}
	var text string
	if load, ok := textsOf[lang]; ok {
		text = load().localize(config)
	}
	if text == "" {
		text = textsOf[Fallback]().localize(config)
	}
	if text == "" {
		return key
	}

	if lang == "uk" {
		// The Ukrainian "at" takes a consonant before a vowel, and eleven is the only hour that begins with one.
		text = strings.ReplaceAll(text, " о 11:", " об 11:")
	}

	// Residents should not see the template's placeholder for a missing value.
	return strings.ReplaceAll(text, "<no value>", "…")
}

// Has reports whether the catalogue has a text for key.
func Has(key string) bool { return Translate(Fallback, key, 0, nil) != key }

// templateData returns the values for a text's template: with, and n as Count.
func templateData(n int, with map[string]string) map[string]string {
	all := map[string]string{"Count": strconv.Itoa(n)}
	maps.Copy(all, with)
	return all
}

// Localize translates a [phrase.Text]. It returns a literal text unchanged, and "" for the zero
// text.
func Localize(lang string, t phrase.Text) string {
	switch {
	case t.Literal != "":
		return t.Literal
	case t.Key == "":
		return ""
	default:
		return Translate(lang, t.Key, t.N, t.With)
	}
}

// LocalizeAll translates several texts and joins them with spaces.
func LocalizeAll(lang string, all []phrase.Text) string {
	translated := make([]string, len(all))
	for i, t := range all {
		translated[i] = Localize(lang, t)
	}
	return strings.Join(translated, " ")
}
