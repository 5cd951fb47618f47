package flow

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// The last page of a new office asks for its first manager. It comes after the office is finished,
// so that an interruption here does not void the recovery key that was just put on paper. Management
// then asks for the first PIN by itself.

// Manager is the first manager of a new office, as typed.
type Manager struct{ Name, PIN string }

const stepManager step = "manager"

// The fields of the page.
const (
	managerID  = "manager"
	pinID      = "pin"
	pinAgainID = "pin_again"
)

// maxManagerNameBytes is the longest name that the office accepts for its first manager.
const maxManagerNameBytes = 100

func (m Model) managerPage() page.Page {
	field := func(id, label string) page.Block {
		return page.Block{Kind: page.Field, ID: id, Text: phrase.T(label), Value: m.fields[id], Required: true, Secret: id != managerID}
	}
	pin := field(pinID, "pin.field_new")
	pin.Hint = phrase.T("pin.rule")

	return page.Page{
		Title: phrase.T("welcome.title_found"),
		Focus: managerID,
		Left: append([]page.Block{
			{Kind: page.Note, Glyph: "check", Text: phrase.T("welcome.done_founded", "Name", m.field(officeID))},
			{Kind: page.Lead, Text: phrase.T("welcome.manager_lead")},
			{Kind: page.Body, Text: phrase.T("welcome.manager_why")},
			field(managerID, "welcome.field_manager"),
			pin,
			field(pinAgainID, "pin.field_again"),
		}, m.keyCopy.FileBlocks()...),
		Buttons: []screen.Item{nextButton("welcome.do_start", "arrow-right")},
	}
}

func (m Model) onManager(id string) (Model, []Intent) {
	if id != nextID {
		return m.updateSheet(page.Pressed{ID: id})
	}

	manager := Manager{Name: m.field(managerID), PIN: m.field(pinID)}
	switch pinProblem := m.cfg.CheckPIN(manager.PIN); {
	case manager.Name == "":
		return m.warnAt(managerID, "welcome.line_no_manager"), nil
	case len(manager.Name) > maxManagerNameBytes:
		return m.warnAt(managerID, "welcome.line_long_manager"), nil
	case pinProblem != "":
		return m.warnAt(pinID, pinProblem), nil
	case m.field(pinAgainID) != manager.PIN:
		return m.warnAt(pinAgainID, "pin.differ"), nil
	}

	start := m.start
	start.Manager = manager
	return m, []Intent{start}
}
