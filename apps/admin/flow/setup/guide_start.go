package setup

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// beginPage builds the first page of an office without a plan. It offers three ways to get one: the
// guide, the example, or an office file.
func (pb *pageBuilder) beginPage() {
	rows := []page.Row{
		{ID: "guide", Glyph: "arrow-right", Text: phrase.T("setup.begin_guide"), Detail: phrase.T("setup.begin_guide_detail")},
		{ID: "example", Glyph: "tiles", Text: phrase.T("setup.begin_example"), Detail: phrase.T("setup.begin_example_detail")},
		{ID: importID, Glyph: "document", Text: phrase.T("setup.begin_file"), Detail: phrase.T("setup.begin_file_detail")},
	}
	actions := []func(){ // in the order of rows
		func() { pb.openPage(guidePageID) },
		func() { pb.adoptFirst(edit.FromExample(pb.cfg.Example, pb.cfg.Office)) },
		pb.chooseOfficeFile,
	}

	pb.Heading(phrase.T("setup.begin_lead"))
	pb.Body(phrase.T("setup.begin_how"))
	pb.Page.Focus = pb.Rows(page.Block{Kind: page.List, ID: "ways", FullHeight: true, Rows: rows}, func(i int) { actions[i]() }).ID
}

// readyOnWeekday holds the catalogue keys of "the office opens on Monday" and so on, by
// time.Weekday.
var readyOnWeekday = [...]string{
	"setup.line_ready_sunday", "setup.line_ready_monday", "setup.line_ready_tuesday", "setup.line_ready_wednesday",
	"setup.line_ready_thursday", "setup.line_ready_friday", "setup.line_ready_saturday",
}

// readyNotice returns the message that the office is ready, with its next opening time if it is closed
// now.
func (m Model) readyNotice(p plan.Plan) phrase.Text {
	now := m.now.Time()
	zone := m.cfg.Zone
	// A plan has a Language only if that is not Polish, and only then does the guide ask for a time zone.
	if own, err := time.LoadLocation(p.Zone); err == nil && p.Language != "" {
		zone = own
	}

	opens, ok := p.Hours.NextOpening(now, zone)
	if !ok || p.Hours.OpenAt(now, zone) {
		return phrase.T("setup.line_open")
	}

	opens = opens.In(zone)
	today := calendar.DateOf(now, zone)
	day := calendar.DateOf(opens, zone)
	key := "setup.line_ready_date"
	switch {
	case day == today:
		key = "setup.line_ready_today"
	case day.Before(today.AddDays(7)):
		key = readyOnWeekday[opens.Weekday()]
	}
	return phrase.T(key, "Date", opens.Format("2.01.2006"), "Time", phrase.Clock(opens))
}

// adoptFirst sends p as the office's first plan, without a review.
func (m *Model) adoptFirst(p plan.Plan) {
	m.adopt(p, page.StatusLine{Text: m.readyNotice(p)})
}
