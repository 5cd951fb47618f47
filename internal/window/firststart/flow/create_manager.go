package flow

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// The first page of a new office asks for its manager too. Her PIN is never written to a disk. So an
// office whose creation is resumed after a restart asks for her again, on a last page of its own.

// Manager is the first manager of a new office, as typed.
type Manager struct{ Name, PIN string }

const stepManager step = "manager"

// The fields for the manager.
const (
	managerID  = "manager"
	pinID      = "pin"
	pinAgainID = "pin_again"
)

// maxManagerNameBytes is the longest name that the office accepts for its first manager.
const maxManagerNameBytes = 100

func (m Model) managerBlocks() []page.Block {
	field := func(id, label string) page.Block {
		return page.Block{Kind: page.Field, ID: id, Text: phrase.T(label), Value: m.fields[id], Required: true, Secret: id != managerID}
	}
	pin := field(pinID, "pin.field_new")
	pin.Hint = phrase.T("pin.rule")

	return []page.Block{
		{Kind: page.Lead, Text: phrase.T("welcome.manager_lead")},
		{Kind: page.Body, Text: phrase.T("welcome.manager_why")},
		field(managerID, "welcome.field_manager"),
		pin,
		field(pinAgainID, "pin.field_again"),
	}
}

// managerProblem returns the ID of the first field for the manager that is wrong, and the catalogue
// key of what is wrong. Both are empty if all is well.
func (m Model) managerProblem() (field, problem string) {
	switch name, pin := m.field(managerID), m.field(pinID); {
	case name == "":
		return managerID, "welcome.line_no_manager"
	case len(name) > maxManagerNameBytes:
		return managerID, "welcome.line_long_manager"
	case m.cfg.CheckPIN(pin) != "":
		return pinID, m.cfg.CheckPIN(pin)
	case m.field(pinAgainID) != pin:
		return pinAgainID, "pin.differ"
	}
	return "", ""
}

// onFinished starts Management, or asks for the manager if she is not known.
func (m Model) onFinished() (Model, []Intent) {
	m.keyCopy = m.keyCopy.WithoutKey()
	if _, problem := m.managerProblem(); problem != "" {
		return m.goTo(stepManager), nil
	}
	return m.startWithManager()
}

func (m Model) managerPage() page.Page {
	founded := page.Block{Kind: page.Note, Glyph: "check", Text: phrase.T("welcome.done_founded", "Name", m.field(officeID))}
	return page.Page{
		Title:   phrase.T("welcome.title_found"),
		Focus:   managerID,
		Left:    append([]page.Block{founded}, m.managerBlocks()...),
		Buttons: []screen.Item{nextButton("welcome.do_start", "arrow-right")},
	}
}

func (m Model) onManager(id string) (Model, []Intent) {
	if id != nextID {
		return m, nil
	}
	if field, problem := m.managerProblem(); problem != "" {
		return m.warnAt(field, problem), nil
	}
	return m.startWithManager()
}

func (m Model) startWithManager() (Model, []Intent) {
	start := m.start
	start.Manager = Manager{Name: m.field(managerID), PIN: m.field(pinID)}
	return m, []Intent{start}
}
