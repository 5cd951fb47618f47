package staff

import (
	"slices"
	"strconv"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/people"
	"okienko/office/plan"
)

// The buttons on the page of people.
const (
	giveID    = "give_pin"
	unlockID  = "unlock_pin"
	removeID  = "take_pin"
	requireID = "require_pins"
	cancelID  = "cancel_pins"
)

// OwnsButton reports whether a button on the page of people is about PINs.
func OwnsButton(id string) bool {
	return slices.Contains([]string{giveID, unlockID, removeID, requireID, cancelID}, id)
}

// AddToPeoplePage adds PINs to the page of people: a note, a column of the table, and the selected person's buttons.
func (m Model) AddToPeoplePage(p page.Page, selected plan.PersonID, w section.Env) page.Page {
	if m.plan == nil || selected == "" {
		return p
	}

	m.chosen = selected
	panel := m.buildPage(w).page
	p.Top = append(p.Top, panel.Top...)
	p.Right = append(p.Right, panel.Right...)

	table := &p.Left[0]
	table.Columns = append(table.Columns, page.Column{Header: phrase.T("staff.fact_pin")})
	for i, row := range table.Rows {
		status, warn := m.pinStatus(plan.Person{ID: plan.PersonID(row.ID)})
		cell := page.Cell{Text: status}
		if warn {
			cell.Tone = page.Bad
		}
		table.Rows[i].Cells = append(row.Cells, cell)
	}

	if line := m.nav.StatusLine(); !line.Text.Empty() {
		p.Line = line
	}
	return p
}

// panel builds what AddToPeoplePage adds above and beside the table.
func (pb *pageBuilder) panel() {
	if pb.plan == nil {
		return
	}

	pb.UseColumn(&pb.page.Top)
	pb.policyNote()

	pb.UseRightColumn()
	person, isListed := pb.person()
	if !isListed {
		pb.Add(page.Block{Kind: page.SecondaryText, ID: "why", Text: phrase.T("staff.apply_first")})
		return
	}

	status, _ := pb.pinStatus(person)
	pb.Add(page.Block{Kind: page.LabelValues, ID: "facts", Rows: []page.Row{
		{ID: "here", Text: phrase.T("staff.fact_here"), End: pb.whereabouts(person)},
		{ID: "pin", Text: phrase.T("staff.fact_pin"), End: status},
	}})
	pb.pinButtons(person)
}

// pinButtons adds the buttons for a person's PIN, and says why any are disabled.
func (pb *pageBuilder) pinButtons(person plan.Person) {
	var buttons []screen.Item
	var why phrase.Text
	add := func(id, label, glyph string, needs office.Command, do func()) {
		b, refused := pb.w.Forbids.Allow(pb.Bind(page.Button(id, phrase.T(label), glyph), do), needs)
		if !refused.Empty() {
			why = refused
		}
		buttons = append(buttons, b)
	}

	pin, hasPIN := pb.staff.PIN(person.ID)
	label := "staff.do_give"
	if hasPIN {
		label = "staff.do_give_again"
	}
	add(giveID, label, "key", people.SetPIN{Person: person.ID}, func() { pb.open(giving) })
	buttons[0].Value = "F11" // its shortcut, which saves time when many people get their PINs

	// Wrong attempts at editors' computers have a lock of their own.
	isLocked := pb.now < max(pin.LockedUntil, pin.AtEditors.LockedUntil)
	if hasPIN && (isLocked || pin.Wrong > 0) {
		unlock := people.UnlockPIN{Person: person.ID}
		add(unlockID, "staff.do_unlock", "check", unlock, func() { pb.send(unlock) })
	}

	if hasPIN {
		add(removeID, "staff.do_take", "cross", people.ClearPIN{Person: person.ID}, func() { pb.open(removing) })
	}
	pb.Actions("actions", buttons...)

	lacksRight := pb.w.User != "" && !pb.plan.MayEverywhere(pb.w.User, plan.EditPeople)
	if managers := pb.managerNames(); buttons[0].Off && lacksRight && len(managers) > 0 {
		why = phrase.T("staff.who_gives", "Names", joinNames(managers))
	}
	if !why.Empty() {
		pb.Add(page.Block{Kind: page.SecondaryText, ID: "why", Text: why})
	}
}

// Hits returns what the window's search can find about PINs.
func (m Model) Hits() []section.Hit {
	hits := []section.Hit{{Open: section.Open{NavItem: section.People, Item: string(home)}, Name: phrase.T("staff.title")}}
	if !m.pinsAreRequired() && len(m.plan.People) > 0 {
		hits = append(hits, section.Hit{
			Open: section.Open{NavItem: section.People, Item: requireID},
			Name: phrase.T("staff.do_require"),
		})
	}
	return hits
}

// CountBlocked counts the people whose PIN is locked, or who lack the PIN that their desk needs.
func (m Model) CountBlocked() (n int) {
	if !m.isProtected() {
		return 0
	}

	for _, d := range m.desks {
		if m.pinsAreRequired() && d.person != "" && !m.hasPIN(d.person) {
			n++
		}
	}
	for _, p := range m.staff.PINs {
		if m.now < p.LockedUntil {
			n++
		}
	}
	return n
}

// pinStatus returns the status of a person's PIN, and whether it needs attention.
func (m Model) pinStatus(person plan.Person) (status phrase.Text, warn bool) {
	pin, has := m.staff.PIN(person.ID)
	switch {
	case m.pinsAreRequired() && m.needsPIN(person):
		return phrase.T("staff.pin_needed"), true
	case !has:
		return phrase.T("staff.pin_none"), m.pinsAreRequired()
	case pin.Prepared && !pin.Protects:
		return phrase.T("staff.pin_prepared"), false
	case m.now < pin.LockedUntil:
		return phrase.T("staff.pin_locked", "Time", m.clock(pin.LockedUntil)), true
	case m.now < pin.AtEditors.LockedUntil:
		return phrase.T("staff.pin_locked_outside", "Time", m.clock(pin.AtEditors.LockedUntil)), true
	case pin.Wrong > 0:
		return phrase.Plural("staff.pin_wrong", pin.Wrong), false
	case pin.Given: // somebody else set it, and its owner has yet to change it
		return phrase.T("staff.pin_given"), false
	}
	return phrase.T("staff.pin_own"), false
}

// whereabouts returns the machine at which a person is signed in, or else their desk.
func (m Model) whereabouts(p plan.Person) phrase.Text {
	for _, machine := range m.machines {
		if m.staff.Here(string(machine.ID), p.ID, m.now) {
			return phrase.Literal(machine.Name)
		}
	}
	if number, ok := m.deskOf(p); ok {
		return phrase.T("desk.row.serving", "Desk", strconv.Itoa(number))
	}
	return phrase.T("staff.nowhere")
}
