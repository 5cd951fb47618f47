package slide

import (
	"bytes"
	"errors"
	"image"
	"image/color"
	"math"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/makiuchi-d/gozxing"
	"github.com/makiuchi-d/gozxing/qrcode"

	"okienko/internal/text/i18n"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/widgets/fonts"
)

func (s sample) first(v signage.Variant) signage.Slide { return s.slides(landscape, v)[0] }

func mustDraw(t testing.TB, s signage.Slide, l Params) *image.RGBA {
	t.Helper()
	m, err := Draw(s, l)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func TestWhatSlidesSay(t *testing.T) {
	for _, c := range []struct {
		sample    string
		variant   signage.Variant
		now       queue.Moment
		says, not string
	}{
		{"invitation", "pl", 0, "Niedziela, 20 grudnia, 17:00", ""},
		{"invitation", "easy", 0, "Tekst łatwy · Gminny Ośrodek Kultury", "Śpiewają"},
		{"invitation", "uk", 0, "Докладніше: gok.example/koledy", "www"},
		{"gallery", "pl", 0, "1/2", ""},
		{"table", "pl", 0, "1284 185 000,00", ""},
		{"table", "en", 0, "815 96,500.50", ""},
		{"shares", "pl", 0, "51% Oświata 148 mln zł", ""},
		{"line", "pl", 0, "Urodzenia 431 Śluby 203", "2 026"},
		{"events", "pl", 0, "Wystawa szopek Do 23 grudnia Galeria", ""},
		{"events", "pl", 0, "Jutro, 16:30", ""},
		{"map", "en", 0, "You are here", "5"},
		{"hours", "pl", 0, "Teraz otwarte do 17:30 W późniejsze dni 24 grudnia nieczynne 25 grudnia nieczynne 31 grudnia", ""},
		{"hours", "pl", 0, "Piątek, 18 grudnia 8:00–13:00 Szkolenie", ""},
		{"hours", "pl", at(14, 17, 30), "Teraz zamknięte Otwieramy: jutro, 8:00", ""},
		{"hours", "en", at(24, 12, 0), "Closed now Opens Monday, 9:30", ""},
		{"countdown", "pl", 0, "za 17 dni", ""},
		{"countdown", "uk", at(10, 23, 0), "за 21 день", ""},
		{"countdown", "pl", at(30, 8, 0), "jutro", ""},
		{"countdown", "pl", at(31, 7, 30), "za 3 godziny", ""},
		{"countdown", "pl", at(31, 10, 59).Add(40 * time.Second), "za 1 minutę", ""},
		{"warning", "pl", 0, "Ostrzeżenie drugiego stopnia Silny wiatr Od 15:00 do 15 grudnia, 6:00", ""},
		{"warnings-none", "pl", 0, "Brak ostrzeżeń Sprawdzono: 10:40", ""},
		{"warnings-unknown", "pl", 0, "Nie możemy sprawdzić od 9:10", "Brak"},
		{"warnings-unknown", "pl", at(15, 8, 0), "od 14 grudnia, 9:10", ""},
		{"weather", "pl", 0, "Wiatr 14 km/h Opad 0,4 mm", ""},
		{"air", "pl", 0, "Piastów · pomiar: 10:00 · Źródło: GIOŚ", ""},
	} {
		l := lookAt(landscape)
		if c.now != 0 {
			l.Now = c.now
		}
		got := said(compose(sampleNamed(c.sample).first(c.variant), l))
		if !strings.Contains(got, c.says) || c.not != "" && strings.Contains(got, c.not) {
			t.Errorf("%s in %s says %q; want %q and not %q", c.sample, c.variant, got, c.says, c.not)
		}
	}
}

func TestClosuresAreToldBesideTheQueueToo(t *testing.T) {
	if got := said(composeIdle(lookAt(usual["beside"]))); !strings.Contains(got, "niedziela nieczynne 24 grudnia, 25 grudnia, 31 grudnia: nieczynne") {
		t.Errorf("got %v, want Sunday closed, and the three closed days in one line", got)
	}
}

func TestAlertsAreLargeAndInEveryLanguage(t *testing.T) {
	for name, on := range usual {
		p := composeAlert(alerts()["drill"], lookAt(on))
		for _, want := range []string{"ĆWICZENIE", "Opuść budynek", "Nie używaj windy.", "Leave the building", "Залиште будівлю"} {
			if !strings.Contains(said(p), want) || strings.Contains(said(p), "anna") || p.isCrowded() {
				t.Errorf("%s: want %q, legible and without a person's name: %s", name, want, said(p))
			}
		}
		p = composeAlert(alerts()["fire"], lookAt(on))
		title := p.elements[slices.IndexFunc(p.elements, func(e element) bool { return strings.HasPrefix(e.text, "Opuść") })]
		if share := title.size * fonts.CapHeight / min(p.whole.w, p.whole.h); share < 0.08 {
			t.Errorf("%s: capitals of %.1f %%, want at least 8 %%", name, 100*share)
		}
	}
}

func TestAnAlertTellsItsEndInItsLanguagesAndWhatDoesNotFit(t *testing.T) {
	a, l := alerts()["fire"], lookAt(usual["portrait"])
	a.From = l.Now
	if got := said(composeAlert(a, l)) + said(composeBand([]signage.Alert{a}, l)); strings.Contains(got, a.Until.Time().In(l.Zone).Format("15:04")) {
		t.Errorf("an evacuation promises an end: %s", got)
	}
	a.Level = signage.Orange
	if got := said(composeAlert(a, l)); !strings.Contains(got, "Do / until / до") || !CheckAlert(a, l).Empty() {
		t.Errorf("got %s and the problem %v, want \"Do / until / до\" and no problem", got, CheckAlert(a, l))
	}
	l = lookAt(screen(1920, 1080, 43, 5, signage.ContentAlone))
	long := strings.Repeat("Nie wracaj. ", signage.MaxText/12)
	for want, text := range map[string]signage.Text{"slide.check.alert": {PL: long}, "slide.check.alert_translations": {PL: "Wyjdź.", EN: long}} {
		a.Text = text
		if CheckAlert(a, l).Key != want {
			t.Errorf("got %v, want %s", CheckAlert(a, l), want)
		}
	}
}

func TestBandKeepsLongTranslationsInItsSecondLine(t *testing.T) {
	a := signage.Alert{Title: signage.Text{PL: "Burze z gradem", EN: "Thunderstorms with hail", UK: "Грози з градом"}, Level: signage.Orange, Source: "imgw", Until: at(16, 9, 0)}
	got := said(composeBand([]signage.Alert{a}, lookAt(screen(1280, 720, 43, 5, signage.Beside))))
	if !strings.Contains(got, a.Title.UK) || !strings.Contains(got, "drugiego stopnia") {
		t.Errorf("got %v, want the Ukrainian title and the level", got)
	}
}

func TestBandCountsWhatItCannotShow(t *testing.T) {
	all := alerts()
	got := said(composeBand([]signage.Alert{all["drill"], all["storm"], all["water"]}, lookAt(usual["portrait"])))
	if !strings.Contains(got, "ĆWICZENIE: Opuść budynek") || !strings.HasSuffix(got, "+2") {
		t.Errorf("got %v, want the drill first and \"+2\" last", got)
	}
}

func TestAWarningThatIsRaisedAheadSaysWhenItBegins(t *testing.T) {
	storm, l := alerts()["storm"], lookAt(signage.Screen{Panel: signage.UsualPanel})
	storm.Begins = l.Now.Add(time.Hour)
	for _, p := range []*page{composeAlert(storm, l), composeBand([]signage.Alert{storm}, l)} {
		if got := said(p); !strings.Contains(got, p.moment(storm.Begins)) {
			t.Errorf("got %v, want the time at which it begins", got)
		}
	}
}

func TestEveryLinkIsACodeThatReads(t *testing.T) {
	long := sampleNamed("notice")
	long.content.Link = "https://gmina.example/" + strings.Repeat("x", signage.MaxLink-22)
	for _, s := range append([]sample{long}, samples()...) {
		for _, on := range []signage.Screen{usual["small"], usual["above"]} {
			slide, l := s.slides(on, signage.Polish)[0], lookAt(on)
			link := slide.Content.Link + first(slide.Content.Data.News).Link
			if link == "" {
				continue
			}
			p := compose(slide, l)
			code := p.elements[slices.IndexFunc(p.elements, func(e element) bool { return e.code != nil })]
			bits, _ := gozxing.NewBinaryBitmapFromImage(p.paint(nil).SubImage(code.inset(-20, -20).pixels()))
			read, err := qrcode.NewQRCodeReader().Decode(bits, nil)
			if err != nil || read.GetText() != link || code.h < 0.12*float64(on.Panel.Height) {
				t.Errorf("%s: a code of %.0f pixels reads %v, %v, want %s, from a larger code", s.name, code.h, read, err, link)
			}
		}
	}
}

func TestContrast(t *testing.T) {
	luminance := func(c color.RGBA) float64 {
		linear := func(v uint8) float64 {
			if v <= 10 {
				return float64(v) / 255 / 12.92
			}
			return math.Pow((float64(v)/255+0.055)/1.055, 2.4)
		}
		return 0.2126*linear(c.R) + 0.7152*linear(c.G) + 0.0722*linear(c.B) + 0.05
	}
	check := func(least float64, ground color.RGBA, inks ...color.RGBA) {
		t.Helper()
		for _, ink := range inks {
			if a, b := luminance(ground), luminance(ink); max(a/b, b/a) < least {
				t.Errorf("%v on %v: %.1f, want %v", ink, ground, max(a/b, b/a), least)
			}
		}
	}
	all := []palette{contrastPalette}
	for _, c := range plan.Colours() {
		all = append(all, palettes[c])
	}
	for _, p := range all {
		check(7, p.background, p.foreground, p.soft, p.accent)
		check(7, p.bar, p.foreground, p.accent)
		check(4.5, p.surface, p.foreground, p.soft, p.accent)
		for n := range signage.MaxColumns {
			check(4.5, p.background, p.series(n))
		}
	}
	for _, s := range append(levelColours[:], openColours, plainColours) {
		check(7, s.background, s.foreground)
	}
	for _, s := range airColours {
		check(4.5, s.background, s.foreground)
	}
}

func TestTheNumberOfWordsToCutIsExact(t *testing.T) {
	s, l := sampleNamed("picture"), lookAt(usual["beside"])
	problems := func(words int) []Problem {
		s.content.Text.EN = strings.Repeat("carols ", words)
		return Check(s.slides(l.Screen, signage.English), l)
	}
	got := problems(80)
	if len(got) != 1 || got[0].Field != "text" || !strings.Contains(i18n.Localize("en", got[0].Text), "55″ screen") || got[0].Text.With["Name"] != "English" {
		t.Fatalf("got %v, want one problem of the English text on a 55″ screen", got)
	}
	if n := got[0].Text.N; len(problems(80-n)) != 0 || len(problems(80-n+1)) != 1 {
		t.Errorf("cutting %d words is not the least that helps", n)
	}
}

func TestCheck(t *testing.T) {
	for _, c := range []struct {
		sample string
		change func(*signage.Content, *Params)
		want   string
	}{
		{"picture", func(*signage.Content, *Params) {}, ""},
		{"picture", func(c *signage.Content, _ *Params) { c.Media = []signage.Media{{Width: 160, Height: 120}} }, "media slide.check.picture"},
		{"document", func(*signage.Content, *Params) {}, "media slide.check.print"},
		{"document", func(c *signage.Content, l *Params) {
			c.Media = []signage.Media{{File: signage.File{Sum: "two lines"}, Width: 990, Height: 1400}}
			l.Picture = func(signage.File) (image.Image, error) {
				return printed("Dzieci wchodzą z opiekunem. Kask jest obowiązkowy.", 26), nil
			}
		}, "media slide.check.print"},
		{"document", func(c *signage.Content, _ *Params) { c.Media = media("poster") }, ""},
		{"document", func(c *signage.Content, _ *Params) { c.Media = media("tall") }, ""},
		{"notice", func(c *signage.Content, _ *Params) { c.Title.PL += "🎄" }, "title slide.check.signs"},
		{"notice", func(_ *signage.Content, l *Params) { l.Screen.Panel.Diagonal = 600 }, "screen slide.check.screen"},
		{"bars", func(c *signage.Content, _ *Params) { c.Data.Table.Rows = slices.Repeat(c.Data.Table.Rows, 6) }, ""},
		{"map", func(c *signage.Content, _ *Params) { c.Marks = slices.Repeat(c.Marks[:4], 10) }, ""},
		{"map", func(c *signage.Content, l *Params) {
			l.Screen = tightScreen
			c.Marks = slices.Repeat([]signage.Mark{{Label: signage.Text{PL: strings.Repeat("Wydział Ochrony ", 10)}}}, 3)
		}, "marks slide.check.entries"},
	} {
		s, l := sampleNamed(c.sample), lookAt(landscape)
		c.change(&s.content, &l)
		var got []string
		for _, p := range Check(s.slides(l.Screen, signage.Polish), l) {
			got = append(got, p.Field, p.Text.Key)
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: %v, want %q", c.sample, got, c.want)
		}
	}
}

func TestALongStoryFromASourceIsCutAndOneTypedIsReported(t *testing.T) {
	slide, l := sampleNamed("news").first(signage.Polish), lookAt(far["far"])
	slide.Content.Data.News = []signage.Story{{Title: "Sesja", Text: strings.Repeat("uchwała ", 75)}}
	if got := Check([]signage.Slide{slide}, l); len(got) != 1 || got[0].Field != "news" {
		t.Errorf("typed: %v, want one problem in news", got)
	}
	slide.Content.Source = "feed"
	if p := compose(slide, l); p.isCrowded() || !strings.Contains(said(p), "uchwała…") {
		t.Errorf("from a source: %s, want a legible page that is cut short", said(p))
	}
}

func TestAFilmMadeForTheScreenFillsIt(t *testing.T) {
	s, l := sampleNamed("film").first(signage.Polish), lookAt(landscape)
	area, _ := FilmArea(s, l)
	if m := mustDraw(t, s, l); area.Dx() >= 1920 || math.Abs(float64(area.Dx()*9-area.Dy()*16)) > 16 || m.RGBAAt(area.Max.X-1, area.Max.Y-1) != rgb(0x27573F) {
		t.Errorf("with a text, its still should be at %v", area)
	}
	s.Content.Text, s.Content.Untitled = signage.Text{}, true
	if area, _ := FilmArea(s, l); area != image.Rect(0, 0, 1920, 1080) {
		t.Errorf("got %v, want the whole screen", area)
	}
}

func TestAnUprightPosterHasTheWholeHeight(t *testing.T) {
	for name, on := range map[string][]string{"poster": {"landscape", "beside"}, "invitation-tall": {"landscape"}} {
		for _, screen := range on {
			p := compose(sampleNamed(name).first(signage.Polish), lookAt(usual[screen]))
			if got := p.pictureElement().pixels().Dy(); got != int(p.whole.h) {
				t.Errorf("%s on %s is %d of %v pixels high", name, screen, got, p.whole.h)
			}
		}
	}
}

func TestWhereLinesBreak(t *testing.T) {
	for _, want := range []string{
		"On Sunday,|20 December",
		"Stay calm and|do not run",
		"Вийдіть, але|не біжіть",
		"Kasa czynna|do 13:00",
		"Zamknięcie|ul. Słonecznej",
		"Otwarcie sali|godz. 18.00",
		"Na podstawie|art. 17",
		"Nowa uchwała|nr 214",
		"Koszt budowy|148 200 zł",
		"Zamknięte.|Wróć tu jutro.",
	} {
		style := light(1, white)
		line, next, _ := strings.Cut(want, "|")
		width := style.face.width(line+" "+strings.Fields(next)[0]) + 0.1 // the next word alone would fit
		var got []string
		for _, e := range style.text(line+" "+next)(width, sizes{step: 1}).elements {
			got = append(got, strings.Join(strings.Fields(e.text), " "))
		}
		if strings.Join(got, "|") != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAMissingPictureIsAnError(t *testing.T) {
	l, gone := lookAt(landscape), errors.New("gone")
	l.Picture = func(signage.File) (image.Image, error) { return nil, gone }
	if _, err := Draw(sampleNamed("invitation").first(signage.Polish), l); !errors.Is(err, gone) {
		t.Errorf("got %v, want %v", err, gone)
	}
}

func TestScalingAveragesAndLetsTheGroundThrough(t *testing.T) {
	from, to := image.NewNRGBA(image.Rect(5, 5, 45, 45)), image.NewRGBA(image.Rect(0, 0, 5, 5))
	for i := 3; i < len(from.Pix); i += 8 {
		from.Pix[i] = 255 // stripes of black and nothing
	}
	(&painter{to: to}).fill(to.Rect, rgb(0x00FF00))
	scale(to, to.Rect, from)
	if got := to.RGBAAt(2, 2); got != rgb(0x008000) {
		t.Errorf("got %v, want #008000", got)
	}
}

func TestTheSamePixelsWithinAMinuteAndFromAnyGoroutine(t *testing.T) {
	s, l := sampleNamed("countdown").first(signage.Polish), lookAt(usual["small"])
	want := mustDraw(t, s, l)
	var all sync.WaitGroup
	for i := range 4 {
		l := l
		l.Now = l.Now.Add(time.Duration(i) * 20 * time.Second)
		all.Go(func() {
			if got, _ := Draw(s, l); bytes.Equal(got.Pix, want.Pix) != (i < 3) {
				t.Errorf("after %d seconds: want the same pixels as at first: %t", 20*i, i < 3)
			}
		})
	}
	all.Wait()
}

func BenchmarkDraw(b *testing.B) {
	for _, name := range []string{"notice", "table", "line", "invitation", "gallery"} {
		s, l := sampleNamed(name).first(signage.Polish), lookAt(landscape)
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				mustDraw(b, s, l)
			}
		})
	}
}

func BenchmarkAlert(b *testing.B) {
	a, l := alerts()["drill"], lookAt(landscape)
	for b.Loop() {
		Alert(a, l)
	}
}

func TestAHeadingSaysWhatDigitsMean(t *testing.T) {
	g := signage.Grid{
		Header: []string{"Nr telefonu", "Godzina", "Opłata (zł)", "Długość", "Mieszkańcy"},
		Rows:   [][]string{{"227579340", "9.30", "12.5", "12.5", "31200"}},
	}
	for n, want := range []string{"227579340", "9.30", "12,50", "12,5", "31\u00a0200"} {
		if cells, _ := localColumn("pl", g, n); cells[0] != want {
			t.Errorf("%s: %q, want %q", g.Header[n], cells[0], want)
		}
	}
}

func TestALongWordShrinksOrPartsAtItsHyphen(t *testing.T) {
	for text, want := range map[string]string{"niepełnosprawności": "niepełnosprawności", "Konstancin-Jeziorna": "Konstancin- Jeziorna"} {
		if got := said(&page{box: light(1, white).text(text)(70, sizes{step: 10, legible: 10})}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
