package flow

import (
	"slices"
	"strings"

	"okienko/internal/text/hostport"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

// One page asks for the printer and its paper, and offers a test print. The printer is either a row of
// the list or a typed address. An address wins, and choosing a row empties its field.

// chooser says who has chosen the draft's printer. It is part of the page's name, since the view
// moves the focus only when that name changes.
type chooser string

const (
	byNobody chooser = ""
	bySearch chooser = "-found"  // the focus moves to the printer's row
	byUser   chooser = "-chosen" // the focus moves to Next

	// chooseAgain means that a search has found other printers on the network, but not the draft's.
	// Its address has probably changed, so no row is chosen until the user picks one.
	chooseAgain chooser = "-missing"
)

// The list, the field and the buttons of the page for the printer.
const (
	printersID  = "printers"
	addressID   = "address"
	searchID    = "search"
	keyIDPrefix = "key_" // ID prefix of on-screen keys
	eraseKey    = "erase"
)

// searchKey repeats the search, like reload in a browser.
const searchKey = "F5"

// askPrinter opens the printer page and looks for attached printers. The network is searched only
// on request.
func (m Model) askPrinter() (Model, []Intent) {
	m.found = nil
	m.searching = false
	m.hasSearched = false
	m.test = testPrint{}
	m.chosenBy = byNobody
	return m.goTo(stepChoosePrinter), []Intent{FindPrinters{}}
}

// onScreenKeys returns on-screen keys for some characters, and one that erases.
func onScreenKeys(characters string) page.Block {
	b := page.Block{Kind: page.Actions, ID: "keys"}
	for _, r := range characters {
		b.Items = append(b.Items, page.Button(keyIDPrefix+string(r), phrase.Literal(string(r)), ""))
	}
	b.Items = append(b.Items, page.Button(keyIDPrefix+eraseKey, phrase.T("welcome.do_erase"), "arrow-left"))
	return b
}

// choosePrinterPage lists the known printers and the widths of paper, beside a field for the address
// of a network printer and the test print.
func (m Model) choosePrinterPage() page.Page {
	next := m.kioskNextButton()
	next.Off = m.chosenPrinter() == ""
	search := page.Button(searchID, phrase.T("settings.do_search"), "repeat")
	search.Value = searchKey
	search.Off = m.searching

	p := page.Page{
		Name:      string(stepChoosePrinter) + string(m.chosenBy),
		Focus:     printersID,
		LeftShare: 0.56,
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("settings.which_printer")},
			{Kind: page.List, ID: printersID, FullHeight: true, Rows: m.printerRows()},
		},
		Buttons: m.buttons(search, next),
	}
	if m.searching {
		p.Left = append(p.Left, page.Block{Kind: page.Body, Text: phrase.T("welcome.listening")})
	}
	p.Left = append(p.Left, m.paperChoice())
	if m.chosenBy == byUser {
		p.Focus = nextID
	}

	if m.test.isPrinted() { // the printer is the right one, so only the ticket is in question
		p.Name = "printers-tried"
		p.Focus = nextID
		p.Buttons = m.buttons(nextButton("settings.do_yes", "check"))
		p.Right = m.testBlocks()
		return p
	}

	p.Right = []page.Block{
		{Kind: page.Field, ID: addressID, Text: phrase.T("settings.field_address"), Value: m.fields[addressID]},
		onScreenKeys("1234567890."),
	}
	p.Right = append(p.Right, m.testBlocks()...)
	return p
}

// chosenPrinter returns the printer that the page shows as chosen, as in a machine file, or "".
func (m Model) chosenPrinter() string {
	if m.address() != "" {
		return "tcp:" + m.address()
	}
	if m.chosenBy == chooseAgain {
		return ""
	}
	return m.draft.Printer
}

// knownPrinters returns the printers that were found, and the chosen and the saved printer. The saved
// one lets staff reach the later questions without a search.
func (m Model) knownPrinters() []Printer {
	all := m.found
	for _, config := range []string{m.draft.Printer, m.saved.Printer} {
		_, name, isPrinter := strings.Cut(config, ":")
		if isPrinter && !slices.ContainsFunc(all, func(p Printer) bool { return p.Config == config }) {
			all = append([]Printer{{Config: config, Name: name}}, all...)
		}
	}
	return all
}

func (m Model) printerRows() []page.Row {
	var rows []page.Row
	for _, p := range m.knownPrinters() {
		r := page.Row{
			ID:     p.Config,
			Glyph:  "printer",
			Text:   phrase.Literal(p.Name),
			Detail: phrase.T("settings.by_cable"),
			On:     p.Config == m.chosenPrinter(),
		}
		if p.inNetwork() {
			r.Detail = phrase.T("settings.by_network")
		}
		if m.isMissing(p.Config) {
			r.Detail = phrase.T("settings.not_found")
			r.Warn = true
		}
		if p.AccessDenied {
			r.Detail = phrase.T("settings.locked")
			r.Off = true
		}
		rows = append(rows, r)
	}

	none := page.Row{
		ID:     NoPrinter,
		Glyph:  "printer-off",
		Text:   phrase.T("settings.no_printer"),
		Detail: phrase.T("settings.no_printer_detail"),
		On:     m.chosenPrinter() == NoPrinter,
	}
	return append(rows, none)
}

// onPrinters lists what was found so far, and says when a search has found nothing. A kiosk without a
// printer gets the first usable one proposed.
func (m Model) onPrinters(p Printers) Model {
	if m.searching && !p.More && !slices.ContainsFunc(p.Found, Printer.inNetwork) {
		m = m.warn("settings.line_nothing")
	}

	// A kiosk that was given no printer on purpose stays so, until somebody asks for a search.
	lacksPrinter := m.chosenPrinter() == "" || m.chosenPrinter() == NoPrinter && m.searching
	usable := slices.IndexFunc(p.Found, func(found Printer) bool { return !found.AccessDenied })
	if m.step == stepChoosePrinter && lacksPrinter && usable >= 0 {
		m = m.withPrinter(p.Found[usable].Config)
		m.chosenBy = bySearch
	}

	m.found = p.Found
	m.hasSearched = m.searching && !p.More
	m.searching = p.More
	if m.address() == "" && m.isMissing(m.draft.Printer) && slices.ContainsFunc(p.Found, Printer.inNetwork) {
		m.chosenBy = chooseAgain
	}
	return m
}

// isMissing reports whether a finished search of the network has not found a network printer, which
// is written as in a machine file. Such a printer may lack the usual port.
func (m Model) isMissing(config string) bool {
	isFound := slices.ContainsFunc(m.found, func(p Printer) bool {
		return p.Config == config || strings.HasPrefix(p.Config, config+":")
	})
	return m.hasSearched && Printer{Config: config}.inNetwork() && !isFound
}

func (p Printer) inNetwork() bool { return strings.HasPrefix(p.Config, "tcp:") }

func (m Model) address() string { return strings.TrimSpace(m.fields[addressID]) }

// withPrinter puts a printer, written as in a machine file, into the draft.
func (m Model) withPrinter(config string) Model {
	if config == m.draft.Printer {
		return m
	}
	known := Settings{Printer: config, PrinterModel: m.cfg.FromFile.PrinterModel}.or(m.saved)
	m.draft.Printer = config
	m.draft.PrinterModel = known.PrinterModel
	m.draft.ReportsStatus = known.ReportsStatus
	return m
}

// pickPrinter chooses a row of the list. Without a printer the page has nothing more to ask, so the
// next question opens.
func (m Model) pickPrinter(row string) (Model, []Intent) {
	m = m.onTyped(page.Typed{ID: addressID}) // empties the field, and forgets any test
	m = m.withPrinter(row).savePrinter()
	m.chosenBy = byUser
	if row == NoPrinter {
		return m.askAfter(stepChoosePrinter)
	}
	return m.goTo(stepChoosePrinter), nil
}

func (m Model) onChoosePrinter(id string) (Model, []Intent) {
	key, isKey := strings.CutPrefix(id, keyIDPrefix)
	switch {
	case isKey:
		return m.typeKey(addressID, key), nil
	case id == searchID && m.searching:
		return m, nil
	case id == searchID:
		m.searching = true
		m.line = page.StatusLine{}
		return m, []Intent{FindPrinters{Network: true}}
	case id != nextID && id != testID && id != modelID:
		return m, nil
	case m.chosenPrinter() == "":
		return m.warn("settings.line_address"), nil
	}

	if _, problem := hostport.Parse(m.address()); m.address() != "" && !problem.Empty() {
		return m.warn(problem.Key), nil
	}

	m = m.withPrinter(m.chosenPrinter()).savePrinter()
	switch {
	case id == nextID:
		return m.confirmPrinter().askAfter(stepChoosePrinter)
	case id == modelID && m.offersNextModel():
		return m.withNextModel().printTest()
	case id == testID && m.canTest():
		return m.printTest()
	}
	return m, nil
}

// typeKey applies an on-screen key to a field; a kiosk has no keyboard.
func (m Model) typeKey(field, key string) Model {
	text := []rune(m.fields[field])
	switch {
	case key != eraseKey:
		text = append(text, []rune(key)...)
	case len(text) > 0:
		text = text[:len(text)-1]
	}
	return m.onTyped(page.Typed{ID: field, Text: string(text)})
}
