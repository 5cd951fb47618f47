package speech

import (
	"context"
	"runtime"
	"sync/atomic"
	"testing"

	"okienko/sounds"
)

// endlessOutput plays each sound until it is interrupted, and counts the sounds.
type endlessOutput struct{ began atomic.Int64 }

func (o *endlessOutput) Play(ctx context.Context, _ sounds.PCM) error {
	o.began.Add(1)
	<-ctx.Done()
	return ctx.Err()
}

func TestNoWaitingUtteranceBeginsAfterStop(t *testing.T) {
	out := &endlessOutput{}
	s := NewSpeaker(NewVoices(&recorder{}), func(err error) { t.Errorf("an interrupted utterance ended with %v", err) })
	for range 20 {
		s.Speak(t.Context(), Utterance{Sentences: []Sentence{{Text: "next"}}, To: out})
	}
	for out.began.Load() == 0 {
		runtime.Gosched()
	}

	s.Stop()
	<-s.last
	if got := out.began.Load(); got != 1 {
		t.Errorf("%d utterances began, want only the first", got)
	}
}
