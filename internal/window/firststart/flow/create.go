package flow

import (
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// Creating an office takes three pages: the user names the office and its manager and chooses its
// first plan, writes down the recovery key, and retypes parts of the key. The office is pending until
// that check has passed.

// The fields of a new office.
const (
	officeID  = "office"
	machineID = "machine"
	planID    = "plan"
	fileID    = "file"
)

// The choices for a new office's plan, in the order offered.
const (
	planStepByStep = iota
	planExample
	planFromFile
)

func (m Model) nameOfficePage() page.Page {
	p := page.Page{
		Title: phrase.T("welcome.title_found"),
		Left: []page.Block{
			{Kind: page.Field, ID: officeID, Text: phrase.T("welcome.field_office"), Value: m.fields[officeID], Required: true},
			m.machineField(),
			{
				Kind: page.Choice, ID: planID, Text: phrase.T("welcome.field_plan"), Chosen: m.planChoice,
				Options: []phrase.Text{phrase.T("welcome.plan_steps"), phrase.T("welcome.plan_example"), phrase.T("welcome.plan_file")},
			},
		},
		Right:     m.managerBlocks(),
		LeftShare: 0.56,
		Buttons:   []screen.Item{backButton(), nextButton("welcome.do_found", "arrow-right")},
	}

	switch m.planChoice {
	case planFromFile:
		p.Left = append(p.Left, m.fileField(fileID, "welcome.field_file", ".yaml", ".yml"))
	case planExample:
		p.Left = append(p.Left, page.Block{Kind: page.SecondaryText, Text: phrase.T("welcome.plan_later")})
	default:
		p.Left = append(p.Left, page.Block{Kind: page.SecondaryText, Text: phrase.T("welcome.plan_then")})
	}

	if len(m.discovered) > 0 && m.planChoice != planFromFile {
		p.Top = []page.Block{{
			Kind: page.Note, Severity: page.Warning, Text: phrase.T("welcome.heard_one", "Name", m.discovered[0].Name),
		}}
	}
	return p
}

func (m Model) machineField() page.Block {
	return page.Block{Kind: page.Field, ID: machineID, Text: phrase.T("welcome.field_machine"), Value: m.fields[machineID], Required: true}
}

// fileField returns a field for a path, with the button that opens the file dialog.
func (m Model) fileField(id, label string, endings ...string) page.Block {
	return page.Block{
		Kind:   page.Field,
		ID:     id,
		Text:   phrase.T(label),
		Value:  m.fields[id],
		Browse: &page.ChooseFile{Title: phrase.T(label), Endings: endings},
	}
}

func (m Model) onNameOffice(id string) (Model, []Intent) {
	switch {
	case id == backID:
		return m.goTo(stepStart), nil
	case id != nextID:
		return m, nil
	case m.field(officeID) == "":
		return m.warnAt(officeID, "welcome.line_no_office"), nil
	case m.field(machineID) == "":
		return m.warnAt(machineID, "welcome.line_no_machine"), nil
	case m.planChoice == planFromFile && m.field(fileID) == "":
		return m.warnAt(fileID, "welcome.line_no_file"), nil
	}

	if field, problem := m.managerProblem(); problem != "" {
		return m.warnAt(field, problem), nil
	}
	if m.cfg.Belongs && !m.quarantine {
		return m.askToQuarantine(stepNameOffice), nil
	}
	return m.createOffice()
}

// createOffice requests a new office, or shows the key again if an identical one is already pending.
func (m Model) createOffice() (Model, []Intent) {
	request := CreateOffice{Office: m.field(officeID), Machine: m.field(machineID), Quarantine: m.quarantine}
	request.Empty = m.planChoice == planStepByStep
	if m.planChoice == planFromFile {
		request.File = m.field(fileID)
	}
	if m.keyCopy.Key != "" && request == m.pendingOffice {
		return m.goTo(stepShowKey), nil
	}

	m = m.goTo(stepFounding)
	m.returnTo = stepNameOffice
	m.requestedOffice = request
	return m, []Intent{request}
}

// field returns the text of a field, without surrounding spaces.
func (m Model) field(id string) string { return strings.TrimSpace(m.fields[id]) }

func (m Model) foundingPage() page.Page {
	return page.Page{
		Title: phrase.T("welcome.title_found"),
		Left:  []page.Block{{Kind: page.Lead, Text: phrase.T("welcome.founding")}},
	}
}

// showKeyPage shows the recovery key for the user to write down. Going back and returning shows the
// same key.
func (m Model) showKeyPage() page.Page {
	p := page.Page{
		Title:    phrase.T("welcome.title_key"),
		Subtitle: phrase.Literal(m.field(officeID)),
		Left:     m.keyCopy.DisplayBlocks(m.prefs.Lang),
		Buttons:  []screen.Item{backButton(), nextButton("welcome.do_written", "check")},
	}
	if m.keyReplaced {
		p.Top = []page.Block{{Kind: page.Note, Glyph: "key", Text: phrase.T("welcome.key_anew")}}
	}
	return p
}

func (m Model) onShowKey(id string) (Model, []Intent) {
	switch id {
	case backID:
		if m.pendingOffice == (CreateOffice{}) { // created in an earlier run
			return m.goTo(stepStart), nil
		}
		return m.goTo(stepNameOffice), nil
	case nextID:
		return m.goTo(stepConfirmKey), nil
	}
	return m.updateSheet(page.Pressed{ID: id})
}

// updateSheet passes a message to the controls that print or save the recovery key.
func (m Model) updateSheet(msg Msg) (_ Model, intents []Intent) {
	m.keyCopy, intents = m.keyCopy.Update(msg, m.field(officeID), m.prefs.Lang)
	return m, intents
}

func (m Model) confirmKeyPage() page.Page {
	return page.Page{
		Title:    phrase.T("welcome.title_key"),
		Subtitle: phrase.Literal(m.field(officeID)),
		Left:     append(m.keyCopy.VerifyBlocks(), m.keyCopy.FileBlocks()...),
		Buttons:  []screen.Item{backButton(), nextButton("welcome.do_check", "check")},
	}
}

func (m Model) onConfirmKey(id string) (Model, []Intent) {
	switch {
	case id == backID:
		return m.goTo(stepShowKey), nil
	case id != nextID:
		return m.updateSheet(page.Pressed{ID: id})
	case !m.keyCopy.IsVerified():
		return m.warn("welcome.line_other_group"), nil
	}
	m = m.goTo(stepFinishing)
	m.returnTo = stepConfirmKey
	return m, []Intent{Finish{}}
}
