package computers

import (
	"image"
	"strings"

	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/remote"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
	"okienko/office/queue"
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

	IsRefused bool // the program got the order, and has not carried it out
}

// screenshot is the last picture of the chosen machine's screen.
type screenshot struct {
	image image.Image
	at    queue.Moment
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
	case a == remote.Restart && !m.isAskingAbout(a):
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
	m.nav.SetNoticeAbout(nav.Topic(a), line)
}

// isAskingAbout reports whether the question about an action is shown, so that repeating the action
// confirms it.
func (m *Model) isAskingAbout(a remote.Action) bool { return m.nav.HasNoticeAbout(nav.Topic(a)) }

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

// onOrdered shows the result of an order, unless the user has gone on to another page or machine.
func (m *Model) onOrdered(o Ordered) {
	pageGivesOrders := m.AtHome() || m.nav.Current() == viewingScreen || m.nav.Current() == checking
	if m.env.NavItem != section.Computers || o.Machine != m.chosen || !pageGivesOrders {
		return
	}
	if o.Reason != "" {
		m.warn(o.Reason)
		return
	}

	switch o.Action {
	case remote.Screenshot:
		m.screenshot = screenshot{o.Picture, m.now}
		m.show(viewingScreen)
	case remote.Identify:
		m.nav.Inform(phrase.T("admin.line_identified"))
	case remote.Test:
		machine, _ := m.selected()
		m.nav.Inform(phrase.T("check.line_tested." + string(machine.Role)))
	case remote.KeepOutput:
		m.nav.Inform(phrase.T("check.line_output_kept"))
	case remote.Restart:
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
