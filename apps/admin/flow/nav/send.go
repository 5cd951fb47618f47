package nav

import (
	"slices"
	"strconv"
	"time"

	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/office"
	"okienko/office/queue"
)

// Intent is a side effect that the flow passes on: a feed.Send.
type Intent = any

// pendingJob is a job whose commands are being sent, each after the answer to the one before.
type pendingJob[J any] struct {
	tag     string       // the tag of the command that awaits its answer; empty if there is none
	since   queue.Moment // when that command was sent
	job     J
	rest    []office.Command // not sent yet
	answers []office.Answer
	state   commandState // of the command that awaits its answer
}

// commandState says how the wait for a command's answer is going. A command is first awaited,
// becomes late when the outbox reports a timeout, and is given up if it is still late
// [CommandTimeout] after it was sent. An answer ends any of these states.
type commandState int

const (
	commandAwaited commandState = iota
	commandLate                 // the answer may still follow
	commandGivenUp              // the user may begin another job; until then, an answer is still accepted
)

// CommandTimeout is how long an unanswered command may block the next job. The outbox withdraws a
// command after a minute, and reports nothing further about it.
const CommandTimeout = 75 * time.Second

// Outcome is how a job has ended.
type Outcome[J any] struct {
	Job     J
	Done    bool            // every command has succeeded; if not, the notice says why
	Answers []office.Answer // of the commands that have succeeded
	Refusal *queue.Refusal
}

// Busy reports whether a job is pending.
func (s State[P, J]) Busy() bool { return s.pending.tag != "" && s.pending.state != commandGivenUp }

// Job returns the pending job, or false if there is none.
func (s State[P, J]) Job() (J, bool) { return s.pending.job, s.Busy() }

// Send begins a job, which sends the commands one by one and stops at the first refusal. While the
// window is offline or another job is pending, Send shows a warning and returns no intent. It does
// not queue the job, because a command that arrives late can do harm.
func (s *State[P, J]) Send(job J, commands ...office.Command) []Intent {
	switch {
	case s.isOffline:
		s.SetNoticeAbout(NoContact, page.Warn("sending.offline"))
	case s.Busy():
		s.Warn(phrase.T("sending.busy"))
	case len(commands) > 0:
		s.ClearNotice()
		s.pending = pendingJob[J]{job: job, rest: commands}
		return s.sendNext()
	}
	return nil
}

// sendNext returns the intent that sends the pending job's next command.
func (s *State[P, J]) sendNext() []Intent {
	pending := &s.pending
	command := pending.rest[0]
	s.sent++
	pending.tag = s.name + "-" + strconv.Itoa(s.sent)
	pending.rest = pending.rest[1:]
	pending.since = s.now
	pending.state = commandAwaited
	return []Intent{feed.Send{Tag: pending.tag, Command: command}}
}

// Reset forgets pages, notice and job, as when another person signs in.
func (s *State[P, J]) Reset() {
	s.GoHome()
	s.pending = pendingJob[J]{}
}

// Update must be called with every message of the section. It returns the outcome if the pending
// job has ended, or the intent for its next command if the job goes on.
func (s *State[P, J]) Update(msg any) (*Outcome[J], []Intent) {
	switch msg := msg.(type) {
	case feed.Tick:
		s.onTick(msg.Now)
	case feed.Update:
		s.onTick(msg.Now)
	case feed.Contact:
		s.isOffline = !msg.Current
		if msg.Current {
			s.ClearNoticeAbout(NoContact)
		}
	case feed.Answered:
		if msg.Tag != "" && msg.Tag == s.pending.tag {
			return s.onAnswered(msg)
		}
	}
	return nil, nil
}

func (s *State[P, J]) onTick(now queue.Moment) {
	s.now = now
	s.noticeAt = min(s.noticeAt, now)
	s.pending.since = min(s.pending.since, now) // a clock may be set back

	if s.notice.Severity == page.Info && now.Since(s.noticeAt) >= noticeDuration {
		s.ClearNotice()
	}
	if s.pending.state == commandLate && now.Since(s.pending.since) >= CommandTimeout {
		s.pending.state = commandGivenUp
		s.Warn(phrase.T("sending.lost"))
	}
}

// onAnswered handles the answer to the awaited command, or the report that it has timed out.
func (s *State[P, J]) onAnswered(a feed.Answered) (*Outcome[J], []Intent) {
	pending := &s.pending
	s.ClearNotice()
	if a.TimedOut {
		if pending.state == commandAwaited {
			pending.state = commandLate
		}
		return nil, nil
	}

	outcome := &Outcome[J]{Job: pending.job, Refusal: a.Answer.Refusal}
	if outcome.Refusal == nil {
		pending.answers = append(slices.Clip(pending.answers), a.Answer)
	}
	switch {
	case outcome.Refusal != nil:
		s.Warn(refusal.Text(outcome.Refusal))
	case len(pending.rest) == 0:
		outcome.Done = true
	case pending.state == commandGivenUp: // the answer came too late for the remaining commands to be sent
		s.Warn(phrase.T("sending.partly"))
	default:
		return nil, s.sendNext()
	}

	outcome.Answers = pending.answers
	s.pending = pendingJob[J]{}
	return outcome, nil
}
