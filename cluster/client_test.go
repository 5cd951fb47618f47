package cluster_test

import (
	"context"
	"errors"
	"log/slog"
	"reflect"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/officetest"
	"okienko/office/queue"
	"okienko/test/kit/virtual"
)

// at returns the arguments of Window.Until that wait for the office's time to be m.
func at(m queue.Moment) (string, func(*office.State) bool) {
	return "the office's time is there", func(s *office.State) bool { return s.Queue.Now == m }
}

// tickets returns the arguments of Window.Until that wait for n tickets.
func tickets(n int) (string, func(*office.State) bool) {
	return "the tickets are there", func(s *office.State) bool { return len(s.Queue.Tickets) == n }
}

func isCurrent(c feed.Contact) bool { return c.Current }

func isLost(c feed.Contact) bool { return !c.Current }

func TestAClientResumesWhereItWas(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o, members := fakes(t, 2)
		w := o.Window()
		one := members[0].next()
		if one.from != 0 {
			t.Errorf("a new client begins at %d, want 0", one.from)
		}
		one.Send(stateFrame(t, 10, office.New()), commit(t, 11, pass(1)))
		one.beat(11)
		w.Until(at(1000))
		one.Close()
		two := members[1].next()
		if two.from != 11 {
			t.Errorf("the client had 11 and asks for what is after %d, want 11", two.from)
		}
		two.Send(commit(t, 12, pass(2)))
		w.Until(at(2000))
		if w.Jumps() != 1 {
			t.Errorf("the state was loaded %d times, and only the first was needed; want 1", w.Jumps())
		}
		ahead := office.New()
		ahead.Apply(pass(9))
		two.Send(stateFrame(t, 90, ahead))
		w.Until(at(9000))
		if w.Jumps() != 2 {
			t.Error("loading a state was not counted as a second jump")
		}
	})
}

// A member makes its first heartbeat before the state, so on a busy day that heartbeat is behind.
func TestAClientStaysWithAMemberWhoseStateTakesLong(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, members := fakes(t, 2)
		w := o.Window()
		one := members[0].next()
		for range 8 {
			time.Sleep(cluster.BeatEvery)
			one.Send(cluster.Frame{Kind: cluster.FrameSoon})
		}
		one.Send(stateFrame(t, 10, office.New()))
		one.beat(9)
		one.beat(10)
		w.UntilContact("the client is current", isCurrent)
	})
}

func TestAClientNeverGoesBack(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, members := fakes(t, 2)
		w := o.Window()
		one := members[0].next()
		one.Send(stateFrame(t, 10, office.New()), commit(t, 11, pass(5)))
		one.beat(11)
		w.Until(at(5000))
		w.UntilContact("the client is current", isCurrent)
		one.Close()

		behind := members[1].next()
		done := make(chan struct{})
		defer close(done)
		go behind.beatUntil(done, cluster.Beat{Index: 7})
		behind.Send(commit(t, 6, pass(1)), commit(t, 7, pass(2)))
		w.UntilContact("a member that is behind is not current", isLost)
		again := members[0].next() // the client has left the stale member
		if again.from != 11 {
			t.Errorf("the client went back to %d, want 11", again.from)
		}
		again.Send(stateFrame(t, 8, office.New()))
		members[1].next() // an older state makes the client drop that member
		if now := w.State().Queue.Now; now != 5000 {
			t.Errorf("the client's time went back to %d, want 5000", now)
		}
	})
}

func TestSimultaneousEntriesNotifyOnce(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, members := fakes(t, 1)
		var news int
		w := clustertest.Watch(t, cluster.ClientConfig{
			Identity: o.Identity("window"), Members: o.Members,
			News: func(feed.Update) { news++ },
		})
		open := office.New()
		give := func(seq uint64, c office.Command) office.Envelope {
			return office.Envelope{At: queue.Moment(seq), Origin: "x", Client: "c", Seq: seq, Level: office.Level, Command: c}
		}
		open.Apply(give(1, queue.AdoptPlan{Plan: officetest.Plan()}))
		open.Apply(give(2, queue.OpenDay{Date: "1970-01-01", Opens: 1, Closes: 1e9}))
		one := members[0].next()
		one.Send(stateFrame(t, 10, open))
		w.Until("the day is open", func(s *office.State) bool { return s.Queue.Day.Open })
		const entries = 100
		var frames []cluster.Frame
		for i := range uint64(entries) {
			frames = append(frames, commit(t, 11+i, give(3+i, clustertest.Issue())))
		}
		one.Send(frames...)
		w.Until(tickets(entries))
		w.Close() // stops the counting
		if news > entries/2 {
			t.Errorf("told %d times of %d entries that came together, want at most %d", news, entries, entries/2)
		}
		issued := 0
		for _, e := range w.Events() {
			if _, is := e.(queue.TicketIssued); is {
				issued++
			}
		}
		if issued != entries {
			t.Errorf("told of %d tickets of %d", issued, entries)
		}
	})
}

func TestContactIsLostWithinThreeSecondsAndComesBack(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, members := fakes(t, 1)
		w := o.Window()
		done := make(chan struct{})
		one := members[0].next()
		go one.beatUntil(done, cluster.Beat{Current: true})
		w.UntilContact("the member is heard", isCurrent)
		close(done) // the member goes silent but stays connected
		silent := time.Now()
		w.UntilContact("the silence is noticed", isLost)
		if took := time.Since(silent); took > 3*time.Second {
			t.Errorf("it took %v, want at most %v", took, 3*time.Second)
		}
		last := w.Contacts()
		if since := last[len(last)-1].Since.Time(); silent.Sub(since).Abs() > time.Second {
			t.Errorf("lost since %v, and the last beat came at %v", since, silent)
		}
		done = make(chan struct{})
		defer close(done)
		for again := range members[0].conns {
			if again.beat(0) == nil { // skips connections that the client has abandoned
				go again.beatUntil(done, cluster.Beat{Current: true})
				break
			}
		}
		w.UntilContact("the member is heard again", isCurrent)
	})
}

func TestAProgramThatIsTooOldSaysSo(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o, members := fakes(t, 1)
		w := o.Window()
		one := members[0].next()
		unknown := office.Envelope{Origin: "x", Client: "c", Level: 1, Unread: "rename_hall", Original: []byte("{}")}
		skipped := unknown
		skipped.Seq, skipped.MaySkip, unknown.Seq = 1, true, 2
		one.Send(commit(t, 1, skipped), commit(t, 2, pass(5)))
		w.Until(at(5000))
		for _, c := range w.Contacts() {
			if c.Trouble != feed.NoTrouble {
				t.Errorf("%s over a command that may be skipped, want %v", c.Trouble, feed.NoTrouble)
			}
		}
		one.Send(commit(t, 3, unknown), commit(t, 4, pass(6)))
		w.UntilContact("the client asks for an update", func(c feed.Contact) bool { return c.Trouble == feed.UpdateNeeded })
		w.Until(at(5000)) // without guessing at the unknown command
	})
}

func TestTheClockOfTheMachineIsOff(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o, members := fakes(t, 1)
		fast := func() time.Time { return time.Now().Add(time.Minute) }
		w := clustertest.Watch(t, cluster.ClientConfig{Identity: o.Identity("window"), Members: o.Members, Clock: fast})
		one := members[0].next()
		one.beat(0)
		w.UntilContact("the clock is told off", func(c feed.Contact) bool { return c.ClockOff == time.Minute && c.ClockIsWrong() })
		if d := time.Until(w.Now().Time()).Abs(); d > 5*time.Second {
			t.Errorf("the office's time is %v off, want at most %v", d, 5*time.Second)
		}
	})
}

// The state arrives before the first heartbeat, which carries the office time.
func TestNewsIsRedeliveredAfterAClockCorrection(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o, members := fakes(t, 1)
		last := make(chan queue.Moment, 10)
		fast := func() time.Time { return time.Now().Add(time.Hour) }
		c := cluster.Open(cluster.ClientConfig{
			Identity: o.Identity("window"), Members: o.Members, Clock: fast, Log: slog.New(slog.DiscardHandler),
			News: func(n feed.Update) { last <- n.Now }, Contact: func(feed.Contact) {},
		})
		defer c.Close()
		one := members[0].next()
		one.Send(stateFrame(t, 10, office.New()))
		<-last
		one.beat(10)
		if off := time.Until((<-last).Time()); off.Abs() > time.Minute {
			t.Errorf("the office's time is %v off", off)
		}
	})
}

func TestNoAnswer(t *testing.T) {
	const callers = 100 // more than may be in flight
	own := errors.New("the caller's own time")
	giveUp := func(t *testing.T, ctx context.Context, after time.Duration, want error) {
		c := cluster.Open(cluster.ClientConfig{})
		defer c.Close()
		began := time.Now()
		var all sync.WaitGroup
		for range callers {
			all.Go(func() {
				if _, err := c.Do(ctx, queue.PassTime{}); !errors.Is(err, want) || time.Since(began) != after {
					t.Errorf("after %v: %v, want after %v: %v", time.Since(began), err, after, want)
				}
			})
		}
		all.Wait()
	}
	synctest.Test(t, func(t *testing.T) {
		giveUp(t, t.Context(), 10*time.Second, cluster.ErrNoAnswer)
		for _, after := range []time.Duration{time.Second, time.Minute} {
			ctx, cancel := context.WithTimeoutCause(t.Context(), after, own)
			giveUp(t, ctx, after, own)
			cancel()
		}
	})
}

// Commands with a long deadline fill the client's window of requests, and must not hold up another's.
func TestNoAnswerBehindOtherCommands(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := cluster.Open(cluster.ClientConfig{})
		defer c.Close()
		long, cancel := context.WithTimeout(t.Context(), time.Hour)
		defer cancel()
		for range 64 {
			go func() { _, _ = c.Do(long, queue.PassTime{}) }()
		}
		synctest.Wait()
		began := time.Now()
		if _, err := c.Do(t.Context(), queue.PassTime{}); !errors.Is(err, cluster.ErrNoAnswer) || time.Since(began) != 10*time.Second {
			t.Errorf("after %v: %v", time.Since(began), err)
		}
	})
}

func TestCloseEndsWaitingCommands(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o, members := fakes(t, 1)
		w := o.Window()
		members[0].next()
		const callers = 100 // more than may be in flight
		answers := make(chan error, callers)
		for range callers {
			go func() {
				_, err := w.Do(t.Context(), queue.PassTime{})
				answers <- err
			}()
		}
		began := time.Now()
		w.Close()
		for range callers {
			if err := <-answers; !errors.Is(err, cluster.ErrNoAnswer) {
				t.Errorf("got %v, want %v", err, cluster.ErrNoAnswer)
			}
		}
		if took := time.Since(began); took > 2*time.Second {
			t.Errorf("closing took %v, want at most %v", took, 2*time.Second)
		}
	})
}

// A window's contact callback may ask the client for the time.
func TestContactMayAskTheClient(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o, members := fakes(t, 1)
		asked := make(chan queue.Moment, 10)
		client := make(chan *cluster.Client, 1)
		c := cluster.Open(cluster.ClientConfig{
			Identity: o.Identity("window"), Members: o.Members,
			Contact: func(feed.Contact) {
				c := <-client
				client <- c
				select {
				case asked <- c.Now():
				default:
				}
			},
		})
		client <- c
		defer c.Close()
		members[0].next().beat(0)
		<-asked
		<-asked
	})
}

func TestAClientLeavesAMemberThatIsCutOff(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := clustertest.New(t, 3, officetest.Plan())
		all := o.Window()
		all.OpenDay()
		for _, id := range []string{o.Leader(), o.Others(o.Leader())[0]} {
			w, alone := o.Window(append([]string{id}, o.Others(id)...)...), o.Reaching(id)
			w.UntilContact("it is current", isCurrent)
			alone.UntilContact("it is current", isCurrent)
			o.Cut(id)
			cut := time.Now()
			alone.UntilContact("a member without the others is not current", isLost)
			if took := time.Since(cut); took > 4*time.Second {
				t.Errorf("it took %v, want at most %v", took, 4*time.Second)
			}
			w.Must(clustertest.Issue()) // through another member
			w.UntilContact("it is current again", isCurrent)
			o.Join(id)
			alone.UntilContact("the member is back", isCurrent)
		}
	})
}

// A command saved before the window was killed is applied once. The restarted window resends it
// among new commands and gets the original answer.
func TestARestartedWindowResendsACommand(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o := clustertest.New(t, 1, officetest.Plan())
		first := o.Window()
		first.OpenDay()
		var kept []byte
		issue := clustertest.Issue()
		a, err := first.DoKept(t.Context(), issue, func(envelope []byte) error { kept = envelope; return nil })
		if err != nil || a.Refusal != nil {
			t.Fatal(err, a.Refusal)
		}
		first.Close()
		next := o.Window()
		for range 70 { // more than may be in flight
			next.Must(queue.PassTime{})
			again, err := next.Resend(t.Context(), kept)
			if err != nil || !reflect.DeepEqual(again, a) {
				t.Fatalf("again it is %+v, %v, and was %+v", again, err, a)
			}
		}
		next.Until("there is one ticket", func(s *office.State) bool { return len(s.Queue.Tickets) == 1 })
		if _, err := next.DoKept(t.Context(), issue, func([]byte) error { return errors.New("disk full") }); err == nil {
			t.Error("a command that could not be kept was sent")
		}
	})
}

// A window that switches to another view can have the news redelivered without a state change.
func TestNewsIsRedeliveredOnRequest(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, members := fakes(t, 1)
		jumps := make(chan queue.Moment, 2)
		w := clustertest.Watch(t, cluster.ClientConfig{Identity: o.Identity("window"), Members: o.Members, News: func(n feed.Update) {
			if n.Jump {
				jumps <- n.State.Queue.Now
			}
		}})
		one := members[0].next()
		one.Send(stateFrame(t, 10, office.New()), commit(t, 11, pass(5)))
		w.Until(at(5000))
		<-jumps
		w.Refresh()
		one.beat(11)
		if now := <-jumps; now != 5000 {
			t.Errorf("it tells of the moment %d, want 5000", now)
		}
	})
}
