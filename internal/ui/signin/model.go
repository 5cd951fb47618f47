package signin

import (
	"slices"
	"strings"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/text/textmatch"
	"okienko/internal/ui/refusal"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Step is what the person is asked for.
type Step int

// The steps.
const (
	Name      Step = iota // their name
	PIN                   // their current PIN
	New                   // a new PIN
	RepeatNew             // the new PIN again
)

// Model is the state of a window's sign-in. It is a value: its methods return a changed copy.
//
// Choosing a name leads from the step Name to PIN. A correct PIN signs the person in. If somebody
// else assigned that PIN, or the person asked to change it, the steps New and RepeatNew follow. At
// any step the model may be busy: it then ignores input until its request is answered.
type Model struct {
	machine, client string // this machine, and the name by which the office knows this window
	zone            *time.Location
	plan            *plan.Plan // nil until the office is known
	staff           people.State
	signage         signage.State
	bookings        []booking.Booking // their services decide who may change them
	now             queue.Moment
	inContact       bool         // the office is reachable
	contactLostAt   queue.Moment // when contact was lost, or else when the plan first came

	step           Step
	typed          string        // the name field's text
	highlight      int           // index of the highlighted name
	showsHighlight bool          // the user has moved the highlight or typed
	who            plan.PersonID // the person who is signing in
	digits         string        // typed into the PIN field so far
	oldPIN         string        // the PIN just proved, which the new one must differ from
	firstEntry     string        // of the new PIN
	isChanging     bool          // the person wants another PIN
	status         Status
	withoutPIN     plan.PersonID // the person reported as having no PIN
	pendingTag     string        // of the request in flight
	seq            int           // counts requests, so that each has a tag of its own
	offlineTries   int           // failed offline attempts
}

// Status is a status message of the sign-in.
type Status struct {
	Warn  bool
	Texts []phrase.Text
}

// NewModel returns the sign-in for a window on a machine, in the office's zone.
func NewModel(machine string, zone *time.Location) Model { return Model{machine: machine, zone: zone} }

// WithZone returns m with another time zone; the office's may only become known later.
func (m Model) WithZone(zone *time.Location) Model {
	m.zone = zone
	return m
}

// WithClientName returns m with the client name by which the office knows this window.
func (m Model) WithClientName(client string) Model {
	m.client = client
	return m
}

// WithState returns m with a copy of what decides people's rights.
func (m Model) WithState(s *office.State, now queue.Moment) Model {
	p := s.Queue.Plan // a shallow copy will do: a plan is replaced as a whole, and never changed
	m.plan = &p
	m.signage = s.Signage
	m.now = now

	m.staff = people.State{
		Pepper:    s.People.Pepper,
		DayKey:    s.People.DayKey,
		PINs:      slices.Clone(s.People.PINs),
		SignedIn:  slices.Clone(s.People.SignedIn),
		Finishing: s.People.Finishing,
	}
	// There are many bookings, so they are copied only after a change.
	if m.NeedsPIN() && !slices.EqualFunc(m.bookings, s.Bookings.Bookings, needsSameRights) {
		m.bookings = slices.Clone(s.Bookings.Bookings)
	}

	if _, known := p.Person(m.who); !known && m.who != "" {
		m = m.Begin("") // the person who was signing in has been removed
	}
	m.highlight = max(0, min(m.highlight, len(m.Names())-1))
	return m.refreshMessage()
}

// needsSameRights reports whether two appointments agree in all that the checks of rights read.
func needsSameRights(a, b booking.Booking) bool {
	isSameVisit := a.ID == b.ID && a.Service == b.Service && a.Also == b.Also && a.At == b.At
	return isSameVisit && a.Phase == b.Phase && a.Withdrawn == b.Withdrawn
}

// Tick updates the time and whether the office is reachable.
func (m Model) Tick(now queue.Moment, inContact bool) Model {
	// The first wait for contact begins with the plan. Before that, nobody can enter a PIN, and the
	// office may not have corrected this computer's time yet.
	beginsToAsk := m.contactLostAt == 0 && m.plan != nil
	losesContact := m.inContact && !inContact
	if beginsToAsk || losesContact {
		m.contactLostAt = now
	}
	m.now = now
	m.inContact = inContact
	return m.refreshMessage()
}

// refreshMessage replaces or clears a message that a change of contact or a new PIN has outdated.
func (m Model) refreshMessage() Model {
	if len(m.status.Texts) == 0 {
		return m
	}

	isStale := false
	switch m.status.Texts[0].Key {
	case "pin.no_office":
		if m.inContact { // an empty field alone would look as if the PIN had been wrong
			m.status = Status{Texts: []phrase.Text{phrase.T("pin.office_back")}}
		}
	case "pin.office_back":
		isStale = !m.inContact
	case "pin.alone_locked":
		isStale = m.inContact
	case "pin.none":
		_, hasPINNow := m.staff.PIN(m.withoutPIN)
		isStale = hasPINNow
	}

	if isStale {
		m.status = Status{}
	}
	return m
}

// Begin restarts the sign-in. It asks for the given person's PIN, or for a name if who is empty or has been removed.
func (m Model) Begin(who plan.PersonID) Model {
	m.step = Name
	m.who = ""
	m.typed = ""
	m.highlight = 0
	m.showsHighlight = false
	m.digits = ""
	m.oldPIN = ""
	m.firstEntry = ""
	m.isChanging = false
	m.status = Status{}
	m.pendingTag = ""

	if m.plan == nil {
		return m
	}
	if _, known := m.plan.Person(who); known {
		m.who = who
		m.step = PIN
	}
	return m
}

// BeginPINChange starts a PIN change, which first asks for the current PIN.
func (m Model) BeginPINChange(who plan.PersonID) Model {
	m = m.Begin(who)
	m.isChanging = true
	return m
}

// Suggest preselects the person with a previously used name, unless someone is already chosen.
func (m Model) Suggest(name string) Model {
	if m.step == Name && m.plan != nil {
		for _, p := range m.presentStaff() {
			if p.Name == name {
				return m.choose(p.ID)
			}
		}
	}
	return m
}

// presentStaff returns the people whose last day is not over.
func (m Model) presentStaff() []plan.Person {
	return m.plan.Staff(calendar.DateOf(m.now.Time(), m.zone))
}

// whyNoName explains why none of the present staff has the typed name.
func (m Model) whyNoName() phrase.Text {
	if m.IsNeeded() {
		for _, p := range m.plan.People {
			if textmatch.MatchesPrefixes(p.Name, m.typed) {
				return phrase.T("refusal.has_left", "name", p.Name)
			}
		}
	}
	return phrase.T("pin.nobody")
}

// IsNeeded reports whether the plan lists any people, so that sign-in is needed.
func (m Model) IsNeeded() bool { return m.plan != nil && len(m.plan.People) > 0 }

// NeedsPIN reports whether signing in requires a PIN.
func (m Model) NeedsPIN() bool { return m.IsNeeded() && m.staff.Protected(m.plan) }

// QueueNeedsPIN reports whether running the queue requires a sign-in with a PIN too.
func (m Model) QueueNeedsPIN() bool { return m.IsNeeded() && m.staff.Guarded(m.plan) }

// MayFinishWithoutPIN reports whether the desk may finish its visit without a PIN, because the visit began before PINs were
// required.
func (m Model) MayFinishWithoutPIN(d queue.Desk) bool { return m.staff.Finishes(d) }

// LockAfter returns how long a window may be idle before it asks for the PIN again. Zero means
// never.
func (m Model) LockAfter() time.Duration {
	if m.plan == nil {
		return 0
	}
	return m.plan.Rules.LockAfter()
}

// SignedInPerson returns the person signed in at this window, or "".
func (m Model) SignedInPerson() plan.PersonID {
	if m.client == "" {
		return ""
	}
	return m.staff.Who(m.machine, m.client, m.now)
}

// Step returns the current step.
func (m Model) Step() Step { return m.step }

// PINOf returns what the office stores about a person's PIN, which is zero if they have none.
func (m Model) PINOf(id plan.PersonID) people.PIN {
	p, _ := m.staff.PIN(id)
	return p
}

// TypedName returns the name field's text.
func (m Model) TypedName() string { return m.typed }

// DigitCount returns the number of digits typed.
func (m Model) DigitCount() int { return len(m.digits) }

// TypedDigits returns the typed digits, for a masked field.
func (m Model) TypedDigits() string { return m.digits }

// Forbids returns why the signed-in person may not give a command, or nil. q need only hold the
// state that the command concerns; if it is nil, the plan stands in for it.
func (m Model) Forbids(q *queue.State, c office.Command) *queue.Refusal {
	switch {
	case !m.NeedsPIN():
		return nil
	case q == nil:
		q = &queue.State{Plan: *m.plan}
	}
	s := office.State{Queue: *q, People: m.staff, Bookings: booking.State{Bookings: m.bookings}, Signage: m.signage}
	return refusal.Of(c, s.Forbids(m.machine, m.client, c, m.now))
}

// IsBusy reports whether an answer is awaited.
func (m Model) IsBusy() bool { return m.pendingTag != "" }

// IsChoosingPIN reports whether a person whose PIN was right is choosing one of their own.
func (m Model) IsChoosingPIN() bool { return m.step == New || m.step == RepeatNew }

// IsIdle reports whether no answer is awaited and no new PIN is being chosen.
func (m Model) IsIdle() bool { return !m.IsBusy() && !m.IsChoosingPIN() }

// IsChangingPIN reports whether the person asked for another PIN.
func (m Model) IsChangingPIN() bool { return m.isChanging }

// ChosenPerson returns the person who is signing in, or false if nobody is chosen.
func (m Model) ChosenPerson() (plan.Person, bool) {
	if m.plan == nil {
		return plan.Person{}, false
	}
	return m.plan.Person(m.who)
}

// NameEntry is an entry in the list of names.
type NameEntry struct {
	ID   plan.PersonID
	Name string
	Note phrase.Text // why this person cannot sign in now; may be empty
	On   bool        // highlighted
}

// Names returns the people who match the typed text, in the plan's order.
func (m Model) Names() []NameEntry {
	if m.plan == nil {
		return nil
	}

	var all []NameEntry
	for _, p := range m.presentStaff() {
		if textmatch.MatchesPrefixes(p.Name, m.typed) {
			all = append(all, NameEntry{ID: p.ID, Name: p.Name, Note: m.note(p.ID)})
		}
	}

	if m.highlight < len(all) {
		all[m.highlight].On = m.showsHighlight || len(all) == 1 // do not preselect the first of several
	}
	return all
}

// note returns a remark if a person's PIN is missing or locked.
func (m Model) note(id plan.PersonID) phrase.Text {
	if !m.NeedsPIN() {
		return phrase.Text{}
	}

	p, has := m.staff.PIN(id)
	switch {
	case !has:
		return phrase.T("pin.has_none")
	case m.now < p.LockedUntil:
		return phrase.T("pin.is_locked", "Time", m.formatTime(p.LockedUntil))
	}
	return phrase.Text{}
}

func (m Model) formatTime(at queue.Moment) string { return phrase.Clock(at.Time().In(m.zone)) }

// Status returns the current status message.
func (m Model) Status() Status {
	if len(m.status.Texts) > 0 {
		return m.status
	}

	switch m.step {
	case PIN:
		p, has := m.staff.PIN(m.who)
		if !has && m.NeedsPIN() { // PINs were switched on while this person worked
			return m.warnNoPIN().status
		}
		if m.now < p.LockedUntil {
			return Status{Warn: true, Texts: m.lockedTexts(p.LockedUntil)}
		}
	case New, RepeatNew:
		if !m.isChanging { // the person did not ask for this: a PIN that somebody gave them must be replaced
			return Status{Texts: []phrase.Text{phrase.T("pin.given")}}
		}
		return Status{Texts: []phrase.Text{phrase.T("pin.rule")}}
	}
	return Status{}
}

// Label returns the PIN field's label.
func (m Model) Label() phrase.Text {
	switch {
	case m.step == New:
		return phrase.T("pin.field_new")
	case m.step == RepeatNew:
		return phrase.T("pin.field_again")
	case m.isChanging:
		return phrase.T("pin.field_present")
	}
	return phrase.T("pin.field")
}

// lockedTexts returns sentences saying until when a PIN is locked and who can unlock it.
func (m Model) lockedTexts(until queue.Moment) []phrase.Text {
	texts := []phrase.Text{phrase.T("pin.locked", "Time", m.formatTime(until))}
	if names := m.pinAdmins(m.who); names != "" {
		texts = append(texts, phrase.T("pin.who_unlocks", "Names", names))
	}
	return texts
}

// PINAdmins returns the names of people who can reset the chosen person's PIN, or "".
func (m Model) PINAdmins() string { return m.pinAdmins(m.who) }

// WhoGivesPINs returns the sentence that names the people who give PINs. It is empty if none of
// them can sign in now.
func (m Model) WhoGivesPINs() phrase.Text {
	if names := m.pinAdmins(""); names != "" {
		return phrase.T("pin.who_gives", "Names", names)
	}
	return phrase.Text{}
}

// maxPINAdmins is the maximum number of names in a message.
const maxPINAdmins = 3

// pinAdmins returns the names of people, other than the given one, who can set and unlock PINs.
func (m Model) pinAdmins(except plan.PersonID) string {
	var names []string
	for _, p := range m.presentStaff() {
		pin, has := m.staff.PIN(p.ID)
		canSignIn := has && m.now >= pin.LockedUntil
		canHelp := p.ID != except && canSignIn && m.plan.MayEverywhere(p.ID, plan.EditPeople)
		if canHelp && len(names) < maxPINAdmins {
			names = append(names, p.Name)
		}
	}
	return strings.Join(names, ", ")
}
