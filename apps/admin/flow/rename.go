package flow

import (
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
)

// nameID is the field for a name.
const nameID = "name"

// back returns the Back button of a step.
func back() screen.Item {
	return page.Back(backID, phrase.T("admin.do_back"), "arrow-left")
}

func onward(key, glyph string) screen.Item {
	return page.Forward(nextID, phrase.T(key), glyph)
}

func (m Model) renaming() page.Page {
	one, _ := m.machine()
	return page.Page{
		Title: phrase.T("admin.title_rename", "Name", nameOf(one)),
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("admin.rename_lead")},
			{Kind: page.Body, Text: phrase.T("admin.rename_hint")},
			{Kind: page.Field, ID: nameID, Text: phrase.T("admin.field_name"), Value: m.typed},
		},
		Buttons: []screen.Item{back(), onward("admin.do_save", "check")},
	}
}

func (m Model) renamingDoes(id string) (Model, []Intent) {
	name := strings.TrimSpace(m.typed)
	switch {
	case id == backID:
		return m.turn(overview), nil
	case id != nextID:
		return m, nil
	case name == "":
		return m.say("admin.line_no_name"), nil
	case m.nameIsTaken(name, m.chosen): // the rules check it only in an upgraded office
		return m.say("refusal." + string(machines.NameTaken)), nil
	}
	return m.send(machines.RenameMachine{Machine: m.chosen, Name: name}, overview)
}
