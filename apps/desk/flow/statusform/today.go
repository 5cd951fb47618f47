package statusform

import (
	"strconv"
	"strings"

	"okienko/apps/desk/flow/deskstatus"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// addToday adds the settings for the rest of the clerk's day: her room, and whom she calls. For a
// break, it shows only the settings that she has just changed.
func addToday(w part.Env, f *part.Form) {
	in := inputOf(w)
	serves := in.Back == deskstatus.Serving
	isAtColleaguesComputer := in.ComputersDesk != ""
	if serves || isAtColleaguesComputer || !in.SameRoom(in.Original) {
		addRoom(w, f)
	}

	showsCalls := serves || !in.SameCalls(in.Original)
	if !w.Office.Day.Open || !showsCalls {
		return
	}

	addHelp(w, f)
	setServesAll := w.InputSetter(func(in *deskstatus.Input, on bool) { in.ServesAll = on })
	f.Checkbox(servesAllID, "deskstatus.serves_all", in.ServesAll, setServesAll)
	addCallFirst(w, f)
	addHelpReasons(w, f) // below the controls, since help may begin while she points at one
	addWhoArrangesHelp(w, f)
}

func addRoom(w part.Env, f *part.Form) {
	in := inputOf(w)
	room := f.Field(roomID, phrase.T("deskstatus.label_room"), in.Room, func(text string) { setRoom(w, text) })
	room.Empty = phrase.T("deskstatus.usual_room")

	if in.Room != "" {
		f.Field(floorID, phrase.T("deskstatus.label_floor"), in.Floor, func(text string) {
			w.EditInput(func(in *deskstatus.Input) { in.Floor = w.TruncateWithWarning(text, dialog.MaxNameBytes) })
		})
	}
}

// setRoom records the typed room. It also fills in the floor, if the plan knows the room and the
// clerk has typed no other floor.
func setRoom(w part.Env, room string) {
	w.EditInput(func(in *deskstatus.Input) {
		// The floor counts as typed if it is neither the stored one nor the one that was filled in
		// for the previous text of the room.
		hasTypedFloor := in.Floor != "" && in.Floor != in.Original.Floor && in.Floor != floorOf(w, in.Room).Main()
		if room == "" || !hasTypedFloor {
			in.Floor = floorOf(w, room).Main()
		}
		in.Room = w.TruncateWithWarning(room, dialog.MaxNameBytes)
	})
}

// floorOf returns the floor of a room in the desk's building, if the plan has a desk there.
func floorOf(w part.Env, room string) plan.Names {
	usual := w.Office.Plan.On(calendar.Date{}) // no date, so that desks are in their usual rooms even if moved today
	for _, d := range w.Office.Plan.Desks {
		if at := usual.DeskLocation(d); at.Room != "" && strings.EqualFold(at.Room, strings.TrimSpace(room)) && isInBuilding(w, d) {
			return at.Floor
		}
	}
	return plan.Names{}
}

// isInBuilding reports whether desk d is in the same building as this desk.
func isInBuilding(w part.Env, d plan.Desk) bool {
	own, _ := w.Office.Plan.Department(w.Desk().Department)
	other, _ := w.Office.Plan.Department(d.Department)
	return own.Site == other.Site
}

// typedFloor returns the floor that she has entered. If the plan gives the room that same floor, its translations come too.
func typedFloor(w part.Env) (floor plan.Names) {
	in := inputOf(w)
	if known := floorOf(w, in.Room); known.Main() == in.Floor {
		return known
	}
	*floor.At(w.OfficeLang()) = strings.TrimSpace(in.Floor)
	return floor
}

// addOtherRoom tells a clerk at a colleague's computer to which room she calls people, and offers
// to use the colleague's room instead.
func addOtherRoom(w part.Env, f *part.Form) {
	in := inputOf(w)
	today := w.PlannedToday()

	// ComputersDesk is empty unless she has signed in at a colleague's computer. The lookup then fails,
	// and isElsewhere is false.
	colleague, isElsewhere := w.Office.Plan.Desk(in.ComputersDesk)
	own := today.DeskLocation(w.Desk())
	here := today.DeskLocation(colleague)
	isInOtherRoom := isElsewhere && own.Room != here.Room
	if !isInOtherRoom || !in.SameRoom(in.Original) || in.Leaves() {
		return
	}

	where := i18n.Localize(w.Lang, queuetext.Location(own.Room, own.Floor, w.Lang))
	text := phrase.T("deskstatus.other_room", "Where", where)
	switch {
	case !w.SupportsStatus() || !isInBuilding(w, colleague):
		f.Warning(phrase.T("deskstatus.other_room_ask", "Where", where, "Desk", strconv.Itoa(w.Desk().Number)))
	case here.Room == "":
		f.Warning(text)
	default:
		label := phrase.T("deskstatus.room_here", "Where", i18n.Localize(w.Lang, i18n.Room(here.Room)))
		f.Warning(text, f.Button(hereID, label, func() {

			setRoom(w, here.Room)
			w.FocusOn(roomID)
		}))
	}
}
