package computers

import (
	"slices"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
	"okienko/office/queue"
)

// Pairing follows the invitation form. The user enters the code on the new machine, and then
// compares the digits on both screens. See [invite] for the order of the pages.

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

// codePage shows the code, and how to enter it on the new machine.
func (pb *pageBuilder) codePage() {
	pb.page.Title = phrase.T("admin.title_code", "Name", pb.invite.name)
	pb.buttons(pb.Bind(page.Back(backID, phrase.T("admin.do_cancel"), "cross"), pb.cancelCode))
	if pb.invite.role == machines.Web {
		pb.webCode()
		return
	}

	code := pb.invite.code
	program := pb.invite.role
	if program == machines.Editor { // editors use the manager's program
		program = machines.Admin
	}

	pb.page.LeftShare = 0.66
	if pb.invite.copy.rejoins != "" {
		pb.Heading(phrase.T("holders.code_lead"))
		pb.Body(phrase.T("holders.code_how"))
	} else {
		pb.Heading(phrase.T("admin.code_lead"))
		how := "admin.code_how"
		if program == machines.Admin { // the other programs begin at the field for the code
			how = "admin.code_how_admin"
		}
		pb.Body(phrase.T(how, "Program", "Okienko – "+i18n.Localize(pb.env.Lang, phrase.T("welcome.program."+string(program)))))
	}

	pb.Add(page.Block{Kind: page.Code, ID: "code", Value: code.Code})
	pb.SmallPrint(pb.invite.timeLeft(pb.now))
	pb.Body(phrase.T("admin.code_then"))
	if pb.invite.copy.isAgreed { // repeat what the computer will store: Enter may have answered that question unread
		pb.Note(page.Info, phrase.T("holders.invite_keeper")).Glyph = "key"
	}
	if code.Address != "" {
		pb.Body(phrase.T("admin.code_address", "Address", code.Address))
	}

	pb.UseRightColumn()
	pb.SmallPrint(phrase.T("admin.code_picture"))
	pb.Add(page.Block{Kind: page.Picture, Text: phrase.T("admin.code_picture"), Value: code.QR})
	pb.buttons(pb.copyButton("copy", "admin.do_copy", code.Text, "admin.line_copied"))
}

// copyButton returns a button that puts text on the clipboard and shows a notice. label and notice
// are catalogue keys.
func (pb *pageBuilder) copyButton(id, label, text, notice string) screen.Item {
	return pb.Bind(page.Button(id, phrase.T(label), "document"), func() {
		pb.nav.Inform(phrase.T(notice))
		pb.request(CopyToClipboard{Text: text})
	})
}

// timeLeft describes how long the code stays valid.
func (i invite) timeLeft(now queue.Moment) phrase.Text {
	left := i.code.Expires.Since(now)
	if left <= 0 {
		return phrase.T("admin.code_over")
	}

	return phrase.Plural("admin.code_minutes", int((left+time.Minute-1)/time.Minute)) // rounded up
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

// comparePage asks whether the digits match. The office's security depends on this check.
func (pb *pageBuilder) comparePage() {
	pb.page.Title = phrase.T("admin.title_compare", "Name", pb.invite.name)
	pb.Heading(phrase.T("admin.compare_lead"))
	pb.Add(page.Block{Kind: page.Digits, ID: "digits", Value: phrase.GroupDigits(pb.invite.joinRequest.Digits)})
	pb.Body(phrase.T("admin.compare_how"))
	// The office cannot tell which program has used the code. A manager's computer may run any.
	if role := pb.invite.role; role == machines.Desk || isPublic(string(role)) {
		program := i18n.Localize(pb.env.Lang, roleText(role))
		pb.Body(phrase.T("admin.compare_role", "Program", program))
	}
	pb.SmallPrint(phrase.T("admin.compare_from", "Address", pb.invite.joinRequest.Address))

	pb.buttons( // neither is the default: Enter must not answer for the user
		pb.Bind(page.Button("refuse", phrase.T("admin.do_differ"), "cross"), func() { pb.decide(false) }),
		pb.Bind(page.Button(nextID, phrase.T("admin.do_same"), "check"), func() { pb.decide(true) }),
	)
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
	if at < 0 || !isPairing {
		return
	}

	m.chosen = m.office.invitations[at].Machine
	if m.invite.replaces != "" {
		m.show(machineReplaced)
		return
	}

	// An office that is being set up has more computers to add. A task with another aim ends here.
	done := m.invite
	m.show(overview)
	if done.returnTo == "" && !done.isForCopy && done.copy.rejoins == "" {
		m.offerNextComputer()
	}

	machine, _ := m.selected()
	welcome := phrase.T("admin.welcome_lead", "Name", machine.Title())
	m.nav.SetNotice(page.StatusLine{Text: welcome, Action: checkLink(machine.ID)})
	if done.returnTo != "" && m.env.NavItem == section.Computers {
		m.request(section.Open{NavItem: done.returnTo})
	}
}
