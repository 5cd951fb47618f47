package computers

import (
	"okienko/apps/admin/flow/backups"
	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/sys/version"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/keycopy"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
)

// Config is what the section knows of this computer.
type Config struct {
	CanRescue   bool // this computer runs a member
	Build       version.Build
	HasHandbook bool // a handbook is installed

	NamedInFile bool // this computer's identity comes from its machine file
}

// Model is the state of the section. It is a value: Update returns a new one.
//
// The current page, in nav, says which task is under way. A task starts from the list of computers,
// usually through open, and leave cancels it. The types invite, rescue and keyDraft describe the
// pages of the longer tasks.
type Model struct {
	fleet
	nav       nav.State[pageID, job]
	lastInput queue.Moment // see typedKeyLifetime

	chosen     machines.ID // see selected
	typedNames page.Fields // not yet saved, by machine
	typed      string      // text of an inner page's only field
	fieldError phrase.Text // of that field

	ordersDisplay bool // the last order went to a display that the chosen machine drives besides its own work

	// The tasks.
	night      machines.ID // as selected on its page
	screenshot screenshot
	pin        kioskPIN
	invite     invite
	rescue     rescue
	key        keyDraft
	lastBackup lastBackup
	backups    backupAdvice

	removedForCopy machines.Machine // removed in order to join again; remembered after that task is left (see rejoin.go)

	intents []Intent // collected during one Update
}

// New returns the initial model.
func New(cfg Config) Model {
	return Model{fleet: fleet{cfg: cfg}, nav: nav.New[pageID, job]("computers", overview)}
}

// Update applies a message and returns the next model and its intents.
func Update(m Model, msg any, w section.Env) (Model, []Intent) {
	m.syncEnv(w)

	outcome, next := m.nav.Update(msg)
	m.request(next...)
	if outcome != nil && outcome.Done {
		m.onAccepted(outcome.Job)
	}

	if builder.ControlID(msg) != "" {
		m.onInput(msg)
	} else {
		m.onEvent(msg)
	}

	intents := m.intents
	m.intents = nil
	return m, intents
}

func (m *Model) request(intents ...Intent) { m.intents = append(m.intents, intents...) }

// onInput passes a message to its control. Editing a form clears its errors.
func (m *Model) onInput(msg any) {
	switch msg := msg.(type) {
	case page.Pressed:
		m.lastInput = m.now

		// The window adds the notes of StillToDo to the finished page, so no control binds their links.
		if to, isLink := LinkTarget(msg.ID); isLink && m.nav.Current() == finishing {
			m.open(to.Item)
			return
		}
	case page.Typed:
		m.lastInput = m.now
		m.clearErrors()
	case page.Picked:
		m.clearErrors()
	case page.Chose:
		m.nav.ClearNotice()
	}
	m.buildPage().Dispatch(msg)
}

func (m *Model) onEvent(msg any) {
	switch msg := msg.(type) {
	case feed.Update:
		m.onUpdate(msg)
	case feed.Tick:
		m.onTick(msg.Now)
		m.expireCode()
	case feed.Contact:
		m.onContact(msg)
	case section.Open:
		m.open(msg.Item)
	case Health:
		m.health, m.healthAt = msg, m.now
		m.compareClocks()
	case Programs:
		m.onPrograms(msg)
		m.compareClocks()
	case Invited:
		m.onInvited(msg)
	case InviteFailed:
		m.invite.isRequested = false
		m.warnOfFailure(msg.Failure)
	case JoinRequested:
		m.onJoinRequested(msg)
	case JoinAbandoned:
		m.onJoinAbandoned()
	case KeyResult:
		m.onKey(msg)
	case keycopy.Saved, keycopy.Deleted, keycopy.PrintersListed, keycopy.JobChanged:
		m.updateSheet(msg)
	case Ordered:
		m.onOrdered(msg)
	case KioskPINGiven:
		m.onKioskPINGiven(msg)
	case FileSaved:
		m.onFileSaved(msg)
	case BookingsRecovered:
		m.onBookingsRecovered(msg)
	case LostCalendarRead:
		m.onCalendarRead(msg)
	case RunsAsService:
		m.warn("admin.line_service")
	case backups.Made:
		m.onLastBackup(msg)
		m.onBackupsMoved(msg)
	case backups.Status:
		m.backups.status = msg
	case backups.FolderFound:
		m.backups.folder = msg.Folder
	case Surveyed:
		m.rescue.onSurveyed(msg)
	case Rescued:
		m.onRescued(msg)
	}
}

func (m *Model) onUpdate(n feed.Update) {
	m.now = n.Now
	if n.State != nil {
		m.setOffice(n.State)
		m.dropSavedNames()
		m.leaveRemoved()
	}
	m.checkInvitation()
}

// selected returns the chosen machine, or else this computer, or else the first machine. It returns
// false if the list is empty.
func (m Model) selected() (machines.Machine, bool) {
	for _, id := range []machines.ID{m.chosen, m.env.Self} {
		for _, machine := range m.list {
			if machine.ID == id {
				return machine, true
			}
		}
	}
	if len(m.list) > 0 {
		return m.list[0], true
	}
	return machines.Machine{}, false
}

// show turns to another page, and clears the page's field. Pages do not nest: each is opened from
// the list of computers.
func (m *Model) show(to pageID) {
	m.nav.GoHome()
	m.nav.Open(to)
	m.typed = ""
	m.fieldError = phrase.Text{}
	m.lastBackup = lastBackup{}
}

func (m *Model) warn(key string, pairs ...string) { m.nav.Warn(phrase.T(key, pairs...)) }

// warnOfFailure shows why an invitation or a file could not be made.
func (m *Model) warnOfFailure(failure Failure) {
	if failure.IsUnanswered {
		m.nav.SetNoticeAbout(nav.NoContact, page.Warn(failure.Reason))
	} else {
		m.warn(failure.Reason)
	}
}

// reject shows an error under the page's field.
func (m *Model) reject(key string, pairs ...string) {
	m.nav.ClearNotice()
	m.fieldError = phrase.T(key, pairs...)
}

func (m *Model) clearErrors() {
	m.nav.ClearNotice()
	m.fieldError = phrase.Text{}
}

// requestAndWait requests something that takes a while, and tells the user to wait.
func (m *Model) requestAndWait(i Intent) {
	m.nav.Inform(phrase.T("sending.running"))
	m.request(i)
}

// job describes what to do once the office has accepted a command.
type job struct {
	from, next pageID      // the page that sent the command, and the page to show afterwards
	machine    machines.ID // the machine that was chosen then
	done       phrase.Text // the notice of success
}

// send sends a command to the office. next is the page to show if it succeeds.
func (m *Model) send(c office.Command, next pageID) {
	m.sendWithNotice(next, phrase.T("computers.line_done"), c)
}

// sendWithNotice is like send, but takes several commands and the notice of their success.
func (m *Model) sendWithNotice(next pageID, done phrase.Text, commands ...office.Command) {
	j := job{from: m.nav.Current(), next: next, machine: m.chosen, done: done}
	m.request(m.nav.Send(j, commands...)...)
}

// onAccepted shows the job's next page, unless the user has gone on to something else.
func (m *Model) onAccepted(j job) {
	if m.nav.Current() == j.from && m.chosen == j.machine && j.next != j.from {
		m.show(j.next)
	}
	m.nav.Inform(j.done)
}
