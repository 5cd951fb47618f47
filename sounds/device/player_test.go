package device

import (
	"bytes"
	"context"
	"errors"
	"io"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"okienko/sounds"
)

// fakeEngine is a device whose sounds take as long as real ones, on the clock
// of the test.
type fakeEngine struct {
	mu     sync.Mutex // guards what follows
	dead   error
	stuck  bool // never finishes playing, like the library without a device
	events []string
	now    atomic.Int32 // sounds being played at this moment
}

func (*fakeEngine) use() func() { return func() {} }

func (e *fakeEngine) err() error {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.dead
}

func (e *fakeEngine) die(err error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.dead = err
}

func (e *fakeEngine) note(what string) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.events = append(e.events, what)
}

func (e *fakeEngine) start(r io.Reader) playback {
	data, _ := io.ReadAll(r)
	e.note("start")
	e.now.Add(1)
	length := time.Duration(len(data)/8) * time.Second / sounds.Rate
	return &fakeVoice{e, time.Now().Add(length)}
}

type fakeVoice struct {
	engine *fakeEngine
	end    time.Time
}

func (v *fakeVoice) playing() bool { return v.engine.stuck || time.Now().Before(v.end) }

func (v *fakeVoice) position() int64 {
	if v.engine.stuck {
		return 0
	}
	return -int64(time.Until(v.end))
}

func (v *fakeVoice) stop() {
	v.engine.now.Add(-1)
	v.engine.note("stop")
}

// with is a system that has a loudspeaker.
func with(begin func() (engine, error)) system {
	return system{find: func() error { return nil }, open: begin}
}

func fakePlayer(t *testing.T, e *fakeEngine) *Player {
	t.Helper()
	p, err := open(t.Context(), with(func() (engine, error) { return e, nil }))
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func wantReason(t *testing.T, err error, want Reason) {
	t.Helper()
	if off, ok := errors.AsType[*Error](err); !ok || off.Reason != want {
		t.Fatalf("got %v, want the reason %s", err, want)
	}
}

func TestPlayWaitsForTheEnd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, from := fakePlayer(t, &fakeEngine{}), time.Now()
		if err := p.Play(t.Context(), sounds.Silence(time.Second)); err != nil {
			t.Fatal(err)
		}
		if took := time.Since(from); took < time.Second+trailingSilence || took > time.Second+trailingSilence+playPollInterval {
			t.Errorf("it took %s, want a second and the tail", took)
		}
		if !p.State().On {
			t.Error("the player went off")
		}
	})
}

func TestSoundsFollowOneAnother(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := &fakeEngine{}
		p := fakePlayer(t, e)
		var group sync.WaitGroup
		for range 4 {
			group.Go(func() {
				if err := p.Play(t.Context(), sounds.Silence(time.Second)); err != nil {
					t.Error(err)
				}
				if e.now.Load() > 1 {
					t.Error("two sounds at once")
				}
			})
		}
		group.Wait()
		if want := slices.Repeat([]string{"start", "stop"}, 4); !slices.Equal(e.events, want) {
			t.Errorf("got %v, want %v", e.events, want)
		}
	})
}

func TestPlayStopsOnCancel(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := &fakeEngine{}
		p, from := fakePlayer(t, e), time.Now()
		ctx, cancel := context.WithTimeout(t.Context(), 300*time.Millisecond)
		defer cancel()
		if err := p.Play(ctx, sounds.Silence(5*time.Second)); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("got %v, want context.DeadlineExceeded", err)
		}
		if took := time.Since(from); took > 400*time.Millisecond {
			t.Errorf("it stopped after %s, want at most 400ms", took)
		}
		if !p.State().On || e.now.Load() != 0 {
			t.Error("the player went off or still plays")
		}
	})
}

// Speech is often interrupted, and the first word is also the one that opens the device.
func TestCancellingASoundWhileTheDeviceOpensKeepsTheDevice(t *testing.T) {
	sound := sounds.Silence(time.Second)
	ways := map[string]func(context.Context, *Player) error{
		"Play":   func(ctx context.Context, p *Player) error { return p.Play(ctx, sound) },
		"Stream": func(ctx context.Context, p *Player) error { return p.Stream(ctx, bytes.NewReader(sound.Bytes())) },
	}
	for name, play := range ways {
		synctest.Test(t, func(t *testing.T) {
			const cancelAfter = 100 * time.Millisecond
			p := newPlayer(with(func() (engine, error) {
				time.Sleep(2 * cancelAfter)
				return &fakeEngine{}, nil
			}))

			began := time.Now()
			ctx, cancel := context.WithCancel(t.Context())
			time.AfterFunc(cancelAfter, cancel)
			err := play(ctx, p)
			if took := time.Since(began); !errors.Is(err, context.Canceled) || took != cancelAfter {
				t.Errorf("%s: got %v after %s, want context.Canceled after %s", name, err, took, cancelAfter)
			}

			time.Sleep(openTimeout) // on the test's clock, the device has opened by now
			if err := play(t.Context(), p); err != nil {
				t.Errorf("%s: the next sound failed: %v", name, err)
			}
		})
	}
}

// This test runs in real time, because a wait for a mutex would stop the clock of package synctest.
func TestACancelledSoundDoesNotWaitForAnEarlierSoundToOpenTheDevice(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	mayOpen := make(chan struct{})
	p := newPlayer(with(func() (engine, error) {
		cancel()
		<-mayOpen
		return &fakeEngine{}, nil
	}))

	// The first sound begins the opening, and the second finds it in progress.
	for range 2 {
		if err := p.Play(ctx, sounds.Silence(time.Second)); !errors.Is(err, context.Canceled) {
			t.Errorf("got %v, want context.Canceled", err)
		}
	}

	close(mayOpen)
	if state := p.State(); !state.On {
		t.Errorf("the state is %+v: the second sound waited until the opening timed out", state)
	}
}

func TestWaitingForATurnEndsOnCancel(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := fakePlayer(t, &fakeEngine{})
		go p.Play(t.Context(), sounds.Silence(5*time.Second))
		synctest.Wait()
		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		if err := p.Play(ctx, sounds.Silence(time.Second)); !errors.Is(err, context.Canceled) {
			t.Errorf("got %v, want context.Canceled", err)
		}
	})
}

func TestADeviceThatNeverEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := &fakeEngine{stuck: true}
		p, from := fakePlayer(t, e), time.Now()
		wantReason(t, p.Play(t.Context(), sounds.Silence(time.Second)), Stalled)
		if took := time.Since(from); took > time.Second+trailingSilence+stallTimeout {
			t.Errorf("it gave up after %s, want at most %s", took, time.Second+trailingSilence+stallTimeout)
		}
		again := time.Now()
		wantReason(t, p.Play(t.Context(), sounds.Silence(time.Second)), Stalled)
		if time.Since(again) != 0 || p.State() != (State{Reason: Stalled}) {
			t.Errorf("tried again for %s, state %v, want no wait, and Stalled", time.Since(again), p.State())
		}
	})
}

// late is the engine of a busy machine: every sound takes ten seconds longer than it should.
type late struct{ *fakeEngine }

func (e late) start(data io.Reader) playback {
	v := e.fakeEngine.start(data).(*fakeVoice)
	v.end = v.end.Add(10 * time.Second)
	return v
}

func TestASoundThatIsLateIsNotCut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, _ := open(t.Context(), with(func() (engine, error) { return late{&fakeEngine{}}, nil }))
		if err := p.Play(t.Context(), sounds.Silence(time.Second)); err != nil || !p.State().On {
			t.Errorf("%v, state %v, want no error, and sound on", err, p.State())
		}
	})
}

func TestADeviceThatGoesAway(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := &fakeEngine{}
		p := fakePlayer(t, e)
		time.AfterFunc(500*time.Millisecond, func() { e.die(errors.New("unplugged")) })
		err := p.Play(t.Context(), sounds.Silence(5*time.Second))
		wantReason(t, err, Lost)
		if err.Error() != "no sound: the loudspeaker went away" || errors.Unwrap(err).Error() != "unplugged" {
			t.Errorf("got %v, %v, want a lost loudspeaker, with the cause", err, errors.Unwrap(err))
		}
	})
}

func TestLossIsNoticedWithoutPlaying(t *testing.T) {
	e := &fakeEngine{}
	p := fakePlayer(t, e)
	e.die(errors.New("unplugged"))
	if got := p.State(); got != (State{Reason: Lost}) {
		t.Errorf("got %v, want Lost", got)
	}
}

func TestAServiceThatHangsWhileOpening(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		hang := make(chan struct{})
		defer close(hang)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		p, err := open(ctx, with(func() (engine, error) { <-hang; return nil, errors.New("late") }))
		wantReason(t, err, TooSlow)
		wantReason(t, p.Play(t.Context(), sounds.Chime()), TooSlow)
	})
}

func TestOpenFails(t *testing.T) {
	for _, c := range []struct {
		err  error
		want Reason
	}{{errors.New("ALSA: 2 kB of words"), NoDevice}, {errAlreadyOpen, AlreadyOpen}} {
		p, err := open(t.Context(), with(func() (engine, error) { return nil, c.err }))
		wantReason(t, err, c.want)
		if p.State() != (State{Reason: c.want}) {
			t.Errorf("got %v, want %v", p.State(), c.want)
		}
		wantReason(t, p.Play(t.Context(), sounds.Chime()), c.want)
	}
}

func TestNothingToPlay(t *testing.T) {
	e := &fakeEngine{}
	if err := fakePlayer(t, e).Play(t.Context(), nil); err != nil || e.events != nil {
		t.Errorf("got %v %v, want no error and no events", err, e.events)
	}
}

func TestEveryReasonHasAMessage(t *testing.T) {
	for _, r := range []Reason{NoDevice, TooSlow, AlreadyOpen, Lost, Stalled} {
		if reasonTexts[r] == "" {
			t.Errorf("%s has no words", r)
		}
	}
}

func TestRecorder(t *testing.T) {
	var r Recorder
	var out Output = &r
	sound := sounds.PCM{1, 1}
	if err := out.Play(t.Context(), sound); err != nil {
		t.Fatal(err)
	}
	sound[0] = 0 // the caller may use its memory again
	if got := r.Played(); len(got) != 1 || got[0][0] != 1 || !out.State().On {
		t.Errorf("got %v, want the one sound that was played", got)
	}
	r.TurnOff(NoDevice)
	wantReason(t, out.Play(t.Context(), sound), NoDevice)
	if out.State() != (State{Reason: NoDevice}) || len(r.Played()) != 1 {
		t.Errorf("got %v, want NoDevice", out.State())
	}
}

var _ Output = (*Player)(nil)

// TestALoudspeakerThatComesLater: without one nothing is opened, and with one there is sound.
func TestALoudspeakerThatComesLater(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		missing, opened := errNoLoudspeaker, 0
		p, err := open(t.Context(), system{find: func() error { return missing }, open: func() (engine, error) {
			opened++
			return &fakeEngine{}, nil
		}})
		wantReason(t, err, NoDevice)
		wantReason(t, p.Play(t.Context(), sounds.Chime()), NoDevice)
		for _, there := range []bool{false, true, false, true} {
			missing = errNoLoudspeaker
			if there {
				missing = nil
			}
			want := State{On: there}
			switch {
			case !there && opened == 0:
				want.Reason = NoDevice
			case !there:
				want.Reason = Lost
			}
			if got := p.State(); got != want {
				t.Errorf("a loudspeaker is there: %v, the state is %v, want %v", there, got, want)
			}
		}
		if err := p.Play(t.Context(), sounds.Chime()); err != nil || opened != 1 {
			t.Errorf("opened %d times, %v, want once and no error", opened, err)
		}
	})
}

func TestOutputsThatAreNotLoudspeakers(t *testing.T) {
	for sink, want := range map[string]bool{
		"auto_null": true, "auto_null.2": true, "alsa_output.pci-0000_00_1f.3.analog-stereo": false, "hall": false,
	} {
		if isDummy(sink) != want {
			t.Errorf("%s is the fallback: %v, want %v", sink, !want, want)
		}
	}
	if fromWindows(resultNotFound) == nil || fromWindows(resultOK) != nil || fromWindows(0x80040154) != nil {
		t.Error("an answer of Windows is misread")
	}
}
