package computers

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
	"okienko/office/plan"
)

// nameIsTaken reports whether a computer other than the given one has a name.
func (m Model) nameIsTaken(name string, except machines.ID) bool {
	return slices.ContainsFunc(m.list, func(one machines.Machine) bool { return one.ID != except && machines.SameName(one.Name, name) })
}

// nameFault says why a machine cannot have a name. The rules refuse twins only in an upgraded office.
func (m Model) nameFault(name string, of machines.ID) phrase.Text {
	switch name = strings.TrimSpace(name); {
	case name == "":
		return phrase.T("admin.line_no_name")
	case len(name) > machines.MaxName:
		return phrase.T("computers.too_long")
	case m.nameIsTaken(name, of):
		return phrase.T("refusal." + string(machines.NameTaken))
	}
	return phrase.Text{}
}

// typedName returns the text of a machine's field, and what is wrong with it.
func (m Model) typedName(one machines.Machine) (string, phrase.Text) {
	name, typed := m.names[string(one.ID)]
	if !typed {
		name = one.Title()
	}
	return name, m.nameFault(name, one.ID)
}

// nameButtons returns the form's buttons while there is something to save.
func (m Model) nameButtons(one machines.Machine) []screen.Item {
	name, fault := m.typedName(one)
	if strings.TrimSpace(name) == strings.TrimSpace(one.Title()) {
		return nil
	}
	save := onward("admin.do_save", "check")
	save.Off = !fault.Empty()
	return []screen.Item{page.Back(backID, phrase.T("admin.do_cancel"), ""), save}
}

func (m Model) dropName(id machines.ID) Model {
	m.names = maps.Clone(m.names)
	delete(m.names, string(id))
	return m
}

func (m Model) dropSavedNames() Model {
	for _, one := range m.list {
		if name, typed := m.names[string(one.ID)]; typed && name == one.Name {
			m = m.dropName(one.ID)
		}
	}
	return m
}

// proposedName returns a free name for a machine of a role, or "" until that is chosen.
func (m Model) proposedName(role machines.Role) string {
	if role == "" {
		return ""
	}
	return m.freeName(i18n.Say(m.w.Lang, roleText(role)))
}

func (m Model) freeName(plain string) string {
	name := plain
	for n := 2; m.nameIsTaken(name, ""); n++ {
		name = plain + " " + strconv.Itoa(n)
	}
	return name
}

// postQuestion offers the plan's kiosks, or its halls and units, if there are several. The answer becomes
// the name, by which the new computer finds its place without asking.
func (m Model) postQuestion() []page.Block {
	b := page.Block{Kind: page.Select, ID: "post", Text: phrase.T("computers.field_post"), Empty: phrase.T("computers.post_asked"), Hint: phrase.T("computers.post_hint")}
	add := func(role machines.Role, names plan.Names) {
		if name := names.In(m.w.Lang); role == m.invite.role && name != "" {
			b.Rows = append(b.Rows, page.Row{ID: name, Text: phrase.Words(name)})
		}
	}
	for _, k := range m.office.plan.Kiosks {
		add(machines.Kiosk, k.Name)
	}
	for _, h := range m.office.plan.Halls {
		add(machines.Hall, h.Name)
	}
	for _, u := range m.office.plan.Units {
		add(machines.Hall, u.Name)
	}
	if len(b.Rows) < 2 {
		return nil
	}
	best := -1
	for i, r := range b.Rows {
		if machines.NameHas(m.invite.name, r.ID) && (best < 0 || len(r.ID) > len(b.Rows[best].ID)) {
			best = i
		}
	}
	if best >= 0 {
		b.Rows[best].On = true
	}
	return []page.Block{b}
}
