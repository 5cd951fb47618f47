package flow

import (
	"slices"
	"testing"
	"time"

	"okienko/internal/status/feed"
	"okienko/office/plan"
	"okienko/office/queue"
)

// want checks the display's intents and the number shown large.
func (s *town) want(number string, acts ...string) {
	s.Helper()
	if got := s.acts(); !slices.Equal(got, acts) {
		s.Errorf("did %q, want %q", got, acts)
	}
	if got := s.m.Board().Newest.Number; got != number {
		s.Errorf("the board shows %q, want %q", got, number)
	}
}

func TestCallsAreAnnouncedOneByOne(t *testing.T) {
	s := newTown(t)
	s.news()
	s.want("")
	s.call("d1")
	s.call("d2")
	s.news()
	s.want("A001", "chime 1")
	s.pass(2 * time.Second)
	s.tell(ChimeDone{Call: 1, Heard: true})
	s.want("A001", "shown 1 true")
	s.pass(holdTime - 2500*time.Millisecond)
	s.want("A001")
	s.pass(500 * time.Millisecond)
	s.want("A002", "chime 2")
	s.tell(ChimeDone{Call: 1, Heard: true}) // duplicate
	s.want("A002")
	s.pass(4 * time.Second) // the chime never reports back
	s.want("A002", "shown 2 false")
	s.tell(ChimeDone{Call: 2, Heard: true}) // too late
	s.want("A002")
}

// In a busy minute, a call does not wait for each earlier one to be shown alone.
func TestCallsThatQueueUpAreAnnouncedTogether(t *testing.T) {
	s := newTown(t)
	s.m.config.Distance = 4000
	s.news()
	s.call("d1")
	s.news()
	s.want("A001", "chime 1")
	for _, desk := range []plan.DeskID{"d2", "d3", "d4"} {
		s.call(desk)
		s.news()
	}
	s.want("A001")
	s.tell(ChimeDone{Call: 1, Heard: true})
	s.want("A003", "shown 1 true", "chime 3")
	b := s.m.Board()
	if len(b.With) != 2 || b.With[0].Number != "A002" || b.With[1].Number != "A001" || b.With[1].Desk.Words != "→ 1" || b.Newest.Desk.Words != "→ 3" {
		t.Errorf("with %s: %+v", b.Newest.Number, b.With)
	}
	s.tell(ChimeDone{Call: 3, Heard: true})
	s.want("A003", "shown 2 true", "shown 3 true")
	s.mustApply(queue.StartServing{Desk: "d1"})
	s.news()
	if b := s.m.Board(); len(b.With) != 1 || len(b.Last) != 1 || b.Last[0].Lit {
		t.Errorf("who has come makes room: %+v, before them %+v", b.With, b.Last)
	}
	s.pass(holdTime)
	s.want("A004", "chime 4")
	if b := s.m.Board(); len(b.With) != 0 || len(b.Last) != 3 || b.Newest.Desk.Key != "hall.desk" {
		t.Errorf("afterwards the newest one stands alone again: %+v", b)
	}
}

// Of five calls a second apart, each is shown large long enough to read from the farthest seat,
// whether three, two or one fit at a time.
func TestABurstCanBeRead(t *testing.T) {
	for _, c := range []struct {
		distance float64
		within   time.Duration // until the last call appears
	}{{4000, 20 * time.Second}, {6000, 30 * time.Second}, {8000, 40 * time.Second}} {
		s := newTown(t)
		s.m.config.Distance = c.distance
		s.state.Queue.Plan.Desks[4].Halls = s.state.Queue.Plan.Desks[0].Halls
		s.news()
		large := map[string]time.Duration{}
		const step = 100 * time.Millisecond
		for at := time.Duration(0); at < time.Minute; at += step {
			if n := int(at / time.Second); at%time.Second == 0 && n < 5 {
				s.issue([]plan.ServiceID{"a1", "a1", "a1", "a1", "b1"}[n])
				s.mustApply(queue.CallNext{Desk: s.state.Queue.Plan.Desks[n].ID})
				s.news()
			}
			s.pass(step)
			b := s.m.Board()
			for _, one := range append(b.With, b.Newest) {
				large[one.Number] += step
			}
			if at == c.within && b.Newest.Number != "B001" {
				t.Errorf("at %v mm B001 is not called after %v", c.distance, at)
			}
		}
		for _, number := range []string{"A001", "A002", "A003", "A004", "B001"} {
			if large[number] < 8*time.Second {
				t.Errorf("at %v mm %s stands large for %v", c.distance, number, large[number])
			}
		}
	}
}

func TestARecallIsANewCall(t *testing.T) {
	s := newTown(t)
	s.news()
	s.call("d1")
	s.news()
	s.pass(10 * time.Second)
	s.want("A001", "chime 1", "shown 1 false")
	s.mustApply(queue.Recall{Desk: "d1"})
	s.news()
	s.want("A001", "chime 2")
	if b := s.m.Board(); b.Newest.No != 2 || len(b.Last) != 0 {
		t.Errorf("a ticket stands on the board once, got %+v", b)
	}
}

func TestWithdrawnCalls(t *testing.T) {
	s := newTown(t)
	s.news()
	s.call("d1")
	s.call("d2")
	s.call("d3")
	s.news()
	s.mustApply(queue.Undo{Desk: "d1"}) // on the board
	s.mustApply(queue.Undo{Desk: "d2"}) // not yet
	s.news()
	if b := s.m.Board(); !b.Newest.Withdrawn || b.Newest.Lit {
		t.Errorf("a call that was taken back says so and is dark: %+v", b.Newest)
	}
	s.pass(holdTime)
	s.want("A003", "chime 1", "shown 1 false", "chime 3")
	if b := s.m.Board(); len(b.Last) != 1 || !b.Last[0].Withdrawn {
		t.Errorf("the list keeps the call that was taken back: %+v", b.Last)
	}
}

func TestWithoutSound(t *testing.T) {
	s := newTown(t)
	s.tell(SoundState{On: false})
	s.news()
	s.call("d1")
	s.news()
	s.want("A001", "shown 1 false")
	s.call("d2")
	s.news()
	s.pass(holdTime - time.Second)
	s.want("A001")
	s.pass(time.Second)
	s.want("A002", "shown 2 false")
	if st := s.m.Board().Status[1]; st.Good || st.Text.Key != "hall.sound_off" {
		t.Errorf("the status is %+v", st)
	}
}

func TestOldCallsAreShownWithoutChime(t *testing.T) {
	s := newTown(t)
	s.news()
	s.call("d1")
	s.call("d2")
	s.now = s.now.Add(61 * time.Second)
	s.call("d3")
	s.tell(feed.News{State: s.state, Now: s.now, Jump: true})
	s.want("A002", "shown 1 false", "shown 2 false")
	if b := s.m.Board(); len(b.Last) != 1 || b.Last[0].Number != "A001" {
		t.Errorf("both old calls stand on the board, got %+v", b.Last)
	}
	s.pass(holdTime)
	s.want("A003", "chime 3")
}

// A quick clerk serves people before the hall has got to their calls.
func TestNobodyIsCalledWhoHasBeenServed(t *testing.T) {
	s := newTown(t)
	s.m.config.Distance = 8000 // one call at a time
	s.news()
	s.call("d2")
	s.news()
	s.tell(ChimeDone{Call: 1, Heard: true})
	s.want("A001", "chime 1", "shown 1 true")
	for range 2 {
		s.call("d1")
		s.news()
		s.mustApply(queue.StartServing{Desk: "d1"})
		s.mustApply(queue.FinishServing{Desk: "d1"})
	}
	s.call("d1")
	s.news()
	s.pass(holdTime)
	s.want("A004", "shown 2 false", "shown 3 false", "chime 4")
}

// A starting display catches up in batches. Calls that were served long ago are not announced and
// do not delay current ones.
func TestCatchingUpSkipsFinishedCalls(t *testing.T) {
	s := newTown(t)
	s.news()
	for range 7 {
		s.call("d1")
		s.mustApply(queue.StartServing{Desk: "d1"})
		s.mustApply(queue.FinishServing{Desk: "d1"})
		s.now = s.now.Add(time.Minute)
	}
	s.now = s.now.Add(time.Second)
	s.news()
	s.want("A007", "shown 1 false", "shown 2 false", "shown 3 false", "shown 4 false", "shown 5 false", "shown 6 false", "shown 7 false")
	if b := s.m.Board(); b.Caption.Key != "hall.previous" || b.Newest.Awaited {
		t.Errorf("over a call that is over stands %q: %+v", b.Caption.Key, b.Newest)
	}
	s.call("d2")
	s.news()
	s.want("A008", "chime 8")
}

func TestARestartRepeatsNoAnnouncement(t *testing.T) {
	s := newTown(t)
	s.news()
	s.call("d1")
	s.call("d2")
	s.mustApply(queue.CallShown{Call: 1, Display: "screen1", Sounded: true})
	s.mustApply(queue.CallShown{Call: 2, Display: "screen1", Sounded: true})
	s.news()
	s.want("A002")
	if b := s.m.Board(); !b.Newest.Lit || len(b.Last) != 1 {
		t.Errorf("who is still awaited stands there: %+v", b)
	}
}

func TestCallsBeforeTheStartAreOnlyShown(t *testing.T) {
	s := newTown(t)
	s.call("d1")
	s.call("d2")
	s.mustApply(queue.CallShown{Call: 1, Display: "screen1"})
	s.tell(feed.News{State: s.state, Now: s.now, Jump: true})
	s.want("A002", "shown 2 false")
	s.pass(time.Minute)
	s.want("A002")
	s.call("d3")
	s.news()
	s.want("A003", "chime 3")
}

func TestCallsElsewhereAreNotShown(t *testing.T) {
	s := newTown(t)
	s.news()
	s.issue("b1")
	s.mustApply(queue.CallNext{Desk: "d5"})
	s.news()
	s.want("")
	if b := s.m.Board(); b.Scene != Welcome || len(b.Queues) != 1 {
		t.Errorf("scene %s, queues %+v", b.Scene, b.Queues)
	}
}

func TestANewDayBeginsEmpty(t *testing.T) {
	s := newTown(t)
	s.news()
	s.call("d1")
	s.news()
	s.pass(10 * time.Second)
	s.openDay("2026-11-24", morning.Add(22*time.Hour+30*time.Minute))
	s.acts()
	s.news()
	s.want("")
	s.mustApply(queue.TakeDesk{Desk: "d1", Clerk: "clerk1"}) // yesterday's sign-in has ended
	s.call("d1")
	s.news()
	s.want("A001", "chime 2")
}

func TestAnotherHistory(t *testing.T) {
	s := newTown(t)
	s.news()
	s.call("d1")
	s.call("d2")
	s.news()
	s.pass(20 * time.Second)
	s.acts()
	restored := newTown(t)
	restored.now = s.now
	restored.call("d4")
	s.state = restored.state
	s.news()
	s.want("A001", "shown 1 false")
	s.call("d3")
	s.news()
	s.want("A002", "chime 2")
}
