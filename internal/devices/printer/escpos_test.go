package printer_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net"
	"sync"
	"testing"
	"time"

	"okienko/internal/devices/printer"
	"okienko/internal/devices/printer/fakeprinter"
	"okienko/internal/devices/ticket"
	"okienko/internal/status/printerstate"
	"okienko/test/kit/suite"
)

// soon is the timeout for a hung test.
const soon = 20 * time.Second

func start(t *testing.T) (*fakeprinter.Printer, printer.Printer, context.Context) {
	t.Helper()
	fake, err := fakeprinter.Start("")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { fake.Close() })
	p, err := printer.Open(fake.Config())
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(context.Background(), soon)
	t.Cleanup(cancel)
	return fake, p, ctx
}

// sample is a drawn ticket: several bands, the last one short.
func sample(number string) printer.Job {
	face := ticket.Content{Office: "Urząd Miasta", Number: number, Service: "Dowody osobiste", Address: "https://kolejka.leszno.pl/t/BKDF-GHJT"}
	return printer.Job{ID: number, Raster: ticket.Draw(face, ticket.Head80)}
}

// short returns a ticket of a few lines, which prints instantly.
func short() printer.Job {
	r := ticket.NewRaster(576, 40)
	r.SetBlack(5, 5)
	return printer.Job{ID: "short", Raster: r}
}

func TestTicketArrivesUnchanged(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	fake, p, ctx := start(t)
	job := sample("A012")
	if err := p.Print(ctx, job); err != nil {
		t.Fatal(err)
	}
	got, err := fake.Wait(ctx, 1)
	if err != nil {
		t.Fatal(err)
	}
	if got[0].Width != job.Raster.Width || !bytes.Equal(got[0].Rows, job.Raster.Rows) {
		t.Error("the ticket on paper is not the ticket that was sent")
	}
	if c := fake.Errors(); len(c) > 0 {
		t.Errorf("not understood: %q, want none", c)
	}
}

var conditionByCause = []struct {
	status fakeprinter.Status
	want   printer.Condition
}{
	{fakeprinter.Status{}, printerstate.OK},
	{fakeprinter.Status{PaperLow: true}, printerstate.PaperLow},
	{fakeprinter.Status{PaperOut: true}, printerstate.PaperOut},
	{fakeprinter.Status{CoverOpen: true}, printerstate.CoverOpen},
	{fakeprinter.Status{CoverOpen: true, PaperOut: true}, printerstate.CoverOpen},
	{fakeprinter.Status{Offline: true}, printerstate.Offline},
	{fakeprinter.Status{Fault: true}, printerstate.Fault},
	{fakeprinter.Status{Silent: true}, printerstate.Busy},
}

func TestConditions(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	for _, c := range conditionByCause {
		t.Run(string(c.want), func(t *testing.T) {
			fake, p, ctx := start(t)
			fake.Set(c.status)
			if got, _ := p.Condition(ctx); got != c.want {
				t.Errorf("condition %s, want %s", got, c.want)
			}
			err := p.Print(ctx, short())
			if c.want.CanPrint() {
				if err != nil || len(fake.Tickets()) != 1 {
					t.Errorf("%d tickets, %v, want one ticket", len(fake.Tickets()), err)
				}
				return
			}
			refused(t, err, c.want, false)
			if len(fake.Tickets()) != 0 {
				t.Error("a ticket came out all the same")
			}
		})
	}
}

// refused checks that an error says all that staff need.
func refused(t *testing.T, err error, want printer.Condition, started bool) {
	t.Helper()
	e, ok := errors.AsType[*printer.Error](err)
	if !ok {
		t.Fatalf("error %v, want a *printer.Error", err)
	}
	if e.Condition != want || e.Started != started {
		t.Errorf("condition %s, started %t, want %s, %t: %v", e.Condition, e.Started, want, started, err)
	}
	if e.Printer == "" || e.Op == "" || e.Remedy == "" {
		t.Errorf("the error leaves out where, what or what to do: %#v", e)
	}
}

// After a roll change the next ticket is printed, not the one that was reported as failed.
func TestPaperEndsInTheMiddle(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	fake, p, ctx := start(t)
	fake.RunOutAfter(300)
	refused(t, p.Print(ctx, sample("A012")), printerstate.PaperOut, true)
	nextIsWhole(t, ctx, fake, p)
}

// nextIsWhole puts in a new roll. The next ticket is the only one that comes out.
func nextIsWhole(t *testing.T, ctx context.Context, fake *fakeprinter.Printer, p printer.Printer) {
	t.Helper()
	fake.Set(fakeprinter.Status{})
	next := sample("B900")
	if err := p.Print(ctx, next); err != nil {
		t.Fatalf("with a new roll: %v", err)
	}
	if got := fake.Tickets(); len(got) != 1 || !bytes.Equal(got[0].Rows, next.Raster.Rows) {
		t.Errorf("%d tickets came out, want the new one alone", len(got))
	}
	if c := fake.Errors(); len(c) > 0 {
		t.Errorf("not understood: %q, want none", c)
	}
}

// With Epson's factory settings, a printer that cannot print receives no status queries.
func TestBehindAnInterfaceBoard(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	for name, c := range map[string]struct {
		status fakeprinter.Status
		want   printer.Condition
	}{
		"no paper":   {fakeprinter.Status{PaperOut: true}, printerstate.PaperOut},
		"open cover": {fakeprinter.Status{CoverOpen: true}, printerstate.CoverOpen},
	} {
		t.Run(name, func(t *testing.T) {
			fake, p, ctx := startEpson(t)
			fake.Set(c.status)
			if got, _ := p.Condition(ctx); got != c.want {
				t.Errorf("condition %s, want %s", got, c.want)
			}
			refused(t, p.Print(ctx, short()), c.want, false)
			nextIsWhole(t, ctx, fake, p)
		})
	}
}

func TestPaperEndsBehindAnInterfaceBoard(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	fake, p, ctx := startEpson(t)
	fake.RunOutAfter(300)
	refused(t, p.Print(ctx, sample("A012")), printerstate.PaperOut, true)
	nextIsWhole(t, ctx, fake, p)
}

func startEpson(t *testing.T) (*fakeprinter.Printer, printer.Printer, context.Context) {
	t.Helper()
	fake, err := fakeprinter.StartEpson()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { fake.Close() })
	ctx, cancel := context.WithTimeout(t.Context(), soon)
	t.Cleanup(cancel)
	return fake, printer.NewESCPOS(fake.Addr()), ctx
}

// The ticket is printed once the head has cooled down.
func TestAHotHead(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	fake, p, ctx := start(t)
	fake.Set(fakeprinter.Status{Hot: true})
	if got, _ := p.Condition(ctx); got != printerstate.OK {
		t.Errorf("condition %s, want %s", got, printerstate.OK)
	}
	printed := make(chan error, 1)
	go func() { printed <- p.Print(ctx, short()) }()
	select {
	case err := <-printed:
		t.Fatalf("nothing is on paper, and Print says %v", err)
	case <-time.After(2 * time.Second): // longer than a ticket takes
	}
	fake.Set(fakeprinter.Status{})
	if err := <-printed; err != nil || len(fake.Tickets()) != 1 {
		t.Errorf("%d tickets, %v, want one ticket", len(fake.Tickets()), err)
	}
}

func TestPaperEndsInTheMiddleOfAClone(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	fake, p, ctx := start(t)
	fake.Set(fakeprinter.Status{StatusOnly: true})
	fake.RunOutAfter(20)
	refused(t, p.Print(ctx, short()), printerstate.PaperOut, true)
}

// The printer has accepted the whole ticket and still reports ready. Only waiting for the completion query
// reveals that it was not printed.
func TestPaperEndsAfterAllWasSent(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	for name, clone := range map[string]bool{"fence": false, "clone": true} {
		t.Run(name, func(t *testing.T) {
			fake, p, ctx := start(t)
			fake.Set(fakeprinter.Status{StatusOnly: clone})
			fake.RunOutAfter(20)
			fake.StallFor(4 + 4) // the round before, and the first one after
			refused(t, p.Print(ctx, short()), printerstate.PaperOut, true)
		})
	}
}

func TestCloneWithoutFence(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	fake, p, ctx := start(t)
	fake.Set(fakeprinter.Status{StatusOnly: true})
	if err := p.Print(ctx, short()); err != nil {
		t.Error(err)
	}
}

func TestUnpluggedInTheMiddle(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	fake, p, ctx := start(t)
	fake.UnplugAfter(20_000)
	refused(t, p.Print(ctx, sample("A012")), printerstate.NoAnswer, true)
	if got, _ := p.Condition(ctx); got != printerstate.NoAnswer {
		t.Errorf("unplugged, but %s, want %s", got, printerstate.NoAnswer)
	}
	fake.PlugIn()
	if err := p.Print(ctx, sample("A012")); err != nil {
		t.Errorf("plugged in again: %v", err)
	}
	if n := len(fake.Tickets()); n != 1 {
		t.Errorf("%d tickets, want 1", n)
	}
}

func TestSwitchedOff(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	fake, p, ctx := start(t)
	fake.Close()
	refused(t, p.Print(ctx, short()), printerstate.NoAnswer, false)
	if got, _ := p.Condition(ctx); got != printerstate.NoAnswer {
		t.Errorf("condition %s, want %s", got, printerstate.NoAnswer)
	}
}

func TestSilentPrinter(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	fake, _, ctx := start(t)
	fake.Set(fakeprinter.Status{Silent: true})
	p, err := printer.Open(fake.Config() + ",silent")
	if err != nil {
		t.Fatal(err)
	}
	if got, _ := p.Condition(ctx); got != printerstate.Unknown {
		t.Errorf("condition %s, want %s", got, printerstate.Unknown)
	}
	if err := p.Print(ctx, sample("A012")); err != nil {
		t.Fatal(err)
	}
	if _, err := fake.Wait(ctx, 1); err != nil {
		t.Error(err)
	}
}

func TestTwoJobsAtOnce(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	fake, p, ctx := start(t)
	jobs := []printer.Job{sample("A012"), sample("B900")}
	var group sync.WaitGroup
	for _, job := range jobs {
		group.Go(func() {
			if err := p.Print(ctx, job); err != nil {
				t.Error(err)
			}
		})
	}
	group.Wait()
	got := fake.Tickets()
	if len(got) != 2 {
		t.Fatalf("%d tickets, want 2", len(got))
	}
	for _, job := range jobs {
		if !bytes.Equal(got[0].Rows, job.Raster.Rows) && !bytes.Equal(got[1].Rows, job.Raster.Rows) {
			t.Errorf("%s did not come out whole", job.ID)
		}
	}
}

// A cancelled call returns, and the next one succeeds.
func TestCancelledContext(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	fake, p, ctx := start(t)
	fake.Set(fakeprinter.Status{Silent: true})
	brief, cancel := context.WithTimeout(ctx, 50*time.Millisecond)
	defer cancel()
	err := p.Print(brief, short())
	refused(t, err, printerstate.Unknown, false)
	if !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("error %v hides that the time was up", err)
	}
	fake.Set(fakeprinter.Status{})
	if err := p.Print(ctx, short()); err != nil {
		t.Errorf("the next job: %v", err)
	}
}

// TestMute connects to something that accepts and never reads nor answers.
func TestMute(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	refused(t, printer.NewESCPOS(l.Addr().String()).Print(context.Background(), short()), printerstate.Busy, false)
}

// Raster data that looks like a real-time command must not be executed.
func TestDangerousDots(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	fake, p, ctx := start(t)
	fake.Set(fakeprinter.Status{PaperLow: true}) // an answer too many would show
	r := ticket.NewRaster(576, 300)
	for i := range r.Rows {
		r.Rows[i] = []byte{0x10, 0x04, 0x01}[i%3]
	}
	if err := p.Print(ctx, printer.Job{ID: "dots", Raster: r}); err != nil {
		t.Fatal(err)
	}
	got := fake.Tickets()[0]
	for i, b := range got.Rows {
		if b&^0x08 != r.Rows[i] && b != r.Rows[i] {
			t.Fatalf("byte %d is %#x, was %#x", i, b, r.Rows[i])
		}
	}
	if bytes.Contains(got.Rows, []byte{0x10, 0x04}) {
		t.Error("a real-time command was sent inside the picture")
	}
}

func Example() {
	fake, err := fakeprinter.Start("")
	if err != nil {
		fmt.Println(err)
		return
	}
	defer fake.Close()
	fake.Set(fakeprinter.Status{PaperOut: true})
	p, _ := printer.Open(fake.Config())
	err = p.Print(context.Background(), printer.Job{ID: "A012", Raster: ticket.NewRaster(576, 8)})
	fmt.Println(printer.ConditionOf(err))
	// Output: paper-out
}
