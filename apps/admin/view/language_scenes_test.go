package view_test

import (
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/setup"
	"okienko/apps/admin/flow/setup/holidayfile"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/test/kit/plantest"
)

// languageScenes returns the set-up pages for an office's language and holidays.
func languageScenes() map[string]flow.Model {
	day := func(month time.Month, day int, name string, observance bool) holidayfile.Day {
		return holidayfile.Day{Date: calendar.Date{Year: 2027, Month: month, Day: day}, Name: name, Observance: observance}
	}
	file := setup.HolidaysRead{SkippedTimed: 2, Days: []holidayfile.Day{
		day(1, 1, "New Year’s Day", false), day(2, 14, "Valentine’s Day", true), day(3, 26, "Good Friday", false),
		day(7, 12, "Battle of the Boyne (Northern Ireland, substitute day)", false), day(12, 25, "Christmas", false), day(12, 26, "Christmas", false),
	}}
	abroad, untranslated := example(), example()
	plantest.Abroad("en")(&abroad)
	untranslated.Services[3].Name.UK = ""
	return map[string]flow.Model{
		"guide-abroad":        setting(plan.Plan{}, pickIn("ways", "guide"), write("name", "Riverside Council"), pickIn("office_language", "en")),
		"setup-language":      openIn(untranslated, "office", pickIn("office.language", "uk")),
		"setup-holidays-own":  openIn(abroad, "holidays"),
		"setup-days-off-file": open("holidays", page.FileChosen{ID: "holiday_file", Path: "basic.ics"}, file),
		"setup-holidays-file": openIn(abroad, "holidays", page.FileChosen{ID: "holiday_file", Path: "basic.ics"}, file),
	}
}
