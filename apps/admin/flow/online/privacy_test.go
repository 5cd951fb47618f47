package online

import (
	"testing"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/remote"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

func (g *manager) adopts(change func(*plan.Plan)) {
	g.t.Helper()
	p := g.s.Queue.Plan
	p.Revision, p.Sites = p.Revision+1, []plan.Site{p.Sites[0]}
	change(&p)
	if a := g.give(queue.AdoptPlan{Plan: p}); a.Refusal != nil {
		g.t.Fatal(a.Refusal)
	}
}

func offering(p *plan.Plan) {
	p.Appointments = []plan.Offer{{ID: "o", Services: []plan.ServiceID{p.Services[0].ID}, Minutes: 15, Hours: calendar.Week{1: {From: 480, To: 600}}}}
}

func addressed(p *plan.Plan) { p.Sites[0].Address, p.Sites[0].Phone = "Rynek 1", "19115" }

func noticed(p *plan.Plan) {
	p.Privacy = plan.Privacy{Controller: "Wójt", OfficerEmail: "iod@gmina.example"}
}

func TestAnOfficeThatBooksIsWarnedAndLedToWhatIsMissing(t *testing.T) {
	g := at(t, privacyStep, served, remote.ProbeResult{})
	g.shows("cannot start without it")
	g.adopts(offering)
	if len(g.m.Warnings(g.w)) != 1 {
		t.Errorf("got the alarms %v, want one", g.m.Warnings(g.w))
	}
	for _, step := range []struct {
		shows string
		leads any
		mend  func(*plan.Plan)
	}{
		{"Address\nmissing (Ratusz)\nTelephone for residents\nmissing (Ratusz)\nData controller", section.Open{NavItem: section.Departments, Item: "sites/house"}, addressed},
		{"Data controller\nmissing (Privacy notice)\nE-mail of the data protection officer", section.Open{NavItem: section.Settings, Item: "privacy"}, noticed},
		{"Pages and mail give the address", Browse{"https://queue.example.pl/privacy?lang=en"}, noticed},
	} {
		g.shows(step.shows)
		g.press(nextID)
		if g.last() != step.leads {
			t.Errorf("%q leads to %+v, want %+v", step.shows, g.last(), step.leads)
		}
		g.adopts(step.mend)
	}
	if g.m.Warnings(g.w) != nil {
		t.Errorf("got the alarms %v, want none", g.m.Warnings(g.w))
	}
}

func TestAWebAddressStartsBookingOnlyWithTheNotice(t *testing.T) {
	g := at(t, addressStep, served, remote.ProbeResult{})
	g.adopts(func(p *plan.Plan) { offering(p); p.StatusAddress = plan.PageToCome })
	g.write(webAddressID, "kolejka.example.pl")
	g.does(nextID)
	if g.s.Queue.Plan.BooksOnline() {
		t.Fatal("booking has started without the privacy notice")
	}
	g.shows("First finish the step “Contact and privacy”")
	g.adopts(addressed)
	g.adopts(noticed)
	g.does(nextID)
	if !g.s.Queue.Plan.BooksOnline() {
		t.Error("booking has not started")
	}
}

func TestWhatIsTypedButNotAppliedIsNotAskedForAgain(t *testing.T) {
	g := at(t, privacyStep, served, remote.ProbeResult{})
	draft, notice := g.s.Queue.Plan, section.Open{NavItem: section.Settings, Item: "privacy"}
	draft.Sites = []plan.Site{draft.Sites[0]}
	addressed(&draft)
	g.m = g.m.WithDraft(&draft)
	g.shows("Telephone for residents\ntyped, not yet applied\nData controller\nmissing")
	g.press(nextID)
	if g.last() != notice {
		t.Errorf("with the address typed, the button leads to %+v, want %+v", g.last(), notice)
	}
	noticed(&draft)
	g.shows("Data controller\ntyped, not yet applied")
	g.press(nextID)
	if g.last() != notice {
		t.Errorf("with all typed, the button leads to %+v, want %+v", g.last(), notice)
	}
}
