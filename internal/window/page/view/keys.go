package view

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"okienko/internal/ui/page"
	"okienko/widgets"
)

// Attach enables keyboard handling on a canvas. Fyne sends a key either to the focused
// widget or to the canvas, so the canvas must forward keys too.
func (v *View) Attach(c fyne.Canvas) {
	v.canvas = c
	if d, ok := c.(desktop.Canvas); ok {
		d.SetOnKeyDown(v.Key)
	}
	if v.Framed() != nil {
		v.framed.Attach(c)
		return
	}
	v.updateFocus(true)
}

// keyNames maps Fyne's key names to key cap labels.
var keyNames = map[fyne.KeyName]string{
	fyne.KeyEscape: page.BackKey, fyne.KeyReturn: page.ForwardKey, fyne.KeyEnter: page.ForwardKey,
}

// Key handles a key that the focused widget did not use.
func (v *View) Key(e *fyne.KeyEvent) {
	if v.Framed() != nil {
		v.framed.Key(e)
		return
	}

	key := string(e.Name)
	if n, ok := keyNames[e.Name]; ok {
		key = n
	}
	if len(key) == 1 && widgets.Ctrl() {
		key = "Ctrl+" + key
	}

	if pressed := v.pressKey(key); !pressed && key == page.ForwardKey {
		v.pressDefault()
	}
}

// pressKey presses the button bound to key and reports whether there is one.
func (v *View) pressKey(key string) bool {
	it, ok := v.page.ButtonForKey(key)
	if ok {
		v.press(it.ID)
	}
	return ok
}

// onEnter handles Enter in a field. If that field is filled in and a required field is still empty,
// it focuses the empty field. Otherwise it presses the default button, or else moves the focus on.
func (v *View) onEnter(current *field) {
	for _, c := range v.columns {
		for _, p := range c {
			if p.field != nil && p.field.Text() == "" && current.Text() != "" {
				v.canvas.Focus(p.focus)
				return
			}
		}
	}

	if pressed := v.pressDefault(); !pressed {
		v.canvas.FocusNext()
	}
}

// pressDefault presses the default button and reports whether there is one.
func (v *View) pressDefault() bool {
	it, ok := v.page.DefaultButton()
	if ok {
		v.press(it.ID)
	}
	return ok
}

// updateFocus sets the initial focus on a new page. Otherwise it unfocuses a widget that has left
// the page, so that keys keep working.
func (v *View) updateFocus(isNewPage bool) {
	if v.canvas == nil || v.page.Name == "" {
		return
	}

	if isNewPage {
		v.isChangingPage = true
		v.canvas.Unfocus()
		v.isChangingPage = false
		v.lastFocused = nil
		if o := v.initialFocus(); o != nil {
			v.startAtSelectedRow(o)
			v.canvas.Focus(o)
		}
		return
	}

	if o := v.canvas.Focused(); o != nil && !v.contains(o) {
		v.canvas.Unfocus()
	}
}

// startAtSelectedRow makes the list that a new page names for the focus begin at its selected row.
// Lists are reused, so the cursor would otherwise stay on a row of the previous page.
func (v *View) startAtSelectedRow(focus fyne.Focusable) {
	list, isList := focus.(*widgets.QueueList)
	named, _ := v.page.Block(v.page.Focus)
	if isList && slices.ContainsFunc(named.Rows, func(r page.Row) bool { return r.On }) {
		list.Rewind()
	}
}

// initialFocus returns the widget to focus initially: the one the page names, or else a field, list,
// choice or the primary button. It never defaults to a button whose action is irreversible.
func (v *View) initialFocus() fyne.Focusable {
	for _, c := range v.columns {
		for _, p := range c {
			if p.id != "" && p.id == v.page.Focus && p.focus != nil {
				return p.focus
			}
		}
	}

	for i, it := range v.page.Buttons {
		if it.ID == v.page.Focus && !it.Off {
			return v.buttons[i]
		}
	}

	for _, kind := range []page.Kind{page.Field, page.List, page.Choice} {
		for _, c := range v.columns {
			for _, p := range c {
				if p.kind == kind && p.focus != nil {
					return p.focus
				}
			}
		}
	}

	for i, it := range v.page.Buttons {
		if it.Primary && !it.Off {
			return v.buttons[i]
		}
	}
	return nil
}

// contains reports whether o is on the page, directly or as part of a block.
func (v *View) contains(o fyne.Focusable) bool {
	for _, objects := range [][]fyne.CanvasObject{v.root.Objects, v.scrollers[0].inner.Objects, v.scrollers[1].inner.Objects} {
		for _, object := range objects {
			if f, ok := object.(fyne.Focusable); ok && f == o {
				return true
			}
		}
	}

	for _, c := range v.columns {
		for _, p := range c {
			if p.focus == o {
				return true
			}
		}
	}
	return false
}
