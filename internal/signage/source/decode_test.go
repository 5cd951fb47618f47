package source

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"okienko/office/feature"
	"okienko/office/signage"
	"okienko/test/kit/suite"
)

func noteKeys(d signage.Data) (keys string) {
	for _, n := range d.Notes {
		keys += n.Key
	}
	return keys
}

func TestAFeedIsReadInItsDeclaredEncoding(t *testing.T) {
	const mislabelled = "feeds.note_mislabelled"
	for name, c := range map[string]struct{ declared, charset, title, want, note string }{
		"by XML":            {"ISO-8859-2", "", "Wie\xb6", "Wieś", ""},
		"by HTTP":           {"", "windows-1250", "Wie\x9c", "Wieś", ""},
		"by XML, not HTTP":  {"ISO-8859-2", "utf-8", "Wie\xb6", "Wieś", ""},
		"by the standard":   {"", "", "Wieś", "Wieś", ""},
		"UTF-16 in name":    {"utf-16", "", "Wieś", "Wieś", ""},
		"a letter cut":      {"utf-8", "", "Wieś\xc5", "Wieś", mislabelled},
		"against the rules": {"", "", "Wie\x9c", "Wie", mislabelled},
	} {
		body := rss("<title>" + c.title + "</title>")
		if c.declared != "" {
			body = "\n<?xml version='1.0' encoding='" + c.declared + "'?>" + body
		}
		r, err := readResponse(signage.Origin{Format: signage.Feed}, document{[]byte(body), c.charset}, friday, poland())
		if err != nil || r.Data.News[0].Title != c.want || noteKeys(r.Data) != c.note {
			t.Errorf("%s: got %+v, %v, want %q with the note %q", name, r.Data, err, c.want, c.note)
		}
	}
}

func TestOneBadByteDoesNotStopAWarning(t *testing.T) {
	for format, body := range map[signage.Format]string{
		signage.CAP:          capMessage("a", "Actual", "Alert", "", capBlock("pl", "Burze\xc5", county)),
		signage.IMGWWarnings: list(strings.Replace(stormRow, "Burze", "Burze\xc5", 1)),
	} {
		d, err := read(format, lesznowola, body)
		if err != nil || len(d.Warnings) != 1 || d.Warnings[0].Title.PL != "Burze" {
			t.Errorf("%s: got %+v, %v, want the warning", format, d, err)
		}
	}
}

func TestTheEncodingOfACSVFileIsDeclaredOrChosen(t *testing.T) {
	suite.System(t, "real sockets")
	for name, c := range map[string]struct {
		contentType, chosen string
		level               int
		want                string // the failure, the sample, the headings and the notes
	}{
		"declared":          {"text/csv; charset=windows-1250", "", 0, `"" "" [Wieś Ile] `},
		"chosen":            {"text/csv", "Windows-1250", 0, `"" "" [Wieś Ile] `},
		"neither":           {"text/csv", "", 0, `"unknown_encoding" "\x9c \xa3" [] `},
		"an unknown label":  {"text/csv; charset=binary", "", 0, `"unknown_encoding" "\x9c \xa3" [] `},
		"during an upgrade": {"text/csv", "", feature.SourceEncodings - 1, `"" "" [Wieś Ile] feeds.note_code_page`},
	} {
		address := serve(t, func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", c.contentType)
			fmt.Fprint(w, "Wie\x9c;Ile\n\xa3azy;1\nWola;2")
		})
		o := signage.Origin{Format: signage.Spreadsheet, Address: address, Encoding: c.chosen, Reading: signage.Reading{Level: c.level}}

		r := NewFetcher(true).Fetch(t.Context(), o, friday, poland())
		if got := fmt.Sprintf("%q %q %v %s", r.Failure, r.Sample, r.Data.Table.Header, noteKeys(r.Data)); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
