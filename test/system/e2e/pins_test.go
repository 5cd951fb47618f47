package e2e

import (
	"bufio"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"okienko/test/kit/lab"
	"okienko/test/kit/label"
	"okienko/test/kit/loopback"
)

// people is the staff added to the example office for the PIN tests.
const people = `
people:
  zofia: {name: Zofia Maj, grants: [{role: manager}]}
  anna: {name: Anna Nowak, grants: [{role: clerk}]}
`

// at creates a computer's folder and its user without starting a program.
func at(t *testing.T, ctx context.Context, l *lab.Lab, program, name, settings string, width, height int) *newcomer {
	t.Helper()
	n := &newcomer{t: t, ctx: ctx, lab: l, name: program, address: loopback.Address()}
	n.file = filepath.Join(l.Dir, name, "machine.yaml")
	must(t, os.MkdirAll(filepath.Dir(n.file), 0o700))
	must(t, os.WriteFile(n.file, []byte("listen: "+n.address+"\n"+settings), 0o600))
	var err error
	n.Display, err = l.Display(name, width, height)
	must(t, err)
	return n
}

// order runs a subcommand of the computer's member program and returns its output.
func (n *newcomer) order(order string, flags ...string) string {
	n.t.Helper()
	c := exec.CommandContext(n.ctx, filepath.Join(programs(n.t), "okienko-member"), append(append([]string{order}, flags...), n.file)...)
	out, err := c.CombinedOutput()
	if err != nil {
		n.t.Fatalf("%s: %v: %s", order, err, out)
	}
	return string(out)
}

var invitation = regexp.MustCompile(`OKIENKO:[0-9A-Z-]+`)

// invites joins another computer from the command line.
func (n *newcomer) invites(other *newcomer, name string) {
	n.t.Helper()
	n.invitesAs(other, name, "desk")
}

func (n *newcomer) invitesAs(other *newcomer, name, role string) {
	n.t.Helper()
	c := exec.CommandContext(n.ctx, filepath.Join(programs(n.t), "okienko-member"), "invite", "-name", name, "-role", role, "-keeps-log=false", n.file)
	out, err := c.StdoutPipe()
	must(n.t, err)
	c.Stderr = os.Stderr
	must(n.t, c.Start())
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if text := invitation.FindString(lines.Text()); text != "" {
			other.order("join", "-invitation", text)
		}
	}
	must(n.t, c.Wait())
}

// managersPIN is the PIN that setsFirstPIN chooses.
const managersPIN = "735281"

// putsOffFirstPIN leaves the page with which Management starts in an office without PINs.
func (n *newcomer) putsOffFirstPIN() {
	n.t.Helper()
	n.sees(label.Of("firstpin.manager_lead"))
	n.presses("Escape")
	n.sees(label.Of("frame.search"))
}

// annasPIN finds Anna's PIN among those that are to be handed out.
var annasPIN = regexp.MustCompile(`(?i)nowak\W*(\d{6})`)

// setsFirstPIN gives the only manager her PIN, which signs her in, and returns the PIN that Anna
// gets with it.
func (n *newcomer) setsFirstPIN() (annas string) {
	n.t.Helper()
	n.sees(label.Of("firstpin.do_open"), "F10")
	n.points(label.Of("firstpin.do_open"))
	n.sees(label.Of("firstpin.manager_lead"))
	n.types(managersPIN)
	n.presses("Return")
	n.types(managersPIN)
	n.presses("Return")

	n.sees(label.Of("firstpin.given_title"))
	n.presses("Return") // a second Enter must not throw the PINs away
	must(n.t, lab.Until(n.ctx, "Anna's PIN", func() bool {
		n.sees(label.Of("firstpin.given_title"))
		if found := annasPIN.FindStringSubmatch(n.LastText()); found != nil {
			annas = found[1]
		}
		return annas != ""
	}))
	n.points(label.Of("firstpin.do_done"))
	n.sees(label.Of("frame.search"))
	return annas
}

// requiresPINs extends the PINs to the queue at once, which signs the manager out.
func (n *newcomer) requiresPINs() {
	n.t.Helper()
	n.opens(label.Start(2, "staff.do_require"))
	n.choosesNow()
	n.sees(label.Of("signin.title"))
}

// signsInWithPIN types a name and a PIN.
func (n *newcomer) signsInWithPIN(name, pin string) {
	n.t.Helper()
	n.types(name)
	n.presses("Return")
	n.typesPIN(pin)
}

// typesPIN signs in as the person whom the window asks for a PIN. Management asks whoever signed in
// there last.
func (n *newcomer) typesPIN(pin string) {
	n.t.Helper()
	n.sees(label.Of("desk.do.somebody_else"))
	n.types(pin)
	n.presses("Return")
}

// choosesPIN replaces a PIN that was assigned, at the first sign-in.
func (n *newcomer) choosesPIN(pin string) {
	n.t.Helper()
	n.sees(label.Start(4, "pin.given"))
	n.types(pin)
	n.presses("Return")
	n.sees(label.End(2, "pin.field_again")) // earlier input is lost on a slow machine
	n.types(pin)
	n.presses("Return")
	n.sees(label.Of("frame.search"))
}

// managesPeople starts the manager's window of a new office that lists people.
func managesPeople(t *testing.T, ctx context.Context, l *lab.Lab) *newcomer {
	t.Helper()
	manager := at(t, ctx, l, "admin", "admin", "", 1100, 720)
	office, err := os.ReadFile(officeFile(t))
	must(t, err)
	must(t, os.WriteFile(filepath.Join(filepath.Dir(manager.file), "office.yaml"), []byte(string(office)+people), 0o600))
	manager.order("new", "-anyway", "-name", "Sekretariat")
	manager.start()
	manager.putsOffFirstPIN()
	return manager
}

// Five wrong PINs at one desk lock the person out at another too. The manager can unlock them at
// once.
func TestAPINIsLockedEverywhere(t *testing.T) {
	t.Parallel()
	programs(t)
	l := newLab(t)
	defer l.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
	defer cancel()
	manager := managesPeople(t, ctx, l)
	one := at(t, ctx, l, "desk", "desk-one", "desk: {number: 3}\n", deskWidth, deskHeight)
	two := at(t, ctx, l, "desk", "desk-two", "desk: {number: 4}\n", deskWidth, deskHeight)
	manager.invites(one, "Pokoj 1")
	manager.invites(two, "Pokoj 2")
	one.start()
	two.start()

	annas := manager.setsFirstPIN()
	manager.requiresPINs()
	manager.typesPIN(managersPIN)
	manager.sees(label.Of("setup.add.person"), "F10")
	manager.presses("Down")

	one.sees("Anna Nowak")
	one.signsInWithPIN("Anna", "111222")
	for _, left := range []string{"4", "3", "2", "1"} {
		one.sees(label.End(2, "pin.wrong", "Count", left))
		one.types("111222")
		one.presses("Return")
	}
	one.sees("Zofia Maj") // the person who can unlock
	two.sees(label.Start(2, "pin.is_locked"))
	two.signsInWithPIN("Anna", annas)
	two.sees("Zofia Maj")

	manager.sees(label.Of("staff.pin_locked"))
	manager.points(label.Of("staff.do_unlock"))
	manager.sees(label.Of("staff.pin_given"))
	two.types(annas)
	two.presses("Return")
	two.sees(label.Of("desk.title_change"))
	two.presses("Escape") // later
	two.sees(label.Of("desk.title_desk", "Number", "4"))
	refused := exec.CommandContext(ctx, filepath.Join(programs(t), "okienko-member"), "open-day", manager.file)
	if out, err := refused.CombinedOutput(); err == nil || !strings.Contains(string(out), "-as") {
		t.Errorf("an order without a person gives %v, want a refusal that names -as: %s", err, out)
	}
	open := exec.CommandContext(ctx, filepath.Join(programs(t), "okienko-member"), "open-day", "-as", "Zofia Maj", manager.file)
	open.Stdin = strings.NewReader(managersPIN + "\n")
	if out, err := open.CombinedOutput(); err != nil {
		t.Errorf("the manager's order: %v: %s", err, out)
	}
}

// choosesNow requires PINs at once. It goes by keys, because the page's text has the button's word too.
func (n *newcomer) choosesNow() {
	n.t.Helper()
	n.sees(label.Start(2, "staff.require_lead"))
	n.presses("shift+Tab", "Return")
}
