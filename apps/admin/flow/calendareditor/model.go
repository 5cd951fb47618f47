package calendareditor

import (
	"fmt"
	"hash/fnv"
	"reflect"
	"slices"

	"okienko/apps/admin/flow/displaced"
	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/screenform"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Intent is a side effect that Update requests: feed.Send, section.Open or displaced.OpenContacts.
type Intent = any

type pageID string

const (
	calendarPageID pageID = "calendar"
	reviewPageID   pageID = "entry_review"
)

// Model is the state of the calendar. It is a value type: Update returns a new one.
//
// It has two pages. The calendar page shows the grid and the [form]. The review button, Remove and
// Undo each open the review page for a [change]. Apply sends that change, and nav is busy until the
// result arrives. Success returns to the calendar page, and so does a new plan that makes the
// reviewed change outdated.
type Model struct {
	nav     nav.State[pageID, change]
	env     section.Env
	intents []Intent // collected during one call of Update

	// These fields are copied from the office's state.
	plan         *plan.Plan                       // never changed in place
	staffToday   plan.Today                       // what staff have done today, such as stopping a service's tickets
	helpers      map[plan.ServiceID][]plan.DeskID // other departments' desks that call each service's tickets now
	dayChanges   int                              // how often staffToday or helpers has changed
	waiting      map[plan.ServiceID]int           // the number of waiting tickets
	closedUnits  []plan.UnitClosure               // closures that units have announced in notices
	appointments displaced.Calendar
	desks        []queue.Desk         // who is signed in where
	displays     []screenform.Display // the displays that have hours of their own

	cachedFor cacheKey // the inputs from which entries and permitted were computed
	entries   []listedEntry
	permitted []subject // the subjects for which the user may make entries at this computer

	scope  subject       // the subject whose calendar is shown
	monday calendar.Date // the first day of the grid; zero for the current week
	form   form
	draft  draft // computed from the form

	isForTodaysHours bool // see section.OpenCalendarEntry

	reviewed change          // the change on the review page
	preview  preview         // of the reviewed change
	callList displaced.Model // the residents whom staff must call about the reviewed change
	undo     change          // reverses the last change made in this window

	focus      string // the ID of the control that should get the focus
	focusCount int    // rises with each request for the focus; see Page
	idCount    int    // the number of entry IDs generated
}

// cacheKey contains everything on which Model.entries and Model.permitted depend. Resetting
// Model.cachedFor to the zero value forces them to be recomputed.
type cacheKey struct {
	version    plan.Version
	count      int // of entries, since absences are erased without a new version
	dayChanges int
	today      calendar.Date
	lang       string
}

// New returns the initial model.
func New() Model {
	return Model{nav: nav.New[pageID, change]("dates", calendarPageID), plan: new(plan.Plan)}
}

// Update applies a message, and returns the new model and the side effects that it requests.
func Update(m Model, msg any, env section.Env) (Model, []Intent) {
	if env.User != m.env.User { // The next user must not see the previous user's work.
		m.nav.Reset()
		m.form = form{}
		m.draft = draft{}
		m.undo = change{}
		m.scope = subject{}
		m.cachedFor = cacheKey{}
	}
	m.env = env

	update, isUpdate := msg.(feed.Update)
	if isUpdate && update.State != nil {
		m.onUpdate(update)
	}

	outcome, nextCommand := m.nav.Update(msg)
	m.request(nextCommand...)
	if outcome != nil {
		m.onOutcome(*outcome)
	}

	// While another section is shown, or before a plan has arrived, nothing is recomputed. The list
	// of residents to call is dropped, since it has their contacts. Only the next command of a
	// change that is being sent is passed on.
	if env.NavItem != section.Hours || m.plan.Revision == 0 {
		m.cachedFor = cacheKey{}
		m.callList = displaced.Model{}
		m.intents = nil
		return m, nextCommand
	}

	m.refresh(isUpdate)
	switch msg := msg.(type) {
	case section.Open:
		m.onOpen(msg.Item)
	case section.OpenCalendarEntry:
		m.openFor(msg)
	case displaced.Contacts:
		m.callList = m.callList.WithContacts(msg)
	case page.FocusLost:
		m.form.editedField = ""
	default:
		if builder.ControlID(msg) != "" {
			m.onInput(msg)
		}
	}

	intents := m.intents
	m.intents = nil
	return m, intents
}

// onUpdate copies what the calendar needs from a new state of the office.
func (m *Model) onUpdate(update feed.Update) {
	p := update.State.Queue.Plan
	m.env.Now = update.Now
	m.env.Zone = update.In(m.env.Zone)
	m.plan = &p

	today := update.State.Queue.Days(update.Now, m.env.Zone).Today
	helpers := callingHelpers(&update.State.Queue, today, update.Now)
	if !reflect.DeepEqual(today, m.staffToday) || !reflect.DeepEqual(helpers, m.helpers) {
		m.staffToday = today
		m.helpers = helpers
		m.dayChanges++
	}

	m.desks = slices.Clone(update.State.Queue.Desks)
	m.waiting = waitingByService(&update.State.Queue)
	m.closedUnits = update.State.Signage.Days(&update.State.Queue, m.env.Zone).ClosedUnits
	m.appointments = m.appointments.WithState(update.State, update.Now)
	m.displays = screenform.DisplaysWithHours(update.State)
}

// refresh recomputes the entry list, the permitted subjects, the draft and the review, if their
// inputs have changed. isUpdate says whether the current message is a feed.Update.
func (m *Model) refresh(isUpdate bool) {
	key := cacheKey{
		version:    m.plan.Version(),
		count:      len(m.plan.Calendar) + len(m.plan.OldEntries()),
		dayChanges: m.dayChanges,
		today:      m.today(),
		lang:       m.env.Lang,
	}
	if key == m.cachedFor {
		return
	}

	m.cachedFor = key
	if isUpdate {
		// The window updates its permission check only after the sections have seen the update.
		// What is computed now may rest on the old rights, so the next message must compute it
		// again.
		m.cachedFor = cacheKey{}
	}

	m.entries = m.listEntries()
	m.permitted = m.permittedSubjects()
	if scopes := m.scopes(); !slices.Contains(scopes, m.scope) {
		m.scope = scopes[0]
	}

	if m.nav.Busy() { // The update may have been caused by this window's own change.
		return
	}
	m.syncWithPlan()
	m.compose()
	if !m.nav.AtHome() {
		m.renewReview()
	}
}

func (m *Model) request(intents ...Intent) { m.intents = append(m.intents, intents...) }

func (m *Model) today() calendar.Date { return calendar.DateOf(m.env.Now.Time(), m.env.Zone) }

func (m *Model) localize(t phrase.Text) string { return i18n.Localize(m.env.Lang, t) }

// daysOf returns the days of the plan p, without what staff have changed today.
func (m *Model) daysOf(p *plan.Plan) plan.Days {
	return plan.Days{Plan: p, ClosedUnits: m.closedUnits}
}

func (m *Model) focusOn(id string) {
	m.focus = id
	m.focusCount++
}

// newID returns an entry ID that no other window generates. It is a hash, so that it does not
// reveal which window made the entry.
func (m *Model) newID() plan.EntryID {
	m.idCount++
	h := fnv.New64a()
	fmt.Fprintln(h, m.env.Self, m.env.Client, int64(m.env.Now), m.plan.CalendarVersion, m.idCount)
	return plan.EntryID(fmt.Sprintf("e%016x", h.Sum64()))
}

// AtHome reports whether the calendar is shown, rather than the review page.
func (m Model) AtHome() bool { return m.nav.AtHome() }

// WithoutContacts hides the contact details of the residents who would lose an appointment.
func (m Model) WithoutContacts() Model {
	m.callList = displaced.Model{}
	return m
}
