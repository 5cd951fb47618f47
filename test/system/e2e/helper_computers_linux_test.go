package e2e

import (
	"context"
	"errors"
	"fmt"
	"image"
	"os"
	"path/filepath"
	"testing"
	"time"

	"okienko/internal/sys/durable"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/test/kit/lab"
	"okienko/test/kit/label"
)

// computers is a network of fresh machines with a user at each. The test observes only their
// screens and the hall's loudspeaker.
type computers struct {
	t      *testing.T
	ctx    context.Context
	lab    *lab.Lab
	sound  *lab.Sound
	clock  *wallClock
	all    map[string]*lab.Computer
	people []*newcomer
	heard  int // chimes so far
}

// stepTimeout is the time limit for one step.
const stepTimeout = 4 * time.Minute

func emptyComputers(t *testing.T) *computers {
	t.Helper()
	programs(t)
	if os.Getuid() != 0 {
		t.Skip("only root can make network namespaces")
	}

	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Minute)
	t.Cleanup(cancel)
	l := newLab(t)
	o := &computers{t: t, ctx: ctx, lab: l, clock: newWallClock(t, l.Dir)}
	t.Cleanup(func() { readLogs(t, l.Dir) })

	var down func()
	var err error
	o.all, down, err = l.Computers("Sekretariat", "Biletomat", "Ekran", "Okienko-1", "Okienko-2")
	must(t, err)
	t.Cleanup(func() {
		for _, c := range o.all {
			c.CutPower()
		}
		l.Close()
		down()
	})

	o.sound, err = l.Sound(ctx)
	must(t, err)
	return o
}

// sits creates a computer and its user, who will start the given program.
func (o *computers) sits(at, program string, width, height int) *newcomer {
	o.t.Helper()
	c := o.all[at]
	must(o.t, c.Connect(o.ctx, width, height))
	n := &newcomer{t: o.t, ctx: o.ctx, lab: o.lab, Display: c.Display, name: at, home: c.Home, keyless: program == "kiosk"}
	n.begins = func() (*lab.Process, error) {
		env := []string{o.clock.env()}
		if program == "hall" {
			env = append(env, o.sound.Env()...)
		}
		return c.Launch(filepath.Join(programs(o.t), "okienko-"+program), env...)
	}
	o.people = append(o.people, n)
	return n
}

// step runs one user task. On failure it names the task and saves screenshots of all screens.
func (o *computers) step(what string, do func()) {
	o.t.Helper()
	ctx, cancel := context.WithTimeout(o.ctx, stepTimeout)
	defer cancel()
	for _, n := range o.people {
		n.ctx = ctx
	}
	began, done := time.Now(), false
	defer func() {
		if !done {
			o.t.Errorf("People could not %s. Their screens are in %s", what, o.saveScreens())
		}
	}()
	do()
	done = true
	o.t.Logf("%4.0f s: %s", time.Since(began).Seconds(), what)
}

// logStrokes logs the input needed so far. The handbook quotes these counts.
func (o *computers) logStrokes() {
	strokes, letters := 0, 0
	for _, n := range o.people {
		strokes, letters = strokes+n.strokes, letters+n.letters
	}
	fmt.Printf("From four empty computers to somebody served: %d keys and touches, and %d letters.\n", strokes, letters)
}

// saveScreens saves screenshots and the state of all programs in a folder that outlasts the test.
func (o *computers) saveScreens() string {
	dir, err := filepath.Abs("../../../build/screens")
	if err == nil {
		err = os.MkdirAll(dir, 0o755)
	}
	for _, n := range o.people {
		if err == nil {
			err = n.SaveScreenshot(context.WithoutCancel(o.ctx), filepath.Join(dir, n.name+".png"))
		}
		if n.window != nil && err == nil {
			n.window.DumpStacks()
			var said []byte
			said, err = os.ReadFile(o.lab.Log(n.name))
			err = errors.Join(err, os.WriteFile(filepath.Join(dir, n.name+".log"), said, 0o600))
		}
	}
	if err != nil {
		return "no folder: " + err.Error()
	}
	return dir
}

// admits adds another computer: its user types the code, and both users compare six digits.
func (n *newcomer) admits(other *newcomer, role machines.Role, answers ...func()) {
	n.t.Helper()
	code := n.asksForCode(other.name, role, answers...)

	other.start()
	if role == machines.Admin { // only Management has other ways to begin
		other.points(label.Of("welcome.way_join"))
	}
	other.sees("Urzad Gminy") // discovered on the network
	other.enters(code)
	other.points(label.Of("welcome.do_join"))
	n.compares(other)
}

// enters types a code, using the on-screen keyboard if there is no real one.
func (n *newcomer) enters(code string) {
	n.t.Helper()
	if n.keyless {
		n.strokes += len(code)
		must(n.t, n.TypeOnScreen(n.ctx, n.name, image.Rect(0, 0, n.Width, n.Height), codeAlphabet, code))
		return
	}
	n.types(code)
}

// takesDesk signs a clerk in. For a returning clerk the form is already filled in.
func (n *newcomer) takesDesk(name, desk string) {
	n.t.Helper()
	n.sees(label.Of("desk.title_sign_in"))
	if name != "" {
		n.types(name)
		n.points(desk)
	}
	n.sees(label.Of("desk.hand_empty"), "Return")
}

// serves runs one visit: the resident is called, finds the number in the hall, and is served.
func (o *computers) serves(number string, hall, clerk *newcomer) {
	o.t.Helper()
	clerk.sees(label.Start(2, "desk.hint.next"))
	clerk.sees(come.shown, "F2")
	if called := clerk.readsNumber(); called != number {
		o.t.Errorf("%s is called, and %s has come", called, number)
	}
	must(o.t, lab.Until(hall.ctx, "the hall to show "+number, func() bool { return hall.readsNumber() == number }))
	must(o.t, lab.Until(hall.ctx, "a chime", func() bool { return chimesIn(o.sound) > o.heard }))
	o.heard = chimesIn(o.sound)
	clerk.sees(label.Of("desk.hand_serving"), "F4")
	clerk.sees(label.Of("desk.hand_empty"), "F8")
}

// readsNumber returns the number highlighted on the screen.
func (n *newcomer) readsNumber() (number string) {
	n.t.Helper()
	must(n.t, lab.Until(n.ctx, "a number on "+n.name, func() bool {
		number = litNumber(n.t, n.ctx, n.Display, n.name)
		return len(number) == 4
	}))
	return number
}

func (o *computers) turnsOff() {
	o.t.Helper()
	for _, c := range o.all {
		must(o.t, c.TurnOff(o.people[0].ctx))
	}
}

func (o *computers) turnsOn() {
	o.t.Helper()
	for _, n := range o.people {
		n.start()
	}
}

// wallClock is the clock of all computers. It is set to two past working days, because the office
// would be closed if the test ran at night or on a Sunday.
type wallClock struct {
	t    *testing.T
	file string
	day  calendar.Date
}

func newWallClock(t *testing.T, dir string) *wallClock {
	t.Helper()
	zone, err := time.LoadLocation("Europe/Warsaw")
	must(t, err)
	c := &wallClock{t: t, file: filepath.Join(dir, "clock"), day: calendar.DateOf(time.Now(), zone).AddDays(-2)}
	for !ordinary(c.day) || !ordinary(c.day.AddDays(1)) {
		c.day = c.day.AddDays(-1)
	}
	c.set()
	return c
}

func ordinary(d calendar.Date) bool {
	_, holiday := calendar.HolidayOn(d)
	return !holiday && d.Weekday() != time.Saturday && d.Weekday() != time.Sunday
}

func (c *wallClock) nextMorning() { c.day = c.day.AddDays(1); c.set() }

// set sets the clock to 08:10.
func (c *wallClock) set() { c.setTo(c.at(8, 10)) }

// at returns a local time of the clock's day.
func (c *wallClock) at(hour, minute int) time.Time {
	c.t.Helper()
	zone, err := time.LoadLocation("Europe/Warsaw")
	must(c.t, err)
	return time.Date(c.day.Year, c.day.Month, c.day.Day, hour, minute, 0, 0, zone)
}

func (c *wallClock) setTo(then time.Time) {
	c.t.Helper()
	must(c.t, durable.WriteFile(c.file, []byte(time.Until(then).String()), 0o600)) // an empty file would be the real time
}

func (c *wallClock) env() string { return "OKIENKO_CLOCK=" + c.file }
