package signage_test

import (
	"testing"

	"okienko/office/feature"
	"okienko/office/queue"
	"okienko/office/signage"
)

func (s *scene) wasPublished(id string, first, takenDown queue.Moment) {
	s.t.Helper()
	if item := s.stored(id); item.FirstPublished != first || item.TakenDown != takenDown {
		s.t.Fatalf("%q was published from %d to %d, want from %d to %d", id, item.FirstPublished, item.TakenDown, first, takenDown)
	}
}

func TestAnItemRecordsWhenItWasFirstPublishedAndLastTakenDown(t *testing.T) {
	s := webScene(t)
	s.must(signage.SaveItem{Ref: s.ref("a"), Unit: "culture", Edition: notice("a"), Phase: signage.Draft})
	s.wasPublished("a", 0, 0)

	s.wait("23 08:00")
	s.publish("a")
	s.wait("23 09:00")
	s.publish("a", hallAlone)
	s.must(signage.WithdrawItem{Ref: s.ref("a")})
	s.wasPublished("a", at("23 08:00"), at("23 09:00"))

	s.wait("23 10:00")
	s.must(signage.DeleteItem{Ref: s.ref("a")})
	s.wasPublished("a", at("23 08:00"), at("23 09:00"))

	s.publish("a", webAlone)
	s.wait("23 11:00")
	s.must(signage.SetWeb{Unit: "culture"})
	s.wasPublished("a", at("23 08:00"), at("23 11:00"))
}

func TestAWithdrawnItemCanBeErasedFromItsLevelOn(t *testing.T) {
	s := newScene(t)
	s.level = feature.ErasingWithdrawnItems - 1
	s.publish("a")
	s.must(signage.WithdrawItem{Ref: s.ref("a")})
	s.refused(signage.EndConsent{Item: "a"}, signage.WrongPhase)
	s.wasPublished("a", 0, 0)

	s.level = feature.ErasingWithdrawnItems
	s.undo("a")
	s.refused(signage.EndConsent{Item: "a"}, signage.WrongPhase)
	s.must(signage.WithdrawItem{Ref: s.ref("a")})
	s.wasPublished("a", 0, s.now) // publishing it again was not its first publication

	s.must(signage.EndConsent{Item: "a"})
	if _, isKept := s.Signage.Item("a"); isKept {
		t.Error("the erased item is still stored")
	}
}
