package view

import (
	"slices"
	"strings"

	"okienko/apps/hall/flow"
	"okienko/internal/text/paging"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/widgets"
)

// This file measures the list under "Waiting", and queues.go draws it. The list has one form on
// every screen: a queue's name at the left, its numbers beside the name, and its notes below the
// numbers. Nothing is ever left out. What does not fit goes onto further pages, which take turns.

// The measures of an entry, in ems of the list's text.
const (
	minColumnWidth = 13 // if there are several columns
	columnGap      = 0.8
	nameGap        = 0.35 // between a name and its numbers
	headSize       = 0.85
	nameSize       = 0.66
	maxNameHeight  = 2.55 // three lines; a longer name gets smaller letters
	noteSize       = 0.8
	lineHeight     = 1.25 // of a line of numbers
	minSpace       = 0.06 // above and below an entry together
	maxSpace       = 0.7
	minListLines   = 2.3 // an entry with a note
)

// nameShares are the shares of a column's width that are tried for the names.
var nameShares = []float32{0.46, 0.38, 0.3}

// entry is a row of the list, with its measures in pixels.
type entry struct {
	name, notes string
	lines       []string // of numbers

	nameHeight, linesHeight, notesHeight float32
	space                                float32
}

// Height returns the least height of the entry.
func (e entry) Height() float32 { return max(e.nameHeight, e.linesHeight+e.notesHeight) + e.space }

// entryStyles are the same for all entries, since different sizes would suggest a ranking.
type entryStyles struct{ numbers, name, notes widgets.TextStyle }

// table is the entries, divided into pages of columns.
type table struct {
	pages  [][][]entry // by page, column and row
	styles entryStyles
	column rect    // the first column
	indent float32 // from a column's edge to the numbers and notes
}

// hasNumbers reports whether anybody waits in any queue.
func hasNumbers(b flow.Board) bool {
	return slices.ContainsFunc(b.Queues, func(q flow.Queue) bool { return len(q.Numbers) > 0 })
}

// listFits reports whether the layout p shows the whole list on one page.
func listFits(b flow.Board, p layout) bool {
	return len(b.Queues) == 0 || p.list.h > 0 && len(tableOf(b, p).pages) == 1
}

// tableOf lays out the list in as many columns as fit. The names get the width at which the list is
// lowest.
func tableOf(b flow.Board, p layout) table {
	em := p.textSize
	columns := max(1, int(p.list.w/(minColumnWidth*em)))
	t := table{column: p.list}
	t.column.w = (p.list.w - float32(columns-1)*columnGap*em) / float32(columns)
	t.styles = entryStyles{
		numbers: widgets.TextStyle{Size: em, Bold: true, Colour: widgets.Foreground, Lines: 1, Middle: true},
		name:    widgets.TextStyle{Size: nameSize * em, Colour: widgets.Foreground, Middle: true},
		notes:   widgets.TextStyle{Size: noteSize * em, Bold: true, Colour: widgets.Foreground, Middle: true},
	}

	var best []entry
	for _, indent := range t.possibleIndents(b) {
		tried := t
		tried.indent = indent
		if entries := tried.entries(b); best == nil || paging.Height(entries) < paging.Height(best) {
			t = tried
			best = entries
		}
	}

	t.pages = paging.Divide(best, t.column.h, columns)
	return t
}

// possibleIndents returns an indent for each of the nameShares. It is no wider than the names need,
// and breaks no word of a name unless the numbers need the room.
func (t table) possibleIndents(b flow.Board) (indents []float32) {
	var widestName, widestWord, widestRun float32
	for _, q := range b.Queues {
		widestName = max(widestName, widgets.TextWidth(q.Name, t.styles.name))
		for word := range strings.FieldsSeq(q.Name) {
			widestWord = max(widestWord, widgets.TextWidth(word, t.styles.name))
		}
		for _, run := range q.Numbers {
			widestRun = max(widestRun, widgets.TextWidth(run+",", t.styles.numbers))
		}
	}

	gap := nameGap * t.styles.numbers.Size
	for _, share := range nameShares {
		names := max(widestWord, min(widestName, share*t.column.w))
		indent := min(names+gap+1, t.column.w-widestRun-1)
		indents = append(indents, max(indent, t.column.w*slices.Min(nameShares)))
	}
	return slices.Compact(indents)
}

// entries returns an entry for each queue. A queue whose numbers are too many for a column gets
// several, each with the queue's name and notes.
func (t table) entries(b flow.Board) (all []entry) {
	em := t.styles.numbers.Size
	maxHeight := t.column.h - minSpace*em
	fits := func(line string) bool { return widgets.TextWidth(line, t.styles.numbers) <= t.column.w-t.indent }

	for _, q := range b.Queues {
		e := entry{name: q.Name, space: minSpace * em}
		e.notes, e.notesHeight = t.measureNotes(b, q.Notes, maxHeight-lineHeight*em)
		nameHeight := widgets.NewParagraph(q.Name, t.styles.name).HeightFor(t.indent-nameGap*em) + 1
		roomForName := min(maxHeight, max(maxNameHeight*em, e.notesHeight))
		e.nameHeight = min(max(nameHeight, lineHeight*em), roomForName)
		if len(q.Numbers) == 0 {
			all = append(all, e)
		}

		maxLines := max(1, int((maxHeight-e.notesHeight)/(lineHeight*em)))
		for lines := range slices.Chunk(queuetext.NumberLines(q.Numbers, fits), maxLines) {
			e.lines = lines
			e.linesHeight = float32(len(lines)) * lineHeight * em
			all = append(all, e)
		}
	}
	return all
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
