package screens

import (
	"cmp"
	"slices"
	"strconv"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/viewdistance"
	"okienko/office/signage"
)

// This file draws the form of a screen's settings, a [settingsForm]. The larger parts of the form, such as
// the hours and the sound, have files of their own.

// sameID is the ID of the button that gives the same settings to all screens of the unit.
const sameID = "same"

// The steps that are offered, in percent.
var (
	brightnesses = []int{25, 50, 75, 100}
	volumes      = []int{0, 35, 100}
)

// nearest returns the step that is closest to a value.
func nearest(steps []int, value int) int {
	off := func(step int) int { return max(step-value, value-step) }
	return slices.MinFunc(steps, func(a, b int) int { return off(a) - off(b) })
}

// settingsPage shows the form of a screen's settings.
func (pb *pageBuilder) settingsPage() {
	f := &pb.settings
	percent := func(n int) phrase.Text { return phrase.Literal(strconv.Itoa(n) + "%") }
	volume := func(n int) phrase.Text { return phrase.T("screens.volume." + strconv.Itoa(n)) }
	whyNot := pb.refusalText(signage.SetScreen{Screen: pb.screen, Settings: f.Settings})
	pb.Page.Subtitle = pb.screenName(pb.screen)
	pb.Page.Focus = viewID

	pb.viewChoice()
	pb.boardFields()
	pb.unitChoice(&f.Unit, pb.units())
	pb.Warning(whyNot)

	tags := pb.Field("tags", phrase.T("screens.field_tags"), f.tags, builder.Setter(&f.tags))
	tags.Hint = phrase.T("screens.tags_how")
	tags.Error = f.tagsError()

	setBrightness := func(n int) { f.Brightness = n % 100 } // 100% is stored as zero
	brightness := nearest(brightnesses, cmp.Or(f.Brightness, 100))
	pb.Choice("brightness", "screens.field_brightness", builder.OneOf(brightness, setBrightness, percent, brightnesses...))
	pb.Choice("volume", "screens.field_volume", builder.OneOf(nearest(volumes, f.Volume), builder.Setter(&f.Volume), volume, volumes...))
	pb.variantChoice()
	pb.Checkbox("high_contrast", "screens.do_contrast", f.Contrast, builder.Setter(&f.Contrast))
	pb.Checkbox("still", "screens.do_still", f.Still, builder.Setter(&f.Still))

	v, _ := pb.state.Screen(pb.screen)
	pb.Add(viewdistance.Choice(cmp.Or(f.Distance, v.Panel.Distance)))
	pb.On(viewdistance.ID, func(c page.Chose) { f.Distance = signage.Distances()[c.Option] })
	pb.buildingChoice(v)

	pb.UseRightColumn()
	pb.litChoice()
	pb.webCodeChoice()
	pb.waitHereChoice()
	pb.soundFields()

	pb.FooterButton(pb.Back(pb.leaveForm), page.BackKey)
	if len(pb.copyToUnitCommands(f.Settings)) > 0 {
		pb.FooterButton(pb.buttonUnless(whyNot, sameID, "screens.do_same", pb.saveForWholeUnit), secondKey)
	}
	pb.PrimaryButton(pb.buttonUnless(whyNot, nextID, "screens.do_save", pb.saveForThisScreen), page.ForwardKey)
}

// variantChoice adds a drop-down in which the user ticks the variants of content, such as
// languages, that the screen shows. At least one must stay ticked.
func (pb *pageBuilder) variantChoice() {
	f := &pb.settings
	shown := f.Variants
	if len(shown) == 0 { // an empty list means all
		shown = signage.Variants()
	}

	toggle := func(v signage.Variant) {
		ticked := screenform.Toggled(shown, v)
		after := slices.DeleteFunc(signage.Variants(), func(other signage.Variant) bool { return !slices.Contains(ticked, other) })
		switch len(after) {
		case 0:
			pb.nav.Warn(phrase.T("screens.line_one_variant"))
		case len(signage.Variants()):
			f.Variants = nil
		default:
			f.Variants = after
		}
	}

	options := builder.Map(signage.Variants(), func(v signage.Variant) builder.Option {
		return builder.Option{
			ID:     string(v),
			Label:  phrase.T("editor.variant." + string(v)),
			On:     slices.Contains(shown, v),
			Choose: func() { toggle(v) },
		}
	})
	pb.Select("versions", "screens.field_versions", options).MultiSelect = true
}
