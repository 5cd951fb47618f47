package content

import (
	"slices"

	"okienko/internal/page"
	"okienko/internal/phrase"
	"okienko/office/signage"
)

// whereForm lists everything that an audience can name, to be ticked.
func (s *sheet) whereForm() {
	a := &s.work.Post.Audience
	var rows []page.Row
	toggles := map[string]func(){}
	tick := func(id string, text, detail phrase.Text, ticked bool, toggle func()) {
		rows = append(rows, page.Row{ID: id, Glyph: tickGlyph(ticked), Text: text, Detail: detail, On: ticked})
		toggles[id] = toggle
	}
	count := func(a signage.Audience) phrase.Text { return phrase.Plural("editor.screens", len(s.reached(a))) }
	tick("all", phrase.T("editor.everywhere"), count(signage.Audience{Everywhere: true}), a.Everywhere, func() { a.Everywhere = !a.Everywhere })
	if !a.Everywhere {
		for i, u := range s.units() {
			tick("unit:"+string(u), phrase.Words(s.unitName(u)), count(signage.Audience{Units: s.units()[i : i+1]}),
				slices.Contains(a.Units, u), func() { a.Units = toggled(a.Units, u) })
		}
		for _, v := range s.signage.Screens {
			tick("screen:"+string(v.ID), phrase.T("editor.one_screen", "Screen", s.screenName(v)), s.screenDetail(v),
				slices.Contains(a.Screens, v.ID), func() { a.Screens = toggled(a.Screens, v.ID) })
		}
	}
	for _, tag := range s.tags(a.Tags) {
		tick("tag:"+tag, phrase.T("editor.only_tagged", "Tag", tag), count(signage.Audience{Everywhere: true, Tags: []string{tag}}),
			slices.Contains(a.Tags, tag), func() { a.Tags = toggled(a.Tags, tag) })
	}
	s.list("audience", rows, func(row string) {
		toggles[row]()
		s.changed()
	}).Ticks = true
}

// tags returns the tags of all screens, and some more.
func (m *Model) tags(more []string) []string {
	all := slices.Clone(more)
	for _, v := range m.signage.Screens {
		all = append(all, v.Settings.Tags...)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

func (m *Model) screenDetail(v signage.Screen) phrase.Text {
	if v.Settings.Layout == signage.QueueAlone {
		return phrase.T("editor.queue_alone")
	}
	return phrase.Words(m.unitName(v.Settings.Unit))
}

// reached returns the screens of an audience that show content.
func (m *Model) reached(a signage.Audience) []signage.Screen {
	return slices.DeleteFunc(m.signage.Reached(a), func(v signage.Screen) bool { return v.Settings.Layout == signage.QueueAlone })
}

// whereText says which screens an audience is.
func (m *Model) whereText(a signage.Audience) phrase.Text {
	screens := m.reached(a)
	if len(screens) == 0 {
		return phrase.T("editor.on_no_screen")
	}
	return phrase.Plural("editor.on_screens", len(screens), "Names", m.few(mapped(screens, m.screenName)))
}
