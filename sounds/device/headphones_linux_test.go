package device

import (
	"errors"
	"path/filepath"
	"testing"

	"github.com/jfreymuth/pulse/proto"

	"okienko/sounds"
)

func TestHeadphonesAreNeverGuessed(t *testing.T) {
	type sinks = []*proto.GetSinkInfoReply
	sink := func(name, key, value string) *proto.GetSinkInfoReply {
		return &proto.GetSinkInfoReply{SinkName: name, Properties: proto.PropList{key: proto.PropListString(value)}}
	}
	board, screen := sink("board", "device.bus", "pci"), sink("screen", "device.bus", "pci")
	keypad, speaker := sink("Keypad", "device.bus", "usb"), sink("speaker", "device.bus", "usb")
	headset := sink("headset", "device.form_factor", "headset")
	for _, c := range []struct {
		what, name string
		sinks      sinks
		want       *proto.GetSinkInfoReply
	}{
		{"one card", "", sinks{board}, board},
		{"two cards", "", sinks{board, screen}, nil},
		{"one USB card", "", sinks{board, keypad}, keypad},
		{"two USB cards", "", sinks{speaker, keypad}, nil},
		{"a headset", "", sinks{speaker, headset}, headset},
		{"a named card", "keypad", sinks{speaker, headset, keypad}, keypad},
		{"a named card that is gone", "keypad", sinks{speaker}, nil},
	} {
		if got := (Headphones{Name: c.name}).choose(c.sinks); got != c.want {
			t.Errorf("%s: chose %+v, want %+v", c.what, got, c.want)
		}
	}
}

func TestNamedHeadphonesDoNotFallBackToTheLoudspeaker(t *testing.T) {
	t.Setenv("PULSE_SERVER", "unix:"+filepath.Join(t.TempDir(), "none"))
	loudspeaker := newPlayer(system{find: func() error {
		t.Error("the loudspeaker was tried")
		return errNoLoudspeaker
	}})
	err := Headphones{Name: "keypad", Default: loudspeaker}.Play(t.Context(), sounds.Silence(trailingSilence))
	if off, ok := errors.AsType[*Error](err); !ok || off.Reason != NoDevice {
		t.Errorf("got %v, want no device", err)
	}
}
