package setup

import (
	"slices"

	"okienko/apps/admin/flow/legacydates"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/hourstext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// This file has the list of closed days, in which an office edits its own holidays, and the helpers
// that show dates.

var closureColumns = []string{"date", "reason", "hours"}

// nextOpenings returns a preview of the office's opening hours on the next seven days, with the
// reason for each day off.
func (v previewer) nextOpenings() []page.Block {
	table := page.Block{Kind: page.LabelValues, ID: "next"}
	today := v.m.today()
	for i := range 7 {
		d := today.AddDays(i)
		day := v.plan.On(d).Site("")
		row := page.Row{Text: phrase.Literal(v.weekday(d)), End: phrase.T("setup.closed")}
		switch {
		case day.Open:
			row.End = phrase.Literal(calendartext.FormatHours(day.Hours))
		case day.Why == calendar.ByHoliday:
			row.End = holidayName(day.Holiday, day.Reason)
		case day.Reason != "":
			row.End = phrase.Literal(day.Reason)
		}
		table.Rows = append(table.Rows, row)
	}

	return []page.Block{{Kind: page.Lead, Text: phrase.T("setup.next_days")}, table}
}

// closuresOf returns the list of a calendar's closed days.
func closuresOf(path string, at func(*plan.Plan) *[]calendar.Closure) list {
	return listOf(list{
		path:     path,
		kind:     "closure",
		glyph:    "cross",
		isSorted: true,
		columns:  closureColumns,
		key:      func(p *plan.Plan, i int) string { return (*at(p))[i].Date.String() },
		row: func(p *plan.Plan, i int, _ string) page.Row {
			c := (*at(p))[i]
			return page.Row{
				Text:   dayName("closure", c.Date),
				Order:  dayOrder(c.Date),
				Detail: phrase.Literal(c.Reason),
				End:    phrase.T("setup.closed"),
			}
		},
		form: func(_ *plan.Plan, i int) []field {
			f := &form{path: itemPath(path, i)}
			f.date(func(p *plan.Plan) *calendar.Date { return &(*at(p))[i].Date })
			f.text("reason", func(p *plan.Plan) *string { return &(*at(p))[i].Reason })
			return f.fields
		},
		notes:     (*pageBuilder).pastDaysNote,
		setCopies: copiesOf(at, func(c *calendar.Closure) *calendar.Date { return &c.Date }),
	}, at, func(*plan.Plan, string, calendar.Closure) calendar.Closure { return calendar.Closure{} })
}

// pastDaysNote warns if all the days typed for a new item are in the past.
func (pb *pageBuilder) pastDaysNote(int) {
	for _, t := range pb.typed {
		if t.id != pb.newItem+".date" {
			continue
		}
		days := calendartext.ParseDays(t.text, pb.today())
		if days != nil && days[len(days)-1].Before(pb.today()) {
			pb.pastNote(days[0], days[len(days)-1])
		}
	}
}

// dayOrder returns a number by which dates sort, such as 20260315.
func dayOrder(d calendar.Date) int64 { return int64(d.Year*10000 + int(d.Month)*100 + d.Day) }

// dayName returns a date as the name of an item, or the placeholder for that kind of item if the
// date is zero.
func dayName(kind string, d calendar.Date) phrase.Text {
	if d.IsZero() {
		return nameOrPlaceholder(kind, "")
	}
	return phrase.Literal(calendartext.FormatDate(d))
}

// copiesOf returns a list.setCopies function, which lets one form create entries for several days.
// That function drops the copies of its previous call, which are the last items, and appends a copy of item i for each
// day that the list lacks. It returns the number of copies.
func copiesOf[T any](at func(*plan.Plan) *[]T, date func(*T) *calendar.Date) func(*plan.Plan, int, int, []calendar.Date) int {
	return func(p *plan.Plan, i, oldCopies int, days []calendar.Date) int {
		all := slices.Clone((*at(p))[:len(*at(p))-oldCopies])
		before := len(all)
		for _, d := range days {
			if !slices.ContainsFunc(all, func(one T) bool { return *date(&one) == d }) {
				all = append(all, all[i])
				*date(&all[len(all)-1]) = d
			}
		}
		*at(p) = all
		return len(all) - before
	}
}

// dateOrEmpty returns the text of a date field, which is empty if no date is set.
func dateOrEmpty(d calendar.Date) string {
	if d.IsZero() {
		return ""
	}
	return calendartext.FormatDate(d)
}

// date adds a field for one or more dates.
func (f *form) date(at func(*plan.Plan) *calendar.Date) {
	f.add("date", field{
		hasCalendar:   true,
		hintKey:       "setup.several_days",
		parseErrorKey: "setup.fault_date",
		get:           func(p *plan.Plan) string { return dateOrEmpty(*at(p)) },
		set: func(p *plan.Plan, text string, today calendar.Date) bool {
			days := calendartext.ParseDays(text, today) // this item takes the first day, and copyDays adds the others
			if days != nil {
				*at(p) = days[0]
			}
			return days != nil
		},
	})
}

// today returns the current date in the office's time zone.
func (m Model) today() calendar.Date { return calendar.DateOf(m.now.Time(), m.cfg.Zone) }

// date formats a date in long form.
func (v previewer) date(d calendar.Date) string {
	return i18n.LongDate(v.lang, hourstext.Noon(d))
}

// weekday formats a date in short form, after the name of its weekday.
func (v previewer) weekday(d calendar.Date) string {
	return i18n.Weekday(v.lang, d.Weekday()) + ", " + calendartext.FormatDate(d)
}

// daysSummary returns the function that labels the button for a list of days with their number.
func daysSummary[T any](at func(*plan.Plan) *[]T) func(*plan.Plan, string) phrase.Text {
	return func(p *plan.Plan, _ string) phrase.Text { return phrase.Plural("setup.days", len(*at(p))) }
}

// sortDays sorts a calendar's closures, holidays and special days by date.
func sortDays(c *calendar.Calendar) {
	slices.SortStableFunc(c.Closures, func(a, b calendar.Closure) int { return legacydates.CompareDates(a.Date, b.Date) })
	slices.SortStableFunc(c.Holidays.Days, func(a, b calendar.Closure) int { return legacydates.CompareDates(a.Date, b.Date) })
	slices.SortStableFunc(c.Special, func(a, b calendar.Special) int { return legacydates.CompareDates(a.Date, b.Date) })
}

// dateRange formats a range of days in the way that it can be typed.
func dateRange(from, to calendar.Date) string {
	if from == to {
		return calendartext.FormatDate(from)
	}
	return calendartext.FormatDate(from) + "–" + calendartext.FormatDate(to)
}
