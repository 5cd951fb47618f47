package hourstext

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
)

type entry = plan.CalendarEntry

// on returns the period of a day or a range in 2027, such as "11.06" or "10-25.06".
func on(days string) calendar.Period {
	dates := datesIn2027(days)
	return calendar.Between(dates[0], dates[len(dates)-1])
}

// since returns the period from a day in 2027 on, limited to some weekdays if any are given.
func since(day string, weekdays ...time.Weekday) calendar.Period {
	return calendar.Period{Days: []calendar.Range{{From: datesIn2027(day)[0]}}, Weekdays: weekdays}
}

// withEntries returns taxOffice with some entries. Each entry's ID is its index.
func withEntries(all ...entry) plan.Days {
	days := taxOffice()
	for i, e := range all {
		e.ID = plan.EntryID(strconv.Itoa(i))
		days.Plan = days.Plan.WithEntry(e)
	}
	return days
}

var (
	everybody = plan.Subjects{Office: true}
	taxes     = plan.Subjects{Departments: []plan.DepartmentID{"taxes"}}
	cash      = plan.Subjects{Services: []plan.ServiceID{"cash"}}
	desk1     = plan.Subjects{Desks: []plan.DeskID{"1"}}
	sideDoor  = plan.Names{PL: "Use the side door."}
)

func TestWhatEntriesTellResidents(t *testing.T) {
	secondSaturday := since("1.01", time.Saturday)
	furtherNotice := since("1.06")
	secondSaturday.Nth = []int{2}
	furtherNotice.FurtherNotice = true
	meeting := calendar.Span{From: 9 * 60, To: 10 * 60}
	lunch := calendar.Span{From: 12 * 60, To: 13 * 60}

	for want, entries := range map[string][]entry{
		"Friday, 11 June: closed, except Cash, 8:00–12:00. Use the side door.": {{What: plan.Closed, Who: everybody, When: on("11.06"), Except: cash, Hours: tillNoon, Sentence: sideDoor}},
		"Friday, 11 June: closed, except Taxes, 8:00–12:00": {
			{What: plan.OnDuty, Who: taxes, When: on("11.06"), Hours: tillNoon}, {What: plan.Closed, Who: everybody, When: on("11.06")},
		},
		"Tuesday, 15 June: Cash – open 8:00–16:00": {
			{What: plan.OnDuty, Who: cash, When: since("1.01", time.Tuesday), Closes: 18 * 60}, {What: plan.OtherHours, Who: cash, When: on("15.06"), Closes: 16 * 60},
		},
		"Until further notice: closed, except Cash, open 8:00–12:00 on working days": {{What: plan.Closed, Who: everybody, When: furtherNotice, Except: cash, Hours: tillNoon}},
		"From 21 June: Wednesdays closed. Except: Cash – Wednesdays open 8:00–16:00": {{What: plan.Closed, Who: everybody, When: since("21.06", time.Wednesday), Except: cash}},
		"Until further notice: open 7:00–13:00 on working days | Today to 25 June: Taxes – closed": {
			{What: plan.OtherHours, Who: everybody, When: furtherNotice, Hours: earlyDay}, {What: plan.Away, Who: desk1, When: on("10-25.06")},
		},
		"Today to 25 June: open 7:00–9:00, 10:00–13:00 on working days. Use the side door.": {
			{What: plan.Closed, Who: everybody, When: since("1.01"), During: meeting}, {What: plan.OtherHours, Who: everybody, When: on("10-25.06"), Hours: earlyDay, Sentence: sideDoor},
		},
		"11 June – 30 September: Taxes – Fridays closed": {{What: plan.Closed, Who: taxes, When: calendar.Period{Days: on("1.06-30.09").Days, Weekdays: []time.Weekday{time.Friday}}}},
		"Until 30 June: Mondays open 7:00–13:00; Tuesday–Friday open 8:00–12:00": {
			{What: plan.OtherHours, Who: everybody, When: on("1-30.06"), Week: calendar.Week{{}, earlyDay, tillNoon, tillNoon, tillNoon, tillNoon}},
		},
		"Monday, 14 June: closed | Friday, 11 June: open 8:00–19:00. Except: Taxes – open 8:00–16:00": {
			{What: plan.OtherHours, Who: everybody, When: on("11.06"), Closes: 19 * 60, Except: taxes}, {What: plan.Closed, Who: everybody, When: on("14.06")},
		},
		"Friday, 11 June: Cash – open 8:00–12:00 | Until 30 June: Taxes – room 12. Except: 21 June – 22 June": {
			{What: plan.OtherRoom, Who: taxes, When: on("1-30.06"), Room: "12"}, {What: plan.OtherHours, Who: cash, When: on("11.06"), Hours: tillNoon},
			{What: plan.Away, Who: desk1, When: on("21-22.06"), StandIns: []plan.DeskID{"2"}},
		},
		"Until 30 June: Monday–Sunday open 8:00–12:00": {
			{What: plan.OtherHours, Who: everybody, When: on("1-30.06"), Week: calendar.Week{tillNoon, tillNoon, tillNoon, tillNoon, tillNoon, tillNoon, tillNoon}},
		},
		"14 June – 15 June and 17 June: Use the side door.": {
			{What: plan.OnlySentence, Who: everybody, When: calendar.Period{Days: slices.Concat(on("14.06").Days, on("15.06").Days, on("17.06").Days)}, Sentence: sideDoor},
		},
		"Friday, 11 June: closed": {
			{What: plan.OnDuty, Who: taxes, When: on("11.06"), Hours: tillNoon, Sentence: sideDoor},
			{What: plan.Closed, Who: everybody, When: on("11.06"), Cancels: []plan.EntryID{"0"}},
		},
		"Friday, 11 June: open 8:00–9:00, 10:00–12:00, 13:00–16:00": {
			{What: plan.Closed, Who: everybody, When: on("11.06"), During: meeting}, {What: plan.Closed, Who: everybody, When: since("1.01"), During: lunch},
		},
		"Saturday, 12 June: Taxes – open 8:00–12:00, by appointment only": {{What: plan.OnDuty, Who: taxes, When: secondSaturday, Hours: tillNoon, Access: plan.AppointmentsOnly}},
		"Taxes – permanently closed":                                      {{What: plan.Closed, Who: taxes, When: since("1.06")}},
		"From 14 June: permanently closed":                                {{What: plan.Closed, Who: everybody, When: since("14.06")}},
		"From 14 June until further notice: Taxes – closed":               {{What: plan.Away, Who: desk1, When: since("14.06")}},
		"Until further notice: by appointment only":                       {{What: plan.OtherAccess, Who: everybody, When: furtherNotice, Access: plan.AppointmentsOnly}},
		"Until further notice: Cash – room 9":                             {{What: plan.OtherRoom, Who: cash, When: furtherNotice, Room: "9"}},
		"Today: Cash – tickets 8:00–12:00":                                {{What: plan.OtherAccess, Who: cash, When: on("10.06"), Access: plan.BothWays, TicketHours: tillNoon}},
		"14 June – 25 June: Taxes – room 12. Use the side door.":          {{What: plan.OtherRoom, Who: taxes, When: on("14-25.06"), Room: "12", Sentence: sideDoor}},
		"14 June – 18 June: Taxes – room 2":                               {{What: plan.Away, Who: desk1, When: on("14-18.06"), StandIns: []plan.DeskID{"2"}}},
		"Today: Taxes – open 8:00–12:00, 13:00–16:00":                     {{What: plan.Away, Who: desk1, When: on("10.06"), During: lunch}},
		"Until 18 June: Cash – Use the side door.":                        {{What: plan.OnlySentence, Who: cash, When: on("1-18.06"), Sentence: sideDoor}},
		"Use the side door.":                                              {{What: plan.OnlySentence, Who: everybody, When: since("1.01"), Sentence: sideDoor}},
		"14 June – 30 June: Cash – available":                             {{What: plan.OfferedOnly, Who: cash, When: on("14-30.06")}},
		"From 21 June: Mondays open 8:00–18:00":                           {{What: plan.OtherHours, Who: everybody, When: since("21.06", time.Monday), Closes: 18 * 60}},
		"From 1 June: Monday–Friday open 7:00–13:00":                      {{What: plan.OtherHours, Who: everybody, When: since("1.06"), Hours: earlyDay}},
		"From 14 June: Taxes – room 5":                                    {{What: plan.OtherRoom, Who: taxes, When: since("14.06"), Room: "5"}},
		"": { // what has become usual, is over for today, or is out of season
			{What: plan.OtherHours, Who: everybody, When: since("1.05"), Hours: earlyDay}, {What: plan.OtherRoom, Who: taxes, When: since("1.05"), Room: "5"},
			{What: plan.OtherAccess, Who: taxes, When: on("10.06"), Access: plan.AppointmentsOnly, During: meeting},
			{What: plan.OfferedOnly, Who: cash, When: on("1-28.02")},
		},
	} {
		if got := toldAt(withEntries(entries...), "10.06", 10); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestTheAnnouncementHasOnlyTheEntrysOwnLines(t *testing.T) {
	p := withEntries(entry{What: plan.Closed, Who: cash, When: on("15.09")}, entry{What: plan.Closed, Who: everybody, When: on("17.09")}).Plan
	got := strings.Join(Announcement(plan.Days{Plan: p}, plan.Days{Plan: p.WithoutEntry(p.Calendar[0].ID)}, p.Calendar[0], datesIn2027("10.06")[0], "en"), " | ")
	if want := "Wednesday, 15 September: Cash – closed"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestTheAnnouncementNamesWhatLosesItsStandIn(t *testing.T) {
	desk2 := plan.Subjects{Desks: []plan.DeskID{"2"}}
	roads := plan.Subjects{Departments: []plan.DepartmentID{"roads"}}
	leave := entry{What: plan.Away, Who: desk1, When: on("21-25.06"), StandIns: []plan.DeskID{"2"}}
	for name, c := range map[string]struct {
		entry entry
		want  string // about the taxes
	}{
		"the stand-in is away":         {entry{What: plan.Away, Who: desk2, When: on("25.06")}, "Friday, 25 June: Taxes – closed"},
		"in her third week":            {entry{What: plan.Away, Who: desk2, When: on("7-25.06")}, "21 June – 25 June: Taxes – closed"},
		"she is away before the leave": {entry{What: plan.Away, Who: desk2, When: on("18.06")}, ""},
		"her department has a note":    {entry{What: plan.OnlySentence, Who: roads, When: on("25.06"), Sentence: sideDoor}, ""},
	} {
		with := withEntries(leave, c.entry)
		lines := Announcement(with, withEntries(leave), with.Plan.Calendar[1], datesIn2027("7.06")[0], "en")
		aboutTaxes := filter(lines, func(line string) bool { return strings.Contains(line, "Taxes") })
		if got := strings.Join(strings.Fields(strings.Join(aboutTaxes, " | ")), " "); got != c.want || len(lines) == len(aboutTaxes) {
			t.Errorf("%s: got %q, want a line about the roads, and %q", name, lines, c.want)
		}
	}
}

func TestAPeriodInEachLanguage(t *testing.T) {
	fridays := since("1.01", time.Friday)
	fridays.Nth = []int{2, calendar.Last}
	for lang, want := range map[string]string{"pl": "drugi i ostatni piątek miesiąca", "en": "the second and last Friday of each month", "uk": "друга і остання п’ятниця місяця"} {
		if got := When(fridays, datesIn2027("10.06")[0], lang); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
