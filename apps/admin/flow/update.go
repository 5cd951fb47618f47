package flow

import (
	"time"

	"okienko/apps/admin/flow/content"
	"okienko/internal/status/feed"
	"okienko/internal/ui/page"
	"okienko/internal/ui/signin"
)

// Update applies a message and returns the next model and its intents.
func Update(m Model, msg Msg) (Model, []Intent) {
	_, isTick := msg.(feed.Tick)
	rested, was := isTick && m.resting(), m.now
	m, intents := take(m, msg)
	m = m.greet().ownDraft().leaveUnofferedTab().forgetPrivate()
	m.watch = m.watch.Shown(m.watching())
	m.undrawn = rested && m.resting() && was.Time().Truncate(restingRedraw).Equal(m.now.Time().Truncate(restingRedraw))
	return m, intents
}

// restingRedraw is how often the resting overview is rebuilt. It divides a minute, so that the clock is on time.
const restingRedraw = 5 * time.Second

// Steady reports whether the last message was a tick that need not be drawn. The overview stays open all
// day, is the largest page, and shows whole minutes.
func (m Model) Steady() bool { return m.undrawn }

func (m Model) watching() bool { return m.tab == nowTab && !m.needsSignIn() && !m.aboutSelf }

func (m Model) resting() bool {
	return m.watching() && m.contact.Current && !m.screens.Alerting() && !m.calls.shown && m.watch.Resting()
}

// ownDraft switches the set-up to the signed-in person's draft, and shows it if it has changes.
func (m Model) ownDraft() Model {
	next := m.setup.For(m.auth.who)
	if next.Who() != m.setup.Who() && next.Changed() {
		m.tab = officeTab
	}
	m.setup = next
	return m
}

func take(m Model, msg Msg) (Model, []Intent) {
	if pressed, ok := msg.(page.Pressed); ok {
		if look, changed := m.look.Pressed(pressed.ID); changed {
			m.look = look
			m, intents := m.updateTabs(nil)
			return m, append(intents, RememberLook{Lang: look.Lang, Contrast: look.Contrast})
		}
	}
	switch msg := msg.(type) {
	case CloseAsked:
		return m.closeAsked()
	case DraftKept:
		return m.draftKept(msg)
	case BookingsReturned:
		return m.bookingsReturned(msg), nil
	}
	if isUserInput(msg) {
		m.acted, m.warned, m.auth.touched = true, false, m.now
		return m.handleInput(msg)
	}
	return m.handleEvent(msg)
}

// handleInput routes user input to the current page.
func (m Model) handleInput(msg Msg) (Model, []Intent) {
	pressed, isPress := msg.(page.Pressed)
	switch {
	case isPress && pressed.ID == alertID && m.offersAlert():
		m.screens = m.screens.OpenAlert()
		return m, nil
	case m.needsSignIn():
		return m.barredDoes(msg)
	case m.screens.Alerting():
		return m.updateScreens(msg)
	case isPress && m.aboutSelf:
		return m.selfDoes(pressed.ID)
	case m.aboutSelf:
		return m, nil
	case isPress && pressed.ID == selfID && m.auth.Guarded():
		m.aboutSelf = true
		return m, nil
	case m.calls.shown:
		return m.updateCalls(msg)
	case isPress && pressed.ID == returnID:
		return m.returnBookings()
	case isPress && opensList(pressed.ID):
		m.calls = callList{shown: true, which: pressed.ID}
		return m, nil
	}
	if files, ok := msg.(content.Dropped); ok {
		return m.dropped(files)
	}
	if isPress {
		if m, intents, turned := m.turnTab(pressed.ID); turned {
			return m, intents
		}
	}
	if update := m.section().update; update != nil && m.known {
		return update(m, msg)
	}
	return m.update(msg)
}

// handleEvent passes a message that is not user input to every part of the window, visible or not.
// Each ignores what does not concern it.
func (m Model) handleEvent(msg Msg) (Model, []Intent) {
	var all []Intent
	for _, update := range []func(Model, Msg) (Model, []Intent){Model.updateTabs, Model.updateCalls, Model.updateSession, Model.update} {
		var more []Intent
		m, more = update(m, msg)
		all = append(all, more...)
	}
	return m.checkSession().guardTrace(), all
}

// updateSession passes an event to the sign-in and to the calls for help, which no tab owns.
func (m Model) updateSession(msg Msg) (Model, []Intent) {
	switch msg := msg.(type) {
	case feed.Answered, signin.Unable, signin.Checked:
		return m.updateSignIn(msg)
	case feed.News:
		if msg.State != nil {
			m.auth.Model = m.auth.In(msg.In(m.cfg.Zone)).Know(msg.State, msg.Now)
			return m.hearHelp(&msg.State.Queue, msg.Now)
		}
	case feed.Tick:
		m.auth.Model = m.auth.Tick(msg.Now, m.contact.Current)
		return m.ringHelp(msg.Now)
	case Named:
		m.auth.Model = m.auth.Named(msg.Client)
	}
	return m, nil
}

// isUserInput reports whether msg is user input.
func isUserInput(msg Msg) bool {
	switch msg.(type) {
	case page.Pressed, page.Typed, page.Left, page.Chose, page.Picked, page.Pointed, content.Dropped:
		return true
	}
	return false
}
