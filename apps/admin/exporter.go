package main

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"time"

	"okienko/apps/admin/flow"
	"okienko/internal/sheets/report"
	"okienko/internal/sys/durable"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/internal/window/appshell"
	"okienko/office/figures"
)

// queryTimeout is the timeout for a member to compute figures for up to ten years.
const queryTimeout = 20 * time.Second

// count asks a member for figures.
func (m *manager) count(ctx context.Context, q figures.Question) {
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	r, err := m.link.Client().Figures(ctx, q)
	m.loop.Send(flow.Counted{Question: q, Report: r, Why: whyNot(err, "figures.line_no_answer")})
}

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

// print writes a document as a PDF to the temporary directory and opens it.
func (m *manager) print(p flow.Print) {
	path, err := writeNewFile(os.TempDir(), p.Name, "pdf", p.Document, p.Lang)
	if err == nil {
		err = appshell.OpenFile(m.app, path)
	}
	if err != nil {
		m.loop.Send(flow.Saved{Why: "figures.line_not_printed"})
	}
}

// writeNewFile writes a document to a new file in folder and returns its path. An existing file is
// not overwritten.
func writeNewFile(folder, name, format string, d screen.Document, lang string) (string, error) {
	path := unusedPath(filepath.Join(folder, name+"."+format))
	return path, write(path, d, lang, format)
}

func write(path string, d screen.Document, lang, format string) error {
	say := func(t phrase.Text) string { return i18n.Say(lang, t) }
	return durable.Write(path, 0o644, func(w io.Writer) error {
		switch format {
		case "csv":
			return report.CSV(w, d, lang, say)
		case "pdf":
			return report.PDF(w, d, lang, time.Now(), pageOf, say)
		}
		return report.XLSX(w, d, say)
	})
}

// pageOf returns the page footer.
func pageOf(n, of int) phrase.Text {
	return phrase.T("figures.page", "Page", i18n.Number("", n, 0), "Pages", i18n.Number("", of, 0))
}
