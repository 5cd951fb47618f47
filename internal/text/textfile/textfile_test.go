package textfile

import (
	"errors"
	"slices"
	"strings"
	"testing"
)

func TestDeclaredTextIsNeverRefused(t *testing.T) {
	for _, c := range []struct {
		data, encoding, want string
		isMislabelled        bool
	}{
		{"Wie\x9c", "windows-1250", "Wieś", false},
		{"Wie\xb6", "latin2", "Wieś", false},
		{"Wie\x98", dos852, "Wieś", false},
		{"Wies\u0301", "", "Wieś", false},
		{"Wieś", "no such encoding", "Wieś", false},
		{"Wies", "windows-1250", "Wies", false},
		{"\ufeffWieś", "windows-1250", "Wieś", false},
		{"\xff\xfeW\x00\x5b\x01", UTF8, "Wś", false},
		{"\xfe\xff\x00W\x01\x5b", UTF8, "Wś", false},
		{"Wieś \xc5", UTF8, "Wieś \ufffd", true},
		{"\ufeffWieś \xc5", "", "Wieś \ufffd", true},
		{"Wieś", "iso-8859-1", "WieÅ›", true},
	} {
		got := Decode([]byte(c.data), c.encoding)
		isMislabelled := IsMislabelled([]byte(c.data), c.encoding)
		if got != c.want || isMislabelled != c.isMislabelled {
			t.Errorf("%q in %q: got %q, %v, want %q, %v", c.data, c.encoding, got, isMislabelled, c.want, c.isMislabelled)
		}
	}
}

func TestAChoiceAppliesOnlyToAmbiguousText(t *testing.T) {
	for _, data := range []string{"Wie\x9c", "Wieś", "\ufeffWieś"} {
		if got, err := DecodeUndeclared([]byte(data), windows1250); got != "Wieś" || err != nil {
			t.Errorf("%q: got %q, %v, want Wieś", data, got, err)
		}
	}
}

// previewsOf returns the previews of a text that must be ambiguous.
func previewsOf(t *testing.T, data, lang string) []Preview {
	t.Helper()
	_, err := DecodeUndeclared([]byte(data), "")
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
