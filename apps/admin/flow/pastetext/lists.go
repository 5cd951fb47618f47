package pastetext

import (
	"regexp"
	"slices"
	"strings"

	"okienko/apps/admin/flow/listtext"
	"okienko/internal/text/phrase"
	"okienko/internal/text/timescan"
	"okienko/office/signage"
)

// A List is a programme or a table that was found in a text.
type List struct {
	Text  string      // the words above and below the rows
	Lines string      // the rows, in a form that package listtext reads
	Error phrase.Text // why the lines cannot be read; empty if they can
}

// FindProgramme finds the dated lines of a text. They make a list if they give at least atLeast
// events, and not all of those have passed. The list's Error names the first line that cannot be
// read.
func FindProgramme(text string, atLeast int, reader listtext.Programme) (list List, found bool) {
	lines := withCellsJoined(strings.Split(text, "\n"))
	first, last, count := rowsAmong(lines, beginsWithDate)
	if count < atLeast {
		// Two lines such as "Zapisy: 1 marca" and "Start: 5 marca" tell of one event, so this form
		// needs one more.
		first, last, count = rowsAmong(lines, endsWithDate)
		count--
	}
	if count < atLeast {
		return List{}, false
	}

	first, last = withReadableRows(lines, first, last, reader)
	if first > 0 && strings.Contains(strings.TrimSuffix(lines[first-1], ";"), ";") { // the headings of the columns
		first--
	}

	list.Lines = joinLines(lines[first : last+1])
	list.Text = textAround(lines[:first], lines[last+1:])
	events, problem := reader.Read(list.Lines)
	list.Error = problem

	hasComing := slices.ContainsFunc(events, func(e signage.Event) bool { return isToCome(e, reader) })
	// Past rows leave a programme, so a chronicle would show nothing.
	return list, len(events) >= atLeast && hasComing
}

// withReadableRows extends a list over the lines beside it that its reader takes for events too.
// The first line of the text may be a title with a date, so it is left alone.
func withReadableRows(lines []string, first, last int, reader listtext.Programme) (int, int) {
	isRow := func(line string) bool {
		_, rest := cutSentence(line)
		if rest != "" || strings.HasSuffix(line, ":") || signUps.MatchString(strings.ToLower(line)) {
			return false
		}
		events, problem := reader.Read(line)
		return len(events) > 0 && problem.Empty()
	}

	for first > 1 && isRow(lines[first-1]) {
		first--
	}
	for last+1 < len(lines) && isRow(lines[last+1]) {
		last++
	}
	return first, last
}

var (
	// columnHeading matches a heading such as "Data", and also the empty lines between cells and
	// the first row's number.
	columnHeading = regexp.MustCompile(`(?i)^(?:|1\.|l\.?p\.?|data|termin|dzień(?: tygodnia)?|godz\.?|godzin[ay]|miejsce|miejscowość|sołectwo|nazwa|wydarzenie)$`)

	// loneNumber matches a row's number, such as "2.".
	loneNumber = regexp.MustCompile(`^\d\d?\.$`)
)

// withCellsJoined makes rows of a table that a web page has given as a line for each cell. All rows
// must begin with their date and have the same cells, or a name could get its neighbour's date.
func withCellsJoined(lines []string) []string {
	first := slices.IndexFunc(lines, isLoneDate)
	if first < 0 {
		return lines
	}

	type row struct{ when, names []string }
	var rows []row
	for _, cell := range lines[first:] {
		switch last := len(rows) - 1; {
		case cell == "" || loneNumber.MatchString(cell):
		case isLoneDate(cell):
			rows = append(rows, row{when: []string{cell}})
		case divideAtMatch(cell).isOnly(timescan.Weekday) || divideAtMatch(cell).isOnly(timescan.Clock):
			rows[last].when = append(rows[last].when, cell)
		case beginsWithHour(cell): // a day above its hours, which is a list already
			return lines
		default:
			rows[last].names = append(rows[last].names, cell)
		}
	}

	const minRows, maxNames = 3, 2
	joined := slices.Clone(lines[:first])
	for len(joined) > 0 && columnHeading.MatchString(joined[len(joined)-1]) {
		joined = joined[:len(joined)-1]
	}

	for _, r := range rows {
		isAlike := len(r.when) == len(rows[0].when) && len(r.names) == len(rows[0].names)
		if !isAlike || len(rows) < minRows || len(r.names) > maxNames {
			return lines
		}
		joined = append(joined, strings.Join(r.when, " ")+"; "+strings.Join(r.names, "; "))
	}
	return joined
}

// isLoneDate reports whether a cell is one date, without a weekday or hours.
func isLoneDate(cell string) bool { return isDateline(cell) && len(divideAtMatch(cell).Parts) == 1 }

// rowsAmong returns the indexes of the first and the last row among lines, and the number of rows.
// A row is a dated line, or a line below one that begins with an hour.
func rowsAmong(lines []string, isDated func(string) bool) (first, last, count int) {
	for i, line := range lines {
		isRow := isDated(line) || count > 0 && beginsWithHour(line)
		if !isRow {
			continue
		}
		if count == 0 {
			first = i
		}
		last = i
		count++
	}
	return first, last, count
}

// textAround joins the lines above and below a list into one text.
func textAround(above, below []string) string {
	return joinLines([]string{Unwrapped(joinLines(above)), Unwrapped(joinLines(below))})
}

// FindTable finds the rows of a text that is meant for a table. A line above them is its text.
func FindTable(text string) (list List, found bool) {
	lines := strings.Split(text, "\n")
	const minRows = 2

	hasHeading := !strings.ContainsAny(strings.TrimSuffix(lines[0], ":"), ";:") && !endsWithNumber.MatchString(lines[0])
	if hasHeading {
		list.Text = textAround(lines[:1], nil)
		lines = lines[1:]
	}

	list.Lines = joinLines(lines)
	grid, problem := listtext.ReadTable(list.Lines)
	list.Error = problem
	hasCells := len(grid.Header) > 1 || strings.Contains(list.Lines, ";")
	return list, len(lines) >= minRows && hasCells
}

// endsWithNumber matches a row such as "Urodzenia 84". A year ends a title.
var endsWithNumber = regexp.MustCompile(` \d{1,3}(?:[ ,.]\d+)*(?: ?\pL{1,3}| ?%)?$`)
