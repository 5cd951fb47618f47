package flow

import (
	"slices"
	"time"

	"okienko/internal/text/phrase"
	"okienko/office/queue"
)

// turnTime is how long each department's number is shown: enough to find and read it.
const turnTime = 8 * time.Second

// servedIn returns each department's most recently called ticket that is in hand at one of this
// hall's desks, in plan order.
func (m Model) servedIn(s *queue.State) []call {
	var list []call
	for _, d := range s.Plan.Departments {
		last := call{}
		for _, place := range s.Plan.Desks {
			t, busy := s.InHand(place.ID)
			if busy && place.Department == d.ID && place.CallsInto(m.config.Hall) && t.CalledAt >= last.at {
				last = call{
					served: shortOf(d), at: t.CalledAt, ticket: t.ID, number: t.Number(), desk: place.Number, room: place.Room, floor: place.Floor,
					stands: t.Phase == queue.Called,
				}
			}
		}
		if last.ticket != "" {
			list = append(list, last)
		}
	}
	return list
}

// turn returns the call currently up in the rotation, skipping calls not yet announced.
func (m Model) turn() (call, bool) {
	known := slices.DeleteFunc(slices.Clone(m.served), func(one call) bool {
		return slices.ContainsFunc(m.waiting, func(c call) bool { return c.ticket == one.ticket })
	})
	if len(known) == 0 {
		return call{}, false
	}
	return known[int(m.now.Since(0)/turnTime)%len(known)], true
}

// oneNumber adapts a board to the OneNumber layout. It shows the call being announced, or else
// rotates through the departments.
func (m Model) oneNumber(b Board) Board {
	b.Queues, b.Last = nil, nil
	one, ok := m.turn()
	switch {
	case b.Scene == Starting || b.Scene == Closed:
	case m.announcer.phase != resting:
		b.Caption = phrase.Words(m.shown[0].served.In(m.config.Lang))
	case !ok:
		b.Scene, b.Newest = Welcome, Call{}
		b.Greet = m.greeting(Welcome)
	default:
		b.Scene, b.Newest = Calling, m.view(one)
		b.Caption = phrase.Words(one.served.In(m.config.Lang))
	}
	return b
}
