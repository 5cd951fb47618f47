package computers

import (
	"slices"

	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

// cutOff reports whether the office does not answer, and should have by now.
func (m Model) cutOff() bool { return !m.contact.Current && !m.starting() }

// hearContact forgets the machines' health with the contact: it described an office that worked.
func (m Model) hearContact(c feed.Contact) Model {
	if m.contact = c; !c.Current && (c.Since > 0 || c.Awaits != "") {
		m.health = Health{}
	}
	if c.Current && m.nav.Line().Text.Key == "admin.line_no_code" {
		m.nav.Clear()
	}
	return m
}

// outage says what to switch on, and what to do if it is gone.
func (m Model) outage() phrase.Text {
	if !m.cfg.CanRescue || m.stoppedByDamage() { // which has its own remedy
		return m.noContact()
	}
	gone := "computers.rescue_if_gone_many"
	if m.contact.Awaits != "" {
		gone = "computers.rescue_if_gone"
	}
	return phrase.Words(i18n.SayAll(m.w.Lang, []phrase.Text{m.noContact(), phrase.T(gone)}))
}

// ownLine returns the status message. On a page that changes a machine, trying again does not help
// while the office stands still.
func (m Model) ownLine() page.Line {
	changes := slices.Contains([]place{removing, inviting, marking}, m.nav.At())
	futile := m.nav.Line().Text.Empty() || m.nav.Line().Text.Key == "sending.offline" || m.nav.Line().Text.Key == "admin.line_no_code"
	if changes && futile && m.cutOff() {
		return page.Line{Weight: page.Alarm, Text: m.outage()}
	}
	return m.nav.Line()
}
