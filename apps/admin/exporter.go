package main

import (
	"path/filepath"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/saving"
	"okienko/internal/ui/screen"
	"okienko/internal/window/appshell"
)

// save writes a document into the folder that a person has chosen.
func (m *manager) save(s flow.Save) {
	path, err := saveFigures(s)
	if err != nil {
		m.loop.Send(flow.Saved{Why: "figures.line_not_saved"})
		return
	}
	m.loop.Send(flow.Saved{Path: path})
}

func (m *manager) openSaved(path string) {
	if appshell.OpenFile(m.app, path) != nil {
		m.loop.Send(flow.Saved{Path: path, Why: "figures.line_not_opened"})
	}
}

// saveFigures writes a document into the folder that the user typed and returns its path.
func saveFigures(f flow.Save) (string, error) {
	return writeNewFile(appshell.TypedPath(f.Folder), f.Name, f.Format, f.Document, f.Lang)
}

// writeNewFile writes a document to a new file in folder and returns its path. An existing file is
// not overwritten.
func writeNewFile(folder, name, format string, d screen.Document, lang string) (string, error) {
	return writeDocument(saving.Save{Path: filepath.Join(folder, name), Format: saving.Format("." + format), Document: d, Lang: lang}, 0o644)
}
