package answers

import (
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
	"time"

	hall "okienko/apps/hall/flow"
	"okienko/apps/kiosk/kiosktest"
	"okienko/internal/status/feed"
	"okienko/office/plan"
	"okienko/office/queue"
)

// taxDesk is the only desk of its department.
const taxDesk = "d4"

const askAtFrontOffice = "zapytaj: kancelaria"

func quietTown(t *testing.T) *town {
	o := newTown(t, rand.New(rand.NewPCG(1, 1)))
	o.service, _ = o.Office.Queue.Plan.Service("podatki")
	o.tile, o.desks = 2, []plan.DeskID{taxDesk}
	o.must(queue.LeaveDesk{Desk: taxDesk})
	o.must(queue.TakeDesk{Desk: taxDesk, Clerk: "Ewa"})
	return o
}

func (o *town) takePaper() (id queue.TicketID, screen, paper string) {
	o.kioskQueue()
	return o.kioskTicket(false)
}

var everything = regexp.MustCompile(`(?s).+`)

func boardWords(m hall.Model) string {
	b := m.Board()
	said := words(b.Greeting.Title) + words(b.Greeting.Lines...)
	for _, c := range b.Calls {
		said += c.Number + " " + words(c.Sign, c.Note, c.Directions)
	}
	for _, q := range b.Queues {
		said += words(q.Notes...)
	}
	return said
}

type channels map[string]string

func (o *town) halls() channels {
	return channels{"hall": boardWords(o.hall()), "board": o.page("/tv/h1", everything)}
}

func (o *town) overDesk() channels {
	m, _ := hall.Update(hall.New(hall.Config{Layout: hall.OverDesk, Desk: 4, Zone: kiosktest.Zone}), feed.Update{State: o.Office, Now: o.Now})
	return channels{"desk's display": boardWords(m), "desk's board": o.page("/tv/4", everything)}
}

func (o *town) oneNumber() channels {
	m, _ := hall.Update(hall.New(hall.Config{Layout: hall.OneNumber, Hall: "h1", Zone: kiosktest.Zone}), feed.Update{State: o.Office, Now: o.Now})
	return channels{"display for one number": boardWords(m) + m.Board().Message}
}

func (o *town) holder(id queue.TicketID) channels {
	return channels{"phone": o.phone(id), "scanner": o.scan(id)}
}

func (o *town) web() channels { return channels{"first page": o.page("/", everything)} }

func (o *town) expect(text string, want bool, all ...channels) {
	o.t.Helper()
	for _, some := range all {
		for name, said := range some {
			said = strings.ToLower(strings.Join(strings.Fields(said), " "))
			if strings.Contains(said, text) != want {
				o.t.Errorf("the %s says %q; want %q in it: %v", name, said, text, want)
			}
		}
	}
}

func TestEveryChannelSaysWhereToAsk(t *testing.T) {
	o := quietTown(t)
	o.must(queue.TakeDesk{Desk: taxDesk, Clerk: "Ewa", Still: true, Presence: queue.Away})
	o.expect("zapytaj", false, o.halls(), o.overDesk(), o.oneNumber())
	id, screen, paper := o.takePaper()
	o.expect(askAtFrontOffice, true, channels{"number page": screen, "paper": paper}, o.halls(), o.overDesk(), o.oneNumber(), o.holder(id), o.web())
	o.must(queue.TakeDesk{Desk: taxDesk, Clerk: "Ewa", Still: true, Presence: queue.Here})
	o.expect("zapytaj", false, o.halls(), o.overDesk(), o.oneNumber(), o.holder(id), o.web())
	o.pass(queue.SilentAfter)
	o.expect(askAtFrontOffice, true, o.halls(), o.overDesk(), o.holder(id))
}

func TestAnOpenVisitIsNotToldAsAnEmptyDesk(t *testing.T) {
	o := quietTown(t)
	o.issue(queue.Ordinary)
	o.must(queue.CallNext{Desk: taxDesk})
	id, _, _ := o.takePaper()
	o.expect("się opóźnia", false, o.halls(), o.holder(id), o.web())
	o.must(queue.TakeDesk{Desk: taxDesk, Clerk: "Ewa", Still: true, Presence: queue.Away})
	for text, want := range map[string]bool{"nie przyjmuje": false, "się opóźnia": true, askAtFrontOffice: true} {
		o.expect(text, want, o.halls(), o.holder(id))
	}
	o.expect("nie przyjmuje", false, o.overDesk(), o.oneNumber())
}

func TestADeskThatStaysClosedIsToldWithoutNews(t *testing.T) {
	o := quietTown(t)
	o.must(queue.LeaveDesk{Desk: taxDesk})
	o.must(queue.WatchDesk{Desk: taxDesk})
	id, _, paper := o.takePaper()
	display := o.hall()
	o.Now = o.Now.Add(9 * time.Minute)
	o.expect("zapytaj", false, o.halls(), o.holder(id), channels{"paper": paper})
	o.Now = o.Now.Add(time.Minute)
	display, _ = hall.Update(display, feed.Tick{Now: o.Now})
	for _, text := range []string{"nie przyjmuje", askAtFrontOffice} {
		o.expect(text, true, o.halls(), o.holder(id), channels{"running display": boardWords(display)})
	}
	for _, promise := range []string{"poczekasz", "zaraz", "zbliża się"} {
		o.expect(promise, false, o.holder(id))
	}
}

func TestEveryChannelNamesTheDayOfReturn(t *testing.T) {
	const returns = "czynne od 7 grudnia"
	o := quietTown(t)
	id, _, _ := o.takePaper()
	o.atKiosk().SendOnLeave(taxDesk)
	atKiosk := func(offline bool) (tile, next channels) {
		k := o.atKiosk()
		if offline {
			k.GrantOfflineNumbers(10, "C")
			k.Send(feed.Contact{Since: k.Now})
		}
		onTile, _ := kioskItem(k, "tile:2")
		k.Tap("tile:2")
		why, _ := kioskItem(k, "message")
		return channels{"tile": onTile}, channels{"refusal": why}
	}
	tile, why := atKiosk(false)
	offlineTile, offlineWhy := atKiosk(true)
	o.expect(returns, true, tile, offlineTile)
	for _, text := range []string{returns, askAtFrontOffice} {
		o.expect(text, true, why, offlineWhy, o.halls(), o.overDesk(), o.holder(id), o.web())
	}

	o.must(queue.LeaveDesk{Desk: taxDesk})
	o.must(queue.TakeDesk{Desk: taxDesk, Clerk: "a stand-in"})
	tile, why = atKiosk(false)
	o.expect(returns, false, tile, why, o.halls(), o.overDesk(), o.holder(id), o.web())
	o.expect("reopens_on", false, channels{"JSON": o.page("/now.json", everything)})

	o.must(queue.CloseDay{})
	o.Now = kiosktest.At(7, 0).Add(24 * time.Hour)
	o.expect(returns, true, o.web(), channels{"phone": o.phone(id)})
	o.expect(`"reopens_on":"2026-12-07"`, true, channels{"JSON": o.page("/now.json", everything)})
}

func TestBackFromTheCashDeskWithPaperAlone(t *testing.T) {
	const comeBack, whenBack = "wróć do nas: pokój 11", "po powrocie: pokój 11"
	o := quietTown(t)
	id, _, _ := o.takePaper()
	o.must(queue.CallNext{Desk: taxDesk})
	o.must(queue.ParkTicket{Desk: taxDesk, Mine: true})
	o.expect(comeBack, true, o.holder(id))
	o.expect(whenBack, true, o.halls())
	display := o.hall()
	o.must(queue.ServeNow{Desk: taxDesk, Ticket: id})
	if shown, said := o.hallCall(display, id); shown+said != "" {
		t.Errorf("the hall shows %q and says %q, want nothing", shown, said)
	}
	o.expect("c001", false, o.halls())
	o.expect("c001", true, o.overDesk())
	o.expect("obsługujemy cię: pokój 11", true, o.holder(id))
	o.must(queue.ParkTicket{Desk: taxDesk, Mine: true})
	o.must(queue.LeaveDesk{Desk: taxDesk})
	o.expect(comeBack, false, o.halls(), o.holder(id))
	o.expect(whenBack, false, o.halls())
	o.expect("zapytaj pracownika", true, o.halls())
}

func TestARoomWithOneDeskIsNamedAlone(t *testing.T) {
	o := quietTown(t)
	id, _, _ := o.takePaper()
	idle := o.overDesk()
	o.must(queue.CallNext{Desk: taxDesk})
	all := []channels{{"paper": o.printed}, idle, o.halls(), o.overDesk(), o.oneNumber(), o.holder(id)}
	o.expect("pokój 11", true, all...)
	o.expect("stanowisko", false, all...)
}

func TestOneNumberKeepsItsAdviceBesideACall(t *testing.T) {
	o := quietTown(t)
	o.must(queue.LeaveDesk{Desk: taxDesk})
	o.issue(queue.Ordinary)
	o.expect("witamy", false, o.oneNumber())
	o.service, _ = o.Office.Queue.Plan.Service("drogi")
	o.free(upstairs)
	o.must(queue.CallTicket{Desk: upstairs, Ticket: o.issue(queue.Ordinary)})
	o.expect("g001", true, o.oneNumber())
	o.expect(askAtFrontOffice, true, o.oneNumber())
}
