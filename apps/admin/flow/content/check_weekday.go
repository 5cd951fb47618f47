package content

import (
	"okienko/apps/admin/flow/pastetext"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
)

// wrongWeekdayPrompt asks about a weekday that contradicts its date, as in "Friday, 5 November
// 2026", which is a Thursday. Either may be the mistake, so the user corrects the text by hand.
func (it editedItem) wrongWeekdayPrompt() (textPrompt, bool) {
	ov := it.office
	for _, field := range it.shownFields() {
		wrong := pastetext.ReadTimes(it.buffer.fieldText(field.textField), ov.local(ov.now)).WrongWeekday
		if wrong.Words == "" {
			continue
		}

		date := i18n.DayOfMonth(ov.env.Lang, ov.local(ov.momentOn(wrong.Day, 0)))
		if wrong.Day.Year != ov.dateOf(ov.now).Year { // the year may be the mistake
			date = calendartext.FormatDate(wrong.Day)
		}
		weekday := i18n.Weekday(ov.env.Lang, wrong.Day.Weekday())
		return textPrompt{
			id:        "weekday",
			text:      phrase.T("wordcheck.weekday", "Date", date, "Weekday", weekday, "Words", wrong.Words),
			manualFix: dateMismatch{variant: field.variant, field: field.name},
			keepLabel: phrase.T("wordcheck.relative.keep"),
		}, true
	}
	return textPrompt{}, false
}
