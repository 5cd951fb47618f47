package pastetext

import (
	"regexp"
	"strings"
	"time"

	"okienko/internal/text/timescan"
	"okienko/office/calendar"
)

// greeting matches what opens a letter or calls for attention, and says nothing of the matter.
var greeting = regexp.MustCompile(`(?i)^(?:(?:szanown|drog|drodz|kochan)[iaye](?: \pL+){0,4}|dzień dobry|witamy?|mieszkańcy|` +
	`(?:uwaga[ ,!]*)+(?: mieszkańcy(?: \pL+){0,3}| kierowcy)?|ważne|pilne|przypominamy|zapraszamy|dear(?: \pL+){1,3}|attention|увага|шановні(?: \pL+){1,3})(?:[,!:.]+ *|$)`)

// WithoutPostingDate removes the date of posting with which a text from a web site begins, and any
// repetition of the title beside it. found is true if the text had such a date, and something
// remains.
func WithoutPostingDate(title, text string, now time.Time) (notice string, found bool) {
	const maxLines = 6
	opening := greeting.FindString(strings.SplitN(text, "\n", 2)[0]) // such as "Uwaga!" above the date
	text = strings.TrimSpace(text[len(opening):])

	for range maxLines {
		line, rest, _ := strings.Cut(text, "\n")
		isStamp := isByline(line) || isDayOfPosting(line, now)
		if !isStamp && !strings.EqualFold(line, title) {
			break
		}
		text = strings.TrimSpace(rest)
		found = found || isStamp
	}

	return joinLines([]string{strings.TrimSpace(opening), text}), found && text != ""
}

// isDayOfPosting reports whether a line is only a date that is today or earlier. A date with hours
// or without its year is taken for the date of an event.
func isDayOfPosting(line string, now time.Time) bool {
	if !isDateline(line) {
		return false
	}
	today := calendar.DateOf(now, now.Location())
	m := newMention(divideAtMatch(line).Match, today)
	return m.PartsOfKind(timescan.Date)[0].Year != 0 && len(m.clocks) == 0 && !today.Before(m.first)
}
