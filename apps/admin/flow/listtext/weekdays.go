package listtext

import (
	"strings"

	"okienko/internal/text/daynames"
	"okienko/internal/text/timescan"
	"okienko/office/calendar"
)

// The line of an event often names the weekday beside its date: "piątek, 16.04" (Friday, 16 April).
// This file takes such weekdays out of the line, so that the date can be read. A weekday that belongs
// to the event's name must stay, as in "Piątek z bajką" (Friday with a fairy tale).
//
// A separator is what divides the cells of a line, such as "; ", ", " or " – ".

// A mention is a line, cut in three at the words for a weekday or for a run of them ("pon. - pt.").
type mention struct{ before, words, after string }

// takeFromAfter returns m with prefix among its words, if the text after them begins with it.
func (m mention) takeFromAfter(prefix string) mention {
	if rest, found := strings.CutPrefix(m.after, prefix); found {
		m.words += prefix
		m.after = rest
	}
	return m
}

// loneWeekdays returns the weekdays of a line that begin no name. Such a weekday is in brackets, which
// count among its words, or is followed by nothing but a separator, a date or a time.
func loneWeekdays(text string) (lone []mention) {
	parts := partsOf(text) // the days and hours that the line names
	for len(parts) > 0 {
		count := countWeekdays(text, parts)
		if count == 0 {
			parts = parts[1:]
			continue
		}

		from, to := parts[0].Lead.From, parts[count-1].To
		parts = parts[count:]
		m := mention{text[:from], text[from:to], text[to:]}.takeFromAfter(".")

		if before, isOpened := strings.CutSuffix(m.before, "("); isOpened && strings.HasPrefix(m.after, ")") {
			lone = append(lone, mention{before, "(" + m.words, m.after}.takeFromAfter(")"))
		} else if m.after == "" || firstSeparator.MatchString(m.after) || m.leadsTo(parts, text) {
			lone = append(lone, m)
		}
	}
	return lone
}

func hasLoneWeekdays(text string) bool { return len(loneWeekdays(text)) > 0 }

// countWeekdays returns how many of the first parts of a line read together as weekdays.
func countWeekdays(text string, parts []timescan.Part) int {
	from := parts[0].Lead.From
	for i, p := range parts {
		if p.Kind != timescan.Weekday || daynames.Parse(text[from:p.To]) == nil {
			return i
		}
	}
	return len(parts)
}

// leadsTo reports whether the first of the later parts of the line is a date or a time in digits, with
// only spaces between the mention and it.
func (m mention) leadsTo(later []timescan.Part, text string) bool {
	if len(later) == 0 || later[0].Kind == timescan.Duration || !hasDigit(later[0].In(text)) {
		return false
	}
	between := text[len(m.before+m.words):later[0].Lead.From]
	return strings.TrimSpace(between) == ""
}

// withoutWeekdays returns a line without the weekdays that describe its date, and those weekdays.
func withoutWeekdays(text string, today calendar.Date) (rest string, taken []string) {
	const maxLooks = 6 // keeps a line with many weekdays from being slow

	mentions := loneWeekdays(text)
	for looks := 0; looks < maxLooks && len(mentions) > 0; looks++ {
		m := mentions[0]
		mentions = mentions[1:]
		if m.describesDate(today) {
			taken = append(taken, m.words)
			text = m.lineWithout()
			mentions = loneWeekdays(text) // the line has changed, so its weekdays are judged anew
		}
	}
	return text, taken
}

// describesDate reports whether a lone weekday is about the event's date, and is not the end of its name.
func (m mention) describesDate(today calendar.Date) bool {
	isQuoted := strings.Count(m.before, `"`)%2 == 1
	if isQuoted || m.introducesTitle() {
		return false
	}

	isInBrackets := strings.HasPrefix(m.words, "(")
	beginsLine := numbering.FindString(m.before) == m.before // at most the number of a list's item comes first
	beginsCell := lastSeparator.MatchString(m.before)
	return isInBrackets || beginsLine || beginsCell || isDate(m.before, today)
}

// introducesTitle reports whether "pt." is short for "pod tytułem" (entitled), and not for Friday.
func (m mention) introducesTitle() bool {
	return m.words == "pt." && m.before != "" && !firstSeparator.MatchString(m.after) && !beginsWithWhen(m.after)
}

// beginsWithWhen reports whether text is empty or begins with a date or an hour. It distinguishes
// "pt. 12 marca" from "Spektakl, pt. 12 miesięcy".
func beginsWithWhen(text string) bool {
	kind := leadingMatch(strings.TrimSpace(text)).Kind
	return text == "" || kind == timescan.Date || kind == timescan.Clock
}

// lineWithout returns the line without the mention's words. Of two separators around them, it keeps
// the right one, unless only the left one is a semicolon.
func (m mention) lineWithout() string {
	left, right := lastSeparator.FindString(m.before), firstSeparator.FindString(m.after)
	leftOutranks := right != "" && strings.Contains(left, ";") && !strings.Contains(right, ";")
	if m.before == "" || leftOutranks {
		return strings.TrimSpace(m.before + strings.TrimPrefix(m.after, right))
	}
	if right != "" || m.after == "" {
		return strings.TrimSpace(strings.TrimSuffix(m.before, left)) + m.after
	}
	return strings.TrimSpace(m.before) + m.after
}
