//go:build cgo

// Command okienko-desk is the clerk's window for calling and serving tickets.
//
//	okienko-desk [-next | -alarm | -window | -autostart] [MACHINE-FILE]
//
// This package only connects things. The window's logic is in package flow, and package view draws
// it. Input and the office's updates go into a loop that runs the flow; each new model is drawn,
// and desk.execute carries out the flow's intents.
package main

import (
	"cmp"
	"context"
	"crypto/rand"
	_ "embed"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"okienko/apps/desk/flow"
	"okienko/apps/desk/flow/attention"
	"okienko/apps/desk/flow/globalkeys"
	"okienko/apps/desk/flow/health"
	"okienko/apps/desk/flow/openrequest"
	"okienko/apps/desk/flow/restart"
	"okienko/apps/desk/flow/seating"
	"okienko/apps/desk/flow/speech"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/apps/desk/notify"
	"okienko/apps/desk/view"
	"okienko/internal/status/feed"
	"okienko/internal/status/remote"
	"okienko/internal/sys/version"
	"okienko/internal/text/i18n"
	"okienko/internal/toolkit/application"
	"okienko/internal/toolkit/native"
	"okienko/internal/toolkit/repaint"
	"okienko/internal/toolkit/screenreader"
	"okienko/internal/toolkit/systemcontrast"
	"okienko/internal/ui/contrast"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/helpcall"
	"okienko/internal/ui/signin"
	"okienko/internal/window/apploop"
	"okienko/internal/window/appshell"
	"okienko/internal/window/bell"
	"okienko/internal/window/diaryio"
	"okienko/internal/window/firststart"
	"okienko/internal/window/launch"
	"okienko/internal/window/page/framed"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/widgets"
)

//go:embed Icon.png
var icon []byte

func main() {
	launch.Program{
		Role:     machines.Desk,
		Icon:     icon,
		NewApp:   application.New,
		Views:    framed.NewView,
		Commands: commandFlags,
		Declines: declinesAutostart,
		About:    "The clerk's window for calling and serving tickets.",
	}.SingleWindow(run)
}

// desk is everything that runs behind the window.
type desk struct {
	loop  *apploop.Loop[flow.Model, flow.Msg, flow.Intent]
	link  *appshell.Link // the connection to the office
	store stateStore
	bell  *bell.Bell
	keys  *systemKeys

	voice    voice
	notifier *notifier

	tickSooner chan struct{} // wakes the ticker when the next tick is due earlier

	prover  *appshell.Prover // checks PINs
	notes   *appshell.NoteCipher
	printer *diaryio.Printer

	// These act on the full window, and may be called from any goroutine.
	close         func()
	raise         func() // brings it to the front
	drawAttention func() // marks it in the task bar
	interrupt     func() // brings it to the front for an alarm

	caller *offlineCaller // nil when the desk cannot call without the office
}

// update runs the flow, and wakes the ticker if the new model needs the time more often.
func (d *desk) update(before flow.Model, msg flow.Msg) (flow.Model, []flow.Intent) {
	m, intents := flow.Update(before, msg)
	if m.NextTick() < before.NextTick() {
		apploop.SendLatest(d.tickSooner, struct{}{})
	}
	return m, intents
}

// run connects the window, the flow and the office, and returns when the window has closed.
func run(a fyne.App, s *appshell.Shell, instance *appshell.Instance) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()

	d := &desk{
		store:      openStateStore(s.Machine.Data),
		bell:       bell.New(s.Log),
		notes:      &appshell.NoteCipher{Keyring: s.Keyring},
		tickSooner: make(chan struct{}, 1),
	}
	d.voice = d.newVoice(ctx, s)
	d.printer = diaryio.NewPrinter(s.Machine.Data, s.Log)
	defer d.printer.Close()
	s.OpenJournal("desk")
	d.openCaller(s)

	// Create the full window, the bar, and the other ways of reaching the clerk.
	colours := appshell.Palette(d.store.Read().contrast(s.Machine.Desk).On)
	a.Settings().SetTheme(widgets.NewTheme(colours))
	w := appshell.NewWindow(a, machines.Desk, s.Machine.Language)
	d.close = func() { fyne.Do(w.Close) }
	w.SetMaster() // the bar ends with it
	v := view.New(colours, d.onInput)
	full := newWindow(w, d.store, func(err error) {
		s.Log.Warn("where the window stands is not remembered", "error", err)
	})

	d.raise = func() { fyne.Do(full.comeForward) }
	d.drawAttention = func() { fyne.Do(full.drawAttention) }
	d.interrupt = func() {
		fyne.Do(func() {
			if full.isInBackground() {
				d.onInput(flow.Interrupted{})
			}
			full.comeForward()
		})
	}

	d.notifier = newNotifier(ctx, full, notify.App{ID: a.UniqueID(), OnClick: d.onNotificationClicked}, s.Log)
	bar := &barWindow{
		log:   s.Log,
		send:  d.onInput,
		saved: d.store.Read().Geometry.Bar,
		save: func(g geometry) {
			d.saveState(s, func(state *savedState) { state.Geometry.Bar = g })
		},
	}
	d.keys = &systemKeys{shell: s, onPress: d.onInput, onGrabbed: d.onKeysGrabbed}
	fullAccessible := accessibleWindow{window: w, tree: v.Tree}

	// The loop runs the flow, and draws each new model.
	config := d.flowConfig(s)
	d.loop = apploop.New(flow.New(config), d.update, func(m flow.Model) {
		shown := m.Screen()
		v.Show(shown)
		s.SetLanguage(shown.Lang)
		full.updateTitle(shown)
		showWindowOrBar(full, bar, m, shown)
		// While the desk speaks by itself, the window is hidden from screen readers. A PIN is the exception:
		// a reader that found no password field would echo the digits.
		fullAccessible.onDrawn(shown.SpeechOn && !v.AsksForPIN())
		bar.accessible.onDrawn(shown.SpeechOn)
		if m.UsesBar() && full.lostKeyboard() { // asking costs a trip to the display server
			d.onInput(flow.KeyboardLost{})
		}
	})
	v.LatestScreen = func() viewmodel.Screen {
		var newest flow.Model
		d.loop.Read(func(m flow.Model) { newest = m })
		return newest.Screen()
	}

	// The office's updates go to the flow, to emergency calling and to the poller of programs.
	poller := &programPoller{shell: s}
	d.link = s.Connect("desk",
		func(update feed.Update) {
			d.notes.Update(update.State)
			d.loop.Send(update)
			d.caller.onUpdate(update)
			poller.onUpdate(update)
		},
		func(c feed.Contact) {
			d.loop.Send(c)
			d.caller.onContact(c.Current)
		},
	)
	defer d.link.Close()

	d.loop.Send(flow.ClientIdentified{Client: d.link.Client().Name()})
	d.prover = &appshell.Prover{
		Keyring: s.Keyring,
		Machine: s.Machine.ID,
		Line:    d.link,
		Report:  func(msg signin.Msg) { d.loop.Send(msg) },
	}

	repaint.SetContent(w, v.Content())
	v.Attach(w.Canvas())
	screenreader.Start("okienko-desk", func(present bool) { d.loop.Send(speech.ReaderChanged{Present: present}) })

	// These run beside the window.
	go systemcontrast.Watch(ctx, func(c contrast.System) { d.loop.Send(c) })
	go d.loop.Paint(ctx)
	go d.loop.Dispatch(ctx, func(i flow.Intent) { d.execute(s, i) })
	go d.loop.TickAtModelRate(ctx, flow.Model.NextTick, d.tickSooner, func() flow.Msg { return feed.Tick{Now: d.link.Now()} })
	go d.loop.Tick(ctx, programsPeriod, func() flow.Msg { return poller.poll(ctx) })
	go d.caller.run(ctx)
	go d.bell.Run(ctx, func(on bool) {
		d.loop.Send(flow.SoundState{On: on})
		const hasVoice = true // a desk reports only a missing loudspeaker
		d.link.UpdateStatus(func(s *remote.Status) { s.Sound = remote.SoundOf(on, hasVoice) })
	})
	go firststart.OfferRejoin(ctx, a, w, s, d.link, machines.Desk, framed.NewView)
	go d.link.ServeOrders(ctx, w)
	go d.link.WatchInstalled(ctx, s.Log, func(i feed.Installed) { d.loop.Send(i) })
	go d.keys.start(w, config.Keys)

	// A second start of the program brings this window forward, or passes on a job such as -next.
	go instance.Serve(ctx, func() { d.onInput(globalkeys.WindowJob) })
	go instance.HandleCommands(ctx, globalkeys.JobNames[:], func(name string) {
		job := slices.Index(globalkeys.JobNames[:], name)
		d.onInput(globalkeys.Job(job))
	})

	appshell.QuitOn(a, w, d.link.Ended(), cancel)
	w.SetCloseIntercept(func() { d.onInput(flow.CloseRequested{}) })
	full.open(*isAutostart)

	a.Run()
	cancel() // before closing the connection, which takes a moment
	d.reportClosed(s)
	d.notifier.wait()
}

// lastHeartbeatTimeout is how long a closed window's program waits for the office before it exits.
const lastHeartbeatTimeout = 2 * time.Second

// reportClosed tells the office that the desk has no window any more, unless the program is only
// restarting.
func (d *desk) reportClosed(s *appshell.Shell) {
	var last flow.Model
	d.loop.Read(func(m flow.Model) { last = m })
	heartbeat, ok := last.LastHeartbeat()
	if !ok || s.MustRestart() {
		return
	}

	ctx, cancel := context.WithTimeout(context.Background(), lastHeartbeatTimeout)
	defer cancel()
	if _, err := d.link.Client().Do(ctx, heartbeat); err != nil {
		s.Log.Info("the office has not heard that the window is closed", "error", err)
	}
}

func (d *desk) onNotificationClicked() {
	d.onInput(flow.Touched{})
	d.raise()
}

// showWindowOrBar shows the full window, the bar, or both.
func showWindowOrBar(full *window, bar *barWindow, m flow.Model, shown viewmodel.Screen) {
	defer native.RecoverShutdown()
	switch {
	case !native.Exists(full.Window): // not open yet, or closed already
	case shown.AsBar:
		bar.show(m.BarScreen(shown))
		full.hide()
	case m.BarPopsUp(full.isInBackground):
		bar.show(m.BarScreen(shown))
		full.show()
	default:
		bar.hide()
		full.show()
	}
}

// flowConfig returns the flow's Config with the last run's choices. A desk number in the machine
// file takes precedence.
func (d *desk) flowConfig(s *appshell.Shell) flow.Config {
	stored := d.store.Read()
	c := flow.Config{
		Name:           stored.Name,
		Person:         stored.Person,
		Desk:           stored.Desk,
		Zone:           s.Zone,
		AsBar:          stored.AsBar,
		Lang:           cmp.Or(stored.Lang, s.Machine.Language),
		Version:        version.Text(),
		Machine:        s.Machine.ID,
		CanCallOffline: d.caller != nil,
		DecryptNote:    d.notes.Open,
		MemberNames:    stored.MemberNames,
		Contrast:       stored.contrast(s.Machine.Desk),
		Voice:          stored.Voice,
		Attention:      stored.Attention,
	}

	c.Keys = keysConfig(s, stored)
	if s.Machine.Desk != nil && s.Machine.Desk.Number != 0 {
		c.Desk = s.Machine.Desk.Number
	}

	for _, l := range i18n.Languages {
		c.Languages = append(c.Languages, l.Code)
	}
	return c
}

// onInput forwards user input to the flow. The flow is pure, so onInput also gives it the current
// time, and random IDs for any ticket or booking that the input may create.
func (d *desk) onInput(msg flow.Msg) {
	d.loop.Send(feed.Tick{Now: d.link.Now()})
	switch input := msg.(type) {
	case flow.ActionPressed:
		input.NewID = appshell.NewTicketID()
		input.NewToken = booking.Token(rand.Text())
		msg = input
	case flow.FormInput:
		input.NewID = appshell.NewTicketID()
		msg = input
	case flow.ChoiceTaken:
		input.NewID = appshell.NewTicketID()
		msg = input
	}
	d.loop.Send(msg)
}

// execute carries out an intent of the flow.
func (d *desk) execute(s *appshell.Shell, i flow.Intent) {
	if d.caller != nil {
		handled, err := d.caller.execute(i)
		if handled {
			if err != nil {
				s.Log.Error("a call made without the office is not kept", "error", err)
			}
			return
		}
	}

	isAboutPIN := d.prover.Carry(i)
	if isAboutPIN {
		return
	}

	switch i := i.(type) {
	case feed.Send:
		c, err := d.notes.Seal(i.Command)
		if err != nil {
			s.Log.Warn("a note is not sent", "error", err)
			d.loop.Send(flow.NotEncrypted{Tag: i.Tag})
			return
		}
		i.Command = c
		d.link.Send(i, func(a feed.Answered) { d.loop.Send(a) })
	case session.OpenNames, session.OpenContacts, session.Find, session.Seal:
		// They run beside the other intents, so that a call for help never waits.
		go func() {
			executor := diaryio.Executor{Client: d.link.Client(), Log: s.Log}
			d.loop.Send(executor.Do(context.Background(), i.(session.Request)))
		}()
	case session.PrintSlip, session.PrintDay, session.WithdrawPrint, session.ListPrinters, session.ChoosePrinter:
		go d.printer.Do(i.(session.PrinterRequest), func(a session.Answer) { d.loop.Send(a) })
	case globalkeys.GrabKeys:
		d.saveState(s, func(state *savedState) { state.Keys = i.Chosen })
		d.keys.grab(i.Config)
	case globalkeys.SaveKnowsCommands:
		d.saveState(s, func(state *savedState) { state.KnowsCommands = true })
	case globalkeys.CopyCommand:
		fyne.Do(func() { fyne.CurrentApp().Clipboard().SetContent(i.Text) })
	case flow.ComeForward:
		d.raise()
	case attention.Signal:
		d.notifier.show(i)
		if i.Chimes {
			d.bell.Chime()
		}
	case attention.WithdrawSignal:
		d.notifier.withdraw(i.Topic)
	case attention.Settings:
		d.saveState(s, func(state *savedState) { state.Attention = i })
	case openrequest.DrawAttention:
		d.drawAttention()
	case seating.CloseWindow:
		d.close()
	case restart.Program:
		d.link.Restart()
	case helpcall.Ring:
		d.bell.Ring()
		if i.First {
			d.interrupt()
		}
	case seating.SaveLastSignIn:
		d.saveState(s, func(state *savedState) { state.SaveLastSignIn = i })
	case speech.Speak:
		d.voice.speak(i)
	case speech.Voice:
		d.saveState(s, func(state *savedState) { state.Voice = i })
	case health.SaveMemberNames:
		d.saveState(s, func(state *savedState) { state.MemberNames = i.Names })
	case flow.SaveContrast:
		d.saveState(s, func(state *savedState) { state.Contrast, state.NoContrast = i.On, i.Off })
	case flow.SavePreferences:
		d.saveState(s, func(state *savedState) { state.SavePreferences = i })
	default:
		apploop.LogUnknown(s.Log, i)
	}
}

// saveState changes the state that is stored between runs. A failure is only logged.
func (d *desk) saveState(s *appshell.Shell, change func(*savedState)) {
	if err := d.store.Change(change); err != nil {
		s.Log.Warn("how the window was left is not remembered", "error", err)
	}
}
