package convert

import (
	"bytes"
	"context"
	"encoding/gob"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"time"

	"okienko/internal/sys/subprocess"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

const pdfTimeout = 5 * time.Minute

// pageReport is what the rendering process (pdf_render.go) sends for each page, or once to report a
// failure. It is encoded with gob, so its fields must keep their names.
type pageReport struct {
	Pages  int // of the whole document
	Page   Converted
	Unsure bool // letters may be missing on the page
	Fault  failure
}

// rendererCommand returns a child process for a job, which is a copy of this program. PDFium cannot
// be interrupted, and while it runs it holds up the garbage collector, and so the window. A process
// can be killed, and returns its memory.
func rendererCommand(ctx context.Context, job string) (*exec.Cmd, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	cmd := subprocess.Command(ctx, self)
	cmd.Env = append(os.Environ(), rendererVariable+"="+job)
	return cmd, nil
}

// PreparePDF does the work that would otherwise delay the user's first PDF by several seconds. The
// result is kept on disk, so later calls take a fraction of a second. [Import] may run meanwhile,
// and works even if PreparePDF fails.
func PreparePDF(ctx context.Context) error {
	cmd, err := rendererCommand(ctx, prepareJob)
	if err != nil {
		return err
	}
	if output, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("compile PDFium: %w: %s", err, lastLine(string(output)))
	}
	return nil
}

// readPDF renders the pages in a child process.
func readPDF(ctx context.Context, data []byte, progress func(done, total int)) (Imported, error) {
	ctx, stop := context.WithTimeout(ctx, pdfTimeout)
	defer stop()
	cmd, err := rendererCommand(ctx, drawJob)
	if err != nil {
		return Imported{}, err
	}

	cmd.Stdin = bytes.NewReader(data)
	reports, err := cmd.StdoutPipe()
	err = errors.Join(err, cmd.Start())
	if err != nil {
		return Imported{}, err
	}

	imported, err := collectPages(gob.NewDecoder(reports), progress)
	if ctx.Err() != nil {
		err = ctx.Err()
	}
	stop()
	_ = cmd.Wait() // the reports have already given the result
	return imported, err
}

// collectPages reads reports until it has all pages, or as many as an item may have.
func collectPages(reports *gob.Decoder, progress func(done, total int)) (Imported, error) {
	imported := Imported{Kind: signage.Document}
	unsure := false
	for {
		var report pageReport
		if err := reports.Decode(&report); err != nil {
			return Imported{}, fmt.Errorf("%w: %w", damagedPDF, err)
		}
		if report.Fault != "" {
			return Imported{}, report.Fault
		}

		imported.Files = append(imported.Files, report.Page)
		unsure = unsure || report.Unsure
		total := min(report.Pages, signage.MaxMedia)
		progress(len(imported.Files), total)
		if len(imported.Files) < total {
			continue
		}

		if report.Pages > total {
			imported.Notes = append(imported.Notes, textWithLimits("convert.note_pages"))
		}
		if unsure {
			imported.Notes = append(imported.Notes, phrase.T("convert.note_fonts"))
		}
		return imported, nil
	}
}
