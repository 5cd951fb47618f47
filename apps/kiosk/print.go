package main

import (
	"context"
	"time"

	"okienko/apps/kiosk/flow"
	"okienko/internal/printer"
	"okienko/internal/ticket"
)

// The printer's polling interval and the timeout for printing one ticket.
const (
	askEvery = 5 * time.Second
	printFor = 20 * time.Second
)

// printQueue prints the kiosk's tickets, one after another, and watches the
// printer in between.
type printQueue struct {
	jobs    chan flow.PrintTicket
	done    func(flow.PrintDone)
	says    func(condition string)
	changes chan device // to another printer

	// Owned by run.
	device
	last printer.Condition
}

// device is a printer with the width of its paper.
type device struct {
	printer printer.Printer
	head    ticket.Head
}

func newPrintQueue(done func(flow.PrintDone), says func(string)) *printQueue {
	return &printQueue{
		jobs: make(chan flow.PrintTicket, 64), changes: make(chan device, 1), done: done, says: says,
	}
}

// use switches to another printer. Jobs wait until the first printer is set.
func (d *printQueue) use(name string, paper int) error {
	p, err := printer.Open(name)
	if err != nil {
		p = printer.None{} // numbers are still shown on the screen
	}
	d.changes <- device{p, ticket.HeadFor(paper)}
	return err
}

// enqueue queues a ticket. The queue is far larger than a kiosk normally needs.
func (d *printQueue) enqueue(job flow.PrintTicket) {
	select {
	case d.jobs <- job:
	default:
		d.done(flow.PrintDone{Ticket: job.Ticket, Err: string(printer.Fault)})
	}
}

// run prints jobs and polls the printer until ctx is done.
func (d *printQueue) run(ctx context.Context) {
	ask := time.NewTicker(askEvery)
	defer ask.Stop()
	select {
	case <-ctx.Done():
		return
	case d.device = <-d.changes:
	}
	d.poll(ctx)
	for {
		select {
		case <-ctx.Done():
			return
		case d.device = <-d.changes:
			d.last = ""
			d.poll(ctx)
		case job := <-d.jobs:
			d.print(ctx, job)
		case <-ask.C:
			d.poll(ctx)
		}
	}
}

func (d *printQueue) print(ctx context.Context, job flow.PrintTicket) {
	limited, cancel := context.WithTimeout(ctx, printFor)
	defer cancel()
	err := d.printer.Print(limited, printer.Job{ID: job.Face.Number, Raster: ticket.Draw(ticket.Face(job.Face.Words()), d.head)})
	done := flow.PrintDone{Ticket: job.Ticket}
	if err != nil {
		done.Err = string(printer.ConditionOf(err))
	}
	d.done(done)
	d.poll(ctx)
}

// poll polls the printer and reports a changed condition.
func (d *printQueue) poll(ctx context.Context) {
	if now := d.printer.Condition(ctx); now != d.last && ctx.Err() == nil {
		d.last = now
		d.says(string(now))
	}
}
