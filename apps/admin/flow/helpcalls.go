package flow

import (
	"slices"
	"strconv"
	"time"

	"okienko/apps/admin/flow/nav"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/helpcall"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// helpCalls holds the open calls for help (panic alarms) that clerks in any building have raised.
// The status line shows them, even at the PIN prompt, and they ring until someone responds.
//
// A call goes through two steps. First somebody accepts it, which says that help is coming. If that
// was done from a manager's window, the call is marked ByManager, and the manager can then end it
// here with two presses of its button.
type helpCalls struct {
	open []queue.HelpCall
	plan plan.Plan
	rang helpcall.LastRing           // which call rang last, and when
	nav  nav.State[string, struct{}] // sends the manager's answer, and reports if that fails

	toEnd   uint64       // the number of the call that the next press ends, or zero
	askedAt queue.Moment // when the user was asked to confirm that
}

func newHelpCalls() helpCalls { return helpCalls{nav: nav.New[string, struct{}]("help", "")} }

// helpCallPrefix begins the ID of a call's button.
const helpCallPrefix = "help_call:"

// endHelpTimeout is how long the window waits for the second press that confirms ending an alarm.
const endHelpTimeout = 10 * time.Second

// updateHelp tracks the open calls for help, and rings if a ring is due.
func (m Model) updateHelp(msg Msg) (Model, []Intent) {
	m.help.nav.Update(msg)
	switch msg := msg.(type) {
	case feed.Update:
		if msg.State != nil {
			if q := &msg.State.Queue; !slices.Equal(m.help.open, q.HelpCalls) {
				m.help.open = slices.Clone(q.HelpCalls)
				m.help.nav.ClearNotice()
			}
			m.help.plan = msg.State.Queue.Plan
			return m.ringHelp(msg.Now)
		}
	case feed.Tick:
		if msg.Now.Since(m.help.askedAt) > endHelpTimeout {
			m.help.toEnd = 0
		}
		return m.ringHelp(msg.Now)
	}
	return m, nil
}

// helpAction is what the button of a call does when it is pressed.
type helpAction int

const (
	noHelpAction    helpAction = iota // the call has no button
	acceptHelp                        // says that help is coming; it takes no PIN
	signInToEndHelp                   // asks for the PIN, and then counts as the first press
	askToEndHelp                      // the first of the two presses that end the call
	endHelp                           // the second press
)

// helpAction returns what the user can do about a call. Ending takes a call that was accepted from a
// manager's window, and a sign-in once the queue needs PINs.
func (m Model) helpAction(call queue.HelpCall) helpAction {
	if m.office.level < office.Needs(queue.AnswerHelp{}) {
		return noHelpAction
	}
	if !call.Accepted() {
		return acceptHelp
	}

	switch {
	case !call.ByManager:
		return noHelpAction
	case m.emergenciesAwaitSignIn():
		return signInToEndHelp
	case m.help.toEnd == call.No:
		return endHelp
	}
	return askToEndHelp
}

func helpButtonID(call queue.HelpCall) string {
	return helpCallPrefix + strconv.FormatUint(call.No, 10)
}

// helpButton returns the button of a call, or the zero item if it has none.
func (m Model) helpButton(call queue.HelpCall) screen.Item {
	action := m.helpAction(call)
	if action == noHelpAction {
		return screen.Item{}
	}
	labels := []string{
		acceptHelp:      "desk.do.help_accept",
		signInToEndHelp: "desk.do.help_end",
		askToEndHelp:    "desk.do.help_end",
		endHelp:         "now.help.end_sure",
	}
	return page.Button(helpButtonID(call), phrase.T(labels[action]), "")
}

// answerHelp handles a press of the button with this ID.
func (m Model) answerHelp(id string) (_ Model, intents []Intent) {
	i := slices.IndexFunc(m.help.open, func(call queue.HelpCall) bool { return helpButtonID(call) == id })
	if i < 0 { // the call has ended meanwhile
		return m, nil
	}

	switch call := m.help.open[i]; m.helpAction(call) {
	case acceptHelp:
		intents = m.help.nav.Send(struct{}{}, queue.AnswerHelp{Help: call.No})
	case signInToEndHelp:
		m = m.afterSignIn(page.Pressed{ID: id}, "signin.then_end_help")
	case askToEndHelp:
		m.help.toEnd = call.No
		m.help.askedAt = m.now
	case endHelp:
		intents = m.help.nav.Send(struct{}{}, queue.AnswerHelp{Help: call.No, End: true})
	}
	return m, intents
}

// ringHelp asks for a ring if one is due, unless the user has nothing to do with the queues.
func (m Model) ringHelp(now queue.Moment) (Model, []Intent) {
	// Due reports whether a call must ring now. If so, rang is the record of that ring.
	rang, due := m.help.rang.Due(m.help.open, now)
	if !due || !m.runsOffice() {
		return m, nil
	}

	ring := rang.NextRing(m.help.rang)
	m.help.rang = rang
	return m, []Intent{ring}
}

// helpTexts describes the open calls, and returns the button of the first. Unanswered calls come
// first, and then the calls that the manager can end.
func (m Model) helpTexts() (texts []phrase.Text, button screen.Item) {
	if len(m.help.open) == 0 || !m.runsOffice() {
		return nil, button
	}

	rank := func(h queue.HelpCall) int {
		switch {
		case !h.Accepted():
			return 0
		case h.ByManager:
			return 1
		}
		return 2
	}
	byRank := func(a, b queue.HelpCall) int { return rank(a) - rank(b) }
	calls := slices.SortedStableFunc(slices.Values(m.help.open), byRank)
	for _, h := range calls {
		texts = append(texts, helpcall.Text(&m.help.plan, h, m.prefs.Lang, m.cfg.Zone))
	}

	// If the answer has failed, the warning follows the first call, whose button is shown.
	if line := m.help.nav.StatusLine(); line.Severity != page.Info {
		texts = slices.Insert(texts, 1, line.Text)
	}

	return texts, m.helpButton(calls[0])
}
