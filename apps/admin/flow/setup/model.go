package setup

import (
	"slices"
	"strings"
	"time"

	"okienko/apps/admin/flow/displaced"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

// Config is the initial configuration of the pages.
type Config struct {
	Zone    *time.Location // of the office; nil is UTC
	Example plan.Plan      // example plan for a new office
	Office  string         // name of a newly founded office; starts the guide
	Drafts  Drafts         // unapplied changes from the last run
}

// Msg is an input to Update: feed.News, feed.Tick, feed.Answered, or a message of package page or
// of this package.
type Msg = any

// Intent is a side effect that Update requests: feed.Send or a type of this package.
type Intent = any

// place identifies a page.
type place string

// The pages.
const (
	home       place = "home"
	things     place = "things"
	choosing   place = "choosing"
	undoing    place = "undoing"
	importing  place = "importing"
	mistaken   place = "mistaken"
	listing    place = "listing"
	exporting  place = "exporting"
	guiding    place = "guiding"
	displacing place = "displacing" // whom the plan leaves without a place
)

// Model is the state of the set-up. It is a value type: Update returns a new one.
type Model struct {
	cfg      Config
	now      queue.Moment
	known    bool
	lang     string
	base     plan.Plan // the plan in force
	earlier  plan.Plan // the previous plan; revision 0 if none
	began    plan.Plan // the plan that the draft is based on
	draft    plan.Plan
	live     Live
	calendar displaced.Calendar

	at         place
	part       string
	trail      []spot   // the selected item at each nesting level
	field      string   // whose options are shown
	typed      []typing // raw field texts
	writes     string   // the field being edited; its errors are deferred
	fresh      string   // the item just added; its errors are deferred
	passed     []string // its fields that the focus has left
	copies     int      // trailing copies of the form's day
	turns      int      // number of page changes
	focus      string   // the block to focus first
	line       page.Line
	asked      string // the button awaiting a second press
	pendingTag string // tag of the command in flight
	done       phrase.Text
	seq        int
	files      files
	guide      guide
	calls      displaced.Model
	undoes     bool // the list of the displaced is about an undo

	guarded bool // PINs are required
	level   int  // the office's feature level

	who    plan.PersonID // whose draft it is
	left   Draft         // their stored draft, until the plan catches up
	others Drafts        // other people's drafts
	kept   Drafts        // as last sent in KeepDrafts
	keptAt queue.Moment
}

// spot locates an item by list path and index.
type spot struct {
	list string
	i    int
}

// typing is the raw text of a field.
type typing struct {
	id, text string
	fault    string // catalogue key of the parse error; empty if valid
}

// New returns the initial model.
func New(cfg Config) Model {
	if cfg.Zone == nil {
		cfg.Zone = time.UTC
	}
	m := Model{cfg: cfg, at: home, lang: "pl", guide: newGuide(cfg.Office), others: cfg.Drafts, kept: cfg.Drafts, left: cfg.Drafts[""]}
	if cfg.Office != "" { // a new office whose founder chose the guide
		m.at = guiding
	}
	return m
}

// Update applies a message. lang is the user's language.
func Update(m Model, msg Msg, lang string) (Model, []Intent) {
	m.lang = lang
	switch msg := msg.(type) {
	case feed.News:
		return m.news(msg), nil
	case feed.Tick:
		if m.now = msg.Now; m.now.Since(m.keptAt) >= keepEvery {
			return m.Keep()
		}
	case feed.Answered:
		return m.answered(msg), nil
	case page.Typed, page.Chose, page.Picked, page.Pressed:
		return m.does(msg)
	case page.Left:
		m.writes, m.passed = "", append(slices.Clone(m.passed), msg.ID)
	case FilesFound, FileRead, FileWritten:
		return m.handleFileResult(msg), nil
	case displaced.Contacts:
		return m.updateCalls(msg)
	}
	return m, nil
}

// does handles user input.
func (m Model) does(msg Msg) (Model, []Intent) {
	m.writes = ""
	if pressed, ok := msg.(page.Pressed); ok {
		return m.pressed(pressed.ID)
	}
	m.asked = ""
	switch msg := msg.(type) {
	case page.Typed:
		m.writes = msg.ID
		return m.write(msg.ID, msg.Text), nil
	case page.Chose:
		return m.chose(msg), nil
	case page.Picked:
		return m.picked(msg)
	}
	return m, nil
}

// news copies the state that the pages need, and merges other people's plan changes into the
// draft.
func (m Model) news(n feed.News) Model {
	m.now, m.cfg.Zone = n.Now, n.In(m.cfg.Zone)
	if n.State == nil {
		return m
	}
	m.live, m.calendar = LiveIn(&n.State.Queue), m.calendar.Hear(n.State, n.Now)
	m.guarded, m.level = n.State.People.Guarded(&n.State.Queue.Plan), n.State.Machines.Level
	return m.rebase(n.State.Queue.Plan, n.State.Queue.Previous)
}

// rebase rebases the draft onto the office's current plan.
func (m Model) rebase(office, previous plan.Plan) Model {
	m, again := m.restoreDraft(office)
	if m.known && office.Revision == m.base.Revision && !again {
		return m
	}
	m.known, m.asked = true, ""
	if m.base.Revision == 0 && office.Revision > 0 && m.at == guiding && m.pendingTag == "" { // from a file, which may take a moment
		m = m.turn(home)
	}
	if m.at == displacing && m.pendingTag == "" { // what was agreed to is not what would be saved
		m = m.turn(home)
	}
	was := m.draft
	m.base, m.earlier = edit.Clone(office), edit.Clone(previous)
	if !m.changed() {
		m.draft = edit.Clone(m.base)
		if again {
			m.line = page.Line{Text: phrase.T("setup.line_again")}
		}
	} else {
		var both []string
		m.draft, both = edit.Merge(m.began, m.draft, m.base)
		m.line = page.Line{Text: phrase.T("setup.line_merged")}
		if again {
			m.line = page.Line{Text: phrase.T("setup.line_again")}
		}
		if len(both) > 0 {
			m.line = page.Line{Weight: page.Warning, Text: phrase.T("setup.line_merged_both")}
		}
		if !m.pending() {
			m.line = page.Line{}
		}
	}
	m.began, m.copies = edit.Clone(m.base), 0
	return m.moveTyped(&was).settle()
}

// changed reports whether the draft differs from the plan it is based on.
func (m Model) changed() bool { return differ(m.began, m.draft) }

// differs reports whether the draft differs from the plan in force.
func (m Model) differs() bool { return differ(m.base, m.draft) }

// settle moves the selection to an existing item after the plan has changed.
func (m Model) settle() Model {
	if m.at != things && m.at != choosing {
		return m
	}
	for n := range m.trail {
		l, ok := m.listAt(n)
		if !ok || m.trail[n].i >= l.size(&m.draft) {
			m = m.leave()
			m.trail = m.trail[:n+1]
			if n > 0 {
				m.trail = m.trail[:n]
			}
			m.trail[len(m.trail)-1].i = min(m.trail[len(m.trail)-1].i, max(0, m.lastSize()-1))
			return m.turn(things)
		}
	}
	return m
}

func (m Model) lastSize() int {
	l, ok := m.listAt(len(m.trail) - 1)
	if !ok {
		return 0
	}
	return l.size(&m.draft)
}

// turn goes to a page.
func (m Model) turn(to place) Model {
	m.at, m.line, m.focus, m.field = to, page.Line{}, "", ""
	m.calls = displaced.Model{}
	m.turns++
	return m
}

func (m Model) say(w page.Weight, t phrase.Text) Model {
	m.line = page.Line{Weight: w, Text: t}
	return m
}

// ask shows a warning and requires button to be pressed again, with no input in between.
func (m Model) ask(button string, t phrase.Text) Model {
	m = m.say(page.Warning, t)
	m.asked = button
	return m
}

// Changed reports whether there are unapplied changes.
func (m Model) Changed() bool { return m.known && m.pending() }

// lists returns the lists at a level of the trail: all of the part's lists at level 0, and below
// that the open list of the selected item.
func (m Model) lists(level int) []list {
	all := partOf(m.part).lists
	for n := range level {
		l, ok := listNamed(all, m.trail[n].list)
		if !ok || l.inner == nil {
			return nil
		}
		name := strings.TrimPrefix(m.trail[n+1].list, l.item(m.trail[n].i)+".")
		inner, ok := l.inner(name, m.trail[n].i)
		if !ok {
			return nil
		}
		all = []list{inner}
	}
	return all
}

// listAt returns the list of the selected item at a level.
func (m Model) listAt(level int) (list, bool) {
	return listNamed(m.lists(level), m.trail[level].list)
}

func listNamed(all []list, path string) (list, bool) {
	i := slices.IndexFunc(all, func(l list) bool { return l.path == path })
	if i < 0 {
		return list{}, false
	}
	return all[i], true
}

// here returns the list and index of the selected item. ok is false if there is none.
func (m Model) here() (l list, i int, ok bool) {
	if len(m.trail) == 0 {
		return list{}, 0, false
	}
	l, ok = m.listAt(len(m.trail) - 1)
	i = m.trail[len(m.trail)-1].i
	return l, i, ok && i < l.size(&m.draft)
}

// fields returns the fields of the selected item.
func (m Model) fields() []field {
	if l, i, ok := m.here(); ok {
		return l.form(&m.draft, i)
	}
	return nil
}

func (m Model) fieldNamed(id string) (field, bool) {
	for _, f := range m.fields() {
		if f.id == id {
			return f, true
		}
	}
	return field{}, false
}
