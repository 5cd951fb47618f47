// Package appointments is the manager's section about appointments: the diary that it shares with the desk, and the
// lists for interpreters and for a robot's bookings.
package appointments

import (
	"slices"

	"okienko/apps/admin/flow/displaced"
	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/diary/session"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Intent is a side effect that Update requests: feed.Send, session.Request or displaced.OpenContacts.
type Intent = any

// The values of section.Open.Item. inDiary, InterpreterItem, FloodItem and LostItem are also the
// IDs of the section's tabs.
const (
	inDiary         = "diary"
	ToCallItem      = "to_ring"     // the diary's list of people to call
	StrandedItem    = "stranded"    // the first appointment of [Model.Stranded]
	ErasureItem     = "erasure"     // the diary, which says how to erase a resident's data
	FailedPrintItem = "unprinted"   // the diary, which reports a print that has failed
	InterpreterItem = "interpreter" // the appointments for which a sign-language interpreter is still to be arranged
	FloodItem       = "flooded"     // the bookings that may be a robot's
	LostItem        = "lost"        // the appointments whose contacts are lost
)

// The keys of an appointment's actions.
const (
	contactKey = "F2"
	moveKey    = "F7"
	cancelKey  = "F11"
)

// job describes a command that awaits its answer.
type job struct {
	done phrase.Text // the notice of its success
}

// Model is the state of the section. It is a value type. The field list selects one of three tabs:
// the diary, the list for interpreters, or the list of a flood. Escape leads from either list back
// to the diary, as does a change of user.
type Model struct {
	nav  nav.State[string, job]
	who  plan.PersonID // the last user
	list string        // the tab that is shown: inDiary, InterpreterItem, FloodItem or LostItem

	diary       diary.Model
	office      *queue.State // only the plans, the day and its stops
	bookings    *session.Bookings
	usesPINs    bool
	seed        string // the secret from which new appointments get their tokens
	inputs      int    // counts the user's inputs, so that each gives another token
	moveInputNo int    // the value of inputs when a move was last begun
	findCount   int    // how often the key for the search field was pressed
	inSearch    bool   // the last input was in that field

	calendar  displaced.Calendar
	people    displaced.Model
	toConfirm string              // the ID of the button whose next press cancels
	toggled   map[booking.ID]bool // bookings of a flood whose tick the manager has changed
}

// New returns the initial model. The seed is a random secret, from which new appointments get their
// tokens.
func New(seed string) Model {
	return Model{
		nav:      nav.New[string, job]("appointments", "appointments"),
		list:     inDiary,
		seed:     seed,
		office:   new(queue.State),
		bookings: new(session.Bookings),
	}
}

// WithCalendar returns the model with a newer calendar. The sections share one calendar, since it
// is costly to keep up to date.
func (m Model) WithCalendar(c displaced.Calendar) Model {
	m.calendar = c
	return m
}

// Sync must be called after every message, once the window knows the time and the user's rights. It
// forgets the names and contacts that are no longer shown, and asks for any that are missing. While
// the window is locked or another person uses it, unfinished work waits for its owner.
func (m Model) Sync(w section.Env) (_ Model, intents []Intent) {
	isAnotherUser := w.User != "" && w.User != m.who
	isLocked := w.NavItem == ""
	if isAnotherUser || isLocked {
		m.diary.Hold(m.who, false /* sparesNew */)
	}
	if isAnotherUser {
		m = m.withList(inDiary)
		m.who = w.User
		m.toggled = nil
	}
	if !isLocked {
		m.diary.Release(w.User)
	}

	switch {
	case w.NavItem != section.Appointments:
		m.people = m.people.WithoutContacts()
		m.diary.Hide()
	case m.list != inDiary:
		m.diary.Hide()
	default:
		intents = m.diary.Resume(m.session(w))
	}
	return m, intents
}

// Update applies a message and returns the next model and its intents.
func Update(m Model, msg any, w section.Env) (Model, []Intent) {
	outcome, intents := m.nav.Update(msg)
	if outcome != nil && outcome.Done {
		m = m.withoutNotice()
		m.nav.Inform(outcome.Job.done)
	}

	switch msg := msg.(type) {
	case feed.Update:
		m.onOfficeUpdate(msg)
	case section.Open:
		intents = m.open(msg.Item, w)
	case displaced.Contacts:
		m.people = m.people.WithContacts(msg)
	case session.Answer, feed.Answered:
		intents = append(intents, m.diary.Update(m.session(w), msg)...)
	default:
		if builder.ControlID(msg) != "" {
			return m.onInput(msg, w)
		}
	}
	return m, intents
}

// open shows what the Item of a section.Open names.
func (m *Model) open(item string, w section.Env) []Intent {
	m.people = m.people.WithoutContacts()
	*m = m.withoutNotice()

	switch {
	case item == InterpreterItem, item == FloodItem, item == LostItem:
		*m = m.withList(item)
	case item == FailedPrintItem:
		*m = m.withList(inDiary)
	case item == ErasureItem:
		*m = m.withList(inDiary)
		m.findCount++
		return m.diary.ExplainErasure(m.session(w))
	case item == ToCallItem:
		*m = m.withList(inDiary)
		return m.diary.ShowCalls(m.session(w))
	case item == StrandedItem:
		*m = m.withList(inDiary)
		if list := m.Stranded(w); len(list) > 0 {
			return m.diary.Open(m.session(w), list[0].ID)
		}
	case IsCodeHit(item):
		return m.openCodeHit(item, w)
	}
	return nil
}

// onInput passes the user's input to its control. Any input withdraws a request for confirmation.
func (m Model) onInput(msg any, w section.Env) (Model, []Intent) {
	m.inputs++
	// The page is built first, as the user saw it, so a second press still finds the request that it
	// confirms. pb points to m, so the action that Dispatch runs changes m.
	pb := m.buildPage(w)
	m.inSearch = builder.ControlID(msg) == diary.SearchID
	m = m.withoutNotice()
	if m.list == inDiary {
		pb.intents = m.diary.Update(m.session(w), msg)
	}
	pb.Dispatch(msg)
	return m, pb.intents
}

// withoutNotice clears the notice, and with it any request for confirmation.
func (m Model) withoutNotice() Model {
	m.toConfirm = ""
	m.nav.ClearNotice()
	return m
}

// withList switches to a tab, with nothing selected.
func (m Model) withList(list string) Model {
	m.list, m.people = list, displaced.Model{}
	return m.withoutNotice()
}

// visibilityFor returns how much of an appointment the user must be allowed to see for it to appear
// in a list. Being on the list for interpreters reveals a resident's need, so that list takes full
// visibility.
func visibilityFor(list string) booking.Visibility {
	if list == InterpreterItem {
		return booking.InFull
	}
	return booking.InOutline
}

// peopleIn returns the appointments of a tab's list that the user may see.
func (m Model) peopleIn(list string, w section.Env) displaced.List {
	l := displaced.List{Calendar: m.calendar, Now: w.Now, Lang: w.Lang}
	switch {
	case list == InterpreterItem:
		l.People = l.WithoutInterpreter(w.Now)
	case list == LostItem:
		l.People = m.withLostContacts(w.Now)
	case l.FloodStart() != 0:
		l.People = l.FloodBookings(w.Now)
	}
	l.People = slices.DeleteFunc(l.People, func(b booking.Booking) bool { return l.Visibility(w.User, b) < visibilityFor(list) })
	return l
}
