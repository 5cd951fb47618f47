package setup

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"okienko/apps/admin/flow/calendareditor"
	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/holidayfile"
	"okienko/apps/admin/flow/setup/listform"
	"okienko/apps/admin/flow/setup/planeditor"
	"okienko/apps/admin/listimport"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

func closureOf(id plan.EntryID, services ...plan.ServiceID) plan.CalendarEntry {
	return plan.CalendarEntry{ID: id, What: plan.Closed, When: inWeeks(1), Who: plan.Subjects{Services: services}}
}

func leaveAt(id plan.EntryID, desk plan.DeskID) plan.CalendarEntry {
	return plan.CalendarEntry{ID: id, What: plan.Away, When: inWeeks(2), Who: plan.Subjects{Desks: []plan.DeskID{desk}}}
}

// withColleague sits in an office whose calendar has the entries "first" and "leave".
func withColleague(t *testing.T) *manager {
	p := town()
	p.Absences = []plan.Absence{{Desk: "d2", From: inWeeks(3).Bounds().From, To: inWeeks(3).Bounds().To}}
	w := newManager(t, p)
	w.execute(queue.SaveEntry{Entry: closureOf("first", "tax")})
	w.execute(queue.SaveEntry{Entry: leaveAt("leave", "d1")})
	w.sync()
	w.open("services")
	return w
}

// replaceFirst has a colleague remove "first" and enter "second". The window does not hear of it yet.
func (w *manager) replaceFirst() {
	w.execute(queue.RemoveEntry{Entry: "first", Version: 1})
	w.execute(queue.SaveEntry{Entry: closureOf("second", "pay")})
}

func (w *manager) loadFile(p plan.Plan) {
	w.update(page.FileChosen{ID: importID, Path: "office.yaml"}, FileRead{Path: "office.yaml", Plan: p})
}

// reopen starts the window anew, with the drafts that it has stored.
func (w *manager) reopen() {
	w.t.Helper()
	_, intents := w.m.SaveDrafts()
	stored, _ := json.Marshal(intents[0])
	var kept SaveDrafts
	if err := json.Unmarshal(stored, &kept); err != nil || strings.Contains(string(stored), `"away"`) || strings.Contains(string(stored), `"absences"`) {
		w.t.Fatalf("got %s (%v), want drafts without absences", stored, err)
	}
	w.m = New(Config{Zone: warsaw, Drafts: kept.Drafts})
	w.sync()
}

func (w *manager) wantCalendar(want ...plan.EntryID) {
	w.t.Helper()
	var got []plan.EntryID
	for _, e := range w.office.Queue.Plan.Calendar {
		got = append(got, e.ID)
	}
	slices.Sort(got)
	if !slices.Equal(got, want) || w.m.HasChanges() || len(w.office.Queue.Plan.Absences) != 1 {
		w.t.Fatalf("got the entries %v, the absences %v and a draft: %t, want %v, one and none", got, w.office.Queue.Plan.Absences, w.m.HasChanges(), want)
	}
}

func TestAColleaguesEntriesOutliveEveryKindOfDraft(t *testing.T) {
	for kind, begin := range map[string]func(*manager){
		"typed": func(w *manager) { w.write("services[0].minutes", "12") },
		"list": func(w *manager) {
			sheets, _ := listimport.Read([]byte("Sprawa\tMinuty\nPaszport\t12\n"))
			w.update(page.FileChosen{ID: listform.ImportListID}, FileRead{Sheets: sheets})
			w.press(controls.NextID)
		},
		"file": func(w *manager) {
			p := edit.Clone(w.office.Queue.Plan)
			p.Services[0].Minutes = 12
			w.loadFile(p)
		},
	} {
		for how, learn := range map[string]func(*manager){"unheard": func(*manager) {}, "heard": (*manager).sync, "closed": (*manager).reopen} {
			t.Run(kind+" "+how, func(t *testing.T) {
				w := withColleague(t)
				begin(w)
				w.replaceFirst()
				learn(w)
				if line := w.page().Line; w.m.draft.ChangeCount() != 1 || !line.Text.Empty() && line.Text.Key != "setup.line_again" {
					t.Errorf("got %d changes and the notice %q, want only the own change", w.m.draft.ChangeCount(), w.statusLine())
				}
				w.apply()
				w.wantCalendar("leave", "second")
			})
		}
	}
}

func TestEntriesAloneMakeNoDraft(t *testing.T) {
	w := withColleague(t)
	exported := w.office.Queue.Plan
	w.replaceFirst()
	w.sync()
	w.wantCalendar("leave", "second")
	w.loadFile(exported)
	w.wantCalendar("leave", "second")
}

func (w *manager) undoChanges(want int) {
	w.t.Helper()
	w.press(undoID)
	if rows := w.block(changesTableID).Rows; len(rows) != want {
		w.t.Fatalf("got the rows %+v, want %d", rows, want)
	}
	before := len(w.sent)
	w.press(controls.NextID)
	w.executeSent(before)
}

func TestUndoLeavesLaterEntries(t *testing.T) {
	w := withColleague(t)
	w.write("services[0].minutes", "12")
	w.apply()
	w.replaceFirst()
	w.sync()
	w.undoChanges(1)
	w.wantCalendar("leave", "second")
}

func TestTheReviewNamesWhatAFileDoesToTheCalendar(t *testing.T) {
	w := withColleague(t)
	p := edit.Clone(w.office.Queue.Plan)
	p.Calendar[0] = closureOf("written", "passport")
	p.Calendar = append(p.Calendar, leaveAt("more", "d3"))
	w.loadFile(p)
	w.wantInReview("added | Paszport", "removed", "added | Desk")
	w.reopen()
	if w.page().Line.Text.Key != "usual.absences_not_kept" {
		t.Errorf("got the notice %q, want that the file's absence was not kept", w.statusLine())
	}
	w.apply()
	w.wantCalendar("leave", "written")
	w.undoChanges(2)
	w.wantCalendar("first", "leave")
}

func TestTheReviewSaysThatAFilesEntryChangesNothing(t *testing.T) {
	for service, want := range map[plan.ServiceID]bool{"tax": true, "pay": false} {
		w := withColleague(t)
		w.loadFile(*w.office.Queue.Plan.WithEntry(closureOf("written", service)))
		if got := w.hasBlock(idleID); got != want {
			t.Errorf("closing %s: got the note %t, want %t", service, got, want)
		}
	}
}

func TestEntriesGoOrNarrowWithTheirSubject(t *testing.T) {
	w := withColleague(t)
	w.open("services/passport")
	w.press("remove", changesID)
	w.execute(queue.SaveEntry{Entry: closureOf("both", "passport", "pay")})
	w.execute(queue.SaveEntry{Entry: closureOf("only", "passport")})
	w.sync()
	if w.page().Line.Text.Key != "usual.entry_goes" {
		t.Errorf("got the notice %q, want that a new entry would go", w.statusLine())
	}
	w.wantInReview("2026 | changed | Wpłata", "2026 | removed")
	w.apply()
	w.wantCalendar("both", "first", "leave")
}

func TestAUnitTakesItsEntriesAlong(t *testing.T) {
	w := withColleague(t)
	w.edit(func(p *plan.Plan) { p.Units = []plan.Unit{{ID: "library", Name: plan.Names{PL: "Biblioteka"}}} })
	w.apply()
	w.execute(queue.SaveEntry{Entry: plan.CalendarEntry{ID: "off", What: plan.Closed, When: inWeeks(1), Who: plan.Subjects{Units: []plan.UnitID{"library"}}}})
	w.sync()
	w.open("sites/library")
	w.press("remove")
	w.apply()
	w.wantCalendar("first", "leave")
}

func TestImportedDaysOffBecomeEntries(t *testing.T) {
	w := newManager(t, threeBuildings())
	w.open(forms.HolidaysPart)
	w.update(page.FileChosen{ID: planeditor.HolidayFileID}, HolidaysRead{Days: []holidayfile.Day{{Date: january(12), Name: "Remont"}, {Date: january(13), Name: "Remont"}, {Date: january(14), Name: "Szkolenie"}}})
	w.press(controls.NextID)
	w.apply()
	if p := &w.office.Queue.Plan; len(p.Calendar) != 2 || p.On(january(13)).Span().Valid() || w.m.HasChanges() {
		t.Errorf("got the entries %+v, want 2, the day closed and no draft", p.Calendar)
	}
	if w.item != calendareditor.AppliedItem {
		t.Errorf("got the page %q, want the calendar", w.item)
	}
}
