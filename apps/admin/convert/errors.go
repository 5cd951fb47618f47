package convert

import (
	"context"
	"errors"
	"io/fs"
	"strconv"

	"okienko/internal/sheets/table"
	"okienko/internal/signage/media"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// failure is an error that explains to the user why a file cannot be used. Its value is a key of
// the text catalogue.
type failure string

const (
	notAFile        failure = "convert.not_a_file"
	emptyFile       failure = "convert.empty"
	tooLarge        failure = "convert.too_large"
	tooSlow         failure = "convert.too_slow"
	unknownFormat   failure = "convert.unknown"
	pasteText       failure = "convert.paste_text"
	saveAsPDF       failure = "convert.save_as_pdf"
	saveAsXLSX      failure = "convert.save_as_xlsx"
	saveAsPNG       failure = "convert.save_as_png"
	archiveFile     failure = "convert.archive"
	lockedFile      failure = "convert.locked"
	damagedFile     failure = "convert.damaged"
	noSubtitles     failure = "convert.no_subtitles"
	phonePicture    failure = "convert.phone_picture"
	needsFFmpeg     failure = "convert.picture_no_ffmpeg"
	damagedPicture  failure = "convert.damaged_picture"
	unusualCMYK     failure = "convert.unusual_cmyk"
	lockedPDF       failure = "convert.locked_pdf"
	damagedPDF      failure = "convert.damaged_pdf"
	soundOnly       failure = "convert.sound_only"
	longFilm        failure = "convert.long_film"
	damagedFilm     failure = "convert.damaged_film"
	noContacts      failure = "convert.no_contacts"
	noEvents        failure = "convert.no_events"
	damagedCalendar failure = "convert.damaged_calendar"
	largeDrawing    failure = "convert.large_drawing"
	largeDocument   failure = "convert.large_document"
	largeSubtitles  failure = "convert.large_subtitles"
	largeCalendar   failure = "convert.large_calendar"
	endlessCalendar failure = "convert.endless_calendar"
)

func (f failure) Error() string { return string(f) }

// failureByCause gives the message that the user reads for an error of another package.
var failureByCause = []struct {
	cause   error
	message failure
}{
	{context.Canceled, "convert.cancelled"},
	{context.DeadlineExceeded, tooSlow},
	{media.ErrTooManyPixels, "convert.many_pixels"},
	{media.ErrNoFFmpeg, "convert.no_ffmpeg"},
	{table.ErrTooLarge, "convert.large_table"},
	{table.ErrWorkbook, saveAsXLSX},
	{table.ErrNoTable, unknownFormat},
	{fs.ErrNotExist, "convert.gone"},
	{fs.ErrPermission, "convert.forbidden"},
}

// fileError names the file that could not be imported.
type fileError struct {
	name  string
	cause error
}

func (e *fileError) Error() string { return "import " + e.name + ": " + e.cause.Error() }
func (e *fileError) Unwrap() error { return e.cause }

// ErrorText returns a message that says why [Import] or [DecodeFile] failed, and what to do.
func ErrorText(err error) phrase.Text {
	var name string
	if failed, ok := errors.AsType[*fileError](err); ok {
		name, err = failed.name, failed.cause
	}

	if f, ok := errors.AsType[failure](err); ok {
		return textWithLimits(string(f), "File", name)
	}
	for _, f := range failureByCause {
		if errors.Is(err, f.cause) {
			return textWithLimits(string(f.message), "File", name)
		}
	}
	return phrase.T("convert.failed", "File", name, "Cause", err.Error())
}

// textWithLimits returns a text of the catalogue, with the limits of package signage as further arguments.
func textWithLimits(key string, pairs ...string) phrase.Text {
	return phrase.T(key, append(pairs,
		"Rows", strconv.Itoa(signage.MaxRows), "Letters", strconv.Itoa(signage.MaxCell),
		"Pages", strconv.Itoa(signage.MaxMedia), "Entries", strconv.Itoa(signage.MaxEntries))...)
}
