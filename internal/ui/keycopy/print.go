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

// printing is the state of printing the sheet.
type printing struct {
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

func (p printing) isUnderWay() bool { return p.stage == sent && !p.job.Stage.IsFinal() }

func (p *printing) onPressed(id string, sheet Sheet) []Intent {
	printer, isPrinter := strings.CutPrefix(id, PrinterID)
	switch {
	case id == PrintID && !p.isUnderWay():
		*p = printing{stage: listing}
		return []Intent{ListPrinters{}}
	case isPrinter && slices.Contains(p.printers.Names, printer):
		*p = printing{stage: sent, job: printjob.Report{Printer: printer}}
		return []Intent{Print{Sheet: sheet, Printer: printer}}
	case id == WithdrawID && p.isUnderWay():
		return []Intent{Withdraw{}}
	}
	return nil
}

func (p *printing) onListed(printers printjob.Printers) {
	if p.stage == listing {
		*p = printing{stage: choosing, printers: printers}
	}
}

// blocks ask for the printer, or report on the job.
func (p printing) blocks(lang string) []page.Block {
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

func (p printing) printerButtons() page.Block {
	buttons := page.Block{Kind: page.Actions, ID: "printers"}
	for _, name := range p.printers.Names {
		buttons.Items = append(buttons.Items, page.Button(PrinterID+name, phrase.Literal(name), ""))
	}
	return buttons
}
