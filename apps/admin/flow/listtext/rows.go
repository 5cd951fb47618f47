package listtext

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"okienko/internal/text/daynames"
	"okienko/office/signage"
)

// A pasted table of events has headings, such as "Data; Godzina; Nazwa" (date; time; name), which give
// each column its role. This file sorts the cells of a line by those roles, and joins them again into
// the texts of the event's period and place.

// A row holds the cells of a line, sorted by the roles of their headings.
type row struct {
	date, lastDate string
	time, endTime  string
	weekdays       []string
	name           string
	places         []string
	others         [][2]string // the heading and the text of each cell without a role
}

func hasDigit(text string) bool { return strings.ContainsAny(text, "0123456789") }

// rowOf sorts cells by their roles. A cell that does not suit its role, such as the time "po mszy"
// (after Mass), is kept as text for the event's place.
func (h headings) rowOf(cells []string) (r row) {
	for i, cell := range cells {
		role := otherRole
		title := ""
		if i < len(h.roles) {
			role = h.roles[i]
			title = strings.TrimSuffix(h.texts[i], ":")
		}

		switch {
		case i == h.nameColumn():
			r.name = cell
		case strings.Trim(cell, "-–—") == "", role == numberRole: // an empty cell, a dash and the row's number are dropped
		case role == dateRole:
			r.date = cell
		case role == lastDateRole:
			r.lastDate = cell
		case role == timeRole && hasDigit(cell):
			r.time = cell
		case role == endTimeRole && hasDigit(cell):
			r.endTime = cell
		case role == weekdayRole && daynames.Parse(cell) != nil:
			r.weekdays = append(r.weekdays, cell)
		case role == placeRole && !strings.ContainsFunc(cell, unicode.IsLetter): // "2" below "Sala"
			r.places = append(r.places, title+" "+cell)
		case role == placeRole || role == timeRole || title == "":
			r.places = append(r.places, cell)
		default:
			r.others = append(r.others, [2]string{title, cell})
		}
	}
	return r
}

// isShifted reports whether cells do not stand below their headings, as "8.01 19:00; Bal; Sala"
// below "Data; Godzina; Nazwa" (date; time; name). r must be rowOf(cells). There are three signs:
// the time is in the date's cell and its own column has words, a short row has other words in the
// weekday's column, or the name is a weekday or a time.
func (h headings) isShifted(cells []string, r row) bool {
	hasWordsUnder := func(column role) bool {
		at := slices.Index(h.roles, column)
		return 0 <= at && at < len(cells) && strings.ContainsFunc(cells[at], unicode.IsLetter) && !hasDigit(cells[at])
	}
	hasTimeInDate := hasWordsUnder(timeRole) && strings.Contains(r.date, ":")
	lacksWeekday := hasWordsUnder(weekdayRole) && len(r.weekdays) == 0 && len(cells) < len(h.roles)
	isNoName := daynames.Parse(r.name) != nil || isTimeCell(r.name)
	return hasTimeInDate || lacksWeekday || isNoName
}

// place returns the event's place, followed by the cells that have no role. Those cells are
// preceded by their headings if there is room.
func (r row) place() string {
	headed := slices.Clone(r.places)
	bare := slices.Clone(r.places)
	for _, other := range r.others {
		headed = append(headed, other[0]+": "+other[1])
		bare = append(bare, other[1])
	}

	if text := strings.Join(headed, ", "); utf8.RuneCountInString(text) <= signage.MaxCell {
		return text
	}
	return strings.Join(bare, ", ")
}

// timeJoint matches what separates the times in "10:00, 12:00 i 16:00".
var timeJoint = regexp.MustCompile(`,?` + andWord + `|, `)

// withColons rewrites a cell of times with colons, so that "12.05" cannot be read as a day. "12.05"
// becomes "12:05", and a lone "18" becomes "18:00".
func withColons(times string) string {
	const lead = "godz. " // "at the hour of"; it makes the scanner read the figures as times
	text := lead + times
	for _, p := range slices.Backward(partsOf(text)) {
		figures := p.In(text)
		switch {
		case !isClock(p) && !p.IsAmbiguous: // not a time, so it stays as it is
		case p.IsBare && figures == times: // the whole cell is a plain number
			return times + ":00"
		case strings.IndexAny(figures, ".,") == len(digits.FindString(figures)): // a full stop or a comma follows the hour
			at := p.From + strings.IndexAny(figures, ".,")
			text = text[:at] + ":" + text[at+1:]
		}
	}
	return strings.TrimPrefix(text, lead)
}

// whenOn returns the text of a period that begins on day at time, and ends at the row's last date
// and end time, if it has them.
func (r row) whenOn(day, time string) string {
	from := strings.TrimSpace(day + " " + withColons(time))
	lastDate := r.lastDate
	if lastDate == r.date {
		lastDate = ""
	}
	if until := strings.TrimSpace(lastDate + " " + withColons(r.endTime)); until != "" {
		return from + " - " + until
	}
	return from
}
