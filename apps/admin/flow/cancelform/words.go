package cancelform

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"okienko/internal/text/textmatch"
	"okienko/office/signage"
)

// Two announcements may be of the same event if their titles share words. This file counts those words.
// An announcement is a whole item, such as a poster, or one row of a programme.

// sharedWords returns the highest number of title words that a has in common with any of the chosen
// announcements.
func sharedWords(a signage.Announcement, chosen []signage.Announcement) (most int) {
	for _, other := range chosen {
		most = max(most, wordsOfTitleIn(a, other), wordsOfTitleIn(other, a))
	}
	return most
}

// wordsOfTitleIn counts the words of one announcement's title that another has in its title or text.
func wordsOfTitleIn(a, other signage.Announcement) (count int) {
	text := wordsOf(other)
	for word := range strings.FieldsSeq(title(a)) {
		if !isStockWord(word) && hasWordOf(text, word) {
			count++
		}
	}
	return count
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
	const minWord = 4   // letters; shorter words are mostly prepositions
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
