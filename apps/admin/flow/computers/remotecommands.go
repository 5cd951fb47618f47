package computers

import (
	"image"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/remote"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Management can send orders to the programs on other computers, for example to restart or to take
// a screenshot. An order is not written to the replicated log. It goes through the member (the
// process that stores the office's data) to which the program sends its reports.
//
// A desk's or a kiosk's computer may also drive a display. It then has two sets of buttons, and
// Model.ordersDisplay remembers which set was used last, so that a confirmation or a repeated
// screenshot goes to the same program.

// Order asks a program for an action, through the member that it reports to.
type Order struct {
	remote.Order
	Via machines.ID // that member
}

// Ordered is the result of an Order. Reason is empty on success, and otherwise a catalogue key.
type Ordered struct {
	Machine machines.ID
	Action  remote.Action
	Picture image.Image
	Reason  string
}

// screenshot is the last picture of the chosen machine's screen.
type screenshot struct {
	image image.Image
	at    queue.Moment
}

// programFor returns the report of the program that can carry out an action on a machine, or false
// if there is none.
func (f fleet) programFor(machine machines.Machine, action remote.Action) (remote.Status, bool) {
	report, runs := f.programs.mainReport(machine)
	switch action {
	case remote.Identify:
		return report, runs && isWindow(report) && machine.Role != machines.Web
	case remote.Screenshot, remote.Test:
		return report, runs && isPublic(report.Program) && isPublic(string(machine.Role))
	}

	// Any other action goes to the machine's main program: its window, or else the watchdog that
	// restarts the window, or else the system service. The system service is left out if the
	// kiosk's or display's window is missing, since it cannot bring a window back.
	needsWindowBack := report.Program == remote.Service && f.isScreenDark(machine)
	return report, runs && !needsWindowBack
}

// newOrder returns the order for an action on a machine. It does not check that a program can carry
// the action out; callers offer only the actions that programFor allows.
func (f fleet) newOrder(machine machines.Machine, a remote.Action) Order {
	s, _ := f.programFor(machine, a)
	return Order{remote.Order{Machine: machine.ID, Program: s.Program, Action: a, Text: machine.Title()}, s.Member}
}

// actionsFor returns the actions that a machine's programs can carry out now.
func (f fleet) actionsFor(machine machines.Machine) (all []remote.Action) {
	for _, a := range []remote.Action{remote.Identify, remote.Screenshot, remote.Restart} {
		if _, ok := f.programFor(machine, a); ok {
			all = append(all, a)
		}
	}
	if _, ok := f.kioskReport(machine); ok {
		all = append(all, remote.NewStaffPIN)
	}
	return all
}

// asDisplay returns a copy of a machine whose orders go to its display's program, even if a clerk
// works at it too.
func asDisplay(machine machines.Machine) machines.Machine {
	machine.Role = machines.Hall
	return machine
}

// targetScreen returns the screen that an action on a machine would reach, or false if it reaches
// none.
func (f fleet) targetScreen(machine machines.Machine, a remote.Action) (signage.Screen, bool) {
	s, runs := f.programFor(machine, a)
	v, isScreen := f.screenOf(machine)
	reachesDisplay := runs && (s.Program == string(machines.Hall) || s.Program == remote.Watchdog)
	return v, isScreen && reachesDisplay && a != remote.NewStaffPIN
}

func (f fleet) screenOf(machine machines.Machine) (signage.Screen, bool) {
	return (&signage.State{Screens: f.office.screens}).Screen(signage.ScreenID(machine.ID))
}

// rightFor returns a command that needs the same right as an action. The command is never sent:
// orders have no rights of their own, so callers check this command instead.
//
// Whoever may set up a screen may send it orders, and whoever may publish there may take its
// screenshot. Everything else takes the right to rename a machine.
func (f fleet) rightFor(machine machines.Machine, a remote.Action) office.Command {
	v, isScreen := f.targetScreen(machine, a)
	set := signage.SetScreen{Screen: v.ID, Settings: v.Settings}
	publish := signage.OrderRound{Screen: v.ID}

	switch {
	case isScreen && f.env.Forbids(set) == nil:
		return set
	case isScreen && a == remote.Screenshot && f.env.Forbids(publish) == nil:
		return publish
	}
	return machines.RenameMachine{}
}

// displayPrefix marks the buttons of a display that a desk or a kiosk drives.
const displayPrefix = "display_"

// orderButtons returns a button for each action of a machine's own program, or of a display that it drives besides.
func (pb *pageBuilder) orderButtons(machine machines.Machine, toDisplay bool) (all []screen.Item) {
	target, prefix := machine, ""
	if toDisplay {
		target = asDisplay(machine)
		prefix = displayPrefix
	}

	for _, action := range pb.actionsFor(target) {
		if _, reachesScreen := pb.targetScreen(target, action); toDisplay && !reachesScreen {
			continue
		}

		button := pb.Button(prefix+string(action), phrase.T("admin.order."+string(action)), pb.withSelected(machine, func() {
			if pb.ordersDisplay != toDisplay { // a pending confirmation was for the other program
				pb.nav.ClearNotice()
				pb.ordersDisplay = toDisplay
			}
			pb.sendOrder(machine, action)
		}))

		if toDisplay {
			button.Label = phrase.T("computers.its_display", "Action", i18n.Localize(pb.env.Lang, button.Label))
		}
		all = append(all, pb.restricted(button, pb.rightFor(target, action)))
	}
	return all
}

// sendOrder orders an action. A harmful action needs confirmation first.
func (m *Model) sendOrder(machine machines.Machine, a remote.Action) {
	switch {
	case a == remote.NewStaffPIN:
		m.orderKioskPIN(machine)
	case a == remote.Restart && !m.isAsking("admin.line_restart_sure"):
		m.askToConfirm("admin.line_restart_sure", a)
	case m.ordersDisplay:
		m.requestAndWait(m.newOrder(asDisplay(machine), a))
	default:
		m.requestAndWait(m.newOrder(machine, a))
	}
}

// confirmSuffix marks the button of a notice that repeats an action, and so confirms it.
const confirmSuffix = ":sure"

// askToConfirm shows a question in the status line, with a button that confirms the action.
func (m *Model) askToConfirm(question string, a remote.Action) {
	line := page.Warn(question)
	line.Action = page.Button(string(a)+confirmSuffix, phrase.T("computers.do_confirm"), "")
	m.nav.SetNotice(line)
}

// isAsking reports whether a question is in the status line, so that repeating the action confirms
// it.
func (m *Model) isAsking(question string) bool { return m.nav.StatusLine().Text.Key == question }

// bindConfirmation gives the button of askToConfirm its action, while the notice has it.
func (pb *pageBuilder) bindConfirmation(machine machines.Machine) {
	confirm := pb.nav.StatusLine().Action
	action, ok := strings.CutSuffix(confirm.ID, confirmSuffix)
	switch {
	case !ok: // the status line asks for no confirmation
	case machine.ID != pb.chosen: // the question was about a machine that has gone
		pb.Bind(confirm, pb.nav.ClearNotice)
	default:
		pb.Bind(confirm, func() { pb.sendOrder(machine, remote.Action(action)) })
	}
}

func (m *Model) onOrdered(o Ordered) {
	pageGivesOrders := m.AtHome() || m.nav.Current() == viewingScreen || m.nav.Current() == checking
	switch {
	case m.env.NavItem != section.Computers || o.Machine != m.chosen || !pageGivesOrders: // the user has moved on
	case o.Reason != "":
		m.warn(o.Reason)
	case o.Action == remote.Screenshot:
		m.screenshot = screenshot{o.Picture, m.now}
		m.show(viewingScreen)
	case o.Action == remote.Identify:
		m.nav.Inform(phrase.T("admin.line_identified"))
	case o.Action == remote.Test:
		machine, _ := m.selected()
		m.nav.Inform(phrase.T("check.line_tested." + string(machine.Role)))
	case o.Action == remote.KeepOutput:
		m.nav.Inform(phrase.T("check.line_output_kept"))
	case o.Action == remote.Restart:
		m.nav.Inform(phrase.T("admin.line_restarted"))
	}
}

func (pb *pageBuilder) screenshotPage() {
	machine, _ := pb.selected()
	taken := phrase.T("admin.picture_at", "Time", pb.clock(pb.screenshot.at))
	pb.page.Title = phrase.Literal(machine.Title())
	pb.page.Subtitle = taken

	pb.Add(page.Block{Kind: page.Photo, ID: "screen", Text: taken, Image: pb.screenshot.image})
	pb.buttons(pb.backButton(pb.leave), pb.nextButton("computers.do_refresh", "repeat", func() { pb.sendOrder(machine, remote.Screenshot) }))
}
