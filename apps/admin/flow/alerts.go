package flow

import (
	"slices"

	"okienko/internal/status/feed"
	"okienko/internal/ui/page"
	"okienko/office/feature"
	"okienko/office/people"
	"okienko/office/plan"
)

// In an emergency, such as a fire, a button on every page opens the pages that put an alert on the
// screens. Those pages belong to the section Screens. This file decides who is offered them, since
// they must often work at a locked window.

// The button that opens the pages for an emergency, from every page.
const (
	alertID  = "alert"
	alertKey = "F1"
)

// endAlertID is the button in the red status line that leads to the end of an alert.
const endAlertID = "frame_end_alert"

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
	isBusy := m.screens.ShowsEmergencyPages() && !m.screens.ShowsAlertChoice()
	return m.offersAlert() && !isBusy && m.screens.AlertTexts(m.env()) != nil
}

// onEndAlertPressed opens the page that ends the alert, after a sign-in if that needs one.
func (m Model) onEndAlertPressed() Model {
	if m.emergenciesAwaitSignIn() {
		return m.afterSignIn(page.Pressed{ID: endAlertID}, "signin.then_end_alert")
	}
	m.screens = m.screens.OpenBannerAlert(m.env())
	return m
}

// emergenciesAwaitSignIn reports whether the window is locked, and emergencies need a sign-in.
func (m Model) emergenciesAwaitSignIn() bool { return m.needsSignIn() && !m.hasFreeEmergencies() }

// hasFreeEmergencies reports whether anybody at this window may raise and end alerts, and end calls
// for help. Nobody must be locked out in a fire, so that holds until the office requires PINs for
// the queue too.
func (m Model) hasFreeEmergencies() bool { return !m.auth.QueueNeedsPIN() && !m.cfg.IsEditorComputer }

// showsAlertPages reports whether the pages for an emergency are open, and no sign-in covers them.
func (m Model) showsAlertPages() bool {
	return m.screens.ShowsEmergencyPages() && !m.emergenciesAwaitSignIn()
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
