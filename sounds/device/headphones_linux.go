package device

import (
	"context"
	"errors"
	"net"
	"slices"
	"strings"
	"time"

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
	return s.play(ctx, sink.SinkIndex, sound)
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
		if j.server, _ = dialServer(); j.server == nil {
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

// server is a connection to PulseAudio or PipeWire. It uses the library's protocol layer, because
// its streams cannot be interrupted safely.
type server struct {
	*proto.Client
	conn net.Conn
}

func dialServer() (*server, error) {
	client, conn, err := proto.Connect("")
	if err != nil {
		return nil, err
	}
	name := proto.SetClientName{Props: proto.PropList{"application.name": proto.PropListString("Okienko")}}
	if err := client.Request(&name, &proto.SetClientNameReply{}); err != nil {
		conn.Close()
		return nil, err
	}
	return &server{client, conn}, nil
}

func (s *server) sinks() (sinks proto.GetSinkInfoListReply, err error) {
	err = s.Request(&proto.GetSinkInfoList{}, &sinks)
	return sinks, err
}

const (
	frameBytes = 4 * sounds.Channels
	// sinkLatency is how much sound the card holds, and so plays after an interruption.
	sinkLatency = 40 * time.Millisecond
	// sinkWakeUp is how long a suspended card may take to begin.
	sinkWakeUp = 3 * time.Second
	// streamLead is how much sound the server holds. It bridges a stall of this program.
	streamLead = 500 * time.Millisecond
)

func bytesIn(d time.Duration) uint32 { return uint32(d*sounds.Rate/time.Second) * frameBytes }

// play streams a sound to a sink and returns when it has been heard.
func (s *server) play(ctx context.Context, sink uint32, sound sounds.PCM) error {
	var stream proto.CreatePlaybackStreamReply
	err := s.Request(&proto.CreatePlaybackStream{
		SampleSpec: proto.SampleSpec{Format: proto.FormatFloat32LE, Channels: sounds.Channels, Rate: sounds.Rate},
		ChannelMap: proto.ChannelMap{proto.ChannelLeft, proto.ChannelRight}, ChannelVolumes: proto.ChannelVolumes{0x100, 0x100},
		SinkIndex: sink, NoMove: true, // not to the loudspeaker when the headset is pulled out
		BufferMaxLength: bytesIn(4 * streamLead), BufferTargetLength: bytesIn(2 * sinkLatency), AdjustLatency: true,
		BufferPrebufferLength: frameBytes, BufferMinimumRequest: proto.Undefined, Properties: proto.PropList{},
	}, &stream)
	if err != nil {
		return &Error{NoDevice, err}
	}
	rest, sent := sound.Bytes(), int64(0)
	total := int64(len(rest))
	ticks := time.NewTicker(2 * look)
	defer ticks.Stop()
	for position, moved := int64(0), time.Now(); ; {
		played, err := s.played(stream.StreamIndex)
		if played != position {
			position, moved = played, time.Now()
		} else if time.Since(moved) >= stallTimeout+sinkWakeUp {
			return &Error{Stalled, context.DeadlineExceeded}
		}
		for err == nil && len(rest) > 0 && sent-played < int64(bytesIn(streamLead)) {
			n := min(len(rest), int(bytesIn(sinkLatency)))
			err = s.Send(stream.StreamIndex, rest[:n])
			rest, sent = rest[n:], sent+int64(n)
		}
		if err != nil {
			return &Error{Lost, err}
		}
		if played >= total {
			return pause(ctx, tail)
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-ticks.C:
		}
	}
}

// played returns how many bytes of a stream the server has passed to the card.
func (s *server) played(stream uint32) (int64, error) {
	var reply proto.GetPlaybackLatencyReply
	err := s.Request(&proto.GetPlaybackLatency{StreamIndex: stream}, &reply)
	return reply.ReadIndex, err
}

func pause(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(d):
		return nil
	}
}
