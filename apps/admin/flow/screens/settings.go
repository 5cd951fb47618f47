package screens

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/viewdistance"
	"okienko/office"
	"okienko/office/signage"
)

// settingsForm contains a screen's settings while they are being changed. They are saved to three
// places: the embedded Settings to the office, the sound of calls to the hall in the plan, and the
// [boardForm] to the display itself.
type settingsForm struct {
	signage.Settings                  // as edited, except for the tags and the lit hours
	before           signage.Settings // as they were when the form was opened
	tags             string           // as typed
	mode             litMode
	days             form // the lit hours of each weekday, for litOwnHours
	sound            form // only the hall's fields that were changed
	boardForm
}

func formOf(s signage.Settings) settingsForm {
	return settingsForm{
		Settings: s,
		before:   s,
		tags:     strings.Join(s.Tags, ", "),
		mode:     litModeOf(s),
		days:     form{typed: typedHours(s.Lit)},
	}
}

func (m *Model) hasChangedSettings() bool {
	f := m.settings
	setup, _ := m.wantedSetup()
	setupChanged := setup != f.reported
	soundChanged := len(f.sound.typed) > 0
	tagsChanged := !slices.Equal(screenform.SplitList(f.tags), f.before.Tags)
	restChanged := !reflect.DeepEqual(f.Settings, f.before)
	return setupChanged || soundChanged || tagsChanged || restChanged || f.hoursChanged()
}

func (f settingsForm) hoursChanged() bool {
	if f.mode != litModeOf(f.Settings) {
		return true
	}
	return f.mode == litOwnHours && !maps.Equal(f.days.typed, typedHours(f.Lit))
}

// sameID is the ID of the button that gives the same settings to all screens of the unit.
const sameID = "same"

// The steps that are offered, in percent.
var (
	brightnesses = []int{25, 50, 75, 100}
	volumes      = []int{0, 35, 100}
)

// maxTagsLength limits the characters of all of a screen's tags together.
const maxTagsLength = 100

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
		pb.FooterButton(pb.buttonUnless(whyNot, sameID, "screens.do_same", func() { pb.saveSettings(forWholeUnit) }), secondKey)
	}
	pb.PrimaryButton(pb.buttonUnless(whyNot, nextID, "screens.do_save", func() { pb.saveSettings(forThisScreen) }), page.ForwardKey)
}

func (f settingsForm) tagsError() phrase.Text {
	if utf8.RuneCountInString(f.tags) > maxTagsLength {
		return tooLongText(maxTagsLength)
	}
	return phrase.Text{}
}

// variantChoice adds a drop-down in which the user ticks the variants of content, such as
// languages, that the screen shows. At least one must stay ticked.
func (pb *pageBuilder) variantChoice() {
	f := &pb.settings
	shows := func(v signage.Variant) bool { return len(f.Variants) == 0 || slices.Contains(f.Variants, v) }
	toggle := func(v signage.Variant) {
		// after lists the variants that are ticked once v is toggled.
		after := slices.DeleteFunc(signage.Variants(), func(other signage.Variant) bool {
			if other == v { // dropped if it was ticked
				return shows(other)
			}
			return !shows(other)
		})
		switch len(after) {
		case 0:
			pb.nav.Warn(phrase.T("screens.line_one_variant"))
		case len(signage.Variants()):
			f.Variants = nil // an empty list means all
		default:
			f.Variants = after
		}
	}

	options := builder.Map(signage.Variants(), func(v signage.Variant) builder.Option {
		return builder.Option{
			ID:     string(v),
			Label:  phrase.T("editor.variant." + string(v)),
			On:     shows(v),
			Choose: func() { toggle(v) },
		}
	})
	pb.Select("versions", "screens.field_versions", options).MultiSelect = true
}

// The arguments of saveSettings.
const (
	forThisScreen = false
	forWholeUnit  = true
)

// saveSettings validates the form and sends its commands. Saving for the whole unit takes a second
// press.
func (m *Model) saveSettings(wholeUnit bool) {
	f := &m.settings
	settings := f.Settings // a copy, completed below from the typed fields
	settings.Tags = screenform.SplitList(f.tags)
	f.days.errors = nil
	if f.hoursChanged() {
		settings.Lit = signage.Schedule{}
		settings.WhenOpen = f.mode == litWhenOpen
		if f.mode == litOwnHours {
			settings.Lit, f.days.errors = readHours(f.days.typed)
		}
	}

	setup, setupErrors := m.wantedSetup()
	hallCommands, soundErrors := m.hallFormCommands()
	f.fields.errors = setupErrors
	f.sound.errors = soundErrors
	if len(f.days.errors)+len(setupErrors)+len(soundErrors) > 0 || !f.tagsError().Empty() {
		return
	}

	commands := []office.Command{signage.SetScreen{Screen: m.screen, Settings: settings}}
	if wholeUnit {
		commands = append(commands, m.copyToUnitCommands(settings)...)
		isConfirmed := m.confirm(sameID, phrase.T("screens.line_same_sure", "Number", strconv.Itoa(len(commands))))
		if !isConfirmed {
			return
		}
	}

	saving := job{notice: phrase.T("screens.line_saved"), form: *f}
	if setup != f.reported {
		saving.setup = setup
	}
	commands = append(commands, hallCommands...)
	m.request(m.nav.Send(saving, commands...)...)
}

// copyToUnitCommands returns the commands that give settings to the other screens of their unit.
// Those screens keep their layout, tags, distance and building, which depend on where each one is.
func (m *Model) copyToUnitCommands(settings signage.Settings) (commands []office.Command) {
	for _, s := range m.state.Screens {
		if s.ID != m.screen && s.Settings.Unit == settings.Unit {
			settings.Layout = s.Settings.Layout
			settings.Tags = s.Settings.Tags
			settings.Distance = s.Settings.Distance
			settings.Site = s.Settings.Site
			commands = append(commands, signage.SetScreen{Screen: s.ID, Settings: settings})
		}
	}
	return commands
}

func tooLongText(maxLength int) phrase.Text {
	return phrase.T("screens.too_long", "Most", strconv.Itoa(maxLength))
}
