package overview

import (
	"cmp"
	"time"

	"okienko/apps/admin/flow/nav"
	"okienko/internal/text/phrase"
	"okienko/office/queue"
)

// For a short time after an action has succeeded, the manager can undo it. The offer, and the notice
// that reports the action, also end once somebody else has changed the action's result: "Tickets are
// stopped" must not stay on the page after a clerk has resumed them.

// defaultUndoPeriod is how long an action can be undone. After that, others may be relying on it.
const defaultUndoPeriod = 2 * time.Minute

// lastActionTopic marks the notice that reports the last action.
const lastActionTopic nav.Topic = "last_action"

// lastAction is the newest decision that the office has accepted. The zero value stands for none.
type lastAction struct {
	decision
	undoUntil queue.Moment
	result    resultState
}

// resultState says what this window has seen of an action's result in the office's state. The
// office's answer can arrive before the state that shows the result.
type resultState int

const (
	resultAwaited   resultState = iota // not seen yet, or not watched at all
	resultInEffect                     // the state is as the action left it
	resultOverruled                    // it was, and somebody has changed it since
)

func newLastAction(d decision, now queue.Moment) lastAction {
	return lastAction{decision: d, undoUntil: now.Add(cmp.Or(d.undoPeriod, defaultUndoPeriod))}
}

// resultIn returns what has become of the action's result in a new state of the office.
func (a lastAction) resultIn(s *queue.State) resultState {
	if a.isInEffect != nil && a.isInEffect(s) {
		return resultInEffect
	}
	if a.result == resultInEffect {
		return resultOverruled
	}
	return resultAwaited
}

// reversed returns the decision that undoes d. That decision cannot be undone in turn.
func (d decision) reversed() decision {
	back := decision{commands: d.undo, done: d.undone}
	if d.isInEffect != nil {
		back.isInEffect = func(s *queue.State) bool { return !d.isInEffect(s) }
	}
	return back
}

// dropStaleUndo forgets the last action, with its notice, once its result has been overruled.
func (m Model) dropStaleUndo() Model {
	m.last.result = m.last.resultIn(&m.office.Queue)
	if m.last.result != resultOverruled {
		return m
	}

	m.nav.ClearNoticeAbout(lastActionTopic)
	m.last = lastAction{}
	return m
}

func (m Model) canUndo() bool {
	return len(m.last.undo) > 0 && m.now <= m.last.undoUntil && !m.nav.Busy()
}

// addUndoButton offers Undo in the action's notice, or in the menu once that notice is gone. Only
// the overview and a department's page have it.
func (pb *pageBuilder) addUndoButton() {
	pageHasUndo := pb.AtHome() || pb.nav.Current() == atDepartment
	if !pb.canUndo() || !pageHasUndo {
		return
	}

	undo := pb.Button("undo", phrase.T("now.do_undo"), func() { pb.sendAtOnce(pb.last.reversed()) })
	undo.Glyph = "undo"
	undo.Value = undoKey
	if pb.nav.HasNoticeAbout(lastActionTopic) {
		pb.Page.Line.Action = undo
	} else {
		pb.Page.Menu = append(pb.Page.Menu, undo)
	}
}
