package device

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/jfreymuth/pulse/proto"

	"okienko/sounds"
)

// Play plays a sound to its end. If ctx is done, the sound stops at once.
func (h Headphones) Play(ctx context.Context, sound sounds.PCM) error {
	s, err := dialServer()
	switch {
	case err != nil && h.Name != "": // the default output is then another card
		return &Error{NoDevice, err}
	case err != nil:
		return h.Default.Play(ctx, sound)
	}
	defer s.conn.Close() // the server then drops what it has not played
	sinks, err := s.sinks()
	if err != nil {
		return &Error{NoDevice, err}
	}
	sink := h.choose(sinks)
	if sink == nil {
		return &Error{NoDevice, errors.New("no sound card is known to have the headphones")}
	}
	return s.play(ctx, sink.SinkIndex, bytes.NewReader(sound.Bytes()))
}

// choose returns the sink with the headphone socket. It returns nil rather than guess between two,
// since one of them may be the loudspeaker.
func (h Headphones) choose(sinks []*proto.GetSinkInfoReply) *proto.GetSinkInfoReply {
	sinks = h.named(sinks)
	if i := slices.IndexFunc(sinks, hasHeadphones); i >= 0 {
		return sinks[i]
	}
	if len(sinks) > 1 {
		sinks = slices.DeleteFunc(sinks, func(s *proto.GetSinkInfoReply) bool { return s.Properties["device.bus"].String() != "usb" })
	}
	if len(sinks) != 1 {
		return nil
	}
	return sinks[0]
}

// named returns a copy of the sinks that match Name.
func (h Headphones) named(sinks []*proto.GetSinkInfoReply) []*proto.GetSinkInfoReply {
	return slices.DeleteFunc(slices.Clone(sinks), func(s *proto.GetSinkInfoReply) bool {
		return !strings.Contains(strings.ToLower(s.SinkName+"\n"+s.Device), strings.ToLower(h.Name))
	})
}

// portAvailable means that a card senses a plug in a socket.
const portAvailable = 2

// hasHeadphones reports whether a sink is a headset, or plays to a socket with headphones in it.
func hasHeadphones(s *proto.GetSinkInfoReply) bool {
	worn := func(name string) bool {
		name = strings.ToLower(name)
		return strings.Contains(name, "headphone") || strings.Contains(name, "headset")
	}
	for _, port := range s.Ports {
		if port.Name == s.ActivePortName && port.Available == portAvailable && worn(port.Name) {
			return true
		}
	}
	return worn(s.Properties["device.form_factor"].String())
}

// jackSensor asks the sound server, over a connection that it keeps.
type jackSensor struct{ server *server }

func (j *jackSensor) plugged(h Headphones) bool {
	if j.server == nil {
		j.server, _ = dialServer()
		if j.server == nil {
			return false
		}
	}
	sinks, err := j.server.sinks()
	if err != nil {
		j.close()
	}
	return slices.ContainsFunc(h.named(sinks), hasHeadphones)
}

func (j *jackSensor) close() {
	if j.server != nil {
		j.server.conn.Close()
		j.server = nil
	}
}
