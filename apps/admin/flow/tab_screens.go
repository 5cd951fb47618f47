package flow

import (
	"slices"

	"okienko/apps/admin/flow/screens"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/feature"
	"okienko/office/people"
	"okienko/office/plan"
)

// The button that opens the pages for an emergency, from every page.
const (
	alertID  = "alert"
	alertKey = "F1"
)

// endAlertID is the button in the red status line that leads to the end of an alert.
const endAlertID = "frame_end_alert"

func screensTab() tab {
	return tab{
		entries: []section.NavItem{section.Screens},
		update:  Model.updateScreensTab,
		page:    Model.screensTabPage,
		hits:    func(m Model) []section.Hit { return m.forScreens().Hits(m.env()) },
		warnings: warningSource{
			entry:    section.Screens,
			priority: 50,
			list:     func(m Model, _ section.Env) []section.Warning { return m.screenWarnings() },
		},
		blocksRestart: true,
	}
}

// forScreens returns the screens section together with what it needs to know about the computers.
func (m Model) forScreens() screens.Model {
	known := m.computers // a copy, so that taking its address does not move the whole model to the heap
	return m.screens.WithInputs(screens.Inputs{Computers: &known, HasComputers: m.needsComputers()})
}

func (m Model) updateScreens(msg Msg) (Model, []Intent) {
	var intents []Intent
	m.screens, intents = screens.Update(m.forScreens(), msg, m.env())
	return m, intents
}

func (m Model) screensPage() (page.Page, bool) {
	return m.forScreens().Page(m.env()), m.screens.AtHome()
}

// updateScreensTab routes a message under the entry Screens. A screen's playlist is shown there but
// belongs to the content section, which gets the user's input while the playlist is open. A link to
// another page closes the playlist.
func (m Model) updateScreensTab(msg Msg) (Model, []Intent) {
	if !m.content.ShowsUnderScreens() {
		return m.updateScreens(msg)
	}
	if isUserInput(msg) {
		return m.updateContent(msg)
	}

	o, opens := msg.(section.Open)
	if !opens {
		return m.updateScreens(msg)
	}

	// The playlist is open, and the entry Screens is being opened. If the link names an item, the
	// content section is sent to its own entry, which closes the playlist. Otherwise it gets a nil
	// message, which only brings the playlist up to date.
	var forContent Msg
	if o.Item != "" {
		forContent = section.Open{NavItem: section.Content}
	}
	m, intents := m.updateContent(forContent)
	m, more := m.updateScreens(o)
	return m, append(intents, more...)
}

// screensTabPage returns a screen's playlist if one is open, and otherwise the section's own page.
func (m Model) screensTabPage() (page.Page, bool) {
	if !m.content.ShowsUnderScreens() || m.screens.ShowsEmergencyPages() {
		return m.screensPage()
	}

	p, _ := m.contentPage()
	p.Breadcrumbs[0].Label = phrase.T("frame.screens")
	return p, false
}

// screenWarnings returns the warnings about weather alerts, and the warnings about data sources if
// the user has the page Screens.
func (m Model) screenWarnings() []section.Warning {
	all := m.screens.SourceAlertWarnings(m.env())
	if m.offers(section.Screens) {
		all = append(all, m.screens.SourceWarnings(m.env())...)
	}
	return all
}

// offersAlert reports whether the window has the button for an emergency. A locked one has it too.
// Without screens, an alert still reaches desks and kiosks.
func (m Model) offersAlert() bool {
	reachesDesks := m.office.level >= feature.InformationScreens && len(m.office.plan.Desks) > 0
	canReachAnybody := reachesDesks || len(m.office.screens) > 0
	if !canReachAnybody || m.cfg.IsEditorComputer {
		return false
	}
	return m.needsSignIn() || m.hasFreeEmergencies() || m.mayAny(plan.RaiseAlerts)
}

// offersEndOfAlert reports whether the status line has a button that leads to the end of the alert
// that it names. It has none while another alert is being prepared, or beside an alert's own button.
func (m Model) offersEndOfAlert() bool {
	mustSignIn := m.needsSignIn() && !m.hasFreeEmergencies()
	isBusy := m.screens.ShowsEmergencyPages() && !m.screens.ShowsAlertChoice()
	return m.offersAlert() && !mustSignIn && !isBusy && m.screens.AlertTexts(m.env()) != nil
}

// hasFreeEmergencies reports whether anybody at this window may raise and end alerts, and end calls
// for help. Nobody must be locked out in a fire, so that holds until the office requires PINs for
// the queue too.
func (m Model) hasFreeEmergencies() bool { return !m.auth.QueueNeedsPIN() && !m.cfg.IsEditorComputer }

// showsAlertPages reports whether the pages for an emergency are open, and no sign-in covers them.
func (m Model) showsAlertPages() bool {
	return m.screens.ShowsEmergencyPages() && (!m.needsSignIn() || m.hasFreeEmergencies())
}

// updateAlertPages passes input to the pages for an emergency. Anybody may be at a locked window,
// so its owner's session is ended before a command is sent, or the history would name her. The
// window stays locked for her, with her work.
func (m Model) updateAlertPages(msg Msg) (Model, []Intent) {
	m, intents := m.updateScreens(msg)
	sendsCommand := slices.ContainsFunc(intents, func(i Intent) bool {
		_, isSend := i.(feed.Send)
		return isSend
	})
	if !sendsCommand || !m.needsSignIn() || m.auth.SignedInPerson() == "" {
		return m, intents
	}

	m.auth.isConfirmed, m.auth.isSigningOut = false, true
	return m, slices.Insert(intents, 0, Intent(feed.Send{Tag: "sign-out", Command: people.SignOut{}}))
}

// syncSignedIn runs after every message, and acts when the signed-in person has changed. It resets
// the pages about screens, so that the next person does not find the last one's work, and switches
// on the note about content that awaits approval. If the person has no rights except for screens
// and alerts, it shows the entry Screens. If the choice of an alert was opened at the locked
// window, it stays open for whoever signs in.
func (m Model) syncSignedIn() Model {
	who := m.auth.SignedInPerson()
	isRaisingAlert := who == "" && m.screens.ShowsEmergencyPages() && m.hasFreeEmergencies()
	if who == m.lastSignedIn || isRaisingAlert { // the end of a session does not interrupt an alert that needs none
		return m
	}

	keepsAlertOpen := m.screens.ShowsAlertChoice() && who != ""
	m.lastSignedIn = who
	m.showsApprovalNote = who != ""
	m.screens = m.screens.Reset()
	if keepsAlertOpen {
		m.screens = m.screens.OpenAlert()
	}

	if who != "" && m.managesScreens() && m.hasOnly(plan.EditDisplays, plan.RaiseAlerts) {
		m.tab = section.Screens
	}
	return m
}
