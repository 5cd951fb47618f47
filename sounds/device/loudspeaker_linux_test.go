package device

import (
	"context"
	"strings"
	"testing"
	"time"

	"okienko/internal/status/systemvolume"
	"okienko/sounds"
	"okienko/test/kit/suite"
)

func TestAMutedOutputIsNoSoundButAQuietOneIs(t *testing.T) {
	suite.System(t, "a sound server")
	ctx, cancel := context.WithTimeout(t.Context(), longest)
	defer cancel()
	service := startSoundService(t, ctx, recorded)
	t.Setenv("PULSE_SERVER", "unix:"+service.socket)
	hasPlayed.Store(false)
	for _, c := range []struct {
		mute, volume string
		want         bool
		percent      int
	}{{"1", "100%", false, 0}, {"0", "0", false, 0}, {"0", "15%", true, 15}, {"0", "1", true, 1}, {"0", "120%", true, 120}} {
		service.pactl(t, ctx, "set-sink-mute hall "+c.mute)
		service.pactl(t, ctx, "set-sink-volume hall "+c.volume)
		err := Interruptible{}.Play(ctx, sounds.Silence(time.Millisecond))
		if HasOutput() != c.want || HasPlayed() != c.want {
			t.Errorf("%+v: got an output: %t, played: %t (%v)", c, HasOutput(), HasPlayed(), err)
		}
		want := systemvolume.Level{Muted: !c.want, Percent: c.percent}
		if got := systemvolume.Last(); got != want {
			t.Errorf("%+v: got the level %+v, want %+v", c, got, want)
		}
	}
	t.Setenv("PULSE_SERVER", "unix:"+service.socket+"-gone")
	hasOutput := HasOutput()
	if got := systemvolume.Last(); hasOutput || got != (systemvolume.Level{}) {
		t.Errorf("without the server: got an output: %t and the level %+v, want neither", hasOutput, got)
	}
}

func TestTheDefaultOutputIsNamed(t *testing.T) {
	suite.System(t, "a sound server")
	ctx, cancel := context.WithTimeout(t.Context(), longest)
	defer cancel()
	service := startSoundService(t, ctx, recorded)
	t.Setenv("PULSE_SERVER", "unix:"+service.socket)

	for _, name := range []string{"Television", "Headphones"} {
		service.pactl(t, ctx, "load-module module-null-sink sink_name=to"+name+" sink_properties=device.description="+name)
		service.pactl(t, ctx, "set-default-sink to"+name)
		if !HasOutput() || systemvolume.LastOutput() != name {
			t.Errorf("got the output %q, want %q", systemvolume.LastOutput(), name)
		}
	}

	t.Setenv("PULSE_SERVER", "unix:"+service.socket+"-gone")
	if HasOutput() || systemvolume.LastOutput() != "" {
		t.Errorf("without the server: got the output %q, want none", systemvolume.LastOutput())
	}
}

func TestTheProgramsOwnLevelInTheMixerIsReported(t *testing.T) {
	suite.System(t, "a sound server")
	ctx, cancel := context.WithTimeout(t.Context(), longest)
	defer cancel()
	service := startSoundService(t, ctx, recorded)
	service.pactl(t, ctx, "load-module module-stream-restore")
	service.pactl(t, ctx, "set-sink-volume hall 80%")
	t.Setenv("PULSE_SERVER", "unix:"+service.socket)
	t.Cleanup(func() { lastStreamLevel.Store(systemvolume.Level{}) })

	// newestStream waits until the server lists a stream other than the given one, and returns its number.
	newestStream := func(other string) string {
		for {
			lines := strings.Split(strings.TrimSpace(service.pactl(t, ctx, "list short sink-inputs")), "\n")
			if id, _, _ := strings.Cut(lines[len(lines)-1], "\t"); id != "" && id != other {
				return id
			}
			time.Sleep(playPollInterval)
		}
	}
	wantLevel := func(when string, want systemvolume.Level) {
		t.Helper()
		hasOutput := HasOutput()
		if got := systemvolume.Last(); got != want || !hasOutput {
			t.Errorf("%s: got %+v and an output: %t, want %+v and an output", when, got, hasOutput, want)
		}
	}

	service.playOnce(t, ctx)
	foreign := newestStream("")
	service.pactl(t, ctx, "set-sink-input-volume "+foreign+" 10%")
	wantLevel("another process is quiet", systemvolume.Level{Percent: 80})

	playing, stop := context.WithCancel(ctx)
	stopped := make(chan error)
	go func() { stopped <- directOutput.play(playing, endlessSilence{}) }()
	own := newestStream(foreign)
	service.pactl(t, ctx, "set-sink-input-volume "+own+" 25%")
	wantLevel("its stream is quiet", systemvolume.Level{Percent: 20})

	// The mute is set and the stream ends with no look in between, so only the next sound can find it.
	service.pactl(t, ctx, "set-sink-input-mute "+own+" 1")
	stop()
	<-stopped
	if err := (Interruptible{}).Play(ctx, sounds.Silence(time.Millisecond)); err != nil {
		t.Fatal(err)
	}
	wantLevel("the server has restored the mute", systemvolume.Level{Muted: true})
}
