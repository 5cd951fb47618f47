package daydiff

import (
	"strconv"
	"strings"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/periodtext"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
)

// Lines, names and periods beyond these limits are only counted, as in "and 3 more".
const (
	maxLines   = 6
	maxNames   = 3
	maxPeriods = 10 // a year's holidays
)

// Lines describes the changes in lang, one in each line. If there are too many, the last line
// counts the rest.
func (r Result) Lines(lang string) (all []string) {
	for i, c := range r.Changes {
		if i == maxLines-1 && len(r.Changes) > maxLines {
			return append(all, i18n.Localize(lang, phrase.T("review.more_changes", "Number", strconv.Itoa(len(r.Changes)-i))))
		}

		what := i18n.Localize(lang, c.text(lang))
		line := phrase.T("review.line", "Names", c.SubjectsText(lang), "What", what, "Days", c.daysText(lang))
		all = append(all, i18n.Localize(lang, line))
	}
	return all
}

// SubjectsText names the buildings, units or services whose days change.
func (c Change) SubjectsText(lang string) string {
	if c.IsWholeOffice {
		return i18n.Localize(lang, phrase.T("dates.whole_office"))
	}

	var names []string
	for _, name := range c.Names[:min(len(c.Names), maxNames)] {
		names = append(names, name.In(lang))
	}
	text := strings.Join(names, "; ")
	if more := len(c.Names) - maxNames; more > 0 {
		return i18n.Localize(lang, phrase.T("review.more_names", "Names", text, "Number", strconv.Itoa(more)))
	}
	return text
}

// text says what happens on the days.
func (e Effect) text(lang string) phrase.Text {
	was, is := calendartext.FormatHours(e.OldHours), calendartext.FormatHours(e.NewHours)
	switch e.Kind {
	case OpensHoliday:
		return phrase.T("review.opens_holidays")
	case Closes:
		return phrase.T("review.closes")
	case Unstaffed:
		return phrase.T("review.unstaffed")
	case Moves:
		return e.moveText(lang)
	case StaysOpen:
		return phrase.T("review.stays_open")
	case NoTickets:
		return phrase.T("usual.appointments")
	case Tickets:
		return withHours(is, "review.tickets", "review.tickets_again")
	case Booking:
		return withHours(e.Bookable, "review.booking", "review.no_booking")
	case OtherHours:
		if was == "" { // the days had different hours
			return phrase.T("review.hours", "Hours", is)
		}
		return phrase.T("review.hours_instead", "Hours", is, "Before", was)
	default: // Opens and OpensExtraDay
		return withHours(is, "review.opens_at", "review.opens")
	}
}

// withHours returns the text with a key and the hours, or the text with keyWithout if there are no hours.
func withHours(hours, key, keyWithout string) phrase.Text {
	if hours == "" {
		return phrase.T(keyWithout)
	}
	return phrase.T(key, "Hours", hours)
}

// moveText says where the subject moves to.
func (e Effect) moveText(lang string) phrase.Text {
	place := periodtext.Join(", ", i18n.Localize(lang, queuetext.Location(e.To.Room, e.To.Floor, lang)), e.Building.In(lang))
	if place == "" {
		return phrase.T("review.no_room")
	}
	return phrase.T("review.moves", "Place", place)
}

// daysText lists the days of a change.
func (c Change) daysText(lang string) string {
	var all []string
	var more int
	var hasGaps bool
	showsGaps := c.Kind != Closes && c.Kind != Unstaffed // nobody serves in the gaps either
	for i, p := range c.Periods {
		namesWeekdays := showsGaps && p.HasGaps && p.skipsWeekday()
		hasGaps = hasGaps || p.HasGaps && !namesWeekdays
		switch {
		case i >= maxPeriods:
			more += p.Days
		case p.Weekdays != [7]bool{}:
			all = append(all, p.everyWeek(lang))
		case namesWeekdays:
			all = append(all, p.dates()+" ("+Period{Weekdays: p.changed}.weekdays(lang)+")")
		case p.Days > 1:
			all = append(all, p.dates())
		case len(c.Periods) <= maxRuns: // a short list has room for the weekdays
			all = append(all, i18n.Weekday(lang, p.From.Weekday())+", "+calendartext.FormatDate(p.From))
		default:
			all = append(all, calendartext.FormatDate(p.From))
		}
	}

	text := strings.Join(all, "; ")
	if more > 0 {
		text = i18n.Localize(lang, phrase.Plural("review.more_days", more, "Days", text))
	}
	if hasGaps && showsGaps {
		text = i18n.Localize(lang, phrase.T("review.working_days", "Days", text))
	}
	return text
}

func (p Period) dates() string {
	return calendartext.FormatDate(p.From) + "–" + calendartext.FormatDate(p.To)
}

// everyWeek describes a weekly pattern, with its dates and the number of its exceptions.
func (p Period) everyWeek(lang string) string {
	text := i18n.Localize(lang, phrase.T("review.weekly", "Days", p.weekdays(lang)))
	switch {
	case !p.To.IsZero():
		text += ", " + p.dates()
	case !p.From.IsZero():
		text = i18n.Localize(lang, phrase.T("review.from", "Days", text, "Date", calendartext.FormatDate(p.From)))
	}
	if p.Except > 0 {
		text = i18n.Localize(lang, phrase.Plural("review.except", p.Except, "Days", text))
	}
	return text
}

// weekdays names the weekdays of a pattern from Monday on. Consecutive weekdays form a range, as in
// "Monday–Wednesday, Friday".
func (p Period) weekdays(lang string) string {
	var all []string
	for day := time.Monday; day <= 7; day++ { // 7 stands for Sunday, whose number is 0
		if !p.Weekdays[day%7] {
			continue
		}
		first := day
		text := i18n.Weekday(lang, day%7)
		for day < 7 && p.Weekdays[(day+1)%7] {
			day++
		}
		if day > first {
			text += "–" + i18n.Weekday(lang, day%7)
		}
		all = append(all, text)
	}
	return strings.Join(all, ", ")
}
