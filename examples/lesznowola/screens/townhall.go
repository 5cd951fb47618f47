package screens

import (
	"time"

	"okienko/office/queue"
	"okienko/office/signage"
)

// This file has the invented content of the town hall's screens.

func (w *Week) townHall() []signage.SaveItem {
	airTitle := signage.Text{PL: "Jakość powietrza", EN: "Air quality", UK: "Якість повітря"}
	weatherTitle := signage.Text{PL: "Pogoda", EN: "Weather", UK: "Погода"}

	return []signage.SaveItem{
		published(TownHall, "picnic", w.picnic()),
		published(TownHall, "floor-plan", signage.Edition{Content: w.floorPlan()}),
		published(TownHall, "waste", signage.Edition{
			Schedule: signage.Schedule{Until: w.next(time.Tuesday, 6)},
			Content: signage.Content{
				Kind:  signage.Notice,
				Title: signage.Text{PL: "Odbiór odpadów", Easy: "Odbiór śmieci", EN: "Waste collection", UK: "Вивезення сміття"},
				Text: signage.Text{
					PL: "Wystaw pojemniki do 6:00.", Easy: "Wystaw kosze dzień wcześniej.",
					EN: "Put your bins out by 6:00.", UK: "Виставте баки до 6:00.",
				},
				At: w.next(time.Tuesday, 0), Media: w.illustration(seasonOf(w.Now.Month()).bins), Cropped: true,
			},
		}),
		published(TownHall, "budget", signage.Edition{Content: signage.Content{
			Kind: signage.Chart, Shape: signage.Progress, Style: signage.Light,
			Title: signage.Text{PL: "Budżet gminy"},
			Data: typedTable("Dział;Plan (mln zł);Wykonanie (mln zł)",
				"Oświata;148;112", "Drogi;58;37", "Pomoc rodzinom;34;27", "Kultura i sport;18;15", "Pozostałe;42;28", "Razem;300;219"),
		}}),
		published(TownHall, "income", signage.Edition{Content: signage.Content{
			Kind: signage.Chart, Shape: signage.Shares, Style: signage.Night,
			Title: signage.Text{PL: "Dochody gminy"},
			Data:  typedTable("Źródło;Dochody (mln zł)", "Udział w PIT;151", "Podatki;76", "Subwencje;44", "Dotacje;19", "Razem;290"),
		}}),
		published(TownHall, "vote", signage.Edition{Audience: everywhere, Content: signage.Content{
			Kind:  signage.Countdown,
			Title: signage.Text{PL: "Budżet obywatelski: koniec głosowania", EN: "Citizens’ budget: voting ends", UK: "Бюджет участі: кінець голосування"},
			At:    w.at(9, 20), Link: "https://gmina.example/glosuj",
			Style: signage.Photographic, Media: w.illustration(seasonOf(w.Now.Month()).park),
		}}),
		published(TownHall, "water", signage.Edition{
			Audience: everywhere,
			Schedule: signage.Schedule{From: w.at(w.daysTo(time.Wednesday)-3, 0), Until: w.next(time.Wednesday, 13)},
			Content: signage.Content{
				Kind: signage.Outage, Topic: signage.Water, Style: signage.Light,
				Title: signage.Text{PL: "Przerwa w dostawie wody", Easy: "Nie będzie wody", EN: "Water will be cut off", UK: "Не буде води"},
				Text: signage.Text{
					PL: "Wymieniamy zawory.", Easy: "Naprawiamy rury. Nalej wodę wcześniej.",
					EN: "We are replacing valves.", UK: "Замінюємо крани.",
				},
				At: w.next(time.Wednesday, 9), Until: w.next(time.Wednesday, 13), Streets: "ul. Przykładowa 1–27\nul. Próbna",
			},
		}),
		hoursItem(TownHall),
		published(TownHall, "weather", w.measurement(signage.Weather, weatherTitle, signage.Data{Weather: w.weather()})),
		published(TownHall, "air", w.measurement(signage.Air, airTitle, signage.Data{Air: &signage.AirReport{
			Station: station, At: w.at(0, w.Now.Hour()), Index: 1,
			Pollutants: []signage.Pollutant{{Name: "PM10", Index: 1}, {Name: "PM2,5"}},
		}})),
	}
}

// picnic returns an invitation to Neighbours' Day, whose text and picture suit the season.
func (w *Week) picnic() signage.Edition {
	text := signage.Text{PL: "Gry, muzyka i wspólny stół.", EN: "Games, music and a shared table.", UK: "Ігри, музика і спільний стіл."}
	if month := w.Now.Month(); month < time.May || month > time.September {
		text = signage.Text{PL: "Ognisko i gorąca herbata.", EN: "A bonfire and hot tea.", UK: "Багаття і гарячий чай."}
	}
	text.Easy = "Przyjdź i poznaj sąsiadów."

	return invitation(signage.Content{
		Title: signage.Text{PL: "Dzień sąsiada", EN: "Neighbours’ Day", UK: "День сусідів"}, Text: text,
		At: w.next(time.Sunday, 12), Place: "Park gminny", Media: w.illustration(seasonOf(w.Now.Month()).park),
	})
}

// floorPlan returns a map of the ground floor, which marks three rooms and the hall's screen.
func (w *Week) floorPlan() signage.Content {
	// mark converts the units of [canvas] to a Mark's thousandths of the picture.
	mark := func(x, y float64, room string, label signage.Text) signage.Mark {
		return signage.Mark{X: int(1000 * x / width), Y: int(1000 * y / height), Room: room, Label: label}
	}
	here := mark(240, 215, "", signage.Text{})
	here.Screen = w.Hall

	return signage.Content{
		Kind: signage.Map, Style: signage.Light,
		Title: signage.Text{PL: "Parter", EN: "Ground floor", UK: "Поверх 0 (parter)"},
		Media: w.illustration(groundFloor),
		Marks: []signage.Mark{
			mark(80, 250, "1", signage.Text{PL: "Kancelaria", EN: "Front office", UK: "Канцелярія"}),
			mark(425, 70, "WC", signage.Text{PL: "Toaleta", EN: "Toilet", UK: "Туалет"}),
			mark(80, 80, "3", signage.Text{PL: "Dowody", EN: "ID cards", UK: "Документи"}),
			here,
		},
	}
}

// station is the source that the invented measurements name. It means "sample data".
const station = "Dane przykładowe"

// measurement returns an edition with weather or air data, which is shown everywhere for a day.
func (w *Week) measurement(kind signage.Kind, title signage.Text, data signage.Data) signage.Edition {
	return signage.Edition{
		Content:  signage.Content{Kind: kind, Title: title, Data: data},
		Audience: everywhere,
		Schedule: signage.Schedule{Until: queue.At(w.Now.AddDate(0, 0, 1))},
	}
}

// weather returns a report whose temperature suits the month and the hour.
func (w *Week) weather() *signage.WeatherReport {
	byMonth := [...]float64{-1, 1, 6, 12, 17, 21, 23, 22, 17, 11, 5, 1}
	celsius := byMonth[w.Now.Month()-1]
	if hour := w.Now.Hour(); hour < 8 || hour > 20 { // nights are colder
		celsius -= 3 + celsius/5
	}

	wind, humidity, pressure := 3.0, 68.0, 1016.0
	return &signage.WeatherReport{
		Station:  station,
		At:       w.at(0, w.Now.Hour()),
		Celsius:  &celsius,
		Wind:     &wind,
		Humidity: &humidity,
		Pressure: &pressure,
		Sky:      signage.Cloudy,
	}
}
