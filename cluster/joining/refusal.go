package joining

import (
	"errors"
	"fmt"
)

// Code is the reason why a machine cannot join. The catalogue has a message with a remedy for
// each, under "joining.<code>".
type Code string

// The values of [Code].
const (
	TornText      Code = "torn_text"      // a part of the text is missing or mistyped
	NewerText     Code = "newer_text"     // the text is from a newer program
	MistypedCode  Code = "mistyped_code"  // the short code has a typing mistake
	WrongCode     Code = "wrong_code"     // the code is mistyped, or no longer valid
	CodeLocked    Code = "code_locked"    // too many wrong tries
	CodeExpired   Code = "code_expired"   // the invitation has expired
	CodeUsed      Code = "code_used"      // another machine has joined with it
	NobodyThere   Code = "nobody_there"   // no member answers at this address
	OtherOffice   Code = "other_office"   // the peer is not the inviting office
	SaidNo        Code = "said_no"        // the person at the other machine said no
	MachineGone   Code = "machine_gone"   // the office has revoked this machine
	UnknownHere   Code = "unknown_here"   // the office does not know this machine or its key
	ClockIsWrong  Code = "clock_is_wrong" // this machine's clock is off by days
	OfficeBusy    Code = "office_busy"    // the office cannot decide now
	NotAllowed    Code = "not_allowed"    // the inviter lacks permission
	Disconnected  Code = "disconnected"   // the connection broke or timed out
	Misunderstood Code = "misunderstood"  // the peer violated the protocol

	WrongKey      Code = "wrong_key"       // this is not the office's recovery key
	NoRecoveryKey Code = "no_recovery_key" // the office has none
	OfficeTooOld  Code = "office_too_old"  // the office's feature level admits nobody by the key
	NoMajority    Code = "no_majority"     // too few voters answer, so the office must be rescued first
	NotRescued    Code = "not_rescued"     // the surviving machine has not taken over
)

// Codes returns all codes, so that a test can check that each has a text.
func Codes() []Code {
	return []Code{
		TornText, NewerText, MistypedCode, WrongCode, CodeLocked, CodeExpired, CodeUsed, NobodyThere, OtherOffice,
		SaidNo, MachineGone, UnknownHere, ClockIsWrong, OfficeBusy, NotAllowed, Disconnected, Misunderstood,
		WrongKey, NoRecoveryKey, OfficeTooOld, NoMajority, NotRescued,
	}
}

// Refusal is the error returned when a machine cannot join.
type Refusal struct {
	Code Code
	What string // the address or office concerned, if any
	Err  error  // the cause, if there is one
}

// Error returns a message for logs; users see the catalogue's text.
func (r *Refusal) Error() string {
	s := "join: " + string(r.Code)
	if r.What != "" {
		s += ": " + r.What
	}
	if r.Err != nil {
		s += ": " + r.Err.Error()
	}
	return s
}

// Unwrap returns the cause.
func (r *Refusal) Unwrap() error { return r.Err }

// Refuse returns a new Refusal.
func Refuse(code Code, what string, err error) *Refusal { return &Refusal{code, what, err} }

// CodeOf returns the code of the Refusal in err, or OfficeBusy if there is none.
func CodeOf(err error) Code {
	if r, ok := errors.AsType[*Refusal](err); ok {
		return r.Code
	}
	return OfficeBusy
}

func refuseTornText(format string, args ...any) *Refusal {
	return Refuse(TornText, "", fmt.Errorf(format, args...))
}
