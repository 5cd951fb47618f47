package keycopy

import (
	"fmt"
	"slices"
	"strings"

	"okienko/internal/status/printjob"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/printstatus"
	"okienko/internal/ui/screen"
)

// The user chooses the printer for every sheet, because the default printer may stand in a corridor.

// ListPrinters asks which printers can be chosen.
type ListPrinters struct{}

// PrintersListed is the result of ListPrinters.
type PrintersListed printjob.Printers

// Print asks to print a sheet on the named printer.
type Print struct {
	Sheet   Sheet
	Printer string
}

// Withdraw asks to take the sheet out of the printer's queue.
type Withdraw struct{}

// JobChanged reports each change in the job that prints a key.
type JobChanged struct {
	Key    string
	Report printjob.Report
}

// The IDs of the buttons. A printer's button has PrinterID followed by the printer's name.
const (
	PrinterID  = "sheet_printer/"
	WithdrawID = "withdraw_sheet"
)

// Printing is the state of printing a secret sheet. Package pinslips uses it too.
type Printing struct {
	stage    printStage
	printers printjob.Printers // while choosing
	job      printjob.Report   // once sent
}

type printStage int

const (
	notAsked printStage = iota
	listing             // waiting for the list of printers
	choosing            // waiting for the user
	sent                // the job is under way, or has ended
)

// IsUnderWay reports whether a job has been sent, and has not ended.
func (p Printing) IsUnderWay() bool { return p.stage == sent && !p.job.Stage.IsFinal() }

// OnPressed handles the buttons. printOn returns the intent that prints on the chosen printer.
func (p *Printing) OnPressed(id string, printOn func(printer string) Intent) []Intent {
	printer, isPrinter := strings.CutPrefix(id, PrinterID)
	switch {
	case id == PrintID && !p.IsUnderWay():
		*p = Printing{stage: listing}
		return []Intent{ListPrinters{}}
	case isPrinter && slices.Contains(p.printers.Names, printer):
		*p = Printing{stage: sent, job: printjob.Report{Printer: printer}}
		return []Intent{printOn(printer)}
	case id == WithdrawID && p.IsUnderWay():
		return []Intent{Withdraw{}}
	}
	return nil
}

// OnReport notes a change in the job.
func (p *Printing) OnReport(report printjob.Report) { p.job = report }

// OnListed offers the printers, if they were asked for.
func (p *Printing) OnListed(printers printjob.Printers) {
	if p.stage == listing {
		*p = Printing{stage: choosing, printers: printers}
	}
}

// Blocks ask for the printer, or report on the job.
func (p Printing) Blocks(lang string) []page.Block {
	// The note's ID changes with its text, so that a screen reader announces it.
	note := page.Block{Kind: page.Note, ID: fmt.Sprint("printing/", p.stage, p.job.Stage, p.job.Cause)}
	switch {
	case p.stage == notAsked:
		return nil
	case p.stage == listing:
		note.Text = phrase.T("printing.looking")
	case p.stage == sent:
		note.Text = printstatus.Text(lang, p.job)
		if p.job.Stage != printjob.Sending && !p.job.Stage.IsSuccess() {
			note.Severity = page.Warning
		}
		if p.job.Stage == printjob.Waiting {
			note.Items = []screen.Item{page.Button(WithdrawID, phrase.T("printing.withdraw"), "")}
		}
	case p.printers.Cause != "":
		note.Severity = page.Warning
		note.Text = printstatus.Cause(p.printers.Cause, "")
	case len(p.printers.Names) == 0:
		note.Severity = page.Warning
		note.Text = phrase.T("printing.none")
	default:
		note.Text = phrase.T("welcome.choose_printer")
		return []page.Block{note, p.printerButtons()}
	}
	return []page.Block{note}
}

func (p Printing) printerButtons() page.Block {
	buttons := page.Block{Kind: page.Actions, ID: "printers"}
	for _, name := range p.printers.Names {
		buttons.Items = append(buttons.Items, page.Button(PrinterID+name, phrase.Literal(name), ""))
	}
	return buttons
}
