// Package pageprinter prints a document on this computer's ordinary printer, and tracks the job to
// its end.
//
// A document may contain surnames. So it goes from memory to the system's spooler, and never into a
// file. A job that cannot print is withdrawn, or it would come out when nobody expects it.
//
// printer_choice.go chooses the printer, and job_tracking.go tracks the job. Both use the interfaces
// in spooler.go, which are implemented for CUPS and for Windows.
package pageprinter

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"okienko/internal/devices/ticket"
	"okienko/internal/status/printjob"
	"okienko/internal/sys/statefile"
	"okienko/internal/text/printable"
)

const (
	spoolerTimeout = 30 * time.Second // for choosing a printer, and for handing it the pages
	closeTimeout   = 20 * time.Second // how long Close waits for the jobs
	jobName        = "Okienko"        // spoolers log it, so it says nothing of the content
)

// Printer prints on whichever printer this computer has chosen. Its methods block, and are safe for
// concurrent use.
type Printer struct {
	spooler spooler
	choice  *statefile.File[choice]
	limits  limits

	mu      sync.Mutex    // orders the start of a job and Close
	closing chan struct{} // closed by Close
	jobs    sync.WaitGroup
}

// New returns a Printer that stores its choice of printer in the folder data.
func New(data string) *Printer {
	return &Printer{
		spooler: systemSpooler{},
		choice:  statefile.Open[choice](data, "page-printer"),
		limits:  defaultLimits,
		closing: make(chan struct{}),
	}
}

// Print prints a document, and returns how the job has ended. Until then, it calls onChange
// whenever the job's status changes. If ctx ends, the job is withdrawn. The report is for the user,
// and the error for the log.
func (p *Printer) Print(ctx context.Context, d printable.Document, onChange func(printjob.Report)) (printjob.Report, error) {
	return p.PrintOn(ctx, p.choice.Read().Printer, d, onChange)
}

// PrintOn is like Print, but uses the named printer and leaves this computer's choice as it is. An
// empty name stands for the system's default printer.
func (p *Printer) PrintOn(ctx context.Context, name string, d printable.Document, onChange func(printjob.Report)) (printjob.Report, error) {
	if !p.begin() {
		return notSent("", errors.New("the window has closed"))
	}
	defer p.jobs.Done()

	// Submitting goes on even if ctx ends, since a job cannot be withdrawn without its ID.
	detached := context.WithoutCancel(ctx)
	to, err := bounded(detached, func(ctx context.Context) (queue, error) { return p.target(ctx, name) })
	if err != nil {
		return notSent(to.name, err)
	}

	onChange(printjob.Report{Printer: to.name})
	j, err := bounded(detached, func(ctx context.Context) (job, error) { return p.spooler.submit(ctx, to, ticket.Pages(d)) })
	if err != nil {
		report, logged := notSent(to.name, err)
		if errors.Is(err, context.DeadlineExceeded) { // the spooler may have got the pages
			report.Stage = printjob.Stuck
		}
		return report, logged
	}

	tracker := jobTracker{job: j, to: to, limits: p.limits, onChange: onChange}
	report := tracker.track(ctx, p.closing)
	if report.Stage.IsSuccess() || !report.Stage.IsFinal() {
		return report, nil
	}
	return report, errors.Join(fmt.Errorf("print on %q: the job has not ended well (%s)", to.name, report.Cause), tracker.err)
}

// begin counts a new job as running. It returns false if the Printer is closed.
func (p *Printer) begin() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	select {
	case <-p.closing:
		return false
	default:
		p.jobs.Add(1)
		return true
	}
}

// Close must be called once, when the window has closed. It gives the running jobs a few seconds,
// and withdraws the jobs that are in trouble. Other jobs stay in their queue, since people print
// tomorrow's list and go home.
func (p *Printer) Close() {
	p.mu.Lock()
	close(p.closing)
	p.mu.Unlock()

	ended := make(chan struct{})
	go func() {
		p.jobs.Wait()
		close(ended)
	}()
	select {
	case <-ended:
	case <-time.After(closeTimeout):
	}
}

// refusal is the error of a job that is not sent for a known cause.
type refusal printjob.Cause

func (r refusal) Error() string { return string(r) }

// causeOf returns the cause that the user is shown for err.
func causeOf(err error) printjob.Cause {
	var known refusal
	switch {
	case errors.As(err, &known):
		return printjob.Cause(known)
	case errors.Is(err, context.DeadlineExceeded):
		return printjob.SpoolerSilent
	}
	return printjob.Failed
}

// notSent returns the results of Print for a job that the spooler has not taken.
func notSent(printer string, err error) (printjob.Report, error) {
	report := printjob.Report{Printer: printer, Stage: printjob.NotSent, Cause: causeOf(err)}
	return report, fmt.Errorf("print on %q: %w", printer, err)
}

// bounded runs call, and gives up after spoolerTimeout. A driver's calls cannot be interrupted, so
// a call that takes longer keeps running in its goroutine. A panic in call is returned as an error.
func bounded[T any](ctx context.Context, call func(context.Context) (T, error)) (zero T, err error) {
	ctx, cancel := context.WithTimeout(ctx, spoolerTimeout)
	defer cancel()

	var result T
	done := make(chan error, 1)
	go func() {
		var err error
		defer func() { done <- err }()
		defer printable.Recover("the pages", &err)
		result, err = call(ctx)
	}()

	select {
	case err := <-done:
		return result, err
	case <-ctx.Done():
		return zero, ctx.Err()
	}
}
