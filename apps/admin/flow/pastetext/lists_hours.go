package pastetext

import (
	"regexp"
	"slices"
	"strings"

	"okienko/apps/admin/flow/listtext"
	"okienko/internal/text/timescan"
)

var (
	// labelOfHours matches the words before a row's hours, such as "Kasa: ".
	labelOfHours = regexp.MustCompile(`^\pL[^\d:;]{1,40}(?: \d{1,3})?(?:[:;,]| [-–—])? $`)

	// closedRow matches a row without hours, such as "Sobota: nieczynne".
	closedRow = regexp.MustCompile(`(?i)^(\pL[^\d:;]{1,40}(?: \d{1,3})?)(?:[:;,]| [-–—])? (?:nieczynn[eya]|zamknięt[eya]|closed|зачинено|вихідний)[.,]?$`)
)

// readHoursRow examines a line such as "Kasa: 8-15" or "pon.-pt. 8-12, 13-16". isRow is true if the
// line pairs a label or weekdays with one or two ranges of hours, or with a word for "closed".
// isOfWeekdays is true if it is such a row and begins with weekdays.
func readHoursRow(line string) (isRow, isOfWeekdays bool) {
	line = strings.ReplaceAll(line[len(leadingBullet.FindString(line)):], ";", ":")
	l := divideAtMatch(line)
	isOfWeekdays = l.Kind == timescan.Weekday && l.head == ""
	if closedRow.MatchString(line) {
		return true, isOfWeekdays
	}

	clocks := l.PartsOfKind(timescan.Clock)
	hasRanges := (len(clocks) == 2 || len(clocks) == 4) && clocks[1].Link.IsRange() && strings.Trim(l.tail, ".,") == ""
	hasLabel := l.Kind >= timescan.Weekday && labelOfHours.MatchString(l.head) // the kinds before Weekday are dates, which opening hours do not have
	return hasRanges && (isOfWeekdays || hasLabel), hasRanges && isOfWeekdays
}

func isWeekdayRow(line string) bool {
	_, isOfWeekdays := readHoursRow(line)
	return isOfWeekdays
}

func isHoursRow(line string) bool {
	isRow, _ := readHoursRow(line)
	return isRow
}

// HasWeekHours reports whether several lines of a text pair weekdays with hours.
func HasWeekHours(text string) bool {
	lines := strings.Split(text, "\n")
	first := slices.IndexFunc(lines, isWeekdayRow)
	return first >= 0 && slices.ContainsFunc(lines[first+1:], isWeekdayRow)
}

// FindHours finds a table in lines that each pair a weekday or a label with hours. One line may
// stand above them, and one below. With more words, a date or an outage, the text is a notice that
// mentions hours.
func FindHours(text string) (list List, found bool) {
	const minRows = 2
	lines := slices.DeleteFunc(strings.Split(text, "\n"), func(line string) bool { return line == "" })
	first := slices.IndexFunc(lines, isHoursRow)
	if first < 0 || first > 1 {
		return List{}, false
	}

	end := first
	for end < len(lines) && isHoursRow(lines[end]) {
		end++
	}
	if end-first < minRows || len(lines)-end > 1 {
		return List{}, false
	}

	list = List{Text: textAround(lines[:first], lines[end:]), Lines: joinLines(lines[first:end])}
	isNotice := hasDate(list.Text) || SuggestKind(list.Text).Kind != ""

	grid, problem := listtext.ReadTable(list.Lines)
	isPairs := problem.Empty() && len(grid.Header) == 2 && len(grid.Rows) == end-first
	return list, isPairs && !isNotice
}
