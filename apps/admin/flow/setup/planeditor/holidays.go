package planeditor

import (
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/inconsistency"
	"okienko/apps/admin/flow/setup/preview"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// An office is closed on public holidays, which are either Poland's or a list of its own. This file draws
// what follows the forms of those holidays.

// HolidayFileID is the ID of the button that reads a calendar file, and of its dialog.
const HolidayFileID = "holiday_file"

// holidayNotes warns if the holidays run out, offers to read them from a file, and lists the coming ones.
func (pb *pageBuilder) holidayNotes() {
	today := pb.Office.Today()
	if why := inconsistency.HolidayWarning(pb.plan, today); !why.Empty() {
		pb.Note(page.Warning, why).ID = "holidays_end"
	}

	dialog := page.ChooseFile{
		ID:      HolidayFileID,
		Title:   phrase.T("setup.page.holidays"),
		Folder:  pb.Folder,
		Endings: []string{".ics", ".ical", ".txt"},
	}
	pb.Actions("holiday_actions", pb.button(HolidayFileID, "holidays.do_read", "document", func() Result { return Result{Intent: dialog} }))

	if rows := comingHolidays(pb.plan, today, pb.Lang); rows != nil {
		pb.SmallPrint(phrase.T("setup.holidays_known"))
		pb.Add(page.Block{Kind: page.LabelValues, ID: "holidays", Rows: rows})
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

// pastDaysNote warns if all the days that were typed for a new holiday are in the past.
func (pb *pageBuilder) pastDaysNote() {
	today := pb.Office.Today()
	days := pb.state.typedDays(pb.state.form.newItem, today)
	if days != nil && days[len(days)-1].Before(today) {
		pb.Add(preview.PastNote(days[0], days[len(days)-1]))
	}
}
