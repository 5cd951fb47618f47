package framed_test

import (
	"maps"
	"strings"
	"testing"

	"okienko/internal/ui/page"
	"okienko/internal/window/page/framed"
	"okienko/internal/window/page/surface"
	"okienko/internal/window/pagetest"
	"okienko/widgets"
)

// folding returns a page with as many entries as the manager has, of which the last four fold.
func folding() page.Page {
	p := services(40, 0)
	for name := range strings.FieldsSeq("A B C D E F G H I J K L") {
		p.Frame.NavItems = append(p.Frame.NavItems, page.NavItem{Item: item(name, ""), Folds: name >= "I"})
	}
	p.Frame.NavItems[len(p.Frame.NavItems)-1].Value = "F6"
	p.Frame.Fold, p.Frame.Footer = page.NavItem{Item: item("Upkeep", "")}, nil
	p.Frame.Status = &page.Status{}
	return p
}

func TestNothingMovesWhenTheFrameHasNews(t *testing.T) {
	w := pagetest.Open(t, widgets.Day, 1366, 768)
	targets := func(p page.Page) map[string]surface.Rect {
		w.Show(p)
		all := map[string]surface.Rect{}
		for _, m := range w.Framed().Elements() {
			if m.Key != "" {
				all[m.Key] = m.Rect
			}
		}
		return all
	}
	before := targets(folding())
	for name, change := range map[string]func(*page.Frame){
		"buttons at the foot": func(f *page.Frame) { f.Footer = append(f.Footer, item("Changes", ""), item("Alert", "F1")) },
		"unfolding":           func(f *page.Frame) { f.Fold.On = true },
		"an emergency": func(f *page.Frame) {
			*f.Status = page.Status{Severity: page.Alarm, Text: words("Desk 1 is calling for help!"), IsEmergency: true, Action: item("I am coming", "")}
		},
		"a long alarm": func(f *page.Frame) {
			*f.Status = page.Status{Severity: page.Alarm, Text: words(strings.Repeat("The kiosk does not answer. ", 30)), Count: 2, Open: item("Show", "")}
		},
	} {
		p := folding()
		change(p.Frame)
		after := targets(p)
		moved := maps.Clone(before)
		maps.DeleteFunc(moved, func(key string, r surface.Rect) bool { return after[key] == r })
		if len(moved) > 0 || len(after) <= len(before) {
			t.Errorf("%s: got %d new targets, and these moved: %v, want some new and none moved", name, len(after)-len(before), moved)
		}
	}
}

func TestAFoldedEntryKeepsItsKey(t *testing.T) {
	w := open(t, folding())
	for _, m := range w.Framed().Elements() {
		if m.Key == framed.ButtonKey("L") {
			t.Errorf("got the entry L at %v, want it folded away", m.Rect)
		}
	}
	w.Press("F6")
	sent(t, w, pressed("L"))
}

func TestTheOfficesNameKeepsItsTown(t *testing.T) {
	for _, name := range []string{"Urząd Miejski w Brzezinach Dolnych", "Urząd Miasta i Gminy w Konstancinie-Jeziornie", "Starostwo Powiatowe w Ostrowcu Świętokrzyskim"} {
		p := framing()
		p.Frame.Office = words(name)
		if cut := open(t, p).TruncatedTexts(); cut != nil {
			t.Errorf("got %q cut, want the whole name", cut)
		}
	}
}

func TestARareStatusLeavesTheBarInItsPlace(t *testing.T) {
	p := folding()
	p.Bar, p.Buttons = words("Not published yet."), append(p.Buttons[:0:0], item("Publish", "F7"))
	place := func(s *page.Status) surface.Rect {
		frame := *p.Frame
		frame.Status, p.Frame = s, &frame
		button, found := open(t, p).Find("Publish")
		if !found {
			t.Fatal("got no button, want Publish")
		}
		return button.Rect
	}
	want := place(nil)
	for _, s := range []*page.Status{{IsTransient: true}, {IsTransient: true, Severity: page.Alarm, Text: words("No contact."), Count: 1}} {
		if got := place(s); got != want {
			t.Errorf("with %+v: got the button at %v, want %v", s, got, want)
		}
	}
}
