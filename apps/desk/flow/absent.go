package flow

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
)

// followsAbsence is how soon after an absence a call counts as a part of the same run of keys.
const followsAbsence = 10 * time.Second

// absent reports that the called person did not come. As the answer to switchShown it also calls. It asks
// first if they are taken to be at the desk by now, since browsers refresh with the same key.
func (m Model) absent() (Model, []Intent) {
	t, _ := m.hand()
	switch {
	case m.ask.about == absence:
		return m, nil
	case m.now.Since(t.CalledAt) < shortestVisit && t.CalledAt < m.absentAt.Add(followsAbsence):
		return m.refuseFor(phrase.T(stillWalking, "Number", t.Number())), nil
	case m.ask.about == switchTo && m.office.Unanswered(t, m.now):
		return m.send(reportAbsent(m), m.askedCall())
	case m.ask.about == switchTo:
		return m.askAbout(absence, m.ask.ticket)
	case !m.office.Unanswered(t, m.now):
		return m.askAbout(absence, "")
	}
	return m.send(reportAbsent(m))
}

const stillWalking = "desk.line_still_walking"

// confirmAbsence answers absenceShown, and calls the ticket that the clerk had chosen, if any.
func (m Model) confirmAbsence() (Model, []Intent) {
	if why, ok := m.allows(Absent); !ok {
		return m.explain(why), nil
	}
	if m.ask.ticket != "" {
		return m.send(reportAbsent(m), m.askedCall())
	}
	return m.send(reportAbsent(m))
}

func (m Model) absenceShown() Line {
	t, _ := m.hand()
	yes := m.item(Accept)
	yes.Primary, yes.Label = true, phrase.T("desk.do.absent")
	return Line{
		Weight: Warning, Text: phrase.T("desk.ask_absent", "Number", t.Number(), "Ago", m.minutesAgo(t.CalledAt)),
		Items: []screen.Item{yes, m.stayItem("desk.do.back")},
	}
}
