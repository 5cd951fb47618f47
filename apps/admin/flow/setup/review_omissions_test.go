package setup

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/setup/changes"
	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/guide"
	"okienko/apps/admin/flow/setup/live"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

// officeKinds has the kinds of office that the guide offers. The last begins without departments.
var officeKinds = []string{"town_hall", "county", "own"}

// guided is an office as the guide makes it, of each kind.
func guided(kind int) plan.Plan {
	g := guide.Answers{Name: "Urząd Gminy", Kind: officeKinds[kind]}
	if g.Kind == "own" {
		g.AddedDepartments = append(g.AddedDepartments, map[string]string{"name.pl": "Obsługa", "first_service.pl": "Sprawa", "letters": "A", "minutes": "10", "desks": "1", "site": "main"})
	}
	return g.Compose()
}

// A name is all that a new service needs: residents find it, and a clerk calls them.
func TestANewServiceJustWorks(t *testing.T) {
	for kind := range officeKinds {
		w := newManager(t, guided(kind))
		w.open("services")
		w.press(controls.AddID + "services")
		n := len(w.draft().Services) - 1
		w.write(forms.ItemPath("services", n)+".name.pl", "Karta parkingowa")
		if notes := w.m.draft.Omissions(); len(notes) > 0 {
			t.Errorf("%s: got the lacks %+v, want none", officeKinds[kind], notes)
		}
		w.apply()
		p := &w.office.Queue.Plan
		if !p.Served("karta-parkingowa") || !edit.OnMenu(p.Menu, "karta-parkingowa") {
			t.Errorf("%s: no desk or no tile: %+v", officeKinds[kind], p)
		}
		w.execute(queue.OpenDay{Date: "2026-11-23", Opens: morning - 1, Closes: morning + 20_000_000})
		w.execute(queue.IssueTicket{Ticket: "00112233445566778899aabbccddeeff", Service: "karta-parkingowa", Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "pl"})
	}
}

// Whoever chooses another department for it gets its desks, its page and its numbers.
func TestANewServiceFollowsItsDepartment(t *testing.T) {
	w := newManager(t, guided(0))
	w.open("services")
	w.press(controls.AddID + "services")
	n := len(w.draft().Services) - 1
	w.pick(forms.ItemPath("services", n)+".department", "registry")
	s := w.draft().Services[n]
	if s.Department != "registry" || s.Series != "C" {
		t.Errorf("got the service %+v, want it in the registry with series C", s)
	}
	for _, d := range w.draft().Desks {
		if d.Offers(s.ID) != (d.Department == "registry") {
			t.Errorf("desk %d of %s serves it: %v, want only the registry's desks", d.Number, d.Department, d.Offers(s.ID))
		}
	}
}

// The form of a service says which desks serve it, and changes that.
func TestDesksAreChosenOnTheFormOfAService(t *testing.T) {
	w := newManager(t, town())
	w.open("services")
	field := "services[0].served_at"
	if got := w.selected(field); got != "1, 2" {
		t.Errorf("got the desks %q, want 1, 2", got)
	}
	w.pick(field, "d1")
	w.pick(field, "d4")
	if got := w.selected(field); got != "2, 4" {
		t.Errorf("got the desks %q, want 2, 4", got)
	}
	if n := len(changes.Between(w.base(), w.draft(), w.m.office.Activity, "en")); n != 2 {
		t.Errorf("got %d changes, want one for each of two desks", n)
	}
}

// What a thing still needs stands on top of its page, beside it in the list, and among
// the changes. Applying it asks once.
func TestWhatIsMissingIsSaid(t *testing.T) {
	w := newManager(t, town())
	w.open("services")
	w.row("services[2]")
	w.pick("services[2].served_at", "d3")
	if top := w.block("lacks_desk"); top.Text.Key != "setup.lack.desk" {
		t.Errorf("got the note %+v, want the warning that no desk serves it", top)
	}
	if r := w.table().Rows[2]; !r.Warn || r.Cells[0].Text.Key != "setup.lack_short.desk" {
		t.Errorf("got the row %+v, want the warning that no desk serves it", r)
	}
	before := len(w.sent)
	w.press(changesID, applyID)
	if r := w.block(changesTableID).Rows[0]; len(w.sent) > before || w.page().Line.Text.Key != "setup.line_apply_again" || r.Cells[0].Text.Key != "setup.lack_short.desk" {
		t.Fatalf("got the intents %v, the notice %q and the row %+v, want no intent, a question and the lack", w.sent[before:], w.statusLine(), r)
	}
	w.pick(changesTableID, w.block(changesTableID).Rows[0].ID)
	if !w.table().Rows[2].On {
		t.Error("the line does not lead to the service")
	}
	w.press(changesID, applyID) // something was done between
	if len(w.sent) > before {
		t.Fatal("apply does not ask again after other input")
	}
	w.apply()
	if w.office.Queue.Plan.Served("tax") {
		t.Error("the service is still served after the change was applied")
	}
}

// Changes are dropped by the second press, and only if nothing else came between.
func TestChangesAreDropped(t *testing.T) {
	w := newManager(t, town())
	w.edit(func(d *plan.Plan) { d.Name.PL = "Inny" })
	w.press(discardID)
	w.update(page.Picked{ID: "nowhere"})
	w.press(discardID)
	if !w.m.HasChanges() {
		t.Fatal("the changes were discarded although other input came between the presses")
	}
	w.press(discardID)
	if w.m.HasChanges() {
		t.Errorf("the changes are still there: %s", w.statusLine())
	}
}

// Nobody may serve everything because the only thing that they may serve is taken out.
func TestWhoServesOneThingAlone(t *testing.T) {
	p := town()
	p.People = []plan.Person{{ID: "anna", Name: "Anna", Grants: []plan.Grant{{Role: plan.Manager}}, Serves: []plan.ServiceID{"id-card"}}}
	w := newManager(t, p)
	w.open("services")
	w.press(removeID)
	if w.m.HasChanges() || w.m.nav.StatusLine().Text.Key != "setup.stays_served_only" {
		t.Errorf("got changed %v and the notice %+v, want a refusal", w.m.HasChanges(), w.m.nav.StatusLine())
	}
	w.edit(func(d *plan.Plan) { d.People[0].Serves = []plan.ServiceID{"id-card", "pay"} })
	w.press(removeID)
	if _, there := w.draft().Service("id-card"); there {
		t.Errorf("the service was not removed: %+v", w.m.nav.StatusLine())
	}
}

// A new desk serves its department, and another one after it was moved there.
func TestANewDeskServesItsDepartment(t *testing.T) {
	w := newManager(t, guided(0))
	w.edit(func(d *plan.Plan) { d.Desks[len(d.Desks)-1].Services = d.Desks[0].Services })
	w.open("desks")
	w.row(forms.ItemPath("desks", len(w.draft().Desks)-1))
	w.press(controls.AddID + "desks")
	n := len(w.draft().Desks) - 1
	for _, department := range []plan.DepartmentID{"business", "taxes"} {
		if d := w.draft().Desks[n]; len(d.Services) == 0 || len(d.Services) != forms.ServiceCounts(w.draft())[department] || !d.Offers(edit.ServicesOf(w.draft(), department)[0]) {
			t.Errorf("in %s the desk serves %v, want that department's services", department, d.Services)
		}
		w.pick(forms.ItemPath("desks", n)+".department", "taxes")
	}
}

// TestADeskThatIsUsedGetsAnotherNumber: people may be on their way to the old one.
func TestADeskThatIsUsedGetsAnotherNumber(t *testing.T) {
	was, is := town(), town()
	is.Desks[1].Number = 99
	for clerk, want := range map[string]string{"Anna": "Desk number. Anna works here.", "": "Desk number"} {
		activity := live.Activity{Clerks: map[plan.DeskID]string{is.Desks[1].ID: clerk}}
		if all := changes.Between(&was, &is, activity, "en"); len(all) != 1 || i18n.Localize("en", all[0].Detail) != want {
			t.Errorf("with the clerk %q: got the changes %+v, want %q", clerk, all, want)
		}
	}
}

// Of tiles it is said where they will stand, and a line leads there.
func TestWhereATileWillBeIsSaid(t *testing.T) {
	old, next := town(), town()
	next.Menu = []plan.MenuItem{{Service: "tax"}, {Service: "id-card"}, {Name: edit.Others, Items: []plan.MenuItem{
		{Name: plan.Names{PL: "Kasa"}, Items: []plan.MenuItem{{Service: "pay"}}},
	}}}
	var told []string
	for _, c := range changes.Between(&old, &next, live.Activity{}, "pl") {
		told = append(told, c.Path+" "+i18n.Localize("pl", c.Item)+": "+i18n.Localize("pl", c.Detail))
	}
	want := []string{
		"menu[1] Sprawa: Dowód osobisty: kafelek na pierwszej stronie", "menu Sprawa: Paszport: bez kafelka",
		"menu[2] Sprawa: Wpłata: kafelek: Inne sprawy › Kasa",
	}
	if !slices.Equal(told, want) {
		t.Errorf("got the changes %q, want %q", told, want)
	}
}

// What residents will read in Polish only is among the changes, and what they do already is
// not. Nothing of it holds *Apply* back.
func TestTextsWithoutATranslationAreMentioned(t *testing.T) {
	w := newManager(t, town())
	w.open("services")
	w.write("services[0].bring.pl", "zdjęcie")
	w.press(changesID)
	mentioned := func() (all []string) {
		for _, r := range w.block(changesTableID).Rows {
			if r.Cells[0].Text.Key == "language.only" {
				all = append(all, i18n.Localize("en", r.Text)+", "+i18n.Localize("en", r.Cells[0].Text)+": "+r.Cells[2].Text.Literal)
			}
		}
		return all
	}
	if got := mentioned(); !slices.Equal(got, []string{"Service: Dowód osobisty, only in Polish: zdjęcie"}) {
		t.Errorf("got the rows %q, want only the new text", got)
	}
	w.edit(func(d *plan.Plan) { d.Services[0].Bring[0].EN, d.Services[0].Bring[0].UK = "photo", "фото" })
	if got := mentioned(); got != nil {
		t.Errorf("with translations: got the rows %q, want none", got)
	}
	w.edit(func(d *plan.Plan) { d.Services[0].Bring[0].UK = "" })
	w.apply()
}

// A new name is one change, however many things belong to it.
func TestANewNameIsOneChange(t *testing.T) {
	old, renamed := town(), town()
	renamed.Services[0].Name.PL, renamed.Departments[0].Name.PL = "Dowód", "Ludność"
	if all := changes.Between(&old, &renamed, live.Activity{}, "pl"); len(all) != 2 {
		t.Errorf("got %d changes, want 2: %+v", len(all), all)
	}
}

// Who begins an office in the evening is not told that it is open.
func TestWhatABegunOfficeIs(t *testing.T) {
	for _, c := range []struct {
		day, hour int
		want      string
	}{
		{23, 10, "The office is open."},
		{23, 7, "It is closed now and opens today at 8:00."},
		{23, 18, "It is closed now and opens on 30.11.2026 at 8:00."},
		{25, 12, "It is closed now and opens on Monday at 8:00."},
	} {
		w := newManager(t, plan.Plan{})
		w.update(feed.Tick{Now: queue.At(time.Date(2026, 11, c.day, c.hour, 0, 0, 0, warsaw))})
		w.pick(waysID, exampleID)
		w.executeSent(len(w.sent) - 1)
		if !strings.Contains(w.statusLine(), c.want) {
			t.Errorf("on day %d at %d: got %q, want %q", c.day, c.hour, w.statusLine(), c.want)
		}
	}
}
