package member_test

import (
	"fmt"
	"sync"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/office"
	"okienko/office/officetest"
	"okienko/office/queue"
	"okienko/office/wire"
	"okienko/test/kit/suite"
)

// busyDay returns a state in which the given number of tickets were issued and served today.
func busyDay(b *testing.B, tickets int) *office.State {
	b.Helper()
	script := officetest.NewScript()
	if _, err := script.Run("the office opens\nat 9:00"); err != nil {
		b.Fatal(err)
	}
	s := script.State
	for _, e := range visits(tickets) {
		if done := s.Apply(e); done.Answer.Refusal != nil {
			b.Fatalf("%s: %v", e.Command.Kind(), done.Answer.Refusal)
		}
	}
	return s
}

// BenchmarkSixtyWindowsBegin measures how long sixty windows take to receive the state of a
// 10,000-ticket day, as after a power cut, and how long one takes. The main result is their ratio,
// times-one. "read" is the decoding that follows on each window's own computer.
func BenchmarkSixtyWindowsBegin(b *testing.B) {
	o := clustertest.Prepare(b, 1, officetest.Plan())
	o.Tune("m1", func(c *member.Config) { c.Rehearsal.Idle = true }) // or it would end the day
	o.Start("m1")
	o.Window().Must(queue.PassTime{}) // an empty log has no state to send
	day := busyDay(b, 10_000)
	var one time.Duration
	for _, windows := range []int{1, 60} {
		b.Run(fmt.Sprint(windows), func(b *testing.B) {
			for b.Loop() {
				o.Running("m1").Become(day) // forces it to re-encode the state
				var all sync.WaitGroup
				for range windows {
					all.Go(func() { awaitState(b, follow(b, o)) })
				}
				all.Wait()
			}
			each := b.Elapsed() / time.Duration(b.N)
			if windows == 1 {
				one = each
			} else if one > 0 {
				b.ReportMetric(float64(each)/float64(one), "times-one")
			}
		})
	}
	state := awaitState(b, follow(b, o))
	b.Run("read", func(b *testing.B) {
		for b.Loop() {
			if _, err := wire.ReadState(cluster.UnpackState(state.Body)); err != nil {
				b.Fatal(err)
			}
		}
	})
}

// Without a sign of progress, a window would time out on a slow member, reconnect, and wait again.
func TestAWindowHearsThatItsStateIsBeingMade(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	o := clustertest.New(t, 1, officetest.Plan())
	o.Window().Must(queue.PassTime{})
	release := o.Running("m1").HoldCopies()
	c := follow(t, o)
	f, err := c.Receive(true)
	release()
	if err != nil || f.Kind != cluster.FrameSoon {
		t.Fatalf("it hears %d, %v; want %d", f.Kind, err, cluster.FrameSoon)
	}
	awaitState(t, c)
}

// follow asks the first member for the log from its beginning, as a window does.
func follow(t testing.TB, o *clustertest.Office) *cluster.Connection {
	identity := o.Identity("window")
	identity.Process = cluster.NewProcess("desk")
	conn, err := identity.DialTLS(t.Context(), o.Members[0].Address, o.Members[0].ID, cluster.ProtocolWindow)
	if err != nil {
		t.Error(err)
		return nil
	}
	c := cluster.Attend(conn)
	t.Cleanup(c.Close)
	if err := c.Send(cluster.FollowFrame(0, identity.Process)); err != nil {
		t.Error(err)
	}
	return c
}

// awaitState waits for the initial state frame.
func awaitState(t testing.TB, c *cluster.Connection) cluster.Frame {
	for c != nil {
		f, err := c.Receive(false)
		if err != nil {
			t.Error(err)
			break
		}
		if f.Kind == cluster.FramePacked {
			return f
		}
	}
	return cluster.Frame{}
}
