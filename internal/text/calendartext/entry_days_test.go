package calendartext

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"okienko/internal/text/monthnames"
	"okienko/office/calendar"
	"okienko/test/kit/property"
)

var lastMondayOf2026 = calendar.Date{Year: 2026, Month: 12, Day: 28}

func TestTheDaysOfAnEntryAsPeopleWriteThem(t *testing.T) {
	for want, texts := range map[string][]string{
		"29.12.2026":                                 {"jutro", "tomorrow", "завтра", "we wtorek", "wtorek, 29 grudnia", "29,12,2026", "29 XII 26", "2026-12-29", "29.12.2026 r."},
		"14.01.2027":                                 {"14 I", "14 I 27", "14 I 2027", "czwartek, 14.01", "14.01, czwartek", "January 14, 2027"},
		"28.12.2026–1.01.2027":                       {"do piątku", "until Friday", "до п’ятниці", "od poniedziałku do piątku", "28-12-2026 - 01-01-2027"},
		"30.12.2026–2.01.2027":                       {"od środy do soboty", "з середи до суботи", "od 30.12, do 2.01"},
		"12.07.2027–16.07.2027":                      {"w dniach 12-16 lipca", "12-14.07, 13-16.07, 15.07", "od poniedziałku, 12 lipca, do piątku, 16 lipca"},
		"24.12.2026, 31.12.2026":                     {"24 i 31 grudnia", "W Wigilię i w sylwestra", "24 I 31 GRUDNIA", "24, 31.12", "31.12; 24.12", "24 and 31 December", "24 та 31 грудня", "w dniach 24 oraz 31.12.2026 r."},
		"4.01.2027, 5.01.2027":                       {"4, 5.01", "4 i 5.01", "poniedziałek, 4.01 i wtorek, 5.01", "2027-01-04, 2027-01-05"},
		"29.12.2026, 31.12.2026":                     {"we wtorek i czwartek", "jutro i 31.12"},
		"24.12.2028, 2.01.2029":                      {"24.12 i 2.01.2029"},
		"9.01.2027, 23.01.2027, 6.02.2027–7.02.2027": {"9.01, 23.01, 6-7.02", "6-7 lutego, 9 i 23 stycznia"},
		"from 1.03.2027":                             {"od 1.03", "from March 1st", "з 1 березня"},
		"31.12.2026":                                 {"w sylwestra", "W Sylwestra, 31 grudnia", "w sylwestra (31.12)", "on New Year's Eve"},
		"24.12.2026–2.01.2027":                       {"od Wigilii do 2 stycznia"},
		"28.12.2026–28.02.2027":                      {"Do końca lutego", "until the end of February", "до кінця лютого", "do końca lutego 2027 r."},
		"28.12.2026–31.12.2026":                      {"do końca roku", "do końca miesiąca"},
		"15.03.2027–31.03.2027":                      {"od 15 marca do końca miesiąca"},
		"1.07.2027–31.08.2027":                       {"w lipcu i sierpniu", "in July and August", "od 1 lipca do końca sierpnia"},
		"Mondays, Tuesdays, Wednesdays, Thursdays and Fridays from 1.03.2027": {"od 1 marca w dni robocze", "on weekdays from 1.03"},
		"4.06.2027":                                             {"W dniu 4 czerwca 2027 r. (piątek)", "4 czerwca (piątek) 2027 r.", "4.06, czyli w piątek"},
		"1.01.2027":                                             {"W nadchodzący piątek", "this Friday"},
		"24.12.2027":                                            {"W dniu 24 grudnia (wigilia) 2027 roku"},
		"12.11.2027–25.11.2027":                                 {"W okresie 12-25 listopada 2027", "Z dniem 12.11.2027 do 25.11.2027 włącznie", "od 12.11.2027 (piątek) do 25.11.2027 (czwartek)"},
		"28.12.2026, 29.12.2026":                                {"dzisiaj i jutro (28-29 grudnia)", "W dniach 28 i 29 grudnia 2026 roku, czyli w poniedziałek i wtorek"},
		"from 30.12.2026":                                       {"Od najbliższej środy (30 grudnia)"},
		"from 30.12.2026 for good":                              {"od 30.12 na stałe", "na stałe od 30 grudnia", "od 30.12 (na stałe)", "з 30.12 назавжди"},
		"from 28.12.2026 for good":                              {"na stałe", "permanently"},
		"28.12.2026–3.01.2027":                                  {"do końca tego tygodnia"},
		"Saturdays 1.11.2027–30.11.2027":                        {"W listopadzie w soboty"},
		"from 1.09.2027":                                        {"od 1.09"},
		"from 28.12.2026 until further notice":                  {"do odwołania", "od dziś, do odwołania"},
		"from 4.01.2027 until further notice":                   {"od 4.01 do odwołania", "od 4.01, do odwołania", "od 4.01, bezterminowo"},
		"Fridays from 28.12.2026":                               {"w piątki", "co piątek", "w każdy piątek", "on Fridays", "every Friday", "щоп'ятниці", "по п’ятницях"},
		"Tuesdays and Thursdays 28.12.2026–23.03.2027":          {"wtorki i czwartki do 23 marca", "do 23.03, we wtorki i w czwartki", "wt, czw do 23.03"},
		"Saturdays 26.06.2027–31.07.2027":                       {"w soboty od 26 czerwca do 31 lipca", "26.06-31.07 (soboty)"},
		"Mondays, Tuesdays and Wednesdays 1.07.2027–31.07.2027": {"1-31.07, pn-śr", "1-31 lipca od poniedziałku do środy"},
		"second Saturday of the month from 28.12.2026":          {"w każdą drugą sobotę miesiąca", "2. sobota każdego miesiąca", "each 2nd Saturday of the month", "кожної другої суботи місяця"},
		"first and last Thursday of the month from 1.03.2027":   {"od 1.03 w pierwszy i ostatni czwartek miesiąca"},
		"29.12.2026, 8:00–10:00":                                {"jutro 8-10", "29.12, w godz. 8.00-10.00", "29 grudnia od 8 do 10", "tomorrow 8am to 10am"},
		"29.12.2026, 12:00–24:00":                               {"jutro od 12", "29.12 od godz. 12:00"},
		"29.12.2026, 0:00–10:00":                                {"jutro do 10", "29.12 do 10:00"},
		"4.01.2027, 8.01.2027, 8:00–9:00, 12:00–13:00":          {"4 i 8.01, 8-9 i 12-13"},
		"4.01.2027–8.01.2027, 10:00–12:00":                      {"4-8.01 10-12"},
		"Fridays from 28.12.2026, 13:00–24:00":                  {"w piątki od 13", "tylko w piątki po 13:00"},
		"from 28.12.2026, 12:00–12:30":                          {"codziennie 12-12:30"},
		"": {
			"", "14 i 28", "12-16", "24.12, 31", "31 i 2.01", "24.12 18", "30.02", "1 i 30.02", "20.11-10.11", "do 20.12", "piątek, 29.12", "4-8.01 do odwołania",
			"co drugą sobotę", "co drugą sobotę miesiąca", "co 2 soboty", "co drugi piątek od 8.01", "w każdą drugą sobotę", "every second Saturday", "every other Saturday", "кожної другої суботи",
			"w soboty 4-8.01", "oprócz piątków", "od piątku 12:00 do poniedziałku 10:00", "do piątku do 12", "od 4.01 do 15", "jutro 22-6", "w drugą sobotę marca",
			"w lipcu i we wrześniu", "4 czerwca (sobota)", "4-8.01 (oprócz środy)", "jutro (31 grudnia)", "13, 20 lutego; 6 marca; 30 grudnia", "do końca remontu", "po 15.03", "pierwszy wtorek i ostatni piątek miesiąca", "wtorki 8-10, czwartki 12-14",
		},
	} {
		for _, text := range texts {
			if w, ok := ParseWhen(text, lastMondayOf2026); FormatWhen(w, "en") != want || ok != (want != "") {
				t.Errorf("%q is %q, %v, want %q", text, FormatWhen(w, "en"), ok, want)
			}
		}
	}
}

func TestAnEntryTakesEveryPlainRange(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		today := lastMondayOf2026.AddDays(rapid.IntRange(0, 800).Draw(t, "today"))
		from := today.AddDays(rapid.IntRange(-20, 150).Draw(t, "from"))
		to := today.AddDays(max(0, today.DaysUntil(from)) + rapid.IntRange(0, 170).Draw(t, "length"))
		form := rapid.SampledFrom([]string{"%[1]d.%02[2]d", "%[1]d.%[2]d.", "%[1]d/%[2]d", "%[1]d,%02[2]d", "%[1]d %[2]d", "%[1]d.%[2]d.%[3]d", "%[3]d-%02[2]d-%02[1]d", "%[1]d %[4]s", "%[1]d %[4]s %[3]d r."}).Draw(t, "form")
		write := func(d calendar.Date) string {
			return fmt.Sprintf(form, d.Day, int(d.Month), d.Year, monthnames.Polish.InDate[d.Month-1])
		}
		text := fmt.Sprintf(rapid.SampledFrom([]string{"%s-%s", "%s – %s", "od %s do %s"}).Draw(t, "range"), write(from), write(to))
		if got, _ := ParseWhen(text, today); !reflect.DeepEqual(got, When{Period: calendar.Between(from, to)}) {
			t.Fatalf("on %s, %q is %v", today, text, got)
		}
	})
}

func TestTheHoursOfAnEntryAsPeopleWriteThem(t *testing.T) {
	for want, texts := range map[string][]string{
		"8:00–14:00":              {"8-14", "od 8 do 14", "8am-2pm"},
		"8:00–12:00, 13:00–16:00": {"8-16, przerwa 12-13"},
		"do 14:00":                {"do 14", "tylko do 14:00", "czynne tylko do 14", "do godz. 14.00", "until 2 pm", "до 14"},
		"pn 8:00–15:30; wt 8:00–16:30; śr–czw 8:00–15:30; pt 8:00–14:30": {"od 8:00 do 15:30, we wtorki do 16:30, w piątki do 14:30"},
		"od 10:00":                        {"od 10", "po 10:00", "from 10:00", "з 10"},
		"pn 8:00–18:00; wt–pt 8:00–16:00": {"pn 8-18, wt-pt 8-16", "od 8 do 16, a w poniedziałki do 18:00", "w dni robocze 8-16, pn 8-18", "pn 8-18, od wtorku do piątku w godz. 8.00-16.00, w soboty nieczynna", "Mon 8-18, Tue-Fri 8-16", "понеділок 8-18, вівторок-п’ятниця 8-16"},
		"":                                {"", ",", "zamknięte", "14", "8-", "od 8 do", "14-8", "od 24", "do 0", "pn", "pn do 14", "8-16, w soboty do 14", "8-16, w piątki nieczynne", "pn 8-12, pn 13-14"},
	} {
		for _, text := range texts {
			if h, ok := ParseEntryHours(text); FormatEntryHours(h, "pl") != want || ok != (want != "") {
				t.Errorf("%q is %q, %v, want %q", text, FormatEntryHours(h, "pl"), ok, want)
			}
		}
	}
}

func anySpan(t *rapid.T, mostParts int) (s calendar.Span) {
	for range rapid.IntRange(0, mostParts).Draw(t, "parts") {
		from := rapid.IntRange(0, minutesPerDay-1).Draw(t, "from")
		s = s.Union(calendar.Span{From: calendar.TimeOfDay(from), To: calendar.TimeOfDay(rapid.IntRange(from+1, minutesPerDay).Draw(t, "to"))})
	}
	return s
}

func someOf[T any](t *rapid.T, all ...T) (some []T) {
	for _, item := range all {
		if rapid.IntRange(0, 3).Draw(t, "chosen") == 3 {
			some = append(some, item)
		}
	}
	return some
}

func TestWrittenDaysAreReadBack(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		w := When{Period: calendar.Period{Weekdays: someOf(t, fromMonday[:]...)}, During: anySpan(t, 3)}
		p, day := &w.Period, lastMondayOf2026.AddDays(rapid.IntRange(-900, 900).Draw(t, "first"))
		if p.Weekdays != nil {
			p.Nth = someOf(t, 1, 2, 3, 4, 5, calendar.Last)
		}
		for range rapid.IntRange(1, 4).Draw(t, "ranges") {
			last := day.AddDays(rapid.IntRange(0, 500).Draw(t, "length"))
			p.Days, day = append(p.Days, calendar.Range{From: day, To: last}), last.AddDays(rapid.IntRange(1, 400).Draw(t, "gap"))
		}
		if rapid.Bool().Draw(t, "open") || slices.Collect(p.Dates(calendar.Date{}, maxDays)) == nil {
			p.Days[len(p.Days)-1].To, p.FurtherNotice = calendar.Date{}, rapid.Bool().Draw(t, "further notice")
			w.ForGood = !p.FurtherNotice && rapid.Bool().Draw(t, "for good")
		}
		for _, v := range vocabularies {
			if got, _ := ParseWhen(FormatWhen(w, v.lang), lastMondayOf2026); !reflect.DeepEqual(got, w) {
				t.Fatalf("%q is %v, want %v", FormatWhen(w, v.lang), got, w)
			}
		}
	})
}

func TestWrittenHoursAreReadBack(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		var week calendar.Week
		for day, usual := 0, anySpan(t, 2); day < len(week); day++ {
			week[day] = rapid.SampledFrom([]calendar.Span{usual, anySpan(t, 2)}).Draw(t, "day")
		}
		span := anySpan(t, 3)
		for _, h := range []EntryHours{{Hours: span}, {Week: week}, {Opens: span.From}, {Closes: span.To}} {
			for _, v := range vocabularies {
				if got, _ := ParseEntryHours(FormatEntryHours(h, v.lang)); got != h {
					t.Fatalf("%q is %v, want %v", FormatEntryHours(h, v.lang), got, h)
				}
			}
		}
	})
}

func TestForGoodIsRefusedBesideAnEnd(t *testing.T) {
	for _, text := range []string{"24.12 na stałe", "4-8.01 na stałe", "od 4.01 na stałe do odwołania"} {
		if got, ok := ParseWhen(text, lastMondayOf2026); ok {
			t.Errorf("%q is %v, want it refused", text, got)
		}
	}
}
