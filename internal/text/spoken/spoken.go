// Package spoken rewrites text for the ear: numbers, hours, dates, ticket numbers and abbreviations
// become words in the grammatical form that their sentence needs. Synthesisers guess these forms
// badly, and each differently. The tables of a language are in its own file.
//
//	spoken.Text("pl", "Czekają 2 osoby, do 5 minut", nil) // "Czekają dwie osoby, do pięciu minut"
//
// [Text] suits the product's own spelling. [Notice] reads what an editor has written.
package spoken

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"okienko/office/plan"
)

// Pronunciation is an office's own spelling of a name for the voice.
type Pronunciation struct{ Written, Spoken string }

// Pronunciations returns an office's pronunciations in a language.
func Pronunciations(all []plan.Pronunciation, lang string) (own []Pronunciation) {
	for _, p := range all {
		own = append(own, Pronunciation{Written: p.Written, Spoken: p.Said.In(lang)})
	}
	return own
}

// language holds the words and the grammar of one language. In Polish and Ukrainian a number
// changes its form with the preposition before it and with the gender of the noun after it.
type language struct {
	// Numbers.
	cardinal, genitive [3][]string        // see numberWords
	thousands          func(n int) string // says n thousand, for n from 1 to 9
	feminine           map[string]string  // the feminine forms of the cardinals that have one
	feminineNouns      []string           // the stems of the nouns that need those forms
	accusativeEnding   string             // the ending of a feminine noun in the accusative
	accusativeOne      string             // "one" before such a noun
	genitiveAfter      []string           // the prepositions after which a number is in the genitive
	afterRange         map[string]string  // nouns in the genitive that "from 2 to 4" needs

	// Words.
	letters             map[rune]string // the names of A to Z
	abbreviations       map[string]string
	initialisms         []string            // in addition to the initialisms of every language
	months              [12]string          // as in a date
	floors              map[string][]string // ordinals, by the form of the noun "floor"
	from, to, by, minus string

	// Times and dates.
	clock      func(hour, minute int, form grammaticalCase) string
	clockForms map[string]grammaticalCase // by the word before a time
	date       func(day int, month string) string

	notices noticeWords
}

// grammaticalCase is the case in which a time of day or a weekday is said.
type grammaticalCase int

const (
	nominative grammaticalCase = iota
	genitive
	locative
	accusative // in Polish also the instrumental, which sounds the same
)

var languages = map[string]*language{"pl": &polish, "en": &english, "uk": &ukrainian}

// languageOf returns the language with a code, or Polish for an unknown code.
func languageOf(lang string) *language { return cmp.Or(languages[lang], &polish) }

// SpellLetters spells the letters of some ticket series. [Text] would take a single vowel for a
// word.
func SpellLetters(lang string, series ...string) string {
	var all []string
	for _, letters := range series {
		all = append(all, languageOf(lang).spell(letters))
	}
	return strings.Join(all, ", ")
}

// Text returns a text as it is to be spoken. The office's pronunciations come before all other rules.
func Text(lang, text string, own []Pronunciation) string {
	return languageOf(lang).sayWords(applyPronunciations(text, own), findingTimes)
}

// applyPronunciations applies an office's pronunciations.
func applyPronunciations(text string, own []Pronunciation) string {
	for _, p := range own {
		text = replaceWord(text, p.Written, p.Spoken)
	}
	return text
}

// These are the values of sayWords' findsTimes. In a notice, package timescan has already found the
// dates and times.
const findingTimes, withoutFindingTimes = true, false

// sayWords says a text word by word.
func (l *language) sayWords(text string, findsTimes bool) string {
	words := strings.Fields(unspokenSigns.Replace(text))
	var said []string
	for i := range words {
		at := wordContext{
			language:   l,
			findsTimes: findsTimes,
			mayBeWord:  mayBeWord(words, i),
			floor:      l.floorAt(words, i),
		}
		if i > 0 {
			at.before = strings.ToLower(words[i-1])
		}
		if i+1 < len(words) {
			_, at.after, _ = trimPunctuation(strings.ToLower(words[i+1]))
		}

		if full, short := l.abbreviations[strings.ToLower(words[i])]; short {
			said = append(said, full)
			continue
		}
		if words[i] == "–" && findsTimes && at.isBetweenDates() { // with a pause, the range would sound like two separate days
			said = append(said, l.to)
			continue
		}

		open, word, end := trimPunctuation(words[i])
		if l == &polish && strings.EqualFold(word, "św") {
			said = append(said, open+polishSaint(at.before, at.after)+strings.TrimPrefix(end, "."))
			continue
		}
		if other, has := l.afterRange[word]; has && strings.Contains(at.before, "–") {
			word = other
		}
		// After a number, as in "8 -15", the dash is no minus.
		if negativeNumber.MatchString(words[i]) && !strings.ContainsAny(at.before, "0123456789") {
			open = l.minus + " "
		}
		said = append(said, open+at.say(word)+end)
	}
	return strings.Join(said, " ")
}

// isBetweenDates reports whether the word is between a month and a number, as the dash of "5 May –
// 7 June" is.
func (c wordContext) isBetweenDates() bool {
	_, err := strconv.Atoi(c.after)
	return err == nil && slices.ContainsFunc(c.months[:], func(month string) bool { return strings.EqualFold(month, c.before) })
}

// negativeNumber matches "-1" or "−15.", such as a basement's floor or a temperature.
var negativeNumber = regexp.MustCompile(`^[-−]\d\d?[.,]?$`)

// unspokenSigns removes or replaces the signs that voices would read out by name.
var unspokenSigns = strings.NewReplacer("„", "", "”", "", "“", "", "«", "", "»", "", "→", "", "…", ".", " (", ", ", "(", "", ")", "", "[[", "", "]]", "", "’", "'")

// trimPunctuation splits a word into its leading punctuation, its core and its trailing
// punctuation.
func trimPunctuation(word string) (open, core, end string) {
	isMark := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	rest := strings.TrimLeftFunc(word, isMark)
	core = strings.TrimRightFunc(rest, isMark)
	return word[:len(word)-len(rest)], core, rest[len(core):]
}

// replaceWord replaces whole words, in any letter case.
func replaceWord(text, written, said string) string {
	if written == "" || said == "" || !strings.Contains(strings.ToLower(text), strings.ToLower(written)) {
		return text
	}
	whole := regexp.MustCompile(`(?i)(^|[^\pL\pN])` + regexp.QuoteMeta(written) + `($|[^\pL\pN])`)
	return whole.ReplaceAllString(text, "${1}"+strings.ReplaceAll(said, "$", "$$")+"${2}")
}

// wordContext is the language and the neighbours of the word that is being said.
type wordContext struct {
	*language
	before, after string // the neighbouring words, in lower case
	findsTimes    bool   // timeRules apply
	mayBeWord     bool   // a single capital here may be a word, such as "W", and not a letter
	floor         string // the word as an ordinal, if it numbers a floor
}

// These are the values of count's inGenitive.
const inNominative, inGenitive = false, true

// wordRule says the words that match a pattern. say receives the match and its groups.
type wordRule struct {
	pattern *regexp.Regexp
	say     func(c wordContext, parts []string) string
}

// timeRules are for dates and times in the product's own spelling.
var timeRules = []wordRule{
	// A time, and then hours: 8:30 and 8:30–15:00.
	{regexp.MustCompile(`^(\d\d?):([0-5]\d)$`), func(c wordContext, p []string) string { return c.time(p[1], p[2], c.clockForms[c.before]) }},
	{regexp.MustCompile(`^(\d\d?):([0-5]\d)[–-](\d\d?):([0-5]\d)$`), func(c wordContext, p []string) string {
		return c.between(c.time(p[1], p[2], genitive), c.time(p[3], p[4], genitive))
	}},
	// A date: 24.12.2026.
	{regexp.MustCompile(`^(0?[1-9]|[12]\d|3[01])\.(0?[1-9]|1[0-2])\.(\d{4})r?$`), func(c wordContext, p []string) string {
		// The year gets a context without neighbours, so that they do not inflect it.
		return c.date(atoi(p[1]), c.months[atoi(p[2])-1]) + " " + wordContext{language: c.language}.integer(p[3])
	}},
}

// wordRules are tried in order on each word.
var wordRules = []wordRule{
	// A ticket: A012.
	{regexp.MustCompile(`^([A-Z]{1,3})(\d{3})$`), func(c wordContext, p []string) string { return c.spell(p[1]) + ", " + c.digits(p[2]) }},
	// Without a year, 1.05 may be a room, a time, a price or a day. Its two numbers are right for each.
	{regexp.MustCompile(`^\d\d?\.\d\d$`), func(c wordContext, p []string) string { return c.pair(p[0]) }},
	{regexp.MustCompile(`^(\d\d?\.\d\d)[–-](\d\d?\.\d\d)$`), func(c wordContext, p []string) string {
		return c.between(c.pair(p[1]), c.pair(p[2]))
	}},
	// A range, a size and a plain number: 5–10, 35x45mm and 120.
	{regexp.MustCompile(`^(\d{1,3})–(\d{1,3})$`), func(c wordContext, p []string) string {
		return c.between(c.count(atoi(p[1]), inGenitive), c.count(atoi(p[2]), inGenitive))
	}},
	{regexp.MustCompile(`^(\d{1,3})[x×](\d{1,3})(mm|cm)?$`), wordContext.dimensions},
	{regexp.MustCompile(`^\d+$`), func(c wordContext, p []string) string { return c.integer(p[0]) }},
	// A room or a house, and then a Roman number: 12a and IV.
	{regexp.MustCompile(`^(\d{1,3})([A-Za-z])$`), func(c wordContext, p []string) string { return c.digits(p[1]) + " " + c.spell(strings.ToUpper(p[2])) }},
	{regexp.MustCompile(`^(` + strings.Join(romanNumbers, "|") + `)$`), wordContext.roman},
	// One consonant, and then a code of them: B and BCDF-GHJK.
	{regexp.MustCompile(`^[B-DF-HJ-NP-TV-XZ]$`), func(c wordContext, p []string) string { return c.consonant(p[0]) }},
	{regexp.MustCompile(`^([B-DF-HJ-NP-TV-XZ]{4})-([B-DF-HJ-NP-TV-XZ]{4})$`), func(c wordContext, p []string) string { return c.spell(p[1]) + ", " + c.spell(p[2]) }},
}

// say returns the spoken form of one word without punctuation.
func (c wordContext) say(word string) string {
	if full, short := c.abbreviations[strings.ToLower(word)]; short {
		return full
	}
	if said, matches := c.sayBy(timeRules, word); matches && c.findsTimes {
		return said
	}
	if said, matches := c.sayBy(wordRules, word); matches {
		return said
	}
	return c.capitals(word)
}

// sayBy applies the first rule that matches a word.
func (c wordContext) sayBy(rules []wordRule, word string) (said string, matches bool) {
	for _, rule := range rules {
		if parts := rule.pattern.FindStringSubmatch(word); parts != nil {
			return rule.say(c, parts), true
		}
	}
	return "", false
}

// dimensions says a size such as "35x45mm".
func (c wordContext) dimensions(parts []string) string {
	width := c.count(atoi(parts[1]), inNominative)
	height := c.count(atoi(parts[2]), inNominative)
	unit := c.abbreviations[parts[3]]
	return strings.TrimSpace(width + " " + c.by + " " + height + " " + unit)
}

var romanNumbers = strings.Fields("I II III IV V VI VII VIII IX X XI XII")

// roman says a floor or another small Roman number. A single letter is a number only beside the word for a floor.
func (c wordContext) roman(parts []string) string {
	i := slices.Index(romanNumbers, parts[0])
	switch {
	case c.floor != "":
		return c.floor
	case parts[0] == "I": // a word in Polish and in English
		return parts[0]
	case len(parts[0]) == 1:
		return c.spell(parts[0])
	default:
		return c.count(i+1, inNominative)
	}
}

// time says a time of day. Digits that cannot be a time, such as "25:21", are said as two numbers.
func (c wordContext) time(hour, minute string, f grammaticalCase) string {
	if atoi(hour) > 24 {
		return c.digits(hour) + " " + c.digits(minute)
	}
	return c.clock(atoi(hour), atoi(minute), f)
}

// between returns "from A to B".
func (l *language) between(from, to string) string {
	return l.from + " " + from + " " + l.to + " " + to
}

// spell returns the names of some capital letters.
func (l *language) spell(capitals string) string {
	var names []string
	for _, r := range capitals {
		names = append(names, l.letters[r])
	}
	return strings.Join(names, " ")
}

// alphabet maps A to Z to the names of the letters, which are separated by commas.
func alphabet(names string) map[rune]string {
	all := make(map[rune]string)
	for i, name := range strings.Split(names, ",") {
		all['A'+rune(i)] = name
	}
	return all
}

// atoi parses digits that a pattern has already matched.
func atoi(digits string) int {
	n, _ := strconv.Atoi(digits)
	return n
}
