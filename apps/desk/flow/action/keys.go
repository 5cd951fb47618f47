package action

import "slices"

// binding gives an action its key and icon. The action's label is the catalogue text "desk.do.ID", and its row in
// the list of keys is "desk.key.ID".
type binding struct {
	action Action
	// key is never a letter without Ctrl, so it is not typed by mistake. Actions that are
	// never offered together may share one.
	key  string
	icon string
}

// listedBindings holds the actions in the list of keys (F1), in the order of that list.
var listedBindings = []binding{
	{Next, "F2", "arrow-right"},
	{Arrived, "F4", "hand"},
	{Finish, "F8", "check"},
	{CallAgain, "F3", "repeat"},
	{Absent, "F5", "cross"},
	{Park, "F6", "pause"},
	{Transfer, "F7", "people"},
	{Continue, "Shift+F7", "plus"},
	{FinishAs, "Shift+F8", "check"},
	{Undo, "Ctrl+Z", "undo"},
	{Search, "Ctrl+F", "ticket"},
	{WalkIn, "Ctrl+T", "ticket"},
	{Serve, "Shift+F4", "hand"},
	{Resume, "Shift+F6", "repeat"},
	{OpenCard, "Ctrl+W", "ticket"},
	{Note, "Ctrl+N", "document"},
	{Needs, "Ctrl+E", "info"},
	{ListWaiting, "Ctrl+1", ""},
	{ListCalled, "Ctrl+2", ""},
	{ListParked, "Ctrl+3", ""},
	{ListMissed, "Ctrl+4", ""},
	{ListDone, "Ctrl+5", ""},
	{OpenDiary, "Ctrl+6", "calendar"},
	{Book, "Ctrl+U", "calendar"},
	{CallForHelp, "Ctrl+H", "warning"},
	{Break, "Ctrl+B", "pause"},
	{DeskStatus, "Ctrl+S", "clock"},
	{PauseTickets, "Shift+F11", "pause"},
	{HallMessage, "Ctrl+M", "screen"},
	{Print, "Ctrl+P", "printer"},
	{Bar, "Ctrl+0", "screen"},
	{Language, "F9", "globe"},
	{Contrast, "Shift+F9", "contrast"},
	{GlobalKeys, "Ctrl+9", "key"},
	{Chime, "Ctrl+7", "info"},
	{More, "Shift+F10", "arrow-down"},
	{OpenDay, "F10", "clock"},
	{StartEmergency, "F11", "warning"},
	{Lock, "Ctrl+L", "key"},
	{Leave, "F12", "door"},
	{ChangePerson, "Ctrl+F12", "people"},
	{Autostart, "Shift+F12", "screen"},
	{Speech, "Ctrl+8", "info"},
	{SayAgain, "Shift+F1", "repeat"},
	{SpeechRate, "Shift+F3", "clock"},
}

// unlistedBindings holds the other actions that work outside dialogs. Most belong to a notice.
var unlistedBindings = []binding{
	{KeyList, "F1", "key"},
	{SignIn, "Enter", "arrow-right"},
	{Interpreter, "Ctrl+I", "sign-language"},
	{OpenBooking, "Ctrl+D", "document"},
	{ConfirmLongVisit, "Ctrl+G", ""},
	{ReportGone, "Ctrl+G", ""},
	{ResumeTickets, "Ctrl+O", "ticket"},
	{Restart, "Ctrl+Q", "repeat"},
	{EraseDigit, "BackSpace", ""},
	{AcceptRequest, "Shift+F2", ""},
	{DeclineRequest, "Shift+F5", ""},
}

// dialogBindings holds the actions that work only in a dialog.
var dialogBindings = []binding{
	{Accept, "Enter", ""},
	{Cancel, "Esc", ""},
	{Park5, "1", ""},
	{Park15, "2", ""},
	{Park30, "3", ""},
	{Park60, "4", ""},
	{ParkBack, "5", ""},
	{ParkForMe, "6", ""},
	{ParkReason, "7", ""},
	{NewPIN, "1", "key"},
	{CloseOnly, "1", ""},
	{StopTicketsAndLeave, "2", ""},
	{WithdrawAndLeave, "3", ""},
	{TransferPosition, "Ctrl+K", ""},
	{TransferBack, "Ctrl+R", ""},
	{AttachNote, "Ctrl+D", "document"},
	{Outcome, "Ctrl+K", ""},
	{Priority, "Ctrl+K", ""},
	{AppointmentTime, "Ctrl+D", "clock"},
	{TogglePrinting, "Ctrl+P", "printer"},
	{Duration, "Ctrl+K", ""},
	{ClearMessage, "Ctrl+R", ""},
	{MessageLanguage, "Ctrl+D", "globe"},

	// On a ticket's card.
	{RowCall, "1", "arrow-right"},
	{RowServe, "1", "hand"},
	{RowTransfer, "2", "people"},
	{RowNote, "3", "document"},
	{RowPrint, "4", "printer"},
	{RowCancel, "5", "cross"},
	{RowRelease, "6", "hand"},
	{RowRequeueLast, "7", "clock"},
	{RowRequeueByArrival, "8", "undo"},
	{RowCorrect, "1", "check"},
	{RowCallAgain, "2", "repeat"},
	{RowNeeds, "9", "info"},
	{RowPriority, "8", "star"},

	// About appointments.
	{DayBefore, "Ctrl+J", ""},
	{DayAfter, "Ctrl+K", ""},
	{OtherTime, "Ctrl+J", ""},
	{PeopleCount, "Ctrl+D", "people"},
	{BookingLanguage, "Ctrl+K", ""},
	{PrintSlip, "Ctrl+P", "printer"},
	{CheckIn, "1", ""},
	{Rebook, "2", ""},
	{CancelBooking, "3", ""},
	{ShowContact, "4", ""},
	{HasTicket, "5", ""},
}

// bindings has the dialogs' actions first, so that an open dialog gets a shared key.
var bindings = slices.Concat(dialogBindings, listedBindings, unlistedBindings)

var byAction = func() map[Action]binding {
	index := make(map[Action]binding)
	for _, b := range bindings {
		index[b.action] = b
	}
	return index
}()

// All returns every action that has a key.
func All() []Action { return actionsOf(bindings) }

// Listed returns the actions in the list of keys, in order.
func Listed() []Action { return actionsOf(listedBindings) }

func actionsOf(rows []binding) []Action {
	all := make([]Action, len(rows))
	for i, b := range rows {
		all[i] = b.action
	}
	return all
}

// Shortcut returns the key of an action, as printed on the key cap.
func Shortcut(a Action) string { return byAction[a].key }

// Icon returns the name of an action's icon, if it has one.
func Icon(a Action) string { return byAction[a].icon }

// ByKey returns the actions that share a key. At most one of them is on a screen at a time.
func ByKey(key string) []Action {
	var all []Action
	for _, b := range bindings {
		if b.key == key {
			all = append(all, b.action)
		}
	}
	return all
}
