package flow_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"okienko/apps/kiosk/kiosktest"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
)

// play returns a scene's screen on the default panel.
func play(t *testing.T, name string, modes ...string) screen.Screen {
	t.Helper()
	for _, scene := range kiosktest.Scenes() {
		if scene.Name == name {
			return scene.Play(panel, "pl", modes...).Screen()
		}
	}
	t.Fatal("there is no scene " + name)
	return screen.Screen{}
}

// TestTilesSayThatNobodyServes: "nobody waits" would invite people to an empty desk.
func TestTilesSayThatNobodyServes(t *testing.T) {
	for _, modes := range [][]string{nil, {"large"}} {
		told := 0
		for _, it := range play(t, "start-nobody", modes...).Items {
			if it.Role != screen.Tile || it.Off || it.Value == "group" {
				continue
			}
			if told++; len(it.Detail) != 1 || it.Detail[0].Key != "kiosk.nobody_serves_now" {
				t.Errorf("%v: %s says %+v", modes, it.ID, it.Detail)
			}
		}
		if told == 0 {
			t.Errorf("%v: there are no tiles", modes)
		}
	}
}

// TestNothingIsPromisedWhereNobodyServes: "nobody ahead of you" would be read as "at once".
func TestNothingIsPromisedWhereNobodyServes(t *testing.T) {
	k := newKiosk()
	for _, d := range k.Office.Queue.Plan.Desks {
		kiosktest.Do(k.Office, queue.LeaveDesk{Desk: d.ID}, k.Now)
	}
	k.TellEvents()
	for _, modes := range [][]string{nil, {"large"}, {"favour"}} {
		k.Touch("home")
		k.Touch("tile:3") // where nobody waits
		for _, mode := range modes {
			k.Touch(mode)
		}
		s := k.Screen()
		wait, _ := s.Item("wait")
		if _, ahead := s.Item("ahead"); ahead || wait.Detail[0].Key != "kiosk.nobody_serves_now" || wait.Detail[1].Key != "kiosk.ask_here" {
			t.Errorf("%v: it says %+v", modes, wait.Detail)
		}
		k.Touch("back")
	}
}

// The waiting area comes before the destination, unless the ticket is unknown to the hall display.
func TestATicketSaysWhereToWait(t *testing.T) {
	for name, want := range map[string]bool{"ticket": true, "ticket-paperless": true, "own-ticket": false} {
		for _, modes := range [][]string{nil, {"large"}} {
			s := play(t, name, modes...)
			at := func(id string) int {
				return slices.IndexFunc(s.Items, func(it screen.Item) bool { return it.ID == id })
			}
			it, got := s.Item("watch")
			if got != want || got && (it.Detail[0].Words != "Parter" || at("watch") > at("where")) {
				t.Errorf("%s %v says %+v", name, modes, it)
			}
		}
	}
}

// Content starts within wheelchair reach on every page, not just the first. The ticket number may
// be slightly higher because it is only read; TestReach checks its height.
func TestAllPagesAreLow(t *testing.T) {
	for _, name := range []string{"start", "before", "before-unserved", "issuing", "ticket-paperless", "why", "help", "closed", "sorry"} {
		for _, it := range play(t, name, "low").Items {
			if above := strings.Contains("mark clock title", it.ID); !above && it.ID != "number" && it.Rect.Y < yOf(panel, 1130) {
				t.Errorf("%s: %s stands at %.0f", name, it.ID, it.Rect.Y)
			}
		}
	}
}

// The ticket shows just the wait: "nobody" above a wait of some minutes would be confusing.
func TestATicketWithNobodyAhead(t *testing.T) {
	seen := 0
	for i := range 7 {
		k := newKiosk()
		k.Touch("tile:" + strconv.Itoa(i))
		k.Touch("take")
		k.Settle()
		s := k.Screen()
		if it, ok := s.Item("ahead"); ok && it.Detail[0].Key == "kiosk.nobody" {
			t.Errorf("tile %d: %+v", i, it)
		}
		if _, ok := s.Item("wait"); ok && s.Name == "ticket" {
			seen++
		}
	}
	if seen == 0 {
		t.Error("everybody has somebody ahead")
	}
}
