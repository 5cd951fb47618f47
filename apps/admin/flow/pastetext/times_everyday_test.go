package pastetext_test

import (
	"strings"
	"testing"

	"okienko/apps/admin/flow/pastetext"
)

// offersOf writes the offers of a text briefly, without the current year.
func offersOf(text string) string {
	var offers []string
	for _, d := range pastetext.Dates(text, now) {
		if d.Period == "" {
			d.Period = (d.End - 1).Time().UTC().Format("until 2.01")
		}
		offers = append(offers, strings.ReplaceAll(d.Period, ".2026", ""))
	}
	return strings.Join(offers, " | ")
}

func checkOffers(t *testing.T, offers map[string]string) {
	t.Helper()
	for text, want := range offers {
		if got := offersOf(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestAStreetOrAPatronIsNoDate(t *testing.T) {
	for _, place := range []string{
		"ul. 3 Maja", "UL. 3 MAJA", "ul.3-go maja", "al. 11 Listopada", "os. 1 Maja", "plac 3 Maja", "na ulicy 11 listopada", "przy 1 Maja 12",
		"szkoła im. Konstytucji 3 Maja", "ulice: Polna, 17 Stycznia i Leśna", "ul. Polna 5, 3 Maja", "ulice:\nPolna\n3 Maja",
	} {
		checkOffers(t, map[string]string{"22 października brak wody: " + place: "22.10"})
	}
	checkOffers(t, map[string]string{
		"Festyn na placu 14 listopada.":                        "14.11",
		"Zamknięcie ulicy 5 listopada.":                        "5.11",
		"Bieg ul. Polną, 11 listopada.":                        "11.11",
		"Zapisy: ul. Polna, do 1 listopada. Bieg 8 Listopada.": "8.11 | until 1.11",
		"Koncert 11 Listopada":                                 "11.11",
		"Ul. Polna zamknięta do 5 Listopada.":                  "until 5.11",
		"Zbiórka: ul. Polna, 5 Listopada 2026.":                "5.11",
	})
}

func TestADayThatMakesUpForAClosureIsOnlyALastDay(t *testing.T) {
	checkOffers(t, map[string]string{
		"2 listopada urząd nieczynny. Dzień ten zostanie odpracowany w sobotę 14 listopada.": "until 14.11 | 2.11",
		"2 listopada urząd nieczynny w zamian za pracę 14 listopada.":                        "until 14.11 | 2.11",
		"W zamian za pracę 24 października, urząd będzie nieczynny 2 listopada.":             "2.11 | until 24.10",
		"Kasa nieczynna 2 listopada. W zamian za święto 9 listopada urząd jest nieczynny.":   "until 9.11 | 2.11",
		"Dzień wolny odpracowujemy 14 listopada.":                                            "until 14.11",
	})
}

func TestTodayAndTomorrowAreDates(t *testing.T) {
	checkOffers(t, map[string]string{
		"Jutro kasa nieczynna\nJutro mamy szkolenie.":      "20.10",
		"Dziś w godz. 12-14 nie będzie wody.":              "19.10 12:00-14:00",
		"DZISIAJ KASA NIECZYNNA":                           "19.10",
		"Zebranie pojutrze o godz. 18":                     "21.10 18:00",
		"Bal w najbliższy piątek o 18:00.":                 "23.10 18:00",
		"The office is closed tomorrow.":                   "20.10",
		"Завтра каса не працює.":                           "20.10",
		"Dziś brak wody, naprawa potrwa do jutra.":         "until 20.10 | 19.10",
		"Jutro, 21 października, kasa nieczynna.":          "21.10",
		"Dziś brak wody, naprawa potrwa do piątku.":        "",
		"Dziś kasa nieczynna. Od jutra nowe godziny kasy.": "",
		"Od dziś kasa jest czynna dłużej.":                 "",
		"Młyn jest czynny do dziś.":                        "",
		"Film „Jutro będzie futro” w kinie.":               "",
		"Zapraszamy, zapisz się już dziś!":                 "",
		"Dziś o 9:00 znaleziono klucze.":                   "",
		"Razem po lepsze jutro":                            "",
		"Dziś w nocy będzie mróz.":                         "until 20.10",
		"Bal w najbliższy poniedziałek.":                   "",
	})
}

func TestThatBeforeADateIsNoPreposition(t *testing.T) {
	for _, that := range []string{", że", ", ŻE", ", ze", " ze", ", iż"} {
		opening := "Informujemy" + that
		checkOffers(t, map[string]string{
			opening + " 5 listopada kasa będzie nieczynna.":                  "5.11",
			opening + " dnia 5.11.2026 r. od godz. 7 do 17 nie będzie wody.": "5.11 7:00-17:00",
			opening + " 28 grudnia kasa będzie nieczynna.":                   "28.12",
			opening + " dziś kasa jest nieczynna.":                           "19.10",
			opening + " jutro kasa będzie nieczynna.":                        "20.10",
		})
	}
}

func TestANightThatLeadsIntoItsDateEndsOnThatDate(t *testing.T) {
	// 22 October is a Thursday.
	checkOffers(t, map[string]string{
		"Nocą 22.10.2026 r. (ze środy na czwartek) od godz. 1:00 do 4:00 nie będzie wody.": "22.10",
		"W nocy ze środy na czwartek, 22 października, nie będzie wody.":                   "",
		"Nocą 22.10.2026 r. (z czwartku na piątek) od godz. 1:00 do 4:00 nie będzie wody.": "until 23.10",
		"Nocą 22.10.2026 r. od godz. 1:00 do 4:00 nie będzie wody.":                        "until 23.10",
	})
}

func TestAnOrderedDayCountsUnlessItIsMoved(t *testing.T) {
	checkOffers(t, map[string]string{
		"2 listopada urząd nieczynny. Trwa dyżur przed wyborami zarządzonymi na dzień 22.11.2026 r.": "until 22.11 | 2.11",
		"Wybory zarządzone na 22 listopada odbędą się 15 listopada.":                                 "15.11",
	})
}

func TestTomorrowsEventHasADate(t *testing.T) {
	checkOffers(t, map[string]string{
		"Jutrzejsze spotkanie poprowadzi sołtys.":            "20.10",
		"Zapraszamy na jutrzejszą sesję.":                    "20.10",
		"Jutrzejsza sesja (21 października) jest otwarta.":   "21.10",
		"Wystawa „Jutrzejszy świat” jest czynna codziennie.": "",
		"Dzisiejsza młodzież będzie czytać więcej.":          "",
	})
}

func TestAPastDateWithAWrongWeekdayIsUnclear(t *testing.T) {
	// 22 October is a Thursday in 2026, and was a Wednesday in 2025.
	for text, isUnclear := range map[string]bool{
		"22.10.2025 (czwartek) nie będzie wody.":       true,
		"22.10.2025 (środa) nie będzie wody.":          false,
		"22.10.2025 (czwartek) odbył się turniej wsi.": false,
	} {
		if got := pastetext.ReadTimes(text, now).UnclearWords; (got != "") != isUnclear {
			t.Errorf("%q: got the unclear words %q", text, got)
		}
	}
}

func TestAnUnclearPeriodStillHasAStart(t *testing.T) {
	const text = "Ostrzeżenie obowiązuje od soboty, 24 października 2026 roku, od godziny 17 do niedzieli do godziny 18."
	if got := pastetext.ReadTimes(text, now).Start; !strings.Contains(got, "24 października") {
		t.Errorf("got the start %q, want 24 października", got)
	}
}

func TestTheFrameOfAMailIsLeftOut(t *testing.T) {
	const notice = "Zbiórka opon\nOpony przyjmuje PSZOK."
	for _, mail := range []string{
		"Dzień dobry Pani Ewo,\nproszę wrzucić na ekran:\n\n" + notice + "\n\nPozdrawiam\nMarek",
		"Panie Marku, proszę o publikację ogłoszenia: " + notice,
		"Dzień dobry,\nbardzo proszę o zamieszczenie poniższej informacji.\n" + notice + "\nZ poważaniem\nEwa\ntel. 12",
		"Cześć Ewa!\n" + notice + "\nDzięki i pozdrawiam, Marek",
		notice + "\nPozdrawiam serdecznie",
	} {
		checkFrame(t, mail, notice)
	}
}

func TestANoticeKeepsItsOwnGreetingAndSignature(t *testing.T) {
	for _, text := range []string{
		"Szanowni Państwo,\nkasa jest nieczynna.\nZ poważaniem\nWójt Gminy",
		"Dziękuję za udział w zbiórce.\nPozdrawiam\nSołtys",
		"Proszę wrzucić ankietę do urny.",
		"Proszę umieścić na kopercie dopisek:\nNabór",
		"Pani Anna zaprasza na warsztaty.",
		"Bal\nPozdrawiam\nEwa\nPS Wstęp wolny.",
	} {
		if got, found := pastetext.WithoutMailBoilerplate(text); found {
			t.Errorf("%q: got %q, want it whole", text, got)
		}
	}
}

func TestAnEmojiBetweenSentencesBreaksTheLine(t *testing.T) {
	for text, want := range map[string]string{
		"Bezpłatne zajęcia 🎨 Zapisy w bibliotece": "Bezpłatne zajęcia\nZapisy w bibliotece",
		"Koncert 🎤 Anny Nowak":                    "Koncert Anny Nowak",
		"7 listopada 🎨 Zapisy na ferie":           "7 listopada Zapisy na ferie",
		"Uwaga: 🎨 Zapisy trwają":                  "Uwaga: Zapisy trwają",
	} {
		if got := pastetext.WithoutEmoji(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
