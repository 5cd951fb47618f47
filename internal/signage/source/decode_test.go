package source

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"okienko/internal/text/textfile"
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

func TestAFeedGoesOnWhateverItsLabelsSay(t *testing.T) {
	for name, c := range map[string]struct{ chosen, declared, charset, title, want, sample string }{
		"by XML":              {"", "ISO-8859-2", "", "Wie\xb6", "Wieś", ""},
		"by HTTP":             {"", "", "windows-1250", "Wie\x9c", "Wieś", ""},
		"by XML, not HTTP":    {"", "ISO-8859-2", "utf-8", "Wie\xb6", "Wieś", ""},
		"by choice, not XML":  {"Windows-1250", "ISO-8859-2", "utf-8", "Urz\xb9d", "Urząd", ""},
		"UTF-8, despite all":  {"IBM852", "ISO-8859-2", "iso-8859-1", "Wieś", "Wieś", ""},
		"UTF-16 in name":      {"", "utf-16", "", "Wieś\xc5", "Wieś", "\xc5 ś"},
		"a letter cut":        {"", "utf-8", "iso-8859-1", "Wieś\xc5", "Wieś", "\xc5 ś"},
		"a cut letter stays":  {"UTF-8", "utf-8", "", "Wieś\xc5", "Wieś", ""},
		"no label":            {"", "", "", "Wie\x9c", "Wie", "\x9c"},
		"invalid in ISO 8859": {"", "ISO-8859-2", "", "Wie\x9c \xa3azy", "Wie Łazy", "\x9c \xa3"},
	} {
		body := rss("<title>" + c.title + "</title>")
		if c.declared != "" {
			body = "\n<?xml version='1.0' encoding='" + c.declared + "'?>" + body
		}

		o := signage.Origin{Format: signage.Feed, Encoding: c.chosen}
		r, err := readResponse(o, document{body: []byte(body), charset: c.charset}, friday, poland())
		if err != nil || r.Data.News[0].Title != c.want || string(r.Sample) != c.sample || r.Data.Notes != nil {
			t.Errorf("%s: got %+v, %v, want %q with the sample %q", name, r, err, c.want, c.sample)
		}
	}
}

func TestACalendarsEncoding(t *testing.T) {
	for name, c := range map[string]struct {
		chosen, charset, title string
		level                  int
		want                   string // the title, the sample and the notes
	}{
		"UTF-8 with a fold in a letter": {"", "ISO-8859-1", "Szk\xc5\r\n \x82o", 0, `Szkło "" `},
		"asked":                         {"", "utf-8", "Szk\xb3o", 0, `Szko "\xb3" `},
		"chosen":                        {"Windows-1250", "utf-8", "Szk\xb3o", 0, `Szkło "" `},
		"during an upgrade":             {"", "", "Szk\xb3o", feature.FeedEncodingQuestions - 1, `Szko "" feeds.note_mislabelled`},
		"chosen during an upgrade":      {"Windows-1250", "", "Szk\xb3o", feature.FeedEncodingQuestions - 1, `Szkło "" `},
	} {
		body := "BEGIN:VCALENDAR\nBEGIN:VEVENT\nDTSTART:20261026T180000\nSUMMARY:" + c.title + "\nEND:VEVENT\nEND:VCALENDAR"
		o := signage.Origin{Format: signage.ICalendar, Encoding: c.chosen, Reading: signage.Reading{Level: c.level}}
		r, err := readResponse(o, document{body: []byte(body), charset: c.charset}, friday, poland())
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if got := fmt.Sprintf("%s %q %s", r.Data.Events[0].Title, r.Sample, noteKeys(r.Data)); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestAFileOfHolidaysAsksForItsEncoding(t *testing.T) {
	file := []byte("BEGIN:VCALENDAR\nBEGIN:VEVENT\nDTSTART;VALUE=DATE:20261111\nSUMMARY:\x8cwi\xeato\nEND:VEVENT\nEND:VCALENDAR")
	if _, err := ReadHolidays(file, "", friday.Time(), poland()); !errors.As(err, new(*textfile.AmbiguousError)) {
		t.Errorf("got %v, want to be asked", err)
	}
	if h, err := ReadHolidays(file, "Windows-1250", friday.Time(), poland()); err != nil || h.Days[0].Name != "Święto" {
		t.Errorf("got %+v, %v, want Święto", h, err)
	}
}

func TestOneBadByteDoesNotStopAWarning(t *testing.T) {
	for format, body := range map[signage.Format]string{
		signage.CAP:          capMessage("a", "Actual", "Alert", "", capBlock("pl", "Burze\xc5", county)),
		signage.IMGWWarnings: list(strings.Replace(stormRow, "Burze", "Burze\xc5", 1)),
	} {
		r, err := readResponse(signage.Origin{Format: format, Area: lesznowola}, document{body: []byte(body)}, friday, poland())
		if err != nil || len(r.Data.Warnings) != 1 || r.Data.Warnings[0].Title.PL != "Burze" || r.Sample != nil {
			t.Errorf("%s: got %+v, %v, want the warning and no question", format, r, err)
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
		"chosen, not UTF-8": {"text/csv; charset=utf-8", "Windows-1250", 0, `"" "" [Wieś Ile] `},
		"a false label":     {"text/csv; charset=utf-8", "", 0, `"unknown_encoding" "\x9c \xa3" [] `},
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
