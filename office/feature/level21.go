package feature

// Level 21.
const (
	// FrontOfficeQuestion lets a manager decline the proposal that the front office books everywhere.
	FrontOfficeQuestion = 21
)
