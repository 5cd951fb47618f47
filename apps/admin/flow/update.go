package flow

import (
	"slices"
	"strings"
	"time"

	"okienko/apps/admin/flow/calendareditor"
	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/ui/contrast"
	"okienko/internal/ui/page"
	"okienko/internal/ui/signin"
	"okienko/office/machines"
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
	m, intents = m.followOpens(intents)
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
			m, intents := m.updateTabs(nil) // an empty message lets every section learn the window's language
			choice := m.prefs.Contrast.Choice
			return m, append(intents, SavePreferences{
				Lang:       m.prefs.ChosenLanguage(),
				Contrast:   choice.On,
				NoContrast: choice.Off,
				Zoom:       m.zoom,
			})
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
		m.hasWarned = false // after further work, closing warns again
		m.deniedTab = ""
		m.auth.lastInput = m.now
		return m.handleInput(msg)
	}
	return m.handleEvent(msg)
}

// handleInput routes user input to the frame or the current page. For input other than a button
// press, pressed.ID is empty and matches none of the frame's buttons.
func (m Model) handleInput(msg Msg) (Model, []Intent) {
	pressed, _ := msg.(page.Pressed)
	if depth, ok := nav.Depth(pressed.ID); ok { // a breadcrumb was pressed
		return m.backTo(depth)
	}
	for _, a := range m.accountActions() {
		if a.button.ID == pressed.ID {
			return a.do(m)
		}
	}

	linked, isLink := computers.LinkTarget(pressed.ID)
	// The order matters: the cases above needsSignIn work at a locked window too.
	switch id := pressed.ID; {
	case id == helpID:
		return m, []Intent{section.OpenHandbook{Lang: m.prefs.Lang, Page: m.Page().Help}}
	case id == installedID, id == restartID, id == restartLaterID:
		return m.onRestartPressed(id)
	case id == alertID && m.offersAlert():
		m.screens = m.screens.OpenAlert()
		return m, nil
	case id == endAlertID && m.offersEndOfAlert():
		m.screens = m.screens.OpenBannerAlert(m.env())
		return m, nil
	case strings.HasPrefix(id, helpCallPrefix):
		return m.answerHelp(id)
	case m.showsAlertPages():
		return m.updateAlertPages(msg)
	case m.needsSignIn():
		return m.onSignInInput(msg)
	case m.firstPIN.ShowsPINs():
		return m.updateFirstPIN(msg)
	case strings.HasPrefix(id, deniedKeyPrefix):
		return m.open(section.Open{NavItem: section.NavItem(strings.TrimPrefix(id, deniedKeyPrefix))})
	case id == upkeepID:
		m.showsUpkeep = !m.showsUpkeep
		return m, nil
	case id == wayBackID:
		return m.open(section.Open{NavItem: m.wayBack.to})
	case id == approvalNoteID:
		return m.openAwaitingApproval()
	case id == draftID && !m.hidesDraft() && m.hidesCalendarEntry(): // the only hidden work is an unsaved entry of the calendar
		return m.open(section.Open{NavItem: section.Hours, Item: calendareditor.Item})
	case id == draftID:
		return m.openReview()
	case isLink && m.tab != section.Computers:
		return m.open(linked)
	case id == upgradeID:
		return m.open(section.Open{NavItem: section.Computers, Item: computers.UpgradeItem})
	case strings.HasPrefix(id, removeOldPrefix):
		old := machines.ID(strings.TrimPrefix(id, removeOldPrefix))
		return m.open(section.Open{NavItem: section.Computers, Item: computers.RemoveItem(old)})
	case id == aboutID:
		return m.open(section.Open{NavItem: section.Computers, Item: "about"})
	case section.NavItem(id) == m.tab && m.hasState(): // the sidebar's current line leads to its first page
		m.search = searchState{}
		return m.backTo(0)
	case m.offers(section.NavItem(id)):
		m.search = searchState{}
		return m.open(section.Open{NavItem: section.NavItem(id)})
	case isForSearch(msg):
		return m.updateSearch(msg)
	}

	switch msg := msg.(type) {
	case content.FilesDropped:
		if crest := m.setup.DropMessage(m.tab, msg.Paths); crest != nil { // dropped on the page where the office's crest is chosen
			return m.updateShown(crest)
		}
		return m.onDropped(msg)
	case page.ChooseFile:
		return m, []Intent{msg}
	}
	return m.updateShown(msg)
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

// isUserInput reports whether msg comes from the keyboard or the pointer. Input goes only to the
// page that is shown.
func isUserInput(msg Msg) bool {
	switch msg.(type) {
	case page.Pressed, page.Typed, page.FocusLost, page.Chose, page.Picked, page.Pointed, page.Opened, page.ChooseFile, page.FileChosen,
		page.FilesChosen, page.Moved, page.PickedDay, page.PickedTime, page.Stepped, page.TypedAhead, content.FilesDropped:
		return true
	}
	return false
}
