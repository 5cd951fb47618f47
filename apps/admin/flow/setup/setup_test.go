package setup

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/changes"
	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/draft"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/live"
	"okienko/apps/admin/listimport"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/officetest"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
	"okienko/test/kit/plantest"
	"okienko/test/kit/property"
)

var warsaw = time.FixedZone("CET", 3600)

// morning is Monday, 23 November 2026, 10:42.
var morning = queue.At(time.Date(2026, 11, 23, 10, 42, 0, 0, warsaw))

// town returns the plan of an office that is open on Mondays.
func town() plan.Plan {
	return officetest.Plan(func(p *plan.Plan) { p.Hours.Week[time.Monday] = calendar.Span{From: 8 * 60, To: 16 * 60} })
}

// manager simulates a user of the pages, together with the window around them and an office that
// adopts their plans. Its methods send the messages that the controls would.
type manager struct {
	t      tester
	m      Model
	office *office.State
	sent   []Intent        // every intent so far, except section.Open
	seq    uint64          // of the last command
	entry  section.NavItem // the selected item of the sidebar
	item   string          // the Item that was last opened
}

// tester is what testing.T and rapid.T have in common.
type tester interface {
	Helper()
	Fatalf(string, ...any)
}

// newManager returns a manager of an office with the plan p, or without a plan if its revision is
// 0.
func newManager(t tester, p plan.Plan) *manager {
	w := &manager{t: t, m: New(Config{Zone: warsaw, Example: town()}), office: office.New()}
	w.office.Machines.Level = office.Level
	if p.Revision > 0 {
		w.execute(queue.AdoptPlan{Plan: p})
	}
	w.sync()
	return w
}

// execute gives a command to the office, and fails the test if it is refused.
func (w *manager) execute(c office.Command) office.Answer {
	w.t.Helper()
	w.seq++
	a := w.office.Apply(office.Envelope{At: morning, Client: "t", Seq: w.seq, Level: office.Level, Command: c}).Answer
	if a.Refusal != nil {
		w.t.Fatalf("refused: %v", a.Refusal)
	}
	return a
}

// sync sends the office's state to the model.
func (w *manager) sync() { w.update(feed.Update{State: w.office, Now: morning}) }

// update passes messages to the model. Like the window, it follows each section.Open that the model
// requests.
func (w *manager) update(msgs ...Msg) {
	for _, msg := range msgs {
		if o, opens := msg.(section.Open); opens {
			w.entry = o.NavItem
			w.item = cmp.Or(o.Item, w.item)
		}
		var intents []Intent
		w.m, intents = Update(w.m, msg, w.env())
		for _, i := range intents {
			if _, opens := i.(section.Open); opens {
				w.update(i)
			} else {
				w.sent = append(w.sent, i)
			}
		}
	}
}

func (w *manager) env() section.Env {
	return section.Env{NavItem: w.entry, Lang: "en", Forbids: func(c interface{ Kind() string }) *queue.Refusal {
		return w.office.Forbids("boss", "boss", c, morning)
	}}
}

func (w *manager) open(part string) {
	w.update(section.Open{NavItem: forms.PartOf(part).NavItem, Item: part})
}

func (w *manager) table() page.Block { return w.page().Left[0] }
func (w *manager) row(id string)     { w.pick(w.table().ID, id) }

// edit changes the draft without using a form.
func (w *manager) edit(change func(*plan.Plan)) {
	w.m.draft.Edit(w.m.office.Time(), change)
	w.m.draft.CountChanges("")
	w.m.editor.Follow(w.m.draft.Plan(), w.m.draft.Plan(), "", false)
}

// applyButton opens the review, and returns its Apply button.
func (w *manager) applyButton() screen.Item {
	w.press(changesID)
	b, _ := w.page().Item(applyID)
	return b
}

func (w *manager) press(ids ...string) {
	for _, id := range ids {
		w.update(page.Pressed{ID: id})
	}
}

func (w *manager) pick(id, row string)   { w.update(page.Picked{ID: id, Row: row}) }
func (w *manager) write(id, text string) { w.update(page.Typed{ID: id, Text: text}) }

// pickChange picks the review's first row about a path.
func (w *manager) pickChange(path string) {
	w.t.Helper()
	rows := w.block(changesTableID).Rows
	i := slices.IndexFunc(rows, func(r page.Row) bool { return strings.HasPrefix(r.ID, path+" ") })
	if i < 0 {
		w.t.Fatalf("got the changes %+v, want one at %s", rows, path)
	}
	w.pick(changesTableID, rows[i].ID)
}

// blur takes the focus away from fields.
func (w *manager) blur(from ...string) {
	for _, id := range from {
		w.update(page.FocusLost{ID: id})
	}
}

// apply opens the review if necessary, presses Apply, and has the office adopt the plan.
func (w *manager) apply() {
	w.t.Helper()
	if it, inForm := w.page().Item(changesID); inForm && !it.Off {
		w.press(changesID)
	}
	before := len(w.sent)
	w.press(applyID)
	w.executeSent(before)
}

// executeSent gives the office the commands in w.sent[from:], and passes the results to the model.
func (w *manager) executeSent(from int) {
	w.t.Helper()
	if len(w.sent) == from {
		w.t.Fatalf("nothing is sent: %s", w.statusLine())
	}
	for _, i := range w.sent[from:] {
		if s, ok := i.(feed.Send); ok {
			a := w.execute(s.Command)
			w.sync()
			w.update(feed.Answered{Tag: s.Tag, Answer: a})
		}
	}
}

// base returns the plan in force, as the model has it.
func (w *manager) base() *plan.Plan { return w.m.draft.Base() }

// draft returns the plan with the unapplied changes.
func (w *manager) draft() *plan.Plan { return w.m.draft.Plan() }

func (w *manager) page() page.Page { return w.m.Page(w.env()) }

func (w *manager) statusLine() string { return i18n.Localize("en", w.page().Line.Text) }

// block returns a block of the current page, and fails the test if there is none.
func (w *manager) block(id string) page.Block {
	w.t.Helper()
	b, ok := w.page().Block(id)
	if !ok {
		w.t.Fatalf("the page %s has no %q", w.page().Name, id)
	}
	return b
}

// Somebody who has just founded an office sees the guide at once, unless the office has a plan.
func TestWhoBeginsAnOfficeIsLedAtOnce(t *testing.T) {
	begin := func(s *office.State) Model {
		m, _ := Update(New(Config{Office: "Urząd Gminy"}), feed.Update{State: s, Now: morning}, section.Env{})
		return m
	}
	if p := begin(office.New()).Page(section.Env{}); p.Name != "guide-1" || p.Left[0].Text.Literal != "Urząd Gminy" {
		t.Errorf("got the first page %s, beginning with %+v, want the guide with the office's name", p.Name, p.Left[0].Text)
	}
	if !begin(newManager(t, town()).office).AtHome() {
		t.Error("an office that has a plan shows the guide")
	}
}

func TestAServiceIsAddedAndTakenBack(t *testing.T) {
	w := newManager(t, town())
	w.open("services")
	w.press(controls.AddID + "services")
	if f := w.block("services[4].name.pl").Error; !f.Empty() || w.table().Rows[4].Warn {
		t.Errorf("before anything is typed: got the fault %v, want none", f)
	}

	w.blur("services[4].name.pl")
	if f := w.block("services[4].name.pl").Error; f.Key != "problem.missing" || !w.table().Rows[4].Warn {
		t.Errorf("without a name: got the fault %v, want that it is missing", f)
	}

	w.write("services[4].name.pl", "Prawo jazdy ")
	w.write("services[4].minutes", "abc")
	if f := w.block("services[4].minutes").Error; !f.Empty() {
		t.Errorf("while typing: got the fault %v, want none", f)
	}
	w.blur("services[4].minutes")
	if f := w.block("services[4].minutes"); f.Error.Key != "problem.below_one" || f.Value != "abc" {
		t.Errorf("got the field %+v, want the typed text with a fault", f)
	}

	w.write("services[4].minutes", "12")
	w.apply()
	s, ok := w.office.Queue.Plan.Service("prawo-jazdy")
	if !ok || s.Name.PL != "Prawo jazdy" || s.Minutes != 12 || s.Department != "civil" || s.Series != "A" {
		t.Fatalf("the office has %+v, want the new service as typed", w.office.Queue.Plan.Services)
	}
	if w.office.Queue.Plan.Revision != 2 || w.m.HasChanges() {
		t.Errorf("got revision %d and changed %t, want 2 and false", w.office.Queue.Plan.Revision, w.m.HasChanges())
	}

	w.press(backID, undoID)
	before := len(w.sent)
	w.press(controls.NextID)
	w.executeSent(before)
	if _, there := w.office.Queue.Plan.Service("prawo-jazdy"); there || w.office.Queue.Plan.Revision != 3 {
		t.Errorf("after undo: got %+v, want revision 3 without the service", w.office.Queue.Plan)
	}
	want := town()
	want.Rules, want.Revision = want.Rules.Filled(), 3
	if got := w.office.Queue.Plan; draft.Differ(got, want) {
		t.Errorf("got  %+v\nwant %+v", got, want)
	}
}

// What is new belongs where the chosen one does, wherever that stands in its list. With
// none chosen the form asks, unless there is one possibility only.
func TestANewThingBelongsWithTheChosenOne(t *testing.T) {
	p := town()
	p.Sites = append(p.Sites, plan.Site{ID: "annex", Name: plan.Names{PL: "Oficyna"}})
	p.Departments[1].Site = "annex"
	p.Halls = append([]plan.Hall{{ID: "there", Site: "annex", Name: plan.Names{PL: "Tam"}}}, p.Halls...)
	p.Kiosks = append([]plan.Kiosk{{ID: "there", Site: "annex"}}, p.Kiosks...)
	for j, s := range p.Services {
		w := newManager(t, p)
		w.open("services")
		w.row(forms.ItemPath("services", j))
		w.press(controls.AddID + "services")
		if got := w.draft().Services[len(p.Services)]; got.Department != s.Department || got.Series != s.Series {
			t.Errorf("beside %s a new service is in %s and has %s, want %s and %s", s.ID, got.Department, got.Series, s.Department, s.Series)
		}
	}
	for j, d := range p.Desks {
		w := newManager(t, p)
		w.open("desks")
		w.row(forms.ItemPath("desks", j))
		w.press(controls.AddID + "desks")
		if got := w.draft().Desks[len(p.Desks)]; got.Department != d.Department {
			t.Errorf("beside %s a new desk is in %s, want %s", d.ID, got.Department, d.Department)
		}
	}
	w := newManager(t, p)
	w.open("departments")
	w.row("departments[1]")
	w.addDepartment("Kultura", "Dotacja")
	w.open("places")
	w.press(controls.AddID + "halls")
	w.row("kiosks[0]")
	w.press(controls.AddID + "kiosks")
	d := w.draft()
	if got := [3]plan.SiteID{d.Departments[len(p.Departments)].Site, d.Halls[len(p.Halls)].Site, d.Kiosks[len(p.Kiosks)].Site}; got != [3]plan.SiteID{"annex", "annex", "annex"} {
		t.Errorf("new things stand in the buildings %v, want the annex", got)
	}

	p.Services, p.Desks = nil, nil
	w.edit(func(d *plan.Plan) { *d = p })
	w.press(backID)
	w.open("services")
	w.press(controls.AddID + "services")
	w.blur("services[0].department")
	if f := w.block("services[0].department").Error; f.Key != "problem.missing" {
		t.Errorf("with nothing selected: got the department's fault %v, want that it is missing", f)
	}
	w.edit(func(d *plan.Plan) { d.Services, d.Departments = nil, p.Departments[:1] })
	w.press(controls.AddID + "services")
	if got := w.draft().Services[0].Department; got != p.Departments[0].ID {
		t.Errorf("got the department %q, want the only one", got)
	}
}

func TestSomebodyWaitsForAService(t *testing.T) {
	w := newManager(t, town())
	w.execute(queue.OpenDay{Date: "2026-11-23", Opens: morning - 1, Closes: morning + 20_000_000})
	w.execute(queue.IssueTicket{Ticket: queue.TicketID(strings.Repeat("ab", 16)), Service: "tax", Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "pl"})
	w.sync()
	w.open("services")
	w.row("services[2]")
	w.press(removeID)
	if w.m.HasChanges() || w.statusLine() == "" {
		t.Errorf("got the notice %q, want a refusal to remove the service", w.statusLine())
	}
	// What others draft all the same stops before it is given to the office.
	w.edit(func(d *plan.Plan) { edit.RemoveService(d, "tax") })
	w.press(changesID, applyID)
	if len(w.sent) > 0 || w.page().Line.Severity != page.Warning {
		t.Errorf("got the intents %v, want none and a warning", w.sent)
	}
}

func TestADepartmentStaysWhileSomethingBelongsToIt(t *testing.T) {
	w := newManager(t, town())
	w.open("departments")
	w.press(removeID)
	if w.m.HasChanges() {
		t.Error("a department with services is gone")
	}
}

// Others may change the office while somebody works on a draft.
func TestTwoManagersAtOnce(t *testing.T) {
	w := newManager(t, town())
	w.open("services")
	w.write("services[0].minutes", "25")
	other := edit.Clone(w.office.Queue.Plan)
	other.Revision, other.Name.PL = 2, "Inny Urząd"
	w.execute(queue.AdoptPlan{Plan: other})
	w.sync()
	if w.statusLine() == "" {
		t.Error("no notice says that the office has changed")
	}
	w.apply()
	p := w.office.Queue.Plan
	if p.Revision != 3 || p.Name.PL != "Inny Urząd" || p.Services[0].Minutes != 25 {
		t.Errorf("got %+v, want both changes in revision 3", p)
	}
}

func TestWhatIsWrongIsNotApplied(t *testing.T) {
	w := newManager(t, town())
	w.open("services")
	w.write("services[0].minutes", "999")
	w.press(changesID, applyID)
	if len(w.sent) > 0 {
		t.Fatal("an invalid plan is sent")
	}
	rows := w.block(changesTableID).Rows
	if len(rows) < 2 || !rows[0].Warn || rows[0].Cells[0].Text.Literal != "Minutes per visit: Enter a number from 1 to 240." {
		t.Errorf("got the rows %+v, want the problem first, with its field", rows)
	}
	w.pick(changesTableID, rows[0].ID)
	if w.block("services[0].minutes").Error.Empty() {
		t.Error("the line does not lead to the field")
	}
}

// TestEveryChangeIsTold for any two plans; TestEachFieldOfAPlanIsOnAForm has each field alone.
func TestEveryChangeIsTold(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		a, b := plantest.Any(t), plantest.Any(t)
		b.Revision = a.Revision
		told := len(changes.Between(&a, &b, live.Activity{}, "pl")) > 0
		if told != draft.Differ(a, b) {
			t.Fatalf("got changes listed: %t, want them exactly if the plans differ:\n%+v\n%+v", told, a, b)
		}
		if len(changes.Between(&a, &a, live.Activity{}, "pl")) > 0 {
			t.Fatal("a plan compared with itself has changes")
		}
	})
}

// A person may press, type and pick anything: the pages always stand, and what
// is applied is a plan that the office takes.
func TestAnyWayThroughThePages(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		w := newManager(t, plantest.Any(t))
		w.open(rapid.SampledFrom(forms.Parts).Draw(t, "part").ID)
		for range rapid.IntRange(1, 15).Draw(t, "steps") {
			p := w.page()
			acts := []func(){func() { w.update(section.Open{NavItem: rapid.SampledFrom(forms.Parts).Draw(t, "entry").NavItem}) }}
			for _, it := range p.Items() {
				if !it.Off {
					acts = append(acts, func() { w.press(it.ID) })
				}
			}
			for _, b := range p.Blocks() {
				switch b.Kind {
				case page.Field:
					text := rapid.SampledFrom([]string{"", "7", "8-16", "Nowy", "X", "24.12.2026", "B"}).Draw(t, "text")
					acts = append(acts, func() { w.write(b.ID, text) }, func() { w.update(page.Chose{ID: b.ID, Option: 1}) })
				case page.Choice:
					for i := range b.Options {
						acts = append(acts, func() { w.update(page.Chose{ID: b.ID, Option: i}) })
					}
				case page.Check, page.Fold:
					acts = append(acts, func() { w.press(b.ID) })
				case page.Table, page.Select:
					for _, r := range b.Rows {
						acts = append(acts, func() { w.pick(b.ID, r.ID) })
					}
				}
			}
			before := len(w.sent)
			acts[rapid.IntRange(0, len(acts)-1).Draw(t, "act")]()
			if len(w.sent) > before {
				if _, sends := w.sent[before].(feed.Send); sends {
					w.executeSent(before)
				}
			}
			for _, b := range w.page().Blocks() {
				if text := i18n.Localize("en", b.Text); strings.Contains(text, "setup.") {
					t.Fatalf("a catalogue key is shown in place of its text: %s", text)
				}
			}
		}
	})
}

// A file with appointments is adopted only once the new office has its feature level.
func TestTheGuideGivesWayToAnOfficeFile(t *testing.T) {
	w := newManager(t, plan.Plan{})
	w.pick(waysID, guideID)
	w.execute(queue.AdoptPlan{Plan: town()})
	w.sync()
	if w.m.nav.Current() != homePageID {
		t.Errorf("the page is %s, want the first", w.m.nav.Current())
	}
}

func TestTheExampleIsOneTouchAway(t *testing.T) {
	w := newManager(t, plan.Plan{})
	w.pick(waysID, exampleID)
	w.executeSent(0)
	if len(w.office.Queue.Plan.Services) != 4 {
		t.Errorf("got %+v, want the example's four services", w.office.Queue.Plan)
	}
}

// What was not applied when the window was closed is there again at the next start, also
// when others have changed the office since; what was applied is not.
func TestChangesThatWaitOutliveTheWindow(t *testing.T) {
	w := newManager(t, town())
	var disk []byte
	closed := func() {
		m, last := w.m.SaveDrafts()
		for _, i := range append(w.sent, last...) {
			if k, ok := i.(SaveDrafts); ok {
				disk, _ = json.Marshal(k.Drafts)
			}
		}
		w.m, w.sent = m, nil
	}
	opened := func() {
		t.Helper()
		var d Drafts
		if err := json.Unmarshal(disk, &d); err != nil {
			t.Fatal(err)
		}
		w.m = New(Config{Zone: warsaw, Drafts: d})
		w.update(feed.Tick{Now: morning})
		if len(w.sent) > 0 {
			t.Fatalf("before the office answers the window asks for %v, want nothing", w.sent)
		}
		w.sync()
	}

	w.open("services")
	w.write("services[0].minutes", "24")
	w.update(feed.Tick{Now: morning}) // should the power fail
	w.write("services[0].minutes", "25")
	closed()
	opened()
	if w.draft().Services[0].Minutes != 25 || w.statusLine() != "Your changes from last time are not applied yet." {
		t.Fatalf("the change is lost: %s", w.statusLine())
	}
	if all := changes.Between(w.base(), w.draft(), live.Activity{}, "en"); len(all) != 1 {
		t.Errorf("got the changes %+v, want one", all)
	}

	closed()
	other := edit.Clone(w.office.Queue.Plan)
	other.Revision, other.Name.PL = 2, "Inny Urząd"
	w.execute(queue.AdoptPlan{Plan: other})
	opened()
	if w.draft().Name.PL != "Inny Urząd" || w.draft().Services[0].Minutes != 25 {
		t.Fatalf("of two changes one is lost: %+v", w.draft())
	}

	w.apply()
	closed()
	opened()
	if w.m.HasChanges() {
		t.Error("applied changes came back as a draft")
	}

	w.open("services")
	w.write("services[0].minutes", "a quarter")
	closed()
	opened()
	w.press(changesID)
	if rows := w.block(changesTableID).Rows; len(rows) != 1 || rows[0].Cells[2].Text.Literal != "a quarter" {
		t.Errorf("got the rows %+v, want one with the invalid text", rows)
	}
}

func TestReadingAFileIsShownAndCanBeStopped(t *testing.T) {
	w := newManager(t, town())
	other := town()
	other.Name.PL = "Inny"

	w.update(page.FileChosen{ID: importID, Path: "/home/old.yaml"})
	if got := i18n.Localize("en", w.page().Line.Text); !strings.HasPrefix(got, "Reading “old.yaml”") {
		t.Errorf("got the line %q, want it to name the file that is being read", got)
	}
	w.press("stop_reading")
	if line := w.page().Line; !line.Text.Empty() {
		t.Errorf("got the line %v after stopping, want none", line)
	}

	w.update(page.FileChosen{ID: importID, Path: "/home/new.yaml"}, FileRead{Path: "/home/old.yaml", Plan: other})
	if w.m.HasChanges() {
		t.Error("the stopped file was imported in place of the new one")
	}
	w.update(FileRead{Path: "/home/new.yaml", Plan: other})
	if !w.m.HasChanges() || w.page().Line.Action.ID != "" {
		t.Errorf("got changes %t and the line %v, want the new file imported", w.m.HasChanges(), w.page().Line)
	}
}

func TestAFileWithMistakesChangesNothing(t *testing.T) {
	w := newManager(t, town())
	w.update(page.FileChosen{ID: importID, Path: "/office.yaml"})
	if w.sent[len(w.sent)-1] != (ReadFile{Path: "/office.yaml"}) {
		t.Fatalf("got the intents %v, want ReadFile", w.sent)
	}
	w.update(FileRead{Path: "/office.yaml", Errors: []FileError{{Line: 3, Column: 7, Messages: []phrase.Text{phrase.T("mistake.unknown_key", "Key", "nmae"), phrase.T("mistake.did_you_mean", "Name", "name")}, LineText: "nmae: x"}}})
	if got := w.block("mistake-0").Text.Literal; got != "line 3, column 7: There is no key “nmae” here. Did you mean “name”?" || w.m.HasChanges() {
		t.Errorf("got the mistake %q, want its place, what is wrong and the remedy", got)
	}
	p := town()
	p.Name.PL = "Inny"
	w.press(controls.NextID)
	w.update(FileRead{Path: "/office.yaml", Plan: p})
	w.apply()
	if got := w.office.Queue.Plan; got.Name.PL != "Inny" || got.Revision != 2 {
		t.Errorf("got %+v, want the file's plan as revision 2", got)
	}
}

func TestAListIsCorrectedInItsPreview(t *testing.T) {
	w := newManager(t, town())
	w.open("services")
	w.press(pasteID)
	copied, err := listimport.Read([]byte("Gdzie\tKto\nKasa\tEwa Lis\n"))
	if err != nil {
		t.Fatal(err)
	}
	w.update(FileRead{Sheets: copied})
	pick := func(id string, option int) { w.update(page.Picked{ID: id, Row: w.block(id).Rows[option].ID}) }
	pick("list_subject", 1)
	w.press("list_headings")
	pick("list_column:1", 0)
	if rows := w.block("lines").Rows; len(rows) != 2 || rows[0].Text.Literal != "Gdzie" || rows[1].Text.Literal != "Ewa Lis" {
		t.Fatalf("the preview has %+v, want a column that is left out and Ewa Lis", rows)
	}
	before := w.draft()
	w.press(controls.NextID)
	if len(w.draft().People) != len(before.People)+1 || len(w.draft().Services) != len(before.Services) {
		t.Errorf("the draft has the people %+v and %d services, want one more person only", w.draft().People, len(w.draft().Services))
	}
}

func TestAListBecomesChanges(t *testing.T) {
	w := newManager(t, town())
	w.update(page.FileChosen{ID: importID, Path: "/office.yaml"})
	w.press(pasteID)
	if w.sent[len(w.sent)-1] != (ReadCopied{}) {
		t.Fatalf("got the intents %v, want ReadCopied", w.sent)
	}
	w.update(FileRead{Errors: []FileError{{Messages: []phrase.Text{phrase.T(string(listimport.Empty))}}}})
	if w.m.nav.Current() != homePageID || w.m.nav.StatusLine().Text.Key != string(listimport.Empty) {
		t.Errorf("got the notice %v, want that nothing was copied", w.m.nav.StatusLine())
	}
	copied, err := listimport.Read([]byte("Sprawa\tMinuty\tStanowisko\nKarta parkingowa\t15\t1\nDziennik budowy\tdługo\t\n"))
	if err != nil {
		t.Fatal(err)
	}
	w.press(pasteID)
	w.update(FileRead{Sheets: copied})
	rows := w.block("lines").Rows
	if len(rows) != 2 || !rows[0].Warn || rows[0].Text.Literal != "Dziennik budowy" || w.m.HasChanges() {
		t.Errorf("got the rows %+v, want two, the one with a warning first", rows)
	}
	before := len(w.draft().Services)
	w.press(controls.NextID)
	if w.m.nav.Current() != reviewPageID || len(w.draft().Services) != before+2 || len(w.office.Queue.Plan.Services) != before {
		t.Errorf("got %d services in the draft, want %d, under review", len(w.draft().Services), before+2)
	}
}

// TestAListIsPastedWhereItBelongs: on the page itself, with headings or without, and Enter
// leads on to the changes and through them.
func TestAListIsPastedWhereItBelongs(t *testing.T) {
	w := newManager(t, town())
	paste := func(text string) {
		t.Helper()
		if it, there := w.page().Item(pasteID); !there || it.Value != page.PasteKey {
			t.Fatalf("nothing can be pasted: %+v", it)
		}
		w.press(pasteID)
		if w.sent[len(w.sent)-1] != (ReadCopied{}) {
			t.Fatalf("got the intents %v, want ReadCopied", w.sent)
		}
		sheets, err := listimport.Read([]byte(text))
		if err != nil {
			t.Fatal(err)
		}
		w.update(FileRead{Sheets: sheets})
	}
	w.open("services")
	w.row("services[1]")
	paste("Karta parkingowa\nZapytać o sprawę, inną\n")
	if rows := w.block("lines").Rows; len(rows) != 2 || w.page().Focus != controls.NextID {
		t.Fatalf("got the rows %+v and the focus on %s, want two rows and the next button", rows, w.page().Focus)
	}
	w.press(backID)
	if w.m.nav.Current() != homePageID || !w.table().Rows[1].On {
		t.Fatalf("back leads to %s %v, want the same service's form", w.m.nav.Current(), w.m.editor.Position())
	}
	paste("Karta parkingowa\nZapytać o sprawę, inną\n")
	w.press(controls.NextID)
	all := w.draft().Services
	if last := all[len(all)-1]; last.Name.PL != "Zapytać o sprawę, inną" || last.Department != all[1].Department || w.page().Focus != applyID {
		t.Errorf("got the service %+v and the focus on %s, want the pasted one and apply", last, w.page().Focus)
	}
	w.open("people")
	paste("Ewa Lis\nJan Nowak")
	w.press(controls.NextID)
	if got := w.draft().People; len(got) != 2 || got[1].Name != "Jan Nowak" || w.page().Focus != changesTableID {
		t.Errorf("got the people %+v and the focus on %s, want two and the table of changes", got, w.page().Focus) // nobody runs the office yet
	}
}

// TestANameIsJudgedAsItIsTyped: with what neither kiosk nor paper can show, and once there is
// no room for it.
func TestANameIsJudgedAsItIsTyped(t *testing.T) {
	w := newManager(t, town())
	w.open("services")
	w.update(page.Chose{ID: "services[0].name.pl", Option: 1})
	for text, want := range map[string]string{
		"Żłobek 👶": "Remove the character after “Żłobek”: it cannot be printed.", "👶": "Remove the first character: it cannot be printed.",
		strings.Repeat("ą", plan.MaxText+1): "This is too long. There is room for 140 characters.", strings.Repeat("ą", plan.MaxText): "",
	} {
		w.write("services[0].name.en", text)
		if got := i18n.Localize("en", w.block("services[0].name.en").Error); got != want {
			t.Errorf("%.10q: got the fault %q, want %q", text, got, want)
		}
	}
	w.write("services[0].name.en", "Crèche 👶")
	w.press(changesID)
	if rows := w.block(changesTableID).Rows; !rows[0].Warn || !strings.HasPrefix(rows[0].Cells[0].Text.Literal, "Name: Remove the character") {
		t.Errorf("got the rows %+v, want a warning about the character first", rows)
	}
}

// TestApplyIsGreyRightByRight: somebody who may change the hours alone can apply those,
// and is told what else they may not.
func TestApplyIsGreyRightByRight(t *testing.T) {
	p := town()
	p.Roles = append(p.Roles, plan.Role{ID: "hours", Name: plan.Names{PL: "Godziny"}, Rights: []plan.Right{plan.EditHours}})
	p.People = []plan.Person{
		{ID: "anna", Name: "Anna", Grants: []plan.Grant{{Role: plan.Manager}}},
		{ID: "jan", Name: "Jan", Grants: []plan.Grant{{Role: "hours"}}},
	}
	w := newManager(t, p)
	w.office.People = people.State{
		PINs:     []people.PIN{{Person: "anna"}, {Person: "jan"}},
		SignedIn: []people.Presence{{Person: "jan", Machine: "boss", Client: "boss", Since: morning}},
	}
	apply := func(off bool, says string) {
		t.Helper()
		w.press(changesID)
		it, there := w.page().Item(applyID)
		b, said := w.page().Block("no_right")
		if !there || it.Off != off || it.Primary == off || said != off || i18n.Localize("en", b.Text) != says {
			t.Errorf("apply is %+v, and says %q, want disabled %t and %q", it, i18n.Localize("en", b.Text), off, says)
		}
	}
	w.edit(func(d *plan.Plan) { d.Hours.Week[time.Tuesday] = d.Hours.Week[time.Monday] })
	apply(false, "")
	w.edit(func(d *plan.Plan) { d.Services[0].Minutes += 5 })
	apply(true, "You may not change services and desks. Ask the manager.")
	w.edit(func(d *plan.Plan) { d.Services[0].Minutes -= 5 })
	apply(false, "")
	w.edit(func(d *plan.Plan) { d.People = d.People[:1] })
	apply(true, "You may not change the staff list or PINs. Ask the manager.")
	w.press(discardID)
	if line := w.statusLine(); line != "2 changes will be lost. Press again to discard them." || !w.m.draft.Differs() {
		t.Errorf("after one press: got the notice %q, want a question", line)
	}
	w.press(discardID)

	w.office.Queue.Previous = edit.Clone(w.office.Queue.Plan)
	w.office.Queue.Previous.Services[0].Minutes++
	w.office.Queue.Plan.Revision++
	w.sync()
	w.press(undoID)
	if it, _ := w.page().Item(controls.NextID); !it.Off {
		t.Error("the last change can be taken back without the right")
	}
}

// The first reason of an office's own stands behind the usual ones, which would
// vanish unseen otherwise; and what will change says so.
func TestReasonsOfTheOffice(t *testing.T) {
	w := newManager(t, town())
	w.open("reasons")
	w.press(controls.AddID + "park_reasons")
	w.blur("park_reasons[3].name.pl")
	if f := w.block("park_reasons[3].name.pl").Error; f.Key != "problem.missing" {
		t.Errorf("without a name: got the fault %v, want that it is missing", f)
	}
	w.write("park_reasons[3].name.pl", "Po wniosek")
	w.press(controls.AddID + "break_reasons")
	w.write("break_reasons[0].name.pl", "Szkolenie")
	w.pick("break_reasons[0].break_kind", string(queue.BackOffice))
	var told []string
	for _, c := range changes.Between(w.base(), w.draft(), w.m.office.Activity, "en") {
		told = append(told, i18n.Localize("en", c.Item)+": "+i18n.Localize("en", c.Detail))
	}
	if len(told) != 5 || !strings.Contains(told[0], "For papers") || !strings.Contains(told[4], "Szkolenie") {
		t.Errorf("got the changes %q, want the usual reasons and both new ones", told)
	}
	w.apply()
	p := w.office.Queue.Plan
	want := plan.Reason{ID: "po-wniosek", Name: plan.Names{PL: "Po wniosek"}}
	if len(p.ParkReasons) != 4 || p.ParkReasons[0].ID != "papers" || p.ParkReasons[0].Name.UK != "По документи" || p.ParkReasons[3] != want {
		t.Errorf("got the parking reasons %+v, want the usual ones and then %+v", p.ParkReasons, want)
	}
	if r := p.BreakReasons; len(r) != 1 || r[0].ID != "szkolenie" || !r[0].Work {
		t.Errorf("got the break reasons %+v, want the new one, as work", r)
	}
}

// TestAFormLeadsToWhatWillChange before anything is applied, and the days are in order then.
func TestAFormLeadsToWhatWillChange(t *testing.T) {
	p := town()
	p.Hours.Closures = []calendar.Closure{{Date: calendar.Date{Year: 2026, Month: 12, Day: 1}, Reason: "Remanent"}}
	w := newManager(t, p)
	w.addDayOff("30.11.2026")
	if _, there := w.page().Item(applyID); there {
		t.Error("apply is offered before the review")
	}
	w.press(changesID)
	if len(w.sent) > 0 || len(w.block(changesTableID).Rows) != 1 {
		t.Fatalf("got the intents %v and the rows %+v, want none and one", w.sent, w.block(changesTableID).Rows)
	}
	w.apply()
	if all := w.office.Queue.Plan.Hours.Closures; len(all) != 2 || all[0].Date.Day != 30 {
		t.Errorf("the office has %+v, want two closures, by date", all)
	}
}

// TestADraftBelongsToWhoMadeIt: another person does not see it, and finds their own.
func TestADraftBelongsToWhoMadeIt(t *testing.T) {
	w := newManager(t, town())
	w.open("services")
	w.write("services[0].minutes", "25")
	minutes := func() int { return w.draft().Services[0].Minutes }
	before := w.base().Services[0].Minutes
	w.m = w.m.ForPerson("anna")
	if minutes() != 25 || w.m.nav.Current() != homePageID {
		t.Fatalf("who takes the first PIN has %d minutes at %s, want 25 on the first page", minutes(), w.m.nav.Current())
	}
	w.m = w.m.ForPerson("").ForPerson("barbara")
	if w.m.HasChanges() || minutes() != before || w.m.nav.Current() != homePageID {
		t.Fatalf("Barbara finds %d minutes at %s, want no draft, on the first page", minutes(), w.m.nav.Current())
	}
	w.write("services[0].minutes", "35")
	w.m = w.m.ForPerson("anna")
	if minutes() != 25 || w.statusLine() != "Your changes from last time are not applied yet." {
		t.Errorf("Anna finds %d minutes: %s, want 25 and the notice of her draft", minutes(), w.statusLine())
	}
	_, sent := w.m.SaveDrafts()
	if len(sent) != 1 {
		t.Fatalf("got the intents %v, want one KeepDrafts", sent)
	}
	w.m = New(Config{Zone: warsaw, Drafts: sent[0].(SaveDrafts).Drafts})
	w.sync()
	if w.m.HasChanges() {
		t.Error("a draft is shown before anybody signs in")
	}
	for who, want := range map[plan.PersonID]int{"anna": 25, "barbara": 35} {
		w.m = w.m.ForPerson(who)
		if minutes() != want {
			t.Errorf("at the next start %s finds %d minutes, want %d", who, minutes(), want)
		}
	}
}

// TestWhatIsTypedWithoutSenseIsNotAppliedAsItWas: a field that makes no sense holds back
// the whole change, also where the draft itself is sound.
func TestWhatIsTypedWithoutSenseIsNotAppliedAsItWas(t *testing.T) {
	p := town()
	p.Hours.Holidays = calendar.HolidayList{Own: true, Days: []calendar.Closure{{Date: calendar.Date{Year: 2026, Month: 12, Day: 1}}}}
	w := newManager(t, p)
	w.open(forms.HolidaysPart)
	w.press(forms.HolidayDays)
	w.update(page.Typed{ID: forms.HolidayDays + "[0].reason", Text: "Remanent"}, page.Typed{ID: forms.HolidayDays + "[0].date", Text: "31.11.2026"})
	w.blur(forms.HolidayDays + "[0].date")
	if b, _ := w.page().Block(forms.HolidayDays + "[0].date"); b.Error.Key != "dates.fault_impossible" {
		t.Errorf("got the error %q, want that November has no such day", b.Error.Key)
	}
	if b := w.applyButton(); !b.Off {
		t.Error("a draft with an invalid date can be applied")
	}
}

// TestAChangeThatShutsTheOfficeTodaySaysSo, and one for another day does not.
func TestAChangeThatShutsTheOfficeTodaySaysSo(t *testing.T) {
	for day, want := range map[int]bool{23: true, 30: false} {
		w := newManager(t, town())
		w.edit(func(d *plan.Plan) {
			d.Hours.Closures = []calendar.Closure{{Date: calendar.Date{Year: 2026, Month: 11, Day: day}}}
		})
		w.press(changesID)
		says := false
		for _, b := range w.page().Blocks() {
			says = says || b.Text.Key == "setup.changes_close_today"
		}
		if says != want {
			t.Errorf("a closure on the %dth: got a warning %v, want %v", day, says, want)
		}
	}
}

// TestWhatIsNotUnderstoodStays: hours that make no sense are still there when somebody comes
// back to the form, and hold back every change until they are mended.
func TestWhatIsNotUnderstoodStays(t *testing.T) {
	w := newManager(t, town())
	w.open("week")
	w.write("office.hours.mon", "rano")
	w.press(changesID)
	if !slices.ContainsFunc(w.block(changesTableID).Rows, func(r page.Row) bool { return r.Cells[2].Text.Literal == "rano" && r.Warn }) {
		t.Errorf("nothing says what is to be mended: %+v", w.block(changesTableID).Rows)
	}
	w.open("services")
	w.write("services[0].minutes", "7")
	sent := len(w.sent)
	w.press(changesID, applyID)
	if len(w.sent) != sent || w.page().Top[0].Text.Key != "setup.changes_problems" {
		t.Errorf("got the intents %v under %+v, want none and a warning", w.sent[sent:], w.page().Top)
	}
	w.pickChange("office.hours.mon")
	if b := w.block("office.hours.mon"); b.Value != "rano" || b.Error.Empty() {
		t.Errorf("the field has %+v, want the typed text with a fault", b)
	}
	w.write("office.hours.mon", "od 9 do 17")
	w.apply()
	if p := w.office.Queue.Plan; p.Hours.Week[time.Monday].String() != "09:00-17:00" || p.Services[0].Minutes != 7 {
		t.Errorf("the office has %v, %d, want 9 to 17 on Monday and 7 minutes", p.Hours.Week, p.Services[0].Minutes)
	}
}

// TestNothingWrittenMeansTheOpposite: no tickets a day are not any number of them, and a matter
// that is closed on its last day is not open with the office.
func TestNothingWrittenMeansTheOpposite(t *testing.T) {
	w := newManager(t, town())
	w.open("services")
	w.press(moreID)
	w.write("services[0].quota", "0")
	w.blur("services[0].quota")
	if b := w.block("services[0].quota"); b.Value != "0" || b.Error.Key != "problem.below_one" {
		t.Errorf("the quota is %+v, want the typed 0 with a fault", b)
	}
	w.write("services[0].quota", "")
	w.press("services[0].own_hours")
	w.write("services[0].hours.mon", "")
	w.blur("services[0].hours.mon")
	if b := w.block("services[0].hours.mon"); b.Error.Key != "setup.line_never_open" || w.draft().Services[0].Hours == (calendar.Week{}) {
		t.Errorf("the last day is %+v, the hours are %v, want a fault and the hours kept", b, w.draft().Services[0].Hours)
	}
	w.write("services[0].hours.tue", "9-12")
	if h := w.draft().Services[0].Hours; h != (calendar.Week{time.Tuesday: {From: 9 * 60, To: 12 * 60}}) || len(w.m.draft.InvalidInputs()) > 0 {
		t.Errorf("got the hours %v and the invalid texts %v, want only Tuesday and none", h, w.m.draft.InvalidInputs())
	}
}

// TestWhatIsNotUnderstoodStaysWithItsThing wherever that goes, and goes with it.
func TestWhatIsNotUnderstoodStaysWithItsThing(t *testing.T) {
	w := newManager(t, town())
	w.open("services")
	w.row("services[1]")
	w.write("services[1].minutes", "ok. 5")
	w.press(upID)
	if b := w.block("services[0].minutes"); b.Value != "ok. 5" || b.Error.Empty() {
		t.Errorf("after moving up: got the field %+v, want the typed text with a fault", b)
	}
	w.row("services[1]")
	if b := w.block("services[1].minutes"); !b.Error.Empty() {
		t.Errorf("its neighbour has %+v, want no fault", b)
	}
	others := edit.Clone(w.office.Queue.Plan)
	others.Revision++
	others.Services = append([]plan.Service{{ID: "new", Department: others.Services[0].Department, Name: plan.Names{PL: "Nowa"}, Series: others.Services[0].Series, Minutes: 5}}, others.Services...)
	w.execute(queue.AdoptPlan{Plan: others})
	w.sync()
	if i := slices.IndexFunc(w.draft().Services, func(s plan.Service) bool { return s.ID == others.Services[2].ID }); w.m.draft.InvalidInputs()[0].Field != forms.ItemPath("services", i)+".minutes" {
		t.Errorf("after a change by others it stands in %s, not %d", w.m.draft.InvalidInputs()[0].Field, i)
	}
	w.press(discardID, discardID)
	if w.m.HasChanges() || len(w.m.draft.InvalidInputs()) > 0 {
		t.Errorf("after discarding: got the typed texts %+v, want none", w.m.draft.InvalidInputs())
	}
}

func TestASeriesThatGoesSaysThatItsTicketsStay(t *testing.T) {
	w := newManager(t, town())
	w.open("numbers")
	w.write("series[0].letters", "K")
	w.press(changesID)
	rows := w.block(changesTableID).Rows
	if !slices.ContainsFunc(rows, func(r page.Row) bool {
		return r.Glyph == "cross" && strings.Contains(i18n.Localize("en", r.Cells[0].Text), "keep the tickets")
	}) {
		t.Errorf("the changes are %v, want one that says the tickets stay", rows)
	}
}
