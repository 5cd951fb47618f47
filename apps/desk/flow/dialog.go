package flow

import (
	"slices"
	"strings"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/globalkeys"
	"okienko/apps/desk/flow/hallmessage"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/seating"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/apps/desk/flow/walkin"
	"okienko/internal/text/textmatch"
	"okienko/internal/ui/signin"
)

// This file passes keys and clicks to the open dialog. What they do there is defined by the
// dialog's [part.Prompt], and the dialog's state is a [dialog.State].

// currentPrompt returns the prompt of the open dialog.
func (m *Model) currentPrompt() part.Prompt { return m.prompt(m.ui.Dialog.Kind) }

// isDialogValid reports whether the open dialog still makes sense. It returns true if none is open.
func (m *Model) isDialogValid() bool {
	w := m.env()
	if !w.Dialog.IsOpen() {
		return true
	}

	p := m.prompt(w.Dialog.Kind)
	if !p.StaysOpenWhenDayClosed && !w.Office.Day.Open {
		return false
	}
	return p.IsValid == nil || p.IsValid(w)
}

// choices returns the options of the open dialog, and marks the one that Enter would take.
func (m *Model) choices() []viewmodel.Choice {
	d := &m.ui.Dialog
	if !d.IsOpen() {
		return nil
	}
	listChoices := m.currentPrompt().Choices
	if listChoices == nil {
		return nil
	}

	all := listChoices(m.env())
	isCursorValid := d.Cursor < len(all) && !d.SelectionLost
	if !d.HasChoices() || !isCursorValid || !d.HasSelection(len(all)) {
		return all
	}
	if d.IsMultiChoice() {
		all[d.Cursor].Highlighted = true // in such a list On means ticked
	} else {
		all[d.Cursor].On = true
	}
	return all
}

// accept handles Enter in the open dialog. It submits the dialog, unless a field is invalid or a
// choice must be selected first.
func (m *Model) accept(w part.Env) []Intent {
	if check := m.currentPrompt().Check; check != nil {
		isValid := check(w)
		if !isValid {
			return nil
		}
	}

	// If a shortcut has led to another field, Enter only moves the focus back to the search field.
	onlyReturned := w.EndDetour()
	if onlyReturned {
		return nil
	}

	if w.Dialog.SelectionLost {
		w.WarnListChanged()
		return nil
	}

	if n := len(m.choices()); n > 0 && w.Dialog.NeedsSelection() && !w.Dialog.HasSelection(n) {
		w.Status = part.WarningStatus("desk.line_choose")
		if m.hasForm() {
			w.FocusOnDialogField()
		}
		return nil
	}

	if accept := m.currentPrompt().Accept; accept != nil {
		return accept(w)
	}
	return nil
}

// cancel handles Esc, which closes the open dialog. The diary first closes its card.
func (m *Model) cancel() {
	w := m.env()
	wentBack := m.appointments.GoBack(w)
	if wentBack {
		return
	}

	w.CloseDialog()
	w.Status = part.Status{}
	m.seating.OnCancel(w)
}

// onKeyTyped handles a character typed outside any field. At work it starts or continues a search.
func (m *Model) onKeyTyped(r rune) []Intent {
	w := m.env()
	switch {
	case m.seating.IsAuthenticating(w):
		return m.seating.OnKeyTyped(w, r)
	case !w.HasSeat() || m.emergency.IsOn():
		return nil
	}

	add := func(text string) string { return text + string(r) }
	if intents, done := m.typeInForm(add); done {
		return intents
	}

	if w.Dialog.HasField() {
		if m.hasForm() && !walkin.IsChoosingNeeds(w) {
			w.FocusOnDialogField()
		}
		return m.onFieldChanged(w.Dialog.Text + string(r))
	}

	if !textmatch.IsWordRune(r) {
		return nil
	}
	// A letter starts a search, unless the open form claims it.
	isForForm := false
	if claim := m.currentPrompt().ClaimsLetter; claim != nil {
		isForForm = claim(w)
	}

	if isForForm {
		intents, done := m.typeInForm(add)
		if !done {
			m.refuseTyping()
		}
		return intents
	}

	w.OpenDialog(dialog.Search, "")
	return m.onFieldChanged(string(r))
}

// onFieldChanged handles a change to the text of the open dialog's main field.
func (m *Model) onFieldChanged(text string) []Intent {
	w := m.env()
	if walkin.IsChoosingNeeds(w) {
		// Digits now tick the resident's needs, so only the newly typed text is passed on.
		walkin.OnNeedTyped(w, strings.TrimPrefix(text, w.Dialog.Text))
		return nil
	}

	d := &w.Dialog
	if !d.HasField() {
		return nil
	}

	w.Status = part.Status{}
	d.Text = dialog.Truncate(text, dialog.MaxNoteBytes)
	d.SelectionLost = false
	globalkeys.ForgetNewKey(w)

	// In a pause or a hall's message the text is for the public, and selects nothing.
	// Elsewhere it searches the choices.
	switch d.Kind {
	case dialog.Pause:
		d.Text = hallmessage.Truncate(d.Text)
		d.Cursor = 0
		d.IsSelected = false
	case dialog.HallMessage:
		d.IsSelected = false
	default:
		d.Cursor = 0
		d.IsSelected = dialog.IsSearchText(text)
	}
	w.Preselect()

	if d.Text != text {
		w.Status = part.WarningStatus("deskforms.cut")
	}
	return nil
}

// onArrow moves the selection among the staff, the desks, or the choices of the open dialog.
func (m *Model) onArrow(by int) []Intent {
	w := m.env()
	switch {
	case w.IsLocked() || seating.ShowsStaffList(w) && w.Auth.Step() == signin.Name:
		return m.seating.UpdateAuth(w, signin.Moved{By: by})
	case w.Office != nil && !w.IsSignedIn():
		m.seating.MoveChoice(w, by)
	case m.currentPrompt().Move != nil:
		m.currentPrompt().Move(w, by)
	default:
		w.MoveSelection(by)
	}
	return nil
}

// onChoiceClicked selects a choice, and accepts it unless its form has more to set.
func (m *Model) onChoiceClicked(id string) []Intent {
	w := m.env()
	index := slices.IndexFunc(m.choices(), func(c viewmodel.Choice) bool { return c.ID == id && !c.Off })
	if index < 0 {
		return nil
	}

	// Ignore the second half of a double click. The first half may have opened the next page of the
	// menu, where the second would choose another row. So a click in the menu is recorded below as
	// a click on Accept.
	if w.Now.Since(w.LastClick.At) < part.DoubleClick && w.LastClick.Action == action.Accept {
		return nil
	}
	if w.Dialog.Kind == dialog.More {
		w.LastClick = part.Press{Action: action.Accept, At: w.Now}
	}

	w.Dialog.Select(index)
	if m.hasForm() && w.Dialog.HasField() {
		w.FocusOnDialogField()
	}

	if click := m.currentPrompt().Click; click != nil {
		w.Status = part.Status{}
		return click(w)
	}
	return m.accept(w)
}
