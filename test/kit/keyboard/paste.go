package keyboard

import "fyne.io/fyne/v2"

// Paste copies a text, and pastes it into the field that has the focus.
func Paste(c fyne.Canvas, text string) {
	clipboard := fyne.CurrentApp().Clipboard()
	clipboard.SetContent(text)
	c.Focused().(fyne.Shortcutable).TypedShortcut(&fyne.ShortcutPaste{Clipboard: clipboard})
}
