package surface

import (
	"fmt"

	"fyne.io/fyne/v2"

	"okienko/internal/text/textlimit"
	"okienko/widgets"
)

// Entry describes a text field. It is the only control that a surface does not draw itself: a Fyne
// widget does the editing, and keeps the text between drawings. Any function but Typed and Refused
// may be nil.
type Entry struct {
	Key  string // identifies the entry from one drawing to the next
	Text string

	// Text replaces what was typed only when Version changes, since until then Text may lag
	// behind the typing.
	Version int

	Subject          string // when it changes, the entry forgets its undo history and hides a revealed secret
	Secret           bool   // the text is masked
	Multiline        bool
	KeepsTextOnFocus bool              // focus goes to the end of the text, and does not select it
	MaxLength        int               // see textlimit.Edit
	Menu             widgets.EditWords // the labels of the context menu

	// For a screen reader.
	Label, Hint, Placeholder string
	Match                    string // the suggestion that the arrow keys have marked
	Invalid                  bool

	Typed     func(string)                  // the user has changed the text
	FocusLost func()                        // the entry has lost the focus
	Keys      func(key string) (used bool)  // Enter, Up, Down and what does not edit
	Paste     func(text string) (used bool) // if it uses the text, the entry does not insert it

	Refused func(textlimit.Refused) // the text would have become too long
}

// editor holds the Fyne widget that implements an Entry. It is kept from one drawing to the next.
type editor struct {
	Entry
	field         *widgets.Field
	clip          *pane  // hides the widget's border, and any part that is scrolled away
	isSettingText bool   // the text is being set by the program, so Typed must not be called
	spokenHint    string // the hint as last given to a screen reader
	clipped       bool   // part of it is scrolled out of sight
}

// Entry adds a text field in r, and returns its current text. The caller draws the border: Fyne's
// own would lie between pixels, so it is clipped away.
func (s *Surface) Entry(r Rect, e Entry) string {
	// The widget cannot be reused if any of these properties changes, so they are all part of its
	// key.
	stateKey := fmt.Sprint("entry ", e.Key, e.Secret, e.Multiline, e.Subject)
	ed := s.Retain(stateKey, func() *editor { return s.newEditor(e) })
	isStale := ed.Version != e.Version && ed.field.Text() != e.Text
	input := ed.field.Focus()
	ed.Entry = e
	ed.field.SetEditWords(e.Menu)
	input.(textlimit.Field).SetMaxLength(e.MaxLength)

	const edge = 3 // the width of the border that is clipped away
	inside := s.visiblePart(r.Inset(edge, edge))
	ed.clipped = inside.H < r.H-2*edge-widthTolerance
	if inside.Empty() {
		inside = Rect{X: -2 * s.Window().W} // placed off the window rather than left out, so that Tab still reaches it
	}
	s.AddObject(inside, ed.clip)

	// The entry keeps its full size, and is shifted within the clip so that only the visible inside shows.
	whole, shown := s.toFyne(r), s.toFyne(inside)
	o := ed.clip.content.Objects[0]
	o.Move(fyne.NewPos(whole.X-s.toFyne(r.Inset(edge, edge)).X, whole.Y-shown.Y))
	o.Resize(fyne.NewSize(whole.W, whole.H))

	if isStale {
		ed.isSettingText = true
		ed.field.SetText(e.Text)
		if s.focus.key != e.Key {
			ed.field.ShowStart()
		}
		ed.isSettingText = false
	}

	s.describeEntry(r, ed)
	s.register(r, Target{Key: e.Key, TabStop: true}, input)
	return ed.field.Text()
}

// Typed returns the current text of the entry with the given key, or "" if it is not drawn.
func (s *Surface) Typed(key string) string {
	for _, value := range s.previousState {
		if ed, is := value.(*editor); is && ed.Key == key {
			return ed.field.Text()
		}
	}
	return ""
}

// newEditor creates the widget for e. Its callbacks go through ed.Entry, which each drawing
// replaces, so that they always call the latest functions.
func (s *Surface) newEditor(e Entry) *editor {
	ed := &editor{Entry: Entry{Version: e.Version - 1}} // an older version, so that the first drawing sets the text
	onKey := func(k *fyne.KeyEvent) { s.onKey(Target{Keys: ed.Keys}, KeyName(k)) }
	if e.Multiline {
		ed.field = widgets.NewTextArea("")
	} else {
		ed.field = widgets.NewField("", func() { onKey(&fyne.KeyEvent{Name: fyne.KeyReturn}) })
		ed.field.OnMove(func(key fyne.KeyName) { onKey(&fyne.KeyEvent{Name: key}) })
	}

	field := ed.field
	ed.clip = newPane(field.Focus().(fyne.CanvasObject))
	field.SetSecret(e.Secret)
	field.OnKey(onKey)
	if s.host != nil {
		field.IgnoreHeldEnter()
	}

	// Fyne's callbacks below run long after this drawing. The type assertion holds for the input of
	// every widgets.Field.
	field.OnPaste(func(text string) bool { return ed.Paste != nil && ed.Paste(text) })
	field.Focus().(textlimit.Field).LimitText(func(r textlimit.Refused) { ed.Refused(r) })
	field.OnTyped(func(text string) {
		if !ed.isSettingText {
			s.focus.needsScroll = s.focus.needsScroll || ed.clipped
			ed.Typed(text)
		}
	})

	// OnReached is called when the field gets the focus. By default its text is selected, so that
	// typing replaces it.
	field.OnReached(func() {
		switch {
		case s.focus.lastKey == ed.Key, ed.Multiline: // leave the caret alone if the window regains focus mid-word, and in a whole paragraph
		case ed.KeepsTextOnFocus:
			field.ShowEnd()
		default:
			field.SelectAll()
		}
		if field.Pressed() { // the focus came from a click
			// This keeps onFocusGained from scrolling. A field that moved from under the pointer would lose the focus.
			s.focus.lastKey = ed.Key
		}
		s.onFocusGained(ed.Key, false /* byTab */)
	})

	field.OnLeft(func() {
		s.onFocusLost()
		if ed.FocusLost != nil && !s.focus.suppressFocusLost {
			ed.FocusLost()
		}
	})

	return ed
}
