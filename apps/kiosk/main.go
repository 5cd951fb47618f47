// Command okienko-kiosk is the ticket kiosk, where residents choose a service and get a ticket.
//
//	okienko-kiosk [-windowed] [MACHINE-FILE]
package main

import (
	"context"
	"flag"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/app"

	"okienko/apps/kiosk/flow"
	"okienko/apps/kiosk/view"
	"okienko/internal/apploop"
	"okienko/internal/appshell"
	"okienko/internal/devicesetup"
	answers "okienko/internal/devicesetup/flow"
	"okienko/internal/feed"
	"okienko/internal/firststart"
	"okienko/internal/i18n"
	"okienko/internal/offline"
	"okienko/internal/wholescreen"
	"okienko/office/machines"
	"okienko/office/queue"
	"okienko/widgets"
)

func main() {
	windowed := flag.Bool("windowed", false, "open a window instead of taking the whole screen")
	flag.Parse()
	appshell.Prepare()
	a := app.NewWithID("pl.okienko.kiosk")
	if firststart.Begin(a, flag.Args(), machines.Kiosk) {
		return
	}
	s, err := appshell.Open(flag.Args())
	if err == nil {
		s.Machine.AddRole(machines.Kiosk)
	}
	if err == nil && s.Machine.Kiosk == nil {
		err = fmt.Errorf("%s: this machine is no kiosk: give it a section \"kiosk\"", s.File)
	}
	if err != nil {
		firststart.Explain(a, err)
	}
	if restart := run(a, s, *windowed); restart {
		firststart.Restart()
		return
	}
	firststart.AfterRemoval(s)
}

// kiosk is everything that runs behind the window.
type kiosk struct {
	loop     *apploop.Loop[flow.Model, flow.Msg, flow.Intent]
	link     *appshell.Link
	printing *printQueue
	offline  *offline.Counter // nil without a journal
	log      *slog.Logger
	setup    *devicesetup.Questions
	view     *view.View
	kept     *appshell.Kept[stored]
	keys     keyboard
	voice    voice
	films    map[string]string
	stopFilm context.CancelFunc // owned by execute
	quit     chan struct{}      // closed when staff end the program
	restart  atomic.Bool
	ended    atomic.Bool
}

func run(a fyne.App, s *appshell.Shell, windowed bool) (restart bool) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	k := &kiosk{log: s.Log, kept: appshell.Keep[stored](s.Machine.Data, "kiosk-staff"), films: findFilms(s), quit: make(chan struct{})}
	s.OpenJournal("kiosk")
	w := a.NewWindow("Okienko")
	w.SetPadded(false)
	v := view.New(k.touched, func(width, height float32) {
		k.loop.Send(flow.Resized{W: width, H: height})
		k.loop.Draw()
	})
	k.view, v.Finger = v, k.finger
	k.loop = apploop.New(flow.New(k.flowConfig(s)), flow.Update, func(m flow.Model) {
		v.Show(m.Screen(), m.Lang(), m.Look())
	})
	k.printing = k.newPrintQueue(s)
	k.openVoice(s)
	k.openCounter(s)
	k.setup = devicesetup.New(devicesetup.Window{App: a, Window: w, Own: func() {
		a.Settings().SetTheme(widgets.NewTheme(widgets.Day))
		w.SetContent(v.Object())
		k.setup.Keys(k.key)
	}}, s, machines.Kiosk, k.applySetup)
	k.link = s.Connect("kiosk", k.news, k.contact)
	defer k.link.Close()
	k.setup.Run(ctx)
	go k.loop.Paint(ctx)
	go k.loop.Dispatch(ctx, func(i flow.Intent) { k.execute(ctx, i) })
	go k.loop.Tick(ctx, tick, func() flow.Msg { return feed.Tick{Now: k.link.Now()} })
	go k.printing.run(ctx)
	go k.watchSpeech(ctx)
	go k.tellOffice(ctx)
	go k.serveOfflineDesks(ctx, s)
	appshell.Guard(a, func() bool { return w.Canvas().Size().Width > 1 })
	appshell.EndWith(a, w, either(k.link.Removed(), k.quit), func() { k.ended.Store(true); cancel() })
	if windowed {
		w.Resize(fyne.NewSize(540, 960))
	} else {
		wholescreen.Keep(ctx, w)
	}
	w.ShowAndRun()
	cancel() // before closing the connection, which takes a moment
	return k.restart.Load()
}

// either returns a channel that is closed when one of two is.
func either(a, b <-chan struct{}) <-chan struct{} {
	closed := make(chan struct{})
	go func() {
		select {
		case <-a:
		case <-b:
		}
		close(closed)
	}()
	return closed
}

// tick is the clock interval; the countdown runs in seconds.
const tick = 500 * time.Millisecond

// flowConfig returns the configuration from the machine file. The kiosk's place in the plan is set
// later by applySetup.
func (k *kiosk) flowConfig(s *appshell.Shell) flow.Config {
	file := s.Machine.Kiosk
	c := flow.Config{
		Kiosk: file.ID, Machine: s.Machine.ID, DiagonalInch: float32(file.DiagonalInch),
		MountMM: float32(file.MountBottomMM), DistanceMM: float32(file.ViewingDistance), Zone: s.Zone,
		Settings: k.kept.Read().Settings, Films: slices.Collect(maps.Keys(k.films)),
	}
	for _, l := range i18n.Languages {
		c.Languages = append(c.Languages, flow.Language(l))
	}
	return c
}

// applySetup applies the setup answers: the kiosk's place in the plan and its printer.
func (k *kiosk) applySetup(a answers.Answers) {
	k.loop.Send(flow.Placed{Kiosk: a.Kiosk})
	if err := k.printing.use(a.Printer, a.Paper); err != nil {
		k.log.Error("the kiosk prints nothing", "error", err)
	}
	k.link.Client().Refresh()
}

// execute executes an intent.
func (k *kiosk) execute(ctx context.Context, i flow.Intent) {
	switch i := i.(type) {
	case feed.Send:
		k.send(i)
	case flow.IssueOffline:
		k.issueOffline(i)
	case flow.PrintTicket:
		k.printing.ticket(i)
	case flow.PrintTest:
		k.printing.test(i)
	case flow.NewRoll:
		k.printing.newRoll()
	case flow.Speak:
		k.voice.speak(ctx, i)
	case flow.Hush:
		k.voice.Stop()
	case flow.PlayFilm:
		k.playFilm(ctx, i.Name)
	case flow.Refresh:
		k.link.Client().Refresh()
	case flow.HashPIN:
		k.hashPIN(i)
	case flow.KeepSettings:
		k.store(func(s *stored) { s.Settings = i.Settings })
	case flow.Log:
		k.log.Info(i.Event)
	case flow.OpenSetup:
		k.setup.Open()
	case flow.Quit:
		if !k.ended.Swap(true) {
			k.restart.Store(i.Restart)
			close(k.quit)
		}
	}
}

func (k *kiosk) finger(phase flow.FingerPhase, at fyne.Position) {
	k.loop.Send(flow.Finger{Phase: phase, X: at.X, Y: at.Y, Now: k.link.Now(), NewID: appshell.NewTicketID()})
}

// touched passes a touch on, with a new identifier in case it asks for a ticket.
func (k *kiosk) touched(id string) {
	k.loop.Send(flow.Touched{ID: id, Now: k.link.Now(), NewID: appshell.NewTicketID()})
}

func (k *kiosk) news(n feed.News) {
	k.loop.Send(n)
	k.setup.News(n)
	if k.offline != nil {
		k.offline.News(&n.State.Queue)
	}
}

func (k *kiosk) contact(c feed.Contact) {
	k.loop.Send(c)
	k.setup.Contact(c)
	if k.offline != nil {
		k.offline.Contact(c.Current)
	}
}

// send sends a command to the office. The print result of an unreported offline ticket is instead
// stored and sent with that ticket.
func (k *kiosk) send(i feed.Send) {
	if k.offline != nil {
		switch c := i.Command.(type) {
		case queue.TicketPrinted:
			if k.offline.Book.RecordPrint(c.Ticket, "") {
				return
			}
		case queue.PrintFailed:
			if k.offline.Book.RecordPrint(c.Ticket, c.Cause) {
				return
			}
		}
	}
	k.link.Send(i, func(a feed.Answered) { k.loop.Send(a) })
}
