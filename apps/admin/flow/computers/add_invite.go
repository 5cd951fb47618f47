package computers

import (
	"cmp"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/office/machines"
)

// To add a computer, the manager answers some questions about it, and the office makes an invitation
// from the answers. The new computer gets the invitation as a short code that somebody types, or in
// an answer file that its installer reads. This file holds the answers, checks them, and asks for
// the code. The other files add_*.go draw the pages.

// invite is the state of adding a machine. With a code, the task has three pages:
//
//   - inviting shows the form. requestCode asks for a code, and the result Invited leads on.
//   - showingCode waits until the new machine presents the code, which JoinRequested reports. An
//     expired code leads back to inviting.
//   - comparingDigits asks whether both screens show the same digits. Once the machine has
//     joined, checkInvitation offers the form for the next one (add_finish.go).
type invite struct {
	// The answers.
	name          string
	role          machines.Role
	purpose       machines.DisplayPurpose // of a display; empty until the manager has answered
	staysOn       bool                    // the machine stays on day and night, and so stores the office's data
	staysOnAnswer *bool                   // the manager's own choice; nil until it is made
	inStaffRoom   bool                    // a display will not be in a public place
	far           farAway                 // of a display
	copy          secondCopy
	wrongField    string // the ID of the field that Model.fieldError is about

	// How the task has begun.
	isForCopy bool            // the manager has come to add a computer for a second copy of residents' contacts
	isNext    bool            // the form has opened by itself, after another computer has joined
	replaces  machines.ID     // the machine to be replaced, if any
	returnTo  section.NavItem // the section that has sent the user here, if any

	// How far it has got.
	isRequested bool // a code or an answer file has been asked for
	code        Invited
	joinRequest JoinRequested // the machine awaiting confirmation
	isDecided   bool          // the manager has admitted that machine
	answers     savedAnswers  // the latest answer file
}

// newInvite returns an invitation without a default role, because a wrong role can only be
// corrected by removing the machine.
func newInvite() invite { return invite{staysOn: true} }

// beginAdding opens the form. The role is empty unless the section Online or a warning's button has
// named it.
func (m *Model) beginAdding(role machines.Role) {
	if role != "" {
		m.invite.setRole(role)
	}
	if role == machines.Web {
		m.invite.returnTo = section.Online
	}
	m.show(inviting)
}

func (i *invite) setRole(r machines.Role) {
	i.role = r
	i.staysOn = i.proposedStaysOn()
}

func (i *invite) setPurpose(p machines.DisplayPurpose) {
	i.purpose = p
	i.staysOn = i.proposedStaysOn()
}

func (i *invite) setFar(isFar bool) {
	i.far.isChosen = isFar
	i.staysOn = i.proposedStaysOn()
}

func (i *invite) answerStaysOn(yes bool) {
	i.staysOn = yes
	i.staysOnAnswer = &yes
}

// staysOnByDefault is the set of roles whose machines stay switched on in most offices.
var staysOnByDefault = map[machines.Role]bool{machines.Kiosk: true, machines.Hall: true, machines.Admin: true}

// proposedStaysOn returns the value of staysOn that follows from the other answers.
func (i invite) proposedStaysOn() bool {
	// The form does not ask these machines, since they cannot store the office's data.
	if i.role.Confined() || i.isFar() {
		return false
	}
	if i.staysOnAnswer != nil {
		return *i.staysOnAnswer
	}
	return staysOnByDefault[i.role] && !i.isForInformation() // such a screen often hangs unwatched
}

// isForInformation reports whether the machine is a display that shows no queue.
func (i invite) isForInformation() bool {
	return i.role == machines.Hall && i.purpose == machines.ForInformation
}

// invitedName returns the typed name, or else the name that the form proposes.
func (m *Model) invitedName() string {
	return cmp.Or(strings.TrimSpace(m.invite.name), m.proposedName(m.invite.role))
}

// invitation returns the Invite that the form describes.
func (m *Model) invitation(name string) Invite {
	i := m.invite
	outsideAddress, _ := i.outsideAddress() // answersProblem has checked it
	return Invite{
		Replaces:       i.replaces,
		Name:           name,
		Role:           i.role,
		StoresData:     i.staysOn || i.copy.isAgreed,
		StaysOn:        i.staysOn,
		Location:       m.invitedLocation(),
		Purpose:        m.invitedPurpose(),
		OutsideAddress: outsideAddress,
	}
}

// formProblem is a reason why no invitation can be made from the form.
type formProblem struct {
	field string // the ID of the field to correct, or "" for a question that is not answered
	text  phrase.Text
}

// answersProblem returns the first problem of the answers that the forms for one computer and for
// many share, or nil.
func (m *Model) answersProblem() *formProblem {
	if m.invite.role == "" {
		return &formProblem{text: phrase.T("admin.line_no_role")}
	}
	if m.lacksPurpose() {
		return &formProblem{text: phrase.T("screens.line_no_purpose")}
	}
	if _, problem := m.invite.outsideAddress(); !problem.Empty() {
		return &formProblem{field: outsideAddressID, text: problem}
	}
	return nil
}

// oneComputerProblem is like answersProblem, and also checks the name. A successor's name needs no
// check, since it is the old machine's.
func (m *Model) oneComputerProblem() *formProblem {
	if problem := m.answersProblem(); problem != nil || m.invite.replaces != "" {
		return problem
	}
	if problem := m.nameError(m.invitedName(), ""); !problem.Empty() {
		return &formProblem{field: nameID, text: problem}
	}
	return nil
}

// showProblem shows a problem under its field, or else in the status line.
func (m *Model) showProblem(problem *formProblem) {
	if problem.field == "" {
		m.nav.Warn(problem.text)
		return
	}
	m.nav.ClearNotice()
	m.fieldError = problem.text
	m.invite.wrongField = problem.field
}

// errorUnder returns the error to show under a field of the form, or an empty text.
func (m *Model) errorUnder(field string) phrase.Text {
	if field != m.invite.wrongField {
		return phrase.Text{}
	}
	return m.fieldError
}

// requestCode checks the form and asks for a code, unless one is on its way.
func (m *Model) requestCode() {
	if m.invite.isRequested {
		return
	}
	if problem := m.oneComputerProblem(); problem != nil {
		m.invite.copy = secondCopy{} // the pages about a second copy lack the form's fields
		m.showProblem(problem)
		return
	}

	m.invite.isRequested = true
	m.invite.name = m.invitedName()
	m.requestAndWait(m.invitation(m.invite.name))
}
