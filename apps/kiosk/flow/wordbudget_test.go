package flow_test

import (
	"strings"
	"testing"

	"okienko/apps/kiosk/flow"
	"okienko/apps/kiosk/kiosktest"
	"okienko/internal/brand/pictogram"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
)

// wordCount counts the words between the header and the strip.
func wordCount(k *kiosktest.Kiosk) (n int) {
	for _, it := range k.Screen().Items {
		if strings.HasPrefix(it.ID, "lang:") {
			break
		}
		if it.ID == "mark" || it.ID == "clock" {
			continue
		}
		for _, text := range append([]phrase.Text{it.Label}, it.Detail...) {
			n += len(strings.Fields(i18n.Localize(k.Lang(), text)))
		}
	}
	return n
}

func TestFewWordsLeadToATicket(t *testing.T) {
	for lang, budget := range map[string][3]int{"pl": {46, 43, 9}, "en": {45, 54, 9}, "uk": {40, 43, 9}} {
		k := newKiosk()
		k.Touch("lang:" + lang)
		for i, next := range []string{"tile:0", "take", "done"} {
			if got := wordCount(k); got > budget[i] {
				t.Errorf("%s in %s has %d words, want at most %d", k.Screen().Name, lang, got, budget[i])
			}
			k.Touch(next)
			k.Settle()
			if next == "take" {
				k.Send(flow.PrintDone{Ticket: k.Prints[0].Ticket})
			}
		}
	}
}

func TestStairsAreToldBeforeTheTicket(t *testing.T) {
	for tile, isUpstairs := range map[string]bool{"tile:0": false, "tile:2": true} {
		k := newKiosk()
		k.Touch(tile)
		if offers(k, "where") != isUpstairs {
			t.Errorf("%s: got %s, want the room only if it is upstairs", tile, screenText(k))
		}
	}
}

func TestPaperSaysNothingThatACallMakesUntrue(t *testing.T) {
	for tile, lines := range map[string]int{"tile:0": 1, "tile:3": 0} { // a queue, and a free desk
		k := newKiosk()
		k.Touch(tile)
		_, paper := checkIn(t, k)
		if p := k.Prints[0].Printout; !p.Subtitle.Empty() || len(p.Wait) != lines {
			t.Errorf("%s: got %s, want nobody counted, and %d lines on the wait", tile, paper, lines)
		}
	}
}

func TestNoCallIsPromisedBeforeTheTicket(t *testing.T) {
	k := newKiosk()
	k.Touch("tile:3")
	if it, _ := k.Screen().Item("wait"); len(it.Detail) != 1 || it.Detail[0].Key != "answer.nobody_ahead" {
		t.Errorf("got %s, want only that nobody waits", screenText(k))
	}
}

func TestARefusalSaysWhenToComeBack(t *testing.T) {
	says := map[string]bool{"before-refused": true, "why": true, "why-stopped": true, "sorry": true, "before": false, "before-unserved": false}
	for _, scene := range kiosktest.Scenes() {
		if want, listed := says[scene.Name]; listed {
			if got := screenText(scene.Play(panel, "en")); strings.Contains(got, "Wednesday") != want {
				t.Errorf("%s: got %s; want the next day named: %v", scene.Name, got, want)
			}
		}
	}
}

func TestAServiceShowsItsPictogramOrElseItsLetter(t *testing.T) {
	for name, want := range map[string]string{"identity-card": pictogram.Glyph("identity-card"), "": "B", "of-a-later-release": "B"} {
		office := kiosktest.EmptyOffice()
		office.Queue.Plan.Services[1].Pictogram = name
		k := kiosktest.NewKiosk(panel, office)
		tile, _ := k.Screen().Item("tile:0")
		k.Touch("tile:0")
		if title, _ := k.Screen().Item("title"); tile.Glyph != want || title.Glyph != want {
			t.Errorf("%q: the tile has %q and the page %q, want %q", name, tile.Glyph, title.Glyph, want)
		}
	}
}
