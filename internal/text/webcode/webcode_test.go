package webcode_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"okienko/internal/text/webcode"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// scene is a screen that is to show the code, with the notices a and b.
type scene struct {
	signage.State
	query signage.Query
}

func newScene() *scene {
	s := &scene{State: signage.State{WebUnits: []plan.UnitID{"gok"}}}
	s.query = signage.Query{
		Screen: signage.Screen{Panel: signage.UsualPanel, Settings: signage.Settings{Unit: "gok", Layout: signage.Beside, WebCode: true}},
		At:     queue.At(time.Date(2026, 11, 23, 9, 0, 0, 0, time.UTC)), Zone: time.UTC,
		Days: plan.Days{Plan: &plan.Plan{StatusAddress: "https://a.example/t/"}},
	}
	s.add("a", "b")
	return s
}

func (s *scene) add(ids ...signage.ItemID) {
	for _, id := range ids {
		edition := &signage.Edition{Content: signage.Content{Kind: signage.Notice, Title: signage.Text{PL: string(id)}}, Audience: signage.Audience{Everywhere: true}}
		s.Items = append(s.Items, signage.Item{ID: id, Version: signage.Version{Live: edition}})
	}
}

// round names the items in their order, and the code by its address, language and length.
func (s *scene) round() string {
	state, q := webcode.AddToPlaylist(s.State, s.query)
	var names []string
	for _, turn := range state.Round(q) {
		name := string(turn.Item)
		if first := turn.Slides[0]; turn.Item == webcode.ID {
			name = fmt.Sprint(strings.TrimPrefix(first.Content.Link, "https://a.example"), " ", first.Lang(), " ", turn.Length())
		}
		names = append(names, name)
	}
	return strings.Join(names, " ")
}

func TestWhenTheCodeHasATurn(t *testing.T) {
	const usual = "a b /notices/gok pl 10s"
	for _, c := range []struct {
		name   string
		change func(*scene)
		want   string
	}{
		{"as set", func(*scene) {}, usual},
		{"the office's own", func(s *scene) { s.WebUnits[0], s.query.Screen.Settings.Unit = "", "" }, "a b /notices pl 10s"},
		{"a long round", func(s *scene) { s.add("c", "d", "e") }, "a b c d e /notices/gok pl 20s"},
		{"an editor's order", func(s *scene) { s.query.Screen.Order = []signage.ItemID{"b", "a"} }, "b a /notices/gok pl 10s"},
		{"another language", func(s *scene) { s.query.Screen.Settings.Variants = []signage.Variant{signage.Easy, "uk"} }, "a b /notices/gok uk 10s"},
		{"only easy words", func(s *scene) { s.query.Screen.Settings.Variants = []signage.Variant{signage.Easy} }, usual},
		{"dark until the evening", func(s *scene) { s.query.Screen.Settings.Lit.Parts = []signage.DayPart{{From: 1080, To: 1200}} }, usual},
		{"during a call", func(s *scene) { s.query.Calling = true }, usual},
		{"only fallback items", func(s *scene) { s.Items[0].Live.Class, s.Items[1].Live.Class = signage.Fallback, signage.Fallback }, usual},

		{"not asked for", func(s *scene) { s.query.Screen.Settings.WebCode = false }, "a b"},
		{"only another unit has a page", func(s *scene) { s.WebUnits[0] = "" }, "a b"},
		{"no web address", func(s *scene) { s.query.Days.Plan.StatusAddress = "" }, "a b"},
		{"a web address to come", func(s *scene) { s.query.Days.Plan.StatusAddress = plan.PageToCome }, "a b"},
		{"no plan yet", func(s *scene) { s.query.Days.Plan = nil }, "a b"},
		{"an item is shown alone", func(s *scene) { s.Items[0].Live.Class = signage.Campaign }, "a"},
		{"no items", func(s *scene) { s.Items = nil }, ""},
		{"only the queue", func(s *scene) { s.query.Screen.Settings.Layout = signage.QueueAlone }, ""},
	} {
		s := newScene()
		c.change(s)
		if got := s.round(); got != c.want {
			t.Errorf("%s: the round is %q, want %q", c.name, got, c.want)
		}
	}
}
