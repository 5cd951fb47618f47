package flow_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/kiosk/kiosktest"
	"okienko/internal/text/i18n"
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
			told++
			if len(it.Detail) != 1 || it.Detail[0].Key != "answer.whole.nobody_serves" {
				t.Errorf("%v: %s says %+v, want answer.whole.nobody_serves", modes, it.ID, it.Detail)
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
	k.SendEvents()
	for _, modes := range [][]string{nil, {"large"}, {"favour"}} {
		k.Touch("home")
		k.Touch("tile:3") // where nobody waits
		for _, mode := range modes {
			k.Touch(mode)
		}
		s := k.Screen()
		wait, _ := s.Item("wait")
		if !wait.Label.Empty() || len(wait.Detail) != 1 || i18n.Localize("pl", wait.Detail[0]) != "Nikt teraz nie przyjmuje. Mimo to weź bilet." {
			t.Errorf("%v: it says %+v, want that nobody serves, and to take a ticket, since only that tells staff", modes, wait.Detail)
		}
		k.Touch("back")
	}
}

func TestATicketThatWouldRingAClerkIsInvited(t *testing.T) {
	k := newKiosk()
	k.Office.Queue.Attended = nil // nobody has signed in yet
	for i, d := range k.Office.Queue.Desks {
		k.Office.Queue.Desks[i] = queue.Desk{ID: d.ID}
		kiosktest.Do(k.Office, queue.WatchDesk{Desk: d.ID}, k.Now)
	}
	k.SendEvents()
	k.Touch("tile:3") // where nobody waits
	if wait, _ := k.Screen().Item("wait"); len(wait.Detail) != 1 || wait.Detail[0].Key != "answer.nobody_ahead" {
		t.Errorf("it says %+v, want only that nobody is ahead", wait.Detail)
	}
}

// The waiting area comes before the destination, unless the ticket is unknown to the hall display.
func TestATicketSaysWhereToWait(t *testing.T) {
	for name, want := range map[string]bool{"ticket-failed": true, "ticket-paperless": true, "own-ticket": false} {
		for _, modes := range [][]string{nil, {"large"}} {
			s := play(t, name, modes...)
			at := func(id string) int {
				return slices.IndexFunc(s.Items, func(it screen.Item) bool { return it.ID == id })
			}
			it, got := s.Item("watch")
			if got != want || got && (it.Detail[0].Literal != "Parter" || at("watch") > at("where")) {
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

func TestAnUnstaffedQueueIsNotCalledTooLate(t *testing.T) {
	k := newKiosk()
	d := k.Office.Queue.Day
	kiosktest.Do(k.Office, queue.ChangeHours{Date: d.Date, Opens: d.Opens, Closes: k.Now.Add(10 * time.Minute)}, k.Now)
	for _, d := range k.Office.Queue.Plan.Desks {
		kiosktest.Do(k.Office, queue.LeaveDesk{Desk: d.ID}, k.Now)
	}
	k.Wait(time.Second)
	k.SendEvents()
	tile, _ := k.Screen().Item("tile:2")
	k.Touch("tile:2")
	if want := "answer.whole.nobody_serves"; !tile.Off || tile.Detail[0].Key != want || label(k, "message") != want {
		t.Errorf("the tile is %+v, and then it says %s", tile, label(k, "message"))
	}
}

func TestAnAppointmentIsNotSentToAnAbsentClerk(t *testing.T) {
	for _, isAbsent := range []bool{false, true} {
		k := bookedKiosk()
		k.Wait(kiosktest.At(10, 1).Since(k.Now)) // an earlier absence would withdraw the appointment
		for _, d := range k.Office.Queue.Plan.Desks {
			if d.Offers("usc") == isAbsent { // the absence of others changes nothing
				k.SendOnLeave(d.ID)
			}
		}
		k.ScanCode(kiosktest.Wedding)
		if warns := label(k, "arrival") == "arrival.clerk_left"; warns != isAbsent || isAbsent && offers(k, "where") {
			t.Errorf("absent %t: before the ticket it says %s", isAbsent, screenText(k))
		}
		_, paper := checkIn(t, k)
		if p := k.Prints[0].Printout; p.Call.Empty() != isAbsent || (len(p.Where) == 0) != isAbsent || strings.Contains(paper, "Ask") != isAbsent {
			t.Errorf("absent %t: the paper says %s", isAbsent, paper)
		}
		if isAbsent && (offers(k, "watch") || offers(k, "where")) {
			t.Errorf("the screen says %s, want only where to ask", screenText(k))
		}
	}
}
