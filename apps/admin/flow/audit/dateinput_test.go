package audit

import (
	"testing"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/test/kit/dayphrases"
)

func TestTheHistoryTakesEveryPhraseForADay(t *testing.T) {
	for _, p := range dayphrases.On(dayphrases.Monday) {
		m := knowing()
		asked := onMonday(&m, page.Typed{ID: fromID, Text: p.Text}, page.Typed{ID: toID, Text: p.Text}, page.FocusLost{ID: toID}).(Search)
		if got := calendar.DateOf(asked.Query.From.Time(), warsaw); got != p.Back {
			t.Errorf("%q: got %v, want %v", p.Text, got, p.Back)
		}
	}
}

func TestAComplaintTakesEveryPhraseForADay(t *testing.T) {
	for _, p := range dayphrases.On(dayphrases.Monday) {
		m := knowing()
		asked := onMonday(&m, section.Open{Item: section.ComplaintItem}, page.Typed{ID: fromID, Text: p.Text}, page.Pressed{ID: "next"}).(Explain)
		if got := asked.Query.Date; got != p.Back.String() {
			t.Errorf("%q: got %v, want %v", p.Text, got, p.Back.String())
		}
	}
}

// onMonday gives messages to the pages a day before the other tests do, and returns the last intent.
func onMonday(m *Model, messages ...any) (last Intent) {
	w := window
	w.Now = w.Now.Add(-24 * time.Hour)
	for _, msg := range messages {
		var intents []Intent
		*m, intents = Update(*m, msg, w)
		if len(intents) > 0 {
			last = intents[len(intents)-1]
		}
	}
	return last
}
