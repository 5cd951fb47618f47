package screens

import (
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/phrase"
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

// maxTagsLength limits the characters of all of a screen's tags together.
const maxTagsLength = 100

func (f settingsForm) tagsError() phrase.Text {
	if utf8.RuneCountInString(f.tags) > maxTagsLength {
		return tooLongText(maxTagsLength)
	}
	return phrase.Text{}
}

func (m *Model) openSettings(v signage.Screen) {
	m.screen = v.ID
	m.settings = formOf(v.Settings)
	m.settings.boardForm = m.boardFormOf(v.ID)
	m.nav.Open(atSettings)
}

// read returns the screen's settings with the typed tags and hours, and the errors in those hours.
func (f settingsForm) read() (_ signage.Settings, errs fieldErrors) {
	settings := f.Settings
	settings.Tags = screenform.SplitList(f.tags)
	if f.hoursChanged() {
		settings.Lit = signage.Schedule{}
		settings.WhenOpen = f.mode == litWhenOpen
		if f.mode == litOwnHours {
			settings.Lit, errs = readHours(f.days.typed)
		}
	}
	return settings, errs
}

// showSettingsErrors validates the form, and stores each error beside its field.
func (m *Model) showSettingsErrors() {
	f := &m.settings
	_, f.days.errors = f.read()
	_, f.fields.errors = m.wantedSetup()
	_, f.sound.errors = m.hallFormCommands()
}

func (f settingsForm) hasErrors() bool {
	return len(f.days.errors)+len(f.fields.errors)+len(f.sound.errors) > 0 || !f.tagsError().Empty()
}

func (m *Model) saveForThisScreen() {
	m.showSettingsErrors()
	if !m.settings.hasErrors() {
		m.sendSettings(nil)
	}
}

// saveForWholeUnit also gives the settings to the unit's other screens, which takes a second press.
func (m *Model) saveForWholeUnit() {
	m.showSettingsErrors()
	if m.settings.hasErrors() {
		return
	}

	settings, _ := m.settings.read()
	copies := m.copyToUnitCommands(settings)
	prompt := phrase.T("screens.line_same_sure", "Number", strconv.Itoa(1+len(copies)))
	m.onSecondPress(sameID, prompt, func() { m.sendSettings(copies) })
}

// sendSettings sends the commands of a valid form, with copies for other screens. A changed setup goes to
// the display once the office has accepted them.
func (m *Model) sendSettings(copies []office.Command) {
	f := m.settings
	settings, _ := f.read()
	hallCommands, _ := m.hallFormCommands()
	own := []office.Command{signage.SetScreen{Screen: m.screen, Settings: settings}}

	saving := job{notice: phrase.T("screens.line_saved"), settings: &f}
	if setup, _ := m.wantedSetup(); setup != f.reported {
		saving.setup = setup
	}
	m.request(m.nav.Send(saving, slices.Concat(own, copies, hallCommands)...)...)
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
