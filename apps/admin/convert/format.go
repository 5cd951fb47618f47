package convert

import (
	"regexp"
	"strings"

	"okienko/internal/text/textfile"
)

// format is a family of file formats that one reader handles.
type format int

const (
	tableFormat format = iota
	pictureFormat
	svgFormat
	heifFormat
	officeFormat
	subtitlesFormat
	pdfFormat
	filmFormat
	calendarFormat
	contactsFormat
)

// signatures lists the magic bytes with which files begin. The first entry that matches decides: it
// gives either a format or the reason why such a file is refused. The patterns see each byte as one
// character, so "...." skips four bytes.
var signatures = []struct {
	pattern *regexp.Regexp
	format  format
	refusal error
}{
	// JPEG, PNG, GIF, WebP, TIFF and BMP; then HEIC and AVIF.
	{pattern: prefixPattern(`\xff\xd8\xff|\x89PNG|GIF8[79]a|RIFF....WEBP|II\*\x00|MM\x00\*|BM....\x00{4}`), format: pictureFormat},
	{pattern: prefixPattern(`....ftyp(hei[cxms]|hev[cx]|m[is]f1|avi[fs])`), format: heifFormat},

	// Canon's raw format, Photoshop, JPEG 2000, JPEG XL, PostScript and CorelDRAW.
	{pattern: prefixPattern(`....ftypcrx |8BPS|....jP  |....JXL |\xff\x0a|%!PS|\xc5\xd0\xd3\xc6|RIFF....CDR`), refusal: saveAsPNG},

	// MP3, FLAC, WAV and M4A.
	{pattern: prefixPattern(`ID3[\x02-\x04]|fLaC|RIFF....WAVE|....ftypM4A `), refusal: soundOnly},

	// MP4 and QuickTime, Matroska, AVI, WMV, MPEG, Ogg and Flash; then MPEG transport streams.
	{pattern: prefixPattern(`....(ftyp|moov)|\x00...(mdat|wide|free)|\x1a\x45\xdf\xa3|RIFF....AVI |\x30\x26\xb2\x75|\x00\x00\x01[\xba\xb3]|OggS|FLV\x01`), format: filmFormat},
	{pattern: prefixPattern(`G@.{186}(G.{187}){3}|....G@.{190}(G.{191}){3}`), format: filmFormat}, // from a camcorder

	// ZIP archives, compound files and RTF; then other archives; then PDF, which may follow other
	// bytes.
	{pattern: prefixPattern(`PK\x03\x04|\xd0\xcf\x11\xe0|\{\\rtf`), format: officeFormat},
	{pattern: prefixPattern(`Rar!\x1a|7z\xbc\xaf`), refusal: archiveFile},
	{pattern: prefixPattern(`.*%PDF-\d`), format: pdfFormat},
}

// prefixPattern compiles a pattern that matches only at the start, and in which "." also matches a
// newline.
func prefixPattern(pattern string) *regexp.Regexp {
	return regexp.MustCompile(`(?s)^(?:` + pattern + `)`)
}

// recognise identifies the format from the first bytes of a file. Text that matches nothing else is
// assumed to be a table.
func recognise(head []byte) (format, error) {
	switch rootOf(head).Name.Local {
	case "svg":
		return svgFormat, nil
	case "document", "Workbook":
		return officeFormat, nil
	}

	// Package regexp reads UTF-8, so each byte has to become a character of its own.
	const signatureBytes = 1024
	head = head[:min(len(head), signatureBytes)]
	characters := make([]rune, len(head))
	for i, b := range head {
		characters[i] = rune(b)
	}
	for _, s := range signatures {
		if s.pattern.MatchString(string(characters)) {
			return s.format, s.refusal
		}
	}

	text := strings.ToUpper(strings.TrimSpace(textfile.Decode(head, textfile.UTF8)))
	switch {
	case strings.HasPrefix(text, "BEGIN:VCALENDAR"):
		return calendarFormat, nil
	case strings.HasPrefix(text, "BEGIN:VCARD"):
		return contactsFormat, nil
	case isSubtitles(text):
		return subtitlesFormat, nil
	case strings.ContainsRune(text, 0):
		return 0, unknownFormat
	}
	return tableFormat, nil
}
