package browser_test

import (
	"testing"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/label"
	"okienko/test/system/browser"
)

func TestOpenPagesFollowAQuietOffice(t *testing.T) {
	t.Parallel()
	today := calendar.Date{Year: 2026, Month: time.November, Day: 24}
	b := openBoardOffice(t, func(p *plan.Plan) { p.Absences = []plan.Absence{{Desk: "desk-8", From: today, To: today.AddDays(10)}} })
	h := holder{b.liveOffice, browser.Open(t), "en"}
	b.staff.Must(queue.WatchDesk{Desk: "desk-1"}) // the front office
	h.take("identity-card")
	h.tab.UntilText(label.In("en", "answer.at_once"))
	b.staff.Must(queue.TakeDesk{Desk: citizensDesk, Clerk: "Anna", Still: true, Presence: queue.Away})
	shows(h.tab, "Ask at", label.In("en", "answer.at_once"))
	h.tab.Audit("ticket-away.en")
	h.tab.Navigate(b.await("/tv/main?lang=en", "ask at"))
	h.tab.UntilText("reopens on")
	h.tab.SaveToGallery("board-advice.en")
	b.staff.Must(queue.CloseDay{})
	h.tab.Navigate(b.await("/?lang=en", label.In("en", "kiosk.closed")))
	h.tab.UntilText("reopens on")
	h.tab.Audit("now-absent.en")
}

func TestIAmBackIsWithinReach(t *testing.T) {
	t.Parallel()
	b := openBoardOffice(t, nil)
	id := b.issue("identity-card")
	for _, scripted := range []bool{true, false} {
		tab := browser.Open(t)
		if !scripted {
			tab = tab.WithoutScript()
		}
		b.staff.Must(queue.ServeNow{Desk: citizensDesk, Ticket: id})
		b.staff.Must(queue.ParkTicket{Desk: citizensDesk, Mine: true})
		tab.Navigate(b.await(pageOfTicket(id, "uk"), `id="i-am-back"`))
		if !tab.Is(`document.getElementById("i-am-back").getBoundingClientRect().bottom < 700`) {
			t.Error("the button is below a phone's first screen")
		}
		if scripted {
			tab.Audit("ticket-come-back.uk")
		}
		tab.TabTo("#i-am-back")
		if scripted {
			tab.Press("\r")
			tab.Until(`!document.getElementById("i-am-back")`)
		} else {
			tab.Submit()
		}
		if !tab.Has("#give-up") {
			t.Errorf("with script %v the page says %q, want a waiting ticket", scripted, tab.Text("#standing"))
		}
	}
}
