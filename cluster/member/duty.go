package member

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"maps"
	"time"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/cluster/member/internal/standing"
	"okienko/office"
	"okienko/office/history"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/wire"
)

// A duty is a command that a member issues by itself, such as opening the day or registering a
// machine. About once a second, the member derives the due duties from the state. It keeps no
// timers, so a new leader simply continues, and the rules refuse duplicates. Functions such as
// dayDuty only return the commands, and dutyLoop submits them.

// dutyRetryDelay is the delay before a refused duty is retried. For example, a live ticket that blocks
// a new plan may be gone by then.
const dutyRetryDelay = time.Minute

// duties is the state of dutyLoop, which owns it.
type duties struct {
	client          string                    // the client name under which duties are submitted; unique to this run
	seq             uint64                    // the number of the last duty
	plan            plan.Plan                 // from the office file; zero if there is nothing to adopt
	loggedPlanWaits bool                      // the warning that the plan waits for an upgrade has been written
	refusedAt       map[string]time.Time      // when each kind of command was last refused
	zones           map[string]*time.Location // a cache; see zone
}

// dutyLoop submits the due duties at regular intervals, for as long as this member is current.
func (m *Member) dutyLoop(ctx context.Context) {
	if m.cfg.Rehearsal.Idle {
		return
	}

	var suffix [8]byte
	_, _ = rand.Read(suffix[:]) // never fails since Go 1.24
	m.duties = duties{
		client:    "duty-" + m.cfg.ID + "-" + hex.EncodeToString(suffix[:]),
		plan:      m.cfg.Plan,
		refusedAt: make(map[string]time.Time),
		zones:     make(map[string]*time.Location),
	}

	ticker := time.NewTicker(m.cfg.Rehearsal.DutyEvery)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}

		if m.isLeader() && m.standing().Serve == standing.TooOld {
			_ = m.net.HandOverToAny() // a newer member may understand the log
		}

		if m.isCurrent() {
			levelBefore := m.fsm.level()
			m.submitDueDuties(ctx)
			if m.fsm.level() > levelBefore {
				m.submitDueDuties(ctx) // a plan may have waited for the level, as that of a new office does
			}
		}
	}
}

// submitDueDuties issues the duties that are due, except those refused recently.
func (m *Member) submitDueDuties(ctx context.Context) {
	var due []office.Command
	m.fsm.withState(func(s *office.State) {
		// The trial of a new version must be updated and saved before a duty reports this member's
		// version; see Trial.Sync.
		m.trial.Sync(&s.Machines)
		due = m.dueDuties(s)
	})
	m.trial.Save()
	due = append(due, replacedReporter{m}.duties()...)

	if m.isReadyLeader() {
		if duty := m.replacementDuty(); duty != nil {
			due = append(due, duty)
		}
	}

	for _, duty := range due {
		if time.Since(m.duties.refusedAt[duty.Kind()]) < dutyRetryDelay {
			continue
		}

		refusal := m.submitDuty(ctx, duty)
		if refusal == nil {
			continue
		}

		// These two refusals mean that another member has already made the secret or sealed the
		// day, so they are no reason to warn or to pause.
		anotherWasQuicker := refusal.Code == people.SecretKept || refusal.Code == history.DayIsAnother
		if !anotherWasQuicker {
			m.cfg.Log.Warn("a duty was refused", "command", duty.Kind(), "refusal", refusal.Code, "facts", withoutNames(refusal.Facts))
			m.duties.refusedAt[duty.Kind()] = time.Now()
		}
	}
}

// withoutNames returns a refusal's facts without those that name people, for the log.
func withoutNames(facts map[string]string) map[string]string {
	facts = maps.Clone(facts)
	maps.DeleteFunc(facts, func(key, _ string) bool { return key == "name" || key == "clerk" || key == "person" })
	return facts
}

// dueDuties returns the commands that the state calls for, in the order in which to submit them.
// Followers too handle a new plan, the register and secrets; the other duties are the leader's.
func (m *Member) dueDuties(s *office.State) []office.Command {
	var due []office.Command
	if c := m.planDuty(s); c != nil {
		due = append(due, c)
	}
	due = append(due, m.registerDuties(&s.Machines)...)
	if c := m.reportDuty(&s.Machines); c != nil {
		due = append(due, c)
	}
	if c := m.keysDuty(&s.Machines); c != nil {
		due = append(due, c)
	}

	due = append(due, m.secretDuties(s)...)

	// Backups wait for the authority's duties. These come after the secrets, so that a backup has the secrets too.
	due = append(due, m.authorityDuties(&s.Machines)...)
	if !m.isReadyLeader() {
		return due
	}

	for _, c := range []office.Command{m.foundingDuty(&s.Machines), m.upgradeDuty(s)} {
		if c != nil {
			due = append(due, c)
		}
	}
	return append(due, m.timeDuties(s)...)
}

// timeDuties returns the leader's duties that depend on the time, such as opening and closing the day.
func (m *Member) timeDuties(s *office.State) (due []office.Command) {
	now, isTimeSure := m.clock.Now()
	zone := m.zone(s.Queue.Plan.Zone)

	// The time is sure once other clocks confirm it, or it has been steady for long enough. Until
	// then the leader only opens a new day, and only if the office's time is that of its own clock
	// (IsOwn).
	if !isTimeSure {
		if c := morningDuty(&s.Queue, now, zone); c != nil && m.clock.IsOwn() {
			due = append(due, c)
		}
		return due // a wrong clock could close the day for everybody
	}

	// After a jump of the clock the rules doubt the time. The doubt ends when a second clock agrees.
	// Until then, regular PassTime commands show that time runs on without further jumps.
	isTimeConfirmed := m.clock.IsConfirmed()
	if s.Queue.Doubted() && isTimeConfirmed {
		due = append(due, queue.ConfirmTime{})
	} else if s.Queue.Doubted() && queue.At(now).Since(s.Queue.Now) >= queue.DoubtStep {
		due = append(due, queue.PassTime{})
	}

	// Sealing moves a finished day from the state into a file (history.go).
	if c := sealDuty(s, now, zone); c != nil {
		due = append(due, c)
	}
	if c := zoneDuty(s, now, zone); c != nil {
		due = append(due, c)
	}
	if c := dayDuty(&s.Queue, now, zone); c != nil {
		due = append(due, c)
	}

	// The rules have no clock, so their timers fire only when a command arrives.
	if at, ok := s.NextTimer(); ok && at <= queue.At(now) {
		due = append(due, queue.PassTime{})
	}
	return due
}

// zone loads and caches a time zone. The rules have checked that it exists, but callers still treat
// nil as unknown.
func (m *Member) zone(name string) *time.Location {
	z, known := m.duties.zones[name]
	if !known {
		z, _ = time.LoadLocation(name)
		m.duties.zones[name] = z
	}
	return z
}

// submitDuty submits a duty and returns its refusal, if any. A missing answer is not a refusal: the next
// check retries the duty.
func (m *Member) submitDuty(ctx context.Context, c office.Command) *queue.Refusal {
	m.duties.seq++
	e := office.Envelope{
		Origin:  m.cfg.ID,
		Client:  m.duties.client,
		Seq:     m.duties.seq,
		Level:   office.Needs(c),
		Own:     true,
		Command: c,
	}

	if f, answered := m.submitWithTimeout(ctx, e); answered {
		return m.dutyRefusal(c, f)
	}
	return nil
}

// submitWithTimeout submits a command through the leader and waits up to service.SubmitTimeout for the result.
func (m *Member) submitWithTimeout(ctx context.Context, e office.Envelope) (f cluster.Frame, answered bool) {
	ctx, cancel := context.WithTimeout(ctx, service.SubmitTimeout)
	defer cancel()

	f, err := m.submitOnce(ctx, e)
	return f, err == nil
}

// dutyRefusal returns the refusal, if any, in the answer to a duty.
func (m *Member) dutyRefusal(c office.Command, f cluster.Frame) *queue.Refusal {
	switch f.Kind {
	case cluster.FrameAnswer:
		if a, err := wire.DecodeAnswer(f.Body); err == nil {
			m.cfg.Log.Debug("duty done", "command", c.Kind())
			return a.Refusal
		}
	case cluster.FrameRejected:
		return &queue.Refusal{Code: queue.WrongRequest, Facts: map[string]string{"why": string(f.Body)}}
	}
	return nil
}
