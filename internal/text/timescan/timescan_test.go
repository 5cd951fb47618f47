package timescan_test

import (
	"fmt"
	"strings"
	"testing"

	"okienko/internal/text/timescan"
)

// linkSigns has the sign that describe writes for each link.
var linkSigns = map[timescan.Link]string{
	timescan.Beside: " ", timescan.Comma: ", ", timescan.And: " & ", timescan.Dash: "-",
	timescan.To: "..", timescan.Onto: ">", timescan.Slash: "/",
}

// describePart writes a part briefly: "4.12.2027", "today+1", "Fri", "8:00" or "2d". An Unresolved
// part is "?".
func describePart(p timescan.Part) string {
	year := ""
	if p.Year != 0 {
		year = fmt.Sprint(".", p.Year)
	}

	switch p.Kind {
	case timescan.Date, timescan.Feast:
		return fmt.Sprintf("%d.%d%s", p.Day, p.Month, year)
	case timescan.Month:
		return p.Month.String() + year
	case timescan.NearDay:
		return fmt.Sprintf("today%+d", p.Count)
	case timescan.NextDay:
		return "next"
	case timescan.Weekday:
		return p.Weekday.String()[:3]
	case timescan.Clock:
		return fmt.Sprintf("%d:%02d", p.Hour, p.Minute)
	case timescan.Duration:
		return fmt.Sprintf("%d%c", p.Count, " hdbwmy"[p.Unit])
	}
	return "?"
}

// describe writes the matches of a text briefly, with a bar between two matches.
func describe(matches []timescan.Match) string {
	var all []string
	for _, match := range matches {
		words := ""
		for _, p := range match.Parts {
			words += linkSigns[p.Link] + describePart(p)
		}
		if match.IsName {
			words = "name"
		}
		all = append(all, strings.TrimSpace(words))
	}
	return strings.Join(all, " | ")
}

var phrases = map[string]string{
	"Koncert 04 marca 2027 r. o godz. 17.00.":                       "4.3.2027 17:00",
	"Wnioski od 1 do 15 lutego, zbiórka 28.04.":                     "1.0..15.2 | 28.4",
	"Zajęcia 24-25 sierpnia, pon.-pt. 7.30 - 15.30.":                "24.0-25.8, Mon-Fri 7:30-15:30",
	"do 15 luty 2027r.":                                             "15.2.2027",
	"4-go grudnia, a potem 7 gru. i 9 XII 2026":                     "4.12 | 7.12 & 9.12.2026",
	"2026-12-04; 4/12/26; 4-12-2026; 04. 12. 2026":                  "4.12.2026 | 4.12.2026 | 4.12.2026 | 4.12.2026",
	"5, 12 i 19.03.2027":                                            "5.0, 12.0 & 19.3.2027",
	"4 (piątek) i 5 grudnia":                                        "4.0 Fri & 5.12",
	"między 5 a 9 marca, między godz. 8 a 14":                       "5.0..9.3, 8:00..14:00",
	"w nocy z 3 na 4 grudnia, od godz. 22.00 do 6.00":               "3.0>4.12, 22:00..6:00",
	"z 30 listopada na 1 grudnia":                                   "30.11>1.12",
	"w nocy 3/4.12":                                                 "3.0/4.12",
	"8.10 od godz. 22.00 do godz. 5.00 dnia następnego":             "8.10 22:00..5:00 next",
	"od dziś 18:00 do jutra 6:00":                                   "today+0 18:00..today+1 6:00",
	"od godz. 18:00 dnia 19.10.2026 do godz. 06:00 dnia 20.10.2026": "18:00 19.10.2026..6:00 20.10.2026",
	"od godz. 8 do 14 dnia 5 marca":                                 "8:00..14:00 5.3",
	"w godz. 8-14 dnia 05.03.2027":                                  "8:00-14:00 5.3.2027",
	"od 14:00/19.10 do 06:00/20.10.2026":                            "14:00/19.10..6:00/20.10.2026",
	"od piątku, 4 grudnia do poniedziałku, 7 grudnia":               "Fri, 4.12..Mon, 7.12",
	"5 grudnia 8:00-10:00, 6 grudnia 9-11":                          "5.12 8:00-10:00 | 6.12 9:00-11:00",
	"od 4.12 godz. 8.00 do 10.12":                                   "4.12 8:00..10.12",
	"w godzinach od 700 do 1530":                                    "7:00..15:30",
	"godz. 7³⁰-15³⁰, a kasa od godz. 8 30":                          "7:30-15:30 | 8:30",
	"w godz. 8-10 i 12-14":                                          "8:00-10:00 & 12:00-14:00",
	"godz. 8-10, 12-14 oraz 16-18 w szkole":                         "8:00-10:00, 12:00-14:00 & 16:00-18:00",
	"od godz. 8 do 10 i od 12 do 14 każdego dnia":                   "8:00..10:00 & 12:00..14:00",
	"godz. 8-10 i 12-14 marca":                                      "8:00-10:00 & 12.0-14.3",
	"godz. 8-10 i 12-14 zł":                                         "8:00-10:00",
	"godz. 8-10, 15-20 uczestników":                                 "8:00-10:00",
	"godz. 16-18 i 3-4 przerwy":                                     "16:00-18:00",
	"ogłoszenie wyników 19:25":                                      "19:25",
	"wygrali i zagrają w sobotę 19:25":                              "Sat 19:25",
	"wygrali, a finał o 19:25":                                      "19:25",
	"wygrali 3:1. Finał 19:25":                                      "19:25",
	"4 grudnia o 2,50 zł taniej":                                    "4.12",
	"4 grudnia o 17,30 w świetlicy":                                 "4.12",
	"wzrośnie o 2,50 zł, czyli o 7,5 %":                             "",
	"4 grudnia 8-15,50 zł":                                          "4.12",
	"godz. 8–10,12–14":                                              "8:00-10:00, 12:00-14:00",
	"godz. 7,30-15,30":                                              "7:30-15:30",
	"DJ set 21:30":                                                  "21:30",
	"kurs 8.10-9.30":                                                "8:10-9:30",
	"w sobotę o 17 w świetlicy":                                     "Sat 17:00",
	"2 grudnia- warsztaty":                                          "2.12",
	"jutro, tj. 24.11.br.":                                          "today+1, 24.11",
	"w dniu dzisiejszym":                                            "today+0",
	"13-14/11":                                                      "13.0-14.11",
	"March 5 and 12, 2027":                                          "5.3 & 12.3.2027",
	"do około godz. 15":                                             "15:00",
	"dwudniowy turniej":                                             "2d",
	"27 bm., a koniec na wiosnę":                                    "? | ?",
	"w kolejnych dniach":                                            "?",
	"from 8 a.m. to 3:30 p.m.":                                      "8:00..15:30",
	"w sylwestra":                                                   "31.12",
	"until December 15th, 2026 at 6 pm":                             "15.12.2026 18:00",
	"з 1 по 15 грудня о 18:00":                                      "1.0..15.12 18:00",

	"potrwa do końca stycznia":       "January",
	"przez cały grudzień":            "December",
	"od listopada do marca 2027":     "November..March.2027",
	"do końca roku":                  "December",
	"naprawa zajmie dwa dni":         "2d",
	"potrwa około miesiąca":          "1m",
	"przez 2-3 tygodnie":             "3w",
	"w terminie 14 dni roboczych":    "14b",
	"do końca roku szkolnego":        "?",
	"przez kilka dni":                "?",
	"do czasu naprawy albo do ferii": "? | ?",
	"w przyszłym tygodniu":           "?",
	"31 listopada":                   "?",
	"ul. 3 Maja 12":                  "name",

	"domy przy ul. Polnej 20-140, dopłata 50-200 zł": "",
	"bilety po 10.12 zł, art. 5.11, tel. 22 115.12":  "",
	"znak GK.6220.5.12, ul. Polna 5/12":              "",
	"mecz zakończył się wynikiem 19:25":              "",
	"nasi przegrali z Orłem Dąbrowa 19:25":           "",
	"Orzeł - Sokół 1:3 (19:25, 25:21, 20:25, 18:25)": "",
	"wynik 19:25":                       "",
	"wygrali 25:19":                     "",
	"pokój 12 II piętro":                "",
	"klasy 4 i 5 mają wolne":            "",
	"wzrost o 5 osób, raz w tygodniu":   "",
	"spektakl pt. „Jutro będzie futro”": "",
	"razem po lepsze jutro":             "",
	"XXII Tydzień Bibliotek":            "",
}

func TestPhrasesAreFoundInAnySpelling(t *testing.T) {
	spellings := []func(string) string{
		func(text string) string { return text },
		strings.ToUpper,
		strings.NewReplacer("-", "–", " ", "\u00a0").Replace,
		strings.NewReplacer(" ", "  ", "ń", "n", "ś", "s", "ł", "l", "ę", "e").Replace,
	}
	for text, want := range phrases {
		for _, spell := range spellings {
			if got := describe(timescan.Scan(spell(text))); got != want {
				t.Errorf("%q: got %q, want %q", spell(text), got, want)
			}
		}
	}
}

func TestARowHasFormsThatRunningTextLacks(t *testing.T) {
	for _, c := range []struct{ text, inRow, inText string }{
		{"7.1-9.1 Targ", "7.1-9.1", ""},
		{"7 I Bal", "7.1", ""},
		{"Jan 7 Ball", "7.1", ""},
		{"18-20", "18:00-20:00", ""},
		{"8.01; 19:00 | 21:00", "8.1 19:00 21:00", "8.1 | 19:00 | 21:00"},
		{"8 stycznia, 2027", "8.1.2027", "8.1"},
		{"8.01 19-21 XII Bieg", "8.1 19:00-21:00", "8.1 | 19.0-21.12"},
		{"8 січ. - 3 II", "8.1-3.2", "3.2"},
		{"Bal; sob.", "Sat", ""},
		{"8.01 25:00", "8.1 | ?", "8.1"},
		{"5 i 12", "?", ""},
		{"5 i 12 marca", "5.0 & 12.3", "5.0 & 12.3"},
		{"Bal 7.1", "", ""},
	} {
		if got := describe(timescan.ScanRow(c.text)); got != c.inRow {
			t.Errorf("%q as a row: got %q, want %q", c.text, got, c.inRow)
		}
		if got := describe(timescan.Scan(c.text)); got != c.inText {
			t.Errorf("%q as running text: got %q, want %q", c.text, got, c.inText)
		}
	}
}

func TestAPartHasItsWordsAndItsLead(t *testing.T) {
	const text = "Zapisy od dnia 1 do 15 lutego 2027 r. (poniedziałek) w godz. 8.00–15.00 w sali."
	var got []string
	finds := timescan.Scan(text)
	for _, p := range finds[0].Parts {
		got = append(got, p.Preposition+"|"+p.Lead.In(text)+"|"+p.In(text))
	}

	const want = "od|od dnia|1; do|do|15 lutego 2027 r.; ||poniedziałek; w|w godz.|8.00; ||15.00"
	if strings.Join(got, "; ") != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// FuzzScan checks that the spans lie in the text, in order. FuzzTypedText looks for slow texts.
func FuzzScan(f *testing.F) {
	for text := range phrases {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		checkSpans(t, text, timescan.Scan(text))
		checkSpans(t, text, timescan.ScanRow(text))
	})
}

func checkSpans(t *testing.T, text string, matches []timescan.Match) {
	t.Helper()
	end := 0
	for _, found := range matches {
		for _, p := range found.Parts {
			isOrdered := end <= p.Lead.From && p.Lead.From <= p.Lead.To && p.Lead.To <= p.From && p.From < p.To
			if !isOrdered || p.From < found.From || p.To > found.To || found.To > len(text) {
				t.Fatalf("%q: got the part %+v after byte %d, in the find %v", text, p, end, found.Span)
			}
			end = p.To
		}
		end = found.To
	}
}
