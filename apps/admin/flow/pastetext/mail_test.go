package pastetext_test

import (
	"testing"

	"okienko/apps/admin/flow/pastetext"
)

// checkFrame pastes a text, leaves out its frame, and compares its first line and the rest.
func checkFrame(t *testing.T, pasted, want string) {
	t.Helper()
	text, _ := pastetext.WithoutMailBoilerplate(pastetext.Unwrapped(pasted))
	text, _ = pastetext.WithoutPostBoilerplate(text)
	if title, rest, _ := pastetext.CutFirstLine(text); title+"\n"+rest != want {
		t.Errorf("%q: got %q without its frame, want %q", pasted, text, want)
	}
}

func TestARequestToPublishIsLeftOut(t *testing.T) {
	for _, request := range []string{
		"Dzień dobry, proszę o zamieszczenie:",
		"Dzień dobry, proszę wrzucić:",
		"Proszę o publikację:",
		"Witam, prośba o wyświetlenie.",
		"Witam serdecznie,\nuprzejmie proszę o pilne zamieszczenie komunikatu:",
		"Szanowni Państwo,\nzwracamy się z uprzejmą prośbą o opublikowanie poniższej informacji:",
		"Dzień dobry. Prosimy o podanie do publicznej wiadomości:",
		"Dzień dobry, przesyłam ogłoszenie do publikacji:",
		"Dzień dobry,\nw załączeniu przesyłam komunikat z prośbą o zamieszczenie na stronie urzędu.",
		"Prosimy o przekazanie mieszkańcom następującej informacji:",
		"Pani Kasiu, czy może Pani zamieścić?",
		"Dzień dobry, proszę o umieszczenie na tablicy ogłoszeń:",
		"Dzień dobry, czy mogliby Państwo zamieścić taką informację:",
		"Dzień dobry, bardzo proszę o zamieszczenie na stronie internetowej gminy poniższego komunikatu.",
		"Dzień dobry,\nprzesyłam komunikat:",
		"Dzień dobry,\nproszę o zamieszczenie informacji o zbiórce:",
		"Proszę o zamieszczenie w mediach społecznościowych oraz na ekranach:",
		"Hello, please publish:",
	} {
		for _, gap := range []string{" ", "\n"} {
			checkFrame(t, request+gap+"Zbiórka opon\nOpony przyjmuje PSZOK.", "Zbiórka opon\nOpony przyjmuje PSZOK.")
		}
	}
}

func TestASignatureMayStandOnOneLine(t *testing.T) {
	for _, signature := range []string{
		"Pozdrawiam, Jan Wrona, ZGK",
		"Pozdrawiam Jan Wrona ZGK Dąbrówka",
		"Pozdrawiam – Jan Wrona",
		"Pozdrawiam serdecznie, Jan Wrona (ZGK)",
		"Pozdrawiamy, Zakład Gospodarki Komunalnej",
		"Z poważaniem, Jan Wrona, ZGK sp. z o.o.",
		"Z góry dziękuję i pozdrawiam, J. Wrona, tel. 600 100 200",
		"Pozdrawiam, Jan Wrona, kierownik ZGK",
		"Pozdrowienia, Jan",
		"Z góry dziękuję, Jan Wrona",
		"Pozdrawiam,\nJan Wrona, ZGK",
	} {
		for _, gap := range []string{" ", "\n"} {
			checkFrame(t, "Proszę o publikację: Zbiórka opon\nOpony przyjmuje PSZOK."+gap+signature, "Zbiórka opon\nOpony przyjmuje PSZOK.")
		}
	}
}

func TestABareGreetingGoesWithTheSignature(t *testing.T) {
	got, _ := pastetext.WithoutMailBoilerplate("Dzień dobry,\nopony przyjmuje PSZOK.\nPozdrawiam, Jan Wrona")
	if got != "Opony przyjmuje PSZOK." {
		t.Errorf("got %q", got)
	}
}

func TestWhatIsAskedOfResidentsIsNoFrame(t *testing.T) {
	for _, text := range []string{
		"Prosimy wrzucać:\npapier i karton",
		"Dzień dobry, prosimy wrzucać:\npapier i karton",
		"Proszę dodać:\nzdjęcie i dowód opłaty",
		"Prosimy o umieszczenie pojemników przed posesją:\ndo godz. 6.00",
		"Proszę o podanie:\nimienia i nazwiska",
		"Prosimy o udostępnienie wodomierzy.",
		"Prosimy o przekazanie informacji:\nkto widział psa?",
		"Prosimy o zamieszczenie w tytule przelewu:\nnumeru decyzji",
		"Dziękuję za zbiórkę. Pozdrawiam wszystkich i zapraszam na festyn.",
		"Dziękuję za zbiórkę. Pozdrawiam. Zebranie będzie w remizie.",
		"Dziękuję za zbiórkę. Pozdrawiam\nNastępna: 5 listopada",
		"Do zobaczenia na festynie. Pozdrawiamy!",
		"Wystawa pocztówek. Pozdrowienia z Dąbrówki",
		"Kasa jest nieczynna. Z poważaniem, Jan Lis, Wójt Gminy",
	} {
		if got, found := pastetext.WithoutMailBoilerplate(text); found {
			t.Errorf("%q: got %q, want it whole", text, got)
		}
	}
}
