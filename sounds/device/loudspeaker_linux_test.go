package device

import (
	"context"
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
