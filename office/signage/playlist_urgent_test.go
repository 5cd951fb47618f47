package signage_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/office/signage"
	"okienko/test/kit/property"
)

func shownFor(seconds int) change { return func(e *signage.Edition) { e.Seconds = seconds } }

func TestUrgentItemsTakeTurnsBetweenTheOthers(t *testing.T) {
	s := newScene(t)
	s.publish("!", urgent)
	for _, id := range "abcd" {
		s.publish(string(id))
	}
	s.goesRound("!a!b!c!d")

	s.publish("?", urgent)
	s.must(signage.OrderRound{Screen: "foyer", Items: []signage.ItemID{"!", "?", "a", "b", "c", "d"}})
	s.goesRound("!?ab!c?d")

	s.must(s.cancelling("!"))
	s.must(s.cancelling("?"))
	s.goesRound("!?abcd")
}

func TestAnUrgentItemRunsForAMinuteAtMostAfterALongSlide(t *testing.T) {
	s := newScene(t)
	s.publish("!", urgent, shownFor(30))
	s.publish("a", shownFor(150))
	s.publish("b")
	s.publish("c")
	s.goesRound("!!a!!b!!c")
}

// uncounted has the frequent items of the next test. For each, it lists the items that are placed
// later or together with it, and whose turns therefore do not count as its wait.
var uncounted = map[string]string{"o": "", "w": "o", "!": "?o", "?": "!o"}

func TestUrgentItemsGetHalfOfTheTimeAndWarningsAndOutagesStillReturn(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		s := newScene(t)
		kinds := map[rune]change{'!': urgent, '?': urgent, 'o': undatedOutage, 'w': warningUntil("24 07:00")}
		ids := pick(t, "!", "!?") + pick(t, "", "o", "w", "ow") + "abcdefghijkl"[:rapid.IntRange(4, 12).Draw(t, "others")]
		for _, id := range rapid.Permutation([]rune(ids)).Draw(t, "order") {
			if kind, isSpecial := kinds[id]; isSpecial {
				s.publish(string(id), kind, shownFor(pick(t, 10, 15)))
			} else {
				s.publish(string(id), shownFor(pick(t, 10, 15, 25, 40)))
			}
		}

		round := s.Signage.Round(s.query("foyer", s.now))
		total := map[string]time.Duration{}
		waited := map[string]time.Duration{}
		var now time.Duration
		for _, turn := range slices.Concat(round, round) {
			shown := string(turn.Item)
			now += turn.Length()
			total[shown] += turn.Length()
			const longest = 90 * time.Second
			if waited[shown] > longest {
				t.Fatalf("%s has waited for %v, want %v at most", shown, waited[shown], longest)
			}
			for id, others := range uncounted {
				if !strings.Contains(others, shown) {
					waited[id] += turn.Length()
				}
			}
			waited[shown] = 0
		}

		if share := (total["!"] + total["?"]).Seconds() / now.Seconds(); share < 0.4 || share > 0.65 || len(total) != len(ids) {
			t.Fatalf("got the times %v, want every item, and about half for the urgent ones, not %.2f", total, share)
		}
	})
}
