package flow

import (
	"testing"
	"time"

	"okienko/office/queue"
)

// Dropped tickets are listed by number, for an hour, and only in their own hall.
func TestClosingListsDroppedTickets(t *testing.T) {
	s := newTown(t)
	s.call("d1") // on the way
	s.call("d2")
	s.mustApply(queue.StartServing{Desk: "d2"}) // informed at the desk
	s.issue("a1")
	s.issue("b1") // waits elsewhere
	s.mustApply(queue.CloseDay{})
	s.news()
	lines := s.m.Board().Greet.Lines
	if len(lines) < 2 || lines[0].With["Numbers"] != "A001, A003" || lines[1].Key != "hall.dropped_advice" {
		t.Fatalf("it says %+v", lines)
	}
	if lines := s.at(s.now.Add(time.Hour)).Board().Greet.Lines; len(lines) > 0 && lines[0].Key == "hall.dropped" {
		t.Errorf("after an hour it still says %+v", lines)
	}
	s.mustApply(queue.OpenDay{Date: "2026-11-23", Opens: morning, Closes: morning.Add(8 * time.Hour)})
	for range mostDropped {
		s.issue("a1")
	}
	s.mustApply(queue.CloseDay{})
	s.news()
	if lines := s.m.Board().Greet.Lines; lines[0].Key != "hall.dropped_all" {
		t.Errorf("to many it says %+v", lines)
	}
}
