package table

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Separators are tried in this order: copied cells have tabs, and Polish has commas within its texts.
const Separators = "\t;,|"

// codeFence matches the lines around a table that was copied from a chat.
var codeFence = regexp.MustCompile("(?m)^```[a-z]*$")

func readText(text string) (Book, error) {
	if strings.ContainsRune(text, 0) {
		return nil, ErrNoTable
	}
	text = strings.NewReplacer("\r\r\n", "\n", "\r\n", "\n", "\r", "\n").Replace(text)
	if strings.Contains(text, "```") {
		text = codeFence.ReplaceAllString(text, "")
	}
	line := 1
	if first, rest, _ := strings.Cut(text, "\n"); len(first) == len("sep=;") && strings.HasPrefix(first, "sep=") {
		text, line = rest, 2
	}
	const sampleBytes = 256 << 10
	start := text[:min(len(text), sampleBytes)]
	separator, bestScore := "", -1
	for candidate := range strings.SplitSeq(Separators, "") {
		if _, alike := split(start, candidate, line); alike > bestScore {
			separator, bestScore = candidate, alike
		}
	}
	s, _ := split(text, separator, line)
	s.Commas, s.isProse = separator == ",", isMarkup(text) || isProse(start, separator, s.rows)
	return Book{s}, nil
}

// split reads a text with one separator. alike is the largest number of rows with as many cells, above one.
func split(text, separator string, line int) (s Sheet, alike int) {
	lengths, width := map[int]int{}, 0
	for ; text != "" && !s.More; line++ {
		r, n := row{line: line}, 0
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
			otherSeparator = otherSeparator || !quoted && strings.ContainsAny(strings.ReplaceAll(field, "; ", ""), ";\t") && separator == ","
		}
		text = strings.TrimPrefix(text, "\n")
		s.add(r)
		if n > 1 && !otherSeparator {
			width = n
			lengths[n]++
			alike = max(alike, lengths[n])
		}
	}
	return s, alike
}

// cutField leaves the separator or the line's end in rest. Quotes count only if they enclose the whole
// field: people write `"Zemsta" Fredry`, which encoding/csv reads on to the end of the file.
// before is the number of cells to the left of the field, and width that of the row above.
func cutField(text, separator string, before, width int) (field, rest string) {
	// ="007" keeps Excel from dropping zeros.
	if inner, quoted := strings.CutPrefix(strings.TrimPrefix(strings.TrimLeft(text, " "), "="), `"`); quoted {
		_, rest, closed := strings.Cut(inner, `"`)
		for closed && strings.HasPrefix(rest, `"`) {
			_, rest, closed = strings.Cut(rest[1:], `"`)
		}
		if after := strings.TrimLeft(rest, " "); closed && (after == "" || after[0] == '\n' || after[0] == separator[0]) {
			field = inner[:len(inner)-len(rest)-1]
			if !betweenDittos(field, separator) && !joinsRows(field, after, separator, before, width) {
				return strings.ReplaceAll(field, `""`, `"`), after
			}
		}
	}
	if end := strings.IndexAny(text, separator+"\n"); end >= 0 {
		return text[:end], text[end:]
	}
	return text, ""
}

var punctuation = regexp.MustCompile(`[,;]( |\n|$)|\d,\d`)

// joinsRows reports whether a quote was left open and a later row happens to close it: both lines are
// whole rows by themselves, and the separators between the quotes are not just punctuation.
func joinsRows(field, after, separator string, before, width int) bool {
	first, _, several := strings.Cut(field, "\n")
	if !several {
		return false
	}
	after, _, _ = strings.Cut(after, "\n")
	last := field[strings.LastIndex(field, "\n"):] + after
	cells := before + strings.Count(first, separator) + 1
	return cells >= width && cells == strings.Count(last, separator)+1 && hasSeparator(field, separator)
}

func hasSeparator(field, separator string) bool {
	return strings.Contains(punctuation.ReplaceAllString(field, ""), separator)
}

// betweenDittos reports whether the quotes around a text are two cells that each say "as above".
func betweenDittos(text, separator string) bool {
	edges := separator + "\n"
	return strings.Contains(text, separator) && strings.ContainsAny(text[:1], edges) && strings.ContainsAny(text[len(text)-1:], edges) &&
		(text[0] != '\n' || text[len(text)-1] != '\n' && separator != ",")
}

// isMarkup recognises JSON, XML and the pages that servers send in place of a file.
func isMarkup(text string) bool {
	start := strings.Join(strings.Fields(text[:min(len(text), 200)]), "")
	return slices.ContainsFunc([]string{"<", "{", "[{", "[[", `["`}, func(mark string) bool { return strings.HasPrefix(start, mark) })
}

var clause = regexp.MustCompile(`, (że|iż|aby|ponieważ|któr\pL+) `)

// isProse recognises sentences: a blank follows most of their commas, and their lines end in a stop,
// fall into unequal pieces or would be cut before a clause.
func isProse(text, separator string, rows []row) bool {
	blanks := strings.Count(text, separator+" ")
	withinLines := strings.Count(text, separator) - strings.Count(text, separator+"\n")
	if separator != "," && separator != ";" || 2*blanks <= withinLines || strings.Contains(text, separator+`"`) {
		return false
	}
	var stops, unequal int
	usual := usualCellCount(rows)
	for _, r := range rows {
		if last := r.cells[len(r.cells)-1]; strings.TrimRight(last.text, ".!?") != last.text && !last.isNumber() {
			stops++
		}
		if isTitle := len(r.cells) == 1 && separator == ";" && len(rows) > 3; len(r.cells) != usual && !isTitle {
			unequal++
		}
	}
	return 2*stops >= len(rows) || 3*unequal > len(rows) || separator == "," && clause.MatchString(text)
}
