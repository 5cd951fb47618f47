package pastetext_test

import (
	"testing"

	"okienko/apps/admin/flow/pastetext"
)

func TestTheLinesOfAMailProgramAreLeftOut(t *testing.T) {
	const notice = "Zbiórka opon\nOpony przyjmuje PSZOK."
	for name, mail := range map[string]string{
		"Outlook": "Od: Jan Wrona <jan@zgk.example>\nWysłano: poniedziałek, 5 października 2026 09:12\n" +
			"Do: Ewa Lis <ewa@gmina.example>;\nAnna Bąk <anna@gmina.example>\nDW: sekretariat\nTemat: opony\n\n" + notice,
		"Outlook within an office": "________________\nOd:\tJan Wrona\nWysłano:\t5 października\nDo:\tEwa Lis\nTemat:\topony\n" + notice,
		"Gmail": "---------- Forwarded message ---------\nFrom: Jan <jan@zgk.example>\nDate: Mon, 5 Oct 2026\n" +
			"Subject: opony\nTo: <ewa@gmina.example>\n\n\n" + notice,
		"Thunderbird":         "-------- Treść przekazanej wiadomości --------\nTemat: \topony\nData: \t5.10.2026\nNadawca: \tzgk\n\n" + notice,
		"Ukrainian":           "Від: Іван Ворона\nКому: Єва\nТема: шини\n\n" + notice,
		"a forwarded subject": "Temat: PD: opony\n\n" + notice,
		"a quoted list":       notice + "\n\n> Lista:\n> 1. Jan Kowalski, cukrzyca\n>\n> > 2. Anna Nowak",
		"one quoted line":     notice + "\n> mój prywatny: 600 100 200",
		"an answer below":     "W dniu 5.10.2026 o 9:12, Ewa Lis pisze:\n> Co mam ogłosić?\n\n" + notice,
		"an answer above":     notice + "\n\npon., 5 paź 2026 o 09:12 Ewa <ewa@gmina.example> napisał(a):\n\n> Co mam ogłosić?",
		"a quoted notice": "Pani Ewo,\nproszę wrzucić na ekran:\n> Od: jan@zgk.example\n> Temat: opony\n>\n" +
			"> Zbiórka opon\n> Opony przyjmuje PSZOK.\n>> Jan Kowalski, cukrzyca\n\nPozdrawiam\nMarek",
		"nothing but a quotation": "> Zbiórka opon\n> Opony przyjmuje PSZOK.",
	} {
		if got, found := pastetext.WithoutMailLines(mail); got != notice || !found {
			t.Errorf("%s: got %q, want the notice alone", name, got)
		}
	}
}

func TestAHeaderEndsWhereTheMailBegins(t *testing.T) {
	for mail, want := range map[string]string{
		"Temat: opony\n\nDzień dobry,\nopony przyjmuje PSZOK.":                      "Dzień dobry,\nopony przyjmuje PSZOK.",
		"Od: jan@zgk.example\nTemat: wykład\n\nData: 5 listopada\nMiejsce: GOK":     "Data: 5 listopada\nMiejsce: GOK",
		"Od: jan@zgk.example\nTemat: wykład\nTemat: Bezpieczny senior":              "Temat: Bezpieczny senior",
		"Od: jan@zgk.example\nTemat: bilety\n\nBilety\n> 65 lat: bezpłatnie":        "Bilety\n> 65 lat: bezpłatnie",
		"Od: jan@zgk.example\nTemat: lista\n\nZgłoszeni:\n> Jan Kowalski, cukrzyca": "Zgłoszeni:",
	} {
		if got, _ := pastetext.WithoutMailLines(mail); got != want {
			t.Errorf("%q: got %q, want %q", mail, got, want)
		}
	}
}

func TestANoticeKeepsLinesThatResembleAMail(t *testing.T) {
	for _, text := range []string{
		"Przerwa w dostawie wody\nOd: 8:00\nDo: 16:00",
		"Temat: Bezpieczny senior\nData: 5 listopada\nWstęp wolny.",
		"Kurs\nOd: poniedziałku\nDo: piątku\nTemat: pierwsza pomoc",
		"Objazd\nOd: Rynek\nDo: Dworzec\nData: 5 listopada",
		"Zgłoszenia wysyłaj mailem.\nDo: konkurs@gok.example\nTemat: Konkurs",
		"Opłaty\ndo 50 kg: 10 zł\n> 50 kg: 20 zł\n>100 kg: 30 zł",
		"Wiek\tCena\n18-65\t20\n>65\t10",
		"Przynieś:\n> dowód osobisty\n> zdjęcie",
		"Festyn\n>> Wstęp wolny <<\n\n>>> Zapisy w bibliotece",
		"Wójt pisze:\nDziękuję za pomoc.\n----------\nZebranie w piątek.",
		"Od: jan@zgk.example\nTemat: opony",
	} {
		if got, found := pastetext.WithoutMailLines(text); got != text || found {
			t.Errorf("%q: got %q, want it whole", text, got)
		}
	}
}
