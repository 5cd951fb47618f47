package overview

import (
	"slices"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/advice"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The overview advises the manager how to shorten a long queue. The advice is a move, which is one
// of three changes in staffing:
//
//   - If Desk is set, that desk of Department is asked to open or to call.
//   - Otherwise Department begins to help the department Helps: its desks also call that
//     department's tickets.
//   - With Ends, such help is turned off.
//
// Package advice chooses the move, and a simulation (a forecast.Trial) then estimates what it would
// save. The advice is shown only once that estimate has arrived.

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
//
// New advice is first simulated (isBusy), and is ready once simulatedMove matches it. Ready advice
// stays visible while it is simulated again.
type advisorState struct {
	advice.Advisor
	options       []advice.Option
	simulate      func(forecast.Move) forecast.Trial // from the newest state; nil if there are no options
	simulatedMove forecast.Move                      // the advised move, once its simulation is done
	askedAt       queue.Moment                       // when the last simulation was requested
	hasUpdate     bool                               // a new state has arrived since then
	isBusy        bool                               // a simulation is running
}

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

// isReady reports whether there is advice, and what it would save is known.
func (c advisorState) isReady() bool { return c.Advice.Given() && c.simulatedMove == c.Advice.Move }

// RequestAdvice chooses the advice and, if the overview is visible, requests its simulation when
// one is due. current says whether the window is up to date with the office.
func (m Model) RequestAdvice(current bool) (Model, []Intent) {
	advisor := &m.advisor
	if m.office == nil {
		return m, nil
	}

	options := advisor.options
	if !current { // Outdated advice must not look current.
		options = nil
	}
	advisor.Advisor = advisor.Choose(options, m.now)
	if advisor.simulatedMove != advisor.Advice.Move { // The simulation was of earlier advice.
		advisor.simulatedMove = forecast.Move{}
	}

	// Advice that nobody sees need not stay steady, so the advisor may change it at once. Clearing
	// askedAt lets the next simulation start without waiting for SimulationInterval.
	if m.isHidden || !current {
		advisor.Advisor = advisor.Unseen()
		advisor.askedAt = 0
		return m, nil
	}

	// Leave the explanation of advice that no longer applies.
	if m.nav.Current() == atAdvice && advisor.Advice.Move != m.explainedMove && !m.nav.Busy() {
		m.nav.GoHome()
		m.nav.Inform(phrase.T("advice.gone"))
	}

	isOutdated := advisor.hasUpdate && m.now.Since(advisor.askedAt).Abs() >= SimulationInterval
	isDue := isOutdated || !advisor.isReady()
	if !advisor.Advice.Given() || advisor.isBusy || !isDue {
		return m, nil
	}

	advisor.askedAt = m.now
	advisor.hasUpdate = false
	advisor.isBusy = true
	return m, []Intent{SimulateAdvice{advisor.simulate, advisor.Advice.Move}}
}

func (m Model) deskNumber(id plan.DeskID) string {
	desk, _ := m.office.Queue.Plan.Desk(id)
	return itoa(desk.Number)
}

func (m Model) shortNameOf(id plan.DepartmentID) string {
	d, _ := m.office.Queue.Plan.Department(id)
	return m.shortName(d)
}

// moveDecision returns the decision that carries out a move.
func (m Model) moveDecision(move forecast.Move) decision {
	pair := helpPair{helper: move.Department, helped: move.Helps}
	switch {
	case move.Desk != "": // no notice is needed, since the overview reports the request
		return decision{commands: []office.Command{queue.AskDesk{Desk: move.Desk}}}
	case move.Ends:
		return m.endHelpDecision(pair, nil /* chosenAt */)
	}

	// Order help with all services until the end of the day. No notice is needed here either: the
	// overview reports the help, with a button to end it.
	return decision{commands: pair.commands(nil /* only */, nil /* before */, 0 /* until */)}
}

// adviceAndButton returns the text of the advice with its reason, and the button that carries it
// out.
func (pb *pageBuilder) adviceAndButton() (phrase.Text, screen.Item) {
	a := pb.advisor.Advice
	args := []string{"Desk", pb.deskNumber(a.Desk), "Helper", pb.shortNameOf(a.Department)}
	key, label := "advice.help", phrase.T("now.yes.help")
	switch desk, isAboutDesk := pb.office.Queue.Desk(a.Desk); {
	case isAboutDesk && desk.Open():
		key = "advice.call"
		label = phrase.T("advice.do.ask", args...)
	case isAboutDesk:
		key = "advice.open"
		label = phrase.T("advice.do.ask", args...)
	}

	d := pb.moveDecision(a.Move)
	follow := pb.Button("follow", label, func() {
		pb.nav.GoHome()
		pb.sendAtOnce(d)
	})

	reason := phrase.Plural("advice.queue", a.Waiting, "Department", pb.shortNameOf(advice.QueueOf(a.Move)))
	text := pb.localize(reason) + " " + pb.localize(phrase.T(key, args...))
	return phrase.Literal(text), primary(disabledBy(pb.whyForbidden(d), follow))
}

// gainsAndLosses says what the advice would save, and who would lose by it.
func (m Model) gainsAndLosses(a advice.Advice) string {
	text := m.localize(phrase.Plural("advice.saves", a.Minutes))
	if a.Minutes == 0 {
		text = m.localize(phrase.T("advice.saves_little"))
	}

	gaining, losing := 0, 0
	for _, e := range a.Effects {
		switch {
		case advice.Loses(e):
			losing += peopleOf(e)
			text += " " + m.localize(phrase.Plural("advice.loses", wholeMinutes(-e.Saves()), "Department", m.shortNameOf(e.Department)))
		case e.Department == advice.QueueOf(a.Move) && a.Minutes > 0:
			gaining += peopleOf(e)
		}
	}

	if losing > 0 { // minutes alone read as a loss when many gain a little
		text += " " + m.localize(phrase.T("advice.people", "Gaining", itoa(gaining), "Losing", itoa(losing)))
	}
	return text
}

// peopleOf returns the number of residents whom an effect concerns.
func peopleOf(e forecast.Effect) int { return e.Waiting + e.Coming }

func wholeMinutes(d time.Duration) int { return int(d.Round(time.Minute).Minutes()) }

// addAdviceNote adds the advice and its buttons to the overview, if it is ready.
func (pb *pageBuilder) addAdviceNote() {
	if !pb.advisor.isReady() {
		return
	}

	text, follow := pb.adviceAndButton()
	why := pb.Button("why", phrase.T("advice.do.why"), func() {
		pb.explainedMove = pb.advisor.Advice.Move
		pb.nav.Open(atAdvice)
	})
	notNow := pb.Button("not_now", phrase.T("advice.do.not_now"), func() {
		pb.advisor.Advisor = pb.advisor.Decline(pb.now)
		pb.nav.Inform(phrase.T("advice.put_off"))
	})

	buttons := []screen.Item{why, notNow}
	if move := pb.advisor.Advice.Move; pb.hasHelpInstead(move) {
		buttons = append(buttons, pb.Button("help_instead", phrase.T("advice.do.other_help"), func() {
			pb.department = move.Department
			*pb.Model, pb.intents = pb.begin(startHelp)
		}))
	}

	pb.Add(page.Block{
		Kind:  page.Note,
		ID:    "advice",
		Glyph: "people",
		Text:  text,
		Hint:  phrase.Literal(pb.gainsAndLosses(pb.advisor.Advice)),
		Items: append(buttons, follow),
	})
}

// hasHelpInstead reports whether move asks a desk where nobody sits, while the user could order
// help from a department that is at work. Only the user knows whether that department's clerks can
// handle these services, so such help is offered but not advised.
func (m Model) hasHelpInstead(move forecast.Move) bool {
	s := &m.office.Queue
	asked, isAboutDesk := s.Desk(move.Desk)
	isHelped := slices.ContainsFunc(s.Overflows, func(o queue.Overflow) bool { return o.Helps == move.Department })
	if !isAboutDesk || asked.There() || isHelped {
		return false
	}

	helped, _ := s.Plan.Department(move.Department)

	// Look for an open desk of another department in the same building, whose calls reach the halls
	// in which the helped department's residents wait (Heard). s.Desks and s.Plan.Desks have the
	// same order.
	for i := range s.Desks {
		helper, _ := s.Plan.Department(s.Plan.Desks[i].Department)
		isWithinReach := helper.ID != helped.ID && helper.Site == helped.Site && s.Plan.Heard(helper.ID, helped.ID)
		if !s.Desks[i].Open() || !isWithinReach {
			continue
		}
		help := m.moveDecision(forecast.Move{Department: helper.ID, Helps: helped.ID})
		if m.whyForbidden(help).Empty() {
			return true
		}
	}
	return false
}

// advicePage explains the advice.
func (pb *pageBuilder) advicePage() {
	pb.FooterButton(pb.backButton(), page.BackKey)
	a := pb.advisor.Advice
	if !pb.advisor.isReady() { // it has just been followed
		return
	}

	text, follow := pb.adviceAndButton()
	for _, e := range a.Effects {
		if e.Department == advice.QueueOf(a.Move) { // The overview's figure is smoothed. This one must match the table.
			a.Minutes = max(0, wholeMinutes(e.Without)-wholeMinutes(e.With))
		}
	}

	effects := pb.gainsAndLosses(a)
	assumption := phrase.T("advice.how_help")
	if !slices.ContainsFunc(a.Effects, advice.Loses) {
		effects += " " + pb.localize(phrase.T("advice.nobody_loses"))
	}
	if a.Desk != "" {
		assumption = phrase.T("advice.how_desk")
	}

	pb.Page.Help = "advice"
	pb.Page.Focus = builder.BackID
	pb.Heading(text)
	pb.Body(phrase.Literal(effects))
	pb.Add(pb.effectsTable(a))
	pb.SmallPrint(phrase.T("advice.rule"))
	pb.SmallPrint(phrase.T("advice.how"))
	pb.SmallPrint(assumption)
	pb.FooterButton(follow, "")
}

// effectsTable shows the waits with and without the advised move, in the departments that it concerns.
func (m Model) effectsTable(a advice.Advice) page.Block {
	table := page.Block{Kind: page.Table, ID: "effects", FullHeight: true, Columns: []page.Column{column("department")}}
	for _, head := range []string{"people", "without", "with"} {
		table.Columns = append(table.Columns, page.Column{Header: phrase.T("advice.head." + head), Number: true})
	}

	for _, e := range a.Effects {
		if e.Department != a.Department && e.Department != a.Helps && !advice.Loses(e) {
			continue
		}
		row := page.Row{ID: string(e.Department), Text: phrase.Literal(m.shortNameOf(e.Department))}
		row.Cells = []page.Cell{{Text: phrase.Literal(itoa(peopleOf(e))), Order: int64(peopleOf(e))}}
		for _, wait := range []time.Duration{e.Without, e.With} {
			row.Cells = append(row.Cells, page.Cell{Text: briefMinutes(wholeMinutes(wait)), Order: int64(wait)})
		}
		table.Rows = append(table.Rows, row)
	}
	return table
}
