package spoken

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"okienko/test/kit/property"

	"pgregory.net/rapid"
)

// polishTimes and polishNoticeTexts have what editors write, and what a listener must hear.
var polishTimes = [][2]string{
	{"Koncert 04 marca 2027 r. o godz. 17.00.", "Koncert czwartego marca dwa tysiące dwudziestego siódmego roku o godzinie siedemnastej."},
	{"Wnioski od 1 do 15 lutego, zbiórka 28.04.", "Wnioski od pierwszego do piętnastego lutego, zbiórka dwudziestego ósmego kwietnia."},
	{"Zajęcia 24-25 sierpnia, pon.-pt. 7.30 - 15.30.", "Zajęcia od dwudziestego czwartego do dwudziestego piątego sierpnia, od poniedziałku do piątku od siódmej trzydzieści do piętnastej trzydzieści."},
	{"Termin: 15.3.2027r. Zapraszamy.", "Termin: piętnastego marca dwa tysiące dwudziestego siódmego roku. Zapraszamy."},
	{"do 15 luty br.", "do piętnastego lutego bieżącego roku."},
	{"w dniach 2-13 listopada w godz. 8-15", "w dniach od drugiego do trzynastego listopada w godzinach od ósmej do piętnastej"},
	{"w godz. od 8.00 do 10.00", "w godzinach od ósmej do dziesiątej"},
	{"kasa godz.7³⁰-15³⁰", "kasa w godzinach od siódmej trzydzieści do piętnastej trzydzieści"},
	{"od 8-15:30", "od ósmej do piętnastej trzydzieści"},
	{"w nocy z 3 na 4 grudnia, od godz. 22.00 do 6.00", "w nocy z trzeciego na czwarty grudnia, od godziny dwudziestej drugiej do szóstej"},
	{"w nocy 3/4 grudnia", "w nocy trzeciego na czwartego grudnia"},
	{"między 5 a 9 marca, między godz. 8 a 14", "między piątym a dziewiątym marca, między godziną ósmą a czternastą"},
	{"przed 2 marca, przed dniem 2 marca", "przed drugim marca, przed dniem drugiego marca"},
	{"seanse o 10:00 i 12:15", "seanse o dziesiątej i dwunastej piętnaście"},
	{"5 marca - godz. 18", "piątego marca, godzina osiemnasta"},
	{"22 października (czwartek) o 17:30", "dwudziestego drugiego października, czwartek, o siedemnastej trzydzieści"},
	{"16 grudnia, 22:00 - 17 grudnia, 6:00", "od szesnastego grudnia, godzina dwudziesta druga do siedemnastego grudnia, godzina szósta"},
	{"w pon.-śr., w sob. 9-13", "od poniedziałku do środy, w sobotę od dziewiątej do trzynastej"},
	{"w 2027 r. i od 1998 roku", "w dwa tysiące dwudziestym siódmym roku i od tysiąc dziewięćset dziewięćdziesiątego ósmego roku"},
}

var polishNoticeTexts = [][2]string{
	// What is no sure date stays as written.
	{"Przerwa do 12.10", "Przerwa do dwanaście dziesięć"},
	{"we wtorek 12.10", "we wtorek dwunastego października"},
	{"31 lutego", "trzydzieści jeden lutego"},
	{"do końca ferii, przez cały grudzień", "do końca ferii, przez cały grudzień"},
	{"pokój 1.05, poziom -1", "pokój jeden zero pięć, poziom minus jeden"},

	// Houses, rooms and telephones.
	{"Bez wody będą domy przy ul. Polnej 20-140 oraz ul. Leśnej.", "Bez wody będą domy przy ulicy Polnej od dwudziestu do stu czterdziestu oraz ulicy Leśnej."},
	{"Kasa jest w pokoju 3 (parter).", "Kasa jest w pokoju trzy, parter."},
	{"ul.3 Maja 5/12, 05-506 Lesznowola", "ulica trzeciego maja pięć przez dwanaście, zero pięć, pięćset sześć Lesznowola"},
	{"ul. Polna 2, 4A, 10-18, 21a-27", "ulica Polna dwa, cztery a, od dziesięciu do osiemnastu, od dwadzieścia jeden a do dwadzieścia siedem"},
	{"na os. Słonecznym, w pok. 4", "na osiedlu Słonecznym, w pokoju cztery"},
	{"pod nr tel. 600-100-200", "pod numerem telefonu sześćset, sto, dwieście"},
	{"Telefon 600 100 200 lub 22708", "Telefon sześćset sto dwieście lub dwa dwa siedem zero osiem"},

	// Amounts.
	{"Dopłata wynosi 50-200 zł na osobę.", "Dopłata wynosi od pięćdziesięciu do dwustu złotych na osobę."},
	{"Dopłata wynosi 1 000 - 2 500 zł.", "Dopłata wynosi od tysiąca do dwóch tysięcy pięciuset złotych."},
	{"klasa 3 - 20 zł", "klasa trzy - dwadzieścia złotych"},
	{"1 zł, 2zł, 22 zł, 12000 zł, 12.000 zł", "jeden złoty, dwa złote, dwadzieścia dwa złote, dwanaście tysięcy złotych, dwanaście tysięcy złotych"},
	{"2676,50 zł i 17.10 zł", "dwa tysiące sześćset siedemdziesiąt sześć złotych pięćdziesiąt groszy i siedemnaście złotych dziesięć groszy"},
	{"2 250 040,00 zł", "dwa miliony dwieście pięćdziesiąt tysięcy czterdzieści złotych"},
	{"do 21 osób, ok. 2,5 km, 20 zł/os. dziennie", "do dwudziestu jeden osób, około dwa przecinek pięć kilometra, dwadzieścia złotych za osobę dziennie"},
	{"potrwa 2-3 tygodnie, do 2-3 dni", "potrwa od dwóch do trzech tygodni, do dwóch, trzech dni"},
	{"od 1 do 2 godz. dziennie", "od jednej do dwóch godzin dziennie"},
	{"wynik 3-1", "wynik trzy, jeden"},

	// Ordinals.
	{"XXII Tydzień Bibliotek. III rata podatku.", "dwudziesty drugi Tydzień Bibliotek. trzecia rata podatku."},
	{"termin I raty, w IV kwartale, na II piętrze", "termin pierwszej raty, w czwartym kwartale, na drugim piętrze"},
	{"XVIII Międzypokoleniowy Przegląd, V Dożynki", "osiemnasty Międzypokoleniowy Przegląd, piąte Dożynki"},
	{"al. Jana Pawła II, etap III, klasy I-III", "aleja Jana Pawła drugiego, etap trzeci, klasy od pierwszej do trzeciej"},
	{"etapy II-IV", "etapy od drugiego do czwartego"},
	{"wzrośnie o 2,50 zł, czyli o 7,5 %", "wzrośnie o dwa złote pięćdziesiąt groszy, czyli o siedem przecinek pięć %"},
	{"drogą nr 2041R.", "drogą numer dwa tysiące czterdzieści jeden er."},
	{"droga powiatowa 1977 R Lipiny", "droga powiatowa tysiąc dziewięćset siedemdziesiąt siedem er Lipiny"},
	{"PLAN W 2027R.", "plan w dwa tysiące dwudziestym siódmym roku."},
	{"Msza św. w kościele św. Anny, po Mszy św., ul. Św. Jana", "Msza święta w kościele świętej Anny, po Mszy świętej, ulica świętego Jana"},
	{"Patronką jest św. Anna, a górników św. Barbara.", "Patronką jest święta Anna, a górników święta Barbara."},
	{"św. Mikołaj, spotkanie ze św. Mikołajem", "święty Mikołaj, spotkanie ze świętym Mikołajem"},
	{"K O M U N I K A T w sprawie", "komunikat w sprawie"},
	{"kolejki B C D F G", "kolejki be ce de ef gie"},
	{"§ 1. Dzień 4 grudnia jest wolny.", "paragraf pierwszy. dzień czwartego grudnia jest wolny."},
	{"zgodnie z §2, w § 5", "zgodnie z paragrafem drugim, w paragrafie piątym"},
	{"Skrzyżowanie ul. Polnej z ul. Leśną, zjazd z ul. Polnej", "Skrzyżowanie ulicy Polnej z ulicą Leśną, zjazd z ulicy Polnej"},
	{"do 16. roku życia", "do szesnastego roku życia"},
	{"I tak dalej, rozmiar XL, witamina C", "I tak dalej, rozmiar iks el, witamina ce"},
}

func TestANoticeIsSaidAsAPolishSpeakerWould(t *testing.T) {
	spellings := []func(string) string{
		func(text string) string { return text },
		strings.NewReplacer(" ", "\u00a0 ").Replace,
	}
	for _, c := range slices.Concat(polishTimes, polishNoticeTexts) {
		for _, spell := range spellings {
			if got := Notice("pl", spell(c[0]), nil); got != c[1] {
				t.Errorf("%q is said as\n%q, want\n%q", spell(c[0]), got, c[1])
			}
		}
	}
}

func TestNeitherCapitalsNorTheKindOfDashChangeANotice(t *testing.T) {
	for _, c := range polishTimes {
		for _, written := range []string{strings.ToUpper(c[0]), strings.ReplaceAll(c[0], "-", "–")} {
			if got := Notice("pl", written, nil); !strings.EqualFold(strings.ReplaceAll(got, ".", ""), strings.ReplaceAll(c[1], ".", "")) {
				t.Errorf("%q is said as\n%q, want\n%q", written, got, c[1])
			}
		}
	}
}

func TestANoticeInAnotherLanguage(t *testing.T) {
	for _, c := range []struct{ lang, written, said string }{
		{"en", "Open Mon-Fri 8:00-15:30.", "Open from Monday to Friday from eight in the morning to three thirty in the afternoon."},
		{"en", "Closed 24-26 December 2026", "Closed from the twenty fourth to the twenty sixth of December two thousand twenty six"},
		{"en", "on the 5th of May, up to 12 000 zł", "on the fifth of May, up to twelve thousand zlotys"},
		{"uk", "з 1 до 15 грудня 2026 р. о 18:00", "з першого до п'ятнадцятого грудня дві тисячі двадцять шостого року о вісімнадцятій"},
		{"uk", "пн-пт 8:00-15:00, 21 000 zł", "від понеділка до п'ятниці від восьмої до п'ятнадцятої, двадцять одна тисяча злотих"},
	} {
		if got := Notice(c.lang, c.written, nil); got != c.said {
			t.Errorf("%q is said as\n%q, want\n%q", c.written, got, c.said)
		}
	}
}

func TestAnOfficesPronunciationAppliesToNotices(t *testing.T) {
	if got, want := Notice("pl", "RGG, 4 maja", []Pronunciation{{"RGG", "geodezja"}}), "geodezja, czwartego maja"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// If a number were dropped, changing it would not change the speech.
func TestEveryNumberOfANoticeIsHeard(t *testing.T) {
	forms := []string{
		"ul. Polna %d-%d oraz", "wynosi %d-%d zł na", "%d/%d", "%d,%d zł", "pokój %d (%d piętro)", "%d-%d Łazy",
		"od %d do %d marca", "%d %d", "w godz. %d-%d", "%d.%d",
	}
	property.Check(t, func(t *rapid.T) {
		form := rapid.SampledFrom(forms).Draw(t, "form")
		numbers := rapid.SliceOfNDistinct(rapid.IntRange(11, 999), 3, 3, rapid.ID).Draw(t, "numbers")
		say := func(a, b int) string { return Notice("pl", fmt.Sprintf(form, a, b), nil) }
		a, b, other := numbers[0], numbers[1], numbers[2]
		if said := say(a, b); said == say(other, b) || said == say(a, other) {
			t.Fatalf("%q is said as %q, also with %d for one of its numbers", fmt.Sprintf(form, a, b), said, other)
		}
	})
}

// FuzzNotice looks for panics, and for lost words.
func FuzzNotice(f *testing.F) {
	for _, c := range slices.Concat(polishTimes, polishNoticeTexts) {
		f.Add(c[0])
	}
	f.Fuzz(func(t *testing.T, text string) {
		for lang := range languages {
			if got := Notice(lang, "beczkowóz "+text+" beczkowóz", nil); strings.Count(got, "beczkowóz") < 2 {
				t.Errorf("%s: %q is said as %q", lang, text, got)
			}
		}
	})
}
