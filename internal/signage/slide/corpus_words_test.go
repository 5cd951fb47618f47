package slide

import (
	"slices"

	"okienko/office/signage"
)

func polish(text string) signage.Text { return signage.Text{PL: text} }

// wordItems are the corpus's notices, outages, news and pictures. Every name and figure is invented.
func wordItems() []sample {
	type content = signage.Content
	drawings := slices.Concat(media("wide"), media("tall"))
	drawings[0].Caption = polish("„Zima na naszym podwórku”, Zosia, 6 lat, Przedszkole nr 2 w Starej Iwicznej")
	drawings[1].Caption = polish("„Bocian”, Antek")
	library := signage.Credit{Name: "Gminna Biblioteka Publiczna", Answered: at(14, 10, 30)}
	room := func(x, y int, label string) signage.Mark { return signage.Mark{X: x, Y: y, Label: polish(label)} }

	return []sample{
		{name: "notice-word", unit: "green", content: content{Kind: signage.Notice, Style: signage.Night, Title: polish("Sauna nieczynna")}},
		{name: "notice-official", unit: "blue", content: content{
			Kind: signage.Notice, Style: signage.Light,
			Title: polish("Obwieszczenie Wójta Gminy o wyłożeniu projektu miejscowego planu zagospodarowania przestrzennego"),
			Text: polish("Na podstawie art. 17 ustawy o planowaniu i zagospodarowaniu przestrzennym oraz uchwały nr 214/XIX/2026 Rady Gminy zawiadamiam " +
				"o wyłożeniu do publicznego wglądu projektu planu dla części obrębu Wilcza Góra wraz z prognozą oddziaływania na środowisko. " +
				"Projekt będzie dostępny od 4 do 29 stycznia 2027 r. w pokoju nr 112, w godz. 9.00–15.00. Dyskusja publiczna odbędzie się " +
				"18 stycznia o godz. 16.00. Uwagi należy składać na piśmie, z podaniem imienia, nazwiska, adresu i oznaczenia nieruchomości, " +
				"w nieprzekraczalnym terminie do 12 lutego 2027 r."),
		}},
		{name: "notice-long-linked", unit: "teal", content: content{
			Kind: signage.Notice, Title: polish("Asystent osobisty osoby z niepełnosprawnością"), Link: "https://bip.gops-lesznowola.example/programy/2027/asystent-osobisty?nabor=1",
			Text: polish("Ośrodek przyjmuje zgłoszenia na rok 2027. Asystent pomaga w zakupach, w drodze do lekarza i w załatwianiu spraw urzędowych. Pomoc jest bezpłatna.\n\n" +
				"Zgłosić się mogą dorośli z orzeczeniem o znacznym lub umiarkowanym stopniu niepełnosprawności oraz opiekunowie dzieci do 16. roku życia. " +
				"Pierwszeństwo mają osoby, które mieszkają samotnie i nie mogą liczyć na bliskich.\n\n" +
				"Przynieś kartę zgłoszenia i kopię orzeczenia do pokoju nr 7 albo wyślij je pocztą do 8 stycznia. Jeśli nie wychodzisz z domu, zadzwoń: " +
				"pracownik socjalny przyjedzie i pomoże wypełnić dokumenty. Możesz wskazać asystenta spoza rodziny. O wyniku naboru powiadomimy " +
				"każdego listownie do końca stycznia."),
		}},
		{name: "notice-list", unit: "claret", content: content{
			Kind: signage.Notice, Style: signage.Light, Title: polish("Ślub cywilny: co przynieść"),
			Text: polish("1. Dowody osobiste\n2. Dowód opłaty skarbowej (84 zł)\n3. Dane dwojga świadków"), Place: "Pokój nr 12",
		}},
		{name: "invitation-long", unit: "purple", content: content{
			Kind: signage.Notice, Title: polish("XVIII Międzypokoleniowy Przegląd Zespołów Kolędniczych"), Media: media("tall"),
			Text: polish("Bezpłatne wejściówki czekają w sekretariacie."), At: at(40, 18, 0), Until: at(40, 21, 0),
			Place: "Centrum Edukacji i Sportu, ul. Kwiatowa 28", Link: "https://gok-lesznowola.example/wydarzenia/przeglad",
		}},
		{name: "invitation-photo", unit: "green", content: content{
			Kind: signage.Notice, Style: signage.Photographic, Title: polish("Ferie na sportowo"), Text: polish("Basen, łyżwy i wycieczki dla klas 1–6."),
			At: at(49, 0, 0), Until: at(61, 0, 0), Media: media("screen"),
		}},
		{name: "outage-water", unit: "blue", content: content{
			Kind: signage.Outage, Topic: signage.Water, Title: polish("Przerwa w dostawie wody"), At: at(15, 8, 0), Until: at(15, 14, 0),
			Streets: "ul. Polna 1–27\nul. 3 Maja", Text: polish("Beczkowóz stanie przy szkole."),
		}},
		{name: "outage-road", unit: "blue", content: content{
			Kind: signage.Outage, Topic: signage.Road, Style: signage.Light, Title: polish("Zamknięcie ul. Słonecznej"), At: at(35, 0, 0), Until: at(47, 0, 0),
			Streets: "od ronda do ul. Szkolnej", Text: polish("Objazd przez ul. Postępu."), Link: "https://gmina.example/objazd",
		}},
		{name: "outage-power", unit: "blue", content: content{
			Kind: signage.Outage, Topic: signage.Power, Style: signage.Night, Title: polish("Planowane wyłączenie prądu"), At: at(16, 22, 0), Until: at(17, 6, 0),
			Streets: "ul. Akacjowa\nul. Brzozowa 2–48\nul. ks. Słojewskiego\nul. Lipowa\nul. Modrzewiowa\nal. Krakowska 101–155 (nieparzyste)\nul. Ogrodowa\nul. Podleśna\nul. Rolna\nul. Wiejska\nul. Wojska Polskiego\nul. Żytnia",
		}},
		{name: "poster-untitled", unit: "purple", content: content{Kind: signage.Picture, Title: polish("plakat A3 DRUK v2"), Untitled: true, Media: media("poster")}},
		{name: "presentation", unit: "blue", content: content{Kind: signage.Document, Title: polish("inwestycje 2026"), Untitled: true, Media: slices.Repeat(media("screen"), 2)}},
		{name: "gallery-long", unit: "purple", content: content{Kind: signage.Gallery, Style: signage.Light, Title: polish("Laureaci konkursu „Cztery pory roku w naszej gminie”"), Media: drawings}},
		{name: "map-six", unit: "blue", content: content{Kind: signage.Map, Style: signage.Light, Title: polish("Plan urzędu: parter"), Media: media("floor"), Marks: []signage.Mark{
			room(145, 220, "Kancelaria"), room(380, 220, "Urząd Stanu Cywilnego"), room(615, 220, "Ewidencja ludności"),
			room(850, 220, "Podatki i opłaty"), room(145, 780, "Kasa"), room(850, 780, "Toaleta z przewijakiem"), {X: 500, Y: 520, Screen: "hall"},
		}}},
		{name: "news-photo", unit: "brown", credit: library, content: content{Kind: signage.News, Style: signage.Light, Title: polish("Z biblioteki"), Data: signage.Data{News: []signage.Story{
			{Title: "Książkomat już działa", Text: "Zamówione książki odbierzesz o każdej porze.", At: at(12, 9, 0), Picture: media("wide")[0]},
			{
				Title: "Dyskusyjny Klub Książki świętował piętnastolecie spotkaniem z autorką reportaży", Text: "Przyszło ponad osiemdziesiąt osób.",
				At: at(8, 9, 0), Picture: media("tall")[0], Link: "https://biblioteka-lesznowola.example/2026/12/08/pietnastolecie-klubu/",
			},
		}}}},
		{name: "weather-snow", unit: "blue", content: content{Kind: signage.Weather, Style: signage.Night, Title: polish("Pogoda"), Data: signage.Data{Weather: &signage.WeatherReport{
			Station: "Warszawa-Okęcie", At: at(14, 10, 0), Celsius: new(-12.0), Wind: new(7.0), Sky: signage.Snow,
		}}}},
	}
}
