package flow

import (
	"cmp"
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// The frame is what surrounds a section's page: the sidebar, the status line, the search box and
// the account menu. This file chooses the page to show and puts the frame around it.

// SavePreferences asks to store the window's language, contrast and zoom. They come back in
// [Config] at the next start.
type SavePreferences struct {
	Lang       string `json:"Lang"`
	Contrast   bool   `json:"Contrast"`             // the user has chosen high contrast
	NoContrast bool   `json:"NoContrast,omitempty"` // the user has turned it off; if neither is set, the system decides
	Zoom       int    `json:"Zoom,omitempty"`       // steps from the usual size
}

// The frame's buttons.
const (
	findID      = "frame_find"
	helpID      = "frame_help"
	aboutID     = "frame_about"
	upkeepID    = "frame_upkeep"
	draftID     = "frame_draft"
	zoomInID    = "zoom_in"
	zoomOutID   = "zoom_out"
	zoomResetID = "zoom_reset"
)

// Page describes what the window shows now.
func (m Model) Page() page.Page {
	p := m.withWayBack(m.restrictToUser(m.tabPage()))
	p.Top = slices.Concat(m.restartNote(), m.purposeNote(), p.Top)
	p.Keys = slices.Concat(p.Keys, m.guideKeys())
	p.Lang = m.prefs.Lang
	p.Contrast = m.prefs.Contrast.IsHigh()
	p.Frame = m.frame()

	current, _ := entryOf(m.tab)
	p.Help = cmp.Or(p.Help, current.help)
	return p
}

// guideKeys returns the shortcuts of the sidebar and of the search while the set-up guide hides the
// sidebar, so that they still work.
func (m Model) guideKeys() (keys []screen.Item) {
	if !m.showsGuide() || m.needsSignIn() || m.screens.ShowsEmergencyPages() {
		return nil
	}

	for _, e := range m.offeredEntries() {
		if e.key != "" {
			keys = append(keys, frameButton(string(e.id), e.label, "", e.key))
		}
	}
	return append(keys, frameButton(findID, "frame.search", "", "Ctrl+K"))
}

// tabPage returns the current page without its frame.
func (m Model) tabPage() (p page.Page) {
	switch {
	case m.showsAlertPages():
		p, _ = m.screensPage()
		p.Help = "alerts"
	case m.needsSignIn() && m.showsRescue(): // the rescue of a lost office needs no sign-in
		p, _ = m.sectionPage()
	case m.firstPIN.IsAsking():
		p = m.firstPINPage()
	case m.needsSignIn():
		p = m.signInPage()
		p.Help = "pins"
		if m.screens.ShowsEmergencyPages() {
			p.Top = append(p.Top, page.Block{
				Kind:     page.Note,
				ID:       "alert_sign_in",
				Severity: page.Warning,
				Glyph:    "key",
				Text:     m.screens.SignInText(),
			})
		}
	case m.firstPIN.ShowsPINs():
		p = m.firstPIN.Page(m.env())
	default:
		p, _ = m.sectionPage()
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

// frame returns what surrounds every page: the sidebar, the status line, the search and the menu.
func (m Model) frame() *page.Frame {
	warnings := m.warnings()
	f := &page.Frame{
		Office:  phrase.Literal(m.OfficeName()),
		Status:  m.status(warnings),
		Account: phrase.T("frame.menu"),
		Search:  m.searchBox(),
		Zoom:    zooms[defaultZoom+m.zoom],
	}
	f.NavItems, f.Fold = m.entries(warnings)

	for _, a := range m.accountActions() {
		f.Menu = append(f.Menu, a.button)
	}
	if who, _ := m.auth.ChosenPerson(); f.Menu != nil && who.Name != "" {
		f.Account = phrase.Literal(who.Name)
	}

	// The buttons for language and contrast are made for a page's header, so they are taken from an empty page.
	lookButtons := m.prefs.ApplyTo(page.Page{}).Header
	f.Menu = append(f.Menu, lookButtons...)
	f.Menu = append(f.Menu,
		frameButton(zoomInID, "frame.zoom_in", "plus", "Ctrl++"),
		frameButton(zoomOutID, "frame.zoom_out", "dash", "Ctrl+-"),
		frameButton(zoomResetID, "frame.zoom_reset", "text-size", "Ctrl+0"),
	)
	if m.offers(section.Computers) && !m.screens.ShowsEmergencyPages() {
		f.Menu = append(f.Menu, frameButton(aboutID, "frame.about", "info", ""))
	}

	if f.NavItems != nil {
		f.Find = frameButton(findID, "frame.search", "", "Ctrl+K")
		f.Find.Off = m.screens.ShowsEmergencyPages() || m.isSignedOut()
	}
	if m.cfg.HasHandbook {
		f.Help = frameButton(helpID, "frame.help", "info", "Ctrl+/")
	}

	if m.offersRestart() {
		f.Footer = append(f.Footer, frameButton(installedID, "restart.new_version", "repeat", ""))
	}
	if m.hidesDraft() || m.hidesCalendarEntry() {
		f.Footer = append(f.Footer, frameButton(draftID, "frame.draft", "", ""))
	}
	showsAlertForm := m.showsAlertPages() && !m.screens.ShowsRaisedAlert()
	if m.offersAlert() && !showsAlertForm {
		f.Footer = append(f.Footer, frameButton(alertID, "alert.do_open", "warning", alertKey))
	}
	return f
}

// hidesDraft reports whether the set-up has unapplied changes that the current page does not show.
// The footer then has a button that leads to them.
func (m Model) hidesDraft() bool {
	showsDraft := m.tab == section.People || m.showsSetup()
	canReview := m.offers(section.Settings) && !m.screens.ShowsEmergencyPages()
	return m.setup.HasChanges() && canReview && !showsDraft
}

// frameButton returns a button whose label is a catalogue key. The glyph and the keyboard shortcut
// key may be empty.
func frameButton(id, label, glyph, key string) screen.Item {
	b := page.Button(id, phrase.T(label), glyph)
	b.Value = key
	return b
}

// zooms are the available sizes in per cent.
var zooms = []int{80, 90, 100, 110, 125, 150, 175, 200}

// defaultZoom is the index of 100 per cent in zooms.
const defaultZoom = 2

// clampZoom limits a number of steps from the default size to the range of zooms.
func clampZoom(steps int) int { return min(max(steps, -defaultZoom), len(zooms)-1-defaultZoom) }

// changePreferences handles a button for language, contrast or zoom. It returns false for any other ID.
func (m Model) changePreferences(id string) (_ Model, changed bool) {
	switch id {
	case zoomInID:
		m.zoom = clampZoom(m.zoom + 1)
	case zoomOutID:
		m.zoom = clampZoom(m.zoom - 1)
	case zoomResetID:
		m.zoom = 0
	default:
		m.prefs, changed = m.prefs.Pressed(id)
		return m, changed
	}
	return m, true
}
