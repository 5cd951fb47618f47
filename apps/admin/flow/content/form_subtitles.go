package content

import (
	"fmt"
	"path"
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

// attachSubtitles returns the files with each file of subtitles given to the film that came with
// it. Of several files for one film, a Polish one wins. If no film came but one is open in the
// editor, the result begins with a film that has only the subtitles, so that the open film takes
// them.
func (im *importer) attachSubtitles(files []ImportedFile, open signage.Content) []ImportedFile {
	files = slices.Clone(files)
	remark := func(f *ImportedFile, key string) { f.Remarks = append(slices.Clip(f.Remarks), phrase.T(key)) }

	// Both lists point into files, so changes through them are returned.
	var films, loose []*ImportedFile // loose files have only subtitles
	for i := range files {
		switch f := &files[i]; {
		case f.Kind == signage.Film:
			films = append(films, f)
		case len(f.Subtitles) > 0 && polishFile.MatchString(f.Name):
			loose = slices.Insert(loose, 0, f)
		case len(f.Subtitles) > 0:
			loose = append(loose, f)
		}
	}

	opened := ImportedFile{Kind: signage.Film}
	if len(films) == 0 && open.Kind == signage.Film {
		films = append(films, &opened)
	}

	served := map[*ImportedFile]bool{}
	for _, f := range loose {
		switch film := filmOf(f.Name, films); {
		case film == nil:
			remark(f, "subtitles.no_film")
		case served[film]:
			remark(f, "subtitles.only_one")
		default:
			film.Subtitles = f.Subtitles
			served[film] = true
		}
	}

	if served[&opened] {
		return slices.Insert(files, 0, opened)
	}

	isOpenSubtitled := len(open.Subtitles) > 0 && len(open.Media) > 0
	newFilmHasNone := len(films) > 0 && len(films[0].Subtitles) == 0
	if isOpenSubtitled && newFilmHasNone {
		remark(films[0], "subtitles.kept")
	}
	return files
}

// polishFile matches names such as "film.pl.srt".
var polishFile = regexp.MustCompile(`(?i)[ ._-](pl|pol|polskie|polish)\.\w+$`)

// filmOf returns the film that a file of subtitles belongs to: the only film, or else the film with
// the longest name with which name begins. It returns nil if there is none.
func filmOf(name string, films []*ImportedFile) (best *ImportedFile) {
	longest := -1
	for _, f := range films {
		stem := strings.ToLower(strings.TrimSuffix(f.Name, path.Ext(f.Name)))
		if len(films) == 1 || strings.HasPrefix(strings.ToLower(name), stem) && len(stem) > longest {
			best, longest = f, len(stem)
		}
	}
	return best
}

// takeSubtitles puts a file's subtitles, if it has any, into the edited item. It reports whether
// the file had subtitles and nothing else.
func (im *importer) takeSubtitles(f ImportedFile) (done bool) {
	if len(f.Subtitles) == 0 {
		return false
	}
	im.editor.buffer.Edition.Content.Subtitles = f.Subtitles
	delete(im.editor.buffer.Typed, subtitlesID)
	im.editor.markChanged()
	return len(f.Media) == 0
}
