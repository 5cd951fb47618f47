package cluster

import (
	"context"
	"errors"
	"fmt"
	"time"

	"okienko/cluster/joining"
	"okienko/internal/sys/sleep"
	"okienko/office/machines"
)

// An office stops when most of its voters, the members that count towards the majority, are lost. A
// rescue lets it go on from one surviving member. The holder of the recovery key signs a new
// incarnation: a certificate with a higher number than any before, which names that member. Every
// machine that sees it gives up the old log and follows the survivor. rescue_survey.go helps to
// choose the survivor.

// ErrOfficeLives means that the office has a leader, so it needs no recovery.
var ErrOfficeLives = errors.New("most of the machines that vote answer, so the office is not lost")

// OfficeLives is a member's refusal code for ErrOfficeLives.
const OfficeLives = "office_lives"

// rescuePollInterval is the interval for polling the recovering machine.
const rescuePollInterval = 300 * time.Millisecond

// Rescue recovers the office from the data of one surviving machine, and returns once the office works there. s is
// the last known register; for key, see OpenOffice. That machine's member stops on request, is restarted by
// whatever supervises it, and starts the next incarnation. If the error is ErrWrongKey or ErrOfficeLives, nothing
// has changed.
func Rescue(ctx context.Context, id *Identity, s *machines.State, members []Member, survivor machines.ID, key string) error {
	authority, err := OpenOffice(s, key)
	if err != nil {
		return err
	}

	found, works := AwaitLeader(ctx, id, members)
	if works {
		return ErrOfficeLives
	}

	// Sign an incarnation with a number above every number that is known.
	next := max(s.Incarnation+1, id.Incarnation().Number+1, NextIncarnation(found))
	entry, _ := s.Machine(survivor) // if it is not registered, the incarnation has no addresses
	incarnation, err := authority.Begin(joining.Incarnation{
		Number:    next,
		Machine:   string(survivor),
		Began:     time.Now(),
		Addresses: entry.Addresses,
		Until:     found[survivor].At.Time(),
	})
	if err != nil {
		return err
	}

	// Poll the survivor, at all its addresses, until it works in that incarnation.
	requested := false
	var lastErr error // the member's own reason says more than a timeout
	for ctx.Err() == nil {
		for _, m := range members {
			if m.ID != string(survivor) {
				continue
			}

			done, err := requestRecovery(ctx, id, m, incarnation)
			switch {
			case done:
				return nil
			case err == nil:
				requested = true
			case refusedAs(err, OfficeLives) && !requested:
				// Once the survivor has accepted, something has changed, and this refusal is not final.
				return ErrOfficeLives
			case ctx.Err() == nil:
				lastErr = err
			}
		}
		sleep.For(ctx, rescuePollInterval)
	}
	return fmt.Errorf("%s has not begun incarnation %d: %w", survivor, incarnation.Number, errors.Join(context.Cause(ctx), lastErr))
}

// requestRecovery reports whether a member is working in the given incarnation, and asks it to start that
// incarnation if it has not.
func requestRecovery(ctx context.Context, id *Identity, m Member, incarnation joining.Incarnation) (done bool, err error) {
	var s Stored
	if err := AskMember(ctx, id, m, AboutStored, nil, &s); err != nil {
		return false, err
	}

	if s.Incarnation == incarnation.Number {
		return s.Works, nil
	}
	return false, AskMember(ctx, id, m, AboutRecover, Recover{Proof: incarnation.Proof()}, nil)
}

// refusedAs reports whether err is a member's refusal with the given code.
func refusedAs(err error, code string) bool {
	refused, ok := errors.AsType[*RefusedError](err)
	return ok && refused.Code == code
}
