package firstpin

import (
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/plan"
)

// This file decides whether the office needs a first PIN and can get one at this computer, and
// tells the rest of the window.

// Item opens the page from People, as the Item of a section.Open or as a button's ID.
const Item = "first_pin"

// officeState is a copy of what the pages need from the office's state.
type officeState struct {
	plan        plan.Plan
	staff       people.State // only the pepper and the PINs
	isProtected bool
	isDue       bool // the office is set up and has no first PIN, although its feature level allows one

	// These are valid only while isDue.
	self           machines.Machine
	isFounded      bool // the office has a register of its computers
	canKeepSecrets bool // a computer that may know the pepper stores the office's data
	hasRecoveryKey bool
	hasKeyInLog    bool     // the log holds the office's own key, without which no recovery key can be made
	editors        []string // the names of editors' computers
	atDesks        []colleague
}

func newOfficeState(s *office.State, self machines.ID) officeState {
	o := officeState{
		plan:        s.Queue.Plan,
		staff:       people.State{Pepper: s.People.Pepper, PINs: slices.Clone(s.People.PINs)},
		isProtected: s.People.Protected(&s.Queue.Plan),
	}

	// The sign-in works at any level, since a restored office can stay at an old one.
	if o.isProtected || s.Machines.Level < feature.ProtectedData || o.plan.Revision == 0 {
		return o
	}

	// A trusted member makes the pepper within seconds, and nothing is said about PINs before that.
	o.canKeepSecrets = s.Machines.HasTrustedMember()
	o.isDue = s.People.Pepper.Shared() || !o.canKeepSecrets
	o.isFounded = s.Machines.Founded()
	o.self, _ = s.Machines.Machine(self)
	o.hasRecoveryKey = s.Machines.Recovery != ""
	o.hasKeyInLog = len(s.Machines.SealedKey()) > 0
	o.atDesks = clerksAtDesks(&s.Queue)
	for _, machine := range s.Machines.Present() {
		if machine.Role == machines.Editor {
			o.editors = append(o.editors, machine.Title())
		}
	}
	return o
}

// need says whether the office needs a first PIN, and can get one at this computer.
type need int

const (
	notDue         need = iota // it has one, or is not ready for one
	obstructed                 // somebody must change something first; see [Model.obstacle]
	awaitingPepper             // the office's secret for PINs has yet to be shared with this computer
	possible
)

func (m Model) need() need {
	if !m.office.isDue {
		return notDue
	}
	if !m.obstacle().Empty() {
		return obstructed
	}
	if !m.office.self.Opens(m.office.staff.Pepper.To) {
		return awaitingPepper
	}
	return possible
}

// IsPossible reports whether the office needs a first PIN, and one can be set at this computer now.
func (m Model) IsPossible() bool { return m.need() == possible }

// obstacle says what somebody must change before a first PIN can be set at this computer. It is
// empty if there is nothing.
func (m Model) obstacle() phrase.Text {
	switch o := m.office; {
	case !o.canKeepSecrets:
		return phrase.T("firstpin.why_no_holder")
	case !o.hasRecoveryKey && !o.hasKeyInLog:
		return phrase.T("firstpin.why_key_file")
	case o.self.Role != machines.Admin:
		return phrase.T("firstpin.why_other_computer")
	case !o.hasRecoveryKey && !m.canMakeKey:
		return phrase.T("firstpin.why_key_elsewhere")
	}
	return phrase.Text{}
}

// Note returns the note above the list of people. It offers the first PIN, or says why there can be
// none. It returns nil if the office needs no first PIN.
func (m Model) Note() []page.Block {
	note := page.Block{Kind: page.Note, ID: "no_pins", Glyph: "key", Severity: page.Warning, Text: phrase.T("firstpin.warning")}
	switch m.need() {
	case notDue:
		return nil
	case obstructed:
		note.Text = m.obstacle()
	case awaitingPepper:
		note.Text = phrase.T("pin.not_shared")
	case possible:
		note.Items = []screen.Item{page.Button(Item, phrase.T("firstpin.do_open"), "")}
	}
	return []page.Block{note}
}

// Warnings warns that the office has no PINs. The warning can be acknowledged only where no PIN can
// be set. It has the same cause as the section Computers' warning about Management without PINs,
// so only one of the two is listed.
func (m Model) Warnings() []section.Warning {
	text := phrase.T("firstpin.warning")
	var warning section.Warning

	switch m.need() {
	case possible:
		set := section.Link("firstpin.do_open", section.People, Item)
		warning = section.NewWarning(string(machines.OpenWithoutPIN), section.Risk, text, set)
	case obstructed:
		if !m.office.isFounded { // an acknowledgement is stored in the register of computers
			return nil
		}
		warning = section.NewNotice(machines.Notice{Kind: machines.OpenWithoutPIN}, text)
		warning.Detail = m.obstacle()
		warning.IsLongTerm = true
	case notDue, awaitingPepper:
		return nil
	}
	return []section.Warning{warning}
}
