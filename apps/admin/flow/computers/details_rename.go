package computers

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/machines"
)

// isNameTaken reports whether a computer other than except has the name.
func (f fleet) isNameTaken(name string, except machines.ID) bool {
	return slices.ContainsFunc(f.list, func(machine machines.Machine) bool {
		return machine.ID != except && machines.SameName(machine.Name, name)
	})
}

// nameError returns why a machine cannot have a name, or an empty text if it can. The window checks
// for duplicates itself, because the rules refuse them only in an upgraded office.
func (f fleet) nameError(name string, id machines.ID) phrase.Text {
	name = strings.TrimSpace(name)
	switch {
	case name == "":
		return phrase.T("admin.line_no_name")
	case len(name) > machines.MaxName:
		return phrase.T("computers.too_long")
	case f.isNameTaken(name, id):
		return phrase.T("refusal." + string(machines.NameTaken))
	}
	return phrase.Text{}
}

// typedName returns the text of a machine's field, and what is wrong with it.
func (m *Model) typedName(machine machines.Machine) (string, phrase.Text) {
	name, typed := m.typedNames[string(machine.ID)]
	if !typed {
		name = machine.Title()
	}
	return name, m.nameError(name, machine.ID)
}

// nameField adds the selected machine's field. It listens for every machine, since a keystroke may
// arrive after another row was picked.
func (pb *pageBuilder) nameField(selected machines.Machine) *page.Block {
	for _, machine := range pb.list {
		id := string(machine.ID)
		pb.On(nameFieldPrefix+id, func(t page.Typed) {
			pb.typedNames = pb.typedNames.With(page.Typed{ID: id, Text: t.Text})
		})
	}

	name, nameErr := pb.typedName(selected)
	return pb.Add(page.Block{
		Kind:  page.Field,
		ID:    nameFieldPrefix + string(selected.ID),
		Text:  phrase.T("admin.field_name"),
		Value: name,
		Error: nameErr,
	})
}

// nameButtons adds the form's buttons while there is something to save.
func (pb *pageBuilder) nameButtons(machine machines.Machine) {
	name, nameErr := pb.typedName(machine)
	name = strings.TrimSpace(name)
	if name == strings.TrimSpace(machine.Title()) {
		return
	}

	cancel := pb.Bind(page.Back(backID, phrase.T("admin.do_cancel"), ""), pb.withSelected(machine, func() { pb.dropName(machine.ID) }))
	rename := func() { pb.send(machines.RenameMachine{Machine: machine.ID, Name: name}, overview) }
	save := pb.nextButton("admin.do_save", "check", pb.withSelected(machine, rename))
	save.Off = !nameErr.Empty()
	pb.buttons(cancel, save)

	if n := len(pb.page.Header); n > 0 {
		pb.page.Header[n-1].Primary = false // a page has one filled button
	}
}

// dropName forgets what was typed for a machine. It copies the map, which older models share.
func (m *Model) dropName(id machines.ID) {
	m.typedNames = maps.Clone(m.typedNames)
	delete(m.typedNames, string(id))
}

// dropSavedNames forgets each typed name that the office has stored.
func (m *Model) dropSavedNames() {
	for _, machine := range m.list {
		if name, typed := m.typedNames[string(machine.ID)]; typed && name == machine.Name {
			m.dropName(machine.ID)
		}
	}
}

// proposedName returns a free name for a machine of a role, or "" if no role is chosen yet.
func (f fleet) proposedName(role machines.Role) string {
	if role == "" {
		return ""
	}
	return f.freeName(i18n.Localize(f.env.Lang, roleText(role)))
}

// freeName numbers a name that is taken: "Kiosk", "Kiosk 2", "Kiosk 3".
func (f fleet) freeName(plain string) string {
	name := plain
	for n := 2; f.isNameTaken(name, ""); n++ {
		name = plain + " " + strconv.Itoa(n)
	}
	return name
}
