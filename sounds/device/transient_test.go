package device

import (
	"context"
	"errors"
	"io"
	"testing"

	"okienko/sounds"
)

// countedOutput is like waveOutput, which begins to feed silence when it is looked for.
type countedOutput struct {
	isFed  bool
	played int
}

func (o *countedOutput) find() error                           { o.isFed = true; return nil }
func (o *countedOutput) play(context.Context, io.Reader) error { o.played++; return nil }

func TestATransientOutputLeavesNoStreamOpen(t *testing.T) {
	var missing error
	direct := &countedOutput{}
	out := transient{newPlayer(system{find: func() error { return missing }, fallback: direct, open: func() (engine, error) {
		t.Error("the library was opened")
		return &fakeEngine{}, nil
	}})}
	for _, missing = range []error{nil, errMuted, nil} {
		if err := out.Play(t.Context(), sounds.Signal()); !errors.Is(err, missing) || out.State().On != (missing == nil) {
			t.Errorf("got %v and %+v, want %v", err, out.State(), missing)
		}
	}
	if direct.played != 2 || direct.isFed {
		t.Errorf("got %+v, want two sounds and no silence", *direct)
	}
}
