package audit

import (
	"path"
	"slices"
	"strings"
	"time"

	"okienko/internal/text/periodtext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
)

// Many values in the audit trail are a few words, such as "stopped printer broken 2027-01-04T10:00:00Z". The
// program has generated some of them, and those are translated. The others were typed by a user, and are
// never translated, because the trail is evidence. A value's path, such as "service/tax/stopped", tells
// which are which.

// wordLayout says which words of a value are the program's.
type wordLayout struct {
	generated int  // so many at the start
	hasEnd    bool // the last word too, if it is a timestamp: the time until which something lasts
}

// layoutOf returns the layout of the value with the given words, at the path about.
func layoutOf(about string, words []string) wordLayout {
	var (
		allTyped     = wordLayout{}
		allGenerated = wordLayout{generated: len(words)}
		textUntil    = wordLayout{hasEnd: true}
		stateAndText = wordLayout{generated: 1}
		stateUntil   = wordLayout{generated: 1, hasEnd: true} // typed text may stand between the two
	)

	kind, _, hasID := strings.Cut(about, "/")
	if !hasID && kind != "day" && kind != "pins" { // a single setting
		return allTyped
	}
	if kind == "mail" || about == "office/night" {
		return allTyped
	}
	if about == "desk/"+path.Base(about) { // a desk without a field, whose value is its clerk's name
		return allTyped
	}

	if kind == "department" && len(words) > 1 { // help that a manager has ordered
		if len(words) == 2 && words[0] == "yes" { // with all services
			return stateUntil
		}
		return textUntil // the names of the services
	}

	switch kind + "/" + path.Base(about) { // the path without the ID in its middle
	case "machine/name", "desk/also_calls", "desk/calls_first", "desk/room_today":
		return allTyped
	case "hall/message":
		return textUntil
	case "service/stopped", "desk/no_tickets":
		return stateUntil
	case "desk/break":
		return stateAndText
	}
	return allGenerated
}

// generatedText returns a value with its generated words translated.
func (m Model) generatedText(about string, words []string) phrase.Text {
	layout := layoutOf(about, words)
	shown := builder.Map(words[:layout.generated], m.word)
	typed := words[layout.generated:]

	end := ""
	if last := len(typed) - 1; layout.hasEnd && last >= 0 && isTimestamp(typed[last]) {
		end = m.localize(phrase.T("trace.until", "Time", m.localTimes(typed[last])))
		typed = typed[:last]
	}

	// A colon separates one generated word from the typed text, as in "stopped: printer broken".
	if len(shown) == 1 && len(typed) > 0 {
		shown[0] += ":"
	}
	return phrase.Literal(periodtext.Join(" ", slices.Concat(shown, typed, []string{end})...))
}

func isTimestamp(word string) bool {
	_, err := time.Parse(time.RFC3339, word)
	return err == nil
}

// word translates a word that the program has generated. Any other word, such as a time, is shown as it is.
func (m Model) word(generated string) string {
	key := "trace.value." + strings.ReplaceAll(generated, "-", "_")
	return m.localize(firstKnown(m.localTimes(generated), key))
}
