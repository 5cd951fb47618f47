package view

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"okienko/apps/desk/flow"
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/ui/page"
)

// Shortcuts work wherever the focus is, because every focusable widget passes the keys that it does
// not use to [View.onKey]. The toolkit delivers a keystroke in two events: first the key, and then
// its character, if it has one.

// keyCaps maps the toolkit's key names to key cap labels.
var keyCaps = map[fyne.KeyName]string{
	fyne.KeyEscape: "Esc", fyne.KeyReturn: "Enter", fyne.KeyEnter: "Enter",
}

// PressKey sends the action currently bound to a key and reports whether there was one. Callers must
// not pass auto-repeats.
func (v *View) PressKey(name fyne.KeyName, modifier fyne.KeyModifier) bool {
	key := string(name)
	if n, ok := keyCaps[name]; ok {
		key = n
	}
	switch modifier {
	case 0:
	case fyne.KeyModifierControl:
		key = "Ctrl+" + key
	case fyne.KeyModifierShift:
		key = "Shift+" + key
	default:
		return false
	}
	return v.press(key)
}

// press is like PressKey, but takes the key as it is printed, such as "Ctrl+Z". The open card has
// the first claim to the key, then the diary, and then the rest of the window.
func (v *View) press(key string) bool {
	const byKeys = true
	v.noteInput(byKeys)
	actions := action.ByKey(key)

	for _, c := range []*formPanel{v.card, v.diary} {
		for _, a := range actions {
			if _, has := c.form().Item(string(a)); has {
				v.send(flow.ActionPressed{Action: a})
				return true
			}
		}
		// A form's own shortcuts press their buttons, except Enter (ForwardKey) and Esc (BackKey), which count only as
		// actions.
		if it, isBound := c.form().ButtonForKey(key); isBound && key != page.ForwardKey && key != page.BackKey {
			const isClick = false
			v.send(c.pressOf(it.ID, isClick))
			return true
		}
	}

	i := slices.IndexFunc(actions, v.isKeyActive)
	if i >= 0 {
		v.send(flow.ActionPressed{Action: actions[i]})
	}
	return i >= 0
}

// isKeyActive reports whether an action's key works now. For example, digits work only while their
// dialog is open.
func (v *View) isKeyActive(a action.Action) bool {
	switch a {
	case action.Speech, action.SayAgain, action.SpeechRate, action.Cancel, action.Language, action.Contrast:
		return true
	case action.Search:
		return len(v.screen.Tabs) > 0
	case action.Lock:
		if v.screen.Name == viewmodel.Working {
			return true
		}
	case action.Next:
		if v.screen.Name == viewmodel.Locked { // the call is made once the window is unlocked
			return true
		}
	case action.EraseDigit:
		return v.AsksForPIN()
	case action.Accept:
		if len(v.screen.StatusLine.Items) > 1 || hasForm(v.screen) {
			return true
		}
	}

	// Otherwise a key is active if its action is offered anywhere on the screen.
	if _, ok := v.screen.Item(string(a)); ok || string(a) == v.screen.StatusButton.ID || string(a) == v.screen.OpenCard.ID {
		return true
	}
	for _, it := range slices.Concat(v.screen.Tabs, v.screen.StatusLine.Items) {
		if it.ID == string(a) {
			return true
		}
	}
	for _, n := range v.screen.Notices {
		if n.Button.ID == string(a) || n.SecondButton.ID == string(a) {
			return true
		}
	}
	return false
}

// Attach connects the keyboard of a canvas. The toolkit delivers a key to either the focused
// widget or the canvas, so the canvas must forward keys as every focusable widget here does.
func (v *View) Attach(c fyne.Canvas) {
	v.canvas = c
	if d, ok := c.(desktop.Canvas); ok {
		d.SetOnKeyDown(v.onCanvasKey)
	}
	c.SetOnTypedRune(v.onRune)
	for _, form := range []*formPanel{v.card, v.diary} {
		if form.panel != nil {
			form.panel.Attach(c)
		}
	}

	v.watchCursors()
	const isNewScreen = true
	v.updateFocus(isNewScreen)
}

// onCanvasKey handles a key while nothing has the focus. An open form takes the keyboard back for it.
func (v *View) onCanvasKey(e *fyne.KeyEvent) {
	v.refocusForm()
	if o, ok := v.canvas.Focused().(desktop.Keyable); ok {
		o.KeyDown(e)
	} else {
		v.onKey(e)
	}
}

// onKey handles a key that the focused widget did not consume.
func (v *View) onKey(e *fyne.KeyEvent) {
	v.reportTabFocus(e.Name)
	if e.Name == fyne.KeyEscape && !v.statusBar.hasQuestion && !hasForm(v.screen) {
		v.leaveList()
	}

	v.keyWasUsed = v.PressKey(e.Name, modifiers())
	if v.keyWasUsed {
		isFunctionKey := len(e.Name) > 1 && e.Name[0] == 'F'

		// No character follows these keys. After the others, onRune catches up.
		if modifiers() == fyne.KeyModifierControl || isFunctionKey {
			v.catchUp()
		}
		return
	}

	v.send(flow.Touched{})
	switch {
	case v.screen.Name == viewmodel.SigningIn || hasForm(v.screen):
		v.onArrow(e.Name)
	case e.Name == fyne.KeyDown && v.screen.Name == viewmodel.Working:
		v.focus(v.lists.visibleList())
	}
}

// onRune handles a character typed outside any field, unless its key already triggered an action.
func (v *View) onRune(r rune) {
	if v.keyWasUsed {
		v.catchUp()
	} else {
		v.card.onLetter(r)
	}
}

// pageStep is the number of choices that Page Up and Page Down move by.
const pageStep = 5

var arrowSteps = map[fyne.KeyName]int{fyne.KeyUp: -1, fyne.KeyDown: 1, fyne.KeyPageUp: -pageStep, fyne.KeyPageDown: pageStep}

// onArrow moves the selection while the field has the focus.
func (v *View) onArrow(key fyne.KeyName) {
	if by := arrowSteps[key]; by != 0 {
		v.send(flow.SelectionMoved{By: by})
	}
}

func modifiers() fyne.KeyModifier {
	if d, ok := fyne.CurrentApp().Driver().(desktop.Driver); ok {
		return d.CurrentKeyModifiers()
	}
	return 0
}
