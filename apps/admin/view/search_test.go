package view_test

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/saving"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/internal/window/pagetest"
	"okienko/office/officetest"
	"okienko/widgets"
)

// No search can lead to a field for which something must be chosen or done first. These are the beginnings of the names
// of such pages, and of the keys of such labels on other pages.
var (
	taskPages = []string{
		"guide", "list", "holidays", // a new office, and what a file holds
		"remove", "agree", "new_key_check", "prove_pin", // confirmations
		"appointments-move", "content_row", "content_return", "content_library", // about one appointment or item
	}
	taskLabels = []string{
		"now.field_aim", "now.field_where", "now.field_helper", "now.field_reason", // about one ticket or queue
		"skipped.field_lang", "skipped.field_nth", // about the ticket that was looked up
		"editor.field.alt", "editor.film_description", "editor.name_in_list", // about an item's file
		"table.field.", "editor.field.shown_columns", "editor.field.station", "feeds.field_days", "feeds.field_shown_place", // about its data
	}
)

func beginsWithAny(text string, beginnings []string) bool {
	return slices.ContainsFunc(beginnings, func(b string) bool { return strings.HasPrefix(text, b) })
}

func after(m flow.Model, msgs ...flow.Msg) flow.Model {
	for _, msg := range msgs {
		m, _ = flow.Update(m, msg)
	}
	return m
}

func searchFor(m flow.Model, text string) flow.Model {
	return after(m, press(m.Page().Frame.Find.ID), write(page.SearchID, text))
}

func canSearch(p page.Page) bool { return p.Frame.Find.ID != "" && !p.Frame.Find.Off }

func shownEntry(p page.Page) string {
	for _, e := range p.Frame.Entries {
		if e.On {
			return e.ID
		}
	}
	return ""
}

// everyScene returns the scenes of all sections, in the order of their names.
func everyScene(t *testing.T) (all []flow.Model) {
	for _, scenes := range []map[string]flow.Model{allScenes(), screensScenes(), contentScenes(t), approvalScenes(t)} {
		for _, name := range slices.Sorted(maps.Keys(scenes)) {
			all = append(all, scenes[name])
		}
	}
	return all
}

// oneStep returns every press and choice that a page offers, and the first rows of its tables and lists.
func oneStep(p page.Page) (all []flow.Msg) {
	frame := page.Page{Frame: p.Frame}
	for _, it := range p.Items() {
		if _, isFrames := frame.Item(it.ID); !isFrames {
			all = append(all, press(it.ID))
		}
	}
	for _, b := range p.Blocks() {
		if b.Kind == page.Check || b.Kind == page.Fold {
			all = append(all, press(b.ID))
		}
		for i := range b.Options {
			all = append(all, choose(b.ID, i))
		}
		for _, r := range b.Rows[:min(len(b.Rows), 20)] {
			all = append(all, pickIn(b.ID, r.ID))
		}
	}
	return all
}

// Every field of every scene, and of every page one step from it, is sought from its section's first page.
func TestTheSearchFindsEveryField(t *testing.T) {
	found, missed, tried := map[string]bool{}, map[string]string{}, map[string]bool{}
	check := func(m flow.Model) {
		p := m.Page()
		searching := sync.OnceValue(func() flow.Model { // a changed form asks before it is left
			return after(m, press(shownEntry(p)), press(shownEntry(p)), press(p.Frame.Find.ID))
		})
		for _, b := range p.Blocks() {
			name := b.Text.Key + b.Text.Words
			isExempt := beginsWithAny(p.Name, taskPages) || beginsWithAny(b.Text.Key, taskLabels)
			if !b.IsLabelledInput() || !canSearch(p) || found[name] || missed[name] == p.Name || isExempt {
				continue
			}
			if leadsTo(t, searching(), i18n.Say(p.Lang, b.Text)) {
				found[name] = true
			} else {
				missed[name] = p.Name
			}
		}
	}
	for _, m := range everyScene(t) {
		p := m.Page()
		check(m)
		for _, step := range oneStep(p) {
			if key := fmt.Sprint(shownEntry(p), p.Title.Key, step); !tried[key] {
				tried[key] = true
				check(after(m, step))
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(missed)) {
		if !found[name] {
			t.Errorf("%s, on the page %s: got no hit, want one; see waysToFields", name, missed[name])
		}
	}
	if t.Logf("%d labels were found", len(found)); len(found) < 150 {
		t.Errorf("got %d labels, want at least 150", len(found))
	}
}

// leadsTo reports whether a hit of the open search shows the present section at a field with this label. No hit may change anything.
func leadsTo(t *testing.T, m flow.Model, label string) bool {
	m = after(m, write(page.SearchID, label))
	from := m.Page()
	for _, hit := range from.Frame.Search.Hits {
		if i18n.Say(from.Lang, hit.Text) != label {
			continue
		}
		next, intents := flow.Update(m, pickIn(page.SearchID, hit.ID))
		for _, i := range intents {
			switch i.(type) {
			case feed.Send, page.ChooseFile, saving.Save, saving.Print:
				t.Errorf("%s: got the intent %T, want only a page", label, i)
			}
		}
		p := next.Page()
		for _, b := range p.Blocks() {
			isFocused := p.Frame.Search == nil || p.Frame.Search.Found == b.ID // an action that is named like its field has its own focus
			if shownEntry(p) == shownEntry(from) && b.IsLabelledInput() && i18n.Say(p.Lang, b.Text) == label && isFocused {
				return true
			}
		}
	}
	return false
}

// The search looks at pages in copies of the model, which must share nothing that they change.
func TestOpeningTheSearchChangesNothing(t *testing.T) {
	seen := map[string]bool{}
	for _, m := range everyScene(t) {
		p := m.Page()
		if !canSearch(p) || seen[shownEntry(p)+p.Title.Key] {
			continue
		}
		seen[shownEntry(p)+p.Title.Key] = true
		pages := func() []page.Page { return []page.Page{m.Page(), after(m, press(shownEntry(p))).Page()} }
		want := pages()
		searchFor(m, "a")
		if got := pages(); !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got other pages after a search, want the same", p.Name)
		}
	}
}

func TestAFoundFieldIsReadyForTyping(t *testing.T) {
	for typed, want := range map[string]string{
		"głośność w": "halls[0].volume", "limit dzienny": "services[0].quota", "waga pierwsz": "rules.weight_preferential",
	} {
		w, m := pagetest.Open(t, widgets.Day, 1366, 768), searchFor(open("week"), typed)
		w.Show(m.Page())
		w.Show(after(m, page.Picked{ID: page.SearchID}).Page())
		if _, inSight := w.Find(want); w.Framed().Focused() != want || !inSight {
			t.Errorf("%q: got the focus on %q, in sight: %t, want it on %q", typed, w.Framed().Focused(), inSight, want)
		}
	}
}

func BenchmarkOpeningTheSearch(b *testing.B) {
	for name, m := range map[string]flow.Model{
		"small": setting(example()), "large": setting(officetest.Staffed(officetest.Large(example(), 20), 300)),
	} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				searchFor(m, "limit")
			}
		})
	}
}
