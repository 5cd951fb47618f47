package office_test

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"okienko/office"
	"okienko/office/feature"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/signage"
	"okienko/test/kit/property"
)

var (
	roadsEditor   = plan.Grant{Role: plan.Editor, Units: []plan.UnitID{"roads"}, Outages: true}
	sportApprover = plan.Grant{Role: plan.Approver, Units: []plan.UnitID{"sport"}}
	forSport      = signage.ListOf[plan.UnitID]("sport")
	roadsAndSport = signage.Audience{Units: []plan.UnitID{"roads", "sport"}}
)

// roadworks is an office with one item, of the unit "roads". The unit "sport" has two screens.
type roadworks struct {
	*office.State
	level int
	seq   uint64
}

func newRoadworks(t *testing.T) *roadworks {
	s := guarded(t).State
	s.Queue.Plan.Units = []plan.Unit{{ID: "roads"}, {ID: "sport"}}
	s.People.SignedIn = []people.Presence{{Person: "anna", Machine: "pc1", Client: "works", Since: s.Queue.Now}}
	in := func(u plan.UnitID) signage.Settings { return signage.Settings{Unit: u, Layout: signage.ContentAlone} }
	s.Signage.Screens = []signage.Screen{{ID: "depot", Settings: in("roads")}, {ID: "gym", Settings: in("sport")}, {ID: "pool", Settings: in("sport")}}
	return &roadworks{State: s, level: office.Level}
}

func (r *roadworks) accepts(by plan.Grant, c office.Command) bool {
	r.Queue.Plan.People[0].Grants = []plan.Grant{by}
	r.seq++
	step := r.Apply(office.Envelope{At: r.Queue.Now, Origin: "pc1", Client: "works", Seq: r.seq, Level: r.level, Command: c})
	if step.Fault != "" {
		panic(step.Fault)
	}
	return step.Answer.Refusal == nil
}

func (r *roadworks) ref() signage.Ref {
	item, _ := r.Signage.Item("works")
	return signage.Ref{Item: "works", Revision: item.Revision}
}

// edition returns an outage with a picture for each letter. If it is submitted, its words go first.
func (r *roadworks) edition(phase signage.Phase, title, pictures string) signage.SaveItem {
	c := signage.Content{Kind: signage.Outage, Title: signage.Text{PL: title}}
	for _, letter := range pictures {
		c.Media = append(c.Media, signage.Media{File: signage.File{Sum: strings.Repeat(string(letter), 64), Size: 1}, Width: 4, Height: 3})
	}
	return signage.SaveItem{Ref: r.ref(), Unit: "roads", Phase: phase, WordsFirst: phase == signage.Submitted, Edition: signage.Edition{Content: c, Audience: roadsAndSport}}
}

func (r *roadworks) contentOn(id signage.ScreenID) (c signage.Content) {
	item, _ := r.Signage.Item("works")
	if screen, _ := r.Signage.Screen(id); item.PublishedOn(screen) {
		c = item.On(screen).Live.Content
	}
	return c
}

func TestAnOutagesWordsGoAtOnceAndItsPicturesWait(t *testing.T) {
	r := newRoadworks(t)
	step := func(by plan.Grant, c office.Command, want string) {
		t.Helper()
		got := "refused"
		if r.accepts(by, c) {
			got = ""
			for _, id := range []signage.ScreenID{"depot", "gym"} {
				got += " " + r.contentOn(id).Title.PL + ":"
				for _, f := range r.contentOn(id).Files() {
					got += f.Sum[:1]
				}
			}
		}
		got = strings.TrimSpace(got)
		if got != want {
			t.Fatalf("%s: got %q, want %q", c.Kind(), got, want)
		}
	}
	step(roadsEditor, r.edition(signage.Published, "May", "a"), "refused")
	step(plan.Grant{Role: plan.Editor, Units: roadsEditor.Units}, r.edition(signage.Submitted, "May", "a"), "refused")
	step(roadsEditor, r.edition(signage.Submitted, "May", "a"), "May:a May:")
	step(roadsEditor, signage.ApproveItem{Ref: r.ref()}, "refused")
	step(sportApprover, signage.ReturnItem{Ref: r.ref(), For: forSport, Note: "Which month?"}, "May:a May:")
	step(roadsEditor, r.edition(signage.Submitted, "June", "a"), "June:a June:")
	step(sportApprover, signage.ApproveItem{Ref: r.ref(), For: forSport}, "June:a June:a")
	step(roadsEditor, r.edition(signage.Published, "July", "a"), "July:a July:a")
	step(roadsEditor, r.edition(signage.Submitted, "August", "ab"), "August:ab August:a")
	step(roadsEditor, signage.UndoItem{Ref: r.ref()}, "July:a July:a")
	step(roadsEditor, signage.UndoItem{Ref: r.ref()}, "August:ab August:a")
	step(roadsEditor, r.edition(signage.Submitted, "August", "b"), "August:b August:")
	step(roadsEditor, signage.UndoItem{Ref: r.ref()}, "refused")
	step(roadsEditor, signage.WithdrawItem{Ref: r.ref()}, ": :")
	step(roadsEditor, signage.ApproveItem{Ref: r.ref(), WordsFirst: true}, "August:b August:")

	everywhere := r.edition(signage.Submitted, "September", "c")
	everywhere.Edition.Audience = signage.Audience{Everywhere: true}
	step(roadsEditor, everywhere, "September:c September:")
	if got := r.Signage.Awaited(&r.Queue.Plan, r.Signage.Items[0]); !slices.Equal(got, forSport.All()) {
		t.Errorf("awaited are %q, want only the unit that has screens", got)
	}

	r = newRoadworks(t)
	r.level = feature.OutagePictureApproval - 1
	step(roadsEditor, r.edition(signage.Published, "an older log", "a"), "an older log:a an older log:a")
	if got := office.Needs(r.edition(signage.Submitted, "May", "a")); got != feature.OutagePictureApproval {
		t.Errorf("words that go first need level %d, want %d", got, feature.OutagePictureApproval)
	}
}

func TestNothingThatAnEditorDoesAddsAPictureInAnotherUnit(t *testing.T) {
	r := newRoadworks(t)
	audiences := []signage.Audience{roadsAndSport, {Everywhere: true}, {Units: roadsEditor.Units}, {Screens: []signage.ScreenID{"gym"}}}
	property.Check(t, func(t *rapid.T) {
		r.Signage.Items = nil
		for range 40 {
			phase := rapid.SampledFrom([]signage.Phase{signage.Submitted, signage.Published, signage.Draft}).Draw(t, "phase")
			save := r.edition(phase, "Objazd", rapid.SampledFrom([]string{"a", "ab", "b", ""}).Draw(t, "pictures"))
			save.Edition.Audience = rapid.SampledFrom(audiences).Draw(t, "audience")
			ref, plain := r.ref(), save
			plain.WordsFirst, plain.For = false, signage.ListOf(roadsEditor.Units...)
			if rapid.Bool().Draw(t, "by the other unit") {
				r.accepts(sportApprover, rapid.SampledFrom([]office.Command{
					signage.ApproveItem{Ref: ref, For: forSport}, signage.WithdrawItem{Ref: ref, For: forSport},
					signage.ReturnItem{Ref: ref, For: forSport, Note: "No."}, signage.UndoItem{Ref: ref},
				}).Draw(t, "decision"))
				continue
			}
			before := map[signage.ScreenID][]signage.File{"gym": r.contentOn("gym").Files(), "pool": r.contentOn("pool").Files()}
			r.accepts(roadsEditor, rapid.SampledFrom([]office.Command{
				save, signage.UndoItem{Ref: ref}, plain, signage.ApproveItem{Ref: ref}, signage.ApproveItem{Ref: ref, WordsFirst: true},
				signage.ApproveItem{Ref: ref, For: plain.For}, signage.WithdrawItem{Ref: ref}, signage.DeleteItem{Ref: ref},
			}).Draw(t, "command"))
			for id, had := range before {
				if slices.ContainsFunc(r.contentOn(id).Files(), func(f signage.File) bool { return !slices.Contains(had, f) }) {
					t.Fatalf("the %s has got a picture without approval", id)
				}
			}
		}
	})
}
