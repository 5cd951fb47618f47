package office

import (
	"slices"

	"okienko/office/audittrail"
	"okienko/office/booking"
	"okienko/office/history"
	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Level is the feature level of this program. It is incremented once in any release that adds or
// changes a command, and takes effect in an office once all members support it. The table in
// docs/reference/feature-levels.md says what each level brought, and package feature names the features.
const Level = 21

// Command is a command from package queue, machines, history, people, booking, signage or trace. The set is closed;
// Commands lists it.
type Command interface {
	// Kind returns the command's name in the log. It never changes.
	Kind() string
}

// Commands returns a zero value of each command, for decoding a log.
func Commands() []Command {
	var all []Command
	for _, c := range queue.Commands() {
		all = append(all, c)
	}
	for _, c := range machines.Commands() {
		all = append(all, c)
	}
	for _, c := range history.Commands() {
		all = append(all, c)
	}
	for _, c := range people.Commands() {
		all = append(all, c)
	}
	for _, c := range booking.Commands() {
		all = append(all, c)
	}
	for _, c := range signage.Commands() {
		all = append(all, c)
	}
	for _, c := range audittrail.Commands() {
		all = append(all, c)
	}
	return all
}

// Events returns a zero value of each event.
func Events() []queue.Event {
	return slices.Concat(queue.Events(), machines.Events(), history.Events(), people.Events(), booking.Events())
}

// Envelope is one entry of the log: a command with its sender and its time.
type Envelope struct {
	At       queue.Moment // stamped by the leader; zero until then
	Origin   string       // sending machine, from its certificate
	Client   string       // identifies one run of one program, to detect repeats
	Seq      uint64       // incremented for each of the client's commands
	Level    int          // the feature level that the command needs; once the leader has stamped it, the level whose rules apply
	Deadline queue.Moment // refused after this; zero for no deadline
	Own      bool         // sent automatically by a machine; needs no sign-in
	MaySkip  bool         // a program that does not know the kind or level may skip it
	Command  Command      // nil if this program does not know the command
	Unread   string       // the kind of a command that this program does not know
	Original []byte       // the unmodified payload of such a command
}

// Answer is the result of a command: its events, or a refusal.
type Answer struct {
	Events  []queue.Event
	Refusal *queue.Refusal
}

// Step describes the effect of applying one envelope.
type Step struct {
	At     queue.Moment // the log time at which the command was applied
	Origin string       // Origin, Client and Seq are copied from the envelope
	Client string
	Seq    uint64
	Woken  []queue.Event // the events of the timers that were due by At
	Answer Answer
	Repeat bool   // the command is a repeat, so Answer is the stored answer and nothing was applied
	Fault  string // describes a bug in the rules, if any, for the local log
}

// Events returns all events of the step in the order they occurred. It leaves out the events of a
// repeated answer.
func (s Step) Events() []queue.Event { return s.AppendEvents(nil) }

// AppendEvents appends the step's Events to events.
func (s Step) AppendEvents(events []queue.Event) []queue.Event {
	events = append(events, s.Woken...)
	if s.Repeat {
		return events
	}
	return append(events, s.Answer.Events...)
}

// Expired is the refusal code for a command that arrived after its deadline. The sender has
// already timed out and may have moved on.
const Expired queue.Code = "expired"

// expired reports whether a command came after its deadline, by the log's own time.
func (e Envelope) expired() bool { return e.Deadline != 0 && e.At > e.Deadline }
