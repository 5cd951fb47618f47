package flow

import (
	"slices"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// Alarm marks the notice that is the title of an alert.
const Alarm = "alarm"

// alertPage builds the page of an alert. Passers-by choose no language, so the page also has the
// alert's other languages, as far as they fit.
func (f *frame) alertPage() {
	a, _ := f.model.activeAlert()
	langs := f.model.alertLanguages(a)

	f.grid.header.H = 0
	f.title = phrase.Literal(alertTitleIn(a, langs[0]))
	f.placeAlertTitle()
	f.grid.lowerIntoReach(f.grid.text * weekHeightEms)
	f.add(screen.Item{ID: "title", Role: screen.Notice, Glyph: "warning", Value: Alarm, Label: f.title, Rect: f.grid.title})

	text := a.TextIn(langs[0], f.model.snapshot.plan.Language)
	var whole, titles []phrase.Text
	for _, lang := range langs[1:] {
		title := alertTitleIn(a, lang)
		translation := punctuated(title, ".") + " " + a.Text.Own(signage.Variant(lang))
		titles = append(titles, phrase.Literal(title))
		whole = append(whole, phrase.Literal("\n"+strings.TrimSpace(translation)))
	}

	// Try one screen with the whole translations, then with only their titles, then without them.
	for _, others := range [][]phrase.Text{whole, titles, nil} {
		if note := alertNote(text, others, f.grid.body(false /* hasRow */)); f.fitsMessage(note) {
			f.add(note)
			return
		}
	}

	// The text alone is too long for one screen, so it is divided, and session.part says which
	// screen is shown.
	parts := f.alertParts(text)
	part := min(f.model.session.part, len(parts)-1)
	f.add(parts[part])
	f.actions(pagingButtons(part, len(parts), screen.Item{} /* no Back */, screen.Item{} /* no main button */))
}

func alertTitleIn(a signage.Alert, lang string) string {
	title := a.Title.In(signage.Variant(lang))
	if a.Drill {
		return i18n.Localize(lang, phrase.T("alert.drill_of", "Title", title))
	}
	return title
}

// placeAlertTitle sets the height of the title's band. It tries four text sizes, the largest first.
// The first size is taken only if the title fits on one line, and the others if it fits on two. If
// none does, the last size stays. Ems are multiples of the text size.
func (f *frame) placeAlertTitle() {
	const iconAndMarginEms = 4.4

	f.grid.placeTitle(1)
	titleSize := f.grid.titleText()

	// The first size is 1.6 times a usual title, unless the resident has chosen large text.
	sizes := []float32{titleSize * f.grid.byTextSize(1.6, 1), titleSize, f.grid.text, f.grid.minText}
	for i, size := range sizes {
		lines := f.lineCount(f.title, size, f.grid.innerWidth()-iconAndMarginEms*size)
		f.grid.title.H = size * (textLineEms*float32(lines) + 1) // the lines, and one em of padding
		if lines <= min(2, i+1) {
			return
		}
	}
}

// alertNote returns the message with an alert's text, if it has one, followed by the notice that no
// tickets are issued and by the other languages.
func alertNote(text string, others []phrase.Text, r screen.Rect) screen.Item {
	all := append([]phrase.Text{phrase.T("kiosk.alert_no_tickets")}, others...)
	if text != "" {
		all = slices.Insert(all, 0, phrase.Literal(text))
	}
	return screen.Item{ID: "message", Role: screen.Message, Glyph: "info", Label: all[0], Detail: all[1:], Rect: r}
}

// fitsMessage reports whether a message fits its rectangle. Its icon is beside the text, or above
// the text if the rectangle is tall.
func (f *frame) fitsMessage(note screen.Item) bool {
	const (
		iconBesideEms = 3.6
		iconAboveEms  = 5
		tallAspect    = 0.8
	)
	size := f.grid.byTextSize(f.grid.text, f.grid.minText)
	r := note.Rect

	// Start with the width that is left for the text, and with the height that is used besides the
	// text.
	width, height := r.W-iconBesideEms*size, size/2
	if r.H > r.W*tallAspect {
		width, height = r.W, iconAboveEms*size
	}

	for _, t := range append([]phrase.Text{note.Label}, note.Detail...) {
		height += f.textHeight(t, size, width)
	}
	return height <= r.H
}

// alertParts divides a long text among screens.
func (f *frame) alertParts(text string) (parts []screen.Item) {
	for word := range strings.FieldsSeq(text) {
		// Add the word to the last screen if it fits there. Otherwise it begins a new screen.
		if last := len(parts) - 1; last >= 0 {
			longer := parts[last]
			longer.Label.Literal += " " + word
			if f.fitsMessage(longer) {
				parts[last] = longer
				continue
			}
		}

		parts = append(parts, screen.Item{
			ID:    "message",
			Role:  screen.Message,
			Glyph: "info",
			Label: phrase.Literal(word),
			Rect:  f.grid.body(withActionRow),
		})
	}

	if len(parts) == 0 {
		return []screen.Item{alertNote("", nil, f.grid.body(withActionRow))}
	}
	return parts
}
