package device

import (
	"errors"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"github.com/ebitengine/oto/v3"

	"okienko/sounds"
)

// This file adapts the sound library, oto, to the [engine] and [playback] interfaces of a [Player].

// deviceOpened records that this process has opened the device. The library allows that only once, and
// reports a second attempt only as error text.
var deviceOpened atomic.Bool

// applicationName is what the system's mixer calls this program.
const applicationName = "Okienko"

var errAlreadyOpen = errors.New("the device was opened before")

// The sizes of the device's buffer. A larger buffer bridges a busy moment; a smaller one falls
// silent sooner after an interruption.
const (
	steadyBuffer = 100 * time.Millisecond
	shortBuffer  = 60 * time.Millisecond
)

// otoSystem returns the system of the real machine, with a device buffer of the given length.
func otoSystem(buffer time.Duration) system {
	return system{
		find:     findLoudspeaker,
		open:     func() (engine, error) { return newOto(buffer) },
		fallback: directOutput,
	}
}

// newOto opens the default device. It returns when the device is ready or known to be missing.
func newOto(buffer time.Duration) (engine, error) {
	if deviceOpened.Swap(true) {
		return nil, errAlreadyOpen
	}

	library, ready, err := oto.NewContext(&oto.NewContextOptions{
		SampleRate:      sounds.Rate,
		ChannelCount:    sounds.Channels,
		Format:          oto.FormatFloat32LE,
		BufferSize:      buffer,
		ApplicationName: applicationName,
	})
	if err != nil {
		return nil, err
	}

	<-ready
	// NewContext succeeds without a device. Err reveals the failure, except on Windows, where the
	// library then plays silently.
	if err := library.Err(); err != nil {
		return nil, err
	}
	return &otoEngine{context: library, suspendsWhenIdle: hasServer()}, nil
}

// otoEngine is the opened library.
//
// If there is a sound server, the library is suspended between sounds. The server then fills the
// open stream with silence, which keeps a television's sound awake. Without a server the device
// would fall asleep, so the library is never suspended.
type otoEngine struct {
	context          *oto.Context
	suspendsWhenIdle bool

	mu    sync.Mutex // guards users
	users int        // the calls of use that have not yet ended
}

// idleTimeout is how long the library keeps running after its last use.
const idleTimeout = 200 * time.Millisecond

func (e *otoEngine) use() (done func()) {
	if !e.suspendsWhenIdle {
		return func() {}
	}
	e.addUsers(+1)
	return func() { time.AfterFunc(idleTimeout, func() { e.addUsers(-1) }) }
}

// addUsers changes the number of users, and suspends the library while it has none. Errors are
// ignored here because the err method reports them.
func (e *otoEngine) addUsers(change int) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.users += change

	if e.users == 0 {
		_ = e.context.Suspend()
	} else {
		_ = e.context.Resume()
	}
}

func (e *otoEngine) err() error { return e.context.Err() }

func (e *otoEngine) start(data io.Reader) playback {
	v := &otoPlayback{data: data}
	v.player = e.context.NewPlayer(v)
	v.player.Play()
	return v
}

// otoPlayback is one sound that the library is playing. It is also the library's reader of that
// sound, so that it can count the bytes.
type otoPlayback struct {
	player *oto.Player
	data   io.Reader
	read   atomic.Int64 // the bytes that the library has read
}

// Read gives the library the next bytes.
func (v *otoPlayback) Read(b []byte) (int, error) {
	n, err := v.data.Read(b)
	v.read.Add(int64(n))
	return n, err
}

func (v *otoPlayback) playing() bool { return v.player.IsPlaying() }

func (v *otoPlayback) position() int64 { return v.read.Load() - int64(v.player.BufferedSize()) }

func (v *otoPlayback) stop() { v.player.PauseAndStopReading() }
