package slide

import (
	"image"
	"image/color"
	"image/draw"
	"math"
	"strings"
	"sync"
	"time"
	_ "time/tzdata"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

var warsaw, _ = time.LoadLocation("Europe/Warsaw")

// at returns a moment in December 2026. The samples are seen on Monday the 14th at 10:42.
func at(day, hour, minute int) queue.Moment {
	return queue.At(time.Date(2026, 12, day, hour, minute, 0, 0, warsaw))
}

func town() *plan.Plan {
	day := calendar.Span{From: 8 * 60, To: 16 * 60}
	hours := calendar.Calendar{
		Week:     calendar.Week{1: {From: 9*60 + 30, To: 17*60 + 30}, day, day, day, day},
		Special:  []calendar.Special{{Date: calendar.Date{Year: 2026, Month: 12, Day: 18}, Hours: calendar.Span{From: 8 * 60, To: 13 * 60}, Reason: "Szkolenie"}},
		Closures: []calendar.Closure{{Date: calendar.Date{Year: 2026, Month: 12, Day: 31}}},
	}
	p := &plan.Plan{Name: plan.Names{PL: "Urząd Gminy Lesznowola", EN: "Lesznowola Municipal Office", UK: "Управління гміни Лешноволя"}}
	for id, name := range map[plan.Colour]plan.Names{
		"blue": p.Name, "brown": {PL: "Biblioteka Publiczna", EN: "Public Library", UK: "Публічна бібліотека"},
		"green":  {PL: "Centrum Sportu", EN: "Sports Centre", UK: "Спортивний центр"},
		"teal":   {PL: "Gminny Ośrodek Pomocy Społecznej", EN: "Social Care Centre", UK: "Центр соціальної допомоги"},
		"purple": {PL: "Gminny Ośrodek Kultury", EN: "Culture Centre", UK: "Центр культури"}, "claret": {PL: "Urząd Stanu Cywilnego", EN: "Civil Registry", UK: "Відділ РАЦС"},
	} {
		p.Units = append(p.Units, plan.Unit{ID: plan.UnitID(id), Name: name, Colour: id, Hours: hours})
	}
	return p
}

func screen(width, height, inches, metres int, layout signage.Layout) signage.Screen {
	return signage.Screen{
		ID: "hall", Panel: signage.Panel{Width: width, Height: height, Diagonal: inches * 254 / 10, Distance: metres * 1000},
		Settings: signage.Settings{Unit: "blue", Layout: layout},
	}
}

var (
	landscape = screen(1920, 1080, 55, 5, signage.ContentAlone)
	// usual screens hold every sample legibly.
	usual = map[string]signage.Screen{
		"landscape": landscape, "portrait": screen(1080, 1920, 55, 5, signage.ContentAlone),
		"beside": screen(1920, 1080, 55, 5, signage.Beside), "above": screen(1080, 1920, 55, 5, signage.Beside),
		"small": screen(1366, 768, 24, 2, signage.ContentAlone), "4k": screen(3840, 2160, 65, 4, signage.ContentAlone),
	}
	far = map[string]signage.Screen{
		"far": screen(1920, 1080, 75, 10, signage.ContentAlone), "farbeside": screen(1920, 1080, 75, 10, signage.Beside),
		"farabove": screen(1080, 1920, 75, 10, signage.Beside),
	}
)

func lookAt(s signage.Screen) Params {
	return Params{Days: plan.Days{Plan: town()}, Screen: s, Zone: warsaw, Now: at(14, 10, 42), Picture: func(f signage.File) (image.Image, error) { return pictures[f.Sum](), nil }}
}

var pictures = map[string]func() image.Image{
	"wide": hills(1500, 1000), "tall": hills(990, 1400), "screen": hills(1920, 1080),
	"letter": sync.OnceValue(func() image.Image { return printed(strings.Repeat("Rada Gminy uchwala, co następuje. ", 60), 26) }),
	"poster": sync.OnceValue(func() image.Image { return printed("Wielki koncert kolęd w niedzielę", 150) }),
	"floor": sync.OnceValue(func() image.Image {
		m := image.NewRGBA(image.Rect(0, 0, 1200, 800))
		draw.Draw(m, m.Rect, image.White, image.Point{}, draw.Src)
		for i := range 8 {
			draw.Draw(m, image.Rect(40, 40, 310, 310).Add(image.Pt(i%4*283, i/4*450)), image.NewUniform(rgb(0xD5DCE6)), image.Point{}, draw.Src)
		}
		return m
	}),
}

func hills(width, height int) func() image.Image {
	return sync.OnceValue(func() image.Image {
		m := image.NewRGBA(image.Rect(0, 0, width, height))
		for x := range width {
			for y := range height {
				u, v := float64(x)/float64(height), float64(y)/float64(height)
				c := color.RGBA{uint8(120 + 200*min(v, 0.65)), uint8(180 + 60*v), uint8(235 - 70*v), 255}
				if math.Hypot(u-0.45, v-0.3) < 0.1 {
					c = rgb(0xFFF3C4)
				}
				for i, hill := range []uint32{0x7FA98F, 0x4C8468, 0x27573F} {
					if n := float64(i); v > 0.55+0.14*n+0.06*math.Sin(u*(4+n)+2*n) {
						c = rgb(hill)
					}
				}
				m.SetRGBA(x, y, c)
			}
		}
		return m
	})
}

// printed returns an A4 page of text.
func printed(text string, size float64) image.Image {
	p := &page{whole: rect{0, 0, 990, 1400}}
	p.background = white
	p.put(light(1, black).text(text)(790, sizes{step: size}), 100, 120)
	return p.paint(nil)
}

func media(name string) []signage.Media {
	b := pictures[name]().Bounds()
	return []signage.Media{{File: signage.File{Sum: name}, Width: b.Dx(), Height: b.Dy()}}
}

func words(pl, en, uk string) signage.Text { return signage.Text{PL: pl, EN: en, UK: uk} }

func grid(rows ...string) signage.Data {
	var g signage.Grid
	for _, row := range rows {
		g.Rows = append(g.Rows, strings.Split(row, ";"))
	}
	g.Header, g.Rows = g.Rows[0], g.Rows[1:]
	return signage.Data{Table: g}
}

type sample struct {
	name    string
	unit    plan.UnitID
	content signage.Content
	credit  signage.Credit
}

// slides returns the pages that the rules make of the sample, in a variant.
func (s sample) slides(on signage.Screen, v signage.Variant) []signage.Slide {
	on.Settings.Variants = []signage.Variant{v}
	item := signage.Item{Unit: s.unit, Version: signage.Version{Draft: &signage.Edition{Content: s.content}}}
	for _, e := range s.content.Data.Events {
		if e.Cancelled {
			item.Cancelled.Rows = signage.ListOf(append(item.Cancelled.Rows.All(), e)...)
		}
	}
	slides := new(signage.State).Slides(item, signage.Query{Screen: on, At: at(14, 10, 42), Zone: warsaw, Pager: Pages})
	for i := range slides {
		slides[i].Credit = s.credit
	}
	return slides
}

func sampleNamed(name string) sample {
	for _, s := range samples() {
		if s.name == name {
			return s
		}
	}
	panic("no sample " + name)
}

var storm = signage.Warning{
	Title: words("Silny wiatr", "Strong wind", "Сильний вітер"), Level: signage.Orange, From: at(14, 15, 0), Until: at(15, 6, 0), Issuer: "IMGW-PIB",
	Text: words("Porywy do 100 km/h. Zabezpiecz rzeczy na balkonie. Nie parkuj pod drzewami.", "Gusts of up to 100 km/h. Do not park under trees.", "Пориви до 100 км/год. Не паркуйтеся під деревами."),
}

func alerts() map[string]signage.Alert {
	fire := signage.Alert{
		Title: words("Opuść budynek", "Leave the building", "Залиште будівлю"), Level: signage.Red, Until: at(14, 11, 30), By: "anna",
		Text: words("Idź do najbliższego wyjścia. Nie używaj windy.", "Go to the nearest exit. Do not use the lift.", "Ідіть до найближчого виходу. Не користуйтеся ліфтом."),
	}
	drill := fire
	drill.Drill = true
	return map[string]signage.Alert{
		"fire": fire, "drill": drill,
		"storm": {Title: storm.Title, Text: storm.Text, Level: storm.Level, Until: storm.Until, By: storm.Issuer, Source: "imgw"},
		"water": {Title: signage.Text{PL: "Woda z kranu nie nadaje się do picia"}, Level: signage.Yellow, Until: at(16, 12, 0)},
	}
}

var samples = sync.OnceValue(func() []sample {
	type content = signage.Content
	concert := content{
		Kind: signage.Notice, Title: words("Koncert kolęd i pastorałek", "Christmas carol concert", "Концерт колядок і щедрівок"),
		Text: words("Śpiewają chóry z całej gminy. Wstęp wolny.", "Choirs from all our villages sing. Admission is free.", "Співають хори з усієї гміни. Вхід вільний."),
		At:   at(20, 17, 0), Place: "Sala widowiskowa w Mysiadle", Link: "https://www.gok.example/koledy", Media: media("wide"),
	}
	concert.Title.Easy, concert.Text.Easy = "Zapraszamy na koncert", "Będziemy śpiewać kolędy. Nie musisz płacić."
	with := func(kind signage.Kind, change func(c *content)) content {
		c := concert
		c.Kind = kind
		change(&c)
		return c
	}
	bare := func(kind signage.Kind, pl, en, uk string, data signage.Data) content {
		return content{Kind: kind, Title: words(pl, en, uk), Data: data}
	}
	chart := func(shape signage.Shape, c content) content { c.Shape = shape; return c }
	budget := grid("Dział;Wydatki w złotych", "Oświata;148200000", "Drogi i transport;61500000", "Pomoc społeczna;32750000", "Środowisko;28100000", "Kultura i sport;17400000")
	works := content{Kind: signage.Gallery, Title: words("Moja okolica", "Where I live", "Мій край"), Media: append(media("wide"), media("tall")...)}
	works.Media[0].Caption = words("Poranek nad Utratą, klasa 3b", "Morning by the river, class 3b", "Ранок над річкою, клас 3b")
	film := media("screen")
	film[0].Millis = 9000
	imgw := signage.Credit{Name: "IMGW-PIB", IMGW: true, Answered: at(14, 10, 40)}
	warnings := bare(signage.Warnings, "Ostrzeżenia pogodowe", "Weather warnings", "Погодні попередження", signage.Data{})
	stormy := warnings
	stormy.Data.Warnings = []signage.Warning{storm}
	results := bare(signage.Table, "Budżet obywatelski 2027", "Participatory budget 2027", "Громадський бюджет 2027", grid("Projekt;Głosy;Koszt (zł)",
		"Plac zabaw w Łazach;1284;185000", "Ścieżka rowerowa;972;240000", "Tężnia w Mysiadle;815;96500.5", "Kino letnie;640;38000", "Łąki kwietne;412;9800"))
	results.Link = "https://gmina.example/budzet"
	return []sample{
		{name: "notice", unit: "blue", content: content{
			Kind: signage.Notice, Title: words("Kasa jest dziś czynna do 13:00", "The cash desk closes at 13:00 today", "Каса сьогодні працює до 13:00"),
			Text: words("Po tej godzinie zapłacisz kartą przy każdym stanowisku.", "After that you can pay by card at any desk.", "Пізніше можна сплатити карткою в кожному віконці."),
		}},
		{name: "invitation", unit: "purple", content: concert},
		{name: "invitation-tall", unit: "claret", content: with(signage.Notice, func(c *content) { c.Media = media("tall") })},
		{name: "invitation-unlinked", unit: "green", content: with(signage.Notice, func(c *content) { c.Link = "" })},
		{name: "invitation-bare", unit: "brown", content: with(signage.Notice, func(c *content) { c.Media = nil })},
		{name: "picture", unit: "purple", content: with(signage.Picture, func(c *content) { c.Media = media("tall") })},
		{name: "poster", unit: "purple", content: content{Kind: signage.Document, Title: concert.Title, Media: media("poster")}},
		{name: "gallery", unit: "brown", content: works},
		{name: "document", unit: "blue", content: content{Kind: signage.Document, Title: words("Uchwała o opłatach za odpady", "Resolution on waste fees", "Ухвала про плату за відходи"), Link: "https://bip.gmina.example/uchwaly", Media: media("letter")}},
		{name: "film", unit: "green", content: content{Kind: signage.Film, Title: words("Bieg Niepodległości", "Independence Run", "Забіг Незалежності"), Text: words("Tak biegliśmy w tym roku.", "This year’s run.", "Так ми бігли цього року."), Media: append(film, media("screen")...)}},
		{name: "table", unit: "blue", content: results},
		{name: "bars", unit: "blue", content: bare(signage.Chart, "Na co wydajemy", "Where the money goes", "На що ми витрачаємо", budget)},
		{name: "bars-two", unit: "green", content: bare(signage.Chart, "Wejścia na obiekty", "Visits", "Відвідування", grid("Obiekt;2025;2026", "Basen;48200;53900", "Hala;31000;29400", "Boiska;12800;18100"))},
		{name: "shares", unit: "teal", content: chart(signage.Shares, bare(signage.Chart, "Na co wydajemy", "Where the money goes", "На що ми витрачаємо", budget))},
		{name: "line", unit: "claret", content: chart(signage.Line, bare(signage.Chart, "Urodzenia i śluby", "Births and marriages", "Народження та шлюби", grid("Rok;Urodzenia;Śluby", "2021;412;151", "2022;398;176", "2023;371;168", "2024;385;190", "2025;402;184", "2026;431;203")))},
		{name: "events", unit: "purple", content: bare(signage.Events, "W tym tygodniu", "This week", "Цього тижня", signage.Data{Events: []signage.Event{
			{Title: "Wystawa szopek", Place: "Galeria", From: at(10, 0, 0), Until: at(24, 0, 0), AllDay: true},
			{Title: "Warsztaty pierników dla dzieci", Place: "Łazy", From: at(15, 16, 30), Until: at(15, 18, 0)},
			{Title: "Klub seniora: wieczór z poezją", Place: "Magdalenka", From: at(17, 18, 0), Until: at(17, 20, 0), RealEnd: true},
			{Title: "Koncert kolęd", Place: "Mysiadło", From: at(20, 17, 0), Until: at(20, 19, 0), RealEnd: true},
		}})},
		{name: "contacts", unit: "teal", content: bare(signage.Contacts, "Kto Ci pomoże", "Who can help", "Хто допоможе", signage.Data{Contacts: []signage.Contact{
			{Name: "Świadczenia rodzinne", Role: "Zasiłki", Room: "4", Phone: "22 000 00 11", Mail: "rodzina@gops.example"},
			{Name: "Pomoc seniorom", Role: "Opieka w domu", Room: "7", Phone: "22 000 00 12"},
			{Name: "Dodatki mieszkaniowe", Room: "9", Phone: "22 000 00 13", Mail: "dodatki@gops.example"},
		}})},
		{name: "hours", unit: "blue", content: bare(signage.Hours, "Godziny otwarcia", "Opening hours", "Години роботи", signage.Data{})},
		{name: "map", unit: "blue", content: content{Kind: signage.Map, Title: words("Parter", "Ground floor", "Перший поверх"), Media: media("floor"), Marks: []signage.Mark{
			{X: 145, Y: 220, Label: words("Kasa", "Cash desk", "Каса")}, {X: 380, Y: 220, Label: words("Dowody osobiste", "Identity cards", "Посвідчення особи")},
			{X: 850, Y: 220, Label: words("Podatki", "Taxes", "Податки")}, {X: 850, Y: 780, Label: words("Toalety", "Toilets", "Туалети")},
			{X: 560, Y: 520, Screen: "hall"}, {X: 100, Y: 500, Screen: "upstairs"},
		}}},
		{name: "countdown", unit: "green", content: content{Kind: signage.Countdown, Title: words("Bieg Sylwestrowy", "New Year’s Eve Run", "Новорічний забіг"), At: at(31, 11, 0), Place: "Stadion w Nowej Iwicznej", Link: "https://sport.example/bieg"}},
		{name: "news", unit: "blue", credit: signage.Credit{Name: "gmina.example", Answered: at(14, 10, 30)}, content: bare(signage.News, "Aktualności", "News", "Новини", signage.Data{News: []signage.Story{{
			Title: "Nowa linia autobusowa do stacji kolejowej", Text: "Od stycznia autobus L5 pojedzie co 20 minut. Przejazd z Kartą Mieszkańca jest bezpłatny.", At: at(11, 9, 0), Link: "https://gmina.example/aktualnosci/2026/12/nowa-linia-autobusowa?id=17",
		}}})},
		{name: "warning", unit: "blue", credit: imgw, content: stormy},
		{name: "warnings-none", unit: "blue", credit: imgw, content: warnings},
		{name: "warnings-unknown", unit: "blue", credit: signage.Credit{Name: "IMGW-PIB", IMGW: true, Answered: at(14, 9, 5), Silent: at(14, 9, 10)}, content: warnings},
		{name: "weather", unit: "teal", credit: imgw, content: bare(signage.Weather, "Pogoda", "Weather", "Погода", signage.Data{Weather: &signage.WeatherReport{
			Station: "Warszawa", At: at(14, 10, 0), Celsius: new(-3.4), Wind: new(4.0), Humidity: new(86.2), Rain: new(0.4), Pressure: new(1018.3),
		}})},
		{name: "air", unit: "blue", credit: signage.Credit{Name: "GIOŚ", Answered: at(14, 10, 30)}, content: bare(signage.Air, "Jakość powietrza", "Air quality", "Якість повітря", signage.Data{Air: &signage.AirReport{
			Station: "Piastów", At: at(14, 10, 0), Index: 2, Pollutants: []signage.Pollutant{{Name: "PM10", Index: 2}, {Name: "PM2.5", Index: 1}, {Name: "NO2", Index: 0}},
		}})},
	}
})
