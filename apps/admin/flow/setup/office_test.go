package setup

import (
	"slices"
	"testing"

	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/changes"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/live"
	"okienko/internal/ui/page"
)

func TestTheOfficesAddressIsThatOfItsFirstBuilding(t *testing.T) {
	w := newManager(t, town())
	w.open("office")
	w.write("office.address", "Rynek 1")
	w.write("office.phone", "22 000 00 00")
	if got := changes.Between(w.base(), w.draft(), live.Activity{}, "en"); len(got) != 2 {
		t.Errorf("got the changes %+v, want two", got)
	}
	w.apply()
	if got := w.office.Queue.Plan.Sites[0]; got.Address != "Rynek 1" || got.Phone != "22 000 00 00" {
		t.Errorf("got the building %+v, want the typed address and telephone", got)
	}
}

func TestFileActionsStayInTheMenu(t *testing.T) {
	w := newManager(t, town())
	for _, p := range forms.Parts {
		w.open(p.ID)
		_, inMenu := page.Page{Menu: w.page().Menu}.Item(exportID)
		_, inForm := page.Page{Left: w.page().Blocks()}.Item(exportID)
		if !inMenu || inForm {
			t.Errorf("%s: got the export in the menu: %t, and in the form: %t, want it only in the menu", p.ID, inMenu, inForm)
		}
	}
}

func TestWeightsAreFoldedAndExplained(t *testing.T) {
	w := newManager(t, town())
	w.open("rules")
	if _, shown := w.page().Block("rules.weight_booked"); shown {
		t.Error("got a weight on the first page of the rules, want it folded")
	}
	w.press(moreID)
	if w.block("rules.weight_booked").Hint.Empty() {
		t.Error("got no explanation under the weights, want one")
	}
}

func (w *manager) findField(label string, entry section.NavItem) FieldHit {
	w.t.Helper()
	hits := w.m.FieldHits()
	i := slices.IndexFunc(hits, func(h FieldHit) bool { return h.Label.Key == "setup.field."+label && h.NavItem == entry })
	if i < 0 {
		w.t.Fatalf("got no hit for %s, want one", label)
	}
	w.update(hits[i].Open)
	return hits[i]
}

func TestAFoundFieldIsThatOfTheSelectedItem(t *testing.T) {
	w := newManager(t, town())
	w.open("services")
	w.row("services[2]")
	if got := w.block(w.findField("quota", section.Services).ID).ID; got != "services[2].quota" {
		t.Errorf("got the field %s, want services[2].quota", got)
	}
}

func TestAFieldOfAnEmptyListLeadsToItsButtonAndAddsNothing(t *testing.T) {
	w := newManager(t, town())
	for label, entry := range map[string]section.NavItem{"said": section.Settings, "percent": section.Departments} {
		hit := w.findField(label, entry)
		if _, shown := w.page().Item(hit.ID); !shown || w.m.HasChanges() {
			t.Errorf("%s: got the button %q shown: %t, and changes: %t, want the button and no changes", label, hit.ID, shown, w.m.HasChanges())
		}
	}
}
