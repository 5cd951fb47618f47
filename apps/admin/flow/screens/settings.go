package screens

import (
	"cmp"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/signage"
)

// settingsForm is a screen's settings while they are being changed.
type settingsForm struct {
	signage.Settings
	before signage.Settings
	tags   string
	days   page.Fields // the lit hours as typed
	faults faults
}

func formOf(s signage.Settings) settingsForm {
	return settingsForm{Settings: s, before: s, tags: strings.Join(s.Tags, ", ")}
}

func (f settingsForm) changed() bool {
	return !reflect.DeepEqual(f.Settings, f.before) || !slices.Equal(screenform.Listed(f.tags), f.before.Tags)
}

// The controls of the settings.
const (
	layoutID     = "layout"
	tagsID       = "tags"
	brightnessID = "brightness"
	volumeID     = "volume"
	sameID       = "same"
)

var (
	layouts      = []signage.Layout{signage.QueueAlone, signage.Beside, signage.ContentAlone}
	brightnesses = []int{25, 50, 75, 100}
	volumes      = []int{0, 35, 100}
)

// maxTags is the most characters that a screen's tags have together.
const maxTags = 100

func layoutName(l signage.Layout) phrase.Text {
	return phrase.T("screens.layout." + cmp.Or(string(l), "queue"))
}

// nearest returns the index of the step that is closest to a value.
func nearest(steps []int, value int) int {
	off := func(step int) int { return max(step-value, value-step) }
	return slices.Index(steps, slices.MinFunc(steps, func(a, b int) int { return off(a) - off(b) }))
}

func (m Model) settingsPage() page.Page {
	f := m.settings
	percent := func(n int) phrase.Text { return phrase.Words(strconv.Itoa(n) + "%") }
	p := page.Page{
		Title: phrase.T("screens.title_settings"), Under: phrase.Words(m.win.Device(m.screen).Name), Focus: layoutID, Share: 0.47,
		Left: []page.Block{
			choice(layoutID, "screens.field_layout", slices.Index(layouts, f.Layout), each(layouts, layoutName)...),
			{Kind: page.Field, ID: tagsID, Text: phrase.T("screens.field_tags"), Value: f.tags, Fault: f.faults[tagsID]},
		},
		Right: []page.Block{
			{Kind: page.Opener, ID: string(lighting), Text: phrase.T("screens.field_hours"), Value: m.hoursInBrief(f.Settings)},
			{Kind: page.Opener, ID: string(versions), Text: phrase.T("screens.field_versions"), Value: m.versionsInBrief()},
			choice(brightnessID, "screens.field_brightness", nearest(brightnesses, cmp.Or(f.Brightness, 100)), each(brightnesses, percent)...),
			choice(volumeID, "screens.field_volume", nearest(volumes, f.Volume), phrase.T("screens.volume_none"), phrase.T("screens.volume_quiet"), phrase.T("screens.volume_loud")),
		},
		Buttons: []screen.Item{back()},
	}
	if len(m.units()) > 1 {
		p.Left = append(p.Left, m.unitOpener(screenUnit, f.Unit))
	}
	save, why := m.win.Forbids.Allow(page.Forward(nextID, phrase.T("admin.do_save"), "check"), signage.SetScreen{Screen: m.screen, Settings: f.Settings})
	if len(m.sameForUnit()) > 0 {
		same := keyed(page.Button(sameID, phrase.T("screens.do_same"), "tiles"), secondKey)
		same.Off = save.Off
		p.Buttons = append(p.Buttons, same)
	}
	p.Buttons, p.Line = append(p.Buttons, save), page.Line{Weight: page.Warning, Text: why}
	return p
}

func (m Model) settingsTakes(msg Msg) (Model, []Intent) {
	f := &m.settings
	switch msg := msg.(type) {
	case page.Typed:
		f.tags, f.faults = msg.Text, nil
	case page.Chose:
		switch msg.ID {
		case layoutID:
			f.Layout = option(layouts, msg)
		case brightnessID:
			f.Brightness = option(brightnesses, msg) % 100 // zero is full
		case volumeID:
			f.Volume = option(volumes, msg)
		}
	case page.Pressed:
		return m.settingsPressed(msg.ID)
	}
	return m, nil
}

// option returns what was chosen, or the nearest end of the list.
func option[T any](list []T, c page.Chose) T { return list[max(0, min(c.Option, len(list)-1))] }

func (m Model) settingsPressed(id string) (Model, []Intent) {
	f := &m.settings
	switch id {
	case string(lighting):
		f.days, f.faults = typedHours(f.Lit), nil
		return m.turn(lighting), nil
	case string(versions), string(screenUnit):
		return m.turn(place(id)), nil
	case nextID, sameID:
		return m.saveSettings(id)
	}
	return m, nil
}

func (m Model) saveSettings(id string) (Model, []Intent) {
	f := &m.settings
	if utf8.RuneCountInString(f.tags) > maxTags {
		f.faults = faults{tagsID: tooLong(maxTags)}
		return m, nil
	}
	f.Tags = screenform.Listed(f.tags)
	commands := []office.Command{signage.SetScreen{Screen: m.screen, Settings: f.Settings}}
	if id == sameID {
		commands = append(commands, m.sameForUnit()...)
		if m.asked != sameID {
			return m.ask(sameID, phrase.T("screens.line_same_sure", "Number", strconv.Itoa(len(commands)))), nil
		}
	}
	return m.send(oneScreen, phrase.T("screens.line_saved"), commands...)
}

// sameForUnit returns the commands that give the form's settings to the other screens of its unit.
// They keep their layout and tags, which describe where each hangs.
func (m Model) sameForUnit() (commands []office.Command) {
	for _, s := range m.state.Screens {
		if same := m.settings.Settings; s.ID != m.screen && s.Settings.Unit == same.Unit {
			same.Layout, same.Tags = s.Settings.Layout, s.Settings.Tags
			commands = append(commands, signage.SetScreen{Screen: s.ID, Settings: same})
		}
	}
	return commands
}

func tooLong(most int) phrase.Text { return phrase.T("screens.too_long", "Most", strconv.Itoa(most)) }
