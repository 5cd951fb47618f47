package computers

import (
	"slices"
	"strings"
	"time"

	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
)

// The office answers only while most of the computers that store its data are on. During an outage
// this window tells the user what to switch on. If this computer can rescue the office, which means
// continuing from the surviving data, the warning offers that too.

// outageKind says what is known about the cause of an outage.
type outageKind int

const (
	outageUnexplained outageKind = iota // the window cannot tell which computers are missing
	outageAwaitsOne                     // the office waits for one particular computer
	outageByDamage                      // this computer's data is damaged, and cannot be reloaded
)

// outageKind returns the kind of the present outage.
func (f fleet) outageKind() outageKind {
	switch {
	case f.isStoppedByDamage():
		return outageByDamage
	case f.contact.Awaits != "":
		return outageAwaitsOne
	}
	return outageUnexplained
}

// isCutOff reports whether the office does not answer, and should have by now.
func (f fleet) isCutOff() bool { return !f.contact.Current && !f.isStarting() }

// OutageWarning returns the warning that the office does not answer, or nil if it does.
func (m Model) OutageWarning(w section.Env) []section.Warning { return m.withEnv(w).outageWarning() }

// outageWarning is OutageWarning for a fleet that already has the window's environment.
func (f fleet) outageWarning() []section.Warning {
	if !f.isCutOff() {
		return nil
	}

	warning := section.NewWarning("outage", section.Broken, f.noContactText(), remedy("attention.do_computers", ""))
	warning.Detail = f.rescueAdvice()
	if f.cfg.CanRescue {
		warning.Remedies = append(warning.Remedies, remedy("admin.do_rescue", string(rescueIntro)))
	}

	// If the office turns this computer away, ownWarnings reports why. Of two warnings with the same
	// cause, only one is listed.
	if f.contact.Trouble.TurnedAway() {
		warning.Cause = "trouble"
	}
	return []section.Warning{warning}
}

// noContactText says which computers must be on, or else that the data is damaged.
func (f fleet) noContactText() phrase.Text {
	if f.outageKind() == outageByDamage {
		return f.damageText()
	}
	return refusal.NoContact(f.contact, f.env.Zone, f.namesToSwitchOn())
}

// rescueAdvice says when to rescue the office. It is empty if this computer cannot rescue it.
func (f fleet) rescueAdvice() (advice phrase.Text) {
	if !f.cfg.CanRescue {
		return phrase.Text{}
	}

	switch f.outageKind() {
	case outageUnexplained:
		advice = phrase.T("computers.rescue_if_gone_many")
	case outageAwaitsOne:
		advice = phrase.T("computers.rescue_if_gone")
	case outageByDamage: // noContactText includes the advice
	}
	return advice
}

// namesToSwitchOn returns the other computers that store the office's data and should stay on.
func (f fleet) namesToSwitchOn() (names []string) {
	for _, machine := range f.list {
		if machine.Keeps && machine.StaysOn && machine.ID != f.env.Self {
			names = append(names, machine.Title())
		}
	}
	return names
}

// connectionNotes returns the reasons why the office has never answered. The page has nothing else
// to show then.
func (f fleet) connectionNotes() (notes []page.Block) {
	for _, c := range slices.Concat(f.ownWarnings(), f.outageWarning()) {
		notes = append(notes, page.Block{Kind: page.Note, Severity: c.Severity.Weight(), Text: c.Text})
	}
	return notes
}

// statusLine returns the page's status line. If a change to a machine has failed because of an
// outage, the line says what to switch on instead of "try again", which would not help.
func (m *Model) statusLine() page.StatusLine {
	changesMachine := slices.Contains([]pageID{removing, inviting, markingOff, markingOn}, m.nav.Current())
	hasFailedInOutage := m.nav.HasNoticeAbout(nav.NoContact) && m.isCutOff()
	if !changesMachine || !hasFailedInOutage {
		return m.nav.StatusLine()
	}

	text := i18n.LocalizeAll(m.env.Lang, []phrase.Text{m.noContactText(), m.rescueAdvice()})
	return page.StatusLine{Severity: page.Alarm, Text: phrase.Literal(strings.TrimSpace(text))}
}

// startTimeout is how long a window may take to connect at start-up before it reports a fault.
const startTimeout = 5 * time.Second

// isStarting reports whether this window has just started, and may still be connecting to the
// office.
func (f fleet) isStarting() bool {
	return !f.isKnown && f.contact.Since == 0 && f.now.Since(f.startedAt) < startTimeout
}
