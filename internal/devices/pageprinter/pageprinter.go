// Package pageprinter prints a document on this computer's default printer. A document may hold surnames, so it goes
// from memory to the system's spooler, and never into a file.
package pageprinter

import (
	"context"
	"errors"
	"fmt"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/text/printable"
)

const (
	timeout = 30 * time.Second
	jobName = "Okienko" // spoolers log it, so it says nothing of the content
)

var (
	errNoSpooler   = errors.New("the commands of CUPS are not installed")
	errNoPrinter   = errors.New("no default printer is set")
	errNarrow      = errors.New("it takes no A4 pages")
	errWritesFile  = errors.New("it writes files")
	errKeepsCopies = errors.New("it keeps printed documents")
	errStopped     = errors.New("it is paused or offline")
)

var messages = map[error]string{
	errNoSpooler: "paper.no_cups", errNoPrinter: "paper.no_printer", errNarrow: "paper.narrow",
	errWritesFile: "paper.writes_file", errKeepsCopies: "paper.keeps_copies", errStopped: "paper.stopped",
}

// Print hands a document to the spooler. It returns what to tell the user, and after a failure also an error for the log.
func Print(ctx context.Context, d printable.Document) (says phrase.Text, err error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	type result struct {
		printer string
		err     error
	}
	done := make(chan result, 1)
	go func() { // a driver's calls cannot be interrupted
		var r result
		defer func() { done <- r }()
		defer printable.Recover("the pages", &r.err)
		r.printer, r.err = defaultPrinter(ctx)
		if r.err == nil {
			r.err = printOn(ctx, r.printer, d)
		}
	}()
	var r result
	select {
	case r = <-done:
	case <-ctx.Done():
		r.err = ctx.Err()
	}
	if r.err == nil {
		return phrase.T("paper.sent", "Printer", r.printer), nil
	}
	says = phrase.T("paper.failed")
	for cause, key := range messages {
		if errors.Is(r.err, cause) {
			says = phrase.T(key, "Printer", r.printer)
		}
	}
	return says, fmt.Errorf("print on the default printer %q: %w", r.printer, r.err)
}
