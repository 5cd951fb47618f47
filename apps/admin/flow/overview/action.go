package overview

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/queue"
)

// An action is something that the manager does to today's queues, such as stopping tickets or showing
// a message. Each action has a [form], and a function that turns the form into a [decision]. To add an
// action, add its constant and its row in decisions, and its fields in action_page.go.

// actionKind identifies an action that the manager can take.
type actionKind string

// The actions. Their values are the last parts of catalogue keys.
const (
	stopTickets    actionKind = "stop"
	resumeTickets  actionKind = "resume"
	transferTicket actionKind = "move"
	moveToFront    actionKind = "front"
	cancelTicket   actionKind = "cancel"
	freeDesk       actionKind = "leave"
	startHelp      actionKind = "help"
	showMessage    actionKind = "message"
	clearMessage   actionKind = "clear"
	changeHours    actionKind = "hours"
	closeDay       actionKind = "close"
	openDay        actionKind = "open"
)

func (a actionKind) label() phrase.Text { return phrase.T("now.do." + string(a)) }

// decision describes an action with the form's current input: its effects, and the commands that
// carry it out and undo it.
type decision struct {
	effects       []phrase.Text // what will happen; the first is the headline
	isDestructive bool          // confirmed by a separate key, so a stray Enter is harmless
	inputError    phrase.Text   // why the form's input is invalid; empty if it is valid
	commands      []office.Command
	done          phrase.Text      // the notice after success
	undo          []office.Command // nil if the action cannot be undone
	undoPeriod    time.Duration    // how long Undo is offered; 0 means defaultUndoPeriod
	undone        phrase.Text      // the notice after undoing

	// isInEffect reports whether the action's result is still in place. If it is nil, the result
	// is not watched; see [Model.dropStaleUndo].
	isInEffect func(*queue.State) bool
}

// decisions maps each action to the function that builds its decision.
var decisions = map[actionKind]func(Model) decision{
	stopTickets:    Model.stopDecision,
	resumeTickets:  Model.resumeDecision,
	transferTicket: Model.transferDecision,
	moveToFront:    Model.frontDecision,
	cancelTicket:   Model.cancelDecision,
	freeDesk:       Model.freeDeskDecision,
	startHelp:      Model.startHelpDecision,
	showMessage:    Model.showMessageDecision,
	clearMessage:   Model.clearMessageDecision,
	changeHours:    Model.hoursDecision,
	closeDay:       Model.closeDayDecision,
	openDay:        Model.openDayDecision,
}

// decision returns the decision of the current action, for what its form contains now.
func (m Model) decision() decision { return decisions[m.action](m) }

// isPossible reports whether the state of the office allows an action: only an open day has hours to change.
func (m Model) isPossible(a actionKind) bool { return a != changeHours || m.office.Queue.Day.Open }

// openForm opens the form of an action.
func (m Model) openForm(a actionKind) Model {
	m.formCount++
	m.nav.Open(atAction)
	return m.withAction(a)
}

// withAction returns the model with a as the current action and a fresh form.
func (m Model) withAction(a actionKind) Model {
	m.form = m.newForm(a)
	m.action = a
	return m
}
