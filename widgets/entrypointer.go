package widgets

import (
	"slices"
	"sort"
	"unicode/utf8"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/theme"
)

// To find the character under the pointer, the toolkit measures every beginning of the line. After a page has been
// pasted into a field of one line, a click would take seconds. So in a long line the entry finds it by halving.

// minLongLine is in characters.
const minLongLine = 300

func (e *entry) isLongLine() bool {
	return !e.MultiLine && e.scroll != nil && utf8.RuneCountInString(e.Text) >= minLongLine
}

// columnAt returns the place in the line that is nearest to a point of the entry.
func (e *entry) columnAt(p fyne.Position) int {
	text, size := []rune(e.Text), e.Theme().Size(theme.SizeNameText)
	x := p.X + e.scroll.Offset.X - e.Theme().Size(theme.SizeNameInnerPadding)
	width := func(part []rune) float32 { return fyne.MeasureText(string(part), size, e.TextStyle).Width }
	return sort.Search(len(text), func(i int) bool { return x < width(text[:i])+width(text[i:i+1])/2 })
}

// pressInLongLine is the toolkit's MouseDown.
func (e *entry) pressInLongLine(m desktop.MouseEvent) {
	column, offset := e.columnAt(m.Position), e.scroll.Offset
	m.Position.Y = 2 * e.Size().Height // below the line, the toolkit goes to its end without measuring
	e.Entry.MouseDown(&m)
	keepsSelection := e.SelectedText() != "" && !e.isShiftHeld // a third click, or the menu's button
	if !keepsSelection {
		e.pointAt(column, offset)
	}
}

// dragInLongLine selects from the cursor to the pointer. Only keys can begin the toolkit's selection from outside.
func (e *entry) dragInLongLine(to fyne.Position) {
	column, offset := e.columnAt(to), e.scroll.Offset
	if column == e.CursorColumn {
		return
	}
	shift, towards := &fyne.KeyEvent{Name: desktop.KeyShiftLeft}, &fyne.KeyEvent{Name: fyne.KeyRight}
	if column < e.CursorColumn {
		towards.Name = fyne.KeyLeft
	}
	if e.SelectedText() == "" {
		e.Entry.KeyDown(shift)
		e.Entry.TypedKey(towards)
	}
	if !e.isShiftHeld {
		e.Entry.KeyUp(shift)
	}
	e.pointAt(column, offset)
}

// pointAt moves the cursor, and scrolls the line back to where the user saw it.
func (e *entry) pointAt(column int, offset fyne.Position) {
	e.CursorColumn = column
	e.Entry.MouseUp(&desktop.MouseEvent{}) // makes the selection follow the cursor
	e.scroll.ScrollToOffset(offset)
	e.Refresh()
}

// dragCatcher covers a long line, since drags would go straight to a part of the toolkit's entry.
type dragCatcher struct {
	canvas.Rectangle
	entry *entry
}

// Dragged selects text.
func (c *dragCatcher) Dragged(d *fyne.DragEvent) { c.entry.Dragged(d) }

// DragEnd ends the selecting.
func (c *dragCatcher) DragEnd() { c.entry.DragEnd() }

// entryRenderer adds a dragCatcher to the toolkit's renderer.
type entryRenderer struct {
	fyne.WidgetRenderer
	catcher *dragCatcher
}

func newEntryRenderer(e *entry) *entryRenderer {
	r := &entryRenderer{e.Entry.CreateRenderer(), &dragCatcher{entry: e}}
	for _, o := range r.WidgetRenderer.Objects() {
		if scroll, ok := o.(*container.Scroll); ok {
			e.scroll = scroll
		}
	}
	return r
}

// Layout implements fyne.WidgetRenderer.
func (r *entryRenderer) Layout(size fyne.Size) {
	r.WidgetRenderer.Layout(size)
	r.catcher.Resize(size)
}

// Objects implements fyne.WidgetRenderer.
func (r *entryRenderer) Objects() []fyne.CanvasObject {
	objects := r.WidgetRenderer.Objects()
	if r.catcher.entry.isLongLine() {
		return append(slices.Clip(objects), r.catcher)
	}
	return objects
}
