package setup

import (
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// An office is closed on public holidays. Poland's are built in. An office may have its own list
// instead, typed or read from a calendar file (holidays_file.go). Such a list has fixed dates, so
// it runs out and must be extended.

// holidayDays is the path of the list of an office's own holidays.
const holidayDays = "holidays[0].days"

// HolidaysItem opens the public holidays, in section.Hours.
const HolidaysItem = holidaysPart

// holidayWarningDays is how many days before the end of an office's own list the warning appears.
const holidayWarningDays = 90

// HolidayWarning returns a warning that the office may soon be open, and take appointments, on
// public holidays. It returns empty text if the holidays are in order.
func HolidayWarning(p *plan.Plan, today calendar.Date) phrase.Text {
	// The warning comes 90 days before the list ends, or earlier if residents can book far ahead.
	// An offer's Horizon is how many days ahead they can book.
	ahead := holidayWarningDays
	for _, o := range p.Appointments {
		ahead = max(ahead, o.Horizon+holidayWarningDays/3) // a month before residents can book beyond the list
	}

	// Own is false while the office uses Poland's built-in holidays.
	switch holidays := p.Hours.Holidays; {
	case !holidays.Own && p.Abroad():
		return phrase.T("holidays.still_polish")
	case len(holidays.Days) == 0 && p.Zone == plan.UsualZone("uk"):
		// In Ukraine no holiday is a day off under martial law, so an empty list needs no warning.
	case holidays.RunsOut(today):
		return phrase.T("holidays.none_left")
	case holidays.RunsOut(today.AddDays(ahead)):
		return phrase.T("holidays.run_out", "Date", calendartext.FormatDate(holidays.Last()))
	}
	return phrase.Text{}
}

func ownHolidays(p *plan.Plan) *[]calendar.Closure { return &p.Hours.Holidays.Days }

// holidaysList returns the list whose only item chooses between Poland's holidays and the office's
// own.
func holidaysList() list {
	return fixedList("holidays", "holidays", 1, list{
		isSingle: true,
		row: func(*plan.Plan, int, string) page.Row {
			return page.Row{Text: phrase.T("setup.part.holidays")}
		},
		key: func(*plan.Plan, int) string { return "holidays" },
		form: func(p *plan.Plan, _ int) []field {
			f := &form{path: itemPath("holidays", 0)}
			isOwn := func(p *plan.Plan) string { return yesID(p.Hours.Holidays.Own) }
			f.selectFixed("holidays_from", holidaySources, isOwn, func(p *plan.Plan, id string) {
				if own := id == yesID(true); own != p.Hours.Holidays.Own { // choosing the same again keeps the days
					p.Hours.Holidays = calendar.HolidayList{Own: own}
				}
			})
			if p.Hours.Holidays.Own {
				f.nestedList("days", daysSummary(ownHolidays))
			}
			return f.fields
		},
		nested: func(name string, _ int) (list, bool) { return closuresOf(holidayDays, ownHolidays), name == "days" },
		notes:  func(pb *pageBuilder, _ int) { pb.holidayNotes() },
	})
}

// holidaySources answers the question whether the office has its own list, hence the IDs "no" and "yes".
var holidaySources = []option{
	{id: yesID(false), text: phrase.T("holidays.polish")},
	{id: yesID(true), text: phrase.T("holidays.own")},
}

// withHolidayPaths changes the paths of the problems about holidays to the paths of the form, in
// place: "holidays[2]" becomes "holidays[0].days[2]".
func withHolidayPaths(all []plan.Problem) []plan.Problem {
	for i := range all {
		if rest, found := strings.CutPrefix(all[i].Path, "holidays"); found {
			all[i].Path = holidayDays + rest
		}
	}
	return all
}

// holidayNotes shows the public holidays of the next twelve months.
func (pb *pageBuilder) holidayNotes() {
	v := pb.previewer()
	today := pb.today()
	if why := HolidayWarning(&pb.draft, today); !why.Empty() {
		pb.Note(page.Warning, why).ID = "holidays_end"
	}
	pb.Actions("holiday_actions", pb.button(holidayFileID, "holidays.do_read", "document", pb.chooseHolidayFile))

	var rows []page.Row
	for n := range 365 {
		d := today.AddDays(n)
		key, name, isHoliday := pb.draft.Hours.Holidays.On(d)
		if !isHoliday {
			continue
		}
		row := page.Row{Text: holidayName(key, name), End: phrase.Literal(v.date(d))}

		// The empty ID stands for the whole office. Special hours can open it on a holiday.
		if pb.draft.On(d).Site("").Open {
			row.Warn = true
			row.End = phrase.T("setup.open_on_holiday", "Date", v.date(d))
		}
		rows = append(rows, row)
	}

	if rows != nil {
		pb.SmallPrint(phrase.T("setup.holidays_known"))
		pb.Add(page.Block{Kind: page.LabelValues, ID: "holidays", Rows: rows})
	}
}

// holidayName returns the name that the office gave a holiday, or else the catalogue's text for
// key.
func holidayName(key, name string) phrase.Text {
	if name == "" {
		return phrase.T(key)
	}
	return phrase.Literal(name)
}
