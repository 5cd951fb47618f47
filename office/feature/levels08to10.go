package feature

// Level 8.
const (
	// ReplacingComputers lets a new computer take the place of an old one.
	ReplacingComputers = 8

	// RecoveryKeyCommands lets the recovery key admit a computer or set a PIN.
	RecoveryKeyCommands = 8

	// PublicPlaces records where a computer stands, and withholds trust from one in a public place.
	PublicPlaces = 8

	// ChangingSecrets lets a manager change the office's secrets.
	ChangingSecrets = 8

	// SeparateMemberKeys keeps a member's keys apart from its windows' keys, and records changes of
	// them.
	SeparateMemberKeys = 8

	// SafeAuthorityChange makes a sealed key name its authority, and renews manually issued
	// certificates.
	SafeAuthorityChange = 8

	// SealedLinks encrypts the secret web addresses of the screens' sources.
	SealedLinks = 8

	// PreparedPINs lets staff set their PINs before the office requires them.
	PreparedPINs = 8

	// ProtectedPINs records, in the state and in the audit trail, that a command has switched PINs
	// off.
	ProtectedPINs = 8

	// GuardedOfficeFiles keeps an office file from changing who has which rights, and records that a
	// plan came from a file.
	GuardedOfficeFiles = 8

	// SecretTicketAddresses keeps a ticket's web address out of the log, which has only its digest.
	SecretTicketAddresses = 8

	// DeviceSetups lets a kiosk or a display report its setup to the office.
	DeviceSetups = 8

	// DatedClosing lets the command that closes a day name that day.
	DatedClosing = 8

	// ReturningBookings brings back the appointments that a restored backup lacks.
	ReturningBookings = 8

	// BookingTroubles records what goes wrong with bookings, such as floods and lost contacts.
	BookingTroubles = 8

	// MailOutcomes records what became of each mail, and keeps an unconfirmed booking if the office
	// was at fault.
	MailOutcomes = 8

	// SkippingLostNumbers makes a restored office skip the numbers of the tickets that it has lost.
	SkippingLostNumbers = 8

	// DeskComputers records on which computer a clerk works, so that removing it frees her desk.
	DeskComputers = 8

	// UniqueMachineNames refuses a machine's name that another machine has.
	UniqueMachineNames = 8

	// ReusedProcessSlots lets a new window take the oldest window's slot on a machine that has none
	// free.
	ReusedProcessSlots = 8

	// StandingNumberBlocks reserves ticket numbers for kiosks that start a morning without contact.
	StandingNumberBlocks = 8

	// MergingRenumberedTickets reconciles a renumbered ticket with a call of its printed number.
	MergingRenumberedTickets = 8

	// ReprintPlaceLimit limits the length of the place that a reprint names.
	ReprintPlaceLimit = 8

	// SmallSkillShares keeps the product of two small percentages from rounding to "not served".
	SmallSkillShares = 8

	// AuditOfHelpCalls lists every call for help in the audit trail.
	AuditOfHelpCalls = 8
)

// Level 9.
const (
	// AssumedArrival lets a clerk end, park or transfer a visit without marking that the resident
	// came.
	AssumedArrival = 9

	// PriorityBeforeOverdue calls priority tickets before overdue ordinary ones, and counts such calls
	// in a row for each service.
	PriorityBeforeOverdue = 9

	// AheadByCallOrder counts the people ahead of a ticket by the order of calls, instead of by score.
	AheadByCallOrder = 9

	// BookingNeeds lets a booking carry the resident's needs.
	BookingNeeds = 9

	// Keywords lets a service have words by which residents find it.
	Keywords = 9

	// QuietHoursPastMidnight lets the quiet hours run past midnight.
	QuietHoursPastMidnight = 9
)

// Level 10.
const (
	// MiddayBreaks lets opening hours have a break.
	MiddayBreaks = 10

	// HelpAnswers lets a manager answer a call for help.
	HelpAnswers = 10

	// SupportContact stores whom to call for support.
	SupportContact = 10

	// RemoteWebSettings lets Management change the web program's settings.
	RemoteWebSettings = 10
)
