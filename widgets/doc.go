// Package widgets draws plain values in the project's visual language
// (docs/developers/visual-language.md): number windows, letter plates, tiles, buttons, rows and
// notices. It is built on Fyne, which the comments call the toolkit.
//
// A widget is created once, receives values through Set or other setters, and repaints itself;
// nothing is rebuilt. The value is usually a struct named after the widget, such as [ButtonView].
// Texts arrive in the user's language: the package does not translate or format them and knows
// nothing about the office. Colours come from the app's [Theme] or an enclosing [ThemedArea].
//
// All sizes are in pixels and derive from the widget's size or from the text size in its value.
// The toolkit's theme sizes are not used, so a widget of a given size looks the same on every
// machine.
//
// Like all toolkit objects, widgets must be used only on the toolkit's goroutine.
//
// # Files
//
// Most files hold one widget, and a larger widget's files share a prefix (button, choice, entry,
// listtabs, queuelist). The widgets have these files in common:
//
//   - renderer.go has the one renderer, and the methods that a new widget must implement for it.
//   - touch.go turns presses into taps.
//   - textstyle.go, measure.go and paragraph.go measure, wrap and draw text.
//   - palette.go, branded.go and contrast.go define the colours. theme.go and themedarea.go pass
//     them to the widgets.
//   - accessibility.go serves screen readers.
package widgets
