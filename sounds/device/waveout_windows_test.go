package device

import (
	"context"
	"errors"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"golang.org/x/sys/windows"

	"okienko/internal/status/systemvolume"
	"okienko/sounds"
	"okienko/test/kit/suite"
)

func TestWindowsPlaysAfterTheLibraryHasGivenUp(t *testing.T) {
	suite.System(t, "a sound output")
	if err := findLoudspeaker(); err != nil {
		t.Skipf("nothing can be played: %v", err)
	}
	library, s := &fakeEngine{}, otoSystem(steadyBuffer)
	s.open = func() (engine, error) { return library, nil }
	directOutput.(*waveOutput).isFed.Store(true) // Wine crashes if a program ends while it plays
	p, err := open(t.Context(), s)
	if err != nil {
		t.Fatal(err)
	}
	library.die(errors.New("device not found"))
	if state := p.State(); !state.On {
		t.Fatalf("got %+v, want sound", state)
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Second)
	defer cancel()
	if err := p.Stream(ctx, endlessSilence{}); err != ctx.Err() || err == nil {
		t.Errorf("got %v, want that the film was interrupted", err)
	}
	chime, began := sounds.Chime(), time.Now()
	if err := p.Play(t.Context(), chime); err != nil || time.Since(began) < chime.Duration() || !HasPlayed() {
		t.Errorf("got %v after %s, want a chime of %s", err, time.Since(began), chime.Duration())
	}
}

func TestWindowsPlaysEachSignalOfADesk(t *testing.T) {
	suite.System(t, "a sound output")
	if err := findLoudspeaker(); err != nil {
		t.Skipf("nothing can be played: %v", err)
	}
	isFed := &directOutput.(*waveOutput).isFed
	isFed.Store(false)
	out, signal := Transient(), sounds.Signal()
	for range 2 {
		began := time.Now()
		if err := out.Play(t.Context(), signal); err != nil || time.Since(began) < signal.Duration() {
			t.Errorf("got %v after %s, want a signal of %s", err, time.Since(began), signal.Duration())
		}
	}
	// Wine crashes if a program ends while it plays.
	for deadline := time.Now().Add(2 * stayOpen); out.(wakingOutput).stream.feeds.Load() > 0; time.Sleep(playPollInterval) {
		if time.Now().After(deadline) {
			t.Fatalf("the output is still open, want it closed after %s", stayOpen)
		}
	}
	if state := out.State(); !state.On || isFed.Load() {
		t.Errorf("got %+v, and an open stream is %t; want sound without one", state, isFed.Load())
	}
}

func TestWindowsNamesItsDefaultOutput(t *testing.T) {
	suite.System(t, "a sound output")
	if err := findLoudspeaker(); errors.Is(err, errNoLoudspeaker) {
		t.Skipf("there is nothing to name: %v", err)
	}
	if systemvolume.LastOutput() == "" {
		t.Error("the default output has no name")
	}
}

func TestWindowsReportsTheProgramsOwnMute(t *testing.T) {
	suite.System(t, "a sound output")
	isWine := windows.NewLazySystemDLL("ntdll.dll").NewProc("wine_get_version").Find() == nil
	err := withDefaultOutput(func(output *comObject) error {
		volume := sessionVolume(output)
		if volume == nil {
			return errors.New("there is no volume of the session")
		}
		defer volume.release()

		const methodSetMute = 5
		for _, mute := range []uintptr{1, 0} {
			syscall.SyscallN(volume.methods[methodSetMute], uintptr(unsafe.Pointer(volume)), mute, 0)
			if got := readLevel(volume, methodSessionMute, methodSessionScalar); got.Muted != (mute == 1) {
				t.Errorf("with the mute at %d: the session has %+v", mute, got)
			}
			if isWine { // it makes a new session for whoever asks for the default one
				continue
			}

			err := findLoudspeaker()
			if got := systemvolume.Last(); err != nil || got.Muted != (mute == 1) {
				t.Errorf("with the mute at %d: got %+v and %v", mute, got, err)
			}
		}
		return nil
	})
	if errors.Is(err, errNoLoudspeaker) {
		t.Skipf("nothing can be muted: %v", err)
	} else if err != nil {
		t.Error(err)
	}
}
