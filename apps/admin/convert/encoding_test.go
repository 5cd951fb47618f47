package convert

import (
	"cmp"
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
		"events.ics": "BEGIN:VCALENDAR\nBEGIN:VEVENT\nDTSTART:20200105T120000\nRRULE:FREQ=YEARLY\nSUMMARY:Wie\x9c\nEND:VEVENT\nEND:VCALENDAR",
		"false.vcf":  "BEGIN:VCARD\nFN;CHARSET=UTF-8:Wie\x9c\nEND:VCARD",
		"plain.vcf":  "BEGIN:VCARD\nFN:Wie\x9c\nEND:VCARD",
		"quoted.vcf": "BEGIN:VCARD\nFN;QUOTED-PRINTABLE:Wie=9C\nEND:VCARD",
	} {
		path := save(t, name, []byte(text))
		_, err := Import(t.Context(), path, time.UTC, nil)
		if ambiguous, ok := errors.AsType[*textfile.AmbiguousError](err); !ok || string(ambiguous.Sample) != "Wie\x9c" {
			t.Errorf("%s: got %v, want to be asked with a sample", name, err)
		}

		got, err := Import(WithEncoding(t.Context(), "Windows-1250"), path, time.UTC, nil)
		if err != nil || !strings.Contains(fmt.Sprint(got.Data, got.Subtitles), "Wieś") || got.Encoding != "Windows-1250" {
			t.Errorf("%s: got %+v, %v, want Wieś", name, got, err)
		}
	}
}

func TestACardsOwnLabelComesAfterTheChoice(t *testing.T) {
	for name, c := range map[string]struct{ lines, chosen, want string }{
		"saved again in UTF-8": {"FN;CHARSET=Windows-1250:Wieś", "UTF-8", "Wieś in UTF-8"},
		"a false label":        {"FN;CHARSET=Windows-1252:Wie\x9c", "Windows-1250", "Wieś in Windows-1250"},
		"several labels":       {"FN;CHARSET=UTF-8:Wieś\nORG:Urz\xb9d", "Windows-1250", "Wieś in Windows-1250"},

		// The bytes of "ÓŁ" in Windows-1250 happen to be a Cyrillic letter in UTF-8.
		"a word like UTF-8": {"FN;CHARSET=Windows-1250:SP\xd3\xa3KA\nORG;CHARSET=Windows-1250:Wie\x9c", "", "SPÓŁKA in WINDOWS-1250"},
	} {
		path := save(t, "card.vcf", []byte("BEGIN:VCARD\n"+c.lines+"\nEND:VCARD"))
		read, err := Import(WithEncoding(t.Context(), c.chosen), path, time.UTC, nil)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if got := read.Data.Contacts[0].Name + " in " + cmp.Or(read.Encoding, textfile.UTF8); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestACardThatIsValidBothWaysAsksForItsEncoding(t *testing.T) {
	path := save(t, "card.vcf", []byte("BEGIN:VCARD\nFN;CHARSET=Windows-1250:SP\xd3\xa3KA\nEND:VCARD"))
	_, err := Import(t.Context(), path, time.UTC, nil)
	if ambiguous, ok := errors.AsType[*textfile.AmbiguousError](err); !ok || textfile.Previews(ambiguous.Sample, "pl")[0].Text != "SPÓŁKA" {
		t.Fatalf("got %v, want a question that proposes SPÓŁKA", err)
	}

	read, err := Import(WithEncoding(t.Context(), "Windows-1250"), path, time.UTC, nil)
	if err != nil || read.Data.Contacts[0].Name != "SPÓŁKA" {
		t.Errorf("after the choice: got %+v, %v, want SPÓŁKA", read.Data.Contacts, err)
	}

	marked := save(t, "marked.vcf", []byte("\ufeffBEGIN:VCARD\nFN;CHARSET=Windows-1250:Wieś\nEND:VCARD"))
	read, err = Import(t.Context(), marked, time.UTC, nil)
	if err != nil || read.Data.Contacts[0].Name != "Wieś" {
		t.Errorf("with a byte-order mark: got %+v, %v, want Wieś", read.Data.Contacts, err)
	}
}
