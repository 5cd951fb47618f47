package flow_test

import (
	"strings"
	"testing"
	"time"

	"okienko/apps/kiosk/flow"
	"okienko/apps/kiosk/kiosktest"
	"okienko/internal/status/feed"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/suite"
)

func TestAnEvacuationCoversEveryScreenAndGivesNoTicket(t *testing.T) {
	suite.Slow(t)
	for _, scene := range kiosktest.Scenes() {
		if scene.Page == "alert" {
			continue
		}
		t.Run(scene.Name, func(t *testing.T) {
			k := scene.Play(panel, "pl")
			k.RaiseAlert(kiosktest.Evacuation())
			sent, offline := len(k.Sent), len(k.Offline)
			for _, id := range []string{"tile:0", "take", "help", "done", "home"} {
				k.Tap(id)
				shows(t, k, "alert")
			}
			k.ScanCode(kiosktest.OnTime)
			k.ScanTicket(kiosktest.ID(1001))
			shows(t, k, "alert")
			if len(k.Sent) != sent || len(k.Offline) != offline {
				t.Errorf("it asked for %v and %v, want nothing more", k.Sent[sent:], k.Offline[offline:])
			}
		})
	}
}

func TestTheKioskGoesBackByItselfAfterAnAlert(t *testing.T) {
	for name, end := range map[string]func(*kiosktest.Kiosk){
		"by hand": func(k *kiosktest.Kiosk) {
			k.SendEvents(kiosktest.Do(k.Office, signage.EndAlert{Alert: "fire"}, k.Now)...)
		},
		"at its hour, without contact": func(k *kiosktest.Kiosk) {
			k.GrantOfflineNumbers(5, "B")
			k.Send(feed.Contact{Since: k.Now})
			k.Wait(8*time.Minute - time.Second)
			shows(t, k, "alert")
			k.Wait(time.Second)
		},
	} {
		k := newKiosk()
		k.Touch("lang:uk")
		k.RaiseAlert(kiosktest.Evacuation())
		k.Wait(2 * time.Minute)
		if _, covered := k.Screen().Item("stay"); covered || k.Screen().Title.Literal != kiosktest.Evacuation().Title.UK {
			t.Errorf("%s: the screen is %+v, want the alert in Ukrainian", name, k.Screen())
		}
		end(k)
		k.Touch("tile:0")
		k.Touch("take")
		k.Settle()
		shows(t, k, "ticket")
	}
}

func TestAListenerHearsTheAlertFirst(t *testing.T) {
	suite.Slow(t)
	drill := kiosktest.Evacuation()
	drill.Drill = true
	for name, play := range map[string]func(*kiosktest.Kiosk){
		"in the middle of a visit": func(k *kiosktest.Kiosk) {
			k.PlugHeadphones(true)
			k.Choose("tile:0")
			k.Heard()
			k.RaiseAlert(drill)
		},
		"who comes later": func(k *kiosktest.Kiosk) {
			k.RaiseAlert(drill)
			k.Press(flow.Next)
		},
	} {
		k := newKiosk()
		k.InstallVoices(languages...)
		play(k)
		interrupts, heard := len(k.Utterances) == 1 && !k.Utterances[0].After, k.Heard()
		for _, want := range []string{drill.Text.PL, drill.Text.EN, drill.Text.UK, "nie wydaje"} {
			if !interrupts || !strings.HasPrefix(heard, "To są ćwiczenia. "+drill.Title.PL) || !strings.Contains(heard, want) {
				t.Errorf("%s: %q is not in %q", name, want, heard)
			}
		}
		if title := k.Screen().Title.Literal; !strings.HasPrefix(title, "ĆWICZENIE") {
			t.Errorf("%s: the title is %q, want it to begin with %q", name, title, "ĆWICZENIE")
		}
		k.Wait(10 * time.Minute)
		if !strings.HasPrefix(k.Heard(), "Alarm się skończył.") {
			t.Errorf("%s: its end is not said", name)
		}
	}
}

func TestALongAlertIsShownWhole(t *testing.T) {
	for _, machine := range kiosktest.Machines() {
		k, a := kiosktest.NewKiosk(machine.Config, kiosktest.Office()), kiosktest.Evacuation()
		a.Text.PL = strings.Repeat("Wyjdź tędy. ", signage.MaxText/12-1) + "Koniec."
		k.Touch("large")
		k.RaiseAlert(a)
		var read []string
		for more := true; more; k.Touch("more") {
			note, _ := k.Screen().Item("message")
			read = append(read, note.Label.Literal)
			_, more = k.Screen().Item("more")
		}
		if got := strings.Join(read, " "); got != a.Text.PL {
			t.Errorf("%s shows %q, want %q", machine.Name, got, a.Text.PL)
		}
	}
}

func TestOnlyAGraveAlertInItsBuildingStopsAKiosk(t *testing.T) {
	in := func(unit plan.UnitID) signage.Audience { return signage.Audience{Units: []plan.UnitID{unit}} }
	for name, c := range map[string]struct {
		level    signage.Level
		audience signage.Audience
		page     string
	}{
		"the office, which has no screen": {signage.Red, in(""), "alert"},
		"a unit under the same roof":      {signage.Red, in("library"), "alert"},
		"a unit that shows the queue":     {signage.Red, in("town hall"), "alert"},
		"one screen of the queue":         {signage.Red, signage.Audience{Screens: []signage.ScreenID{"town hall"}}, "alert"},
		"a queue in another building":     {signage.Red, in("care"), "start"},
		"a unit without a queue":          {signage.Red, in("pool"), "start"},
		"a storm":                         {signage.Orange, signage.Audience{Everywhere: true}, "start"},
	} {
		t.Run(name, func(t *testing.T) {
			k, a := newKiosk(), kiosktest.Evacuation()
			k.Office.Queue.Plan.Units = []plan.Unit{{ID: "library", Site: "ug"}, {ID: "town hall"}, {ID: "care", Site: "gops"}, {ID: "pool"}}
			k.Office.Signage.Screens = []signage.Screen{
				{ID: "town hall", Settings: signage.Settings{Unit: "town hall"}}, {ID: "care", Settings: signage.Settings{Unit: "care"}},
				{ID: "pool", Settings: signage.Settings{Unit: "pool", Layout: signage.ContentAlone}},
			}
			a.Level, a.Audience = c.level, c.audience
			k.RaiseAlert(a)
			shows(t, k, c.page)
		})
	}
}

// Speech fails where the kiosk cannot tell which sound card has the headphones.
func TestAnAlertIsSaidAlthoughTheHeadphonesFailed(t *testing.T) {
	k := listening()
	k.Send(flow.SpeechFailed{})
	k.RaiseAlert(kiosktest.Evacuation())
	if len(k.Utterances) != 1 || !k.Utterances[0].Public || !strings.Contains(k.Heard(), kiosktest.Evacuation().Text.PL) {
		t.Errorf("it says %+v, want the alert once, in public", k.Utterances)
	}
	k.Send(flow.SpeechFailed{})
	k.Wait(time.Minute)
	if len(k.Utterances) > 0 {
		t.Errorf("it tries again and again: %+v, want none", k.Utterances)
	}
}

func TestStaffDismissAnAlertOnlyWhileTheKioskIsCutOff(t *testing.T) {
	k := newKiosk()
	k.GrantOfflineNumbers(5, "B")
	k.RaiseAlert(kiosktest.Evacuation())
	k.OpenStaffMenu()
	if _, offered := k.Screen().Item("staff:dismiss"); offered {
		t.Error("it is offered in contact")
	}
	k.Send(feed.Contact{Since: k.Now})
	k.Touch("staff:dismiss")
	shows(t, k, "staff")
	k.Touch("staff:dismiss")
	k.Touch("tile:0")
	k.Touch("take")
	k.Settle()
	shows(t, k, "ticket")
	if len(withSettings(k).Settings.Dismissed) != 1 {
		t.Error("a restart would bring the alert back")
	}
	k.Send(feed.Contact{Current: true})
	shows(t, k, "alert")
	if len(withSettings(k).Settings.Dismissed) != 0 {
		t.Error("a restart would hide the alert")
	}
}

func TestAnAppointmentKeepsItsTimeAfterAnEvacuation(t *testing.T) {
	k := bookedKiosk()
	fire := kiosktest.Evacuation()
	fire.Minutes = 60
	k.RaiseAlert(fire)
	k.Wait(kiosktest.At(10, 15).Since(k.Now))
	k.SendEvents(kiosktest.Do(k.Office, signage.EndAlert{Alert: "fire"}, k.Now)...)
	k.ScanCode(kiosktest.OnTime)
	if ticket, paper := checkIn(t, k); ticket.Class != queue.Booked || strings.Contains(paper, "It is past") {
		t.Errorf("the ticket is %+v, the paper %s, want an arrival on time", ticket, paper)
	}
}
