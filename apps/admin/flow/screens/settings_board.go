package screens

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/signage"
)

// What a screen shows has two halves. The office stores its signage.Layout: the queue alone, content
// alone, or both side by side. The display stores its own machines.Setup (its board, its hall or
// desk, and its diagonal), since it has to start without the office. Setup.Layout, despite its name,
// holds the board.
//
// The form therefore sends the display a remote command to change its setup. The display then
// reports the new setup as if it had been chosen at its own screen.

// board is how a display shows the queue, named like the layout in a machine file.
type board string

const (
	hallBoard board = "hall"        // the calls of a hall
	deskBoard board = "desk"        // the sign of one desk
	noBoard   board = "information" // no calls

	mixedLayout = "mixed" // hallBoard beside content
)

// The IDs of the fields for a display's setup.
const (
	hallID   = "hall"
	deskID   = "desk"
	inchesID = "inches"
)

func (b board) needsHall() bool { return b != deskBoard && b != noBoard }

// boardOf returns the board of a reported setup. An information display that has a hall counts as that hall's board.
func boardOf(v machines.Setup) board {
	informsInHall := board(v.Layout) == noBoard && v.Hall != ""
	if v.Layout == mixedLayout || informsInHall {
		return hallBoard
	}
	return board(v.Layout)
}

// boardForm is a display's setup while it is being changed.
type boardForm struct {
	reported machines.Setup // as the display has reported it; zero if it has not
	board    board
	hall     plan.HallID
	desk     int  // the desk's number
	fields   form // the typed diagonal, and the errors of the hall, the desk and the diagonal
}

// inchesText formats a diagonal that is given in tenths of an inch. It returns "" for 0, which
// means that nobody has given the diagonal.
func inchesText(tenths int) string {
	if tenths == 0 {
		return ""
	}
	return strconv.FormatFloat(float64(tenths)/10, 'f', -1, 64)
}

// parseInches reads a diagonal such as 21,5" into tenths of an inch.
func parseInches(text string) (tenths int, ok bool) {
	const minInches, maxInches = 5, 150
	inches, err := strconv.ParseFloat(strings.ReplaceAll(strings.Trim(text, ` "`), ",", "."), 64)
	return int(math.Round(inches * 10)), err == nil && minInches <= inches && inches <= maxInches
}

// boardFormOf returns the form for a display's reported setup, or a zero form if it has reported
// none.
func (m *Model) boardFormOf(id signage.ScreenID) boardForm {
	reported, _ := (&machines.State{Setups: m.setups}).Setup(machines.ID(id))
	if reported.Layout == "" { // only a display's setup has a layout, and a kiosk's has none
		return boardForm{}
	}

	f := boardForm{reported: reported, board: boardOf(reported), hall: plan.HallID(reported.Hall), desk: reported.Desk}
	f.fields.write(inchesID, inchesText(reported.Diagonal))
	if len(m.plan.Halls) == 1 {
		f.hall = m.plan.Halls[0].ID
	}
	return f
}

// boards returns the boards that can be chosen with a layout. The first is the default. The board
// "window" shows one large number, and "overflow" shows who comes next. Those and deskBoard can be
// newly chosen only for the queue alone, but a display that has one may keep it. Compact keeps the
// display's present board from being listed twice.
func (f settingsForm) boards(layout signage.Layout) []board {
	present := boardOf(f.reported)
	switch {
	case layout == signage.QueueAlone:
		return []board{hallBoard, "window", deskBoard, "overflow"}
	case layout == signage.ContentAlone:
		return slices.Compact([]board{present, noBoard})
	case present == noBoard: // from here on, the queue is shown beside content
		return []board{hallBoard}
	}
	return slices.Compact([]board{present, hallBoard})
}

// shownBoard returns the chosen board, or the default if the choice does not go with the layout.
func (f settingsForm) shownBoard() board {
	if all := f.boards(f.Layout); !slices.Contains(all, f.board) {
		return all[0]
	}
	return f.board
}

// canSetUp reports whether the selected display's setup can be changed remotely.
func (m *Model) canSetUp() bool { return m.settings.reported.Machine != "" }

// wantedSetup returns the setup that the form would give the display, and the errors of its fields.
// If the setup cannot be changed remotely, it returns the reported one.
func (m *Model) wantedSetup() (machines.Setup, fieldErrors) {
	f := m.settings
	setup := m.settings.reported
	errs := fieldErrors{}
	if !m.canSetUp() {
		return setup, nil
	}

	shown := f.shownBoard()
	if shown != boardOf(setup) { // with a new layout, the display reports its unit and distance anew
		setup.Layout = string(shown)
		setup.Unit = string(f.Unit)
		setup.Distance = cmp.Or(f.Distance, setup.Distance)
		if f.Layout == signage.Beside {
			setup.Layout = mixedLayout
		}
	}

	switch shown {
	case noBoard:
		setup.Hall = ""
	case deskBoard:
		setup.Desk = f.desk
		if setup.Desk == 0 {
			errs[deskID] = phrase.T("displayform.choose")
		}
	default:
		setup.Hall = string(f.hall)
		if setup.Hall == "" {
			errs[hallID] = phrase.T("displayform.choose")
		}
	}

	if text := f.fields.typed[inchesID]; text != inchesText(setup.Diagonal) {
		if tenths, ok := parseInches(text); ok {
			setup.Diagonal = tenths
		} else {
			errs[inchesID] = phrase.T("settings.line_inches")
		}
	}
	return setup, errs
}

// boardFields adds the fields for a display's setup, with the same labels as on the display's own
// screen.
func (pb *pageBuilder) boardFields() {
	if !pb.canSetUp() {
		return
	}

	f := &pb.settings
	isOff := !pb.display(pb.screen).IsRunning
	// choice adds a drop-down. While the display is off, it is disabled unless it still lacks an answer.
	choice := func(id, label string, options []builder.Option) {
		b := pb.Select(id, label, options)
		if !slices.ContainsFunc(options, func(o builder.Option) bool { return o.On }) {
			b.Empty = phrase.T("setup.none_chosen")
			b.Error = f.fields.errors[id]
		} else {
			b.Off = isOff
		}
	}

	b := f.shownBoard()
	switch {
	case b == deskBoard:
		numbers := builder.Map(pb.plan.Desks, func(d plan.Desk) int { return d.Number })
		slices.Sort(numbers)
		name := func(n int) phrase.Text { return phrase.T("hall.desk", "Number", strconv.Itoa(n)) }
		choice(deskID, "settings.which_desk", builder.OneOf(f.desk, builder.Setter(&f.desk), name, numbers...))
	case b.needsHall() && len(pb.plan.Halls) != 1:
		choice(hallID, "settings.which_hall", builder.Map(pb.plan.Halls, func(h plan.Hall) builder.Option {
			choose := func() {
				f.hall = h.ID
				f.sound = form{} // The typed sound settings were for the previous hall.
			}
			return builder.Option{ID: string(h.ID), Label: phrase.Literal(h.Name.In(pb.env.Lang)), On: h.ID == f.hall, Choose: choose}
		}))
	}

	pb.field(&f.fields, inchesID, "settings.field_inches").Off = isOff
	if isOff {
		pb.Add(page.Block{Kind: page.SecondaryText, ID: "needs_running", Text: phrase.T("displayform.needs_running")})
	}
}
