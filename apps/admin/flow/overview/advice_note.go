package overview

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/advice"
	"okienko/office/forecast"
	"okienko/office/queue"
)

// The overview advises the manager how to shorten a long queue, by one change in staffing, called a
// move. This file names the kinds of move, and draws the note that proposes one.

// moveKind says what a forecast.Move asks for.
type moveKind int

const (
	askDeskMove   moveKind = iota // the desk Desk of Department is asked to open, or to call
	startHelpMove                 // the desks of Department also call the tickets of the department Helps
	endHelpMove                   // such help is turned off
)

func kindOf(move forecast.Move) moveKind {
	if move.Desk != "" {
		return askDeskMove
	}
	if move.Ends {
		return endHelpMove
	}
	return startHelpMove
}

// moveDecision returns the decision that carries out a move. A request to a desk and new help need no
// notice, since the overview reports them in notes of their own.
func (m Model) moveDecision(move forecast.Move) (d decision) {
	pair := helpPair{helper: move.Department, helped: move.Helps}
	switch kindOf(move) {
	case askDeskMove:
		d.commands = []office.Command{queue.AskDesk{Desk: move.Desk}}
	case startHelpMove:
		d.commands = pair.commands(helpOrder{}, helpOrder{}) // with all services, until the end of the day
	case endHelpMove:
		d = m.endHelpDecision(pair, nil /* chosenAt */)
	}
	return d
}

// adviceText names the long queue, and then says what to do about it.
func (m Model) adviceText(a advice.Advice) phrase.Text {
	key := "advice.help"
	if desk, isAboutDesk := m.office.Queue.Desk(a.Desk); isAboutDesk && desk.Open() {
		key = "advice.call"
	} else if isAboutDesk {
		key = "advice.open"
	}

	reason := phrase.Plural("advice.queue", a.Waiting, "Department", m.shortNameOf(advice.QueueOf(a.Move)))
	remedy := phrase.T(key, m.moveArgs(a.Move)...)
	return phrase.Literal(m.localize(reason) + " " + m.localize(remedy))
}

func (m Model) moveArgs(move forecast.Move) []string {
	return []string{"Desk", m.deskNumber(move.Desk), "Helper", m.shortNameOf(move.Department)}
}

// followButton returns the button that carries out a move.
func (pb *pageBuilder) followButton(move forecast.Move) screen.Item {
	label := phrase.T("now.yes.help")
	if kindOf(move) == askDeskMove {
		label = phrase.T("advice.do.ask", pb.moveArgs(move)...)
	}

	d := pb.moveDecision(move)
	follow := pb.Button("follow", label, func() {
		pb.nav.GoHome()
		pb.sendAtOnce(d)
	})
	return primary(disabledBy(pb.whyForbidden(d), follow))
}

// addAdviceNote adds the advice and its buttons to the overview, if it is ready.
func (pb *pageBuilder) addAdviceNote() {
	if !pb.advisor.isReady() {
		return
	}

	a := pb.advisor.Advice
	why := pb.Button("why", phrase.T("advice.do.why"), func() {
		pb.explainedMove = a.Move
		pb.nav.Open(atAdvice)
	})
	notNow := pb.Button("not_now", phrase.T("advice.do.not_now"), func() {
		pb.advisor.Advisor = pb.advisor.Decline(pb.now)
		pb.nav.Inform(phrase.T("advice.put_off"))
	})

	buttons := []screen.Item{why, notNow}
	if pb.hasHelpInstead(a.Move) {
		buttons = append(buttons, pb.Button("help_instead", phrase.T("advice.do.other_help"), func() {
			pb.department = a.Department
			*pb.Model, pb.intents = pb.begin(startHelp)
		}))
	}

	pb.Add(page.Block{
		Kind:  page.Note,
		ID:    "advice",
		Glyph: "people",
		Text:  pb.adviceText(a),
		Hint:  phrase.Literal(pb.gainsAndLosses(a)),
		Items: append(buttons, pb.followButton(a.Move)),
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
