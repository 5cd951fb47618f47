package flow_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/kiosk/kiosktest"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/queuetext"
	"okienko/internal/ui/screen"
	"okienko/office/forecast"
	"okienko/office/public"
	"okienko/office/queue"
)

func TestABreakIsToldWithItsEndAndTheWait(t *testing.T) {
	k := inScene(t, "before-break")
	before, _ := k.Screen().Item("wait")
	if len(before.Detail) != 2 || before.Detail[0].Key != "answer.whole.break_until" || before.Detail[1].Key != "answer.wait" {
		t.Fatalf("it says %+v, want the break and the wait", before)
	}
	k.Touch("take")
	k.Settle()
	k.Touch("contrast")
	after, _ := k.Screen().Item("wait")
	if paper := k.Prints[0].Printout; !reflect.DeepEqual(paper.Wait, before.Detail) || !reflect.DeepEqual(after.Detail, before.Detail) {
		t.Errorf("before %+v, after %+v, on paper %+v, want all the same", before, after, paper)
	}
}

func TestAnAppointmentsPaperTellsItsRealDelay(t *testing.T) {
	k := bookedKiosk()
	jumpTo(k, kiosktest.At(9, 55))
	k.StartLunchBreak()
	k.ScanCode(kiosktest.OnTime)
	k.Touch("take")
	k.Settle()
	q, paper := &k.Office.Queue, k.Prints[0].Printout
	f := forecast.Of(q, k.Now)
	phone := public.Ask(q, &f, k.Now).Ticket(k.Prints[0].Ticket)
	if !phone.Wait.Known || paper.Subtitle.Key != "answer.booked" || !reflect.DeepEqual(paper.Wait, queuetext.Lines(phone, paper.Lang, kiosktest.Zone)) {
		t.Errorf("the paper says %+v, the phone %+v, want the same wait on both", paper, phone.Offer)
	}
}

func TestAnAppointmentGetsItsTicketIfOnlyTheAnswerComes(t *testing.T) {
	k := bookedKiosk()
	k.GrantOfflineNumbers(5, "B")
	k.ScanCode(kiosktest.OnTime)
	k.Touch("take")
	send := k.Sent[len(k.Sent)-1]
	k.Send(feed.Answered{Tag: send.Tag, Answer: kiosktest.Try(kiosktest.OfficeWithBookings(), send.Command, k.Now)})
	k.Wait(3 * time.Second)
	if len(k.Prints) != 1 || len(k.Offline) > 0 || k.Prints[0].Printout.Subtitle.Key != "answer.booked" {
		t.Errorf("printed %+v, offline %+v, want one booked ticket and no offline one", k.Prints, k.Offline)
	}
}

func TestATicketOnTheScreenTellsOfItsCall(t *testing.T) {
	k := inScene(t, "ticket-called")
	where, _ := k.Screen().Item("where")
	if where.Label.Key != "kiosk.your_turn" || i18n.Localize("pl", where.Detail[0]) != "pokój 3" {
		t.Errorf("after the call it says %+v, want where to go", where)
	}
	for _, id := range []string{"wait", "watch", "code"} {
		if _, isShown := k.Screen().Item(id); isShown {
			t.Errorf("%q is still shown after the call", id)
		}
	}

	k.SendEvents(kiosktest.Do(k.Office, queue.Undo{Desk: "d3"}, k.Now)...)
	if _, waits := k.Screen().Item("wait"); !waits {
		t.Error("no wait is shown after the call was taken back")
	}
}

func TestAScanTellsOfAMissedCall(t *testing.T) {
	k := inScene(t, "ticket")
	id := k.Prints[0].Ticket
	kiosktest.Do(k.Office, queue.CallTicket{Desk: "d3", Ticket: id}, k.Now)
	k.Wait(5 * time.Minute)
	kiosktest.Do(k.Office, queue.ReportAbsent{Desk: "d3"}, k.Now)
	k.ScanTicket(id)
	if label(k, "message") != "standing.absent" {
		t.Errorf("it says %s, want %q", label(k, "message"), "standing.absent")
	}
}

func TestThePaperNamesTheWebAddress(t *testing.T) {
	k := inScene(t, "ticket")
	if paper := k.Prints[0].Printout.Localize(); paper.CodeHint != "kolejka.lesznowola.pl/t/" || paper.Code != queue.ShortCode(k.Prints[0].Ticket) {
		t.Errorf("it says %q and %q, want the typed address and the short code", paper.CodeHint, paper.Code)
	}
}

func TestTheStepsOfATicketAreInOrder(t *testing.T) {
	for _, modes := range [][]string{{"contrast"}, {"large"}} {
		items, at := play(t, "ticket-printed", modes...).Items, -1
		for _, id := range []string{"number", "print", "watch", "where", "wait"} {
			next := slices.IndexFunc(items, func(it screen.Item) bool { return it.ID == id })
			if next <= at {
				t.Errorf("%v: %s is missing or too early", modes, id)
			}
			at = next
		}
	}
}

func TestAGroupNamesItsContents(t *testing.T) {
	tile, _ := play(t, "start").Item("tile:5")
	first, _ := play(t, "group").Item("tile:0")
	if got := i18n.Localize("pl", tile.Detail[0]); !strings.HasPrefix(got, first.Label.Literal) {
		t.Errorf("it says %q, want it to begin with %q", got, first.Label.Literal)
	}
}

func TestALostCodeIsNoDeadEnd(t *testing.T) {
	k := inScene(t, "no-code")
	if it, _ := k.Screen().Item("message"); it.Label.Key != "arrival.staff_finds" || it.Detail[0].Literal != "Kancelaria, parter" {
		t.Errorf("it says %+v, want directions to the front office", it)
	}
	k.Touch("back")
	shows(t, k, "code")
	for _, id := range []string{"no-code", "ordinary", "tile:0", "take"} {
		k.Touch(id)
	}
	if issued := sent[queue.IssueTicket](k); len(issued) != 1 {
		t.Errorf("it sent %+v, want one ticket", k.Sent)
	}
}
