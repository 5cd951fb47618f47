package audit

import (
	"testing"

	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/calendar"
	"okienko/office/history"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

func TestARowNamesWhatThePersonDid(t *testing.T) {
	lastDay := calendar.Date{Year: 2026, Month: 12, Day: 31}
	addDog := func(p *plan.Plan) {
		p.Services = append(p.Services, plan.Service{ID: "dog", Department: "tax", Name: plan.Names{PL: "Pies"}, Series: "B", Minutes: 5})
		edit.PlaceService(p, "dog")
	}

	for want, change := range map[string]func(*plan.Plan){
		"Removed | Service: Paszport":                                     func(p *plan.Plan) { edit.RemoveService(p, "passport") },
		"Added | Service: Pies":                                           addDog,
		"Removed | Desk 2":                                                func(p *plan.Plan) { edit.RemoveDesk(p, "d2") },
		"Not offered now | Service: Podatek":                              func(p *plan.Plan) { p.Services[2].Resting = true },
		"Offered again | Service: Wpłata":                                 func(p *plan.Plan) { p.Services[3].Resting = false },
		"Tile on the first page | Service: Paszport":                      func(p *plan.Plan) { edit.PutOnFirstPage(p, "passport") },
		"Tile: Inne sprawy | Service: Podatek":                            func(p *plan.Plan) { edit.PutAmongOthers(p, "tax") },
		"The settings were changed | Service: Podatek, Minutes per visit": func(p *plan.Plan) { p.Services[2].Minutes++ },
		"The settings were changed | Desk 4, Services":                    func(p *plan.Plan) { edit.Serve(p, 3, "tax") },
		"The settings were changed | Service: Pies (added) · Desk 3": func(p *plan.Plan) {
			addDog(p)
			p.Desks[2].Room = "7"
		},
		"Added | Closed: 31.12.2026": func(p *plan.Plan) { // and the oldest is pruned
			p.Hours.Closures = append(p.Hours.Closures[1:], calendar.Closure{Date: lastDay})
		},
		"Removed | Closed: 1.12.2026": func(p *plan.Plan) { p.Hours.Closures = p.Hours.Closures[:19] },
		"Added | Other hours: 7.01.2027–11.01.2027 · Other hours: 13.01.2027": func(p *plan.Plan) {
			for _, n := range []int{7, 8, 11, 13} {
				p.Hours.Special = append(p.Hours.Special, calendar.Special{Date: lastDay.AddDays(n), Hours: calendar.Span{From: 8 * 60, To: 13 * 60}})
			}
		},
		"Added | Somebody is away: 31.12.2026–5.01.2027, Desk 3": func(p *plan.Plan) {
			p.Absences = []plan.Absence{{Desk: "d3", From: lastDay, To: lastDay.AddDays(5)}}
		},
		"Added | Closed: 31.12.2026–5.01.2027, Podatek": func(p *plan.Plan) {
			p.Services[2].Exceptions = []plan.Exception{{From: lastDay, To: lastDay.AddDays(5)}}
		},
		"Added | Other hours: 31.12.2026, Podatek": func(p *plan.Plan) {
			p.Services[2].Exceptions = []plan.Exception{{From: lastDay, To: lastDay, Hours: calendar.Span{From: 8 * 60, To: 13 * 60}}}
		},
		"Added | Somebody is away: 31.12.2026, Desk 3": func(p *plan.Plan) {
			p.Absences = []plan.Absence{{Desk: "d3", From: lastDay, To: lastDay}}
		},
	} {
		before := officetest.Plan()
		for n := 20; n > 0; n-- {
			before.Hours.Closures = append(before.Hours.Closures, calendar.Closure{Date: lastDay.AddDays(-30 * n)})
		}
		before.Services[3].Resting = true
		edit.PutAmongOthers(&before, "pay")
		before.Appointments = []plan.Offer{{ID: "cards", Services: []plan.ServiceID{"id-card", "passport"}, Desks: []plan.DeskID{"d1", "d2"}, WhenOpen: true, Minutes: 15}}

		after := edit.Clone(before)
		after.Revision++
		change(&after)

		s := office.New()
		for i, p := range []plan.Plan{before, after} {
			s.Queue.Traced = nil
			if r := s.Apply(office.Envelope{At: window.Now, Client: "w", Seq: uint64(i + 1), Level: office.Level, Command: queue.AdoptPlan{Plan: p}}).Answer.Refusal; r != nil {
				t.Fatal(r)
			}
		}

		m := knowing()
		m.tell(feed.Update{State: s})
		m = showing(m, audittrail.Search(audittrail.Filter{}, history.Day{Traced: s.Queue.Traced})...)
		cells := m.acts[0].row.Cells
		if got := m.localize(cells[0].Text) + " | " + m.localize(cells[1].Text); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
		if got, all := len(m.facts("Subject")), len(s.Queue.Traced)-1; got != all {
			t.Errorf("%s: the details have %d changes, want all %d", want, got, all)
		}
	}
}
