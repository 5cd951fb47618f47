package live

import (
	"testing"
	"time"

	"okienko/office/queue"
	"okienko/office/signage"
)

func TestAProgrammeIsCurrentUntilItsLastEvent(t *testing.T) {
	morning := queue.At(time.Date(2026, 11, 23, 10, 42, 0, 0, time.UTC))
	event := signage.Event{From: morning, Until: morning + 1}
	programme := &signage.Edition{Content: signage.Content{Kind: signage.Events, Data: signage.Data{Events: []signage.Event{event}}}}
	s := &signage.State{Items: []signage.Item{{Version: signage.Version{Live: programme}}}}
	if before, after := len(currentEditions(s, morning)), len(currentEditions(s, event.ListedUntil())); before != 1 || after != 0 {
		t.Errorf("got %d current posts before its end and %d after it, want 1 and 0", before, after)
	}
}
