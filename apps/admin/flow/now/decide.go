package now

import (
	"cmp"
	"iter"
	"time"

	"okienko/internal/status/feed"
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
	glyph    string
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

// offered determines which action a button currently starts.
type offered struct{ of func(Model) actionKind }

// buttonActions maps button IDs to actions.
var buttonActions = map[string]offered{
	messageID: {func(Model) actionKind { return telling }},
	hoursID:   {func(Model) actionKind { return rescheduling }},
	frontID:   {func(Model) actionKind { return fronting }},
	cancelID:  {func(Model) actionKind { return cancelling }},
	leaveID:   {func(Model) actionKind { return freeing }},
	dayID: {func(m Model) actionKind {
		if m.office.Queue.Day.Open {
			return closing
		}
		return opening
	}},
	stopID: {func(m Model) actionKind {
		if _, stopped := m.office.Queue.Stopped(m.service, m.now); stopped {
			return resuming
		}
		return stopping
	}},
	shutID: {func(m Model) actionKind {
		if going, _ := m.issuing(); len(going) == 0 {
			return reopening
		}
		return shutting
	}},
}

// button returns the button that starts an action.
func (m Model) button(d actionKind) screen.Item {
	looks := map[actionKind]screen.Item{
		stopping:   page.Button(stopID, phrase.Text{}, "pause"),
		resuming:   page.Button(stopID, phrase.Text{}, "repeat"),
		fronting:   page.Button(frontID, phrase.Text{}, "arrow-up"),
		cancelling: page.Button(cancelID, phrase.Text{}, "cross"),
		freeing:    page.Button(leaveID, phrase.Text{}, "door"),
		shutting:   page.Button(shutID, phrase.Text{}, "pause"),
		reopening:  page.Button(shutID, phrase.Text{}, "repeat"),
	}
	b := looks[d]
	b.Label, b.Off = phrase.T("now.do."+string(d)), !m.may(d)
	switch d {
	case shutting, reopening:
		b.Value = firstKey
	case fronting:
		b.Value = secondKey
	case cancelling, freeing:
		b.Value = thirdKey
	}
	return b
}

// decide opens the confirmation page of an action.
func (m Model) decide(d actionKind) Model {
	from := m.at
	m.deed, m.form = d, m.newForm(d)
	m = m.turn(deciding)
	if from != deciding {
		m.from = from
	}
	return m
}

// decision returns the decision for the current action.
func (m Model) decision() decision { return decisions[m.deed](m) }

// may reports whether the user currently has the right to take an action.
func (m Model) may(d actionKind) bool { return m.forbidden(decisions[d](m.with(d))).Empty() }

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

// mayAny reports whether the user may take an action in at least one hall or department.
func (m Model) mayAny(d actionKind) bool { return m.forbiddenAll(d).Empty() }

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

// lineOr returns the current status message or, if there is none, why some of the actions are
// disabled. It takes each one's forbiddenAll.
func (m Model) lineOr(reasons ...phrase.Text) page.Line {
	if !m.line.Text.Empty() {
		return m.line
	}
	l := page.Line{Weight: page.Warning}
	for _, why := range reasons {
		switch {
		case why.Empty() || l.Text.Key == why.Key && l.Text.With["right"] == why.With["right"]:
		case l.Text.Empty():
			l.Text = why
		default:
			l.Text = phrase.T("desk.menu_forbidden")
		}
	}
	return l
}

// withReasons adds notes to p that explain why actions are disabled.
func (m Model) withReasons(p page.Page, deeds ...actionKind) page.Page {
	said := make(map[string]bool)
	for _, d := range deeds {
		why := m.forbidden(decisions[d](m.with(d)))
		if key := why.Key + why.With["right"]; !why.Empty() && !said[key] {
			said[key] = true
			p.Left = append(p.Left, page.Block{Kind: page.Note, Weight: page.Warning, Glyph: "key", Text: why})
		}
	}
	return p
}

// decidingPage returns the confirmation page, with the action's effects and input fields.
func (m Model) decidingPage() page.Page {
	d := m.decision()
	p := page.Page{Title: phrase.T("now.title."+string(m.deed), m.about()...), Focus: d.focus}
	for i, t := range d.effects {
		kind := page.Body
		if i == 0 {
			kind = page.Lead
		}
		p.Left = append(p.Left, page.Block{Kind: kind, Text: t})
	}
	p.Left = append(p.Left, d.fields...)
	if d.fault.Empty() {
		p.Left = append(p.Left, m.calendar.Summary(m.calendar.ByCommands(d.commands, m.now), m.lang)...)
	}
	why := m.forbidden(d)
	if why.Empty() && !m.current {
		why = phrase.T("now.reason_stale")
	}
	if !why.Empty() {
		p.Left = append(p.Left, page.Block{Kind: page.Note, Weight: page.Warning, Glyph: "key", Text: why})
	}
	do := page.Primary(doID, phrase.T("now.yes."+string(m.deed)), d.glyph)
	do.Value, do.Off = page.ForwardKey, !why.Empty()
	if d.grave {
		do.Value, p.Focus = firstKey, backID
	}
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

// do starts sending the decision's commands, one at a time.
func (m Model) do() (Model, []Intent) {
	if m.at != deciding {
		return m, nil
	}
	d := m.decision()
	switch {
	case !d.fault.Empty():
		m.line = page.Line{Weight: page.Warning, Text: d.fault}
		return m, nil
	case len(d.commands) == 0 || !m.forbidden(d).Empty() || !m.current:
		return m, nil
	}
	m.doing, m.undoes, m.held, m.rest = d, false, false, d.commands
	return m.next()
}

// undoLast starts sending the commands that undo the last action.
func (m Model) undoLast() (Model, []Intent) {
	if len(m.back.back) == 0 || !m.current {
		return m, nil
	}
	m.doing, m.undoes, m.held, m.rest = m.back, true, false, m.back.back
	return m.next()
}

// next sends the next command.
func (m Model) next() (Model, []Intent) {
	m.seq++
	c := m.rest[0]
	m.pending, m.rest = "now-"+c.Kind()+"-"+itoa(m.seq), m.rest[1:]
	m.line = page.Line{Text: phrase.T("admin.line_running")}
	return m, []Intent{feed.Send{Tag: m.pending, Command: c}}
}

// answered handles the result of a command.
func (m Model) answered(a feed.Answered) (Model, []Intent) {
	if m.pending == "" || a.Tag != m.pending {
		return m, nil
	}
	m.pending = ""
	switch {
	case a.Lost:
		m.line = page.Line{Weight: page.Warning, Text: phrase.T("admin.line_lost")}
		return m, nil
	case a.Answer.Refusal != nil:
		m.line = page.Line{Weight: page.Warning, Text: refusal.Text(a.Answer.Refusal)}
		if m.undoes {
			m.back = decision{}
		}
		return m, nil
	case len(m.rest) > 0:
		return m.next()
	}
	return m.finished(), nil
}

// finished leaves the confirmation page and shows the outcome of the action.
func (m Model) finished() Model {
	says := m.doing.done
	m.back, m.backFor = m.doing, m.now.Add(cmp.Or(m.doing.backFor, undoFor))
	if m.undoes {
		says, m.back = m.doing.undone, decision{}
	}
	if m.at == deciding {
		to := within
		if m.from == everywhere {
			to = everywhere
		}
		m = m.turn(to)
	}
	m.line = page.Line{Text: says}
	return m
}

// undoFor is how long an action can be undone. After that, others may be relying on it.
const undoFor = 2 * time.Minute

// forget drops an expired undo offer and its status message.
func (m Model) forget() Model {
	if len(m.back.back) > 0 && m.now > m.backFor && m.pending == "" {
		m.back, m.line = decision{}, page.Line{}
	}
	return m
}

// dropStaleUndo drops the undo offer and status message of an action once someone else has changed its
// result.
func (m Model) dropStaleUndo() Model {
	if m.doing.holds == nil {
		return m
	}
	holds := m.doing.holds(&m.office.Queue) != m.undoes
	if holds || !m.held || m.pending != "" {
		m.held = m.held || holds
		return m
	}
	if says := m.line.Text.Key; says == m.doing.done.Key || says == m.doing.undone.Key {
		m.line = page.Line{}
	}
	m.doing, m.back = decision{}, decision{}
	return m
}

// undoButton returns the undo button, if there is something to undo.
func (m Model) undoButton() []screen.Item {
	if len(m.back.back) == 0 {
		return nil
	}
	b := page.Button(undoID, phrase.T("now.do_undo"), "undo")
	b.Value, b.Off = undoKey, !m.current || m.pending != ""
	return []screen.Item{b}
}

// departmentOf returns the department of a service.
func (m Model) departmentOf(id plan.ServiceID) plan.DepartmentID {
	s, _ := m.office.Queue.Plan.Service(id)
	return s.Department
}
