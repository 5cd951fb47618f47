package overview

import (
	"iter"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// actionKind identifies an action that the manager can take.
type actionKind string

// The actions. Their values are the last parts of catalogue keys.
const (
	stopTickets    actionKind = "stop"
	resumeTickets  actionKind = "resume"
	transferTicket actionKind = "move"
	moveToFront    actionKind = "front"
	cancelTicket   actionKind = "cancel"
	freeDesk       actionKind = "leave"
	startHelp      actionKind = "help"
	showMessage    actionKind = "message"
	clearMessage   actionKind = "clear"
	changeHours    actionKind = "hours"
	closeDay       actionKind = "close"
	openDay        actionKind = "open"
)

func (a actionKind) label() phrase.Text { return phrase.T("now.do." + string(a)) }

// decision describes an action with the form's current input: its effects, its input fields, and
// the commands that carry it out and undo it.
type decision struct {
	effects       []phrase.Text      // what will happen; the first is the headline
	isDestructive bool               // confirmed by a separate key, so a stray Enter is harmless
	addFields     func(*pageBuilder) // nil if the form has no fields
	inputError    phrase.Text        // why the form's input is invalid; empty if it is valid
	commands      []office.Command
	done          phrase.Text      // the notice after success
	undo          []office.Command // nil if the action cannot be undone
	undoPeriod    time.Duration    // how long Undo is offered; 0 means defaultUndoPeriod
	undone        phrase.Text      // the notice after undoing

	// isInEffect reports whether the action's result is still in place. If it is nil, the result
	// is not watched; see [Model.dropStaleUndo].
	isInEffect func(*queue.State) bool
}

// decisions maps each action to the function that builds its decision.
var decisions = map[actionKind]func(Model) decision{
	stopTickets:    Model.stopDecision,
	resumeTickets:  Model.resumeDecision,
	transferTicket: Model.transferDecision,
	moveToFront:    Model.frontDecision,
	cancelTicket:   Model.cancelDecision,
	freeDesk:       Model.freeDeskDecision,
	startHelp:      Model.startHelpDecision,
	showMessage:    Model.showMessageDecision,
	clearMessage:   Model.clearMessageDecision,
	changeHours:    Model.hoursDecision,
	closeDay:       Model.closeDayDecision,
	openDay:        Model.openDayDecision,
}

// isPossible reports whether the state of the office allows an action: only an open day has hours to change.
func (m Model) isPossible(a actionKind) bool { return a != changeHours || m.office.Queue.Day.Open }

// openForm opens the form of an action.
func (m Model) openForm(a actionKind) Model {
	m.formCount++
	m.nav.Open(atAction)
	return m.withAction(a)
}

// withAction returns the model with a as the current action and a fresh form.
func (m Model) withAction(a actionKind) Model {
	m.form = m.newForm(a)
	m.action = a
	return m
}

// whyForbidden returns why the user may not give d's commands, or empty text.
func (m Model) whyForbidden(d decision) phrase.Text {
	for _, c := range d.commands {
		if r := m.office.Forbids(m.cfg.Self, m.client, c, m.now); r != nil {
			return refusal.Text(r)
		}
	}
	return phrase.Text{}
}

// whyForbiddenEverywhere returns why an action is forbidden everywhere, or empty text if it is allowed
// somewhere.
func (m Model) whyForbiddenEverywhere(a actionKind) (why phrase.Text) {
	if !m.office.People.Protected(&m.office.Queue.Plan) { // an office without PINs forbids nothing
		return phrase.Text{}
	}

	for target := range m.targetModels(a) {
		why = target.whyForbidden(decisions[a](target))
		if why.Empty() {
			break
		}
	}
	return why
}

// targetModels returns one model, prepared for a, for each hall or department that a can target.
func (m Model) targetModels(a actionKind) iter.Seq[Model] {
	return func(yield func(Model) bool) {
		target := m.withAction(a)
		switch a {
		case showMessage:
			for hall := range m.hallChoices() {
				target.form.hall = hall
				if !yield(target) {
					return
				}
			}
		case startHelp:
			for _, other := range m.office.Queue.Plan.Departments {
				if other.ID == m.department {
					continue
				}
				target.form.helper = other.ID
				if !yield(target) {
					return
				}
			}
		default:
			yield(target)
		}
	}
}

// actionPage shows an action's form, with its effects.
func (pb *pageBuilder) actionPage() {
	d := decisions[pb.action](*pb.Model)
	pb.Page.Name = string(atAction) + "-" + itoa(pb.formCount)

	pb.addLongerButton()
	if d.addFields != nil {
		d.addFields(pb)
	}

	for i, effect := range d.effects { // below the fields, which would otherwise move as they are filled in
		if i == 0 {
			pb.Heading(effect)
		} else {
			pb.Body(effect)
		}
	}
	if d.inputError.Empty() {
		pb.AddAll(pb.calendar.Summary(pb.displacedBy(d), pb.user, pb.lang)...)
	}

	confirm := pb.Button("do", phrase.T("now.yes."+string(pb.action)), func() { pb.confirm(d) })
	confirm.Primary = true

	// An invalid form keeps its button enabled, so that pressing it says what is wrong.
	confirm.Off = len(d.commands) == 0 && d.inputError.Empty()
	if why := pb.whyForbidden(d); !why.Empty() {
		pb.Note(page.Warning, why).Glyph = "key"
		confirm.Off = true
	}

	pb.FooterButton(pb.backButton(), page.BackKey)
	if d.isDestructive {
		pb.FooterButton(builder.Danger(confirm), firstKey)
		pb.Page.Focus = builder.BackID
	} else {
		pb.FooterButton(confirm, page.ForwardKey)
	}
	if pb.action == resumeTickets { // The services are ticked already, and Enter would open their list.
		pb.Page.Focus = confirm.ID
	}
}

// displacedBy returns the appointments that a decision would withdraw.
func (m Model) displacedBy(d decision) []booking.Booking {
	for _, c := range d.commands {
		if save, isEntry := c.(queue.SaveEntry); isEntry {
			return m.calendar.DisplacedByPlan(m.office.Queue.Plan.WithEntry(save.Entry), m.now)
		}
	}
	if m.action == stopTickets { // A stop also turns away residents who are a little late.
		return m.calendar.DisplacedByCommands(d.commands, m.expectedSince())
	}
	return m.calendar.DisplacedByCommands(d.commands, m.now)
}

// titleArgs returns the template arguments for titles.
func (m Model) titleArgs() []string {
	t, _ := m.office.Queue.Ticket(m.ticket)
	number := ""
	if t.ID != "" {
		number = t.Number()
	}
	desk, _ := m.office.Queue.Plan.Desk(m.desk)
	department, _ := m.office.Queue.Plan.Department(m.department)

	return []string{
		"Service", m.serviceName(m.service),
		"Number", number,
		"Desk", itoa(desk.Number),
		"Department", m.shortName(department),
	}
}

// departmentOf returns the department of a service.
func (m Model) departmentOf(id plan.ServiceID) plan.DepartmentID {
	s, _ := m.office.Queue.Plan.Service(id)
	return s.Department
}
