package account_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"okienko/office"
	"okienko/office/account"
	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/history"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// shelf plays lines, which are separated by semicolons, and returns the days as their files hold them.
func shelf(t *testing.T, lines string, level int) account.Shelf {
	t.Helper()
	s := officetest.NewScript()
	s.State.Machines = machines.State{Office: strings.Repeat("0", 32), Level: 1} // or it keeps no past days
	if _, err := s.Run(strings.ReplaceAll("the office opens;at 9:00;"+lines, ";", "\n")); err != nil {
		t.Fatal(err)
	}

	if level > 0 {
		log := s.Log
		s = officetest.NewScript()
		for _, e := range log {
			e.Level = level
			s.State.Apply(e)
		}
	}

	days := account.Unsealed(&s.State.Queue)
	all := account.Shelf{Zone: time.UTC, Read: func(i int) (history.Day, bool) { return days[i], true }}
	for _, d := range days {
		all.Dates = append(all.Dates, d.Date)
	}
	return all
}

func monday(number string) account.Query {
	return account.Query{Date: "2026-11-23", Number: number}
}

// brief formats an account: the tickets ahead with their reasons, then "|", then the steps with
// their times.
func brief(a *account.Account) string {
	if a == nil {
		return "none"
	}
	var all []string
	for _, o := range a.Ahead {
		all = append(all, o.Number+" "+string(o.Why))
	}
	if a.Others > 0 {
		all = append(all, fmt.Sprint(a.Others, " elsewhere"))
	}
	for _, d := range a.Disruptions {
		period := d.Kind + d.From.Time().UTC().Format(" 15:04-")
		if d.To != 0 {
			period += d.To.Time().UTC().Format("15:04")
		}
		all = append(all, period)
	}
	all = append(all, "|")
	for _, s := range a.Steps {
		all = append(all, s.At.Time().UTC().Format("15:04 ")+string(s.What)+map[bool]string{true: " withdrawn"}[s.Withdrawn])
	}
	return strings.Join(all, " ")
}

func TestAccounts(t *testing.T) {
	const two = "kiosk issues id-card;at 9:01;kiosk issues id-card;at 9:05;"
	const outage = "kiosk issues id-card;at 9:01;kiosk issues passport;at 9:05;pause id-card for an unknown time because awaria;"
	const aloud = "m1 leases numbers;at 9:30;m1 gave A950 for id-card at 9:10 held by m2;"
	for name, c := range map[string]struct{ lines, number, want string }{
		"in turn":       {two + "desk 1 calls next;desk 1 starts;at 9:09;desk 2 calls next;desk 1 finishes", "A001", "| 09:05 called 09:05 started 09:09 served"},
		"earlier ones":  {two + "desk 1 calls next", "A002", "|"},
		"no such":       {two, "A003", "none"},
		"by hand":       {two + "desk 1 calls A002;at 9:06;A001 gives up at kiosk", "A001", "A002 by_hand | 09:06 given_up"},
		"taken back":    {two + "desk 1 calls A002;desk 1 undoes", "A001", "|"},
		"its own too":   {two + "desk 1 calls next;desk 1 recalls;desk 1 undoes", "A001", "| 09:05 called withdrawn 09:05 recalled withdrawn"},
		"preferential":  {two + "desk 1 says A002 is preferential;desk 1 calls next", "A001", "A002 favoured |"},
		"another queue": {two + "kiosk issues tax;at 9:06;desk 3 calls next;at 9:07;close the day", "A001", "1 elsewhere | 09:07 closed"},
		"absent":        {two + "desk 1 calls next;desk 1 reports absent;at 9:06;desk 1 calls next", "A001", "A002 paused | 09:05 called 09:05 absent"},
		"the same desk": {
			"kiosk issues id-card;at 9:01;kiosk issues passport;at 9:05;desk 1 calls next;desk 1 reports absent;at 9:06;desk 1 calls next",
			"A001", "A002 paused | 09:05 called 09:05 absent",
		},
		"more time":   {two + "A001 asks for more time;at 9:06;desk 1 calls next", "A001", "A002 paused | 09:05 postponed"},
		"unmarked":    {two + "desk 1 calls next;at 9:09;desk 1 finishes", "A001", "| 09:05 called 09:09 ended"},
		"at the desk": {two + "desk 1 serves A001 now", "A001", "| 09:05 came_to_desk 09:05 started"},
		"silent undo": {two + "desk 1 serves A001 now;desk 1 undoes", "A001", "|"},
		"no ticket":   {two + "desk 1 serves id-card without a ticket", "A003", "| 09:05 no_ticket 09:05 started"},
		"walked past": {two + "desk 1 serves id-card without a ticket;desk 3 serves tax without a ticket", "A001", "A003 at_desk |"},
		"at the end": {
			two + "desk 1 cancels A001;at 9:06;desk 1 lets A001 wait again last;at 9:07;desk 1 calls next", "A001", "A002 put_last | 09:05 cancelled 09:06 waits_again",
		},
		"sent to the front": {
			"kiosk issues tax;at 9:01;kiosk issues id-card;at 9:05;desk 1 transfers A001 to tax first;desk 3 calls next", "B001", "A001 put_first |",
		},
		"put first itself": {two + "the supervisor transfers A002 first", "A002", "| 09:05 moved_up"},
		"its clerk left":   {two + "desk 1 calls next;at 9:06;desk 1 is freed", "A001", "| 09:05 called 09:06 waits_again"},
		"an outage, then a move to the front": {
			outage + "at 9:10;desk 1 calls next;at 9:20;resume id-card;kiosk issues id-card;at 9:21;the supervisor transfers A003 first;desk 2 calls next",
			"A001", "A002 interrupted A003 put_first interrupted 09:05-09:20 |",
		},
		"another's outage":   {outage + "at 9:10;desk 1 calls next", "A002", "| 09:10 called"},
		"an outage goes on":  {outage + "at 9:10;pause id-card for an unknown time because burza", "A001", "interrupted 09:05- |"},
		"an outage is over":  {outage + "at 9:10;resume id-card;at 9:11;kiosk issues id-card", "A003", "|"},
		"an outage too late": {two + "desk 1 calls next;at 9:06;pause id-card for an unknown time because awaria", "A001", "| 09:05 called"},
		"a pause expires":    {two + "desk 1 pauses id-card until 9:30;at 9:40;desk 1 calls next", "A001", "paused 09:05-09:30 | 09:40 called"},
		"a mere stop":        {two + "stop id-card", "A001", "|"},
		"yesterday's outage": {
			"adopt plan 2 with overnight tax;kiosk issues tax;at 9:01;pause tax for an unknown time because awaria;close the day;day 2 opens;at 8:20 on day 2;" +
				"desk 3 taken by Ewa;kiosk issues pay;the supervisor transfers B001 at desk 3;desk 3 calls C010;at 8:30 on day 2;pause tax for an unknown time because awaria",
			"B001", "C010 by_hand interrupted 09:01- interrupted 08:30- | 09:01 kept 08:20 moved",
		},
		"for another desk": {two + "the supervisor transfers A001 at desk 2;at 9:06;desk 1 calls next", "A001", "A002 assigned | 09:05 moved"},
		"the clerk's own services": {
			"adopt plan 2 with people;kiosk issues pay;at 9:01;kiosk issues tax;at 9:05;desk 3 calls next", "C010", "B001 unexplained |",
		},
		"reopened":      {two + "close the day;at 9:06;open 2026-11-23", "A001", "| 09:05 closed 09:06 waits_again"},
		"called aloud":  {aloud + "m2 called A950 at 9:15 to desk 2, who did not come", "A950", "| 09:15 called_aloud 09:15 missed"},
		"passed aloud":  {two + aloud + "m2 called A950 at 9:15 to desk 2, who came", "A001", "A950 aloud |"},
		"kiosk cut off": {"m1 leases numbers;at 9:12;kiosk issues id-card;desk 1 calls next;at 9:30;m1 gave A950 for id-card at 9:10", "A950", "A001 unknown |"},
		"overnight": {
			"adopt plan 2 with overnight tax;kiosk issues tax;at 9:01;kiosk issues tax;desk 3 calls B002;close the day;day 2 opens;at 8:20 on day 2;" +
				"desk 3 taken by Ewa;desk 3 calls next", "B001", "B002 by_hand | 09:01 kept 08:20 called",
		},
		"the next day's": {"adopt plan 2 with overnight tax;" + two + "close the day;day 2 opens;at 8:20 on day 2;kiosk issues tax;close the day", "B001", "none"},
	} {
		if got := brief(shelf(t, c.lines, 0).Find(monday(c.number)).Account); got != c.want {
			t.Errorf("%s: %s\nwant %s", name, got, c.want)
		}
	}
}

// An older audit trail records an interruption as a pause, which explains no call.
func TestAnInterruptionIsAReasonFromItsLevel(t *testing.T) {
	const lines = "kiosk issues id-card;at 9:01;kiosk issues passport;pause id-card for an unknown time because awaria;at 9:10;desk 1 calls next"
	got := brief(shelf(t, lines, feature.AuditOfInterruptions-1).Find(monday("A001")).Account)
	if want := "A002 unexplained paused 09:01- |"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestAClosureForSomeHoursIsAnInterruption(t *testing.T) {
	s := officetest.NewScript()
	s.State.Machines = machines.State{Office: strings.Repeat("0", 32), Level: 1}
	s.Run("the office opens\nat 9:00\nkiosk issues id-card\nat 9:01\nkiosk issues passport\nat 9:05")

	// The script's times are in UTC, and the plan's zone is an hour ahead.
	warsaw := time.FixedZone("Warsaw", 60*60)
	today := calendar.DateOf(s.State.Queue.Now.Time(), warsaw)
	closure := plan.CalendarEntry{
		ID:     "closure",
		What:   plan.Closed,
		When:   calendar.Between(today, today),
		During: calendar.Span{From: 10*60 + 5, To: 10*60 + 35},
		Who:    plan.Subjects{Services: []plan.ServiceID{"id-card"}},
	}
	do := func(c office.Command) {
		t.Helper()
		if r := s.Do(c).Answer.Refusal; r != nil {
			t.Fatal(r)
		}
	}
	q := &s.State.Queue
	do(queue.SaveEntry{Entry: closure})
	do(queue.Rescheduled(&q.Plan, q.Day, q.Day.Span(warsaw), warsaw)) // as the leader does for today's entries
	s.Run("at 9:10\ndesk 1 calls next\nat 9:20")
	do(queue.RemoveEntry{Entry: "closure", Version: q.Plan.CalendarVersion})

	days := account.Unsealed(&s.State.Queue)
	held := account.Of(days[0].Tickets[0], days, warsaw)
	if got, want := brief(&held), "A002 interrupted interrupted 09:05-09:20 |"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if other := account.Of(days[0].Tickets[1], days, warsaw); len(other.Disruptions) > 0 {
		t.Errorf("the other service has the disruptions %v, want none", other.Disruptions)
	}
}

func TestAlertsAreNamedAndNotQuoted(t *testing.T) {
	s := officetest.NewScript()
	s.State.Machines = machines.State{Office: strings.Repeat("0", 32), Level: 1}
	raise := func(id signage.AlertID, minutes int, isDrill bool) {
		t.Helper()
		c := signage.RaiseAlert{Alert: id, Level: signage.Red, Drill: isDrill, Audience: signage.Audience{Everywhere: true}, Minutes: minutes}
		if err := json.Unmarshal([]byte(`{"pl": "Pożar"}`), &c.Title); err != nil {
			t.Fatal(err)
		}
		if r := s.Do(c).Answer.Refusal; r != nil {
			t.Fatal(r)
		}
	}

	s.Run("the office opens\nat 8:30")
	raise("before", 10, false)
	s.Run("at 9:00\nkiosk issues id-card\nat 9:05")
	raise("ended", 600, false)
	s.Run("at 9:20")
	s.Do(signage.EndAlert{Alert: "ended"})
	s.Run("at 9:30\npause id-card for an unknown time because Pożar\nat 9:31\nresume id-card")
	raise("expired", 4, true)
	s.Run("at 9:50")
	raise("lasting", 600, false)
	s.Run("at 9:55\nA001 gives up at kiosk\nat 10:00")
	raise("after", 10, false)

	days := account.Unsealed(&s.State.Queue)
	a := account.Of(days[0].Tickets[0], days, time.UTC)
	if got, want := brief(&a), "alert 09:05-09:20 interrupted 09:30-09:31 drill 09:31-09:35 alert 09:50- | 09:55 given_up"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if text, _ := json.Marshal(a); strings.Contains(string(text), "Pożar") {
		t.Errorf("the account quotes what staff typed: %s", text)
	}
}

func TestANumberThatWasGivenTwice(t *testing.T) {
	s := shelf(t, "kiosk issues tax;desk 3 cancels B001;at 9:10;kiosk issues tax;kiosk issues tax;kiosk issues tax", 0)
	q := monday("B001")
	q.Nth = 1
	if a := s.Find(q); len(a.Issued) != 2 || a.Account.Issued != a.Issued[1] || a.Account.Phase != queue.Waiting {
		t.Errorf("%+v", a)
	}
}

func TestReportsAreRecordedFromTheirLevel(t *testing.T) {
	const lines = "kiosk issues id-card;desk 1 calls next;hall shows call 1 aloud and speaks it;desk 1 recalls"
	for level, recorded := range map[int]bool{feature.ShownCallHistory - 1: false, feature.ShownCallHistory: true} {
		calls := shelf(t, lines, level).Find(monday("A001")).Account.Calls()
		if calls[0].Recorded != recorded || calls[1].Recorded != recorded || (len(calls[0].Shown) == 1) != recorded || calls[1].Shown != nil {
			t.Errorf("level %d: %+v", level, calls)
		}
	}
}

// Nothing tells an appointment from a preferential ticket, not even the holder's own.
func TestAnAccountKeepsPeopleOut(t *testing.T) {
	s := shelf(t, "kiosk issues id-card needing hearing_loop;at 9:01;kiosk issues id-card preferential needing time_to_walk;at 9:05;desk 1 calls next;"+
		"desk 1 starts;desk 1 parks until called because papers;desk 2 calls next;desk 2 starts;desk 2 transfers A001 to tax with Ewa", 0)
	for _, number := range []string{"A001", "A002"} {
		text, _ := json.Marshal(s.Find(monday(number)))
		for _, word := range []string{"Anna", "Jan", "Ewa", "preferential", "hearing", "walk", "papers"} {
			if strings.Contains(string(text), word) || !strings.Contains(string(text), "started") {
				t.Fatalf("looking for %s in %s", word, text)
			}
		}
	}
}
