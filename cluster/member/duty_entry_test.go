package member_test

import (
	"fmt"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/suite"
)

func TestAnEntryFromADeskClosesAndReopensToday(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	t.Parallel()
	o := clustertest.PrepareRoles(t, officetest.Plan(func(p *plan.Plan) {
		p.Zone = fmt.Sprintf("Etc/GMT%+d", time.Now().UTC().Hour()-12) // where it is noon
		for day := range p.Hours.Week {
			p.Hours.Week[day] = calendar.Span{From: 8 * 60, To: 18 * 60}
		}
	}), machines.Admin, machines.Desk)
	o.Start("m1")
	o.Start("m2")
	desk := clustertest.Watch(t, cluster.ClientConfig{Identity: o.Identity("m2"), Members: o.Members})
	untilTickets := func(given bool) {
		desk.Until(fmt.Sprint("tickets are given: ", given), func(s *office.State) bool {
			return s.Machines.Level == office.Level && given == (s.Queue.Refuses("id-card", queue.At(time.Now())) == nil)
		})
	}
	untilTickets(true)
	day := desk.State().Queue.Day
	today, _ := calendar.ParseDate(day.Date)
	for _, id := range []plan.EntryID{"by-plan", "by-hand"} {
		desk.Must(queue.SaveEntry{Entry: plan.CalendarEntry{
			ID: id, What: plan.Closed, When: calendar.Between(today, today), Who: plan.Subjects{Departments: []plan.DepartmentID{"civil", "tax", "cash"}},
		}})
		untilTickets(false)
		saved, _ := desk.State().Queue.Plan.Entry(id)
		desk.Must(queue.RemoveEntry{Entry: id, Version: saved.Version})
		untilTickets(true)
		desk.Must(clustertest.Issue())
		desk.Must(queue.ChangeHours{Date: day.Date, Opens: day.Opens, Closes: day.Closes.Add(time.Hour)})
	}
}

func TestAnEditorsComputerLearnsOfClosuresButNotOfAbsences(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	t.Parallel()
	_, w, editor := withEditor(t)
	day := calendar.DateOf(time.Now(), time.UTC).AddDays(7)
	when := calendar.Between(day, day)
	w.Must(queue.SaveEntry{Entry: plan.CalendarEntry{ID: "leave", What: plan.Away, When: when, Who: plan.Subjects{Desks: []plan.DeskID{"d1"}}}})
	w.Must(queue.SaveEntry{Entry: plan.CalendarEntry{ID: "off", What: plan.Closed, When: when, Who: plan.Subjects{Office: true}}})
	editor.Until("it has the closure alone", func(s *office.State) bool {
		entries := s.Queue.Plan.Calendar
		return len(entries) == 1 && entries[0].ID == "off"
	})
}
