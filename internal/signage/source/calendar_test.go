package source

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/office/feature"
	"okienko/office/signage"
)

func ics(events ...string) string {
	return "BEGIN:VCALENDAR\nBEGIN:VTIMEZONE\nTZID:Własna\nBEGIN:STANDARD\nTZOFFSETTO:+0100\nEND:STANDARD\nBEGIN:DAYLIGHT\nTZOFFSETTO:+0200\nEND:DAYLIGHT\nEND:VTIMEZONE\n" +
		"BEGIN:VEVENT\n" + strings.Join(events, "\nEND:VEVENT\nBEGIN:VEVENT\n") + "\nEND:VEVENT\nEND:VCALENDAR\n"
}

func TestTheSameEveningInEverySpelling(t *testing.T) {
	for _, start := range []string{
		":20261026T180000", ":20261026T170000Z", ";TZID=Europe/Kiev:20261026T190000", ";TZID=Pacific Standard Time:20261026T100000",
		`;TZID="W. Europe Standard Time:20261026T180000"`, ";TZID=/mozilla.org/20050126_1/Europe/London:20261026T170000",
		`;VALUE=DATE-TIME;TZID="Własna":20261026T18` + "\n 0000", ":20261026T18 \r 0000",
		`;TZID="(UTC+01:00) Amsterdam, Berlin":20261026T180000`, ";TZID=GMT+01:00:20261026T180000", ";TZID=UTC+3:20261026T200000",
		";TZID=UTC-0330:20261026T133000", ";TZID=' własna ':20261026T180000", ";TZID=Środkowoeuropejski czas stand.:20261026T180000",
	} {
		wantRead(t, signage.ICalendar, ics("SUMMARY:A\nDTSTART"+start+"\nBEGIN:VALARM\nDURATION:PT5M\nEND:VALARM"), "26.10 18:00 CET to 26.10 19:00 CET A")
	}
}

func TestOccurrences(t *testing.T) {
	const daily = "UID:1\nSUMMARY:A\nDTSTART;TZID=Europe/Warsaw:20261024T180000\nRRULE:FREQ=DAILY;UNTIL=20261026T170000Z"
	const saturday, sunday, monday = "24.10 18:00 CEST to 24.10 19:00 CEST A", "25.10 18:00 CET to 25.10 19:00 CET A", "26.10 18:00 CET to 26.10 19:00 CET A"
	const wholeSunday = "25.10 00:00 CEST to 26.10 00:00 CET A (all day)"
	for name, c := range map[string]struct{ events, want []string }{
		"excluded":      {[]string{daily + "\nEXDATE:20261024T160000Z\nEXDATE;VALUE=DATE:20261026"}, []string{sunday}},
		"added":         {[]string{"SUMMARY:A\nDTSTART:20261024T180000\nRDATE:20261026T180000,20261025T180000"}, []string{saturday, sunday, monday}},
		"one cancelled": {[]string{daily, "UID:1\nRECURRENCE-ID:20261025T170000Z\nSTATUS:CANCELLED"}, []string{saturday, monday}},
		"one moved":     {[]string{"UID:1\nRECURRENCE-ID:20261025T170000Z\nDTSTART:20261027T100000", daily}, []string{saturday, monday, "27.10 10:00 CET to 27.10 11:00 CET A"}},
		"the rest moved": {
			[]string{daily, "UID:1\nSUMMARY:B\nRECURRENCE-ID;RANGE=THISANDFUTURE:20261025T170000Z\nDTSTART:20261025T200000"},
			[]string{saturday, "25.10 20:00 CET to 25.10 21:00 CET B", "26.10 20:00 CET to 26.10 21:00 CET B"},
		},
		"a newer version":    {[]string{daily, "UID:1\nSEQUENCE:1\nSUMMARY:A\nDTSTART:20261026T180000"}, []string{monday}},
		"private":            {[]string{daily + "\nCLASS:PRIVATE", "UID:1\nRECURRENCE-ID:20261025T170000Z\nDTSTART:20261027T100000"}, nil},
		"a day of 25 hours":  {[]string{"SUMMARY:A\nDTSTART;VALUE=DATE:20261025"}, []string{wholeSunday}},
		"a day by its hours": {[]string{"SUMMARY:A\nDTSTART:20261025T000000\nDTEND:20261025T235959"}, []string{wholeSunday}},
		"days in UTC": {
			[]string{"SUMMARY:A\nDTSTART:20261023T220000Z\nDTEND:20261024T220000Z\nRRULE:FREQ=DAILY;COUNT=3\nEXDATE:20261023T220000Z"},
			[]string{wholeSunday, "26.10 00:00 CET to 27.10 00:00 CET A (all day)"},
		},
		"an old leap day": {[]string{"SUMMARY:A\nDTSTART:19600229T180000\nRRULE:FREQ=YEARLY;UNTIL=20300101"}, []string{"29.02 18:00 CET to 29.02 19:00 CET A"}},
		"days of Exchange": {
			[]string{"SUMMARY:A\nDTSTART;VALUE=DATE:20261024\nRRULE:FREQ=DAILY;UNTIL=20261024T220000Z\nEXDATE;TZID=W. Europe Standard Time:20261024T000000"},
			[]string{wholeSunday},
		},
		"running and over": {
			[]string{"SUMMARY:A\nDTSTART:20261023T110000\nDTEND:20261023T120100", "SUMMARY:B\nDTSTART:20261023T110000\nDTEND:20261023T120000"},
			[]string{"23.10 11:00 CEST to 23.10 12:01 CEST A"},
		},
		"the last Monday":            {[]string{"SUMMARY:A\nDTSTART:19990125T180000\nRRULE:FREQ=MONTHLY;BYDAY=-1MO;UNTIL=20261026;"}, []string{monday}},
		"a day that never comes":     {[]string{"SUMMARY:A\nDTSTART:20261024T180000\nRRULE:FREQ=DAILY;BYMONTH=2;BYMONTHDAY=30"}, []string{saturday}},
		"the hour that spring skips": {[]string{"SUMMARY:A\nDTSTART:20270328T023000\nDTEND:20270328T050000"}, []string{"28.03 03:30 CEST to 28.03 05:00 CEST A"}},
	} {
		t.Run(name, func(t *testing.T) { wantRead(t, signage.ICalendar, ics(c.events...), c.want...) })
	}
}

func TestAYearlyRuleWithOnlyADayKeepsItsMonth(t *testing.T) {
	for rule, want := range map[string]string{
		"FREQ=YEARLY;BYMONTHDAY=14":               "2026-11-14 2027-11-14",
		"FREQ=YEARLY;BYMONTHDAY=-17":              "2026-11-14 2027-11-14",
		"FREQ=YEARLY;BYMONTHDAY=14;BYMONTH=11,12": "2026-11-14 2026-12-14",
		"FREQ=YEARLY;BYMONTHDAY=14;BYDAY=SA":      "2026-11-14 2027-08-14",
		"FREQ=YEARLY;BYDAY=SA":                    "2026-11-14 2026-11-21",
		"FREQ=MONTHLY;BYMONTHDAY=14":              "2026-11-14 2026-12-14",
	} {
		d, err := read(signage.ICalendar, lesznowola, ics("SUMMARY:A\nDTSTART:20261114T120000\nRRULE:COUNT=2;"+rule))
		var days []string
		for _, e := range d.Events {
			days = append(days, e.From.Time().Format(time.DateOnly))
		}
		if got := strings.Join(days, " "); err != nil || got != want {
			t.Errorf("%s: got %s, %v, want %s", rule, got, err, want)
		}
	}
}

func TestEndlessSeriesGiveTheFirstEvents(t *testing.T) {
	var events []string
	for hour := 13; hour < 19; hour++ {
		events = append(events, fmt.Sprintf("SUMMARY:A\nDTSTART:20200101T%d0000\nRRULE:FREQ=DAILY", hour))
	}
	d, err := read(signage.ICalendar, lesznowola, ics(events...))
	if err != nil || len(d.Events) != signage.MaxEntries || clock(d.Events[signage.MaxEntries-1].From) != "01.11 18:00 CET" {
		t.Errorf("got %v, %v, want %d events, the last on 01.11 at 18:00", lines(d), err, signage.MaxEntries)
	}
}

func TestADailyClassPushesOutNoOtherEvent(t *testing.T) {
	events := []string{"SUMMARY:Dożynki\nDTSTART:20270829T120000", "SUMMARY:Ferie\nDTSTART:20270118T090000\nRRULE:FREQ=DAILY;COUNT=5"}
	for n := range 6 {
		events = append(events, fmt.Sprintf("SUMMARY:Joga %d\nDTSTART:20200101T100000\nRRULE:FREQ=DAILY", n))
	}
	d, err := read(signage.ICalendar, lesznowola, ics(events...))
	all := signage.InSeries(d.Events)
	if err != nil || len(all) != len(events) {
		t.Fatalf("got %d series and %v, want %d: %v", len(all), err, len(events), lines(d))
	}
	for _, series := range all {
		if last := series[len(series)-1]; last.Continues != strings.HasPrefix(last.Title, "Joga") {
			t.Errorf("%s continues: %v, want that only of the endless classes", last.Title, last.Continues)
		}
	}
}

func TestAnUnreadableEventIsNamedAndSpoilsNoOther(t *testing.T) {
	for _, bad := range []string{"DTSTART:jutro", "DTSTART;TZID=Mars:20261026T180000", "DTSTART:20200101T100000\nRRULE:FREQ=SECONDLY", "DTSTART:20200101T100000\nRRULE:FREQ=MONTHLY;BYDAY=53MO"} {
		d, err := read(signage.ICalendar, lesznowola, ics("SUMMARY:Bal\n"+bad, "SUMMARY:A\nDTSTART:20261026T180000"))
		if !errors.Is(err, ErrPartial) || !strings.Contains(err.Error(), `"Bal"`) || len(d.Events) != 1 || len(d.Notes) != 1 || d.Notes[0].Pairs[1] != "Bal" {
			t.Errorf("%s: %v, %v, want one event, and an error and a note that name Bal", bad, lines(d), err)
		}
	}
}

func TestAMessageThatCancelsListsNothing(t *testing.T) {
	cancelled := strings.Replace(ics("SUMMARY:B\nDTSTART:20261026T100000"), "\n", "\nMETHOD:CANCEL\n", 1)
	wantRead(t, signage.ICalendar, cancelled+ics("SUMMARY:A\nDTSTART:20261026T180000"), "26.10 18:00 CET to 26.10 19:00 CET A")
}

func TestTheOfficesWinterOffsetFollowsItsSummerTime(t *testing.T) {
	d, _ := read(signage.ICalendar, lesznowola, ics("SUMMARY:A\nDTSTART;TZID=UTC+1:20261024T180000"))
	wantLines(t, d, "24.10 18:00 CEST to 24.10 19:00 CEST A")
	if len(d.Notes) != 1 {
		t.Errorf("got the notes %v, want one about the guessed zone", d.Notes)
	}
}

func TestManyOldAnniversariesGiveTheNextOnes(t *testing.T) {
	var events []string
	for n := range 730 {
		events = append(events, fmt.Sprintf("SUMMARY:%d\nDTSTART:%s\nRRULE:FREQ=YEARLY", n, time.Date(1925, 1, 1+n, 0, 0, 0, 0, time.UTC).Format("20060102")))
	}
	d, err := read(signage.ICalendar, lesznowola, ics(events...))
	if err != nil || len(d.Events) != 60 || clock(d.Events[0].From) != "23.10 00:00 CEST" || clock(d.Events[59].From) != "21.11 00:00 CET" {
		t.Errorf("got %v, %v, want 60 events from 23.10 to 21.11", lines(d), err)
	}
}

func TestTheWorkOnACalendarIsBounded(t *testing.T) {
	never := "SUMMARY:A\nDTSTART:20200101T100000\nRRULE:FREQ=YEARLY;BYMONTH=2;BYMONTHDAY=30\nEND:VEVENT\nBEGIN:VEVENT\n"
	if _, err := read(signage.ICalendar, lesznowola, ics(strings.Repeat(never, 1000))); !errors.Is(err, ErrTooMuchWork) {
		t.Errorf("got %v, want ErrTooMuchWork", err)
	}
}

func TestNoTimeIsMadeUp(t *testing.T) {
	d, err := read(signage.ICalendar, lesznowola, ics("SUMMARY:A\nDTSTART:20261026T180000",
		"SUMMARY:B\nDTSTART:20261027T000000Z\nDTEND:20261028T000000Z", "SUMMARY:C\nDTSTART:20261029T000000Z\nDURATION:PT1H"))
	if err != nil || len(d.Events) != 3 || d.Events[0].Until != d.Events[0].From || !d.Events[1].AllDay || !d.Events[2].RealEnd {
		t.Errorf("got %+v, %v, want one without length, one of a whole day and one with a real end", d.Events, err)
	}
}

func TestTentativeEventsAreMarkedAndCancelledOnesNamed(t *testing.T) {
	const coming = "\nDTSTART:20270109T180000\nSTATUS:"
	d, err := readCalendar(ics(
		"SUMMARY:"+strings.Repeat("A", signage.MaxCell)+coming+"TENTATIVE", "SUMMARY:Kabaret"+coming+"CANCELLED",
		"SUMMARY:Lekarz\nCLASS:PRIVATE"+coming+"CANCELLED", "SUMMARY:Dawne\nDTSTART:20260109T180000\nSTATUS:CANCELLED",
	), time.Date(2026, 12, 29, 12, 0, 0, 0, time.UTC), time.UTC)
	if err != nil || len(d.Events) != 1 || !strings.HasSuffix(d.Events[0].Title, signage.TentativeMark) || d.Wrong() != "" {
		t.Errorf("got %v and %v, want one valid event that is marked as tentative", d.Events, err)
	}
	if got, want := fmt.Sprint(d.Notes), fmt.Sprint([]signage.Note{note("feeds.note_cancelled", "Title", "Kabaret", "Day", "9.01.2027")}); got != want {
		t.Errorf("the notes are %s, want %s", got, want)
	}
}

func TestOnlyAnEventsOwnUIDIdentifiesIt(t *testing.T) {
	const coming = "\nDTSTART:20270109T180000\nUID:"
	ids := func(level int, title string) (all []string) {
		body := ics("SUMMARY:"+title+coming+"ewa@gok.example", "SUMMARY:X"+coming+"shared", "SUMMARY:Y"+coming+"shared", "SUMMARY:Z"+coming+"1", "SUMMARY:Z"+coming+"2")
		origin := signage.Origin{Format: signage.ICalendar, Reading: signage.Reading{Level: level}}
		d, err := Read(origin, []byte(body), moment(time.Date(2027, 1, 2, 0, 0, 0, 0, time.UTC)), time.UTC)
		if err != nil || len(d.Events) != 4 {
			t.Fatalf("got %v and %v, want four events", d.Events, err)
		}
		for _, e := range d.Events {
			all = append(all, e.ID)
		}
		return all
	}
	got := ids(feature.EventIDs, "Kabret")
	if got[0] == "" || got[0] != ids(feature.EventIDs, "Kabaret")[0] || strings.Contains(got[0], "ewa") || got[1]+got[2] != "" {
		t.Errorf("got %q, want a lasting hash for the first, and none for a shared UID", got)
	}
	if got := strings.Join(ids(feature.EventIDs-1, "Kabaret"), ""); got != "" {
		t.Errorf("an older office gets the identities %q, want none", got)
	}
}

func TestASeriesFromLotusNotesKeepsAllItsDates(t *testing.T) {
	const file = "BEGIN:VCALENDAR\nBEGIN:VEVENT\nUID:a\nSUMMARY:Dyżur\nDTSTART:20261201T140000Z\nDTEND:20261201T150000Z\n" +
		"RECURRENCE-ID;RANGE=THISANDFUTURE:20261201T140000Z\n" +
		"RDATE;VALUE=PERIOD:20261201T140000Z/PT1H,20261208T140000Z/PT1H,20261215T140000Z/PT1H\nEND:VEVENT\nEND:VCALENDAR\n"
	d, err := read(signage.ICalendar, lesznowola, file)

	var days []int
	for _, e := range d.Events {
		days = append(days, e.From.Time().Day())
	}
	if err != nil || !slices.Equal(days, []int{1, 8, 15}) {
		t.Errorf("got the days %v and %v, want 1, 8 and 15 December", days, err)
	}
}
