package now

import (
	"iter"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// actionKind identifies an action that the manager can take.
type actionKind string

// The actions.
const (
	stopping     actionKind = "stop"
	resuming     actionKind = "resume"
	shutting     actionKind = "shut"
	reopening    actionKind = "reopen"
	moving       actionKind = "move"
	fronting     actionKind = "front"
	cancelling   actionKind = "cancel"
	freeing      actionKind = "leave"
	helping      actionKind = "help"
	helpOver     actionKind = "help_over"
	telling      actionKind = "message"
	clearing     actionKind = "clear"
	rescheduling actionKind = "hours"
	closing      actionKind = "close"
	opening      actionKind = "open"
)

// decision describes an action in full: its effects, input fields and commands.
type decision struct {
	effects  []phrase.Text // what will happen; the first is the headline
	focus    string        // initial focus; empty lets the view choose
	grave    bool          // confirmed by a separate key, so a stray Enter is harmless
	fields   []page.Block
	fault    phrase.Text // validation error
	commands []office.Command
	done     phrase.Text
	back     []office.Command // undo commands, if any
	backFor  time.Duration    // undo period; 0 means undoFor
	undone   phrase.Text

	holds func(*queue.State) bool // whether the effect is still in place; nil if others cannot change it
}

// decisions maps each action to the function that builds its decision.
var decisions = map[actionKind]func(Model) decision{
	stopping: Model.toStop, resuming: Model.toResume, shutting: Model.toShut, reopening: Model.toReopen, moving: Model.toMove, fronting: Model.toFront, cancelling: Model.toCancel,
	freeing: Model.toFree, helping: Model.toHelp, helpOver: Model.toEndHelp, telling: Model.toTell, clearing: Model.toClear,
	rescheduling: Model.toReschedule, closing: Model.toClose, opening: Model.toOpen,
}

// buttonActions has the action that each button starts, unless actionOf finds it done already.
var buttonActions = map[string]actionKind{
	messageID: telling, clearID: clearing, hoursID: rescheduling, dayID: closing, helpID: helping, shutID: shutting,
	stopID: stopping, sendID: moving, frontID: fronting, cancelID: cancelling, leaveID: freeing,
}

func (m Model) actionOf(id string) actionKind {
	switch id {
	case dayID:
		if !m.office.Queue.Day.Open {
			return opening
		}
	case stopID:
		if _, stopped := m.office.Queue.Stopped(m.service, m.now); stopped {
			return resuming
		}
	case shutID:
		if going, stops := m.issuing(); len(going) == 0 && len(stops) > 0 {
			return reopening
		}
	}
	return buttonActions[id]
}

// button returns a button that starts an action. Without the right it is disabled, and says why.
func (m Model) button(id, key string) screen.Item {
	d := m.actionOf(id)
	b := page.Button(id, phrase.T("now.do."+string(d)), "")
	b.Value, b.Off = key, d == rescheduling && !m.office.Queue.Day.Open
	if !m.office.People.Guarded(&m.office.Queue.Plan) {
		return b
	}
	if why := m.forbiddenAll(d); !why.Empty() {
		b.Off, b.Detail = true, []phrase.Text{why}
	}
	return b
}

// decide opens the form of an action.
func (m Model) decide(d actionKind) Model {
	m.forms++
	m.nav.Open(deciding)
	return m.with(d)
}

// decision returns the decision for the current action.
func (m Model) decision() decision { return decisions[m.deed](m) }

// with returns the model with d as the current action and a fresh form.
func (m Model) with(d actionKind) Model {
	m.deed, m.form = d, m.newForm(d)
	return m
}

// forbidden returns why the user may not give d's commands, or empty text.
func (m Model) forbidden(d decision) phrase.Text {
	for _, c := range d.commands {
		if r := m.office.Forbids(m.cfg.Self, m.client, c, m.now); r != nil {
			return refusal.Text(r)
		}
	}
	return phrase.Text{}
}

// forbiddenAll returns why an action is forbidden everywhere, or empty text if it is allowed
// somewhere.
func (m Model) forbiddenAll(d actionKind) (why phrase.Text) {
	for v := range m.targetModels(d) {
		if why = v.forbidden(decisions[d](v)); why.Empty() {
			break
		}
	}
	return why
}

// targetModels returns one model, prepared for d, for each hall or department that d can target.
func (m Model) targetModels(d actionKind) iter.Seq[Model] {
	return func(yield func(Model) bool) {
		v := m.with(d)
		switch d {
		case telling:
			for v.form.hall = range m.halls() {
				if !yield(v) {
					return
				}
			}
		case helping:
			for _, other := range m.office.Queue.Plan.Departments {
				if v.form.helper = other.ID; other.ID != m.department && !yield(v) {
					return
				}
			}
		default:
			yield(v)
		}
	}
}

// decidingPage returns an action's form, with its effects.
func (m Model) decidingPage() page.Page {
	d := m.decision()
	switch m.deed { // long lists, which a check of rights does without
	case helping, helpOver:
		d.fields, d.focus = []page.Block{m.helpersField()}, helpersID
	case moving:
		d.fields, d.focus = m.moveFields(), toID
	}
	p := page.Page{Name: string(deciding) + "-" + itoa(m.forms), Focus: d.focus, Left: d.fields}
	for i, t := range d.effects { // below the fields, which would otherwise move as they are filled in
		kind := page.Body
		if i == 0 {
			kind = page.Lead
		}
		p.Left = append(p.Left, page.Block{Kind: kind, Text: t})
	}
	if d.fault.Empty() {
		p.Left = append(p.Left, m.calendar.Summary(m.calendar.ByCommands(d.commands, m.now), m.lang)...)
	}
	do := page.Forward(doID, phrase.T("now.yes."+string(m.deed)), "")
	if why := m.forbidden(d); !why.Empty() {
		p.Left, do.Off = append(p.Left, page.Block{Kind: page.Note, Weight: page.Warning, Glyph: "key", Text: why}), true
	}
	if d.grave {
		do.Value, do.Glyph, p.Focus = firstKey, "warning", backID
	}
	do.Off = do.Off || len(d.commands) == 0 && d.fault.Empty()
	p.Buttons = []screen.Item{back(), do}
	return p
}

// about returns the template arguments for titles.
func (m Model) about() []string {
	t, _ := m.office.Queue.Ticket(m.ticket)
	number := ""
	if t.ID != "" {
		number = t.Number()
	}
	place, _ := m.office.Queue.Plan.Desk(m.desk)
	department, _ := m.office.Queue.Plan.Department(m.department)
	return []string{"Service", m.serviceName(m.service), "Number", number, "Desk", itoa(place.Number), "Department", m.shortName(department)}
}

// departmentOf returns the department of a service.
func (m Model) departmentOf(id plan.ServiceID) plan.DepartmentID {
	s, _ := m.office.Queue.Plan.Service(id)
	return s.Department
}
