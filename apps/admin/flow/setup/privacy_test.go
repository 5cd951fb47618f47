package setup

import (
	"slices"
	"strings"
	"testing"

	"okienko/apps/admin/flow/setup/guide"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

func TestTheFirstOnlineOfferWaitsForTheNotice(t *testing.T) {
	w := newManager(t, town())
	w.edit(func(p *plan.Plan) {
		p.Appointments = []plan.Offer{{ID: "o", Services: []plan.ServiceID{p.Services[0].ID}, Minutes: 30, Hours: p.Hours.Week}}
	})
	w.open("sites")
	w.write("sites[0].address", " Rynek 1 ")
	w.write("sites[0].phone", "22 100 20 30")
	w.write("sites[0].map", "map.example/o'hara")
	w.press(changesID, applyID)
	if len(w.sent) > 0 || w.page().Line.Text.Key != "setup.line_untold" {
		t.Fatalf("got the notice %+v, want that residents are not told all", w.page().Line)
	}
	w.open("privacy")
	w.write("privacy.controller", "Wójt")
	w.write("privacy.officer_email", "iod@")
	w.blur("privacy.officer_email")
	if b, _ := w.page().Block("privacy.officer_email"); b.Error.Key != "problem.not_a_mailbox" {
		t.Errorf("got the fault %+v, want that it is no mailbox", b.Error)
	}
	w.write("privacy.officer_email", "iod@gmina.example")
	w.apply()
	p := &w.office.Queue.Plan
	if s := p.Sites[0]; !p.BooksOnline() || s.Address != "Rynek 1" || s.Map != "https://map.example/o'hara" {
		t.Errorf("got the building %+v, want the typed address and map, and online booking", s)
	}
}

func TestTheExampleBringsNoInventedAddress(t *testing.T) {
	w := newManager(t, plan.Plan{})
	w.m.cfg.Example.Sites[0].Address, w.m.cfg.Example.Privacy.Controller = "Rynek 1", "Wójt"
	w.m.cfg.Example.StatusAddress, w.m.cfg.Office = "https://town.example/t/", "Urząd Gminy Jabłonna"
	w.update(page.Picked{ID: waysID, Row: exampleID})
	w.executeSent(0)
	if p := w.office.Queue.Plan; p.Revision == 0 || p.Sites[0].Address != "" || p.Privacy != (plan.Privacy{Surnames: true}) ||
		p.Sites[0].Name.PL != "Urząd Gminy Jabłonna" || p.StatusAddress != plan.PageToCome {
		t.Errorf("the office has %+v, %+v and %s, want none of the example's addresses", p.Sites, p.Privacy, p.StatusAddress)
	}
}

func TestAStoredOfficeAgreesToSurnamesByATick(t *testing.T) {
	w := newManager(t, town())
	w.open("privacy")
	w.press("privacy.surnames")
	w.wantInReview("Keep a surname")
	w.apply()
	if !w.office.Queue.Plan.Privacy.Surnames {
		t.Error("the consent has not reached the office")
	}
}

func TestANewOfficeTakesSurnames(t *testing.T) {
	w := newManager(t, plan.Plan{})
	w.update(page.Picked{ID: waysID, Row: exampleID})
	w.executeSent(0)
	if p := w.office.Queue.Plan; p.Revision == 0 || !p.Privacy.Surnames {
		t.Errorf("got revision %d with %+v, want surnames", p.Revision, p.Privacy)
	}
	if !(guide.Answers{}).Compose().Privacy.Surnames {
		t.Error("an office that is set up step by step takes no surnames")
	}
}

func TestThePrivacyPageShowsTheNoticeAsItIsTyped(t *testing.T) {
	w := newManager(t, town())
	w.open("privacy")
	w.write("privacy.controller", "Wójt Gminy")
	isController := func(b page.Block) bool { return strings.HasPrefix(b.Text.Literal, "Controller: Wójt Gminy") }
	if !slices.ContainsFunc(w.page().Right, isController) {
		t.Errorf("got %+v, want the notice with the typed controller", w.page().Right)
	}
}
