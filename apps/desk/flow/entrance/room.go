package entrance

import (
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/deskstatus"
	"okienko/apps/desk/flow/part"
)

// askAboutRoom opens the desk's status if the clerk's only desk has replaced the selected one, which is in another
// room. That happens at a colleague's computer, and only she knows where it stands.
func (m *Model) askAboutRoom(w part.Window) {
	today := w.PlannedToday()
	selected, isSelected := w.Office.Plan.Desk(m.form.desk)
	if room := today.DeskLocation(w.Desk()).Room; isSelected && room != "" && room != today.DeskLocation(selected).Room {
		w.Perform(action.DeskStatus)
		part.EditInput(w, func(in *deskstatus.Input) { in.Computer = selected.ID })
	}
}
