package pageprinter

import (
	"context"
	"slices"
	"sync"
	"time"

	"okienko/internal/status/printjob"
)

// choice is the printer that the user has chosen on this computer. It is stored in a file of its
// own, which earlier releases never open.
type choice struct {
	Printer string `json:"Printer"`
}

// inspectTimeout is how long one slow printer may delay the list of printers.
const inspectTimeout = 5 * time.Second

// Choose makes this computer print on the named printer from now on.
func (p *Printer) Choose(name string) error {
	return p.choice.Update(func(c *choice) { c.Printer = name })
}

// List returns the printers that can be chosen. The error is for the log.
func (p *Printer) List(ctx context.Context) (printjob.Printers, error) {
	list, err := bounded(ctx, func(ctx context.Context) (list printjob.Printers, err error) {
		list.Names, err = p.suitablePrinters(ctx)
		if err != nil {
			return list, err
		}

		current, _ := p.targetName(ctx, p.choice.Read().Printer) // without one, none is marked
		if slices.Contains(list.Names, current) {
			list.Current = current
		}
		return list, nil
	})
	if err != nil {
		return printjob.Printers{Cause: causeOf(err)}, err
	}
	return list, nil
}

// target returns the printer that gets the next job, or an error that says why no printer can.
func (p *Printer) target(ctx context.Context, chosen string) (queue, error) {
	name, err := p.targetName(ctx, chosen)
	if err != nil {
		return queue{name: name}, err
	}

	q, err := p.spooler.inspect(ctx, name)
	switch {
	case err != nil:
		return queue{name: name}, err
	case q.unfit != "":
		return q, refusal(q.unfit)
	case q.blocked != "":
		return q, refusal(q.blocked)
	}
	return q, nil
}

// targetName returns the chosen printer, or else the system's default. A chosen printer that has
// gone is an error and is never replaced, since only the clerk knows where surnames may come out.
func (p *Printer) targetName(ctx context.Context, chosen string) (string, error) {
	if chosen == "" {
		return p.defaultName(ctx)
	}

	names, err := p.spooler.names(ctx)
	if err == nil && !slices.Contains(names, chosen) {
		err = refusal(printjob.Gone)
	}
	return chosen, err
}

// defaultName returns the system's default printer, unless that is merely the last used of several.
// Otherwise, after one letter was printed upstairs, the day's list would go there too.
func (p *Printer) defaultName(ctx context.Context) (string, error) {
	d, err := p.spooler.defaultPrinter(ctx)
	switch {
	case err != nil:
		return "", err
	case d.name == "":
		return "", refusal(printjob.NotChosen)
	case !d.isLastUsed:
		return d.name, nil
	}

	suitable, err := p.suitablePrinters(ctx)
	switch {
	case err != nil:
		return "", err
	case len(suitable) > 1:
		return "", refusal(printjob.NotChosen)
	}
	return d.name, nil
}

// suitablePrinters returns the sorted names of the printers that are not known to be unfit.
func (p *Printer) suitablePrinters(ctx context.Context) (suitable []string, err error) {
	names, err := p.spooler.names(ctx)
	if err != nil {
		return nil, err
	}

	ctx, cancel := context.WithTimeout(ctx, inspectTimeout)
	defer cancel()
	queues := make([]queue, len(names))
	var all sync.WaitGroup
	for i, name := range names {
		all.Go(func() { queues[i], _ = p.spooler.inspect(ctx, name) })
	}
	all.Wait()

	for i, name := range names {
		// A printer that keeps copies is offered, so that the user can read how to fix that
		// setting.
		if queues[i].unfit == "" || queues[i].unfit == printjob.KeepsCopies {
			suitable = append(suitable, name)
		}
	}
	slices.Sort(suitable)
	return suitable, nil
}
