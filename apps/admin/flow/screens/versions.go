package screens

import (
	"slices"
	"strings"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// The list of a screen's versions, and its rows. Those for variants are named after them.
const (
	versionsID = "versions"
	contrastID = "high_contrast"
	stillID    = "still"
)

// variants returns the variants that the screen shows.
func (f settingsForm) variants() []signage.Variant {
	if len(f.Variants) == 0 {
		return signage.Variants()
	}
	return f.Variants
}

func (f settingsForm) versionRows() []page.Row {
	variant := func(v signage.Variant) page.Row {
		return screenform.TickRow(string(v), phrase.T("screens.variant."+string(v)), phrase.Text{}, slices.Contains(f.variants(), v))
	}
	return append(each(signage.Variants(), variant),
		screenform.TickRow(contrastID, phrase.T("screens.do_contrast"), phrase.Text{}, f.Contrast),
		screenform.TickRow(stillID, phrase.T("screens.do_still"), phrase.Text{}, f.Still))
}

// versionsInBrief lists what is ticked.
func (m Model) versionsInBrief() string {
	rows := m.settings.versionRows()
	if len(m.settings.Variants) == 0 {
		rows = append([]page.Row{{Text: phrase.T("screens.all_variants"), On: true}}, rows[len(signage.Variants()):]...)
	}
	rows = slices.DeleteFunc(rows, func(r page.Row) bool { return !r.On })
	return strings.Join(each(rows, func(r page.Row) string { return m.say(r.Text) }), " · ")
}

func (m Model) versionsPage() page.Page {
	return page.Page{
		Title: phrase.T("screens.field_versions"), Under: phrase.Words(m.win.Device(m.screen).Name),
		Left: []page.Block{
			{Kind: page.Body, Text: phrase.T("screens.versions_how")},
			{Kind: page.List, ID: versionsID, Ticks: true, Rows: m.settings.versionRows()},
		},
		Buttons: []screen.Item{back(), next()},
	}
}

func (m Model) versionsTakes(msg Msg) (Model, []Intent) {
	picked, ok := msg.(page.Picked)
	switch f := &m.settings; {
	case !ok:
		m = m.turn(setting)
	case picked.Row == contrastID:
		f.Contrast = !f.Contrast
	case picked.Row == stillID:
		f.Still = !f.Still
	default:
		m = m.toggleVariant(signage.Variant(picked.Row))
	}
	return m, nil
}

func (m Model) toggleVariant(v signage.Variant) Model {
	before := m.settings.variants()
	after := slices.DeleteFunc(signage.Variants(), func(one signage.Variant) bool { return slices.Contains(before, one) == (one == v) })
	switch len(after) {
	case 0:
		m.line = page.Warn("screens.line_one_variant")
	case len(signage.Variants()):
		m.settings.Variants = nil
	default:
		m.settings.Variants = after
	}
	return m
}
