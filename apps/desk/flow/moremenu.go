package flow

import (
	"slices"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/describe"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/apps/desk/flow/visit"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/textmatch"
)

// The menu "More" offers the actions that apply now but have no button. It has two pages: the first
// ends with an entry that opens the second, the settings. Typing searches both.

// notInMore are the listed actions that have a button or a tab whenever they apply.
var notInMore = append([]action.Action{
	action.Next, action.CallAgain, action.Absent, action.Finish, action.Undo, action.CallForHelp, action.DeskStatus,
	action.Print, action.OpenDay, action.StartEmergency, action.More,
}, action.Lists()...)

// foundByTyping are the actions that the menu shows only for a typed word, since another control does their job.
var foundByTyping = []action.Action{
	action.OpenCard, action.Note, action.Needs, // the ticket's card
	action.Break, action.PauseTickets, // the form "My desk"
	action.ResumeTickets, // the notice of the pause
	action.Continue,      // a checkbox in the transfer form
	action.Resume,        // the first rows of Serve now
	action.ChangePerson,  // the name in the header
	action.Search,        // the button beside the tabs
	action.Arrived,       // the main button, in every office that records arrivals
}

// settingsActions are the actions on the menu's second page.
var settingsActions = []action.Action{
	action.Bar, action.Language, action.Contrast, action.GlobalKeys, action.Chime, action.Autostart,
	action.Speech, action.SayAgain, action.SpeechRate, action.KeyList,
}

// settingsID is the ID of the entry that opens the second page.
const settingsID = "settings"

// moreInput records which page of the menu is open.
type moreInput struct{ ShowsSettings bool }

func (moreInput) IsWorthKeeping() bool { return false }

func showsSettings(d dialog.State) bool { return dialog.InputOf[moreInput](d).ShowsSettings }

// toggleMore opens the menu of the rarer actions, or closes it.
func (m *Model) toggleMore(w part.Env) {
	if w.Dialog.Kind == dialog.More {
		m.cancel()
	} else {
		w.OpenDialog(dialog.More, "")
	}
}

func (m *Model) morePrompt() part.Prompt {
	heading := phrase.T("desk.do.more")
	if showsSettings(m.ui.Dialog) {
		heading = phrase.T("desk.do.settings")
	}
	return part.Prompt{
		Line:                   moreLine,
		Choices:                m.moreChoices,
		Heading:                heading,
		Accept:                 m.acceptMore,
		StaysOpenWhenDayClosed: true,
	}
}

// moreChoices returns the rows of the menu's open page. Typed text searches all its actions instead.
func (m *Model) moreChoices(w part.Env) (all []viewmodel.Choice) {
	if dialog.IsSearchText(w.Dialog.Text) {
		return m.searchMore(w)
	}

	isOnSettings := showsSettings(w.Dialog)
	for _, a := range m.moreActions(w) {
		if slices.Contains(settingsActions, a) == isOnSettings && !slices.Contains(foundByTyping, a) {
			all = append(all, m.moreChoice(a))
		}
	}

	if !isOnSettings {
		all = append(all, settingsChoice())
	}
	return all
}

// moreActions returns the actions that apply now, and have no button below the main one or in the header.
func (m *Model) moreActions(w part.Env) (all []action.Action) {
	idle := *m // as the desk will be when the menu has closed
	idle.outbox.Pending = part.SentCommand{}
	idle.ui.Dialog = dialog.State{}

	buttons := append(visit.OtherSteps(w), visit.NextStep(w))
	if m.appointments.HasButton(w) {
		buttons = append(buttons, action.OpenDiary)
	}

	for _, a := range append(action.Listed(), action.ResumeTickets, action.KeyList, action.Restart) {
		_, applies := idle.allows(a)
		hasButton := slices.Contains(notInMore, a) || slices.Contains(buttons, a)
		if applies && !hasButton {
			all = append(all, a)
		}
	}
	return all
}

// searchMore returns the menu's rows that match the typed text.
func (m *Model) searchMore(w part.Env) (all []viewmodel.Choice) {
	matches := func(c viewmodel.Choice) bool {
		return textmatch.MatchesPrefixes(i18n.Localize(w.Lang, c.Text)+" "+c.Detail.Literal, w.Dialog.Text)
	}

	var others []viewmodel.Choice
	for _, a := range m.moreActions(w) {
		if c := m.moreChoice(a); matches(c) {
			all = append(all, c)
		} else if matchesSynonym(w, a) {
			others = append(others, c)
		}
	}

	if len(all) > 0 { // so that a synonym never changes what habitual keys choose
		return all
	}
	if matches(settingsChoice()) {
		others = append(others, settingsChoice())
	}
	return others
}

// moreChoice returns an action's row in the menu. The row of a setting also shows its value.
func (m *Model) moreChoice(a action.Action) viewmodel.Choice {
	c := keyChoice(m.env(), a)
	c.Detail = m.attention.SettingText(a)
	if a == action.Language {
		next := describe.LanguageName(m.nextLanguage())
		c.Detail = phrase.Literal(i18n.Localize(m.station.Lang, phrase.T("desk.language_next", "Name", next)))
	}
	return c
}

func settingsChoice() viewmodel.Choice {
	return viewmodel.Choice{
		ID:     settingsID,
		Glyph:  "sliders",
		Text:   phrase.T("desk.do.settings"),
		Detail: phrase.T("desk.settings_hold"),
	}
}

// acceptMore opens the page of settings, or performs the selected action.
func (m *Model) acceptMore(w part.Env) []Intent {
	all := m.moreChoices(w)
	if w.Dialog.Cursor < len(all) && all[w.Dialog.Cursor].ID == settingsID {
		w.Dialog.Input = moreInput{ShowsSettings: true}
		w.Dialog.ResetField("")
		return nil
	}
	return m.pressSelected(w, all)
}

// moreLine returns the field that searches the menu.
func moreLine(w part.Env) viewmodel.StatusLine {
	line := w.SearchLine("desk.ask_more", action.Accept)
	line.Items[0].Label = phrase.T("desk.do.tick")
	return line
}

// noChoiceText returns the text of an empty list. A clerk who searches the menu for a holiday or another absence
// learns where absences are entered.
func noChoiceText(w part.Env) phrase.Text {
	if w.Dialog.Text == "" {
		return phrase.T("desk.type_to_find")
	}
	if w.Dialog.Kind == dialog.More && textmatch.MatchesPrefixes(i18n.Localize(w.Lang, phrase.T("synonyms.absences")), w.Dialog.Text) {
		return phrase.T("deskday.leave")
	}
	return phrase.T("desk.no_choice")
}
