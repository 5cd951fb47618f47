package booking

import (
	"strconv"

	"okienko/office/queue"
)

// Refusal codes. Each has a text in the message catalogue that includes a remedy. A word in quotes
// is a key of the refusal's Facts.
const (
	PlaceTaken     queue.Code = "place_taken"       // that time is not free, or is not offered
	CalendarFull   queue.Code = "calendar_full"     // the state holds MaxBookings
	HoldExpired    queue.Code = "hold_expired"      // the place was not booked or confirmed in time
	UnknownBooking queue.Code = "unknown_booking"   // no such booking or code, or its day is over
	BookedAlready  queue.Code = "booked_already"    // the identifier belongs to a finished booking
	WasCancelled   queue.Code = "booking_cancelled" // it was cancelled
	ArrivedAlready queue.Code = "arrived_already"   // it has become the ticket "number"
	TooEarly       queue.Code = "too_early"         // check-in opens later today, at "from"
	OtherDay       queue.Code = "other_day"         // it is for a later day: "date", "time"
	WrongLink      queue.Code = "wrong_link"        // not the secret of the confirmation mail
	NeedsMail      queue.Code = "needs_mail"        // the waiting list needs an address and a mail server
	UnknownMail    queue.Code = "unknown_mail"      // the mail is not in the outbox, or not due
	MailClaimed    queue.Code = "mail_claimed"      // another machine is sending
	NotAtKiosk     queue.Code = "not_at_kiosk"      // the office has turned that off, or this kiosk has just booked enough

	OfficeClosed     queue.Code = "closed_then"     // nobody could check in at that time
	NobodyThere      queue.Code = "nobody_there"    // its desks are absent all day
	TimePassed       queue.Code = "time_passed"     // that time is in the past
	TooFarAhead      queue.Code = "too_far_ahead"   // it is over MaxDaysAhead away
	WrongLength      queue.Code = "wrong_length"    // it is longer than "most" minutes, or ends after midnight
	NoCommonDesk     queue.Code = "no_common_desk"  // no desk, or not the chosen one, serves all its services
	ChangedMeanwhile queue.Code = "booking_changed" // it is no longer as the sender saw it
	ReasonTooLong    queue.Code = "reason_too_long" // it has over "most" characters

	TooManyAddresses queue.Code = "too_many_addresses" // its mail address has been changed too often
)

// Codes returns all refusal codes, so that tests can check their texts.
func Codes() []queue.Code {
	return []queue.Code{
		PlaceTaken, CalendarFull, HoldExpired, UnknownBooking, BookedAlready, WasCancelled,
		ArrivedAlready, TooEarly, OtherDay, WrongLink, NeedsMail, UnknownMail, MailClaimed, NotAtKiosk,
		OfficeClosed, NobodyThere, TimePassed, TooFarAhead, WrongLength, NoCommonDesk,
		ChangedMeanwhile, ReasonTooLong, TooManyAddresses,
	}
}

func refuse(code queue.Code) *queue.Refusal { return &queue.Refusal{Code: code} }

// wrongField returns the refusal of a command whose named field is malformed.
func wrongField(field string) *queue.Refusal {
	return &queue.Refusal{Code: queue.WrongRequest, Facts: map[string]string{"field": field}}
}

// refuseOver returns a refusal that names the limit which was exceeded.
func refuseOver(code queue.Code, most int) *queue.Refusal {
	return &queue.Refusal{Code: code, Facts: map[string]string{"most": strconv.Itoa(most)}}
}
