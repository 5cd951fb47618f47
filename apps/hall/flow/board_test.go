package flow

import (
	"math"
	"reflect"
	"testing"
	"time"

	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
	"okienko/widgets/fonts"
)

func TestScenes(t *testing.T) {
	s := newTown(t)
	is := func(want Scene) {
		t.Helper()
		if got := s.m.Board().Scene; got != want {
			t.Errorf("scene %s, want %s", got, want)
		}
	}
	is(Starting)
	s.news()
	is(Welcome)
	s.call("d1")
	s.news()
	is(Calling)
	s.mustApply(queue.StartServing{Desk: "d1"})
	s.now = morning.Add(9 * time.Hour)
	s.news()
	is(Calling) // after closing, but somebody is still being served
	s.mustApply(queue.FinishServing{Desk: "d1"})
	s.news()
	is(Closed)
}

// Nobody is sent to a desk that has closed.
func TestTheCloseOfTheDayEndsACall(t *testing.T) {
	s := newTown(t)
	s.news()
	s.call("d1")
	s.news()
	s.mustApply(queue.CloseDay{})
	s.news()
	if b := s.m.Board(); b.Scene != Closed || len(b.Calls) > 0 {
		t.Errorf("scene %s with %+v, want Closed without calls", b.Scene, b.Calls)
	}
}

func TestClosedSaysWhenItOpens(t *testing.T) {
	at := func(day, hour int) queue.Moment {
		return queue.At(time.Date(2026, 11, day, hour, 0, 0, 0, warsaw))
	}
	for _, c := range []struct {
		name  string
		now   queue.Moment
		lines []phrase.Text
		opens time.Time
	}{
		{"this morning", at(24, 7), []phrase.Text{phrase.T("hall.opens_today", "Time", "8:00")}, time.Time{}},
		{"tomorrow", at(23, 20), []phrase.Text{phrase.T("hall.opens_tomorrow", "Time", "8:00")}, time.Time{}},
		{"after the weekend", at(28, 12), nil, time.Date(2026, 11, 30, 9, 30, 0, 0, warsaw)},
		{"a holiday", at(11, 12), []phrase.Text{phrase.T("holiday.independence_day"), phrase.T("hall.opens_tomorrow", "Time", "8:00")}, time.Time{}},
		{"closed this once", at(26, 12), []phrase.Text{phrase.Literal("Awaria wody"), phrase.T("hall.opens_tomorrow", "Time", "8:00")}, time.Time{}},
	} {
		s := newTown(t)
		s.mustApply(queue.CloseDay{})
		s.state.Queue.Plan.Hours.Closures = []calendar.Closure{{Date: calendar.Date{Year: 2026, Month: 11, Day: 26}, Reason: "Awaria wody"}}
		s.now = c.now
		s.news()
		g := s.m.Board().Greeting
		if !reflect.DeepEqual(g.Lines, c.lines) || !g.Opens.Equal(c.opens) {
			t.Errorf("%s: %+v, opens %v", c.name, g.Lines, g.Opens)
		}
	}
}

// A display without an office file gets the time zone from the updates.
func TestTheClockIsThatOfTheOffice(t *testing.T) {
	s := newTown(t)
	s.tell(feed.Update{State: s.state, Now: s.now, Zone: mustLoad("Atlantic/Azores")})
	s.news()
	if at := s.m.Board().Minute; at.Hour() != 7 || at.Minute() != 30 {
		t.Errorf("it is %v, want 7:30", at)
	}
}

// A display in another building shows that building's hours.
func TestClosedSaysTheHoursOfItsBuilding(t *testing.T) {
	s := newTown(t)
	s.mustApply(queue.CloseDay{})
	week, err := calendar.ParseWeek(map[time.Weekday]string{time.Tuesday: "10:00-12:00"})
	if err != nil {
		t.Fatal(err)
	}
	s.state.Queue.Plan.Sites[0].Hours = calendar.Calendar{Week: week}
	s.now = queue.At(time.Date(2026, 11, 23, 20, 0, 0, 0, warsaw))
	s.news()
	g := s.m.Board().Greeting
	if want := []phrase.Text{phrase.T("hall.opens_tomorrow", "Time", "10:00")}; !reflect.DeepEqual(g.Lines, want) {
		t.Errorf("%+v, want %+v", g.Lines, want)
	}
	if g.Week[0].Span != "" || g.Week[1].Span != "10:00–12:00" {
		t.Errorf("the week is %+v, want the first day closed and the second 10:00–12:00", g.Week)
	}
}

// TestClosedShowsTheNextDays: in a week with holidays the usual hours would be wrong.
func TestClosedShowsTheNextDays(t *testing.T) {
	s := newTown(t)
	s.mustApply(queue.CloseDay{})
	s.now = queue.At(time.Date(2026, 12, 19, 20, 0, 0, 0, warsaw))
	s.news()
	week := s.m.Board().Greeting.Week
	if day := week[4]; day.Date.Day() != 23 || day.Span != "8:00–16:00" {
		t.Errorf("the day before Christmas Eve: %+v, want 8:00–16:00 on the 23rd", day)
	}
	if day := week[5]; day.Date.Day() != 24 || day.Span != "" || day.Reason.Key != "holiday.christmas_eve" {
		t.Errorf("Christmas Eve: %+v, want closed for the holiday", day)
	}
}

func TestNotCurrent(t *testing.T) {
	s := newTown(t)
	lost := feed.Contact{Since: queue.At(time.Date(2026, 11, 23, 9, 41, 30, 0, warsaw))}
	s.tell(feed.Contact{Current: true})
	s.tell(lost)
	if s.m.Board().Stale.IsOn() {
		t.Error("got a stale board before the first news, want no warning")
	}
	s.news()
	s.call("d1")
	s.news()
	s.tell(feed.Contact{Current: true})
	s.m.now = lost.Since
	s.tell(lost)
	s.m = s.at(lost.Since.Add(4 * time.Second))
	if b := s.m.Board(); b.Stale.IsOn() || !first(b).Lit || len(b.Problems) > 0 {
		t.Errorf("after four seconds the board is %+v, want it current", b.Stale)
	}
	s.m = s.at(lost.Since.Add(6 * time.Second))
	if b := s.m.Board(); b.Stale.Title.Key != "hall.reconnecting" || !b.Stale.Advice.Empty() || b.Stale.AsOf.With["Time"] != "9:41" {
		t.Errorf("after six seconds it says %+v, want hall.reconnecting as of 9:41", b.Stale)
	}
	s.m = s.at(lost.Since.Add(31 * time.Second))
	b := s.m.Board()
	if b.Stale.Title.Key != "hall.aloud" || b.Stale.AsOf.With["Time"] != "9:41" || b.Stale.Advice.Empty() || first(b).Number != "A001" || first(b).Lit {
		t.Errorf("the last number stays, dark and marked: %+v, %+v", b.Stale, first(b))
	}
	s.tell(feed.Contact{Since: lost.Since.Add(time.Second)}) // duplicate
	if got := s.m.Board().Stale.Title.Key; got != "hall.aloud" {
		t.Errorf("what is said again begins anew: %s, want %q", got, "hall.aloud")
	}
	if len(b.Problems) == 0 {
		t.Error("the status says that it is connected")
	}
	s.tell(feed.Contact{Current: true})
	if b := s.m.Board(); b.Stale.IsOn() || !first(b).Lit {
		t.Errorf("with contact back the board is %+v, want it current and lit", b)
	}
}

func TestALongOutageHidesTheWaits(t *testing.T) {
	for _, layout := range []Layout{WholeHall, NextTen} {
		s := layoutTown(t, layout, 0)
		s.issue("a1")
		s.news()
		s.tell(feed.Contact{Current: true})
		s.tell(feed.Contact{Since: s.now})
		for after, want := range map[time.Duration]bool{callAloudAfter - time.Second: true, callAloudAfter: false} {
			if b := s.at(s.now.Add(after)).Board(); len(b.Queues)+len(b.Upcoming) > 0 != want || b.Stale.IsLong() == want {
				t.Errorf("%q after %v shows %+v and %+v", layout, after, b.Queues, b.Upcoming)
			}
		}
	}
}

// at returns the model with only its clock advanced to now.
func (s *town) at(now queue.Moment) Model {
	m, _ := Update(s.m, feed.Tick{Now: now})
	return m
}

// At night members are switched off; that is no reason to warn anybody.
func TestNoWarningAtNight(t *testing.T) {
	s := newTown(t)
	s.mustApply(queue.CloseDay{})
	s.news()
	s.tell(feed.Contact{Since: s.now})
	for hour, want := range map[int]bool{19: false, 31: false, 32: true} {
		s.m.now = queue.At(time.Date(2026, 11, 23, hour-1, 59, 0, 0, warsaw).Add(time.Minute))
		if got := s.m.Board().Stale.IsOn(); got != want {
			t.Errorf("hour %d: warning %v, want %v", hour, got, want)
		}
	}
}

func TestQueues(t *testing.T) {
	s := newTown(t)
	for range 12 {
		s.issue("a1")
	}
	s.news()
	if q := s.m.Board().Queues[0]; q.Letters != "A" || q.Name != "Meldunki" || s.facts() != "" {
		t.Errorf("the queue is %+v, want A, Meldunki, and no wait", q)
	}
	for _, d := range s.state.Queue.Plan.Desks[:4] {
		s.mustApply(queue.LeaveDesk{Desk: d.ID})
	}
	s.news()
	if q := s.m.Board().Queues[0]; s.facts() != "nikt nie przyjmuje · zapytaj pracownika" {
		t.Errorf("nobody serves, and the board says %+v", q)
	}
}

// A service that no desk serves changes nothing on the board, and a department that has
// no other is not on it.
func TestAServiceWithoutADeskIsLeftOut(t *testing.T) {
	s := newTown(t)
	s.issue("a1")
	s.news()
	before := s.m.Board().Queues
	p := edit.Clone(s.state.Queue.Plan)
	p.Revision++
	p.Services = append(p.Services, plan.Service{ID: "new", Department: p.Services[0].Department, Series: "B", Minutes: 10, Name: plan.Names{PL: "Nowa"}})
	s.mustApply(queue.AdoptPlan{Plan: p})
	s.news()
	if after := s.m.Board().Queues; !reflect.DeepEqual(before, after) {
		t.Errorf("got  %+v\nwant %+v", after, before)
	}
	p = edit.Clone(p)
	p.Revision++
	for i := range p.Services {
		if p.Services[i].ID != "new" {
			p.Services[i].Department = p.Departments[1].ID
		}
	}
	s.mustApply(queue.AdoptPlan{Plan: p})
	s.news()
	for _, q := range s.m.Board().Queues {
		if q.Name == before[0].Name {
			t.Errorf("there is a queue that nobody serves: %+v", q)
		}
	}
}

func TestLanguages(t *testing.T) {
	for i, l := range i18n.Languages {
		if languages[i] != l.Code {
			t.Errorf("the catalogue has %s at place %d", l.Code, i)
		}
	}
	m := New(Config{Lang: "xx"})
	for _, want := range []string{"pl", "en", "uk", "pl"} {
		if m.Board().Lang != want {
			t.Errorf("language %s, want %s", m.Board().Lang, want)
		}
		m, _ = Update(m, NextLanguage{})
	}
	m, _ = Update(m, LanguageChosen{"uk"})
	if m.Board().Lang != "uk" {
		t.Error("a language can be chosen")
	}
}

func TestTroublesAreShown(t *testing.T) {
	m, _ := Update(New(hallConfig), feed.Contact{Current: true, ClockOff: -3 * time.Minute, Trouble: feed.DiskFull})
	if list := m.Board().Problems; len(list) != 3 || list[1].Key != "hall.clock_wrong" || list[2].Key != "trouble.disk_full" {
		t.Errorf("%+v, want three faults, ending with the clock and the disk", list)
	}
}

// Early warnings are for staff, not for the public.
func TestAHallHidesDiskWarnings(t *testing.T) {
	m, _ := Update(New(hallConfig), feed.Contact{Current: true, Trouble: feed.DiskScarce})
	for _, s := range m.Board().Problems {
		if s.Key == "trouble.disk_scarce" {
			t.Error("got trouble.disk_scarce among the faults, want it left out")
		}
	}
}

// R5, with the measures of docs: 135 pixels at 5 m of a 55-inch screen.
func TestLegible(t *testing.T) {
	if capShare != fonts.CapHeight {
		t.Error("the typeface has another height of capitals")
	}
	for _, c := range []struct{ inches, metres, want float64 }{
		{32, 5, 237}, {43, 5, 177}, {55, 5, 138}, {32, 8, 380}, {43, 8, 282}, {55, 8, 221}, {32, 10, 474}, {43, 10, 353}, {55, 10, 276},
	} {
		got := Config{Diagonal: c.inches, Distance: c.metres * 1000, Width: 1920, Height: 1080}.legibleSize()
		if math.Abs(float64(got)-c.want) > 1 {
			t.Errorf("%v inches at %v m: %.1f pixels, want %.0f", c.inches, c.metres, got, c.want)
		}
	}
	if (Config{Width: 1920, Height: 1080}).legibleSize() != 0 {
		t.Error("nothing is known of an unmeasured screen")
	}
}

// A board changes only when something on it does.
func TestAStillBoardStaysEqual(t *testing.T) {
	s := newTown(t)
	s.news()
	s.pass(time.Second)
	before := s.m.Board()
	s.pass(30 * time.Second)
	s.news()
	if after := s.m.Board(); !reflect.DeepEqual(before, after) {
		t.Errorf("got\n%+v\nwant the same as\n%+v", before, after)
	}
}

func TestUpdateIsPure(t *testing.T) {
	s := newTown(t)
	s.news()
	for _, d := range s.state.Queue.Plan.Desks[:4] {
		s.call(d.ID)
	}
	s.news()
	old := s.m
	before := old.Board()
	s.mustApply(queue.Undo{Desk: "d1"})
	s.mustApply(queue.Undo{Desk: "d4"})
	s.news()
	s.pass(time.Minute)
	if !reflect.DeepEqual(before, old.Board()) {
		t.Error("the older model has changed")
	}
}

// Until the first update, a display has only its local clock.
func TestAClockThatWasAhead(t *testing.T) {
	s := newTown(t)
	s.tell(feed.Tick{Now: morning.Add(3 * time.Hour)})
	s.call("d1")
	s.news()
	if got := s.m.Board(); !got.Minute.Equal(morning.Time()) || first(got).Number == "" {
		t.Errorf("at %v it shows %v, %q", morning.Time(), got.Minute, first(got).Number)
	}
}

// A department that gives no more tickets today says so, and its hall closes once nobody
// is left there.
func TestADepartmentIsClosedEarly(t *testing.T) {
	s := newTown(t)
	s.issue("b1") // in another hall
	s.issue("a1")
	s.now = s.now.Add(time.Hour)
	for _, id := range []plan.ServiceID{"a1", "a2"} {
		s.mustApply(queue.StopService{Service: id})
	}
	s.now = s.now.Add(time.Minute)
	s.news()
	if b := s.m.Board(); b.Scene != Welcome || s.facts() != "dziś bez nowych biletów" {
		t.Errorf("scene %s, queue %+v, want Welcome, without new tickets", b.Scene, b.Queues[0])
	}
	s.mustApply(queue.CallNext{Desk: "d1"})
	s.mustApply(queue.StartServing{Desk: "d1"})
	s.mustApply(queue.FinishServing{Desk: "d1"})
	s.news()
	s.pass(time.Minute)
	if b := s.m.Board(); b.Scene != Closed || b.Greeting.Week[0].Span != "9:30–10:30" || b.Greeting.Lines[0].With["Time"] != "10:30" {
		t.Errorf("scene %s, today %+v: %+v, want Closed at 10:30", b.Scene, b.Greeting.Week[0], b.Greeting.Lines)
	}
	s.mustApply(queue.ResumeService{Service: "a1"})
	s.news()
	if got := s.m.Board().Scene; got == Closed {
		t.Error("it is open again")
	}
}

func TestAnEmptyHallNamesTheEndOfTheMiddayBreak(t *testing.T) {
	s := newTown(t)
	s.now = queue.At(time.Date(2026, 11, 23, 12, 0, 0, 0, warsaw))
	day := s.state.Queue.Day.Again()
	day.Break = queue.Interval{From: s.now, To: s.now.Add(time.Hour)}
	s.mustApply(queue.ChangeHours(day))
	for _, want := range []phrase.Text{phrase.T("answer.whole.break_until", "Time", "13:00"), phrase.T("hall.welcome")} {
		s.news()
		if got := s.m.Board().Greeting.Title; !reflect.DeepEqual(got, want) {
			t.Errorf("%v, want %v", got, want)
		}
		s.now = day.Break.To
	}
}

func TestSomebodySentOnIsNotShownAsAbsent(t *testing.T) {
	for _, before := range []queue.Command{queue.PassTime{}, queue.ContinueWith{Desk: "d1", Service: "a2"}} {
		s := newTown(t)
		id := s.issue("a1")
		for _, c := range []queue.Command{
			queue.CallNext{Desk: "d1"}, queue.StartServing{Desk: "d1"}, before, queue.TransferTicket{Desk: "d1", Ticket: id, Service: "b1"},
		} {
			s.mustApply(c)
			s.news()
		}
		if got := s.rows(); got != "" {
			t.Errorf("after %s the board has %q, want no row", before.Kind(), got)
		}
	}
}
