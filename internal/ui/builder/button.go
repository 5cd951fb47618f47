package builder

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// Button returns a button, for the caller to place.
func (b *Builder) Button(id string, label phrase.Text, do func()) screen.Item {
	return b.Bind(page.Button(id, label, ""), do)
}

// Bind gives a finished button its action, and returns it for the caller to place.
func (b *Builder) Bind(it screen.Item, do func()) screen.Item {
	b.OnPress(it.ID, do)
	return it
}

// OnPress sets what a button or a tick box does that is already part of a block.
func (b *Builder) OnPress(id string, do func()) { b.On(id, func(page.Pressed) { do() }) }

// Danger returns a button marked as destructive. The view draws a button with the warning glyph in
// red.
func Danger(it screen.Item) screen.Item {
	it.Glyph = "warning"
	return it
}

// WithKey gives a button its keyboard shortcut.
func WithKey(it screen.Item, key string) screen.Item {
	it.Value = key
	return it
}

// Actions adds a row of buttons among the blocks, unless there are none.
func (b *Builder) Actions(id string, items ...screen.Item) {
	if len(items) > 0 {
		b.Add(page.Block{Kind: page.Actions, ID: id, Items: items})
	}
}

// HeaderButton puts a button beside the title.
func (b *Builder) HeaderButton(it screen.Item, key string) {
	b.page.Header = append(b.page.Header, WithKey(it, key))
}

// FooterButton puts a button under the form.
func (b *Builder) FooterButton(it screen.Item, key string) {
	b.page.Buttons = append(b.page.Buttons, WithKey(it, key))
}

// PrimaryButton is FooterButton for the page's one filled button.
func (b *Builder) PrimaryButton(it screen.Item, key string) {
	it.Primary = !it.Off
	b.FooterButton(it, key)
}

// BackID is the button that leaves a page.
const BackID = "back"

// Back returns the button that leaves a page.
func (b *Builder) Back(do func()) screen.Item {
	return WithKey(b.Button(BackID, phrase.T("editor.do.back"), do), page.BackKey)
}

// OnEscape lets Esc and the breadcrumbs leave a page that shows no Back button.
func (b *Builder) OnEscape(do func()) { b.page.Keys = append(b.page.Keys, b.Back(do)) }
