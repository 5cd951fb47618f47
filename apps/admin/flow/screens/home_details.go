package screens

import (
	"slices"
	"strconv"

	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/remote"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// This file shows the selected screen beside the list of screens. A signage.Screen is the office's record
// of it, and its display is the computer that drives it. The package named screen is unrelated to both:
// a screen.Item is a button. Rights are checked by asking whether the rules would refuse a sample
// command, which is never sent.

// playlistID is the ID of the button that opens a screen's playlist.
const playlistID = "playlist"

// addScreenDetails adds the selected screen's details and buttons to the page. It returns the same
// buttons, for the context menu of the screen's row.
func (pb *pageBuilder) addScreenDetails(s signage.Screen) (contextMenu []screen.Item) {
	display := pb.display(s.ID)
	whyNoSettings := pb.refusalText(signage.SetScreen{Screen: s.ID, Settings: s.Settings})
	pb.Heading(phrase.Literal(display.Name))

	// A screenshot is no command of the log, so OrderRound, which reorders the playlist, stands in
	// for it. It needs the right to publish in the screen's unit.
	whyNoPicture := pb.refusalText(signage.OrderRound{Screen: s.ID})
	var inspect screen.Item
	if pb.inputs.HasComputers {
		inspect = pb.Button("computer", phrase.T("attention.do_computer"), func() { pb.request(display.Page) })
	} else {
		inspect = pb.buttonUnless(whyNoPicture, string(remote.Screenshot), "admin.order.picture", func() { pb.orderPicture(s.ID) })
		inspect.Off = inspect.Off || !display.IsRunning
	}
	playlist := pb.Button(playlistID, phrase.T("editor.do.round"), func() { pb.request(section.OpenPlaylist{Screen: s.ID}) })
	pb.Actions("look", playlist, inspect)

	if pb.env.IsConnected && !display.IsRunning && pb.isLit(s) {
		pb.SmallPrint(phrase.T("screens.silent_how"))
	} else if pb.screenshot.screen == s.ID {
		taken := phrase.T("admin.picture_at", "Time", pb.momentText(pb.screenshot.at))
		pb.Add(page.Block{Kind: page.Photo, ID: "picture", Text: taken, Image: pb.screenshot.image, FullHeight: true})
		pb.SmallPrint(taken)
	}
	pb.screenProperties(s, display)

	if !whyNoSettings.Empty() && whyNoPicture.Empty() { // a publisher may look at the screen, but gets no button for its settings
		return []screen.Item{playlist, inspect}
	}
	pb.SmallPrint(whyNoSettings)
	_, settingsKey := pb.firstKeys() // empty until a row is picked
	pb.FooterButton(pb.buttonUnless(whyNoSettings, string(atSettings), "screens.do_settings", func() { pb.openSettings(s) }), settingsKey)
	return append(slices.Clone(pb.Page.Buttons), playlist, inspect)
}

// screenProperties adds what a screen shows, its problems with their remedies, and its main
// settings.
func (pb *pageBuilder) screenProperties(v signage.Screen, d computers.Display) {
	showing, warn := pb.shownNow(v, d)
	if warn { // The rows below say what is wrong.
		showing = showingText(d.Status)
	}
	pb.LabelValue("screens.fact_now", showing)

	if !d.SilenceReason.Empty() {
		advice, _ := d.SystemSound()
		pb.LabelValues(page.Row{Text: phrase.T("check.topic.sound"), End: d.SilenceReason, Warn: true})
		pb.LabelValue("screens.fact_remedy", advice)
	}
	if d.Status.Broken != "" {
		pb.LabelValues(page.Row{
			Text: phrase.T("screens.head_state"),
			End:  phrase.T("screens.state_broken", "Title", d.Status.Broken),
			Warn: true,
		})
		pb.LabelValue("screens.fact_remedy", phrase.T("screens.broken_how"))
	}
	if n := d.Status.FilesMissing; n > 0 {
		pb.LabelValue("screens.fact_files", phrase.T("screens.files_how", "Number", strconv.Itoa(n)))
	}

	pb.LabelValue("screens.field_layout", pb.viewName(v))
	pb.LabelValue("screens.field_hours", phrase.Literal(pb.hoursInBrief(v.Settings)))
	pb.LabelValue("screens.fact_panel", phrase.Literal(strconv.Itoa(v.Panel.Width)+" × "+strconv.Itoa(v.Panel.Height)))
}
