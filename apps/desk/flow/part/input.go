package part

import "okienko/apps/desk/flow/dialog"

// EditInput changes the input of the open dialog, which must be the dialog that T belongs to. The
// change is made on a copy, so drafts and earlier models are not affected.
func (w Env) EditInput[T dialog.Input](change func(in *T)) {
	in := dialog.InputOf[T](w.Dialog)
	change(&in)
	w.Dialog.Input = in
}

// InputSetter returns a handler for a control that writes the control's value into the input of the
// open dialog.
func (w Env) InputSetter[T dialog.Input, V any](set func(in *T, value V)) func(V) {
	return func(value V) {
		w.EditInput(func(in *T) { set(in, value) })
	}
}
