package feature

// Level 20.
const (
	// ProtectedData makes personal data and management need a sign-in, while the queue needs none.
	ProtectedData = 20

	// CorrectedAddressEndsLink replaces an appointment's link when its mail address changes.
	CorrectedAddressEndsLink = 20

	// CancellingWithoutMail lets a clerk cancel an appointment without a message to the resident.
	CancellingWithoutMail = 20

	// PublicMembersDropDays lets a member in a public place delete past days that others have.
	PublicMembersDropDays = 20

	// ReturningDays brings back a day that a wrong clock has ended.
	ReturningDays = 20

	// AutomaticReturns lets a trusted member bring back lost appointments by itself.
	AutomaticReturns = 20

	// Interruptions leaves the tickets of a service that is stopped for an unknown time out of calls,
	// counts and forecasts.
	Interruptions = 20

	// AlertsReachBookings tells people with an appointment about an alert that halts calls.
	AlertsReachBookings = 20

	// KeptBookings lets a manager keep the appointments that a change of the calendar displaces.
	KeptBookings = 20

	// OfflineTicketsRespectNeeds applies a resident's needs to a ticket that is issued offline.
	OfflineTicketsRespectNeeds = 20

	// SoonVisitsNeedNoConfirmation waives the confirmation of a visit that begins within two hours.
	SoonVisitsNeedNoConfirmation = 20

	// HoldsReplaceHolds lets a resident's new hold replace the holds that she has left unfinished.
	HoldsReplaceHolds = 20

	// StaffConfirmBookings lets staff correct and confirm an unconfirmed booking.
	StaffConfirmBookings = 20

	// EndedVisitsFreeTime keeps a visit that has ended from blocking its time.
	EndedVisitsFreeTime = 20

	// SourceEncodings lets a source ask for the encoding of its file, and store the answer.
	SourceEncodings = 20

	// LastDays lets a person have a last day, after which she cannot sign in.
	LastDays = 20

	// NewDateStamps lets an editor stamp an event whose date has changed.
	NewDateStamps = 20

	// LinkedCorrections lets a correction that begins later name the item that it corrects.
	LinkedCorrections = 20
)
