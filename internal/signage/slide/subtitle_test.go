package slide

import (
	"image"
	"image/draw"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"okienko/office/signage"
)

func TestSubtitlesAreLegibleAndWhole(t *testing.T) {
	const usual = "Zapraszamy wszystkich mieszkańców gminy\nna dożynki, które odbędą się w niedzielę."
	panel := signage.UsualPanel
	for _, film := range []image.Rectangle{image.Rect(0, 0, 1920, 1080), image.Rect(0, 90, 1152, 738), image.Rect(656, 0, 1264, 1080), image.Rect(0, 0, 200, 110)} {
		for _, text := range []string{"Tak.", usual, usual + " Будь ласка, приходьте всією родиною!"} {
			lines, size := fitSubtitle(text, film.Size(), panel)
			if size < panel.SmallestText() && film.Dx() > 200 || !slices.Equal(strings.Fields(strings.Join(lines, " ")), strings.Fields(text)) {
				t.Errorf("in %v: %q at %.0f pixels, want all words, in legible type", film, lines, size)
			}
			picture, at := Subtitle(text, film, image.Rectangle{}, panel)
			light := func(x int) bool { return picture.RGBAAt(x, int(size)).G > 128 }
			inked := false
			for x := range picture.Rect.Dx() {
				inked = inked || light(x)
			}
			if !picture.Rect.Add(at).In(film) || !picture.Opaque() || light(0) || !inked {
				t.Errorf("in %v: %v at %v, with ink: %v, want an opaque box with ink inside the film", film, picture.Rect, at, inked)
			}
		}
	}
	if lines, _ := fitSubtitle(usual, image.Pt(1920, 1080), panel); len(lines) != 2 || !strings.HasSuffix(lines[0], "gminy") {
		t.Errorf("the author's lines became %q, want them unchanged", lines)
	}
}

func TestSubtitlesStandBelowAFilmThatLeavesRoom(t *testing.T) {
	const cue = "Zapraszamy wszystkich mieszkańców gminy\nna dożynki, które odbędą się w niedzielę."
	s := sampleNamed("film")
	s.content.Text, s.content.Subtitles = signage.Text{}, []signage.Cue{{Until: 1000, Text: cue}}
	for name, on := range corpusScreens() {
		for _, s.content.Untitled = range []bool{false, true} {
			p := pagesOf(s, on)[0]
			film, strip := FilmArea(p.Slide, lookAt(on))
			words, at := Subtitle(cue, film, strip, on.Panel)
			covered := words.Rect.Add(at).Intersect(film)
			if covered.Empty() == p.isWide() || !words.Rect.Add(at).In(film.Union(strip)) || disorder(p) != "" {
				t.Errorf("%s: subtitles of %v at %v cover %v of the film at %v", name, words.Rect, at, covered, film)
			}
			if *gallery != "" && !s.content.Untitled {
				drawn := mustDraw(t, p.Slide, lookAt(on))
				draw.Draw(drawn, words.Rect.Add(at), words, image.Point{}, draw.Src)
				save(t, filepath.Join(*gallery, "subtitles-"+name+".png"), sheet([]*image.RGBA{drawn}, tightScreen.Panel))
			}
		}
	}
}
