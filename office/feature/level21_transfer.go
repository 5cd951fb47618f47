package feature

// Level 21.
const (
	// TransfersAwaitBreaks lets a ticket wait for the clerk who was on a break when it was sent to her.
	TransfersAwaitBreaks = 21

	// ClosedWindows lets a desk's window report that it closes, so that the desk is silent at once.
	ClosedWindows = 21
)
