package convert

import (
	"encoding/gob"
	"errors"
	"fmt"
	"image"
	"io"
	"os"
	"time"
	"unicode"

	"github.com/klippa-app/go-pdfium"
	"github.com/klippa-app/go-pdfium/enums"
	pdferrors "github.com/klippa-app/go-pdfium/errors"
	"github.com/klippa-app/go-pdfium/requests"

	"okienko/internal/signage/media"
	"okienko/office/signage"
)

// This file is the child process that readPDF starts. It renders pages with PDFium, which runs as
// WebAssembly, and writes a [pageReport] for each to standard output.

// rendererVariable is the environment variable that makes a program do one of the jobs below and
// then exit.
const rendererVariable = "OKIENKO_DRAW_PDF"

const (
	drawJob    = "1"       // render the PDF on standard input
	prepareJob = "prepare" // only fill the cache of compiled code
)

const pageSide = 2560 // pixels on the longer side of what is shown of a page

// The drawing process starts here, and not by a call in main. A program that forgot that call would
// open a second window instead of drawing the PDF.
func init() {
	job := os.Getenv(rendererVariable)
	if job == "" {
		return
	}
	time.AfterFunc(2*pdfTimeout, func() { os.Exit(1) }) // in case the parent is gone, and cannot end it

	if job == prepareJob {
		if _, err := loadCachedPDFium(); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		os.Exit(0)
	}

	reports := gob.NewEncoder(os.Stdout)
	err := drawPages(os.Stdin, reports)
	if errors.Is(err, pdferrors.ErrPassword) || errors.Is(err, pdferrors.ErrSecurity) {
		_ = reports.Encode(pageReport{Fault: lockedPDF})
	} else if err != nil {
		_ = reports.Encode(pageReport{Fault: damagedPDF})
	}
	os.Exit(0)
}

// drawPages renders the PDF in input and reports each page. It does not release PDFium or the
// document, since the process ends afterwards.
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

	// The first pass renders all pages small, to find their ink.
	var pages []requests.Page
	var inks []inkMap
	for i := range min(count.PageCount, signage.MaxMedia) {
		page := requests.Page{ByIndex: &requests.PageByIndex{Document: opened.Document, Index: i}}
		survey, err := drawPage(engine, page, surveySide, copyWhole)
		if err != nil {
			return err
		}
		pages = append(pages, page)
		inks = append(inks, findInk(survey, !hasVisibleText(engine, page)))
	}

	// The second pass renders each page at the size that its trim needs.
	for i, t := range trimsOf(inks) {
		trimmed, err := drawPage(engine, pages[i], t.side(), t.cut)
		if err != nil {
			return err
		}
		picture, err := encode(media.Shrink(trimmed, fit(trimmed.Rect.Size())), false)
		if err != nil {
			return err
		}
		report := pageReport{Pages: count.PageCount, Page: picture, Unsure: lacksFonts(engine, pages[i])}
		if err := reports.Encode(report); err != nil {
			return err
		}
	}
	return nil
}

// drawPage renders a page on white, with side pixels on its longer side. copyOut must copy the part
// to return out of PDFium's memory, which is freed afterwards.
func drawPage(engine pdfium.Pdfium, page requests.Page, side int, copyOut func(image.Image) *image.RGBA) (*image.RGBA, error) {
	drawn, err := engine.RenderPageInPixels(&requests.RenderPageInPixels{
		Page:        page,
		Width:       side,
		Height:      side,
		RenderFlags: enums.FPDF_RENDER_FLAG_ANNOT, // stamps and signatures
		RenderForm:  true,                         // what was typed into fields
		Document:    &page.ByIndex.Document,
	})
	if err != nil {
		return nil, err
	}
	defer drawn.Cleanup()

	pixels, isRGBA := drawn.Result.RenderedImage.(*image.RGBA)
	if !isRGBA {
		return nil, errors.New("PDFium drew the page without colours")
	}
	// PDFium's alpha is not premultiplied.
	picture := &image.NRGBA{Pix: pixels.Pix, Stride: pixels.Stride, Rect: pixels.Rect}
	return onWhite(copyOut(picture)), nil
}

func copyWhole(page image.Image) *image.RGBA { return media.Shrink(page, page.Bounds().Size()) }

// hasVisibleText reports whether a page shows any text. It is false for a scan, even if a program
// has recognised the words and added them as hidden text.
func hasVisibleText(engine pdfium.Pdfium, page requests.Page) bool {
	return hasLetter(engine, page, func(letter rune, at *requests.FPDFText_GetTextObject) bool {
		object, err := engine.FPDFText_GetTextObject(at)
		if err != nil || unicode.IsSpace(letter) {
			return false
		}
		mode, err := engine.FPDFTextObj_GetTextRenderMode(&requests.FPDFTextObj_GetTextRenderMode{PageObject: object.TextObject})
		return err == nil && mode.TextRenderMode != enums.FPDF_TEXTRENDERMODE_INVISIBLE
	})
}

// lacksFonts reports whether a page has letters such as ż in a font that the document does not
// embed. PDFium's substitute fonts leave gaps for such letters.
func lacksFonts(engine pdfium.Pdfium, page requests.Page) bool {
	return hasLetter(engine, page, func(letter rune, at *requests.FPDFText_GetTextObject) bool {
		return letter > unicode.MaxLatin1 && unicode.IsLetter(letter) && isSubstituted(engine, at)
	})
}

// hasLetter reports whether any character of a page's text matches.
func hasLetter(engine pdfium.Pdfium, page requests.Page, matches func(letter rune, at *requests.FPDFText_GetTextObject) bool) bool {
	text, err := engine.FPDFText_LoadPage(&requests.FPDFText_LoadPage{Page: page})
	if err != nil {
		return false
	}
	defer engine.FPDFText_ClosePage(&requests.FPDFText_ClosePage{TextPage: text.TextPage})

	count, err := engine.FPDFText_CountChars(&requests.FPDFText_CountChars{TextPage: text.TextPage})
	if err != nil {
		return false
	}
	for i := range count.Count {
		letter, err := engine.FPDFText_GetUnicode(&requests.FPDFText_GetUnicode{TextPage: text.TextPage, Index: i})
		if err == nil && matches(rune(letter.Unicode), &requests.FPDFText_GetTextObject{TextPage: text.TextPage, Index: i}) {
			return true
		}
	}
	return false
}

// isSubstituted reports whether the font of a letter is known not to be embedded.
func isSubstituted(engine pdfium.Pdfium, letter *requests.FPDFText_GetTextObject) bool {
	object, err := engine.FPDFText_GetTextObject(letter)
	if err != nil {
		return false
	}
	font, err := engine.FPDFTextObj_GetFont(&requests.FPDFTextObj_GetFont{PageObject: object.TextObject})
	if err != nil {
		return false
	}
	embedding, err := engine.FPDFFont_GetIsEmbedded(&requests.FPDFFont_GetIsEmbedded{Font: font.Font})
	return err == nil && !embedding.IsEmbedded
}
