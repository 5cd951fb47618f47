package staff

import (
	"slices"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/people"
)

// An office begins without PINs. From the first PIN on, Management and residents' data need one: the office
// is protected. The manager can then require PINs for the queue too. An office that cannot set a first PIN
// prepares its PINs instead, and nobody is asked for one until they are required. This file names how far
// the office has come, and says so in a note above the list of people.

// policy says what needs a PIN in the office.
type policy int

const (
	nothingToSay policy = iota // the plan lists nobody, or the page offers the first PIN instead
	unprepared                 // nothing needs a PIN, and no manager could sign in
	prepared                   // nothing needs a PIN, but a manager could sign in if they were required
	protected                  // Management and residents' data need a PIN
	planned                    // the queue will need a PIN too, from a later time
	required                   // the queue needs a PIN too
)

// policyFacts is what the policy is derived from.
type policyFacts struct {
	listsPeople    bool
	offersFirstPIN bool
	isPlanned      bool // a time is set from which PINs are required
	isRequired     bool
	isProtected    bool
	isManagerReady bool
}

func (f policyFacts) policy() policy {
	if !f.listsPeople || (f.offersFirstPIN && !f.isPlanned) {
		return nothingToSay
	}

	// Each stage may still have the facts of the stages before it, so the furthest one counts.
	switch {
	case f.isRequired:
		return required
	case f.isPlanned:
		return planned
	case f.isProtected:
		return protected
	case f.isManagerReady:
		return prepared
	default:
		return unprepared
	}
}

// policyNote says what needs a PIN, and offers to require PINs while they are not required.
func (pb *pageBuilder) policyNote() {
	facts := policyFacts{
		listsPeople:    len(pb.plan.People) > 0,
		offersFirstPIN: pb.offersFirstPIN,
		isPlanned:      pb.staff.RequiredFrom != 0,
		isRequired:     pb.pinsAreRequired(),
		isProtected:    pb.isProtected(),
		isManagerReady: pb.isManagerReady,
	}

	note := page.Block{Kind: page.Note, ID: "state", Glyph: "key", Severity: page.Info}
	switch facts.policy() {
	case nothingToSay:
		return
	case unprepared:
		note.Severity = page.Warning
		note.Text = phrase.T("staff.prepare")
	case prepared:
		note.Severity = page.Warning
		note.Text = phrase.T("staff.prepared")
	case protected:
		note.Text = pb.withWarnings(phrase.T("staff.protected"))
	case planned:
		from := pb.staff.RequiredFrom.Time().In(pb.zone)
		note.Text = phrase.T("staff.planned", "Date", from.Format(page.DateLayout), "Time", phrase.Clock(from))
		note.Items = append(note.Items, pb.Button(cancelID, phrase.T("staff.do_cancel"), func() { pb.send(people.RequirePINs{Cancel: true}) }))
	case required:
		note.Text = pb.withWarnings(pb.lackingPINsText())
	}

	if !facts.isRequired {
		note.Items = append(note.Items, pb.Button(requireID, phrase.T("staff.do_require"), func() { pb.open(requiring) }))
	}
	pb.Add(note)
}

// lackingPINsText says who still lacks a PIN of their own, in an office that requires PINs.
func (m Model) lackingPINsText() phrase.Text {
	if names := m.namesWithoutPIN(); len(names) > 0 {
		return phrase.T("staff.with_missing", "Names", joinNames(names))
	}
	if slices.ContainsFunc(m.staff.PINs, func(p people.PIN) bool { return p.Given }) { // set by somebody else
		return phrase.T("staff.with_given")
	}
	return phrase.T("staff.with")
}

// withWarnings appends the section's warnings to a note's text, since the sidebar's badge leads here.
func (pb *pageBuilder) withWarnings(text phrase.Text) phrase.Text {
	for _, warning := range pb.Warnings() {
		text = phrase.Literal(i18n.LocalizeAll(pb.w.Lang, []phrase.Text{text, warning.Text}))
	}
	return text
}
