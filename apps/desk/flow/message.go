package flow

import (
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Msg is an input to Update: feed.News, feed.Tick, feed.Contact, feed.Answered, or one of the
// messages below.
type Msg any

// Intent is a side effect requested by Update: feed.Send, helpcall.Ring, RememberMe, RememberLook,
// RememberKeepers, CloseWindow, SealContact, OpenContact, FindPhone, or an emergency-calling intent.
type Intent any

// Acted reports that the clerk pressed a button or its key. NewID is used if the action issues a
// ticket, and NewToken if it books an appointment.
type Acted struct {
	Action   Action
	Clicked  bool // by pointer rather than by key
	NewID    queue.TicketID
	NewToken booking.Token
}

// Typed carries the text of the name field.
type Typed struct{ Name string }

// ChoseDesk reports the desk that the clerk chose.
type ChoseDesk struct{ Desk plan.DeskID }

// Selected reports that the clerk chose a listed ticket to call.
type Selected struct{ Ticket queue.TicketID }

// Focused reports which listed ticket has the focus; empty means none.
type Focused struct{ Ticket queue.TicketID }

// Menu opens a ticket's menu.
type Menu struct{ Ticket queue.TicketID }

// Struck is a character typed outside any field.
type Struck struct{ Rune rune }

// Wrote carries the text of the open question's field.
type Wrote struct{ Text string }

// Moved moves the selection among the open question's choices.
type Moved struct{ By int }

// Chose takes one of the choices of the open question.
type Chose struct {
	ID       string
	NewID    queue.TicketID // used if the choice issues a ticket
	NewToken booking.Token  // used if it books an appointment
}

// SoundState says whether this machine has sound.
type SoundState struct{ On bool }

// LanguageChosen changes the language of the window.
type LanguageChosen struct{ Lang string }

// RememberLook asks to store the window's form and language for the next start.
type RememberLook struct {
	Thin bool
	Lang string
}

// RememberKeepers asks to store the names of the other computers that host the office, so that the
// next start can show them even if the office is unreachable.
type RememberKeepers struct{ Names []string }

// RememberMe asks to store the clerk's name and desk for the next start.
type RememberMe struct {
	Name string
	Desk int // the desk's number
}

// RememberContrast asks to store whether the window has high contrast.
type RememberContrast struct{ On bool }
