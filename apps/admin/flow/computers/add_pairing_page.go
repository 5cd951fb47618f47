package computers

import (
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
	"okienko/office/queue"
)

// This file draws the two pages on which a new computer joins by a short code. The first shows the
// code, which somebody types on that computer. Both screens then show six digits, and on the second
// page the manager confirms that they are the same. add_pairing.go moves between the pages.

// programOfRole returns the program that a computer with the given role runs.
func programOfRole(role machines.Role) machines.Role {
	if role == machines.Editor { // editors use the manager's program
		return machines.Admin
	}
	return role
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
	lead, how := pb.invite.whereToType(pb.env.Lang)
	pb.page.LeftShare = 0.66
	pb.Heading(lead)
	pb.Body(how)
	pb.Add(page.Block{Kind: page.Code, ID: "code", Value: code.Code})
	pb.SmallPrint(pb.invite.timeLeft(pb.now))

	outsideAddress, _ := pb.invite.outsideAddress() // checked before the code was made
	if outsideAddress != "" {
		pb.Heading(phrase.T("address.code_far", "Address", outsideAddress))
	}
	pb.Body(phrase.T("admin.code_then"))
	if pb.invite.copy.isAgreed { // repeat what the computer will store: Enter may have answered that question unread
		pb.Note(page.Info, phrase.T("holders.invite_keeper")).Glyph = "key"
	}
	if outsideAddress == "" && code.Address != "" {
		pb.Body(phrase.T("admin.code_address", "Address", code.Address))
	}

	pb.UseRightColumn()
	pb.SmallPrint(phrase.T("admin.code_picture"))
	pb.Add(page.Block{Kind: page.Picture, Text: phrase.T("admin.code_picture"), Value: code.QR})
	pb.buttons(pb.copyButton("copy", "admin.do_copy", code.Text, "admin.line_copied"))
}

// whereToType returns the heading and the instruction that lead to the new machine's field for the code.
func (i invite) whereToType(lang string) (lead, how phrase.Text) {
	if i.copy.rejoins != "" { // its window is open, and says that it has left the office
		return phrase.T("holders.code_lead"), phrase.T("holders.code_how")
	}

	program := programOfRole(i.role)
	name := "Okienko – " + i18n.Localize(lang, phrase.T("welcome.program."+string(program)))
	if program == machines.Admin { // the other programs begin at the field for the code
		return phrase.T("admin.code_lead"), phrase.T("admin.code_how_admin", "Program", name)
	}
	return phrase.T("admin.code_lead"), phrase.T("admin.code_how", "Program", name)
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
