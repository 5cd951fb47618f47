package devicesetup

import (
	"context"
	"encoding/json"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"okienko/internal/devices/outputs"
	"okienko/internal/machine/config"
	"okienko/internal/machine/secrets"
	"okienko/internal/status/feed"
	"okienko/internal/status/remote"
	"okienko/internal/sys/version"
	"okienko/internal/text/i18n"
	"okienko/internal/toolkit/repaint"
	"okienko/internal/window/apploop"
	"okienko/internal/window/appshell"
	"okienko/internal/window/devicesetup/flow"
	"okienko/internal/window/devicesetup/record"
	"okienko/internal/window/devicesetup/view"
	pages "okienko/internal/window/page/view"
	"okienko/office/machines"
	"okienko/widgets"
)

// Window is the program's window, in which the questions appear, with the callbacks that the
// program supplies.
type Window struct {
	App    fyne.App
	Window fyne.Window
	// ShowOwnScreen puts the program's own screen into the window, with its colours and keys.
	ShowOwnScreen func()
	Monitors      Monitors
	// OnAsking is told whether the window shows the questions.
	OnAsking func(bool)
	// Send sends a command to the office. It is not called before Run.
	Send func(feed.Send, func(feed.Answered))
	// SavePIN is given the staff PIN that the first set-up asks for. It is nil if none is needed.
	SavePIN func(salt, hash string)
}

// Monitors moves the window between monitors, which are counted from 1.
type Monitors interface {
	Monitors() int
	SelectMonitor(monitor int)
}

// Wizard runs the set-up questions of a kiosk or display.
type Wizard struct {
	window Window
	shell  *appshell.Shell
	role   machines.Role
	loop   *apploop.Loop[flow.Model, flow.Msg, flow.Intent]
	view   *pages.View
	apply  func(flow.Settings)

	// Owned by the toolkit's thread.
	showing  content
	contrast bool
}

// content is what the window holds.
type content int

const (
	contentNone content = iota
	contentQuestion
	contentProgram
)

// New returns the wizard for a role. It arranges for apply to be called, from another goroutine,
// whenever there are new settings to apply.
func New(w Window, s *appshell.Shell, role machines.Role, apply func(flow.Settings)) *Wizard {
	wz := &Wizard{window: w, shell: s, role: role, apply: apply}
	needsPIN := w.SavePIN != nil
	first := Load(&s.Machine, role, needsPIN)
	w.Monitors.SelectMonitor(first.Monitor())

	wz.view = view.New(func(m any) { wz.loop.Send(m) })
	wz.loop = apploop.New(first, flow.Update, wz.draw)
	wz.loop.Send(flow.Begin{})
	return wz
}

// Load returns the flow's initial model, with the settings from the machine file and the saved
// ones.
func Load(m *config.Machine, role machines.Role, needsPIN bool) flow.Model {
	cfg := flow.Config{
		Role:              string(role),
		Machine:           m.ID,
		Version:           version.Text(),
		FollowsOfficeLang: m.Language == "",
		FromFile:          settingsFromFile(m, role),
		Saved:             record.Open(m.Data, role).Read(),
		Unattended:        handOverFile(m.Data, role).Read().Alone,
		NeedsPIN:          needsPIN,
		OwnsOutputs:       outputs.IsManaged(),
	}
	for _, l := range i18n.LanguagesStartingWith(m.Language) {
		cfg.Languages = append(cfg.Languages, l.Code)
	}
	return flow.New(cfg)
}

// Run fills the window and starts goroutines that run until ctx is done. Call it before the
// toolkit's loop starts.
func (wz *Wizard) Run(ctx context.Context) {
	var first flow.Model
	wz.loop.Read(func(m flow.Model) { first = m })
	wz.draw(first)
	go wz.loop.Paint(ctx)
	go wz.loop.Tick(ctx, flow.WaitInterval, func() flow.Msg { return flow.Waited{} })
	go wz.loop.Tick(ctx, flow.WaitInterval, wz.monitors)
	go wz.loop.Dispatch(ctx, func(i flow.Intent) { wz.execute(ctx, i) })
}

// OnUpdate passes a new state of the office to the flow.
func (wz *Wizard) OnUpdate(n feed.Update) { wz.loop.Send(n) }

// OnContact passes the connection status to the questions' flow.
func (wz *Wizard) OnContact(c feed.Contact) { wz.loop.Send(c) }

// execute performs an intent of the flow.
func (wz *Wizard) execute(ctx context.Context, i flow.Intent) {
	switch i := i.(type) {
	case flow.FindPrinters:
		go FindPrinters(ctx, wz.shell.Machine, i, func(p flow.Printers) { wz.loop.Send(p) })
	case flow.TestTicket:
		go func() { wz.loop.Send(PrintTest(ctx, i, time.Now().In(wz.shell.Zone))) }()
	case flow.SetOutputs:
		go wz.setOutputs(i)
	case flow.UseMonitor:
		wz.window.Monitors.SelectMonitor(i.Number)
	case flow.SavePIN:
		wz.window.SavePIN(secrets.NewStaffPIN(i.Digits))
	case feed.Send:
		wz.window.Send(i, func(a feed.Answered) { wz.loop.Send(a) })
	case flow.Apply:
		wz.apply(i.Settings)
		if err := TakeOver(wz.shell.Machine.Data, wz.role, wz.window.SavePIN); err != nil {
			wz.shell.Log.Warn("what the first start has left is not cleared", "error", err)
		}
	case flow.Save:
		if err := record.Open(wz.shell.Machine.Data, wz.role).Write(i.Settings); err != nil {
			wz.shell.Log.Warn("the next start will ask anew what this machine is for", "error", err)
		}
	default:
		apploop.LogUnknown(wz.shell.Log, i)
	}
}

// draw puts a page into the window, or the program's own screen.
func (wz *Wizard) draw(m flow.Model) {
	wz.window.OnAsking(m.NeedsSetUp())
	if !m.IsAsking() {
		if wz.showing != contentProgram {
			wz.showing = contentProgram
			wz.window.ShowOwnScreen()
		}
		return
	}

	p := m.Page()
	if wz.showing != contentQuestion || wz.contrast != p.Contrast {
		wz.contrast = p.Contrast
		wz.window.App.Settings().SetTheme(widgets.NewTheme(appshell.Palette(p.Contrast)))
	}
	wz.view.Show(p)
	if wz.showing != contentQuestion {
		wz.showing = contentQuestion
		c := wz.window.Window.Canvas()
		c.SetOnTypedKey(nil) // takes the keys from the program's own screen
		repaint.SetContent(wz.window.Window, wz.view.Content())
		wz.view.Attach(c)
	}
}

// Open shows the questions again, in the language lang unless that is empty.
func (wz *Wizard) Open(lang string) {
	wz.loop.Send(wz.monitors())
	wz.loop.Send(flow.Change{Lang: lang})
}

// OnOrder applies a display's settings that were chosen in Management, and reports whether they
// were accepted.
func (wz *Wizard) OnOrder(o remote.Order) (isAccepted bool) {
	var setup flow.RemoteSetup
	if o.Action != remote.SetUpDisplay {
		return false
	}
	if err := json.Unmarshal([]byte(o.Text), &setup.Setup); err != nil {
		return false
	}

	wz.loop.Read(func(m flow.Model) { isAccepted = m.AcceptsRemoteSetup(setup) })
	wz.loop.Send(setup) // the flow itself ignores an order that it does not take
	return isAccepted
}

// SaveControls records what staff have chosen in the kiosk's own menu.
func (wz *Wizard) SaveControls(c flow.Controls) { wz.loop.Send(c) }

// Suspend shows the program's own screen in place of any question while on is true.
func (wz *Wizard) Suspend(on bool) { wz.loop.Send(flow.Suspend{On: on}) }

func (wz *Wizard) monitors() flow.Msg { return flow.Monitors{Count: wz.window.Monitors.Monitors()} }

// RestoreKeys gives the window's keys back to the program.
func (wz *Wizard) RestoreKeys(program func(*fyne.KeyEvent)) {
	if d, ok := wz.window.Window.Canvas().(desktop.Canvas); ok {
		d.SetOnKeyDown(program)
	}
}
