package slide

import (
	"cmp"
	"image"
	"image/color"
	"image/draw"
	"slices"
	"strings"
	"testing"

	"okienko/internal/brand"
	"okienko/office/signage"
	"okienko/test/kit/suite"
)

// boldMarked returns a line with its bold parts between asterisks.
func boldMarked(e element) string {
	text := e.text
	for _, span := range e.bold { // the last comes first
		text = text[:span.From] + "*" + span.In(text) + "*" + text[span.To:]
	}
	return strings.ReplaceAll(oneLine(text), "* *", " ")
}

// finishedLines returns the lines of a text with the highest finish, in a width in ems.
func finishedLines(text string, ems float64) (lines []string) {
	p := newPage(signage.Slide{}, lookAt(landscape), 1920, 1080)
	p.finish = withSentences
	for _, e := range p.prose(text)(ems*p.usualSize, sizes{step: p.usualSize, legible: p.minText()}).elements {
		lines = append(lines, boldMarked(e))
	}
	return lines
}

func TestOnlyDaysAndHoursAreBold(t *testing.T) {
	for _, want := range []string{
		"Wnioski przyjmujemy *do 15 marca 2027 r.* w pokoju 12",
		"Koncert *w niedzielę 1 sierpnia o godz. 17.00* w parku",
		"Pokój 12 *od 8.00 do 10.00,* okienko B *do 15.00*",
		"Kasa będzie *jutro* zamknięta",
		"Open *on Monday from 9 am*",
		"Прийом *до 15 березня*",
		"Zamknięcie ul. 3 Maja",
		"Uchwała z dnia 5 czerwca 2020 r. obowiązuje",
		"Bilet kosztuje 12.50 zł, tel. 22 757 93 40",
		"Odwołanie w ciągu 14 dni, sprawa GK.6220.5.12",
	} {
		if got := finishedLines(strings.ReplaceAll(want, "*", ""), 100); !slices.Equal(got, []string{want}) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestNoLineEndsInsideADayOrAnHour(t *testing.T) {
	const text = "Wody nie będzie 13 i 14 października przy Polnej od 8.00 do 14.00 oraz 5 listopada 2027 r. przy Leśnej do godz. 12"
	for ems := 11.0; ems < 40; ems += 0.5 {
		lines := finishedLines(text, ems)
		for _, whole := range []string{"13 i 14 października", "od 8.00 do 14.00", "5 listopada 2027 r.", "do godz. 12"} {
			if !slices.ContainsFunc(lines, func(line string) bool { return strings.Contains(line, whole) }) {
				t.Errorf("%v ems: got the lines %q, want %q in one", ems, lines, whole)
			}
		}
	}
}

func TestNoLineEndsAfterAPrepositionOrBeforeAHouseNumber(t *testing.T) {
	const text = "Opłaty za odpady można wnosić na poczcie przy ul. Kolejowej 12, a dla firm od 18 do 29 stycznia po południu"
	for ems := 9.0; ems < 40; ems += 0.5 {
		lines := strings.ReplaceAll(strings.Join(finishedLines(text, ems), "|"), "*", "")
		for _, whole := range []string{"za odpady", "na poczcie", "Kolejowej 12", "dla firm", "od 18 do 29"} {
			if !strings.Contains(lines, whole) {
				t.Errorf("%v ems: got the lines %q, want %q in one", ems, lines, whole)
			}
		}
	}

	s := meeting(meetingSentence)
	s.content.Title = polish("Termin opłaty za odpady")
	for name, on := range usual {
		for _, e := range pagesOf(s, on)[0].elements {
			if strings.HasSuffix(" "+e.text, " za") {
				t.Errorf("%s: the headline has the line %q", name, e.text)
			}
		}
	}
}

func TestEachSentenceBeginsALine(t *testing.T) {
	for _, want := range []string{
		"Kasa jest zamknięta.|Zapłać kartą!|Dziękujemy.",
		"Prace potrwają kilka dni.|Przepraszamy.",
		"W dniu 5 maja 2027 r. Urząd Gminy będzie nieczynny.",
		"Zapisy przy ul. Kolejowej 12.|Koszt to 45 złotych.",
		"Rusza 12. Festiwal Piosenki.",
		"Zbiórka przy ul. Polnej i al. kard. Wyszyńskiego.",
		"Wykład ma prof. J. Nowak z woj. Mazowieckiego.",
		"Akcja „Stop! Zwolnij” trwa (Uwaga! Zmiana sali).|Zapraszamy.",
		"-|Dowód osobisty. Także kopia.|-|Zdjęcie",
	} {
		text := strings.NewReplacer("|-|", "\n- ", "|", " ").Replace(want)
		if got := strings.ReplaceAll(strings.Join(finishedLines(text, 100), "|"), "*", ""); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// TestAFinishCostsNoWord fills a page word by word. The finish must give way step by step, while
// the page stays whole and legible.
func TestAFinishCostsNoWord(t *testing.T) {
	words := strings.Fields(strings.Repeat("Kasa działa 13 i 14 października od 8.00 do 14.00. Zapraszamy wszystkich. ", 6))
	seen := map[finish]bool{}
	for name, on := range corpusScreens() {
		for n := 3; n < len(words); n += 3 {
			if !strings.HasPrefix(name, "far") && !suite.OneIn(4, name, n) {
				continue
			}
			for _, p := range pagesOf(meeting(strings.Join(words[:n], " ")), on) {
				seen[p.finish] = true
				if wrong := disorder(p) + tooSmall(p); wrong != "" || !saysAll(p, p.text()) {
					t.Errorf("%s, %d words: the page says %s, want %q. %s", name, n, said(p), p.text(), wrong)
				}
			}
		}
	}
	if !seen[withSentences] || !seen[withBoldTimes] {
		t.Errorf("got the finishes %v, want the highest, and one that has given way", seen)
	}
}

func TestTheTextOfAMessageHasItsContrastOnTheFieldAndOnThePaper(t *testing.T) {
	const minContrast = 7
	for name, colour := range townColours {
		for _, on := range []signage.Screen{landscape, usual["beside"]} {
			l := lookAt(on)
			l.Plan.Units = nil
			l.Plan.Colour = colour
			for _, s := range []sample{meeting("Zapraszamy 22 grudnia o 18:00."), corpusItem("outage-water")} {
				p := compose(s.slides(on, signage.Polish)[0], l)
				lines := slices.DeleteFunc(slices.Clone(p.elements), func(e element) bool { return e.text == "" || e.small })
				p.elements = slices.DeleteFunc(p.elements, func(e element) bool { return e.text != "" })
				backdrop := p.paint(nil)

				grounds := map[color.RGBA]bool{}
				for _, e := range lines {
					ground := backdrop.RGBAAt(int(e.right())-1, int(e.y+e.h/2))
					grounds[ground] = true
					boldGround := cmp.Or(e.boldGround, ground)
					if contrastOf(ground, e.colour) < minContrast || e.bold != nil && contrastOf(boldGround, e.boldColour) < minContrast {
						t.Errorf("%s: %q has too little contrast on %v", name, e.text, ground)
					}
				}
				if len(grounds) < 2 {
					t.Errorf("%s: all of %q stands on one colour, want a head and a body", name, said(p))
				}
			}
		}
	}
}

func contrastOf(a, b color.RGBA) float64 {
	ratio := (brand.Luminance(a) + 0.05) / (brand.Luminance(b) + 0.05)
	return max(ratio, 1/ratio)
}

func TestAShortNoticeHasAHeadlineOfTwiceItsText(t *testing.T) {
	for name, on := range usual {
		p := pagesOf(meeting(meetingSentence), on)[0]
		if got := p.titleSize() / lineWith(t, p, "Mieszkańcy").size; got < 2 {
			t.Errorf("%s: the headline is %.2f times the text, want at least 2", name, got)
		}
	}
}

func TestNoTextStandsOnTheMosaic(t *testing.T) {
	for name, on := range usual {
		figures := 0
		for _, s := range append(ordinaryPosts(), meeting(meetingSentence), posterWith("Dożynki gminne. Niedziela 30 sierpnia.")) {
			p := pagesOf(s, on)[0]
			for _, figure := range p.elements {
				if figure.outlines == nil {
					continue
				}
				figures++
				if slices.ContainsFunc(p.elements, func(e element) bool { return ink(e).overlaps(figure.rect) }) {
					t.Errorf("%s: some of %q stands on a figure at %v", name, said(p), figure.rect)
				}
			}
		}
		if figures < 20 {
			t.Errorf("%s: got %d figures, want mosaics", name, figures)
		}
	}
}

func posterWith(text string) sample {
	c := signage.Content{Kind: signage.Picture, Title: polish("plakat.jpg"), Untitled: true, Text: polish(text), Media: media("tall")}
	return sample{unit: "purple", content: c}
}

func TestAPostersTextStandsBesideItInLargeType(t *testing.T) {
	for text, want := range map[string]string{
		"Dożynki gminne. Niedziela 30 sierpnia. Boisko w Łazach.": "Dożynki gminne",
		"Dożynki gminne\n30 sierpnia, boisko":                     "Dożynki gminne",
		"Dożynki gminne, 30 sierpnia o 14:00, boisko":             "Dożynki gminne",
		"Dożynki gminne w niedzielę 30 sierpnia, boisko":          "Dożynki gminne",
		"Zapraszamy 30 sierpnia na dożynki, na boisko.":           "",
	} {
		p := pagesOf(posterWith(text), landscape)[0]
		poster := p.pictureElement()
		headline := &page{}
		for _, e := range p.elements {
			if e.headline {
				headline.add(e)
			}
			if e.text != "" && !e.small && (e.x < poster.right() || e.size < 1.3*p.usualSize) {
				t.Errorf("%q has %.0f pixels at %v, want it large and beside the poster", e.text, e.size, e.rect)
			}
		}
		if said(headline) != want || poster.h != p.whole.h || !saysAll(p, "30 sierpnia") || !saysAll(p, "oisko") {
			t.Errorf("got %q with the headline %q, want all of %q with the headline %q", said(p), said(headline), text, want)
		}
	}
}

func TestOnlyAPosterWithATextLendsItsHue(t *testing.T) {
	red, grey := rgb(0xC81E28), rgb(0xB0B0B0)
	for _, c := range []struct {
		text    string
		poster  color.RGBA
		style   signage.Style
		wantRed bool
	}{
		{"Jarmark. Sobota.", red, signage.Coloured, true},
		{"", red, signage.Coloured, false},
		{"Jarmark. Sobota.", grey, signage.Coloured, false},
		{"Jarmark. Sobota.", red, signage.Night, false},
	} {
		poster := image.NewRGBA(image.Rect(0, 0, 99, 140))
		draw.Draw(poster, poster.Rect, image.NewUniform(c.poster), image.Point{}, draw.Src)
		l := lookAt(usual["small"])
		l.Picture = func(signage.File) (image.Image, error) { return poster, nil }
		s := posterWith(c.text)
		s.content.Style = c.style

		got := mustDraw(t, s.slides(l.Screen, signage.Polish)[0], l).RGBAAt(1360, 660)
		if isRed := got.R > got.B; isRed != c.wantRed {
			t.Errorf("%+v: the background is %v", c, got)
		}
	}
}
