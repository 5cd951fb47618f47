package member

import (
	"crypto/tls"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member/internal/peers"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
)

// Per-connection limits. Further commands wait in the network, so a client that does not read its
// answers blocks only itself.
const (
	maxUnanswered  = 1024 // commands whose answer is not yet sent
	maxBatchFrames = 64   // log entries, or answers, sent at once
)

// clientConn is one connection from a client, or from a member that forwards commands.
//
// Two goroutines serve it. The reader receives commands and questions. The writer sends their
// answers, the committed log and heartbeats. Each request takes one of maxUnanswered slots until
// the writer has its answer, so delivering an answer never blocks.
type clientConn struct {
	m           *Member
	conn        *cluster.Connection
	peer        cluster.Peer
	isForwarder bool            // the peer is a forwarding member; its commands are not forwarded again
	process     cluster.Process // the program run at the other end
	pings       pingState
	web         *webQuota // nil unless the peer is the web program

	// These fields are owned by the writer.
	sentOutline sentOutline
	excerpt     *office.State // the last excerpt that an editor's computer was sent
	copyTime    queue.Moment  // the time of the state that the window came with; zero once it is sent any of the log

	// burst holds the commands from one packet that are not enqueued yet. The reader owns it.
	burst []submission

	slots      chan struct{}      // one is taken for each command or question
	out        chan cluster.Frame // buffers one answer per slot
	readerDone chan struct{}      // closed when the reader ends
	writerDone chan struct{}      // closed when the writer ends
}

// serveWindow serves one connection of cluster.ProtocolWindow until it ends.
func (m *Member) serveWindow(c *tls.Conn) {
	client := &clientConn{
		m:          m,
		conn:       cluster.NewConnection(c),
		peer:       cluster.PeerOf(c),
		slots:      make(chan struct{}, maxUnanswered),
		out:        make(chan cluster.Frame, maxUnanswered),
		readerDone: make(chan struct{}),
		writerDone: make(chan struct{}),
	}

	// The first frame describes the client, and its number is the last log index that the client
	// has.
	first, err := client.conn.Receive(true /* expectBeats */)
	if err != nil || first.Kind != cluster.FrameFollow {
		return
	}
	client.process = cluster.ReadProcess(first)
	if first.Number > 0 {
		client.copyTime = cluster.ReadCopyTime(first)
	}

	// presented[0] is the peer's own certificate.
	presented, _, _ := joining.WithoutPass(c.ConnectionState().PeerCertificates) // the handshake has checked them
	if m.mayBeForged(client.peer, presented[0]) {
		return
	}

	// A machine with a manually made certificate is entered into the register after it first
	// connects.
	m.noteUnregistered(client.peer)
	if client.peer.Role == machines.Web {
		client.serveWeb()
		return
	}

	// The window says how far the log had got while several voters backed it. If this member is the
	// only voter and has less, it is an old copy and must stop serving.
	m.checkWindowProgress(client.peer, cluster.ReadBacked(first))

	// A forwarder is a follower that passes its windows' commands to this member, and asks for no
	// log. It must have a member's keys and role, and belong to the same incarnation, that is, have
	// followed the same rescue or restore as this member.
	mayBeMember := !client.peer.Role.Confined() && !client.peer.Window
	client.isForwarder = first.Number == peers.FollowNothing && mayBeMember &&
		m.isMember(string(client.peer.Machine)) && m.port.sameIncarnation(client.peer.Incarnation)
	client.serve(first.Number)
}

// serve sends the log after an index, and takes requests, until the connection ends.
func (client *clientConn) serve(after uint64) {
	go func() {
		defer close(client.writerDone)
		client.write(after)
	}()

	client.read()
	close(client.readerDone)
	<-client.writerDone
}

// read receives commands and questions until the connection closes.
func (client *clientConn) read() {
	defer client.conn.Close()
	defer client.enqueueBurst()

	for {
		// A burst ends when no further command has already arrived.
		if !client.conn.Buffered(cluster.FrameSubmit) {
			client.enqueueBurst()
		}

		frame, err := client.conn.Receive(false)
		if err != nil || !client.throttle(frame) {
			return
		}

		if frame.Kind == cluster.FramePong {
			client.onPong(frame.Number)
		}
		if frame.Kind != cluster.FrameSubmit && frame.Kind != cluster.FrameQuestion {
			continue
		}

		select {
		case client.slots <- struct{}{}:
		case <-client.writerDone:
			return
		}

		// Sending to out never blocks: the command or question holds a slot.
		if frame.Kind == cluster.FrameQuestion {
			client.m.onQuestion(client, frame, func(r cluster.Reply) { client.out <- cluster.ReplyFrame(frame.Number, r) })
			continue
		}
		client.m.submit(client, frame.Body, func(answer cluster.Frame) {
			answer.Number = frame.Number
			client.out <- answer
		})
	}
}

// write sends the log entries after index, as well as answers and heartbeats. If index is
// peers.FollowNothing, it sends no entries.
func (client *clientConn) write(index uint64) {
	defer client.conn.Close()
	if index != peers.FollowNothing {
		leave := client.m.fsm.stream.pacer.join()
		defer leave()
	}

	beat := time.NewTimer(client.m.untilBeat())
	defer beat.Stop()
	ready := client.m.ready.changed()
	frames := append(client.pingFrames(), client.beatFrame())
	frames = append(frames, client.outlineFrames()...)

	for {
		next, wake, err := client.catchUp(index)
		if err != nil {
			return
		}
		index = next

		// Send answers after the log, so that a window sees a command's effect before its answer
		// whenever this member has both.
		if len(frames) > 0 {
			if err := client.conn.Send(frames...); err != nil {
				return
			}
		}
		frames = frames[:0]

		select {
		case <-client.readerDone:
			return
		case <-wake:
		case answer := <-client.out:
			frames = client.appendAnswers(append(frames, answer))
		case <-ready: // followers and windows wait for this after an election
			ready = client.m.ready.changed()
			frames = append(frames, client.beatFrame())
		case <-beat.C:
			beat.Reset(client.m.untilBeat())
			frames = append(frames, client.beatFrame())
			frames = append(frames, client.pingFrames()...)
			frames = append(frames, client.outlineFrames()...)
		}
	}
}

// untilBeat returns the time to the next heartbeat. All connections share it, so that an idle member
// wakes once for all of them.
func (m *Member) untilBeat() time.Duration {
	return cluster.BeatEvery - time.Since(m.started)%cluster.BeatEvery
}

// appendAnswers appends the other pending answers without blocking. frames must end with an answer
// that was just taken from out. The slots of all these answers are released.
func (client *clientConn) appendAnswers(frames []cluster.Frame) []cluster.Frame {
	<-client.slots
	for len(frames) < maxBatchFrames {
		select {
		case answer := <-client.out:
			frames = append(frames, answer)
			<-client.slots
		default:
			return frames
		}
	}
	return frames
}

// catchUp sends everything committed after index: as entries if they are still in memory, otherwise
// as the whole state. It returns the index that the client has reached, and a channel that is
// closed when there may be more to send.
func (client *clientConn) catchUp(index uint64) (uint64, <-chan struct{}, error) {
	if index == peers.FollowNothing {
		return index, nil, nil
	}
	if client.peer.Role == machines.Editor {
		return client.sendExcerpt(index)
	}

	for {
		entries, known, wake := client.m.fsm.stream.after(index, maxBatchFrames)

		var err error
		switch {
		case !known || index == 0 && len(entries) > 0:
			// A new window needs the state, not each past entry.
			index, err = client.sendState(index)
		case client.copyTime != 0 && client.m.fsm.stream.contradicts(index, client.copyTime):
			// The window comes from a log that has forked, so these entries do not fit its state.
			index, err = client.sendState(index)
		case len(entries) > 0:
			index, err = client.sendEntries(entries)
		default:
			return index, wake, nil
		}
		if err != nil {
			return index, nil, err
		}
		client.copyTime = 0
	}
}

// sendState sends the whole state and returns its index. That index is at least minIndex, since a
// window refuses to go back.
func (client *clientConn) sendState(minIndex uint64) (uint64, error) {
	index, packed, err := client.awaitStateCopy(minIndex)
	if err != nil {
		return index, err
	}

	return index, client.conn.Send(cluster.Frame{Kind: cluster.FramePacked, Number: index, Body: packed})
}

// awaitStateCopy calls copyState and sends keep-alives meanwhile. On a slow machine, encoding a busy
// day outlasts a window's timeout, and all windows would reconnect repeatedly. A heartbeat cannot
// be used, because it would imply that the window's state is current.
func (client *clientConn) awaitStateCopy(minIndex uint64) (index uint64, packed []byte, err error) {
	done := make(chan struct{})
	go func() {
		defer close(done)
		index, packed, err = client.m.fsm.copyState(minIndex)
	}()

	ticker := time.NewTicker(cluster.BeatEvery)
	defer ticker.Stop()

	for {
		select {
		case <-done:
			return index, packed, err
		case <-ticker.C:
			_ = client.conn.Send(cluster.Frame{Kind: cluster.FrameSoon}) // if this fails, so will sending the state
		}
	}
}

// sendEntries sends at least one log entry, and returns the index of the last.
func (client *clientConn) sendEntries(entries []streamEntry) (uint64, error) {
	frames := make([]cluster.Frame, len(entries))
	for i, e := range entries {
		frames[i] = cluster.Frame{Kind: cluster.FrameCommit, Number: e.index, Body: e.data}
	}
	return entries[len(entries)-1].index, client.conn.Send(frames...)
}
