package history_test

import (
	"bytes"
	"slices"
	"testing"

	"okienko/office/history"
	"okienko/office/queue"
)

func TestTheChangesOfADayNeedOnlyItsHead(t *testing.T) {
	day := history.Day{Count: 1, Tickets: make([]history.Ticket, 1), Traced: []queue.Traced{{At: 1, What: "adopt_plan", To: "two\nlines"}}}
	file, err := day.Encode()
	if err != nil {
		t.Fatal(err)
	}

	head := bytes.Join(bytes.SplitAfter(file, []byte("\n"))[:history.HeadLines], nil)
	if got, err := history.DecodeChanges(head); err != nil || !slices.Equal(got.Traced, day.Traced) {
		t.Errorf("got %v (%v), want %v", got.Traced, err, day.Traced)
	}
	if _, err := history.DecodeChanges(head[:len(head)-1]); err == nil {
		t.Error("a head without its end is accepted")
	}
}
