package content

import (
	"image"
	"time"

	"okienko/internal/sheets/table"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Msg is an input to Update: a message of package feed or page, or one of the types below.
type Msg = any

// Intent is a side effect that Update requests: feed.Send, page.ChooseFile, section.Open,
// section.OpenCalendarEntry, [SaveDrafts], [PrepareImports], [Import], [StopImport], [CheckFiles],
// [Paste], [DrawPreview] or [DrawThumbs].
type Intent = any

// SaveDrafts asks to store the unsaved drafts on this computer, for [Config] at the next start.
type SaveDrafts struct{ Drafts Drafts }

// FilesDropped reports files that were dropped on the window.
type FilesDropped struct{ Paths []string }

// PrepareImports asks to get the reader of PDF files ready in the background. It has no result.
type PrepareImports struct{}

// Import asks to convert files, or the pictures in folders, and to upload their pictures to the
// office. It ends an earlier import. The results are any number of [Progress] messages, and then
// [Imported].
type Import struct {
	Tag    int // repeated in the results
	Paths  []string
	Zone   *time.Location // the office's time zone
	Lang   string         // the office's language
	Data   []byte         // a pasted picture; the one path is then only a name
	Rotate signage.File   // a stored picture to rotate clockwise; the path is only a name here too

	Encodings map[string]string // by path; chosen by the user

	replaces bool // see importState
	isApart  bool // the files become new items, even if the edited item could take them
}

// StopImport ends the Import under way.
type StopImport struct{}

// Progress reports how far an Import has come with one file.
type Progress struct {
	Tag     int
	Name    string
	Percent int
}

// Imported is the result of Import.
type Imported struct {
	Tag   int
	Files []ImportedFile
}

// ImportedFile is what one file holds, or why it was refused.
type ImportedFile struct {
	Name    string
	Kind    signage.Kind // empty if it was refused
	Title   string
	Media   []signage.Media
	Data    signage.Data
	Book    table.Workbook // the cells of a table's file
	Remarks []phrase.Text

	Subtitles []signage.Cue // of a film; a file of subtitles alone has no Kind

	// These let the user choose the encoding of a text file that is not UTF-8.
	Path     string
	Encoding string // in which it was read
	Sample   []byte // a few of its words, if it cannot be read until she has chosen

	pastedLines string // for pasted cells whose heading must not become the title: all that was pasted
}

// CheckFiles asks which files the office lacks. The result is FilesChecked.
type CheckFiles struct {
	Files []signage.File
	Renew []signage.File // to upload again first
}

// FilesChecked is the result of CheckFiles.
type FilesChecked struct {
	Missing []signage.File
	Failed  bool // no member has answered
	Renewed bool
}

// DrawPreview asks for a preview. Only the newest request matters. The result is [PreviewDrawn]. A
// request with neither Slide nor File asks only to forget the pictures of the last request.
type DrawPreview struct {
	Tag int
	plan.Days
	Zone   *time.Location
	Now    queue.Moment
	Screen signage.Screen
	Slide  *signage.Slide // nil if File is set
	File   signage.File   // a picture to show as it is
	Others []ScreenSlides // the same slide on screens of other shapes
	Checks []ScreenSlides // all the item's slides, to be checked for legibility
}

// ScreenSlides is an item's slides on a screen.
type ScreenSlides struct {
	Screen signage.Screen
	Slides []signage.Slide
}

// PreviewDrawn is the result of DrawPreview.
type PreviewDrawn struct {
	Tag      int
	Image    image.Image // nil if a picture is not available
	Others   map[signage.ScreenID]image.Image
	Problems []LegibilityProblem
}

// LegibilityProblem is something that would not be legible on a screen.
type LegibilityProblem struct {
	Screen signage.ScreenID
	Text   phrase.Text
}
