package flow

import (
	"slices"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/textmatch"
)

// notInMore are the listed actions that have a button of their own whenever they apply.
var notInMore = append([]Action{Next, Again, Absent, Finish, Undo, Help, Break, Agenda, Print, Open, Start, More}, Tabs()...)

// toggleMore opens the menu of the rarer actions, or closes it.
func (m Model) toggleMore() (Model, []Intent) {
	if m.ask.about == moreMenu {
		return m.dismiss(), nil
	}
	return m.askAbout(moreMenu, "")
}

// moreShown returns the actions that apply now, have no button, and match the typed text.
func (m Model) moreShown() []Choice {
	rest, buttons := m.atRest(), append(m.otherSteps(), m.nextStep())
	rest.ask = ask{}
	var all []Choice
	for _, a := range append(slices.Clone(listedKeys), Keys) {
		if _, ok := rest.allows(a); !ok || slices.Contains(notInMore, a) || slices.Contains(buttons, a) {
			continue
		}
		c := m.keyShown(a)
		if c.Detail = (phrase.Text{}); a == Language {
			c.Detail = phrase.Words(LanguageName(m.languageAfter()))
		}
		if textmatch.Begins(i18n.Say(m.lang, c.Text)+" "+c.Detail.Words, m.ask.typed) {
			all = append(all, c)
		}
	}
	return all
}

// doMore closes the menu and performs the selected action.
func (m Model) doMore() (Model, []Intent) {
	all := m.moreShown()
	if m.ask.at >= len(all) {
		return m, nil
	}
	a := Action(all[m.ask.at].ID)
	m.ask = ask{}
	return m.acted(a)
}

// moreLine returns the field that searches the menu.
func (m Model) moreLine() Line {
	l := m.typedShown("desk.ask_more", Accept)
	l.Items[0].Label = phrase.T("desk.do.tick")
	return l
}
