package slide

import (
	"bytes"
	"encoding/base64"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"slices"
	"strings"
	"testing"

	"okienko/office/plan"
	"okienko/office/signage"
)

func showing(picture image.Image, on signage.Screen) Params {
	l := lookAt(on)
	l.Picture = func(signage.File) (image.Image, error) { return picture, nil }
	return l
}

// patch returns a picture of 30 by 20 pixels with a transparent border.
func patch(c color.RGBA, border int) image.Image {
	m := image.NewRGBA(image.Rect(0, 0, 30, 20))
	draw.Draw(m, m.Rect.Inset(border), image.NewUniform(c), image.Point{}, draw.Src)
	return m
}

func TestWordsKeepTheirContrastOnAWhitePhotograph(t *testing.T) {
	const brightest = 89 // white has 7:1 on this grey
	s := sampleNamed("invitation")
	s.content.Style = signage.Photographic
	for _, on := range []signage.Screen{screen(640, 360, 55, 5, signage.Beside), screen(360, 640, 55, 5, signage.ContentAlone)} {
		p := pagesOf(s, on)[0]
		all := slices.Clone(p.elements)
		p.elements = slices.DeleteFunc(p.elements, func(e element) bool { return !e.isBackground })
		ground := p.paint(patch(white, 0))
		for _, e := range all {
			if under := ground.RGBAAt(int(e.x), int(e.y)+1); e.text != "" && (e.colour != white || under.G > brightest) {
				t.Errorf("%q is %v on %v, want white on a dark ground", e.text, e.colour, under)
			}
		}
		if top := ground.RGBAAt(0, 0); top.G < 200 {
			t.Errorf("the picture is darkened to %v where no words stand", top)
		}
	}
}

func TestATransparentPictureHasNoBox(t *testing.T) {
	s, l := sampleNamed("invitation").first(signage.Polish), showing(patch(rgb(0xFFD040), 5), usual["small"])
	p, m := compose(s, l), mustDraw(t, s, l)
	r := p.pictureElement().pixels()
	for _, at := range []image.Point{{}, r.Min, r.Min.Add(r.Size().Div(8))} {
		if got := m.RGBAAt(at.X, at.Y); got != p.background {
			t.Errorf("%v at %v, want the ground %v", got, at, p.background)
		}
	}
	if at := r.Min.Add(r.Size().Div(2)); m.RGBAAt(at.X, at.Y) != rgb(0xFFD040) {
		t.Error("the picture is missing")
	}
}

func TestSlidesAndUntitledPostersReachTheEdges(t *testing.T) {
	name := signage.Text{PL: "Plakat A4 DRUK v3"}
	deck := sample{content: signage.Content{Kind: signage.Document, Title: name, Untitled: true, Media: slices.Repeat(media("screen"), 3)}}
	if p := pagesOf(deck, landscape)[1]; p.pictureElement().rect != p.whole {
		t.Errorf("a slide stands at %v, want the whole page", p.pictureElement().rect)
	}
	poster := sample{content: signage.Content{Kind: signage.Picture, Title: name, Untitled: true, Media: media("tall")}}
	for screen, on := range corpusScreens() {
		for _, poster.content.Link = range []string{"", "https://gok.example"} {
			p := pagesOf(poster, on)[0]
			if strings.Contains(said(p), "DRUK") || disorder(p) != "" || p.link() == "" && p.pictureElement().rect != p.whole.contain(media("tall")[0]) {
				t.Errorf("%s: at %v, with %q %s, want the whole poster and a page in good order", screen, p.pictureElement().rect, said(p), disorder(p))
			}
		}
	}
}

func TestAStoryDoesWithoutAPhotographThatIsMissing(t *testing.T) {
	s, l := sampleNamed("news").first(signage.Polish), lookAt(usual["small"])
	l.Picture = nil
	want, story := mustDraw(t, s, l), s.Content.Data.News[0]
	story.Picture = media("wide")[0]
	s.Content.Data.News = []signage.Story{story}
	if !slices.Equal(mustDraw(t, s, l).Pix, want.Pix) {
		t.Error("a story whose photograph cannot be loaded differs from one that has none")
	}
}

func TestTheCrestStandsBeforeTheUnitsName(t *testing.T) {
	var file bytes.Buffer
	if err := png.Encode(&file, patch(rgb(0xFFD040), 1)); err != nil {
		t.Fatal(err)
	}
	l := lookAt(usual["small"])
	l.Plan.Crest = plan.Crest(base64.StdEncoding.EncodeToString(file.Bytes()))
	for _, p := range []*page{composeIdle(l), compose(sampleNamed("table").first(signage.Polish), l)} {
		i := slices.IndexFunc(p.elements, func(e element) bool { return e.crest != nil })
		if i < 0 {
			t.Fatalf("no crest beside %s", said(p))
		}
		crest, name := p.elements[i], p.elements[i+1]
		if got := p.paint(nil).RGBAAt(int(crest.x+crest.w/2), int(crest.y+crest.h/2)); got != rgb(0xFFD040) || name.x < crest.right() {
			t.Errorf("%v at %v, and the name at %v, want the crest's gold, with the name to its right", got, crest.rect, name.rect)
		}
	}
}

func TestATickedTitleIsAlwaysShown(t *testing.T) {
	for _, kind := range []signage.Kind{signage.Picture, signage.Document, signage.Film} {
		for _, picture := range []string{"tall", "screen"} {
			s := sample{content: signage.Content{Kind: kind, Title: polish("ODWOŁANE"), Media: media(picture)}}
			for name, on := range corpusScreens() {
				if p := pagesOf(s, on)[0]; !saysAll(p, "ODWOŁANE") || disorder(p) != "" {
					t.Errorf("a %s %s on %s says %q %s, want its title", picture, kind, name, said(p), disorder(p))
				}
			}
		}
	}
}

func TestAPosterIsWarnedOfTinyPrintUnlessItsTextSaysIt(t *testing.T) {
	letter := sampleNamed("document").content.Media[:1]
	for _, c := range []struct {
		media []signage.Media
		text  string
		want  bool
	}{{letter, "", true}, {letter, "Wnioski do 5 maja.", false}, {media("poster"), "", false}, {media("tall"), "", false}, {media("wide"), "", false}} {
		s := sample{content: signage.Content{Kind: signage.Picture, Untitled: true, Text: polish(c.text), Media: c.media}}
		got := Check(s.slides(landscape, signage.Polish), lookAt(landscape))
		if slices.ContainsFunc(got, func(p Problem) bool { return p.Text.Key == "slide.check.print" }) != c.want {
			t.Errorf("%s with %q: got %v, want a warning: %t", c.media[0].File.Sum, c.text, got, c.want)
		}
	}
}

func TestANoticesPictureFillsItsAreaOrStandsWholeOnTheGround(t *testing.T) {
	s, red := sampleNamed("invitation"), rgb(0xFF0000)
	for name, on := range corpusScreens() {
		for _, s.content.Cropped = range []bool{false, true} {
			p := pagesOf(s, on)[0]
			e := p.pictureElement()
			isWhole, fills := e.contain(*e.picture).area() > 0.99*e.area(), e.cropped && e.x == 0 && e.y == 0
			if s.content.Cropped && !fills || !s.content.Cropped && !isWhole || disorder(p)+tooSmall(p) != "" {
				t.Errorf("%s: the picture is at %v %s, want it cropped: %t", name, e.rect, disorder(p)+tooSmall(p), s.content.Cropped)
			}
		}
	}
	p := pagesOf(sampleNamed("invitation"), usual["small"])[0]
	if got := p.paint(patch(red, 0)).RGBAAt(0, 0); got != p.background {
		t.Errorf("got %v above a whole picture, want the ground %v", got, p.background)
	}
}
