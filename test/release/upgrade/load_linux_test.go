package upgrade

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"okienko/cluster"
	"okienko/office"
	"okienko/office/history"
	"okienko/office/queue"
)

// commandEvery is the pace of one lane. Three make 60 commands a second, a checksum every 17 s.
const commandEvery = 50 * time.Millisecond

// load keeps the office busy, and remembers what it was answered.
type load struct {
	site    *site
	lanes   []*lane
	seen    seen
	sealed  []history.Seal
	stopped atomic.Bool
	working sync.WaitGroup
}

func startLoad(s *site) *load {
	l := &load{site: s}
	var members []cluster.Member
	for _, m := range s.members {
		members = append(members, m.Member)
	}
	for i, p := range lanes {
		first := 2 * i % len(members) // spread over the members
		n := l.newLane(p, slices.Concat(members[first:], members[:first]))
		l.lanes = append(l.lanes, n)
		n.read(func(o *office.State) { n.desk = o.Queue.Plan.Desks[i].ID })
		n.do(queue.TakeDesk{Desk: n.desk, Clerk: "clerk " + p.series})
	}
	l.openDay()
	l.resume()
	return l
}

// openDay opens a day whose date has passed, so that it can be sealed as soon as it is over.
func (l *load) openDay() {
	now := queue.At(time.Now())
	l.lanes[0].do(queue.OpenDay{Date: fmt.Sprintf("2020-01-%02d", len(l.sealed)+1), Opens: now.Add(-time.Minute), Closes: now.Add(8 * time.Hour)})
}

func (l *load) resume() {
	l.stopped.Store(false)
	l.seen.begin()
	for _, n := range l.lanes {
		l.working.Go(func() {
			pace := time.NewTicker(commandEvery)
			defer pace.Stop()
			for !l.stopped.Load() && n.visit(pace.C) {
			}
		})
	}
}

// pause lets the visits in progress end.
func (l *load) pause() {
	l.stopped.Store(true)
	l.working.Wait()
}

// finish pauses, and checks that the office holds exactly the tickets that were answered today,
// each issued, called, begun and finished once. It returns their number.
func (l *load) finish() (count int) {
	t := l.site.t
	l.pause()
	l.lanes[0].read(func(s *office.State) {
		for _, n := range l.lanes {
			count += len(n.served)
			for _, told := range n.served {
				if k, _ := s.Queue.Ticket(told.Ticket); k.Number() != told.Number || k.Phase != queue.Finished || len(k.Moves) != 4 {
					t.Errorf("%s was served, and the office has %+v", told.Number, k)
				}
			}
		}
		if len(s.Queue.Tickets) != count {
			t.Errorf("%d tickets were served, and the office has %d", count, len(s.Queue.Tickets))
		}
	})
	return count
}

// nextDay closes the day, and goes on with another.
func (l *load) nextDay() {
	l.site.t.Helper()
	l.closeDay()
	l.openDay()
	l.resume()
}

// closeDay pauses, closes the day, and waits until it is sealed. Recent releases would wait 24 hours for
// a day that was closed so late, and the old programs' clocks cannot be shifted. So the test asks for the seal.
func (l *load) closeDay() {
	l.site.t.Helper()
	count, before := l.finish(), len(l.sealed)
	l.lanes[0].do(queue.CloseDay{})
	l.site.until("the day is sealed", func() bool {
		var seal history.Seal
		var isOver bool
		l.lanes[0].read(func(s *office.State) {
			l.sealed = slices.Clone(s.History.Sealed)
			seal, _, isOver = history.File(&s.Queue)
		})
		if isOver {
			ctx, cancel := context.WithTimeout(context.Background(), answerTimeout)
			defer cancel()
			_, _ = l.lanes[0].client.Do(ctx, history.SealDay(seal)) // refused if the leader was first
		}
		return len(l.sealed) > before
	})
	if seal := l.sealed[before]; seal.Count != count {
		l.site.t.Errorf("%d tickets were served, and the sealed day is %+v", count, seal)
	}
	for _, n := range l.lanes {
		n.served = nil
	}
}

func (l *load) close() {
	l.pause()
	for _, n := range l.lanes {
		n.client.Close()
	}
}
