package screens

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/signage"
)

// This file has the invented content of three units: the culture centre, the sports centre and
// social care. Some items are deliberately only in Polish.

func (w *Week) cultureCentre() []signage.SaveItem {
	return []signage.SaveItem{
		published(CultureCentre, "concert", invitation(signage.Content{
			Title: signage.Text{PL: "Wieczór z muzyką", EN: "An evening of music", UK: "Вечір музики"},
			Text: signage.Text{
				PL: "Recital. Wstęp wolny.", Easy: "Koncert jest za darmo.", EN: "Piano recital. Free entry.", UK: "Концерт. Вхід вільний.",
			},
			At: w.next(time.Friday, 18), Place: "Duża sala", Media: w.illustration(stage),
		})),
		published(CultureCentre, "drawings", signage.Edition{
			Consent: signage.Consent{Record: "Sekretariat, segregator „Zgody” (przykład)", Until: w.at(30, 0)},
			Content: signage.Content{
				Kind:  signage.Gallery,
				Title: signage.Text{PL: "Dzieci rysują gminę"},
				Media: []signage.Media{
					w.picture(drawnHouse, signage.Text{PL: "„Mój dom”, grupa pięciolatków"}),
					w.picture(drawnBus, signage.Text{PL: "„Jadę do szkoły”, klasa pierwsza"}),
					w.picture(drawnCat, signage.Text{PL: "„Kot sąsiadów”, klasa druga"}),
				},
			},
		}),
		published(CultureCentre, "events", signage.Edition{Content: signage.Content{
			Kind: signage.Events, Style: signage.Light,
			Title: signage.Text{PL: "Wkrótce w GOK"},
			Data:  signage.Data{Events: w.events()},
		}}),
		hoursItem(CultureCentre),
	}
}

// events returns the culture centre's programme in order of time. Each event lasts two hours.
func (w *Week) events() []signage.Event {
	event := func(day time.Weekday, hour int, title, place string) signage.Event {
		return signage.Event{Title: title, Place: place, From: w.next(day, hour), Until: w.next(day, hour+2)}.WithRealEnd()
	}
	return slices.SortedFunc(slices.Values([]signage.Event{
		event(time.Tuesday, 17, "Warsztaty ceramiki", "Pracownia"),
		event(time.Wednesday, 18, "Klub książki", "Biblioteka"),
		event(time.Thursday, 17, "Otwarta próba chóru", "Sala prób"),
		event(time.Friday, 18, "Wieczór z muzyką", "Duża sala"),
		event(time.Saturday, 11, "Teatrzyk dla dzieci", "Duża sala"),
		event(time.Saturday, 15, "Planszówki dla rodzin", "Biblioteka"),
	}), func(a, b signage.Event) int { return cmp.Compare(a.From, b.From) })
}

func (w *Week) sportsCentre() []signage.SaveItem {
	return []signage.SaveItem{
		published(SportsCentre, "swimming", invitation(signage.Content{
			Title: signage.Text{PL: "Rodzinne pływanie", EN: "Family swim", UK: "Сімейне плавання"},
			Text:  signage.Text{PL: "Dzieci wchodzą bezpłatnie.", EN: "Children swim for free.", UK: "Для дітей безкоштовно."},
			At:    w.next(time.Saturday, 10), Place: "Pływalnia", Media: w.illustration(pool), Style: signage.Light,
		})),
		published(SportsCentre, "league", signage.Edition{Content: signage.Content{
			Kind: signage.Table, Shape: signage.League, Style: signage.Light, Highlight: "Rysie",
			Title: signage.Text{PL: "Gminna liga siatkówki"},
			Data: typedTable("Lp.;Drużyna;M;Sety;Pkt",
				"1;Żurawie;7;21:3;20", "2;Bobry;7;19:6;18", "3;Rysie;7;16:9;15", "4;Wydry;7;14:11;12",
				"5;Czaple;7;11:14;9", "6;Łosie;7;9:16;6", "7;Jeże;7;6:19;3", "8;Sowy;7;3:21;1"),
		}}),
		hoursItem(SportsCentre),
	}
}

func (w *Week) socialCare() []signage.SaveItem {
	return []signage.SaveItem{
		published(SocialCare, "seniors", invitation(signage.Content{
			Title: signage.Text{PL: "Herbatka seniora", EN: "Tea for seniors", UK: "Чай для старших"},
			Text: signage.Text{
				PL: "Zapewniamy dojazd.", Easy: "Możemy Cię przywieźć.", EN: "We can give you a lift.", UK: "Можемо вас підвезти.",
			},
			At: w.next(time.Thursday, 11), Place: "Klub seniora", Media: w.illustration(tea),
		})),
		published(SocialCare, "contacts", signage.Edition{Content: signage.Content{
			Kind: signage.Contacts, Style: signage.Light,
			Title: signage.Text{PL: "Kto Ci pomoże"},
			Data: signage.Data{Contacts: []signage.Contact{
				{Name: "Pracownik socjalny", Room: "2", Phone: "wewn. 102"},
				{Name: "Zasiłki rodzinne", Room: "4", Phone: "wewn. 104"},
				{Name: "Psycholog", Room: "6", Phone: "wewn. 106"},
			}},
		}}),
		published(SocialCare, "sign-language", signage.Edition{
			Schedule: signage.Schedule{WorkingDays: true},
			Content: signage.Content{
				Kind:  signage.Notice,
				Title: signage.Text{PL: "Potrzebujesz tłumacza?", EN: "Need an interpreter?", UK: "Потрібен перекладач?"},
				Text: signage.Text{
					PL:   "Połączymy Cię z tłumaczem, także języka migowego. To nic nie kosztuje.",
					Easy: "Powiedz nam o tym. Tłumacz jest za darmo.",
					EN:   "We will call one for you, also for sign language. It is free.",
					UK:   "Ми з’єднаємо вас із перекладачем, також жестової мови. Це безкоштовно.",
				},
			},
		}),
		hoursItem(SocialCare),
	}
}
