package i18n

import (
	"strconv"
	"time"
)

var weekdays = [...]string{
	"date.sunday", "date.monday", "date.tuesday", "date.wednesday",
	"date.thursday", "date.friday", "date.saturday",
}

var months = [...]string{
	"date.january", "date.february", "date.march", "date.april",
	"date.may", "date.june", "date.july", "date.august",
	"date.september", "date.october", "date.november", "date.december",
}

// Weekday returns the name of a weekday: "poniedziałek".
func Weekday(lang string, d time.Weekday) string {
	if d < time.Sunday || d > time.Saturday {
		return ""
	}
	return Translate(lang, weekdays[d], 0, nil)
}

// Month returns the name of a month as used in a date: "listopada".
func Month(lang string, m time.Month) string {
	if m < time.January || m > time.December {
		return ""
	}
	return Translate(lang, months[m-1], 0, nil)
}

// LongDate formats t, in its own location, as "poniedziałek, 23 listopada 2026".
func LongDate(lang string, t time.Time) string { return date(lang, "date.long", t) }

// ShortDate formats t without the year: "poniedziałek, 23 listopada".
func ShortDate(lang string, t time.Time) string { return date(lang, "date.short", t) }

// DayOfMonth formats t without the weekday or year: "23 listopada".
func DayOfMonth(lang string, t time.Time) string { return date(lang, "date.day", t) }

func date(lang, key string, t time.Time) string {
	return Translate(lang, key, 0, map[string]string{
		"Weekday": Weekday(lang, t.Weekday()),
		"Day":     strconv.Itoa(t.Day()),
		"Month":   Month(lang, t.Month()),
		"Year":    strconv.Itoa(t.Year()),
	})
}
