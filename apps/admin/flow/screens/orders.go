package screens

import (
	"encoding/json"
	"image"
	"maps"

	"okienko/apps/admin/flow/computers"
	"okienko/internal/status/remote"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/machines"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Some requests go straight to a display, and not through the office's log: a new setup, a test of its
// sound, and a screenshot. Such a request is an order. This file sends the orders, and reports their results.

// screenshot is the last picture taken of a screen. Only users who cannot open the list of
// computers request it here.
type screenshot struct {
	screen signage.ScreenID
	image  image.Image
	at     queue.Moment
}

// orderPicture asks a display for a screenshot. The result arrives in [Model.onOrdered].
func (m *Model) orderPicture(id signage.ScreenID) {
	m.awaitedPicture = id
	m.nav.Inform(phrase.T("sending.running"))
	m.request(m.inputs.Computers.ScreenshotOrder(id))
}

// orderSetup sends a new setup to a display. It is called once the office has saved the other
// settings.
func (m *Model) orderSetup(v machines.Setup) {
	d := m.display(signage.ScreenID(v.Machine))
	if !d.IsRunning {
		m.nav.Warn(phrase.T("displayform.line_silent"))
		return
	}

	text, _ := json.Marshal(v) // strings and numbers cannot fail
	m.nav.Inform(phrase.T("sending.running"))
	order := remote.Order{Machine: v.Machine, Program: d.Status.Program, Action: remote.SetUpDisplay, Text: string(text)}
	m.request(computers.Order{Order: order, Via: d.Status.Member})
}

// soundTest identifies the display that is to play a test call, and the sound fields that were
// saved for the test.
type soundTest struct {
	screen signage.ScreenID
	typed  page.Fields
}

// orderSoundTest asks a display to play a test call.
func (m *Model) orderSoundTest(t soundTest) {
	if m.screen == t.screen && maps.Equal(t.typed, m.settings.sound.typed) {
		m.settings.sound = form{} // all that was typed is saved now
	}

	s := m.display(t.screen).Status
	m.awaitedSoundTest = t.screen
	m.nav.Inform(phrase.T("sending.running"))
	order := remote.Order{Machine: machines.ID(t.screen), Program: s.Program, Action: remote.Test}
	m.request(computers.Order{Order: order, Via: s.Member})
}

// onOrdered handles a display's response to an order. Other sections send tests and screenshots too, so
// those count only if this section awaits them.
func (m *Model) onOrdered(o computers.Ordered) {
	from := signage.ScreenID(o.Machine)
	switch {
	case o.Action == remote.SetUpDisplay:
		m.onSetupOrdered(o)
	case o.Action == remote.Test && from == m.awaitedSoundTest:
		m.onSoundTestOrdered(o)
	case o.Action == remote.Screenshot && from == m.awaitedPicture:
		m.onPictureOrdered(o)
	}
}

// onSetupOrdered reports whether a display has accepted its new setup.
func (m *Model) onSetupOrdered(o computers.Ordered) {
	if o.Reason == "" {
		m.nav.Inform(phrase.T("screens.line_saved"))
	} else if o.IsRefused {
		m.nav.Warn(phrase.T("displayform.line_refused"))
	} else {
		m.nav.Warn(phrase.T("displayform.line_silent"))
	}
}

func (m *Model) onSoundTestOrdered(o computers.Ordered) {
	m.awaitedSoundTest = ""
	if o.Reason != "" {
		m.nav.Warn(phrase.T(o.Reason))
		return
	}
	m.nav.Inform(phrase.T("check.line_tested.hall"))
}

func (m *Model) onPictureOrdered(o computers.Ordered) {
	m.awaitedPicture = ""
	if o.Reason != "" {
		m.nav.Warn(phrase.T(o.Reason))
		return
	}
	m.screenshot = screenshot{screen: signage.ScreenID(o.Machine), image: o.Picture, at: m.env.Now}
	m.nav.ClearNotice()
}
