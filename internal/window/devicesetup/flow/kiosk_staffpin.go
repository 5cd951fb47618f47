package flow

import (
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/people"
)

// The field and the button of the page for the staff PIN.
const (
	pinID   = "pin"
	laterID = "later"
)

// pinDigits is the length of a kiosk's staff PIN.
const pinDigits = 6

// asksPIN reports whether the questions include the staff PIN. Only the first set-up does: anybody
// with a keyboard can open a later one.
func (m Model) asksPIN() bool {
	return m.cfg.NeedsPIN && !m.hasApplied && (m.isBeforeJoin || !m.saved.WasAbandoned)
}

// staffPINPage asks for the PIN that opens the kiosk's staff menu. The PIN is typed only once, so
// it is shown. The manager can replace a mistyped one.
func (m Model) staffPINPage() page.Page {
	return page.Page{
		Focus: pinID,
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("settings.pin_choose")},
			{Kind: page.Body, Text: phrase.T("settings.pin_why")},
			{Kind: page.Field, ID: pinID, Text: phrase.T("settings.field_pin"), Value: m.fields[pinID]},
			onScreenKeys("1234567890"),
			{Kind: page.Body, Text: phrase.T("check.staff_menu")},
		},
		Buttons: m.buttons(page.Button(laterID, phrase.T("desk.do.later"), "clock"), m.kioskNextButton()),
	}
}

// onStaffPIN handles the buttons of the PIN page. Next checks the typed PIN, and saves it.
func (m Model) onStaffPIN(id string) (Model, []Intent) {
	key, isKey := strings.CutPrefix(id, keyIDPrefix)
	switch {
	case isKey:
		return m.typeKey(pinID, key), nil
	case id == laterID:
		return m.askAfter(stepStaffPIN)
	case id != nextID:
		return m, nil
	}

	typed := m.fields[pinID]
	m = m.onTyped(page.Typed{ID: pinID}) // empties the field
	switch {
	case len(typed) != pinDigits || !people.PINShape(typed):
		return m.warn("settings.line_pin_digits"), nil
	case people.EasyPIN(typed):
		return m.warn("service.pin_easy"), nil
	}

	m, intents := m.askAfter(stepStaffPIN)
	return m, append([]Intent{SavePIN{typed}}, intents...)
}
