package setup

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"okienko/apps/admin/flow/setup/changes"
	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/omission"
	"okienko/internal/text/i18n"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

func TestAServiceRestsAndReturnsToItsPlace(t *testing.T) {
	w := newManager(t, town())
	before := edit.Clone(*w.base())
	for _, step := range [][2]string{{notOffered, "offered.resting"}, {amongOthers, "offered.again"}} {
		w.open("services")
		w.pick("services[0].offered", step[0])
		if all := changes.Between(w.base(), w.draft(), w.m.office.Activity, "en"); len(all) != 1 || all[0].Detail.Key != step[1] || omission.Introduced(w.base(), w.draft()) != nil {
			t.Fatalf("got the changes %+v and the lacks %v, want only %s", all, omission.Introduced(w.base(), w.draft()), step[1])
		}
		w.apply()
		if menu := w.office.Queue.Plan.MenuIn("house"); edit.OnMenu(menu, "id-card") == (step[0] == notOffered) {
			t.Errorf("after choosing %q the menu is %v", step[0], plan.ServicesOf(menu))
		}
	}
	before.Revision = w.base().Revision
	if !reflect.DeepEqual(before, *w.base()) {
		t.Errorf("got the plan %+v, want it as it was", w.base())
	}
}

func TestAFullFirstPageMakesRoomAndSaysSo(t *testing.T) {
	w := newManager(t, guided(0))
	w.open("services")
	path := forms.ItemPath("services", slices.IndexFunc(w.base().Services, func(s plan.Service) bool { return !edit.OnFirstPage(w.base().Menu, s.ID) }))
	w.row(path)
	w.pick(path+".offered", onFirstPage)
	last := forms.ServiceName(w.base(), w.base().Menu[5].Service, w.m.lang)
	if note := i18n.Localize("en", w.block("made_room 5").Text); !strings.Contains(note, last) || w.m.draft.HasProblems() {
		t.Errorf("got the note %q and the problems %v, want %q named and none", note, w.m.draft.Problems(), last)
	}
	w.pick(path+".offered", amongOthers)
	if _, noted := w.page().Block("made_room 5"); noted || w.m.HasChanges() {
		t.Errorf("taking the choice back leaves %+v, want no change and no note", changes.Between(w.base(), w.draft(), w.m.office.Activity, "en"))
	}
}

func TestANewServiceKeepsItsPageInAnotherDepartment(t *testing.T) {
	w := newManager(t, town())
	w.open("services")
	w.press(controls.AddID + "services")
	n := len(w.draft().Services) - 1
	w.pick(forms.ItemPath("services", n)+".offered", amongOthers)
	w.pick(forms.ItemPath("services", n)+".department", "tax")
	if menu, id := w.draft().Menu, w.draft().Services[n].ID; !edit.OnMenu(menu, id) || edit.OnFirstPage(menu, id) {
		t.Errorf("got the menu %+v, want the service among the others", menu)
	}
}
