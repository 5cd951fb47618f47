package listtext

import (
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/text/timescan"
	"okienko/office/signage"
)

// One line may list several times, as in "16.04, 12:00 i 16:00; Film" ("i" is Polish for "and"). Each
// time is a showing. This file reads a copy of the line for each showing, so that each becomes an event.

// showingsIn returns the times or ranges of "10:00, 12:00 i 16:00", or nil if a text has no such list.
func showingsIn(text string) []timescan.Span {
	for _, match := range timescan.Scan(text) {
		var showings []timescan.Span
		clocks := match.PartsOfKind(timescan.Clock)
		hasAnd := false
		for i, c := range clocks {
			if i > 0 && c.Link.IsRange() {
				showings[len(showings)-1].To = c.To
				continue
			}
			showings = append(showings, c.Span)
			// "17:00 lub 19:00" is one event whose time is not settled.
			hasAnd = hasAnd || i > 0 && c.Link == timescan.And && !strings.Contains(text[clocks[i-1].To:c.From], "lub")
		}
		if hasAnd {
			return showings
		}
	}
	return nil
}

// withoutMeridiem drops the "am" or "pm" of a time.
func withoutMeridiem(hours string) string { return strings.TrimRight(hours, " apmAPM") }

// readShowings returns the events of a line, one for each time in a list such as "12:00 i 16:00".
// Hours that are part of the name or the place do not multiply the event.
func (p Programme) readShowings(l line, text string, c columns) (all []signage.Event, problem phrase.Text) {
	showings := showingsIn(text)
	if showings == nil {
		return p.readLine(l, text, c)
	}

	// The "pm" of "7:00 and 9:00 pm" belongs to both.
	last := &showings[len(showings)-1]
	if first := showings[0].In(text); withoutMeridiem(first) == first {
		last.To = last.From + len(withoutMeridiem(last.In(text)))
	}

	before, after := text[:showings[0].From], text[last.To:]
	for _, hours := range showings {
		events, lineProblem := p.readLine(l, before+hours.In(text)+after, c)
		if len(events) == 0 {
			return nil, lineProblem
		}

		if len(all) > 0 && all[0].From == events[0].From { // another hour changed nothing, so it is in the name or the place
			return p.readLine(l, text, c)
		}
		if len(all) > 0 && events[0].From < all[0].From { // "22:00 i 0:30", "11:00 and 2:00 pm"
			if p.isNight(events[0]) {
				return nil, l.problem("lines.night")
			}
			return nil, l.dateProblem()
		}
		all = append(all, events...)
	}
	return all, problem
}
