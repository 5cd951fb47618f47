package planeditor

import (
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/inconsistency"
	"okienko/apps/admin/flow/setup/listform"
	"okienko/apps/admin/flow/setup/preview"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// An office is closed on public holidays, which are either Poland's or a list of its own. The page of that
// list is in holidays_daysoff.go.

// HolidayFileID is the ID of the button that reads a calendar file, and of its dialog.
const HolidayFileID = "holiday_file"

// holidaysPage asks which holidays apply. It warns if they run out, offers to read them from a file, and
// lists the coming ones.
func holidaysPage(pg *listform.Page) {
	pg.SingleForm()
	hoursHeader(pg)
	if pg.OnlyFields {
		return
	}

	today := pg.Office.Today()
	if why := inconsistency.HolidayWarning(pg.Plan, today); !why.Empty() {
		pg.Note(page.Warning, why).ID = "holidays_end"
	}

	dialog := page.ChooseFile{
		ID:      HolidayFileID,
		Title:   phrase.T("setup.page.holidays"),
		Folder:  pg.Folder,
		Endings: []string{".ics", ".ical", ".txt"},
	}
	chooseFile := func() listform.Result { return listform.Result{Intent: dialog} }
	pg.Actions("holiday_actions", pg.ActionButton(HolidayFileID, "holidays.do_read", "document", chooseFile))

	if rows := comingHolidays(pg.Plan, today, pg.Lang); rows != nil {
		pg.SmallPrint(phrase.T("setup.holidays_known"))
		pg.Add(page.Block{Kind: page.LabelValues, ID: "holidays", Rows: rows})
	}
}

// comingHolidays returns a row for each public holiday of the next twelve months.
func comingHolidays(p *plan.Plan, today calendar.Date, lang string) (rows []page.Row) {
	for n := range 365 {
		d := today.AddDays(n)
		key, name, isHoliday := p.Hours.Holidays.On(d)
		if !isHoliday {
			continue
		}
		row := page.Row{Text: forms.HolidayName(key, name), End: phrase.Literal(preview.LongDate(lang, d))}

		// The empty ID stands for the whole office. Special hours can open it on a holiday.
		if p.On(d).Site("").Open {
			row.Warn = true
			row.End = phrase.T("setup.open_on_holiday", "Date", preview.LongDate(lang, d))
		}
		rows = append(rows, row)
	}
	return rows
}
