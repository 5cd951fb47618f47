package setup

import (
	"encoding/json"
	"strconv"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/omission"
	"okienko/internal/status/feed"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

func (w *manager) addDepartment(name, service string) {
	w.press(controls.AddID + "departments")
	w.write("name.pl", name)
	w.write("first_service.pl", service)
	w.press(controls.NextID)
}

func TestTheGuideOpensNineDepartmentsWithTwoPresses(t *testing.T) {
	w := newManager(t, plan.Plan{})
	w.m = New(Config{Office: "Urząd Gminy"})
	w.sync()
	w.press(controls.NextID, controls.NextID)
	w.executeSent(0)
	if p := w.office.Queue.Plan; len(p.Departments) != 9 || len(p.Series) != 9 || w.page().Name != "services" {
		t.Errorf("got the page %s and the departments %+v, want the services and nine departments", w.page().Name, p.Departments)
	}
}

func TestTheGuidesAnswersOutliveTheWindow(t *testing.T) {
	w := newManager(t, plan.Plan{})
	w.pick(waysID, guideID)
	w.press(controls.NextID)
	if w.statusLine() == "" {
		t.Error("the guide goes on without the office's name")
	}
	w.write(nameID, "Urząd Gminy")
	w.write("mon", "9.30-12, 13-17.30")
	w.write("sat", "x")
	w.press(weekID, controls.NextID)
	if w.block("sat").Error.Empty() {
		t.Error("invalid hours show no fault")
	}
	w.write("sat", "")
	w.press(controls.NextID)
	w.pick("land", "0")
	w.pick("taxes", "2")
	w.addDepartment("Kultura", "Dotacja")
	w.update(feed.Tick{Now: morning})
	disk, _ := json.Marshal(w.sent[0].(SaveDrafts).Drafts)
	var stored Drafts
	if err := json.Unmarshal(disk, &stored); err != nil {
		t.Fatal(err)
	}
	w.m, w.sent = New(Config{Drafts: stored}), nil
	w.sync()
	w.press(controls.NextID)
	w.executeSent(0)
	p := w.office.Queue.Plan
	own, _ := p.Service("dotacja")
	if len(p.Departments) != 9 || len(p.Desks) != 10 || own.Series != "K" || p.Hours.Week[time.Friday].Break.From != 12*60 {
		t.Errorf("got the plan %+v, want the stored answers in it", p)
	}
	if _, keep := w.m.SaveDrafts(); len(keep[0].(SaveDrafts).Drafts) > 0 {
		t.Errorf("the answers are still stored: %+v", keep)
	}
}

func TestAnEmptyOfficeBeginsFromAFile(t *testing.T) {
	w := newManager(t, plan.Plan{})
	w.pick(waysID, importID)
	w.update(page.FileChosen{ID: w.sent[0].(page.ChooseFile).ID, Path: "office.yaml"}, FileRead{Path: "office.yaml", Plan: town()})
	w.block(changesTableID)
	w.apply()
	if len(w.office.Queue.Plan.Services) != len(town().Services) {
		t.Errorf("got the plan %+v, want the file's services", w.office.Queue.Plan)
	}
}

func TestEachNewDepartmentCanServeUnderItsOwnLetter(t *testing.T) {
	w := newManager(t, guided(2))
	w.open("departments")
	for i := range 24 { // more than there are letters
		w.addDepartment("Referat "+strconv.Itoa(i), "Sprawa "+strconv.Itoa(i))
	}
	w.apply()
	p := &w.office.Queue.Plan
	if len(p.Departments) != 25 || len(p.Series) != 25 || len(p.Desks) != 25 || len(omission.In(p)) > 0 {
		t.Errorf("got the series %v and the lacks %v, want 25 series and no lack", p.Series, omission.In(p))
	}
}

func TestADepartmentsFormLeadsToItsMistake(t *testing.T) {
	for _, c := range [][2]string{{"name.pl", ""}, {"name.pl", town().Departments[0].Name.Main()}, {"first_service.pl", " "}, {"letters", "a"}, {"letters", "7"}, {"letters", ""}, {"minutes", "x"}, {"desks", "0"}} {
		w := newManager(t, town())
		w.open("departments")
		w.press(controls.AddID + "departments")
		w.write("name.pl", "Kultura")
		w.write("first_service.pl", "Dotacja")
		w.write(c[0], c[1])
		w.update(section.Open{NavItem: section.Hours}, section.Open{NavItem: section.Departments})
		w.press(controls.NextID)
		if w.m.HasChanges() || w.block(c[0]).Error.Empty() || w.page().Focus != c[0] {
			t.Errorf("%q is accepted, want a fault and the focus on its field", c)
		}
	}
}

func TestTheGuideDoesNotAskForAKnownName(t *testing.T) {
	for name, want := range map[string]bool{"Urząd Gminy": false, strings.Repeat("Urząd ", 100): true} {
		w := newManager(t, plan.Plan{})
		w.m = New(Config{Office: name})
		w.sync()
		if _, got := w.page().Block(nameID); got != want {
			t.Errorf("a name of %d bytes: got a field: %v, want %v", len(name), got, want)
		}
	}
}

func TestAnOfficeFromScratchHasOnlyItsOwnDepartments(t *testing.T) {
	w := newManager(t, plan.Plan{})
	w.m = New(Config{Office: "Biblioteka"})
	w.sync()
	w.update(page.Chose{ID: "kind", Option: len(officeKinds) - 1})
	w.press(controls.NextID)
	w.write("name.pl", "Czytelnia")
	w.write("first_service.pl", "Karta")
	w.press(controls.NextID)
	w.addDepartment("Informacja", "Pytanie")
	w.pick("front_office", "informacja")
	w.press(controls.NextID)
	w.executeSent(0)
	p := w.office.Queue.Plan
	if len(p.Departments) != 2 || p.Services[0].Series != "A" {
		t.Errorf("got the departments %+v and services %+v, want two, from the letter A", p.Departments, p.Services)
	}
	if front, _ := p.FrontDepartment(); front.ID != "informacja" {
		t.Errorf("got help at %q, want it at informacja", front.ID)
	}
}

func TestAKiosksPlaceIsListedOnlyAmongSeveral(t *testing.T) {
	w := newManager(t, guided(0))
	w.open("places")
	if got := len(w.block("places").Rows); got != 1 {
		t.Errorf("got %d rows, want only the hall", got)
	}
	w.press(controls.AddID + "kiosks")
	if got := len(w.block("places").Rows); got != 3 {
		t.Errorf("got %d rows, want the hall and two places", got)
	}
}
