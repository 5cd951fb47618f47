package flow_test

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"okienko/apps/kiosk/flow"
	"okienko/apps/kiosk/kiosktest"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

var panel = kiosktest.Machines()[0].Config

func newKiosk() *kiosktest.Kiosk { return kiosktest.NewKiosk(panel, kiosktest.Office()) }

func shows(t *testing.T, k *kiosktest.Kiosk, page string) {
	t.Helper()
	if got := k.Screen().Name; got != page {
		t.Errorf("the screen is %s, want %s", got, page)
	}
}

// sent returns the sent commands of type C.
func sent[C office.Command](k *kiosktest.Kiosk) []C {
	var list []C
	for _, s := range k.Sent {
		if c, ok := s.Command.(C); ok {
			list = append(list, c)
		}
	}
	return list
}

// label returns an item's literal label or its catalogue key, or "nothing" if the screen lacks the
// item.
func label(k *kiosktest.Kiosk, id string) string {
	it, ok := k.Screen().Item(id)
	if !ok {
		return "nothing"
	}
	if it.Label.Literal != "" {
		return it.Label.Literal
	}
	return it.Label.Key
}

func TestTwoTouchesToATicket(t *testing.T) {
	k := newKiosk()
	k.Touch("lang:uk")
	k.Touch("tile:0")
	shows(t, k, "before")
	k.Touch("take")
	shows(t, k, "issuing")
	k.Settle()
	shows(t, k, "ticket")
	issues := sent[queue.IssueTicket](k)
	want := queue.IssueTicket{Ticket: issues[0].Ticket, Service: "dowody", Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "uk", Place: "k1", Told: issues[0].Told}
	if len(issues) != 1 || want.Told == nil || !reflect.DeepEqual(issues[0], want) {
		t.Errorf("it sent %+v, want one ticket with the wait that was told", issues)
	}
	if it, _ := k.Screen().Item("number"); it.Value != "B006" {
		t.Errorf("the number is %q, want %q", it.Value, "B006")
	}
	if code := k.Prints[0].Printout.Address; code != "https://kolejka.lesznowola.pl/t/"+string(k.Address(want.Ticket)) {
		t.Errorf("the code leads to %q, want the ticket's page", code)
	}
	printout := k.Prints[0].Printout
	if printout.Number != "B006" || printout.Lang != "uk" || printout.Service != "Посвідчення особи та реєстрація" || len(printout.Wait) != 1 {
		t.Errorf("the paper says %+v, want B006 in uk, with the wait", printout)
	}
}

func TestPriorityIsAsked(t *testing.T) {
	k := newKiosk()
	k.Touch("tile:0")
	k.Touch("favour")
	if it, _ := k.Screen().Item("favour"); !it.On || it.Detail[0].Key != "kiosk.on" {
		t.Errorf("the toggle shows %+v, want it on", it)
	}
	k.Touch("take")
	k.Settle()
	if c := sent[queue.IssueTicket](k); c[0].Class != queue.Preferential {
		t.Errorf("sent as %s, want %s", c[0].Class, queue.Preferential)
	}
	if k.Prints[0].Printout.Priority.Empty() {
		t.Error("the paper does not say so")
	}
	k.Wait(3 * time.Second)
	k.Touch("done")
	k.Touch("tile:0")
	if it, _ := k.Screen().Item("favour"); it.On {
		t.Error("the next person has priority too")
	}
}

func TestDoubleTouchIsOne(t *testing.T) {
	k := newKiosk()
	k.Touch("tile:0")
	k.Tap("take") // the finger is still on the glass where the tile was
	shows(t, k, "before")
	k.Touch("favour")
	k.Tap("favour")
	if it, _ := k.Screen().Item("favour"); !it.On {
		t.Error("the second half of a double touch counted")
	}
	k.Wait(450 * time.Millisecond)
	k.Tap("favour")
	if it, _ := k.Screen().Item("favour"); !it.On {
		t.Error("a trembling hand has lost its priority")
	}
	k.Wait(400 * time.Millisecond)
	k.Tap("favour")
	if it, _ := k.Screen().Item("favour"); it.On {
		t.Error("a second touch did not count")
	}
	k.Touch("take")
	k.Tap("take")
	k.Settle()
	k.Tap("done")
	shows(t, k, "ticket")
	if n := len(sent[queue.IssueTicket](k)); n != 1 {
		t.Errorf("got %d tickets, want 1", n)
	}
}

// A second touch half a second after a tile must not select priority or go back, whatever the next
// screen has at that position.
func TestASecondTouchMeansTheOldScreen(t *testing.T) {
	for _, machine := range kiosktest.Machines() {
		for _, tile := range []string{"tile:0", "tile:5", "tile:6"} {
			k := kiosktest.NewKiosk(machine.Config, kiosktest.Office())
			k.Touch(tile)
			was, _ := kiosktest.NewKiosk(machine.Config, k.Office).Screen().Item(tile)
			page, below := k.Screen().Name, 0
			for _, at := range [][2]float32{{0.1, 0.1}, {0.9, 0.1}, {0.1, 0.9}, {0.9, 0.9}, {0.5, 0.5}} {
				it, hit := k.Screen().At(was.Rect.X+was.Rect.W*at[0], was.Rect.Y+was.Rect.H*at[1])
				if !hit || !it.Role.IsOperable() {
					continue
				}
				below++
				again := *k
				again.Now = again.Now.Add(500 * time.Millisecond)
				again.Tap(it.ID)
				if on, _ := again.Screen().Item("favour"); again.Screen().Name != page || on.On {
					t.Errorf("%s: the second touch on %s did %s", machine.Name, tile, it.ID)
				}
				again.Wait(500 * time.Millisecond)
				again.Tap(it.ID)
				if reflect.DeepEqual(again.Screen(), k.Screen()) {
					t.Errorf("%s: a later touch on %s does nothing", machine.Name, it.ID)
				}
			}
			if tile == "tile:6" && machine.Name == "1080x1920" && below == 0 {
				t.Error("nothing lies under the last tile")
			}
		}
	}
}

func TestDoubleTouchCanBeSwitchedOff(t *testing.T) {
	cfg := panel
	cfg.DoubleTouch = -1
	k := kiosktest.NewKiosk(cfg, kiosktest.Office())
	k.Touch("contrast")
	k.Tap("contrast")
	if k.Style().Contrast {
		t.Error("the second touch was ignored")
	}
}

func TestOffTileExplains(t *testing.T) {
	k := newKiosk()
	if it, _ := k.Screen().Item("tile:4"); !it.Off || it.Detail[0].Key != "kiosk.off_quota_used" {
		t.Errorf("the tile is %+v, want it off with kiosk.off_quota_used", it)
	}
	k.Touch("tile:4")
	shows(t, k, "why")
	it, _ := k.Screen().Item("message")
	want := map[string]string{"Date": "25 listopada", "Hours": "8:00–16:00"}
	if it.Detail[0].Key != "kiosk.come_wednesday" || !reflect.DeepEqual(it.Detail[0].With, want) || it.Label.Key != "kiosk.none_left" {
		t.Errorf("it says %+v, want kiosk.come_wednesday and kiosk.none_left", it)
	}
	k.Touch("back")
	shows(t, k, "start")
}

// The tile distinguishes "opens later", "not today" and "stopped", so residents know whether to
// wait.
func TestWhyAServiceIsUnavailable(t *testing.T) {
	for _, c := range []struct{ scene, tile, why, says string }{
		{"why-hours", "tile:0", "kiosk.off_hours", "kiosk.service_hours"},
		{"why-hours", "tile:1", "kiosk.off_today", "kiosk.not_today"},
		{"why-hours", "tile:2", "kiosk.off_today", ""}, // stopped for the day, in the office's own words
	} {
		k := inScene(t, c.scene)
		k.Touch("back")
		it, _ := k.Screen().Item(c.tile)
		if !it.Off || it.Detail[0].Key != c.why {
			t.Errorf("%s is %+v", c.tile, it)
		}
		k.Touch(c.tile)
		shows(t, k, "why")
		message, _ := k.Screen().Item("message")
		if message.Label.Key != c.says || c.says == "" && (message.Label.Literal == "" || message.Detail[1].Key != "kiosk.stopped_today") {
			t.Errorf("%s says %+v", c.tile, message)
		}
	}
	k := inScene(t, "why-hours")
	if it, _ := k.Screen().Item("message"); it.Label.With["Hours"] != "10:00–14:00" {
		t.Errorf("it says %+v, want 10:00–14:00", it.Label)
	}
}

// inScene is a kiosk in one of its scenes, in Polish.
func inScene(t *testing.T, name string) *kiosktest.Kiosk {
	t.Helper()
	for _, scene := range kiosktest.Scenes() {
		if scene.Name == name {
			return scene.Play(panel, "pl")
		}
	}
	t.Fatalf("no scene %s", name)
	return nil
}

// The next opening day follows the service's own week and skips holidays.
func TestTheNextOpeningDayIsTheServices(t *testing.T) {
	p := kiosktest.Plan()
	p.Hours.Closures = []calendar.Closure{{Date: calendar.Date{Year: 2026, Month: 11, Day: 26}}}
	week, err := calendar.ParseWeek(map[time.Weekday]string{time.Monday: "10:00-12:00", time.Thursday: "9:00-14:00"})
	if err != nil {
		t.Fatal(err)
	}
	p.Services[0].Hours = week
	k := kiosktest.NewKiosk(panel, kiosktest.EmptyOfficeWithPlan(p))
	d := k.Office.Queue.Day
	kiosktest.Do(k.Office, queue.ChangeHours{Date: d.Date, Opens: d.Opens, Closes: d.Closes, Hours: []queue.Opening{{Service: "usc"}}}, k.Now)
	k.SendEvents()
	k.Touch("tile:1")
	if it, _ := k.Screen().Item("message"); it.Detail[0].Key != "kiosk.come_monday" || it.Detail[0].With["Date"] != "30 listopada" || it.Detail[0].With["Hours"] != "10:00–12:00" {
		t.Errorf("it says %+v, want Monday, 30 November, 10:00–12:00", it)
	}
}

// The front office comes from the plan, which names it unless it is the default one.
func TestTheFrontOfficeIsThatOfThePlan(t *testing.T) {
	k := newKiosk()
	k.Office.Queue.Plan.FrontOffice = "usc"
	k.SendEvents()
	k.Press(flow.Help)
	if it, _ := k.Screen().Item("message"); it.Detail[0].Literal != "Urząd Stanu Cywilnego" || !strings.HasPrefix(it.Detail[1].Literal, "pokój 1,") {
		t.Errorf("it says %+v, want the civil registry in room 1", it)
	}
}

// A front office without rooms, as the guide creates it, is identified by name.
func TestAFrontOfficeWithoutRooms(t *testing.T) {
	k := newKiosk()
	p := &k.Office.Queue.Plan
	for i := range p.Desks {
		p.Desks[i].Room = ""
	}
	for i := range p.Departments {
		p.Departments[i].Room = ""
	}
	k.SendEvents()
	k.Press(flow.Help)
	front, _ := p.FrontDepartment()
	if it, _ := k.Screen().Item("message"); it.Detail[0].Literal != front.Name.PL {
		t.Errorf("it says %+v, want the front office's name", it.Detail)
	}
}

// The kiosk shows the same reason as the tile would, and does not send the resident elsewhere for a
// ticket.
func TestAServiceThatIsStoppedMeanwhile(t *testing.T) {
	k := newKiosk()
	k.Touch("tile:0")
	kiosktest.Do(k.Office, queue.StopService{
		Service: "dowody", Reason: plan.Names{PL: "Awaria drukarki dowodów."}, Until: k.Now.Add(30 * time.Minute),
	}, k.Now)
	k.Touch("take")
	k.Settle()
	shows(t, k, "sorry")
	it, _ := k.Screen().Item("message")
	large, rest := flow.SplitHeadline(it)
	if len(large) != 2 || large[0].Literal != "Awaria drukarki dowodów." || large[1].With["Time"] != "10:11" {
		t.Errorf("its large words are %+v, want the reason for the stop, and when to come back", large)
	}
	if len(rest) != 2 || rest[0].Key != "refusal.service_stopped" || rest[1].Literal != "Kancelaria, parter" {
		t.Errorf("it adds %+v, want whom to ask, and directions", rest)
	}
}

// Help says where to go and returns to the screen that opened it.
func TestHelpByTouch(t *testing.T) {
	k := newKiosk()
	k.Touch("tile:1")
	k.Touch("help")
	shows(t, k, "help")
	if it, _ := k.Screen().Item("message"); len(it.Detail) == 0 || it.Detail[0].Literal != "Kancelaria, parter" {
		t.Errorf("it says %+v, want directions to the front office", it)
	}
	k.Touch("back")
	shows(t, k, "before")
	if got := label(k, "title"); got != "Urząd Stanu Cywilnego" {
		t.Errorf("help leads back to %q, want %q", got, "Urząd Stanu Cywilnego")
	}
}

func TestGroupsLeadThereAndBack(t *testing.T) {
	k := newKiosk()
	k.Touch("tile:5")
	shows(t, k, "group")
	k.Touch("tile:1")
	if got := label(k, "title"); got != "Drogi i mosty" {
		t.Errorf("before the ticket stands %q, want %q", got, "Drogi i mosty")
	}
	k.Touch("back")
	shows(t, k, "group")
	k.Touch("back")
	shows(t, k, "start")
}

func TestInformationBeforeTheTicket(t *testing.T) {
	k := newKiosk()
	k.Touch("tile:3")
	if _, ok := k.Screen().Item("paper"); ok {
		t.Error("paper is said to be missing")
	}
	k.Touch("back")
	k.Send(flow.PrinterChanged{Condition: "paper-out"})
	k.Touch("tile:2")
	for _, id := range []string{"paper", "wait", "where"} {
		if _, ok := k.Screen().Item(id); !ok {
			t.Errorf("nothing is said about %s", id)
		}
	}
}

func TestSlowAnswer(t *testing.T) {
	k := newKiosk()
	k.Touch("tile:0")
	k.Touch("take")
	k.Wait(4 * time.Second)
	if got := label(k, "message"); got != "kiosk.preparing" {
		t.Errorf("after 4 s it says %s, want %q", got, "kiosk.preparing")
	}
	for _, it := range k.Screen().Items {
		if it.Role.IsOperable() && !it.Off {
			t.Errorf("%s is not locked", it.ID)
		}
	}
	k.Wait(2 * time.Second)
	if got := label(k, "message"); got != "kiosk.late" {
		t.Errorf("after 6 s it says %s, want %q", got, "kiosk.late")
	}
	k.Settle()
	shows(t, k, "ticket")
}

func TestLeavingASlowAnswer(t *testing.T) {
	for _, c := range []struct {
		name string
		then func(k *kiosktest.Kiosk)
		page string
	}{
		{"still alone", func(*kiosktest.Kiosk) {}, "ticket"},
		{"somebody else came", func(k *kiosktest.Kiosk) { k.Touch("tile:1") }, "before"},
		{"long ago", func(k *kiosktest.Kiosk) { k.Wait(time.Minute) }, "start"},
	} {
		k := newKiosk()
		k.Touch("tile:0")
		k.Touch("take")
		k.Wait(6 * time.Second)
		k.Touch("home")
		shows(t, k, "start")
		c.then(k)
		k.Settle()
		if got := k.Screen().Name; got != c.page {
			t.Errorf("%s: the screen is %s, want %s", c.name, got, c.page)
		}
		if len(k.Prints) != 1 {
			t.Errorf("%s: %d tickets on paper: it must not be a ghost", c.name, len(k.Prints))
		}
	}
}

func TestTwoSlowAnswers(t *testing.T) {
	k := newKiosk()
	for _, tile := range []string{"tile:0", "tile:1"} {
		k.Touch(tile)
		k.Touch("take")
		k.Wait(6 * time.Second)
		k.Touch("home")
	}
	k.Touch("tile:2")
	k.Settle()
	shows(t, k, "before")
	if len(k.Prints) != 2 {
		t.Errorf("%d tickets on paper, want both", len(k.Prints))
	}
}

func TestLostAnswerIsFoundInAnUpdate(t *testing.T) {
	k := newKiosk()
	k.Touch("tile:0")
	k.Touch("take")
	issue := k.Sent[len(k.Sent)-1]
	k.Send(feed.Answered{Tag: issue.Tag, TimedOut: true})
	shows(t, k, "issuing")
	kiosktest.Do(k.Office, issue.Command, k.Now)
	k.Send(feed.Update{State: k.Office, Now: k.Now, Jump: true})
	shows(t, k, "ticket")
	if len(k.Prints) != 1 {
		t.Errorf("%d tickets on paper, want 1", len(k.Prints))
	}
}

func TestRefusedAfterAll(t *testing.T) {
	k := newKiosk()
	k.Touch("tile:0")
	k.Touch("take")
	kiosktest.Do(k.Office, queue.CloseDay{}, k.Now)
	k.Settle()
	shows(t, k, "sorry")
	if got := label(k, "message"); got != "refusal.day_is_closed" {
		t.Errorf("it says %s, want %q", got, "refusal.day_is_closed")
	}
	k.Touch("home")
	shows(t, k, "closed")
}

// If the office closed before its planned time, the kiosk shows when it closed.
func TestClosedEarly(t *testing.T) {
	k := newKiosk()
	kiosktest.Do(k.Office, queue.CloseDay{}, k.Now)
	at := phrase.Clock(k.Now.Time().In(k.Config().Zone))
	k.SendEvents()
	k.Wait(5 * time.Hour)
	shows(t, k, "closed")
	message, _ := k.Screen().Item("message")
	if len(message.Detail) != 1 || message.Detail[0].With["Time"] != at {
		t.Errorf("closed at %s: it says %+v, want that time", at, message.Detail)
	}
	today, _ := k.Screen().Item("day:0")
	if got := today.Detail[1].Literal; !strings.HasSuffix(got, "–"+at) {
		t.Errorf("today's hours are %q, want it to end with %q", got, "–"+at)
	}
}

func TestDoneLeavesTimeToRead(t *testing.T) {
	k := newKiosk()
	k.Touch("tile:0")
	k.Touch("take")
	k.Settle()
	k.Wait(time.Second)
	k.Tap("done")
	shows(t, k, "ticket")
	k.Touch("done")
	shows(t, k, "start")
}

func TestTicketStaysWhateverHappens(t *testing.T) {
	k := newKiosk()
	k.Touch("tile:0")
	k.Touch("take")
	k.Settle()
	for _, msg := range []flow.Msg{
		feed.Contact{}, feed.Contact{Trouble: feed.DiskFull}, flow.PrinterChanged{Condition: "fault"}, flow.Resized{W: 1920, H: 1080},
	} {
		k.Send(msg)
		shows(t, k, "ticket")
	}
	k.Wait(10 * time.Second)
	shows(t, k, "ticket")
	k.Send(feed.Contact{})
	k.Touch("done")
	shows(t, k, "contact")
}

// This matches the hall display and applies to the printed ticket too.
func TestNoWaitIsPromisedWhereNobodyCalls(t *testing.T) {
	seen := 0
	for _, scene := range kiosktest.Scenes() {
		if !strings.HasSuffix(scene.Name, "-unserved") {
			continue
		}
		k, got, want := scene.Play(panel, "pl"), phrase.Text{}, "answer.whole.nobody_serves"
		if it, before := k.Screen().Item("wait"); before {
			got = it.Detail[0]
		} else { // it is read later
			got, want = k.Prints[0].Printout.Wait[0], "answer.whole.nobody_serves"
		}
		seen++
		if !strings.HasPrefix(i18n.Localize("pl", got), i18n.Localize("pl", phrase.T(want))) {
			t.Errorf("%s says %+v", scene.Name, got)
		}
	}
	if seen != 2 {
		t.Errorf("got %d scenes, want 2", seen)
	}
}

func TestABreakDiffersFromAnEmptyDesk(t *testing.T) {
	k := kiosktest.NewKiosk(panel, kiosktest.Office())
	for _, d := range k.Office.Queue.Plan.Desks {
		kiosktest.Do(k.Office, queue.BeginBreak{Desk: d.ID, What: queue.Rest}, k.Now)
	}
	k.Send(feed.Update{State: k.Office, Now: k.Now})
	k.Touch("tile:0")
	if it, _ := k.Screen().Item("wait"); len(it.Detail) == 0 || it.Detail[0].Key != "answer.whole.break" {
		t.Errorf("it says %+v, want answer.whole.break", it)
	}
}

// A service without a desk issues no tickets, since nobody would call them. Its tile is disabled
// and says where to ask.
func TestAServiceWithoutADesk(t *testing.T) {
	for _, scene := range kiosktest.Scenes() {
		if scene.Name != "why-no-desk" {
			continue
		}
		k := scene.Play(panel, "pl")
		it, _ := k.Screen().Item("message")
		if it.Label.Key != "kiosk.no_desk" || len(it.Detail) != 1 || it.Detail[0].Literal != "pokój 18, I piętro" {
			t.Errorf("it says %+v, want kiosk.no_desk and room 18", it)
		}
		k.Touch("back")
		if tile, _ := k.Screen().Item("tile:6"); !tile.Off || tile.Detail[0].Key != "kiosk.off_no_desk" {
			t.Errorf("the tile is %+v, want it off with kiosk.off_no_desk", tile)
		}
		return
	}
	t.Fatal("there is no such scene")
}

// The tile stays enabled, because priority can only be claimed on the next screen.
func TestPriorityTicketsAreIssuedAfterTheCutOff(t *testing.T) {
	o := kiosktest.Office()
	opens, closes := o.Queue.Day.Opens, kiosktest.Morning.Add(15*time.Minute)
	for only := false; !only; closes = closes.Add(5 * time.Minute) {
		kiosktest.Do(o, queue.ChangeHours{Date: o.Queue.Day.Date, Opens: opens, Closes: closes}, kiosktest.Morning)
		f := forecast.Of(&o.Queue, kiosktest.Morning)
		taxes := f.Offer(&o.Queue, "podatki", kiosktest.Morning)
		only = taxes.Refusal != nil && taxes.First == nil
		if taxes.Refusal == nil {
			t.Fatal("found no closing time at which only priority tickets are issued")
		}
	}
	k := kiosktest.NewKiosk(panel, o)
	if it, _ := k.Screen().Item("tile:2"); it.Off || it.Detail[0].Key != "kiosk.off_favour" {
		t.Errorf("the tile is %+v, want it on with kiosk.off_favour", it)
	}
	k.Touch("tile:2")
	k.Touch("take")
	shows(t, k, "before")
	if len(k.Sent) > 0 || !offers(k, "refusal") {
		t.Error("an ordinary ticket was asked for, or nobody says why not")
	}
	k.Touch("favour")
	k.Touch("take")
	k.Settle()
	shows(t, k, "ticket")
}

func TestAServiceThatIsStoppedForAWhileIsPaused(t *testing.T) {
	k := newKiosk()
	kiosktest.Do(k.Office, queue.StopService{Service: k.Office.Queue.Plan.Menu[0].Service, Until: k.Now.Add(time.Hour)}, k.Now)
	k.SendEvents()
	if it, _ := k.Screen().Item("tile:0"); it.Detail[0].Key != "kiosk.off_stopped" {
		t.Errorf("the tile says %+v, want kiosk.off_stopped", it.Detail)
	}
}

func TestAPauseWithoutEndNamesNoTime(t *testing.T) {
	k := newKiosk()
	kiosktest.Do(k.Office, queue.StopService{Service: k.Office.Queue.Plan.Menu[0].Service, Pause: true, NoEnd: true}, k.Now)
	k.SendEvents()
	if it, _ := k.Screen().Item("tile:0"); it.Detail[0].Key != "kiosk.off_paused" {
		t.Errorf("the tile says %+v, want kiosk.off_paused", it.Detail)
	}
	k.Touch("tile:0")
	for _, it := range k.Screen().Items {
		if it.Label.Key == "kiosk.again_unknown" && len(it.Detail) == 0 {
			return
		}
	}
	t.Errorf("got %+v, want only that nobody knows when", k.Screen().Items)
}

func TestATicketShowsTheSameWaitAsThePreviousScreen(t *testing.T) {
	k := newKiosk()
	k.Touch("tile:0")
	k.Touch("favour")
	k.StartLunchBreak()
	before, _ := k.Screen().Item("wait")
	k.Touch("take")
	k.Settle()
	k.Touch("contrast")
	if after, _ := k.Screen().Item("wait"); len(before.Detail) == 0 || !reflect.DeepEqual(after.Detail, before.Detail) {
		t.Errorf("before the ticket %+v, on it %+v, want the same wait", before.Detail, after.Detail)
	}
}

func TestTheNextPersonClearsANumberThatWasLeft(t *testing.T) {
	k := inScene(t, "warning-ticket")
	k.Touch("afresh")
	shows(t, k, "start")
}

func TestANewcomersLanguageShowsNoOldNumber(t *testing.T) {
	k := inScene(t, "ticket-printed")
	k.Wait(3 * time.Second)
	k.Touch("lang:uk")
	shows(t, k, "start")
	if k.Lang() != "uk" {
		t.Errorf("it speaks %s, want %q", k.Lang(), "uk")
	}
}

func TestALongTremorDoesNotDismissTheNumber(t *testing.T) {
	k := newKiosk()
	k.Touch("tile:2")
	k.Touch("take")
	k.Settle()
	for range 10 {
		k.Wait(400 * time.Millisecond)
		k.Tap("done")
	}
	shows(t, k, "ticket")
	k.Wait(time.Second)
	k.Tap("done")
	shows(t, k, "start")
}

func TestAFloorHasItsPolishNameOnce(t *testing.T) {
	for _, name := range []string{"поверх 0", "поверх 0 (parter)"} {
		o := kiosktest.Office()
		for i := range o.Queue.Plan.Desks {
			o.Queue.Plan.Desks[i].Floor = plan.Names{PL: "parter", UK: name}
		}
		k := kiosktest.NewKiosk(panel, o)
		touchAll(k, "lang:uk", "contrast", "tile:2", "take")
		k.Settle()
		if it, _ := k.Screen().Item("where"); len(it.Detail) != 1 || !strings.HasSuffix(it.Detail[0].Literal, ", поверх 0 (parter)") {
			t.Errorf("%s: %v, want the floor with its Polish name", name, it.Detail)
		}
	}
}
