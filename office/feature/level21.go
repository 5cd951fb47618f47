package feature

// Level 21.
const (
	// FirstPINEverywhere makes the first PIN count for subcommands and for office files too.
	FirstPINEverywhere = 21

	// KeyReplacedByMember lets a trusted member replace the recovery key without a sign-in.
	KeyReplacedByMember = 21

	// ConfirmedAddresses treats a mail address that was typed online as a stranger's until it is
	// confirmed, and lets the resident replace it.
	ConfirmedAddresses = 21

	// FrontOfficeQuestion lets a manager decline the proposal that the front office books everywhere.
	FrontOfficeQuestion = 21

	// StatisticsBeginning lets a manager choose the day on which statistics begin.
	StatisticsBeginning = 21

	// FeedEncodingQuestions lets a source ask for its encoding while screens go on showing its data.
	FeedEncodingQuestions = 21

	// CorrectedDates keeps the queue through every wrong date that is corrected within the hour.
	CorrectedDates = 21

	// TransfersAwaitBreaks lets a ticket wait for the clerk who was on a break when it was sent to her.
	TransfersAwaitBreaks = 21

	// ClosedWindows lets a desk's window report that it closes, so that the desk is silent at once.
	ClosedWindows = 21

	// OutsideAddresses stores where a machine in another building reaches the office.
	OutsideAddresses = 21

	// AuditOfInterruptions makes the audit trail tell an interruption from any other pause.
	AuditOfInterruptions = 21

	// ErasureOnRequest lets staff erase the personal data of several appointments at once.
	ErasureOnRequest = 21

	// SmallerFamilies lets a family reduce its size online, and keep its time.
	SmallerFamilies = 21

	// DatedOffers gives the hours and the length of an offer's slots a first day.
	DatedOffers = 21

	// SeasonalTiles lets a seasonal service give its tile's place back while it is not offered.
	SeasonalTiles = 21
)
