package source

import (
	"cmp"
	"encoding/json"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"mime"
	"regexp"
	"strings"
	"unicode/utf8"

	"okienko/internal/text/textfile"
)

// A document is the body of a response, or the content of a file.
type document struct {
	body    []byte
	charset string // from HTTP's Content-Type, if that names a known encoding
}

var (
	xmlDeclaration = regexp.MustCompile(`^\s*<\?xml\s[^>]*>`)                           // <?xml version="1.0"?>
	xmlEncoding    = regexp.MustCompile(`^\s*<\?xml\s[^>]*encoding\s*=\s*["']([^"']+)`) // encoding="ISO-8859-2"
	jsonStart      = regexp.MustCompile(`^\s*[{[]`)
)

// charsetOf returns the encoding that a Content-Type header names, or "" if it names no known one.
func charsetOf(contentType string) string {
	_, parameters, _ := mime.ParseMediaType(contentType)
	if !textfile.IsKnown(parameters["charset"]) {
		return ""
	}
	return parameters["charset"]
}

// encoding returns the name of the document's declared encoding. An XML declaration outranks HTTP's
// charset, which is often only a server's default. Without either, the standards of XML and
// iCalendar prescribe UTF-8, and JSON is always UTF-8.
func (d document) encoding() string {
	declared := xmlEncoding.FindSubmatch(d.body)
	switch {
	case jsonStart.Match(d.body):
		return textfile.UTF8
	case declared == nil || !textfile.IsKnown(string(declared[1])):
		return cmp.Or(d.charset, textfile.UTF8)
	case strings.EqualFold(string(declared[1]), "UTF-16"): // the declaration itself was read as ASCII
		return textfile.UTF8
	}
	return string(declared[1])
}

// text returns the document in UTF-8, without its XML declaration, its invalid bytes and the control
// characters that parsers reject.
func (d document) text() string {
	text := textfile.Decode(d.body, d.encoding())
	text = text[len(xmlDeclaration.FindString(text)):]

	return strings.TrimSpace(strings.Map(func(r rune) rune {
		switch {
		case r == utf8.RuneError:
			return -1
		case r < ' ' && r != '\n' && r != '\r':
			return ' '
		}
		return r
	}, text))
}

// isMislabelled reports whether the document's text has wrong or missing letters, because its bytes
// are not in the declared encoding.
func (d document) isMislabelled() bool { return textfile.IsMislabelled(d.body, d.encoding()) }

func isJSON(text string) bool { return strings.HasPrefix(text, "{") || strings.HasPrefix(text, "[") }

// fromJSON is json.Unmarshal with errors that an editor can understand.
func fromJSON(text string, into any) error {
	switch err := json.Unmarshal([]byte(text), into); {
	case errors.As(err, new(*json.UnmarshalTypeError)):
		return errors.New("the answer is JSON, but not of this format: check the source's address and format")
	case err != nil:
		return fmt.Errorf("the answer is not valid JSON: %w", err)
	}
	return nil
}

// fromXML is like fromJSON for XML. It refuses a DOCTYPE, which no warning service sends.
func fromXML(text string, into any) error {
	if strings.Contains(text[:min(len(text), 4096)], "<!DOCTYPE") {
		return errors.New("the answer has a DOCTYPE, which is not allowed")
	}
	err := xml.Unmarshal([]byte(text), into)
	switch {
	case errors.Is(err, io.EOF):
		return errors.New("the answer is not XML")
	case err != nil:
		return fmt.Errorf("the answer is not the expected XML: %w", err)
	}
	return nil
}

// scalar holds a JSON string, number or null as text, because the services switch between these
// types.
type scalar string

func (s *scalar) UnmarshalJSON(data []byte) error {
	if data[0] == '"' || data[0] == 'n' {
		return json.Unmarshal(data, (*string)(s))
	}
	*s = scalar(data)
	return nil
}

func (s scalar) String() string { return strings.TrimSpace(string(s)) }
