package computers

import (
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/feature"
	"okienko/office/machines"
)

// Replacing a computer is like adding one, except that the new computer takes its name and settings
// from the old computer. The office then removes the old computer by itself.

func (f fleet) canReplace(machine machines.Machine) bool {
	return f.office.level >= feature.ReplacingComputers && !f.isBeingReplaced(machine.ID)
}

func (f fleet) isBeingReplaced(id machines.ID) bool {
	return slices.ContainsFunc(f.office.replacements, func(r machines.Replacement) bool { return r.Old == id })
}

func (m *Model) beginReplacing(machine machines.Machine) {
	m.invite = invite{name: machine.Title(), role: machine.Role, staysOn: machine.StaysOn, replaces: machine.ID}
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
	pb.AddAll(pb.leaveOnNote(pb.invite.replaces)...)
	if pb.invite.replaces == pb.env.Self {
		pb.Note(page.Warning, phrase.T("admin.remove_this_one"))
	}
	pb.SmallPrint(phrase.T("computers.replace_stolen"))

	pb.buttons(pb.backTo(overview))
	if pb.office.level >= feature.ReplacingByAnswerFile && pb.invite.role != machines.Admin { // no file admits a manager's computer
		pb.Body(phrase.T("technician.replace_far"))
		pb.buttons(pb.Button(saveAnswersID, phrase.T("admin.do_save_answers"), pb.saveReplacingAnswers))
		pb.SmallPrint(phrase.T("admin.roll_out_secret"))
	}
	pb.buttons(pb.nextButton("admin.do_code", "arrow-right", pb.requestCode))
}

const saveAnswersID = "save_answers"

func (m *Model) saveReplacingAnswers() {
	if !m.invite.isRequested {
		m.invite.isRequested = true
		m.requestAndWait(SaveAnswerFile{Invite: m.invitation(m.invite.name), MaxMachines: 1})
	}
}

// leaveOnNote asks to leave an old computer on if it keeps the office's data, which its successor may
// have yet to copy. It is a warning only if unplugging that computer can stop the office.
func (f fleet) leaveOnNote(id machines.ID) []page.Block {
	old, _ := f.office.machine(id)
	switch {
	case !old.Keeps:
		return nil
	case f.stopsWithout(old):
		return []page.Block{{Kind: page.Note, ID: "leave_on", Severity: page.Warning, Text: phrase.T("computers.replace_leave_on")}}
	}
	return []page.Block{{Kind: page.Body, ID: "leave_on", Text: phrase.T("computers.replace_hands_over")}}
}

// stopsWithout reports whether the office needs a computer's vote. While the computer's status is
// unknown, it assumes so if the computer stays on.
func (f fleet) stopsWithout(machine machines.Machine) bool {
	c, isKnown := f.memberStatus(machine.ID)
	if !isKnown {
		return machine.StaysOn
	}
	return c.IsVoter && c.Reachable && f.health.TolerableFailures <= 0
}

// displayName marks the name of an old computer, to distinguish it from its successor, which has
// the same name.
func (f fleet) displayName(name string, isOld bool) string {
	if !isOld {
		return name
	}
	return i18n.Localize(f.env.Lang, phrase.T("computers.name_old", "Name", name))
}

// awaitedName returns the name of the one computer that must be switched on, if known.
func (f fleet) awaitedName() string { return f.displayName(f.contact.Awaits, f.contact.AwaitsOld) }

// replacedPage shows the progress of a replacement until the old computer can be unplugged.
func (pb *pageBuilder) replacedPage() {
	pb.page.Title = phrase.T("computers.title_replace", "Name", pb.invite.name)
	pb.Heading(phrase.T("admin.welcome_lead", "Name", pb.invite.name))
	pb.AddAll(pb.unplugAdvice(pb.invite.replaces)...)

	pb.escapeLeaves()
	if pb.invite.role != machines.Web {
		pb.buttons(pb.nextButton("admin.do_machines", "arrow-right", pb.leave))
		return
	}
	pb.Note(page.Warning, phrase.T("computers.web_settings_due")).ID = "web_settings"
	pb.buttons(pb.nextButton("computers.do_web_settings", "arrow-right", func() {
		pb.leave()
		pb.request(section.Open{NavItem: section.Online, Item: "certificate"})
	}))
}

// unplugAdvice says whether a computer that has been replaced can be unplugged, and what it still holds.
func (f fleet) unplugAdvice(old machines.ID) []page.Block {
	removed := slices.IndexFunc(f.office.machines, func(machine machines.Machine) bool { return machine.ID == old && !machine.Belongs() })
	switch {
	case f.isBeingReplaced(old):
		text := phrase.T("computers.replace_welcome")
		if c, _ := f.memberStatus(old); c.HasOnlyCopyOfKeys || c.HasOnlyCopyOfFiles {
			text = phrase.T("copies.replacing")
		}
		return append([]page.Block{{Kind: page.Body, Text: text}}, f.leaveOnNote(old)...)
	case removed >= 0:
		return []page.Block{
			{Kind: page.Note, ID: "unplug", Glyph: "check", Text: phrase.T("computers.replace_done")},
			f.diskNote(f.office.machines[removed]),
		}
	}
	return nil
}
