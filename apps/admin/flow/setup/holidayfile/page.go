package holidayfile

import (
	"slices"
	"strconv"

	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/preview"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// Facts is what the page needs to know.
type Facts struct {
	Plan  *plan.Plan // into which the days would go
	Today calendar.Date
	Lang  string
}

// Exits is how the page reports what the user has done.
type Exits struct {
	ReplaceHolidays func(change func(*plan.Plan)) // the days are the office's public holidays
	AddDaysOff      func([]plan.CalendarEntry)    // these entries close the whole office on the days
	Leave           func()
}

// Build draws the preview on p: the names to tick on the left, and the resulting days on the right. Its
// controls change only v, and report everything else to exits.
func (v *Preview) Build(b *builder.Builder, p *page.Page, facts Facts, exits Exits) {
	chosen := v.selection(facts.Plan, facts.Today)
	explanation, nextLabel := "holidays.how", "holidays.do_take"
	if v.addsDaysOff {
		explanation, nextLabel = "holidays.how_extra", "holidays.do_add"
	}

	const namesShare = 0.45 // of the page's width
	p.Focus = controls.NextID
	p.LeftShare = namesShare

	b.UseColumn(&p.Top)
	b.Choice("file_holds", "holidays.holds", builder.OneOf(v.addsDaysOff, builder.Setter(&v.addsDaysOff), contentName, true, false))
	b.SmallPrint(phrase.T(explanation))
	if v.skippedTimed > 0 {
		b.Note(page.Info, phrase.T("holidays.timed", "Number", strconv.Itoa(v.skippedTimed))).ID = "timed"
	}

	b.UseColumn(&p.Left)
	for _, name := range v.names() {
		box := b.Checkbox("holiday "+name, "", !slices.Contains(v.unticked, name), func(on bool) { v.tick(name, on) })
		box.Text = forms.HolidayName(calendar.OwnHoliday, name)
	}

	b.UseRightColumn()
	if chosen.closedAnyway > 0 {
		b.Note(page.Info, phrase.T("holidays.closed_anyway", "Number", strconv.Itoa(chosen.closedAnyway))).ID = "closed_anyway"
	}
	b.Add(page.Block{Kind: page.LabelValues, ID: "days", Rows: dayRows(chosen.days, facts.Lang)})

	next := controls.Next(b, nextLabel, func() { v.finish(facts.Plan, chosen.days, exits) })
	next.Off = chosen.verdict != ready
	p.Bar = summary(chosen, facts.Lang)
	p.Buttons = []screen.Item{controls.Back(b, exits.Leave), next}
}

// contentName names one of the two answers to what the file holds.
func contentName(addsDaysOff bool) phrase.Text {
	if addsDaysOff {
		return phrase.T("holidays.extra")
	}
	return phrase.T("holidays.national")
}

func dayRows(days []calendar.Closure, lang string) []page.Row {
	return builder.Map(days[:min(len(days), calendar.MaxHolidays)], func(d calendar.Closure) page.Row {
		return page.Row{Text: forms.HolidayName(calendar.OwnHoliday, d.Reason), End: phrase.Literal(preview.Weekday(lang, d.Date))}
	})
}

// summary returns the text of the bar at the bottom.
func summary(s selection, lang string) phrase.Text {
	switch s.verdict {
	case noneTicked:
		return phrase.T("holidays.none_ticked")
	case noneNew:
		return phrase.T("holidays.none_new")
	case tooMany:
		return phrase.T("holidays.too_many", "Most", strconv.Itoa(calendar.MaxHolidays))
	default:
		count := i18n.Localize(lang, phrase.Plural("setup.days", len(s.days)))
		return phrase.T("holidays.until", "Days", count, "Date", preview.LongDate(lang, s.days[len(s.days)-1].Date))
	}
}

// finish reports the days as a change to into.
func (v *Preview) finish(into *plan.Plan, days []calendar.Closure, exits Exits) {
	if v.addsDaysOff {
		exits.AddDaysOff(daysOffEntries(into, days))
		return
	}
	exits.ReplaceHolidays(func(p *plan.Plan) { p.Hours.Holidays = calendar.HolidayList{Own: true, Days: days} })
}
