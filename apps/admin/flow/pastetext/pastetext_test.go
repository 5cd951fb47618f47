package pastetext_test

import (
	"math/rand/v2"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/listtext"
	"okienko/apps/admin/flow/pastetext"
	"okienko/office/calendar"
	"okienko/office/signage"
)

// now is a Monday.
var now = time.Date(2026, 10, 19, 9, 0, 0, 0, time.UTC)

var reader = listtext.Programme{Zone: time.UTC, Today: calendar.DateOf(now, time.UTC)}

const legalBasis = "Na podstawie art. 17 pkt 11 ustawy z dnia 27 marca 2003 r. o planowaniu i zagospodarowaniu przestrzennym zawiadamiam o wyłożeniu projektu planu."

var firstLines = []struct{ text, title, rest string }{
	{"Koncert kolęd", "Koncert kolęd", ""},
	{"Bal\n\nZapraszamy!", "Bal", "Zapraszamy!"},
	{"Uwaga na oszustów!\nNie otwieraj.", "Uwaga na oszustów!", "Nie otwieraj."},
	{"kasa jest dziś nieczynna.\nPrzepraszamy.", "Kasa jest dziś nieczynna", "Przepraszamy."},
	{"mObywatel:\nPomagamy w pokoju 4.", "mObywatel", "Pomagamy w pokoju 4."},
	{"Kasa nieczynna do 2.11.2026 r.\nPrzepraszamy.", "Kasa nieczynna do 2.11.2026 r.", "Przepraszamy."},
	{"OGŁOSZENIE\n" + legalBasis, "OGŁOSZENIE", legalBasis},
}

func TestTheFirstLineIsCutOffAsATitle(t *testing.T) {
	for _, c := range firstLines {
		if title, rest, ok := pastetext.CutFirstLine(c.text); !ok || title != c.title || rest != c.rest {
			t.Errorf("%q: got %q, %q and %t, want %q and %q", c.text, title, rest, ok, c.title, c.rest)
		}
	}
	for _, text := range []string{"", ":\nBal", legalBasis + "\nWójt"} {
		if title, _, ok := pastetext.CutFirstLine(text); ok {
			t.Errorf("%q: got the title %q, want none", text, title)
		}
	}
}

var emptyNotice = pastetext.Target{Kind: signage.Notice, Reader: reader, MayBecomeList: true}

func TestWhatAPastedTextBecomes(t *testing.T) {
	const events = "7.11, 16:00 Warsztaty\n11.11, 18:00 Koncert"
	const hours = "pon. - pt. 8-16\nsobota 9-13"
	const wrapped = "Od listopada odpady zielone będą odbierane tylko w brązowych\npojemnikach, które można dostać bez opłat w siedzibie Zakładu\nKomunalnego."
	for _, c := range []struct {
		pasted string
		into   pastetext.Target
		want   pastetext.Proposal
	}{
		{"Listopad\n" + events + "\nWstęp wolny.", emptyNotice, pastetext.Proposal{Kind: signage.Events, Text: "Listopad\nWstęp wolny.", Rows: events}},
		{"Biblioteka\n" + hours, emptyNotice, pastetext.Proposal{Kind: signage.Table, Text: "Biblioteka", Rows: hours}},
		{"Pojemniki\n" + wrapped, emptyNotice, pastetext.Proposal{Kind: signage.Notice, Text: "Pojemniki\n" + strings.ReplaceAll(wrapped, "\n", " ")}},
		{events, pastetext.Target{Kind: signage.Notice}, pastetext.Proposal{Kind: signage.Notice, Text: events}},
		{"Cennik\nBilet; Cena\nUlgowy; 12", pastetext.Target{Kind: signage.Chart, AwaitsRows: true}, pastetext.Proposal{Kind: signage.Chart, Text: "Cennik", Rows: "Bilet; Cena\nUlgowy; 12"}},
	} {
		if got := pastetext.Propose(c.pasted, c.into); !reflect.DeepEqual(got, c.want) {
			t.Errorf("%q:\ngot  %+v\nwant %+v", c.pasted, got, c.want)
		}
	}
}

var word = regexp.MustCompile(`[\pL\d]+`)

func count(text string) map[string]int {
	counts := map[string]int{}
	for _, w := range word.FindAllString(strings.ToLower(text), -1) {
		counts[w]++
	}
	return counts
}

func TestNoWordIsLostOrInvented(t *testing.T) {
	var pieces []string
	for _, c := range firstLines {
		pieces = append(pieces, strings.Split(c.text, "\n")...)
		pieces = append(pieces, strings.Fields(c.text)...)
	}
	pieces = append(pieces, "7.11, 16:00 Warsztaty", "Komunikat.", "UWAGA", "o", "-")
	random := rand.New(rand.NewPCG(1, 2))
	for range 1000 {
		pasted := ""
		for range 1 + random.IntN(7) {
			pasted += pieces[random.IntN(len(pieces))] + []string{" ", " ", ". ", ", ", "\n", "\n\n"}[random.IntN(6)]
		}
		pasted = strings.TrimSpace(strings.ReplaceAll(pasted, " \n", "\n"))
		if pasted == "" {
			continue
		}
		got := pastetext.Propose(pasted, emptyNotice)
		checkWords(t, pasted, got.Text+" "+got.Rows)
		if list, found := pastetext.FindProgramme(pasted, 1, reader); found {
			checkWords(t, pasted, list.Text+" "+list.Lines)
		}
	}
}

func checkWords(t *testing.T, pasted, shown string) {
	t.Helper()
	had, has := count(pasted), count(shown)
	for w, n := range had {
		if has[w] < n {
			t.Fatalf("%q has lost %q: %q", pasted, w, shown)
		}
	}
	for w := range has {
		if had[w] == 0 {
			t.Fatalf("%q has gained %q: %q", pasted, w, shown)
		}
	}
}

func TestDatesAreOfferedAsWhatTheyAre(t *testing.T) {
	checkOffers(t, map[string]string{
		"Zebranie, 22 października, godz. 18.00":                             "22.10 18:00",
		"ZEBRANIE 22 PAŹDZIERNIKA 2026 R. O GODZ. 18":                        "22.10 18:00",
		"W dniu 21.10.2026 r. (środa) w godz. 8:00 - 14:00 nie będzie wody.": "21.10 8:00-14:00",
		"Bal 2026-11-07": "7.11",
		"Bal 7 XI 2026":  "7.11",
		"Paczki: czwartek 19 listopada, godz. 9.00–13.00.":                              "19.11 9:00-13:00",
		"W dniach 24–28 grudnia urząd będzie nieczynny.":                                "24.12 - 28.12",
		"Od 26 października do 6 listopada ul. Szkolna zamknięta.":                      "26.10 - 6.11",
		"Silny wiatr/2 od 14:00/19.10 do 06:00/20.10.2026 prędkość do 55 km/h":          "19.10 14:00 - 20.10 6:00",
		"Ważne od godz. 18:00 dnia 19.10.2026 do godz. 06:00 dnia 20.10.2026":           "19.10 18:00 - 20.10 6:00",
		"Od godz. 00:00 do godz. 07:30 dnia 20.10.br. będzie ślisko.":                   "20.10 0:00-7:30",
		"Zagłosuj do 25 października!":                                                  "until 25.10",
		"16 listopada mija termin zapłaty raty.":                                        "until 16.11",
		"Kasa nieczynna 24 i 31 grudnia.":                                               "until 31.12",
		"Zapisy do 1 listopada. Bieg 8 listopada.":                                      "8.11 | until 1.11",
		"Łazy 5 listopada, a Mysiadło 12 listopada.":                                    "until 12.11 | 5.11",
		"5 listopada w godz. 8:00-10:00 Łazy, potem 12:00-14:00 Mysiadło.":              "5.11",
		"Rajd 8 listopada. O 14.11 start, w godz. 9.11-10.12 zapisy, wpisowe 10.12 zł.": "8.11",
		"Wolne 2 listopada, za święto przypadające w sobotę 26 grudnia.":                "2.11",
		"Zgodnie z uchwałą z 12 marca zmieniamy stawki.":                                "",
		"Ustawa z dnia 27 marca 2027 r.":                                                "",
		"Od 1 marca nowe stawki.":                                                       "",
		"Z dniem 1.11.2026 kasa zmienia siedzibę.":                                      "",
		"1 listopada rusza nabór.":                                                      "",
		"Zapisy do 1 listopada. Zajęcia od 8 listopada.":                                "",
		"Zapisy do 1 listopada. Bieg w piątek 8 listopada.":                             "",
		"Most zamknięty 20 października do odwołania.":                                  "",
		"12 września odbył się festyn.":                                                 "",
		"Łazy, dnia 19.10.2026 r.\nZmieniamy numer konta.":                              "",
		"Nowe konto\n19.10.2026\nNumer jest w decyzji.":                                 "",
		"Krew oddasz 22 października. Kolejne akcje:\n• 19 listopada,\n• 17 grudnia":    "until 17.12",
	})
}

func TestOutagesAndWarningsAreToldFromWhatOnlyMentionsThem(t *testing.T) {
	outage := func(topic signage.Topic) pastetext.Suggestion {
		return pastetext.Suggestion{Kind: signage.Outage, Topic: topic}
	}
	for text, want := range map[string]pastetext.Suggestion{
		"PRZERWA W DOSTAWIE WODY":                      outage(signage.Water),
		"Jutro nie będzie prądu.":                      outage(signage.Power),
		"Brak ciepłej wody":                            outage(signage.Heating),
		"Ul. Szkolna zamknięta. Objazd ul. Kielecką.":  outage(signage.Road),
		"Ostrzeżenie drugiego stopnia: silny wiatr":    {Kind: signage.Warnings, Level: signage.Orange},
		"IMGW ostrzega przed burzami. Stopień: 3":      {Kind: signage.Warnings, Level: signage.Red},
		"Alert RCB: zostań w domu.":                    {Kind: signage.Warnings},
		"Przerwa w dostawie wody została odwołana.":    {},
		"Awaria wodociągu została usunięta.":           {},
		"Spadek ciśnienia i brak zasilania w wodę.":    outage(signage.Water),
		"Brak zasilania w energię elektryczną":         outage(signage.Power),
		"Wyłączenie prądu. Możliwy też brak wody.":     outage(signage.OtherTopic),
		"Zamknięta będzie część ul. Polnej.":           outage(signage.Road),
		"Zbiórka odpadów. Objazd rozpoczyna się o 6.":  {},
		"Zamknięcie biblioteki przy ul. Polnej":        {},
		"Nowe ceny wody i prądu":                       {},
		"Policja ostrzega przed oszustami.":            {},
		"Urząd zamknięty 24 grudnia. Przerwa w kasie.": {},
	} {
		if got := pastetext.SuggestKind(text); got != want {
			t.Errorf("%q: got %+v, want %+v", text, got, want)
		}
	}
}

func TestDatedLinesAreAProgramme(t *testing.T) {
	for text, want := range map[string]int{
		"7.11, 16:00 Warsztaty\n11.11, 18:00 Koncert":                                                               2,
		"Listopad w GOK\n• sobota 7 listopada – Warsztaty\n• 11 LISTOPADA – Koncert\nWstęp wolny.":                  2,
		"Warsztaty – 7.11\nKoncert – 11.11\nTeatrzyk – 15.11":                                                       3,
		"7 listopada\n10:00 Warsztaty\n12:00 Koncert":                                                               2,
		"Data\nMiejsce\n1.\n7.11.2026\nŁazy\n17:00\n2.\n8.11.2026\nZgorzała\n16.00\n3.\n9.11.2026\nMysiadło\n18:00": 3,
		"Łazy\n7.11.2026\nZgorzała\n8.11.2026\nMysiadło\n9.11.2026":                                                 0,
		"Bieg\nZapisy: 1 listopada\nStart: 8 listopada":                                                             0,
		"Koncert\n7 listopada, godz. 18\nWstęp wolny":                                                               0,
		"1.09.2019 Otwarcie szkoły\n1.09.2021 Nowa hala":                                                            0,
	} {
		got := 0
		if list, found := pastetext.FindProgramme(text, 2, reader); found && list.Error.Empty() {
			events, _ := reader.Read(list.Lines)
			got = len(events)
		}
		if got != want {
			t.Errorf("%q: got %d events, want %d", text, got, want)
		}
	}
}
