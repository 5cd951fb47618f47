package content

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// Subtitles come in files of their own, such as "film.pl.srt", which are imported together with their
// film or after it. Such a file has no Kind, and makes no item. This file finds its film.

// withSubtitlesAttached returns the files with each file of subtitles given to the film that came
// with it. open is the content of the item that was being edited. If that is a film and no other has
// come, the result begins with a film that has only the subtitles, so that the open film takes them.
func withSubtitlesAttached(files []ImportedFile, open signage.Content) []ImportedFile {
	files = slices.Clone(files)
	films, subtitles := filmsAndSubtitles(files)

	forOpenFilm := &ImportedFile{Kind: signage.Film}
	if len(films) == 0 && open.Kind == signage.Film {
		films = append(films, forOpenFilm)
	}

	isServed := map[*ImportedFile]bool{}
	for _, f := range subtitles {
		film := filmOf(f.Name, films)
		if film == nil {
			f.addRemark(phrase.T("subtitles.no_film"))
		} else if isServed[film] {
			f.addRemark(phrase.T("subtitles.only_one"))
		} else {
			film.Subtitles = f.Subtitles
			isServed[film] = true
		}
	}
	if isServed[forOpenFilm] {
		return slices.Insert(files, 0, *forOpenFilm)
	}

	// A new film without subtitles keeps those of the film that it replaces, which may not fit.
	isOpenSubtitled := len(open.Subtitles) > 0 && len(open.Media) > 0
	if isOpenSubtitled && len(films) > 0 && len(films[0].Subtitles) == 0 {
		films[0].addRemark(phrase.T("subtitles.kept"))
	}
	return files
}

// filmsAndSubtitles returns pointers into files. Polish subtitles come first, since a film takes only
// the first file that belongs to it.
func filmsAndSubtitles(files []ImportedFile) (films, subtitles []*ImportedFile) {
	for i := range files {
		f := &files[i]
		switch {
		case f.Kind == signage.Film:
			films = append(films, f)
		case len(f.Subtitles) > 0 && polishFile.MatchString(f.Name):
			subtitles = slices.Insert(subtitles, 0, f)
		case len(f.Subtitles) > 0:
			subtitles = append(subtitles, f)
		}
	}
	return films, subtitles
}

func (f *ImportedFile) addRemark(text phrase.Text) { f.Remarks = append(slices.Clip(f.Remarks), text) }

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
