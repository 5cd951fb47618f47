package listtext_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/listtext"
	"okienko/office/queue"
	"okienko/office/signage"
)

var separators = []string{"\t", ";", "; ", " | ", " - ", " – ", "    "}

// checkEvents reads lines parted by "¶", and compares them without the year 2027.
func checkEvents(t *testing.T, text, want, wantFault string) {
	t.Helper()
	events, fault := programme.Read(strings.ReplaceAll(text, "¶", "\n"))
	got := strings.NewReplacer(".2027", "", "\n", "¶").Replace(programme.Write(events))
	if !strings.EqualFold(strings.ReplaceAll(got, `"`, ""), want) || fault.Key != wantFault {
		t.Errorf("%q: got %q and %v, want %q and %q", text, got, fault, want, wantFault)
	}
}

func TestEventsAreReadByTheirHeadings(t *testing.T) {
	const two = "14.03 11:00; Koncert¶19.03 17:00; Zebranie"
	for text, want := range map[string]string{
		"Data|Dzień|Wydarzenie|Godzina¶14.03.2027|Niedziela|Koncert|11:00¶19.03.2027|Piątek|Zebranie|17.00": two,
		"Day|Date|Event|Time¶Sunday|March 14|Koncert|11 am¶Fri|2027-03-19|Zebranie|5 pm":                    two,
		"Дата|День тижня|Захід|Час¶14 березня|неділя|Koncert|11.00¶19 березня|пʼятниця|Zebranie|17":         two,
		"Godz.|Nazwa imprezy|Dzień¶godz. 11|Koncert|14 III 2027¶17.00|Zebranie|piątek, 19 marca":            two,
		"Lp.|Sołectwo|Termin zebrania|Miejsce¶1|Łazy|26.02.2027 r., godz. 18.00|świetlica":                  "26.02 18:00; Łazy; świetlica",
		"Sołectwo|Termin zebrania¶Łazy|26.02":                                                               "26.02; Łazy",
		"Miejsce|Godzina|Data|Nazwa¶Rynek|12.05|8.01|Bal":                                                   "8.01 12:05; Bal; Rynek",
		"Data|Godziny|Nazwa|Sala¶8.01|10.00 - 12.00|Gry|2":                                                  "8.01 10:00–12:00; Gry; Sala 2",
		"Data|Od|Do|Nazwa¶8.01|10.00|12.00|Gry":                                                             "8.01 10:00–12:00; Gry",
		"Data od|Data do|Nazwa¶8.01|10.01|Targ":                                                             "8.01 – 10.01; Targ",
		"Termin|Dni|Nazwa¶4.01 - 8.01|pon. - pt.|Ferie":                                                     "4.01 – 8.01; Ferie",
		"Data|Prowadzi|Nazwa|Miejsce|Cena¶8.01|Anna Lis|Joga|Szkoła|20":                                     "8.01; Joga; Szkoła, Prowadzi: Anna Lis, Cena: 20",
		"Data|Godzina|Nazwa¶8.01|po mszy|Kolędy¶9.01|12.00 i 16.00|Film":                                    "8.01; Kolędy; po mszy¶9.01 12:00; Film¶9.01 16:00; Film",
		"Nazwa|Termin|Godzina¶Klub 60+|5 i 12 marca|10.00":                                                  "5.03 10:00; Klub 60+¶12.03 10:00; Klub 60+",
		"8 stycznia¶Godzina|Miejsce|Nazwa¶10.05|Rynek|Targ¶9 stycznia¶11.00|Szkoła|Bal":                     "8.01 10:05; Targ; Rynek¶9.01 11:00; Bal; Szkoła",
		"14.03.2027|Niedziela|Koncert|11:00¶19.03.2027|Piątek|Zebranie|17.00":                               two,
		"Sunday|14 March|11:00|Koncert¶Пʼятниця|19 березня|17:00|Zebranie":                                  two,
	} {
		for _, separator := range separators {
			for _, spell := range []func(string) string{strings.Clone, strings.ToUpper, strings.ToLower} {
				checkEvents(t, spell(strings.ReplaceAll(text, "|", separator)), want, "")
			}
		}
	}
}

func TestRowsThatDifferFromTheirHeadings(t *testing.T) {
	for _, c := range [][3]string{
		{"| Data | Nazwa |¶|---|---|¶| 8.01 | Bal |", "8.01; Bal"},
		{"Data;Godzina;Nazwa¶8.01;10:00;Gry¶;12:00;Bal", "8.01 10:00; Gry¶8.01 12:00; Bal"},
		{"Data;Miejsce;Nazwa¶8.01;Rynek;Targ¶9.01 19:00 Bal; Szkoła", "8.01; Targ; Rynek¶9.01 19:00; Bal; Szkoła"},
		{"Data;Godzina;Nazwa¶8.01 19:00; Bal; Sala", "8.01 19:00; Bal; Sala"},
		{"Data;Dzień;Godzina;Nazwa¶8.01; Bal; Sala", "8.01; Bal; Sala"},
		{"Data;Godzina;Nazwa¶8.01; Bal", "8.01; Bal"},
		{"Data - Nazwa - Miejsce¶8.01 - Bal - finał - Rynek", "8.01; Bal – finał; Rynek"},
		{"Data;Nazwa¶8.01;Gry¶;Bal", "8.01; Gry", "lines.empty_date"},
		{"Miejsce;Data;Nazwa¶Rynek;wkrótce;Bal", "", "lines.cell_date"},
		{"Data;Godzina;Nazwa¶8.01;25.00;Bal", "", "lines.cell_time"},
		{"Data;Dzień;Nazwa¶8.01;Sobota;Bal", "", "lines.weekday"},
		{"Termin;Dni;Godziny;Nazwa¶4-15.01;pon. - pt.;10-14;Ferie", "", "lines.weekday"},
		{"NR¶DATA¶ ¶DZIEŃ¶SOŁECTWO¶GODZINA¶1.¶14.03.2027¶NIEDZIELA¶WOLA¶10:30¶2.¶19.03.2027¶PIĄTEK¶ŁAZY¶17.00", "14.03 10:30; Wola¶19.03 17:00; Łazy"},
		{"Koncerty¶Terminy¶8.01 Bal¶9.01 Gry", "8.01; Bal¶9.01; Gry", "lines.title"},
		{"Data;Nazwa¶8.01;2) runda", "8.01; 2) runda"},
		{"8.01 Bal¶Koncert – termin w ustaleniu", "8.01; Bal", "lines.remark"},
		{"8.01 Bal¶Gry – godzina do ustalenia – sala", "8.01; Bal", "lines.remark"},
		{"Dzień Kobiet; Sala¶8.01 Bal", "8.01; Bal", "lines.no_date"},
		{"Termin do ustalenia; Film; Sala¶8.01 Bal", "8.01; Bal", "lines.no_date"},
	} {
		checkEvents(t, c[0], c[1], c[2])
	}
}

func TestAWeekdayIsNeverAName(t *testing.T) {
	for _, c := range [][3]string{
		{"• 9 stycznia (sobota), godz. 16.00 – Warsztaty", "9.01 16:00; Warsztaty"},
		{"9 STYCZNIA (SOBOTA), GODZ. 16.00 – WARSZTATY", "9.01 16:00; Warsztaty"},
		{"9.01 Sobota 16:00 Warsztaty", "9.01 16:00; Warsztaty"},
		{"9.01, w sobotę o 16:00 – Warsztaty", "9.01 16:00; Warsztaty"},
		{"Sob., 9.01, 16:00 Warsztaty", "9.01 16:00; Warsztaty"},
		{"9.01 (sob.-niedz.) Targ", "9.01; Targ"},
		{"piątek 8.01 – niedziela 10.01 Targ", "8.01 – 10.01; Targ"},
		{"SOBOTA – 9.01¶10:00 | Gry | sala 2", "9.01 10:00; Gry; sala 2"},
		{"9 stycznia (Sobota):¶godz. 10.00 - 12.00 – Gry¶13.30 – Bal", "9.01 10:00–12:00; Gry¶9.01 13:30; Bal"},
		{"9.01 (sob.) – Gry, godz. 16.00, biblioteka", "9.01 16:00; Gry; biblioteka"},
		{"Sobota 9.01 – Gry (godz. 16.00)", "9.01 16:00; Gry"},
		{"9.01 – Gry, godz. 16.00 – 18.00, biblioteka", "9.01 16:00–18:00; Gry; biblioteka"},
		{"9.01 – Gry – o godz. 16.00", "9.01 16:00; Gry"},
		{"9.01; Sobota", "", "lines.no_name"},
		{"8.01; Sobota; Bal", "", "lines.weekday"},
		{"5-26.01; wtorki; Joga", "", "lines.weekday"},

		{"21.03 Niedziela Palmowa", "21.03; Niedziela Palmowa"},
		{"9.01 – Spektakl, pt. 12 miesięcy", "9.01; Spektakl, pt. 12 miesięcy"},
		{"26.03; Wielki Piątek", "26.03; Wielki Piątek"},
		{"8.01 Czarny Piątek – wyprzedaż", "8.01; Czarny Piątek – wyprzedaż"},
		{"8.01; Bal; Sobota", "8.01; Bal; Sobota"},
		{"8.01; Bal; Środa Śląska", "8.01; Bal; Środa Śląska"},
		{`8.01; "Niedziela"`, "8.01; Niedziela"},
	} {
		checkEvents(t, c[0], c[1], c[2])
	}
}

func TestListedDaysAreSeveralEvents(t *testing.T) {
	for _, days := range []string{
		"5 i 12 marca", "5 I 12 MARCA", "5 oraz 12.03", "5.03 i 12.03", "5, 12 marca 2027 r.", "5.03.2027 i 12.03.2027", "5 i 12 III",
		"5 and 12 March", "March 5 and 12", "5 та 12 березня", "5 marca (piątek) i 12 marca (piątek)", "w dniach 5 i 12 marca",
	} {
		for _, line := range []string{"Klub 60+; %s; szkoła", "%s; Klub 60+; szkoła", "Klub 60+\t%s\tszkoła", "Klub 60+ | %s | szkoła", "• %s – Klub 60+; szkoła"} {
			checkEvents(t, fmt.Sprintf(line, days), "5.03; Klub 60+; szkoła¶12.03; Klub 60+; szkoła", "")
		}
	}
	for _, c := range [][3]string{
		{"5, 12 i 19 marca, godz. 17 Joga", "5.03 17:00; Joga¶12.03 17:00; Joga¶19.03 17:00; Joga"},
		{"28 grudnia i 4 stycznia 2027 Joga", "28.12.2026; Joga¶4.01; Joga"},
		{"5-7 i 12-14 marca Targ", "5.03 – 7.03; Targ¶12.03 – 14.03; Targ"},
		{"Klub 60+; 28 i 4 marca", "", "lines.no_date"},
		{"Klub 60+; 5 i 12", "", "lines.no_date"},
		{"6/7 lutego Noc gier", "", "lines.no_date"},
		{"5 i 32 marca Joga", "", "lines.no_date"},

		{"5 I 2027 Bal", "5.01; Bal"},
		{"5 I 18:00 Bal", "5.01 18:00; Bal"},
		{"8.01, 12.05 Bal", "8.01 12:05; Bal"},
		{"8 stycznia, 12.05 Bal", "8.01 12:05; Bal"},
		{"8.01 Bal; zapisy: 4 i 5 stycznia", "8.01; Bal; zapisy: 4 i 5 stycznia"},
		{"8.01 Bal klas 5 i 6", "8.01; Bal klas 5 i 6"},
	} {
		checkEvents(t, c[0], c[1], c[2])
	}
}

func tableOf(text string) string {
	g, fault := listtext.ReadTable(strings.ReplaceAll(text, "¶", "\n"))
	got := fault.Key + strings.Join(g.Header, "|")
	for _, cells := range g.Rows {
		got += "¶" + strings.Join(cells, "|")
	}
	return got
}

func TestARangeIsNeverDivided(t *testing.T) {
	for _, pair := range [][2]string{
		{"Poniedziałek", "8.00 - 15.00"}, {"PON. - PT.", "8:00 – 15:00"}, {"Poniedziałek – piątek", "8 - 15"}, {"Kasa", "od 8.00 do 15.00"},
		{"Mon - Fri", "8 am - 3 pm"}, {"Пн - Пт", "8.00 — 15.00"}, {"Ferie", "18.01 - 31.01"}, {"Ferie", "18 - 31 stycznia"},
		{"Ferie", "28 grudnia - 3 stycznia"}, {"Wiek", "7 - 12 lat"}, {"Bilet", "10 - 20 zł"}, {"Kadencja", "2024 - 2029"}, {"Kasa", "8.00 -15.00"},
	} {
		for _, separator := range append(separators, ": ", " ") {
			line := pair[0] + separator + pair[1]
			got := tableOf(line + "¶" + line + "¶" + line)
			if !strings.HasSuffix(got, "¶"+pair[0]+"|"+pair[1]) {
				t.Errorf("%q: got %q, want %q", line, got, pair)
			}
		}
	}
	for line, want := range map[string]string{
		"Sala 2 - 15": "Sala 2|15", "2025 - 8400": "2025|8400", "Dzieci do lat 7 - 10 zł": "Dzieci do lat 7|10 zł", "14.03 - 17.00": "14.03|17.00",
		"Pojemnik 120 - 30 zł": "Pojemnik 120|30 zł", "Dzieci 7 - 12 lat - 10 zł": "Dzieci 7 - 12 lat|10 zł", "Klasy I - III: 20": "Klasy I - III|20",
	} {
		if got := tableOf(line); got != "|¶"+want {
			t.Errorf("%q: got %q, want %q", line, got, want)
		}
	}
}

func TestAFirstLineThatIsLikeTheOthersIsARow(t *testing.T) {
	for _, rows := range []string{
		"Poniedziałek|nieczynne¶Wtorek|8:00-16:00¶Środa|8:00-15:00",
		"Sekretariat|22 000 00 01¶Kasa|22 000 00 02",
		"Bilet normalny|12|10¶Bilet ulgowy|8|6¶Karnet|100|80",
	} {
		for _, separator := range []string{"\t", ";", " | ", "   "} {
			text := strings.ReplaceAll(rows, "|", separator)
			if got := tableOf(text); strings.TrimLeft(got, "|") != "¶"+rows {
				t.Errorf("%q: got %q, want no headings", text, got)
			}
		}
	}
}

func TestWhatWasStoredKeepsItsReading(t *testing.T) {
	for _, g := range []signage.Grid{
		{Header: []string{"Poniedziałek", "nieczynne"}, Rows: [][]string{{"Wtorek", "8:00-16:00"}, {"Środa", "8:00-15:00"}}},
		{Header: []string{"Łazy", "Jan Nowak"}, Rows: [][]string{{"Wola", "Anna Lis"}, {"Kosów", "Ewa Kot"}}},
		{Header: []string{"", ""}, Rows: [][]string{{"Poniedziałek: 8.00", "15.00"}, {"Wtorek: 8.00", "15.00"}}},
		{Header: []string{"A | B"}, Rows: [][]string{{"c | d"}, {"Kasa 8-15"}, {"e  f"}}},
	} {
		text := listtext.WriteTable(g)
		if got, fault := listtext.ReadTable(text); !reflect.DeepEqual(got, g) || listtext.IsFirstRowAmbiguous(text) {
			t.Errorf("%q: got %q and %v, or a question; want the same table", text, listtext.WriteTable(got), fault)
		}
	}
	from := queue.At(time.Date(2027, 3, 14, 0, 0, 0, 0, programme.Zone))
	for _, words := range [][2]string{{"Niedziela", "Zebranie, 17.00"}, {"Bal", "niedziela"}, {"Bal", "17.00"}, {"Bal | tańce", "5 i 12 marca"}} {
		e := signage.Event{Title: words[0], Place: words[1], From: from, Until: from.Add(24 * time.Hour), AllDay: true}
		events := []signage.Event{e.WithRealEnd()}
		if got, fault := programme.Read(programme.Write(events)); !slices.Equal(got, events) {
			t.Errorf("got %q and %v, want %q", programme.Write(got), fault, programme.Write(events))
		}
	}
}

func TestColumnsPartedByCommasAreRefusedWithTheirCause(t *testing.T) {
	checkEvents(t, "Data,Nazwa,Miejsce¶16.04,Koncert,Rynek", "", "lines.commas")
	checkEvents(t, "Data, Nazwa¶16.04, Koncert", "16.04; Koncert", "lines.commas")
	checkEvents(t, "16.04,19:00,Koncert,Rynek", "", "lines.commas")
	checkEvents(t, "Kultura, sport i zabawa¶16.04, Koncert", "16.04; Koncert", "lines.title")
	checkEvents(t, "16.04 Raz,dwa,trzy", "16.04; Raz,dwa,trzy", "")
}
