package convert

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
)

// LibreOffice draws a chart only if embedded objects may run, and then a presentation follows its
// linked objects to any file or server. So all external addresses are removed from a document
// before LibreOffice sees it.

const (
	maxUnpackedBytes = 256 << 20     // for a whole document, with the documents embedded in it
	maxNesting       = 3             // levels of documents within documents
	nowhere          = "about:blank" // replaces each external address
	zipSignature     = "PK\x03\x04"
)

var errUnlinking = errors.New("the document is too intricate to be checked for links")

// withoutLinks returns a ZIP or XML document in which no address leads outside, or nil for a file of another kind.
func withoutLinks(data []byte, kind officeFile) ([]byte, error) {
	switch kind {
	case "docx", "pptx", "xlsb", "odt", "odp", "odg", "ods":
		left := maxUnpackedBytes
		return archiveWithoutLinks(data, &left, maxNesting)
	case "fodt", "fodp", "fodg", "fods":
		return xmlWithoutLinks(data)
	}
	return nil, nil
}

// archiveWithoutLinks returns a copy of a ZIP archive, in which the XML parts and the nested
// archives have lost their external addresses. It subtracts the bytes that it unpacks from
// bytesLeft.
func archiveWithoutLinks(data []byte, bytesLeft *int, nesting int) ([]byte, error) {
	archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil || nesting == 0 {
		return nil, errors.Join(errUnlinking, err)
	}

	// Microsoft's formats keep their addresses in ".rels" alone.
	isOpenDocument := slices.ContainsFunc(archive.File, func(f *zip.File) bool {
		return f.Name == "mimetype" || f.Name == "content.xml"
	})

	var out bytes.Buffer
	packed := zip.NewWriter(&out)

	// Each entry is handled in one of three ways: XML that may hold addresses is cleaned, a nested
	// archive is cleaned in turn, and anything else is copied as it is, without unpacking it.
	for _, f := range archive.File {
		part, err := unpack(f, bytesLeft)
		switch name := strings.ToLower(f.Name); {
		case err != nil: // returned below
		case strings.HasSuffix(name, ".rels") || isOpenDocument && strings.HasSuffix(name, ".xml"):
			part, err = xmlWithoutLinks(part)
		case bytes.HasPrefix(part, []byte(zipSignature)):
			part, err = archiveWithoutLinks(part, bytesLeft, nesting-1)
		default:
			if err := packed.Copy(f); err != nil {
				return nil, err
			}
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", f.Name, err)
		}

		w, err := packed.Create(f.Name)
		if err != nil {
			return nil, err
		}
		_, _ = w.Write(part) // writing to a buffer cannot fail
	}

	err = packed.Close()
	return out.Bytes(), err
}

// unpack returns the content of f if it is XML or a nested archive. Of any other part, such as a
// film, it returns only the first bytes.
func unpack(f *zip.File, bytesLeft *int) ([]byte, error) {
	r, err := f.Open()
	if err != nil {
		return nil, err
	}
	defer r.Close()

	part, err := io.ReadAll(io.LimitReader(r, int64(len(zipSignature))))
	name := strings.ToLower(f.Name)
	mayHaveLinks := string(part) == zipSignature || strings.HasSuffix(name, ".xml") || strings.HasSuffix(name, ".rels")
	if err != nil || !mayHaveLinks {
		return part, err
	}

	rest, err := io.ReadAll(io.LimitReader(r, int64(*bytesLeft)))
	*bytesLeft -= len(rest)
	if *bytesLeft <= 0 {
		return nil, largeDocument
	}
	return append(part, rest...), err
}

// externalAddress matches an OpenDocument address that leaves its own package, such as
// "file:///etc/x", "/x" or "../x". A bare ".." does not match: it is how a chart refers to the
// document around it.
var externalAddress = regexp.MustCompile(`(?i):|^\s*/|\\|\.\./|%2e|%2f`)

// xmlWithoutLinks returns a copy of an XML file without external addresses. Only the start tags
// that had such an address are rewritten; everything else is copied byte for byte.
func xmlWithoutLinks(text []byte) ([]byte, error) {
	out := make([]byte, 0, len(text))
	var copied int64 // the offset in text up to which out is complete
	d := xml.NewDecoder(bytes.NewReader(text))
	for {
		from := d.InputOffset()
		token, err := d.RawToken()
		if err == io.EOF {
			return append(out, text[copied:]...), nil
		} else if err != nil {
			return nil, err
		}

		// A DOCTYPE with declarations of its own could give any element an address.
		if directive, ok := token.(xml.Directive); ok && bytes.ContainsRune(directive, '[') {
			return nil, errUnlinking
		}

		e, isElement := token.(xml.StartElement)
		if !isElement {
			continue
		}
		hadLinks := unlink(e)
		if hadLinks {
			tag := text[from:d.InputOffset()]
			out = append(out, text[copied:from]...)
			out = appendTag(out, e, bytes.HasSuffix(tag, []byte("/>")))
			copied = d.InputOffset()
		}
	}
}

// unlink replaces an element's addresses that lead outside, and reports whether it had any. The
// change reaches the caller's e, because the copies share the slice of attributes.
func unlink(e xml.StartElement) (had bool) {
	external := slices.ContainsFunc(e.Attr, func(a xml.Attr) bool {
		return a.Name.Local == "TargetMode" && !strings.EqualFold(a.Value, "Internal")
	})

	for i, a := range e.Attr {
		name := a.Name.Local
		isMicrosoftLink := name == "Target" && (external || strings.Contains(a.Value, ":"))
		isOpenDocumentLink := name == "href" && externalAddress.MatchString(a.Value)
		isDDELink := name == "dde-application" || name == "dde-topic"
		if isMicrosoftLink || isOpenDocumentLink || isDDELink {
			e.Attr[i].Value = nowhere
			had = true
		}
	}
	return had
}

// appendTag appends the start tag e to out. If empty is true, the tag closes itself.
func appendTag(out []byte, e xml.StartElement, empty bool) []byte {
	name := func(n xml.Name) string { return strings.TrimPrefix(n.Space+":"+n.Local, ":") }

	tag := bytes.NewBuffer(out)
	tag.WriteString("<" + name(e.Name))
	for _, a := range e.Attr {
		tag.WriteString(" " + name(a.Name) + `="`)
		_ = xml.EscapeText(tag, []byte(a.Value))
		tag.WriteByte('"')
	}
	if empty {
		tag.WriteByte('/')
	}
	return append(tag.Bytes(), '>')
}
