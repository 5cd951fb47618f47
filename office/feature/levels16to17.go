package feature

// Level 16.
const (
	// EarlyCheckInLimit applies a chosen limit on checking in early.
	EarlyCheckInLimit = 16

	// NightExtendsProposals keeps the night from counting against an offer from the waiting list.
	NightExtendsProposals = 16

	// ClockJumpsHideBookings makes a jump of the date hide appointments instead of erasing them.
	ClockJumpsHideBookings = 16

	// CorrectingSeveralClockJumps corrects several jumps of the clock at once.
	CorrectingSeveralClockJumps = 16

	// ErasingOldAbsences erases old absences and calendar entries when a day is sealed.
	ErasingOldAbsences = 16

	// EvacuationExcusesLateness keeps an evacuation from making anybody late for an appointment.
	EvacuationExcusesLateness = 16

	// DeskHandover lets a colleague take over her own computer's desk while its window still runs.
	DeskHandover = 16

	// WatchedDesks makes a desk's window report that it runs before anybody has signed in.
	WatchedDesks = 16

	// RestingServices lets a service rest: it stays in the plan, but is not offered.
	RestingServices = 16

	// RemovedServiceNames lets an appointment keep the name of a removed service.
	RemovedServiceNames = 16

	// RemovalEndsShift ends the shift of a person who is removed from the plan.
	RemovalEndsShift = 16

	// ServiceExceptions gives a single service its own days off and other hours.
	ServiceExceptions = 16

	// Pictograms gives pictograms to services and to the menu's groups.
	Pictograms = 16

	// AuditByDate gives each changed day and absence its own entry in the audit trail.
	AuditByDate = 16

	// RemoteDisplaySetup lets Management set a display up, also one on a staff computer.
	RemoteDisplaySetup = 16

	// DeviceOutputs lets a device report its monitor, rotation and loudspeaker, and whether its
	// printer gives a status.
	DeviceOutputs = 16

	// SpreadsheetSelection makes a spreadsheet's further columns and lines wait for an editor's
	// choice.
	SpreadsheetSelection = 16

	// TableFootnotes adds the text below a table.
	TableFootnotes = 16

	// CroppedPictures lets a notice's picture fill its area.
	CroppedPictures = 16

	// PartDayClosures lets a notice close a unit for part of a day. Older screens would close all of
	// it.
	PartDayClosures = 16

	// Retraction lets an item's own unit take an earlier edition off the screens of other units.
	Retraction = 16

	// ErasingDeletedItems lets a deleted item be erased at once.
	ErasingDeletedItems = 16
)

// Level 17.
const (
	// CalendarEntries stores closures, other hours, absences and stand-ins as entries of the calendar.
	CalendarEntries = 17

	// SeveralBreaks allows several breaks in a day, and a service's break apart from the office's.
	SeveralBreaks = 17

	// DepartmentWeeks gives a department its own weekly hours.
	DepartmentWeeks = 17

	// ServicesByAppointment lets a service take tickets, appointments or both.
	ServicesByAppointment = 17

	// NoticeInDays lets an offer state its shortest notice in days.
	NoticeInDays = 17

	// TicketsBeforeOpening lets kiosks issue tickets before the office opens.
	TicketsBeforeOpening = 17

	// PrioritySentence stores the office's own sentence on who has priority.
	PrioritySentence = 17

	// ServiceClosingTimer sets a timer for a service that closes before the office does.
	ServiceClosingTimer = 17

	// BookingEverywhere lets a front office book for every department.
	BookingEverywhere = 17

	// Surnames lets an appointment have a surname and a remark.
	Surnames = 17

	// SearchByMail lets staff find an appointment by its mail address.
	SearchByMail = 17

	// BookingBeyondOffers lets staff book outside the offered times, and keeps an appointment when the
	// offers change.
	BookingBeyondOffers = 17

	// BookingSeveralServices lets one appointment be for several services.
	BookingSeveralServices = 17

	// BookingAmendments lets staff amend an appointment and its contact.
	BookingAmendments = 17

	// BookingSlips prints slips and lists of appointments.
	BookingSlips = 17

	// ListToRing lists the residents whom staff must telephone about a change.
	ListToRing = 17

	// RelocationsByDate compares an appointment's place on its own date, and merges the mails about
	// it.
	RelocationsByDate = 17

	// ReviewOfReturnedBookings delays the review of an appointment that was brought back after a
	// restore.
	ReviewOfReturnedBookings = 17

	// BlockedHours lets a clerk block her own hours against bookings.
	BlockedHours = 17

	// TicketCorrections lets staff correct a ticket and its holder.
	TicketCorrections = 17

	// TicketCopies prints a copy of a ticket.
	TicketCopies = 17

	// ClerkCancelsTickets lets a clerk cancel a ticket in her own name, and undo that.
	ClerkCancelsTickets = 17

	// SparedSecondCalls lets a clerk give up the second call of a resident who has gone.
	SparedSecondCalls = 17

	// DeskStatus stores what a clerk says of her desk today, such as when she is back or in which
	// room.
	DeskStatus = 17

	// SilentDisplacedDesks marks a desk as silent once a colleague takes another desk in its window.
	SilentDisplacedDesks = 17

	// PauseBesideColleagues lets a clerk pause tickets for a service that colleagues serve too.
	PauseBesideColleagues = 17

	// IdleDeskCallsAtOnce counts nobody as ahead of a ticket that an idle desk would call at once.
	IdleDeskCallsAtOnce = 17

	// MinimumObservedTime keeps the forecast from judging arrivals by the first minutes of a day
	// alone.
	MinimumObservedTime = 17

	// KioskControls lets a kiosk report its keypad, taught keys and volume.
	KioskControls = 17

	// CancellingItems lets an item, or a row of a programme, be cancelled.
	CancellingItems = 17

	// EventIDs stores the identity of a calendar source's events.
	EventIDs = 17

	// ItemPictures lets any notice or outage have pictures. The item stays when one of its pictures
	// is erased.
	ItemPictures = 17

	// OutagePictureApproval makes an outage's pictures need the approval of other units.
	OutagePictureApproval = 17

	// TableTopLine asks editors what a line above a table heads.
	TableTopLine = 17
)
