// Package pinslips lets a manager print her colleagues' new PINs on a sheet, which she cuts into a
// slip for each person. As for the recovery key (see package keycopy), she chooses the printer every
// time. The sheet is never written to a file.
package pinslips

import (
	"okienko/internal/status/printjob"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/keycopy"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// Intent is a side effect that [Model.Update] requests: [Print], keycopy.ListPrinters or
// keycopy.Withdraw. Package keysheet executes them.
type Intent = any

// Slip is one person's new PIN.
type Slip struct{ Name, PIN string }

// Sheet is a sheet of slips, in the language Lang.
type Sheet struct {
	Tag   string // tells this sheet's reports from those of an earlier sheet
	Slips []Slip
	Lang  string
}

// Print asks to print a sheet on the named printer.
type Print struct {
	Sheet   Sheet
	Printer string
}

// JobChanged reports each change in the job that prints the sheet with this tag.
type JobChanged struct {
	Tag    string
	Report printjob.Report
}

// Model is the state of printing one sheet. It is a value, and its zero value has printed nothing.
type Model struct{ printing keycopy.Printing }

// Update handles the buttons of [Model.Blocks] and the results of their intents, and ignores other
// messages.
func (m Model) Update(msg any, sheet Sheet) (_ Model, intents []Intent) {
	switch msg := msg.(type) {
	case page.Pressed:
		intents = m.printing.OnPressed(msg.ID, func(printer string) Intent { return Print{Sheet: sheet, Printer: printer} })
	case keycopy.PrintersListed:
		m.printing.OnListed(printjob.Printers(msg))
	case JobChanged:
		if msg.Tag == sheet.Tag {
			m.printing.OnReport(msg.Report)
		}
	}
	return m, intents
}

// Blocks returns a button with this label that begins printing, followed by the choice of a printer
// or the state of the job.
func (m Model) Blocks(label phrase.Text, lang string) []page.Block {
	button := page.Button(keycopy.PrintID, label, "printer")
	button.Off = m.printing.IsUnderWay()
	actions := page.Block{Kind: page.Actions, ID: "slip_actions", Items: []screen.Item{button}}
	return append([]page.Block{actions}, m.printing.Blocks(lang)...)
}
