package convert

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"

	"github.com/richardlehane/mscfb"

	"okienko/internal/text/phrase"
)

// Files of office programs are converted by LibreOffice: workbooks to XLSX, which package table
// reads, and everything else to PDF. This file tells their kinds apart and chooses the conversion.

// officeFile is a kind of file that office programs save, written as its usual extension. A leading
// "f", as in "fodt", means flat OpenDocument: a single XML file instead of a ZIP archive.
type officeFile string

func (f officeFile) isWorkbook() bool {
	return slices.Contains([]officeFile{"xlsx", "xlsb", "xls", "ods", "fods", "xml"}, f)
}

// mainParts identifies Microsoft's files by the name of their main part. It covers both ZIP
// archives and the older compound files.
var mainParts = map[string]officeFile{
	"xl/workbook.xml":      "xlsx",
	"xl/workbook.bin":      "xlsb",
	"word/document.xml":    "docx",
	"word/document2.xml":   "docx",
	"ppt/presentation.xml": "pptx",
	"Workbook":             "xls",
	"Book":                 "xls",
	"WordDocument":         "doc",
	"PowerPoint Document":  "ppt",
	"Quill":                "pub",
}

var (
	// openDocumentType matches a media type such as "application/vnd.oasis.opendocument.text". Its
	// group is a key of openDocumentFiles.
	openDocumentType  = regexp.MustCompile(`application/vnd\.oasis\.opendocument\.(text|spreadsheet|presentation|graphics)`)
	openDocumentFiles = map[string]officeFile{"text": "odt", "spreadsheet": "ods", "presentation": "odp", "graphics": "odg"}
)

// readOfficeFile reads a workbook as a table, and anything else as pages.
func readOfficeFile(ctx context.Context, data []byte, progress func(done, total int)) (Imported, error) {
	kind, err := officeFileOf(data)
	if err != nil {
		return Imported{}, err
	}

	if kind.isWorkbook() {
		data, err = ToXLSX(ctx, data)
		if err != nil {
			return Imported{}, err
		}
		return readTable(ctx, data)
	}

	final, err := finalText(ctx, data, kind)
	if err != nil {
		return Imported{}, withAdvice(err, pasteText)
	}
	hasTrackedChanges := final != nil
	if hasTrackedChanges {
		data, kind = final, "fodt"
	}

	data, err = libreOffice(ctx, data, string(kind), "pdf")
	if err != nil {
		return Imported{}, withAdvice(err, saveAsPDF)
	}
	imported, err := readPDF(ctx, data, progress)
	if hasTrackedChanges {
		imported.Notes = append(imported.Notes, phrase.T("convert.note_changes"))
	}
	if kind == "ppt" || kind == "pptx" || kind == "odp" || kind == "fodp" {
		imported.Notes = append(imported.Notes, phrase.T("convert.note_presentation"))
	}
	return imported, err
}

// showsChanges matches the setting that shows tracked changes, such as `config:name="ShowChanges"
// config:type="boolean">true`. Its group is everything before the value.
var showsChanges = regexp.MustCompile(`(config:name="Show(?:Redline)?Changes"[^>]*>)(?:true|false)`)

// finalText returns a text document as flat OpenDocument that hides its tracked changes, or nil if it has none.
// LibreOffice prints deleted words unless the document itself says otherwise, and only this format has a setting for that.
func finalText(ctx context.Context, data []byte, kind officeFile) ([]byte, error) {
	if !slices.Contains([]officeFile{"docx", "doc", "rtf", "odt", "fodt"}, kind) {
		return nil, nil
	}

	flat, err := libreOffice(ctx, data, string(kind), "fodt")
	if err != nil || !bytes.Contains(flat, []byte("<text:changed-region")) {
		return nil, err
	}

	if !showsChanges.Match(flat) {
		return nil, errors.New("this LibreOffice cannot hide tracked changes")
	}
	return showsChanges.ReplaceAll(flat, []byte("${1}false")), nil
}

// ToXLSX converts a workbook of another format, such as XLS or ODS, to XLSX. It returns any other
// file unchanged.
func ToXLSX(ctx context.Context, data []byte) ([]byte, error) {
	kind, _ := officeFileOf(data)
	if !kind.isWorkbook() || kind == "xlsx" {
		return data, nil
	}
	data, err := libreOffice(ctx, data, string(kind), "xlsx")
	if err == nil && mayHaveLostScale(data) {
		return nil, saveAsXLSX
	}
	return data, withAdvice(err, saveAsXLSX)
}

// thousandsCalledMillions matches a number format that ends its digits with one comma, and then
// says "mln", "mld" or "mili…", such as `formatCode="0.0,&quot; mln`.
var thousandsCalledMillions = regexp.MustCompile(`formatCode="[^"]*[0#],([^0#,";]|&quot;)*(?i:ml[nd]|mili)`)

// mayHaveLostScale reports whether a converted workbook shows a bug of LibreOffice in Polish.
// LibreOffice writes the format 0.0,," mln" with one comma, which shows a thousand times as much.
func mayHaveLostScale(workbook []byte) bool {
	archive, err := zip.NewReader(bytes.NewReader(workbook), int64(len(workbook)))
	return err == nil && thousandsCalledMillions.Match(readPartHead(archive, "xl/styles.xml"))
}

// readPartHead returns the beginning of a file in an archive, or nil.
func readPartHead(archive *zip.Reader, name string) (text []byte) {
	const maxHeadBytes = 64 << 10
	if part, err := archive.Open(name); err == nil {
		text, _ = io.ReadAll(io.LimitReader(part, maxHeadBytes))
		part.Close()
	}
	return text
}

// withAdvice wraps the error of a failed conversion with advice on what the user can do instead. It
// returns nil, cancellations and largeDocument, which has its own advice, unchanged.
func withAdvice(err error, advice failure) error {
	if err == nil || errors.Is(err, context.Canceled) || errors.Is(err, largeDocument) {
		return err
	}
	return fmt.Errorf("%w: %w", advice, err)
}

// officeFileOf identifies a file by its content: a ZIP archive, a compound file, RTF or flat XML.
func officeFileOf(data []byte) (officeFile, error) {
	switch {
	case bytes.HasPrefix(data, []byte("PK")):
		return zippedFileOf(data)
	case bytes.HasPrefix(data, []byte("\xd0\xcf")):
		return compoundFileOf(data)
	case bytes.HasPrefix(data, []byte(`{\rtf`)):
		return "rtf", nil
	}

	switch root := rootOf(data); root.Name.Local {
	case "Workbook":
		return "xml", nil // Excel 2003's XML format
	case "document":
		if m := openDocumentType.FindStringSubmatch(attribute(root, "mimetype")); m != nil {
			return "f" + openDocumentFiles[m[1]], nil // flat OpenDocument
		}
	}
	return "", unknownFormat
}

// zippedFileOf identifies a ZIP archive by the files in it.
func zippedFileOf(data []byte) (officeFile, error) {
	archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		return "", fmt.Errorf("%w: %w", damagedFile, err)
	}

	for name, kind := range mainParts {
		if part, err := archive.Open(name); err == nil {
			return kind, part.Close()
		}
	}

	switch m := openDocumentType.FindSubmatch(readPartHead(archive, "mimetype")); {
	case m == nil && readPartHead(archive, "_rels/.rels") != nil:
		// This is Microsoft's format with an unusual main part. If it is a workbook, the reader of tables can still open it.
		return "xlsx", nil
	case m == nil && readPartHead(archive, "Index/Document.iwa") != nil: // from Keynote or Pages
		return "", saveAsPDF
	case m == nil:
		return "", archiveFile
	case bytes.Contains(readPartHead(archive, "META-INF/manifest.xml"), []byte("encryption-data")):
		return "", lockedFile
	default:
		return openDocumentFiles[string(m[1])], nil
	}
}

// compoundFileOf identifies a compound file, the container of Microsoft Office before 2007.
func compoundFileOf(data []byte) (kind officeFile, err error) {
	defer func() { // a damaged file may make the library panic
		if recover() != nil {
			kind, err = "", damagedFile
		}
	}()

	file, err := mscfb.New(bytes.NewReader(data))
	if err != nil {
		return "", fmt.Errorf("%w: %w", damagedFile, err)
	}
	for _, part := range file.File {
		switch {
		case len(part.Path) > 0: // skipped, since it belongs to an embedded object
		case part.Name == "EncryptedPackage":
			return "", lockedFile
		case mainParts[part.Name] != "":
			return mainParts[part.Name], nil
		}
	}
	return "", unknownFormat
}
