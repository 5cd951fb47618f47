package signage_test

import (
	"slices"
	"testing"

	"okienko/office/plan"
	"okienko/office/signage"
)

var culture, townHall = signage.ListOf[plan.UnitID]("culture"), signage.ListOf[plan.UnitID]("")

func (s *scene) submit(title string, changes ...change) {
	s.t.Helper()
	s.must(signage.SaveItem{Ref: s.ref("a"), Unit: "culture", Edition: notice(title, changes...), Phase: signage.Submitted})
}

// wantPublished checks the titles in the foyer and in the hall.
func (s *scene) wantPublished(foyer, hall string) {
	s.t.Helper()
	for id, want := range map[signage.ScreenID]string{"foyer": foyer, "hall": hall} {
		got := ""
		if slide := s.Signage.What(s.query(id, s.now)).Slide; slide != nil {
			got = slide.Content.Title.PL
		}
		if got != want {
			s.t.Fatalf("the %s shows %q, want %q", id, got, want)
		}
	}
}

func TestEachUnitApprovesForItsOwnScreens(t *testing.T) {
	s := newScene(t)
	s.submit("first", picture("a"))
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: culture})
	s.wantPublished("first", "")
	s.refused(signage.ApproveItem{Ref: s.ref("a"), For: culture}, signage.WrongPhase)
	s.must(signage.ReturnItem{Ref: s.ref("a"), For: townHall, Note: "shorter"})
	s.submit("second", picture("b"))
	s.wantPublished("first", "")

	s.must(signage.ApproveItem{Ref: s.ref("a"), For: townHall})
	s.wantPublished("first", "second")
	if files := s.Signage.FilesFor(s.query("foyer", s.now).Screen, s.now); !slices.Equal(files, []signage.File{file("a")}) {
		t.Errorf("the foyer fetches %v", files)
	}
	s.must(signage.UndoItem{Ref: s.ref("a")})
	s.wantPublished("first", "")
	s.must(signage.UndoItem{Ref: s.ref("a")})
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: culture})
	s.wantPublished("second", "second")
	if item, _ := s.Signage.Item("a"); item.Phase != signage.Published || item.PublishedOn(signage.Screen{Settings: signage.Settings{Unit: "sport"}}) {
		t.Errorf("it is %s for %+v; a unit that had no screen was never asked", item.Phase, item.Live.Audience)
	}

	s.must(signage.WithdrawItem{Ref: s.ref("a"), For: townHall})
	s.wantPublished("second", "")
	s.must(signage.UndoItem{Ref: s.ref("a")})
	s.must(signage.WithdrawItem{Ref: s.ref("a")})
	s.wantPublished("", "")
	s.refused(signage.ApproveItem{Ref: s.ref("a"), For: townHall}, signage.WrongPhase)
}

func TestAConsentReachesTheEditionsOfAllUnits(t *testing.T) {
	s := newScene(t)
	agreed := func(e *signage.Edition) { e.Consent = signage.Consent{Record: "file 7", Until: at("30 00:00")} }
	s.publish("a", picture("a"), agreed)
	s.submit("second", picture("b"), agreed)
	s.refused(signage.ApproveItem{Ref: s.ref("a"), For: townHall}, signage.WrongPhase)
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: culture})
	s.submit("third", picture("b"), agreed)
	s.wantPublished("second", "a")
	if !slices.Contains(s.Signage.Files(), file("a")) {
		t.Error("the members drop a file that hangs")
	}
	s.must(signage.EndConsent{Item: "a", Files: []signage.File{file("a")}})
	s.wantPublished("second", "")
	if slices.Contains(s.Signage.Files(), file("a")) {
		t.Error("a file that no edition uses is still kept")
	}
}

func TestAConsentTakesNoEditionThatNeedsNone(t *testing.T) {
	agreed := func(e *signage.Edition) { e.Consent = signage.Consent{Record: "file 7", Until: at("25 00:00")} }
	divided := func(t *testing.T, second ...change) *scene {
		s := newScene(t)
		s.publish("a", picture("a"))
		s.submit("second", second...)
		s.must(signage.ApproveItem{Ref: s.ref("a"), For: culture})
		return s
	}
	t.Run("of another unit's edition", func(t *testing.T) {
		s := divided(t, picture("b"), agreed)
		s.wait("25 07:00")
		s.wantPublished("", "a")
		if slices.Contains(s.Signage.Files(), file("b")) {
			t.Error("a file that no edition uses is still kept")
		}
	})
	t.Run("of a draft", func(t *testing.T) {
		s := divided(t, picture("b"))
		s.submit("third", picture("a"), agreed)
		s.wait("25 07:00")
		s.wantPublished("second", "a")
	})
}

func TestAnOlderEditionIsErasedWhenItsOwnConsentEnds(t *testing.T) {
	for _, replaced := range []bool{false, true} {
		s, hall := newScene(t), ""
		s.publish("a", gallery("ab"), consentUntil("25 00:00"))
		s.submit("second", gallery("bc"), consentUntil("30 00:00"))
		s.must(signage.ApproveItem{Ref: s.ref("a"), For: culture})
		if replaced {
			s.must(signage.ApproveItem{Ref: s.ref("a"), For: townHall})
			hall = "second"
		}
		s.wait("25 07:00")
		s.wantPublished("second", hall)
		if next, _ := s.Signage.NextTimer(); next != at("30 00:00") || !slices.Equal(s.Signage.Files(), []signage.File{file("b"), file("c")}) {
			t.Errorf("members keep %v until %v", s.Signage.Files(), next)
		}
	}
}

func TestUndoNeedsTheUnitThatAScreenHasMovedTo(t *testing.T) {
	s := newScene(t)
	s.publish("a", func(e *signage.Edition) { e.Audience = signage.Audience{Screens: []signage.ScreenID{"foyer", "hall"}} })
	s.publish("b")
	needs := func(id signage.ItemID, want ...plan.UnitID) {
		t.Helper()
		item, _ := s.Signage.Item(id)
		if got := s.Signage.UndoneBy(&s.Queue.Plan, item); !slices.Equal(got, want) {
			t.Errorf("%s needs %q, want %q", id, got, want)
		}
	}
	s.must(signage.WithdrawItem{Ref: s.ref("a"), For: culture})
	s.must(signage.WithdrawItem{Ref: s.ref("b"), For: culture})
	needs("a", "culture")
	s.must(signage.SetScreen{Screen: "foyer", Settings: signage.Settings{Unit: "sport", Layout: signage.ContentAlone}})
	needs("a", "culture", "sport")
	needs("b", "culture")
}

func TestNoOtherUnitClosesOrReopensAUnit(t *testing.T) {
	s := newScene(t)
	for _, edition := range []signage.Edition{notice("a", closedToday), notice("a")} {
		s.must(signage.SaveItem{Ref: s.ref("a"), Unit: "culture", Edition: edition, Phase: signage.Submitted})
		s.refused(signage.ApproveItem{Ref: s.ref("a"), For: townHall}, signage.WrongPhase)
		s.must(signage.ApproveItem{Ref: s.ref("a"), For: culture})
		s.must(signage.ApproveItem{Ref: s.ref("a"), For: townHall})
	}
}
