package feature

// Level 18.
const (
	// GoneAfterFirstCall lets a clerk report a called resident as gone.
	GoneAfterFirstCall = 18

	// RenewedUndoOfFinish gives a clerk who undoes a call fresh time to undo the finish before it.
	RenewedUndoOfFinish = 18

	// StandInReturnTime applies a stand-in's hour of return at an absent desk.
	StandInReturnTime = 18

	// OnlyBegunHelpCounts counts a helping department's queue as ahead only once its help has begun.
	OnlyBegunHelpCounts = 18

	// LatecomersYield makes a latecomer who is put first let due appointments pass.
	LatecomersYield = 18

	// RestartedPauses makes a stop begin anew when it is changed to a pause of unknown length.
	RestartedPauses = 18

	// RingingAtShortNotice keeps a resident on the list to ring if the mail went out shortly before
	// the visit.
	RingingAtShortNotice = 18

	// ThirtyMinuteEarlyLimit adds plan.Rules.LimitEarly, without which a stored 30 means no limit.
	ThirtyMinuteEarlyLimit = 18

	// CancellationRemarks lets the cancellation of an item have a remark.
	CancellationRemarks = 18

	// ItemsOnWeb shows items on the web and at the kiosk.
	ItemsOnWeb = 18
)

// Level 19.
const (
	// DelayPausesHelp pauses automatic help while a stop delays a service. Only an ordinary call by
	// one of the service's own desks shows that the delay is over.
	DelayPausesHelp = 19

	// CallsBeforeOpening keeps any call before a service's opening from counting against the resident.
	CallsBeforeOpening = 19

	// UndoKeepsPostponement keeps the time that a resident has asked for when staff undo an earlier action.
	UndoKeepsPostponement = 19

	// TicketsEndBeforeClosing lets the issuing of tickets end some time before closing.
	TicketsEndBeforeClosing = 19

	// NoNewBookings adds calendar entries for a period that takes no new bookings.
	NoNewBookings = 19

	// BookingLossTimes records when staff made a booking, and when contacts were found to be lost.
	BookingLossTimes = 19

	// AcknowledgedLostContacts lets a manager acknowledge the notice of lost contacts.
	AcknowledgedLostContacts = 19

	// DisplayPurpose lets an invitation say what a display is for.
	DisplayPurpose = 19

	// UrgentItems lets an editor mark an item as urgent.
	UrgentItems = 19

	// CancellingOneDay lets an item be cancelled for one day.
	CancellingOneDay = 19

	// PublicationTimes records when an item was first published and last taken down.
	PublicationTimes = 19

	// ErasingWithdrawnItems lets a withdrawn item be erased without being deleted first.
	ErasingWithdrawnItems = 19

	// PrinterLimit limits the number of printers whose condition is recorded.
	PrinterLimit = 19

	// ForecastFromLastPause makes the forecast count a desk's pause from when its clerk left last.
	ForecastFromLastPause = 19

	// ForecastCallsByDepartment makes the forecast use a department's own limit of unanswered calls.
	ForecastCallsByDepartment = 19
)
