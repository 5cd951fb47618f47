package pastetext_test

import (
	"strings"
	"testing"

	"okienko/apps/admin/flow/pastetext"
)

func TestAnEmojiInPlaceOfAFullStopDivides(t *testing.T) {
	for _, c := range [][3]string{
		{"Już 15 listopada spotkanie z Martą Zielińską", "😍", "Czytelnia, ul. Szkolna 4"},
		{"15 listopada spotkanie z Martą Zielińską", "😍", "Czytelnia, ul. Szkolna 4"},
		{"Spotkanie z Martą Zielińską", "📖", "Sala nr 2"},
		{"Mamy nowe książki", "😊😊", "Kryminały czekają na półce"},
		{"Dziękujemy za wspólną zabawę", "❤️", "Było wspaniale"},
		{"Nasza drużyna wygrała finał", "🎉🏆", "Gratulacje!"},
		{"Zapraszamy na koncert", "🥰", "Będzie pięknie"},
		{"Festyn rodzinny", "📍", "Stadion w Łazach"},
		{"Festyn rodzinny", "📅", "Sobota, 7 listopada"},
		{"Kochani Czytelnicy", "📚", "Nowości już są"},
		{"Ferie w bibliotece", "⛄", "Już od poniedziałku"},
		{"Plac zabaw jest otwarty", "👍🏻", "Dzieci mogą się bawić"},
	} {
		got := pastetext.WithoutEmoji(strings.Join(c[:], " "))
		if got != c[0]+"\n"+c[2] {
			t.Errorf("%q: got %q, want two lines", c, got)
		}
	}
}

func TestAnEmojiWithinAPhraseDoesNotDivide(t *testing.T) {
	for _, text := range []string{
		"Zapraszamy na koncert ❤️ Jana Nowaka",
		"Spotkanie z pisarką 😍 Martą Zielińską",
		"Naszym gościem będzie 😍 Anna Nowak",
		"Z całego serca dziękujemy ❤️ Annie Nowak",
		"Na rynku zagra zespół 🔥 Echo",
		"Zapraszamy do 📍 Biblioteki",
		"Zapraszamy na Dzień ❤️ Kobiet",
		"Nowa 📚 Biblioteka Publiczna",
		"Mamy nowe książki 😊 dla dzieci",
		"7.11 Bal dla dzieci 🎉 Remiza\n8.11 Kino dla dzieci 😍 Sala GOK",
	} {
		got := pastetext.WithoutEmoji(text)
		if strings.Count(got, "\n") != strings.Count(text, "\n") {
			t.Errorf("%q: got %q, want no new line", text, got)
		}
	}
}

func TestAPostsGreetingAndHashtagsAreItsFrame(t *testing.T) {
	const notice = "Mamy nowe książki\nCzekają na półce."
	const want = "Mamy nowe książki\nCzekają na półce."
	for _, greeting := range []string{
		"Kochani Czytelnicy! ", "Kochani!\n", "Kochani, ", "Drodzy Mieszkańcy,\n", "DRODZY CZYTELNICY!!! ", "Moi drodzy! ",
		"Drogie Czytelniczki i Drodzy Czytelnicy\n", "Witajcie! ", "Hej, hej! ", "Cześć wszystkim! ", "Dzień dobry! ",
	} {
		checkFrame(t, greeting+notice, want)
	}
	for _, tags := range []string{" #biblioteka", " #biblioteka #czytamy", "\n#GOK #ferie2027", " #a_b#czytamy", " #książki, #nowości"} {
		checkFrame(t, notice+tags, want)
	}
	for _, ending := range []string{" #gok #bal\nLubię to!", " #gok Lubię to! Komentarz Udostępnij", "\nLubię to!\nSkomentuj\nUdostępnij"} {
		checkFrame(t, notice+ending, want)
	}
	checkFrame(t, "Bal karnawałowy #gok #bal", "Bal karnawałowy\n")
	checkFrame(t, "Bal\nZapisy gok.example #bal", "Bal\nZapisy gok.example")
}

func TestWordsOfAPostsMatterAreNoFrame(t *testing.T) {
	for _, text := range []string{
		"Drogi gminne są odśnieżone.",
		"Drogie paliwo! Jedź autobusem.",
		"Kochani dziadkowie czekają na wnuki.",
		"Witajcie w naszej bajce!",
		"Cześć i chwała bohaterom!",
		"Dołącz do akcji #CzytamyRazem",
		"Oznacz zdjęcie: #gmina #lato",
		"Dodaj hasztagi #gmina #lato",
		"Akcja #CzytamyRazem trwa.",
		"Zapisy w pokoju #12",
		"Kliknij na naszej stronie Lubię to!",
		"Konkurs\nLubię to! to jego hasło.",
	} {
		if got, found := pastetext.WithoutPostBoilerplate(text); found {
			t.Errorf("%q: got %q, want it whole", text, got)
		}
	}
}
