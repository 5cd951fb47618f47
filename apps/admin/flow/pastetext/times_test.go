package pastetext_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/pastetext"
	"okienko/office/queue"
)

// checkRespelled is checkOffers, also in capitals and with other dashes and spaces.
func checkRespelled(t *testing.T, offers map[string]string) {
	t.Helper()
	for text, want := range offers {
		checkOffers(t, map[string]string{
			text:                  want,
			strings.ToUpper(text): want,
			strings.NewReplacer("-", "–", "godz. ", "godz.").Replace(text): want,
		})
	}
}

func TestAMonthOrAYearEndsWithItsLastDay(t *testing.T) {
	checkRespelled(t, map[string]string{
		"Otwarcie 4 listopada o godz. 18.00. Wystawę można oglądać do końca stycznia.":  "until 31.01 | 4.11 18:00",
		"Podania przyjmujemy do 15 luty 2027 r. w pokoju 4.":                            "until 15.02",
		"Przez cały grudzień czytelnia pracuje na piętrze. 4 grudnia będzie nieczynna.": "until 31.12 | 4.12",
		"Objazd od 2 listopada do końca roku.":                                          "until 31.12",
		"Lodowisko działa od listopada do lutego.":                                      "until 28.02",
		"W listopadzie zapraszamy na koncert: 7 listopada, godz. 18.":                   "7.11 18:00",
		"W maju rozpoczęto remont. Otwarcie 7 listopada.":                               "7.11",
	})
}

func TestANightEndsOnItsMorning(t *testing.T) {
	checkRespelled(t, map[string]string{
		"W nocy z 3 na 4 grudnia, od godz. 22.00 do 6.00, nie będzie wody.":     "3.12 22:00 - 4.12 6:00",
		"W nocy 30.11/1.12 w godz. 23:00-4:00 nie będzie wody.":                 "30.11 23:00 - 1.12 4:00",
		"W nocy z 3 na 4 grudnia nie będzie wody.":                              "until 4.12",
		"Z 3 na 4 grudnia w godz. 0.00-4.00 nie będzie wody.":                   "until 4.12",
		"8 listopada od godz. 22.00 do godz. 5.00 dnia następnego brak prądu.":  "8.11 22:00 - 9.11 5:00",
		"8 listopada w godz. 22.00-5.00 brak prądu.":                            "8.11 22:00-5:00",
		"8 listopada nie będzie prądu w godz. 22.00-5.00.":                      "until 9.11",
		"8 listopada od godz. 22.00 nie będzie prądu, najdłużej do godz. 5.00.": "until 9.11",
		"8 listopada w nocy nie będzie prądu.":                                  "until 9.11",
		"Od dziś 18:00 do jutra 6:00 silny wiatr.":                              "19.10 18:00 - 20.10 6:00",
		"7.11 w godz. 8-14: Łazy\n8.11 od godz. 22.00 do 5.00 dnia następnego":  "until 9.11 | 7.11",
	})
}

func TestANightExtendsOnlyTheDayOnWhichItBegins(t *testing.T) {
	const lamps = "Gmina oszczędza prąd. Latarnie gasimy od 23:30 do 4:30."
	checkOffers(t, map[string]string{
		"Nocne wyłączenia\n19 października 2026 r.\n" + lamps:           "",
		lamps + "\nŁazy, 19 października 2026 r.":                       "",
		"Uwagi można składać do 8 listopada. " + lamps:                  "until 8.11",
		"Do 8 listopada latarnie gasimy od 23:30 do 4:30.":              "until 9.11",
		"8 listopada nie będzie wody. Przerwa w godz. 22.00-5.00.":      "until 9.11",
		"W godz. 22.00-5.00 nie będzie wody. Zakręcimy ją 8 listopada.": "until 9.11",
	})
}

func TestTheDateOfAWrongWeekdayIsNamed(t *testing.T) {
	for text, want := range map[string]int{
		"Bal w piątek 5 listopada 2026.":                     5,
		"Bal 5 listopada (piątek) o 18:00.":                  5,
		"Od poniedziałku 2 listopada do piątku 7 listopada.": 7,
		"Bal w czwartek 5 listopada.":                        0,
		"Od piątku do 9 listopada kasa nieczynna.":           0,
		"W sobotę 5 września odbył się festyn.":              0,
		"Do 5 listopada kasa jest czynna we wtorki.":         0,
	} {
		if got := pastetext.ReadTimes(text, now).WrongWeekday; got.Day.Day != want {
			t.Errorf("%q: got %v, want day %d", text, got, want)
		}
	}
}

func TestAMovedDateIsReplaced(t *testing.T) {
	checkRespelled(t, map[string]string{
		"Zebranie zaplanowane na 18 listopada odbędzie się 4 listopada o godz. 18.00.": "4.11 18:00",
		"Zebranie z 18 listopada zostaje przeniesione na 4 listopada.":                 "4.11",
		"Zebranie odbędzie się 4 listopada zamiast 18 listopada.":                      "4.11",
		"Zebranie przełożono z 4 na 18 listopada.":                                     "18.11",
		"Zebranie przełożono z 18 na 4 listopada, godz. 17.00.":                        "4.11 17:00",
		"Zebranie przełożono z 18 listopada na 4 listopada.":                           "4.11",
		"Nabór przedłużono z 4 na 18 listopada.":                                       "until 18.11",

		"Finał zaplanowano na 18 listopada, a próba odbędzie się 4 listopada.": "18.11 | 4.11",
		"Finał zaplanowano na 18 listopada. Próba odbędzie się 4 listopada.":   "18.11 | 4.11",
		"Finał zaplanowany na 18 listopada odbędzie się w hali.":               "18.11",
		"Bal zaplanowany na 18 listopada jest odwołany, zwroty do 4 listopada": "18.11 | until 4.11",
	})
}

func TestWordsInDoubtAreQuotedAndNothingIsOffered(t *testing.T) {
	for text, want := range map[string]string{
		"24 listopada od godz. 9.00 nie będzie wody. Naprawa zajmie dwa dni.": "dwa dni",
		"Otwarcie 7 listopada. Lodowisko będzie czynne do końca ferii.":       "do końca ferii",
		"7 listopada zamykamy most na kilka tygodni.":                         "na kilka tygodni",
		"7 listopada zamykamy most do czasu naprawy.":                         "do czasu",
		"Uwagi można składać w terminie 14 dni.":                              "w terminie 14 dni",
		"Bal w piątek 7 listopada.":                                           "w piątek 7 listopada",
		"Wnioski do 31 listopada.":                                            "do 31 listopada",
		"Raty: 15 marca, 15 maja, 15 września i 15 listopada.":                "15 września i 15 listopada",
		"Joga w każdy wtorek. Pierwsze zajęcia 3 listopada o 18:00.":          "w każdy wtorek",

		"Od 2 do 4 listopada, przez trzy dni, kasa nieczynna.":        "",
		"Bal 7 listopada o 18:00 potrwa 3 godziny.":                   "",
		"Bal 7 listopada. Bilety można zwrócić na 3 dni przed nim.":   "",
		"Bal 7 listopada dla dzieci do 7 lat. Gramy już od 20 lat.":   "",
		"Bal 7 listopada. Kasa jest czynna we wtorki.":                "",
		"W najbliższy weekend, 24-25 października, jarmark.":          "",
		"Wnioski do 7 listopada od poniedziałku do piątku 8.00-15.00": "",
	} {
		got := pastetext.ReadTimes(text, now)
		if got.UnclearWords != want || (len(got.Candidates) == 0) != (want != "") {
			t.Errorf("%q: got the doubt %q and %d offers, want %q", text, got.UnclearWords, len(got.Candidates), want)
		}
	}
}

func TestADayWithinSomethingOpenEndedIsNotItsDate(t *testing.T) {
	checkRespelled(t, map[string]string{
		"Od 2 listopada winda jest wyłączona. W dniach 9-10 listopada pomoże portier.": "",
		"2 listopada rusza remont szatni. Turniej odbędzie się 14 listopada w szkole.": "",
		"Od 2 listopada objazd przez Łazy.\n11 listopada autobus nie kursuje.":         "",

		"Zapisy od 2 listopada. Bal odbędzie się 14 listopada.":                        "14.11",
		"Od 2 listopada wydajemy wejściówki. Bal odbędzie się 14 listopada.":           "14.11",
		"Zebranie odbędzie się 14 listopada. Projekt jest do wglądu od 2 listopada.":   "14.11",
		"Od 2 listopada winda jest wyłączona. Naprawa potrwa do 10 listopada.":         "until 10.11",
		"Od 2 listopada winda jest wyłączona. Koniec naprawy: 10 listopada.":           "10.11",
		"Od 2 do 20 listopada winda jest wyłączona. 9 listopada pomoże portier.":       "2.11 - 20.11",
		"Od 1 października działa nowa czytelnia. Spotkanie odbędzie się 9 listopada.": "9.11",
	})
}

func TestOneDayDoesNotEndWhatHoldsForItsMonth(t *testing.T) {
	checkRespelled(t, map[string]string{
		"W listopadzie kasa pracuje krócej. 10 listopada będzie nieczynna.":             "",
		"W miesiącu listopadzie nastąpi zmiana godzin.\nDnia 10.11.26 kasa nieczynna.":  "",
		"W listopadzie będzie obowiązywał objazd. 10 listopada autobus nie kursuje.":    "",
		"W listopadzie odbędzie się bal. Termin: 7 listopada.":                          "7.11",
		"Zmiana godzin w listopadzie\n10 listopada kasa nieczynna.":                     "10.11",
		"W listopadzie kasa będzie nieczynna w dniu:\n10 listopada":                     "10.11",
		"W listopadzie kasa będzie nieczynna tylko 10 listopada.":                       "10.11",
		"W listopadzie kasa będzie pracować krócej. Zmiana potrwa do 20 listopada.":     "until 20.11",
		"W listopadzie kasa będzie pracować krócej. Dotyczy to dni od 2 do 6 listopada": "2.11 - 6.11",
	})
}

func TestAnUnsettledDayIsOnlyAnEnd(t *testing.T) {
	checkRespelled(t, map[string]string{
		"Wstępny termin balu to 14 listopada.":           "until 14.11",
		"Bal odbędzie się prawdopodobnie 14 listopada.":  "until 14.11",
		"Wstęp wolny 14 listopada.":                      "14.11",
		"Egzamin wstępny odbędzie się 14 listopada.":     "14.11",
		"Bieg orientacyjny odbędzie się 14 listopada.":   "14.11",
		"Rajd po okolicy odbędzie się dnia 14 listopada": "14.11",
	})
}

func TestAPossibleDelayOfDaysStillAllowsALaterEnd(t *testing.T) {
	inAMonth := queue.At(now.AddDate(0, 1, 0))
	for words, want := range map[string]bool{
		"W razie deszczu przesuniemy je na kolejne dni.":      true,
		"Mogą być przełożone i wykonane w kolejnych dniach":   true,
		"W razie mrozu przesuniemy je na przyszły rok.":       false,
		"Mogą być przełożone i wykonane w przyszłym tygodniu": false,
		"Potrwają też przez kolejne dni.":                     false,
	} {
		got := pastetext.ReadTimes("Prace zaplanowano na 22 października. "+words, now)
		if len(got.Candidates) != 0 || got.AllowsEnd(inAMonth) != want {
			t.Errorf("%q: got %+v, want no offer, and an end in a month allowed: %v", words, got, want)
		}
	}
}

func TestTodaysDateOfPostingIsNoEnd(t *testing.T) {
	checkOffers(t, map[string]string{
		"Aktualności | 19.10.2026 | admin\nMamy nowe konto.":  "",
		"Mamy nowe konto.\nautor: Ewa, data: 2026-10-19 8:15": "",

		"19.10.2026 kasa będzie nieczynna.":                   "19.10",
		"Koncert 19.10.2026, godz. 18:00":                     "19.10 18:00",
		"Zapisy do 19.10.2026":                                "until 19.10",
		"Świętujemy Dzień Seniora przypadający 14 listopada.": "14.11",
	})
}

func TestTheFirstDayOfSomethingLongerIsNoEnd(t *testing.T) {
	checkOffers(t, map[string]string{
		"2 listopada o godz. 8.00 rozpocznie się remont mostu.":       "",
		"2 listopada zostanie zamknięty most.":                        "",
		"2 listopada wchodzi ekipa. Koniec prac planujemy na wiosnę.": "",
		"Dwudniowy turniej: 7 listopada, godz. 10.":                   "",
		"Joga co tydzień, pierwszy raz 3 listopada o 17:00.":          "",
		"Bal 7 listopada od 20.00 do białego rana.":                   "",
		"Wycieczka 7.11, wyjazd 7.05.":                                "",

		"Koncert rozpocznie się 7 listopada o godz. 18.":             "7.11 18:00",
		"2 listopada w godz. 8-14 zostanie zamknięty most.":          "2.11 8:00-14:00",
		"2 listopada urząd zostanie zamknięty.":                      "2.11",
		"7 listopada sadzimy tulipany na wiosnę.":                    "7.11",
		"Halę oddano w 2019 r., a jubileusz świętujemy 7 listopada.": "7.11",
	})
}

// TestNoFirstOfferEndsBeforeANamedDay builds notices from sentences whose last day is known.
func TestNoFirstOfferEndsBeforeANamedDay(t *testing.T) {
	months := strings.Fields("stycznia lutego marca kwietnia maja czerwca lipca sierpnia września października listopada grudnia")
	spellings := []func(time.Time) string{
		func(d time.Time) string { return d.Format("2.01") },
		func(d time.Time) string { return d.Format("02.01.2006 r.") },
		func(d time.Time) string { return d.Format("2006-01-02") },
		func(d time.Time) string { return fmt.Sprintf("%d %s", d.Day(), months[d.Month()-1]) },
		func(d time.Time) string { return fmt.Sprintf("%d-go %s %d", d.Day(), months[d.Month()-1], d.Year()) },
	}
	sentences := []struct {
		words     string
		daysAfter int // how long it goes on after its date
	}{
		{"Koncert odbędzie się %s o godz. 18.00", 0}, {"Zapisy trwają do %s", 0}, {"Od %s obowiązują nowe stawki", 0},
		{"W dniu %s kasa będzie nieczynna", 0}, {"Dzień ten odpracujemy %s", 0}, {"Kolejna akcja:\n• %s", 0},
		{"Wyniki ogłosimy po %s", 0}, {"Termin mija %s", 0}, {"Łazy – %s", 0}, {"Od dziś do %s trwa remont", 0},
		{"%s w godz. 22.00-5.00 nie będzie wody", 1}, {"%s zaczynamy prace, które potrwają trzy dni", 2},
	}

	random := rand.New(rand.NewPCG(1, 2))
	offered := 0
	for range 600 {
		var text string
		var last time.Time
		for range 1 + random.IntN(4) {
			s, day := sentences[random.IntN(len(sentences))], now.AddDate(0, 0, 1+random.IntN(110))
			text += strings.TrimSuffix(fmt.Sprintf(s.words, spellings[random.IntN(len(spellings))](day)), ".") + []string{". ", ".\n", "\n"}[random.IntN(3)]
			if end := day.AddDate(0, 0, s.daysAfter); end.After(last) {
				last = end
			}
		}
		if random.IntN(4) == 0 {
			text = strings.ToUpper(text)
		}

		got := pastetext.ReadTimes(text, now)
		midnightBefore := queue.At(last.Truncate(24 * time.Hour))
		if got.AllowsEnd(midnightBefore) || len(got.Candidates) > 0 && got.Candidates[0].End <= midnightBefore {
			t.Fatalf("%q: got %+v, want no end before %s", text, got, last.Format(time.DateOnly))
		}
		offered += min(1, len(got.Candidates))
	}
	if offered < 300 {
		t.Errorf("got offers for %d of 600 notices, want most", offered)
	}
}

func TestTheFirstAndTheLastRowMayBeRanges(t *testing.T) {
	for text, want := range map[string]int{
		"Badania wzroku\nTerminy:\nŁazy – 2-3 listopada\nWola – 4 listopada\nBrody – 5 listopada\nLipno – 9-11 listopada": 4,
		"Badania\nŁazy – 2 listopada\nWola – 4 listopada\nBrody – 5 listopada\nLipno – od 9 do 11 listopada":              4,
		"Listopad w GOK\n2 listopada- Warsztaty\n5 listopada -Bal\n12 listopada-Kiermasz":                                 3,
		"Listopad w GOK\n2.11 Warsztaty\n5.11 Bal\nZapisy: 1 listopada":                                                   2,
	} {
		list, _ := pastetext.FindProgramme(text, 2, reader)
		if events, fault := reader.Read(list.Lines); len(events) != want || !fault.Empty() {
			t.Errorf("%q: got %d events and %v, want %d", text, len(events), fault, want)
		}
	}
}

func TestMedalsThatBeginSeveralLinesBecomePlaces(t *testing.T) {
	for text, want := range map[string]string{
		"Wyniki\n🥇 Orzeł\n🥈Sokół\n🥉 Iskra":      "Wyniki\n1. Orzeł\n2. Sokół\n3. Iskra",
		"🥇 I miejsce: Orzeł\n🥈 2. Sokół":        "I miejsce: Orzeł\n2. Sokół",
		"🥇 Mamy złoto!\nGratulujemy 🥈 drużynie": "Mamy złoto!\nGratulujemy drużynie",
	} {
		if got := pastetext.WithoutEmoji(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestAnyRowOfTimeWordsGivesOffersThatReachItsLastDay(t *testing.T) {
	words := strings.Fields(`od do z na w o i - , . ( ) / : dnia godz. końca najbliższy następnego każdy 3 4 22 31 6.00 22:00 4.12 30.11.2026 2027 r.
		grudnia luty XII jutro dziś piątek pon. wtorki nocy przełożono dwa dni tydzień ferii Wigilię ul. March and`)
	random := rand.New(rand.NewPCG(3, 4))
	for range 5000 {
		var text string
		for range 1 + random.IntN(9) {
			text += words[random.IntN(len(words))] + []string{" ", " ", " ", " ", "", "\n"}[random.IntN(6)]
		}
		if got := pastetext.ReadTimes(text, now); len(got.Candidates) > 0 && !got.AllowsEnd(got.Candidates[0].End) {
			t.Fatalf("%q: got %+v, want a first offer that it allows", text, got)
		}
	}
}
