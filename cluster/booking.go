package cluster

import (
	"context"

	"okienko/office/booking"
	"okienko/office/calendar"
)

// Topics of questions ([Question]) about appointments. They are for the web program, which has no
// copy of the state.
const (
	AboutFreeTimes = "free_times"   // see [Client.FreeTimes]
	AboutBooking   = "booking"      // see [Client.Booking]
	AboutCode      = "booking_code" // see [Client.FindBooking]

	AboutConfirmation = "confirmation" // see [Client.Confirmation]
)

// FreeTimes returns the days on which a service can be booked on-line.
func (c *Client) FreeTimes(ctx context.Context, search booking.Search) (days []booking.Day, err error) {
	err = c.Ask(ctx, AboutFreeTimes, search, &days)
	return days, err
}

// Booking returns the details of a booking that the resident who holds it may see. If there is no
// such booking, the error is a [*RefusedError] with the code [booking.UnknownBooking].
func (c *Client) Booking(ctx context.Context, id booking.ID) (view booking.View, err error) {
	err = c.Ask(ctx, AboutBooking, id, &view)
	return view, err
}

// Confirmation returns what the secret in a link to confirm stands for. It may be refused with
// [booking.UnknownBooking].
func (c *Client) Confirmation(ctx context.Context, secret string) (found booking.Confirmation, err error) {
	err = c.Ask(ctx, AboutConfirmation, booking.Digest(secret), &found)
	return found, err
}

// CodeQuestion is the argument of [AboutCode].
type CodeQuestion struct {
	Code string        `json:"code"`
	Date calendar.Date `json:"date"`
}

// TooManyGuesses is the code with which [AboutCode] is refused after many wrong codes, whether or
// not the present code is right.
const TooManyGuesses = "too_many_guesses"

// FindBooking returns the ID of the appointment with a code and a date, as
// [booking.State.ByCodeAndDay] does. It may be refused with [booking.UnknownBooking] or
// [TooManyGuesses].
func (c *Client) FindBooking(ctx context.Context, q CodeQuestion) (id booking.ID, err error) {
	err = c.Ask(ctx, AboutCode, q, &id)
	return id, err
}

// BookingQuestion is the long form of the argument of [AboutBooking]. The short form is the
// booking's ID alone.
type BookingQuestion struct {
	Booking   booking.ID `json:"booking"`
	LastKnown bool       `json:"last_known,omitempty"` // a member without a majority answers too
}

// LastKnownBooking is like Booking, but also accepts an answer from a member whose state may be out of date.
func (c *Client) LastKnownBooking(ctx context.Context, id booking.ID) (view booking.View, err error) {
	err = c.Ask(ctx, AboutBooking, BookingQuestion{Booking: id, LastKnown: true}, &view)
	return view, err
}
