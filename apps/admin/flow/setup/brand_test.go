package setup

import (
	"encoding/json"
	"strings"
	"testing"

	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/changes"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/live"
	"okienko/apps/admin/flow/setup/planeditor"
	"okienko/internal/brand"
	"okienko/internal/brand/brandtest"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

func atCrests(t *testing.T) *manager {
	p := town()
	p.Units = []plan.Unit{{ID: "gok", Name: plan.Names{PL: "GOK"}}}
	w := newManager(t, p)
	w.open(forms.BrandPart)
	return w
}

// drop drops a file on the page, and returns what reading it would give.
func (w *manager) drop(crest string) planeditor.CrestRead {
	w.update(w.m.DropMessage(w.entry, []string{"herb.svg"}))
	return planeditor.CrestRead{ReadCrest: w.sent[len(w.sent)-1].(planeditor.ReadCrest), Crest: plan.Crest(crest), Why: phrase.Literal("unreadable")}
}

func TestOneDropSetsTheCrestAndTheColour(t *testing.T) {
	w := atCrests(t)
	w.update(w.drop(brandtest.Tall()))
	want := brandtest.Identities()["tall"]
	if b := w.block("branded"); b.Brand != want || b.Ticket.Crest != want.Crest || w.m.Brand() != (brand.Identity{}) {
		t.Error("the preview lacks the look, or reports have it before it is applied")
	}
	w.apply()
	if w.m.Brand() != want {
		t.Fatalf("the colour is %q, want the crest's", w.m.Brand().Colour)
	}
	if state, _ := json.Marshal(w.office); strings.Count(string(state), want.Crest[:60]) != 1 || !strings.Contains(string(state), plan.Crest(want.Crest).Fingerprint()) {
		t.Error("the plan alone should hold the crest, and the audit trail its fingerprint")
	}
	w.open(forms.BrandPart)
	w.update(w.drop(brandtest.Wide()))
	if w.draft().Colour != "#d2202f" {
		t.Error("another crest has replaced the colour")
	}
	w.update(page.Chose{ID: planeditor.SwatchesID, Option: len(w.block(planeditor.SwatchesID).Options) - 1})
	w.press(noCrestID)
	if w.draft().Colour != "#00843d" || w.draft().Crest != "" {
		t.Errorf("got the colour %q, want #00843d and no crest", w.draft().Colour)
	}
}

func TestACrestGoesToWhomItWasChosenFor(t *testing.T) {
	w := atCrests(t)
	w.update(section.Open{NavItem: section.Departments, Item: "sites/gok"})
	if w.m.DropMessage(w.entry, []string{"poster.png"}) != nil {
		t.Error("another page takes dropped files")
	}
	w.press(unitBrandID)
	late := w.drop(brandtest.Wide())
	w.pick(forms.BrandPart, "brands[0]")
	w.update(late)
	if w.draft().Crest != "" || w.draft().Units[0].Crest != late.Crest || w.m.draft.ChangeCount() != 2 {
		t.Errorf("the changes are %v, want only the unit's crest and colour", changes.Between(w.base(), w.draft(), live.Activity{}, "en"))
	}
	late = w.drop(brandtest.Tall())
	w.press(discardID, discardID)
	w.update(late)
	if w.m.HasChanges() {
		t.Error("a crest has come after all was discarded")
	}
	w.update(w.drop(""))
	if w.m.HasChanges() || w.statusLine() != "unreadable" {
		t.Errorf("a bad file gives %q, want \"unreadable\" and no change", w.statusLine())
	}
}

func TestATypedColour(t *testing.T) {
	const code = "brands[0].colour"
	w := atCrests(t)
	w.write(code, "00843D ")
	if w.draft().Colour != "#00843d" || w.block(planeditor.SwatchesID).Chosen != -1 {
		t.Errorf("the colour is %q, want #00843d and no swatch chosen", w.draft().Colour)
	}
	w.write(code, "#008")
	w.blur(code)
	if w.block(code).Error.Empty() {
		t.Error("half a colour code shows no fault")
	}
	w.update(page.Chose{ID: planeditor.SwatchesID})
	if w.m.HasChanges() {
		t.Error("the default swatch leaves a change")
	}
}
