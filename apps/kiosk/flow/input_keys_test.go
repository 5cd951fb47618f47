package flow_test

import (
	"reflect"
	"testing"
	"time"

	"okienko/apps/kiosk/flow"
	"okienko/apps/kiosk/kiosktest"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
	"okienko/test/kit/suite"
)

// TestFocusWalk checks R12: from any item, Next cycles through all items in reading order.
func TestFocusWalk(t *testing.T) {
	suite.Slow(t)
	eachScreen(t, func(t *testing.T, k *kiosktest.Kiosk, s screen.Screen) {
		if _, asked := s.Item("stay"); asked { // the first key only brings the page back
			k.Press(flow.Select)
			s = k.Screen()
			if _, still := s.Item("stay"); still || s.Name == "issuing" {
				t.Error("a key does not dismiss the idle warning, or does more than that")
			}
		}
		ids := 0
		for _, it := range s.Items {
			if it.Role.IsOperable() && (!it.Off || it.Role == screen.Tile) {
				ids++
			}
		}
		if ids == 0 {
			return // locked
		}
		k.Now = k.Now.Add(time.Second)
		press := func(key flow.Key) string {
			k.Now = k.Now.Add(k.Config().DoubleTouch)
			k.Send(flow.KeyPressed{Key: key, Now: k.Now})
			return k.Screen().Focus
		}
		first := press(flow.Next)
		seen := map[string]bool{first: true}
		for range ids - 1 {
			seen[press(flow.Next)] = true
		}
		if len(seen) != ids {
			t.Errorf("the focus reached %d of %d, want all", len(seen), ids)
		}
		if got := press(flow.Next); got != first {
			t.Errorf("it wraps to %s, not to %s", got, first)
		}
		press(flow.Prev)
		if press(flow.Next) != first {
			t.Error("back and forth is not where it was")
		}
	})
}

// TestTicketByKeys checks R11.
func TestTicketByKeys(t *testing.T) {
	k := newKiosk()
	if k.Screen().Focus != "" {
		t.Error("there is a focus before any key")
	}
	k.Press(flow.Next)
	if got := k.Screen().Focus; got != "tile:0" {
		t.Errorf("the first key shows the focus on %q, want %q", got, "tile:0")
	}
	k.Press(flow.Next)
	k.Press(flow.Select)
	shows(t, k, "before")
	if got := k.Screen().Focus; got != "take" {
		t.Errorf("the focus begins on %q, not on what most people want", got)
	}
	k.Press(flow.Select)
	k.Settle()
	shows(t, k, "ticket")
	k.Wait(3 * time.Second)
	k.Press(flow.Select)
	shows(t, k, "start")
	if len(sent[queue.IssueTicket](k)) != 1 {
		t.Error("did not get exactly one ticket")
	}
}

func TestBackAndHelp(t *testing.T) {
	k := newKiosk()
	k.Press(flow.Help)
	shows(t, k, "help")
	k.Press(flow.Back)
	shows(t, k, "start")
	k.Touch("tile:0")
	k.Press(flow.Back)
	shows(t, k, "start")
	k.Press(flow.Back)
	shows(t, k, "start")
}

func TestHeldKeyIsOnePress(t *testing.T) {
	k := newKiosk()
	k.Press(flow.Next)
	for range 30 {
		k.Send(flow.KeyPressed{Key: flow.Next, Repeat: true, Now: k.Now})
	}
	if got := k.Screen().Focus; got != "tile:0" {
		t.Errorf("the focus ran to %s, want %q", got, "tile:0")
	}
}

func TestTouchHidesTheFocus(t *testing.T) {
	k := newKiosk()
	k.Press(flow.Next)
	k.Touch("contrast")
	if got := k.Screen().Focus; got != "" {
		t.Errorf("a finger leaves the focus on %s, want nothing", got)
	}
}

// TestNothingHappensOnFocus checks R42.
func TestNothingHappensOnFocus(t *testing.T) {
	k := newKiosk()
	for range 40 {
		k.Press(flow.Next)
	}
	shows(t, k, "start")
	if len(k.Sent) != 0 || k.Lang() != "pl" || k.Style().Contrast {
		t.Error("walking the focus did something")
	}
}

// pressSoon presses a key half a second after the last, as a trembling hand does.
func pressSoon(k *kiosktest.Kiosk, key flow.Key) {
	k.Wait(500 * time.Millisecond)
	k.Send(flow.KeyPressed{Key: key, Now: k.Now, NewID: kiosktest.ID(900)})
}

func TestASecondSelectMeansTheOldScreen(t *testing.T) {
	for name, reach := range map[string]func(k *kiosktest.Kiosk){
		"a service":     func(k *kiosktest.Kiosk) { k.Press(flow.Next) },
		"the first key": func(k *kiosktest.Kiosk) { k.Touch("tile:0") },
		"priority": func(k *kiosktest.Kiosk) {
			k.Touch("tile:0")
			k.Press(flow.Next)
			k.Press(flow.Prev)
			k.Press(flow.Prev)
		},
		"the idle prompt": func(k *kiosktest.Kiosk) { k.Press(flow.Next); k.Press(flow.Select); k.WaitForWarning() },
	} {
		t.Run(name, func(t *testing.T) {
			k := newKiosk()
			reach(k)
			k.Press(flow.Select)
			shows(t, k, "before")
			want := k.Screen()
			pressSoon(k, flow.Select)
			if !reflect.DeepEqual(k.Screen(), want) {
				t.Error("the second press counted")
			}
			pressSoon(k, flow.Select)
			if reflect.DeepEqual(k.Screen(), want) {
				t.Error("a later press did not count")
			}
		})
	}
}

func TestQuickKeysThatAreMeantCount(t *testing.T) {
	k := newKiosk()
	k.Press(flow.Next)
	k.Press(flow.Select)
	k.Send(flow.KeyPressed{Key: flow.Prev, Now: k.Now})
	pressSoon(k, flow.Select)
	shows(t, k, "start") // by the button before "Take"

	k = newKiosk()
	k.InstallVoices("pl")
	k.PlugHeadphones(true)
	k.Press(flow.Select)
	k.Press(flow.Select) // ahead of the speech
	shows(t, k, "issuing")
}
