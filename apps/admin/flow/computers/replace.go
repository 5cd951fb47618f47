package computers

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/feature"
	"okienko/office/machines"
)

// Replacing a computer is like adding one, except that the new computer takes its name and settings
// from the old computer. The office then removes the old computer by itself. This file has the page
// that begins a replacement, and replace_progress.go the page that follows it. A computer that "keeps"
// is a member, which stores a copy of the office's data.

func (f fleet) canReplace(machine machines.Machine) bool {
	return f.office.level >= feature.ReplacingComputers && !f.isBeingReplaced(machine.ID)
}

func (f fleet) isBeingReplaced(id machines.ID) bool {
	return slices.ContainsFunc(f.office.replacements, func(r machines.Replacement) bool { return r.Old == id })
}

// beginReplacing opens the page that replaces old. It proposes the outside address that old was added with.
func (m *Model) beginReplacing(old machines.Machine) {
	m.invite = invite{
		name:     old.Title(),
		role:     old.Role,
		staysOn:  old.StaysOn,
		far:      farAway{isChosen: old.OutsideAddress != "", address: old.OutsideAddress},
		replaces: old.ID,
	}
	m.show(inviting)
}

// replacePage explains a replacement, and offers a code or an answer file.
func (pb *pageBuilder) replacePage() {
	pb.page.Title = phrase.T("computers.title_replace", "Name", pb.invite.name)
	pb.page.Help = "removal"
	pb.Heading(phrase.T("computers.replace_lead"))
	switch pb.invite.role {
	case machines.Kiosk:
		pb.Body(phrase.T("computers.replace_kiosk"))
	case machines.Hall:
		pb.Body(phrase.T("computers.replace_hall"))
	}

	old, _ := pb.office.machine(pb.invite.replaces)
	if old.Role == machines.Desk && old.Keeps && old.Trusted() { // nothing else distinguishes it from a clerk's computer
		pb.Add(page.Block{Kind: page.Body, ID: "holds", Text: phrase.T("holders.invite_keeper")})
	}
	pb.AddAll(webSettingsLossNote(pb.invite.role)...)

	pb.Body(phrase.T("computers.replace_then"))
	pb.AddAll(pb.leaveOnNote(old)...)
	if pb.invite.replaces == pb.env.Self {
		pb.Note(page.Warning, phrase.T("admin.remove_this_one"))
	}
	pb.SmallPrint(phrase.T("computers.replace_stolen"))

	fileAdvice := phrase.T("technician.replace_far")
	if old.Role == machines.Hall && !old.Keeps { // the successor of a member is a member, and cannot be far away
		pb.farAwayQuestion()
		pb.page.Focus = nextID // in the field, one stray key would overwrite the remembered address
		fileAdvice = phrase.T("address.far_file")
	}

	pb.buttons(pb.backTo(overview))
	if pb.office.level >= feature.ReplacingByAnswerFile && old.Role != machines.Admin { // no file admits a manager's computer
		pb.Body(fileAdvice)
		pb.buttons(pb.answerFileButton())
		pb.SmallPrint(phrase.T("admin.roll_out_secret"))
	}
	pb.buttons(pb.nextButton("admin.do_code", "arrow-right", pb.requestCode))
}
