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
// the account menu. This file puts the frame around the page that cover.go chooses.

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
	f.Menu = m.accountMenu()
	f.Footer = m.footerButtons()

	if who, _ := m.auth.ChosenPerson(); m.hasAccount() && who.Name != "" {
		f.Account = phrase.Literal(who.Name)
	}
	if f.NavItems != nil {
		f.Find = frameButton(findID, "frame.search", "", "Ctrl+K")
		f.Find.Off = m.screens.ShowsEmergencyPages() || m.isSignedOut()
	}
	if m.cfg.HasHandbook {
		f.Help = frameButton(helpID, "frame.help", "info", "Ctrl+/")
	}
	return f
}

// accountMenu returns the signed-in person's actions, followed by the preferences.
func (m Model) accountMenu() (menu []screen.Item) {
	for _, a := range m.accountActions() {
		menu = append(menu, a.button)
	}

	// The buttons for language and contrast are made for a page's header, so they are taken from an empty page.
	menu = append(menu, m.prefs.ApplyTo(page.Page{}).Header...)
	menu = append(menu,
		frameButton(zoomInID, "frame.zoom_in", "plus", "Ctrl++"),
		frameButton(zoomOutID, "frame.zoom_out", "dash", "Ctrl+-"),
		frameButton(zoomResetID, "frame.zoom_reset", "text-size", "Ctrl+0"),
	)
	if m.offers(section.Computers) && !m.screens.ShowsEmergencyPages() {
		menu = append(menu, frameButton(aboutID, "frame.about", "info", ""))
	}
	return menu
}

// footerButtons returns the buttons at the foot of the sidebar.
func (m Model) footerButtons() (all []screen.Item) {
	if m.offersRestart() {
		all = append(all, frameButton(installedID, "restart.new_version", "repeat", ""))
	}
	if m.hidesDraft() || m.hidesCalendarEntry() {
		all = append(all, frameButton(draftID, "frame.draft", "", ""))
	}
	showsAlertForm := m.showsAlertPages() && !m.screens.ShowsRaisedAlert()
	if m.offersAlert() && !showsAlertForm {
		all = append(all, frameButton(alertID, "alert.do_open", "warning", alertKey))
	}
	return all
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
