package flow

import (
	"maps"

	"okienko/apps/kiosk/keypad"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
)

func (f *frame) keypadPage() {
	l := list{title: phrase.T("service.do.keypad"), back: backButton(), columns: 1}
	for i, p := range keypad.Presets {
		kept := f.m.settings
		on := kept.Keypad == p.Name || i == 0 && kept.Keypad == "" && len(kept.Keys) == 0
		l.items = append(l.items, screen.Item{ID: staffPrefix + p.Name, Role: screen.Toggle, Label: phrase.T("service.keypad." + p.Name), Detail: chosen(on), On: on})
	}
	l.items = append(l.items, button(staffPrefix+"teach", "plus", "service.do.teach"))
	f.list(l)
}

func (m *Model) usePreset(name string) []Intent {
	for _, p := range keypad.Presets {
		if p.Name == name {
			m.settings.Keypad, m.settings.Keys = p.Name, p.Changes
		}
	}
	return m.keepSettings()
}

// taughtKeys lists the keys in the order in which staff press them.
var taughtKeys = []Key{Next, Prev, Select, Back, Help, Louder, Quieter, keypad.JackIn, keypad.JackOut}

func (f *frame) teachPage() {
	s := f.m.visit.staff
	f.list(list{
		title: phrase.T("service.do.teach"), back: backButton(),
		note:  screen.Item{ID: "note", Glyph: "tiles", Label: s.result, Detail: []phrase.Text{phrase.T("service.teach." + string(taughtKeys[s.step]))}},
		items: []screen.Item{button(staffPrefix+"skip", "arrow-right", "service.do.skip")},
	})
}

// teach gives a physical key the meaning that the page asks for.
func (m *Model) teach(stroke keypad.Stroke) []Intent {
	s := &m.visit.staff
	if m.visit.touched = m.now; s.taught[stroke] != "" {
		s.result = phrase.T("service.key_taken")
		return nil
	}
	taught := keypad.Layout{stroke: taughtKeys[s.step]}
	maps.Copy(taught, s.taught)
	s.taught, s.result = taught, phrase.Text{}
	return m.teachNext()
}

// teachNext asks for the next key. The keys take effect after the last, so that leaving changes nothing.
func (m *Model) teachNext() []Intent {
	s := &m.visit.staff
	if s.step++; s.step < len(taughtKeys) {
		return nil
	}
	m.settings.Keypad, m.settings.Keys = "", s.taught
	*s = staff{admitted: true, result: phrase.T("service.keys_learned")}
	m.turn(pageStaff)
	return m.keepSettings()
}
