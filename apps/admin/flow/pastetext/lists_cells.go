package pastetext

import (
	"slices"
	"strings"

	"okienko/apps/admin/flow/listtext"
	"okienko/office/calendar"
	"okienko/office/signage"
)

// ProgrammeOfCells reads copied cells, given as lines with semicolons, as a programme. found is
// true if every row has a date and a name, and some event is still to come.
func ProgrammeOfCells(text string, reader listtext.Programme) (list List, found bool) {
	lines := strings.Split(text, "\n")
	hasCells := func(line string) bool { return strings.Contains(line, ";") }
	first := slices.IndexFunc(lines, hasCells)
	end := len(lines)
	if first < 0 {
		return List{}, false
	}
	for !hasCells(lines[end-1]) {
		end--
	}

	list = List{Text: textAround(lines[:first], lines[end:]), Lines: joinLines(lines[first:end])}
	events, problem := reader.Read(list.Lines)
	hasComing := slices.ContainsFunc(events, func(e signage.Event) bool { return isToCome(e, reader) })
	return list, problem.Empty() && hasComing
}

// isToCome reports whether an event ends today or later.
func isToCome(e signage.Event, reader listtext.Programme) bool {
	return !calendar.DateOf(max(e.From, e.Until).Time(), reader.Zone).Before(reader.Today)
}
