package overview

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/office/advice"
	"okienko/office/forecast"
	"okienko/office/queue"
)

// The overview advises the manager how to shorten a long queue, by one change in staffing, called a
// move. Package advice chooses the move at once. A simulation (a forecast.Trial) then estimates in the
// background what it would save, and the advice is shown only once that estimate has arrived. This
// file decides when to simulate. advice_note.go and advice_page.go draw the advice.

// SimulateAdvice is an intent that asks for an estimate of what the advice would save. Its Run
// method is too slow for the window's own loop.
type SimulateAdvice struct {
	simulate func(forecast.Move) forecast.Trial
	move     forecast.Move
}

// AdviceSimulated is the result of [SimulateAdvice.Run], which the caller passes to Update.
type AdviceSimulated struct{ trial forecast.Trial }

// Run runs the simulation.
func (t SimulateAdvice) Run() AdviceSimulated { return AdviceSimulated{t.simulate(t.move)} }

// SimulationInterval is the minimum time between two simulations of the same advice. The second
// also waits for a new state of the office.
const SimulationInterval = 30 * time.Second

// advisorState is the current advice, with its inputs and the progress of its simulation.
type advisorState struct {
	advice.Advisor
	options       []advice.Option                    // the possible moves in the newest state
	simulate      func(forecast.Move) forecast.Trial // from the newest state; nil if there are no options
	simulatedMove forecast.Move                      // the advised move, once its simulation is done
	askedAt       queue.Moment                       // when the last simulation was requested
	hasUpdate     bool                               // a new state has arrived since then
	isBusy        bool                               // a simulation is running
}

// advicePhase says how much is known about the current advice.
type advicePhase int

const (
	noAdvice          advicePhase = iota // no move is worth making
	adviceUnestimated                    // it stays hidden until its simulation is done
	adviceFresh                          // it is shown
	adviceOutdated                       // it is still shown, while it is simulated again
)

func (c advisorState) phase(now queue.Moment) advicePhase {
	if !c.Advice.Given() {
		return noAdvice
	}
	if !c.isReady() {
		return adviceUnestimated
	}
	if c.hasUpdate && now.Since(c.askedAt).Abs() >= SimulationInterval {
		return adviceOutdated
	}
	return adviceFresh
}

// isReady reports whether there is advice, and what it would save is known.
func (c advisorState) isReady() bool { return c.Advice.Given() && c.simulatedMove == c.Advice.Move }

// withState returns c with the possible moves in a new state.
func (c advisorState) withState(s *queue.State) advisorState {
	c.options = advice.Options(s, s.Now)
	c.simulate = nil
	c.hasUpdate = true
	if len(c.options) > 0 {
		c.simulate = advice.ReadTrial(s, s.Now)
	}
	return c
}

// withChoice returns c with the best of the options as its advice.
func (c advisorState) withChoice(options []advice.Option, now queue.Moment) advisorState {
	c.Advisor = c.Choose(options, now)
	if c.simulatedMove != c.Advice.Move { // The simulation was of earlier advice.
		c.simulatedMove = forecast.Move{}
	}
	return c
}

// unseen returns c for a time in which nobody sees the advice. It need not stay steady then, and the
// next simulation need not wait for SimulationInterval.
func (c advisorState) unseen() advisorState {
	c.Advisor = c.Unseen()
	c.askedAt = 0
	return c
}

// withSimulation returns c with the result of a simulation, which is ignored if the advice has
// changed meanwhile.
func (c advisorState) withSimulation(t AdviceSimulated) advisorState {
	c.isBusy = false
	if t.trial.Move == c.Advice.Move {
		c.Advisor = c.WithTrial(t.trial)
		c.simulatedMove = t.trial.Move
	}
	return c
}

// RequestAdvice chooses the advice and, if the overview is visible, requests its simulation when
// one is due. current says whether the window is up to date with the office.
func (m Model) RequestAdvice(current bool) (Model, []Intent) {
	if m.office == nil {
		return m, nil
	}
	if !current { // Outdated advice must not look current, so there is none.
		m.advisor = m.advisor.withChoice(nil, m.now).unseen()
		return m, nil
	}

	m.advisor = m.advisor.withChoice(m.advisor.options, m.now)
	if m.isHidden {
		m.advisor = m.advisor.unseen()
		return m, nil
	}

	// Leave the explanation of advice that no longer applies.
	if m.nav.Current() == atAdvice && m.advisor.Advice.Move != m.explainedMove && !m.nav.Busy() {
		m.nav.GoHome()
		m.nav.Inform(phrase.T("advice.gone"))
	}

	phase := m.advisor.phase(m.now)
	isDue := phase == adviceUnestimated || phase == adviceOutdated
	if !isDue || m.advisor.isBusy {
		return m, nil
	}

	m.advisor.askedAt = m.now
	m.advisor.hasUpdate = false
	m.advisor.isBusy = true
	return m, []Intent{SimulateAdvice{m.advisor.simulate, m.advisor.Advice.Move}}
}
