package printer

import (
	"context"
	"errors"
	"slices"
	"time"

	"okienko/internal/printer/printerstate"
)

// spooler is a print queue of the operating system, which passes ESC/POS on unchanged.
type spooler interface {
	condition(ctx context.Context) (Condition, error)
	submit(ctx context.Context, name string, data []byte) (job int, err error)
	// finished reports whether a job has left the queue. It fails for one that was not printed.
	finished(ctx context.Context, job int) (bool, error)
	cancel(ctx context.Context, job int)
}

// spooled is a printer behind a spooler.
type spooled struct {
	name  string
	model Model
	queue spooler
}

// spoolTime is how long a job may stay in its queue.
const spoolTime = 12 * time.Second

// Print waits until the job has left the queue. Otherwise it cancels the job, so that the ticket
// does not come out later for someone else.
func (p spooled) Print(ctx context.Context, job Job) error {
	if job.Raster == nil {
		return newError(p.name, "send", printerstate.Unknown, errors.New("the job has no ticket"))
	}
	limited, stop := context.WithTimeout(ctx, spoolTime)
	defer stop()
	if c, err := p.queue.condition(limited); !c.CanPrint() {
		return newError(p.name, "ask", c, err)
	}
	// Once sent, a job is seen through even if ctx ends: without its id it could not be cancelled.
	regardless := context.WithoutCancel(ctx)
	sending, stop := context.WithTimeout(regardless, dialTime)
	defer stop()
	id, err := p.queue.submit(sending, "Okienko "+job.ID, slices.Concat(encode(job.Raster, p.model)...))
	if err != nil {
		return newError(p.name, "send", printerstate.NoAnswer, err)
	}
	if err = p.await(limited, id); err == nil {
		return nil
	}
	c := p.Condition(regardless)
	after, stop := context.WithTimeout(regardless, dialTime)
	defer stop()
	p.queue.cancel(after, id)
	if c.CanPrint() {
		c = printerstate.Busy
	}
	failed := newError(p.name, "finish", c, err)
	failed.Started = true
	return failed
}

func (p spooled) await(ctx context.Context, job int) error {
	for {
		if done, err := p.queue.finished(ctx, job); done || err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(pollTime):
		}
	}
}

// Condition returns what the spooler knows, which is often less than the printer could tell.
func (p spooled) Condition(ctx context.Context) Condition {
	ctx, stop := context.WithTimeout(ctx, dialTime)
	defer stop()
	c, _ := p.queue.condition(ctx)
	return c
}
