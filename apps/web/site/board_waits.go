package site

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/paging"
	"okienko/internal/text/queuetext"
	"okienko/office/public"
)

// A board is a web page that shows the calls on a television. The column beside the calls lists the
// numbers that will be called again, because their holders did not come, and below them the numbers
// that wait in each queue. The server cannot measure text, so it estimates heights from the number
// of letters. If the list does not fit, the column grows to half of the screen, and then the list
// is divided into pages. The counter turn rises every few seconds, and chooses the page.

// boardQueue is a row of the list under "Waiting".
type boardQueue struct {
	Name  boardText
	Lines []string // of numbers
	Notes []string

	height float32
}

// Height returns the row's estimated height, for [paging.Divide].
func (q boardQueue) Height() float32 { return q.height }

// listColumn is a size of the column, with the number of letters that fit into a line of each kind.
type listColumn struct {
	class                                          string // in board.css
	height                                         float32
	lettersInName, lettersInNumbers, lettersInNote int
}

// These sizes must match board.css. Heights are in rem.
var (
	usualColumn = listColumn{class: "usual", height: 13, lettersInName: 12, lettersInNumbers: 13, lettersInNote: 20}
	wideColumn  = listColumn{class: "half", height: 15.5, lettersInName: 13, lettersInNumbers: 19, lettersInNote: 29}
)

const (
	nameLineHeight   = 0.85
	maxNameLines     = 4 // a longer name gets smaller letters
	numberLineHeight = 1.35
	noteLineHeight   = 0.9
	rowPadding       = 0.2
	againLineHeight  = 1.5
	numbersInLine    = 4                 // of those that will be called again
	maxAgain         = 3 * numbersInLine // more numbers are divided into pages
)

// addAbsent lists the numbers that will be called again. They appear above the list, where they
// displace no call.
func (s *boardScreen) addAbsent(calls []public.Shown, turn int) {
	for _, c := range calls {
		if c.Stage == public.Absent {
			s.Again = append(s.Again, c.Number)
		}
	}
	slices.Sort(s.Again)
	s.Again = pageOf(s.Again, maxAgain, turn)
}

// listedQueue is a row of the list before it is broken into lines.
type listedQueue struct {
	letters, name  string
	numbers, notes []string
}

// addQueues adds the list, in the space that addAbsent has left. It must follow addCalls, since the
// column grows only beside the smallest layout of the calls.
func (req *request) addQueues(s *boardScreen, at boardLocation, queues []public.Queue, turn int) {
	all := req.listedQueues(at, queues)
	s.SomebodyWaits = slices.ContainsFunc(all, func(q listedQueue) bool { return len(q.numbers) > 0 })

	column := usualColumn
	pages := column.divide(all, len(s.Again))
	if len(pages) > 1 && s.Crowd == callLayouts[0].class {
		column = wideColumn
		pages = column.divide(all, len(s.Again))
	}

	s.Aside = column.class
	if len(pages) > 0 {
		s.Queues = pages[turn%len(pages)][0] // the pages take turns, and each has one column
	}
	if len(pages) > 1 {
		s.Part = req.t("hall.part", "Part", strconv.Itoa(turn%len(pages)+1), "Parts", strconv.Itoa(len(pages)))
	}
}

// listedQueues returns the rows of a hall's list, sorted by their letters. queues are the hall's.
func (req *request) listedQueues(at boardLocation, queues []public.Queue) (all []listedQueue) {
	waiting := req.live.Waiting(req.office)
	allOnBreak := req.middayBreak(queues) != ""
	for _, department := range req.departmentsAt(at) {
		q := public.Queue{Department: department}
		if i := slices.IndexFunc(queues, func(q public.Queue) bool { return q.Department == department }); i >= 0 {
			q = queues[i]
		}

		for _, row := range public.WithNumbers(q.Rows(), waiting[department]) {
			if queuetext.IsListedInHall(row, allOnBreak) {
				all = append(all, req.listedQueue(q, row))
			}
		}
	}
	slices.SortStableFunc(all, func(a, b listedQueue) int { return strings.Compare(a.letters, b.letters) })
	return all
}

// listedQueue returns the words of one row of a department's queue.
func (req *request) listedQueue(q public.Queue, row public.Row) listedQueue {
	listed := listedQueue{letters: strings.Join(req.letters(q, row), " "), name: req.shortName(q.Department), numbers: row.Numbers}
	if service, isApart := req.office.Service(row.Service); isApart { // a row for one service, not its department
		listed.name = req.name(service.Name)
	}

	row.Advice = req.marker().advice(row.Advice)
	row.Stop.Reason = req.marker().names(row.Stop.Reason)
	for _, note := range queuetext.HallNotes(row.Answer, req.lang, req.zone) {
		listed.notes = append(listed.notes, req.localize(note))
	}
	return listed
}

// divide returns the pages of the list, below so many numbers that will be called again.
func (c listColumn) divide(all []listedQueue, again int) [][][]boardQueue {
	if again > 0 {
		// The title's line has the first number, and each further line has numbersInLine. Six
		// numbers take three lines.
		belowTitle := again - 1
		lines := 1 + (belowTitle+numbersInLine-1)/numbersInLine
		c.height -= againLineHeight * float32(lines)
	}

	var rows []boardQueue
	for _, q := range all {
		rows = append(rows, c.rowsOf(q)...)
	}
	return paging.Divide(rows, c.height, 1 /* columns */)
}

// rowsOf returns a queue's row. A queue whose numbers are too many for a page gets several rows,
// each with the queue's name and notes.
func (c listColumn) rowsOf(q listedQueue) (rows []boardQueue) {
	nameHeight := nameLineHeight * float32(min(maxNameLines, countLines(q.name, c.lettersInName)))
	var notesHeight float32
	for _, note := range q.notes {
		notesHeight += noteLineHeight * float32(countLines(note, c.lettersInNote))
	}

	add := func(lines []string) {
		height := max(nameHeight, numberLineHeight*float32(len(lines))+notesHeight) + rowPadding
		rows = append(rows, boardQueue{Name: boardText(q.name), Lines: lines, Notes: q.notes, height: height})
	}
	if len(q.numbers) == 0 {
		add(nil)
	}

	fits := func(line string) bool { return countLetters(line) <= c.lettersInNumbers }
	maxLines := max(1, int((c.height-notesHeight-rowPadding)/numberLineHeight))
	for lines := range slices.Chunk(queuetext.NumberLines(q.numbers, fits), maxLines) {
		add(lines)
	}
	return rows
}

// countLines returns how many lines a text takes if it is broken between words.
func countLines(text string, lettersInLine int) (lines int) {
	free := 0
	for word := range strings.SplitSeq(text, " ") {
		letters := countLetters(word)
		if letters > free {
			lines++
			free = lettersInLine
		}
		free -= letters + 1
	}
	return lines
}

// letters returns the letters with which the ticket numbers of a row begin.
func (req *request) letters(q public.Queue, row public.Row) (all []string) {
	for _, o := range q.Services {
		if service, _ := req.office.Service(o.Service); row.Covers(o.Service) && !slices.Contains(all, service.Series) {
			all = append(all, service.Series)
		}
	}
	slices.Sort(all)
	return all
}
