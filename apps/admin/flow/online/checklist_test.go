package online

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/status/remote"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

var served = remote.WebReport{
	Serving: remote.ListenSettings{Listen: ":443", HTTPS: true}, Chosen: true, File: "machine.yaml",
	Statement: remote.Statement{Contact: "Sekretariat", Email: "a@gmina.example", Phone: "22 000 00 00", Published: "2026-01-05"},
}

var fresh = remote.WebReport{Serving: remote.ListenSettings{Listen: "127.0.0.1:8411", Proxies: loopback}}

var unanswered = remote.ProbeResult{Address: remote.Problem{Key: "online.visit.no_answer", Kind: remote.SilentAddress}}

// at is the section at one step, in an office whose web computer has been tested.
func at(t *testing.T, id stepID, r remote.WebReport, v remote.ProbeResult) *manager {
	g := open(t)
	g.s.Machines.Machines = []machines.Machine{{ID: "w", Name: "WWW", Role: machines.Web}}
	g.news()
	g.tell(RunningPrograms{{Machine: "w", Program: "web", Member: "m"}}, section.Open{Item: string(id)})
	g.tell(ChecksDone{Tag: g.last().(RunChecks).Tag, Reports: map[machines.ID]remote.WebReport{"w": r}, Probe: &v})
	g.sent = nil
	return g
}

func TestAStepIsDoneOnlyIfItsTestPasses(t *testing.T) {
	old, filed := served, served
	old.Statement.Published, filed.ServingInFile, filed.StatementInFile = "2025-01-05", true, true
	ending := func(days int) remote.ProbeResult {
		return remote.ProbeResult{Certificate: remote.Certificate{Ends: noon.Time().AddDate(0, 0, days)}, Statement: true}
	}
	for _, c := range []struct {
		step   stepID
		report remote.WebReport
		visit  remote.ProbeResult
		want   state
		says   string
	}{
		{computerStep, fresh, unanswered, working, "“WWW” is running"},
		{addressStep, fresh, unanswered, waiting, "certificate next"},
		{addressStep, served, unanswered, failing, "firewall"},
		{addressStep, served, ending(90), working, "inside the office’s network"},
		{certificateStep, fresh, unanswered, toDo, "orders and renews"},
		{certificateStep, fresh, ending(5), working, "The proxy holds"},
		{certificateStep, served, unanswered, waiting, "once the address answers"},
		{certificateStep, served, ending(5), failing, "expires on 28.11.2026"},
		{certificateStep, served, remote.ProbeResult{HTTPS: remote.Problem{Key: "online.cert.untrusted", Kind: remote.UntrustedCertificate}}, failing, "intermediate"},
		{certificateStep, filed, ending(90), working, "overrides this window"},
		{statementStep, fresh, ending(90), toDo, "23.11.2026"},
		{statementStep, old, ending(90), failing, "due for its yearly review"},
		{statementStep, served, remote.ProbeResult{}, failing, "does not show it"},
		{statementStep, filed, ending(90), working, "overrides this window"},
	} {
		g := at(t, c.step, c.report, c.visit)
		g.shows(c.says)
		if g.m.shownVerdict().state != c.want {
			t.Errorf("%s, %q: got the verdict %v, want the state %v", c.step, c.says, g.m.shownVerdict(), c.want)
		}
	}
}

func TestTestsFollowTheOfficeWhileTheSectionIsShown(t *testing.T) {
	g := at(t, computerStep, served, remote.ProbeResult{})
	before := g.m.tests.ChecksDone
	g.tell(feed.Tick{Now: noon})
	g.w.NavItem = section.Now
	g.tell(RunningPrograms{})
	if g.sent != nil {
		t.Fatalf("while another section is shown: got the intents %+v, want none", g.sent)
	}
	g.w.NavItem = section.Online
	g.tell(section.Open{}, before)
	g.shows("Testing…")
	g.tell(ChecksDone{Tag: g.last().(RunChecks).Tag})
	g.shows("“WWW” does not answer")
}

func TestFromTheOffersToTheFirstBooking(t *testing.T) {
	g := at(t, offersStep, served, remote.ProbeResult{})
	p := &g.s.Queue.Plan
	p.Revision++
	p.Appointments = []plan.Offer{{Services: []plan.ServiceID{"by-phone"}, Online: plan.None}, {Services: []plan.ServiceID{p.Services[0].ID}}}
	g.s.Bookings.Bookings = []booking.Booking{{Code: "123456"}, {Made: noon, Phase: booking.Unconfirmed}}
	g.news()
	asked := g.last().(RunChecks)
	if !slices.Equal(asked.Services, p.Appointments[1].Services) {
		t.Errorf("got a test of the services %q, want only those that are offered on-line", asked.Services)
	}
	g.tell(ChecksDone{Tag: asked.Tag})
	g.shows("no free time")
	g.tell(page.Picked{ID: stepsID, Row: string(bookingStep)})
	g.shows("no online booking")
	g.s.Bookings.Bookings[1].Code = "654321"
	g.news()
	g.shows("has reached the office’s calendar")
}

func TestAWebAddressIsTakenAsPeopleKnowIt(t *testing.T) {
	const usual, unchanged = "https://kolejka.gmina.example/t/", "https://queue.example.pl/t/"
	for typed, want := range map[string]string{
		"kolejka.gmina.example": usual, " https://kolejka.gmina.example/ ": usual, "https://kolejka.gmina.example/t": usual, usual: usual,
		"": plan.PageToCome, "gmina.example/kolejka": "https://gmina.example/kolejka/t/", "http://serwer:8411": "http://serwer:8411/t/",
		"https://gmina.example/bilet?code=": "https://gmina.example/bilet?code=",
		"kolejka":                           unchanged, "https://": unchanged, "https:/gmina.example": unchanged, "urzad@gmina.example": unchanged, "nie wiem.": unchanged,
	} {
		g := at(t, addressStep, served, remote.ProbeResult{})
		g.write(webAddressID, typed)
		for press, want := range []string{unchanged, want} {
			g.does(nextID)
			if g.s.Queue.Plan.StatusAddress != want {
				t.Errorf("%q is stored as %q by press %d, want %q", typed, g.s.Queue.Plan.StatusAddress, press+1, want)
			}
		}
	}
}

func TestALateAnswerLosesNothingTypedSince(t *testing.T) {
	g := at(t, addressStep, served, remote.ProbeResult{})
	g.write(webAddressID, "a.example")
	g.press(nextID)
	g.press(nextID)
	g.tell(feed.Answered{Tag: g.last().(feed.Send).Tag, TimedOut: true})
	g.write(webAddressID, "b.example")
	g.runIntents()
	g.shows("Saved.")
	g.shows("b.example")
}

func TestAnUntrustedCertificateNeedsTheManagersWord(t *testing.T) {
	g := at(t, certificateStep, fresh, unanswered)
	g.tell(page.Chose{ID: methodID, Option: int(ownCertificate)})
	g.press(nextID)
	g.shows("Choose the certificate’s file.")
	g.write(certificateID, `"C:\a.pfx" `)
	g.write(keyPasswordID, "tajne")
	g.press(anywayID)
	if g.sent != nil {
		t.Fatalf("before the certificate was refused: got %+v, want no intent", g.sent)
	}
	g.press(nextID)
	c := g.last().(ChangeSettings)
	if c.AllowUntrusted || c.Files[0] != `C:\a.pfx` || c.Password != "tajne" || c.Host != "queue.example.pl" || c.Serving.Listen != ":443" || c.Computer.Via != "m" {
		t.Fatalf("got the change %+v, want the typed file and password for the site, on :443", c)
	}
	g.tell(SettingsChanged{c, remote.Problem{Key: "online.cert.untrusted", Kind: remote.UntrustedCertificate}})
	if strings.Contains(fmt.Sprint(g.m.WithoutSecrets()), "tajne") {
		t.Error("the password is still in the model after the window was locked")
	}
	g.press(anywayID)
	c = g.last().(ChangeSettings)
	g.tell(SettingsChanged{Change: c})
	if !c.AllowUntrusted || len(g.m.typed) > 0 {
		t.Errorf("got the change %+v and the typed texts %v, want Anyway and no texts", c, g.m.typed)
	}
}

func TestPlainHTTPIsOfferedOnlyToTheProxy(t *testing.T) {
	for typed, want := range map[string]string{
		"": "{127.0.0.1:8411 false [127.0.0.0/8 ::1/128]}", "10.0.0.8; 10.1.2.3/16": "{:8411 false [10.0.0.8/32 10.1.0.0/16]}", "0.0.0.0/0": "", "proxy": "",
	} {
		g, got := at(t, certificateStep, served, remote.ProbeResult{}), ""
		g.tell(page.Chose{ID: methodID, Option: int(behindProxy)})
		g.write(proxiesID, typed)
		g.press(nextID)
		if g.sent != nil {
			t.Fatal("the first press sends the change, want a warning first")
		}
		g.press(nextID)
		if g.sent != nil {
			s := g.last().(ChangeSettings).Serving
			got = fmt.Sprintf("{%s %t %v}", s.Listen, s.HTTPS, s.Proxies)
		}
		if got != want {
			t.Errorf("%q: got %q, want %q", typed, got, want)
		}
	}
}

func TestTheStatementIsCheckedFieldByField(t *testing.T) {
	g := at(t, statementStep, served, remote.ProbeResult{})
	for _, c := range [][3]string{{"contact", " ", "Biuro"}, {"email", "a@", "b@gmina.example"}, {"reviewed", "1.01.2030", "3.03"}, {"buildings", "ftp://a.example", "bip.example/a"}} {
		if c[0] == "buildings" { // its fault must unfold it again
			g.press(linksID)
			g.write(c[0], c[1])
			g.press(linksID)
		} else {
			g.write(c[0], c[1])
		}
		g.press(nextID)
		if b, _ := g.page().Block(c[0]); b.Error.Empty() || g.sent != nil {
			t.Fatalf("%q is accepted, want a fault at its field", c[1])
		}
		g.write(c[0], c[2])
	}
	g.press(nextID)
	want := remote.Statement{Contact: "Biuro", Email: "b@gmina.example", Phone: "22 000 00 00", Published: "2026-01-05", Reviewed: "2026-03-03", Buildings: "https://bip.example/a"}
	if got := *g.last().(ChangeSettings).Statement; got != want {
		t.Errorf("got the statement %+v, want %+v", got, want)
	}
}

func TestNothingIsChangedWithoutTheRight(t *testing.T) {
	g := at(t, statementStep, served, remote.ProbeResult{})
	g.w.Forbids = func(interface{ Kind() string }) *queue.Refusal { return &queue.Refusal{Code: office.NoRight} }
	g.give(booking.SetMailServer{Server: relay})
	g.press(nextID)
	if save, _ := g.page().Item(nextID); !save.Off || g.sent != nil {
		t.Errorf("without the right: got the intents %+v, want none and a disabled button", g.sent)
	}
}

func TestAnEndingCertificateRaisesAnAlarm(t *testing.T) {
	for days, want := range map[int]int{15: 0, 13: 1, -1: 1} {
		g := open(t)
		g.tell(RunningPrograms{{Program: "web", CertificateEnds: noon.Time().AddDate(0, 0, days)}, {Program: "web"}})
		if len(g.m.Warnings(g.w)) != want {
			t.Errorf("ending in %d days: got the alarms %v, want %d", days, g.m.Warnings(g.w), want)
		}
	}
}

func TestANewcomerGetsTheKeyOnlyIfItIsPicked(t *testing.T) {
	g := at(t, certificateStep, served, remote.ProbeResult{})
	g.s.Machines.Machines = append(g.s.Machines.Machines, machines.Machine{ID: "n", Name: "New", Role: machines.Web})
	g.m.tests.Reports["n"] = remote.WebReport{Secret: "another"}
	g.news()
	g.shows("only to “WWW”")
	g.tell(page.Picked{ID: computersID, Row: "n"}, page.Chose{ID: methodID, Option: int(ownCertificate)})
	g.shows("only to “New”")
	g.tell(page.Picked{ID: stepsID, Row: string(addressStep)})
	g.shows("another of the office’s web computers")
}
