package feature

// Level 14.
const (
	// NightComputer lets one computer vote alone at night.
	NightComputer = 14

	// DoubtedClock makes erasing wait after a jump of the clock, until the time is confirmed.
	DoubtedClock = 14

	// MisdatedDays keeps the waiting tickets when a day that was opened under a later date is
	// corrected.
	MisdatedDays = 14

	// TicketBursts raises an alarm at a burst of tickets.
	TicketBursts = 14

	// GuessedCodes raises an alarm when somebody guesses booking codes.
	GuessedCodes = 14

	// PhoneTicketShare limits the phones' share of the waiting tickets.
	PhoneTicketShare = 14

	// SeparateEditorLockout counts wrong PINs on an editor's computer separately.
	SeparateEditorLockout = 14

	// BackupFolder stores the office's backup folder.
	BackupFolder = 14

	// SleepAndNetworkChecks makes a member report whether its computer may fall asleep, and which
	// other members it has failed to call.
	SleepAndNetworkChecks = 14

	// AcknowledgedNotices lets a manager acknowledge a notice.
	AcknowledgedNotices = 14

	// WebChangeRecords records changes of the web program's settings.
	WebChangeRecords = 14

	// LastServed records the office's latest ticket and latest change of a booking.
	LastServed = 14

	// DetailedAudit makes the audit trail name who admitted a machine, and record lost time, a
	// reopened booking and all of a device's setup.
	DetailedAudit = 14

	// CanHelp lets a department name the departments that it is able to help.
	CanHelp = 14

	// BookingReviews reviews the appointments after a change of hours or desks, and tells their
	// holders.
	BookingReviews = 14

	// ArrangedInterpreters records that an interpreter has been arranged for an appointment.
	ArrangedInterpreters = 14

	// KioskBookingUndo lets a resident cancel at the kiosk the booking just made there.
	KioskBookingUndo = 14

	// CallingFinishedTickets lets a clerk call a finished ticket again.
	CallingFinishedTickets = 14

	// ReportingBack lets the holder of a parked ticket report "I am back".
	ReportingBack = 14

	// LimitedReopenedDesks makes the forecast assume that a desk which reopens serves only unstaffed
	// services.
	LimitedReopenedDesks = 14

	// WideTables allows a table a column for each month, and stores what a table omits.
	WideTables = 14

	// CheckedCharts keeps a source's table that changes its shape out of charts until an editor has
	// seen it.
	CheckedCharts = 14

	// EventTiming adds an event's Timing, such as an open date, and series that continue.
	EventTiming = 14

	// Sleet adds sleet to the weather's symbols.
	Sleet = 14

	// DoorNumbers shows a door's number on a map.
	DoorNumbers = 14
)

// Level 15.
const (
	// AwayDesks lets a window report that its clerk is away from the desk.
	AwayDesks = 15

	// ForgottenVisits flags a visit that was left open, so that no figure or forecast counts its
	// length.
	ForgottenVisits = 15

	// AbsenceClosesService closes a service whose desks are all absent.
	AbsenceClosesService = 15

	// ServingWithoutCall lets a clerk serve a resident who has come to the desk uncalled.
	ServingWithoutCall = 15

	// ErasingAfterDaysOff keeps a few days off from counting as a jump of the clock, which delays
	// erasing.
	ErasingAfterDaysOff = 15

	// OutdatedMailIsNotStuck no longer counts a mail that is too late to be of use as stuck.
	OutdatedMailIsNotStuck = 15

	// AcceptedRisks lets a manager accept a risk, or a difference between two settings.
	AcceptedRisks = 15

	// FamilyBookings allows an appointment for several people.
	FamilyBookings = 15

	// EarlyCheckIn lets the holder of an appointment check in at any time of the right day.
	EarlyCheckIn = 15

	// FollowingOpeningHours lets bookable hours and a display's hours follow the opening hours.
	FollowingOpeningHours = 15

	// DepartmentPlaces gives each department of an offer its own bookable places.
	DepartmentPlaces = 15

	// TechnicianMail sends the technician mail about outages.
	TechnicianMail = 15

	// StartingOver lets an office of one computer start over.
	StartingOver = 15

	// ReplacingByAnswerFile lets an answer file replace a machine.
	ReplacingByAnswerFile = 15

	// KioskDimensions lets a kiosk report its screen's size and how it is mounted.
	KioskDimensions = 15

	// TableCaptions keeps the lines around a source's table.
	TableCaptions = 15

	// LongCells allows longer cells in a table's rows.
	LongCells = 15

	// EndlessItems records that an item stays without an end by its editor's choice.
	EndlessItems = 15

	// ClosingNotices lets a notice close a unit for whole days.
	ClosingNotices = 15

	// TypedDates lets a notice have a date or a period, which screens can show as it was typed.
	TypedDates = 15

	// ScreenReceipts makes a display report which items it has.
	ScreenReceipts = 15

	// ItemAuthors records who created an item.
	ItemAuthors = 15

	// OutagesEverywhere lets a grant publish outages on every unit's screens.
	OutagesEverywhere = 15
)
