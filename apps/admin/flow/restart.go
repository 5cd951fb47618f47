package flow

import (
	"slices"

	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
)

// Installing a new version does not end the window that is open. The window then offers to restart,
// but only while that would lose no work: drafts are saved first, and an unanswered command or an
// unfinished task disables the button.

// RestartProgram asks to close the window and start the installed program.
type RestartProgram struct{}

// The buttons of the offer to restart.
const (
	installedID    = "frame_installed"
	restartID      = "frame_restart"
	restartLaterID = "frame_restart_later"
)

// restartOffer is the offer to restart the window after another version has been installed. It
// appears as a line of the sidebar. Its note opens only on request, so that nothing moves under the
// pointer.
type restartOffer struct {
	version    string // empty if there is nothing to offer
	isOpen     bool
	unanswered []sentCommand // a restart would lose these, since this window does not store its commands
}

// sentCommand is a command that was sent to the office and awaits its answer.
type sentCommand struct {
	tag string
	at  queue.Moment
}

// update updates the offer from a message and the intents that the message has caused. It notes the
// installed version, and tracks which commands still await an answer.
func (r restartOffer) update(msg Msg, intents []Intent, now queue.Moment) restartOffer {
	if installed, ok := msg.(feed.Installed); ok {
		r.version, r.isOpen = installed.Version, false
	}

	answer, isAnswer := msg.(feed.Answered)
	r.unanswered = slices.DeleteFunc(slices.Clone(r.unanswered), func(c sentCommand) bool {
		isAnswered := isAnswer && !answer.TimedOut && answer.Tag == c.tag
		isTimedOut := now.Since(c.at).Abs() >= nav.CommandTimeout
		return isAnswered || isTimedOut
	})

	for _, i := range intents {
		if send, ok := i.(feed.Send); ok {
			r.unanswered = append(r.unanswered, sentCommand{send.Tag, now})
		}
	}
	return r
}

// offersRestart reports whether the window offers to start the installed version. A locked window may hide somebody's
// work, so it makes the offer only while the office is out of reach and nobody could sign in.
func (m Model) offersRestart() bool {
	if m.restart.version == "" || m.screens.ShowsEmergencyPages() || m.firstPIN.ShowsPINs() {
		return false
	}
	return !m.needsSignIn() || !m.contact.Current
}

// onRestartPressed handles the three buttons of the offer.
func (m Model) onRestartPressed(id string) (Model, []Intent) {
	if id != restartID {
		m.restart.isOpen = id == installedID // the sidebar's line opens the note, and Later closes it
		return m, nil
	}
	if !m.offersRestart() || !m.restartObstacle().Empty() || m.closing.isWaiting() {
		return m, nil
	}

	// Unlike closing, a second attempt does not give up a draft that could not be saved.
	m.closing.skipsContent = false
	if m.setup.HasChanges() || m.setup.HasGuideAnswers() {
		m.setup = m.setup.MarkDraftsUnsaved()
	}
	return m.afterDrafts(RestartProgram{})
}

// restartObstacle describes the work that a restart would interrupt now. It is empty if there is
// none.
func (m Model) restartObstacle() phrase.Text {
	if len(m.restart.unanswered) > 0 {
		return phrase.T("restart.sending")
	}

	if m.dates.HasUnsavedEntry() && m.offers(section.Hours) {
		return m.unfinishedIn(section.Hours)
	}

	for _, t := range tabs() {
		if !t.blocksRestart {
			continue
		}
		for _, id := range t.entries {
			if m.hasOpenTask(id) {
				return m.unfinishedIn(id)
			}
		}
	}
	return phrase.Text{}
}

// hasOpenTask reports whether an entry has an inner page open whose work a restart would lose.
func (m Model) hasOpenTask(id section.NavItem) bool {
	m.tab = id // in this copy of the model only, to see which page the entry has open
	isReachable := m.offers(id) || m.showsRescue()
	// Unless a task with PINs is open, People shows pages of the set-up, whose draft survives a restart.
	isInDraft := id == section.People && m.staff.AtHome()
	if !isReachable || isInDraft || m.showsUpgrade() {
		return false
	}

	_, isHome := m.sectionPage()
	return !isHome
}

// unfinishedIn returns the message that a task is unfinished under a sidebar entry.
func (m Model) unfinishedIn(id section.NavItem) phrase.Text {
	e, _ := entryOf(id)
	return phrase.T("restart.unfinished", "Name", i18n.Localize(m.prefs.Lang, phrase.T(e.label)))
}

func (m Model) showsUpgrade() bool {
	return m.tab == section.Computers && m.computers.ShowsUpgrade() && !m.needsSignIn()
}

// restartNote returns the note with the restart button, if the user has opened it. The page of an
// upgrade always shows the note.
func (m Model) restartNote() []page.Block {
	isWanted := m.restart.isOpen || m.showsUpgrade()
	if !isWanted || !m.offersRestart() {
		return nil
	}

	note := page.Block{
		Kind: page.Note, ID: "installed", Glyph: "repeat",
		Text: phrase.T("restart.installed", "Version", m.restart.version), Hint: phrase.T("restart.drafts_stay"),
		Items: []screen.Item{page.Button(restartID, phrase.T("desk.do.restart"), "")},
	}
	if why := m.restartObstacle(); !why.Empty() {
		note.Hint = why
		note.Items[0].Off = true
	}
	if !m.showsUpgrade() {
		note.Items = append(note.Items, page.Button(restartLaterID, phrase.T("restart.later"), ""))
	}
	return []page.Block{note}
}
