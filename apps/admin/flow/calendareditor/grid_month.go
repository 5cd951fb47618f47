package calendareditor

import (
	"cmp"
	"strings"
	"time"

	"okienko/apps/admin/flow/legacydates"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
)

// The calendar grid shows five weeks, from the Monday in Model.monday. This file puts it on the page,
// scrolls it to the form's days, and passes the days that the user picks to the form.

const (
	monthID     = "month" // the block that contains the grid
	shownWeeks  = 5
	daysPerWeek = 7
)

func mondayOf(d calendar.Date) calendar.Date {
	sinceMonday := (d.Weekday() - time.Monday + daysPerWeek) % daysPerWeek // Sunday is weekday 0
	return d.AddDays(-int(sinceMonday))
}

func (m *Model) firstShownDay() calendar.Date { return cmp.Or(m.monday, mondayOf(m.today())) }

// revealDay scrolls the grid so that d is visible. For a day in the week just below the grid it
// scrolls by one week, as the user expects of an arrow key.
func (m *Model) revealDay(d calendar.Date) {
	first := m.firstShownDay()
	below := first.AddDays(daysPerWeek * shownWeeks)
	switch {
	case mondayOf(d) == below:
		m.monday = first.AddDays(daysPerWeek)
	case d.Before(first) || below.Before(d):
		m.monday = mondayOf(d)
	}
}

// revealPeriod scrolls the grid to the next of the form's days, and to as many of the following
// ones as fit.
func (m *Model) revealPeriod() {
	p := m.form.period()
	if p.Days == nil {
		return
	}

	first := p.Bounds().From
	if coming := firstDates(p, m.today()); len(coming) > 0 {
		first = coming[0]
	}
	last := cmp.Or(p.Bounds().To, first)
	// Start from the present week, and reveal the first day last, so that it is in sight if not all days fit.
	m.monday = calendar.Date{}
	m.form.picked = last.String() + page.RangeSeparator + first.String() // the date after the separator gets the cursor
	m.revealDay(last)
	m.revealDay(first)
}

// month adds the grid. Picking days fills in the form, and opening a day moves the focus to the
// choice of effect.
func (pb *pageBuilder) month() {
	first := pb.firstShownDay()
	last := first.AddDays(daysPerWeek*shownWeeks - 1)
	pb.Page.Subtitle = phrase.Literal(calendartext.FormatDate(first) + "–" + calendartext.FormatDate(last))

	block := page.Block{
		Kind:  page.Month,
		ID:    monthID,
		Today: pb.today().String(),
		Value: pb.form.picked,
		Hint:  phrase.T("dates.keys"),
	}
	g := pb.newGrid(first, last)
	for d := range legacydates.Days(first, last) {
		block.Rows = append(block.Rows, g.dayRow(d, d == first))
	}
	pb.Add(block)

	pb.On(monthID, pb.Model.onEdit(pb.pickDays))
	pb.On(monthID, func(page.Opened) { pb.focusOn(kindID) })
}

// pickDays gives the form the days that are selected in the grid. If the form shows a stored entry
// that the user has not edited, it begins a new entry instead of moving that one.
func (m *Model) pickDays(picked page.Picked) {
	fromText, toText, _ := strings.Cut(picked.Row, page.RangeSeparator)
	from, errFrom := calendar.ParseDate(fromText)
	to, errTo := calendar.ParseDate(toText)
	if errFrom != nil || errTo != nil {
		return
	}

	m.revealDay(to)
	if to.Before(from) {
		from, to = to, from
	}

	if m.form.old.ID != "" && !m.form.isTouched {
		m.form = form{}
	}
	p := m.form.period()
	p.Days = []calendar.Range{{From: from, To: to}}
	m.repeat(p)
	m.form.picked = picked.Row
}
