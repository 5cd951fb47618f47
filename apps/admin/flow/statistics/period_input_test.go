package statistics

import (
	"testing"

	"okienko/internal/ui/page"
	"okienko/test/kit/dayphrases"
)

func TestThePeriodTakesEveryPhraseForADay(t *testing.T) {
	g := open(t, town)
	for _, p := range dayphrases.On(dayphrases.Monday) {
		g.pick(periodID, ownID)
		g.tell(page.Typed{ID: fromID, Text: p.Text}, page.Typed{ID: toID, Text: p.Text}, page.FocusLost{ID: toID})
		got := periodOf(g.last().Queries[detail])
		if got != (period{p.Back, p.Back}) || g.text("trouble") != "" {
			t.Errorf("%q: got %v and %q, want %v", p.Text, got, g.text("trouble"), p.Back)
		}
	}
}
