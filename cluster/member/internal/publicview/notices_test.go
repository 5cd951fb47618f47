package publicview

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"okienko/cluster"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

var oneTicket = queue.IssueTicket{
	Ticket: "0123456789abcdef0123456789abcdef", Service: "id-card", Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "pl", Place: "kiosk",
}

// hang puts an item on the web of the office itself.
func (m *member) hang(id signage.ItemID, kind signage.Kind, schedule signage.Schedule) {
	edition := signage.Edition{
		Content:  signage.Content{Kind: kind, Title: signage.Text{PL: string(id)}},
		Audience: signage.Audience{Web: []plan.UnitID{""}}, Schedule: schedule,
	}
	m.Read(func(s *office.State) {
		s.Signage.WebUnits = []plan.UnitID{""}
		s.Signage.Items = append(s.Signage.Items, signage.Item{ID: id, Revision: 1, Version: signage.Version{Phase: signage.Published, Live: &edition}})
	})
}

func (m *member) ask(t *testing.T, q cluster.PublicQuestion) (told cluster.Public) {
	t.Helper()
	if err := m.Answer(t.Context(), web, cluster.AboutPublic, q, &told); err != nil {
		t.Fatal(err)
	}
	return told
}

func (m *member) viewWithNotices(t *testing.T, known cluster.Public) cluster.Public {
	t.Helper()
	return m.ask(t, cluster.PublicQuestion{PublicVersion: known.Version, WithNotices: true})
}

func wantNotices(t *testing.T, told cluster.Public, want ...signage.ItemID) {
	t.Helper()
	if told.Notices == nil {
		t.Fatalf("no notices were sent, want %v", want)
	}
	var got []signage.ItemID
	for _, unit := range told.Notices.Units {
		for _, n := range unit.Items {
			got = append(got, n.ID)
		}
	}
	if !slices.Equal(got, want) {
		t.Errorf("the notices are %v, want %v", got, want)
	}
}

func TestAnAskerThatWantsNoNoticesNeitherGetsThemNorIsWokenByThem(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := start(t)
		m.hang("water", signage.Notice, signage.Schedule{})
		wantNotices(t, m.viewWithNotices(t, cluster.Public{}), "water")
		told := m.view(t, cluster.Public{})
		if told.Notices != nil || told.Version.Notices != "" {
			t.Fatalf("it gets %+v, version %q", told.Notices, told.Version.Notices)
		}
		for told.Live != nil { // until nothing changes
			told = m.view(t, told)
		}
		m.hang("fair", signage.Notice, signage.Schedule{})
		began := time.Now()
		told = m.view(t, told)
		if told.Notices != nil || time.Since(began) < cluster.PublicPoll {
			t.Errorf("after %v it gets %+v", time.Since(began), told.Notices)
		}
	})
}

func TestATicketDoesNotComputeTheNoticesAgain(t *testing.T) {
	m := start(t)
	m.hang("water", signage.Notice, signage.Schedule{})
	m.hang("hours", signage.Hours, signage.Schedule{})
	p := newPublisher(m, Config{})
	p.updateNotices()
	before := p.notices.body
	for _, c := range []office.Command{oneTicket, queue.TakeDesk{Desk: "d1", Clerk: "Anna"}, queue.CallNext{Desk: "d1"}} {
		m.apply(t, c)
		p.updateNotices()
		if &p.notices.body[0] != &before[0] {
			t.Fatalf("%s has computed them again", c.Kind())
		}
	}
}

func TestTheStartAndEndOfAnItemReachTheAskerWithoutACommand(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := start(t)
		from := queue.At(m.Now().Add(time.Minute))
		until := from.Add(time.Minute)
		m.hang("water", signage.Notice, signage.Schedule{From: from, Until: until})
		told := m.viewWithNotices(t, cluster.Public{})
		wantNotices(t, told)
		nextChange := func(due queue.Moment) {
			told = m.viewWithNotices(t, told)
			for told.Notices == nil && told.At < due {
				told = m.viewWithNotices(t, told)
			}
			if told.At < due || told.At.Since(due) > cluster.PublicPoll {
				t.Errorf("the change came %v after its time", told.At.Since(due))
			}
		}
		nextChange(from)
		wantNotices(t, told, "water")
		nextChange(until)
		wantNotices(t, told)
	})
}

func TestANoticeOfHoursFollowsTheCalendarAndAnEarlyClose(t *testing.T) {
	m := start(t)
	week := calendar.Week{}
	for day := range week {
		week[day] = calendar.Span{From: 8 * 60, To: 16 * 60}
	}
	m.Read(func(s *office.State) { s.Queue.Plan.Hours.Week = week })
	m.hang("hours", signage.Hours, signage.Schedule{})
	hoursIn := func(days int) calendar.Span {
		return m.viewWithNotices(t, cluster.Public{}).Notices.Units[0].Items[0].Days[days].Hours
	}
	today := hoursIn(0)
	if !hoursIn(1).Valid() {
		t.Fatal("the office is closed tomorrow anyway")
	}
	m.Read(func(s *office.State) {
		date := s.Queue.Days(s.Queue.Now, time.UTC).Today.Date.AddDays(1)
		s.Queue.Plan.Calendar = []plan.CalendarEntry{{ID: "off", What: plan.Closed, Who: plan.Subjects{Office: true}, When: calendar.Between(date, date)}}
		s.Queue.Plan.CalendarVersion++
	})
	if got := hoursIn(1); got.Valid() {
		t.Errorf("a closed day has the hours %v", got)
	}
	m.apply(t, queue.CloseDay{})
	if got := hoursIn(0); got.To >= today.To {
		t.Errorf("after an early close today's hours are %v, and were %v", got, today)
	}
}

func TestTheLastKnownNoticesAreAsOldAsTheLastCommand(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := start(t)
		m.hang("water", signage.Notice, signage.Schedule{})
		heard := m.viewWithNotices(t, cluster.Public{}).At
		m.CutOff.Store(true)
		time.Sleep(2 * time.Hour)
		told := m.ask(t, cluster.PublicQuestion{LastKnown: true, WithNotices: true})
		wantNotices(t, told, "water")
		if told.At > heard {
			t.Errorf("they pass for %v newer than the last contact", told.At.Since(heard))
		}
	})
}
