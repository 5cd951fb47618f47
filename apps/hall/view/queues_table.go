package view

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"okienko/apps/hall/flow"
	"okienko/internal/text/paging"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/widgets"
)

// This file measures the list of queues, and queues.go draws it. Residents look at the list to find
// their place, so all its numbers should be visible at once. If space is short, the list leaves out
// the waits, and then the names. Only after that does it turn pages. A queue's notes, such as a
// break or a stop, are never left out.

// The measures of an entry, in ems of the list's text.
const (
	plateSide      = 1.04
	plateIndent    = 1.28 // the plate and the space after it
	numberGap      = 0.35 // between a number and its name
	minAbreastGap  = 0.6  // between two numbers in a line
	minColumnWidth = 10.5
	columnGap      = 0.6
	waitSize       = 0.91
	waitGap        = 0.25
	maxNameSize    = 0.84
	minNameSize    = 0.64 // a longer name is broken
	maxNameHeight  = 2.5  // three such lines
	noteSize       = 0.8
	noteLift       = 0.1 // towards the line above
	lineHeight     = 1.2
	minSpace       = 0.08 // above and below an entry together
	maxSpace       = 0.7
	minListLines   = 2.3 // an entry with a note
)

// entry is a row of the list, with its measures in pixels. It begins with its numbers, or else with
// its letters on a plate. A line with the name and the wait follows, and the notes are below that
// line.
type entry struct {
	numbers                        []string
	letters, name, wait, notes     string
	nameWidth                      float32
	lineHeight, notesHeight, space float32
}

// Height returns the least height of the entry.
func (e entry) Height() float32 { return e.lineHeight + e.notesHeight + e.space }

// entryStyles are the same for all entries, since different sizes would suggest a ranking.
type entryStyles struct{ number, name, wait, notes widgets.TextStyle }

// table is the entries, divided into pages of columns.
type table struct {
	pages  [][][]entry // by page, column and row
	styles entryStyles
	column rect    // the first column
	indent float32 // from a column's edge to the names and notes

	lineWidth float32 // of a name and its wait together

	// numberStep is the distance between numbers that share a line. If it is zero, an entry's
	// numbers are below each other.
	numberStep float32
}

// hasNumbers reports whether any queue has a number to show under "Waiting from".
func hasNumbers(b flow.Board) bool {
	return slices.ContainsFunc(b.Queues, func(q flow.Queue) bool { return len(q.WaitingFrom) > 0 })
}

// tableOf returns the most detailed table that shows all numbers at once.
func tableOf(b flow.Board, p layout) table {
	if t := namedTable(b, p); t.fits() || !hasNumbers(b) {
		return t
	}
	if t := namedTable(withoutWaits(b), p); t.fits() {
		return t
	}
	return numbersTable(b, p)
}

// fits reports whether the table has one page, on which no name needs smaller letters.
func (t table) fits() bool {
	if len(t.pages) != 1 {
		return false
	}

	isTooHigh := func(column []entry) bool { return paging.Height(column) > t.column.h+1 }
	hasCrampedName := func(e entry) bool {
		return !widgets.NewParagraph(e.name, t.styles.name).Fits(fyne.NewSize(e.nameWidth, e.lineHeight))
	}
	columns := t.pages[0]
	return !slices.ContainsFunc(columns, isTooHigh) && !slices.ContainsFunc(slices.Concat(columns...), hasCrampedName)
}

// withoutWaits returns b without the waits, and without the queues that have nothing else to say.
func withoutWaits(b flow.Board) flow.Board {
	var queues []flow.Queue
	for _, q := range b.Queues {
		if len(q.WaitingFrom) > 0 || len(q.Notes) > 0 {
			q.Wait = phrase.Text{}
			queues = append(queues, q)
		}
	}
	b.Queues = queues
	return b
}

// newTable returns a table without entries, that has the given number of columns.
func newTable(p layout, columns int) table {
	em := p.textSize
	t := table{column: p.list, indent: plateIndent * em}
	t.column.w = (p.list.w - float32(columns-1)*columnGap*em) / float32(columns)
	t.styles = entryStyles{
		number: widgets.TextStyle{Size: em, Bold: true, Colour: widgets.Foreground, Lines: 1, Middle: true},
		name:   widgets.TextStyle{Size: maxNameSize * em, Colour: widgets.Foreground, Middle: true},
		wait:   widgets.TextStyle{Size: waitSize * em, Colour: widgets.Foreground, Lines: 1, Middle: true, Align: fyne.TextAlignTrailing},
		notes:  widgets.TextStyle{Size: noteSize * em, Bold: true, Colour: widgets.Foreground},
	}
	return t
}

// namedTable lays out an entry for each queue, in as many columns as fit.
func namedTable(b flow.Board, p layout) table {
	columns := max(1, int(p.list.w/(minColumnWidth*p.textSize)))
	t := namedTableIn(b, p, columns)
	fillsAll := func(page [][]entry) bool { return len(page) == columns }
	for columns > 2 && !slices.ContainsFunc(t.pages, fillsAll) { // or the heading would be above an empty column
		columns--
		t = namedTableIn(b, p, columns)
	}
	return t
}

// namedTableIn is like namedTable for a given number of columns.
func namedTableIn(b flow.Board, p layout, columns int) table {
	em := p.textSize
	t := newTable(p, columns)
	if hasNumbers(b) {
		t.indent = (widestNumber(b) + numberGap) * em
	}
	t.lineWidth = min(t.column.w, p.head.w) - t.indent // the waits end below their heading, even beside the clock
	height := t.column.h - minSpace*em
	entries := make([]entry, len(b.Queues))

	// The first pass also shrinks the names' common size until each name fits one line, but not
	// below minNameSize.
	for i, q := range b.Queues {
		e := entry{numbers: q.WaitingFrom, letters: q.Letters, name: q.Name, wait: localize(b, q.Wait), space: minSpace * em}
		e.nameWidth = max(1, t.lineWidth-widgets.TextWidth(e.wait, t.styles.wait)-waitGap*em)
		e.notes, e.notesHeight = t.measureNotes(b, q.Notes, height-lineHeight*em)
		for t.styles.name.Size > minNameSize*em && widgets.TextWidth(e.name, t.styles.name) > e.nameWidth {
			const step = 0.96
			t.styles.name.Size = max(minNameSize*em, t.styles.name.Size*step)
		}
		entries[i] = e
	}

	// With that size known, each line grows to hold its name, as far as the column's height allows.
	// The line and the notes together are at least as high as the numbers beside them.
	for i, e := range entries {
		name := widgets.NewParagraph(e.name, t.styles.name).HeightFor(e.nameWidth) + 1
		name = min(name, maxNameHeight*em, height-e.notesHeight)
		numbers := float32(len(e.numbers)) * lineHeight * em
		entries[i].lineHeight = max(lineHeight*em, name, numbers-e.notesHeight)
	}

	t.pages = paging.Divide(entries, t.column.h, columns)
	return t
}

// numbersTable lays out only the numbers, several in a line. The notes follow, each after its
// queue's letters.
func numbersTable(b flow.Board, p layout) table {
	em := p.textSize
	t := newTable(p, 1)

	var numbers []string
	var notes []entry
	for _, q := range b.Queues {
		numbers = append(numbers, q.WaitingFrom...)
		if len(q.Notes) > 0 {
			e := entry{letters: q.Letters, space: minSpace * em}
			e.notes, e.notesHeight = t.measureNotes(b, q.Notes, t.column.h-e.space)
			notes = append(notes, e)
		}
	}
	slices.Sort(numbers)

	// The last number of a line needs no gap after it.
	width := t.column.w + minAbreastGap*em
	perLine := max(1, int(width/((widestNumber(b)+minAbreastGap)*em)))
	t.numberStep = width / float32(perLine)
	var lines []entry
	for line := range slices.Chunk(numbers, perLine) {
		lines = append(lines, entry{numbers: line, lineHeight: (lineHeight - minSpace) * em, space: minSpace * em})
	}

	// If each note fits below the numbers, only the notes take turns.
	spare := t.column.h - paging.Height(lines)
	if len(notes) == 0 || slices.ContainsFunc(notes, func(e entry) bool { return e.Height() > spare }) {
		t.pages = paging.Divide(slices.Concat(lines, notes), t.column.h, 1)
		return t
	}
	t.pages = paging.Divide(notes, spare, 1)
	for _, page := range t.pages {
		page[0] = slices.Concat(lines, page[0])
	}
	return t
}

// measureNotes returns a queue's notes as one text, and its height. A long note is broken into
// lines, and makes no other text smaller.
func (t table) measureNotes(b flow.Board, notes []phrase.Text, maxHeight float32) (text string, height float32) {
	if len(notes) == 0 {
		return "", 0
	}

	width := t.column.w - t.indent
	text = strings.Join(linesOf(b, notes, t.styles.notes, width), "\n")
	height = widgets.NewParagraph(text, t.styles.notes).HeightFor(width) + 1
	if height > maxHeight { // a low strip has no line for each note
		return localize(b, queuetext.JoinParts(b.Lang, notes...)), maxHeight
	}
	return text, height
}

// linesOf joins parts into lines, with as many parts on each line as fit in width.
func linesOf(b flow.Board, parts []phrase.Text, style widgets.TextStyle, width float32) (lines []string) {
	for len(parts) > 0 {
		n := len(parts)
		for n > 1 && widgets.TextWidth(localize(b, queuetext.JoinParts(b.Lang, parts[:n]...)), style) > width {
			n--
		}
		lines = append(lines, localize(b, queuetext.JoinParts(b.Lang, parts[:n]...)))
		parts = parts[n:]
	}
	return lines
}
