package pastetext

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"okienko/internal/text/timescan"
	"okienko/office/signage"
)

// In a table, "7.05" may be a day, a time of departure or a price. This file decides by the column
// which cells name days, and finds the last of those days.

var (
	// These match the heading of a column or the label of a row, such as "Termin", "Odjazd" and
	// "Ulica".
	ofDays   = regexp.MustCompile(`(?i)(?:^|\PL)(?:dat[aye]s?|termin\pL*|dzień|dni|days?|дат[аи]|день)(?:\PL|$)`)
	ofTimes  = regexp.MustCompile(`(?i)^ ?(?:odjazd|przyjazd|godz|departure|arrival|відправлення)\D*$`)
	ofPlaces = regexp.MustCompile(`(?i)ulic|adres|street|address|вулиц|адрес`)

	// agendaPoint matches a line that is numbered as no date is written: "5.1. Uchwała".
	agendaPoint = regexp.MustCompile(`(?m)^\d\d?\.\d\. `)

	// ofDepartures matches the words before a time in "Odjazdy: 6.40, 7.05", in lower case.
	ofDepartures = regexp.MustCompile(`(?:odjazdy|przyjazdy|departures):?[\d.,:; ]*$`)
)

// isOnlyTime reports whether a cell is a time such as "7.15", which no calendar has.
func isOnlyTime(cell string) bool {
	return divideAtMatch(strings.TrimSpace(cell)).isOnly(timescan.Clock)
}

// isBareFigures reports whether a match is a number such as "7.05", which may be a day, a time or a
// price.
func isBareFigures(match timescan.Match) bool {
	return len(match.Parts) == 1 && match.Parts[0].HasNumericMonth && match.Parts[0].Year == 0
}

// withoutOtherFigures leaves out the numbers such as "7.05" that stand among times of day, or among
// the points of an agenda.
func withoutOtherFigures(text string, matches []timescan.Match) []timescan.Match {
	hasTimes := map[int]bool{} // by column
	for line := range strings.SplitSeq(text, "\n") {
		cells := strings.Split(line, ";")
		for column, cell := range cells {
			if len(cells) > 1 && (isOnlyTime(cell) || ofTimes.MatchString(cell)) {
				hasTimes[column] = true
			}
		}
	}

	isAgenda := agendaPoint.MatchString(text)
	return slices.DeleteFunc(matches, func(match timescan.Match) bool {
		if ofDepartures.MatchString(before(text, match.From)) {
			return match.Parts[0].Kind == timescan.Clock || isBareFigures(match)
		}

		head := text[strings.LastIndex(text[:match.From], "\n")+1 : match.From]
		if isAgenda && head == "" && isBareFigures(match) && strings.HasPrefix(text[match.To:], ".") {
			return true
		}

		beginsCell := strings.HasSuffix(strings.TrimSpace(head), ";")
		return isBareFigures(match) && beginsCell && hasTimes[strings.Count(head, ";")] && !ofDays.MatchString(head)
	})
}

// maxDatedCells bounds the different cells that are read for dates.
const maxDatedCells = 200

// TimesOfTable reads the days that the cells of a table name. Only the last day is offered, and
// none if the table may go on beyond it.
func TimesOfTable(grid signage.Grid, now time.Time) Times {
	cells := datedCells(grid)
	var table Times
	// Each cell is read as a text of its own, and the latest day wins. A cell whose day is unclear
	// makes the table open-ended, until a further cell names a later day than any so far. The unclear
	// cell is then taken for a row that has passed, and its doubt is dropped.
	for _, cell := range cells {
		switch t := ReadTimes(cell, now); {
		case t.IsOpenEnded:
			table.UnclearWords = t.UnclearWords
			table.IsOpenEnded = true
			table.Candidates = nil
		case t.Last > table.Last:
			table = Times{Last: t.Last, LastDayText: t.LastDayText}
			if len(t.Candidates) > 0 {
				table.Candidates = []Date{{End: t.Last}}
			}
		}
	}

	if len(cells) > maxDatedCells {
		return Times{UnclearWords: cells[len(cells)-1], IsOpenEnded: true}
	}
	return table
}

// ofAmounts matches the heading of a column of amounts, such as "Cena".
var ofAmounts = regexp.MustCompile(`(?i)cen[ay]|kwot|opłat|stawk|koszt|wynik|zł|%|price|fee|amount|ціна|сума`)

// isOnlyDay reports whether a cell is only a day in digits without a year, such as "12.10".
func isOnlyDay(cell string) bool {
	l := divideAtMatch(cell)
	return l.isOnly(timescan.Date) && isBareFigures(l.Match)
}

// hasSureDay reports whether a cell has a date that can be nothing else.
func hasSureDay(cell string) bool {
	isSure := func(p timescan.Part) bool { return p.Month != 0 && !p.HasNumericMonth || p.Year != 0 }
	return slices.ContainsFunc(timescan.Scan(cell), func(match timescan.Match) bool {
		return slices.ContainsFunc(match.PartsOfKind(timescan.Date), isSure)
	})
}

// hasOnlyDays reports whether a column has several days such as "12.10" and nothing else, while
// nothing speaks of prices or of a timetable.
func hasOnlyDays(grid signage.Grid, column int) bool {
	const minDays = 3
	days := 0
	for _, row := range grid.Rows {
		if slices.ContainsFunc(row, isOnlyTime) {
			return false
		}
		switch {
		case column >= len(row) || strings.Trim(row[column], " -–—") == "":
		case isOnlyDay(row[column]):
			days++
		default:
			return false
		}
	}

	heading := grid.Header[column]
	return days >= minDays && !ofTimes.MatchString(heading) && !ofAmounts.MatchString(heading)
}

// datedCells returns the different cells that may name a day, and stops soon after maxDatedCells.
// "12.05" may be a price or a time, so it counts only under a heading such as "Data", or in a
// column of such days alone.
func datedCells(grid signage.Grid) (cells []string) {
	holdsDays := map[int]bool{}
	holdsPlaces := map[int]bool{}
	for column, heading := range grid.Header {
		holdsDays[column] = ofDays.MatchString(heading) || hasOnlyDays(grid, column)
		holdsPlaces[column] = ofPlaces.MatchString(heading) && !holdsDays[column]
	}

	for _, row := range slices.Concat([][]string{grid.Header}, grid.Rows) {
		for column, cell := range row {
			isCandidate := holdsDays[column] || !holdsPlaces[column] && hasSureDay(cell)
			if isCandidate && !slices.Contains(cells, cell) {
				cells = append(cells, cell)
			}
		}
		if len(cells) > maxDatedCells {
			break
		}
	}
	return cells
}
