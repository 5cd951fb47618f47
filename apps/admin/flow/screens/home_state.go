package screens

import (
	"okienko/apps/admin/flow/computers"
	"okienko/internal/status/remote"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// The list of screens says what each one shows now, or what is wrong with it. A screen (signage.Screen) is
// the office's record of it, and its display (computers.Display) is what its computer last reported. This
// file names the state of a screen, and words it.

// screenState is what the list says about a screen.
type screenState int

const (
	screenShowing    screenState = iota // it works
	screenDark                          // it is off outside the hours in which it is lit, as it should be
	screenDead                          // it should be on, and has been silent for long
	screenUnknown                       // it has just fallen silent, or this window is offline
	screenMute                          // it should announce calls, and cannot be heard
	screenBroken                        // it cannot show one of its items
	screenLacksFiles                    // it has not received some pictures or films
	screenInSetUp                       // somebody is at its own settings
)

// screenStateOf returns the state of a screen. Of several problems, it returns the gravest.
func screenStateOf(d computers.Display, isConnected, shouldBeLit bool) screenState {
	if isConnected && !d.IsRunning && !shouldBeLit {
		return screenDark
	}
	if d.IsDead {
		return screenDead
	}
	if !isConnected || !d.IsRunning {
		return screenUnknown
	}

	if !d.SilenceReason.Empty() {
		return screenMute
	}
	if d.Status.Broken != "" {
		return screenBroken
	}
	if d.Status.FilesMissing > 0 {
		return screenLacksFiles
	}
	if d.Status.InSetUp {
		return screenInSetUp
	}
	return screenShowing
}

// shownNow says what a screen shows. If the screen has a problem that needs attention, it describes
// the problem instead and sets warn.
func (m *Model) shownNow(s signage.Screen, d computers.Display) (_ phrase.Text, warn bool) {
	shouldBeLit := d.IsRunning || m.isLit(s) // the hours matter only for a silent display
	switch screenStateOf(d, m.env.IsConnected, shouldBeLit) {
	case screenDark:
		return phrase.T("screens.shows.dark"), false
	case screenDead:
		return phrase.T("screens.state_dead"), true
	case screenUnknown:
		return phrase.T("screens.shows_unknown"), false
	case screenMute:
		return d.SilenceReason, true
	case screenBroken:
		return phrase.T("screens.state_broken", "Title", d.Status.Broken), true
	case screenLacksFiles:
		return phrase.Plural("screens.state_files", d.Status.FilesMissing), true
	case screenInSetUp:
		return phrase.T("admin.state_set_up"), false
	}
	return showingText(d.Status), false
}

// isLit reports whether a screen is meant to be switched on now.
func (m *Model) isLit(s signage.Screen) bool { return m.hours.IsLit(s, m.env.Now) }

// showingText says what a screen reports that it shows.
func showingText(s remote.Status) phrase.Text {
	switch s.Reason {
	case signage.Emergency, signage.Call, signage.Dark, signage.QueueOnly, signage.Nothing:
		return phrase.T("screens.shows." + string(s.Reason))
	case "":
		return phrase.T("screens.shows_unknown")
	}
	if s.Showing == "" {
		return phrase.T("screens.shows_unnamed")
	}
	return phrase.T("screens.shows_item", "Title", s.Showing)
}
