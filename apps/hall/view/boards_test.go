package view_test

import (
	"fmt"
	"slices"
	"time"

	"okienko/apps/hall/flow"
	"okienko/internal/text/hours"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// The names of a real town hall, which are longer than anybody would invent.
var departments = []struct {
	letters string
	names   plan.Names
	waiting int
	wait    phrase.Text
}{
	{"A", plan.Names{PL: "Urząd Stanu Cywilnego", EN: "Civil registry", UK: "Відділ реєстрації цивільного стану"}, 3, phrase.Wait(5, 15)},
	{"B", plan.Names{PL: "Sprawy obywatelskie i dowody", EN: "Citizens and identity cards", UK: "Громадянські справи і посвідчення"}, 14, phrase.Wait(35, 50)},
	{"C", plan.Names{PL: "Podatki i opłaty", EN: "Taxes and fees", UK: "Податки і збори"}, 8, phrase.Wait(20, 35)},
	{"D E", plan.Names{PL: "Geodezja i nieruchomości", EN: "Land survey and real estate", UK: "Геодезія і нерухомість"}, 0, phrase.T("common.at_once")},
	{"F", plan.Names{PL: "Ochrona środowiska i rolnictwo", EN: "Environment and farming", UK: "Довкілля і сільське господарство"}, 1, phrase.Wait(0, 10)},
	{"G", plan.Names{PL: "Planowanie przestrzenne", EN: "Town planning", UK: "Просторове планування"}, 2, phrase.Wait(10, 25)},
	{"H", plan.Names{PL: "Drogi i mosty", EN: "Roads and bridges", UK: "Дороги і мости"}, 0, phrase.T("hall.break")},
	{"I", plan.Names{PL: "Fundusze zewnętrzne", EN: "External funds", UK: "Зовнішні кошти"}, 0, phrase.T("common.at_once")},
	{"K", plan.Names{PL: "Kancelaria", EN: "Front office", UK: "Канцелярія"}, 22, phrase.Wait(100, 145)},
}

// sample is a board of a usual morning in a language.
func sample(lang string) flow.Board {
	b := flow.Board{
		Scene: flow.Calling, Lang: lang,
		Minute: time.Date(2026, 11, 23, 10, 42, 0, 0, time.UTC),
		Office: plan.Names{PL: "Urząd Gminy Lesznowola", EN: "Lesznowola Commune Office", UK: "Управління ґміни Лєшноволя"}.In(lang),
		Hall:   plan.Names{PL: "Sala obsługi mieszkańców, parter", EN: "Service hall, ground floor", UK: "Зала обслуговування, перший поверх"}.In(lang),
		Newest: call(lang, 31, "B027", 3), Legible: 221,
		Status: []flow.Status{{Good: true, Text: phrase.T("hall.connected")}, {Good: true, Text: phrase.T("hall.sound_on")}},
	}
	b.Newest.Lit = true
	for _, d := range departments {
		b.Queues = append(b.Queues, flow.Queue{Letters: d.letters, Name: d.names.In(lang), Waiting: d.waiting, Wait: d.wait})
	}
	return b
}

func priorityOnly(lang string) flow.Board {
	b := busy(lang)
	b.Queues[1].Wait = phrase.T("hall.priority_only")
	return b
}

func call(lang string, no uint64, number string, desk int) flow.Call {
	floor := plan.Names{PL: "parter", EN: "ground floor", UK: "перший поверх"}.In(lang)
	return flow.Call{
		No: no, Number: number, Awaited: true, Desk: phrase.T("hall.desk", "Number", fmt.Sprint(desk)),
		Place: phrase.T("hall.room_floor", "Room", fmt.Sprint(desk+2), "Floor", floor),
	}
}

// busy is a sample with calls before the newest one.
func busy(lang string) flow.Board {
	b := sample(lang)
	b.Last = []flow.Call{
		call(lang, 30, "K104", 12), call(lang, 29, "A011", 1), call(lang, 28, "B026", 4), call(lang, 27, "C019", 6), call(lang, 26, "G003", 9),
		call(lang, 25, "B025", 3), call(lang, 24, "C018", 7), call(lang, 23, "K103", 12),
	}
	for i := range b.Last {
		b.Last[i].Desk = phrase.Words("→ " + b.Last[i].Desk.With["Number"])
	}
	b.Last[0].Lit = true
	return b
}

// rush is a board with several simultaneous calls.
func rush(lang string, together int) flow.Board {
	b := busy(lang)
	b.With, b.Last = slices.Clone(b.Last[:together-1]), b.Last[together-1:]
	for i := range b.With {
		b.With[i].Lit = true
	}
	b.Newest.Desk = phrase.Words("→ " + b.Newest.Desk.With["Number"])
	return b
}

func rushOfTwo(lang string) flow.Board   { return rush(lang, 2) }
func rushOfThree(lang string) flow.Board { return rush(lang, 3) }

func welcome(lang string) flow.Board {
	b := sample(lang)
	b.Scene, b.Newest = flow.Welcome, flow.Call{}
	b.Greet = flow.Greeting{Title: phrase.T("hall.welcome"), Lines: []phrase.Text{phrase.T("hall.welcome_take"), phrase.T("hall.welcome_wait")}}
	return b
}

// closed is Christmas Eve: the week has several holidays.
func closed(lang string) flow.Board {
	b := welcome(lang)
	b.Scene, b.Minute = flow.Closed, time.Date(2026, 12, 24, 10, 42, 0, 0, time.UTC)
	usual, _ := calendar.ParseWeek(map[time.Weekday]string{
		time.Monday: "9:30-17:30", time.Tuesday: "8:00-16:00", time.Wednesday: "8:00-16:00", time.Thursday: "8:00-16:00", time.Friday: "8:00-16:00",
	})
	b.Greet = flow.Greeting{
		Title: phrase.T("hall.closed"),
		Lines: []phrase.Text{phrase.T("holiday.christmas_eve")},
		Opens: time.Date(2026, 12, 28, 9, 30, 0, 0, time.UTC),
		Week:  hours.Week(calendar.Calendar{Week: usual}, hours.Today{}, b.Minute, time.UTC),
	}
	return b
}

// many is one of two pages of a long list of queues.
func many(lang string) flow.Board {
	b := busy(lang)
	b.Queues = append(b.Queues, b.Queues[:3]...)
	b.Part = phrase.T("hall.part", "Part", "2", "Parts", "2")
	return b
}

func stale(lang string) flow.Board {
	b := busy(lang)
	b.Newest.Lit, b.Last[0].Lit = false, false
	b.Stale = flow.Stale{
		Title: phrase.T("hall.aloud"), Advice: phrase.T("hall.aloud_advice"), AsOf: phrase.T("hall.as_of", "Time", "9:41"),
	}
	b.Status[0] = flow.Status{Text: phrase.T("hall.not_connected")}
	return b
}

// reconnecting is the board after 5 to 30 seconds without contact.
func reconnecting(lang string) flow.Board {
	b := stale(lang)
	b.Stale.Title, b.Stale.Advice = phrase.T("hall.reconnecting"), phrase.Text{}
	return b
}

func withdrawn(lang string) flow.Board {
	b := busy(lang)
	b.Newest.Lit, b.Newest.Withdrawn = false, true
	b.Last[2].Withdrawn = true
	return b
}

// absent is a board after somebody did not come.
func absent(lang string) flow.Board {
	b := busy(lang)
	b.Caption = phrase.T("hall.previous")
	b.Newest.Lit, b.Newest.Awaited = false, false
	b.Newest.Desk, b.Newest.Place = phrase.T("hall.again"), phrase.T("hall.again_advice")
	b.Last[1].Desk, b.Last[1].Lit, b.Last[1].Awaited = phrase.T("hall.keep_waiting"), false, false
	b.Queues[0].Wait = phrase.T("hall.break_until", "Time", "12:30")
	return b
}

// fetched is a board with the call of somebody whom a clerk comes for.
func fetched(lang string) flow.Board {
	b := busy(lang)
	b.Newest.Awaited, b.Newest.Desk, b.Newest.Place = false, phrase.T("hall.fetched"), phrase.T("hall.fetched_advice")
	return b
}

// missed is a board after a repeated no-show.
func missed(lang string) flow.Board {
	b := absent(lang)
	b.Newest.Desk, b.Newest.Place = phrase.T("hall.missed"), phrase.T("hall.missed_advice")
	return b
}

// dropped is a closed hall in which people were still waiting.
func dropped(lang string) flow.Board {
	b := closed(lang)
	b.Greet.Lines = []phrase.Text{
		phrase.T("hall.dropped", "Numbers", "A014, B028, B029, B030, C021, E003, K107, K108, K109"), phrase.T("hall.dropped_advice"),
	}
	return b
}

func soundless(lang string) flow.Board {
	b := busy(lang)
	b.Status[1] = flow.Status{Text: phrase.T("hall.sound_off")}
	return b
}

func starting(lang string) flow.Board {
	b := flow.Board{Scene: flow.Starting, Lang: lang, Minute: sample(lang).Minute, Status: stale(lang).Status}
	b.Greet = flow.Greeting{Title: phrase.T("hall.starting"), Lines: []phrase.Text{phrase.T("hall.stale_advice")}}
	return b
}

func contrast(b flow.Board) flow.Board {
	b.Contrast = true
	return b
}

// withMessage is a busy board with a staff message.
func withMessage(lang string) flow.Board {
	b := busy(lang)
	b.Message = plan.Names{
		PL: "Dziś kasa jest czynna do 14. Opłatę można wnieść na poczcie.",
		EN: "The cash desk is open until 2 today. You can pay at the post office.",
		UK: "Сьогодні каса працює до 14. Оплатити можна на пошті.",
	}.In(lang)
	return b
}

// withLongMessage is a busy board with the longest message that staff can write.
func withLongMessage(lang string) flow.Board {
	b := busy(lang)
	b.Message = plan.Names{
		PL: "Z powodu awarii prądu przyjmujemy dziś tylko sprawy pilne: urodzenia, zgony i dowody osobiste. Na inne sprawy zapraszamy jutro od ósmej.",
		EN: "The power has failed. Today we serve urgent matters only: births, deaths and identity cards. For all others please come tomorrow from eight.",
		UK: "Через аварію приймаємо сьогодні лише термінові справи: народження, смерть, посвідчення особи. З рештою приходьте завтра з восьмої години.",
	}.In(lang)
	return b
}

// oneNumber is a display for one number at a time.
func oneNumber(lang string) flow.Board {
	b := sample(lang)
	b.Layout, b.Queues = flow.OneNumber, nil
	b.Caption = phrase.Words(departments[1].names.In(lang))
	return b
}

// overDesk is a display over a desk that has called somebody.
func overDesk(lang string) flow.Board {
	b := oneNumber(lang)
	b.Layout, b.Caption, b.Status = flow.OverDesk, phrase.T("hall.now"), b.Status[:1]
	b.Newest.Place = phrase.Words(departments[1].names.In(lang))
	return b
}

// onBreak is a display over a desk whose clerk is on a break.
func onBreak(lang string) flow.Board {
	b := overDesk(lang)
	b.Scene, b.Newest, b.Caption = flow.Welcome, flow.Call{}, phrase.Text{}
	b.Greet = flow.Greeting{
		Title: phrase.T("hall.desk", "Number", "3"),
		Lines: []phrase.Text{phrase.Words(departments[1].names.In(lang)), phrase.T("hall.desk_break")},
	}
	return b
}

// nextTen is a display that says who comes next.
func nextTen(lang string) flow.Board {
	b := busy(lang)
	b.Layout = flow.NextTen
	for i, number := range []string{"A012", "B028", "K105", "C020", "G004", "B029", "K106", "A013", "E002", "H001"} {
		d := departments[i%len(departments)]
		b.Comers = append(b.Comers, flow.Upcoming{Number: number, Department: d.names.In(lang), Wait: phrase.Wait(5*i, 5*i+10)})
	}
	b.Comers[0].Wait, b.Comers[9].Wait = phrase.T("common.at_once"), phrase.T("hall.break")
	return b
}

func outdated(b flow.Board) flow.Board {
	s := stale(b.Lang)
	b.Stale, b.Status, b.Newest.Lit = s.Stale, s.Status, false
	return b
}
