// Package listtext reads and writes lists of events, and tables, as text with a line for each row.
// It reads what people type, and what they paste from mail, documents, spreadsheets and social
// media. What it writes, it reads back unchanged.
//
// [Programme] handles events, and [ReadTable] and [WriteTable] handle tables. Cells are normally
// separated by semicolons. A line that cannot be read is reported as a [phrase.Text] for the editor,
// which is empty if there is no problem.
//
// # Files
//
//   - lines.go and separators.go split a text into lines and cells.
//   - table*.go read and write tables, and pairs.go and ranges.go read lines such as "Urodzenia: 84".
//   - events*.go have the [Programme], and timetable*.go read its lines in their order.
//   - headings.go, rows*.go, columns.go and stacked.go read events that are laid out as a table.
//   - The other files find the dates, weekdays and times in a line.
package listtext

import (
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"

	"okienko/internal/sheets/table/meaning"
	"okienko/internal/text/phrase"
	"okienko/internal/text/plaintext"
	"okienko/office/plan"
)

// A line is a non-empty line of the text, with its number, counted from 1.
type line struct {
	number int
	text   string
}

// maxQuoted is how much of a text a message repeats.
const maxQuoted = 40

// problem returns a message about a problem in the line. It quotes the line, since the text box shows
// no line numbers.
func (l line) problem(key string, pairs ...string) phrase.Text {
	quoted := meaning.Shortened(plaintext.WithoutEmoji(l.text), maxQuoted)
	return phrase.T(key, append(pairs, "Line", strconv.Itoa(l.number), "Text", quoted)...)
}

// cellProblem returns a message about a problem in one of the line's cells.
func (l line) cellProblem(key, cell string) phrase.Text {
	return l.problem(key, "Cell", meaning.Shortened(cell, maxQuoted))
}

func tooMany(limit int) phrase.Text {
	return phrase.T("lines.many_rows", "Most", strconv.Itoa(limit))
}

// linesOf returns the non-empty lines of text. It returns false as soon as there are more than
// limit.
func linesOf(text string, limit int) (all []line, fits bool) {
	number := 0
	for lineText := range strings.SplitSeq(NormalizePasted(text), "\n") {
		number++
		lineText = plan.Tidy(lineText)
		if lineText != "" {
			all = append(all, line{number: number, text: lineText})
		}
		if len(all) > limit {
			return nil, false
		}
	}
	return all, true
}

var (
	lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\v", "\n", "\u2028", "\n")

	// wordBullet matches what Word puts before an item of a list. The private characters come from
	// its symbol fonts.
	wordBullet = regexp.MustCompile(`^\s*[•·▪◦●■§o*–\x{F000}-\x{F0FF}-]\t`)

	// bullet matches the bullets at the start of a line, such as "• ", "- " or "1) ".
	bullet = regexp.MustCompile(`^(?:[•·▪◦●■►▶→✓>\x{F000}-\x{F0FF}]\pZ*|[*–—-]\pZ+|\d\d?\)[; ]+)+`)

	// brokenCell matches a quoted cell between tabs, which may have several lines.
	brokenCell = regexp.MustCompile(`(?m)(?:^|\t)"(?:[^"\t]|"")*"(?:$|\t)`)

	// quotedCell matches a leading cell in quotation marks, such as `"a; b";`, and captures its
	// inside.
	quotedCell = regexp.MustCompile(`^\pZ*"((?:[^"]|"")*)"\pZ*(?:;|$)`)
)

// NormalizePasted returns pasted text as a box can show it: with semicolons in place of tabs, and
// in ordinary letters.
func NormalizePasted(text string) string {
	text = lineEnds.Replace(plaintext.Decode(text))
	if !strings.Contains(text, "\t") {
		return plaintext.Unstyled(text)
	}

	// Two neighbouring cells share a tab, which only one match can take. A second pass gets the other cell.
	for range 2 {
		text = brokenCell.ReplaceAllStringFunc(text, func(cell string) string { return strings.ReplaceAll(cell, "\n", " ") })
	}

	lines := strings.Split(text, "\n")
	for i, lineText := range lines {
		lineText = wordBullet.ReplaceAllString(lineText, "• ")
		cells := strings.Split(strings.TrimRight(lineText, "\t"), "\t")
		for n, cell := range cells {
			if read := readCells(cell); len(read) == 1 { // drops the spreadsheet's own quotation marks
				cell = read[0]
			}
			if len(cells) > 1 {
				cells[n] = writeCell(cell, false)
			}
		}
		lines[i] = strings.Join(cells, "; ")
	}
	return plaintext.Unstyled(strings.Join(lines, "\n"))
}

// IsBulleted reports whether the tabs of a copied text follow bullets, and so do not separate
// cells. It looks only at the last line.
func IsBulleted(text string) bool {
	text = strings.TrimSpace(text)
	return wordBullet.MatchString(text[strings.LastIndex(text, "\n")+1:])
}

func withoutBullet(text string) string {
	return bullet.ReplaceAllString(plaintext.WithoutEmoji(text), "")
}

// readCells divides a line at the semicolons that are not in quotation marks.
func readCells(text string) (cells []string) {
	for more := true; more; {
		var cell string
		if found := quotedCell.FindStringSubmatch(text); found != nil {
			whole, inside := found[0], found[1]
			cell = strings.ReplaceAll(inside, `""`, `"`)
			text = text[len(whole):]
			more = strings.HasSuffix(whole, ";")
		} else {
			cell, text, more = strings.Cut(text, ";")
		}
		cells = append(cells, strings.TrimSpace(cell))
	}
	return cells
}

// writeCell puts a cell in quotation marks if readCells needs them, or if the caller asks for them.
func writeCell(text string, quoted bool) string {
	text = plan.Tidy(text)
	if quoted || strings.Contains(text, ";") || strings.HasPrefix(text, `"`) {
		return `"` + strings.ReplaceAll(text, `"`, `""`) + `"`
	}
	return text
}

// checkLength returns a message if a cell has more than limit characters, and otherwise an empty
// text.
func (l line) checkLength(limit int, cells ...string) phrase.Text {
	for _, cell := range cells {
		if utf8.RuneCountInString(cell) > limit {
			return l.problem("lines.long", "Most", strconv.Itoa(limit))
		}
	}
	return phrase.Text{}
}
