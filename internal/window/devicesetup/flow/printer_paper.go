package flow

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/status/printerstate"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// On the page for the printer, the user also chooses its paper and may print a test ticket. If that comes
// out wrong, the page offers to try the next model, which is the set of commands that the printer
// is sent. A printer reports its status if it answers questions such as whether it has paper.

// paperWidths are the widths that printers take, in millimetres, the usual one first.
var paperWidths = []int{80, 58}

// PrinterModels lists the models that package printer knows, in the order in which they are tried. The first is the default.
var PrinterModels = []string{"epson", modelClone, "custom-presenter", "custom-vkp80iii", modelWithoutCutter}

// The models whose printers need not report their status.
const (
	modelClone         = "clone"
	modelWithoutCutter = "tear-off"
)

// The choice of paper, and the buttons of the test.
const (
	paperID = "paper"
	testID  = "test"
	modelID = "model"
)

// testPrint is the state of the test print.
type testPrint struct {
	isRunning bool
	isMute    bool                   // the printer is connected, but has not answered
	condition printerstate.Condition // the printer's condition after it
}

func (m Model) paperChoice() page.Block {
	return page.Block{
		Kind:    page.Choice,
		ID:      paperID,
		Text:    phrase.T("settings.field_paper"),
		Chosen:  slices.Index(paperWidths, m.draft.Paper),
		Options: []phrase.Text{phrase.T("settings.paper_80"), phrase.T("settings.paper_58")},
	}
}

func (m Model) canTest() bool {
	return m.chosenPrinter() != "" && m.chosenPrinter() != NoPrinter && !m.test.isRunning
}

// testBlocks returns the outcome of the last test print, and the buttons that start another.
func (m Model) testBlocks() (all []page.Block) {
	rows := m.modelRows()
	switch {
	case m.test.isRunning:
		all = append(all, page.Block{Kind: page.Body, Text: phrase.T("kiosk.printing")})
	case m.test.isPrinted():
		question := phrase.T("settings.test_whole")
		if m.draft.PrinterModel == modelWithoutCutter {
			question = phrase.T("settings.test_whole_uncut")
		}
		all = append(all, page.Block{Kind: page.Lead, Text: question}, page.Block{Kind: page.Body, Text: phrase.T("check.printer.blank")})
	case m.test.condition != "":
		advice := phrase.T("check.printer.failed")
		if m.test.isSilent() {
			advice = phrase.T("settings.test_failed")
		}
		all = append(all, page.Block{Kind: page.Note, Severity: page.Warning, Text: advice})
		rows = append(rows, page.Row{Text: phrase.T("settings.test_why"), End: phrase.T(m.test.condition.Key())})
	}
	if len(rows) > 0 {
		all = append(all, page.Block{Kind: page.LabelValues, Rows: rows})
	}

	test := page.Button(testID, phrase.T("settings.do_test"), "ticket")
	test.Off = !m.canTest()
	buttons := []screen.Item{test}
	if m.offersNextModel() {
		buttons = append(buttons, page.Button(modelID, phrase.T("settings.do_model"), "repeat"))
	}
	return append(all, page.Block{Kind: page.Actions, ID: "tests", Items: buttons})
}

func (t testPrint) isPrinted() bool {
	return t.condition == printerstate.OK || t.condition == printerstate.PaperLow
}

// isSilent reports whether the printer was reached, but did not answer as a ticket printer does: it
// stayed busy, or gave no answer at all (isMute).
func (t testPrint) isSilent() bool { return t.condition == printerstate.Busy || t.isMute }

// offersNextModel reports whether the model may be to blame for a bad test. It is not if the printer is off, or has
// named a fault of its own.
func (m Model) offersNextModel() bool {
	return m.cfg.FromFile.PrinterModel == "" && (m.test.isPrinted() || m.test.isSilent())
}

// modelRows returns the row that names the printer's model, or nil if none has been chosen.
func (m Model) modelRows() []page.Row {
	i := slices.Index(PrinterModels, m.draft.PrinterModel)
	if i < 0 {
		return nil
	}
	name := strings.ReplaceAll(PrinterModels[i], "-", "_")
	if m.draft.ReportsStatus && m.triesStatus() {
		name += "_reporting"
	}
	return []page.Row{{
		Text: phrase.T("settings.model_of", "Number", strconv.Itoa(i+1), "Of", strconv.Itoa(len(PrinterModels))),
		End:  phrase.T("settings.model." + name),
	}}
}

// withNextModel puts the next model into the draft. An unset model is the first one, and after the
// last model the first comes again.
func (m Model) withNextModel() Model {
	i := slices.Index(PrinterModels, cmp.Or(m.draft.PrinterModel, PrinterModels[0]))
	m.draft.PrinterModel = PrinterModels[(i+1)%len(PrinterModels)]
	return m
}

func (m Model) printTest() (Model, []Intent) {
	m.test = testPrint{isRunning: true}
	return m, []Intent{TestTicket{
		Printer:     m.draft.Printer,
		Model:       m.draft.PrinterModel,
		Paper:       m.draft.Paper,
		Office:      m.office.name.In(m.prefs.Lang),
		Lang:        m.prefs.Lang,
		TriesStatus: m.triesStatus(),
	}}
}

// triesStatus reports whether the test should also find out if the printer reports its status, as only some printers of
// these two models do. A model that the machine file names is not tested for that.
func (m Model) triesStatus() bool {
	return m.cfg.FromFile.PrinterModel == "" && (m.draft.PrinterModel == modelClone || m.draft.PrinterModel == modelWithoutCutter)
}

// onTested records the result of a test print, and whether the printer reports its status.
func (m Model) onTested(t Tested) Model {
	if !m.test.isRunning { // another printer or paper was chosen meanwhile
		return m
	}
	m.test = testPrint{condition: printerstate.Condition(t.Condition), isMute: t.IsSilent}
	hasReacted := m.test.isPrinted() || t.ReportsStatus // a printer that is off shows nothing about itself
	if !m.hasOpenQuestion() || !hasReacted {
		return m
	}
	m.draft.ReportsStatus = t.ReportsStatus
	return m.savePrinter()
}
