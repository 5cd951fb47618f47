package source

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/encoding/unicode"
	"pgregory.net/rapid"

	"okienko/internal/text/towns"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/property"
)

// friday is noon two days before the clocks go back.
var friday = queue.At(time.Date(2026, time.October, 23, 12, 0, 0, 0, poland()))

var lesznowola = signage.Area{Code: "1418032", Latitude: 52.08, Longitude: 20.93}

const (
	stormRow  = `{"id":"Sk1","nazwa_zdarzenia":"Burze","stopien":"2","obowiazuje_od":"2026-10-25 02:30:00","obowiazuje_do":"2026-10-25 02:45:00","tresc":"Grad.","teryt":["1465","1418"]}`
	fogRow    = `{"id":"Sk2","nazwa_zdarzenia":"Gęsta mgła","stopien":1,"obowiazuje_od":"2026-10-23 20:00:00","obowiazuje_do":"2026-10-24 09:00:00","teryt":["1418","0225"],"nowe":{}}`
	heatRow   = `{"id":"Sk3","nazwa_zdarzenia":"Upał","stopien":"3","obowiazuje_od":"2026-10-23 10:00:00","obowiazuje_do":"2026-10-23 20:00:00","teryt":["0225"]}`
	riverRow  = `{"numer":"7","zdarzenie":"Susza hydrologiczna","stopień":"-1","data_od":"2026-04-09 12:00:00","data_do":"9999-12-31 23:59:59","obszary":[{"wojewodztwo":"łódzkie","opis":"Bzura","kod_zlewni":["Z_1"]},{"wojewodztwo":"mazowieckie","opis":"Utrata","kod_zlewni":["Z_2"]}]}`
	noWarning = `{"status":false,"message":"No products were found"}`
	airIndex  = `{"AqIndex":{"Wartość indeksu":2,"Data wykonania obliczeń indeksu":"2026-10-23 11:35:10","Wartość indeksu dla wskaźnika SO2":null,"Wartość indeksu dla wskaźnika PM10":2,"Wartość indeksu dla wskaźnika NO2":0}}`
)

func list(rows ...string) string { return "[" + strings.Join(rows, ",") + "]" }

func rss(items ...string) string {
	return `<rss version="2.0"><channel><title>GOK</title><item>` + strings.Join(items, "</item><item>") + `</item></channel></rss>`
}

// examples holds a good answer in each format, and its reading for lesznowola on friday.
var examples = map[signage.Format]struct {
	body string
	want []string
}{
	signage.Feed: {
		rss(`<title>Stare</title><pubDate>Tue, 20 Oct 2026 08:00:00 GMT</pubDate>`, `<title>Bez daty</title>`,
			`<title> Koncert &amp;amp; bal </title><link>/bal</link><pubDate>czw., 22 paź 2026 9:15:00</pubDate><description><![CDATA[<p>Linie <a href="a">10A</a><a href="b">12</a></p><script>x()</script><p><b>W</b>stęp <wolny></p>]]></description>`),
		[]string{"22.10 09:15 CEST Koncert & bal: Linie 10A 12. Wstęp <wolny>", "- Bez daty", "20.10 10:00 CEST Stare"},
	},
	signage.ICalendar: {
		ics("SUMMARY:Joga\nLOCATION:Sala 1\\, parter\nDTSTART;TZID=Europe/Warsaw:20261017T180000\nDURATION:PT1H30M\nRRULE:FREQ=WEEKLY;COUNT=3"),
		[]string{"24.10 18:00 CEST to 24.10 19:30 CEST Joga: Sala 1, parter", "31.10 18:00 CET to 31.10 19:30 CET Joga: Sala 1, parter"},
	},
	signage.Spreadsheet: {"Sołectwo;Głosy\nMysiadło;12\n", []string{"[Sołectwo Głosy] [[Mysiadło 12]]"}},
	signage.CAP:         {capMessage("a", "Actual", "Alert", "", capBlock("pl-PL", "Wichura", county)), []string{"2 23.10 14:00 CEST to 23.10 22:00 CEST Wichura"}},
	signage.IMGWWarnings: {
		list(fogRow, heatRow, riverRow, stormRow),
		[]string{"2 25.10 02:30 CEST to 25.10 02:45 CET Burze/Thunderstorms: Grad.", "1 23.10 20:00 CEST to 24.10 09:00 CEST Gęsta mgła/Dense fog", "0 09.04 12:00 CEST to - Susza hydrologiczna/Drought: low rivers: Utrata"},
	},
	signage.RSO: {
		`<?xml version="1.0"?><newses><news><id>1</id><title>Woda</title><shortcut>Nie pij</shortcut><content>Beczkowóz stoi przy szkole.</content><rso_alarm>1</rso_alarm><valid_from></valid_from><valid_to/><created_at>2026-10-23 06:00:00</created_at><provinces><province slug="mazowieckie">Mazowieckie</province></provinces></news>` +
			`<news><id>2</id><title>Objazd</title><provinces><province>Łódzkie</province></provinces></news></newses>`,
		[]string{"1 23.10 06:00 CEST to - Woda: Nie pij. Beczkowóz stoi przy szkole."},
	},
	signage.IMGWWeather: {
		`{"id_stacji":"12375","stacja":"Warszawa","data_pomiaru":"2026-10-23","godzina_pomiaru":"9","temperatura":"-0.5","cisnienie":null}`,
		[]string{"23.10 11:00 CEST Warszawa -0.5 <nil>"},
	},
	signage.METForecast: {forecast(forecastAt(9, "fog"), forecastAt(10, "rain")), []string{"23.10 12:00 CEST 1418032 10.5 <nil>"}},
	signage.GIOSAir:     {airIndex, []string{"23.10 11:35 CEST  2 [{PM10 2} {NO2 0}]"}},
}

func clock(m queue.Moment) string {
	if m == 0 {
		return "-"
	}
	return m.Time().In(poland()).Format("02.01 15:04 MST")
}

// lines formats data as the tests expect them: one line for each story, event, warning, table or
// report.
func lines(d signage.Data) (out []string) {
	add := func(detail, format string, args ...any) {
		out = append(out, strings.TrimSuffix(fmt.Sprintf(format, args...)+": "+detail, ": "))
	}

	for _, s := range d.News {
		add(s.Text, "%s %s", clock(s.At), s.Title)
	}
	for _, e := range d.Events {
		add(e.Place, "%s to %s %s%s", clock(e.From), clock(e.ListedUntil()), e.Title, map[bool]string{true: " (all day)"}[e.AllDay])
	}
	for _, w := range d.Warnings {
		title := strings.TrimSuffix(w.Title.PL+"/"+w.Title.EN, "/") + map[bool]string{true: " (drill)"}[w.Drill]
		add(w.Text.PL, "%d %s to %s %s", w.Level, clock(w.From), clock(w.Until), title)
	}
	if d.Table.Header != nil {
		add("", "%v %v", d.Table.Header, d.Table.Rows)
	}
	if w := d.Weather; w != nil {
		add("", "%s %s %v %v", clock(w.At), w.Station, *w.Celsius, w.Pressure)
	}
	if a := d.Air; a != nil {
		add("", "%s %s %d %v", clock(a.At), a.Station, a.Index, a.Pollutants)
	}
	return out
}

func read(f signage.Format, area signage.Area, body string) (signage.Data, error) {
	return Read(signage.Origin{Format: f, Area: area, Address: "https://user:secret@gok.example/secret/feed"}, []byte(body), friday, poland())
}

func wantLines(t *testing.T, d signage.Data, want ...string) {
	t.Helper()
	if got := lines(d); !slices.Equal(got, want) {
		t.Errorf("got\n\t%s\nwant\n\t%s", strings.Join(got, "\n\t"), strings.Join(want, "\n\t"))
	}
}

func wantRead(t *testing.T, f signage.Format, body string, want ...string) {
	t.Helper()
	d, err := read(f, lesznowola, body)
	if err != nil {
		t.Error(err)
	}
	wantLines(t, d, want...)
}

func TestEveryFormatIsReadWithAByteOrderMark(t *testing.T) {
	for _, f := range signage.Formats() {
		t.Run(string(f), func(t *testing.T) {
			body := examples[f].body
			wide, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(body)
			for _, body := range []string{body, "\ufeff" + strings.ReplaceAll(body, "\n", "\r\n"), wide} {
				wantRead(t, f, body, examples[f].want...)
			}
		})
	}
}

func TestDatesAndLinksOfStories(t *testing.T) {
	for text, want := range map[string]string{
		"Thu, 22 Oct 2026 09:15:00 CEST": "22.10 09:15 CEST", "22 października 2026 r., 9:15": "22.10 09:15 CEST", "1.12.2026": "01.12 00:00 CET",
		"2026-10-22 09:15": "22.10 09:15 CEST", "2026-10-22T09:15:00Z": "22.10 11:15 CEST", "Thu, 22 Oct 26 09:15 +0000": "22.10 11:15 CEST", "wczoraj": "-",
	} {
		wantRead(t, signage.Feed, rss("<title>A</title><pubDate>"+text+"</pubDate>"), want+" A")
	}
	for link, want := range map[string]string{
		"/bal": "https://gok.example/bal", "https://b.example/a b?c=d e": "https://b.example/a%20b?c=d%20e", "javascript:x()": "", "#top": "", "/" + strings.Repeat("a", 500): "",
	} {
		if d, err := read(signage.Feed, lesznowola, rss("<title>A</title><link>"+link+"</link>")); err != nil || d.News[0].Link != want {
			t.Errorf("%q became %+v, %v, want %q", link, d.News, err, want)
		}
	}
}

func TestErrorsNameTheCause(t *testing.T) {
	for _, c := range []struct {
		format     signage.Format
		area       signage.Area
		body, want string
	}{
		{signage.Feed, lesznowola, `{"error":1}`, "neither RSS nor Atom"},
		{signage.Feed, lesznowola, rss(strings.Repeat("<a:b>", 20_000)), "nested too deeply"},
		{signage.Feed, lesznowola, `<!-- cached --><?xml version="1.0" encoding="ISO-8859-2"?>` + rss(strings.Repeat("<a:b>", 20_000)), "nested too deeply"},
		{signage.CAP, lesznowola, `<!DOCTYPE alert [<!ENTITY a "b">]>` + examples[signage.CAP].body, "DOCTYPE"},
		{signage.CAP, lesznowola, `<feed><entry><title>Wichura</title></entry></feed>`, "not CAP"},
		{signage.CAP, lesznowola, `{}`, "not Meteoalarm's"},
		{signage.CAP, signage.Area{Latitude: 52, Longitude: 21}, examples[signage.CAP].body, "TERYT"},
		{signage.IMGWWarnings, signage.Area{Code: "Lesznowola"}, "[]", "TERYT"},
		{signage.IMGWWarnings, lesznowola, `{"status":false,"message":"Database error"}`, "not of this format"},
		{signage.IMGWWarnings, lesznowola, list(strings.Replace(fogRow, "2026-10-24", "24/10/2026", 1)), `time "24/10/2026`},
		{signage.IMGWWarnings, lesznowola, list(examples[signage.IMGWWeather].body), "row 1"},
		{signage.IMGWWarnings, lesznowola, "null", "not a list"},
		{signage.IMGWWeather, signage.Area{Code: "Hel"}, list(examples[signage.IMGWWeather].body), `no weather station "Hel"`},
		{signage.GIOSAir, lesznowola, strings.Replace(airIndex, ":2,", ":-1,", 1), "no index"},
	} {
		if _, err := read(c.format, c.area, c.body); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: %v, not %q", c.format, err, c.want)
		}
	}
}

func TestWithoutAnAreaEachWarningIsShownOnce(t *testing.T) {
	if got, err := read(signage.IMGWWarnings, signage.Area{}, list(fogRow, heatRow, riverRow, stormRow, fogRow)); err != nil || len(got.Warnings) != 4 {
		t.Errorf("got %v, %v, want 4 warnings", lines(got), err)
	}
}

func TestAWarningThatIsProlongedIsANewOne(t *testing.T) {
	before, _ := read(signage.IMGWWarnings, lesznowola, list(fogRow))
	after, _ := read(signage.IMGWWarnings, lesznowola, list(strings.Replace(fogRow, "09:00", "11:00", 1)))
	if before.Warnings[0].ID == after.Warnings[0].ID {
		t.Error("a warning with a new end has its old ID, so its alert would end at the old hour")
	}
}

func TestPublicServicesFitTheirReaders(t *testing.T) {
	for _, o := range (towns.Town{Name: lesznowola.Code, Area: lesznowola}).Sources() {
		body := examples[o.Format].body
		if o.Format == signage.IMGWWeather {
			body = list(`{"stacja":"Hel"}`, body)
		}
		d, err := Read(o, []byte(body), friday, poland())
		if err != nil || o.Format == signage.RSO && !strings.Contains(o.Address, "/mazowieckie/") {
			t.Errorf("%s: %v", o.Address, err)
		}
		wantLines(t, d, examples[o.Format].want...)
	}
}

func TestTextIsCutAfterAWord(t *testing.T) {
	if got := clean("Zażółć\x00 gęślą,\u202e jaźń nocą", 16); got != "Zażółć gęślą…" {
		t.Errorf("got %v, want \"Zażółć gęślą…\"", got)
	}
}

// The readers are called without Read's safety net: what they accept must be fit for the log.
func TestDamagedAnswersGiveFitDataOrAnError(t *testing.T) {
	pieces := rapid.OneOf(rapid.String(), rapid.SampledFrom([]string{
		"\x00", "\xff", "\u0085", "&#1;", `\u0007`, `"`, "\n", "9999", "0000", "-", ":", ";", "<", strings.Repeat("żółw ", 200), strings.Repeat("é", 700),
	}))
	for _, f := range signage.Formats() {
		property.Check(t, func(t *rapid.T) {
			body := examples[f].body
			for range rapid.IntRange(1, 3).Draw(t, "edits") {
				at := int(rapid.Uint32().Draw(t, "at") * 2654435761 % uint32(len(body)+1)) // spread, as rapid prefers small numbers
				body = body[:at] + pieces.Draw(t, "piece") + body[min(len(body), at+rapid.IntRange(0, 4).Draw(t, "over")):]
			}
			r, err := readFormat(signage.Origin{Format: f, Area: lesznowola}, document{body: []byte(body)}, friday, poland())
			if field := r.Data.Wrong(); field != "" && err == nil {
				t.Fatalf("%s is wrong in %+v of %q", field, r.Data, body)
			}
		})
	}
}
