package signage_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/office/signage"
	"okienko/test/kit/property"
)

// goesRound checks the foyer's playlist. want has the items' IDs in the order of their turns, such
// as "!ab!cd".
func (s *scene) goesRound(want string) {
	s.t.Helper()
	var got string
	for _, t := range s.Signage.Round(s.query("foyer", s.now)) {
		got += string(t.Item)
	}
	if got != want {
		s.t.Fatalf("the round is %s, want %s", got, want)
	}
}

func TestAnOrderHoldsAndACorrectionStillAppearsAtOnce(t *testing.T) {
	s := newScene(t)
	for _, id := range "abcd" {
		s.publish(string(id))
	}
	s.refused(signage.OrderRound{Screen: "none"}, signage.UnknownScreen)
	s.must(signage.OrderRound{Screen: "foyer", Items: []signage.ItemID{"c", "gone", "a", "b", "c"}})
	s.wait("23 08:00")
	s.publish("a", picture("a"))
	s.goesRound("dcab")
	s.shows("23 08:00", "a")
	s.shows("23 08:00:10", "b")
	s.shows("23 08:00:20", "d")
}

func warningUntil(end string) change {
	return func(e *signage.Edition) {
		e.Content.Kind, e.Content.Data.Warnings = signage.Warnings, []signage.Warning{{Title: signage.Text{PL: "Wiatr"}, From: at("23 07:00"), Until: at(end)}}
	}
}

func TestWarningsAndWhatIsWantedOftenReturnInALongRound(t *testing.T) {
	for _, often := range []change{func(e *signage.Edition) { e.Often = true }, warningUntil("24 07:00")} {
		s := newScene(t)
		s.publish("!", often)
		for _, id := range "abcdef" {
			s.publish(string(id), func(e *signage.Edition) { e.Seconds = 30 })
			if id == 'c' {
				s.goesRound("!abc")
			}
		}
		s.goesRound("!ab!cd!ef")
		if got := s.Signage.Round(s.query("foyer", s.now)).Length(); got != 210*time.Second {
			t.Errorf("it takes %v, want %v", got, 210*time.Second)
		}
	}
}

func outage(from, until string) change {
	return func(e *signage.Edition) {
		e.Content.Kind, e.Content.At, e.Content.Until = signage.Outage, at(from), at(until)
	}
}

func TestAnOutageOfTodayOrTomorrowReturnsAsAWarningDoes(t *testing.T) {
	s := newScene(t)
	s.publish("!", outage("25 23:30", "26 14:00"))
	for _, id := range "abcdef" {
		s.publish(string(id), func(e *signage.Edition) { e.Seconds = 30 })
	}
	for _, c := range [][2]string{{"23 23:59", "!abcdef"}, {"24 00:00", "!ab!cd!ef"}, {"26 13:59", "!ab!cd!ef"}, {"26 14:00", "!abcdef"}} {
		s.now = at(c[0])
		s.goesRound(c[1])
	}
}

func undatedOutage(e *signage.Edition) { e.Content.Kind = signage.Outage }

func TestAnUndatedOutageReturnsForTwoDaysAfterItIsPublishedOrConfirmed(t *testing.T) {
	const repeated, once = "!ab!cd!ef", "!abcdef"
	s := newScene(t)
	s.wait("23 08:00")
	s.publish("!", undatedOutage)
	for _, id := range "abcdef" {
		s.publish(string(id), func(e *signage.Edition) { e.Seconds = 30 })
	}
	s.wait("25 07:59")
	s.goesRound(repeated)
	s.wait("25 08:00")
	s.goesRound(once)

	s.wait("26 08:00")
	s.must(signage.SaveItem{Ref: s.ref("!"), Edition: *s.stored("!").Live, Phase: signage.Submitted})
	s.goesRound(once)
	s.must(signage.ApproveItem{Ref: s.ref("!")})
	s.wait("28 07:59")
	s.goesRound(repeated)
	s.wait("28 08:00")
	s.goesRound(once)
}

func TestAnUrgentItemReturnsAtLeastAsOftenAsAnyOutage(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		s := newScene(t)
		kinds := map[string]change{"!": urgent, "?": urgent, "1": undatedOutage, "2": outage("23 07:00", "24 07:00")}
		for _, id := range rapid.Permutation(strings.Split("!?12abcdef", "")).Draw(t, "order") {
			kind, isPressing := kinds[id]
			if !isPressing {
				kind = func(e *signage.Edition) { e.Often = pick(t, false, false, false, true) }
			}
			s.publish(id, kind, func(e *signage.Edition) { e.Seconds = pick(t, 0, 25, 40, 70, 200) })
		}

		turns := map[signage.ItemID]int{}
		for _, turn := range s.Signage.Round(s.query("foyer", s.now)) {
			turns[turn.Item]++
		}
		if min(turns["!"], turns["?"]) < max(turns["1"], turns["2"]) || len(turns) != 10 {
			t.Fatalf("got the turns %v, want every item, and no outage more often than an urgent item", turns)
		}
	})
}

func TestNoPriorityHidesAWarningOrAnOutage(t *testing.T) {
	s := newScene(t)
	s.publish("a")
	s.publish("p", priority(signage.MaxPriority))
	s.publish("w", warningUntil("23 09:00"))
	s.publish("o", func(e *signage.Edition) { e.Content.Kind = signage.Outage })
	s.goesRound("pwo")
	if first := s.Signage.Timeline(s.query("foyer", s.now), at("23 12:00"))[0]; first.Until != at("23 09:00") || first.Reason != signage.ByPriority {
		t.Errorf("the first period is %+v", first)
	}
	s.wait("23 09:00")
	s.goesRound("po")
}

func TestADescriptionFollowsAFilmAndInContrastAPicture(t *testing.T) {
	for _, c := range []struct {
		kind            signage.Kind
		contrast, shown bool
	}{{signage.Film, false, true}, {signage.Picture, false, false}, {signage.Picture, true, true}} {
		e := notice("a", picture("a"))
		e.Content.Kind, e.Content.Media[0].Description.PL = c.kind, "Chór śpiewa."
		screen := signage.Screen{Panel: signage.UsualPanel, Settings: signage.Settings{Contrast: c.contrast}}
		slides := new(signage.State).Preview(signage.Item{Version: signage.Version{Live: &e}}, screen, 1)
		if last := slides[len(slides)-1]; (last.Content.Text.PL == "Chór śpiewa." && last.Length == signage.ShortestPage) != c.shown {
			t.Errorf("%+v ends with %+v", c, last)
		}
	}
}

func pages(k signage.Kind, n int) change {
	return func(e *signage.Edition) {
		e.Content.Kind = k
		for range n {
			picture("a")(e)
		}
	}
}

// watch returns the slides that the foyer shows for a while. A screen that is switched on meanwhile must show the same.
func (s *scene) watch(d time.Duration) (slides []signage.Slide) {
	s.t.Helper()
	for q := s.query("foyer", s.now); q.At < s.now.Add(d); {
		now, fresh := s.Signage.What(q), s.Signage.What(s.query("foyer", q.At))
		if text(now.Slide) != text(fresh.Slide) {
			s.t.Fatalf("after %v the foyer shows %s, want %s", q.At.Since(s.now), text(now.Slide), text(fresh.Slide))
		}
		slides, q.At, q.Place = append(slides, *now.Slide), now.Until, now.Place
	}
	return slides
}

func TestAGalleryShowsAFewPicturesAndGoesOnInTheNextRound(t *testing.T) {
	s := newScene(t)
	s.publish("g", pages(signage.Gallery, 8))
	s.publish("d", pages(signage.Document, 4))
	s.goesRound("gd")
	var got string
	for _, slide := range s.watch(290 * time.Second) {
		got += fmt.Sprintf("%s%d ", slide.Edition.Item, slide.Page)
	}
	if want := "g1 g2 d1 d2 d3 d4 g3 g4 g5 d1 d2 d3 d4 g6 g7 g8 d1 d2 d3 d4 g1 g2 "; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestAnOutageReturnsWithinTwoMinutesAndEveryPageHasItsTurn(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		s, want := newScene(t), 1
		for _, id := range rapid.Permutation([]string{"!", "a", "b", "c"}).Draw(t, "order") {
			if id == "!" {
				s.publish(id, outage("23 07:00", "24 07:00"))
				continue
			}
			n := pick(t, 1, 4, 9)
			s.publish(id, pages(pick(t, signage.Gallery, signage.Document), n), func(e *signage.Edition) {
				e.Often, e.Seconds = pick(t, false, false, true), pick(t, 0, 25)
			})
			want += n
		}
		var waited time.Duration
		seen := map[string]bool{}
		for _, slide := range s.watch(4 * s.Signage.Round(s.query("foyer", s.now)).Length()) {
			seen[fmt.Sprint(slide.Edition.Item, slide.Page)] = true
			waited += slide.Length
			if waited > 2*time.Minute {
				t.Fatalf("the outage has not come for %v, want two minutes at most", waited)
			}
			if slide.Edition.Item == "!" {
				waited = 0
			}
		}
		if len(seen) != want {
			t.Fatalf("got the pages %v, want %d", seen, want)
		}
	})
}

func closedToday(e *signage.Edition) { e.Content.At, e.Content.Closes = at("23 00:00"), true }

func TestWhatIsShownAloneDoesNotHideAClosure(t *testing.T) {
	s := newScene(t)
	s.publish("!", closedToday)
	s.publish("a", func(e *signage.Edition) { e.Class = signage.Campaign })
	s.publish("b")
	s.goesRound("!a")
}
