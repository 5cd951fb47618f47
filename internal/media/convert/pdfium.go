package convert

import (
	"encoding/gob"
	"errors"
	"image"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"time"

	"github.com/klippa-app/go-pdfium"
	"github.com/klippa-app/go-pdfium/enums"
	pdferrors "github.com/klippa-app/go-pdfium/errors"
	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"
	"github.com/klippa-app/go-pdfium/webassembly"
	"github.com/tetratelabs/wazero"

	"okienko/office/signage"
)

// drawerVariable in its environment makes a program draw the PDF on its standard input, and nothing else.
const drawerVariable = "OKIENKO_DRAW_PDF"

const (
	pageSide  = 2560 // pixels, at most
	pdfMemory = 1 << 30
)

// This is no call in main, so that no program that imports a PDF can start a second window instead.
func init() {
	if os.Getenv(drawerVariable) == "" {
		return
	}
	time.AfterFunc(2*maxPDFWork, func() { os.Exit(1) }) // nobody is left to end it
	reports := gob.NewEncoder(os.Stdout)
	if err := drawPages(os.Stdin, reports); errors.Is(err, pdferrors.ErrPassword) || errors.Is(err, pdferrors.ErrSecurity) {
		_ = reports.Encode(pageReport{Fault: lockedPDF})
	} else if err != nil {
		_ = reports.Encode(pageReport{Fault: damagedPDF})
	}
	os.Exit(0)
}

// drawPages releases only what each page takes, since its process ends afterwards.
func drawPages(input io.Reader, reports *gob.Encoder) error {
	data, err := io.ReadAll(input)
	if err != nil {
		return err
	}
	engine, err := startPDFium()
	if err != nil {
		return err
	}
	opened, err := engine.OpenDocument(&requests.OpenDocument{File: &data})
	if err != nil {
		return err
	}
	count, err := engine.FPDF_GetPageCount(&requests.FPDF_GetPageCount{Document: opened.Document})
	if err != nil {
		return err
	}
	for i := range min(count.PageCount, signage.MaxMedia) {
		page, err := drawPage(engine, opened.Document, i)
		if err != nil {
			return err
		}
		if err := reports.Encode(pageReport{Pages: count.PageCount, Page: page}); err != nil {
			return err
		}
	}
	return nil
}

func drawPage(engine pdfium.Pdfium, document references.FPDF_DOCUMENT, index int) (Converted, error) {
	drawn, err := engine.RenderPageInPixels(&requests.RenderPageInPixels{
		Page:  requests.Page{ByIndex: &requests.PageByIndex{Document: document, Index: index}},
		Width: pageSide, Height: pageSide,
		RenderFlags: enums.FPDF_RENDER_FLAG_ANNOT, // stamps and signatures
		RenderForm:  true, Document: &document,    // what was typed into fields
	})
	if err != nil {
		return Converted{}, err
	}
	defer drawn.Cleanup()
	// PDFium's alpha is not premultiplied.
	page := &image.NRGBA{Pix: drawn.Result.Image.Pix, Stride: drawn.Result.Image.Stride, Rect: drawn.Result.Image.Rect}
	return encode(shrink(page, fit(page.Rect.Size())), false)
}

// startPDFium lets PDFium see no file but the system's fonts, which documents may name without holding
// them. Compiling it takes seconds, so the result is kept for the next time.
func startPDFium() (pdfium.Pdfium, error) {
	const memoryPage, fontsInside = 64 << 10, "/usr/share/fonts"
	config := wazero.NewRuntimeConfig().WithMemoryLimitPages(pdfMemory / memoryPage)
	fonts := fontsInside
	if runtime.GOOS == "windows" {
		fonts = filepath.Join(os.Getenv("SystemRoot"), "Fonts")
	}
	start := func(config wazero.RuntimeConfig) (pdfium.Pool, error) {
		return webassembly.Init(webassembly.Config{
			MaxTotal: 1, RuntimeConfig: config, Stdout: io.Discard, Stderr: io.Discard,
			FSConfig: wazero.NewFSConfig().WithReadOnlyDirMount(fonts, fontsInside),
		})
	}
	pool, err := start(cached(config))
	if err != nil {
		pool, err = start(config) // the cache is damaged, or its disk full
	}
	if err != nil {
		return nil, err
	}
	return pool.GetInstance(maxPDFWork)
}

func cached(config wazero.RuntimeConfig) wazero.RuntimeConfig {
	folder, err := os.UserCacheDir()
	if err != nil {
		return config
	}
	cache, err := wazero.NewCompilationCacheWithDir(filepath.Join(folder, "okienko", "pdf"))
	if err != nil {
		return config
	}
	return config.WithCompilationCache(cache)
}
