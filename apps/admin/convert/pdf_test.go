package convert

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"codeberg.org/go-pdf/fpdf"

	"okienko/office/signage"
)

// document returns narrow pages, which are drawn quickly, with red at the top and a black letter below.
func document(pages int, prepare func(*fpdf.Fpdf)) []byte {
	pdf := fpdf.NewCustom(&fpdf.InitType{UnitStr: "pt", Size: fpdf.SizeType{Wd: 20, Ht: 640}})
	prepare(pdf)
	pdf.SetFont("Helvetica", "B", 40)
	for range pages {
		pdf.AddPage()
		pdf.SetFillColor(255, 0, 0)
		pdf.Rect(0, 0, 20, 20, "F")
		pdf.Rect(18, 0, 1, 640, "F") // so that there is no blank paper to trim
		pdf.Text(4.5, 100, "Iz")
	}
	var file bytes.Buffer
	return must(&file, pdf.Output(&file)).Bytes()
}

func plain(*fpdf.Fpdf) {}

func TestPagesBecomePictures(t *testing.T) {
	var last string
	data := document(signage.MaxMedia+1, func(pdf *fpdf.Fpdf) { pdf.SetProtection(0, "", "owner") })
	got, err := Import(t.Context(), save(t, "plakat", data), time.UTC, func(done, total int) { last = fmt.Sprint(done, "/", total) })
	if err != nil || got.Kind != signage.Document || len(got.Files) != signage.MaxMedia || notes(got) != "pages" || last != "40/40" {
		t.Fatalf("got %d pages, notes %q, progress %s and error %v, want all 40 pages and the note on pages", len(got.Files), notes(got), last, err)
	}
	page := decoded(t, got.Files[signage.MaxMedia-1])
	if page.Bounds().Dy() != pageSide || !near(page.At(40, 40), red) || !near(page.At(40, 350), black) || !near(page.At(40, 2000), white) {
		t.Errorf("got %v with %v, %v and %v, want a full upright page with red, black and white", page.Bounds(), page.At(40, 40), page.At(40, 350), page.At(40, 2000))
	}
}

func TestARotatedPageIsShownAsInAReader(t *testing.T) {
	data := bytes.Replace(document(1, plain), []byte("/Type /Page\n"), []byte("/Type /Page /Rotate 90\n"), 1)
	got := imported(t, data)
	if page := decoded(t, got.Files[0]); page.Bounds().Dx() != pageSide || !near(page.At(pageSide-40, 40), red) || notes(got) != "" {
		t.Errorf("got %v and notes %q, want a full landscape page with red at its right, and no notes", page.Bounds(), notes(got))
	}
}

func TestLettersWithoutTheirFontAreNoted(t *testing.T) {
	data := bytes.Replace(document(1, plain), []byte("/WinAnsiEncoding"), []byte("<</Differences[122/zdotaccent]>>"), 1)
	if got := imported(t, data); notes(got) != "fonts" {
		t.Errorf("got notes %q, want fonts", notes(got))
	}
}

func TestDocumentsThatCannotBeDrawn(t *testing.T) {
	for want, data := range map[failure][]byte{
		lockedPDF:  document(1, func(pdf *fpdf.Fpdf) { pdf.SetProtection(0, "secret", "owner") }),
		damagedPDF: document(1, plain)[:60],
	} {
		_, err := Import(t.Context(), save(t, "a.pdf", data), time.UTC, nil)
		refused(t, err, "a.pdf", want)
	}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	_, err := Import(ctx, save(t, "a.pdf", document(signage.MaxMedia, plain)), time.UTC, func(int, int) { stop() })
	refused(t, err, "a.pdf", "convert.cancelled")
}

// useEmptyCache gives the rendering processes an empty cache folder, and returns a function that
// describes the one file in it.
func useEmptyCache(t *testing.T) (cached func() (path string, info os.FileInfo)) {
	for _, variable := range []string{"XDG_CACHE_HOME", "LocalAppData", "HOME"} {
		t.Setenv(variable, t.TempDir())
	}
	return func() (string, os.FileInfo) {
		t.Helper()
		paths := must(filepath.Glob(filepath.Join(must(os.UserCacheDir()), "okienko", "pdf", "*", "*")))
		if len(paths) != 1 {
			t.Fatalf("the cache holds %q, want one file", paths)
		}
		return paths[0], must(os.Stat(paths[0]))
	}
}

func TestPDFiumIsCompiledOnce(t *testing.T) {
	cached := useEmptyCache(t)

	// Two windows prepare, and the user chooses a file meanwhile.
	results := make(chan error, 3)
	path := save(t, "a.pdf", document(1, plain))
	go func() { results <- PreparePDF(t.Context()) }()
	go func() { results <- PreparePDF(t.Context()) }()
	go func() {
		_, err := Import(t.Context(), path, time.UTC, nil)
		results <- err
	}()
	firstErr := <-results
	file, first := cached()
	if err := errors.Join(firstErr, <-results, <-results); err != nil {
		t.Fatal(err)
	}
	if _, last := cached(); !os.SameFile(first, last) || !first.ModTime().Equal(last.ModTime()) {
		t.Error("a second process has filled the cache again, want it to use the first one's result")
	}

	// A damaged cache is reported and removed, so that the next process fills it again.
	if err := os.Truncate(file, 100); err != nil {
		t.Fatal(err)
	}
	err := PreparePDF(t.Context())
	if _, statErr := os.Stat(file); err == nil || statErr == nil {
		t.Errorf("got error %v and file error %v, want the damaged cache reported and removed", err, statErr)
	}
}
