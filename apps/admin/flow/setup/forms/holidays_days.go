package forms

import (
	"slices"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// An office that does not use the built-in public holidays lists its own days off. This file describes
// that list. Its date field takes several days at once, such as "24-26.12": the item gets the first
// day, and the page adds a copy of the item for each further day, with [List.SetCopies].

var closureColumns = []string{"date", "reason", "hours"}

// closuresOf returns the list of a calendar's closed days.
func closuresOf(path string, at func(*plan.Plan) *[]calendar.Closure) List {
	return listOf(List{
		Path:     path,
		Kind:     ClosureKind,
		Glyph:    "cross",
		IsSorted: true,
		Columns:  closureColumns,
		Key:      func(p *plan.Plan, i int) string { return (*at(p))[i].Date.String() },
		Row: func(p *plan.Plan, i int, _ string) page.Row {
			c := (*at(p))[i]
			return page.Row{
				Text:   dayName("closure", c.Date),
				Order:  dayOrder(c.Date),
				Detail: phrase.Literal(c.Reason),
				End:    phrase.T("setup.closed"),
			}
		},
		Form: func(_ *plan.Plan, i int) []Field {
			f := &form{path: ItemPath(path, i)}
			f.date(func(p *plan.Plan) *calendar.Date { return &(*at(p))[i].Date })
			f.text("reason", func(p *plan.Plan) *string { return &(*at(p))[i].Reason })
			return f.fields
		},
		SetCopies: copiesOf(at, func(c *calendar.Closure) *calendar.Date { return &c.Date }),
	}, at, func(*plan.Plan, string, calendar.Closure) calendar.Closure { return calendar.Closure{} })
}

// dayOrder returns a number by which dates sort, such as 20260315.
func dayOrder(d calendar.Date) int64 { return int64(d.Year*10000 + int(d.Month)*100 + d.Day) }

// dayName returns a date as the name of an item, or the placeholder for that kind of item if the
// date is zero.
func dayName(kind string, d calendar.Date) phrase.Text {
	if d.IsZero() {
		return NameOrPlaceholder(kind, "")
	}
	return phrase.Literal(calendartext.FormatDate(d))
}

// copiesOf returns a List.SetCopies function, which lets one form create entries for several days.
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
	f.add("date", Field{
		HasCalendar:   true,
		HintKey:       "setup.several_days",
		ParseErrorKey: "setup.fault_date",
		Get:           func(p *plan.Plan) string { return dateOrEmpty(*at(p)) },
		Set: func(p *plan.Plan, text string, c Context) bool {
			days := calendartext.ParseDays(text, c.Today) // this item takes the first day
			if days != nil {
				*at(p) = days[0]
			}
			return days != nil
		},
	})
}

// daysSummary returns the function that labels the button for a list of days with their number.
func daysSummary[T any](at func(*plan.Plan) *[]T) func(*plan.Plan, string) phrase.Text {
	return func(p *plan.Plan, _ string) phrase.Text { return phrase.Plural("setup.days", len(*at(p))) }
}
