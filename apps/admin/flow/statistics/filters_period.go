package statistics

import (
	"cmp"
	"slices"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// The user chooses the period of the statistics from a list, steps through periods with two arrows, or types
// its first and last day. This file has those controls. m.query holds the chosen period.

// The controls that choose the period.
const (
	periodID = "period"
	ownID    = "own" // the row of periodID that lets the user type the dates
	fromID   = "from"
	toID     = "to"
)

// addPeriodControls adds the list of periods, the fields for typed dates, and the arrows.
func (pb *pageBuilder) addPeriodControls() {
	pb.Add(page.Block{
		Kind:       page.Select,
		ID:         periodID,
		HidesLabel: true,
		Text:       phrase.T("figures.period.label"),
		Rows:       pb.periods(),
	})
	pb.On(periodID, pb.pickPeriod)
	if pb.hasOwnDates {
		pb.addDateField(fromID, "figures.period.from")
		pb.addDateField(toID, "figures.period.to")
	}

	shift := func(id, label, glyph string, by int) screen.Item {
		return pb.Bind(page.Button(id, phrase.T(label), glyph), func() { pb.apply(pb.showPeriod(periodOf(pb.query).shift(by))) })
	}
	earlier := shift("earlier", "figures.do_earlier", "arrow-left", -1)
	later := shift("later", "figures.do_later", "arrow-right", 1)
	later.Off = pb.query.To >= pb.today().String()
	pb.Add(page.Block{Kind: page.Actions, HidesLabel: true, Items: []screen.Item{earlier, later}})
}

// periods lists the standard periods, and the months back to the first with history.
func (m Model) periods() []page.Row {
	today, shown := m.today(), periodOf(m.query)
	row := func(p period, text phrase.Text) page.Row {
		return page.Row{ID: p.from.String() + "/" + p.to.String(), Text: m.capitalized(text), On: p == shown && !m.hasOwnDates}
	}

	rows := []page.Row{
		row(period{today, today}, phrase.T("figures.period.today")),
		row(period{today, today}.shift(-1), phrase.T("figures.period.yesterday")),
		row(weekOf(today), phrase.T("figures.period.week")),
		row(yearOf(today), phrase.T("figures.period.year")),
		{ID: ownID, Text: phrase.T("figures.period.own"), On: m.hasOwnDates},
	}

	first := today.String()
	if len(m.businessDays) > 0 {
		first = min(first, m.businessDays[0])
	}
	for p := monthOf(today); p.to.String() >= first; p = p.shift(-1) {
		rows = append(rows, row(p, p.text()))
	}
	if !slices.ContainsFunc(rows, func(r page.Row) bool { return r.On }) { // reached by the arrows
		rows = slices.Insert(rows, 0, row(shown, shown.text()))
	}
	return rows
}

// pickPeriod handles the choice of a period. It reads the dates from the row's ID, which is
// "FROM/TO" or ownID, so that a click on "Today" still works if midnight has passed since the list
// was drawn.
func (pb *pageBuilder) pickPeriod(p page.Picked) {
	from, to, hasDates := strings.Cut(p.Row, "/")
	pb.hasOwnDates = !hasDates
	if hasDates {
		pb.apply(pb.showPeriod(period{dateOf(from), dateOf(to)}))
	}
}

func (pb *pageBuilder) addDateField(id, label string) {
	b := pb.Field(id, phrase.T(label), pb.typedDates[id], func(text string) {
		pb.typedDates = pb.typedDates.With(page.Typed{ID: id, Text: text})
	})
	b.HidesLabel, b.Form = true, true
	b.Today = pb.today().String()
}

// showPeriod selects a period and requests its figures.
func (m Model) showPeriod(p period) (Model, []Intent) {
	m.query = p.in(m.query)
	m.hasWrongDates = false
	m.typedDates = page.Fields{fromID: calendartext.FormatDate(p.from), toID: calendartext.FormatDate(p.to)}
	return m.count()
}

// showTypedPeriod selects the typed dates, if they are valid. Without a last day, the period is the
// first day alone.
func (m Model) showTypedPeriod() (Model, []Intent) {
	firstDay := m.typedDates[fromID]
	lastDay := cmp.Or(strings.TrimSpace(m.typedDates[toID]), firstDay)
	from, to, ok := calendartext.ParsePastRange(firstDay, lastDay, m.today())
	m.hasWrongDates = !ok
	if m.hasWrongDates || periodOf(m.query) == (period{from, to}) {
		return m, nil
	}
	return m.showPeriod(period{from, to})
}
