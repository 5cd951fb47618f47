package content

import (
	"slices"
	"time"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Config is the tab's initial configuration.
type Config struct {
	Zone   *time.Location
	Self   string // this machine, which makes the identifiers of new items unique
	Drafts Drafts // unsaved work from the last run
}

// User is the person at the window.
type User struct {
	Lang    string
	Who     plan.PersonID // empty in an office without PINs
	Forbids refusal.Check
}

// place identifies a page.
type place string

// The pages.
const (
	home       place = "list"
	kinds      place = "kinds"
	viewing    place = "item"
	returning  place = "return"
	erasing    place = "erase"
	editing    place = "edit"
	editingRow place = "row"
	picking    place = "pick"
	browsing   place = "files"
	planning   place = "calendar"
	asking     place = "why"
)

// Model is the state of the pages. It is a value type.
type Model struct {
	self    string
	zone    *time.Location
	now     queue.Moment
	current bool // the office answers
	level   int  // the office's feature level
	plan    *plan.Plan
	signage signage.State
	version int // counts the changes of signage
	names   map[signage.ScreenID]string

	user  User
	owner plan.PersonID // whose pages these are; it outlasts a sign-out

	trail   []place // the pages above home, the shown one last
	line    page.Line
	remarks []File // of the last import, those with remarks
	focus   string
	turns   int // changes the page's name, and so applies focus
	seq     int

	shelf  shelf
	search string
	unit   plan.UnitID // of the list; AnyUnit is the user's own
	chosen signage.ItemID
	note   string         // for returning the chosen item
	works  []signage.File // of the chosen item, ticked for erasing
	picker picker

	work   Work   // in the editor
	typing string // the field whose fault waits until it is left
	drafts Drafts
	unkept bool
	keptAt queue.Moment

	sent      sent
	undo      undoable
	browser   browser
	importing importing
	stock     stock
	preview   preview
	rivals    rivals
	week      week
	moment    string // that "why" asks about, as typed

	intents []Intent // of the message in hand
}

// New returns the initial model.
func New(cfg Config) Model {
	return Model{self: cfg.Self, zone: cfg.Zone, drafts: cfg.Drafts, plan: &plan.Plan{}, unit: plan.AnyUnit, shelf: allShelves}
}

// Home reports whether the first page is shown.
func (m Model) Home() bool { return m.at() == home }

// Page describes what the tab shows to a user.
func (m Model) Page(u User) page.Page {
	m.serve(u)
	return m.sheet().Page
}

// Update applies a message.
func Update(m Model, msg Msg, u User) (Model, []Intent) {
	m.serve(u)
	switch msg := msg.(type) {
	case feed.News:
		m.hear(msg)
	case feed.Tick:
		m.now = msg.Now
		if m.dropErased(); m.now.Since(m.keptAt) >= keepEvery {
			m.keep()
		}
		m.checkFiles()
	case feed.Contact:
		m.current = msg.Current
	case feed.Answered:
		m.answered(msg)
	case Listed:
		m.listed(msg)
	case Dropped:
		m.beginImport(msg.Paths)
	case Progress:
		m.progressed(msg)
	case Imported:
		m.imported(msg)
	case FilesChecked:
		m.filesChecked(msg)
	case Drawn:
		m.drawn(msg)
	default:
		m.input(msg)
	}
	m.settle()
	m.user.Forbids = nil
	return m.flush()
}

func (m Model) flush() (Model, []Intent) {
	intents := m.intents
	m.intents = nil
	return m, intents
}

func (m *Model) ask(i Intent) { m.intents = append(m.intents, i) }

// serve turns to a user. Another person begins at the list, with unsaved work of their own.
func (m *Model) serve(u User) {
	m.user = u
	if u.Who == "" || u.Who == m.owner {
		return
	}
	m.stopImport()
	m.goHome()
	m.owner, m.unit, m.shelf, m.search, m.note, m.undo = u.Who, plan.AnyUnit, allShelves, "", "", undoable{}
	m.inherit()
}

func (m *Model) hear(n feed.News) {
	m.now, m.zone = n.Now, n.In(m.zone)
	if n.State == nil {
		return
	}
	if p := n.State.Queue.Plan; p.Revision != m.plan.Revision {
		m.plan = &p
	}
	before, s := m.signage, n.State.Signage
	m.signage, m.level = s, n.State.Machines.Level
	if !same(s.Items, before.Items) || !same(s.Screens, before.Screens) || !same(s.Sources, before.Sources) || !same(s.Alerts, before.Alerts) {
		m.version++
	}
	m.names = make(map[signage.ScreenID]string, len(s.Screens))
	for _, one := range n.State.Machines.Machines {
		m.names[signage.ScreenID(one.ID)] = one.Name
	}
}

// same reports whether a list of the state is still the same one. The rules replace what they change.
func same[T any](a, b []T) bool { return len(a) == len(b) && (len(a) == 0 || &a[0] == &b[0]) }

// settle leaves a page whose subject is gone, and refreshes what is too costly to compute for each page.
func (m *Model) settle() {
	if _, known := m.signage.Item(m.chosen); !known && slices.Contains(m.trail, viewing) {
		m.goHome()
		m.line = page.Warn("editor.line_gone")
	}
	switch m.at() {
	case editing:
		m.findRivals(m.work.item())
	case viewing:
		m.findRivals(m.item())
	case planning:
		m.planWeek()
	}
	m.redraw()
}

func (m *Model) at() place {
	if len(m.trail) == 0 {
		return home
	}
	return m.trail[len(m.trail)-1]
}

// open shows a page above the present one. One that is already below is returned to.
func (m *Model) open(p place) {
	if i := slices.Index(m.trail, p); i >= 0 {
		m.trail = m.trail[:i]
	}
	m.turn(append(slices.Clip(m.trail), p))
}

func (m *Model) back() { m.turn(m.trail[:max(0, len(m.trail)-1)]) }

func (m *Model) goHome() {
	m.turn(nil)
	m.work, m.chosen = Work{}, ""
}

func (m *Model) turn(trail []place) {
	m.trail, m.line, m.remarks, m.focus, m.typing = trail, page.Line{}, nil, "", ""
}

func (m *Model) tell(t phrase.Text) { m.line = page.Line{Text: t} }
func (m *Model) warn(t phrase.Text) { m.line = page.Line{Weight: page.Warning, Text: t} }

// item returns the chosen item.
func (m *Model) item() signage.Item {
	item, _ := m.signage.Item(m.chosen)
	return item
}

// may reports whether the user has a right in a unit.
func (m *Model) may(r plan.Right, u plan.UnitID) bool {
	return m.user.Who == "" || m.plan.MayInUnit(m.user.Who, r, u)
}

// tends reports whether the user writes or approves for a unit.
func (m *Model) tends(u plan.UnitID) bool {
	return m.may(plan.WriteContent, u) || m.may(plan.PublishContent, u)
}

// writable returns the units for which the user may write.
func (m *Model) writable() []plan.UnitID {
	return slices.DeleteFunc(screenform.Units(m.plan), func(u plan.UnitID) bool { return !m.may(plan.WriteContent, u) })
}
