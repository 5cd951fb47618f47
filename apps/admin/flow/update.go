package flow

import (
	"slices"
	"time"

	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/ui/contrast"
	"okienko/internal/ui/page"
	"okienko/internal/ui/signin"
)

// Update applies a message and returns the next model and its intents, which are the side effects
// that the program must perform. It first passes the message to whatever handles it, and then
// restores the rules that span the whole window.
func Update(m Model, msg Msg) (Model, []Intent) {
	_, isTick := msg.(feed.Tick)
	wasResting := isTick && m.isResting()
	timeBefore := m.now
	hadState := m.hasState()
	m, intents := dispatch(m, msg)
	m.auth.session.await(intents)

	// Any message may change who is signed in or which page is shown, so bring the rest of the
	// window in line.
	m = m.syncSignedIn().syncDraftOwner().leaveUnofferedTab().forgetPrivate()
	m, nameToSave := m.syncLastSignIn()
	m, resumed := m.resumeDeferred()
	m, intents = m.followOpens(slices.Concat(nameToSave, intents, resumed))
	m, onReturn := m.returnOnceApplied()
	m = m.syncWarnings().dropApprovalNote()
	if m.isSignedOut() || m.screens.ShowsEmergencyPages() {
		m.search = searchState{}
	} else if m.search.isOpen && m.hasState() && !hadState { // the office's state has just come, so there is more to find
		m.search = m.newSearch(m.search.text)
	}

	// Now that the page is settled, the diary and the overview ask for what they lack.
	var diaryRequests, figureRequests, adviceRequests []Intent
	m.appointments, diaryRequests = m.appointments.Sync(m.env())
	m.overview, figureRequests = m.overview.WithVisibility(m.showsOverview()).RequestFigures(m.contact.Current)
	m.overview, adviceRequests = m.overview.RequestAdvice(m.contact.Current)

	// A tick on the resting overview is drawn only when the clock enters a new interval.
	isRedrawDue := !timeBefore.Time().Truncate(restingRedrawInterval).Equal(m.now.Time().Truncate(restingRedrawInterval))
	m.canSkipRedraw = wasResting && m.isResting() && !isRedrawDue
	intents = slices.Concat(intents, onReturn, diaryRequests, figureRequests, adviceRequests)
	m.restart = m.restart.update(msg, intents, m.now)
	return m, intents
}

// restingRedrawInterval is how often the resting overview is rebuilt. It divides a minute, so that the clock is on time.
const restingRedrawInterval = 5 * time.Second

// CanSkipRedraw reports whether the last message was a tick that need not be drawn. The overview stays open all
// day, is the largest page, and shows whole minutes.
func (m Model) CanSkipRedraw() bool { return m.canSkipRedraw }

func (m Model) showsOverview() bool {
	return m.tab == section.Now && !m.needsSignIn() && !m.firstPIN.ShowsPINs()
}

// isResting reports whether the live overview of the queues is shown, the office is in reach, and
// nothing but the clock is about to change the page.
func (m Model) isResting() bool {
	isInSight := m.showsOverview() && !m.screens.ShowsEmergencyPages()
	return isInSight && m.contact.Current && m.overview.IsIdle()
}

// dispatch handles the messages that are about the window as a whole, and passes any other message
// on as user input or as an event.
func dispatch(m Model, msg Msg) (Model, []Intent) {
	if pressed, ok := msg.(page.Pressed); ok {
		if m, changed := m.changePreferences(pressed.ID); changed {
			return m.onPreferencesChanged()
		}
	}

	switch msg := msg.(type) {
	case contrast.System:
		m.prefs.Contrast.System = msg
		return m, nil
	case CloseRequested:
		return m.onCloseRequested()
	case DraftSaved:
		return m.onDraftSaved(msg)
	case computers.LostCalendarRead:
		return m.onCalendarRead(msg)
	}

	if isUserInput(msg) {
		m.hasInput = true
		m.closing.hasWarned = false // after further work, closing warns again
		m.deniedTab = ""
		m.auth.lastInput = m.now
		return m.handleInput(msg)
	}
	return m.handleEvent(msg)
}

// handleEvent passes a message that is not user input to every part of the window, visible or not.
// Each part ignores what does not concern it.
func (m Model) handleEvent(msg Msg) (Model, []Intent) {
	var all []Intent
	for _, update := range []func(Model, Msg) (Model, []Intent){
		Model.updateTabs, Model.updateFirstPIN, Model.updateSession, Model.updateHelp, Model.updateAbuseSigns, Model.updateFrame,
	} {
		var more []Intent
		m, more = update(m, msg)
		all = append(all, more...)
	}
	return m.checkSession().askForFirstPIN().guardAudit(), all
}

// updateSession passes an event to the sign-in, which no tab owns.
func (m Model) updateSession(msg Msg) (Model, []Intent) {
	switch msg := msg.(type) {
	case feed.Answered, feed.Tick, signin.Unable, signin.Checked:
		return m.updateSignIn(msg)
	case feed.Update:
		if msg.State != nil {
			m.auth.Model = m.auth.WithZone(msg.In(m.cfg.Zone)).WithState(msg.State, msg.Now)
			m.auth.session.see(&msg.State.People, string(m.cfg.Self), m.client)
		}
	case ClientNamed:
		m.auth.Model = m.auth.WithClientName(msg.Client)
	}
	return m, nil
}
