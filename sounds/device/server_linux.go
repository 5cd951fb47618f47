package device

import (
	"context"
	"io"
	"net"
	"time"

	"github.com/jfreymuth/pulse/proto"

	"okienko/internal/status/systemvolume"
	"okienko/sounds"
)

// server is a connection to the sound server, PulseAudio or PipeWire, which calls an output a sink.
//
// It uses only the protocol layer of the pulse module. That module's streams cannot be interrupted
// safely, and its client subscribes to events before it is ready for them.
type server struct {
	*proto.Client
	conn net.Conn
}

// dialServer connects to the sound server. The caller must close conn.
func dialServer() (*server, error) {
	client, conn, err := proto.Connect("")
	if err != nil {
		systemvolume.Record(systemvolume.Level{}) // the volume and the output are now unknown
		systemvolume.RecordOutput("")
		return nil, err
	}

	name := proto.SetClientName{Props: ownProperties()}
	if err := client.Request(&name, &proto.SetClientNameReply{}); err != nil {
		conn.Close()
		return nil, err
	}
	return &server{client, conn}, nil
}

// hasServer reports whether sound goes through a server.
func hasServer() bool {
	s, err := dialServer()
	if err == nil {
		s.conn.Close()
	}
	return err == nil
}

// defaultOutput is the [fallbackOutput] of Linux. It plays on the server's default sink, over a new
// connection for each sound.
type defaultOutput struct{}

// directOutput plays without the sound library.
var directOutput fallbackOutput = defaultOutput{}

func (defaultOutput) find() error {
	s, err := dialServer()
	if err != nil {
		return err
	}
	return s.findDefault()
}

// findDefault checks for a default output, and closes the connection.
func (s *server) findDefault() error {
	defer s.conn.Close()
	s.SetTimeout(openTimeout)
	_, err := s.defaultSink()
	return err
}

func (defaultOutput) play(ctx context.Context, data io.Reader) error {
	s, err := dialServer()
	if err != nil {
		return &Error{NoDevice, err}
	}
	return s.playOnDefault(ctx, data)
}

// playOnDefault plays on the default output, and closes the connection.
func (s *server) playOnDefault(ctx context.Context, data io.Reader) error {
	defer s.conn.Close() // the server then drops what it has not played
	sink, err := s.defaultSink()
	if err != nil {
		return &Error{NoDevice, err}
	}

	if err := s.play(ctx, sink, data); err != nil {
		return err
	}

	// Ask for the sink again only to record the volume. This program's own level can be read only
	// while its stream exists.
	_, _ = s.defaultSink()
	return nil
}

// sinks returns all of the server's outputs.
func (s *server) sinks() (sinks proto.GetSinkInfoListReply, err error) {
	err = s.Request(&proto.GetSinkInfoList{}, &sinks)
	return sinks, err
}

// defaultSink returns the index of the default output, or an error if nothing would be heard there.
// It also records the volume and the output's name in package systemvolume.
func (s *server) defaultSink() (uint32, error) {
	var sink proto.GetSinkInfoReply
	err := s.Request(&proto.GetSinkInfo{SinkIndex: proto.Undefined}, &sink) // Undefined means the default sink

	var level systemvolume.Level
	switch {
	case err != nil: // the level stays unknown
	case isDummy(sink.SinkName):
		err = errNoLoudspeaker
	case len(sink.ChannelVolumes) == 0:
		level.Muted = sink.Mute
	default:
		level = systemvolume.Of(sink.Mute, loudest(sink.ChannelVolumes))
	}

	// The recorded level combines the sink's level with this program's own level in the mixer. Only
	// a muted sink is an error. A muted stream must still play, or no mixer would offer to unmute it.
	if err == nil {
		systemvolume.Record(level.Through(s.streamLevel(&sink)))
		systemvolume.RecordOutput(nameOf(&sink))
	} else {
		systemvolume.Record(level)
		systemvolume.RecordOutput("")
	}

	if level.Muted {
		err = errMuted
	}
	return sink.SinkIndex, err
}

// nameOf returns an output's name as the system's settings show it. If the sink has several ports,
// such as a loudspeaker and a headphone socket, the name includes the port that is in use.
func nameOf(sink *proto.GetSinkInfoReply) string {
	for _, port := range sink.Ports {
		if len(sink.Ports) > 1 && port.Name == sink.ActivePortName {
			return sink.Device + ", " + port.Description
		}
	}
	return sink.Device
}

const (
	// sinkLatency is how much sound the card buffers, and so still plays after an interruption.
	sinkLatency = 40 * time.Millisecond

	// streamLead is how much sound is sent to the server in advance. It bridges a stall of this program.
	streamLead = 500 * time.Millisecond
)

// bytesIn returns the size of a sound of duration d.
func bytesIn(d time.Duration) uint32 { return uint32(d*sounds.Rate/time.Second) * frameBytes }

// openStream creates a playback stream on a sink, and returns the stream's index.
func (s *server) openStream(sink uint32) (uint32, error) {
	const volume = 0x100 // the value that the pulse module's own streams send

	request := proto.CreatePlaybackStream{
		SampleSpec:     proto.SampleSpec{Format: proto.FormatFloat32LE, Channels: sounds.Channels, Rate: sounds.Rate},
		ChannelMap:     proto.ChannelMap{proto.ChannelLeft, proto.ChannelRight},
		ChannelVolumes: proto.ChannelVolumes{volume, volume},
		Properties:     proto.PropList{},

		SinkIndex: sink,
		NoMove:    true, // the sound must not move to the loudspeaker when the headset is pulled out

		BufferMaxLength:       bytesIn(4 * streamLead),
		BufferTargetLength:    bytesIn(2 * sinkLatency),
		BufferPrebufferLength: frameBytes,
		BufferMinimumRequest:  proto.Undefined,
		AdjustLatency:         true,
	}
	var reply proto.CreatePlaybackStreamReply
	err := s.Request(&request, &reply)
	return reply.StreamIndex, err
}

// play streams a sound to a sink and returns when it has been heard. It polls the server's
// position, and keeps streamLead of data ahead of it.
func (s *server) play(ctx context.Context, sink uint32, data io.Reader) error {
	s.SetTimeout(stallTimeout + sinkWakeUpTimeout) // the default of one second is too short for a busy computer
	stream, err := s.openStream(sink)
	if err != nil {
		return &Error{NoDevice, err}
	}

	ticks := time.NewTicker(2 * playPollInterval)
	defer ticks.Stop()

	// Endless silence follows the sound, since PipeWire holds back a remainder that is shorter than its
	// cycle. soundBytes counts the bytes of the sound that were sent, and sentBytes counts the silence
	// too. So the two are equal until the sound ends, and differ from then on.
	var sentBytes, soundBytes int64
	piece := make([]byte, bytesIn(sinkLatency))
	var lastPlayed int64  // how far the server had played at the last poll
	movedAt := time.Now() // when that last changed
	for {
		played, err := s.played(stream)
		if played != lastPlayed {
			lastPlayed, movedAt = played, time.Now()
		} else if time.Since(movedAt) >= stallTimeout+sinkWakeUpTimeout {
			return &Error{Stalled, context.DeadlineExceeded}
		}

		// Send pieces until streamLead is waiting at the server. Whatever the sound does not fill
		// with whole frames is cleared to silence.
		for err == nil && sentBytes-played < int64(bytesIn(streamLead)) {
			n := 0
			if soundBytes == sentBytes { // the sound has not ended yet
				n, _ = io.ReadFull(data, piece) // any read error ends the sound
				n -= n % frameBytes
			}
			clear(piece[n:])
			err = s.Send(stream, piece)
			sentBytes += int64(len(piece))
			soundBytes += int64(n)
		}
		if err != nil {
			return &Error{Lost, err}
		}

		isAllSent := soundBytes < sentBytes
		if isAllSent && played >= soundBytes {
			hasPlayed.Store(true)
			return pause(ctx, trailingSilence) // the card has yet to play its buffer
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

// pause waits for d. If ctx is done first, it returns ctx's error.
func pause(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(d):
		return nil
	}
}
