package flow

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/office/queue"
)

// A condition reports whether an action is possible now, and if not, why.
type condition func(Model) (why phrase.Text, ok bool)

// only returns a condition that gives no reason, for actions that are hidden unless it holds.
func only(holds func(Model) bool) condition {
	return func(m Model) (phrase.Text, bool) { return phrase.Text{}, holds(m) }
}

// working returns a condition that also requires mayWork.
func working(also condition) condition {
	return func(m Model) (phrase.Text, bool) {
		if why, ok := m.mayWork(); !ok {
			return why, false
		}
		return also(m)
	}
}

// answering holds on the main page of the given questions.
func answering(about ...question) condition {
	return only(func(m Model) bool { return slices.Contains(about, m.ask.about) && m.ask.page == mainPage })
}

func (m Model) hasSeat() bool { return m.office != nil && m.signedIn() }

func (m Model) offersLastings() bool { return len(m.offeredDurations()) > 1 }

func (m Model) parking() bool {
	_, serving := m.isServing()
	return m.ask.about == parkUntil && serving
}

func (m Model) hasCalled() (phrase.Text, bool) {
	t, busy := m.hand()
	if busy && t.Phase == queue.Serving {
		return phrase.T("desk.reason_serving"), false
	}
	return phrase.T("desk.reason_not_called"), busy
}

// hasVisit reports whether there is a visit to finish. Finishing implies that the person has come.
func (m Model) hasVisit() (phrase.Text, bool) {
	_, busy := m.hand()
	return phrase.T("desk.reason_not_serving"), busy
}

// isServing reports whether the visit can be parked, sent on or continued. From CrowdLevel these too
// imply the arrival.
func (m Model) isServing() (phrase.Text, bool) {
	t, busy := m.hand()
	if busy && t.Phase == queue.Called && m.level < queue.CrowdLevel {
		return phrase.T("desk.reason_not_come"), false
	}
	return phrase.T("desk.reason_not_serving"), busy
}

func (m Model) mayNote() (phrase.Text, bool) {
	return phrase.T("desk.reason_nobody"), m.noteTarget() != ""
}

func (m Model) maySetNeeds() (phrase.Text, bool) {
	why, ok := m.mayNote()
	return why, ok || m.ask.about == issuing
}

func (m Model) mayPressSignIn() (phrase.Text, bool) {
	if m.maySoon() {
		return phrase.Text{}, true
	}
	return m.maySignIn()
}

func (m Model) mayReprint() (phrase.Text, bool) {
	why, ok := m.mayReach()
	return why, ok && len(m.unprinted()) > 0
}

func (m Model) mayOpenDay() (phrase.Text, bool) {
	why, ok := m.mayReach()
	if ok && m.signedIn() && m.office.Day.Open {
		why = phrase.T("desk.reason_open")
	}
	return why, ok && m.mayOpen()
}

// mayAskLeaving also holds during a visit if the question would offer to lock the window.
func (m Model) mayAskLeaving() (phrase.Text, bool) {
	if m.mayCover() && m.ask.about != leaving {
		return phrase.Text{}, true
	}
	return m.mayLeave()
}

func (m Model) mayChangePIN() (phrase.Text, bool) {
	why, ok := m.mayReach()
	return why, ok && m.mayCover() && m.ask.about == leaving
}

// mayCallHelp does not wait for a pending command.
func (m Model) mayCallHelp() (phrase.Text, bool) {
	return phrase.T("desk.reason_stale"), m.hasSeat() && m.contact.Current
}

// maySend also holds before the day is open.
func (m Model) maySend() (phrase.Text, bool) {
	if !m.signedIn() {
		return phrase.Text{}, false
	}
	return m.mayReach()
}

func (m Model) mayEditMessage() (phrase.Text, bool) {
	why, ok := m.maySend()
	return why, ok && m.ask.about == hallMessage
}

func (m Model) mayClearMessage() (phrase.Text, bool) {
	why, ok := m.mayEditMessage()
	return why, ok && len(m.showing()) > 0
}
