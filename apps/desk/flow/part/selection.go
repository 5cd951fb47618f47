package part

import (
	"slices"

	"okienko/apps/desk/flow/question"
	"okienko/apps/desk/flow/viewmodel"
)

// Enter must act on the item that the clerk has read, but other desks change the lists. So the
// selection follows its item when that moves, and if the item disappears, Enter is blocked until
// the clerk selects again.

// Selection is one of the choices.
type Selection struct {
	id      string
	isFirst bool // it stood at the top of the list
}

// Selection returns the item that Enter would choose. The id is empty if Enter does not depend on a
// changing list.
func (w Window) Selection() Selection {
	switch all := w.Choices(); {
	case w.Office == nil:
		return Selection{}
	case w.Question.HasChoices() && w.Question.Cursor < len(all) && w.Question.HasSelection(len(all)):
		return Selection{id: all[w.Question.Cursor].ID, isFirst: w.Question.Cursor == 0}
	}
	return Selection{}
}

// RestoreSelection restores the selection after the list has changed.
func (w Window) RestoreSelection(was Selection) {
	all := w.Choices()
	at := slices.IndexFunc(all, func(c viewmodel.Choice) bool { return c.ID == was.id })
	lost := false
	switch {
	case was.id == "" || !w.Question.IsOpen(): // there is no selection to follow
		at = w.Question.Cursor
		lost = !w.Question.IsSelected && w.Selection().id != "" // only one is left, and nobody has chosen it
	case at < 0: // the selected item has gone
		at = w.Question.Cursor
		lost = true
	default:
		// If a new search result has pushed hers from the top, it is unclear which of the two Enter would mean.
		lost = w.Question.Kind == question.Search && was.isFirst && at > 0
	}
	w.Question.Cursor = max(0, min(at, len(all)-1))
	if lost {
		w.Question.SelectionLost = true
		w.WarnListChanged()
	}
}

// WarnListChanged warns that the list has changed.
func (w Window) WarnListChanged() {
	w.Status = Warn("desk.line_changed")
}

// CanAccept reports whether Enter answers the open question now.
func (w Window) CanAccept() bool {
	return !w.Question.NeedsSelection() || w.Question.HasSelection(len(w.Choices()))
}

// MoveSelection moves the selection by some rows.
func (w Window) MoveSelection(by int) {
	count := len(w.Choices())
	if count == 0 {
		return
	}
	if !w.Question.HasSelection(count) || w.Question.SelectionLost {
		by = 0 // the first press only reveals the selection
	}
	w.Status = Status{}
	w.Question.Select(max(0, min(w.Question.Cursor+by, count-1)))
}
