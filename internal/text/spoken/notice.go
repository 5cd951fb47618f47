package spoken

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// An editor spells dates, prices and addresses in many ways, and a listener needs every one of them.
// A notice is therefore read in three passes, none of which leaves anything out:
//
//  1. The dates, hours and weekdays that package timescan finds become words (notice_times.go).
//  2. So do amounts and ranges (notice_numbers.go), and in Polish also ordinals and the
//     abbreviations that take the case of their sentence (notice_polish.go).
//  3. The rest is said word by word, as in the product's own texts.

// noticeWords holds the tables of a language that only notices need.
type noticeWords struct {
	thousand, million noun
	point             string            // of a decimal fraction
	units             map[string]noun   // by their abbreviation, without its full stop
	afterRange        map[string]string // nouns in the genitive that "from 2 to 4" needs
	fromWords         []string          // prepositions that can begin a range
	weekdays          [4][7]string      // by grammatical case, from Sunday on
	year              func(year int) string
}

// Notice returns an editor's text as it is to be spoken. The office's pronunciations come before all other rules.
func Notice(lang, text string, own []Pronunciation) string {
	l := languageOf(lang)
	text = strings.Join(strings.Fields(applyPronunciations(text, own)), " ")
	text = withLettersJoined(text)
	if l == &polish {
		text = strings.ReplaceAll(text, "§", "paragraf ")
	}
	text = l.sayTimes(text)

	text = strings.ReplaceAll(text, ") ", ", ") // a pause ends an aside, just as one begins it
	text = withGroupsJoined(withSpacesRestored(text))
	s := sentence{language: l, words: strings.Fields(unspokenSigns.Replace(text))}
	return l.sayWords(s.sayPhrases(), withoutFindingTimes)
}

var (
	// gluedUnit matches "50zł", and gluedAbbreviation matches the "ul.P" of "ul.Polna".
	gluedUnit         = regexp.MustCompile(`(?i)(\d)(zł|pln|gr|km|kg|r\.)($|\PL)`)
	gluedAbbreviation = regexp.MustCompile(`(?i)((?:^|[ (])(?:ul|al|os|pl|tel|pok|nr|art)\.)([\pL\d])`)

	// perUnit spells out prices such as "20 zł/os." (per person) and "20,- zł".
	perUnit = strings.NewReplacer("zł/os.", "zł za osobę", "zł/", "zł za ", ",- zł", " zł")
)

// spacedLetters matches five or more single letters of one case, with the characters around them.
var spacedLetters = regexp.MustCompile(`(^|\s)(\p{Lu}(?: \p{Lu}){4,}|\p{Ll}(?: \p{Ll}){4,})($|[^\pL\d])`)

// withLettersJoined makes a word of a heading such as "K O M U N I K A T". Letters in alphabetical
// order are a list, and stay apart.
func withLettersJoined(text string) string {
	return spacedLetters.ReplaceAllStringFunc(text, func(match string) string {
		parts := spacedLetters.FindStringSubmatch(match)
		word := strings.ReplaceAll(parts[2], " ", "")
		if slices.IsSorted([]rune(word)) {
			return match
		}
		return parts[1] + word + parts[3]
	})
}

// withSpacesRestored divides words that were typed together, such as "50zł" and "ul.Polna".
func withSpacesRestored(text string) string {
	text = gluedUnit.ReplaceAllString(perUnit.Replace(text), "$1 $2$3")
	return gluedAbbreviation.ReplaceAllString(text, "$1 $2")
}

// sentence is the words of a notice, with their punctuation.
type sentence struct {
	*language
	words []string
}

// phraseRule says the phrase that begins at word i, and returns its length in words. The length is
// 0 if the rule does not apply.
type phraseRule func(s sentence, i int) (said string, length int)

// sayPhrases replaces each phrase that a rule applies to.
func (s sentence) sayPhrases() string {
	rules := []phraseRule{sentence.sayCode, sentence.sayQuantity}
	if s.language == &polish {
		rules = append([]phraseRule{sentence.saySection, sentence.sayOrdinal, sentence.sayAbbreviation}, rules...)
	}

	var all []string
	for i := 0; i < len(s.words); {
		said := s.words[i]
		length := 1

		// The Polish words "W" and "Z" are recognised now, while their neighbours are still capitals.
		if (said == "W" || said == "Z") && mayBeWord(s.words, i) {
			said = strings.ToLower(said)
		}

		for _, rule := range rules {
			if phrase, n := rule(s, i); n > 0 {
				open, _, _ := trimPunctuation(s.words[i])
				said = open + phrase
				length = n
				break
			}
		}

		all = append(all, said)
		i += length
	}
	return strings.ReplaceAll(strings.Join(all, " "), groupMark, "")
}

// word returns word i without its punctuation, or "" beyond the text.
func (s sentence) word(i int) string {
	word, _ := wordAt(s.words, i)
	return word
}

func (s sentence) lower(i int) string { return strings.ToLower(s.word(i)) }

// end returns the punctuation after word i.
func (s sentence) end(i int) string {
	_, end := wordAt(s.words, i)
	return end
}

// before returns the word before word i in lower case, or "" if punctuation separates them.
func (s sentence) before(i int) string {
	if s.end(i-1) != "" {
		return ""
	}
	return s.lower(i - 1)
}

// after is like before, for the next word.
func (s sentence) after(i int) string {
	if s.end(i) != "" {
		return ""
	}
	return s.lower(i + 1)
}

// endOfAbbreviation returns the punctuation after word i, with its full stop only if that also ends a sentence.
func (s sentence) endOfAbbreviation(i int) string {
	end := s.end(i)
	if end == "." && (i+1 == len(s.words) || beginsWithCapital(s.word(i+1))) {
		return end
	}
	return strings.TrimPrefix(end, ".")
}

func beginsWithCapital(text string) bool {
	initial, _ := utf8.DecodeRuneInString(text)
	return unicode.IsUpper(initial)
}
