package flow

import (
	"slices"
	"strings"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
)

// invite is the state of pairing a new machine.
type invite struct {
	inStaffRoom bool // a display will not stand in public

	name     string
	role     machines.Role
	staysOn  bool
	replaces machines.ID
	asked    bool // a code was requested
	code     Invited
	door     Arrived // the machine awaiting confirmation
	decided  bool
}

// The blocks and buttons of the pairing pages.
const (
	roleID   = "role"
	powerID  = "power"
	copyID   = "copy"
	refuseID = "refuse"
)

// staysOnByDefault is the set of roles whose machines stay switched on in most offices.
var staysOnByDefault = map[machines.Role]bool{machines.Kiosk: true, machines.Hall: true, machines.Admin: true}

// newInvite returns an invitation without a default role, because a wrong role can only be
// corrected by removing the machine.
func newInvite() invite { return invite{staysOn: true} }

func (m Model) chose(c page.Chose) Model {
	m.line = page.Line{}
	switch {
	case c.ID == roleID && c.Option < len(m.roles()):
		m.invite.role = m.roles()[c.Option]
		m.invite.staysOn = staysOnByDefault[m.invite.role]
	case c.ID == powerID && m.invite.role != machines.Web:
		m.invite.staysOn = c.Option == 0
	case c.ID == standsID:
		m.invite.inStaffRoom = c.Option == 1
	}
	return m
}

// roles returns the roles that the current page offers. An answer file admits no manager's computer,
// which could invite others.
func (m Model) roles() []machines.Role {
	return slices.DeleteFunc(append(machines.Roles(), machines.Web), func(r machines.Role) bool { return r == machines.Admin && m.at == rollingOut })
}

// roleAndPower returns the two questions about a new machine, and what the second answer means. The
// web program never keeps the office's data, so it has only the first.
func (m Model) roleAndPower() []page.Block {
	role := page.Block{Kind: page.Choice, ID: roleID, Text: phrase.T("admin.field_role"), Chosen: -1}
	for i, r := range m.roles() {
		role.Options = append(role.Options, roleText(r))
		if r == m.invite.role {
			role.Chosen = i
		}
	}
	if m.invite.role == machines.Web {
		return []page.Block{role, {Kind: page.Body, Text: phrase.T("admin.invite_web")}}
	}
	power := page.Block{
		Kind: page.Choice, ID: powerID, Text: phrase.T("admin.field_power"),
		Options: []phrase.Text{phrase.T("admin.power_always"), phrase.T("admin.power_sometimes")},
	}
	if !m.invite.staysOn {
		power.Chosen = 1
	}
	effect := page.Block{Kind: page.Body, Text: phrase.T("admin.invite_guest")}
	if m.invite.staysOn {
		effect.Text = phrase.T("admin.invite_keeper")
	}
	if m.invite.role == machines.Hall {
		return []page.Block{role, power, effect, {Kind: page.Quiet, Text: phrase.T("screens.invite_how")}}
	}
	return []page.Block{role, power, effect}
}

func (m Model) inviting() page.Page {
	if m.invite.replaces != "" {
		return m.replacing()
	}
	return page.Page{
		Title:   phrase.T("admin.title_add"),
		Left:    append([]page.Block{{Kind: page.Field, ID: nameID, Text: phrase.T("admin.field_new_name"), Value: m.invite.name}}, m.roleAndPower()...),
		Right:   m.placeQuestion(),
		Buttons: []screen.Item{back(), onward("admin.do_code", "arrow-right")},
	}
}

func (m Model) invitingDoes(id string) (Model, []Intent) {
	name := strings.TrimSpace(m.invite.name)
	switch {
	case id == backID:
		return m.turn(overview), nil
	case id != nextID || m.invite.asked:
		return m, nil
	case name == "":
		return m.say("admin.line_no_name"), nil
	case m.invite.role == "":
		return m.say("admin.line_no_role"), nil
	case m.invite.replaces == "" && m.nameIsTaken(name, ""):
		return m.say("refusal." + string(machines.NameTaken)), nil
	}
	m.invite.asked = true
	m.line = page.Line{Text: phrase.T("admin.line_running")}
	i := m.invite
	return m, []Intent{Invite{Replaces: i.replaces, Name: name, Role: i.role, Keeps: i.staysOn, StaysOn: i.staysOn, Place: m.invitedPlace()}}
}

// invited handles the progress messages of an invitation.
func (m Model) invited(msg Msg) Model {
	switch msg := msg.(type) {
	case Invited:
		if m.at == inviting {
			m = m.turn(showing)
			m.invite.code = msg
		}
	case InviteFailed:
		m.invite.asked = false
		m = m.say(msg.Why)
	case Arrived:
		if m.at == showing {
			m = m.turn(comparing)
			m.invite.door, m.invite.decided = msg, false
		}
	case Left:
		switch m.at {
		case comparing:
			m = m.turn(overview).say("admin.line_left")
		case showing: // the page stays, since news may yet tell that the computer has joined
			m = m.say("computers.code_lost")
		}
	}
	return m
}

func (m Model) showing() page.Page {
	i := m.invite
	share := page.Button(copyID, phrase.T("admin.do_copy"), "document")
	cancel := page.Back(backID, phrase.T("admin.do_cancel"), "cross")
	if i.role == machines.Web {
		return page.Page{Title: phrase.T("admin.title_code", "Name", i.name), Left: m.webCode(), Buttons: []screen.Item{cancel}}
	}
	left := []page.Block{
		{Kind: page.Lead, Text: phrase.T("admin.code_lead")},
		{Kind: page.Body, Text: phrase.T("admin.code_how", "Program", "okienko-"+string(i.role))},
		{Kind: page.Code, ID: "code", Value: i.code.Code},
		{Kind: page.Quiet, Text: m.remaining()},
		{Kind: page.Body, Text: phrase.T("admin.code_then")},
	}
	if i.code.Address != "" {
		left = append(left, page.Block{Kind: page.Body, Text: phrase.T("admin.code_address", "Address", i.code.Address)})
	}
	return page.Page{
		Title: phrase.T("admin.title_code", "Name", i.name), Share: 0.6,
		Left: left,
		Right: []page.Block{
			{Kind: page.Body, Text: phrase.T("admin.code_picture")},
			{Kind: page.Picture, Text: phrase.T("admin.code_picture"), Value: i.code.QR},
			{Kind: page.Actions, Items: []screen.Item{share}},
		},
		Buttons: []screen.Item{cancel},
	}
}

// remaining describes how long the code stays valid.
func (m Model) remaining() phrase.Text {
	left := m.invite.code.Expires.Since(m.now)
	if left <= 0 {
		return phrase.T("admin.code_over")
	}
	return phrase.Plural("admin.code_minutes", int((left+time.Minute-1)/time.Minute))
}

func (m Model) showingDoes(id string) (Model, []Intent) {
	switch id {
	case copyCommandID:
		m.line = page.Line{Text: phrase.T("admin.line_command_copied")}
		return m, []Intent{Copy{Text: m.webCommand()}}
	case copyID:
		m.line = page.Line{Text: phrase.T("admin.line_copied")}
		return m, []Intent{Copy{Text: m.invite.code.Text}}
	case backID:
		return m.turn(overview), []Intent{CancelInvite{Invitation: m.invite.code.Invitation}}
	}
	return m, nil
}

// comparing returns the page that asks whether the digits match. The office's security depends on
// this check.
func (m Model) comparing() page.Page {
	// Neither button is the default: Enter must not answer for the user.
	refuse := page.Button(refuseID, phrase.T("admin.do_differ"), "cross")
	return page.Page{
		Title: phrase.T("admin.title_compare", "Name", m.invite.name),
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("admin.compare_lead")},
			{Kind: page.Digits, ID: "digits", Value: phrase.InThrees(m.invite.door.Digits)},
			{Kind: page.Body, Text: phrase.T("admin.compare_how")},
			{Kind: page.Quiet, Text: phrase.T("admin.compare_from", "Address", m.invite.door.Address)},
		},
		Buttons: []screen.Item{refuse, page.Button(nextID, phrase.T("admin.do_same"), "check")},
	}
}

func (m Model) comparingDoes(id string) (Model, []Intent) {
	switch {
	case m.invite.decided:
		return m, nil
	case id == refuseID:
		no := m.decide(false)
		return m.turn(overview).say("admin.line_refused"), []Intent{no}
	case id == nextID:
		m.invite.decided = true
		m.line = page.Line{Text: phrase.T("admin.line_running")}
		return m, []Intent{m.decide(true)}
	}
	return m, nil
}

func (m Model) decide(yes bool) Decide {
	return Decide{Invitation: m.invite.code.Invitation, Machine: m.invite.door.Machine, Yes: yes}
}

// checkInvitation moves to the welcome page once the invited machine has joined.
func (m Model) checkInvitation() Model {
	if m.at != showing && m.at != comparing {
		return m
	}
	for _, i := range m.office.invitations {
		if i.ID == m.invite.code.Invitation && i.Machine != "" {
			m = m.turn(welcoming)
			m.chosen = i.Machine
		}
	}
	return m
}

func (m Model) welcoming() page.Page {
	one, _ := m.machine()
	hint := phrase.T("admin.welcome_guest")
	if one.Keeps {
		hint = phrase.T("admin.welcome_keeper")
	} else if one.Role == machines.Web {
		hint = phrase.T("admin.welcome_web")
	}
	left := []page.Block{
		{Kind: page.Note, Glyph: "check", Text: phrase.T("admin.welcome_lead", "Name", nameOf(one))},
		{Kind: page.Body, Text: hint},
	}
	return page.Page{
		Title: phrase.T("admin.title_welcome"),
		Left:  append(left, m.aboutTheOld()...),
		Buttons: []screen.Item{
			page.Button(addID, phrase.T("admin.do_add_another"), "plus"), onward("admin.do_machines", "arrow-right"),
		},
	}
}

func (m Model) welcomingDoes(id string) (Model, []Intent) {
	switch id {
	case addID:
		m.invite = newInvite()
		return m.turn(inviting), nil
	case nextID:
		return m.turn(overview), nil
	}
	return m, nil
}

// tick returns to the invitation form when the code has expired.
func (m Model) tick() Model {
	over := m.invite.code.Expires > 0 && m.now > m.invite.code.Expires.Add(codeGrace)
	if m.at == showing && over {
		m = m.turn(inviting).say("admin.line_code_over")
		m.invite.asked, m.invite.code = false, Invited{}
	}
	return m
}

// codeGrace is how long an expired code stays on screen, since a machine may have started pairing
// at the last second.
const codeGrace = 30 * time.Second
