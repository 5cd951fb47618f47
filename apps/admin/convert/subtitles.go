package convert

import (
	"cmp"
	"html"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"okienko/internal/text/phrase"
	"okienko/internal/text/textfile"
	"okienko/office/signage"
)

// A file of subtitles is a list of cues. In both SRT and WebVTT, a cue is an optional number or
// name, a line with times, and the text:
//
//	12
//	00:01:02,500 --> 00:01:05,000
//	Please take a ticket.

const (
	// timestamp matches "00:01:02,500" or "1:02". Its four groups are the optional hours, the
	// minutes, the seconds and the optional fraction.
	timestamp = `(?:(\d{1,2}):)?(\d{1,2}):(\d{1,2})(?:[,.:] ?(\d{1,3})\d*)?`

	// arrow matches "-->", and what a word processor makes of it, such as "–>" or "→".
	arrow = `(?:[-–—]+ ?>|→)`
)

var (
	// cueTimes matches a line with times, such as "00:01.000 --> 00:04.000 align:start". It has the
	// groups of two timestamps.
	cueTimes = regexp.MustCompile(`^(?:\d+ )?` + timestamp + ` ?` + arrow + ` ?` + timestamp + `(?: \w+:\S+)*$`)

	// badTimes matches a line that was meant to give times, such as "00:01:02,500 -> ?".
	badTimes = regexp.MustCompile(`^[^\pL]*\d:\d.*-->|^\d+:\d+:\d+[,.]\d{3}\b`)

	// firstCue matches the word WEBVTT at the start of a file, or a line with times. It requires
	// more than two numbers before the arrow, so that opening hours such as "8:00 -> 16:00" do not
	// match.
	firstCue = regexp.MustCompile(`(?m)\AWEBVTT|^(\d+ )?\d+:\d+[:,.][\d:,. ]+` + arrow + ` ?\d+:\d`)

	// cueMarkup matches formatting, such as "<i>", "<font color=red>", "<00:01:02.500>" or
	// "{\an8}".
	cueMarkup = regexp.MustCompile(`(?i)<rt>.*?</rt>|</?(?:[ibuscv]|font|span|em|strong|lang|ruby)(?:[ .][^<>]*)?>|<[\d:.]{9,}>|\{(?:\\[^{}]*|/?[ibu]|y:\w+)\}`)

	// cueBreak matches the line breaks "<br>" and "\N".
	cueBreak = regexp.MustCompile(`(?i:<br ?/?>)|\\N`)

	// vttRemark matches the start of a WebVTT block that is not a cue, such as "NOTE checked".
	vttRemark = regexp.MustCompile(`^(NOTE|STYLE|REGION)\b`)
)

// tidyLines returns the lines of a text with single, plain spaces.
func tidyLines(text string) []string {
	cleaner := strings.NewReplacer("\r\r\n", "\n", "\r\n", "\n", "\r", "\n", "\ufeff", "", "\u200b", "")
	lines := strings.Split(cleaner.Replace(text), "\n")
	for i, line := range lines {
		lines[i] = strings.Join(strings.FieldsFunc(line, func(r rune) bool {
			return unicode.IsSpace(r) || unicode.IsControl(r)
		}), " ")
	}
	return lines
}

func isSubtitles(text string) bool { return firstCue.MatchString(strings.Join(tidyLines(text), "\n")) }

// readSubtitles reads SRT and WebVTT. Only the lines with times are relied on: people lose numbers and
// empty lines when they correct a file.
func readSubtitles(data []byte, chosenEncoding string) (Imported, error) {
	const maxSubtitleBytes = 4 << 20
	if len(data) > maxSubtitleBytes {
		return Imported{}, largeSubtitles
	}

	text, err := textfile.Read(data, chosenEncoding)
	if err != nil {
		return Imported{}, err
	}

	lines := tidyLines(text)
	isVTT := strings.HasPrefix(strings.TrimSpace(text), "WEBVTT")
	var starts []int // the indexes of the lines with times
	for i, line := range lines {
		if cueTimes.MatchString(line) || badTimes.MatchString(line) {
			starts = append(starts, i)
		}
	}

	var cues []signage.Cue
	var notes []phrase.Text
	for n, i := range starts {
		body := lines[i+1:]
		if n+1 < len(starts) {
			body = withoutCueName(lines[i+1:starts[n+1]], isVTT)
		}

		var from, until int // both stay 0 if the times cannot be read
		if times := cueTimes.FindStringSubmatch(lines[i]); times != nil {
			from, until = millis(times[1:5]), millis(times[5:])
		}
		if from < until {
			cue := signage.Cue{From: from, Until: until, Text: cueText(body, isVTT)}
			cues = append(cues, splitCue(cue)...)
		} else if notes == nil { // only the first bad line is reported
			notes = append(notes, phrase.T("convert.note_unread_subtitle", "Line", strconv.Itoa(i+1)))
		}
	}

	if len(cues) == 0 {
		return Imported{}, noSubtitles
	}

	slices.SortStableFunc(cues, func(a, b signage.Cue) int { return cmp.Compare(a.From, b.From) })
	cues = slices.Compact(shiftToZero(cues))
	if len(cues) > signage.MaxCues {
		cues = cues[:signage.MaxCues]
		notes = append(notes, phrase.T("convert.note_many_subtitles", "Most", strconv.Itoa(signage.MaxCues)))
	}
	return Imported{Subtitles: cues, Notes: notes}, nil
}

// shiftToZero subtracts the whole hours of the first cue from all cues, in place. Editing programs
// begin their time line at 01:00:00, and no film here is that long.
func shiftToZero(cues []signage.Cue) []signage.Cue {
	const hour = 3_600_000
	begin := cues[0].From / hour * hour
	for i := range cues {
		cues[i].From, cues[i].Until = cues[i].From-begin, cues[i].Until-begin
	}
	return cues
}

// millis converts the four groups of a timestamp to milliseconds.
func millis(parts []string) int {
	number := func(digits string) int {
		n, _ := strconv.Atoi(digits) // a missing group counts as zero
		return n
	}
	hours, minutes, seconds := number(parts[0]), number(parts[1]), number(parts[2])
	fraction := number((parts[3] + "000")[:3]) // ".5" is 500 ms
	return ((hours*60+minutes)*60+seconds)*1000 + fraction
}

// withoutCueName takes the lines between the times of two cues, and drops the last non-empty line
// if it is the second cue's number or name and not the first cue's text. A number counts if it
// follows an empty line or stands directly above the times. A name, which only WebVTT has, must do
// both. The first line is always kept.
func withoutCueName(body []string, vtt bool) []string {
	last := len(body) - 1
	for last > 0 && body[last] == "" {
		last--
	}
	if last < 1 {
		return body
	}

	_, err := strconv.Atoi(strings.TrimSuffix(body[last], "."))
	followsBlankLine := body[last-1] == ""
	adjoinsTimes := last == len(body)-1
	isCueNumber := err == nil && (followsBlankLine || adjoinsTimes)
	isCueName := vtt && followsBlankLine && adjoinsTimes
	if isCueNumber || isCueName {
		return body[:last]
	}
	return body
}

// cueText returns the plain text of a cue's lines, without markup, empty lines or any WebVTT
// remarks that follow.
func cueText(body []string, vtt bool) string {
	for i := 1; vtt && i < len(body); i++ {
		if body[i-1] == "" && vttRemark.MatchString(body[i]) {
			body = body[:i]
		}
	}

	text := cueMarkup.ReplaceAllString(cueBreak.ReplaceAllString(strings.Join(body, "\n"), "\n"), "")
	lines := tidyLines(strings.ToValidUTF8(html.UnescapeString(strings.ReplaceAll(text, `\h`, " ")), ""))
	return strings.Join(slices.DeleteFunc(lines, func(line string) bool { return line == "" }), "\n")
}

// splitCue halves a cue, and its time, until each part is short enough.
func splitCue(c signage.Cue) []signage.Cue {
	c.Text = strings.TrimSpace(c.Text)
	if c.Text == "" || c.From >= c.Until {
		return nil
	}
	if utf8.RuneCountInString(c.Text) <= signage.MaxCell {
		return []signage.Cue{c}
	}

	// Split at the first space after the middle, and divide the time in the same proportion.
	letters := []rune(c.Text)
	half := len(letters) / 2
	half += max(0, slices.IndexFunc(letters[half:], unicode.IsSpace))
	at := c.From + (c.Until-c.From)*half/len(letters)
	first := signage.Cue{From: c.From, Until: at, Text: string(letters[:half])}
	second := signage.Cue{From: at, Until: c.Until, Text: string(letters[half:])}
	return append(splitCue(first), splitCue(second)...)
}
