package online

import (
	"testing"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/remote"
	"okienko/internal/ui/page"
)

func TestNothingIsOrderedWithoutConsent(t *testing.T) {
	g := at(t, certificateStep, fresh, unanswered)
	g.press(nextID)
	if g.sent != nil {
		t.Fatalf("without consent: got the intents %+v, want none", g.sent)
	}
	g.shows("accept the terms")
	g.press(consentID)
	g.press(nextID)
	if s := g.last().(ChangeSettings).Serving; s.Listen != ":443" || !s.HTTPS || s.Automatic != (remote.AutoCert{Name: "queue.example.pl", HTTP: ":80"}) {
		t.Errorf("got the settings %+v, want HTTPS on :443 with an automatic certificate", s)
	}
}

func TestNoOrderIsProposedForAnAddressWithoutAName(t *testing.T) {
	g := at(t, certificateStep, fresh, unanswered)
	g.m.plan.StatusAddress = "https://10.0.0.8/t/"
	if g.m.httpsMethod() != ownCertificate {
		t.Errorf("got way %d, want an own certificate", g.m.httpsMethod())
	}
}

func TestTheChecklistFollowsAnOrder(t *testing.T) {
	short := remote.ProbeResult{Certificate: remote.Certificate{Ends: noon.Time().AddDate(0, 0, 5)}}
	failed := remote.AutoCertStatus{HasCertificate: true, Problem: remote.Problem{Key: "acme.ports"}, Next: noon.Time().Add(time.Hour)}
	for _, c := range []struct {
		name     string
		ordering remote.AutoCertStatus
		visit    remote.ProbeResult
		want     state
		says     string
	}{
		{"queue.example.pl", remote.AutoCertStatus{}, unanswered, underWay, "Ordering a certificate"},
		{"queue.example.pl", remote.AutoCertStatus{HasCertificate: true}, short, working, "renews by itself"},
		{"queue.example.pl", remote.AutoCertStatus{HasCertificate: true, NoHTTP: "in use"}, short, working, "Port 80 cannot be opened"},
		{"queue.example.pl", failed, short, failing, "Next attempt: 23.11.2026 at 13:00"},
		{"old.example.pl", remote.AutoCertStatus{HasCertificate: true}, short, failing, "previous address"},
	} {
		r := served
		r.Serving.Automatic.Name, r.Ordering = c.name, c.ordering
		g := at(t, certificateStep, r, c.visit)
		g.shows(c.says)
		if g.m.shownVerdict().state != c.want {
			t.Errorf("%q: got the verdict %v, want the state %v", c.says, g.m.shownVerdict(), c.want)
		}
	}
}

func TestEachHallAndDeskHasItsBoardsCode(t *testing.T) {
	g := at(t, computerStep, served, remote.ProbeResult{})
	g.press(boardsID)
	g.shows("https://queue.example.pl/tv/ground")
	g.tell(page.Picked{ID: boardsID, Row: "3"})
	if code, _ := g.page().Block("qr"); code.Value != "https://queue.example.pl/tv/3" {
		t.Errorf("the code holds %q, want the address of desk 3's board", code.Value)
	}
	g = open(t)
	g.tell(section.Open{Item: boardsID})
	g.shows("Web computer")
}

// Escape, the path and the sidebar all leave a page by its Back button.
func TestTheBoardsPageCanBeLeft(t *testing.T) {
	for _, g := range []*manager{open(t), at(t, computerStep, served, remote.ProbeResult{})} {
		g.press(boardsID)
		for _, item := range g.page().Items() {
			if item.Value == page.BackKey {
				g.press(item.ID)
			}
		}
		if g.page().Breadcrumbs != nil {
			t.Error("no button leads back to the checklist")
		}
	}
}
