package listtext

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/text/textlimit"
	"okienko/office/calendar"
	"okienko/office/signage"
)

// A Programme reads and writes a list of events, one to a line, in the form
// "16.04.2027 19:00–21:00; name; place". It also reads many looser forms.
type Programme struct {
	Zone  *time.Location
	Today calendar.Date // decides the year of a date that has none

	// Known holds the events that the text was written from. A line that still describes one of
	// them yields that event, including the fields that a line does not show.
	Known []signage.Event
}

// Read returns the events of all lines that it understands, sorted by their start. problem
// describes the first line that it does not understand, and is empty if there is none.
func (p Programme) Read(text string) (all []signage.Event, problem phrase.Text) {
	lines, fits := linesOf(text, textlimit.MaxLineCount)
	lines = unstacked(lines)
	if !fits || len(lines) > 2*signage.MaxEntries+1 { // each event may have its day above it
		return nil, tooMany(signage.MaxEntries)
	}

	// known maps the line that Write gives each known event to the events that have this line.
	known := map[string][]signage.Event{}
	for _, e := range p.Known {
		known[p.formatEvent(e)] = append(known[p.formatEvent(e)], e)
	}

	lines = slices.DeleteFunc(lines, func(l line) bool {
		return strings.Trim(withoutBullet(l.text), "; ") == "" || rule.MatchString(l.text)
	})

	reader := timetable{Programme: p, columns: columnsOf(lines)}
	for i, l := range lines {
		events := known[l.text]
		lineProblem := phrase.Text{}
		header, isHeadings := readHeadings(withoutBullet(l.text))
		switch {
		case len(events) > 0:
			// The line is unchanged. It has its own date, which ends the hours of any day above it.
			events = events[:1]
			reader.day = calendar.Date{}
		case isHeadings:
			reader.headings = header
		default:
			events, lineProblem = reader.read(lines, i)
			if !lineProblem.Empty() && isCommaSeparatedHeadings(l.text) {
				lineProblem = l.problem("lines.commas")
			}
		}

		for _, e := range events {
			// Each known event is used once, since two may have the same line.
			written := p.formatEvent(e)
			if same := known[written]; len(same) > 0 {
				e = same[0]
				known[written] = same[1:]
			}
			all = append(all, e)
		}

		if len(all) > signage.MaxEntries {
			return nil, tooMany(signage.MaxEntries)
		}
		if problem.Empty() {
			problem = lineProblem
		}
	}

	slices.SortStableFunc(all, func(a, b signage.Event) int { return cmp.Compare(a.From, b.From) })
	return all, problem
}
