package firststart

import (
	"context"
	"errors"
	"fmt"
	"os"

	"okienko/cluster/joining"
	"okienko/internal/machine/rejoin"
	"okienko/internal/window/appshell"
	"okienko/internal/window/firststart/flow"
)

// A stopped copy is an office that was restored from a backup while the real office still worked,
// and was then switched off. Its computer can join the real office, or resume the copy.

// joinFromCopy is like join, for a stopped copy. The copy keeps its data until an office has
// admitted the machine. Any office is accepted.
func (s *wizard) joinFromCopy(ctx context.Context, j flow.Join) {
	if _, serves := s.service(); serves {
		s.joinByService(ctx, j, true /* anyOffice */)
	} else if err := s.stage(ctx, j, func(joining.Credentials) bool { return true }); err != nil {
		fmt.Fprintln(os.Stderr, "the machine has not joined again:", err)
	}
}

// stage joins an office and stores the new identity beside the old data, for the next start to put
// in place. accepts decides whether the office is acceptable. stage sends the flow the result, and
// also returns an error that the flow has no text for.
func (s *wizard) stage(ctx context.Context, j flow.Join, accepts func(joining.Credentials) bool) error {
	send := s.loop.Send
	showDigits := func(digits string) { send(flow.CompareDigits{Digits: digits}) }
	err := rejoin.Stage(ctx, s.machine, j.Code, j.Addresses, showDigits, accepts)

	var refusal *joining.Refusal
	switch {
	case err == nil:
		send(flow.Joined{})
	case ctx.Err() != nil: // the user has cancelled, and expects no answer
	case errors.Is(err, rejoin.ErrOtherOffice):
		send(flow.Failed{Reason: "rejoin.other_office"})
	case errors.As(err, &refusal):
		send(flow.Failed{Reason: "joining." + string(refusal.Code)})
	default:
		send(flow.Failed{Reason: "welcome.cannot_store"})
		return err
	}
	return nil
}

// resumeCopy lets the stopped copy run again. The next check of membership then starts the program.
func (s *wizard) resumeCopy() {
	if err := appshell.ResumeCopy(s.machine); err != nil {
		fmt.Fprintln(os.Stderr, "the copy stays stopped:", err)
	}
}
