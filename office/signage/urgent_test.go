package signage_test

import (
	"slices"
	"strings"
	"testing"

	"okienko/office"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/signage"
)

func urgent(e *signage.Edition) { e.Urgent = true }

func cultureAlone(e *signage.Edition) { e.Audience = signage.Audience{Units: culture.All()} }

// onFirstPage checks the titles of "culture" that the first pages may list.
func (s *scene) onFirstPage(want string) {
	s.t.Helper()
	var titles []string
	for _, item := range s.webItems() {
		if item.FirstPageSince != 0 {
			titles = append(titles, item.Content.Title.PL)
		}
	}
	if got := strings.Join(titles, ", "); got != want {
		s.t.Fatalf("the first page has %q, want %q", got, want)
	}
}

func TestTheFirstPageListsOnlyMarkedItemsThatAreOnTheWeb(t *testing.T) {
	s := webScene(t)
	s.publish("ordinary", web)
	s.publish("unmarked outage", web, func(e *signage.Edition) { e.Content.Kind = signage.Outage })
	s.publish("screens only", urgent)
	s.publish("own screens only", urgent, cultureAlone, web)
	s.publish("tomorrow", urgent, web, when(signage.Schedule{From: at("24 00:00")}))
	s.publish("water", urgent, web)
	s.onFirstPage("water")

	s.must(s.cancelling("water"))
	s.onFirstPage("")
}

func TestAUnitReachesTheFirstPageOnlyWithTheEditionThatTheOfficeApproved(t *testing.T) {
	s := webScene(t)
	theOffice := signage.ListOf[plan.UnitID]("")
	submit := func(title string) {
		s.must(signage.SaveItem{Ref: s.ref("a"), Unit: "culture", Edition: notice(title, urgent, web), Phase: signage.Submitted, For: culture})
	}

	submit("first")
	s.onWeb("first")
	s.onFirstPage("")
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: theOffice})
	s.onFirstPage("first")

	submit("second")
	s.onFirstPage("")
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: theOffice})
	s.onFirstPage("second")

	s.must(signage.WithdrawItem{Ref: s.ref("a"), For: theOffice})
	s.onWeb("second")
	s.onFirstPage("")
}

func TestWithoutPINsAnyUnitsUrgentOutageReachesTheFirstPage(t *testing.T) {
	s := webScene(t)
	s.publish("water", urgent, web, func(e *signage.Edition) { e.Content.Kind = signage.Outage })
	s.onFirstPage("water")
}

func TestAnUrgentItemIsRepeatedAndNeverHidden(t *testing.T) {
	s := newScene(t)
	s.publish("water", urgent)
	s.publish("fair", class(signage.Campaign))

	round := s.Signage.Round(s.query("foyer", s.now))
	if !slices.ContainsFunc(round, func(turn signage.Turn) bool { return turn.Item == "water" && turn.Often }) {
		t.Errorf("the round is %+v, want the urgent item in it, to be repeated", round)
	}
}

func TestTheUrgentMarkNeedsItsLevel(t *testing.T) {
	if got := office.Needs(signage.SaveItem{Edition: notice("a", urgent)}); got != feature.UrgentItems {
		t.Errorf("an urgent item needs level %d, want %d", got, feature.UrgentItems)
	}
}
