package staff

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Msg is an input to Update: feed.News, feed.Tick, feed.Answered, a message of package page, Drawn
// or Failed.
type Msg = any

// Intent is a side effect that Update requests: feed.Send or Draw.
type Intent = any

// Draw asks to generate a PIN for a person. The result is Drawn or Failed.
type Draw struct {
	Tag    string
	Person plan.PersonID
	Pepper people.Secret
}

// Drawn is a generated PIN. It takes effect when the office accepts Command. The digits are shown
// once and never stored.
type Drawn struct {
	Tag     string
	Digits  string
	Command people.SetPIN
}

// Failed reports that Draw failed: the secret for PINs is not shared with this machine yet.
type Failed struct {
	Tag string
}

// place identifies a page.
type place string

// The pages.
const (
	home   place = "people"
	giving place = "give_pin"
	given  place = "given_pin"
	taking place = "take_pin"

	requiring place = "require_pins"

	// The pages for a PIN that must be retyped before it takes effect.
	copying place = "copy_pin"
	proving place = "prove_pin"
)

// Model is the state of the pages. It is a value type.
type Model struct {
	zone     *time.Location
	lang     string
	now      queue.Moment
	plan     *plan.Plan
	staff    people.State
	machines []machines.Machine
	desks    []seat
	level    int // the office's feature level

	managerReady bool // a manager could sign in if PINs were required

	at      place
	chosen  plan.PersonID
	drawn   Drawn  // the PIN being issued
	typed   string // the retyped PIN
	unsure  bool   // a reply was lost, so the PIN may be set
	line    page.Line
	pending string
	seq     int
}

// seat is an occupied desk.
type seat struct {
	number int
	person plan.PersonID // empty if the plan does not list the clerk
	clerk  string
}

// seats returns the occupied desks.
func seats(s *queue.State) (all []seat) {
	for _, d := range s.Desks {
		if place, known := s.Plan.Desk(d.ID); known && d.Taken() {
			who, _ := people.PersonAt(&s.Plan, d)
			all = append(all, seat{place.Number, who.ID, d.Clerk})
		}
	}
	return all
}

// New returns the initial model.
func New(zone *time.Location) Model { return Model{zone: cmp.Or(zone, time.UTC), at: home} }

// Home reports whether the first page is shown.
func (m Model) Home() bool { return m.at == home }

// ShowsNewPIN reports whether a newly issued PIN is on screen, not yet acknowledged.
func (m Model) ShowsNewPIN() bool { return m.at == given }

// Hide removes a PIN from the screen.
func (m Model) Hide() Model {
	switch m.at {
	case given:
		return m.turn(home)
	case copying, proving:
		return m.giveUp()
	}
	return m
}

// irreplaceable reports whether no one else could issue this person a new PIN. Losing such a PIN
// would lock out the only person who can issue PINs, or everyone if it is the first, so it must be
// retyped before it takes effect.
func (m Model) irreplaceable(one plan.PersonID) bool {
	return m.plan.MayEverywhere(one, plan.EditPeople) && !slices.ContainsFunc(m.plan.People, func(p plan.Person) bool {
		_, has := m.staff.PIN(p.ID)
		return has && p.ID != one && m.plan.MayEverywhere(p.ID, plan.EditPeople)
	})
}

// Update applies a message. lang is the user's language.
func Update(m Model, msg Msg, lang string) (Model, []Intent) {
	m.lang = lang
	switch msg := msg.(type) {
	case feed.News:
		return m.news(msg), nil
	case feed.Tick:
		m.now = msg.Now
	case feed.Answered:
		return m.answered(msg), nil
	case Drawn:
		if msg.Tag == m.pending && m.pending != "" {
			return m.drew(msg)
		}
	case Failed:
		if msg.Tag == m.pending && m.pending != "" {
			m.pending = ""
			m.line = page.Line{Weight: page.Warning, Text: phrase.T("pin.not_shared")}
		}
	case page.Picked:
		m.chosen, m.line = plan.PersonID(msg.Row), page.Line{}
	case page.Typed:
		if m.pending == "" {
			m.typed, m.line = msg.Text, page.Line{}
		}
	case page.Pressed:
		if m.pending == "" {
			return m.pressed(msg.ID)
		}
	}
	return m, nil
}

func (m Model) news(n feed.News) Model {
	m.now, m.zone = n.Now, n.In(m.zone)
	if n.State == nil {
		return m
	}
	guarded := m.guarded()
	p := n.State.Queue.Plan
	m.plan = &p
	m.staff = n.State.People
	m.staff.PINs, m.staff.SignedIn = slices.Clone(m.staff.PINs), slices.Clone(m.staff.SignedIn)
	m.level, m.managerReady = n.State.Machines.Level, m.staff.ManagerCanSignIn(&p, &n.State.Machines, m.now)
	m.machines, m.desks = slices.Clone(n.State.Machines.Machines), seats(&n.State.Queue)
	if !guarded && m.guarded() && m.at != home && m.at != given { // PINs became required, here or elsewhere
		return m.turn(home).next()
	}
	return m
}

// deskOf returns the number of the desk that a person occupies.
func (m Model) deskOf(p plan.Person) (number int, sits bool) {
	for _, d := range m.desks {
		if d.person == p.ID {
			return d.number, true
		}
	}
	return 0, false
}

// needsPIN reports whether a person is at a desk but has no PIN to sign in again.
func (m Model) needsPIN(p plan.Person) bool {
	_, has := m.staff.PIN(p.ID)
	_, works := m.deskOf(p)
	return works && !has
}

// next selects the first person who is at a desk without a PIN. While PINs are being prepared it
// then goes on to the others who have none.
func (m Model) next() Model {
	i := slices.IndexFunc(m.plan.People, m.needsPIN)
	if i < 0 && m.preparing() {
		i = slices.IndexFunc(m.plan.People, func(p plan.Person) bool { _, has := m.staff.PIN(p.ID); return !has })
	}
	if i >= 0 {
		m.chosen = m.plan.People[i].ID
	}
	return m
}

func (m Model) turn(to place) Model {
	m.at, m.line, m.pending, m.drawn, m.typed, m.unsure = to, page.Line{}, "", Drawn{}, "", false
	return m
}

// turnWith switches pages but keeps the PIN being issued.
func (m Model) turnWith(to place) Model {
	drawn, unsure := m.drawn, m.unsure
	m = m.turn(to)
	m.drawn, m.unsure = drawn, unsure
	return m
}

// drew sends a generated PIN to the office, or first shows it for retyping if it is irreplaceable.
func (m Model) drew(d Drawn) (Model, []Intent) {
	d.Command.Prepared = m.preparing()
	m.drawn = d
	if m.irreplaceable(d.Command.Person) {
		return m.turnWith(copying), nil
	}
	return m.send(d.Command)
}

// confirmPIN sends the PIN to the office if it was retyped correctly.
func (m Model) confirmPIN() (Model, []Intent) {
	if strings.Join(strings.Fields(m.typed), "") != m.drawn.Digits {
		m.typed, m.line = "", page.Warn("staff.line_other_pin")
		return m, nil
	}
	return m.send(m.drawn.Command)
}

// giveUp abandons a PIN that the office has not confirmed.
func (m Model) giveUp() Model {
	unsure := m.unsure
	if m = m.turn(home); !unsure {
		m.line = page.Line{Text: phrase.T("staff.line_not_given")}
	}
	return m
}

func (m Model) send(c interface{ Kind() string }) (Model, []Intent) {
	m = m.begin()
	return m, []Intent{feed.Send{Tag: m.pending, Command: c}}
}

// begin assigns a new tag to the next request.
func (m Model) begin() Model {
	m.seq++
	m.pending = "staff-" + strconv.Itoa(m.seq)
	m.line = page.Line{Text: phrase.T("admin.line_running")}
	return m
}

func (m Model) answered(a feed.Answered) Model {
	switch {
	case a.Tag != m.pending || m.pending == "":
		return m
	case a.Lost:
		m.pending, m.unsure, m.line = "", true, page.Warn("admin.line_lost")
		return m
	case a.Answer.Refusal != nil:
		m.pending, m.line = "", page.Line{Weight: page.Warning, Text: refusal.Text(a.Answer.Refusal)}
		return m
	case m.at == giving:
		return m.turnWith(given)
	case m.at == proving:
		return m.turn(home).next()
	}
	return m.turn(home)
}

// person returns the selected person, or the first.
func (m Model) person() (plan.Person, bool) {
	if m.plan == nil || len(m.plan.People) == 0 {
		return plan.Person{}, false
	}
	if p, known := m.plan.Person(m.chosen); known {
		return p, true
	}
	return m.plan.People[0], true
}

func (m Model) guarded() bool { return m.plan != nil && m.staff.Guarded(m.plan) }

func (m Model) clock(at queue.Moment) string { return phrase.Clock(at.Time().In(m.zone)) }
