package flow_test

import (
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow/action"
	. "okienko/apps/desk/flow/viewmodel"
	"okienko/internal/status/feed"
	"okienko/office/queue"
	"okienko/office/signage"
)

func TestAClerkLearnsOfAnEvacuationOfTheOfficeOnly(t *testing.T) {
	d := deskStates()["waiting"]()
	s := &d.Office.Signage
	s.Screens = []signage.Screen{{ID: "hall"}, {ID: "pool", Settings: signage.Settings{Unit: "sport", Layout: signage.ContentAlone}}}
	for _, on := range s.Screens {
		s.Alerts = append(s.Alerts, signage.Alert{
			Title: signage.Text{PL: string(on.ID)}, Level: signage.Red, Audience: signage.Audience{Screens: []signage.ScreenID{on.ID}},
			Until: d.Now.Add(time.Minute),
		})
	}
	d.Send(feed.Update{State: d.Office, Now: d.Now})
	if n := d.Screen().Notices; len(n) != 1 || n[0].Severity != Alarm || n[0].Text.With["Title"] != "hall" {
		t.Errorf("got %+v, want one alarm about the hall", n)
	}
	d.Wait(time.Minute)
	if len(d.Screen().Notices) != 0 {
		t.Error("the notice outlasts the alert")
	}
}

func TestADeskSaysWhyItCallsNobodyDuringAnEvacuation(t *testing.T) {
	d := deskStates()["waiting"]()
	d.Press(Next)
	d.AnswerPending()
	d.Office.Signage.Alerts = []signage.Alert{{Level: signage.Red, Audience: signage.Audience{Everywhere: true}, Until: d.Now.Add(time.Minute)}}
	d.Send(feed.Update{State: d.Office, Now: d.Now})
	for _, action := range []Action{Next, CallAgain} {
		d.Wait(5 * time.Second)
		d.Press(action)
		if d.Screen().StatusLine.Text.Key != "alert.at_desk_refused" {
			t.Errorf("after %s the line says %+v, want alert.at_desk_refused", action, d.Screen().StatusLine)
		}
	}
	d.Wait(time.Minute)
	if d.Screen().StatusLine.Text.Key == "alert.at_desk_refused" {
		t.Error("the explanation outlasts the alert")
	}
	d.Press(CallAgain)
	if d.Screen().StatusLine.Text.Key == "alert.at_desk_refused" {
		t.Error("the refusal outlasts the alert")
	}
}

func TestADeskThatIsCutOffIsStoppedUntilItsClerkDismissesTheAlert(t *testing.T) {
	d := desktest.New()
	d.SignIn("d1")
	d.Evacuate()
	stoppedAfter := func(want bool, keys ...Action) {
		t.Helper()
		for _, key := range keys {
			d.Press(key)
		}
		if s := d.Screen(); (s.Evacuation.Title != "") != want || s.Emergency {
			t.Fatalf("after %v it shows %+v and %+v, want an evacuation: %v, and no emergency calling", keys, s.Evacuation, s.Notices, want)
		}
	}
	stoppedAfter(true, StartEmergency, StartEmergency) // in contact it is the manager's to end
	d.Disconnect(time.Minute)
	if it := d.Screen().Notices[0].Button; it.Label.Key != "dismiss.do" || it.Off {
		t.Errorf("got %+v, want an enabled button that dismisses the alert", it)
	}
	stoppedAfter(true, StartEmergency, Cancel, StartEmergency)
	stoppedAfter(false, StartEmergency)
	d.Evacuate() // old news, from a member that is cut off too
	d.StartEmergency("id")
	d.Press(Next)
	if countTicketRequests(d) != 1 {
		t.Errorf("it has asked for %d tickets, want 1", countTicketRequests(d))
	}
	d.Send(feed.Contact{Current: true})
	stoppedAfter(true)
}

func TestAnAlertStopsEmergencyCallingUntilItIsDismissed(t *testing.T) {
	d := desktest.New()
	d.SignIn("d1")
	d.StartEmergency("id")
	d.Evacuate()
	d.Press(Next)
	if countTicketRequests(d) != 0 || d.Screen().StatusLine.Text.Key != "alert.at_desk_refused" {
		t.Errorf("it has asked for %d tickets, and says %+v, want none, and alert.at_desk_refused", countTicketRequests(d), d.Screen().StatusLine)
	}
	d.Press(StartEmergency)
	if d.Screen().StatusLine.Text.Key != "dismiss.ask" {
		t.Errorf("got %+v, want dismiss.ask", d.Screen().StatusLine)
	}
	d.Press(Accept)
	d.Press(Next)
	if countTicketRequests(d) != 1 {
		t.Errorf("after the alert it has asked for %d tickets, want 1", countTicketRequests(d))
	}
}

func TestTheButtonThatEndsABreakDoesSoDuringAnEvacuation(t *testing.T) {
	d := desktest.New()
	d.SignIn("d1")
	d.Issue("id", 5, queue.Ordinary)
	d.Do(queue.BeginBreak{Desk: "d1", What: queue.Rest})
	d.Evacuate()
	label := d.Screen().Step.Label.Key
	d.Press(Next)
	d.AnswerPending()
	if desk, _ := d.Office.Queue.Desk("d1"); label != "desk.do.break_end" || desk.OnBreak() || desk.Ticket != "" {
		t.Errorf("after %s: %+v, want the break ended, and nobody called", label, desk)
	}
}

func TestADeskShowsTheAllClear(t *testing.T) {
	d := deskStates()["waiting"]()
	d.Office.Signage.Alerts = []signage.Alert{{AllClear: true, Audience: signage.Audience{Everywhere: true}, Until: d.Now.Add(time.Minute)}}
	d.Send(feed.Update{State: d.Office, Now: d.Now})
	if n := d.Screen().Notices; len(n) != 1 || n[0].Text.Key != "allclear.at_desk" || n[0].Severity == Alarm {
		t.Errorf("got %+v, want only the all-clear, and not as an alarm", n)
	}
}

func TestADeskShowsNoAllClearThatAnotherDangerHasOutlasted(t *testing.T) {
	for _, level := range []signage.Level{signage.Orange, signage.Red} {
		d, all := deskStates()["waiting"](), signage.Audience{Everywhere: true}
		danger := signage.Alert{ID: "gas", Level: level, Audience: all, Until: d.Now.Add(time.Hour)}
		if danger.StopsCalls() {
			danger.Ended = d.Now
		}
		d.Office.Signage.Screens = []signage.Screen{{ID: "hall"}}
		d.Office.Signage.Alerts = []signage.Alert{danger, {AllClear: true, Audience: all, From: d.Now.Add(-time.Minute), Until: d.Now.Add(time.Minute)}}
		d.Send(feed.Update{State: d.Office, Now: d.Now})
		for _, n := range d.Screen().Notices {
			if n.Text.Key == "allclear.at_desk" {
				t.Errorf("it is shown in spite of an alert of level %d", level)
			}
		}
	}
}
