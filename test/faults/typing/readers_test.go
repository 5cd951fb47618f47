package typing

import (
	"strings"
	"time"

	"okienko/apps/admin/flow/listtext"
	"okienko/apps/admin/flow/pastetext"
	"okienko/internal/sheets/table"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/contact"
	"okienko/internal/text/plaintext"
	"okienko/internal/text/search"
	"okienko/internal/text/textmatch"
	"okienko/internal/text/timescan"
	"okienko/internal/text/typeset"
	"okienko/office/calendar"
	"okienko/office/signage"
)

// maxBytes is more than any field of one line takes in plain letters.
const maxBytes = 5000

var today = calendar.Date{Year: 2026, Month: 12, Day: 1}

var readers = map[string]func(text string){
	"days":   func(text string) { calendartext.ParseWhen(text, today) },
	"period": func(text string) { calendartext.ParsePeriod(text, today) },
	"hours":  func(text string) { calendartext.ParseEntryHours(text) },
	"date": func(text string) {
		calendartext.ParseDays(text, today)
		calendartext.ParseNearDateTime(text, today)
		calendartext.ParseFirstDay(text, today, today)
		calendartext.ParsePastRange(text, text, today)
		calendartext.WrongWeekday(text, today)
	},
	"events": func(text string) { listtext.Programme{Zone: time.UTC, Today: today}.Read(text) },
	"table":  func(text string) { listtext.ReadTable(text) },
	"paste": func(text string) {
		pastetext.CutFirstLine(pastetext.Unwrapped(text))
		pastetext.SuggestKind(text)
		pastetext.WithoutEmoji(text)
		pastetext.Dates(text, time.Date(today.Year, today.Month, today.Day, 12, 0, 0, 0, time.UTC))
		pastetext.FindProgramme(text, 2, listtext.Programme{Zone: time.UTC, Today: today})
	},
	"scan": func(text string) {
		timescan.Scan(text)
		timescan.ScanRow(text)
	},
	"cells": func(text string) {
		book, _ := table.Open([]byte(text))
		_, _ = book.Table(nil, signage.Reading{})
	},
	"contact": func(text string) {
		contact.IsSearchable(text)
		contact.ParseName(text)
		contact.NameMatches("Kowalska", text)
	},
	"search": func(text string) {
		search.Parse(text).Score("Dowód osobisty")
		textmatch.MatchesPrefixes("Dowód osobisty", textmatch.Stems(text))
	},
	"prose": func(text string) {
		calendartext.MentionsFurtherNotice(text)
		typeset.Lines(plaintext.WithoutEmoji(plaintext.Unstyled(text)), 14, 400)
	},
}

// pattern is a text whose middle repeats, since that is what makes a reader slow.
type pattern struct{ head, middle, tail string }

// text returns about that many bytes of the pattern.
func (p pattern) text(bytes int) string {
	return p.head + strings.Repeat(p.middle, bytes/max(1, len(p.middle))) + p.tail
}

// findings holds texts for which a reader's work once grew faster than their length.
var findings = []struct {
	reader string
	pattern
}{
	{"scan", pattern{"", "1 i 2 i ", "3 maja"}},
	{"scan", pattern{"ulice: ", "(pon. 3 Maja, ", ""}},
	{"days", pattern{"", "W poniedziałek 7 grudnia urząd będzie czynny w godz. 8.00-12.00, a kasa od 9 do 12. ", "8-16"}},
	{"days", pattern{"", "4.01.2027, ", "8-16"}},
	{"days", pattern{"x ", "w ", "8-16"}},
	{"days", pattern{"", "pn-pt x ", ""}},
	{"days", pattern{"", "1-", ""}},
	{"paste", pattern{"", "Zebranie 5 marca o godz. 18. ", ""}},
	{"paste", pattern{"", "ul. A. ", ""}},
	{"paste", pattern{"Zapraszamy na koncert", " w x", ""}},
	{"paste", pattern{"", "bardzo długi wiersz, który program pocztowy złamał na\n", ""}},
	{"period", pattern{"", "1 - ", "8"}},
	{"period", pattern{"x", " ", "8"}},
	{"date", pattern{"", "1-", ""}},
	{"prose", pattern{"", "w ", ""}},
}
