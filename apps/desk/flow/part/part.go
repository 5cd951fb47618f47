package part

import (
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/station"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// Intent is a side effect that the flow asks the program for.
type Intent any

// Env is the desk as a part sees it. Its pointers lead into the copy of the model that is being
// updated or drawn, so a part must not store it. An Env is conventionally named w, for window.
type Env struct {
	*station.Station // the office, the time and the seat
	*UIState         // the open dialog, the drafts and the status line
	*Outbox          // the commands in flight
	Host             // what only package flow or another part knows
}

// Host lets a part ask for what another part knows, without access to that part's state. Package
// flow implements it.
type Host interface {
	// Button returns the button for an action, with the reason if it is disabled.
	Button(action.Action) screen.Item
	// Allows reports whether an action is possible now and, if not, briefly why.
	Allows(action.Action) (why phrase.Text, ok bool)
	// AllowsWhenIdle is like Allows, as if no command were in flight.
	AllowsWhenIdle(action.Action) (why phrase.Text, ok bool)
	// CheckActionRight returns the refusal that the office would give if the clerk lacks the right to an action.
	CheckActionRight(action.Action) *queue.Refusal
	// Perform carries out an action that is allowed.
	Perform(action.Action) []Intent
	// AskForPIN begins a sign-in at an open queue, and carries out the request after it.
	AskForPIN(Request) []Intent

	// Choices returns the options of the open dialog.
	Choices() []viewmodel.Choice
	// Preselect selects the choice that Enter should take, if the dialog has a [Prompt.Preselect].
	Preselect()
	// IsDialogValid reports whether the open dialog still makes sense.
	IsDialogValid() bool

	IsLocked() bool         // the lock screen hides the desk
	CallsStopped() bool     // an alert forbids calls
	InEmergency() bool      // emergency calling is on
	HasOfflineTicket() bool // emergency calling has a current ticket
	// ChosenDesk returns the desk that the sign-in form would take.
	ChosenDesk() plan.DeskID
	// FocusedTicket returns the ticket of the focused row.
	FocusedTicket() (queue.Ticket, bool)
	// Standing returns what a ticket's holder sees of it now.
	Standing(queue.Ticket) public.Ticket
	// PublicAnswers returns what residents are told about the queues now.
	PublicAnswers() public.Answers
	// Session returns the window as the diary and the search see it.
	Session() session.Session
	// OpenVisit opens the card of an appointment.
	OpenVisit(booking.ID, CardFocus) []Intent
	// Bookings returns the window's copy of the appointments.
	Bookings() *booking.State
	// HasUnsavedBooking reports whether the key for booking would bring back unsaved work.
	HasUnsavedBooking() bool
	// DueBookings returns the appointments that the clerk could find and check in now, by time.
	DueBookings() []booking.Booking
	// BookingsLeftBehind lists today's coming appointments for the services that this desk is the
	// last to serve (see [station.Station.IsLastToServe]).
	BookingsLeftBehind() []viewmodel.Choice
	// CanCallOffBookings reports whether any of those appointments is for a service that the clerk
	// may stop on leaving (see [station.Station.EndingWithShift]).
	CanCallOffBookings() bool
}

// Rule says when an action is possible, and what it does. A part returns the zero Rule for an
// action that it does not own.
type Rule struct {
	When Condition

	// Command determines the required right; it is nil if the action needs none. If the action
	// opens a dialog first, the command need only be complete enough to check the right.
	Command func(Env) office.Command

	Do     Handler                 // performs the action; if nil, Command is sent
	Adjust func(Env, *screen.Item) // changes the action's button, if its label depends on the state
}

// Prompt says what a dialog shows, and what Enter does in it. It has either a Line or a Form.
// A part returns the zero Prompt for a dialog that it does not own.
type Prompt struct {
	Line    func(Env) viewmodel.StatusLine // shows a short dialog in the status line
	Form    func(Env, *Form)               // builds a longer dialog as a form
	Choices func(Env) []viewmodel.Choice   // nil if the dialog has no choices
	Heading phrase.Text                    // shown above the choices; may be empty

	Accept Handler        // handles Enter
	Click  Handler        // runs after a click has selected a choice; if nil, the click acts as Enter
	Check  func(Env) bool // validates the form's fields before Accept; may be nil

	// IsValid reports whether the dialog still makes sense after an update from the office.
	// If it is nil, the dialog always does.
	IsValid func(Env) bool

	// StaysOpenWhenDayClosed is set for a dialog that does not need an open business day.
	StaysOpenWhenDayClosed bool

	// Preselect selects a choice after the field's text has changed. If it is nil, a search
	// selects its first result.
	Preselect func(Env)

	// Move handles the arrow keys that no control of the form uses. If it is nil, they move among
	// the choices.
	Move func(w Env, by int)

	// ClaimsLetter reports whether a letter typed outside a field is meant for the form, and may
	// focus a field for it. Otherwise the letter begins a search, in which Enter calls somebody.
	ClaimsLetter func(Env) bool
}

// Handler performs an action, or handles the submission of a dialog.
type Handler func(Env) []Intent

// EditHandler returns a handler that changes the window's state and has no intents.
func EditHandler(change func(Env)) Handler {
	return func(w Env) []Intent {
		change(w)
		return nil
	}
}

// DialogHandler returns a handler that opens a dialog.
func DialogHandler(kind dialog.Kind) Handler {
	return EditHandler(func(w Env) { w.OpenDialog(kind, "") })
}

// OnlySelects is the [Prompt.Click] of a form that has further fields, and is submitted by its
// button.
func OnlySelects(Env) []Intent { return nil }
