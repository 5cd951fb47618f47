package slide

import (
	"math"
	"strconv"
	"strings"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/periodtext"
	"okienko/office/signage"
)

// A notice's date stands in a block of colour, so that a passer-by sees it first. The block is a
// leaf, as of a tear-off calendar, or a strip along the top where a leaf would take too much room.
//
// Lengths in this layout are in steps, a unit that shrinks until the content fits the page. A bare
// number is a font size in bold and light, and spacing in stack and padded.

// dateBlock is where a notice's date stands out. The notice's words do not repeat what it shows.
type dateBlock int

const (
	noDateBlock dateBlock = iota
	dateOnLeaf            // the days
	dateOnTile            // the days and the weekday, in a large head
	dateOnStrip           // the whole date
	dateInHead            // the whole date, below a large headline
)

// besidesDays returns what a notice's date says besides its day, or its first and last day. isSimple
// is false if there is no date, or if the days cannot be taken out of it, as when each has its own hour.
func (p *page) besidesDays() (weekday, hours string, isSimple bool) {
	days := periodtext.PartsOf(p.Content, p.params.Zone)
	switch {
	case days.First.IsZero(), p.needsYear(days.First), p.Content.Timing.AsTyped != "":
		return "", "", false
	case days.IsOneDay():
		return p.weekday(days.First), days.Hours(), true
	}
	isWholeDays := days.Begins == "" && days.Ends == "" && days.Ending != signage.FurtherNotice
	return "", days.DailyHours(p.lang), isWholeDays && !days.Last.IsZero() && !p.needsYear(days.Last)
}

// setDate sets the date's block where the notice's picture would be, and leaves the rest free. It
// tries a large leaf, then a narrow leaf or else a strip. If it sets nothing, the date appears only
// among the notice's words.
func (p *page) setDate(headline block) {
	if len(p.Content.Media) > 0 {
		return
	}
	days := periodtext.PartsOf(p.Content, p.params.Zone)
	if !days.IsOneDay() && !p.hasLongText() {
		return
	}

	message := p.noticeWith(dateOnLeaf, headline)
	if days.IsOneDay() && !p.isDivided() && p.setLargeLeaf(message, days.First) {
		return
	}
	if date := p.narrowLeafDate(days); date != nil {
		p.setNarrowLeaf(message, date)
	} else if p.isSpacious() {
		p.setDateStrip(headline)
	}
}

// noticeWith returns the words that a notice would have with a block for its date.
func (p *page) noticeWith(b dateBlock, headline block) block {
	other := *p
	other.dateBlock = b
	return other.noticeUnder(headline)
}

// setLargeLeaf sets the leaf of a short notice, and reports whether there was room for it.
func (p *page) setLargeLeaf(message block, day time.Time) bool {
	const (
		heightShare = 0.3  // of a leaf at the top
		widthShare  = 0.27 // of a leaf at the left
	)

	leaf, rest := p.free.splitTop(heightShare * p.free.h)
	if p.isWide() {
		leaf, rest = p.free.splitLeft(widthShare * p.free.w)
	}
	if !p.fits(message, p.padding(rest), max(p.usualSize, spaciousStep(p.params.Screen.Panel))) {
		return false
	}
	return p.setLeaf(p.leafDay(day, 5), leaf, rest)
}

// narrowLeafDate returns what the leaf of a long notice shows, or nil if it has no leaf. The screen decides, and not the
// page's words, so that all pages are alike. Where lines are short already, a leaf would cost too many pages.
func (p *page) narrowLeafDate(days periodtext.Parts) block {
	isRange := !days.First.IsZero() && !days.Last.IsZero() && p.daysTo(days.Last) > p.daysTo(days.First)
	switch {
	case !p.isRoomy(), p.Content.Timing.AsTyped != "":
		return nil
	case days.IsOneDay():
		return p.leafDay(days.First, 4.4)
	case isRange && p.isWide():
		dash := bold(2, p.leafColours().foreground).aligned(middle).line("–")
		return stack(0, p.leafDay(days.First, 3.4), dash, p.leafDay(days.Last, 3.4))
	}
	return nil
}

func (p *page) setNarrowLeaf(message, date block) {
	const (
		heightShare = 0.17 // of a leaf at the top
		widthShare  = 0.2  // of a leaf at the left
	)

	leaf, rest := p.free.splitTop(heightShare * p.free.h)
	if p.isWide() {
		leaf, rest = p.free.splitLeft(widthShare * p.free.w)
	}
	if p.leavesRoomFor(message, rest) {
		p.setLeaf(date, leaf, rest)
	}
}

// setDateStrip sets the whole date, with its hours, in a strip along the top.
func (p *page) setDateStrip(headline block) {
	const maxShare = 0.2 // of the free height
	c := p.leafColours()
	date := calendarSign.labelled(bold(1, c.foreground), capitalize(p.period(p.Content)))
	if date == nil {
		return
	}
	laid := padded(0, 0.35, date)(p.free.w-2*p.margin(), sizes{step: p.usualSize, legible: p.minText()})
	if laid.height > maxShare*p.free.h {
		return
	}

	strip, rest := p.free.splitTop(math.Round(laid.height))
	if !p.leavesRoomFor(p.noticeWith(dateOnStrip, headline), rest) {
		return
	}
	p.add(filled(strip, c.background, 0))
	p.put(laid, strip.x+p.margin(), strip.y)
	p.free = rest
	p.dateBlock = dateOnStrip
}

// leavesRoomFor reports whether a message fits in what a date's block leaves free. While the pager
// tries out where pages should end (isTrial), the answer is always yes, so that the pager moves
// words to the next page rather than drop the block. The exception is a single page in tight type.
// In the final layout, the block is dropped if the message no longer fits, which can happen when
// the wording of the date has grown.
func (p *page) leavesRoomFor(message block, rest rect) bool {
	isReserved := p.isTrial && (p.isDivided() || p.isSpacious())
	return isReserved || p.fits(message, p.padding(rest), p.minStep())
}

// isRoomy reports whether the sheet is large for its text. It is false for most screens that are
// read from afar or shared with the queue.
func (p *page) isRoomy() bool {
	const minSide = 36 // ems
	return max(p.sheet.w, p.sheet.h) >= minSide*p.usualSize
}

// leafColours returns the colours of the date's block. The block is muted in the dark style, which
// also serves for condolences, and in high contrast, where a large bright area would dazzle.
func (p *page) leafColours() colourPair {
	colours := p.highlight()
	if p.Content.Style == signage.Night || p.params.Screen.Settings.Contrast {
		colours = colourPair{p.surface, p.foreground}
	}
	return p.mutedIfCancelled(colours)
}

// leafDay returns a day's number, at a size in steps, above its month.
func (p *page) leafDay(day time.Time, steps float64) block {
	const overlap = 0.12 // of the number's size
	ink := p.leafColours().foreground
	number, month := p.dayAndMonth(day)
	return stack(-overlap*steps, bold(steps, ink).aligned(middle).line(number), bold(1.2, ink).aligned(middle).line(month))
}

// dayAndMonth returns a day's number and its month. The month is cut from the whole date to keep
// its grammatical case: "stycznia", not "styczeń".
func (p *page) dayAndMonth(day time.Time) (number, month string) {
	number = strconv.Itoa(day.Day())
	return number, strings.Replace(i18n.DayOfMonth(p.lang, day), number, "", 1)
}

// setLeaf fills a leaf with a date, and leaves the rest free. The date's size and the text's do not depend on each other.
// It sets nothing and returns false if the date would be illegible, as on a small page below a stamp.
func (p *page) setLeaf(date block, leaf, rest rect) bool {
	const (
		paddingsPerEm = 3
		maxScale      = 1.3 // of the usual text size
	)

	area := leaf.inset(p.usualSize/paddingsPerEm, p.usualSize/paddingsPerEm)
	laid, _ := fitBlock(date, area, maxScale*p.usualSize, p.minText())
	if laid.height == 0 || laid.smallest() < roundingTolerance*p.minText() {
		return false
	}

	p.add(filled(leaf, p.leafColours().background, 0))
	p.put(laid, area.x, area.y+(area.h-laid.height)*optical)
	p.free = rest
	p.dateBlock = dateOnLeaf
	return true
}
