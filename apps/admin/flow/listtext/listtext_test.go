package listtext_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/listtext"
	"okienko/office/calendar"
	"okienko/office/queue"
	"okienko/office/signage"
)

var programme = listtext.Programme{Zone: time.FixedZone("", 3600), Today: calendar.Date{Year: 2026, Month: 12, Day: 10}}

func TestEventsAsPeopleWriteThem(t *testing.T) {
	for want, texts := range map[string][]string{
		"8.01.2027 19:00; Bal": {
			"8.01, godz. 19:00 – Bal", "8.01 19.00 Bal", "> - 8 stycznia 2027 r., godz. 19: Bal\r\n", "\uf0b7\t8.01 (piątek), g. 19.00 - Bal",
			"1. 8.01 19:00 Bal", "1.\t8.01 19:00 Bal", "2) pt. 8.01 o 19 Bal", "🎭 𝟖.𝟎𝟏 | 19:00 | Bal 🎉", "Bal – 8.01, godz. 19:00", "8.01 – Bal, godz. 19",
			"8.01 – 19:00 – Bal", "Data\tGodzina\tNazwa\n2027-01-08\t19:00:00\tBal\n\t\t", "Piątek, 8 stycznia, 19:00 Bal", "January 8th, 7 pm: Bal",
			"8 січня о 19:00 — Bal", "8.01\tpiątek\t19:00\tBal", "8.01\tBal\t19:00", "\"8.01\"\t\"19:00\"\t\"Bal\"", "8.01 – piątek – 19:00 – Bal",
			"8.01 – o godz. 19.00 – Bal", "8.01 – 7 p.m. – Bal", "Bal: 8 stycznia, godz. 19.", "8 stycznia, 2027 19:00 Bal", "8 I 2027 19:00 Bal",
		},
		"8.01.2027 19:00–21:00; Bal; Sala 2": {
			"8.01 19-21 Bal; Sala 2", "8.01\t19:00\t21:00\tBal\tSala 2", "8.01, 19.00 – 21.00 – Bal 📍 Sala 2", "8.01 od 19 do 21; Bal; Sala 2",
			"Kiedy\tMiejsce\tNazwa\n8.01 19-21\tSala 2\tBal",
		},
		"28.12.2026 – 3.01.2027; Ferie":                          {"28.12–3.01 Ferie", "od 28 grudnia do 3 stycznia: Ferie", "28.12 – 3.01 – Ferie", "28.12.2026\t3.01.2027\tFerie"},
		"31.12.2026 20:00 – 1.01.2027 2:00; Bal":                 {"31.12 20:00-2:00 Bal"},
		"5.12.2026; A\n30.12.2026; B\n2.01.2027; C":              {"2.01 C\n\n30.12 B\n5.12 A"},
		"4.01.2027 10:00–14:00; Gry\n5.01.2027 10:00–14:00; Gry": {"4-5.01, godz. 10-14 Gry"},
		`8.01.2027; "20 lat chóru"`:                              {"8.01 – 20 lat chóru", "8.01 20 lat chóru"},
		`8.01.2027 19:00; "3 świnki"`:                            {"8.01 19:00 – 3 świnki"},
		"8.01.2027 19:00; O psie, bajka – premiera":              {"8.01 19:00 O psie, bajka – premiera"},
		`8.01.2027; "12 godzin tańca"`:                           {"8.01 – 12 godzin tańca", "8.01 12 godzin tańca"},
		`8.01.2027; "2001 Odyseja"`:                              {"8.01 2001 Odyseja"},
		`8.01.2027; "5-6 klasa"`:                                 {"8 stycznia – 5-6 klasa"},
		`8.01.2027 19:00; "1/2 finału"`:                          {"8.01 19:00 – 1/2 finału"},
		"8.01.2027; Piątek 13":                                   {"8.01 Piątek 13"},
		"8.01.2027 – 3.02.2027; Ferie":                           {"8 STYCZNIA – 3 LUTEGO Ferie", "Jan 8 - Feb 3 Ferie", "8.1-3.2 Ferie"},
		"8.01.2027 19:00–21:00; Marzec z książką":                {"8.01 19-21 Marzec z książką", "08.01. 19-21 Marzec z książką", "8 січ. od 19 do 21 Marzec z książką"},
		`8.01.2027 19:00; "O 7 krasnalach"`:                      {"8.01 godz. 19 – O 7 krasnalach"},
		"8.01.2027 18:00; Maja Nowak":                            {"8.01 godz. 18 Maja Nowak", "8 stycznia o 18 Maja Nowak"},
		"8.01.2027 19:00–21:00; Dni Miasta":                      {"8.01 19-21 Dni Miasta", "8.01 od 19 do 21 Dni Miasta"},
		"8.01.2027; XII Bieg":                                    {"8.01 XII Bieg"},
		"8.01.2027; Piątek z bajką":                              {"8.01 Piątek z bajką"},
	} {
		for _, text := range texts {
			if events, fault := programme.Read(text); programme.Write(events) != want || !fault.Empty() {
				t.Errorf("%q: got %q and %v, want %q", text, programme.Write(events), fault, want)
			}
		}
	}
}

func TestALineThatIsNotUnderstoodIsNamed(t *testing.T) {
	for want, texts := range map[string][]string{
		"lines.no_date":    {"31.02 Bal", "19:00 Bal", "jutro 19:00 Bal", "8.01 25:00 Bal", "8.01 godz. 25 Bal", "Bal – 28, 4.03", "8.01 17:00 lub 19:00 Bal"},
		"lines.weekday":    {"sobota, 8.01 Bal", "8.01 (sobota) Bal"},
		"lines.no_name":    {"8.01 19:00", "8.01 19:00 📍 Sala"},
		"lines.remark":     {"Zapraszamy!"},
		"lines.empty_name": {"8.01 19:00; ; Sala", "8.01\t19:00\t\tSala", `8.01; ""; Sala`},
		"lines.no_end":     {"od 8.01 Wystawa"},
		"lines.no_year":    {"25.10 Bal"},
		"lines.long":       {"8.01 " + strings.Repeat("A", 121), strings.Repeat("1 ", 5000)},
	} {
		for _, text := range texts {
			events, fault := programme.Read("1.01 A\n\n" + text + "\n2.01 B")
			if fault.Key != want || len(events) != 2 || !strings.Contains(fmt.Sprint(fault), "3") {
				t.Errorf("%.40q: got %q and %v, want two events and %s", text, programme.Write(events), fault, want)
			}
		}
	}
}

func TestTheLimitOfRows(t *testing.T) {
	for rows, want := range map[int]string{60: "", 61: "lines.many_rows", 10000: "lines.many_rows"} {
		_, events := programme.Read(strings.Repeat("8.01 Bal\n", rows))
		_, table := listtext.ReadTable(strings.Repeat("Bal; 1\n", rows))
		if events.Key != want || table.Key != want {
			t.Errorf("%d rows: got %v and %v, want %q", rows, events, table, want)
		}
	}
}

func TestTablesAsPeopleWriteThem(t *testing.T) {
	for want, texts := range map[string][]string{
		"|/Woda|1 234,5/Gaz|7": {
			"Woda; 1 234,5\nGaz;7", "Woda 1 234,5\nGaz 7", "•\tWoda: 1 234,5\r\n•\tGaz – 7", "Woda\t1 234,5\t\n\t\nGaz\t7", "💧 Woda - 1 234,5,\n🔥 Gaz 7.",
			"Woda;1 234,5;\nGaz;7;", "1. Woda 1 234,5\n2. Gaz 7",
		},
		"Dział|2026/Sala 2|/- w tym|5": {"Dział; 2026\nSala 2\n- w tym; 5"},
		"A|B/x; y|p q":                 {"A\tB\nx; y\t\"p\nq\""},
		"lines.commas":                 {"Wieś,Osoby\nWola,12", "Rok,2026\n1,2", "\"A\",\"B\"\n\"x\",\"y\"", "Wieś, Osoby, Sołtys\nWola, 12, Nowak"},
		"Weź dowód, zdjęcie, wniosek/Wejdź, usiądź, czekaj": {"Weź dowód, zdjęcie, wniosek\nWejdź, usiądź, czekaj"},
		"Nowak,Jan/Lis, Ewa": {"Nowak,Jan\nLis, Ewa"},
		"|/Woda|1,5/Gaz|2,5": {"Woda 1,5\nGaz 2,5", "Woda, 1,5\nGaz, 2,5"},
		"lines.wide":         {"A; B\n1; 2; 3"},
		"lines.no_headings":  {"Cennik\nA; B\n1; 2", "Cennik\nWoda 5"},
		"lines.many_columns": {strings.Repeat("A;", 17)},
		"lines.long":         {"A; B\n1; " + strings.Repeat("a", 601)},
	} {
		for _, text := range texts {
			g, fault := listtext.ReadTable(text)
			got := fault.Key + strings.Join(g.Header, "|")
			for _, cells := range g.Rows {
				got += "/" + strings.Join(cells, "|")
			}
			if got != want {
				t.Errorf("%q: got %q, want %q", text, got, want)
			}
		}
	}
}

func TestWhatIsWrittenIsReadBack(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	words := []string{"Bal", "O", "3", "maja", "2027", "12,5", "19:00", "8.01", "a;b", "a,b", `"Lalka"`, "–", "•", "godz.", "GODZINA", "sobota", "Sala:", "(?)", "Свято"}
	some := func(least int) string {
		var all []string
		for range least + r.IntN(3) {
			all = append(all, words[r.IntN(len(words))])
		}
		return strings.Join(all, " ")
	}

	const day = 24 * time.Hour
	for range 400 {
		e := signage.Event{Title: some(1), Place: some(0), From: queue.At(time.Date(2026, 1, r.IntN(900), 0, 0, 0, 0, programme.Zone)), AllDay: r.IntN(3) == 0}
		e.Until = e.From.Add(day * time.Duration(1+r.IntN(2)*r.IntN(400)))
		if !e.AllDay {
			e.From = e.From.Add(time.Duration(r.IntN(288)) * 5 * time.Minute)
			e.Until = e.From.Add(time.Duration(r.IntN(3)*r.IntN(30)) * time.Hour)
		}
		events := []signage.Event{e.WithRealEnd()}
		if got, fault := programme.Read(programme.Write(events)); !slices.Equal(got, events) {
			t.Errorf("got %q and %v, want %q", programme.Write(got), fault, programme.Write(events))
		}

		g := signage.Grid{Rows: make([][]string, 2)}
		for n := range 1 + r.IntN(3) {
			g.Header = append(g.Header, some(0))
			g.Rows[0] = append(g.Rows[0], some(1))
			g.Rows[1] = append(g.Rows[1], some(max(0, 1-n)))
		}
		if got, fault := listtext.ReadTable(listtext.WriteTable(g)); !reflect.DeepEqual(got, g) {
			t.Errorf("got %q and %v, want %q", listtext.WriteTable(got), fault, listtext.WriteTable(g))
		}
	}
}

func TestRowsAreKnownAfterAnEdit(t *testing.T) {
	before := [][]string{{"a", "1"}, {"b", "2"}, {"c", "3"}}
	for want, after := range map[string][][]string{
		"[2 -1 0 1]": {{"c", "3"}, {"n", "1"}, {"a", "1"}, {"b", "2"}},
		"[1 0]":      {{"B", "2"}, {"a", "9"}},
		"[0 1 2]":    {{"a", "1"}, {"B", "9"}, {"c", "3"}},
		"[-1 -1 -1]": {{"x", "7"}, {"y", "8"}, {"z", "9"}},
	} {
		if got := fmt.Sprint(listtext.RowOrigins(before, after)); got != want {
			t.Errorf("%v: got %s, want %s", after, got, want)
		}
	}
}
