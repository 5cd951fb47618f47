package slide

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// This file knows where a line may end in Polish, English and Ukrainian text, and where a sentence
// ends.

func setOf(words string) map[string]bool {
	set := map[string]bool{}
	for word := range strings.FieldsSeq(words) {
		set[word] = true
	}
	return set
}

var (
	// beforeAnything holds the words that never end a line: abbreviations, and negations, since no
	// line of an alert may read "use the lift".
	beforeAnything = setOf(`ul. al. pl. os. godz. art. ust. pkt lit. poz. nr tel. pok. św. im. ks. gen. dr prof. mgr inż. kl. gm. ds. dz. ok. np. m.in. tzw.
		вул. ст. тел. каб. st. no. nie не not`)
	beforeTime = setOf("od do від до at by") // these stay with a following number

	// prepositions holds the short words that look lost at the end of a line.
	prepositions = setOf("na za do od po we ze ku dla nad pod bez przy oraz на за до від по із для при at in of for")

	streetKinds = setOf("ul. al. pl. os. вул.")

	// afterNumber holds the words that stay with a preceding number, besides those in lower case.
	afterNumber = setOf("% January February March April May June July August September October November December")
)

// keepsTogether reports whether a line should not end between two words.
func keepsTogether(word, next string) bool {
	word = strings.ToLower(strings.TrimLeft(word, `(„"«“`))
	initial, _ := utf8.DecodeRuneInString(next)
	bare := strings.TrimRight(next, ".,;)")

	// A bank account is written as "PL61 1090 1014 ...": two digits and then groups of four.
	group := strings.TrimPrefix(word, "pl")
	isAccountNumber := allDigits(group) && (len(group) == 2 || len(group) == 4) && len(bare) == 4 && allDigits(bare)
	if isAccountNumber {
		return true
	}

	// A number with a dot, as in "3. piętro", counts only before a lower-case word, since the dot
	// may otherwise end a sentence.
	isNumber := allDigits(word) || allDigits(strings.TrimSuffix(word, ".")) && unicode.IsLower(initial)
	if isNumber {
		isUnit := unicode.IsLower(initial) && !beforeAnything[next] && utf8.RuneCountInString(next) > 1
		thousands, _, _ := strings.Cut(bare, ",")
		continuesNumber := len(word) <= 3 && len(thousands) <= 3 && allDigits(thousands) // also a telephone number
		return isUnit || afterNumber[bare] || continuesNumber
	}

	isOneLetter := utf8.RuneCountInString(word) == 1 && word != "%"
	isDoNot := word == "do" && bare == "not"
	return isOneLetter || beforeAnything[word] || isDoNot || beforeTime[word] && unicode.IsDigit(initial)
}

// readsTogether is like keepsTogether, for a page with room to spare. A short preposition also stays
// with its word, and a name with its number, as in "Kolejowa 12".
func readsTogether(word, next string) bool {
	last, _ := utf8.DecodeLastRuneInString(word)
	isName := beginsInUpperCase(word) && unicode.IsLetter(last)
	return keepsTogether(word, next) || prepositions[strings.ToLower(word)] || isName && beginsWithDigit(next)
}

func beginsWithDigit(word string) bool { return word != "" && allDigits(word[:1]) }

func allDigits(word string) bool { return word != "" && strings.Trim(word, "0123456789") == "" }

// endsSentence reports whether a sentence ends between two words. A short word with a dot is taken for an abbreviation.
func endsSentence(word, next string) bool {
	if !beginsInUpperCase(next) {
		return false
	}
	stem, dotted := strings.CutSuffix(word, ".")
	if !dotted {
		return strings.HasSuffix(word, "!") || strings.HasSuffix(word, "?")
	}
	last, _ := utf8.DecodeLastRuneInString(stem)
	return utf8.RuneCountInString(stem) >= 4 && !unicode.IsUpper(last) && !beforeAnything[strings.ToLower(word)]
}

// wordsOf divides a text where a line may end. Each piece keeps the space after it.
func wordsOf(text string) (pieces []string) {
	from := 0    // where the current piece begins
	at := 0      // where the previous word ends
	before := "" // the previous word
	for word := range strings.FieldsSeq(text) {
		begins := at + strings.Index(text[at:], word)

		// The piece so far is a list's marker, such as "1." or "a)", if it begins a line, has at
		// most three bytes, and has a dot or a bracket. A marker stays with its first word. A typed
		// line break always ends a piece.
		afterListMarker := (from == 0 || text[from-1] == '\n') && at-from <= 3 && strings.ContainsAny(before, ".)")
		if before != "" && (!afterListMarker && !keepsTogether(before, word) || strings.Contains(text[at:begins], "\n")) {
			pieces = append(pieces, text[from:begins])
			from = begins
		}
		at = begins + len(word)
		before = word
	}

	if before == "" {
		return nil
	}
	return append(pieces, text[from:])
}

// sentencesOf divides a text after each sentence. Each keeps the space after it.
func sentencesOf(text string) (sentences []string) {
	pieces := wordsOf(text)
	from := 0
	for i, piece := range pieces {
		if i == len(pieces)-1 || endsSentence(strings.TrimSpace(piece), pieces[i+1]) {
			sentences = append(sentences, strings.Join(pieces[from:i+1], ""))
			from = i + 1
		}
	}
	return sentences
}
