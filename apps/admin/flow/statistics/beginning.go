package statistics

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/history"
)

// An office's first tickets are usually taken only to try the system. A manager can leave them out by
// choosing the day on which statistics begin. The office stores that day, and the members that count
// the figures skip all earlier days. This file has the controls that choose it, and the text that
// states it. A business day is a day on which the office worked.

// The IDs of the controls.
const (
	beginID        = "begin" // the button that opens the form, and the form's page
	beginFieldID   = "begin_date"
	beginSaveID    = "begin_save"
	countAllID     = "count_all"
	skipFirstDayID = "skip_first_day"
)

// beginningForm is the day on which statistics are to begin, as the manager types it.
type beginningForm struct {
	typed string
	error phrase.Text // set by an attempt to save
}

// mayChooseBeginning reports whether the office can store the day, and the user may choose it.
func (m Model) mayChooseBeginning() bool {
	return m.level >= feature.StatisticsBeginning && m.env.Forbids(history.BeginStatistics{}) == nil
}

// BeginningText states the date on which statistics begin. It is empty if the date is, which means
// that they count all days.
func BeginningText(date string) phrase.Text {
	if date == "" {
		return phrase.Text{}
	}
	return phrase.T("figures.begins", "Date", calendartext.FormatDate(dateOf(date)))
}

// addBeginning states the beginning above the figures, and offers to change it. While none is chosen,
// a period with the office's first business day also gets a button that leaves that day out.
func (pb *pageBuilder) addBeginning() {
	if pb.begins != "" {
		pb.Add(page.Block{Kind: page.SecondaryText, ID: "begins", Text: BeginningText(pb.begins)})
	}
	if !pb.mayChooseBeginning() {
		return
	}
	pb.Page.Menu = append(pb.Page.Menu, pb.Button(beginID, phrase.T("figures.do_begin"), pb.openBeginning))

	days := pb.daysIn(periodOf(pb.query))
	if pb.begins == "" && len(days) > 0 && days[0] == pb.businessDays[0] {
		pb.Actions("", pb.Button(skipFirstDayID, phrase.T("figures.do_skip_first_day"), pb.openBeginning))
	}
}

// openBeginning opens the form with the stored day, or else with the day after the first business day.
func (m *Model) openBeginning() {
	proposed := m.today()
	if m.begins != "" {
		proposed = dateOf(m.begins)
	} else if len(m.businessDays) > 0 {
		proposed = dateOf(m.businessDays[0]).AddDays(1)
	}
	m.beginning = beginningForm{typed: calendartext.FormatDate(proposed)}
	m.nav.Open(beginID)
}

// beginningPage asks on which day statistics begin.
func (pb *pageBuilder) beginningPage() {
	pb.Page.Title = phrase.T("figures.title_begin")
	pb.Page.Focus = beginFieldID

	field := pb.Field(beginFieldID, phrase.T("figures.field_begin"), pb.beginning.typed, func(text string) {
		pb.beginning = beginningForm{typed: text}
	})
	field.HalfWidth = true
	field.Today = pb.today().String()
	field.Error = pb.beginning.error
	pb.Body(phrase.T("figures.begin_how"))

	pb.FooterButton(pb.Back(pb.nav.Back), page.BackKey)
	if pb.begins != "" {
		pb.FooterButton(pb.Button(countAllID, phrase.T("figures.do_count_all"), func() { pb.sendBeginning("") }), "")
	}
	pb.PrimaryButton(pb.Button(beginSaveID, phrase.T("screens.do_save"), pb.saveBeginning), page.ForwardKey)
}

func (pb *pageBuilder) saveBeginning() {
	date, problem := parseBeginning(pb.beginning.typed, pb.today())
	pb.beginning.error = problem
	if problem.Empty() {
		pb.sendBeginning(date.String())
	}
}

func (pb *pageBuilder) sendBeginning(date string) {
	command := history.BeginStatistics{Date: date}
	pb.intents = pb.nav.Send(job{beginning: &command}, command)
}

func (m Model) onBeginningSaved(saved history.BeginStatistics) Model {
	m.nav.GoHome()
	if saved.Date == "" {
		m.nav.Inform(phrase.T("figures.begins_with_all"))
	} else {
		m.nav.Inform(BeginningText(saved.Date))
	}
	return m
}

// parseBeginning reads the typed day, or says why it cannot be used. A day without a year lies in the
// past, unless it comes within a month: an office may be set up some weeks before it starts.
func parseBeginning(text string, today calendar.Date) (_ calendar.Date, problem phrase.Text) {
	const month, year = 31, 366 // in days

	date, ok := calendartext.ParseDay(text, today, today)
	if !ok || today.AddDays(month).Before(date) {
		date, ok = calendartext.ParsePastDate(text, today)
	}
	if !ok {
		return date, phrase.T(calendartext.ErrorKey(text, "figures.fault_begin_date"))
	}
	if today.AddDays(year).Before(date) {
		return date, phrase.T("figures.fault_begin_far", "Date", calendartext.FormatDate(date))
	}
	return date, phrase.Text{}
}

// BeginningHits returns the search result that opens the form for the beginning of statistics, if the
// user may use that form.
func (m Model) BeginningHits(w section.Env) []section.Hit {
	m.env = w
	if !m.mayChooseBeginning() {
		return nil
	}
	open := section.Open{NavItem: section.Statistics, Item: beginID}
	return []section.Hit{{Open: open, Name: phrase.T("figures.title_begin"), Keywords: m.localize(phrase.T("figures.begin_also"))}}
}
