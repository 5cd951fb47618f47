package flow

import (
	"cmp"
	"slices"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/seating"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/textmatch"
)

// The list of keys (F1) shows every action with its shortcut. The clerk can search it, and perform
// the selected action with Enter.

// keyChoices returns the listed actions whose description or key matches the typed text.
func (m *Model) keyChoices(w part.Env) (all []viewmodel.Choice) {
	var bySynonym []viewmodel.Choice
	for _, a := range action.Listed() {
		if (a == action.OpenDiary || a == action.Book) && !w.HasSeat() {
			continue
		}

		c := keyChoice(w, a)
		searchable := i18n.Localize(w.Lang, c.Text) + " " + i18n.Localize(w.Lang, c.Detail) + " " + c.End.Literal
		if textmatch.MatchesPrefixes(searchable, w.Dialog.Text) {
			all = append(all, c)
		} else if matchesSynonym(w, a) {
			bySynonym = append(bySynonym, c)
		}
	}

	if len(all) == 0 { // synonyms count only if nothing else matches
		return bySynonym
	}
	return all
}

// keyChoice returns an action's row in the list of keys.
func keyChoice(w part.Env, a action.Action) viewmodel.Choice {
	label := "desk.do." + string(a)
	detail := "desk.key." + string(a)
	if a == action.Lock {
		label, detail = seating.LockTexts(w)
	}
	if slices.Contains(action.Tabs(), a) {
		label = "desk.tab." + string(a)
	}
	return viewmodel.Choice{
		ID:     string(a),
		Glyph:  cmp.Or(action.Icon(a), "tiles"),
		Text:   phrase.T(label),
		Detail: phrase.T(detail),
		End:    phrase.Literal(action.Shortcut(a)),
	}
}

// acceptKey closes the list and performs the selected action, if any.
func (m *Model) acceptKey(w part.Env) []Intent {
	if !w.Dialog.IsSelected {
		w.CloseDialog()
		return nil
	}
	return m.pressSelected(w, m.keyChoices(w))
}

// pressSelected closes a list of actions and performs the selected one.
func (m *Model) pressSelected(w part.Env, all []viewmodel.Choice) []Intent {
	if w.Dialog.Cursor >= len(all) {
		return nil
	}

	a := action.Action(all[w.Dialog.Cursor].ID)
	w.CloseDialog()
	return m.press(a)
}

// keyListLine returns the prompt of the list of keys, which also names the program's version.
func (m *Model) keyListLine(w part.Env) viewmodel.StatusLine {
	line := w.SearchLine("desk.ask_keys", action.Accept)
	line.Items[0].Label = phrase.T("desk.do.tick")
	if m.version != "" {
		line.Field.Label = phrase.T("desk.ask_keys_version", "Version", m.version)
	}
	return line
}

// synonymKeys holds the catalogue keys of further words by which a search finds an action.
var synonymKeys = map[action.Action]string{
	action.Leave:        "synonyms.desk_leave",
	action.PauseTickets: "synonyms.desk_pause",
}

func matchesSynonym(w part.Env, a action.Action) bool {
	key, has := synonymKeys[a]
	return has && textmatch.MatchesPrefixes(i18n.Localize(w.Lang, phrase.T(key)), w.Dialog.Text)
}
