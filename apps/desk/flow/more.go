package flow

import (
	"slices"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/describe"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/question"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/apps/desk/flow/visit"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/textmatch"
)

// notInMore are the listed actions that have a button of their own whenever they apply.
var notInMore = append([]action.Action{
	action.Next, action.Again, action.Absent, action.Finish, action.Undo, action.Help, action.DeskStatus,
	action.Print, action.OpenDay, action.StartEmergency, action.More,
}, action.Tabs()...)

// toggleMore opens the menu of the rarer actions, or closes it.
func (m *Model) toggleMore(w part.Window) {
	if w.Question.Kind == question.More {
		m.cancel()
	} else {
		w.Ask(question.More, "")
	}
}

// moreChoices returns the actions that apply now, have no button, and match the typed text.
func (m *Model) moreChoices(w part.Window) (all []viewmodel.Choice) {
	idle := *m // as the desk will be when the menu has closed
	idle.outbox.Pending = part.Sent{}
	idle.dialog.Question = question.State{}
	buttons := append(visit.OtherSteps(w), visit.NextStep(w))
	if m.appointments.HasButton(w) {
		buttons = append(buttons, action.Agenda)
	}
	var bySynonym []viewmodel.Choice
	for _, a := range append(action.Listed(), action.Keys, action.Restart) {
		if _, ok := idle.allows(a); !ok || slices.Contains(notInMore, a) || slices.Contains(buttons, a) {
			continue
		}
		c := keyChoice(a)
		c.Detail = m.attention.SettingText(a)
		if a == action.Language {
			c.Detail = phrase.Words(describe.LanguageName(m.nextLanguage()))
		}
		if textmatch.Begins(i18n.Say(w.Lang, c.Text)+" "+c.Detail.Words, w.Question.Text) {
			all = append(all, c)
		} else if matchesSynonym(w, a) {
			bySynonym = append(bySynonym, c)
		}
	}
	if len(all) == 0 { // so that a synonym never changes what habitual keys choose
		return bySynonym
	}
	return all
}

func (m *Model) acceptMore(w part.Window) []Intent { return m.pressSelected(w, m.moreChoices(w)) }

// moreLine returns the field that searches the menu.
func moreLine(w part.Window) viewmodel.Line {
	l := w.SearchLine("desk.ask_more", action.Accept)
	l.Items[0].Label = phrase.T("desk.do.tick")
	return l
}

// noChoice returns the text of an empty list. A clerk who searches the menu for a holiday or another absence
// learns where absences are entered.
func noChoice(w part.Window) phrase.Text {
	if w.Question.Kind == question.More && textmatch.Begins(i18n.Say(w.Lang, phrase.T("synonyms.absences")), w.Question.Text) {
		return phrase.T("deskday.leave")
	}
	return phrase.T("desk.no_choice")
}
