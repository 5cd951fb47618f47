// Package simulation shows the manager, before a change of settings is applied, what it would have
// done to the last working days. Package rehearsal computes the figures; this package requests and
// shows them.
package simulation

import (
	"reflect"
	"time"

	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/rehearsal"
)

// Subject is what is simulated, and for whom. The simulation does not change its plans.
type Subject struct {
	Present, Changed plan.Plan
	Zone             *time.Location
	Who              plan.PersonID
	History          History
	Forbidden        bool // Who may not see the whole office's statistics
}

// History says how much history there is.
type History struct {
	Days   int    // how many days had tickets, up to rehearsal.Days
	Latest string // the date of the last of them
}

// HistoryOf counts the most recent sealed days that had tickets.
func HistoryOf(h *history.State) (recent History) {
	for i := len(h.Sealed) - 1; i >= 0 && recent.Days < rehearsal.Days; i-- {
		if day := h.Sealed[i]; day.Count > 0 {
			recent.Days = recent.Days + 1
			recent.Latest = max(recent.Latest, day.Date)
		}
	}
	return recent
}

// Intent is a side effect that the model requests: Run or Stop.
type Intent = any

// Run asks for a simulation, which replaces any that is running. It is answered by [Progress], then
// [Finished].
type Run struct {
	Number int
	Subject
}

// Stop asks to end the running simulation.
type Stop struct{}

// Progress says how far a Run has come.
type Progress struct{ Number, Percent int }

// Finished is the result of a Run.
type Finished struct {
	Number      int
	Report      rehearsal.Report
	MissingDays int    // days that could not be read
	Reason      string // the catalogue key of a failure
}

// stage is the state of a simulation. [Model.Sync] gives a new subject one of the first three. A running
// simulation is stopped by the user, or ends in one of the last three. The user can run a stopped or
// failed simulation again.
type stage int

const (
	idle         stage = iota // there is nothing to simulate, or the user may not see the result
	tooYoung                  // the office has too few past days, so nothing is run
	running                   // the Run with Model.number is under way
	stopped                   // by the user
	failed                    // the past days could not be read
	inconclusive              // it has run, but the days had too few visits to give figures
	done                      // there are figures
)

// Model is the simulation of one subject. It is a value.
type Model struct {
	subject *Subject // nil if there is none
	changes rehearsal.Changes
	stage   stage
	number  int // of the last Run
	percent int
	result  Finished
	measure int // the index in measures that the details show
}

// IsAbout reports whether m is the simulation of s. Its pages must not be shown for any other
// subject.
func (m Model) IsAbout(s Subject) bool {
	if m.subject == nil {
		return false
	}
	own := *m.subject
	own.Zone = s.Zone // not compared, since the plans name the zone
	return reflect.DeepEqual(own, s)
}

// Sync begins the simulation of s, unless m is already about s.
func (m Model) Sync(s Subject) (Model, []Intent) {
	if m.IsAbout(s) {
		return m, nil
	}

	m, intents := m.Cancel()
	m = Model{subject: &s, changes: rehearsal.Compare(&s.Present, &s.Changed), number: m.number}
	if len(m.changes.Rehearsed) == 0 || s.Forbidden { // Rehearsed lists the changes that can be simulated
		return m, intents
	}
	if s.History.Days < rehearsal.FewestDays {
		m.stage = tooYoung
		return m, intents
	}

	run := m.start()
	return m, append(intents, run)
}

// Cancel ends a simulation that nobody waits for. A result is kept, since the user may come back to it.
func (m Model) Cancel() (_ Model, intents []Intent) {
	if m.stage == running {
		intents = []Intent{Stop{}}
	}
	if m.stage != done && m.stage != inconclusive {
		m = Model{number: m.number}
	}
	return m, intents
}

// start returns the intent that begins the simulation.
func (m *Model) start() Run {
	m.stage, m.percent = running, 0
	m.number++
	return Run{m.number, *m.subject}
}

// Update applies Progress and Finished, and ignores other messages.
func (m Model) Update(msg any) Model {
	switch msg := msg.(type) {
	case Progress:
		if m.awaits(msg.Number) {
			m.percent = msg.Percent
		}
	case Finished:
		if m.awaits(msg.Number) {
			m.finish(msg)
		}
	}
	return m
}

// finish stores a result, and selects the measure of its first finding for the details.
func (m *Model) finish(f Finished) {
	m.result = f
	if f.Reason != "" {
		m.stage = failed
		return
	}
	if f.Report.TooLittle {
		m.stage = inconclusive
		return
	}

	m.stage = done
	if found := findings(f.Report); len(found) > 0 {
		m.measure = found[0].measure
	}
}

func (m Model) awaits(number int) bool { return m.stage == running && number == m.number }

// HasDetails reports whether there are figures to show.
func (m Model) HasDetails() bool { return m.stage == done }
