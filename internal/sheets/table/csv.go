package table

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/textfile"
)

// This file reads delimited text: CSV files, and cells copied from a spreadsheet or a chat. Such
// text is often typed by hand, so the separator is guessed and stray quotes are tolerated.

// Separators lists the characters that may separate cells. If several fit equally well, the first
// wins, because copied cells have tabs, and Polish texts and numbers contain commas.
const Separators = "\t;,|"

// codeFence matches the lines around a table that was copied from a chat.
var codeFence = regexp.MustCompile("(?m)^```[a-z]*$")

// readText reads a CSV file or copied cells. It tries each separator on the beginning of the text,
// and takes the one that gives the most rows of equal length.
func readText(data []byte) (Workbook, error) {
	text, err := textfile.Read(data, "")
	switch {
	case strings.ContainsRune(text, 0), err != nil && slices.Contains(data, 0): // a binary file
		return nil, ErrNoTable
	case err != nil:
		return nil, err
	}

	text = strings.NewReplacer("\r\r\n", "\n", "\r\n", "\n", "\r", "\n").Replace(text)
	if strings.Contains(text, "```") {
		text = codeFence.ReplaceAllString(text, "")
	}

	line := 1
	// A first line such as "sep=;" is a hint for Excel, not a row.
	if first, rest, _ := strings.Cut(text, "\n"); len(first) == len("sep=;") && strings.HasPrefix(first, "sep=") {
		text = rest
		line = 2
	}

	const sampleBytes = 256 << 10
	sample := text[:min(len(text), sampleBytes)]
	separator, bestScore := "", -1
	for candidate := range strings.SplitSeq(Separators, "") {
		if _, score := split(sample, candidate, line); score > bestScore {
			separator, bestScore = candidate, score
		}
	}

	s, _ := split(text, separator, line)
	s.Commas = separator == ","
	s.isProse = isMarkup(text) || isProse(sample, separator, s.rows)
	return Workbook{s}, nil
}

// split reads text with the given separator, and numbers its rows from line. The score says how
// well the separator fits: it is the largest number of rows that have the same number of cells.
// Rows of one cell do not count.
func split(text, separator string, line int) (s Sheet, score int) {
	lengths := map[int]int{} // how many rows have each number of cells
	width := 0               // of the last row that counted
	for ; text != "" && !s.IsTruncated; line++ {
		r := row{line: line}
		n := 0                  // the fields read in this row
		otherSeparator := false // the row seems to use another separator
		for more := true; more; n++ {
			var field string
			quoted := strings.HasPrefix(text, `"`)
			field, text = cutField(text, separator, n, width)
			if strings.Contains(field, "\n") && hasSeparator(field, separator) {
				s.joinedRows = append(s.joinedRows, strconv.Itoa(line))
			}

			text, more = strings.CutPrefix(text, separator)
			if n < maxColumns {
				r.cells = append(r.cells, cellOf(field))
			} else if strings.TrimSpace(field) != "" {
				s.hasMoreColumns = true
			}

			// The comma of "Woda;5,20" is a decimal sign.
			if separator == "," && !quoted {
				withoutPunctuation := strings.ReplaceAll(field, "; ", "")
				otherSeparator = otherSeparator || strings.ContainsAny(withoutPunctuation, ";\t")
			}
		}

		text = strings.TrimPrefix(text, "\n")
		s.add(r)
		if n > 1 && !otherSeparator {
			width = n
			lengths[n]++
			score = max(score, lengths[n])
		}
	}
	return s, score
}

// cutField cuts the first field off text. The separator or line break after it stays in rest.
// before is the number of cells to the left of the field, and width is the number of cells in the
// row above.
//
// Quotes count only if they enclose the whole field. People write `"Zemsta" Fredry`, which
// encoding/csv would read on to the end of the file.
func cutField(text, separator string, before, width int) (field, rest string) {
	// ="007" keeps Excel from dropping zeros.
	start := strings.TrimPrefix(strings.TrimLeft(text, " "), "=")
	if inner, quoted := strings.CutPrefix(start, `"`); quoted {
		_, rest, closed := strings.Cut(inner, `"`)
		for closed && strings.HasPrefix(rest, `"`) { // a doubled quote is part of the text
			_, rest, closed = strings.Cut(rest[1:], `"`)
		}
		after := strings.TrimLeft(rest, " ")
		endsField := after == "" || after[0] == '\n' || after[0] == separator[0]
		if closed && endsField {
			field = inner[:len(inner)-len(rest)-1] // without the closing quote
			if !betweenDittos(field, separator) && !joinsRows(field, after, separator, before, width) {
				return strings.ReplaceAll(field, `""`, `"`), after
			}
		}
	}

	// The field is not quoted, or its quotes are ordinary text. It ends at the next separator or
	// line break.
	if end := strings.IndexAny(text, separator+"\n"); end >= 0 {
		return text[:end], text[end:]
	}
	return text, ""
}

// punctuation matches commas and semicolons that belong to a text: before a space, at a line's end,
// or as a decimal comma.
var punctuation = regexp.MustCompile(`[,;]( |\n|$)|\d,\d`)

// joinsRows reports whether a quote was left open and a later row happens to close it. That is
// assumed if the field's first and last line are whole rows by themselves, and the separators
// between the quotes are not just punctuation. field is the text between the quotes, and after is
// the text that follows them. before and width are as in cutField.
func joinsRows(field, after, separator string, before, width int) bool {
	first, _, spansLines := strings.Cut(field, "\n")
	if !spansLines {
		return false
	}
	after, _, _ = strings.Cut(after, "\n")
	last := field[strings.LastIndex(field, "\n"):] + after

	// Count the cells that the field's first and last line would have if the quotes meant nothing.
	cells := before + strings.Count(first, separator) + 1
	return cells >= width && cells == strings.Count(last, separator)+1 && hasSeparator(field, separator)
}

// hasSeparator reports whether field contains the separator other than as punctuation.
func hasSeparator(field, separator string) bool {
	return strings.Contains(punctuation.ReplaceAllString(field, ""), separator)
}

// betweenDittos reports whether the quotes around a text are two cells that each say "as above".
// For example, the row `Szkło;";";piątek` has four cells, and no cell that holds a semicolon.
func betweenDittos(text, separator string) bool {
	if !strings.Contains(text, separator) {
		return false
	}

	edges := separator + "\n"
	first, last := text[:1], text[len(text)-1:]
	if !strings.ContainsAny(first, edges) || !strings.ContainsAny(last, edges) {
		return false
	}
	if first == "\n" { // a quoted cell may begin with a line break too
		return last != "\n" && separator != ","
	}
	return true
}

// isMarkup recognises JSON, XML and the pages that servers send in place of a file.
func isMarkup(text string) bool {
	const sampleBytes = 200
	start := strings.Join(strings.Fields(text[:min(len(text), sampleBytes)]), "")
	openings := []string{"<", "{", "[{", "[[", `["`}
	return slices.ContainsFunc(openings, func(opening string) bool { return strings.HasPrefix(start, opening) })
}

// clause matches the start of a Polish subordinate clause, such as ", że " or ", które ".
var clause = regexp.MustCompile(`, (że|iż|aby|ponieważ|któr\pL+) `)

// isProse reports whether text is sentences rather than a table. In sentences, a space follows most
// separators. In addition, many lines end in a full stop or split into an unusual number of cells,
// or a comma comes before a subordinate clause.
func isProse(text, separator string, rows []row) bool {
	blanks := strings.Count(text, separator+" ")
	withinLines := strings.Count(text, separator) - strings.Count(text, separator+"\n")
	isPunctuation := separator == "," || separator == ";"
	mostlyBeforeBlanks := 2*blanks > withinLines
	hasQuotedCells := strings.Contains(text, separator+`"`)
	if !isPunctuation || !mostlyBeforeBlanks || hasQuotedCells {
		return false
	}

	var stops, unequal int
	usual := usualCellCount(rows)
	for _, r := range rows {
		if last := r.cells[len(r.cells)-1]; strings.TrimRight(last.text, ".!?") != last.text && !last.isNumber() {
			stops++
		}
		// In a longer file with semicolons, a line of one cell is taken for a title, and is no sign of prose.
		isTitle := len(r.cells) == 1 && separator == ";" && len(rows) > 3
		if len(r.cells) != usual && !isTitle {
			unequal++
		}
	}

	halfEndInStops := 2*stops >= len(rows)
	manyAreUnequal := 3*unequal > len(rows)
	if halfEndInStops || manyAreUnequal {
		return true
	}
	return separator == "," && clause.MatchString(text)
}
