package computers

import (
	"slices"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/machines"
)

// Pairing lets a new computer join by a short code. Somebody types the code on that computer, and the
// manager then confirms that both screens show the same six digits. This file moves between the pages
// as the office reports each step; [invite] lists them, and add_pairing_page.go draws them.

// codeGracePeriod is how long an expired code stays on screen, since a machine may have started pairing
// at the last second.
const codeGracePeriod = 30 * time.Second

// onInvited shows a code, or withdraws one that nobody waits for.
func (m *Model) onInvited(code Invited) {
	if m.nav.Current() != inviting || !m.invite.isRequested {
		m.request(CancelInvite{Invitation: code.Invitation})
		return
	}
	m.show(showingCode)
	m.invite.code = code
}

// expireCode returns to the invitation form when the code has expired.
func (m *Model) expireCode() {
	hasExpired := m.invite.code.Expires > 0 && m.now > m.invite.code.Expires.Add(codeGracePeriod)
	if m.nav.Current() == showingCode && hasExpired {
		m.dropCode()
		m.warn("admin.line_code_over")
	}
}

// cancelCode withdraws the code and ends the task. The task continues for a computer that was
// removed in order to join again, because that computer cannot work until it gets a code.
func (m *Model) cancelCode() {
	if m.invite.copy.step != copyRejoining {
		m.leave()
		return
	}
	m.request(CancelInvite{Invitation: m.invite.code.Invitation})
	m.dropCode()
}

// dropCode returns to the page that asks for a code.
func (m *Model) dropCode() {
	m.show(inviting)
	m.invite.isRequested = false
	m.invite.code = Invited{}
}

func (m *Model) onJoinRequested(a JoinRequested) {
	if m.nav.Current() == showingCode {
		m.show(comparingDigits)
		m.invite.joinRequest = a
		m.invite.isDecided = false
	}
}

// onJoinAbandoned tells the user that the new machine no longer waits to be admitted.
func (m *Model) onJoinAbandoned() {
	switch m.nav.Current() {
	case comparingDigits:
		m.show(overview)
		m.warn("admin.line_left")
	case showingCode: // the page stays, since a later update may show that the computer has joined
		m.warn("computers.code_lost")
	}
}

// decision returns the manager's answer about the machine that waits to be admitted.
func (i invite) decision(admit bool) DecideJoin {
	return DecideJoin{Invitation: i.code.Invitation, Machine: i.joinRequest.Machine, Accept: admit}
}

// decide admits or refuses the waiting machine. Only the first answer counts.
func (m *Model) decide(admit bool) {
	switch {
	case m.invite.isDecided:
	case admit:
		m.invite.isDecided = true
		m.requestAndWait(m.invite.decision(true))
	default:
		m.request(m.invite.decision(false))
		m.show(overview)
		m.warn("admin.line_refused")
	}
}

// checkInvitation advances the task after an update from the office. It asks for a code once a
// computer that is to join again has been removed, and ends the task once the invited machine has
// joined.
func (m *Model) checkInvitation() {
	m.inviteRemoved()

	isUsed := func(i machines.Invitation) bool { return i.ID == m.invite.code.Invitation && i.Machine != "" }
	at := slices.IndexFunc(m.office.invitations, isUsed)
	isPairing := m.nav.Current() == showingCode || m.nav.Current() == comparingDigits
	if at >= 0 && isPairing {
		m.onJoined(m.office.invitations[at].Machine)
	}
}

// afterJoining says what follows once the invited machine has joined.
type afterJoining int

const (
	thenAddNext        afterJoining = iota // an office that is being set up has more computers to add
	thenWatchHandOver                      // the machine replaces another, which may have to stay on for a while
	thenShowList                           // the task had one aim, a second copy of residents' contacts
	thenReturnToSender                     // another section has sent the user here
)

func (i invite) afterJoining() afterJoining {
	if i.replaces != "" {
		return thenWatchHandOver
	}
	if i.returnTo != "" {
		return thenReturnToSender
	}
	if i.isForCopy || i.copy.rejoins != "" {
		return thenShowList
	}
	return thenAddNext
}

// onJoined selects the machine that has joined, and ends the task.
func (m *Model) onJoined(id machines.ID) {
	m.chosen = id
	switch m.invite.afterJoining() {
	case thenWatchHandOver:
		m.show(machineReplaced)
		return // that page has its own welcome
	case thenAddNext:
		m.offerNextComputer()
	case thenShowList:
		m.show(overview)
	case thenReturnToSender:
		m.show(overview)
		if m.env.NavItem == section.Computers { // otherwise the user has gone elsewhere meanwhile
			m.request(section.Open{NavItem: m.invite.returnTo})
		}
	}

	machine, _ := m.selected()
	welcome := phrase.T("admin.welcome_lead", "Name", machine.Title())
	m.nav.SetNotice(page.StatusLine{Text: welcome, Action: checkLink(machine.ID)})
}
