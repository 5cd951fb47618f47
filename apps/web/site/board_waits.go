package site

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/paging"
	"okienko/internal/text/queuetext"
	"okienko/office/plan"
	"okienko/office/public"
)

// A board is a web page that shows the calls on a television. The column beside the calls lists the
// numbers that will be called again, because their holders did not come, and below them each
// queue's longest-waiting numbers and its expected wait. The server cannot measure text, so it
// estimates heights from the number of letters, and divides the column into pages. The counter turn
// rises every few seconds, and chooses the page.

// boardQueue is a line of a board's waits.
type boardQueue struct {
	Letters     string
	WaitingFrom []string // shown in place of Letters; see public.LongestWaiting
	Name        boardText
	Wait        string
	Notes       []string
}

// These sizes must match board.css. Heights are counted in lines of a note.
const (
	waitsHeight   = 12  // of the whole column
	queueHeight   = 1.5 // of one queue's line without its notes, and of one line of numbers
	lettersInName = 22  // the letters of a name that fit within queueHeight
	lettersInNote = 24
	numbersInLine = 4
	maxAgain      = 3 * numbersInLine // more numbers are divided into pages
)

// Height estimates the line's height, for [paging.Divide].
func (q boardQueue) Height() float32 {
	// A long name wraps onto at most two more lines; beyond that its letters get smaller. Each note
	// takes one line, and one more for every lettersInNote letters.
	lines := min(2, countLetters(string(q.Name))/lettersInName)
	lines = max(lines, len(q.WaitingFrom)-1) // the numbers are listed one below the other
	for _, note := range q.Notes {
		lines += 1 + countLetters(note)/lettersInNote
	}
	return queueHeight + float32(lines)
}

// HasWaits reports whether any of the queues has a wait, and so needs the heading.
func (s boardScreen) HasWaits() bool {
	return slices.ContainsFunc(s.Queues, func(q boardQueue) bool { return q.Wait != "" })
}

// HasNumbers reports whether any of the queues has a number under "Waiting from".
func (s boardScreen) HasNumbers() bool {
	return slices.ContainsFunc(s.Queues, func(q boardQueue) bool { return len(q.WaitingFrom) > 0 })
}

// addAbsent lists the numbers that will be called again. They appear above the waits, where they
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

// addQueues adds the waits, in the space that addAbsent has left.
func (req *request) addQueues(s *boardScreen, queues []public.Queue, turn int) {
	var departments []plan.DepartmentID
	for _, q := range queues {
		departments = append(departments, q.Department)
	}
	tickets := public.LongestWaiting(req.live.Board.InLine, departments, req.now())

	var all []boardQueue
	allOnBreak := req.middayBreak(queues) != ""
	for _, q := range queues {
		for _, row := range q.Rows() {
			var numbers []string
			numbers, tickets = row.TakeNumbers(tickets, q.Department)
			if len(numbers) > 0 || queuetext.IsListedInHall(row.Answer, allOnBreak) {
				line := req.boardQueue(q, row)
				line.WaitingFrom = numbers
				all = append(all, line)
			}
		}
	}
	slices.SortStableFunc(all, func(a, b boardQueue) int { return strings.Compare(a.Letters, b.Letters) })

	height := float32(waitsHeight)
	if n := len(s.Again); n > 0 {
		// The title's line has the first number, and each further line has numbersInLine. Six
		// numbers take three lines.
		belowTitle := n - 1
		lines := 1 + (belowTitle+numbersInLine-1)/numbersInLine
		height -= queueHeight * float32(lines)
	}

	pages := paging.Divide(all, height, 1 /* columns */)
	s.Aside = true
	if len(pages) > 0 {
		s.Queues = pages[turn%len(pages)][0] // the pages take turns, and each has one column
	}
	if len(pages) > 1 {
		s.Part = req.t("hall.part", "Part", strconv.Itoa(turn%len(pages)+1), "Parts", strconv.Itoa(len(pages)))
	}
}

// boardQueue returns the line for one row of a department's queue.
func (req *request) boardQueue(q public.Queue, row public.Row) boardQueue {
	letters := req.letters(q, row)
	name := req.shortName(q.Department)
	if service, isApart := req.office.Service(row.Service); isApart { // a row for one service, not its department
		letters = []string{service.Series}
		name = req.name(service.Name)
	}

	row.Answer.Advice = req.marker().advice(row.Answer.Advice)
	row.Answer.Stop.Reason = req.marker().names(row.Answer.Stop.Reason)
	wait, notes := queuetext.HallRow(row.Answer, req.lang, req.zone)
	line := boardQueue{Letters: strings.Join(letters, " "), Name: boardText(name), Wait: req.localize(wait)}
	for _, note := range notes {
		line.Notes = append(line.Notes, req.localize(note))
	}
	return line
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
