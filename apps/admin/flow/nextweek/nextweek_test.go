package nextweek

import (
	"bytes"
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/nextweek/nextweektest"
	"okienko/apps/admin/flow/saving"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/statistics/statisticstest"
	"okienko/apps/admin/report"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/staffing"
	"okienko/test/kit/virtual"
)

var gallery = flag.String("gallery", "", "a folder for the printed pages")

// manager sits at the section on Monday, 23 November.
type manager struct {
	*testing.T
	m    Model
	w    section.Env
	s    *office.State
	work []PlanWeek
	sent []Intent // the other intents of the last step
}

func open(t *testing.T, departments int) *manager {
	now := time.Date(2026, 11, 23, 12, 0, 0, 0, time.UTC)
	g := &manager{T: t, m: New(), s: office.New()}
	g.w = section.Env{NavItem: section.NextWeek, Lang: "en", Zone: time.UTC, Now: queue.At(now), IsConnected: true}
	g.w.Forbids = func(interface{ Kind() string }) *queue.Refusal { return nil }
	statisticstest.Town{Departments: departments, Services: departments, Now: now}.Fill(g.s)
	g.s.Queue.Plan.Revision, g.s.Queue.Plan.Name.PL = 1, "Urząd Gminy Lesznowola"
	g.s.Bookings.Bookings = []booking.Booking{{Phase: booking.Cancelled}, {Phase: booking.Booked, At: g.w.Now.Add(8 * 24 * time.Hour)}}
	g.tell(feed.Update{State: g.s, Now: g.w.Now}, section.Open{NavItem: section.NextWeek})
	return g
}

func (g *manager) tell(msgs ...any) {
	for _, msg := range msgs {
		g.m, g.sent = Update(g.m, msg, g.w)
		for _, i := range g.sent {
			if w, is := i.(PlanWeek); is {
				g.work = append(g.work, w)
			}
		}
	}
}

func (g *manager) answer() {
	w := g.work[len(g.work)-1]
	g.tell(WeekPlanned{Number: w.Number, Week: nextweektest.Week(w.Request)})
}

func (g *manager) reads(id, want string) {
	g.Helper()
	if b, _ := g.m.Page(g.w).Block(id); !strings.Contains(g.m.localize(b.Text), want) {
		g.Errorf("%s says %q, not %q", id, g.m.localize(b.Text), want)
	}
}

func TestTheWeekIsThreeSentences(t *testing.T) {
	g := open(t, 2)
	if w := g.work[0]; w.First.String() != "2026-11-30" || len(w.Booked) != 1 {
		t.Errorf("got a request for %s with bookings %v, want 2026-11-30 with one", w.First, w.Booked)
	}
	g.tell(Progress{g.work[0].Number, 40})
	g.reads("why", "40%")
	g.answer()
	g.reads("advice_0", "Citizens’ affairs: open one more desk on Monday, 9:00–12:00.")
	g.reads("advice_1", "That day’s average wait will fall from about 34 to 9 minutes (on past Mondays: 31 minutes).")
	g.reads("advice_2", "Taxes and fees: one desk can close on Friday, 13:00–16:00 (average wait that day: 7 minutes).")
	g.reads("legend", "More people are expected after a day off: Thursday.")
	g.reads("basis", "at most 45 minutes.")
	if got, want := g.cells("week", page.Bad), []string{"34 min (so far 31) !"}; !slices.Equal(got, want) {
		t.Errorf("got the red waits %q, want %q", got, want)
	}
	g.tell(page.Pressed{ID: "print"})
	if len(g.sent) != 1 {
		t.Fatalf("printing gave the intents %v, want one", g.sent)
	}
	g.tell(feed.Answered{Tag: g.sent[0].(feed.Send).Tag})
	p, is := g.sent[0].(saving.Print)
	if !is || len(p.Document.Rota.Rows) != 2 || len(p.Document.Rota.Lead) != 3 {
		t.Fatalf("after the audit trail's answer, got %+v, want a Print of three sentences and two rows", g.sent)
	}
	for row, want := range [][]string{{"9–12: +1", "", "", "9–11: +1", ""}, {"", "", "", "14–16: −1", "13–16: −1"}} {
		if got := builder.Map(p.Document.Rota.Rows[row].Cells, func(c screen.RotaCell) string { return c.Desks }); !slices.Equal(got, want) {
			t.Errorf("the sheet's row %d has the desks %q, want %q", row, got, want)
		}
	}
}

func TestADepartmentThatMissesItsTargetIsNamed(t *testing.T) {
	g := open(t, 3)
	g.answer()
	g.reads("advice_0", "Population register: waits miss the target, and all desks are already open.")
	g.reads("advice_1", "open one more desk")
	if lead := g.m.document().Rota.Lead; lead[0].Key != "nextweek.missed_full" {
		t.Errorf("the sheet begins with %v, want the same sentence", lead[0])
	}
	g.m.week.Departments[2].Desks = []plan.DeskID{"usual", "empty"}
	g.reads("advice_0", "Population register: waits miss the target.")

	g.m.week.Open, g.m.week.Departments[0].Unexplained = staffing.Move{}, true
	if said := i18n.LocalizeAll("en", g.m.advice()); strings.Contains(said, "no more desks") {
		t.Errorf("got %q, want no word that the desks are enough", said)
	}
}

func TestTheTableMarksTheDaysOfADepartmentThatIsNamed(t *testing.T) {
	g := open(t, 3)
	g.answer()
	for _, d := range g.m.week.Departments[1:3] { // only the second of these has missed the target so far
		d.Days[2].Miss = staffing.SmallMiss
	}

	rows := g.m.weekTable().Rows
	if other, named := rows[1].Cells[2].Tone, rows[2].Cells[2].Tone; other == page.Strong || named != page.Strong {
		t.Errorf("got the tones %v and %v, want only the second to be strong", other, named)
	}
}

func TestTheSheetSparesNoDeskOnADayThatMissesTheTarget(t *testing.T) {
	for miss, want := range map[staffing.Miss]string{staffing.NoMiss: "13–16: −1", staffing.SmallMiss: "", staffing.LargeMiss: ""} {
		g := open(t, 2)
		g.answer()
		g.m.week.Departments[1].Days[4].Miss = miss
		if got := g.m.document().Rota.Rows[1].Cells[4].Desks; got != want {
			t.Errorf("with the miss %d, got the desks %q, want %q", miss, got, want)
		}
	}
}

// cells returns the texts of a table that have a tone.
func (g *manager) cells(table string, tone page.Tone) (all []string) {
	b, _ := g.m.Page(g.w).Block(table)
	for _, row := range b.Rows {
		for _, c := range row.Cells {
			if c.Tone == tone {
				all = append(all, g.m.localize(c.Text))
			}
		}
	}
	return all
}

func TestTheWeekNamesTheDeskAndTheDayOff(t *testing.T) {
	g := open(t, 2)
	p := g.work[0].Plan
	p.Desks, p.Hours.Week[time.Saturday] = []plan.Desk{{ID: "seven", Number: 7}}, calendar.Span{From: 8 * 60, To: 12 * 60}
	week := nextweektest.Week(g.work[0].Request)
	week.Open.Desk = "seven"
	g.tell(WeekPlanned{Number: g.work[0].Number, Week: week})
	g.reads("advice_0", "Citizens’ affairs: open desk 7 on Monday, 9:00–12:00.")
	g.reads("basis", "Saturday is a day off.")
}

func TestAWeekWithoutMovesSaysWhy(t *testing.T) {
	g := open(t, 2)
	week := nextweektest.Week(g.work[0].Request)
	week.Open, week.Spare = staffing.Move{}, staffing.Move{}
	g.tell(WeekPlanned{Number: g.work[0].Number, Week: week})
	g.reads("advice_0", "the average wait on Monday") // the printout asks for desks, so nothing says that there are enough
	for _, d := range week.Departments {
		for _, hours := range d.Hours {
			for i, h := range hours {
				hours[i].Needed = min(h.Needed, h.Usual)
			}
		}
	}
	g.reads("advice_0", "no desk is left to open")
	g.reads("advice_1", "Citizens’ affairs: the average wait on Monday will be about 34 minutes (on past Mondays: 31 minutes).")
	g.reads("advice_2", "No desk can be spared")

	g.m.week.Departments[0].Unexplained = true
	g.reads("advice_0", "no more desks than usual")
	g.reads("legend", "does not match the real waits: Citizens’ affairs.")

	g.m.week.Departments[1].Unexplained = true
	if b, found := g.m.Page(g.w).Block("advice_0"); found {
		t.Errorf("with nothing simulated, got the advice %q, want none", g.m.localize(b.Text))
	}
}

func TestTheWeekIsWorkedOutOnlyWhenItIsOutOfDate(t *testing.T) {
	g := open(t, 2)
	g.s.Queue.Plan.Revision++
	g.tell(feed.Update{State: g.s, Now: g.w.Now}, feed.Tick{Now: g.w.Now}, WeekPlanned{Number: g.work[0].Number, Week: staffing.Week{PastDays: 3}})
	g.reads("why", "0%") // the answer to the old plan is dropped
	g.tell(WeekPlanned{Number: g.work[1].Number, Reason: "pastdays.no_answer"}, feed.Tick{Now: g.w.Now})
	g.reads("why", "could not be loaded")
	g.tell(feed.Tick{Now: g.w.Now.Add(retryInterval)})
	g.tell(WeekPlanned{Number: g.work[2].Number, Week: staffing.Week{PastDays: 3}}, feed.Tick{Now: g.w.Now.Add(time.Hour)}, section.Open{NavItem: section.NextWeek})
	g.reads("why", "Working days needed: 10. So far: 3.")
	if len(g.work) != 3 {
		t.Errorf("got %d requests, want 3", len(g.work))
	}
}

func TestTheWeekNeedsTheRightToTheStatistics(t *testing.T) {
	g := open(t, 2)
	g.answer()
	g.w.Forbids = func(interface{ Kind() string }) *queue.Refusal { return &queue.Refusal{Code: office.NoRight} }
	g.tell(page.Pressed{ID: "print"})
	if g.sent != nil {
		t.Errorf("got intents %v, want none", g.sent)
	}
	g.reads("why", "needs the right")
}

func TestTheWeekPrintsOnOnePageUnlessTheOfficeIsLarge(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		for name, departments := range map[string]int{"en": 30, "pl": 9, "uk": 12} {
			g, want := open(t, departments), 1+departments/30
			g.w.Lang = name
			g.answer()
			var pdf bytes.Buffer
			pages := 0
			err := report.PDF(&pdf, g.m.document(), name, time.Now(), func(_, of int) phrase.Text { pages = of; return phrase.Text{} }, func(t phrase.Text) string { return i18n.Localize(name, t) })
			if err == nil && *gallery != "" {
				err = os.WriteFile(filepath.Join(*gallery, "next-week-"+name+".pdf"), pdf.Bytes(), 0o644)
			}
			if err != nil || pages != want {
				t.Errorf("%d departments: got %d pages and error %v, want %d", departments, pages, err, want)
			}
		}
	})
}

func TestAdviceCountsTheBookedLengthAndNothingWithdrawn(t *testing.T) {
	g := open(t, 1)
	at := g.w.Now.Add(8 * 24 * time.Hour)
	g.s.Bookings.Bookings = []booking.Booking{
		{Phase: booking.Booked, At: at, Also: booking.AlsoOf("tax"), Minutes: 45},
		{Phase: booking.Booked, At: at, Withdrawn: true},
	}
	g.tell(feed.Update{State: g.s, Now: g.w.Now}, section.Open{NavItem: section.NextWeek})
	if got := g.work[len(g.work)-1].Booked; len(got) != 1 || got[0].Scope.Minutes != 45 {
		t.Errorf("got %+v, want one appointment of 45 minutes", got)
	}
}
