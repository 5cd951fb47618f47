package convert

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"okienko/internal/text/textfile"
)

func TestAFileThatIsNotUTF8IsReadInTheChosenEncoding(t *testing.T) {
	for name, text := range map[string]string{
		"table.csv":  "Wie\x9c;Ile\nWola;1\nLipowo;2",
		"film.srt":   "1\n00:00:01,000 --> 00:00:02,000\nWie\x9c",
		"plain.vcf":  "BEGIN:VCARD\nFN:Wie\x9c\nEND:VCARD",
		"quoted.vcf": "BEGIN:VCARD\nFN;QUOTED-PRINTABLE:Wie=9C\nEND:VCARD",
	} {
		path := save(t, name, []byte(text))
		_, err := Import(t.Context(), path, time.UTC, nil)
		if ambiguous, ok := errors.AsType[*textfile.AmbiguousError](err); !ok || string(ambiguous.Sample) != "Wie\x9c" {
			t.Errorf("%s: got %v, want to be asked with a sample", name, err)
		}

		got, err := Import(WithEncoding(t.Context(), "Windows-1250"), path, time.UTC, nil)
		if err != nil || !strings.Contains(fmt.Sprint(got.Data, got.Subtitles), "Wieś") {
			t.Errorf("%s: got %+v, %v, want Wieś", name, got, err)
		}
	}
}

// The bytes of "ÓŁ" in Windows-1250 happen to be a Cyrillic letter in UTF-8.
func TestACardIsReadInTheEncodingThatItNames(t *testing.T) {
	got := imported(t, []byte("BEGIN:VCARD\nFN;CHARSET=Windows-1250:SP\xd3\xa3KA\nEND:VCARD"))
	if name := got.Data.Contacts[0].Name; name != "SPÓŁKA" {
		t.Errorf("got %q, want SPÓŁKA", name)
	}
}
