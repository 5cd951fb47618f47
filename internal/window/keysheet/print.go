package keysheet

import (
	"context"
	"log/slog"
	"strconv"
	"sync"
	"time"

	"okienko/internal/devices/pageprinter"
	"okienko/internal/status/printjob"
	"okienko/internal/text/printable"
	"okienko/internal/ui/keycopy"
	"okienko/internal/ui/pinslips"
)

// Printer prints the sheets of a window. A sheet goes from memory to the system's spooler.
type Printer struct {
	device *pageprinter.Printer
	log    *slog.Logger

	mu       sync.Mutex // guards withdraw
	withdraw func()     // withdraws the latest job
}

// NewPrinter returns the printer of a computer with this data folder. It must be closed.
func NewPrinter(data string, log *slog.Logger) *Printer {
	return &Printer{device: pageprinter.New(data), log: log, withdraw: func() {}}
}

// Close withdraws a sheet that cannot print, since it would come out unattended. It may take some seconds.
func (p *Printer) Close() { p.device.Close() }

// List returns the printers that can be chosen.
func (p *Printer) List(ctx context.Context) keycopy.PrintersListed {
	printers, err := p.device.List(ctx)
	if err != nil {
		p.log.Warn("the printers are not listed", "error", err)
	}
	return keycopy.PrintersListed(printers)
}

// Print prints the sheet of a key, and blocks until its job has ended. send receives each change of
// the job.
func (p *Printer) Print(request keycopy.Print, send func(any)) {
	onChange := func(r printjob.Report) { send(keycopy.JobChanged{Key: request.Sheet.Key, Report: r}) }
	if err := p.print(request.Printer, newSheet(request.Sheet, time.Now()).document(), onChange); err != nil {
		p.log.Warn("the recovery key is not printed", "error", err)
	}
}

// PrintSlips is like Print, for a sheet of new PINs.
func (p *Printer) PrintSlips(request pinslips.Print, send func(any)) {
	onChange := func(r printjob.Report) { send(pinslips.JobChanged{Tag: request.Sheet.Tag, Report: r}) }
	if err := p.print(request.Printer, slipsDocument(request.Sheet), onChange); err != nil {
		p.log.Warn("the PINs are not printed", "error", err)
	}
}

// print runs a job that Withdraw can end. onChange also gets the job's last report.
func (p *Printer) print(printer string, document printable.Document, onChange func(printjob.Report)) error {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	p.mu.Lock()
	p.withdraw = cancel
	p.mu.Unlock()

	report, err := p.device.PrintOn(ctx, printer, document, onChange)
	onChange(report)
	return err
}

// Withdraw takes the latest sheet out of the printer's queue.
func (p *Printer) Withdraw() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.withdraw()
}

// document returns the sheet as an office printer gets it.
func (s sheet) document() (d printable.Document) {
	add := func(style printable.Style, text string) {
		d.Paragraphs = append(d.Paragraphs, printable.Paragraph{Style: style, Text: text})
	}

	add(printable.Title, s.title)
	for _, line := range s.subtitles {
		add(printable.Body, line)
	}

	add(printable.Title, s.beginning)
	for i, line := range s.lines {
		add(printable.Title, strconv.Itoa(i+1)+". "+line)
	}

	for _, part := range s.sections {
		add(printable.Heading, part.head)
		add(printable.Body, part.text)
	}
	return d
}
