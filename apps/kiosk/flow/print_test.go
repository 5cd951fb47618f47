package flow_test

import (
	"slices"
	"testing"
	"time"

	"okienko/apps/kiosk/flow"
	"okienko/apps/kiosk/kiosktest"
	"okienko/internal/status/feed"
	"okienko/office/plan"
	"okienko/office/queue"
)

func TestPaperComes(t *testing.T) {
	k := newKiosk()
	k.Touch("tile:0")
	k.Touch("take")
	k.Settle()
	if got := label(k, "print"); got != "kiosk.printing" {
		t.Errorf("it says %s, want %q", got, "kiosk.printing")
	}
	k.Send(flow.PrintDone{Ticket: k.Prints[0].Ticket})
	if got := label(k, "print"); got != "kiosk.take_paper" {
		t.Errorf("it says %s, want %q", got, "kiosk.take_paper")
	}
	if len(sent[queue.TicketPrinted](k)) != 1 {
		t.Error("the office does not know")
	}
}

func TestPaperFailsAndIsPrintedAgain(t *testing.T) {
	k := newKiosk()
	k.Touch("tile:0")
	k.Touch("take")
	k.Settle()
	id := k.Prints[0].Ticket
	k.Send(flow.PrintDone{Ticket: id, Err: "paper-jam"})
	k.Settle()
	if got := label(k, "print"); got != "kiosk.print_failed" {
		t.Errorf("it says %s, want %q", got, "kiosk.print_failed")
	}
	if f := sent[queue.PrintFailed](k); len(f) != 1 || f[0].Cause != "paper-jam" {
		t.Errorf("the office got %+v, want one paper-jam", f)
	}
	k.Wait(2 * time.Second)
	k.Touch("again")
	k.Settle()
	if a := sent[queue.PrintAgain](k); len(a) != 1 || a[0] != (queue.PrintAgain{Ticket: id, Place: "k1"}) {
		t.Errorf("the office got %+v, want one PrintAgain at k1", a)
	}
	if len(k.Prints) != 2 || k.Prints[1].Ticket != id || k.Prints[1].Printout.Number != k.Prints[0].Printout.Number {
		t.Errorf("%d prints, the second %+v, want the same ticket twice", len(k.Prints), k.Prints[1:])
	}
	if got := label(k, "print"); got != "kiosk.printing" {
		t.Errorf("it says %s, want %q", got, "kiosk.printing")
	}
}

func TestNoPaperIsNoDeadEnd(t *testing.T) {
	k := newKiosk()
	k.Send(flow.PrinterChanged{Condition: "paper-out"})
	k.Send(flow.PrinterChanged{Condition: "paper-out"})
	if r := sent[queue.ReportPrinter](k); len(r) != 1 || r[0] != (queue.ReportPrinter{Place: "k1", Condition: "paper-out"}) {
		t.Errorf("the office got %+v, want one paper-out at k1", r)
	}
	k.Touch("tile:0")
	k.Touch("take")
	k.Settle()
	shows(t, k, "ticket")
	if got := label(k, "print"); got != "kiosk.print_failed" || len(k.Prints) != 0 {
		t.Errorf("it says %s, prints %d, want kiosk.print_failed and no print", got, len(k.Prints))
	}
	if f := sent[queue.PrintFailed](k); len(f) != 1 || f[0].Cause != "paper-out" {
		t.Errorf("the office got %+v, want one paper-out", f)
	}
	if _, ok := k.Screen().Item("again"); ok {
		t.Error("it offers to print without paper")
	}
	k.Send(flow.PrinterChanged{Condition: "ok"})
	if _, ok := k.Screen().Item("again"); !ok {
		t.Error("paper is back and it does not offer to print")
	}
}

func TestSilentPrinterIsNotWaitedFor(t *testing.T) {
	k := newKiosk()
	k.Touch("tile:0")
	k.Touch("take")
	k.Settle()
	k.Wait(16 * time.Second)
	if got := label(k, "print"); got != "kiosk.print_failed" {
		t.Errorf("it says %s, want %q", got, "kiosk.print_failed")
	}
	k.Send(flow.PrintDone{Ticket: k.Prints[0].Ticket})
	if got := label(k, "print"); got != "kiosk.take_paper" {
		t.Errorf("it says %s, want %q", got, "kiosk.take_paper")
	}
}

func TestDeskPrintsHere(t *testing.T) {
	k := newKiosk()
	id := k.Office.Queue.Tickets[0].ID
	ask := queue.PrintRequested{Ticket: id, Number: "A001", Place: "k1"}
	k.SendEvents(ask)
	if len(k.Prints) != 1 || k.Prints[0].Printout.Number != "A001" || k.Prints[0].Printout.Service == "" {
		t.Errorf("printed %+v, want A001 with its service", k.Prints)
	}
	ask.Place = "desk 3"
	k.SendEvents(ask)
	if len(k.Prints) != 1 {
		t.Error("it printed what was for another place")
	}
}

// Without a web page, the ticket does not offer tracking by phone.
func TestATicketOfAnOfficeWithoutAPage(t *testing.T) {
	office := kiosktest.Office()
	office.Queue.Plan.StatusAddress = plan.PageToCome
	k := kiosktest.NewKiosk(panel, office)
	k.Touch("tile:0")
	k.Touch("take")
	k.Settle()
	if f := k.Prints[0].Printout; f.Address != "" || f.Code != "" || !f.ScanHint.Empty() || len(f.Wait) == 0 {
		t.Errorf("the paper says %+v, want the wait, and no address or code", f)
	}
	k.Touch("contrast")
	for _, it := range k.Screen().Items {
		if it.ID == "code" {
			t.Error("a code is shown")
		}
	}
}

func TestTheKioskSpeaksOfPaperOnlyWhenPaperIsMissing(t *testing.T) {
	for condition, want := range map[string]string{
		"paper-out":  "kiosk.no_paper",
		"no-answer":  "kiosk.on_screen",
		"cover-open": "kiosk.on_screen",
		"offline":    "kiosk.on_screen",
		"fault":      "kiosk.on_screen",
		"busy":       "kiosk.on_screen",
	} {
		k := newKiosk()
		k.Send(flow.PrinterChanged{Condition: condition})
		k.Touch("tile:0")
		if got := label(k, "paper"); got != want {
			t.Errorf("%s: it says %s, want %s", condition, got, want)
		}
	}
}

// The kiosk says before and after issuing that it has no printer. Its tickets request no paper, so
// desks see no print failures.
func TestAKioskWithoutAPrinter(t *testing.T) {
	k := newKiosk()
	k.Send(flow.PrinterChanged{Condition: "no-printer"})
	k.Touch("tile:0")
	if got := label(k, "paper"); got != "kiosk.on_screen" {
		t.Errorf("before the ticket it says %s, want %q", got, "kiosk.on_screen")
	}
	k.Touch("take")
	k.Settle()
	shows(t, k, "ticket")
	if got := label(k, "print"); got != "kiosk.remember" || len(k.Prints) != 0 {
		t.Errorf("it says %s, prints %d, want kiosk.remember and no print", got, len(k.Prints))
	}
	asked := sent[queue.IssueTicket](k)
	if len(asked) != 1 || !asked[0].NoPaper || len(sent[queue.PrintFailed](k)) != 0 {
		t.Errorf("the office got %+v, and of %d failures, want one paperless ticket and no failure", asked, len(sent[queue.PrintFailed](k)))
	}
}

// An offline ticket does not count as a failed print either.
func TestOfflineWithoutAPrinter(t *testing.T) {
	k := offlineKiosk(t)
	k.Send(flow.PrinterChanged{Condition: "no-printer"})
	k.Send(feed.Contact{Since: k.Now})
	k.Touch("tile:0")
	k.Touch("take")
	shows(t, k, "ticket")
	if got := label(k, "print"); got != "kiosk.remember" || len(k.Offline) != 1 || len(k.Prints) != 0 {
		t.Errorf("it says %s, gives %d and prints %d, want kiosk.remember, one ticket and no print", got, len(k.Offline), len(k.Prints))
	}
	if failed := sent[queue.PrintFailed](k); len(failed) != 0 {
		t.Errorf("the office hears of prints that failed: %+v, want none", failed)
	}
}

// The resident is left with only the number on screen.
func TestAPrintThatFailsWithoutContact(t *testing.T) {
	k := offlineKiosk(t)
	k.Send(flow.PrinterChanged{Condition: "paper-out"})
	k.Send(feed.Contact{Since: k.Now})
	k.Touch("tile:0")
	k.Touch("take")
	if got := label(k, "print"); got != "kiosk.print_failed" {
		t.Errorf("it says %s, want %q", got, "kiosk.print_failed")
	}
}

// When the machine becomes a different kiosk, the printer status reported for the old one is
// cleared.
func TestAnotherKioskOfTheOffice(t *testing.T) {
	k := newKiosk()
	k.Send(flow.PrinterChanged{Condition: "paper-out"})
	k.Send(flow.KioskAssigned{Kiosk: "k2"})
	k.Send(flow.PrinterChanged{Condition: "paper-out"})
	want := []queue.ReportPrinter{{Place: "k1", Condition: "paper-out"}, {Place: "k1"}, {Place: "k2", Condition: "paper-out"}}
	if got := sent[queue.ReportPrinter](k); !slices.Equal(got, want) {
		t.Errorf("the office got %+v, want %+v", got, want)
	}
}
