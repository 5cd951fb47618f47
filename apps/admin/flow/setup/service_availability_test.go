package setup

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"okienko/office/plan"
	"okienko/office/plan/edit"
)

func TestAServiceRestsAndReturnsToItsPlace(t *testing.T) {
	w := newManager(t, town())
	before := edit.Clone(w.m.base)
	for _, step := range [][2]string{{notOffered, "offered.resting"}, {amongOthers, "offered.again"}} {
		w.open("services")
		w.pick("services[0].offered", step[0])
		if all := Changes(&w.m.base, &w.m.draft, w.m.activity, "en"); len(all) != 1 || all[0].Detail.Key != step[1] || w.m.newOmissions() != nil {
			t.Fatalf("got the changes %+v and the lacks %v, want only %s", all, w.m.newOmissions(), step[1])
		}
		w.apply()
		if menu := w.office.Queue.Plan.MenuIn("house"); edit.OnMenu(menu, "id-card") == (step[0] == notOffered) {
			t.Errorf("after choosing %q the menu is %v", step[0], plan.ServicesOf(menu))
		}
	}
	before.Revision = w.m.base.Revision
	if !reflect.DeepEqual(before, w.m.base) {
		t.Errorf("got the plan %+v, want it as it was", w.m.base)
	}
}

func TestAFullFirstPageMakesRoomAndSaysSo(t *testing.T) {
	w := newManager(t, guided(0))
	w.open("services")
	path := itemPath("services", slices.IndexFunc(w.m.base.Services, func(s plan.Service) bool { return !edit.OnFirstPage(w.m.base.Menu, s.ID) }))
	w.row(path)
	w.pick(path+".offered", onFirstPage)
	last := serviceName(&w.m.base, w.m.base.Menu[5].Service, w.m.lang)
	if note := localize("en", w.block("made_room 5").Text); !strings.Contains(note, last) || w.m.hasProblems() {
		t.Errorf("got the note %q and the problems %v, want %q named and none", note, w.m.validation.problems, last)
	}
	w.pick(path+".offered", amongOthers)
	if _, noted := w.page().Block("made_room 5"); noted || w.m.hasChanges() {
		t.Errorf("taking the choice back leaves %+v, want no change and no note", Changes(&w.m.base, &w.m.draft, w.m.activity, "en"))
	}
}

func TestANewServiceKeepsItsPageInAnotherDepartment(t *testing.T) {
	w := newManager(t, town())
	w.open("services")
	w.press(addID + "services")
	n := len(w.m.draft.Services) - 1
	w.pick(itemPath("services", n)+".offered", amongOthers)
	w.pick(itemPath("services", n)+".department", "tax")
	if got := whereOffered(&w.m.draft, n); got != amongOthers {
		t.Errorf("it is %q, want %q", got, amongOthers)
	}
}
