package setup

import (
	"testing"

	"okienko/apps/admin/flow/setup/changes"
	"okienko/internal/brand/pictogram"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

func TestAServiceGetsAPictogramAndItsLetterBack(t *testing.T) {
	w := newManager(t, town())
	for _, step := range []struct{ name, review, tile string }{
		{"passport", "None > Passport", pictogram.Glyph("passport")},
		{"", "Passport > None", w.base().Services[0].Series},
	} {
		w.open("services")
		w.pick("services[0].pictogram", step.name)
		if got := w.block("tiles").Items[0].Glyph; got != step.tile {
			t.Errorf("the tile shows %q, want %q", got, step.tile)
		}
		if all := changes.Between(w.base(), w.draft(), w.m.office.Activity, "en"); len(all) != 1 || all[0].Before+" > "+all[0].After != step.review {
			t.Errorf("got the changes %+v, want only %s", all, step.review)
		}
		w.apply()
		if got := w.office.Queue.Plan.Services[0].Pictogram; got != step.name {
			t.Errorf("the office has %q, want %q", got, step.name)
		}
	}
}

func TestTheReviewNamesAGroupsPictogram(t *testing.T) {
	p := town()
	p.Menu = []plan.MenuItem{
		{Name: edit.Others, Pictogram: "other", Items: []plan.MenuItem{{Service: "id-card"}}},
		{Name: edit.Others, Pictogram: "payment", Items: []plan.MenuItem{{Service: "tax"}}},
	}
	w := newManager(t, p)
	w.open("menu")
	w.row("menu[1]")
	w.pick("menu[1].pictogram", "tax")
	if all := changes.Between(w.base(), w.draft(), w.m.office.Activity, "en"); len(all) != 1 || all[0].Before != "Payments" || all[0].After != "Taxes" {
		t.Errorf("got the changes %+v, want only one from Payments to Taxes", all)
	}
}
