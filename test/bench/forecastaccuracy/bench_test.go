package main

import (
	"encoding/json"
	"testing"
	"time"

	"okienko/office/forecast"
	"okienko/office/queue"
	"okienko/test/kit/officesim"
)

// BenchmarkWaitingRoom measures one forecast for a hundred waiting people and each service. The
// baseline is encoding the same state as JSON.
func BenchmarkWaitingRoom(b *testing.B) {
	s := waitingRoom(b, 100)
	began := time.Now()
	for range 20 {
		if _, err := json.Marshal(s); err != nil {
			b.Fatal(err)
		}
	}
	encoding := time.Since(began) / 20
	b.ReportAllocs()
	for b.Loop() {
		forecast.Of(s, s.Now)
	}
	b.ReportMetric(float64(b.Elapsed())/float64(b.N)/float64(encoding), "of-encoding-the-state")
}

// BenchmarkCalling measures the calling order in a room of a hundred: what windows ask for after
// each change.
func BenchmarkCalling(b *testing.B) {
	s := waitingRoom(b, 100)
	b.Run("the list of a desk", func(b *testing.B) {
		for b.Loop() {
			s.InOrder(s.Desks[0].ID, s.Now)
		}
	})
	b.Run("ahead of all", func(b *testing.B) {
		for b.Loop() {
			s.Lines(s.Now).AheadOfAll()
		}
	})
	b.Run("every offer", func(b *testing.B) {
		for b.Loop() {
			lines := s.Lines(s.Now)
			for _, v := range s.Plan.Services {
				lines.AheadOfNew(v.ID, queue.Ordinary)
			}
		}
	})
}

// waitingRoom returns a state with the given number of people waiting.
func waitingRoom(b *testing.B, people int) *queue.State {
	o := officesim.NewOffice(7, officesim.DefaultSetting("", 5, 1.6))
	for range 3 {
		o.Day(1, officesim.Hooks{})
	}
	var found *queue.State
	o.Day(1, officesim.Hooks{Issued: func(queue.Ticket) {
		waiting := 0
		o.State.Live(func(t queue.Ticket) {
			if t.Phase == queue.Waiting {
				waiting++
			}
		})
		if found == nil && waiting >= people {
			found = copied(b, o.State)
		}
	}})
	if found == nil {
		b.Fatalf("there were never %d waiting", people)
	}
	return found
}

func copied(b *testing.B, s *queue.State) *queue.State {
	text, err := json.Marshal(s)
	if err != nil {
		b.Fatal(err)
	}
	var c queue.State
	if err := json.Unmarshal(text, &c); err != nil {
		b.Fatal(err)
	}
	c.Index()
	return &c
}
