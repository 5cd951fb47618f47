package member

import (
	"crypto/tls"
	"io"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/office"
	"okienko/office/machines"
)

// Per-connection limits. Further commands wait in the network, so a client that does not read its
// answers blocks only itself.
const (
	outstanding = 1024 // commands whose answer is not yet sent
	streamBatch = 64   // log entries, or answers, sent at once
)

// clientConn is one connection from a client or from a member that forwards commands.
type clientConn struct {
	m          *Member
	conn       *cluster.Connection
	peer       cluster.Peer
	forwarding bool // a forwarding member; its commands are not forwarded again
	process    cluster.Process
	unpacks    bool // it accepts compressed states
	knocks     pingState
	web        *allowance    // nil unless the peer is the web program
	outlined   outlined      // owned by the writer
	excerpt    *office.State // the last that an editor's computer got; owned by the writer
	burst      []submission  // owned by the reader

	slots   chan struct{}      // one is taken for each command
	out     chan cluster.Frame // buffers one answer per slot
	gone    chan struct{}      // closed when the reader ends
	written chan struct{}      // closed when the writer ends
}

// serveWindow serves one connection until it ends.
func (m *Member) serveWindow(c *tls.Conn) {
	w := &clientConn{
		m: m, conn: cluster.NewConnection(c), peer: cluster.PeerOf(c),
		slots: make(chan struct{}, outstanding), out: make(chan cluster.Frame, outstanding),
		gone: make(chan struct{}), written: make(chan struct{}),
	}
	first, err := w.conn.Receive(true)
	if err != nil || first.Kind != cluster.FrameFollow {
		return
	}
	w.process, w.unpacks = cluster.ReadProcess(first), cluster.Unpacks(first)
	if shown, _, _ := joining.WithoutPass(c.ConnectionState().PeerCertificates); m.mayBeForged(w.peer, shown[0]) { // the handshake has checked them
		return
	}
	m.meet(w.peer)
	if w.peer.Role == machines.Web {
		w.serveWeb()
		return
	}
	w.forwarding = first.Number == followNothing && !w.peer.Role.Confined() && !w.peer.Window && m.isMember(string(w.peer.Machine)) && m.port.sameIncarnation(w.peer.Incarnation)
	w.serve(first.Number)
}

// serve sends the log after an index, and takes requests, until the connection ends.
func (w *clientConn) serve(after uint64) {
	go func() { defer close(w.written); w.write(after) }()
	w.read()
	close(w.gone)
	<-w.written
}

// read receives commands and questions until the connection closes.
func (w *clientConn) read() {
	defer w.conn.Close()
	defer w.enqueueBurst()
	for {
		if !w.conn.Buffered(cluster.FrameSubmit) {
			w.enqueueBurst()
		}
		f, err := w.conn.Receive(false)
		if err != nil || !w.pace(f) {
			return
		}
		if f.Kind == cluster.FramePong {
			w.answered(f.Number)
		}
		if f.Kind != cluster.FrameSubmit && f.Kind != cluster.FrameQuestion {
			continue
		}
		select {
		case w.slots <- struct{}{}:
		case <-w.written:
			return
		}
		// Sending to out never blocks: the command or question holds a slot.
		if f.Kind == cluster.FrameQuestion {
			w.m.answer(w, f, func(r cluster.Reply) { w.out <- cluster.ReplyFrame(f.Number, r) })
			continue
		}
		w.m.submit(w, f.Body, func(answer cluster.Frame) {
			answer.Number = f.Number
			w.out <- answer
		})
	}
}

// write sends the log entries after index, as well as answers and heartbeats.
func (w *clientConn) write(index uint64) {
	defer w.conn.Close()
	if index != followNothing {
		defer w.m.machine.stream.pacer.join()()
	}
	beat := time.NewTimer(w.m.untilBeat())
	defer beat.Stop()
	ready := w.m.ready.changed()
	frames := append(append(w.ping(), w.beat()), w.outline()...)
	for {
		next, bell, err := w.catchUp(index)
		if err != nil {
			return
		}
		index = next
		// Send answers after the log, so that a window sees a command's effect before its answer
		// whenever this member has both.
		if len(frames) > 0 && w.conn.Send(frames...) != nil {
			return
		}
		frames = frames[:0]
		select {
		case <-w.gone:
			return
		case <-bell:
		case answer := <-w.out:
			frames = w.answers(append(frames, answer))
		case <-ready: // followers and windows wait for this after an election
			ready = w.m.ready.changed()
			frames = append(frames, w.beat())
		case <-beat.C:
			beat.Reset(w.m.untilBeat())
			frames = append(frames, w.beat())
			frames = append(frames, w.ping()...)
			frames = append(frames, w.outline()...)
		}
	}
}

// untilBeat returns the time to the next heartbeat. All connections share it, so that an idle member
// wakes once for all of them.
func (m *Member) untilBeat() time.Duration {
	return cluster.BeatEvery - time.Since(m.started)%cluster.BeatEvery
}

// answers appends the other pending answers without blocking, and releases their slots.
func (w *clientConn) answers(frames []cluster.Frame) []cluster.Frame {
	for <-w.slots; len(frames) < streamBatch; <-w.slots {
		select {
		case answer := <-w.out:
			frames = append(frames, answer)
		default:
			return frames
		}
	}
	return frames
}

// catchUp sends everything committed after index: as entries if they are still in memory,
// otherwise as the whole state.
func (w *clientConn) catchUp(index uint64) (uint64, <-chan struct{}, error) {
	if index == followNothing {
		return index, nil, nil
	}
	if w.peer.Role == machines.Editor {
		return w.sendExcerpt(index)
	}
	for {
		entries, known, bell := w.m.machine.stream.after(index, streamBatch)
		var err error
		switch {
		case !known || index == 0 && len(entries) > 0:
			// A new window needs the state, not each past entry.
			index, err = w.sendState()
		case len(entries) > 0:
			index, err = w.sendEntries(entries)
		default:
			return index, bell, nil
		}
		if err != nil {
			return index, nil, err
		}
	}
}

func (w *clientConn) sendState() (uint64, error) {
	index, packed, err := w.awaitCopy()
	if err != nil {
		return index, err
	}
	if w.unpacks {
		return index, w.conn.Send(cluster.Frame{Kind: cluster.FramePacked, Number: index, Body: packed})
	}
	state, err := io.ReadAll(cluster.UnpackState(packed))
	if err != nil {
		return index, err
	}
	return index, w.conn.Send(cluster.Frame{Kind: cluster.FrameState, Number: index, Body: state})
}

// awaitCopy calls copyState and sends keep-alives meanwhile. On a slow machine, encoding a busy
// day outlasts a window's timeout, and all windows would reconnect repeatedly. A heartbeat cannot
// be used, because it would imply that the window's state is current.
func (w *clientConn) awaitCopy() (index uint64, packed []byte, err error) {
	made := make(chan struct{})
	go func() { defer close(made); index, packed, err = w.m.machine.copyState() }()
	ticker := time.NewTicker(cluster.BeatEvery)
	defer ticker.Stop()
	for {
		select {
		case <-made:
			return index, packed, err
		case <-ticker.C:
			_ = w.conn.Send(cluster.Frame{Kind: cluster.FrameSoon}) // if this fails, so will sending the state
		}
	}
}

func (w *clientConn) sendEntries(entries []entry) (uint64, error) {
	frames := make([]cluster.Frame, len(entries))
	for i, e := range entries {
		frames[i] = cluster.Frame{Kind: cluster.FrameCommit, Number: e.index, Body: e.data}
	}
	return entries[len(entries)-1].index, w.conn.Send(frames...)
}
