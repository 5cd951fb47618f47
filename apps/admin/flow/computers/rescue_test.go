package computers

import (
	"slices"
	"testing"

	"okienko/internal/status/feed"
	"okienko/internal/ui/page"
)

func TestAnOfficeWithoutALeaderIsRescuedThoughAllAnswer(t *testing.T) {
	w := open(t, keeper("a", "Back office"), keeper("b", "Kiosk"))
	w.tell(feed.Contact{})
	w.press(string(lost))
	w.press(nextID)
	w.tell(Surveyed{Best: "a", Machines: []Survivor{{ID: "a", Answers: true, Newest: noon}, {ID: "b", Answers: true, Empty: true}}})
	if !slices.ContainsFunc(w.page().Blocks(), func(b page.Block) bool { return b.Text.Key == "rescue.no_leader" }) {
		t.Error("the page does not say why")
	}
	w.press(nextID)
	w.on(keying)
}
