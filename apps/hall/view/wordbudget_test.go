package view_test

import (
	"regexp"
	"testing"

	"okienko/apps/hall/flow"
	"okienko/widgets"
)

var word = regexp.MustCompile(`\S*[\pL\pN]\S*`)

func TestWordBudgets(t *testing.T) {
	for _, c := range []struct {
		name  string
		board func(string) flow.Board
		most  map[string]int
	}{
		{"one call", quiet, map[string]int{"pl": 34, "en": 37, "uk": 35}},
		{"a busy hall", busy, map[string]int{"pl": 74, "en": 77, "uk": 76}},
	} {
		for lang, most := range c.most {
			_, canvas := onCanvas(t, c.board(lang), 1920, 1080)
			got := 0
			eachParagraph(canvas.Content(), func(w *widgets.Paragraph) { got += len(word.FindAllString(w.Text(), -1)) })
			if got > most {
				t.Errorf("%s has %d words in %s, want at most %d", c.name, got, lang, most)
			}
		}
	}
}
