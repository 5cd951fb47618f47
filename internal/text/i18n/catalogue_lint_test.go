package i18n

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"text/template"
	"text/template/parse"
	"unicode"

	"github.com/BurntSushi/toml"
	goi18n "github.com/nicksnyder/go-i18n/v2/i18n"
)

// pluralForms are the forms that CLDR asks for in each language.
var pluralForms = map[string][]string{
	"pl": {"one", "few", "many", "other"},
	"en": {"one", "other"},
	"uk": {"one", "few", "many", "other"},
}

// oneIsOnlyOne lists the languages whose plural form "one" applies only to 1 and may therefore omit
// the number. In Ukrainian it also applies to 21.
var oneIsOnlyOne = map[string]bool{"pl": true, "en": true}

// longestSentence is what plain language allows, in words.
const longestSentence = 12

// abbreviations are shortened words that many readers stumble over and that
// speech reads wrongly. Each is matched as a whole word, in any case.
var abbreviations = map[string]string{
	"pl": `np|tzw|tzn|tj|itd|itp|m\. ?in|ul|al|nr|godz|min|sek|tel|ref|pok|wg|ww|ok|dot|os|św|ds|szt`,
	"en": `e\. ?g|i\. ?e|etc|approx|appt|min|mins|hrs?|tel|ref|dept|vs|asap|no\. ?(?:\d|X)|nr`,
	"uk": `напр|та ін|і т\. ?[дп]|т\. ?[дп]|тел|хв|год|вул|буд|каб|див|св|грн|№`,
}

// A message is the forms of one text: "other" alone when it has no plural.
type message map[string]string

// catalogues holds what catalogue has read, by language. No test changes it.
var catalogues sync.Map

// catalogue reads the files of a language for the tests below.
func catalogue(t *testing.T, lang string) map[string]message {
	t.Helper()
	if all, isRead := catalogues.Load(lang); isRead {
		return all.(map[string]message)
	}
	all := make(map[string]message)
	for _, path := range filesOf(lang) {
		readMessages(t, path, all)
	}
	catalogues.Store(lang, all)
	return all
}

func readMessages(t *testing.T, path string, all map[string]message) {
	t.Helper()
	text, err := files.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	file, err := goi18n.ParseMessageFileBytes(text, path, map[string]goi18n.UnmarshalFunc{"toml": toml.Unmarshal})
	if err != nil {
		t.Fatalf("%s: %v", path, err)
	}
	for _, m := range file.Messages {
		if all[m.ID] != nil {
			t.Errorf("%s: %s is in another file too", path, m.ID)
		}
		forms := message{"zero": m.Zero, "one": m.One, "two": m.Two, "few": m.Few, "many": m.Many, "other": m.Other}
		maps.DeleteFunc(forms, func(_, text string) bool { return text == "" })
		all[m.ID] = forms
	}
}

// eachLanguage runs a test once per file of the catalogue.
func eachLanguage(t *testing.T, test func(t *testing.T, lang string, all map[string]message)) {
	for _, l := range Languages {
		t.Run(l.Code, func(t *testing.T) { test(t, l.Code, catalogue(t, l.Code)) })
	}
}

// eachText runs a test on every form of every text.
func eachText(t *testing.T, test func(t *testing.T, lang, key, text string)) {
	eachLanguage(t, func(t *testing.T, lang string, all map[string]message) {
		for _, key := range slices.Sorted(maps.Keys(all)) {
			for _, form := range slices.Sorted(maps.Keys(all[key])) {
				test(t, lang, key, all[key][form])
			}
		}
	})
}

func TestEveryFileIsALanguage(t *testing.T) {
	entries, err := files.ReadDir("catalogue")
	if err != nil {
		t.Fatal(err)
	}
	if len(entries) != len(Languages)*len(filesOf(Fallback)) {
		t.Errorf("%d files, %d languages", len(entries), len(Languages))
	}
	for _, l := range Languages {
		if pluralForms[l.Code] == nil || abbreviations[l.Code] == "" {
			t.Errorf("%s: add its plural forms and abbreviations to this file", l.Code)
		}
	}
}

func TestSameKeysInAllLanguages(t *testing.T) {
	model := catalogue(t, Fallback)
	eachLanguage(t, func(t *testing.T, lang string, all map[string]message) {
		for key := range model {
			if all[key] == nil {
				group, _, _ := strings.Cut(key, ".")
				t.Errorf("%s is missing in catalogue/%s.%s.toml", key, group, lang)
			}
		}
		for key := range all {
			if model[key] == nil {
				group, _, _ := strings.Cut(key, ".")
				t.Errorf("%s is missing in catalogue/%s.%s.toml", key, group, Fallback)
			}
		}
	})
}

// A text that is plural in the reference language must have all plural forms in every other.
func TestAllPluralForms(t *testing.T) {
	model := catalogue(t, Fallback)
	eachLanguage(t, func(t *testing.T, lang string, all map[string]message) {
		for key, forms := range all {
			want := []string{"other"}
			if len(model[key]) > 1 {
				want = pluralForms[lang]
			}
			if model[key]["zero"] != "" {
				want = append([]string{"zero"}, want...)
			}
			got := slices.Sorted(maps.Keys(forms))
			if !slices.Equal(got, slices.Sorted(slices.Values(want))) {
				t.Errorf("%s has the forms %v, want %v", key, got, want)
			}
		}
	})
}

func TestSamePlaceholders(t *testing.T) {
	model := catalogue(t, Fallback)
	eachLanguage(t, func(t *testing.T, lang string, all map[string]message) {
		for key, forms := range all {
			want := placeholders(t, key, model[key]["other"])
			for form, text := range forms {
				got := placeholders(t, key, text)
				isOneNumber := form == "zero" || form == "one" && oneIsOnlyOne[lang]
				if isOneNumber && slices.Contains(want, "Count") && !slices.Contains(got, "Count") {
					got = slices.Sorted(slices.Values(append(got, "Count")))
				}
				if !slices.Equal(got, want) {
					t.Errorf("%s.%s has the values %v, want %v", key, form, got, want)
				}
			}
		}
	})
}

// placeholders returns the names of the values in a text. Only {{.Name}} is allowed: a catalogue is
// text, not a program.
func placeholders(t *testing.T, key, text string) []string {
	t.Helper()
	tmpl, err := template.New(key).Parse(text)
	if err != nil {
		t.Errorf("%s: %v", key, err)
		return nil
	}
	if tmpl.Tree == nil {
		return nil
	}

	names := map[string]bool{}
	for _, node := range tmpl.Root.Nodes {
		if node.Type() == parse.NodeText {
			continue
		}
		inner, plain := strings.CutPrefix(node.String(), "{{.")
		if !plain || strings.ContainsAny(inner, " .|") {
			t.Errorf("%s: %s is not a plain value", key, node)
		}
		names[strings.TrimSuffix(inner, "}}")] = true
	}
	return slices.Sorted(maps.Keys(names))
}

var (
	placeholder = regexp.MustCompile(`\{\{[^}]*\}\}`)
	sentenceEnd = regexp.MustCompile(`[.!?…](?:\s+|$)|\n`)
)

func TestShortSentences(t *testing.T) {
	eachText(t, func(t *testing.T, _, key, text string) {
		for _, sentence := range sentenceEnd.Split(placeholder.ReplaceAllString(text, "X"), -1) {
			if n := words(sentence); n > longestSentence {
				t.Errorf("%s: %d words in a sentence, at most %d: %q", key, n, longestSentence, sentence)
			}
		}
	})
}

// words counts what a reader reads: a lone dash is not a word.
func words(sentence string) int {
	n := 0
	for field := range strings.FieldsSeq(sentence) {
		if strings.ContainsFunc(field, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }) {
			n++
		}
	}
	return n
}

func TestNoAbbreviations(t *testing.T) {
	banned := make(map[string]*regexp.Regexp)
	for lang, list := range abbreviations {
		banned[lang] = wholeWords(list)
	}
	eachText(t, func(t *testing.T, lang, key, text string) {
		plain := placeholder.ReplaceAllString(text, "X")
		narrow := strings.HasPrefix(key, "common.brief.") // units in a column that is never spoken
		if found := banned[lang].FindString(plain); found != "" && !narrow {
			t.Errorf("%s: write %q in full: %q", key, strings.TrimSpace(found), text)
		}
	})
}

// frontOffice is each language's word for the front office, which not every office has.
var frontOffice = map[string]string{"pl": "kancelari", "en": "front office", "uk": "канцеляр"}

// Only the plan knows whether there is a front office and what it is called. The kiosk adds that
// below the message.
func TestResidentsAreSentToPeople(t *testing.T) {
	eachText(t, func(t *testing.T, lang, key, text string) {
		part, _, _ := strings.Cut(key, ".")
		told := slices.Contains([]string{"kiosk", "refusal", "hall"}, part)
		if told && strings.Contains(strings.ToLower(text), frontOffice[lang]) {
			t.Errorf("%s sends people to a place that an office may not have: %q", key, text)
		}
	})
}

// wholeWords matches any of the words. \b knows only ASCII letters.
func wholeWords(list string) *regexp.Regexp {
	return regexp.MustCompile(`(?i)(?:^|[^\pL\pN])(?:` + list + `)(?:$|[^\pL])`)
}

func TestAbbreviationsAreFound(t *testing.T) {
	for _, c := range []struct {
		lang, text string
		banned     bool
	}{
		{"pl", "Wtorek, godz. 8", true}, {"pl", "Godzina 8", false}, {"pl", "Pokój nr 4", true},
		{"pl", "za 5 min", true}, {"pl", "minister, ulica, okienko", false}, {"pl", "np. dowód", true},
		{"en", "Desk no. 4", true}, {"en", "Answer yes or no.", false}, {"en", "bring e.g. a card", true},
		{"en", "in 5 minutes", false}, {"en", "cards etc.", true},
		{"uk", "за 5 хв", true}, {"uk", "5 хвилин", false}, {"uk", "паспорт та ін.", true}, {"uk", "каб. 4", true},
	} {
		if got := wholeWords(abbreviations[c.lang]).MatchString(c.text); got != c.banned {
			t.Errorf("%s: %q: banned = %v, want %v", c.lang, c.text, got, c.banned)
		}
	}
}

func TestUkrainianAddressesPeopleOneWay(t *testing.T) {
	small := regexp.MustCompile(`(^|[^\pL’-])(ви|вас|вами?|ваш\pL{0,3})($|[^\pL’-])`)
	eachText(t, func(t *testing.T, _, key, text string) {
		if found := small.FindStringSubmatch(text); found != nil {
			t.Errorf("%s: write %q with a capital: %q", key, found[2], text)
		}
	})
}

func TestTidySpaces(t *testing.T) {
	eachText(t, func(t *testing.T, _, key, text string) {
		if text != strings.TrimSpace(text) || strings.Contains(text, "  ") || strings.Contains(text, "\t") {
			t.Errorf("%s: a space too many: %q", key, text)
		}
	})
}

var keyShape = regexp.MustCompile(`^[a-z]+(\.[a-z0-9_]+)+$`)

func TestKeysAreGrouped(t *testing.T) {
	for key := range catalogue(t, Fallback) {
		if !keyShape.MatchString(key) {
			t.Errorf("%q: a key is a group and a name: kiosk.take_ticket", key)
		}
	}
}
