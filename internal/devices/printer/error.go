package printer

import (
	"errors"
	"fmt"

	"okienko/internal/status/printerstate"
)

// Error says why a ticket was not delivered.
type Error struct {
	Printer   string    // where: an address or a folder
	Op        string    // what failed: "connect", "ask", "send", "finish", "write"
	Condition Condition // the printer's status
	Started   bool      // something may already be on paper
	Remedy    string    // what a person can do
	Err       error     // underlying cause; may be nil
}

func (e *Error) Error() string {
	s := fmt.Sprintf("printer %s: %s: %s", e.Printer, e.Op, e.Condition)
	if e.Err != nil {
		s += ": " + e.Err.Error()
	}
	return s + "; " + e.Remedy
}

// Unwrap returns the cause, so that errors.Is can detect a context error.
func (e *Error) Unwrap() error { return e.Err }

// newError returns an Error with the standard remedy for condition c.
func newError(printer, op string, c Condition, cause error) *Error {
	return &Error{Printer: printer, Op: op, Condition: c, Remedy: remedies[c], Err: cause}
}

// ConditionOf returns the condition in an error from Print. It returns OK for nil, and Unknown for
// an error that is not an [*Error].
func ConditionOf(err error) Condition {
	if err == nil {
		return printerstate.OK
	}
	if e, ok := errors.AsType[*Error](err); ok {
		return e.Condition
	}
	return printerstate.Unknown
}

// remedies say what to do, for logs and for the person at the machine.
var remedies = map[Condition]string{
	printerstate.PaperLow:  "put in a new roll soon",
	printerstate.Unknown:   "look at the printer",
	printerstate.PaperOut:  "put in a new roll",
	printerstate.CoverOpen: "close the cover",
	printerstate.Offline:   "press the button that makes the printer ready",
	printerstate.Fault:     "switch the printer off and on; if it goes on, call service",
	printerstate.Busy:      "look for paper and close the cover; if both are well, switch the printer off and on",
	printerstate.NoAnswer:  "check that the printer is switched on and its cable is in",
	printerstate.NoPrinter: "connect a printer and choose it at the kiosk",
}
