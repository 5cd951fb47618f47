package signage_test

import (
	"slices"
	"testing"

	"okienko/office/feature"
	"okienko/office/signage"
)

func illustrated(kind signage.Kind, text, digits string) change {
	return func(e *signage.Edition) {
		gallery(digits)(e)
		e.Content.Kind, e.Content.Text.PL = kind, text
	}
}

func TestErasingAPictureKeepsTheRestOfItsItem(t *testing.T) {
	const level = feature.ItemPictures
	for name, c := range map[string]struct {
		level int
		item  change
		want  []string
	}{
		"one of a notice's":          {level, illustrated(signage.Notice, "", "ab"), []string{"x:b"}},
		"a notice's last":            {level, illustrated(signage.Notice, "", "a"), []string{"x:"}},
		"an outage's last":           {level, illustrated(signage.Outage, "", "a"), []string{"x:"}},
		"one of a poster's":          {level, illustrated(signage.Picture, "", "ab"), []string{"x:b"}},
		"a poster with a text":       {level, illustrated(signage.Picture, "Wstęp wolny.", "a"), []string{"x:"}},
		"a poster with nothing else": {level, illustrated(signage.Picture, "", "a"), nil},
		"a floor plan":               {level, illustrated(signage.Map, "Parter", "a"), nil},
		"an older log":               {level - 1, illustrated(signage.Notice, "Wstęp wolny.", "ab"), nil},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScene(t)
			s.level = c.level
			s.publish("x", c.item, consentUntil("25 12:00"), func(e *signage.Edition) { e.Content.Cropped = true })
			s.must(signage.EndConsent{Item: "x", Files: []signage.File{file("a")}})
			s.holds(c.want...)
			if slices.Contains(s.Signage.Files(), file("a")) {
				t.Error("members keep the erased file")
			}
			for _, i := range s.Signage.Items {
				s.shows("23 07:00", "x")
				if i.Live.Missing() != "" || i.Live.Content.Cropped {
					t.Errorf("got %s, want a complete item that crops nothing", text(i.Live))
				}
			}
		})
	}
}

func TestTheEndOfAConsentTakesOnlyWordsThatMayNameTheChild(t *testing.T) {
	for name, end := range map[string]func(*scene){
		"by time": func(s *scene) { s.wait("25 12:00") },
		"by hand": func(s *scene) { s.must(signage.EndConsent{Item: "prize"}) },
	} {
		t.Run(name, func(t *testing.T) {
			s, won := newScene(t), illustrated(signage.Notice, "Wygrała Zosia.", "a")
			s.publish("prize", won, consentUntil("25 12:00"))
			s.must(s.draft("prize", won))
			s.publish("again", won, consentUntil("30 12:00"))
			s.publish("fair", illustrated(signage.Notice, "Zapraszamy na kiermasz.", "a"))
			s.publish("road", illustrated(signage.Outage, "", "a"))
			s.publish("two", illustrated(signage.Picture, "", "ab"))
			end(s)
			s.holds("fair:", "road:", "two:b")
		})
	}
}

func TestAnOutageDoesNotWaitForItsFiles(t *testing.T) {
	s := newScene(t)
	s.publish("road", illustrated(signage.Outage, "", "ab"))
	s.publish("fair", illustrated(signage.Notice, "", "ab"))
	q := s.query("foyer", s.now)
	q.Has = func(f signage.File) bool { return f == file("b") }
	if round := s.Signage.Round(q); len(round) != 1 || len(round[0].Slides) != 2 || round[0].Slides[1].Content.Media[0].File != file("b") {
		t.Errorf("got %s, want the outage's words and the picture that has arrived", text(round))
	}
}
