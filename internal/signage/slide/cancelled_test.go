package slide

import (
	"image"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"okienko/office/signage"
	"okienko/test/kit/suite"
)

// cancelledSlides returns the pages of a sample that is cancelled as a whole.
func (s sample) cancelledSlides(on signage.Screen, v signage.Variant) []signage.Slide {
	on.Settings.Variants = []signage.Variant{v}
	item := signage.Item{Unit: s.unit, Version: signage.Version{Draft: &signage.Edition{Content: s.content}}}
	item.Cancelled.At = at(14, 9, 0)
	return new(signage.State).Slides(item, signage.Query{Screen: on, At: at(14, 10, 42), Zone: warsaw, Pager: Pages})
}

func cancellable() []sample {
	all := slices.DeleteFunc(slices.Clone(samples()), func(s sample) bool { return !s.content.Kind.CanBeCancelled() })
	veiled, long, bare, film := sampleNamed("invitation"), sampleNamed("invitation"), sampleNamed("poster"), sampleNamed("film")
	veiled.name, veiled.content.Style = "veiled", signage.Photographic
	long.name, long.content.Text = "long", signage.Text{PL: strings.Repeat("Bilety kupisz w kasie ośrodka. ", 18)}
	bare.name, bare.content.Untitled = "bare", true
	film.name, film.content.Subtitles = "subtitled", []signage.Cue{{Until: 900, Text: "Zapraszamy"}}
	road := signage.Content{
		Kind: signage.Outage, Topic: signage.Road, Style: signage.Light, Title: words("Zamknięta ulica", "Road closed", "Вулицю перекрито"),
		At: at(15, 8, 0), Until: at(15, 14, 0), Streets: "Polna\nLeśna", Media: media("floor"),
	}
	return append(all, veiled, long, bare, film, sample{name: "road", unit: "blue", content: road})
}

// programmeOf returns the sample programme's last rows, of which some are cancelled.
func programmeOf(rows int, cancelled ...int) sample {
	s := sampleNamed("events")
	events := slices.Clone(s.content.Data.Events[4-rows:])
	for _, i := range cancelled {
		events[i].Cancelled = true
	}
	s.content.Data.Events = events
	return s
}

func TestEveryCancelledPageSaysSoAboveAllElse(t *testing.T) {
	fixed := map[string]string{"pl": "ODWOŁANE", "en": "CANCELLED", "uk": "СКАСОВАНО"}
	for name, on := range usual {
		for _, v := range signage.Variants() {
			for _, s := range cancellable() {
				if v != signage.Polish && !suite.OneIn(8, name, v, s.name) {
					continue
				}
				s.slides(on, v) // the pager must not answer from its memory of these
				for _, slide := range s.cancelledSlides(on, v) {
					p := compose(slide, lookAt(on))
					n := max(0, slices.IndexFunc(p.elements, func(e element) bool { return e.text == fixed[p.lang] }))
					word := p.elements[n]
					if word.text != fixed[p.lang] || word.size < 1.5*p.legible || p.isCrowded() || disorder(p) != "" {
						t.Errorf("%s on %s in %s, page %d: got %q of %.0f pixels, crowded: %v, %s; want a large word on a legible page",
							s.name, name, v, p.Page, word.text, word.size, p.isCrowded(), disorder(p))
					}
					for _, e := range p.elements[:n] {
						if e.code != nil || ink(e).w > 0 && e.y < p.stampBand(p.cancelledStamp()).height-1 {
							t.Errorf("%s on %s: got %q at %v, want no code and nothing under the band", s.name, name, e.text, e.rect)
						}
					}
				}
			}
		}
	}
}

func TestWhatIsCancelledKeepsItsDateAndDoesNotCountDown(t *testing.T) {
	s, l := sampleNamed("countdown"), lookAt(landscape)
	l.Now = at(31, 7, 30)
	got, usually := said(compose(s.cancelledSlides(landscape, signage.Polish)[0], l)), said(compose(s.first(signage.Polish), l))
	for _, inviting := range []string{"za 3 godziny", "Dziś", "sport.example"} {
		if strings.Contains(got, inviting) || !strings.Contains(usually, inviting) {
			t.Errorf("got %q if cancelled and %q if not, want %q only in the second", got, usually, inviting)
		}
	}
	if !strings.Contains(got, "31 grudnia Bieg Sylwestrowy Czwartek, 11:00") || strings.Contains(usually, "ODWOŁANE") {
		t.Errorf("got %q if cancelled and %q if not, want title, date and band in the first", got, usually)
	}
}

func TestOnlyTheCancelledRowSaysSoBeforeItsName(t *testing.T) {
	screens := maps.Clone(usual)
	maps.Copy(screens, far)
	for name, on := range screens {
		pagesOf(programmeOf(4), on) // the pager must not answer from its memory of these
		s := programmeOf(4, 1)
		if got := shownBy(s, on); !strings.Contains(got, "15 gru ODWOŁANE Warsztaty pierników dla dzieci Wtorek") || strings.Count(got, "ODWOŁANE") != 1 {
			t.Errorf("%s: got %q, want only the workshop cancelled", name, got)
		}
		for _, p := range pagesOf(s, on) {
			if p.isCrowded() || disorder(p) != "" {
				t.Errorf("%s: got text of %.0f pixels, %s; want a legible page", name, p.smallest(), disorder(p))
			}
		}
	}
	if got := shownBy(programmeOf(1, 0), landscape); !strings.Contains(got, "ODWOŁANE") {
		t.Errorf("the last event says %q, want it cancelled", got)
	}
}

func TestACancelledDateOfASeriesIsADayOff(t *testing.T) {
	events := class(true, 15, 22, 29, 36, 43, 50)
	events[1].Cancelled = true
	if got := shownBy(calendarOf(events...), landscape); !strings.Contains(got, "oprócz 22 grudnia 22 gru ODWOŁANE Joga") {
		t.Errorf("got %q, want the series without 22 December, and that day cancelled", got)
	}
}

func TestAShortProgrammeFillsItsPage(t *testing.T) {
	for name, on := range usual {
		for rows := 2; rows <= 3; rows++ {
			p, lowest := pagesOf(programmeOf(rows), on)[0], 0.0
			for _, e := range p.elements {
				if e.text != "" && !e.small {
					lowest = max(lowest, e.bottom()/p.whole.h)
				}
			}
			if lowest < 0.7 || disorder(p) != "" {
				t.Errorf("%d rows on %s end at %.2f of the height, want 0.7; %s", rows, name, lowest, disorder(p))
			}
		}
	}
}

func TestGalleryOfCancellations(t *testing.T) {
	if *gallery == "" {
		t.Skip("it only draws pictures, for -gallery")
	}
	stark := far["farbeside"]
	stark.Settings.Contrast = true
	for v, on := range map[signage.Variant]signage.Screen{"pl": landscape, "uk": usual["portrait"], "en": usual["beside"], "easy": stark} {
		var slides []signage.Slide
		for _, s := range cancellable() {
			slides = append(slides, s.cancelledSlides(on, v)[0])
		}
		pale := programmeOf(3, 2)
		pale.content.Style = signage.Light
		for _, s := range []sample{programmeOf(4, 1), pale, programmeOf(1, 0), programmeOf(1), programmeOf(2), programmeOf(3)} {
			slides = append(slides, s.slides(on, v)[0])
		}
		var all []*image.RGBA
		for _, s := range slides {
			all = append(all, mustDraw(t, s, lookAt(on)))
		}
		save(t, filepath.Join(*gallery, "cancelled-"+string(v)+".png"), sheet(all, on.Panel))
	}
}
