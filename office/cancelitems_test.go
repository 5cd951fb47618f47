package office_test

import (
	"testing"

	"okienko/office"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/signage"
)

func TestWhoeverPublishesInAnItemsOwnUnitCancelsIt(t *testing.T) {
	s := guarded(t).State
	s.Queue.Plan.Units = []plan.Unit{{ID: "culture"}, {ID: "sport"}}
	s.People.SignedIn = []people.Presence{{Person: "anna", Machine: "pc1", Client: "pc1", Since: s.Queue.Now}}
	everywhere := signage.Version{Live: &signage.Edition{Audience: signage.Audience{Everywhere: true}}}
	s.Signage.Items = []signage.Item{{ID: "play", Unit: "culture", Version: everywhere, Before: &everywhere}, {ID: "match", Unit: "sport", Version: everywhere}}
	s.Signage.Items[0].Cancelled.At = 1
	both := []signage.Cancellation{{Ref: signage.Ref{Item: "play"}}, {Ref: signage.Ref{Item: "match"}}}
	for _, c := range []struct {
		role plan.RoleID
		unit plan.UnitID
		may  bool
	}{{plan.Editor, "culture", true}, {plan.Approver, "culture", true}, {plan.Author, "culture", false}, {plan.Editor, "sport", false}} {
		s.Queue.Plan.People[0].Grants = []plan.Grant{{Role: c.role, Units: []plan.UnitID{c.unit}}}
		for _, command := range []office.Command{
			signage.CancelItems{Items: both[:1]}, signage.CancelItems{Items: both[:1], Restore: true}, signage.UndoItem{Ref: both[0].Ref},
		} {
			if why := s.Forbids("pc1", "pc1", command, s.Queue.Now); (why == nil) != c.may {
				t.Errorf("%+v, %+v: %v", c, command, why)
			}
		}
		for _, command := range []office.Command{
			signage.CancelItems{Items: both[:1], For: []plan.UnitID{"sport", "culture"}}, signage.DecideRemarks{Ref: both[0].Ref, For: []plan.UnitID{""}},
		} {
			if s.Forbids("pc1", "pc1", command, s.Queue.Now) == nil {
				t.Errorf("%+v may approve a remark for another unit: %+v", c, command)
			}
		}
		if s.Forbids("pc1", "pc1", signage.CancelItems{Items: both}, s.Queue.Now) == nil {
			t.Errorf("%+v may cancel the items of both units", c)
		}
	}
}
