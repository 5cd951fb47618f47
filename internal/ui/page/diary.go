package page

import "okienko/internal/text/phrase"

// A Diary block draws its field Diary with days as columns and hours as rows. Its Rows are a plain list named Text,
// usually of the chosen day. The view shows that list instead where the week or the chosen day has no room, while the
// block is On, and if it has no days.
//
// If the days have Departments, the week is a table of those instead, with the Rows below if they fit. A click on a
// department sends Picked, on a cell PickedDay, and on a cell's free time PickedTime.
//
// The first of its Items switches between the week and the list. It appears before the days' heads, and only while
// both can be shown. The other Items appear below the list.
//
// The flow stores the selection, and shows it by setting On in a box and in its row. Up and Down send Stepped, and
// Left and Right send PickedDay. A click on a box or a row sends Picked, as do Enter and Space for the selected one.
//
// An Inline block after it appears in the list's selected row. With Columns, a full window draws a day's list as a table of
// the rows' Cells, which the user sorts.

// DiaryDay is a column of a Diary.
type DiaryDay struct {
	Date     string      // as 2006-01-02
	Name     phrase.Text // short, for its head
	FullName phrase.Text // for a screen reader
	On       bool        // it is the chosen day
	From, To int         // the minutes after midnight that must be in sight, besides those of its appointments
	Past     int         // the minutes after midnight that are over
	Boxes    []Box       // ordered by their beginning

	Summary     DaySummary  // below its name
	Departments []DiaryCell // in place of Boxes; every day has the same departments
}

// DaySummary says how much of a day is booked, and what is free.
type DaySummary struct {
	Booked    phrase.Text
	Free      phrase.Text // the first free time, or why there is none; may be empty
	Room      Room
	FirstFree int // minutes after midnight; only with HasFreeTime
}

// Room says whether a day can take another appointment.
type Room int

// The values of Room.
const (
	IsNotBookable Room = iota
	IsFull
	HasFreeTime
)

// DiaryCell is the summary of one department's day.
type DiaryCell struct {
	ID   string      // of the department
	Name phrase.Text // likewise
	DaySummary
}

// Box is a rectangle in a DiaryDay: an appointment, or hours that are free, closed or blocked. Hours
// without a box cannot be booked.
type Box struct {
	ID       string // without one, a click picks the time under it
	Kind     BoxKind
	From, To int         // minutes after midnight
	Text     phrase.Text // the view puts an appointment's time before it
	Detail   phrase.Text // drawn where there is room; it must name any state that Kind shows
	Glyph    string      // a sign beside that of Kind; Detail must name it too
	On       bool
}

// BoxKind is how a box is drawn.
type BoxKind int

// The kinds of boxes.
const (
	Booked         BoxKind = iota
	NeedsPhoneCall         // staff have to telephone its holder
	Arrived                // its holder is in the building
	Served
	Missed
	Closed  // lies behind the appointments, and is cut to the hours in sight
	Blocked // likewise
	Free    // likewise; the hours can be booked
)

// IsAppointment reports whether somebody is booked in b.
func (b Box) IsAppointment() bool { return b.Kind < Closed }

// PickedDay reports the choice of a Diary's day. It may lie just outside the week.
type PickedDay struct {
	ID, Date   string
	Department string // the ID of the clicked DiaryCell, if any
}

// PickedTime reports a click on free time in a Diary.
type PickedTime struct {
	ID, Date   string
	Minute     int    // after midnight
	Department string // the ID of the clicked DiaryCell, if any
}

// Stepped asks to move a selection by some rows.
type Stepped struct {
	ID string
	By int
}

// A Toolbar is one line. Items with one of these two glyphs appear at its left, as icons. Then come
// its Text, as a title, and the Inline blocks that follow it. The other Items appear at the right,
// and the first of them move into a menu if room is short.
const (
	PreviousGlyph = "chevron-left"
	NextGlyph     = "chevron-right"
)
