package flow

import (
	"image"
	"math"
	"strings"
	"time"
	"unicode/utf8"

	"okienko/office/signage"
)

// Beside content, the calls and the list of waiting numbers share a zone, with the calls above the
// list. If the list does not fit there, the zone grows to half of the screen, and after that the
// list turns pages. If unanswered calls would leave the list hardly any room, the board takes the
// whole screen.
//
// Only the view can measure text, so this file estimates the view's layout. A test of the view
// checks that a list is never hidden while content is shown.

// wideDuration is how long the zone stays wide after the list last needed it, so that the slides do
// not change their size with every ticket.
const wideDuration = 5 * time.Minute

// WordSizePerNumberSize turns the legible size of a number into the legible size of words, whose
// capitals are 1/250 of the distance, as on slides.
const WordSizePerNumberSize = 0.004 / legibleShare

// The view's proportions in a zone. An em is the size of the list's text.
const (
	minEmShare     = 0.039 // of the display's shorter side
	minNumberEms   = 2.8   // the least size of an awaited number
	callRowHeight  = 1.2   // in sizes of an awaited number
	listLineEms    = 1.35
	letterEms      = 0.56 // the average width of a letter or digit in the list
	fixedHeightEms = 4.5  // the margins, both headings and the line about who goes first
	callAgainEms   = 1.6
	phoneCodeLines = 5
	minPageLines   = 3
)

func zoneOf(size image.Point) Resized { return Resized{float32(size.X), float32(size.Y)} }

// rowsBesideContent returns the rows of the list, or nil unless the display has both a list and
// content beside it.
func (d Display) rowsBesideContent() []Queue {
	m := d.Queue
	isBeside := d.Player.Frame().Screen.Settings.Layout == signage.Beside
	if !isBeside || m.config.Layout != WholeHall {
		return nil
	}

	scene := m.scene(m.shownCalls())
	if scene == Closed || m.staleWarning(scene).IsLong() {
		return nil
	}
	return m.listedQueues()
}

// overflows reports whether the rows need more than one page in a zone. It always leaves room for
// two calls, since one desk often calls just after another.
func (m Model) overflows(rows []Queue, zone Resized) bool {
	left := m.linesLeft(zone, max(2, m.countAwaited()))
	if m.phoneAddress() != "" {
		left -= phoneCodeLines
	}
	return len(rows) > 0 && m.linesNeeded(rows, zone) > left
}

// callsDisplace reports whether the awaited calls leave a zone too few lines for a page of the rows.
// A single call never does, since the content would then hardly be seen.
func (m Model) callsDisplace(rows []Queue, zone Resized) bool {
	awaited := m.countAwaited()
	return len(rows) > 0 && awaited > 1 && m.linesLeft(zone, awaited) < minPageLines
}

// linesNeeded estimates how many lines the rows take in a zone.
func (m Model) linesNeeded(rows []Queue, zone Resized) (lines int) {
	lettersInLine := float64(zone.Width / (letterEms * m.listTextSize()))
	for _, q := range rows {
		letters := utf8.RuneCountInString(q.Name + strings.Join(q.Numbers, ", "))
		lines += int(math.Ceil(float64(letters)/lettersInLine)) + len(q.Notes)
	}
	return lines
}

// linesLeft estimates how many lines of the list fit into a zone, below so many awaited calls.
func (m Model) linesLeft(zone Resized, awaited int) int {
	em := m.listTextSize()
	numberSize := max(m.config.legibleSize(), minNumberEms*em)

	height := m.aboveMessage(zone).Height - fixedHeightEms*em
	height -= float32(awaited) * callRowHeight * numberSize
	if len(m.callAgain) > 0 {
		height -= callAgainEms * em
	}
	return int(height / (listLineEms * em))
}

// listTextSize returns the size of the list's text in a zone, in pixels.
func (m Model) listTextSize() float32 {
	return max(minEmShare*min(m.config.Width, m.config.Height), m.config.legibleSize()*WordSizePerNumberSize)
}
