package content

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// A film's subtitles are imported from a file, or typed with one cue in a line. A "|" starts a new
// line of the same cue:
//
//	0:05-0:07,5 Good morning. | Welcome to the library.

const subtitlesID = "subtitles"

// subtitlesForm adds the box of a film's subtitles, and the button that imports them.
func (pb *editorPages) subtitlesForm() {
	c := &pb.editor.buffer.Edition.Content
	if len(c.Media) > 0 && slices.ContainsFunc(c.Subtitles, func(cue signage.Cue) bool { return cue.From >= c.Media[0].Millis }) {
		pb.Warning(phrase.T("subtitles.too_late", "Length", writeCueTime(c.Media[0].Millis)))
	}

	b := pb.fields.parsedField(subtitlesID, writeCues(c.Subtitles), func(text string) phrase.Text {
		cues, problem := readCues(text)
		if problem.Empty() {
			c.Subtitles = cues
		}
		return problem
	})
	b.Multiline = true
	b.Empty = phrase.T("editor.blank.subtitles")
	b.Hint = phrase.T("subtitles.hint")
	pb.Actions("subtitles_file", pb.Button("choose_subtitles", phrase.T("subtitles.choose"), func() {
		pb.out.request(page.ChooseFile{ID: dialogID, Title: phrase.T("subtitles.choose"), Endings: []string{".srt", ".vtt", ".txt"}})
	}))
}

func writeCues(cues []signage.Cue) string {
	lines := make([]string, len(cues))
	for i, c := range cues {
		lines[i] = writeCueTime(c.From) + "-" + writeCueTime(c.Until) + " " + strings.ReplaceAll(c.Text, "\n", " | ")
	}
	return strings.Join(lines, "\n")
}

// writeCueTime writes "1:05,25", without trailing zeros, and "1:05" for whole seconds.
func writeCueTime(millis int) string {
	return phrase.Stopwatch(time.Duration(millis)*time.Millisecond) + strings.TrimRight(fmt.Sprintf(",%03d", millis%1000), ",0")
}

// cueTime matches a time such as "1:05,25". Its groups are the minutes, the seconds and their fraction.
const cueTime = `(\d{1,4}):([0-5]\d)(?:[,.](\d{1,3}))?`

// typedCue matches a line such as "0:05-0:07,5 Good morning.".
var typedCue = regexp.MustCompile(`^` + cueTime + ` ?[-–—] ?` + cueTime + ` (.*[^ |].*)$`)

// readCues parses the box's text, or returns what is wrong with it.
func readCues(text string) (cues []signage.Cue, problem phrase.Text) {
	for i, line := range strings.Split(text, "\n") {
		if line == "" {
			continue
		}
		var c signage.Cue
		if m := typedCue.FindStringSubmatch(line); m != nil {
			from, until, words := m[1:4], m[4:7], m[7]
			c = signage.Cue{
				From:  readCueTime(from),
				Until: readCueTime(until),
				Text:  tidyLines(strings.ReplaceAll(words, "|", "\n")),
			}
		}

		switch {
		case c.From >= c.Until: // also a line that did not match, whose times are both zero
			return nil, phrase.T("subtitles.wrong_line", "Line", strconv.Itoa(i+1))
		case utf8.RuneCountInString(c.Text) > signage.MaxCell:
			return nil, phrase.T("subtitles.long_line", "Line", strconv.Itoa(i+1), "Most", strconv.Itoa(signage.MaxCell))
		case len(cues) == signage.MaxCues:
			return nil, phrase.T("subtitles.too_many", "Most", strconv.Itoa(signage.MaxCues))
		}
		cues = append(cues, c)
	}
	return cues, phrase.Text{}
}

// readCueTime turns the groups of cueTime into milliseconds.
func readCueTime(parts []string) int {
	minutes, _ := strconv.Atoi(parts[0])
	seconds, _ := strconv.Atoi(parts[1])
	millis, _ := strconv.Atoi((parts[2] + "000")[:3]) // ",25" is 250
	return 60_000*minutes + 1000*seconds + millis
}
