package entrance

import (
	"strconv"

	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
)

const (
	askRoomKey  = "desk.ask_room"
	askPlaceKey = "desk.ask_place" // for a room with a name
)

// otherRoom returns the room that the clerk would call people to, if it is not the one selected in the form.
// That happens at a colleague's computer, where the clerk's only desk replaces the selected one.
func (m *Model) otherRoom(w part.Window) string {
	p, today := &w.Office.Plan, w.Office.Planned()
	selected, isSelected := p.Desk(m.form.desk)
	own, _ := p.Desk(m.ChosenDesk(w))
	if room := today.DeskLocation(own).Room; isSelected && room != today.DeskLocation(selected).Room {
		return room
	}
	return ""
}

// askAboutRoom says where people will be called to, since only the clerk knows where the computer stands.
func (m *Model) askAboutRoom(w part.Window) {
	own, _ := w.Office.Plan.Desk(m.ChosenDesk(w))
	m.form.askedRoom = m.otherRoom(w)
	w.Status = part.Status{Weight: viewmodel.Warning, Text: phrase.T(askRoomKey, "Room", m.form.askedRoom, "Desk", strconv.Itoa(own.Number))}
	if i18n.IsRoomName(m.form.askedRoom) {
		w.Status.Text.Key = askPlaceKey
	}
}

// checkRoom withdraws the question once the manager has moved the desk.
func (m *Model) checkRoom(w part.Window) {
	if m.form.askedRoom == "" || m.form.askedRoom == m.otherRoom(w) {
		return
	}
	m.form.askedRoom = ""
	if key := w.Status.Text.Key; key == askRoomKey || key == askPlaceKey {
		w.Status = part.Status{}
	}
}
