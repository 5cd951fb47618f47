package forms

import (
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// An office is closed on public holidays. Poland's are built in. An office may have its own list
// instead, typed or read from a calendar file (package holidayfile). Such a list has fixed dates, so
// it runs out and must be extended.

// HolidayDays is the path of the list of an office's own holidays.
const HolidayDays = "holidays[0].days"

func ownHolidays(p *plan.Plan) *[]calendar.Closure { return &p.Hours.Holidays.Days }

// holidaysList returns the list whose only item chooses between Poland's holidays and the office's
// own.
func holidaysList() List {
	return fixedList("holidays", HolidaysKind, 1, List{
		IsSingle: true,
		Row: func(*plan.Plan, int, string) page.Row {
			return page.Row{Text: phrase.T("setup.part.holidays")}
		},
		Key: func(*plan.Plan, int) string { return "holidays" },
		Form: func(p *plan.Plan, _ int) []Field {
			f := &form{path: ItemPath("holidays", 0)}
			isOwn := func(p *plan.Plan) string { return YesID(p.Hours.Holidays.Own) }
			f.selectFixed("holidays_from", holidaySources, isOwn, func(p *plan.Plan, id string) {
				if own := id == YesID(true); own != p.Hours.Holidays.Own { // choosing the same again keeps the days
					p.Hours.Holidays = calendar.HolidayList{Own: own}
				}
			})
			if p.Hours.Holidays.Own {
				f.nestedList("days", daysSummary(ownHolidays))
			}
			return f.fields
		},
		nested: func(_ string, _ int) List { return closuresOf(HolidayDays, ownHolidays) },
	})
}

// holidaySources answers the question whether the office has its own list, hence the IDs "no" and "yes".
var holidaySources = []Option{
	{ID: YesID(false), Text: phrase.T("holidays.polish")},
	{ID: YesID(true), Text: phrase.T("holidays.own")},
}

// withHolidayPaths changes the paths of the problems about holidays to the paths of the form, in
// place: "holidays[2]" becomes "holidays[0].days[2]".
func withHolidayPaths(all []plan.Problem) []plan.Problem {
	for i := range all {
		if rest, found := strings.CutPrefix(all[i].Path, "holidays"); found {
			all[i].Path = HolidayDays + rest
		}
	}
	return all
}

// HolidayName returns the name that the office gave a holiday, or else the catalogue's text for
// key.
func HolidayName(key, name string) phrase.Text {
	if name == "" {
		return phrase.T(key)
	}
	return phrase.Literal(name)
}
