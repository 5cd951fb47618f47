package flow

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
)

// alarmEnd is the question whether to end a call for help. Unlike an ask it lies over whatever is open, so it
// loses no typing, and works on a locked window and on the bar.
type alarmEnd struct {
	call  uint64
	until queue.Moment
}

// alarmEndFor is how long the question stands. An Enter after that is meant for something else.
const alarmEndFor = 15 * time.Second

func (m Model) asksAlarmEnd() bool {
	if m.now >= m.alarmEnd.until || !m.contact.Current {
		return false
	}
	h, _ := m.helpCall()
	return h.No == m.alarmEnd.call
}

// answerAlarmEnd takes Enter and Esc for the question. Other input withdraws it, and then has its usual effect.
func (m Model) answerAlarmEnd(msg Msg) (_ Model, do []Intent, answered bool) {
	if !goesOn(msg) || !m.asksAlarmEnd() {
		return m, nil, false
	}
	acted, _ := msg.(Acted)
	end := queue.EndHelp{Help: m.alarmEnd.call, Desk: m.seat.desk}
	if m.alarmEnd = (alarmEnd{}); acted.Action == Accept {
		m.lastPress = press{Accept, m.now}
		m, do = m.sendBeside(end)
	}
	return m, do, acted.Action == Accept || acted.Action == Stay
}

// goesOn reports whether the clerk does more than look at the question, or ask for it again.
func goesOn(msg Msg) bool {
	switch msg := msg.(type) {
	case Acted:
		return msg.Action != Help && msg.Action != SayAgain && msg.Action != Language
	case Focused, LanguageChosen: // the question itself moves the focus
		return false
	case Job:
		return msg != WindowJob
	case TrayToggled:
		return true
	}
	return isUserInput(msg)
}

func (m Model) alarmEndShown() Line {
	l := Line{Weight: Warning, Text: phrase.T("desk.help.ask_end"), Items: []screen.Item{
		{ID: string(Accept), Role: screen.Button, Label: phrase.T("desk.do.yes"), Primary: true},
		{ID: string(Stay), Role: screen.Button, Label: phrase.T("desk.do.cancel")},
	}}
	if h, _ := m.helpCall(); h.Desk != m.seat.desk {
		from, _ := m.office.Plan.Desk(h.Desk)
		l.Text = phrase.T("desk.help.ask_end_of", "Desk", decimal(from.Number))
	}
	return l
}
