package flow

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

type entries = []plan.CalendarEntry

var (
	firstDay    = calendar.DateOf(morning.Time(), warsaw)
	forGood     = calendar.Between(firstDay, calendar.Date{})
	noEnd       = calendar.Period{Days: forGood.Days, FurtherNotice: true}
	wholeOffice = plan.Subjects{Office: true}
	oneService  = plan.Subjects{Services: []plan.ServiceID{"a1"}}
)

func between(from, to calendar.TimeOfDay) calendar.Span {
	return calendar.Span{From: from * 60, To: to * 60}
}

// enter saves entries, by default for today and the hall's department, and changes the day as the leader would.
func (s *town) enter(all ...plan.CalendarEntry) {
	s.Helper()
	for i, e := range all {
		e.ID = plan.EntryID(fmt.Sprint("entry", i))
		if e.Who.IsZero() {
			e.Who.Departments = []plan.DepartmentID{"a"}
		}
		if e.When.Days == nil {
			e.When = calendar.Between(firstDay, firstDay)
		}
		s.mustApply(queue.SaveEntry{Entry: e})
	}
	if day, opens := queue.PlannedDay(&s.state.Queue.Plan, firstDay, warsaw); opens {
		s.do(queue.ChangeHours(day))
	} else {
		s.do(queue.CloseDay{})
	}
}

func (s *town) wantGreeting(pattern string) {
	s.Helper()
	b := s.m.Board()
	lines := append(append([]phrase.Text{b.Greeting.Title}, b.Greeting.Lines...), phrase.Literal(b.CalendarNotice))
	if got := plain(i18n.Localize("pl", queuetext.JoinParts("pl", lines...))); !regexp.MustCompile(pattern).MatchString(got) || b.Scene != Closed && len(b.Queues) > 0 {
		s.Errorf("got %q and the rows %v, want %q and none", got, b.Queues, pattern)
	}
}

func TestAnEmptyHallTellsEachEntry(t *testing.T) {
	repairs := plan.Names{PL: "Remont"}
	duty := func(from, to calendar.TimeOfDay) entries {
		return entries{{What: plan.Closed, Who: wholeOffice, Except: oneService, Hours: between(from, to), Sentence: repairs}}
	}
	for want, all := range map[string]entries{
		"^Dyżur · Dziś: nieczynne.*Meldunek, 9:00–14:00.*bilet.*Remont$": duty(9, 14),
		"Dziś: nieczynne.*Meldunek, 13:00–14:00.*jutro.*Remont$":         duty(13, 14),
		"^Zamknięte.* · Nieczynne do odwołania · Remont$":                {{What: plan.Closed, Who: wholeOffice, When: noEnd, Sentence: repairs}},
		"^Zamknięte.* · Nieczynne na stałe · Remont$":                    {{What: plan.Closed, Who: wholeOffice, When: forGood, Sentence: repairs}},
		"^[^·]*· Do odwołania: Meldunki – nieczynne. Remont$":            {{What: plan.Closed, When: noEnd, Sentence: repairs}},
		"· Tylko umówione wizyty ·":                                      {{What: plan.OtherAccess, Access: plan.AppointmentsOnly}},
		"biletom":                                                        {{What: plan.OtherAccess, Who: oneService, Access: plan.AppointmentsOnly}},
		"^Przerwa do 13:00":                                              {{What: plan.Closed, During: between(10, 11)}, {What: plan.Closed, During: between(12, 13)}},
		"biletom[^:]*$":                                                  {{What: plan.OfferedOnly, Who: oneService, When: calendar.Between(firstDay.AddDays(30), firstDay.AddDays(40))}},
	} {
		s := newTown(t)
		s.now = morning.Add(3 * time.Hour)
		s.enter(all...)
		s.wantGreeting(want)
	}
}

func TestTheHallWakesForTicketsBeforeOpening(t *testing.T) {
	s := newTown(t)
	s.state.Queue.Plan.Rules.TicketsBefore = 30
	s.enter(plan.CalendarEntry{What: plan.OtherHours, Who: wholeOffice, Opens: 10 * 60})
	s.wantGreeting("biletom.*Obsługujemy od 10:00")
	id := s.issue("a1")
	s.news()
	if !strings.Contains(plain(s.facts()), "obsługa od 10:00") || !strings.Contains(plain(s.standing(id)), "Obsługujemy od 10:00") {
		t.Errorf("got %q and %q, want when serving begins", s.facts(), s.standing(id))
	}
}

func TestAClosurePromisesNoWait(t *testing.T) {
	for name, c := range map[string]struct {
		entry       plan.CalendarEntry
		row, ticket string
	}{
		"for good":     {plan.CalendarEntry{What: plan.Closed, When: forGood}, "^nieczynne na stałe · zapytaj", "^Nieczynne na stałe · Zapytaj pracownika$"},
		"no end":       {plan.CalendarEntry{What: plan.Closed, When: noEnd}, "^nieczynne do odwołania · zapytaj", "^Nieczynne do odwołania · Zapytaj pracownika$"},
		"today":        {plan.CalendarEntry{What: plan.Closed}, "^czynne od 24 listopada", "^Czynne od 24 listopada"},
		"from now":     {plan.CalendarEntry{What: plan.Closed, During: between(10, 18)}, "^możemy nie zdążyć$", "^Możemy dziś nie zdążyć.*nieznany"},
		"until noon":   {plan.CalendarEntry{What: plan.Closed, During: between(8, 12)}, "^bilety od 12:00$", "Obsługujemy od 12:00"},
		"much later":   {plan.CalendarEntry{What: plan.Closed, During: between(15, 18)}, "^$", "^Zaraz Cię wezwiemy$"},
		"only tickets": {plan.CalendarEntry{What: plan.OtherAccess, Access: plan.AppointmentsOnly}, "^dziś bez nowych", "^Zaraz Cię wezwiemy$"},
		"another":      {plan.CalendarEntry{What: plan.Closed, Who: plan.Subjects{Services: []plan.ServiceID{"a2"}}}, "^$", "^Zaraz Cię wezwiemy$"},
	} {
		s := newTown(t)
		s.now = morning.Add(31 * time.Minute)
		id := s.issue("a1")
		s.enter(c.entry)
		if row, ticket := plain(s.facts()), plain(s.standing(id)); !regexp.MustCompile(c.row).MatchString(row) || !regexp.MustCompile(c.ticket).MatchString(ticket) {
			t.Errorf("%s: got %q and %q, want %q and %q", name, row, ticket, c.row, c.ticket)
		}
	}
}

func TestACallNamesTheRoomOfItsService(t *testing.T) {
	for service, want := range map[plan.ServiceID]string{"a1": "pokój 21, piętro 2, stanowisko 1.", "a2": "A001, pokój piąty.", "b1": "pokój 5, parter"} {
		s := newTown(t)
		desks := s.state.Queue.Plan.Desks
		desks[0].Spoken, desks[4].Room = plan.Names{PL: "pokój piąty"}, "9"
		s.enter(plan.CalendarEntry{What: plan.OtherRoom, Who: oneService, Room: "21", Floor: plan.Names{PL: "piętro 2"}},
			plan.CalendarEntry{What: plan.Away, Who: plan.Subjects{Desks: []plan.DeskID{"d5"}}, StandIns: []plan.DeskID{"d1"}})
		s.issue(service)
		s.news()
		if len(s.m.Board().Queues) == 0 {
			t.Errorf("%s: got no row, want one in the hall of its call", service)
		}
		s.do(queue.CallNext{Desk: "d1"})
		if got := plain(s.m.calls[0].written("pl")); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", service, got, want)
		}
		s.tell(BoardConfigured{Layout: OverDesk, Desk: 5})
		s.news()
		s.wantGreeting("Dziś zapraszamy: pokój 5, parter")
	}
}

func TestADutyOnAFreeDayIsNotCalledOpen(t *testing.T) {
	s := newTown(t)
	s.state.Queue.Plan.Hours.Week[time.Monday] = calendar.Span{}
	s.enter(plan.CalendarEntry{What: plan.OnDuty, Who: oneService, Hours: between(9, 12)})
	s.call("d1")
	s.news()
	s.wantLine("Dziś: nieczynne. Dyżur: Meldunek, 9:00–12:00")
}

func TestABreakNamesOnlyItsOwnReason(t *testing.T) {
	s := newTown(t)
	s.now = morning.Add(3 * time.Hour)
	s.enter(plan.CalendarEntry{What: plan.Closed, During: between(14, 15), Sentence: plan.Names{PL: "Szkolenie"}},
		plan.CalendarEntry{What: plan.Closed, During: between(12, 13), Sentence: plan.Names{PL: "Zebranie"}})
	s.wantGreeting("^Przerwa do 13:00 · Zebranie · Twój")
}

func TestAClosedHallNamesTomorrowsDuty(t *testing.T) {
	s, tomorrow := newTown(t), firstDay.AddDays(1)
	s.enter(plan.CalendarEntry{What: plan.Closed, Who: wholeOffice},
		plan.CalendarEntry{What: plan.Closed, Who: wholeOffice, When: calendar.Between(tomorrow, tomorrow), Except: oneService, Hours: between(9, 12)})
	s.wantGreeting("24 listopada: nieczynne. Dyżur: Meldunek, 9:00–12:00")
}
