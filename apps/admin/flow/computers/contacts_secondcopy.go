package computers

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/machines"
)

// Residents' contacts are in no backup. Only a holder can store them: a computer that keeps a copy
// of the office's data and is trusted with its secrets. If the office has only one holder, the pages
// in this file make a clerk's or a manager's computer the second one.
//
// That computer joins with a copy of the data, but is not marked as staying on. It therefore gets no
// vote, and switching it off in the evening cannot stop the office. A computer that is in the office
// already must be removed and join again; see rejoin.go.

// The IDs of the item that opens the choice of a computer, of that choice, and of the buttons that
// decline.
const (
	secondCopyID = "second_copy"
	holderID     = "holder"
	noCopyID     = "no_copy"
	newHolderID  = "new_holder"
)

// secondCopy is the part of an invitation that makes the computer a second holder.
type secondCopy struct {
	step     copyStep
	isAgreed bool        // the manager has confirmed that only staff can reach the computer
	rejoins  machines.ID // the computer's former entry, if it was in the office already

	followsRemoval bool // another computer that knew the secrets was removed before, and may have been stolen
}

// copyStep selects the page that is shown before the code. For a computer that is in the office
// already, beginSecondCopy starts at copyChoosing, and the computer's removal leads to copyRejoining.
type copyStep int

const (
	copyOnForm    copyStep = iota // the ordinary form is shown, which may propose the copy
	copyChoosing                  // the manager chooses one of the office's computers
	copyRejoining                 // the chosen computer has been removed, and needs a code
)

func isStaffRole(r machines.Role) bool { return r == machines.Desk || r == machines.Admin }

// isStaffWithoutData reports whether a machine is a staff computer without the office's data.
func isStaffWithoutData(machine machines.Machine) bool {
	return isStaffRole(machine.Role) && !machine.Keeps
}

// proposesCopy reports whether to propose the computer on the form as the missing second holder.
//
// Nothing is proposed if the manager has declined a second holder, by accepting the warning that
// there is only one. That counts as declining only if the office has a staff computer that could
// have stored the copy, since the manager had no choice otherwise. It does not count either if the
// manager has come to add a computer for this very purpose (isForCopy).
func (m *Model) proposesCopy() bool {
	sole, isAlone := m.soleHolder()
	hasDeclined := !m.invite.isForCopy && m.acceptsSoleHolder(sole) && slices.ContainsFunc(m.list, isStaffWithoutData)
	couldHold := isStaffRole(m.invite.role) && !m.invite.staysOn // one that stays on stores the data anyway
	isOnForm := m.nav.Current() == inviting && m.invite.replaces == ""
	return isAlone && !hasDeclined && couldHold && isOnForm
}

// explainCopy adds the texts that say where the computer may be, why a second copy is needed, and
// what it will store.
func (pb *pageBuilder) explainCopy() {
	pb.page.Help = "second-copy"
	pb.Body(phrase.T("holders.where"))
	if sole, isAlone := pb.soleHolder(); isAlone {
		pb.Body(phrase.T("holders.why", "Name", sole.Title()))
	}
	pb.Add(page.Block{Kind: page.Note, ID: "holds", Glyph: "key", Text: phrase.T("holders.holds")})
	pb.Body(phrase.T("holders.needs"))
}

// copyQuestion proposes the copy at the end of the form for a new computer. The default button
// confirms that only staff can get at that computer.
func (pb *pageBuilder) copyQuestion() {
	pb.Heading(phrase.T("holders.ask_new", "Name", pb.invitedName()))
	pb.explainCopy()

	decline := pb.Button(noCopyID, phrase.T("holders.do_without"), func() { pb.answerCopy(withoutCopy) })
	agree := pb.nextButton("holders.do_agree", "arrow-right", func() { pb.answerCopy(withCopy) })
	pb.buttons(pb.restricted(decline, machines.InviteMachine{}), pb.restrictedWithReason(agree, machines.InviteMachine{}))
}

// The answers that answerCopy takes.
const withCopy, withoutCopy = true, false

// answerCopy asks for a code, with the copy or without. Only the first answer counts.
func (m *Model) answerCopy(agrees bool) {
	if m.invite.isRequested {
		return
	}
	m.invite.copy.isAgreed = agrees
	m.requestCode()
}

// possibleHolders returns the computers that can join again now without losing anything. It leaves
// out computers that run a display or a kiosk, whatever their role, since the public can reach
// them.
func (f fleet) possibleHolders() (all []machines.Machine) {
	for _, machine := range f.list {
		_, hasScreenSettings := f.screenOf(machine)
		facesPublic := hasScreenSettings || machine.HasRun(machines.Hall) || machine.HasRun(machines.Kiosk)
		joinedByCode := strings.HasPrefix(string(machine.ID), "m-") // one that was set up by key files cannot take a code
		isFree := machine.ID != f.env.Self && !f.isBeingReplaced(machine.ID) && !facesPublic
		if isStaffWithoutData(machine) && joinedByCode && isFree && f.isOnline(machine) {
			all = append(all, machine)
		}
	}
	return all
}

// beginSecondCopy opens the choice of a computer. A single candidate is preselected.
func (m *Model) beginSecondCopy() {
	m.invite.copy.step = copyChoosing
	_, m.invite.copy.followsRemoval = m.removedWithSecrets()
	if all := m.possibleHolders(); len(all) == 1 {
		m.invite.copy.rejoins = all[0].ID
	}
	m.show(inviting)
}

// holderChoicePage asks which of the office's computers only staff can reach.
func (pb *pageBuilder) holderChoicePage() {
	addNew := func() {
		pb.invite = newInvite()
		pb.invite.isForCopy = true
		pb.beginAdding(machines.Desk)
	}

	pb.page.Name = "second-copy-where"
	pb.page.Title = phrase.T("holders.title")
	pb.Heading(phrase.T("holders.ask_which"))
	pb.explainCopy()
	pb.buttons(pb.backButton(pb.leave))

	candidates := pb.possibleHolders()
	if len(candidates) == 0 {
		pb.Add(page.Block{Kind: page.Body, ID: "none", Text: phrase.T("holders.none")})
		pb.buttons(pb.nextButton("holders.do_new", "plus", addNew))
		return
	}

	state := &pb.invite.copy
	if len(candidates) == 1 && state.rejoins != "" { // the choice is made, so Enter should go on instead of opening the list
		pb.page.Focus = nextID
	}
	choice := pb.Select(holderID, "computers.computer", builder.Map(candidates, func(machine machines.Machine) builder.Option {
		choose := func() {
			if !pb.nav.Busy() { // the one that is being removed must get its code
				state.rejoins = machine.ID
				state.isAgreed = false
			}
		}
		return builder.Option{ID: string(machine.ID), Label: phrase.Literal(machine.Title()), On: machine.ID == state.rejoins, Choose: choose}
	}))
	choice.Empty = phrase.T("holders.choose")

	pb.Note(page.Warning, phrase.T("holders.rejoins"))
	agree := pb.nextButton("holders.do_agree", "arrow-right", pb.removeToRejoin)
	pb.buttons(pb.Button(newHolderID, phrase.T("holders.do_new"), addNew), pb.restrictedWithReason(agree, machines.RevokeMachine{}))
}
