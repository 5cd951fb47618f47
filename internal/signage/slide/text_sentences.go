package slide

import (
	"slices"
	"strings"
)

// A message is easier to take in if each sentence begins a line. A break in the middle of a
// sentence is worse than a missing break, so the rules here are stricter than endsSentence.

var (
	// shortWords holds common words that endsSentence would take for abbreviations.
	shortWords = setOf("rok. dni. lat. zł. się. nas. was.")

	// beforeNames holds the abbreviations that endsSentence would take for words.
	beforeNames = setOf("kard. marsz. ppłk. ppor. sierż. prez. prał. skrzyż. проф. просп. пров.")
)

// sentenceLines divides a line of text into its sentences. It leaves whole what stands in quotation
// marks or brackets, and does not divide after a year: "5 maja 2027 r. Urząd będzie nieczynny".
func sentenceLines(line string) (sentences []string) {
	words := strings.Fields(line)
	from := 0
	depth := 0        // of brackets and of quotation marks that differ at their two ends
	isQuoted := false // a straight quotation mark is open
	for i := 1; i < len(words); i++ {
		word := words[i-1]
		for _, r := range word {
			switch r {
			case '(', '„', '«', '“':
				depth++
			case ')', '»', '”':
				depth = max(0, depth-1)
			case '"':
				isQuoted = !isQuoted
			}
		}

		endsInShortWord := (shortWords[word] || endsInHouseNumber(words[from:i])) && beginsInUpperCase(words[i])
		isEnd := endsInShortWord || endsSentence(word, words[i]) && !beforeNames[strings.ToLower(word)]
		if isEnd && depth == 0 && !isQuoted {
			sentences = append(sentences, strings.Join(words[from:i], " "))
			from = i
		}
	}
	return append(sentences, strings.Join(words[from:], " "))
}

// endsInHouseNumber reports whether some words end like "ul. Kolejowa 12." or "al. Jana Pawła 3a.".
func endsInHouseNumber(words []string) bool {
	const maxWords = 4 // of an address

	n := len(words)
	if n < 3 || !beginsWithDigit(words[n-1]) || !strings.HasSuffix(words[n-1], ".") || !beginsInUpperCase(words[n-2]) {
		return false
	}
	return slices.ContainsFunc(words[max(0, n-maxWords):], func(word string) bool { return streetKinds[word] })
}
