package office

import (
	"fmt"
	"strconv"

	"okienko/office/audittrail"
	"okienko/office/booking"
	"okienko/office/history"
	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// State is the office after some prefix of the log. It must be used by one goroutine at a time.
type State struct {
	Queue    queue.State
	Machines machines.State
	History  history.State
	People   people.State
	Bookings booking.State
	Signage  signage.State
	Sessions []Session // in the order of their last command, oldest first

	stopped string // kind of the unknown command that could not be skipped
}

// New returns the state of an office before its first command.
func New() *State {
	s := &State{}
	s.Index()
	return s
}

// Index rebuilds the lookup tables after decoding. It stops a state of a higher feature level,
// whose data this program could silently lose.
func (s *State) Index() {
	s.Queue.Index()
	s.Bookings.Index()
	s.Signage.Index()
	s.Queue.Level = s.Machines.Level
	if s.Machines.Level > Level {
		s.stopped = "level " + strconv.Itoa(s.Machines.Level)
	}
}

// Stopped returns the kind of the command, if any, that this program is too old to apply. A
// stopped state no longer changes, since it would only be partly right. This is not replicated,
// because newer programs continue.
func (s *State) Stopped() (kind string, stopped bool) { return s.stopped, s.stopped != "" }

// Apply applies the next envelope of the log, and returns its effect. It never panics. A refused
// command changes nothing, except that due timers fire.
func (s *State) Apply(e Envelope) Step {
	step := Step{At: max(e.At, s.Queue.Now), Origin: e.Origin, Client: e.Client, Seq: e.Seq}

	// A newer release may have written a command that this program cannot apply. Unless the sender
	// has marked it as safe to skip, the state stops for good; see Stopped.
	known := e.Command != nil && e.Level <= Level
	mustStop := !known && !e.MaySkip
	if s.stopped != "" || mustStop {
		s.stop(e)
		step.Answer = Answer{Refusal: &queue.Refusal{Code: queue.NeedsUpdate, Facts: map[string]string{"kind": s.stopped}}}
		return step
	}

	if answer, isRepeat := s.storedAnswer(e.Client, e.Seq); isRepeat {
		step.Answer = answer
		step.Repeat = true
		return step
	}

	if !known {
		e.Command = queue.PassTime{} // a skipped command only advances time
	}

	previousTime := s.Queue.Now
	step.At = s.advanceClock(e)
	s.signOutLeavers(step.At)
	pinsWereRequired := s.requireDuePINs(step.At)
	s.Queue.By = s.actor(e, step.At)
	s.Queue.Level = e.Level
	s.Bookings.FollowClock(&s.Queue, previousTime, step.At)

	e.Command = s.keepingManagers(e.Command, e.Own)
	refusal := s.authorize(e, step.At)
	if refusal != nil {
		e.Command = queue.PassTime{} // timers fire even if the command is refused
	}

	// These two values are read before the command, so that its effects can be noticed afterwards.
	maySwitchPINsOff := s.canSwitchPINsOff(e.Command)
	planRevision := s.Queue.Plan.Revision
	s.run(e.Command, &step)
	s.notePlanSource(e, planRevision, step.At)
	s.notePINsOff(maySwitchPINsOff, step.At)
	if refusal != nil {
		step.Answer.Refusal = refusal // only now, since run overwrites the answer
	}

	s.signOutLeavers(step.At) // the command may have set a last day that is over
	s.vacateLeavers(&step)
	s.vacateRemoved(&step)
	s.endVisitsWithoutPIN(pinsWereRequired, &step)
	s.storeAnswer(e.Client, e.Seq, step.At, step.Answer)
	return step
}

// actor returns the sender of a command. Automatic commands have no person.
func (s *State) actor(e Envelope, at queue.Moment) queue.Actor {
	by := queue.Actor{Machine: e.Origin}
	if view, ok := e.Command.(audittrail.RecordContactView); ok && view.Client != "" {
		e.Client = view.Client // a member sends this command for the window that asked
	}
	if !e.Own {
		by.Person = string(s.People.Who(e.Origin, e.Client, at))
	}
	if take, ok := e.Command.(queue.TakeDesk); ok && s.People.ProtectedButForQueue(&s.Queue.Plan) {
		by.Person = string(s.clerkNamed(take.Clerk))
	}
	return by
}

// authorize returns the refusal of a command that came too late or that its sender may not give, or
// nil. The order of the checks decides which refusal the log records.
func (s *State) authorize(e Envelope, at queue.Moment) *queue.Refusal {
	if e.expired() {
		return &queue.Refusal{Code: Expired}
	}
	if r := s.checkReprint(e); r != nil {
		return r
	}
	if r := s.checkDemotion(e.Command); r != nil {
		return r
	}
	if r := s.checkEditor(e); r != nil {
		return r
	}
	if r := s.checkNoticeOwner(e.Command); r != nil {
		return r
	}
	if r := checkOrigin(e); r != nil {
		return r
	}

	if e.Own {
		return s.checkAutomatic(e)
	}
	return s.checkPermission(e.Command, e.Origin, e.Client, plan.PersonID(s.Queue.By.Person), at)
}

// checkNoticeOwner refuses to acknowledge another person's notice, which would hide a use of the recovery key from them.
func (s *State) checkNoticeOwner(c Command) *queue.Refusal {
	ack, ok := c.(machines.AcknowledgeNotice)
	sender := s.Queue.By.Person
	isForAnother := ok && ack.Notice.For != "" && ack.Notice.For != sender
	if !isForAnother || sender == "" {
		return nil
	}
	return &queue.Refusal{Code: queue.NotYours, Facts: map[string]string{"person": ack.Notice.For}}
}

// stop stops the state and records the kind of the unsupported command.
func (s *State) stop(e Envelope) {
	switch {
	case s.stopped != "": // the first reason stays
	case e.Unread != "":
		s.stopped = e.Unread
	case e.Command != nil:
		s.stopped = e.Command.Kind()
	default:
		s.stopped = "unnamed"
	}
}

// run dispatches a command to its rules. A panic would crash every member at the same log entry
// after every restart, so it is turned into a refusal, the same on every machine, and the office
// continues.
func (s *State) run(c Command, step *Step) {
	defer func() {
		if fault := recover(); fault != nil {
			s.Index()
			step.Fault = fmt.Sprintf("%s: %v", c.Kind(), fault)
			step.Answer = Answer{Refusal: &queue.Refusal{Code: queue.NeedsUpdate, Facts: map[string]string{"kind": c.Kind()}}}
		}
	}()

	// Past days are kept until they are sealed into files. An office without a register of machines predates that.
	s.Queue.KeepsPast = s.Machines.Founded()
	s.followAlerts(step.At)
	s.Bookings.FireTimers(&s.Queue, step.At)
	s.Signage.FireTimersIn(&s.Queue, step.At)

	office := audittrail.Office{
		Queue:    &s.Queue,
		Machines: &s.Machines,
		People:   &s.People,
		History:  &s.History,
		Bookings: &s.Bookings,
		Signage:  &s.Signage,
	}
	office.Window = s.People.Who(step.Origin, step.Client, step.At)
	before := audittrail.Look(office, c) // for the audit trail
	planBefore := s.Queue.Plan

	// Every case first fires the queue's due timers, by PassTime or within applyToQueue. Their events are step.Woken.
	switch c := c.(type) {
	case queue.IssueTicket:
		step.Woken, _, _ = s.Queue.Apply(queue.PassTime{}, step.At)
		step.Answer.Refusal = s.checkCutoff(c, step.At)
		if step.Answer.Refusal == nil {
			_, step.Answer.Events, step.Answer.Refusal = s.Queue.Apply(c, step.At)
		}
	case queue.IssueToPhone:
		step.Woken, _, _ = s.Queue.Apply(queue.PassTime{}, step.At)
		step.Answer.Refusal = s.checkPhoneTicket(c, step.At)
		if step.Answer.Refusal == nil {
			_, step.Answer.Events, step.Answer.Refusal = s.Queue.Apply(c, step.At)
		}
	case queue.Command:
		woken, events, refusal := s.applyToQueue(c, step.At)
		step.Woken = woken
		step.Answer = Answer{Events: events, Refusal: refusal}

		// A clerk who takes a desk may have displaced a colleague from the same computer. With
		// Still, TakeDesk is only a heartbeat. office.Window is the person signed in to the sending
		// window.
		take, isTake := c.(queue.TakeDesk)
		hasSatDown := isTake && !take.Still && refusal == nil
		if hasSatDown && office.Window != "" {
			s.silenceDisplaced(step.Origin)
		}
	case machines.Command:
		step.Woken, _, _ = s.Queue.Apply(queue.PassTime{}, step.At)
		events, refusal := s.Machines.Apply(c, step.At)
		step.Answer = Answer{Events: events, Refusal: refusal}
	case history.Command:
		step.Woken, _, _ = s.Queue.Apply(queue.PassTime{}, step.At)
		events, refusal := s.History.Apply(c, &s.Queue)
		step.Answer = Answer{Events: events, Refusal: refusal}
	case people.Command:
		step.Woken, _, _ = s.Queue.Apply(queue.PassTime{}, step.At)
		events, refusal := s.People.Apply(c, s.peopleScene(step))
		step.Answer = Answer{Events: events, Refusal: refusal}
	case booking.Command:
		step.Woken, _, _ = s.Queue.Apply(queue.PassTime{}, step.At)
		events, refusal := s.Bookings.Apply(c, &s.Queue, step.At)
		step.Answer = Answer{Events: events, Refusal: refusal}
	case signage.Command:
		step.Woken, _, _ = s.Queue.Apply(queue.PassTime{}, step.At)
		step.Answer = Answer{Refusal: s.Signage.Apply(c, &s.Queue, step.At)}
	case audittrail.Command:
		step.Woken, _, _ = s.Queue.Apply(queue.PassTime{}, step.At)
		step.Answer = Answer{Refusal: audittrail.Apply(c)}
	default:
		panic("the command belongs to no part of the office")
	}

	s.Bookings.FollowTickets(&s.Queue, step.At)
	if step.Answer.Refusal == nil && keepsBookings(c) {
		s.Bookings.Keep(&s.Queue, &planBefore)
	}
	s.react(step.Answer.Events, &planBefore)
	s.followAlerts(step.At)
	if step.Answer.Refusal == nil {
		s.Queue.Traced = audittrail.Add(s.Queue.Traced, before.Compare(office, c, step.At)...)
	}
}

// applyToQueue applies a command of package queue. A correction and its undo may also change
// appointments, so they go through package booking. woken are the events of the timers that were due.
func (s *State) applyToQueue(c queue.Command, at queue.Moment) (woken, events []queue.Event, refusal *queue.Refusal) {
	switch c := c.(type) {
	case queue.CorrectTicket:
		woken, _, _ = s.Queue.Apply(queue.PassTime{}, at)
		events, refusal = s.Bookings.Correct(c, &s.Queue, at)
		return woken, events, refusal
	case queue.Undo:
		if last, _ := s.Queue.Undoable(c.Desk, at); last.IsCorrection() {
			woken, _, _ = s.Queue.Apply(queue.PassTime{}, at)
			events, refusal = s.Bookings.UndoCorrection(c, &s.Queue, at)
			return woken, events, refusal
		}
	}
	return s.Queue.Apply(c, at)
}

// peopleScene returns the context for a command of package people.
func (s *State) peopleScene(step *Step) people.Scene {
	return people.Scene{
		At:       step.At,
		Machine:  step.Origin,
		Client:   step.Client,
		Plan:     &s.Queue.Plan,
		Machines: &s.Machines,
		Queue:    &s.Queue,
		Day:      s.Queue.Day,
		Today:    s.Bookings.Zone.Date(step.At),
	}
}
