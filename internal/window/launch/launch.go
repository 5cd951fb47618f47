//go:build cgo

package launch

import (
	"flag"
	"fmt"

	"fyne.io/fyne/v2"

	"okienko/internal/machine/config"
	"okienko/internal/machine/watchdog"
	"okienko/internal/sys/cmdline"
	"okienko/internal/toolkit/fullscreen"
	"okienko/internal/toolkit/idle"
	"okienko/internal/toolkit/native"
	"okienko/internal/toolkit/opengl"
	"okienko/internal/toolkit/screenreader"
	"okienko/internal/toolkit/systemscale"
	"okienko/internal/window/appshell"
	"okienko/internal/window/firststart"
	"okienko/internal/window/firststart/view"
	"okienko/internal/window/outoforder"
	"okienko/office/machines"
)

// Program describes a program with a window. Its main function calls one of [Program.Window],
// [Program.SingleWindow] and [Program.WholeScreen]. The role also names the program's command and
// its log.
type Program struct {
	Role   machines.Role
	About  string // one sentence, for -help
	Icon   []byte
	NewApp func(id string) fyne.App // application.New, which only programs import
	Views  view.Factory             // of the first start; nil on a public screen

	// Commands are flags, with their help, that are passed to the open window instead of opening one.
	Commands map[string]string
	// Declines reports, once the flags are parsed, whether SingleWindow is to end unseen. It may be nil.
	Declines func() bool
}

// Window runs a window on somebody's desktop.
func (p Program) Window(run func(fyne.App, *appshell.Shell)) {
	p.parse()
	a := p.desktopApp()
	if s := p.open(a); s != nil {
		p.serve(s, func() { run(a, s) })
	}
}

// SingleWindow is like Window, but if the window is open already, that one comes forward instead.
func (p Program) SingleWindow(run func(fyne.App, *appshell.Shell, *appshell.Instance)) {
	wasCommand := p.passCommand()
	if wasCommand || p.Declines != nil && p.Declines() {
		return
	}

	a := p.desktopApp()
	s := p.open(a)
	if s == nil {
		return
	}

	instance, raised := s.ClaimInstance(string(p.Role))
	if raised {
		s.Log.Info("the " + string(p.Role) + " is open already, and has come forward")
		return
	}
	p.serve(s, func() {
		run(a, s, instance)
		instance.Release()
	})
}

// WholeScreen runs a kiosk or display. width and height are the size of its window if the flag
// -windowed is given.
func (p Program) WholeScreen(width, height float32, run func(fyne.App, *appshell.Shell, *fullscreen.Manager)) {
	screen := fullscreen.New(width, height)
	outOfOrder := flag.Bool(watchdog.OutOfOrderFlag, false, "used by the watchdog: show only the out-of-order screen")
	p.parse()

	a := p.app()
	if !screen.IsWindowed() {
		systemscale.Ignore()
	}
	if *outOfOrder {
		outoforder.Show(a, p.Role, screen.Run)
		screen.Release()
		return
	}

	s := p.open(a)
	if s == nil {
		return
	}
	if err := takeRole(&s.Machine, p.Role); err != nil {
		firststart.ExitWithError(a, flag.Args(), p.Role, fmt.Errorf("%s: %w", s.File, err))
	}
	p.serve(s, func() { run(a, s, screen) })
}

// takeRole makes the machine a kiosk or display too, if its file allows that.
func takeRole(m *config.Machine, role machines.Role) error {
	m.AddRole(role)
	hasSection, name := m.Kiosk != nil, "kiosk"
	if role == machines.Hall {
		hasSection, name = m.Hall != nil, "display"
	}
	if !hasSection {
		return fmt.Errorf("this machine is not configured as a %s: add a section %q to its machine file", name, string(role))
	}
	return nil
}

func (p Program) parse() { cmdline.Parse("okienko-"+string(p.Role), "[MACHINE-FILE]", p.About) }

// passCommand parses the command line, and reports whether it was a command for the open window.
func (p Program) passCommand() (passed bool) {
	given := make(map[string]*bool)
	for name, help := range p.Commands {
		given[name] = flag.Bool(name, false, help)
	}

	p.parse()
	for name, on := range given {
		if !*on {
			continue
		}
		if err := appshell.SendCommand(flag.Args(), string(p.Role), name); err != nil {
			cmdline.Fail("okienko-"+string(p.Role), err)
		}
		passed = true
	}
	return passed
}

// desktopApp is like app, but follows the system's scale and supports screen readers.
func (p Program) desktopApp() fyne.App {
	systemscale.Adopt() // before PrepareProcess, which otherwise fixes the scale at 1
	a := p.app()
	screenreader.Start("okienko-"+string(p.Role), nil)
	return a
}

// app prepares the process and starts the toolkit.
func (p Program) app() fyne.App {
	appshell.PrepareProcess()
	opengl.Require()
	a := p.NewApp("pl.okienko." + string(p.Role))
	native.NameWindows(a.UniqueID())
	a.SetIcon(fyne.NewStaticResource("Icon.png", p.Icon))
	idle.Start(a)
	return a
}

// open returns the machine's shell, or nil if the first start was shown instead.
func (p Program) open(a fyne.App) *appshell.Shell {
	if wasShown := firststart.Begin(a, flag.Args(), p.Role, p.Views); wasShown {
		return nil
	}
	s, err := appshell.Open(flag.Args())
	if err != nil {
		firststart.ExitWithError(a, flag.Args(), p.Role, err) // exits
	}
	return s
}

// serve runs the window with its log in a file, and afterwards restarts the program if that is due.
func (p Program) serve(s *appshell.Shell, run func()) {
	s.LogToFile(string(p.Role))
	run()
	firststart.RestartIfDue(s)
}
