package appshell

import (
	"context"
	"log/slog"
	"path/filepath"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"okienko/internal/status/feed"
	"okienko/internal/sys/localstore"
	"okienko/office"
	"okienko/office/queue"
	"okienko/office/wire"
)

// windowRun is one run of a window on a journal. It records what the outbox sent and resent.
type windowRun struct {
	*testOutbox
	j     *localstore.Store
	fresh []string
	again [][]byte
}

// startRun starts an outbox on the journal at path. Unless answers is set, the office never
// answers.
func startRun(t *testing.T, path string, answers bool) *windowRun {
	j, err := localstore.Open(path)
	if err != nil {
		t.Fatal(err)
	}

	run := &windowRun{j: j, testOutbox: &testOutbox{}}
	saved := &savedCommands{journal: j, log: slog.New(slog.DiscardHandler)}
	run.outbox = newOutbox(saved)

	end := func(ctx context.Context) (office.Answer, error) {
		if answers {
			return office.Answer{}, nil
		}
		<-ctx.Done()
		return office.Answer{}, ctx.Err()
	}
	sender := fakeSender{do: func(ctx context.Context, c office.Command, keep func([]byte) error) (office.Answer, error) {
		envelope, err := wire.EncodeEnvelope(office.Envelope{Client: "first life", Seq: 7, Level: office.Level, Command: c})
		if err != nil {
			t.Fatal(err)
		}
		if err := keep(envelope); err != nil {
			t.Fatal(err)
		}
		run.fresh = append(run.fresh, c.Kind())
		return end(ctx)
	}, again: func(ctx context.Context, envelope []byte) (office.Answer, error) {
		run.again = append(run.again, envelope)
		return end(ctx)
	}}
	run.outbox.sender = sender
	run.outbox.put(saved.load(func(feed.Answered) {})...)

	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() { defer close(done); run.run(ctx) }()
	run.stop = func() {
		cancel()
		<-done
		j.Close()
	}
	synctest.Wait()
	return run
}

// After a restart, the command in flight is resent under its identity and a queued fact is sent as
// a new command. An ordinary command that was never sent is dropped.
func TestAKilledWindowSendsTheSameAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		path := filepath.Join(t.TempDir(), "window.journal")
		one := startRun(t, path, false)
		one.give("call", queue.CallNext{Desk: "d1"})
		one.give("printed", queue.TicketPrinted{Ticket: "1"})
		one.give("finish", queue.FinishServing{Desk: "d1"})
		synctest.Wait()
		one.stop()

		two := startRun(t, path, true)
		defer two.stop()
		if len(two.again) != 1 || !slices.Equal(two.fresh, []string{"ticket_printed"}) {
			t.Fatalf("resent: %q, as new: %v, want one resent, and ticket_printed as new", two.again, two.fresh)
		}
		e, err := wire.DecodeEnvelope(two.again[0])
		if err != nil || e.Client != "first life" || e.Seq != 7 || e.Command != (queue.CallNext{Desk: "d1"}) {
			t.Errorf("it resends %+v, %v, want CallNext as number 7 of the first run", e, err)
		}
		if left := two.j.Entries(); len(left) != 0 {
			t.Errorf("after the answers the journal holds %v, want none", left)
		}
	})
}

func TestAnOldCommandIsDropped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		path := filepath.Join(t.TempDir(), "window.journal")
		one := startRun(t, path, false)
		one.give("call", queue.CallNext{Desk: "d1"})
		synctest.Wait()
		one.stop()
		time.Sleep(answerTimeout + time.Second)
		two := startRun(t, path, true)
		defer two.stop()
		if len(two.again)+len(two.fresh)+len(two.j.Entries()) != 0 {
			t.Errorf("resent: %q, as new: %v, kept: %v, want nothing", two.again, two.fresh, two.j.Entries())
		}
	})
}

// The same applies to an abandoned command.
func TestAnAnsweredCommandIsNotKept(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		one := startRun(t, filepath.Join(t.TempDir(), "window.journal"), false)
		defer one.stop()
		one.give("call", queue.CallNext{Desk: "d1"})
		synctest.Wait()
		if n := len(one.j.Entries()); n != 1 {
			t.Errorf("on its way it is kept %d times, want once", n)
		}
		synctest.Sleep(2 * answerTimeout)
		if n := len(one.j.Entries()); n != 0 {
			t.Errorf("given up it is still kept: %d, want 0", n)
		}
	})
}
