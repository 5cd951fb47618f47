package slide

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/property"
	"okienko/test/kit/suite"
)

// disorder returns the first thing that leaves a page or covers another, or "".
func disorder(p *page) string {
	const slack = 1.0 // pixels
	for i, e := range p.elements {
		if !(e.x >= -slack && e.y >= -slack && e.right() <= p.whole.w+slack && e.bottom() <= p.whole.h+slack) {
			return fmt.Sprintf("%q at %v leaves the page", e.text, e.rect)
		}
		for _, o := range p.elements[:i] {
			mark := p.Content.Kind == signage.Map && o.picture != nil && e.code == nil
			if !mark && ink(e).w > 0 && ink(o).w > 0 && ink(e).inset(slack/2, 0).overlaps(ink(o)) {
				return fmt.Sprintf("%q at %v covers %q at %v", e.text, e.rect, o.text, o.rect)
			}
		}
	}
	return ""
}

// ink returns the area of text, a picture or a code. Other things may lie beneath those.
func ink(e element) rect {
	switch {
	case e.text != "":
		return e.inset(0, (e.h-0.85*e.size)/2)
	case e.picture != nil && !e.isBackground || e.code != nil:
		return e.rect
	}
	return rect{}
}

// said returns the text of a page in one line.
func said(p *page) string {
	var all []string
	for _, e := range p.elements {
		all = append(all, strings.Fields(e.text)...)
	}
	return strings.Join(all, " ")
}

// saysAll reports whether a page has a text, however its lines are broken. A break replaces a dot.
func saysAll(p *page, text string) bool {
	bare := strings.NewReplacer(" ", "", "·", "").Replace
	return strings.Contains(bare(said(p)), bare(oneLine(text)))
}

func TestSamplesAreLegibleOnUsualScreens(t *testing.T) {
	for name, on := range usual {
		l := lookAt(on)
		for _, v := range signage.Variants() {
			for _, s := range samples() {
				if !suite.OneIn(8, name, v, s.name) {
					continue
				}
				for _, slide := range s.slides(on, v) {
					if p := compose(slide, l); p.smallest() < 0.999*on.Panel.SmallestText() || disorder(p) != "" {
						t.Errorf("%s on %s in %s: text of %.0f pixels; %s", s.name, name, v, p.smallest(), disorder(p))
					}
				}
			}
		}
	}
}

func TestFullPagesOfRowsAreLegible(t *testing.T) {
	for _, screens := range []map[string]signage.Screen{usual, far} {
		for name, on := range screens {
			for _, s := range []sample{sampleNamed("table"), sampleNamed("events"), sampleNamed("contacts")} {
				d := &s.content.Data
				for range 2 {
					d.Table.Rows, d.Events, d.Contacts = append(d.Table.Rows, d.Table.Rows...), append(d.Events, d.Events...), append(d.Contacts, d.Contacts...)
				}
				if name == "farbeside" || name == "farabove" {
					s.content.Link = "" // a code would take a third of these
					d.Table = grid(append([]string{"Klub;Punkty"}, strings.Fields(strings.Repeat("Łazy;12 ", 20))...)...).Table
				}
				for _, problem := range Check(s.slides(on, signage.Polish), lookAt(on)) {
					t.Errorf("%s on %s: %v", s.name, name, problem)
				}
			}
		}
	}
}

// typed generates text of up to some characters, from the everyday to the absurd.
func typed(most int) *rapid.Generator[string] {
	pieces := rapid.SampledFrom([]string{"Zażółć gęślą ", "w ", "Щедрівка ", "W", "Konstantynopolitańczykowianeczka ", "\n", "a\n", "😀", "漢字", "שלום \u202e", "Nie ", "\t\x1f", "Stój. Czekaj · ", " ", "12 ", "e\u0301"})
	return rapid.Custom(func(t *rapid.T) string {
		text := strings.Join(rapid.SliceOfN(pieces, 0, 3).Draw(t, "pieces"), "")
		letters := []rune(strings.Repeat(text, rapid.SampledFrom([]int{1, 1, 1, 4, most}).Draw(t, "times")))
		return string(letters[:min(most, len(letters))])
	})
}

func anyWords(t *rapid.T, most int) signage.Text {
	return signage.Text{PL: typed(most).Draw(t, "pl"), UK: typed(most).Draw(t, "uk")}
}

func anyScreen(t *rapid.T) signage.Screen {
	size := rapid.SampledFrom([][2]int{{1366, 768}, {1920, 1080}, {3840, 2160}, {1280, 1024}}).Draw(t, "pixels")
	if rapid.Bool().Draw(t, "upright") {
		size[0], size[1] = size[1], size[0]
	}
	layout := rapid.SampledFrom([]signage.Layout{signage.ContentAlone, signage.Beside}).Draw(t, "layout")
	return screen(size[0], size[1], rapid.IntRange(24, 75).Draw(t, "inches"), rapid.IntRange(2, 10).Draw(t, "metres"), layout)
}

func anyTable(t *rapid.T) (g signage.Grid) {
	numbers := rapid.SampledFrom([]string{"0", "7", "-3.25", "148200000", "0.0000001", "999999999999999999", "", "x", "NaN", "-Inf", "1e999"})
	columns := rapid.IntRange(1, signage.MaxColumns).Draw(t, "columns")
	g.Header = rapid.SliceOfN(typed(signage.MaxCell), columns, columns).Draw(t, "header")
	for range rapid.SampledFrom([]int{1, 2, 5, signage.MaxRows}).Draw(t, "rows") {
		g.Rows = append(g.Rows, append([]string{typed(signage.MaxCell).Draw(t, "label")}, rapid.SliceOfN(numbers, columns-1, columns-1).Draw(t, "cells")...))
	}
	return g
}

func anyContent(t *rapid.T) signage.Content {
	cell := func() string { return typed(signage.MaxCell).Draw(t, "cell") }
	moment := func() queue.Moment { return at(rapid.IntRange(14, 900).Draw(t, "day"), 23, 0) }
	side := rapid.SampledFrom([]int{1, 400, 1080, 1920, 16384})
	link := rapid.SampledFrom([]string{"", "https://gmina.example/a", "https://" + strings.Repeat("w", signage.MaxLink-8)})

	c := signage.Content{
		Kind: rapid.SampledFrom(signage.Kinds()).Draw(t, "kind"), Title: anyWords(t, signage.MaxTitle), Text: anyWords(t, signage.MaxText),
		Link: link.Draw(t, "link"), At: moment(), Place: cell(), Source: rapid.SampledFrom([]signage.SourceID{"", "feed"}).Draw(t, "source"),
		Shape: rapid.SampledFrom([]signage.Shape{signage.Bars, signage.Line, signage.Shares, signage.Progress, signage.League}).Draw(t, "shape"),
		Style: rapid.SampledFrom(signage.Styles()).Draw(t, "style"), Topic: rapid.SampledFrom(signage.Topics()).Draw(t, "topic"), Streets: typed(signage.MaxText).Draw(t, "streets"),
	}

	if rapid.IntRange(0, 3).Draw(t, "picture") > 0 {
		c.Media = []signage.Media{{Width: side.Draw(t, "width"), Height: side.Draw(t, "height"), Caption: anyWords(t, signage.MaxCell)}}
	}
	if c.Kind == signage.Table || c.Kind == signage.Chart {
		c.Data.Table, c.Footnote = anyTable(t), signage.Text{PL: c.Streets}
	}
	for i := range rapid.SampledFrom([]int{0, 1, 3, 12}).Draw(t, "entries") {
		c.Marks = append(c.Marks, signage.Mark{X: 1000 * (i % 2), Y: rapid.IntRange(0, 1000).Draw(t, "y"), Label: signage.Text{PL: cell()}})
		c.Data.Events = append(c.Data.Events, signage.Event{Title: cell(), Place: cell(), From: at(14, 12, 0), Until: moment()})
		c.Data.Contacts = append(c.Data.Contacts, signage.Contact{Name: cell(), Role: cell(), Phone: cell(), Mail: cell(), Room: strconv.Itoa(i)})
		c.Marks[0].Screen = "hall"
	}

	c.Data.News = []signage.Story{{Title: c.Title.UK, Text: c.Text.UK, At: c.At, Picture: first(c.Media)}}
	c.Data.Warnings = []signage.Warning{{Title: c.Title, Text: c.Text, Level: signage.Red, Until: c.At, Issuer: cell(), Drill: true}}
	c.Data.Weather = &signage.WeatherReport{Station: cell(), Celsius: new(-9999.0), Wind: new(9999.0)}
	c.Data.Air = &signage.AirReport{Station: cell(), Index: signage.WorstAir, Pollutants: []signage.Pollutant{{Name: cell()}}}
	return c
}

func TestWhateverIsTypedStaysInOrderAndIsLegibleOrReported(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		l := lookAt(anyScreen(t))
		l.Picture = nil
		s := sample{unit: "teal", content: anyContent(t), credit: signage.Credit{Name: typed(signage.MaxCell).Draw(t, "source"), Silent: at(1, 9, 10)}}
		slides := s.slides(l.Screen, rapid.SampledFrom(signage.Variants()).Draw(t, "variant"))[:1]
		p := compose(slides[0], l)
		if wrong := disorder(p); wrong != "" {
			t.Fatal(wrong)
		}
		if p.smallest() < 0.999*l.Screen.Panel.SmallestText() && len(Check(slides, l)) == 0 {
			t.Fatalf("text of %.0f pixels is not reported", p.smallest())
		}
		if !p.isPoster() && p.Content.Kind != signage.Warnings && (p.Content.Kind != signage.News || p.maxLines == 0) && !saysAll(p, p.title()) {
			t.Fatalf("the title is lost: %s", said(p))
		}
	})
}

func TestWhateverAnAlertSaysIsShownInOrder(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		l := lookAt(anyScreen(t))
		a := signage.Alert{
			Title: anyWords(t, signage.MaxTitle), Text: anyWords(t, signage.MaxText), Drill: rapid.Bool().Draw(t, "drill"),
			Level: signage.Level(rapid.IntRange(0, 3).Draw(t, "level")), Until: at(16, 9, 0), By: typed(signage.MaxCell).Draw(t, "by"), Source: "imgw",
		}
		p := composeAlert(a, l)
		if wrong := disorder(p) + disorder(composeBand([]signage.Alert{a, a, a}, l)) + disorder(composeIdle(l)); wrong != "" {
			t.Fatal(wrong)
		}
		if !saysAll(p, a.Text.PL) {
			t.Fatalf("the text is cut: %s", said(p))
		}
	})
}

func TestACrowdedStoryMayHaveNothingToDrawInItsSummary(t *testing.T) {
	longHeadline := strings.Repeat("Konstantynopolitańczykowianeczka ", 20)
	l := lookAt(screen(1366, 768, 24, 10, signage.Beside))
	l.Picture = nil

	for _, blank := range []string{" ", "\n", "\t\x1f", "😀", "😀. Nie"} {
		content := signage.Content{Kind: signage.News, Title: signage.Text{PL: blank}}
		content.Data.News = []signage.Story{{Title: longHeadline, Text: blank}}
		slides := sample{unit: "teal", content: content}.slides(l.Screen, signage.Variants()[0])

		for maxLines := range 4 {
			p := laidOut(slides[0], l, (*page).slide, maxLines)
			if !strings.Contains(said(p), "Konst") {
				t.Errorf("%q in %d lines: the headline is lost: %s", blank, maxLines, said(p))
			}
		}
	}
}
