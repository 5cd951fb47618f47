// Package itemname says what Management calls an item of content.
//
// That is usually its title. But a poster's hidden title comes from its file, and a scanner's name
// for a file tells nobody anything. An item does not record whether its title was typed, so such
// names are recognised by their form, and any other title stays.
package itemname

import (
	"regexp"
	"slices"
	"strings"

	"okienko/internal/text/plaintext"
	"okienko/office/signage"
)

// Of returns an item's title, or the first words of its text if the title is hidden and says nothing.
func Of(c *signage.Content) string {
	text := strings.TrimSpace(c.Text.Own(c.Main()))
	if c.Untitled && text != "" && saysNothing(c.MainTitle()) {
		return firstWords(text)
	}
	return c.MainTitle()
}

var (
	longNumber = regexp.MustCompile(`\d{4,}`)
	year       = regexp.MustCompile(`^(?:19|20)\d\d$`)
	word       = regexp.MustCompile(`\pL{2,}`)
)

// fileWords describe a file, and not what it is about.
var fileWords = strings.Fields(`skan scan scanned img image doc dokument document obraz picture plakat poster ` +
	`wklejony pasted druk final kopia copy скан плакат зображення вставлене`)

// saysNothing reports whether a name has a serial number, as in "SKM C224e26093009120", or only
// words about the file, as in "plakat A3 druk".
func saysNothing(name string) bool {
	isSerial := func(number string) bool { return !year.MatchString(number) }
	isTelling := func(w string) bool { return !slices.Contains(fileWords, strings.ToLower(w)) }
	return slices.ContainsFunc(longNumber.FindAllString(name, -1), isSerial) ||
		!slices.ContainsFunc(word.FindAllString(name, -1), isTelling)
}

// firstWords returns the beginning of a text's first line.
func firstWords(text string) string {
	const maxWords = 6

	line, _, _ := strings.Cut(text, "\n")
	words := strings.Fields(line)
	if len(words) > maxWords {
		return plaintext.WithEllipsis(strings.Join(words[:maxWords], " "))
	}
	return strings.TrimRight(strings.Join(words, " "), ",;:")
}
