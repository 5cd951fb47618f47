package content

import (
	"slices"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// audienceChoice adds the drop-down in which the user ticks where the item is shown.
func (pb *editorPages) audienceChoice() {
	a := &pb.editor.buffer.Edition.Audience
	chooser := screenform.AudienceChooser{
		Plan:    pb.office.plan,
		Lang:    pb.office.env.Lang,
		Screens: pb.office.signage.Screens,
		Reached: pb.office.screensOf,
		Describe: func(screen signage.Screen) (string, phrase.Text) {
			return pb.office.screenName(screen), pb.office.screenDetail(screen)
		},
	}
	b := pb.dropDown("audience", chooser.Options(a, pb.editor.markChanged))
	b.MultiSelect = true
	b.HalfWidth = offersCropping(&pb.editor.buffer.Edition.Content) // that choice is beside it
	b.HidesLabel = pb.editor.buffer.Edition.Content.Closes          // below a closure's warning, the column would scroll on a laptop
}

// screenDetail returns a screen's unit, or says that the screen shows only the queue.
func (ov *officeView) screenDetail(screen signage.Screen) phrase.Text {
	if screen.Settings.Layout == signage.QueueAlone {
		return phrase.T("editor.queue_alone")
	}
	return phrase.Literal(ov.unitName(screen.Settings.Unit))
}

// screensOf returns the screens of an audience that show content.
func (ov *officeView) screensOf(a signage.Audience) []signage.Screen {
	return slices.DeleteFunc(ov.signage.Reached(a), func(screen signage.Screen) bool { return screen.Settings.Layout == signage.QueueAlone })
}

// whereText names an audience's screens, and says whether it includes the web.
func (ov *officeView) whereText(a signage.Audience) phrase.Text {
	screens := ov.screensOf(a)
	onScreens := phrase.Plural("editor.on_screens", len(screens), "Names", ov.joinFew(builder.Map(screens, ov.screenName)))
	isOnWeb := len(a.Web) > 0
	switch {
	case len(screens) == 0 && isOnWeb:
		return phrase.T("onweb.only")
	case len(screens) == 0:
		return phrase.T("editor.on_no_screen")
	case isOnWeb:
		return ov.sentences(onScreens, phrase.T("onweb.also"))
	}
	return onScreens
}
