package keycopy

import (
	"okienko/internal/status/printjob"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// Instead of copying the key by hand, the user can print a sheet (print.go) or save it to a file.
// Whoever reads that file can decrypt the office's data, so it is written only where the user has
// chosen. It may be the only copy, so it is deleted only on a confirmed request.

// Intent is a side effect that [Model.Update] requests. Package keysheet executes all but
// page.ChooseFile.
type Intent = any

// Sheet is what is printed or saved.
type Sheet struct{ Key, Office, Lang string }

// Save asks to write a sheet to the file that the user has chosen.
type Save struct {
	Sheet Sheet
	Path  string
}

// Saved is the result of Save. Path is empty if the sheet could not be written.
type Saved struct{ Path string }

// Delete asks to delete the saved file.
type Delete struct{ Path string }

// Deleted is the result of Delete.
type Deleted struct{ Failed bool }

// The IDs of the buttons. SaveID also identifies the file dialog.
const (
	PrintID  = "print_sheet"
	SaveID   = "save"
	DeleteID = "delete_sheet" // asks whether to delete the file, and then withdraws the question

	DeleteNowID = "delete_sheet_now"
)

// savedFile is the state of the sheet's file.
type savedFile struct {
	path   string          // empty while there is no file
	result page.StatusLine // of a failed save, or of a deletion

	asksToDelete bool
}

// Update handles the input to the sheet's controls and the results of their intents, and ignores
// other messages. The sheet names the office, and is in the language lang.
func (m Model) Update(msg any, office, lang string) (Model, []Intent) {
	sheet := Sheet{Key: m.Key, Office: office, Lang: lang}
	switch msg := msg.(type) {
	case page.Pressed:
		return m.onPressed(msg.ID, sheet)
	case page.FileChosen:
		if msg.ID == SaveID && m.Key != "" {
			return m, []Intent{Save{Sheet: sheet, Path: msg.Path}}
		}
	case Saved:
		m.file = savedFile{path: msg.Path}
		if msg.Path == "" {
			m.file.result = page.Warn("welcome.line_not_saved")
		}
	case Deleted:
		if msg.Failed {
			m.file.result = page.Warn("welcome.line_not_deleted")
		} else {
			m.file = savedFile{result: page.StatusLine{Text: phrase.T("welcome.line_deleted")}}
		}
	case PrintersListed:
		m.printing.OnListed(printjob.Printers(msg))
	case JobChanged:
		if msg.Key == m.Key { // a job may outlive the key that it prints
			m.printing.OnReport(msg.Report)
		}
	}
	return m, nil
}

func (m Model) onPressed(id string, sheet Sheet) (Model, []Intent) {
	switch {
	case id == SaveID:
		// No name is proposed, so that Enter alone does not leave the key on this computer.
		return m, []Intent{page.ChooseFile{
			ID:      SaveID,
			Purpose: page.SaveFile,
			Title:   phrase.T("welcome.save_where"),
			Endings: []string{".pdf"},
		}}
	case id == DeleteID && m.file.path != "":
		m.file.asksToDelete = !m.file.asksToDelete
		return m, nil
	case id == DeleteNowID && m.file.asksToDelete:
		m.file.asksToDelete = false
		return m, []Intent{Delete{Path: m.file.path}}
	}
	intents := m.printing.OnPressed(id, func(printer string) Intent { return Print{Sheet: sheet, Printer: printer} })
	return m, intents
}

// sheetBlocks offer to print or save the sheet, and report the results.
func (m Model) sheetBlocks(lang string) []page.Block {
	printButton := page.Button(PrintID, phrase.T("welcome.do_print_key"), "printer")
	printButton.Off = m.printing.IsUnderWay()
	buttons := []screen.Item{printButton}
	if m.file.path == "" { // a second file would be one more to look after
		buttons = append(buttons, page.Button(SaveID, phrase.T("welcome.do_save_key"), "document"))
	}

	all := []page.Block{{Kind: page.Actions, ID: "sheet_actions", Items: buttons}}
	all = append(all, m.printing.Blocks(lang)...)
	return append(all, m.FileBlocks()...)
}

// FileBlocks say where the sheet is saved, if it is, and offer to delete the file.
func (m Model) FileBlocks() (all []page.Block) {
	if m.file.path != "" {
		all = m.file.blocks()
	}
	if r := m.file.result; !r.Text.Empty() {
		all = append(all, page.Block{Kind: page.Note, ID: r.Text.Key, Severity: r.Severity, Text: r.Text})
	}
	return all
}

// blocks describe an existing file. While they ask whether to delete it, the button that has asked
// keeps the file, so that a second Enter or a double click deletes nothing.
func (f savedFile) blocks() []page.Block {
	note := page.Block{
		Kind:     page.Note,
		ID:       "sheet",
		Severity: page.Warning,
		Text:     phrase.T("welcome.sheet_left"),
		Hint:     phrase.Literal(f.path),
		Items:    []screen.Item{page.Button(DeleteID, phrase.T("welcome.do_delete_sheet"), "")},
	}
	if !f.asksToDelete {
		return []page.Block{note}
	}

	note.Text = phrase.T("welcome.ask_delete_sheet")
	note.Items[0].Label = phrase.T("welcome.do_keep_sheet")
	confirm := page.Button(DeleteNowID, phrase.T("welcome.do_delete_sheet_now"), "warning")
	return []page.Block{note, {Kind: page.Actions, ID: "sheet_deletion", Items: []screen.Item{confirm}}}
}

// WithoutKey forgets the key once it is on paper, and remembers only its saved file.
func (m Model) WithoutKey() Model { return Model{file: savedFile{path: m.file.path}} }
