package pause

import (
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/office/plan"
	"okienko/office/queue"
)

// input is what the clerk has chosen for a pause. The dialog's own field has the reason.
type input struct {
	Services []plan.ServiceID

	End   queue.Moment // chosen from the list; zero for the rest of the day
	Hour  string       // a typed time, which overrides End
	NoEnd bool         // chosen from the list in place of End
}

// IsWorthKeeping is false: only a typed reason makes a pause a draft, which then keeps these choices too.
func (input) IsWorthKeeping() bool { return false }

func inputOf(w part.Env) input { return dialog.InputOf[input](w.Dialog) }

func chooseEnd(w part.Env, end queue.Moment) {
	w.EditInput(func(in *input) {
		in.End = end
		in.Hour = ""
		in.NoEnd = false
	})
}

func chooseNoEnd(w part.Env) {
	w.EditInput(func(in *input) {
		in.Hour = ""
		in.NoEnd = true
	})
}
