package computers

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/office/queue"
)

func TestAnOfficeThatRunsTwiceNeverAdvisesGivingUpAUsedSide(t *testing.T) {
	side := func(ticket string, used bool) feed.Side {
		return feed.Side{Name: "Kiosk", Used: used, Served: queue.Served{Ticket: ticket, TicketAt: noon, BookedAt: noon.Add(-time.Hour)}}
	}
	for _, c := range []struct {
		trouble     feed.Trouble
		here, there bool
		advice      string
	}{
		{feed.Apart, false, true, "You can stop it"}, {feed.Apart, true, false, "Only this side"}, {feed.Apart, true, true, "Both sides"},
		{feed.NoTrouble, true, false, "Only this side"}, {feed.NoTrouble, true, true, "Both sides"},
	} {
		w := open(t, keeper("a", "Spare"), keeper("b", "Kiosk"))
		w.tell(feed.Contact{Current: true, Trouble: c.trouble, Twice: feed.Twice{Here: side("A107", c.here), There: side("A002", c.there)}})
		for _, want := range []string{"A107", "A002", w.m.dateTime(noon.Add(-time.Hour)), c.advice} {
			if got := w.told("twice"); !strings.Contains(got, want) {
				t.Errorf("%+v: got %q, want %q in it", c, got, want)
			}
		}
		remedies := w.m.Concerns(w.window)[0].Remedies
		w.tell(section.Open{Item: stopCopyID})
		if isOffered, stops := len(remedies) == 2, slices.Contains(w.sent, any(SwitchOff{})); isOffered == c.here || stops == c.here {
			t.Errorf("%+v: got the remedies %+v and the intents %+v, want a stop only if this side is unused", c, remedies, w.sent)
		}
		w.tell(remedies[0].Open)
		w.on(rescueIntro)
	}
}
