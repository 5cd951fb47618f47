package screenform

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/signage"
)

// Chooser lists everything that an audience can name, to be ticked.
type Chooser struct {
	Plan     *plan.Plan
	Lang     string
	Screens  []signage.Screen
	Reached  func(signage.Audience) []signage.Screen // those that count
	Describe func(signage.Screen) (name string, detail phrase.Text)
}

// Rows returns the rows for a list with page.Block.Ticks. Toggle takes their IDs.
func (c Chooser) Rows(a signage.Audience) (rows []page.Row) {
	tick := func(id string, text, detail phrase.Text, on bool) {
		rows = append(rows, TickRow(id, text, detail, on))
	}
	count := func(a signage.Audience) phrase.Text { return phrase.Plural("audience.screens", len(c.Reached(a))) }
	tick("all", phrase.T("audience.everywhere"), count(signage.Audience{Everywhere: true}), a.Everywhere)
	if !a.Everywhere {
		for _, u := range Units(c.Plan) {
			tick("unit:"+string(u), phrase.Words(UnitName(c.Plan, u, c.Lang)), count(signage.Audience{Units: []plan.UnitID{u}}), slices.Contains(a.Units, u))
		}
		for _, s := range c.Screens {
			name, detail := c.Describe(s)
			tick("screen:"+string(s.ID), phrase.T("audience.one_screen", "Screen", name), detail, slices.Contains(a.Screens, s.ID))
		}
	}
	tags := slices.Clone(a.Tags)
	for _, s := range c.Screens {
		tags = append(tags, s.Settings.Tags...)
	}
	slices.Sort(tags)
	for _, tag := range slices.Compact(tags) {
		tagged := signage.Audience{Everywhere: true, Tags: []string{tag}}
		tick("tag:"+tag, phrase.T("audience.only_tagged", "Tag", tag), count(tagged), slices.Contains(a.Tags, tag))
	}
	return rows
}

// TickRow returns a row for a list with page.Block.Ticks.
func TickRow(id string, text, detail phrase.Text, on bool) page.Row {
	row := page.Row{ID: id, Glyph: "square", Text: text, Detail: detail, On: on}
	if on {
		row.Glyph = "square-check"
	}
	return row
}

// Toggle returns the audience with a row ticked or unticked.
func Toggle(a signage.Audience, row string) signage.Audience {
	switch kind, id, _ := strings.Cut(row, ":"); kind {
	case "all":
		a.Everywhere = !a.Everywhere
	case "unit":
		a.Units = Toggled(a.Units, plan.UnitID(id))
	case "screen":
		a.Screens = Toggled(a.Screens, signage.ScreenID(id))
	case "tag":
		a.Tags = Toggled(a.Tags, id)
	}
	return a
}

// Toggled returns a copy of list without v if it has it, and otherwise with it.
func Toggled[T comparable](list []T, v T) []T {
	i := slices.Index(list, v)
	if i < 0 {
		return append(slices.Clip(list), v)
	}
	return slices.Concat(list[:i], list[i+1:])
}
