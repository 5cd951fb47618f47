package content

import (
	"cmp"

	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// An edition cannot be saved while it has a fault, such as a missing title or an end that has passed.
// A fault is named by a short string. The office's rules name most of them, after the field that is
// wrong, and the editor adds some of its own. This file finds the first fault, and leads to its field.

// faultFor returns the first fault that keeps the edited item from being saved in a phase, or "". A
// draft may be incomplete, but it must keep the limits and have its consent.
func (it editedItem) faultFor(phase signage.Phase) string {
	e := &it.buffer.Edition
	if wrong := e.Wrong(); wrong != "" {
		return wrong
	}
	if phase != signage.Draft {
		if fault := it.faultForPublishing(); fault != "" {
			return fault
		}
	}

	// A consent, such as a parent's for a child's picture, must last until the item is first shown.
	if it.buffer.lacksConsent() {
		return "consent"
	}
	if end := e.Consent.Until; end != 0 && end <= max(it.office.now, e.Schedule.From) {
		return "consent_over"
	}
	return ""
}

// faultForPublishing returns the first fault that only a draft may have, or "".
func (it editedItem) faultForPublishing() string {
	e := &it.buffer.Edition
	switch missing := e.Missing(); {
	case missing != "":
		return missing
	case it.buffer.isFirstRowAmbiguous():
		return "first_row"
	case topLineOf(&e.Content).Unanswered():
		return "top_line"
	case it.office.hasPastDate(e) && it.office.endsWithPastEvent(e):
		return "past"
	case it.office.hasPastDate(e):
		return "ended"
	case e.Content.Closes && !isOnePeriod(&e.Content):
		return "one_period"
	}
	return ""
}

// endsWithPastEvent reports whether an edition's end only follows from an event that has passed. The
// event's date is then the one to fix, or an invitation would be published with the wrong date.
func (ov *officeView) endsWithPastEvent(e *signage.Edition) bool {
	at := cmp.Or(e.Content.At, e.Content.Until)
	endFollowsEvent := e.Content.Kind == signage.Countdown || e.Schedule.Until == ov.eventEnd(&e.Content)
	return at != 0 && at <= ov.now && endFollowsEvent
}

// placeOfFault returns the tab and the control at which a fault is fixed. The control is empty if
// there is no single one. It returns false for a broken limit, which belongs to no field.
func (w EditBuffer) placeOfFault(fault string) (tab editorTab, control string, found bool) {
	switch fault {
	case "title":
		return contentTab, "title", true
	case "media":
		return contentTab, "choose_file", true
	case "at", "past", "one_period":
		return contentTab, "at", true
	case "data", "top_line", "first_row":
		return contentTab, "", true
	case "audience":
		return contentTab, "audience", true
	case "until", "ended":
		return w.showingTab(), "until", true
	case "every_weeks":
		return w.showingTab(), "from", true
	case "consent":
		return w.consentTab(), "consent", true
	case "consent_over":
		return w.consentTab(), "consent_until", true
	}
	return "", "", false
}

// showFault turns the editor to the field of a fault, and says what is wrong.
func (sv *saver) showFault(fault string) {
	w := sv.editor.buffer
	tab, control, found := w.placeOfFault(fault)
	if !found {
		sv.route.nav.Warn(phrase.T("editor.line_too_much"))
		return
	}

	why := phrase.T("editor.lacks." + fault)
	if fault == "title" && w.Edition.Content.Untitled { // its field has another label then
		why = phrase.T("editor.lacks.name_in_list")
	}
	sv.showField(Position{Tab: tab}, control, why)
}

// showRejectedField turns the editor to the first field whose text was not accepted.
func (sv *saver) showRejectedField() {
	id, _ := sv.editor.buffer.firstInvalidField()
	sv.showField(sv.editor.buffer.Typed[id].Position, id, phrase.T("editor.line_mend"))
}

// showField turns the editor to a field.
func (sv *saver) showField(at Position, id string, why phrase.Text) {
	sv.editor.buffer.Position = at
	sv.editor.openEditor(*sv.editor.buffer)
	sv.route.focusOn(id)
	sv.route.nav.Warn(why)
}
