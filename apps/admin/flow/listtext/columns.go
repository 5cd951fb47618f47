package listtext

import (
	"regexp"
	"slices"
	"strings"
)

const nameWord = `(?:nazwa|tytuł|wydarzenie|impreza|name|event|назва|подія)`

var (
	// headings matches a line such as "Data; Nazwa; Miejsce".
	headings    = regexp.MustCompile(`(?i)^(?:[^\d;]*; ?)*"?(?:data|dzień|termin|kiedy|date|when|дата)"? ?(?:;\D*)?$`)
	placeFirst  = regexp.MustCompile(`(?i)(?:miejsce|gdzie|place|venue|місце).*;.*` + nameWord)
	nameHeading = regexp.MustCompile(`(?i)^` + nameWord)
	// timeCell matches a cell such as "18:00", "18.00–20.00" or "18-20".
	timeCell = regexp.MustCompile(`^` + clock + `[\d:. –-]*$|^\d+[-–][\d-]+$`)
)

// columns is what is known about the columns of copied events.
type columns struct {
	name    int          // the index of the column with the events' names; -1 without a heading
	swapped bool         // the place stands before the name
	times   map[int]bool // the columns that hold times; an empty cell there is no missing name
}

func columnsOf(lines []line) columns {
	c := columns{name: -1, times: map[int]bool{}}
	for _, l := range lines {
		for i, cell := range readCells(l.text) {
			if timeCell.MatchString(cell) {
				c.times[i] = true
			}
		}
	}
	return c
}

func (c *columns) readHeadings(text string) {
	c.name = slices.IndexFunc(readCells(text), nameHeading.MatchString)
	c.swapped = placeFirst.MatchString(text)
}

// lacksName reports whether the name's cell is empty, so that the words found beside the date are only a place.
func (c columns) lacksName(text string, words []string) bool {
	cells := readCells(withoutBullet(text))
	if c.name >= 0 && c.name < len(cells) {
		return cells[c.name] == ""
	}
	at := slices.Index(cells, words[0])
	if len(words) != 1 || at <= 0 {
		return false
	}
	followsEmptyCell := cells[at-1] == "" && !c.times[at-1] // "16.04; ; Library"
	isInPlaceColumn := c.swapped && at == c.name-1
	return followsEmptyCell || isInPlaceColumn
}

// isPinned reports whether a line marks these words as a place.
func isPinned(text, words string) bool {
	_, place, _ := strings.Cut(text, "📍")
	return strings.TrimSpace(place) == words
}
