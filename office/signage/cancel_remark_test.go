package signage_test

import (
	"strings"
	"testing"

	"okienko/office/plan"
	"okienko/office/signage"
)

const refunds = "Refunds at the office."

func (s *scene) cancellingWith(remark string, rows ...signage.Event) signage.CancelItems {
	c := s.cancelling("a", rows...)
	c.Items[0].Remark = remark
	return c
}

func (s *scene) townHallsDecision(declines bool) signage.DecideRemarks {
	return signage.DecideRemarks{Ref: s.ref("a"), For: []plan.UnitID{""}, Declines: declines}
}

// remarks checks what the foyer and the hall say with their marks. A row's remark follows its title.
func (s *scene) remarks(foyer, hall string) {
	s.t.Helper()
	for id, want := range map[signage.ScreenID]string{"foyer": foyer, "hall": hall} {
		slide := s.Signage.What(s.query(id, s.now)).Slide
		got := slide.Remark
		for _, row := range slide.Content.Data.Events {
			if row.Remark != "" {
				got += row.Title + ": " + row.Remark
			}
		}
		if got != want {
			s.t.Fatalf("the %s remarks %q, want %q", id, got, want)
		}
	}
}

// culturePublishes publishes an item of the culture centre in its foyer and in the town's hall.
func (s *scene) culturePublishes(changes ...change) {
	s.submit("a", changes...)
	s.must(signage.ApproveItem{Ref: s.ref("a")})
}

func TestARemarkAwaitsOtherUnitsAndLeavesTheDraft(t *testing.T) {
	s := newScene(t)
	s.culturePublishes()
	s.must(signage.SaveItem{Ref: s.ref("a"), Edition: notice("unfinished"), Phase: signage.Draft})
	s.must(s.cancellingWith(refunds))
	s.cancelledOn("foyer", "hall")
	s.remarks(refunds, "")
	s.must(s.townHallsDecision(false))
	s.remarks(refunds, refunds)
	s.refused(s.townHallsDecision(false), signage.WrongPhase)
	s.must(signage.UndoItem{Ref: s.ref("a")})
	s.must(s.townHallsDecision(true))
	s.remarks(refunds, "")
	s.refused(s.townHallsDecision(false), signage.WrongPhase)
	s.wantPublished("a", "a")
	if item := s.stored("a"); item.Phase != signage.Draft || item.Draft.Content.Title.PL != "unfinished" {
		t.Errorf("the draft has changed: %s", text(item))
	}
}

func TestARemarkGoesWithItsMark(t *testing.T) {
	for name, takeBack := range map[string]func(*scene){
		"undone":   func(s *scene) { s.must(signage.UndoItem{Ref: s.ref("a")}) },
		"restored": func(s *scene) { s.must(s.restoring("a")) },
		"given a new date": func(s *scene) {
			s.publish("a", heldAt("27 18:00"), func(e *signage.Edition) { e.Reinstates = s.stored("a").Cancelled.At })
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScene(t)
			s.culturePublishes(heldAt("25 18:00"))
			c := s.cancellingWith(refunds)
			c.For = townHall.All()
			s.must(c)
			s.remarks(refunds, refunds)
			takeBack(s)
			s.remarks("", "")
			s.must(s.cancelling("a"))
			s.remarks("", "")
		})
	}
}

func TestNewWordsNeedANewApproval(t *testing.T) {
	s := newScene(t)
	s.culturePublishes()
	s.must(s.cancellingWith(refunds))
	s.must(s.townHallsDecision(false))
	s.must(s.cancellingWith("No refunds."))
	s.remarks("No refunds.", "")
}

func TestARemarkFollowsItsRowAlone(t *testing.T) {
	s := newScene(t)
	s.culturePublishes(programme(play, chess))
	s.must(s.cancellingWith(refunds, play))
	s.must(s.cancelling("a", chess))
	s.remarks("Play: "+refunds, "")
	s.must(s.townHallsDecision(false))
	inPark := evening("", "Play", "Park")
	s.publish("a", programme(inPark, chess))
	s.remarks("Play: "+refunds, "Play: "+refunds)
	s.must(s.restoring("a", inPark))
	s.must(s.cancelling("a", inPark))
	s.remarks("", "")
	s.must(s.cancellingWith(refunds, inPark))
	s.wait("26 08:00")
	if item := s.stored("a"); item.Cancelled != (signage.Cancelled{}) {
		t.Errorf("a remark outlives its row: %s", text(item))
	}
}

func TestARemarkIsShortAndComesOnlyWithAMark(t *testing.T) {
	s := newScene(t)
	s.culturePublishes()
	s.must(s.cancellingWith(strings.Repeat("ż", signage.MaxRemark)))
	restoring := s.cancellingWith(refunds)
	restoring.Restore = true
	for _, c := range []signage.CancelItems{restoring, s.cancellingWith(strings.Repeat("ż", signage.MaxRemark+1))} {
		if s.do(c) == nil {
			t.Errorf("%+v is accepted", c)
		}
	}
}
