package spoken

import (
	"os/exec"
	"strings"
	"testing"

	"okienko/test/kit/suite"
)

// typed holds messages and rooms as staff type them, and the words that a listener must hear.
var typed = []struct{ lang, written, heard string }{
	{"pl", "NIE UŻYWAJ WINDY", "nie używaj windy"},
	{"pl", "ULATNIA SIĘ GAZ", "ulatnia się gaz"},
	{"pl", "Dziś NIE wydajemy dowodów", "dziś nie wydajemy dowodów"},
	{"pl", "POŻAR W BUDYNKU B", "pożar w budynku be"},
	{"pl", "WYJŚCIE Z TYŁU", "wyjście z tyłu"},
	{"pl", "TO NIE SĄ ĆWICZENIA!!!", "to nie są ćwiczenia"},
	{"pl", "DYM NA KLATCE, IDŹ DO WYJŚCIA", "dym na klatce, idź do wyjścia"},
	{"pl", "BRAK PRĄDU I WODY", "brak prądu i wody"},
	{"pl", "CZY MASZ BILET?", "czy masz bilet"},
	{"pl", "UWAGA: W kasie tylko gotówka", "uwaga: w kasie tylko gotówka"},
	{"pl", "KASA-BANK nieczynna", "kasa-bank nieczynna"},
	{"pl", "Przerwa do 12.10", "przerwa do dwanaście dziesięć"},
	{"pl", "PRZERWA DO 12:10", "przerwa do dwunastej dziesięć"},
	{"pl", "Przerwa 11.05-11.30", "przerwa od jedenaście zero pięć do jedenaście trzydzieści"},
	{"pl", "Opłata 17.10 zł", "opłata siedemnaście dziesięć złotych"},
	{"pl", "Nieczynne 02.05.2027", "nieczynne drugiego maja dwa tysiące dwadzieścia siedem"},
	{"pl", "Termin do 15.3.2027r.", "termin do piętnastego marca dwa tysiące dwadzieścia siedem"},
	{"pl", "24 GRUDNIA NIECZYNNE", "dwudziestego czwartego grudnia nieczynne"},
	{"pl", "USC dziś nieczynny", "u es ce dziś nieczynny"},
	{"pl", "PIT składamy w US", "pit składamy w u es"},
	{"pl", "AWARIA SYSTEMU PESEL", "awaria systemu pesel"},
	{"pl", "CEIDG nie działa", "ce e i de gie nie działa"},
	{"pl", "ZUS, KRUS i GOPS", "zus, krus i gops"},
	{"pl", "Ćwiczenia OSP", "ćwiczenia o es pe"},
	{"pl", "WC nieczynne", "wu ce nieczynne"},
	{"pl", "Przygotuj NIP i PIN", "przygotuj nip i pin"},
	{"pl", "Bilet D001, pokój 1.05", "bilet de, zero zero jeden, pokój jeden zero pięć"},
	{"pl", "Bilet OS012, pokój 2.11", "bilet o es, zero dwanaście, pokój dwa jedenaście"},
	{"pl", "pokój 0.03", "pokój zero zero trzy"},
	{"pl", "POK. 12A", "pokój dwanaście a"},
	{"pl", "pokój 104, II piętro", "pokój sto cztery, drugie piętro"},
	{"pl", "sala IX, piętro III", "sala dziewięć, piętro trzecie"},
	{"pl", "ARCHIWUM, poziom -1", "archiwum, poziom minus jeden"},
	{"pl", "HOL, BOK", "hol, bok"},
	{"en", "DO NOT USE THE LIFT", "do not use the lift"},
	{"en", "GAS LEAK: GO OUT NOW", "gas leak: go out now"},
	{"en", "Bring your ID to room 3.04", "bring your I D to room three zero four"},
	{"uk", "НЕ КОРИСТУЙТЕСЯ ЛІФТОМ", "не користуйтеся ліфтом"},
	{"uk", "ВИЙДІТЬ З БУДІВЛІ", "вийдіть з будівлі"},
	{"uk", "каб. 1.05", "кабінет один нуль п'ять"},
}

var withoutStress = strings.NewReplacer("ˈ", "", "ˌ", "", "ː", "", " ", "", "\n", "")

func TestTheVoiceSaysWhatIsWritten(t *testing.T) {
	suite.System(t, "espeak-ng")
	phonemes := func(lang, text string) string {
		out, err := exec.Command("espeak-ng", "-q", "--ipa", "-v", lang, text).Output()
		if err != nil || len(out) < 2 {
			t.Fatalf("espeak-ng gave no phonemes for %q: %v", text, err)
		}
		return withoutStress.Replace(string(out))
	}
	for _, c := range typed {
		if got, want := phonemes(c.lang, Text(c.lang, c.written, nil)), phonemes(c.lang, c.heard); got != want {
			t.Errorf("%q sounds like %s, want %s (%q)", c.written, got, want, c.heard)
		}
	}
}
