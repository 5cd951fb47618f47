package speech

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"okienko/sounds"
)

// Output plays a sound to its end, or until ctx is done.
type Output interface {
	Play(ctx context.Context, sound sounds.PCM) error
}

// Utterance is what a speaker says in one go.
type Utterance struct {
	Sentences []Sentence
	Gain      float64 // in decibels
	To        Output
}

// Speaker says utterances one after another, and can be interrupted. Its methods never block.
type Speaker struct {
	voices *Voices
	done   func(error) // gets the result of each utterance that was not interrupted

	mu    sync.Mutex           // guards what follows
	stops []context.CancelFunc // cancel the utterances begun since the last Stop
	last  chan struct{}        // closed when the last utterance has ended
}

// NewSpeaker returns a silent speaker. It calls done, on another goroutine, with the result of each
// utterance that was not interrupted.
func NewSpeaker(voices *Voices, done func(error)) *Speaker {
	s := &Speaker{voices: voices, done: done, last: make(chan struct{})}
	close(s.last)
	return s
}

// Speak queues u behind all earlier utterances, and returns at once.
func (s *Speaker) Speak(ctx context.Context, u Utterance) {
	ctx, stop := context.WithCancel(ctx)

	s.mu.Lock()
	defer s.mu.Unlock()
	previousEnded := s.last
	ended := make(chan struct{})
	s.stops = append(s.stops, stop)
	s.last = ended

	go func() {
		defer close(ended)
		defer stop()
		err := s.play(ctx, u, previousEnded)
		if ctx.Err() == nil {
			s.done(err)
		}
	}()
}

// Stop interrupts the current utterance and drops those that wait.
func (s *Speaker) Stop() {
	s.mu.Lock()
	defer s.mu.Unlock()

	// The newest is cancelled first, since the end of an utterance lets the next one begin.
	for _, stop := range slices.Backward(s.stops) {
		stop()
	}
	s.stops = nil
}

// play waits for previousEnded and plays u. It renders each sentence while the sentence before it
// is playing.
func (s *Speaker) play(ctx context.Context, u Utterance, previousEnded <-chan struct{}) error {
	// playing receives the result of the previous sentence or, at first, the end of the previous utterance.
	playing := make(chan error, 1)
	go func() {
		<-previousEnded
		playing <- nil
	}()

	for _, sentence := range u.Sentences {
		sound, err := s.voices.Render(ctx, sentence)
		if failed := <-playing; failed != nil {
			return failed
		}
		if err := cmp.Or(err, ctx.Err()); err != nil {
			return err
		}
		go func() { playing <- u.To.Play(ctx, sound.Gain(u.Gain)) }()
	}
	return <-playing
}
