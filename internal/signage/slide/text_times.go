package slide

import (
	"slices"
	"strings"

	"okienko/internal/text/timescan"
	"okienko/internal/text/typeset"
)

// A passer-by looks for when something happens. So in a message, the days and hours that package
// timescan finds are bold, and each of them stays in one line. Whole words are bold, with their
// punctuation, and so are the words that lead up to a time: "do 15 marca" is not "15 marca".

// markedWord is a word of a text, and its part in a phrase about time.
type markedWord struct {
	timescan.Span
	isBold     bool
	staysAfter bool // it continues the day or the hour of the word before
}

// paragraphWithTimes is like [face.paragraph], but its days and hours are bold runs.
func (f face) paragraphWithTimes(text string) (runs []run) {
	words := markTimes(text)

	// TiedWords asks about each pair of neighbours in turn. No run is partly bold.
	next := 0
	tied := typeset.TiedWords(text, func(word, nextWord string) bool {
		next++
		if words[next].isBold != words[next-1].isBold {
			return false
		}
		return words[next].staysAfter || readsTogether(word, nextWord)
	})

	at := 0 // the run's first word
	for _, text := range tied {
		runs = append(runs, f.run(text, tiedWords, words[at].isBold))
		at += 1 + strings.Count(text, noBreak)
	}
	return runs
}

// markTimes returns the words of a text, with its days and hours marked.
func markTimes(text string) (words []markedWord) {
	end := 0
	for word := range strings.FieldsSeq(text) {
		from := end + strings.Index(text[end:], word)
		end = from + len(word)
		words = append(words, markedWord{Span: timescan.Span{From: from, To: end}})
	}

	// within returns the words that overlap a span.
	within := func(s timescan.Span) []markedWord {
		from, _ := slices.BinarySearchFunc(words, s.From+1, func(w markedWord, at int) int { return w.To - at })
		to, _ := slices.BinarySearchFunc(words, s.To, func(w markedWord, at int) int { return w.From - at })
		return words[from:max(from, to)]
	}
	for _, match := range timescan.Scan(text) {
		if !tellsWhen(match, text) {
			continue
		}
		phrase := within(match.WithLead())
		for i := range phrase {
			phrase[i].isBold = true
		}
		for _, span := range unbrokenSpans(match) {
			unbroken := within(span)
			for i := 1; i < len(unbroken); i++ {
				unbroken[i].staysAfter = true
			}
		}
	}

	// A word that may not end a line, such as "i" or "nie", joins the time that follows it.
	for i := len(words) - 2; i >= 0; i-- {
		word := words[i].In(text)
		if words[i+1].isBold && beginsInLowerCase(word) && readsTogether(word, words[i+1].In(text)) {
			words[i].isBold = true
		}
	}
	return words
}

// tellsWhen reports whether a match names a day or an hour. The name of a street does not, and
// neither does the date of a document, as in "uchwała z dnia 5 maja".
func tellsWhen(match timescan.Match, text string) bool {
	lead := strings.Fields(strings.ToLower(match.Parts[0].Lead.In(text)))
	datesDocument := len(match.Parts) == 1 && (slices.Equal(lead, []string{"z", "dnia"}) || slices.Equal(lead, []string{"z", "dn."}))

	switch match.Kind {
	case timescan.Date, timescan.Feast, timescan.NearDay, timescan.Weekday, timescan.Clock:
		return !match.IsName && !datesDocument
	}
	return false
}

// unbrokenSpans returns the pieces of a match inside which no line ends: each day and each hour,
// days that share their month, as in "13 i 14 października", and a range of hours.
func unbrokenSpans(match timescan.Match) (spans []timescan.Span) {
	var previous timescan.Part
	for _, part := range match.Parts {
		sharesMonth := previous.Kind == timescan.Date && previous.Month == 0 && part.Kind == timescan.Date
		endsHours := previous.Kind == timescan.Clock && part.Kind == timescan.Clock && part.Link.IsRange()
		if sharesMonth || endsHours {
			spans[len(spans)-1].To = part.To
		} else {
			spans = append(spans, part.Span)
		}
		previous = part
	}
	return spans
}
