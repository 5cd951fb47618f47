package firstpin

import (
	"bytes"
	"slices"

	"okienko/apps/admin/flow/staff"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/pinslips"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Once the manager is signed in, the window adds the new colleagues to the plan and gives the
// colleagues their PINs, one command at a time. The PINs stay on the page until the manager has
// handed them out, also while the window is locked in between.

// handout is a colleague's new PIN.
type handout struct {
	person  plan.Person
	isTried bool
	digits  string
	salt    []byte // identifies the PIN in the office's state
}

// isGiven reports whether the office has stored a handout's PIN.
func (m *Model) isGiven(h handout) bool {
	pin, has := m.office.staff.PIN(h.person.ID)
	return has && h.digits != "" && bytes.Equal(pin.Salt, h.salt)
}

// giveNextPIN takes the next step, if one is left. It must not be called while a step is under way.
func (m *Model) giveNextPIN() {
	next := slices.IndexFunc(m.handouts, func(h handout) bool { return !h.isTried })
	if next < 0 {
		return
	}

	m.handouts = slices.Clone(m.handouts)
	if !m.isListed {
		m.isListed = true
		var listing plan.Plan
		listing, m.handouts = withColleagues(m.office.plan, m.handouts)
		if len(listing.People) > len(m.office.plan.People) {
			m.send(queue.AdoptPlan{Plan: listing})
			return
		}
	}
	m.handouts[next].isTried = true
	m.draw(m.handouts[next].person.ID, "")
}

// withColleagues returns the next revision of p, which also lists the colleagues whom p lacks, and the
// handouts with the IDs that those colleagues get there.
func withColleagues(p plan.Plan, handouts []handout) (plan.Plan, []handout) {
	p.Revision++
	p.People = slices.Clone(p.People)
	handouts = slices.Clone(handouts)

	for i := range handouts {
		person := &handouts[i].person
		if listed, _ := p.Person(person.ID); listed.Name != person.Name {
			person.ID = unusedID(&p, person.Name)
			p.People = append(p.People, *person)
		}
	}
	return p, handouts
}

func (m *Model) sendColleaguesPIN(d staff.Drawn) {
	m.handouts = slices.Clone(m.handouts)
	for i := range m.handouts {
		if h := &m.handouts[i]; h.person.ID == d.Command.Person {
			h.digits, h.salt = d.Digits, d.Command.Salt
		}
	}
	m.send(d.Command)
}

// tryAgain starts again for the colleagues who have not got their PIN.
func (m *Model) tryAgain() {
	m.isListed = false
	m.handouts = slices.Clone(m.handouts)
	for i, h := range m.handouts {
		m.handouts[i].isTried = m.isGiven(h)
	}
}

// handoutPage shows each colleague's PIN, in two columns.
func (pb *pageBuilder) handoutPage() {
	pb.page.Title = phrase.T("firstpin.given_title")
	pb.page.Subtitle = phrase.T("firstpin.given_how")
	pb.page.Bar = phrase.T("firstpin.given_once")

	isWorking := pb.isBusy() || slices.ContainsFunc(pb.handouts, func(h handout) bool { return !h.isTried })
	hasFailed := false
	for i, h := range pb.handouts {
		if i == (len(pb.handouts)+1)/2 {
			pb.UseRightColumn()
		}

		note := page.Block{Kind: page.Note, ID: "pin:" + colleague{h.person}.key(), Glyph: "key"}
		switch {
		case pb.isGiven(h):
			note.Text, note.Secret = phrase.Literal(h.person.Name+": "+h.digits), true
		case isWorking:
			note.Text, note.Glyph = phrase.Literal(h.person.Name+": …"), "clock"
		default:
			note.Text, note.Severity = phrase.T("firstpin.not_given", "Name", h.person.Name), page.Warning
			hasFailed = true
		}
		pb.Add(note)
	}

	if !isWorking {
		pb.addPrinting()
	}
	if hasFailed {
		pb.FooterButton(pb.Button("again", phrase.T("firstpin.do_again"), pb.tryAgain), "")
	}

	// The button has no key, so that a second Enter after the form does not throw the PINs away.
	done := pb.Button("done", phrase.T("firstpin.do_done"), pb.finish)
	done.Off = isWorking && pb.w.IsConnected
	pb.FooterButton(done, "")
}

// slipSheet returns the PINs that the office has stored, as slips.
func (m *Model) slipSheet(lang string) pinslips.Sheet {
	sheet := pinslips.Sheet{Tag: "first-pins", Lang: lang}
	for _, h := range m.handouts {
		if m.isGiven(h) {
			sheet.Slips = append(sheet.Slips, pinslips.Slip{Name: h.person.Name, PIN: h.digits})
		}
	}
	return sheet
}

// addPrinting offers to print the PINs, if there are any. It does so above them, since a long list
// scrolls.
func (pb *pageBuilder) addPrinting() {
	if !slices.ContainsFunc(pb.handouts, pb.isGiven) {
		return
	}

	pb.page.Top = pb.slips.Blocks(phrase.T("firstpin.do_print"), pb.w.Lang)
	for _, block := range pb.page.Top {
		for _, button := range block.Items {
			pb.On(button.ID, func(p page.Pressed) { pb.updateSlips(p, pb.w.Lang) })
		}
	}
}

func (m *Model) updateSlips(msg any, lang string) {
	var intents []Intent
	m.slips, intents = m.slips.Update(msg, m.slipSheet(lang))
	m.intents = append(m.intents, intents...)
}
