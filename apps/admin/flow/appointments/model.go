// Package appointments is the manager's section about appointments: those of a day, and the lists of
// people whom somebody should call.
package appointments

import (
	"cmp"
	"slices"

	"okienko/apps/admin/flow/displaced"
	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// Intent is a side effect that Update requests: feed.Send or displaced.OpenContacts.
type Intent = any

// The lists, as items of section.Open and IDs of their tabs.
const (
	byDay     = "day"
	Stranded  = "stranded"    // those that have no place
	Unreached = "unreached"   // those whose mail may not have arrived
	Signing   = "interpreter" // those for whom an interpreter is still to be arranged
	Flooded   = "flooded"     // those that may be a robot's
)

var lists = []string{byDay, Stranded, Unreached, Signing, Flooded}

// The keys of an appointment's actions.
const (
	moveKey   = "F7"
	cancelKey = "F11"
)

type place string

const (
	listing place = "appointments"
	moving  place = "appointments-move"
)

// job is a command on its way.
type job struct {
	done  phrase.Text // the notice of its success
	moved booking.ID  // the booking that it moves, if any
}

// Model is the state of the section. It is a value type.
type Model struct {
	nav       nav.State[place, job]
	calendar  displaced.Calendar
	who       plan.PersonID
	list      string
	date      calendar.Date // zero follows today
	typedDate *string       // in the date's field, if anything
	people    displaced.Model
	byCode    booking.ID          // found by its whole code, and so listed on its day for anybody
	toConfirm string              // the ID of what the next press cancels: a booking, or the flood's button
	toggled   map[booking.ID]bool // bookings of a flood whose tick the manager has changed
	move      moveForm
}

// New returns the initial model.
func New() Model { return Model{nav: nav.New[place, job]("appointments", listing), list: byDay} }

// With returns the model with a newer calendar. The window shares one, since it is costly to keep.
func (m Model) With(c displaced.Calendar) Model {
	m.calendar = c
	return m
}

// WithoutContacts hides the contacts again, and ignores those on their way.
func (m Model) WithoutContacts() Model {
	m.people = m.people.WithoutContacts()
	return m
}

// Update applies a message.
func Update(m Model, msg any, w section.Window) (Model, []Intent) {
	if w.Who != "" && w.Who != m.who {
		m = m.withList(byDay)
		m.who, m.toggled = w.Who, nil
	}
	outcome, intents := m.nav.Update(msg)
	if outcome != nil {
		return m.onOutcome(*outcome, w), nil
	}
	switch msg := msg.(type) {
	case section.Open:
		if m = m.WithoutContacts().withoutNotice(); slices.Contains(lists, msg.Item) {
			m = m.withList(msg.Item)
		} else if OfCode(msg.Item) {
			m = m.withCodeHit(msg.Item, w)
		}
	case displaced.Contacts:
		m.people = m.people.WithContacts(msg)
	case page.Left:
		m.typedDate = nil // the field shows the day that is listed
	case page.Typed, page.Picked, page.Pressed:
		return m.onInput(msg, w)
	}
	return m, intents
}

// onInput passes the user's input to its control. Any input withdraws a question whether to cancel.
func (m Model) onInput(msg any, w section.Window) (Model, []Intent) {
	pb := m.buildPage(w)
	m = m.withoutNotice()
	pb.Dispatch(msg)
	return m, pb.intents
}

// withoutNotice withdraws the notice, and with it a question whether to cancel.
func (m Model) withoutNotice() Model {
	m.toConfirm = ""
	m.nav.Clear()
	return m
}

// withList turns to a list, with nothing selected.
func (m Model) withList(list string) Model {
	m.list, m.byCode = list, ""
	m.people, m.toConfirm = displaced.Model{}, ""
	m.nav.GoHome()
	return m
}

func today(w section.Window) calendar.Date { return calendar.DateOf(w.Now.Time(), w.Zone) }

func (m Model) day(w section.Window) calendar.Date { return cmp.Or(m.date, today(w)) }

// readDate takes a date without a year for one of the past month, or a later one.
func readDate(text string, w section.Window) (calendar.Date, bool) {
	return calendartext.ReadDate(text, today(w).AddDays(-31))
}

// visibilityFor returns how much of an appointment a list gives away. That for interpreters tells of a need.
func visibilityFor(list string) booking.Visibility {
	if list == Signing {
		return booking.InFull
	}
	return booking.InOutline
}

// peopleIn returns those of a list whom the user sees.
func (m Model) peopleIn(list string, w section.Window) displaced.List {
	l := displaced.List{Calendar: m.calendar, Now: w.Now, Lang: w.Lang}
	switch {
	case list == byDay:
		l.People = l.On(m.day(w))
	case list == Stranded:
		l.People = l.Stranded(w.Now)
	case list == Unreached:
		l.People = l.Unreached(w.Now)
	case list == Signing:
		l.People = l.WithoutInterpreter(w.Now)
	case l.Flood() != 0:
		l.People = l.Flooded(w.Now)
	}
	l.People = slices.DeleteFunc(l.People, func(b booking.Booking) bool {
		return l.Sees(w.Who, b) < visibilityFor(list) && (list != byDay || b.ID != m.byCode)
	})
	return l
}

// toCall returns those whose contacts one press shows. Nobody needs a whole day's.
func (m Model) toCall(l displaced.List) displaced.List {
	if b, found := m.people.Person(l); found && m.list == byDay {
		l.People = []booking.Booking{b}
	}
	return l
}

func (m Model) onOutcome(o nav.Outcome[job], w section.Window) Model {
	switch isFormShown := m.nav.Current() == moving && o.Job.moved == m.move.booking.ID; {
	case o.Done:
		if m = m.withoutNotice(); isFormShown {
			m.nav.Back()
		}
		m.nav.Inform(o.Job.done)
	case isFormShown: // somebody has taken the time
		m.move = m.newMove(m.move.booking, m.move.to, w)
	}
	return m
}
