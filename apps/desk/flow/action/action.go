// Package action names all that a clerk can do at the desk, and gives each action its key and icon. When an action
// is possible, and what it does, is a part.Rule of the part that owns it.
package action

// Action is something that a clerk can do. It is also the ID of the action's screen.Item, and a
// part of its catalogue keys, so the values must not change. Each action in this file has one row
// in keys.go.
type Action string

// The actions.
const (
	Next           Action = "next"   // call whoever is next
	CallAgain      Action = "again"  // call the same person once more
	Arrived        Action = "came"   // the person has come: serving begins
	Absent         Action = "absent" // the person did not come
	Park           Action = "park"   // park the ticket; asks until when
	Finish         Action = "finish" // the visit is over
	Undo           Action = "undo"   // undo the last move
	Print          Action = "print"  // retry a failed print
	OpenDay        Action = "open"   // open the business day; asks first
	Leave          Action = "leave"  // leave the desk
	SignIn         Action = "sign_in"
	ChangePerson   Action = "change_person" // let a colleague sign in at the open desk
	Language       Action = "language"      // the next language
	StartEmergency Action = "emergency"     // start offline calling; asks first
	Search         Action = "search"        // find a ticket by its number
	Transfer       Action = "transfer"      // transfer the ticket; asks where
	Continue       Action = "continue"      // continue with another service; asks which
	Note           Action = "note"          // write a note on the visit
	Break          Action = "break"         // start or end a break
	CallForHelp    Action = "help"          // raise, answer or end a call for help
	FinishAs       Action = "finish_as"     // the visit is over; asks what was done
	Needs          Action = "needs"         // record assistance needs
	HallMessage    Action = "message"       // show a message in a hall; asks for the text
	KeyList        Action = "keys"          // list the shortcuts
	Bar            Action = "bar"           // switch between the bar and the full window
	WalkIn         Action = "walk_in"       // issue a ticket; asks for which service
	Lock           Action = "lock"          // lock the window until the PIN is typed
	NewPIN         Action = "new_pin"       // choose another PIN
	EraseDigit     Action = "erase"         // delete the last digit of a PIN

	Serve     Action = "serve"     // begin a visit without a call; asks whose
	Resume    Action = "resume"    // go on with a visit that was put aside
	Chime     Action = "chime"     // switch the signal's sound on or off
	Autostart Action = "autostart" // switch the start with the computer on or off

	GlobalKeys Action = "own_keys" // show and change the system-wide keys
	More       Action = "more"     // open the menu of the rarer actions
	Contrast   Action = "contrast" // switch the high contrast on or off

	Speech     Action = "speech"      // switch speech on or off
	SayAgain   Action = "say_again"   // say what the window shows, also while speech is off
	SpeechRate Action = "speech_rate" // the next rate of speech

	OpenCard  Action = "open_card"  // see and correct a ticket
	HasTicket Action = "has_ticket" // the holder of the open appointment took a plain ticket; asks which

	OpenDiary Action = "agenda" // open the diary
	Book      Action = "book"   // book an appointment; asks for which service

	OpenBooking Action = "open_booking" // read the remark or surname in the current ticket's appointment

	AcceptRequest  Action = "agree"   // accept the manager's request to open the desk
	DeclineRequest Action = "decline" // decline it

	Restart Action = "restart" // start the version that has been installed

	ConfirmLongVisit Action = "goes_on"  // the long visit in the notice is still going on
	ReportGone       Action = "has_gone" // the person has left, so the ticket is not called again

	Interpreter Action = "interpreter" // an interpreter is arranged for the appointment in the notice

	DeskStatus Action = "desk_status" // open the form that says what the desk does

	CloseOnly           Action = "close_only" // close the window and keep the desk
	StopTicketsAndLeave Action = "stop_leave" // leave the desk and stop issuing for services left unstaffed
	WithdrawAndLeave    Action = "tell_leave" // likewise, and withdraw their appointments

	PauseTickets  Action = "pause_tickets"  // pause the tickets that no other open desk serves; asks why, and until when
	ResumeTickets Action = "resume_tickets" // issue them again
)

// The actions that open a list of tickets.
const (
	ListWaiting Action = "list_waiting"
	ListCalled  Action = "list_called"
	ListParked  Action = "list_aside"
	ListMissed  Action = "list_missed"
	ListDone    Action = "list_done"
)

// The actions within dialogs.
const (
	Accept Action = "accept" // submit the dialog, or take the selected row
	Cancel Action = "stay"   // cancel a dialog or dismiss a message
	Park5  Action = "park_5"
	Park15 Action = "park_15"
	Park30 Action = "park_30"
	Park60 Action = "park_60"

	ParkBack   Action = "park_back" // until the resident is back
	ParkForMe  Action = "park_mine" // reserve the ticket for this clerk
	ParkReason Action = "park_why"  // the reason

	TransferPosition Action = "send_where" // position in the target queue
	TransferBack     Action = "send_back"  // comes back to this clerk

	AttachNote Action = "note_along" // with a note
	Outcome    Action = "outcome"    // outcome of the visit

	Priority        Action = "favour" // the new ticket has statutory priority
	AppointmentTime Action = "hour"   // the new ticket has an appointment; asks when
	TogglePrinting  Action = "paper"  // toggle printing

	Duration        Action = "lasting"   // duration of a message or break
	ClearMessage    Action = "take_back" // clear the hall message
	MessageLanguage Action = "in_other"  // the message in another language

	DayBefore       Action = "day_before" // an earlier day of appointments or free times
	DayAfter        Action = "day_after"  // a later one
	OtherTime       Action = "other_time" // back to the free times
	PeopleCount     Action = "how_many"   // the number of people in a new appointment
	BookingLanguage Action = "tongue"     // the language of the person who books
	PrintSlip       Action = "slip"       // print the open booking for its holder
	CheckIn         Action = "check_in"   // turn the open booking into a ticket
	Rebook          Action = "rebook"     // move it; asks where to
	CancelBooking   Action = "call_off"   // cancel it; asks first
	ShowContact     Action = "reveal"     // show its contact

	// The actions on the ticket whose card is open.
	RowCall             Action = "row_call"
	RowServe            Action = "row_serve" // serve another desk's ticket, without a call
	RowTransfer         Action = "row_send"
	RowNote             Action = "row_note"
	RowPrint            Action = "row_print"
	RowCancel           Action = "row_cancel"
	RowRelease          Action = "row_back"    // the holder of a parked ticket is back
	RowRequeueLast      Action = "row_last"    // requeue at the end
	RowRequeueByArrival Action = "row_arrival" // requeue at the original position
	RowCallAgain        Action = "row_again"   // call a ticket that was finished before its holder came
	RowCorrect          Action = "row_correct" // correct the record of a finished visit
	RowNeeds            Action = "row_needs"   // record assistance needs
	RowPriority         Action = "row_favour"  // toggle statutory priority
)

// Tabs returns the list tabs in screen order. ListMissed and ListDone open the tab of ListCalled, in another order.
func Tabs() []Action { return []Action{ListWaiting, ListCalled, ListParked} }

// Lists returns the actions that open a list.
func Lists() []Action { return append(Tabs(), ListMissed, ListDone) }
