package view_test

import (
	"fmt"
	"slices"
	"time"

	"okienko/apps/hall/flow"
	"okienko/internal/text/hourstext"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// The names of a real town hall, which are longer than anybody would invent.
var departments = []struct {
	letters string
	names   plan.Names
	answer  public.Answer
}{
	{"A", plan.Names{PL: "Urząd Stanu Cywilnego", EN: "Civil registry", UK: "Відділ реєстрації цивільного стану"}, waits(3, 5, 15)},
	{"B", plan.Names{PL: "Sprawy obywatelskie i dowody", EN: "Citizens and identity cards", UK: "Громадянські справи і посвідчення"}, waits(14, 35, 50)},
	{"C", plan.Names{PL: "Podatki i opłaty", EN: "Taxes and fees", UK: "Податки і збори"}, resting(waits(8, 40, 55))},
	{"D E", plan.Names{PL: "Geodezja i nieruchomości", EN: "Land survey and real estate", UK: "Геодезія і нерухомість"}, waits(0, 0, 0)},
	{"F", plan.Names{PL: "Ochrona środowiska i rolnictwo", EN: "Environment and farming", UK: "Довкілля і сільське господарство"}, waits(0, 0, 10)},
	{"I", plan.Names{PL: "Fundusze zewnętrzne", EN: "External funds", UK: "Зовнішні кошти"}, waits(0, 0, 0)},
	{"K", plan.Names{PL: "Kancelaria", EN: "Front office", UK: "Канцелярія"}, waits(22, 100, 145)},
}

func waits(people, from, to int) public.Answer {
	return public.Answer{People: people, Offer: public.Offer{
		Status: public.Open, Staffed: true, Wait: public.Wait{Known: true, Range: queue.Range{From: from, To: to}},
	}}
}

func resting(a public.Answer) public.Answer {
	a.Staffed, a.Break, a.Back = false, true, queue.At(time.Date(2026, 11, 23, 11, 0, 0, 0, time.UTC))
	return a
}

func facts(a public.Answer) []phrase.Text { return queuetext.BriefSummary(a, time.UTC) }

func setAnswer(q *flow.Queue, a public.Answer, lang string) {
	q.Notes = queuetext.HallNotes(a, lang, time.UTC)
}

// sample is a board with one call, on 43 inches at five metres.
func sample(lang string) flow.Board {
	b := flow.Board{
		Scene: flow.Calling, Lang: lang,
		Minute: time.Date(2026, 11, 23, 10, 42, 0, 0, time.UTC),
		Office: plan.Names{PL: "Urząd Gminy Lesznowola", EN: "Lesznowola Commune Office", UK: "Управління ґміни Лєшноволя"}.In(lang),
		Hall:   plan.Names{PL: "Sala obsługi mieszkańców, parter", EN: "Service hall, ground floor", UK: "Зала обслуговування, перший поверх"}.In(lang),
		Calls:  []flow.Call{call(lang, "B027", 3)}, Caption: phrase.T("hall.now"), Series: "A B C D E F I K", LegibleSize: 177,
		CallOrder: phrase.T("hall.booked_first"),
	}
	for i, q := range allQueues(lang) {
		if departments[i].answer.People > 0 {
			b.Queues = append(b.Queues, q)
		}
	}
	return b
}

func allQueues(lang string) (all []flow.Queue) {
	for _, d := range departments {
		q := flow.Queue{Letters: d.letters, Name: d.names.In(lang)}
		setAnswer(&q, d.answer, lang)
		if d.answer.People > 0 {
			q.Numbers = []string{fmt.Sprintf("%s121–%[1]s%d", d.letters, 120+d.answer.People)}
		}
		all = append(all, q)
	}
	return all
}

// quiet is a board of an office with two queues.
func quiet(lang string) flow.Board {
	b := sample(lang)
	b.Queues = []flow.Queue{b.Queues[1], b.Queues[3]}
	return b
}

func priorityOnly(lang string) flow.Board {
	b, late := busy(lang), waits(30, 0, 0)
	late.Status, late.PriorityOnly = public.TooLate, true
	setAnswer(&b.Queues[1], late, lang)
	return b
}

// call is a new call. Desks from 10 on are upstairs.
func call(lang, number string, desk int) flow.Call {
	floor := plan.Names{PL: "piętro 1", EN: "first floor", UK: "другий поверх"}
	if desk < 10 {
		floor = plan.Names{}
	}
	c := flow.Call{Number: number, Awaited: true, Lit: true, New: true}
	direct(&c, public.Call{Desk: desk, Room: fmt.Sprint(desk + 2), Floor: floor}, false, lang)
	return c
}

func direct(c *flow.Call, to public.Call, byRoom bool, lang string) {
	d := queuetext.DirectionsTo(to, byRoom, lang)
	c.Sign, c.SignNumber, c.Directions = d.Sign, d.Number, d.Remark(lang)
}

// rush is a board with so many new calls. Five others have been answered.
func rush(lang string, awaited int) flow.Board {
	b := sample(lang)
	b.Calls = nil
	for i := range awaited + 5 {
		c := call(lang, fmt.Sprintf("%c%03d", "BKACE"[i%5], 27+i*11), []int{3, 12, 1, 4, 6, 9, 7, 2, 5, 8}[i%10])
		c.Awaited, c.Lit, c.New = i < awaited, i < awaited, i < awaited
		c.Answered = !c.Awaited
		b.Calls = append(b.Calls, c)
	}
	return b
}

func oneOfMany(lang string) flow.Board    { return rush(lang, 1) }
func rushOfFour(lang string) flow.Board   { return rush(lang, 4) }
func rushOfTwelve(lang string) flow.Board { return rush(lang, 12) }

// busy is a board with a new call, an older one that is unanswered, and people at other desks.
func busy(lang string) flow.Board {
	b := rush(lang, 2)
	b.Calls[1].New = false
	return b
}

func welcome(lang string) flow.Board {
	b := sample(lang)
	b.Scene, b.Calls = flow.Welcome, nil
	b.Greeting = flow.Greeting{Title: phrase.T("hall.welcome"), Lines: []phrase.Text{phrase.T("hall.welcome_take"), phrase.T("hall.welcome_wait")}}
	return b
}

// closed is Christmas Eve: the week has several holidays.
func closed(lang string) flow.Board {
	b := welcome(lang)
	b.CallOrder = phrase.Text{}
	b.Scene, b.Minute = flow.Closed, time.Date(2026, 12, 24, 10, 42, 0, 0, time.UTC)
	usual, _ := calendar.ParseWeek(map[time.Weekday]string{
		time.Monday: "9:30-17:30", time.Tuesday: "8:00-16:00", time.Wednesday: "8:00-16:00", time.Thursday: "8:00-16:00", time.Friday: "8:00-16:00",
	})
	b.Greeting = flow.Greeting{
		Title: phrase.T("hall.closed"),
		Lines: []phrase.Text{phrase.T("holiday.christmas_eve")},
		Opens: time.Date(2026, 12, 28, 9, 30, 0, 0, time.UTC),
		Week:  hourstext.Audience{Days: plan.Days{Plan: &plan.Plan{Hours: calendar.Calendar{Week: usual}}}}.Week(b.Minute),
	}
	return b
}

// closedWithBreaks has a midday break in its week.
func closedWithBreaks(lang string) flow.Board {
	b := closed(lang)
	for _, day := range []int{4, 5} {
		b.Greeting.Week[day].Span = "10:00–12:30, 13:00–17:30"
	}
	return b
}

// beforeMidday has waits that reach into the midday break.
func beforeMidday(lang string) flow.Board {
	b := busy(lang)
	b.Queues = allQueues(lang)
	for i := range b.Queues {
		b.Queues[i].Notes = []phrase.Text{phrase.T("answer.midday", "Hours", "12:00–13:00")}
	}
	return b
}

// many has more queues than fit on a page.
func many(lang string) flow.Board {
	b := busy(lang)
	b.Queues = append(allQueues(lang), commune(lang).Queues[4:]...)
	for i := range b.Queues {
		b.Queues[i].Letters = "ABCDEFGHIJK"[i : i+1]
		b.Queues[i].Numbers = []string{fmt.Sprint(b.Queues[i].Letters, 120+3*i)}
		setAnswer(&b.Queues[i], waits(i+1, 5*i, 5*i+15), lang)
	}
	return b
}

func stale(lang string) flow.Board {
	b := busy(lang)
	b.Queues, b.CallOrder = nil, phrase.Text{}
	b.Calls[0].Lit, b.Calls[1].Lit = false, false
	b.Stale = flow.StaleWarning{
		Title: phrase.T("hall.aloud"), Advice: phrase.T("hall.aloud_advice"), AsOf: phrase.T("hall.as_of", "Time", "9:41"),
	}
	b.Problems = []phrase.Text{phrase.T("hall.not_connected")}
	return b
}

// reconnecting is the board after 5 to 30 seconds without contact.
func reconnecting(lang string) flow.Board {
	b := stale(lang)
	b.Stale.Title, b.Stale.Advice = phrase.T("hall.reconnecting"), phrase.Text{}
	b.Queues, b.CallOrder = busy(lang).Queues, busy(lang).CallOrder
	return b
}

func noted(number, key string) flow.Call {
	return flow.Call{Number: number, Note: phrase.T(key), Directions: phrase.T(key + "_advice"), Withdrawn: key == "hall.withdrawn"}
}

func withdrawn(lang string) flow.Board {
	b := sample(lang)
	b.Calls[0], b.Caption = noted("B027", "hall.withdrawn"), phrase.Text{}
	return b
}

// fetched is a board with the call of somebody whom a clerk comes for.
func fetched(lang string) flow.Board {
	b := sample(lang)
	b.Calls[0].SignNumber, b.Calls[0].Sign = "", phrase.Text{}
	b.Calls[0].Note, b.Calls[0].Directions = phrase.T("hall.fetched"), phrase.T("hall.fetched_advice")
	b.Caption = phrase.Text{}
	return b
}

// absent is a list with every call that leads to no desk.
func absent(lang string) flow.Board {
	b := fetched(lang)
	b.CallAgain = []string{"A011", "B019", "B022", "E003", "K101"}
	b.Calls = append(b.Calls, noted("K104", "hall.withdrawn"), flow.Call{Number: "C019", Note: phrase.T("hall.missed_advice")})
	return b
}

// missed is a board after a repeated no-show.
func missed(lang string) flow.Board {
	b := sample(lang)
	b.Calls[0], b.Caption = flow.Call{Number: "B027", Note: phrase.T("hall.missed_advice")}, phrase.T("hall.missed")
	return b
}

// dropped is a closed hall in which people were still waiting.
func dropped(lang string) flow.Board {
	b := closed(lang)
	b.Greeting.Lines = nil
	b.Greeting.Dropped = []string{"A014", "B028", "B029", "B030", "C021", "E003", "K107", "K108", "K109"}
	return b
}

// droppedMost is the longest such list, on a display that has no light panel otherwise.
func droppedMost(lang string) flow.Board {
	b := dropped(lang)
	b.Layout = flow.OneNumber
	for i := range 15 {
		b.Greeting.Dropped = append(b.Greeting.Dropped, fmt.Sprint("K", 110+i))
	}
	return b
}

func soundless(lang string) flow.Board {
	b := busy(lang)
	b.Problems = []phrase.Text{phrase.T("hall.sound_off"), phrase.T("hall.clock_wrong")}
	return b
}

func starting(lang string) flow.Board {
	b := flow.Board{Scene: flow.Starting, Lang: lang, Minute: sample(lang).Minute, Problems: stale(lang).Problems}
	b.Greeting = flow.Greeting{Title: phrase.T("hall.starting"), Lines: []phrase.Text{phrase.T("hall.stale_advice")}}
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

// rushWithLongMessage leaves no height for a band.
func rushWithLongMessage(lang string) flow.Board {
	b := rushOfFour(lang)
	b.Message = withLongMessage(lang).Message
	return b
}

// oneNumber is a display for one number at a time.
func oneNumber(lang string) flow.Board {
	b := sample(lang)
	b.Layout, b.Queues = flow.OneNumber, nil
	b.Caption = phrase.Literal(departments[1].names.In(lang))
	return b
}

// threeNumbers is that display when three desks call at once.
func threeNumbers(lang string) flow.Board {
	b := oneNumber(lang)
	b.Calls = rush(lang, 3).Calls[:3]
	return b
}

// overDesk is a display over a desk that has called somebody.
func overDesk(lang string) flow.Board {
	b := oneNumber(lang)
	b.Layout, b.Caption = flow.OverDesk, phrase.T("hall.now")
	b.Calls[0].Directions = phrase.Literal(departments[1].names.In(lang))
	return b
}

// onBreak is a display over a desk whose clerk is on a break.
func onBreak(lang string) flow.Board {
	b := overDesk(lang)
	b.Scene, b.Calls, b.Caption = flow.Welcome, nil, phrase.Text{}
	b.Greeting = flow.Greeting{
		Title: phrase.T("hall.desk_break"),
		Lines: []phrase.Text{phrase.T("hall.desk", "Number", "3"), phrase.Literal(departments[1].names.In(lang)), phrase.T("hall.desk_break_advice")},
	}
	return b
}

// nextTen is a display that says who comes next.
func nextTen(lang string) flow.Board {
	b := busy(lang)
	b.Layout = flow.NextTen
	for i, number := range []string{"A012", "B028", "K105", "C020", "G004", "B029", "K106", "A013", "E002", "H001"} {
		d := departments[i%len(departments)]
		b.Upcoming = append(b.Upcoming, flow.Upcoming{Number: number, Department: d.names.In(lang), Wait: facts(waits(0, 5*i, 5*i+10))})
	}
	b.Upcoming[0].Wait, b.Upcoming[9].Wait = facts(waits(0, 0, 0)), facts(resting(waits(0, 45, 60)))
	return b
}

func outdated(b flow.Board) flow.Board {
	s := stale(b.Lang)
	b.Stale, b.Problems, b.Calls[0].Lit = s.Stale, s.Problems, false
	return b
}

// advised is a board with each kind of advice, and somebody who has gone to pay.
func advised(lang string) flow.Board {
	b := sample(lang)
	b.Caption, b.Calls[0] = phrase.T("hall.on_hold"), flow.Call{Number: "B026"}
	b.Calls[0].Note = queuetext.OnHold(public.Shown{Call: public.Call{Desk: 12}, Stage: public.ComeBack}, lang)
	b.Queues = b.Queues[:3]
	for i, advice := range []public.Advice{
		{Cause: public.NobodyAttends}, {Cause: public.NobodyAttends, Room: "104"},
		{Cause: public.Absence, Room: "104", Returns: calendar.Date{Year: 2027, Month: time.October, Day: 28}},
	} {
		a := public.Answer{People: 2, Offer: public.Offer{Advice: advice}}
		setAnswer(&b.Queues[i], a, lang)
	}
	return b
}

// advisedNext has the same in a list of calls, and beside upcoming tickets.
func advisedNext(lang string) flow.Board {
	b, from := nextTen(lang), advised(lang)
	b.Calls = slices.Insert(b.Calls, 2, from.Calls[0])
	for i, q := range from.Queues {
		b.Upcoming[i].Wait = q.Notes
	}
	return b
}

// ownRooms has calls to rooms with one desk among the others.
func ownRooms(lang string) flow.Board {
	b := rush(lang, 3)
	floor := plan.Names{PL: "piętro 1", EN: "first floor", UK: "другий поверх"}
	for i, to := range map[int]public.Call{0: {Room: "104", Floor: floor}, 1: {Room: "112", Floor: floor}, 3: {Room: "Biuro podawcze"}} {
		to.OwnRoom = true
		direct(&b.Calls[i], to, false, lang)
	}
	return b
}

// oneRoom is a display for one number that calls to such a room.
func oneRoom(lang string) flow.Board {
	b := oneNumber(lang)
	b.Calls = ownRooms(lang).Calls[:1]
	return b
}

// oneAdvice is that display while people wait and nobody serves.
func oneAdvice(lang string) flow.Board {
	b := oneNumber(lang)
	b.Scene, b.Calls = flow.Welcome, nil
	b.Greeting = flow.Greeting{
		Title: queuetext.WhereToAsk(public.Advice{Cause: public.NobodyAttends, Room: "1", Floor: plan.Names{PL: "0"}}, lang),
		Lines: []phrase.Text{phrase.Literal("B: " + departments[1].names.In(lang)), phrase.T("answer.whole.nobody_serves")},
	}
	return b
}

// shortNames are those of a real town hall's departments.
var shortNames = []plan.Names{
	{PL: "Stan cywilny", EN: "Civil registry", UK: "Цивільний стан"}, {PL: "Sprawy obywatelskie", EN: "Citizens’ affairs", UK: "Справи громадян"},
	{PL: "Podatki i opłaty", EN: "Taxes and fees", UK: "Податки і збори"}, {PL: "Geodezja", EN: "Land survey", UK: "Геодезія"},
	{PL: "Środowisko", EN: "Environment", UK: "Довкілля"}, {PL: "Urbanistyka", EN: "Town planning", UK: "Містобудування"},
	{PL: "Drogi", EN: "Roads", UK: "Дороги"}, {PL: "Kancelaria", EN: "Front office", UK: "Канцелярія"},
}

// commune is a corridor of rooms, a few of which have two desks. Its departments have short names.
func commune(lang string) flow.Board {
	b := busy(lang)
	b.ByRoom, b.Calls, b.Queues = true, b.Calls[:6], nil
	floor := plan.Names{PL: "piętro 1", EN: "first floor", UK: "другий поверх"}
	for i, to := range []public.Call{
		{Room: "3", Desk: 4}, {Room: "108", OwnRoom: true, Floor: floor}, {Room: "5", OwnRoom: true},
		{Room: "3", Desk: 3}, {Room: "106", OwnRoom: true, Floor: floor}, {Room: "7", OwnRoom: true},
	} {
		direct(&b.Calls[i], to, true, lang)
	}
	for i, numbers := range [][]string{
		{"A050–A053"}, {"B024", "B083–B091"}, {"C061", "C062"}, {"D014–D017"}, {"E072"}, {"F006–F008"}, {"G009"}, {"K039", "K040"},
	} {
		b.Queues = append(b.Queues, flow.Queue{Letters: numbers[0][:1], Name: shortNames[i].In(lang), Numbers: numbers})
	}
	return b
}

// communeInFull has every line that can stand around the list.
func communeInFull(lang string) flow.Board {
	b := withAhead(commune(lang))
	b.CallAgain = []string{"B024"}
	return b
}

// county is a vehicle hall with ten desks in one room, and a cash desk next door.
func county(lang string) flow.Board {
	b := rush(lang, 3)
	for i := range b.Calls {
		direct(&b.Calls[i], public.Call{Room: "1", Desk: 10 - i*3%10}, false, lang)
	}
	direct(&b.Calls[3], public.Call{Room: "2", Desk: 11, OwnRoom: true}, false, lang)
	b.CallAgain = []string{"A044", "B021", "B024"}
	return b
}

// upstairs has new calls to rooms of three digits.
func upstairs(lang string) flow.Board {
	b := commune(lang)
	b.Calls = rushOfFour(lang).Calls[:4]
	floor := plan.Names{PL: "pierwsze piętro", EN: "first floor", UK: "поверх 1"}
	for i := range b.Calls[:3] {
		direct(&b.Calls[i], public.Call{Room: fmt.Sprint(110 - 2*i), OwnRoom: true, Floor: floor}, true, lang)
	}
	direct(&b.Calls[3], public.Call{Room: "7", Desk: 6}, true, lang)
	return b
}

// movedOut leads a board's first calls to another address.
func movedOut(b flow.Board) flow.Board {
	for i := range min(2, len(b.Calls)) {
		direct(&b.Calls[i], public.Call{Desk: 6 + i, Floor: plan.Names{PL: "parter"}, Address: "Biblioteka, ul. św. Jana 10"}, false, b.Lang)
	}
	return b
}
