package flow

import (
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/textmatch"
)

// keysFound returns the actions whose description or key matches the typed text.
func (m Model) keysFound() []Action {
	var all []Action
	for _, a := range listedKeys {
		if (a == Agenda || a == Book) && !m.hasAppointments() {
			continue
		}
		c := m.keyShown(a)
		if textmatch.Begins(i18n.Say(m.lang, c.Text)+" "+i18n.Say(m.lang, c.Detail)+" "+c.End.Words, m.ask.typed) {
			all = append(all, a)
		}
	}
	return all
}

// keyShown returns an action's row in the list of keys.
func (m Model) keyShown(a Action) Choice {
	label := "desk.do." + string(a)
	for _, tab := range Tabs() {
		if a == tab {
			label = "desk.tab." + string(a)
		}
	}
	return Choice{
		ID: string(a), Glyph: keyGlyph(a), Text: phrase.T(label),
		Detail: phrase.T("desk.key." + string(a)), End: phrase.Words(Shortcut(a)),
	}
}

func keyGlyph(a Action) string {
	if g := specs[a].icon; g != "" {
		return g
	}
	return "tiles"
}

func (m Model) keysShown() []Choice {
	var all []Choice
	for _, a := range m.keysFound() {
		all = append(all, m.keyShown(a))
	}
	return all
}

// doListed closes the list and performs the selected action, if any.
func (m Model) doListed() (Model, []Intent) {
	all := m.keysFound()
	if !m.ask.aimed {
		m.ask = ask{}
		return m, nil
	}
	if m.ask.at >= len(all) {
		return m, nil
	}
	a := all[m.ask.at]
	m.ask = ask{}
	return m.acted(a)
}

// keyListShown returns the prompt of the list of keys, which also names the program's version.
func (m Model) keyListShown() Line {
	line := m.typedShown("desk.ask_keys", Accept)
	line.Items[0].Label = phrase.T("desk.do.tick")
	if m.cfg.Version != "" {
		line.Field.Label = phrase.T("desk.ask_keys_version", "Version", m.cfg.Version)
	}
	return line
}
