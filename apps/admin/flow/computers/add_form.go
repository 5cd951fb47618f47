package computers

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
)

// This file draws the form that asks about a new computer: its name, its role, and whether it stays
// on. A computer that stays on stores a copy of the office's data. The answers are kept in an
// [invite], and the form ends with a short code or an answer file by which the computer joins.

// The IDs of the form's questions.
const (
	roleID  = "role"
	powerID = "power"
)

// inviteStep says what the page inviting shows.
type inviteStep int

const (
	inviteAsking         inviteStep = iota // the form for a new computer
	inviteReplacing                        // what replacing a computer means
	inviteChoosingHolder                   // which computer should store a second copy of residents' contacts
	inviteRejoining                        // that computer has been removed, and needs a code to join again
	inviteFileSaved                        // how to install the computer with its answer file
)

func (i invite) step() inviteStep {
	if i.answers.path != "" {
		return inviteFileSaved
	}
	if i.replaces != "" {
		return inviteReplacing
	}

	switch i.copy.step {
	case copyChoosing:
		return inviteChoosingHolder
	case copyRejoining:
		return inviteRejoining
	}
	return inviteAsking
}

// invitePage builds the page inviting.
func (pb *pageBuilder) invitePage() {
	switch pb.invite.step() {
	case inviteAsking:
		pb.inviteForm()
	case inviteReplacing:
		pb.replacePage()
	case inviteChoosingHolder:
		pb.holderChoicePage()
	case inviteRejoining:
		pb.rejoinPage()
	case inviteFileSaved:
		pb.answerFilePage()
	}
}

// ShowsAddForm reports whether the form for a new computer is shown.
func (m Model) ShowsAddForm() bool { return m.nav.Current() == inviting }

// formEnding says how the manager can go on from the form.
type formEnding int

const (
	endsAdding           formEnding = iota // the form for a further computer is empty, so Enter ends the task
	endsWithCopyQuestion                   // the form asks whether the computer may store residents' contacts
	endsWithCode                           // the role can join only by a code here
	endsWithCodeOrFile
)

// ending returns how the form ends. proposesCopy says whether the office lacks a second copy of
// residents' contacts, which this computer could store.
func (i invite) ending(proposesCopy bool) formEnding {
	if i.isNext && i.role == "" && i.name == "" {
		return endsAdding
	}
	if proposesCopy {
		return endsWithCopyQuestion
	}

	// No file admits a manager's computer, and the section Online makes the web computer's file.
	if i.role == machines.Admin || i.role == machines.Web {
		return endsWithCode
	}
	return endsWithCodeOrFile
}

func (pb *pageBuilder) inviteForm() {
	pb.page.Title = phrase.T("admin.title_add")
	if pb.invite.isNext {
		pb.page.Title = phrase.T("admin.title_next")
	}
	if pb.invite.role != machines.Web {
		pb.HeaderButton(pb.Button(string(rollingOut), phrase.T("admin.way_roll_out"), pb.beginRollOut), "")
	}

	name := pb.Field(nameID, phrase.T("admin.field_name"), pb.invite.name, builder.Setter(&pb.invite.name))
	name.Empty = phrase.Literal(pb.proposedName(pb.invite.role))
	name.Hint = phrase.T("admin.rename_hint")
	name.Error = pb.errorUnder(nameID)

	pb.roleQuestions(machines.Roles())
	pb.postSelect()

	back := pb.leaveFormButton()
	switch pb.invite.ending(pb.proposesCopy()) {
	case endsAdding:
		pb.page.Keys = append(pb.page.Keys, back)
		pb.buttons(pb.nextButton("admin.do_no_more", "check", pb.finishAdding))
	case endsWithCopyQuestion:
		pb.buttons(back)
		pb.copyQuestion()
	case endsWithCode:
		pb.buttons(back, pb.showCodeButton())
	case endsWithCodeOrFile:
		if pb.invite.isFar() {
			pb.Body(phrase.T("address.far_file"))
		}
		pb.buttons(back, pb.answerFileButton(), pb.showCodeButton())
	}
}

func (pb *pageBuilder) leaveFormButton() screen.Item {
	if pb.invite.isNext {
		return pb.Bind(page.Back(backID, phrase.T("admin.do_no_more"), "check"), pb.finishAdding)
	}
	return pb.backTo(overview)
}

func (pb *pageBuilder) showCodeButton() screen.Item {
	button := pb.nextButton("admin.do_code", "arrow-right", func() { pb.answerCopy(withoutCopy) })
	return pb.restrictedWithReason(button, machines.InviteMachine{})
}

// roleQuestions asks what a new machine is for, and then the questions of the chosen role. It offers
// the given roles, followed by the web program and an editor's computer if the office's feature level
// has them. These two never store the office's data, so they have no further questions.
func (pb *pageBuilder) roleQuestions(roles []machines.Role) {
	isTooNew := func(r machines.Role) bool { return r.FeatureLevel() > pb.office.level }
	roles = slices.DeleteFunc(append(roles, machines.Web, machines.Editor), isTooNew)
	pb.Choice(roleID, "admin.field_role", builder.OneOf(pb.invite.role, pb.invite.setRole, roleText, roles...))

	switch pb.invite.role {
	case machines.Web:
		pb.Body(phrase.T("admin.invite_web"))
	case machines.Editor:
		pb.Body(phrase.T("editing.invite"))
	case machines.Hall:
		pb.displayQuestions()
	default:
		pb.powerChoice()
	}
}

// displayQuestions asks what a display shows, where it is, and whether it stores the office's data.
func (pb *pageBuilder) displayQuestions() {
	pb.purposeChoice()
	pb.SmallPrint(phrase.T("screens.invite_how"))
	pb.farAwayQuestion()
	if pb.invite.isFar() {
		return
	}

	// Most information screens are on day and night, so a true answer about power would make them members.
	if pb.invite.isForInformation() {
		pb.Checkbox(powerID, "screens.field_stores", pb.invite.staysOn, pb.invite.answerStaysOn).Hint = phrase.T("screens.stores_hint")
	} else {
		pb.powerChoice()
	}
	pb.locationChoice()
}

// powerChoice asks whether the computer stays on, and says what follows from the answer.
func (pb *pageBuilder) powerChoice() {
	pb.Choice(powerID, "admin.field_power", []builder.Option{
		{Label: phrase.T("admin.power_always"), On: pb.invite.staysOn, Choose: func() { pb.invite.answerStaysOn(true) }},
		{Label: phrase.T("admin.power_sometimes"), On: !pb.invite.staysOn, Choose: func() { pb.invite.answerStaysOn(false) }},
	})
	switch {
	case pb.invite.staysOn && isStaffRole(pb.invite.role):
		pb.SmallPrint(phrase.T("holders.invite_keeper"))
	case pb.invite.staysOn:
		pb.SmallPrint(phrase.T("admin.invite_keeper"))
	case !pb.proposesCopy():
		pb.SmallPrint(phrase.T("admin.invite_guest"))
	}
}
