package spoken

import (
	"fmt"
	"strings"
	"testing"

	"okienko/test/kit/property"

	"pgregory.net/rapid"
)

func TestText(t *testing.T) {
	for _, c := range []struct{ lang, written, said string }{
		{"pl", "Bilet B012, stanowisko 3.", "Bilet be, zero dwanaście, stanowisko trzy."},
		{"pl", "A007 GH950 K100", "a, zero zero siedem gie ha, dziewięćset pięćdziesiąt ka, sto"},
		{"pl", "Czekają 2 osoby", "Czekają dwie osoby"},
		{"pl", "1 osoba, 21 osób, 22 osoby", "jedna osoba, dwadzieścia jeden osób, dwadzieścia dwie osoby"},
		{"pl", "do 5 minut", "do pięciu minut"},
		{"pl", "15–35 minut", "od piętnastu do trzydziestu pięciu minut"},
		{"pl", "1–2 godziny", "od jednej do dwóch godzin"},
		{"pl", "Pokaż więcej (2 z 3)", "Pokaż więcej, dwa z trzech"},
		{"pl", "Otwieramy o godzinie 9:30.", "Otwieramy o godzinie dziewiątej trzydzieści."},
		{"pl", "Dziś 8:00–22:05", "Dziś od ósmej do dwudziestej drugiej zero pięć"},
		{"pl", "2:00", "druga"},
		{"pl", "na 2:00, na 23:15, po 9:00", "na drugą, na dwudziestą trzecią piętnaście, po dziewiątej"},
		{"pl", "za 1 minutę, za 21 minut, 2 próby", "za jedną minutę, za dwadzieścia jeden minut, dwie próby"},
		{"pl", "Przyjdź w środę 23 grudnia", "Przyjdź w środę dwudziestego trzeciego grudnia"},
		{"pl", "od 01.03.2015", "od pierwszego marca dwa tysiące piętnaście"},
		{"pl", "pokój 1.05, poziom -1", "pokój jeden zero pięć, poziom minus jeden"},
		{"pl", "Przerwa do 12.10", "Przerwa do dwanaście dziesięć"},
		{"pl", "NIE UŻYWAJ WINDY. GAZ W PIWNICY", "nie używaj windy. gaz W piwnicy"},
		{"pl", "Kolejka W czeka, kolejki W, Z.", "Kolejka wu czeka, kolejki wu, zet."},
		{"pl", "PIT, ZUS, SMS-em, ePUAP, US", "pit, zus, es em es-em, ePUAP, u es"},
		{"en", "DON'T WAIT, CALL US", "don't wait, call us"},
		{"pl", "pokój 104, I piętro", "pokój sto cztery, pierwsze piętro"},
		{"pl", "USC, pok. 12a, ul. Gminna", "u es ce, pokój dwanaście a, ulica Gminna"},
		{"pl", "W czym możemy pomóc?", "W czym możemy pomóc?"},
		{"pl", "zdjęcie 35 na 45 mm, numer PESEL", "zdjęcie trzydzieści pięć na czterdzieści pięć milimetrów, numer pesel"},
		{"pl", "zdjęcie 35x45mm", "zdjęcie trzydzieści pięć na czterdzieści pięć milimetrów"},
		{"en", "a photo, 35×45 mm", "a photo, thirty five by forty five millimetres"},
		{"pl", "rok 2026, tel. 22708", "rok dwa tysiące dwadzieścia sześć, telefon dwa dwa siedem zero osiem"},
		{"pl", "BKDF-GHJT", "be ka de ef, gie ha jot te"},
		{"en", "Ticket B012, desk 3.", "Ticket B, zero twelve, desk three."},
		{"en", "I have priority", "I have priority"},
		{"en", "9:05–16:00", "from nine oh five in the morning to four in the afternoon"},
		{"en", "Come on 21 December", "Come on the twenty first of December"},
		{"uk", "Талон B012, віконце 3.", "Талон бе, нуль дванадцять, віконце три."},
		{"uk", "21 особа, 2 особи", "двадцять одна особа, дві особи"},
		{"uk", "до 5 хвилин, 3 з 7", "до п'яти хвилин, три з семи"},
		{"uk", "о 9:30, 3:00–23:00", "о дев'ятій тридцять, від третьої до двадцять третьої"},
		{"uk", "на 3:00, після 10:30", "на третю, після десятої тридцять"},
		{"uk", "за 21 хвилину, 1 спроба", "за двадцять одну хвилину, одна спроба"},
		{"uk", "23 грудня", "двадцять третього грудня"},
	} {
		if got := Text(c.lang, c.written, nil); got != c.said {
			t.Errorf("%q is said as\n%q, want\n%q", c.written, got, c.said)
		}
	}
}

func TestAnOfficeSpellsItsOwnNames(t *testing.T) {
	own := []Pronunciation{{"RGG", "geodezja"}, {"Pok. 1", "sala $1 ślubów"}, {"", "x"}, {"BOM", ""}}
	if got, want := Text("pl", "RGG, ARGG, pok. 1, pok. 12, BOM", own), "geodezja, argg, sala $jeden ślubów, pokój dwanaście, bom"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestNoTwoTicketsSoundAlike(t *testing.T) {
	for lang := range languages {
		seen := make(map[string]bool)
		for letter := 'A'; letter <= 'Z'; letter++ {
			for no := 0; no < 1000; no += 1 + int(letter-'A')*20 {
				said := Text(lang, fmt.Sprintf("%c%03d", letter, no), nil)
				if seen[said] || strings.ContainsAny(said, "0123456789") {
					t.Fatalf("%s: %c%03d is %q, want words that no other number has", lang, letter, no, said)
				}
				seen[said] = true
			}
		}
	}
}

func TestAnyTextIsSaid(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		text := rapid.StringMatching(`([0-9]{1,5}|[:.– ]|I|do |osoby| maja| piętro){1,8}`).Draw(t, "text")
		for lang := range languages {
			if Text(lang, text, nil) == "" && strings.TrimSpace(text) != "" {
				t.Fatalf("%s: nothing is left", lang)
			}
		}
	})
}
