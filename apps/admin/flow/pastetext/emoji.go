package pastetext

import (
	"regexp"
	"strings"
	"unicode"

	"okienko/internal/text/plaintext"
)

// events lists the usual nouns for events.
const events = `zebranie|spotkanie|sesja|konkurs|koncert|festyn|piknik|turniej|warsztaty|szkolenie|rajd|bieg|dożynki|jarmark|kiermasz|wystawa|spektakl|wieczór autorski`

// Screens do not show emoji. In a post from social media, however, an emoji often takes the place
// of a full stop, so dropping it would run two sentences together. This file breaks the line there.

const (
	// feeling matches the faces, hearts and cheers that people write in place of a full stop.
	feeling = `[\x{1F600}-\x{1F64F}\x{1F493}-\x{1F49C}\x{1F917}\x{1F929}\x{1F970}\x{1F973}\x{1F90D}\x{1F9E1}\x{2764}\x{2665}\x{263A}` +
		`\x{1F389}\x{1F38A}\x{1F44D}\x{1F44F}\x{1F4AA}\x{1F525}\x{2728}]`

	// pointer matches the pins, calendars, clocks, tickets and telephones that begin a detail.
	pointer = `[\x{1F4CC}\x{1F4CD}\x{1F4C5}\x{1F4C6}\x{1F5D3}\x{23F0}\x{1F550}-\x{1F567}\x{1F39F}\x{1F3AB}\x{1F4DE}\x{260E}]`
)

var (
	// opensDetail matches the words with which a post goes on to its next detail.
	opensDetail = regexp.MustCompile(`^(?:Bilety|Start|Zbiórka|Kontakt|Informacje|Zgłoszenia|Liczba|Udział|Miejsce|Gdzie|Kiedy|Przyjdź|Już|Będzie|Będą|Tickets|Sign|Запис|Вхід)(?:\PL|$)`)

	// opensPlace matches a text that begins with the name of a room or a building, such as
	// "Sala 2".
	opensPlace = regexp.MustCompile(`^(?:Czytelnia|Sala|Świetlica|Remiza|Hala|Biblioteka)(?:\PL|$)`)

	// emojiThenCapital captures a row of emoji with a feeling or a pointer in it, and the word with
	// a capital after it.
	emojiThenCapital = regexp.MustCompile(`((?:` + feeling + `|` + pointer + `)[\p{So}\p{Sk}\x{FE0F}\x{200D} ]*)(\p{Lu}\pL*)`)

	// hasPointer matches a text with a pointer, such as "📍".
	hasPointer = regexp.MustCompile(pointer)

	// awaitsName matches a last word that a name may complete.
	awaitsName = regexp.MustCompile(`(?i)(?:^| )(?:` + events + `|(?-i:Dzień|Dni|Święto|Noc)|wystawę|film|występ|zespół|zespołu|jest|będzie|wystąpi|zagra|dziękujemy|gratulujemy|pani\pL*|pan\pL{0,3})$`)

	// inflectedName matches an ending that ties a word to those before it.
	inflectedName = regexp.MustCompile(`(?:[ąę]|em|owi|ego|ej|ów)$`)
)

// minSentence is the fewest words that a sentence has. A shorter phrase more likely begins a name.
const minSentence = 3

// WithoutEmoji drops emoji, and breaks the line where an emoji separated two sentences. A capital
// letter after it is not enough: "koncert 🎤 Anny Nowak" is one phrase, and a dated line is one row.
func WithoutEmoji(text string) string {
	var joined strings.Builder
	line := "" // the previous part's last line
	for i, part := range plaintext.SplitAtEmoji(brokenAtFullStops(withPlaces(text))) {
		isPlace := opensPlace.MatchString(part) && len(strings.Fields(line)) >= minSentence
		isOnlyGreeting := line != "" && postOpening.FindString(line) == line && !beginsLowerCase(part)
		beginsAnew := opensSentence.MatchString(part) || opensDetail.MatchString(part) || isPlace || isOnlyGreeting

		switch {
		case i == 0:
		case !isOpen(line) && !isRow(line) && beginsAnew:
			joined.WriteString("\n")
		default:
			joined.WriteString(" ")
		}
		joined.WriteString(part)
		line = part[strings.LastIndex(part, "\n")+1:]
	}
	return joined.String()
}

// leadingMedal captures a medal that begins a line, and the place that the line may also state, as
// in "🥇 I miejsce".
var leadingMedal = regexp.MustCompile(`^[ \t]*([🥇🥈🥉])\x{FE0F}?[ \t]*((?i:[123][.)]|(?:(?:[123]|I{1,3}\.?|pierwsze|drugie|trzecie) )?miejsce))?`)

// withPlaces writes the medals that begin several lines as places 1 to 3. One medal alone is an ornament.
func withPlaces(text string) string {
	lines := strings.Split(text, "\n")
	medals := 0
	for i, line := range lines {
		found := leadingMedal.FindStringSubmatch(line)
		if found == nil {
			continue
		}
		medals++

		if namesPlace := found[2] != ""; !namesPlace {
			lines[i] = places[found[1]] + line[len(found[0]):]
		}
	}

	if medals < 2 {
		return text
	}
	return strings.Join(lines, "\n")
}

var places = map[string]string{"🥇": "1. ", "🥈": "2. ", "🥉": "3. "}

// isOpen reports whether a phrase needs more words: it ends in a word such as "oraz", a colon or a
// comma.
func isOpen(phrase string) bool {
	return endsOpen.MatchString(phrase) || strings.HasSuffix(phrase, ":") || strings.HasSuffix(phrase, ",")
}

// isRow reports whether a line begins with a date or an hour, as the row of a programme does.
func isRow(line string) bool { return beginsWithDate(line) || beginsWithHour(line+" ") }

// brokenAtFullStops breaks lines after the emoji whose kind shows that a sentence has ended. The
// rows of a programme stay whole.
func brokenAtFullStops(text string) string {
	lines := strings.Split(text, "\n")
	var rows, others []int
	for i, line := range lines {
		if isRow(plaintext.WithoutEmoji(line)) {
			rows = append(rows, i)
		} else {
			others = append(others, i)
		}
	}

	if len(rows) == 1 { // one dated line is no programme
		others = append(others, rows[0])
	}
	for _, i := range others {
		lines[i] = brokenLine(lines[i])
	}
	return strings.Join(lines, "\n")
}

// brokenLine inserts a line break after each run of emoji that ends a sentence.
func brokenLine(line string) string {
	var broken strings.Builder
	from := 0
	for _, at := range emojiThenCapital.FindAllStringSubmatchIndex(line, -1) {
		phrase := strings.TrimSpace(plaintext.WithoutEmoji(line[from:at[0]]))
		emoji, next := line[at[2]:at[3]], line[at[4]:at[5]]
		if separatesSentences(phrase, emoji, next) {
			broken.WriteString(strings.TrimRight(line[from:at[4]], " ") + "\n")
		} else {
			broken.WriteString(line[from:at[4]])
		}
		from = at[4]
	}
	return broken.String() + line[from:]
}

// separatesSentences reports whether the emoji between a phrase and the next word ends a sentence.
func separatesSentences(phrase, emoji, next string) bool {
	if !strings.ContainsFunc(phrase, unicode.IsLetter) || isOpen(phrase) {
		return false
	}
	if hasPointer.MatchString(emoji) {
		return true
	}
	goesOnToName := awaitsName.MatchString(phrase) || inflectedName.MatchString(next)
	return len(strings.Fields(phrase)) >= minSentence && !goesOnToName
}
