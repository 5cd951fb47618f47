package flow

import (
	"slices"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/helpcall"
	"okienko/office/queue"
)

// Voice is whether and how the desk speaks. As an Intent it asks to store that for the next start.
type Voice struct {
	On   bool
	Rate int // per cent faster than usual
}

// Speak is the intent to say sentences. Without any, it only silences the voice.
type Speak struct {
	Lang      string
	Sentences []string
	Rate      int
	After     bool // what is being said is not interrupted
}

// Spoke reports whether an utterance could be played.
type Spoke struct{ Failed bool }

// Pointed reports the control that the keyboard has reached, where no other message does.
type Pointed struct {
	Label  string // in the window's language
	Button bool
}

// rates are those that SpeechRate steps through. People who listen all day want it fast.
var rates = []int{0, 30, 60, 100, -20}

const (
	// urgentFor is how long keys do not interrupt an alarm, so that a fast typist hears it.
	urgentFor = 6 * time.Second
	// settlesIn is how long after a call a move of the focus is taken for the window's own.
	settlesIn = time.Second
	// silentFor is how long a command may run before the voice says so.
	silentFor = 2 * time.Second
)

// narration is what the desk has said.
type narration struct {
	heard   []fact
	awaited bool   // the clerk has acted, and the office has not answered
	slow    bool   // that has been said
	failed  bool   // the last utterance could not be played
	outside bool   // the last key was system-wide, so the window's keys are of no use
	cue     Action // a key about speech itself, in this update
	urgent  queue.Moment
	called  queue.Moment
}

// changeSpeech performs Speech, SayAgain or SpeechRate.
func (m Model) changeSpeech(a Action) (Model, []Intent) {
	m.narration.cue = a
	switch v := &m.cfg.Voice; a {
	case Speech:
		v.On, m.narration.failed = !v.On, false
	case SpeechRate:
		v.Rate = rates[(slices.Index(rates, v.Rate)+1)%len(rates)]
	default:
		return m, nil
	}
	return m, []Intent{m.cfg.Voice}
}

// withSpeechNotice tells whoever sees the window why it is silent.
func (m Model) withSpeechNotice(all []Notice) []Notice {
	if !m.narration.failed || !m.cfg.Voice.On {
		return all
	}
	return append(all, Notice{Weight: Warning, Glyph: "warning", Text: phrase.T(cannotSpeak), Also: phrase.T("desk.voice.cannot_do")})
}

const cannotSpeak = "desk.voice.cannot"

// narrate adds the speech for what a message has changed. It compares screens, so no change can be forgotten.
func (m Model) narrate(msg Msg, do []Intent) (Model, []Intent) {
	if spoke, is := msg.(Spoke); is {
		m.narration.failed = spoke.Failed
		return m, do
	}
	cue := m.narration.cue
	if !m.cfg.Voice.On && cue == "" {
		return m, do
	}
	m.narration.cue = ""
	if msg == WindowJob || msg == StepJob && !m.atWork() { // the window has come forward
		m.narration.outside = false
		s := m.script()
		m.narration.heard = s.facts
		return m, append(do, s.speak(s.bearings(), m.now.Since(m.narration.urgent) < urgentFor))
	}
	if msg == StepJob {
		msg = Acted{Action: Step}
	}
	if acted, is := msg.(Acted); is && cue == "" {
		m.narration.outside = acted.Action == Step
	}
	s := m.script()
	if cue != "" {
		m.narration.heard, m.narration.awaited = s.facts, false
		return m, append(do, s.speak(s.cued(cue), false))
	}
	rang := slices.ContainsFunc(do, func(i Intent) bool { _, is := i.(helpcall.Ring); return is })
	m, said, after := m.whatChanged(s, msg, rang)
	if acted, _ := msg.(Acted); len(said) == 0 && acted.Action != Stay {
		return m, do
	}
	return m, append(do, s.speak(said, after))
}

// bearings tells a clerk who comes from another program the desk, the ticket and what to do next.
func (s *script) bearings() []string {
	if _, asks := find(s.facts, aboutQuestion); asks || s.screen.Name != Working {
		return s.all()
	}
	return slices.Concat(s.first(aboutTitle), s.first(aboutHand), s.first(aboutStep))
}

// cued answers a key about speech itself.
func (s *script) cued(a Action) []string {
	switch v := s.m.cfg.Voice; {
	case a == SayAgain:
		return s.all()
	case a == SpeechRate:
		return s.say(phrase.T("desk.voice.rate", "Percent", decimal(100+v.Rate)))
	case !v.On:
		return s.say(phrase.T("desk.voice.off"))
	}
	return slices.Concat(
		s.say(phrase.T("desk.voice.on")), s.changes(nil).all(),
		s.say(phrase.T("desk.voice.how", "Again", Shortcut(SayAgain), "Keys", Shortcut(Keys), "Off", Shortcut(Speech))),
	)
}

// whatChanged returns the sentences for a message, and whether they wait for what is being said. The
// clerk's own keys, alarms and a new ticket interrupt; other news waits.
func (m Model) whatChanged(s *script, msg Msg, rang bool) (_ Model, said []string, after bool) {
	n := &m.narration
	if rang { // as often as the bell
		n.heard = slices.DeleteFunc(slices.Clone(n.heard), func(f fact) bool { return f.rings })
	}
	_, pointed := msg.(Pointed)
	_, focused := msg.(Focused)
	asked := (isUserInput(msg) || pointed) && !(focused && m.now.Since(n.called) < settlesIn)
	if !m.pending.none() { // "finish and call" is told once, when both are done
		s.facts = slices.Concat(urgentOnes(s.facts, true), urgentOnes(n.heard, false))
		n.awaited, asked = n.awaited || asked, false
	} else {
		asked, n.awaited, n.slow = asked || n.awaited, false, false
	}
	c := s.changes(n.heard)
	_, wasAsked := find(n.heard, aboutQuestion)
	n.heard, said = s.facts, c.all()
	switch {
	case len(c.urgent) > 0:
		n.urgent = m.now
		return m, said, false
	case !m.pending.none() && !n.slow && m.now.Since(m.pending.since) >= silentFor:
		n.slow, said = true, append(said, s.say(phrase.T("desk.voice.slow"))...)
	case c.called:
		n.called, asked = m.now, true
	case asked && len(said) == 0 && wasAsked && m.ask.about == nothing && !m.asksAlarmEnd():
		said = slices.Concat(s.say(phrase.T("desk.voice.closed")), s.first(aboutStep))
	case asked && len(said) == 0:
		said = s.unchanged(msg)
	}
	acted, _ := msg.(Acted)
	return m, said, !asked || acted.Action != Stay && m.now.Since(n.urgent) < urgentFor
}

// urgentOnes returns the facts that are urgent, or those that are not.
func urgentOnes(all []fact, urgent bool) []fact {
	return slices.DeleteFunc(slices.Clone(all), func(f fact) bool { return f.urgent != urgent })
}

// unchanged answers input that changed nothing to tell, so that no key seems dead.
func (s *script) unchanged(msg Msg) []string {
	switch msg := msg.(type) {
	case Pointed:
		if msg.Button {
			return s.say(phrase.Words(msg.Label), phrase.T("speech.button"))
		}
		return s.say(phrase.Words(msg.Label))
	case Moved:
		return s.first(aboutChoice, aboutPerson, aboutDesk, aboutChoices)
	case Acted:
		switch a := msg.Action; {
		case a == Help && s.m.asksAlarmEnd():
			return s.first(aboutQuestion)
		case a == Stay || a == Help || a == Erase:
			return nil
		case slices.Contains(Tabs(), a):
			return s.first(aboutList)
		case a == Bar || a == Contrast:
			return s.say(s.m.keyShown(a).Text)
		}
		return s.first(aboutResult, aboutQuestion, aboutStep)
	}
	return nil
}
