package printer

import (
	"context"

	"okienko/internal/status/printerstate"
)

// None is the Printer of a machine without one.
type None struct{}

// Print always fails with NoPrinter.
func (None) Print(context.Context, Job) error {
	return newError("none", "print", printerstate.NoPrinter, nil)
}

// Condition returns NoPrinter.
func (None) Condition(context.Context) (Condition, error) { return printerstate.NoPrinter, nil }
