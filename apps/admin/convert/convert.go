package convert

import (
	"cmp"
	"context"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"okienko/internal/sheets/table"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// Imported is the content of a file, within the limits of package signage.
type Imported struct {
	Kind  signage.Kind
	Title string      // from the file's name, unless a device has made that up
	Files []Converted // a picture, the pages of a document, or a film and its still
	Data  signage.Data
	Book  table.Workbook // all cells of a spreadsheet, so that the user can choose another reading
	Notes []phrase.Text  // what was left out

	Subtitles []signage.Cue // of a film; a file of subtitles alone has no Kind
	Encoding  string        // in which a text file was read, if the user may choose another
}

// Converted is a file in a format that screens can show with package media.
type Converted struct {
	Bytes         []byte
	Width, Height int
	Millis        int // length of a film
}

// maxBytes limits every file but a film, which is not read into memory.
const maxBytes = 200 << 20

// Import reads a file, which may take minutes. It calls progress, if not nil, on the same
// goroutine. zone applies to a calendar's times that name no zone. [ErrorText] turns its errors
// into messages for the user. If an error wraps a textfile.AmbiguousError, ask for the file's
// encoding, and import it again under [WithEncoding].
func Import(ctx context.Context, path string, zone *time.Location, progress func(done, total int)) (Imported, error) {
	if progress == nil {
		progress = func(int, int) {}
	}

	name := filepath.Base(path)
	imported, err := read(ctx, path, zone, progress)
	if ctx.Err() != nil {
		err = ctx.Err()
	}
	if err != nil {
		return Imported{}, &fileError{name, err}
	}

	imported.Title = titleOf(name)
	imported.Encoding = cmp.Or(encodingOf(ctx), imported.Encoding)
	return imported, nil
}

// deviceName matches the names that cameras, telephones and scanners give their files, such as "IMG
// 20240131 101500" or "Scan0001". Underscores have already become spaces.
var deviceName = regexp.MustCompile(`(?i)^(img|dsc[nf]?|pxl|vid|mov|p|scan|skan|image|received|screenshot|zrzut ekranu|whatsapp (image|video))?` +
	`[ -]?\d{4}([\d .()-]|wa|at|o)*$`)

// titleOf makes a title of a file's name. It returns "" for a name that would tell a reader nothing.
func titleOf(name string) string {
	title := table.CleanCell(strings.ReplaceAll(strings.TrimSuffix(name, filepath.Ext(name)), "_", " "))
	if title == "" || deviceName.MatchString(title) {
		return ""
	}
	first, size := utf8.DecodeRuneInString(title)
	return string(unicode.ToUpper(first)) + title[size:]
}

// read recognises the format of a file and calls the reader for that format.
func read(ctx context.Context, path string, zone *time.Location, progress func(done, total int)) (Imported, error) {
	head, size, err := readHead(path)
	if err != nil {
		return Imported{}, err
	}

	format, err := recognise(head)
	switch {
	case err != nil:
		return Imported{}, err
	case format == filmFormat:
		return readFilm(ctx, path, progress)
	case size > maxBytes:
		return Imported{}, tooLarge
	}

	data, err := os.ReadFile(path)
	if err != nil {
		return Imported{}, err
	}
	switch format {
	case pictureFormat, svgFormat, heifFormat:
		return readPicture(ctx, data)
	case officeFormat:
		return readOfficeFile(ctx, data, progress)
	case subtitlesFormat:
		return readSubtitles(data, encodingOf(ctx))
	case pdfFormat:
		return readPDF(ctx, data, progress)
	case calendarFormat:
		return readCalendar(data, encodingOf(ctx), time.Now().In(zone))
	case contactsFormat:
		return readContacts(data, encodingOf(ctx))
	}

	// The content matches no format. It is probably a table, unless the extension says otherwise.
	switch extension := strings.ToLower(filepath.Ext(path)); {
	case slices.Contains([]string{".srt", ".vtt", ".ass", ".ssa", ".sub", ".sbv"}, extension): // their commas do not make a table
		return readSubtitles(data, encodingOf(ctx))
	case extension == ".doc": // web sites export pages under this extension
		return Imported{}, saveAsPDF
	case extension == ".xls" && rootOf(data).Name.Local != "":
		return Imported{}, saveAsXLSX
	}
	return readTable(ctx, data)
}

// headBytes is how much of a file is read to recognise it. It leaves room for a licence in a
// leading comment.
const headBytes = 64 << 10

// readHead returns the first headBytes of a regular, non-empty file, and the file's size.
func readHead(path string) (head []byte, size int64, err error) {
	info, err := os.Stat(path)
	switch {
	case err != nil:
		return nil, 0, err
	case !info.Mode().IsRegular():
		return nil, 0, notAFile
	case info.Size() == 0:
		return nil, 0, emptyFile
	}

	file, err := os.Open(path)
	if err != nil {
		return nil, 0, err
	}
	defer file.Close()
	head, err = io.ReadAll(io.LimitReader(file, headBytes))
	return head, info.Size(), err
}
