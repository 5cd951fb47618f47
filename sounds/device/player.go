package device

import (
	"bytes"
	"context"
	"errors"
	"io"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"okienko/sounds"
)

// frameBytes is the size of a frame in the format of [sounds.PCM.Bytes]: a float32 for each channel.
const frameBytes = 4 * sounds.Channels

const (
	// sinkWakeUpTimeout is how long a suspended sound card may take to begin playing.
	sinkWakeUpTimeout = 3 * time.Second

	// openTimeout is how long the sound service may take to find or open the loudspeaker.
	openTimeout = 3 * time.Second

	// trailingSilence is appended to each sound. The device's buffer is shorter, so once the device
	// has consumed this silence, the sound itself has been played.
	trailingSilence = 200 * time.Millisecond

	// stallTimeout is how long playback may make no progress before it counts as failed.
	stallTimeout = 2 * time.Second

	// statePollInterval is how often Strike polls State: the television that shows the board is often
	// switched on after its computer.
	statePollInterval = 15 * time.Second

	// playPollInterval is the polling interval for the end of a sound. The library has no callback.
	playPollInterval = 10 * time.Millisecond
)

// The values of the open parameter of [Player.check] and [Player.state].
const (
	openIfFound = true
	leaveClosed = false // look for a loudspeaker without opening it
)

// A Player plays on the system's default loudspeaker, once there is one. It is safe for concurrent
// use; sounds play one after another.
//
// A Player opens the sound library when it first finds a loudspeaker. If the library fails, it
// cannot be opened again, and the Player uses the platform's direct output from then on.
type Player struct {
	system system
	turn   chan struct{} // one token, held during playback

	// isOpen reports whether engine is set. Play reads it without mu, which is held for as long as the
	// library takes to open.
	isOpen atomic.Bool

	mu     sync.Mutex // guards what follows
	engine engine     // nil until a loudspeaker is found
	failed *Error     // the library's permanent failure, or nil
}

// system is Player's access to the machine. Tests replace it.
type system struct {
	find     func() error           // fails if there is no loudspeaker now
	open     func() (engine, error) // opens the library
	fallback fallbackOutput         // nil where there is none
}

// A fallbackOutput plays without the library. It is needed because the library cannot open its
// device again after a restart of the sound service, or after a night without any output.
type fallbackOutput interface {
	// find returns an error if there is no loudspeaker now.
	find() error
	// play plays data, in the format of [sounds.PCM.Bytes], to its end or until ctx is done.
	play(ctx context.Context, data io.Reader) error
}

// An engine is Player's interface to the opened library. Tests use an engine that stalls.
type engine interface {
	// start begins to play data, and returns at once.
	start(data io.Reader) playback
	// use keeps the engine running until done is called. An unused engine may be suspended, and then
	// neither plays nor notices failures.
	use() (done func())
	// err returns an error if the device has failed.
	err() error
}

// A playback is one sound being played.
type playback interface {
	playing() bool
	position() int64 // grows while the sound is played
	stop()
}

// Open opens the loudspeaker. It waits at most three seconds, or until ctx is done; the work runs
// in its own goroutine, so a hung sound service does not block the caller. The player is never
// nil. An error is always an *Error and means that the player currently has no sound.
func Open(ctx context.Context) (*Player, error) {
	return open(ctx, otoSystem(steadyBuffer))
}

// OpenLater returns a player for speech that may be interrupted. It opens the loudspeaker when it is
// first used, since an open device costs processor time even when it is silent.
func OpenLater() *Player { return newPlayer(otoSystem(shortBuffer)) }

func open(ctx context.Context, s system) (*Player, error) {
	p := newPlayer(s)
	return p, p.ready(ctx)
}

func newPlayer(s system) *Player {
	p := &Player{system: s, turn: make(chan struct{}, 1)}
	p.turn <- struct{}{}
	return p
}

// ready checks for a loudspeaker and opens it when first found.
func (p *Player) ready(ctx context.Context) error { return p.check(ctx, openIfFound) }

// readyForSound is like ready, except that ctx ends only the wait, and the opening goes on. The
// library can be opened only once, so an interrupted sound must not abandon that attempt.
func (p *Player) readyForSound(ctx context.Context) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	_, err := runUntilDone(ctx, func() (struct{}, error) {
		return struct{}{}, p.ready(context.WithoutCancel(ctx))
	})
	return err
}

// check returns an *Error if the library has failed or there is no loudspeaker now. If open is set,
// it also opens the library when it first finds a loudspeaker. A missing loudspeaker is a temporary
// error, but a failure to open the library is permanent.
func (p *Player) check(ctx context.Context, open bool) error {
	p.mu.Lock()
	defer p.mu.Unlock()

	if err := p.failureLocked(); err != nil {
		return err
	}

	// A suspended engine notices no failures, so keep it running during the check.
	if p.engine != nil {
		done := p.engine.use()
		defer done()
	}

	ctx, cancel := context.WithTimeout(ctx, openTimeout)
	defer cancel()
	err := findWithin(ctx, p.system.find)
	switch {
	case ctx.Err() != nil:
		return &Error{TooSlow, ctx.Err()}
	case err != nil && p.engine != nil:
		return &Error{Lost, err} // the library notices only when it plays
	case err != nil:
		return &Error{NoDevice, err}
	case p.engine != nil || !open:
		return p.failureLocked() // the engine may have noticed a failure meanwhile
	}

	// This is the first loudspeaker found, so open the library. That can be tried only once, so
	// even a timeout is recorded as a permanent failure.
	opened, err := runUntilDone(ctx, p.system.open)
	switch {
	case ctx.Err() != nil && opened == nil:
		return p.fail(TooSlow, ctx.Err())
	case err != nil:
		return p.fail(openReason(err), err)
	}
	p.engine = opened
	p.isOpen.Store(true)

	// A new engine is running. Ending a use lets it suspend itself.
	done := opened.use()
	done()
	return nil
}

// runUntilDone runs do in a goroutine and waits for its result or until ctx is done.
func runUntilDone[T any](ctx context.Context, do func() (T, error)) (T, error) {
	type outcome struct {
		value T
		err   error
	}

	done := make(chan outcome, 1) // buffered, so an abandoned goroutine can exit
	go func() {
		v, err := do()
		done <- outcome{v, err}
	}()

	select {
	case o := <-done:
		return o.value, o.err
	case <-ctx.Done():
		return outcome{}.value, ctx.Err()
	}
}

// openReason maps an error from opening the device to a Reason.
func openReason(err error) Reason {
	if errors.Is(err, errAlreadyOpen) {
		return AlreadyOpen
	}
	return NoDevice
}

// State checks whether sound is available now.
func (p *Player) State() State { return p.state(openIfFound) }

// state reports whether the library or the fallback can play now. It passes open to check.
func (p *Player) state(open bool) State {
	ctx := context.Background()
	err := p.check(ctx, open)

	// Sound is off only if check has failed and the fallback cannot play either.
	if off, ok := errors.AsType[*Error](err); ok && !p.usesFallback(ctx) {
		return State{Reason: off.Reason}
	}
	return State{On: true}
}

// usesFallback reports whether the library has failed and the fallback has a loudspeaker. A second
// player of the process, which fails with AlreadyOpen, does not fall back.
func (p *Player) usesFallback(ctx context.Context) bool {
	if p.system.fallback == nil || ctx.Err() != nil {
		return false
	}

	var off *Error
	hasFailed := errors.As(p.failure(), &off)
	if !hasFailed || off.Reason == AlreadyOpen {
		return false
	}
	return findWithin(ctx, p.system.fallback.find) == nil
}

// findWithin calls find, but waits at most openTimeout.
func findWithin(ctx context.Context, find func() error) error {
	ctx, cancel := context.WithTimeout(ctx, openTimeout)
	defer cancel()
	_, err := runUntilDone(ctx, func() (struct{}, error) { return struct{}{}, find() })
	return err
}

// Play plays a sound to its end. Concurrent calls play in full, one after another. If ctx is done,
// the sound stops within 0.1 s and Play returns ctx's error; any other error is an *Error. If the
// loudspeaker was lost since the previous sound, Play reports that only after the duration of this
// sound.
func (p *Player) Play(ctx context.Context, sound sounds.PCM) error {
	err := p.playOnDevice(ctx, sound)
	if err == nil || !p.usesFallback(ctx) {
		return err
	}
	return p.inTurn(ctx, func() error { return p.system.fallback.play(ctx, bytes.NewReader(sound.Bytes())) })
}

// playOnDevice plays a sound through the library, which it opens if necessary.
func (p *Player) playOnDevice(ctx context.Context, sound sounds.PCM) error {
	if !p.isOpen.Load() {
		if err := p.readyForSound(ctx); err != nil {
			return err
		}
	}

	if err := p.inTurn(ctx, func() error { return p.playWhole(ctx, sound) }); err != nil {
		return err
	}

	// Check that the loudspeaker is still there. Asking the sound service takes tens of
	// milliseconds, so the check comes after the sound.
	return p.ready(context.WithoutCancel(ctx))
}

// Stream is like Play for a long sound that is read as it plays, in the format of
// [sounds.PCM.Bytes]. It does not wait for other sounds, and they do not wait for it.
func (p *Player) Stream(ctx context.Context, data io.Reader) error {
	err := p.readyForSound(ctx)
	if err == nil {
		return p.play(ctx, data)
	}
	if p.usesFallback(ctx) {
		return p.system.fallback.play(ctx, data)
	}
	return err
}

// inTurn calls play once the sounds before it have ended.
func (p *Player) inTurn(ctx context.Context, play func() error) error {
	select {
	case <-p.turn:
		defer func() { p.turn <- struct{}{} }()
	case <-ctx.Done():
		return ctx.Err()
	}

	if err := ctx.Err(); err != nil { // both cases can be ready at once
		return err
	}
	return play()
}

// playWhole plays a sound followed by trailingSilence. It first checks that the device has not
// failed while the sound waited for its turn.
func (p *Player) playWhole(ctx context.Context, sound sounds.PCM) error {
	if err := p.failure(); err != nil {
		return err
	}
	if len(sound) == 0 {
		return nil
	}

	padded := slices.Concat(sound, sounds.Silence(trailingSilence))
	return p.play(ctx, bytes.NewReader(padded.Bytes()))
}

// play starts a sound and waits for it to end. A failed device keeps reporting that it is playing,
// so play gives up when the position has not advanced for stallTimeout. There is no overall
// deadline, since a busy machine only makes the sound late.
func (p *Player) play(ctx context.Context, data io.Reader) error {
	// p.engine is set by now and never changes again, so it is read without mu.
	sound := p.engine.start(data)
	defer sound.stop()
	done := p.engine.use()
	defer done()

	ticks := time.NewTicker(playPollInterval)
	defer ticks.Stop()

	lastPosition, movedAt := sound.position(), time.Now()
	for sound.playing() {
		if position := sound.position(); position != lastPosition {
			lastPosition, movedAt = position, time.Now()
		} else if time.Since(movedAt) >= stallTimeout {
			p.mu.Lock()
			defer p.mu.Unlock()
			return p.fail(Stalled, context.DeadlineExceeded)
		}
		if err := p.failure(); err != nil {
			return err
		}

		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-ticks.C:
		}
	}

	hasPlayed.Store(true)
	return nil
}

// fail records the permanent failure of the library, and returns it. Only the first failure is
// kept. The caller must hold mu.
func (p *Player) fail(why Reason, err error) error {
	if p.failed == nil {
		p.failed = &Error{why, err}
	}
	return p.failed
}

// failure returns the error of a device that has failed, or nil.
func (p *Player) failure() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.failureLocked()
}

// failureLocked is like failure, but the caller must hold mu. It also queries the device, so that staff
// learn of its loss before a call is missed.
func (p *Player) failureLocked() error {
	if p.failed != nil {
		return p.failed
	}
	if p.engine == nil {
		return nil
	}
	if err := p.engine.err(); err != nil {
		return p.fail(Lost, err)
	}
	return nil
}
