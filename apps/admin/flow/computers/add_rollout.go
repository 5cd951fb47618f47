package computers

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/machines"
)

// A roll-out adds many computers of one role with a single answer file (see add_answerfile.go). Each
// computer joins under its network name. An invitation's "places" are the number of computers that it
// still admits.

const placesID = "places"

// beginRollOut turns from the form for one computer to the roll-out, and keeps the answers that
// apply to it.
func (m *Model) beginRollOut() {
	if m.invite.isRequested { // a code is on its way
		return
	}
	m.invite.copy = secondCopy{}
	if m.invite.role == machines.Admin { // see rollOutRoles
		m.invite = newInvite()
	}
	m.show(rollingOut)
}

// rollOutRoles leaves out the manager's computer. No answer file admits one, since it could invite others.
func rollOutRoles() []machines.Role {
	return slices.DeleteFunc(machines.Roles(), func(r machines.Role) bool { return r == machines.Admin })
}

// rollOutPage asks for the role and number of the new computers.
func (pb *pageBuilder) rollOutPage() {
	pb.page.Title = phrase.T("admin.way_roll_out")
	pb.page.Focus = roleID
	pb.Body(phrase.T("admin.roll_out_how"))
	pb.roleQuestions(rollOutRoles())

	places := pb.onlyField(placesID, phrase.T("admin.field_places"))
	places.Hint = phrase.T("admin.roll_out_secret")
	places.Error = pb.errorUnder(placesID)

	save := pb.nextButton("admin.do_save_answers", "save", pb.saveRollOut)
	pb.buttons(pb.backTo(overview), pb.restricted(save, machines.InviteMachine{}))

	if saved := pb.invite.answers; saved.path != "" {
		pb.installCommands(saved, "admin.roll_out_use")
	}
	if open := pb.openRollOuts(); len(open) > 0 {
		pb.page.Top = []page.Block{pb.withdrawNote(open)}
	}
}

// openRollOuts returns the invitations of answer files that still admit machines.
func (f fleet) openRollOuts() (open []machines.Invitation) {
	for _, i := range f.office.invitations {
		if i.Places > 0 && i.Open(f.now) {
			open = append(open, i)
		}
	}
	return open
}

// withdrawNote says how many computers the open invitations still admit, and offers to withdraw them all.
func (pb *pageBuilder) withdrawNote(open []machines.Invitation) page.Block {
	var places int
	var cancels []office.Command
	for _, invitation := range open {
		places += invitation.Places
		cancels = append(cancels, machines.CancelInvitation{Invitation: invitation.ID})
	}

	withdraw := pb.Bind(page.Button("withdraw", phrase.T("admin.do_withdraw"), "cross"), func() {
		pb.sendWithNotice(rollingOut, phrase.T("admin.line_withdrawn"), cancels...)
	})
	return page.Block{
		Kind:  page.Note,
		ID:    "open",
		Glyph: "key",
		Text:  phrase.Plural("admin.roll_out_open", places),
		Items: []screen.Item{pb.restricted(withdraw, machines.CancelInvitation{})},
	}
}

// saveRollOut checks the form and asks for the answer file, unless one is being saved.
func (m *Model) saveRollOut() {
	if m.invite.isRequested {
		return
	}
	if problem := m.answersProblem(); problem != nil {
		m.showProblem(problem)
		return
	}
	places, err := strconv.Atoi(strings.TrimSpace(m.typed))
	if err != nil || places < 1 || places > machines.MaxPlaces {
		m.showProblem(&formProblem{field: placesID, text: phrase.T("admin.line_places", "Most", strconv.Itoa(machines.MaxPlaces))})
		return
	}

	name := i18n.Localize(m.env.Lang, roleText(m.invite.role))
	m.requestAnswerFile(SaveAnswerFile{Invite: m.invitation(name), MaxMachines: places})
}
