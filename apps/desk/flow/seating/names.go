package seating

import (
	"slices"
	"strings"

	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/text/textmatch"
)

// At an open queue a clerk takes a desk under any name, and without a PIN. If the plan lists staff,
// the form suggests their names. Its last row is the name as typed, for a clerk who is not listed.

// typedRowID is the ID of the row with the name as typed.
const typedRowID = "(typed)"

// hasNameList reports whether the form can suggest names. An office that lists only its manager
// gets the plain form.
func hasNameList(w part.Env) bool {
	return !w.IsSignedIn() && w.IsQueueOpen() && len(w.Office.Plan.People) > 1
}

// SuggestsNames reports whether the form shows its list of names now.
func (m *Model) SuggestsNames(w part.Env) bool { return hasNameList(w) && !m.form.isNameAccepted }

// nameRows returns the list of names, in which the row that Enter takes is On. It returns nil if the
// list is not shown.
func (m *Model) nameRows(w part.Env) (rows []viewmodel.Choice) {
	if !m.SuggestsNames(w) {
		return nil
	}

	typed := strings.TrimSpace(m.form.name)
	for _, p := range w.Office.Plan.Staff(w.Today()) {
		if textmatch.MatchesPrefixes(p.Name, typed) {
			rows = append(rows, viewmodel.Choice{ID: string(p.ID), Glyph: "people", Text: phrase.Literal(p.Name)})
		}
	}

	// Enter completes an unfinished word, such as "kow". It takes "Anna" as typed, since she may not
	// be the listed Anna Kowalska.
	isWholeName := func(row viewmodel.Choice) bool { return textmatch.Fold(row.Text.Literal) == textmatch.Fold(typed) }
	hasTypedWords := func(row viewmodel.Choice) bool { return hasWholeWords(row.Text.Literal, typed) }
	at := slices.IndexFunc(rows, isWholeName)
	if at < 0 && typed != "" {
		at = 0
		if slices.ContainsFunc(rows, hasTypedWords) {
			at = len(rows)
		}
		rows = append(rows, viewmodel.Choice{ID: typedRowID, Glyph: "plus", Text: phrase.Literal(typed)})
	}

	if moved := slices.IndexFunc(rows, func(row viewmodel.Choice) bool { return row.ID == m.form.highlighted }); moved >= 0 {
		at = moved
	}
	if at >= 0 {
		rows[at].On = true
	}
	return rows
}

// hasWholeWords reports whether each typed word is a whole word of name.
func hasWholeWords(name, typed string) bool {
	words := strings.Fields(textmatch.Fold(name))
	isMissing := func(word string) bool { return !slices.Contains(words, word) }
	return !slices.ContainsFunc(strings.Fields(textmatch.Fold(typed)), isMissing)
}

// MoveChoice handles an arrow key in a form whose name is typed. It moves among the names if there
// are several, and otherwise among the desks.
func (m *Model) MoveChoice(w part.Env, by int) {
	rows := m.nameRows(w)
	if len(rows) <= 1 {
		m.moveDeskChoice(w, by)
		return
	}

	at := slices.IndexFunc(rows, func(row viewmodel.Choice) bool { return row.On })
	m.form.highlighted = rows[max(0, min(at+by, len(rows)-1))].ID
	m.form.cancelPending()
}

// ChooseName highlights a row that was clicked. It returns false if the list is not shown.
func (m *Model) ChooseName(w part.Env, id string) bool {
	m.form.highlighted = id
	return m.SuggestsNames(w)
}

// AcceptName puts the highlighted name into the field and closes the list, so that the arrow keys
// then choose the desk.
func (m *Model) AcceptName(w part.Env) {
	if name := m.clerkName(w); m.SuggestsNames(w) && name != "" {
		m.form.name = name
		m.form.isNameAccepted = true
	}
}
