package seating

import (
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/deskstatus"
	"okienko/apps/desk/flow/part"
)

// askAboutRoom runs after a sign-in, and opens the status form if the clerk may be sitting in a room
// other than her desk's.
//
// This happens at a colleague's computer. The sign-in form preselects the desk that was last used
// on this computer, which is the colleague's. A clerk who may work at only one desk is given her
// own desk instead, while m.form.desk still names the colleague's. Only she knows to which room
// people should then be called. After an ordinary sign-in the two desks are the same.
func (m *Model) askAboutRoom(w part.Env) {
	today := w.PlannedToday()
	computersDesk, isKnown := w.Office.Plan.Desk(m.form.desk)
	ownRoom := today.DeskLocation(w.Desk()).Room
	if isKnown && ownRoom != "" && ownRoom != today.DeskLocation(computersDesk).Room {
		// The status form asks the question. Given ComputersDesk, it warns her to which room she
		// calls people, and offers that desk's room where it can (see statusform's addOtherRoom).
		w.Perform(action.DeskStatus)
		w.EditInput(func(in *deskstatus.Input) { in.ComputersDesk = computersDesk.ID })
	}
}
