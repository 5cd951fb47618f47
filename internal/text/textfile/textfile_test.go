package textfile

import (
	"errors"
	"slices"
	"strings"
	"testing"
)

func TestOneRuleDecidesTheEncoding(t *testing.T) {
	for name, c := range map[string]struct {
		data, chosen string
		labels       []string
		want         string
		asks         bool
	}{
		"UTF-8 outranks all":        {"Wieś", windows1250, []string{"iso-8859-1"}, "Wieś", false},
		"a combining accent":        {"Wies\u0301", "", nil, "Wieś", false},
		"a mark outranks all":       {"\ufeffWieś \xc5", windows1250, []string{latin2}, "Wieś \ufffd", false},
		"UTF-16":                    {"\xff\xfeW\x00\x5b\x01", "", []string{UTF8}, "Wś", false},
		"UTF-16, big-endian":        {"\xfe\xff\x00W\x01\x5b", windows1250, nil, "Wś", false},
		"the choice, not a label":   {"Wie\x98", dos852, []string{latin2}, "Wieś", false},
		"the first known label":     {"Wie\xb6", "", []string{"", "binary", "latin2", windows1250}, "Wieś", false},
		"no label":                  {"Wie\x9c", "", nil, "Wie\ufffd", true},
		"a false label of UTF-8":    {"Wie\x9c", "", []string{"utf-8", windows1250}, "Wie\ufffd", true},
		"no letter in the label":    {"Wie\x9c", "", []string{latin2}, "Wie\ufffd", true},
		"a choice is not doubted":   {"Wieś \xc5", UTF8, nil, "Wieś \ufffd", false},
		"a valid label is believed": {"Urz\xb9d", "", []string{latin2}, "Urzšd", false},
	} {
		encoding, err := EncodingOf([]byte(c.data), c.chosen, c.labels...)
		if got := Decode([]byte(c.data), encoding); got != c.want || (err != nil) != c.asks {
			t.Errorf("%s: got %q, %v, want %q and a question: %v", name, got, err, c.want, c.asks)
		}
	}
}

// previewsOf returns the previews of a text that must be ambiguous.
func previewsOf(t *testing.T, data, lang string) []Preview {
	t.Helper()
	_, err := Read([]byte(data), "")
	ambiguous, ok := errors.AsType[*AmbiguousError](err)
	if !ok {
		t.Fatalf("%q: got %v, want an AmbiguousError", data, err)
	}
	return Previews(ambiguous.Sample, lang)
}

func TestTheOfficesCodePageComesFirst(t *testing.T) {
	for _, c := range []struct{ lang, data, want string }{
		{"pl", "Wie\x9c;Ile\n\xa3azy;1", "Wieś Łazy"},
		{"en", "Permit,\xa385.00", "£"},
		{"uk", "\xd6\xb3\xed\xe0;5", "Ціна"},
		{"pl", strings.Repeat("a", 300) + "\x9c", "aaaaaaaaaaś"},
	} {
		if got := previewsOf(t, c.data, c.lang)[0].Text; got != c.want {
			t.Errorf("%s: got %q, want %q", c.lang, got, c.want)
		}
	}
}

func TestEncodingsAreOfferedIfTheyReadTheFileDifferently(t *testing.T) {
	const alike = "pok\xf3j;op\xb3ata;pi\xeatro;po\xbfar\n"
	isLatin2 := func(p Preview) bool { return p.Encoding == latin2 }
	if got := previewsOf(t, alike, "pl"); slices.ContainsFunc(got, isLatin2) {
		t.Errorf("got %v, want no second reading with the same letters", got)
	}

	want := Preview{latin2, "pokój opłata piętro urząd"}
	if got := previewsOf(t, alike+"urz\xb1d", "pl"); got[1] != want {
		t.Errorf("got %v, want %v second", got, want)
	}
}

func TestTheLettersOfASampleSpellNoWord(t *testing.T) {
	ambiguous := AmbiguousError{Sample: []byte("\xaf\xf3\xb3kowska Wi\x9cniewska Pawe\xb3")}
	if got, want := Previews(ambiguous.Letters(), "pl")[0].Text, "ś Ż ł ó"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
