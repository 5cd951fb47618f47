package convert

import (
	"encoding/xml"
	"io"
	"iter"
	"strings"

	"okienko/internal/text/textfile"
)

// elements yields the start tags of an XML file, up to the first syntax error. It yields nothing
// for a file that is not XML.
func elements(data []byte) iter.Seq[xml.StartElement] {
	return func(yield func(xml.StartElement) bool) {
		text := strings.TrimSpace(textfile.Decode(data, textfile.UTF8))
		if !strings.HasPrefix(text, "<") {
			return
		}

		tokens := xml.NewDecoder(strings.NewReader(text))
		tokens.Strict = false // Illustrator declares entities of its own
		tokens.CharsetReader = func(_ string, decoded io.Reader) (io.Reader, error) { return decoded, nil }

		for {
			token, err := tokens.RawToken()
			if err != nil {
				return
			}
			if e, ok := token.(xml.StartElement); ok && !yield(e) {
				return
			}
		}
	}
}

// rootOf returns the first element, which has no name unless the file is XML.
func rootOf(data []byte) xml.StartElement {
	for root := range elements(data[:min(len(data), headBytes)]) {
		return root
	}
	return xml.StartElement{}
}

// attribute returns the trimmed value of the named attribute, or "" if e has none.
func attribute(e xml.StartElement, name string) string {
	for _, a := range e.Attr {
		if a.Name.Local == name {
			return strings.TrimSpace(a.Value)
		}
	}
	return ""
}
