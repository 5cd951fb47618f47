package refusal

import (
	"testing"

	"okienko/office"
	"okienko/office/queue"
)

func TestRefusalsOfTheCalendarSpeakOfIt(t *testing.T) {
	for right, want := range map[string]string{"stop_issuing": "forbidden.entry", "publish_content": "forbidden.entry", "edit_hours": "forbidden.edit_hours"} {
		r := &queue.Refusal{Code: office.NoRight, Facts: map[string]string{"right": right}}
		if got := Text(Of(queue.SaveEntry{}, r)).Key; got != want {
			t.Errorf("without %s: got %s, want %s", right, got, want)
		}
	}
	if got := Text(&queue.Refusal{Code: queue.UnseenEntry, Facts: map[string]string{"date": "2026-12-28"}}).With["date"]; got != "28.12.2026" {
		t.Errorf("got the date %q, want 28.12.2026", got)
	}
}
