// Package screenform contains what Management's forms about information screens share: choosing an
// audience (the screens that show something), and parsing lists, hours and a hall's sound.
package screenform

import (
	"slices"
	"strings"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/signage"
)

const minutesPerDay = 24 * 60

// Units returns the IDs of the office itself, which is "", and of its units.
func Units(p *plan.Plan) []plan.UnitID {
	all := []plan.UnitID{""}
	for _, u := range p.Units {
		all = append(all, u.ID)
	}
	return all
}

// UnitName returns a unit's name, or its identifier once it has been removed.
func UnitName(p *plan.Plan, id plan.UnitID, lang string) string {
	if u, known := p.Unit(id); known {
		return u.Name.In(lang)
	}
	return string(id)
}

// SplitList splits text at commas and semicolons, and drops empty and repeated items.
func SplitList(text string) (all []string) {
	isSeparator := func(r rune) bool { return r == ',' || r == ';' }
	for _, field := range strings.FieldsFunc(text, isSeparator) {
		item := plan.Tidy(field)
		if item != "" && !slices.Contains(all, item) {
			all = append(all, item)
		}
	}
	return all
}

// ParseHours parses the hours of one day, such as "8-12, 16-20". A part such as "22-6" goes on
// overnight. An empty text or a word for "closed" is valid, and gives no parts.
func ParseHours(text string) (parts []signage.DayPart, ok bool) {
	for _, item := range SplitList(text) {
		span, valid := calendartext.ParseHours(item)
		switch {
		case span.From != span.To && span.From < minutesPerDay:
			for _, p := range span.Parts() {
				parts = append(parts, signage.DayPart{From: p.From, To: p.To})
			}
		case !valid: // and not a word for "closed"
			return nil, false
		}
	}
	return parts, true
}

// FormatHours is the reverse of ParseHours.
func FormatHours(parts []signage.DayPart) string {
	var spans []string
	for _, p := range parts {
		spans = append(spans, calendartext.FormatHours(calendar.Span{From: p.From, To: p.To}))
	}
	return strings.Join(spans, ", ")
}

// HoursOn returns the hours in which a screen is lit (switched on) on a weekday, in the format of
// [FormatHours]. It returns "" if the screen stays dark.
func HoursOn(s signage.Schedule, d time.Weekday) string {
	isOtherWeekday := len(s.Weekdays) > 0 && !slices.Contains(s.Weekdays, d)
	isWeekend := d == time.Saturday || d == time.Sunday
	switch {
	case isOtherWeekday, s.WorkingDays && isWeekend:
		return ""
	case len(s.Parts)+len(s.Week) == 0: // A schedule without hours means all day.
		return FormatHours([]signage.DayPart{{To: minutesPerDay}})
	}
	return FormatHours(s.PartsOn(d))
}
