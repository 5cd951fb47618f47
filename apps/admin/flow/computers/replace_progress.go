package computers

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/machines"
)

// Once a computer has joined in place of an old one, both are in the office for a while, under the
// same name. The new computer, the successor, copies what it needs, and the office then removes the
// old one. This file tells the manager when she can unplug the old computer.

// handOver is how far a successor has got in taking over from the old computer.
type handOver int

const (
	handOverCalledOff handOver = iota // the successor was removed, so the old computer stays
	handOverCopying                   // the old computer has the only copy of some keys or files
	handOverUnderWay                  // the office has yet to remove the old computer
	handOverDone                      // the old computer is removed
)

// handOverOf returns how far the replacement of the computer old has got.
func (f fleet) handOverOf(old machines.Machine) handOver {
	if !old.Belongs() {
		return handOverDone
	}
	if !f.isBeingReplaced(old.ID) {
		return handOverCalledOff
	}
	if status, _ := f.memberStatus(old.ID); status.HasOnlyCopyOfKeys || status.HasOnlyCopyOfFiles {
		return handOverCopying
	}
	return handOverUnderWay
}

// replacedPage shows the progress of a replacement until the old computer can be unplugged.
func (pb *pageBuilder) replacedPage() {
	pb.page.Title = phrase.T("computers.title_replace", "Name", pb.invite.name)
	pb.Heading(phrase.T("admin.welcome_lead", "Name", pb.invite.name))

	old, _ := pb.office.machine(pb.invite.replaces)
	switch pb.handOverOf(old) {
	case handOverCalledOff:
	case handOverCopying:
		pb.Body(phrase.T("copies.replacing"))
		pb.AddAll(pb.leaveOnNote(old)...)
	case handOverUnderWay:
		pb.Body(phrase.T("computers.replace_welcome"))
		pb.AddAll(pb.leaveOnNote(old)...)
	case handOverDone:
		pb.Add(page.Block{Kind: page.Note, ID: "unplug", Glyph: "check", Text: phrase.T("computers.replace_done")})
		pb.Add(pb.diskNote(old))
	}

	pb.escapeLeaves()
	if pb.invite.role != machines.Web {
		pb.buttons(pb.nextButton("admin.do_machines", "arrow-right", pb.leave))
		return
	}

	// A web computer's own settings, such as its certificate, do not pass to its successor.
	pb.Note(page.Warning, phrase.T("computers.web_settings_due")).ID = "web_settings"
	pb.buttons(pb.nextButton("computers.do_web_settings", "arrow-right", func() {
		pb.leave()
		pb.request(section.Open{NavItem: section.Online, Item: "certificate"})
	}))
}

// leaveOnNote asks to leave an old computer on if it keeps the office's data, which its successor may
// have yet to copy. It is a warning only if unplugging that computer can stop the office.
func (f fleet) leaveOnNote(old machines.Machine) []page.Block {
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
