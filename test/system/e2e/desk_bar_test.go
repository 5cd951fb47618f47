package e2e

import (
	"context"
	"errors"
	"fmt"
	"image"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/lab"
	"okienko/test/kit/label"
)

// sideBySide is a clerk's desktop with a window manager, the desk and another program.
type sideBySide struct {
	*town
	d       *lab.Display
	machine *lab.Machine
	window  *lab.Process
	typed   []string // what the other program must have got
}

// Parts of the windows' titles.
var wholeTitle, barTitle = "Okienko – " + label.Start(1, "welcome.program.desk"), "Okienko – " + label.Start(1, "desk.do.bar")

func (o *sideBySide) start(env ...string) {
	var err error
	o.window, err = o.Window("desk", o.machine, o.d.Env(), append(env, "PULSE_SERVER=unix:"+o.Dir+"/none"))
	o.check(err)
}

// TestAMorningInAnotherProgram follows a clerk who types elsewhere all the time. No key goes astray.
func TestAMorningInAnotherProgram(t *testing.T) {
	t.Parallel()
	o := &sideBySide{town: prepare(t)}
	for _, m := range o.Machines() {
		_, err := o.Member(m)
		o.check(err)
	}
	o.begin()
	var err error
	o.d, err = o.Display("desk", 1366, 768)
	o.check(err)
	o.check(o.d.StartWindowManager(o.ctx))
	o.machine, err = o.Guest("desk-pc", "desk:\n  number: 3\n  keys: {window: F14}\n")
	o.check(err)
	for n := range 6 {
		o.check(o.Observer.Do(o.ctx, queue.IssueTicket{
			Ticket: queue.TicketID(fmt.Sprintf("%032d", n+1)), Service: "identity-card", Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "pl", Place: "entrance",
		}))
	}
	_, err = o.Start("editor", o.d.Env(), "xev", "-name", "editor", "-geometry", "1366x700+0+0", "-event", "keyboard")
	o.check(err)
	o.place("editor")
	o.start()
	o.sits(o.d, "desk", "Anna Nowak", "desk-3")
	o.check(o.d.Move(o.ctx, wholeTitle, 130, 30)) // with its title bar on the screen, or it would not return to this place
	o.eventually("the window to be moved", func() bool { return o.place(wholeTitle).Min.X/10 == 13 })
	wholeAt := o.place(wholeTitle)

	// The key works behind the other program, too.
	o.check(o.d.Touch(o.ctx, 5, 600))
	o.eventually("the other program to have the keyboard", func() bool { return o.d.Active(o.ctx) == "editor" })
	o.types("a")
	o.stepsTo(1, o.key("super+F8"))

	o.check(o.d.Key(o.ctx, windowButton))
	o.eventually("the window to come forward", func() bool { top, err := o.d.Topmost(o.ctx, wholeTitle); return err == nil && top })
	o.check(o.d.Key(o.ctx, "ctrl+0"))
	at := o.barAlone()
	if at.Dy() != 40 || at.Max.Y != o.d.Height {
		t.Errorf("the bar begins at %v, want 40 pixels at the foot of the screen", at)
	}
	o.types("b")
	o.stepsTo(2, o.key("super+F8"))
	o.stepsTo(3, func() { o.check(o.d.Touch(o.ctx, at.Max.X-280, at.Min.Y+20)) })
	o.types("c", "ctrl+z", "ctrl+h", "F2", "F5", "m", "Return")
	o.stepsTo(4, func() { o.commands("-next", 0) })
	o.until("nothing else to have happened", func(s *office.State) bool { return s.Queue.LastHelp == 0 && len(s.Queue.Calls) == 4 })

	at = o.drags(at, image.Pt(-200, -400))
	o.check(o.d.Touch(o.ctx, 5, 600))
	if top, err := o.d.Topmost(o.ctx, barTitle); err != nil || !top {
		t.Errorf("the other program covers the bar (%v)", err)
	}
	o.hearsAnAlarmAndRaisesOne(at)
	o.opensAMenu(at)

	o.check(o.d.Key(o.ctx, windowButton))
	o.stands(wholeTitle, wholeAt)
	o.changesTheKey()
	o.check(o.d.Key(o.ctx, "ctrl+0"))
	o.stands(barTitle, at)

	o.nextMorning()
	o.stands(barTitle, at)
	o.stepsTo(5, o.key("Pause"))
	o.types("super+F8") // is free again

	o.nextMorning("XDG_SESSION_TYPE=wayland")
	o.types("Pause")
	o.stepsTo(6, func() { o.commands("-next", 0) })
	o.commands("-window", 0)
	o.stands(wholeTitle, wholeAt)
	o.check(o.d.Key(o.ctx, "ctrl+9"))
	o.shows(o.d, "desk", label.Start(3, "desk.anywhere.ask_commands"))
	o.check(o.d.Key(o.ctx, "Escape", "F8"))
	o.until("the last visit to end", func(s *office.State) bool { _, busy := s.Queue.InHand("desk-3"); return !busy })
	o.shows(o.d, "desk", label.Of("desk.hand_empty")) // until the desk knows, closing asks another question
	o.check(o.d.Quit(o.ctx))
	o.touches(o.d, "desk", label.Of("desk.do.close_only"))
	select {
	case <-o.window.Ended():
	case <-time.After(timeout):
		o.window.DumpStacks()
		o.check(errors.New("the hidden bar keeps the program running"))
	}
	o.until("the closed window's desk to be silent", func(s *office.State) bool {
		d, _ := s.Queue.Desk("desk-3")
		return d.Taken() && !d.There()
	})
	o.commands("-alarm", 1)
}

// windowButton is the key code with which a USB button sends F14.
const windowButton = "192"

func (o *sideBySide) key(name string) func() { return func() { o.check(o.d.Key(o.ctx, name)) } }

func (o *sideBySide) place(title string) (at image.Rectangle) {
	o.t.Helper()
	o.eventually("the window "+title, func() bool {
		var err error
		at, err = o.d.WindowBounds(o.ctx, title)
		return err == nil
	})
	return at
}

func (o *sideBySide) stands(title string, want image.Rectangle) {
	o.t.Helper()
	o.eventually(fmt.Sprint(title, " to stand at ", want), func() bool { return o.place(title) == want })
}

// barAlone waits until the bar has replaced the full window, and returns its place.
func (o *sideBySide) barAlone() image.Rectangle {
	o.t.Helper()
	o.eventually("the keyboard to return to the other program", func() bool {
		_, err := o.d.WindowBounds(o.ctx, wholeTitle)
		return err != nil && o.d.Active(o.ctx) == "editor"
	})
	return o.place(barTitle)
}

var keyPress = regexp.MustCompile(`(?s)KeyPress event.*?keysym 0x\w+, (\w+)\)`)

// types presses keys. The other program must get them, and must have got no others.
func (o *sideBySide) types(keys ...string) {
	o.t.Helper()
	o.check(o.d.Key(o.ctx, keys...))
	for _, key := range keys {
		o.typed = append(o.typed, key[strings.LastIndex(key, "+")+1:])
	}
	o.eventually(fmt.Sprint("the other program to have got ", o.typed), func() bool {
		said, err := os.ReadFile(o.Log("editor"))
		o.check(err)
		var got []string
		for _, press := range keyPress.FindAllStringSubmatch(string(said), -1) {
			if !strings.HasSuffix(press[1], "_L") { // a modifier
				got = append(got, press[1])
			}
		}
		return slices.Equal(got, o.typed)
	})
}

// stepsTo presses once, which must finish the visit and call the nth ticket.
func (o *sideBySide) stepsTo(n int, press func()) {
	o.t.Helper()
	state, err := o.Observer.State(o.ctx)
	o.check(err)
	before, busy := state.Queue.InHand("desk-3")
	o.eventually("the visit to be longer than a double press", func() bool { return o.Observer.Now().Since(before.CalledAt).Seconds() > 4 })
	press()
	o.until(fmt.Sprint("the call of ticket ", n), func(s *office.State) bool {
		now, _ := s.Queue.InHand("desk-3")
		was, _ := s.Queue.Ticket(before.ID)
		return now.No == n && (!busy || was.Phase == queue.Finished)
	})
}

func (o *sideBySide) commands(flag string, code int) {
	o.t.Helper()
	p, err := o.Start("command", o.d.Env(), filepath.Join(o.Programs, "okienko-desk"), flag, o.machine.File)
	o.check(err)
	<-p.Ended()
	if p.ExitCode() != code {
		o.t.Fatalf("%s ends with %d, want %d", flag, p.ExitCode(), code)
	}
}

// drags moves the bar by its words, and returns its new place.
func (o *sideBySide) drags(from image.Rectangle, by image.Point) image.Rectangle {
	o.t.Helper()
	grip := from.Min.Add(image.Pt(200, 20))
	o.check(o.d.Hold(o.ctx, grip.X, grip.Y))
	to := from.Add(by)
	o.check(o.d.MovePointer(o.ctx, grip.X+by.X, grip.Y+by.Y))
	o.stands(barTitle, to)
	o.meanwhile(func() {
		o.check(o.d.MovePointer(o.ctx, grip.X+by.X+1, grip.Y+by.Y))
		o.check(o.d.MovePointer(o.ctx, grip.X+by.X, grip.Y+by.Y))
		o.check(o.d.Lift(o.ctx))
		o.check(o.d.MovePointer(o.ctx, 5, 600))
	})
	o.types("d")
	return to
}

// meanwhile does something while the desk stands still, as on a busy computer.
func (o *sideBySide) meanwhile(do func()) {
	pid := strconv.Itoa(o.window.Pid())
	o.check(exec.Command("sh", "-c", "kill -STOP "+pid).Run())
	defer func() { o.check(exec.Command("sh", "-c", "kill -CONT "+pid).Run()) }()
	do()
}

// A colleague's call turns the bar red, and leaves the keyboard where it is.
func (o *sideBySide) hearsAnAlarmAndRaisesOne(at image.Rectangle) {
	o.check(o.Observer.Do(o.ctx, queue.TakeDesk{Desk: "desk-4", Clerk: "Jan Maj"}))
	o.check(o.Observer.Do(o.ctx, queue.CallForHelp{Desk: "desk-4"}))
	red := func() bool {
		c, err := o.d.Pixel(at.Min.X+100, at.Min.Y+2)
		o.check(err)
		return c.R/2 > c.B
	}
	o.eventually("a red bar, where it was left", red)
	o.check(o.d.SaveScreenshot(o.ctx, filepath.Join(o.Dir, "alarm.png")))
	o.types("e")
	o.check(o.d.Key(o.ctx, "super+F12"))
	o.until("the clerk's own call for help", func(s *office.State) bool { return len(s.Queue.HelpCalls) == 2 })
	o.types("f")
	for no, desk := range []plan.DeskID{"desk-4", "desk-3"} {
		o.check(o.Observer.Do(o.ctx, queue.EndHelp{Help: uint64(no + 1), Desk: desk}))
	}
	o.eventually("the alarm to leave the bar", func() bool { return !red() })
}

// opensAMenu gets the full window until the menu is closed, or the clerk clicks into the other program.
func (o *sideBySide) opensAMenu(at image.Rectangle) {
	for _, leave := range []func(){o.key("Escape"), func() { o.check(o.d.Touch(o.ctx, 5, 600)) }} {
		o.picks(label.Of("desk.do.more"), func() { o.check(o.d.Touch(o.ctx, at.Max.X-150, at.Min.Y+20)) })
		o.eventually("the window to have the keyboard", func() bool { return strings.Contains(o.d.Active(o.ctx), wholeTitle) })
		o.shows(o.d, "desk", label.Of("desk.do.settings"))
		leave()
		o.barAlone()
		o.types("g")
	}
}

// picks opens a list and touches a text in it. It opens the list again if it did not get to read it:
// the bar's closes by itself after ten seconds.
func (o *sideBySide) picks(text string, open func()) {
	o.t.Helper()
	o.eventually("a list with "+text, func() bool {
		open()
		soon, cancel := context.WithTimeout(o.ctx, 15*time.Second)
		defer cancel()
		return o.d.TouchText(soon, "desk", text) == nil
	})
}

func (o *sideBySide) changesTheKey() {
	o.eventually("the window to have the keyboard", func() bool { return strings.Contains(o.d.Active(o.ctx), wholeTitle) })
	o.picks(label.Of("desk.anywhere.job.next"), o.key("ctrl+9"))
	o.shows(o.d, "desk", label.Of("deskforms.new_key"))
	o.check(o.d.Type(o.ctx, "pause"))
	o.check(o.d.Key(o.ctx, "Return"))
	o.shows(o.d, "desk", label.End(3, "desk.anywhere.ask"))
	o.shows(o.d, "desk", "Pause")
	o.check(o.d.SaveScreenshot(o.ctx, filepath.Join(o.Dir, "keys.png")))
}

// nextMorning starts the desk again. It becomes the bar once the clerk has signed in.
func (o *sideBySide) nextMorning(env ...string) {
	o.window.Stop()
	o.start(env...)
	o.shows(o.d, "desk", "Kancelaria")
	o.check(o.d.Key(o.ctx, "Return"))
	o.barAlone()
}
