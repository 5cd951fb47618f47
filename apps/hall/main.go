// Command okienko-hall is the hall display. It shows who is called to which desk and announces
// it.
//
//	okienko-hall [-windowed] [MACHINE-FILE]
package main

import (
	"context"
	_ "embed"
	"flag"
	"fmt"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/app"
	"fyne.io/fyne/v2/container"

	"okienko/apps/hall/flow"
	"okienko/apps/hall/view"
	"okienko/internal/apploop"
	"okienko/internal/appshell"
	"okienko/internal/cmdline"
	"okienko/internal/config"
	"okienko/internal/devicesetup"
	answers "okienko/internal/devicesetup/flow"
	"okienko/internal/feed"
	"okienko/internal/firststart"
	"okienko/internal/opengl"
	"okienko/internal/outoforder"
	"okienko/internal/remote"
	"okienko/internal/speech"
	"okienko/internal/watchdog"
	"okienko/internal/wholescreen"
	"okienko/office/machines"
)

//go:embed Icon.png
var icon []byte

func main() {
	screen := wholescreen.New(960, 540)
	outOfOrder := flag.Bool(watchdog.OutOfOrderFlag, false, "show only that the machine is out of order; the watchdog does this")
	cmdline.Parse("okienko-hall", "[MACHINE-FILE]", "The hall display, which shows and speaks calls.")
	appshell.Prepare()
	opengl.Require()
	a := app.NewWithID("pl.okienko.hall")
	a.SetIcon(fyne.NewStaticResource("Icon.png", icon))
	if *outOfOrder {
		outoforder.Show(a, machines.Hall, screen.Place)
		return
	}
	if firststart.Begin(a, flag.Args(), machines.Hall) {
		return
	}
	s, err := appshell.Open(flag.Args())
	if err == nil {
		s.Machine.AddRole(machines.Hall)
	}
	if err == nil && s.Machine.Hall == nil {
		err = fmt.Errorf("%s: this machine is no display: give it a section \"hall\"", s.File)
	}
	if err != nil {
		firststart.Explain(a, flag.Args(), machines.Hall, err)
	}
	s.KeepLog("hall")
	run(a, s, screen)
	firststart.RestartIfDue(s)
}

// hall is everything that runs behind the window.
type hall struct {
	loop  *apploop.Loop[flow.Model, flow.Msg, flow.Intent]
	link  *appshell.Link
	sound *loudspeaker
	asks  *devicesetup.Questions
}

func run(a fyne.App, s *appshell.Shell, screen *wholescreen.Placer) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	h := &hall{}
	h.sound = &loudspeaker{
		calls: make(chan flow.PlayChime, waitingCalls), voices: speech.Installed(s.Machine.Voice), log: s.Log,
		tell: func(m flow.Msg) { h.loop.Send(m) }, report: func(sound remote.Sound) { h.link.Report(func(s *remote.Status) { s.Sound = sound }) },
	}
	contrast := s.Machine.Hall.Contrast
	w := a.NewWindow("Okienko")
	w.SetPadded(false)
	v := view.New(contrast)
	h.loop = apploop.New(flow.New(flowConfig(s)), flow.Update, func(m flow.Model) { v.Show(m.Board()) })
	board := container.New(&appshell.Fill{Resized: func(width, height float32) {
		h.loop.Send(flow.Resized{Width: width, Height: height})
		h.loop.Draw()
	}}, v.Content())
	h.asks = devicesetup.New(devicesetup.Window{App: a, Window: w, Monitors: screen, Asking: h.reportSetUp, Own: func() {
		a.Settings().SetTheme(view.Theme(contrast))
		w.SetContent(board)
		h.asks.Keys(h.key)
	}}, s, machines.Hall, h.show)
	h.link = s.Connect("hall",
		func(n feed.News) { h.loop.Send(n); h.asks.News(n) },
		func(c feed.Contact) { h.loop.Send(c); h.asks.Contact(c) },
	)
	defer h.link.Close()
	h.asks.Run(ctx)
	go h.loop.Paint(ctx)
	go h.loop.Dispatch(ctx, h.execute)
	go h.clock(ctx)
	go h.sound.run(ctx)
	go h.link.TakeOrders(ctx, w)
	go appshell.Heartbeat(ctx, w, h.loop.Ping)
	appshell.EndWith(a, w, h.link.Ended(), cancel)
	screen.Place(ctx, w)
	w.ShowAndRun()
	cancel() // before closing the connection, which takes a moment
}

// flowConfig returns the configuration from the machine file. The hall and layout are set later by
// show.
func flowConfig(s *appshell.Shell) flow.Config {
	m := s.Machine.Hall
	return flow.Config{Display: m.Display, Zone: s.Zone, Diagonal: m.DiagonalInch, Distance: float64(m.ViewingDistance), Contrast: m.Contrast}
}

// show reconfigures the display from the setup answers.
func (h *hall) show(a answers.Answers) {
	h.loop.Send(flow.Placed{Hall: a.Hall, Layout: layouts[a.Layout], Desk: a.Desk, Diagonal: a.Inches})
	h.link.Client().Refresh()
}

// layouts maps the machine file's layout names to the flow's.
var layouts = map[string]flow.Layout{
	config.WholeHall: flow.WholeHall, config.OneNumber: flow.OneNumber, config.OverDesk: flow.OverDesk, config.NextTen: flow.NextTen,
}

// execute executes an intent.
func (h *hall) execute(i flow.Intent) {
	switch i := i.(type) {
	case feed.Send:
		h.link.Send(i, func(a feed.Answered) { h.loop.Send(a) })
	case flow.PlayChime:
		h.sound.enqueue(i)
	}
}

// key handles keys for the installer: L changes the language, and F10 opens the set-up.
func (h *hall) key(e *fyne.KeyEvent) {
	switch e.Name {
	case fyne.KeyL:
		h.loop.Send(flow.NextLanguage{})
	case fyne.KeyF10:
		h.asks.Open()
	}
}

// clock sends ticks at the rate that the model requests.
func (h *hall) clock(ctx context.Context) {
	for {
		var next time.Duration
		h.loop.Read(func(m flow.Model) { next = m.NextTick() })
		t := time.NewTimer(next)
		select {
		case <-ctx.Done():
			t.Stop()
			return
		case <-t.C:
			h.loop.Send(feed.Tick{Now: h.link.Now()})
		}
	}
}

func (h *hall) reportSetUp(asking bool) {
	h.link.Report(func(s *remote.Status) { s.InSetUp = asking })
}
