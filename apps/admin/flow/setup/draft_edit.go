package setup

import (
	"slices"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// This file has the actions of the controls in forms and tables. They change the draft, the edited
// plan that is not in force yet, through [Model.editDraft]. m.base is the plan in force.
//
// m.typed holds the texts of fields exactly as they were typed, by field ID. An ID contains its
// item's index, as in "services[2].minutes". So an action that may move or remove items ends with
// remapTyped, which takes the draft from before the action and corrects those IDs.

// editField applies change to the draft on behalf of the field f.
//
// Some fields also change other items (field.changesOthers). Each further edit of such a field
// starts from the draft as it was before the first edit, so that a half-typed text or a corrected
// choice leaves no trace. m.beforeEdit holds that draft. editDraft clears it, so any other edit
// makes the field's changes final.
func (m *Model) editField(f field, change func(*plan.Plan)) {
	if m.beforeEdit.field == f.id {
		m.draft = *m.beforeEdit.draft
	}

	before := m.draft
	m.editDraft(change)
	if f.changesOthers {
		m.beforeEdit = draftBeforeEdit{f.id, &before}
	}
}

// setText handles the new text of a field. A valid text goes into the draft. Any text is
// remembered, so that the field shows it exactly as it was typed.
func (m *Model) setText(f field, text string) {
	var isValid bool
	m.editField(f, func(p *plan.Plan) { isValid = f.set(p, text, m.today()) })

	// In a service's list of what to bring, lines that were cut and pasted get their translations back from the plan in force.
	if strings.HasSuffix(f.id, ".bring."+m.draft.Lang()) {
		// The first element of the trail is the selected row of the table, which here is a service.
		s := m.draft.Services[m.trail[0].i]
		applied, _ := m.base.Service(s.ID)
		restoreTranslations(s.Bring, applied.Bring, m.draft.Lang()) // writes into the draft's slice
	}

	m.rememberTyped(f, text, isValid)
	m.isUnfolded = m.isUnfolded || f.rare // editing a field under "More" keeps that section open

	// Texts that were refused may be valid now: Monday, the only open day, can be emptied once Tuesday has hours.
	for _, input := range m.invalidInputs() {
		if other, isOnForm := m.fieldByID(input.id); isOnForm && input.id != f.id {
			retried := edit.Clone(m.draft)
			isNowValid := other.set(&retried, input.text, m.today())
			if isNowValid {
				m.editDraft(func(p *plan.Plan) { *p = retried })
			}
			m.rememberTyped(other, input.text, isNowValid)
		}
	}

	m.copyDays()
}

// choose selects the option with an ID, or toggles it in a field that allows several.
func (m *Model) choose(f field, id string) {
	was := m.draft
	m.typed = m.invalidInputs() // the other fields show the draft's values again
	m.isUnfolded = m.isUnfolded || f.rare
	if f.label == "language" {
		m.langTab = 0 // the first tab is the office's language
	}

	m.editField(f, func(p *plan.Plan) {
		if f.chooseWithBase != nil {
			f.chooseWithBase(&m.base, p, id)
		} else {
			f.choose(p, id)
		}
	})
	m.remapTyped(&was)
}

// copyDays handles a date field that contains several days, such as "24-26.12". The selected item
// has the first day, and a copy of the item is added for each further day.
func (m *Model) copyDays() {
	l, i, _ := m.selectedItem()
	if l.setCopies == nil {
		return
	}

	var days []calendar.Date
	for _, t := range m.typed {
		if t.id == l.item(i)+".date" {
			days = calendartext.ParseDays(t.text, m.today())
		}
	}

	// m.dayCopies counts the copies that the previous text added at the end of the list. setCopies
	// replaces them, and returns the new count.
	m.dayCopies = l.setCopies(&m.draft, i, m.dayCopies, days)
}

// addItem appends an item to a list, with defaults from the selected item, and opens its form.
func (m *Model) addItem(l list) {
	beside := -1 // no item of this list is selected
	if selected, i, isSelected := m.selectedItem(); isSelected && selected.path == l.path {
		beside = i
	}

	m.editDraft(func(p *plan.Plan) {
		l.add(p, beside)
		if l.kind == "offer" {
			beginOffer(&p.Appointments[l.size(p)-1])
		}
	})

	n := l.size(&m.draft) - 1
	m.selectItem(itemRef{l.path, n})
	m.newItem = l.item(n)
	m.langTab = 0

	for _, f := range m.selectedFields() { // the focus goes to the first field that is not in another language
		if f.lang == "" || f.lang == m.editedLang() {
			m.focusOn(f.id)
			return
		}
	}
}

// removeItem removes an item, or shows why it must stay.
func (m *Model) removeItem(l list, i int) {
	if why := l.removalBlocker(&m.draft, m.activity, i); !why.Empty() {
		m.nav.Warn(why)
		return
	}

	name := localize(m.lang, l.row(&m.draft, i, m.lang).Text)
	before := m.draft
	m.editDraft(func(p *plan.Plan) {
		if l.setCopies != nil {
			l.setCopies(p, i, m.dayCopies, nil) // its copies for further days go too
		}
		l.remove(p, i)
	})

	m.selectItem(itemRef{l.path, max(0, i-1)})
	m.clampSelection()
	m.forgetTyped(func(t fieldText) bool { return strings.HasPrefix(t.id, l.item(i)+".") })
	m.remapTyped(&before)
	m.nav.Inform(phrase.T("setup.line_removed", "Name", name))
}

// moveItem swaps item i with its neighbour j, and keeps it selected.
func (m *Model) moveItem(l list, i, j int) {
	was := m.draft
	m.editDraft(func(p *plan.Plan) { l.swap(p, i, j) })
	m.selectItem(itemRef{l.path, j})
	m.remapTyped(&was)
}

// copyMonday copies Monday's hours, if they are valid, to the other working days of a form.
func (m *Model) copyMonday(fields []field) {
	first := slices.IndexFunc(fields, func(f field) bool { return f.label == "mon" })
	monday := fields[first]
	if slices.ContainsFunc(m.invalidInputs(), func(t fieldText) bool { return t.id == monday.id }) {
		m.nav.Warn(phrase.T("setup.line_problems"))
		return
	}

	tuesdayToFriday := fields[first+1 : first+5]
	for _, day := range tuesdayToFriday {
		day, _ = m.fieldByID(day.id) // fetched anew, since its error text depends on the days that were copied before it
		m.setText(day, monday.get(&m.draft))
	}
	m.resetForm()
}
