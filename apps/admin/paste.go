//go:build cgo

package main

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strconv"

	"fyne.io/fyne/v2"

	"okienko/apps/admin/clipboard"
	"okienko/apps/admin/flow/content"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

// paste answers content.Paste. Cells come first, because a spreadsheet also offers a picture of them.
func (e *editor) paste(ctx context.Context) {
	var text string
	fyne.DoAndWait(func() { text = fyne.CurrentApp().Clipboard().Content() })
	if page.IsSpreadsheetText(text) {
		e.send(content.Pasted{Cells: text})
		return
	}
	copied, err := clipboard.Read(ctx)
	if err != nil {
		e.log.Warn("the clipboard cannot be read", "error", err)
	}
	e.send(content.Pasted{
		Paths:      copied.Paths,
		Picture:    copied.Picture,
		Text:       text,
		IsTooLarge: errors.Is(err, clipboard.ErrTooLarge),
	})
}

// pastedFolder returns the folder that holds a pasted picture while it is converted. The next start
// removes whatever a crash has left there.
func (e *editor) pastedFolder() string { return filepath.Join(e.data, "manager-pasted") }

// runImport answers content.Import. It rotates a stored picture, imports pasted data by way of a
// temporary file, or imports the named files.
func (e *editor) runImport(ctx context.Context, i content.Import) {
	if i.Rotate.Sum != "" {
		e.send(content.Imported{Tag: i.Tag, Files: []content.ImportedFile{e.rotate(ctx, i.Rotate)}})
		return
	}

	if i.Data != nil {
		path := filepath.Join(e.pastedFolder(), strconv.Itoa(i.Tag), i.Paths[0])
		defer os.RemoveAll(filepath.Dir(path))
		err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, i.Data, 0o600))
		if err != nil {
			e.log.Warn("a pasted picture cannot be stored", "error", err)
			failed := content.ImportedFile{Remarks: []phrase.Text{phrase.T("editor.not_pasted")}}
			e.send(content.Imported{Tag: i.Tag, Files: []content.ImportedFile{failed}})
			return
		}
		i.Paths = []string{path}
	}
	importFiles(ctx, i, e.client.PutFile, e.send)
}
