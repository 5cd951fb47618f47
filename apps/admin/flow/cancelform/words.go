package cancelform

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"okienko/internal/text/textmatch"
	"okienko/internal/text/timescan"
	"okienko/office/signage"
)

// Two announcements may be of the same event if their titles share words. This file counts those words.
// An announcement is a whole item, such as a poster, or one row of a programme.

// minWord is the number of letters from which a word is compared. Shorter ones are mostly prepositions.
const minWord = 4

// sharedWords returns the highest number of title words that a has in common with any of the chosen
// announcements.
func sharedWords(a signage.Announcement, chosen []signage.Announcement) (most int) {
	for _, other := range chosen {
		most = max(most, len(wordsOfTitleIn(a, other)), len(wordsOfTitleIn(other, a)))
	}
	return most
}

// wordsOfTitleIn returns the words of one announcement's title that another has in its title or text.
func wordsOfTitleIn(a, other signage.Announcement) []string {
	text := wordsOf(other)
	return slices.DeleteFunc(subjectWords(title(a)), func(word string) bool { return !hasWordOf(text, word) })
}

// shareSubject reports whether two announcements have more in common than an ordinary word such as
// "spotkanie" (meeting): most of one's title, or a name from it.
func shareSubject(a, b signage.Announcement) bool {
	return hasSubjectOf(a, b) || hasSubjectOf(b, a)
}

func hasSubjectOf(a, other signage.Announcement) bool {
	shared := wordsOfTitleIn(other, a)
	names := strings.Join(slices.Concat(namesIn(wordsOf(a)), namesIn(wordsOf(other))), " ")
	isName := func(word string) bool { return hasWordOf(names, word) }
	return 2*len(shared) > len(subjectWords(title(other))) || slices.ContainsFunc(shared, isName)
}

// placePrepositions come before the name of a place, as in "w Łazach".
var placePrepositions = []string{"w", "we", "ul.", "in", "at", "у", "в"}

// subjectWords returns the words of a title that say what it is about. Its dates, the names of its
// places, and short or stock words do not.
func subjectWords(title string) (words []string) {
	for _, when := range slices.Backward(timescan.Scan(title)) {
		title = title[:when.From] + " " + title[when.To:]
	}

	isInPlace := false // the previous word was a preposition of place, or a part of the name after it
	for word := range strings.FieldsSeq(title) {
		if isInPlace && isCapitalised(word) {
			continue
		}
		isInPlace = slices.Contains(placePrepositions, word)
		if utf8.RuneCountInString(strings.TrimFunc(word, unicode.IsPunct)) >= minWord && !isStockWord(word) {
			words = append(words, word)
		}
	}
	return words
}

// namesIn returns the words of a text that are capitalised although they begin no line or sentence.
func namesIn(text string) (names []string) {
	for sentence := range strings.FieldsFuncSeq(text, func(r rune) bool { return strings.ContainsRune("\n.!?", r) }) {
		for n, word := range strings.Fields(sentence) {
			if n > 0 && isCapitalised(word) {
				names = append(names, word)
			}
		}
	}
	return names
}

// isCapitalised reports whether a word is written like "Pinokio", and not like "pinokio" or "PINOKIO".
func isCapitalised(word string) bool {
	first, _ := utf8.DecodeRuneInString(strings.TrimLeftFunc(word, unicode.IsPunct))
	return unicode.IsUpper(first) && word != strings.ToUpper(word)
}

// hasTitleOf reports whether a contains the whole title of another announcement. A title that has
// only stock words, such as "Zapraszamy", does not count.
func hasTitleOf(a, other signage.Announcement) bool {
	ownWords := slices.DeleteFunc(strings.Fields(title(other)), isStockWord)
	return len(ownWords) > 0 && textmatch.MatchesPrefixes(wordsOf(a), title(other))
}

// wordsOf returns an announcement's title, followed by its text unless it is a row of a programme.
func wordsOf(a signage.Announcement) string {
	if a.IsRow() {
		return title(a)
	}
	c := shownContent(a.Item)
	return title(a) + "\n" + c.Text.Own(c.Main())
}

// hasWordOf reports whether text contains any of the longer words in words. Their endings may
// differ, since Polish and Ukrainian words are declined.
func hasWordOf(text, words string) bool {
	const maxEnding = 2 // letters that are ignored at the end of a word
	for _, word := range strings.FieldsFunc(words, func(r rune) bool { return !textmatch.IsWordRune(r) }) {
		length := utf8.RuneCountInString(word)
		if length < minWord {
			continue
		}
		stem := string([]rune(word)[:max(minWord, length-maxEnding)])
		if textmatch.MatchesPrefixes(text, stem) {
			return true
		}
	}
	return false
}

// stockWords appear in the titles of notices about anything, so sharing one of them means nothing.
var stockWords = []string{
	"ogłoszenie", "komunikat", "informacja", "uwaga", "plakat", "gmina", "gminy", "gminny", "oraz",
	"notice", "poster", "with", "оголошення", "увага",
}

// invitationStems begin the words that any invitation may have. [hasWordOf] ignores endings, so every
// form must be left out: "zaprasza" in a title would match "zapraszamy" in a text.
var invitationStems = []string{"zaprasz", "zapros", "serdeczn", "invit", "запрош"}

func isStockWord(word string) bool {
	word = strings.ToLower(strings.TrimFunc(word, unicode.IsPunct))
	beginsWord := func(stem string) bool { return strings.HasPrefix(word, stem) }
	return slices.Contains(stockWords, word) || slices.ContainsFunc(invitationStems, beginsWord)
}
