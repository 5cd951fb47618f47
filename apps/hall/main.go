//go:build cgo

// Command okienko-hall is the hall display. It shows who is called to which desk and announces
// it. It is also the viewer of information screens.
//
//	okienko-hall [-windowed] [MACHINE-FILE]
//
// Package flow decides what is shown and spoken, package view draws the queue's board, and package
// playout draws slides and films. This package connects them to the office, the window, the
// loudspeaker and the disk.
package main

import (
	"context"
	"crypto/rand"
	_ "embed"
	"log/slog"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"okienko/apps/hall/flow"
	"okienko/apps/hall/flow/player"
	"okienko/apps/hall/playout"
	"okienko/apps/hall/view"
	"okienko/internal/devices/outputs"
	"okienko/internal/devices/speech"
	"okienko/internal/machine/config"
	"okienko/internal/status/feed"
	"okienko/internal/status/remote"
	"okienko/internal/sys/power"
	"okienko/internal/toolkit/application"
	"okienko/internal/toolkit/filmpane"
	"okienko/internal/toolkit/fullscreen"
	"okienko/internal/toolkit/repaint"
	"okienko/internal/window/apploop"
	"okienko/internal/window/appshell"
	"okienko/internal/window/devicesetup"
	answers "okienko/internal/window/devicesetup/flow"
	"okienko/internal/window/firststart"
	"okienko/internal/window/launch"
	"okienko/office/machines"
	"okienko/office/signage"
)

//go:embed Icon.png
var icon []byte

func main() {
	const windowWidth, windowHeight = 960, 540 // with -windowed
	launch.Program{
		Role:   machines.Hall,
		Icon:   icon,
		NewApp: application.New,
		About:  "The hall display, which shows and speaks calls, and shows information.",
	}.WholeScreen(windowWidth, windowHeight, run)
}

// hall holds the running parts of the program. Its loop feeds messages to the flow, and
// [hall.execute] passes the flow's intents to the other parts.
type hall struct {
	loop            *apploop.Loop[flow.Display, flow.Msg, flow.Intent]
	link            *appshell.Link
	sound           *loudspeaker
	usualOutput     outputs.Usual
	setup           *devicesetup.Wizard
	playout         *playout.Playout
	files           *files
	disk            *disk
	log             *slog.Logger
	power           chan bool     // the latest request to switch the panel on or off
	tickSooner      chan struct{} // the next tick may be due earlier
	baseMemoryLimit int64         // the garbage collector's limit without content
	inSetUp         atomic.Bool
	timeSetAt       time.Time // when the model's time last moved; guarded by the loop
}

func newHall(s *appshell.Shell, board *view.View) *hall {
	h := &hall{
		log:             s.Log,
		disk:            openDisk(s.Machine.Data, s.Log),
		usualOutput:     outputs.OpenUsual(s.Machine.Data),
		power:           make(chan bool, 1),
		tickSooner:      make(chan struct{}, 1),
		baseMemoryLimit: debug.SetMemoryLimit(-1),
	}
	h.sound = &loudspeaker{
		calls:    make(chan flow.PlayChime, maxQueuedCalls),
		alarms:   make(chan alarm, 1),
		hasQueue: make(chan bool, 1),
		voices:   speech.Installed(s.Machine.Voice),
		log:      s.Log,
		send:     h.onSound,
		report:   h.reportSound,
	}

	first := flow.Display{Queue: flow.New(flowConfig(s)), Player: player.New(playerConfig(s, h.disk))}
	h.loop = apploop.New(first, h.update, func(d flow.Display) {
		if d.Player.Frame().Board != player.Hidden {
			board.Show(d.Queue.Board())
		}
	})
	return h
}

// update runs the flow, and passes the new frame to the playout at once, so that drawing begins
// while the toolkit may still be busy.
func (h *hall) update(before flow.Display, msg flow.Msg) (flow.Display, []flow.Intent) {
	d, intents := flow.UpdateDisplay(before, msg)
	switch msg.(type) {
	case feed.Tick, feed.Update:
		h.timeSetAt = time.Now()
	}

	h.playout.Set(d.Player.Frame(), h.timeSetAt)
	h.sound.noVoice.Store(d.Queue.LacksVoice())
	if _, tick := msg.(feed.Tick); !tick && d.Player.NextTick() < before.Player.NextTick() {
		apploop.SendLatest(h.tickSooner, struct{}{})
	}
	return d, intents
}

// run builds the window, starts the background work, and returns when the window has closed.
func run(a fyne.App, s *appshell.Shell, placer *fullscreen.Manager) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()

	contrast := s.Machine.Hall.Contrast
	w := appshell.NewWindow(a, machines.Hall, s.Machine.Language)
	board := view.New(contrast)
	screen := view.NewScreen(board.Content())
	h := newHall(s, board)
	h.playout = h.newPlayout(ctx, s, screen)

	content := container.New(&appshell.Fill{Resized: func(width, height float32) {
		h.loop.Send(flow.Resized{Width: width, Height: height})
		h.loop.Draw()
	}}, screen.Content())
	var ownContent fyne.CanvasObject // the window's content, unless the set-up or joining has taken its place
	screen.Project = filmpane.New(w, func() bool { return repaint.InSoftware() && w.Content() == ownContent }).Show
	placer.HidesPointer = func() bool { return w.Content() == ownContent }

	send := func(c feed.Send, answered func(feed.Answered)) { h.link.Send(c, answered) }
	showOwnScreen := func() {
		a.Settings().SetTheme(view.Theme(contrast))
		repaint.SetContent(w, content)
		ownContent = w.Content()
		h.setup.RestoreKeys(h.onKeyDown)
	}
	h.setup = devicesetup.New(devicesetup.Window{
		Send:          send,
		App:           a,
		Window:        w,
		Monitors:      placer,
		OnAsking:      h.reportSetUp,
		ShowOwnScreen: showOwnScreen,
	}, s, machines.Hall, h.applySetup)

	onUpdate := func(update feed.Update) {
		h.loop.Send(update)
		h.setup.OnUpdate(update)
	}
	onContact := func(contact feed.Contact) {
		h.loop.Send(contact)
		h.setup.OnContact(contact)
	}
	h.link = s.Connect("hall", onUpdate, onContact)
	defer h.link.Close()

	h.files = openFiles(s, h.link.Client())
	h.loop.Send(feed.Tick{Now: h.link.Now()})
	h.setup.Run(ctx)

	var pendingWork sync.WaitGroup
	pendingWork.Go(func() { h.disk.run(ctx, h.send, h.lastLedger) })
	go h.loop.Paint(ctx)
	go h.loop.Dispatch(ctx, func(i flow.Intent) { h.execute(ctx, i) })
	go h.loop.TickAtModelRate(ctx, flow.Display.NextTick, h.tickSooner, func() flow.Msg { return feed.Tick{Now: h.link.Now()} })
	go h.sound.run(ctx)
	go h.playout.Run(ctx)
	go h.files.run(ctx, func(held player.FilesAvailable) { h.loop.Send(held) })
	go firststart.OfferRejoin(ctx, a, w, s, h.link, machines.Hall, nil)
	go h.link.ServeOrders(ctx, w, h.onTestOrder, h.onOutputOrder, h.setup.OnOrder)
	go appshell.HeartbeatPlain(ctx, w, func() bool { return h.frame().MayBePlain() })

	appshell.QuitOn(a, w, h.link.Ended(), cancel)
	placer.Run(ctx, w)
	if !placer.IsWindowed() {
		pendingWork.Go(func() { switchPanel(ctx, h.power, placer.Monitors, h.log) })
		go power.Hold(ctx, "This computer is a screen of the office.", h.log) // it may have no member that does so
	}
	defer placer.Release()

	w.ShowAndRun()
	cancel() // before closing the connection, which takes a moment
	pendingWork.Wait()
}

// flowConfig returns the configuration from the machine file. The hall and layout are set later by
// applySetup.
func flowConfig(s *appshell.Shell) flow.Config {
	m := s.Machine.Hall
	return flow.Config{
		Display:  m.Display,
		Zone:     s.Zone,
		Diagonal: m.DiagonalInch,
		Distance: float64(m.ViewingDistance),
		Contrast: m.Contrast,
		Lang:     s.Machine.Language,
		Seed:     rand.Text(),
	}
}

// applySetup reconfigures the display with the settings from the setup wizard.
func (h *hall) applySetup(a answers.Settings) {
	installed := flow.DisplayConfigured{
		BoardConfigured: flow.BoardConfigured{
			Hall:     a.Hall,
			Layout:   layouts[a.Layout],
			Desk:     a.Desk,
			Diagonal: a.Inches,
			Distance: a.Distance,
		},
		Unit:    a.Unit,
		Content: contentLayouts[a.Layout],
	}
	h.loop.Send(installed)
	apploop.SendLatest(h.sound.hasQueue, installed.HasQueue())
	h.link.Client().Refresh()
}

// layouts maps the machine file's layout names to the flow's.
var layouts = map[string]flow.Layout{
	config.WholeHall: flow.WholeHall,
	config.OneNumber: flow.OneNumber,
	config.OverDesk:  flow.OverDesk,
	config.NextTen:   flow.NextTen,
}

// contentLayouts maps the names of the layouts that show information to the player's layouts. These
// names are not in layouts, so their board is the default, flow.WholeHall.
var contentLayouts = map[string]signage.Layout{config.Mixed: signage.Beside, config.Information: signage.ContentAlone}

// execute carries out an intent of the flow or the player.
func (h *hall) execute(ctx context.Context, i flow.Intent) {
	switch i := i.(type) {
	case feed.Send:
		h.send(i)
	case flow.PlayChime:
		h.sound.enqueue(ctx, i)
	case player.Speak:
		h.sound.setAlarm(ctx, i)
	case player.StopSpeech:
		h.sound.setAlarm(ctx, player.Speak{})
	case player.SaveSnapshot:
		apploop.SendLatest(h.disk.snapshots, i)
	case player.SaveLedger:
		apploop.SendLatest(h.disk.ledgers, i)
	case player.FetchFiles:
		allowMemory(h.baseMemoryLimit, h.frame().Screen.Panel, i.Files)
		h.files.want(i.Files)
	case player.SetPanelPower:
		apploop.SendLatest(h.power, i.On || h.inSetUp.Load())
	case player.Status:
		h.setup.Suspend(i.Reason == signage.Emergency)
		h.link.UpdateStatus(func(s *remote.Status) {
			s.Showing = i.Showing
			s.Reason = i.Reason
			s.FilesMissing = i.FilesMissing
			s.Broken = i.Broken
			s.Receipt = i.Receipt
		})
	default:
		apploop.LogUnknown(h.log, i)
	}
}

// send submits a command to the office, and passes the result to the flow.
func (h *hall) send(s feed.Send) { h.link.Send(s, func(a feed.Answered) { h.loop.Send(a) }) }

// onKeyDown handles keys for staff: L changes the language, F10 opens the set-up, and F11 dismisses an alert.
func (h *hall) onKeyDown(e *fyne.KeyEvent) {
	switch e.Name {
	case fyne.KeyL:
		h.loop.Send(flow.NextLanguage{})
	case fyne.KeyF10:
		h.setup.Open("")
	case fyne.KeyF11:
		h.loop.Send(player.DismissPressed{})
	}
}

// reportSetUp records whether the setup wizard is on the screen, and reports that to Management.
func (h *hall) reportSetUp(asking bool) {
	h.inSetUp.Store(asking)
	h.link.UpdateStatus(func(s *remote.Status) { s.InSetUp = asking })
}
