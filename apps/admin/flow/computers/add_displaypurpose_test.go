package computers

import (
	"slices"
	"testing"

	"okienko/apps/admin/flow/section"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/plan"
)

var (
	choosesQueue       = page.Chose{ID: purposeID, Option: 0}
	choosesInformation = page.Chose{ID: purposeID, Option: 1}
)

// addingDisplay opens the form for a display, in an office with two halls and a library.
func addingDisplay(t *testing.T, level int) *manager {
	w := open(t)
	n := news(machines.State{Level: level, Machines: []machines.Machine{keeper("a", "Office")}})
	p := &n.State.Queue.Plan
	p.Name = plan.Names{EN: "Town hall"}
	p.Halls = []plan.Hall{{Name: plan.Names{EN: "Lobby"}}, {Name: plan.Names{EN: "Upstairs"}}}
	p.Units = []plan.Unit{{Name: plan.Names{EN: "Library"}}}
	w.tell(n, section.Open{Item: "add:hall"})
	return w
}

func TestADisplayGetsNoCodeWithoutAPurpose(t *testing.T) {
	w := addingDisplay(t, feature.DisplayPurpose)
	w.press(nextID)
	if question, _ := w.page().Block(purposeID); question.Chosen != -1 || len(w.sent) > 0 {
		t.Fatalf("got option %d and %+v, want nothing chosen and nothing sent", question.Chosen, w.sent)
	}
	if got := w.page().Line.Text.Key; got != "screens.line_no_purpose" {
		t.Errorf("got the notice %q, want screens.line_no_purpose", got)
	}

	w.tell(choosesInformation)
	w.press(nextID)
	if got := w.last().(Invite); got.Purpose != machines.ForInformation || got.StoresData || got.StaysOn {
		t.Errorf("got %+v, want an information screen that stores nothing", got)
	}
}

func TestAnInformationScreenStoresDataOnlyIfTheManagerSaysSo(t *testing.T) {
	choosesKiosk := page.Chose{ID: roleID, Option: slices.Index(machines.Roles(), machines.Kiosk)}
	for name, c := range map[string]struct {
		input  []any
		stores bool
	}{
		"by default":               {[]any{choosesInformation}, false},
		"after the other purpose":  {[]any{choosesQueue, choosesInformation}, false},
		"as the third computer":    {[]any{choosesInformation, page.Pressed{ID: powerID}}, true},
		"after her own answer":     {[]any{page.Chose{ID: powerID, Option: 0}, choosesInformation}, true},
		"changed to show the hall": {[]any{choosesInformation, choosesQueue}, true},
		"changed to a kiosk":       {[]any{choosesInformation, choosesKiosk}, true},
	} {
		byCode := addingDisplay(t, feature.DisplayPurpose)
		byCode.tell(c.input...)
		byCode.press(nextID)

		byFile := addingDisplay(t, feature.DisplayPurpose)
		byFile.m.show(rollingOut)
		byFile.tell(c.input...)
		byFile.write("places", "2")
		byFile.press(nextID)

		for _, got := range []Invite{byCode.last().(Invite), byFile.last().(SaveAnswerFile).Invite} {
			if got.StoresData != c.stores || got.StaysOn != c.stores || got.Location == machines.StaffRoom {
				t.Errorf("%s: got %+v, want it in public, and to store data: %t", name, got, c.stores)
			}
		}
	}
}

func TestAnAnswerFileForDisplaysHasAPurpose(t *testing.T) {
	w := addingDisplay(t, feature.DisplayPurpose)
	w.m.show(rollingOut)
	w.write("places", "2")
	w.press(nextID)
	w.tell(choosesQueue)
	w.press(nextID)
	if got := w.last().(SaveAnswerFile); len(w.sent) != 1 || got.Purpose != machines.ForQueue {
		t.Errorf("got %+v, want one file, for the queue", w.sent)
	}
}

func TestOnlyANewDisplayIsAskedForItsPurpose(t *testing.T) {
	duringTrial := addingDisplay(t, feature.DisplayPurpose-1)
	kiosk := addingDisplay(t, feature.DisplayPurpose)
	kiosk.tell(choosesQueue, page.Chose{ID: roleID, Option: slices.Index(machines.Roles(), machines.Kiosk)})
	successor := addingDisplay(t, feature.DisplayPurpose)
	successor.m.beginReplacing(machines.Machine{ID: "old", Name: "TV", Role: machines.Hall})

	for what, w := range map[string]*manager{"during a trial": duringTrial, "a kiosk": kiosk, "a successor": successor} {
		w.press(nextID)
		if got, isSent := w.last().(Invite); !isSent || got.Purpose != "" {
			t.Errorf("%s: got %+v, want an invitation without a purpose", what, w.sent)
		}
	}
}

func TestThePurposeDecidesTheLocationsOnOffer(t *testing.T) {
	for answer, want := range map[page.Chose][]string{
		choosesQueue:       {"Lobby", "Upstairs"},
		choosesInformation: {"Town hall", "Library"},
	} {
		w := addingDisplay(t, feature.DisplayPurpose)
		w.tell(answer)
		list, _ := w.page().Block("post")
		if got := builder.Map(list.Rows, func(r page.Row) string { return r.ID }); !slices.Equal(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
	}
}
