package flow_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/kiosk/flow"
	"okienko/apps/kiosk/kiosktest"
	"okienko/internal/status/feed"
	"okienko/internal/ui/screen"
	"okienko/office/calendar"
	"okienko/office/queue"
	"okienko/test/kit/suite"
)

func warned(k *kiosktest.Kiosk) bool {
	_, ok := k.Screen().Item("stay")
	return ok
}

func TestIdleWarnsExtendsAndWipes(t *testing.T) {
	k := newKiosk()
	k.Touch("lang:en")
	k.Touch("large")
	k.Touch("tile:0")
	k.Wait(119 * time.Second)
	if warned(k) {
		t.Error("warned too early")
	}
	k.Wait(time.Second)
	if !warned(k) {
		t.Error("no warning 20 s before the end")
	}
	for range 10 {
		k.Wait(15 * time.Second)
		k.Tap("") // anywhere
		if warned(k) || k.Screen().Name != "before" {
			t.Fatal("a touch does not extend the visit")
		}
		k.Wait(122 * time.Second)
		k.Tap("")
	}
	k.Wait(141 * time.Second)
	shows(t, k, "start")
	fresh := kiosktest.NewKiosk(panel, k.Office)
	fresh.Send(feed.Tick{Now: k.Now})
	if !reflect.DeepEqual(k.Screen(), fresh.Screen()) || k.Lang() != "pl" || k.Style() != fresh.Style() {
		t.Error("the screen still knows the last person")
	}
}

func TestASlowReaderHasAMinuteAndTwoWithAnAid(t *testing.T) {
	for touches, want := range map[string]time.Duration{
		"tile:0": time.Minute, "lang:uk tile:5": time.Minute,
		"large": 2 * time.Minute, "contrast": 2 * time.Minute, "low": 2 * time.Minute, "tile:0 needs need:slowly": 2 * time.Minute,
	} {
		k := newKiosk()
		for id := range strings.FieldsSeq(touches) {
			k.Touch(id)
		}
		if got := k.WaitForWarning(); got != want {
			t.Errorf("%s: warned after %v, want %v", touches, got, want)
		}
	}
}

func TestThePageStaysUnderTheWarning(t *testing.T) {
	for _, machine := range kiosktest.Machines() {
		for _, touches := range []string{"lang:en", "tile:0", "large tile:0", "tile:0 needs"} {
			k := kiosktest.NewKiosk(machine.Config, kiosktest.EmptyOffice())
			for id := range strings.FieldsSeq(touches) {
				k.Touch(id)
			}
			page := k.Screen()
			k.WaitForWarning()
			warning := k.Screen()
			for _, was := range page.Items {
				mayGo := was.Role == screen.Button && was.ID != "take" || was.Label.Key == "kiosk.question"
				if is, _ := warning.Item(was.ID); is.Rect != was.Rect && !mayGo {
					t.Errorf("%s, %s: %s is at %v, want it at %v", machine.Name, touches, was.ID, is.Rect, was.Rect)
				}
			}
		}
	}
}

func TestASlowReaderTakesTheTicketDuringTheWarning(t *testing.T) {
	k := newKiosk()
	k.Touch("tile:0")
	k.WaitForWarning()
	k.Tap("take")
	k.Settle()
	shows(t, k, "ticket")
	k.WaitForWarning()
	if offers(k, "done") {
		t.Error("a touch meant for more time could dismiss the number")
	}
}

func TestAskingTwiceForTimeTakesNoTicket(t *testing.T) {
	k := newKiosk()
	k.Touch("tile:0")
	k.WaitForWarning()
	k.Tap("stay")
	k.Wait(500 * time.Millisecond)
	k.Tap("take")
	shows(t, k, "before")
	k.Touch("take")
	shows(t, k, "issuing")
}

func TestOneTouchStartsAfresh(t *testing.T) {
	suite.Slow(t)
	for _, scene := range kiosktest.Scenes() {
		if scene.Page == "voice" { // a listener's touches only read
			continue
		}
		k := scene.Play(panel, "uk", "large", "contrast")
		k.Wait(5 * time.Second)
		k.Touch("afresh")
		first := []string{"start", "closed", "contact", "trouble", "starting", "alert"}
		if look := k.Style(); !slices.Contains(first, k.Screen().Name) || k.Lang() != "pl" || look.Large || look.Contrast || warned(k) {
			t.Errorf("%s: got %s in %s, %+v, want the untouched first screen", scene.Name, k.Screen().Name, k.Lang(), look)
		}
	}
}

func TestTheNextPersonInheritsNoChoice(t *testing.T) {
	k := newKiosk()
	for _, id := range []string{"lang:uk", "tile:0", "favour", "needs", "need:fetch_me", "afresh", "tile:0", "take"} {
		k.Touch(id)
	}
	if c := sent[queue.IssueTicket](k); len(c) != 1 || c[0].Lang != "pl" || c[0].Class != queue.Ordinary || len(c[0].Needs) > 0 {
		t.Errorf("asked for %+v, want one ordinary ticket in Polish", c)
	}
}

func TestAListenerWhoStartsAfreshIsWelcomedAgain(t *testing.T) {
	k := listening()
	k.Choose("tile:0")
	k.Heard()
	k.Choose("afresh")
	shows(t, k, "start")
	says(t, k, "kiosk.say_welcome")
}

func TestUntouchedKioskIsNeverWarned(t *testing.T) {
	k := newKiosk()
	k.Wait(5 * time.Minute)
	if warned(k) {
		t.Error("got a warning, want none when nobody is there")
	}
}

func TestLanguageAloneIsWiped(t *testing.T) {
	k := newKiosk()
	k.Touch("lang:uk")
	k.Wait(81 * time.Second)
	if k.Lang() != "pl" {
		t.Error("the next person reads Ukrainian")
	}
}

func TestTicketIsWiped(t *testing.T) {
	k := newKiosk()
	k.Touch("tile:0")
	k.Touch("take")
	k.Settle()
	k.Wait(79 * time.Second)
	shows(t, k, "ticket")
	k.Wait(2 * time.Second)
	shows(t, k, "start")
}

func TestContact(t *testing.T) {
	k := newKiosk()
	k.Touch("tile:0")
	k.Send(feed.Contact{})
	shows(t, k, "contact")
	k.Touch("lang:en")
	if k.Lang() != "en" {
		t.Error("the language cannot be changed without contact")
	}
	k.Send(feed.Contact{Current: true})
	shows(t, k, "before")
}

// A trouble is shown if it prevents issuing tickets.
func TestTroubleIsNamed(t *testing.T) {
	for _, trouble := range feed.Troubles() {
		k := newKiosk()
		k.Send(feed.Contact{Trouble: trouble})
		if trouble.Hinders() {
			shows(t, k, "trouble")
		} else {
			shows(t, k, "contact")
		}
	}
}

// A failing member does not stop a kiosk that can reach another. An outdated program does.
func TestFailoverToOtherMembers(t *testing.T) {
	for _, trouble := range feed.Troubles() {
		k := newKiosk()
		k.Send(feed.Contact{Current: true, Trouble: trouble})
		want := "start"
		if trouble == feed.UpdateNeeded {
			want = "trouble"
		}
		shows(t, k, want)
	}
}

func TestBeforeTheFirstUpdate(t *testing.T) {
	k := flow.New(panel)
	if got := k.Screen().Name; got != "starting" {
		t.Errorf("it shows %s, want %q", got, "starting")
	}
	k, _ = flow.Update(k, feed.Contact{Current: true})
	if got := k.Screen().Name; got != "starting" {
		t.Errorf("without a plan it shows %s, want %q", got, "starting")
	}
}

func TestOpening(t *testing.T) {
	at := func(day, hour, minute int) queue.Moment {
		return queue.At(time.Date(2026, time.November, day, hour, minute, 0, 0, kiosktest.Zone))
	}
	for _, c := range []struct {
		now       queue.Moment
		close     bool
		page, key string
	}{
		{at(24, 7, 59), false, "closed", "kiosk.opens_today"},
		{at(24, 8, 0), false, "start", "nothing"},
		{at(24, 16, 0), false, "closed", "kiosk.opens_tomorrow"},
		{at(26, 10, 0), false, "closed", "answer.opens_soon"},
		{at(27, 17, 0), true, "closed", "kiosk.opens_monday"},
		{at(24, 12, 0), true, "closed", "kiosk.opens_tomorrow"},
	} {
		m := flow.New(panel)
		office := kiosktest.EmptyOffice()
		if c.close {
			kiosktest.Do(office, queue.CloseDay{}, kiosktest.Morning)
		}
		m, _ = flow.Update(m, feed.Contact{Current: true})
		m, _ = flow.Update(m, feed.Update{State: office, Now: c.now})
		k := &kiosktest.Kiosk{Model: m}
		if got := label(k, "message"); m.Screen().Name != c.page || got != c.key {
			t.Errorf("%s: %s says %s, want %s and %s", c.now.Time(), m.Screen().Name, got, c.page, c.key)
		}
	}
}

// A kiosk in a building with its own hours shows those.
func TestClosedSaysTheHoursOfItsBuilding(t *testing.T) {
	week, err := calendar.ParseWeek(map[time.Weekday]string{time.Friday: "10:00-12:00"})
	if err != nil {
		t.Fatal(err)
	}
	for own, want := range map[bool]string{false: "kiosk.opens_tomorrow", true: "kiosk.opens_friday"} {
		office := kiosktest.EmptyOffice()
		kiosktest.Do(office, queue.CloseDay{}, kiosktest.Morning)
		if own {
			office.Queue.Plan.Sites[0].Hours = calendar.Calendar{Week: week}
		}
		cfg := panel
		cfg.Kiosk = "k1"
		m, _ := flow.Update(flow.New(cfg), feed.Contact{Current: true})
		m, _ = flow.Update(m, feed.Update{State: office, Now: queue.At(time.Date(2026, time.November, 24, 12, 0, 0, 0, kiosktest.Zone))})
		if got := label(&kiosktest.Kiosk{Model: m}, "message"); got != want {
			t.Errorf("with hours of its own (%v) it says %s, want %s", own, got, want)
		}
	}
}

func TestNewPlanTakesTheChoiceAway(t *testing.T) {
	k := newKiosk()
	k.Touch("tile:5")
	k.Touch("tile:1")
	p := kiosktest.Plan()
	p.Revision, p.Menu = 2, p.Menu[:5]
	kiosktest.Do(k.Office, queue.AdoptPlan{Plan: p}, k.Now)
	k.SendEvents()
	shows(t, k, "start")
}

// Until the first update, a kiosk has only its local clock. Afterwards it opens by the office's
// clock, and the idle timeout still works.
func TestAClockThatWasAhead(t *testing.T) {
	k := &kiosktest.Kiosk{Model: flow.New(panel), Office: kiosktest.Office(), Now: kiosktest.Morning.Add(9 * time.Hour)}
	k.Wait(time.Second)
	k.Touch("lang:en")
	k.Now = kiosktest.Morning
	k.Send(feed.Contact{Current: true})
	k.Send(feed.Update{State: k.Office, Now: k.Now, Jump: true})
	if s := k.Screen(); s.Name != "start" {
		t.Errorf("an open office is shown as %s, want %q", s.Name, "start")
	}
	k.Wait(81 * time.Second)
	if k.Lang() != "pl" {
		t.Errorf("after the timeout it still speaks %s, want %q", k.Lang(), "pl")
	}
}

func TestAPrintedTicketGivesWay(t *testing.T) {
	for name, c := range map[string]struct {
		touches []string
		prints  []string // how each attempt ends
		stays   bool
	}{
		"printed":         {[]string{"tile:0"}, []string{""}, false},
		"with priority":   {[]string{"lang:uk", "tile:0", "favour"}, []string{""}, false},
		"still printing":  {[]string{"tile:0"}, nil, true},
		"jammed":          {[]string{"tile:0"}, []string{"paper-jam"}, true},
		"printed at last": {[]string{"tile:0"}, []string{"paper-jam", ""}, true},
		"large letters":   {[]string{"large", "tile:0"}, []string{""}, true},
		"contrast":        {[]string{"contrast", "tile:0"}, []string{""}, true},
		"low":             {[]string{"low", "tile:0"}, []string{""}, true},
		"a need":          {[]string{"tile:0", "needs", "need:time_to_walk"}, []string{""}, true},
	} {
		k := newKiosk()
		for _, id := range append(c.touches, "take") {
			k.Touch(id)
		}
		k.Settle()
		k.Wait(3 * time.Second)
		for _, err := range c.prints {
			k.Send(flow.PrintDone{Ticket: k.Prints[0].Ticket, Err: err})
		}
		k.Wait(5 * time.Second)
		if k.Screen().Name != "ticket" || warned(k) {
			t.Errorf("%s: the ticket is gone or covered after 5 s", name)
		}
		k.Wait(time.Second)
		if (k.Screen().Name == "ticket") != c.stays || k.Lang() != "pl" {
			t.Errorf("%s: after 6 s it shows %s in %s", name, k.Screen().Name, k.Lang())
		}
	}
}
