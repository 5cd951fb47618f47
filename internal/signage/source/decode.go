package source

import (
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
	"okienko/office/feature"
	"okienko/office/signage"
)

// A document is the body of a response, or the content of a file.
type document struct {
	body    []byte
	charset string // from HTTP's Content-Type
	chosen  string // the encoding that an editor has chosen, if any
}

var (
	xmlDeclaration = regexp.MustCompile(`^\s*<\?xml\s[^>]*>`)                           // <?xml version="1.0"?>
	xmlEncoding    = regexp.MustCompile(`^\s*<\?xml\s[^>]*encoding\s*=\s*["']([^"']+)`) // encoding="ISO-8859-2"
)

// charsetOf returns the encoding that a Content-Type header names, or "".
func charsetOf(contentType string) string {
	_, parameters, _ := mime.ParseMediaType(contentType)
	return parameters["charset"]
}

// encoding returns the document's encoding, as [textfile.EncodingOf] does. The document's own
// declaration outranks HTTP's charset.
func (d document) encoding() (string, error) {
	var declared string
	if found := xmlEncoding.FindSubmatch(d.body); found != nil {
		declared = string(found[1])
	}
	if strings.EqualFold(declared, "UTF-16") { // the declaration itself was read as ASCII
		declared = textfile.UTF8
	}
	return textfile.EncodingOf(d.body, d.chosen, declared, d.charset)
}

// text returns the document in UTF-8, without its XML declaration, its invalid bytes and the control
// characters that parsers reject.
func (d document) text() string {
	name, _ := d.encoding() // invalid text is read too
	text := textfile.Decode(d.body, name)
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

// withEncodingQuestion adds the question about the encoding to the result of a source whose text is
// invalid, and which screens show meanwhile. Warnings never ask, so they get a note instead. So do
// all sources while the office's feature level cannot store the question.
func withEncodingQuestion(r Result, o signage.Origin, doc document) Result {
	_, err := doc.encoding()
	ambiguous, isInvalid := errors.AsType[*textfile.AmbiguousError](err)
	switch {
	case !isInvalid:
	case o.Format.Feeds(signage.Warnings) || !isAtLevel(o, feature.FeedEncodingQuestions):
		r.Data = withFirstNote(r.Data, note("feeds.note_mislabelled"))
	default:
		r.Sample = ambiguous.Letters()
	}
	return r
}

// isAtLevel reports whether the office that reads a source has a feature level. A level of zero
// stands for the newest level.
func isAtLevel(o signage.Origin, level int) bool {
	return o.Reading.Level == 0 || o.Reading.Level >= level
}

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
