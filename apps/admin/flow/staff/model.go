package staff

import (
	"cmp"
	"slices"
	"time"

	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/keycopy"
	"okienko/internal/ui/pinslips"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Model is the state of the pages. It is a value type.
//
// The current page, in nav, is the state of the task. Each task starts and ends at home, the page
// of people. Issuing a PIN starts at giving, which requests a Draw, and goes on in one of two ways:
//
//   - Usually the PIN is sent to the office at once, and the page given shows it once it is
//     accepted.
//   - A PIN that nobody else could replace is first shown (copying) and typed back (retyping), and
//     is sent only then.
//
// The pages removing and requiring each confirm one command.
type Model struct {
	zone     *time.Location
	now      queue.Moment
	plan     *plan.Plan
	staff    people.State
	machines []machines.Machine
	desks    []takenDesk

	isManagerReady bool // a manager could sign in if PINs were required
	offersFirstPIN bool // see WithFirstPINOffered

	nav        nav.State[pageID, job]
	chosen     plan.PersonID
	drawCount  int            // counts the requests for a random PIN (Draw); the count tags the latest
	drawn      Drawn          // the PIN being issued
	typed      string         // the retyped PIN
	isMistyped bool           // the last retyping did not match
	isSent     bool           // the drawn PIN was sent, so the office may have stored it
	slip       pinslips.Model // the printing of the drawn PIN

	intents []Intent // collected during one Update
}

// job is what must be remembered about a command until its answer comes.
type job struct {
	from    pageID // the page that sent it
	drawTag string // of the PIN that it sets
	name    string // of the person
}

// takenDesk is a desk at which a clerk works.
type takenDesk struct {
	number int
	person plan.PersonID // empty if the plan does not list the clerk
	clerk  string
}

func takenDesks(s *queue.State) (all []takenDesk) {
	for _, d := range s.Desks {
		if desk, known := s.Plan.Desk(d.ID); known && d.Taken() {
			person, _ := people.PersonAt(&s.Plan, d)
			all = append(all, takenDesk{number: desk.Number, person: person.ID, clerk: d.Clerk})
		}
	}
	return all
}

// New returns the initial model.
func New(zone *time.Location) Model {
	return Model{zone: cmp.Or(zone, time.UTC), nav: nav.New[pageID, job]("staff", home)}
}

// WithFirstPINOffered says whether the page of people offers the office's first PIN, as package
// firstpin does. It then leaves out the note on preparing PINs.
func (m Model) WithFirstPINOffered(isOffered bool) Model {
	m.offersFirstPIN = isOffered
	return m
}

// AtHome reports whether the first page is shown.
func (m Model) AtHome() bool { return m.nav.AtHome() }

// ShowsNewPIN reports whether a newly issued PIN is on screen, not yet acknowledged.
func (m Model) ShowsNewPIN() bool { return m.nav.Current() == given }

// HidePIN removes a PIN from the screen, and ends the task so that no late answer brings one back.
func (m Model) HidePIN() Model {
	switch m.nav.Current() {
	case home: // no task is under way
	case copying, retyping:
		m.abandonPIN()
	default:
		m.open(home)
	}
	return m
}

// SelectedPerson returns the selected person. After a PIN is given, that is the next who needs one.
func (m Model) SelectedPerson() plan.PersonID { return m.chosen }

// SelectPerson selects the person whom the buttons concern.
func (m Model) SelectPerson(id plan.PersonID) Model {
	if m.AtHome() {
		m.chosen = id
		m.nav.ClearNotice()
	}
	return m
}

// Update applies a message.
func Update(m Model, msg Msg, w section.Env) (Model, []Intent) {
	outcome, _ := m.nav.Update(msg) // a job has one command, so nothing more is to be sent
	if outcome != nil && outcome.Done {
		m.onAccepted(outcome.Job)
	}

	switch msg := msg.(type) {
	case feed.Update:
		m.onUpdate(msg)
	case feed.Tick:
		m.now = msg.Now
	case Drawn:
		if m.awaits(msg.Tag) {
			m.onDrawn(msg)
		}
	case DrawFailed:
		if m.awaits(msg.Tag) {
			m.nav.Warn(phrase.T("pin.not_shared"))
		}
	case keycopy.PrintersListed, pinslips.JobChanged:
		m.updateSlip(msg, w.Lang)
	}

	if builder.ControlID(msg) != "" {
		m.buildPage(w).Dispatch(msg)
	}

	intents := m.intents
	m.intents = nil
	return m, intents
}

func (m *Model) request(intents ...Intent) { m.intents = append(m.intents, intents...) }

func (m *Model) onUpdate(update feed.Update) {
	m.now = update.Now
	m.zone = update.In(m.zone)
	if update.State == nil {
		return
	}

	wasRequired := m.pinsAreRequired()
	p := update.State.Queue.Plan
	m.plan = &p
	m.staff = update.State.People
	m.staff.PINs = slices.Clone(m.staff.PINs)
	m.staff.SignedIn = slices.Clone(m.staff.SignedIn)
	m.isManagerReady = m.staff.ManagerCanSignIn(&p, &update.State.Machines, m.now)
	m.machines = slices.Clone(update.State.Machines.Machines)
	m.desks = takenDesks(&update.State.Queue)

	_, isListed := m.person()
	becameRequired := !wasRequired && m.pinsAreRequired()
	switch {
	case becameRequired && !m.AtHome() && !m.ShowsNewPIN(): // the task's page was for an office without PINs
		m.goToNextPerson()
	case !isListed && m.nav.Current() != requiring: // the other tasks are about the selected person, who is gone
		*m = m.HidePIN()
	}
}

// open shows a page, and forgets the PIN being issued.
func (m *Model) open(to pageID) {
	m.drawn = Drawn{}
	m.isSent = false
	m.slip = pinslips.Model{}
	m.stepTo(to)
}

// stepTo shows another step of issuing the same PIN.
func (m *Model) stepTo(to pageID) {
	m.nav.Replace(to)
	m.typed = ""
	m.isMistyped = false
}

// send sends a command about the selected person.
func (m *Model) send(c office.Command) {
	person, _ := m.person()
	intents := m.nav.Send(job{from: m.nav.Current(), drawTag: m.drawn.Tag, name: person.Name}, c)
	m.isSent = m.isSent || intents != nil // Send returns nil if it has sent nothing
	m.request(intents...)
}

// onAccepted moves on once the office has accepted a command. A new PIN is shown only if the user still waits for it.
func (m *Model) onAccepted(j job) {
	switch {
	case j.from == giving && m.awaits(j.drawTag):
		m.stepTo(given)
	case j.from == giving: // the PIN is set, but the user has left without seeing it
		m.nav.Warn(phrase.T("staff.line_unseen", "Name", j.name))
	case j.from == retyping && j.drawTag == m.drawn.Tag:
		m.goToNextPerson()
	case j.from == m.nav.Current() && j.drawTag == "": // a command that sets no PIN, whose page is still shown
		m.open(home)
	}
}

// goToNextPerson returns to the list, and selects the first person who is at a desk without a PIN.
// Until PINs are required it then goes on to the others who have none.
func (m *Model) goToNextPerson() {
	m.open(home)
	staff := m.presentStaff()
	i := slices.IndexFunc(staff, m.needsPIN)
	if i < 0 && !m.pinsAreRequired() {
		i = slices.IndexFunc(staff, func(p plan.Person) bool { return !m.hasPIN(p.ID) })
	}
	if i >= 0 {
		m.chosen = staff[i].ID
	}
}

// person returns the selected person, if the plan in force lists them.
func (m Model) person() (plan.Person, bool) {
	if m.plan == nil {
		return plan.Person{}, false
	}
	return m.plan.Person(m.chosen)
}

// deskOf returns the number of the desk that a person occupies, or false if there is none.
func (m Model) deskOf(p plan.Person) (number int, ok bool) {
	for _, d := range m.desks {
		if d.person == p.ID {
			return d.number, true
		}
	}
	return 0, false
}

func (m Model) hasPIN(id plan.PersonID) bool {
	_, has := m.staff.PIN(id)
	return has
}

// needsPIN reports whether a person is at a desk but has no PIN to sign in again.
func (m Model) needsPIN(p plan.Person) bool {
	_, isAtDesk := m.deskOf(p)
	return isAtDesk && !m.hasPIN(p.ID)
}

// presentStaff returns the people whose last day is not over.
func (m Model) presentStaff() []plan.Person {
	return m.plan.Staff(calendar.DateOf(m.now.Time(), m.zone))
}

// isProtected reports whether Management and residents' data need a PIN.
func (m Model) isProtected() bool { return m.plan != nil && m.staff.Protected(m.plan) }

// pinsAreRequired reports whether the queue needs a PIN too.
func (m Model) pinsAreRequired() bool { return m.plan != nil && m.staff.Guarded(m.plan) }

func (m Model) clock(at queue.Moment) string { return phrase.Clock(at.Time().In(m.zone)) }
