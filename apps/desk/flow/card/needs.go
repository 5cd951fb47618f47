package card

import (
	"slices"
	"strconv"

	"okienko/apps/desk/flow/describe"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/apps/desk/flow/walkin"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/textmatch"
	"okienko/internal/ui/builder"
	"okienko/office"
	"okienko/office/queue"
)

// A ticket's assistance needs can be set in two ways: in a drop-down among the card's fields, or in
// a numbered list that replaces the fields and is quicker from the keyboard.

// needsRule returns the rule of the key for needs. While a new ticket is being issued, the key sets
// that ticket's needs. Otherwise it opens the list on a card. Which of the two applies depends on
// the Env, so each function of the rule decides anew.
func needsRule() part.Rule {
	rule := func(w part.Env) part.Rule {
		if w.Dialog.Kind == dialog.Issue {
			r := walkin.NeedsRule()
			r.Command = func(part.Env) office.Command { return nil } // the right to issue covers them
			return r
		}
		return part.Rule{When: part.WhileWorking(maySetNeeds), Command: sampleNeeds, Do: part.EditHandler(listNeeds)}
	}

	return part.Rule{
		When:    func(w part.Env) (phrase.Text, bool) { return rule(w).When(w) },
		Command: func(w part.Env) office.Command { return rule(w).Command(w) },
		Do:      func(w part.Env) []part.Intent { return rule(w).Do(w) },
	}
}

func maySetNeeds(w part.Env) (phrase.Text, bool) {
	if t, known := w.Office.Ticket(targetTicket(w)); known && !describe.SeesNeeds(w, t) {
		return phrase.T("ticketcard.needs_hidden"), false
	}
	return hasTarget(w)
}

// sampleNeeds returns a command that is never sent, but checked for the right to set needs.
func sampleNeeds(w part.Env) office.Command {
	return queue.NoteTicket{Desk: w.Seat.Desk, Ticket: targetTicket(w)}
}

// listNeeds opens the card with the list of needs, in which a digit or a word chooses a need.
func listNeeds(w part.Env) {
	canEdit := openToEdit(w)
	if !canEdit {
		return
	}
	w.EditInput(func(in *input) { in.ListsNeeds = true })
	w.FocusOn(findNeedID)
}

// showFields closes the list of needs, and focuses the block with the given ID.
func showFields(w part.Env, focus string) {
	w.EditInput(func(in *input) { in.ListsNeeds = false })
	w.Dialog.ResetField("")
	w.FocusOn(focus)
}

// chosenNeeds returns the needs that the ticket will have after saving.
func chosenNeeds(w part.Env) []queue.Need {
	if edited := inputOf(w).Needs; edited != nil {
		return edited
	}
	return shownTicket(w).Needs
}

// toggleNeed ticks or unticks a need. An empty list takes all needs away, while nil means that they are not edited.
func toggleNeed(w part.Env, n queue.Need) {
	list := append([]queue.Need{}, chosenNeeds(w)...) // a copy that is never nil
	own := shownTicket(w).Needs

	if i := slices.Index(list, n); i >= 0 {
		list = slices.Delete(list, i, i+1)
	} else {
		list = append(list, n)
	}

	isAsStored := slices.Equal(slices.Sorted(slices.Values(list)), slices.Sorted(slices.Values(own)))
	if isAsStored {
		list = nil
	}
	edit(w, func(e *edits) { e.Needs = list })
	w.Dialog.ResetField("")
}

// offeredNeeds returns the needs that the office's level supports, and that match the typed text.
func offeredNeeds(w part.Env, typed string) []queue.Need {
	return slices.DeleteFunc(slices.Clone(describe.AllNeeds), func(n queue.Need) bool {
		isSupported := w.Supports(queue.NoteTicket{Needs: []queue.Need{n}})
		return !isSupported || !textmatch.MatchesPrefixes(i18n.Localize(w.Lang, describe.Need(n)), typed)
	})
}

func digitOf(n queue.Need) string { return strconv.Itoa(1 + slices.Index(describe.AllNeeds, n)) }

// addNeeds adds the drop-down of needs.
func (f form) addNeeds() {
	w, t := f.w, f.ticket
	isTooLate := t.Phase == queue.Finished && f.edits.Needs == nil
	if !describe.SeesNeeds(w, t) || isTooLate {
		return
	}

	mayChange := w.CheckRight(sampleNeeds(w)) == nil
	b := f.Select(needsID, "desk.do.needs", builder.Map(offeredNeeds(w, ""), func(n queue.Need) builder.Option {
		return builder.Option{
			ID:    string(n),
			Label: describe.Need(n),
			On:    slices.Contains(chosenNeeds(w), n),
			Choose: func() {
				if mayChange {
					toggleNeed(w, n)
				}
			},
		}
	}))
	b.MultiSelect = true
	b.Off = !mayChange
	b.Empty = phrase.T("ticketcard.none")
}

// addNeedsList adds the list of needs with its search field. Typing a need's digit toggles it at
// once.
func (f form) addNeedsList() {
	w := f.w
	f.Field(findNeedID, phrase.T("desk.do.needs"), w.Dialog.Text, func(text string) {
		w.Dialog.ResetField(w.TruncateWithWarning(text, dialog.MaxNameBytes))
		w.Dialog.IsSelected = dialog.IsSearchText(text)
		for _, n := range offeredNeeds(w, "") {
			if text == digitOf(n) {
				toggleNeed(w, n)
			}
		}
	}).Empty = phrase.T("ticketcard.find_need")

	f.Choices()
	enter := w.AcceptButton("desk.do.keep")
	if w.Dialog.IsSelected {
		enter.Label = phrase.T("desk.do.tick")
	}
	f.Buttons(f.Button("all-fields", phrase.T("ticketcard.all_fields"), func() { showFields(w, needsID) }), enter)
}

func needChoices(w part.Env) (all []viewmodel.Choice) {
	if !inputOf(w).ListsNeeds || !describe.SeesNeeds(w, shownTicket(w)) {
		return nil
	}
	for _, n := range offeredNeeds(w, w.Dialog.Text) {
		all = append(all, viewmodel.Choice{
			ID:     string(n),
			Letter: digitOf(n),
			Text:   describe.Need(n),
			On:     slices.Contains(chosenNeeds(w), n),
		})
	}
	return all
}

func tickSelected(w part.Env) {
	if all := offeredNeeds(w, w.Dialog.Text); w.Dialog.Cursor < len(all) {
		toggleNeed(w, all[w.Dialog.Cursor])
	}
}
