package view_test

import (
	"regexp"
	"strings"
	"testing"

	"okienko/apps/desk/flow"
	"okienko/test/kit/golden"
)

// The budgets cover the whole window, with its list of tickets.
func TestWordBudgets(t *testing.T) {
	quoted, word := regexp.MustCompile(`".*"`), regexp.MustCompile(`\S*\pL\S*`)
	w := open(t, 1100, 720)
	for scene, budgets := range map[string]map[string]int{
		"called":       {"pl": 151, "en": 167, "uk": 152},
		"book-contact": {"pl": 91, "en": 100, "uk": 93},
	} {
		d := scenes()[scene]()
		for lang, budget := range budgets {
			d.Send(flow.LanguageChosen{Lang: lang})
			w.Show(d.Screen())
			text := strings.ReplaceAll(strings.Join(quoted.FindAllString(golden.Layout(w.canvas), -1), " "), `\u00a0`, " ")
			if got := len(word.FindAllString(text, -1)); got == 0 || got > budget {
				t.Errorf("%s in %s has %d words, want at most %d", scene, lang, got, budget)
			}
		}
	}
}
