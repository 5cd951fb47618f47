package flow

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/ui/page"
)

// The window usually shows the page of the current sidebar entry. A few pages cover that page for a
// while, such as the sign-in, and the work under them stays as it is. This file names the cover.
// Both the page that is drawn and the page that gets the input follow from it.

// cover says what the window shows in place of the current section's page.
type cover int

const (
	noCover       cover = iota
	alertCover          // the pages that raise or end an alert
	rescueCover         // the rescue of a lost office, which a locked window offers without a sign-in
	firstPINCover       // the question for the first PIN of an office that has none
	signInCover         // the sign-in, or the way to a new PIN with the recovery key
	newPINsCover        // the staff's first PINs, which are shown only once
)

// cover returns the cover that is on top. Several may apply at once, and the first case wins.
func (m Model) cover() cover {
	switch {
	case m.showsAlertPages():
		return alertCover
	case m.needsSignIn() && m.showsRescue():
		return rescueCover
	case m.firstPIN.IsAsking():
		return firstPINCover
	case m.needsSignIn():
		return signInCover
	case m.firstPIN.ShowsPINs():
		return newPINsCover
	}
	return noCover
}

// tabPage returns the current page without its frame.
func (m Model) tabPage() (p page.Page) {
	switch m.cover() {
	case noCover, rescueCover: // the rescue belongs to the current section, Computers
		p, _ = m.sectionPage()
	case alertCover:
		p, _ = m.screensPage()
		p.Help = "alerts"
	case firstPINCover:
		p = m.firstPINPage()
	case signInCover:
		p = m.signInPage()
	case newPINsCover:
		p = m.firstPIN.Page(m.env())
	}
	return p
}

// sectionPage returns the current section's page and whether it is the top-level one.
func (m Model) sectionPage() (p page.Page, isHome bool) {
	p, isHome = tabOf(m.tab).page(m)
	if isHome && m.tab == section.Content {
		p.Top = append(p.Top, m.approvalNote()...)
	}
	return p, isHome
}

// updateTopPage passes input to the page that tabPage returns.
func (m Model) updateTopPage(msg Msg) (_ Model, intents []Intent) {
	switch m.cover() {
	case noCover:
		m, intents = m.handleUncoveredInput(msg)
	case alertCover:
		m, intents = m.updateAlertPages(msg)
	case rescueCover:
		m, intents = m.updateComputers(msg)
	case firstPINCover:
		m, intents = m.onFirstPINInput(msg)
	case signInCover:
		m, intents = m.onSignInInput(msg)
	case newPINsCover:
		m, intents = m.updateFirstPIN(msg)
	}
	return m, intents
}
