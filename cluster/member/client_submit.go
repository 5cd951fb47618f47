package member

import (
	"okienko/cluster"
	"okienko/cluster/member/internal/standing"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
	"okienko/office/wire"
)

// This file checks the commands that a member receives, and passes them on towards the log. The
// sender is a client, usually a window (a program with a user interface), or a forwarder: a
// follower that relays commands to the leader.
//
// A sender's certificate gives its machine and its role, such as desk or kiosk, and the role
// decides which commands it may send. Only a trusted forwarder is exempt from that check, and may
// submit commands in the name of other machines. Trust needs two things:
//
//   - The role allows it ([machines.Role.Trusted]). A kiosk's role, for example, does not.
//   - The register, the office's replicated list of machines, does not say that the machine stands
//     in a public place, where visitors could tamper with it. Only a display has such a place, and
//     a manager can change it at any time.
//
// [Member.trustsPeer] tests both for a peer, and [Member.isTrusted] for this member.

// A reply delivers a command's result to its sender. It is called once per command and never
// blocks. Whoever supplies the function sets the frame's Number.
type reply func(cluster.Frame)

// retry tells the sender to submit the command again. It may or may not have been applied.
func (r reply) retry() { r(cluster.Frame{Kind: cluster.FrameRetry}) }

// refuse answers as if the rules had refused the command, although it never entered the log.
func (r reply) refuse(why *queue.Refusal) { r(answerFrame(office.Answer{Refusal: why})) }

// reject tells the sender that the command cannot enter the log, so that a retry is useless.
func (r reply) reject(why string) { r(rejection(why)) }

func rejection(why string) cluster.Frame {
	return cluster.Frame{Kind: cluster.FrameRejected, Body: []byte(why)}
}

func answerFrame(a office.Answer) cluster.Frame {
	body, err := wire.EncodeAnswer(a)
	if err != nil {
		return rejection(err.Error())
	}
	return cluster.Frame{Kind: cluster.FrameAnswer, Body: body}
}

// submit handles a command from a machine: it enqueues it for the log if this member leads, and
// otherwise forwards it to the leader.
func (m *Member) submit(from *clientConn, body []byte, answer reply) {
	envelope, err := wire.DecodeEnvelope(body)
	if err != nil {
		answer.reject(err.Error())
		return
	}

	// After a restore, a manager's computer that the backup does not list has no rights until it is
	// registered again (recovery_unlisted.go).
	if m.withholdsCommand(from.peer, envelope.Command) {
		answer.retry()
		return
	}

	// The origin is the machine whose rights the rules apply, and Own marks a command that a member
	// issues by itself. The sender may claim either, so both are checked here against its certificate.
	// Only a trusted member may name another machine as the origin, whose rights it has already checked.
	envelope.Own = envelope.Own && from.isForwarder // only members issue their own commands

	// The forwarder's role allows trust, but the register now puts it in a public place. It may not
	// know that yet, and so may still relay other machines' commands, whose senders must retry.
	hasLostTrust := from.isForwarder && from.peer.Role.Trusted() && !from.mayForward()
	if hasLostTrust && envelope.Origin != string(from.peer.Machine) {
		answer.retry() // the window will switch to another member
		return
	}

	// The sender speaks for itself, so its own role must allow the command. peer.Window means that
	// the sender has shown a window's key, and not the key of its machine's member.
	if envelope.Origin == "" || !from.mayForward() {
		envelope.Origin = string(from.peer.Machine)
		hasRight := office.May(from.peer.Machine, from.peer.Role, envelope.Command) || isCalendarReport(envelope)
		if !hasRight || from.peer.Window && onlyFromMember(envelope.Command) {
			answer.refuse(&queue.Refusal{Code: office.NotAllowed, Facts: map[string]string{"role": string(from.peer.Role)}})
			return
		}
	}

	// The web program and an editor's computer have further limits.
	if from.web != nil && !from.restrictWeb(&envelope, len(body), answer) {
		return
	}
	if from.peer.Role == machines.Editor && !from.restrictEditor(&envelope, answer) {
		return
	}

	switch {
	// The connection's reader enqueues the burst once no further command has arrived.
	case m.isLeader():
		from.burst = append(from.burst, submission{envelope, answer})
	case from.isForwarder:
		answer.retry() // avoid a loop between members that each take the other for leader
	case !from.canServe():
		answer.retry() // the leader would not trust us; the window will soon switch members
	default:
		m.forwarder.send(envelope, answer)
	}
}

// enqueueBurst enqueues the commands that came in one packet. Enqueued one by one, the first would
// take a log entry and a flush for itself.
func (client *clientConn) enqueueBurst() {
	for _, s := range client.burst {
		client.m.enqueue(s.envelope, s.answer)
	}
	clear(client.burst)
	client.burst = client.burst[:0]
}

// level returns the office's feature level: the version of the log's format and rules that all
// members support. Config.Rehearsal is zero in production, and lets a test raise the level.
func (m *Member) level() int { return max(m.cfg.Rehearsal.Level, m.fsm.level()) }

// enqueue queues a command for the next log entry. It rejects a command that not all members
// support, since in the log it would halt every older program. The exception is a command with
// MaySkip, which such programs skip.
func (m *Member) enqueue(e office.Envelope, answer reply) {
	isUnsupported := e.Command == nil || e.Level > m.level() // nil: unknown to this program
	if isUnsupported && !e.MaySkip {
		answer.reject(cluster.ErrLevelTooLow.Error())
		return
	}

	// A member must lose its vote before the command that cuts it off enters the log.
	if machine, excludes := m.excludedBy(e.Command); excludes {
		m.control.scheduleExclusion(exclusion{submission: submission{e, answer}, machine: machine})
		return
	}

	m.addToBatch(submission{e, answer})
}

// addToBatch passes a checked command to batchLoop. It tells the sender to retry if the queue is
// full, or if this member's standing (what it may do now; see standing.go) forbids accepting
// commands. For example, after a cold start the clocks must be compared first, or the command would
// be dated at the time of the log's last entry.
func (m *Member) addToBatch(s submission) {
	if m.standing().Accept != standing.Allowed {
		s.answer.retry()
		return
	}

	select {
	case m.incoming <- s:
	default:
		s.answer.retry()
	}
}

// mayForward reports whether the connection may submit commands for other machines, as only a
// forwarding member that is trusted may.
func (client *clientConn) mayForward() bool {
	return client.isForwarder && client.m.trustsPeer(client.peer)
}

// canServe reports whether this member can deliver the client's commands. If it cannot, the client
// should connect to another member.
func (client *clientConn) canServe() bool {
	self := client.m.cfg.Identity.Self()
	if client.isForwarder || client.m.isTrusted() || client.peer.Machine == self.Machine {
		return true
	}

	// This member is not trusted, so it cannot forward for another machine. As the leader it need
	// not forward. Even then it turns away an unregistered machine with a manually made
	// certificate, if only a trusted member may add that machine to the register.
	return client.m.isLeader() && !client.m.needsTrustedRegistration(client.peer)
}

// beatFrame returns this member's current heartbeat. It tells the client the office's time, and
// whether this member's state is up to date (Current). If it is not, other fields say why.
func (client *clientConn) beatFrame() cluster.Frame {
	m := client.m
	leader, _ := m.leader()
	verdict := m.standing()
	index, _ := m.fsm.applied() // after the verdict, so that "current" never comes with an index from before

	// IsKnown means that the office's time has been set since the start, by a leader or by
	// comparing clocks. IsBacked means that it comes from a staff computer's clock, or from a clock
	// that kept running while its computer was off. Both are read before the time, which a
	// comparison of clocks may change.
	isKnown := m.clock.IsKnown()
	isBacked := m.clock.IsBacked()

	b := cluster.Beat{
		Unchecked:   !isKnown,
		ClockBacked: isBacked && client.isForwarder,
		Member:      m.cfg.ID,
		Now:         queue.At(m.officeTime()),
		Current:     verdict.Serve == standing.Allowed && client.canServe() && !m.isIsolatedInPublic(),
		Leader:      leader.ID,
		Index:       index,
		Stopped:     m.fsm.unknownCommand(),
		Trouble:     m.currentWarning(verdict),
	}

	// Forked is about this member: it does not serve, and it knows a member whose log contradicts
	// its own (fork.go). Twice, below, is about the office: it describes the two sides of a split,
	// which a fork, a restore or a rescue can cause. Twice may be set while this member serves.
	b.Forked = !b.Current && len(m.forkedFrom()) > 0
	b.Voters = len(m.voterIDs())

	// These fields name the office's computers, and are not for the web program: the voter without
	// which the office cannot start, and the two sides if the office has split.
	if client.peer.Role != machines.Web {
		voter := m.awaitedMachine()
		b.Awaits = voter.name
		b.AwaitsOld = voter.isBeingReplaced
		b.AwaitsWhy = voter.why
		b.Twice = m.splitStatus()
	}

	return cluster.BeatFrame(b)
}
