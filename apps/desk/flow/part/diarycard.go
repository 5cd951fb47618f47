package part

import (
	"okienko/apps/desk/flow/question"
	"okienko/office/booking"
)

// DiaryCard is what the diary tells the other parts of an appointment's card. It is the Input of question.Diary.
type DiaryCard struct {
	Booking   booking.ID // whose card is open and unchanged
	IsEdited  bool       // the card has input that is not saved
	IsReadOut bool       // the card shows or awaits a code to pass on
}

// IsWorthKeeping is false, since the diary itself keeps what was typed.
func (DiaryCard) IsWorthKeeping() bool { return false }

// DiaryCard returns the zero value unless the diary is open.
func (d *Dialog) DiaryCard() DiaryCard { return question.InputOf[DiaryCard](d.Question) }
