// Command okienko-kiosk is the ticket kiosk, where residents choose a service and get a ticket.
//
//	okienko-kiosk [-windowed] [MACHINE-FILE]
package main

import (
	"context"
	"flag"
	"fmt"
	"log/slog"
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
	run(a, s, *windowed)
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
}

func run(a fyne.App, s *appshell.Shell, windowed bool) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	k := &kiosk{log: s.Log}
	s.OpenJournal("kiosk")
	w := a.NewWindow("Okienko")
	w.SetPadded(false)
	v := view.New(k.touched, func(width, height float32) {
		k.loop.Send(flow.Resized{W: width, H: height})
		k.loop.Draw()
	})
	k.loop = apploop.New(flow.New(flowConfig(s)), flow.Update, func(m flow.Model) {
		v.Show(m.Screen(), m.Lang(), m.Look())
	})
	k.printing = newPrintQueue(k.printed, k.printerSays)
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
	go k.loop.Dispatch(ctx, k.execute)
	go k.loop.Tick(ctx, tick, func() flow.Msg { return feed.Tick{Now: k.link.Now()} })
	go k.printing.run(ctx)
	go k.tellOffice(ctx)
	go k.serveOfflineDesks(ctx, s)
	appshell.Guard(a, func() bool { return w.Canvas().Size().Width > 1 })
	appshell.EndWith(a, w, k.link.Removed(), cancel)
	if windowed {
		w.Resize(fyne.NewSize(540, 960))
	} else {
		wholescreen.Keep(ctx, w)
	}
	w.ShowAndRun()
	cancel() // before closing the connection, which takes a moment
}

// tick is the clock interval; the countdown runs in seconds.
const tick = 500 * time.Millisecond

// flowConfig returns the configuration from the machine file. The kiosk's place in the plan is set
// later by applySetup.
func flowConfig(s *appshell.Shell) flow.Config {
	k := s.Machine.Kiosk
	c := flow.Config{
		Kiosk: k.ID, Machine: s.Machine.ID, DiagonalInch: float32(k.DiagonalInch),
		MountMM: float32(k.MountBottomMM), DistanceMM: float32(k.ViewingDistance), Zone: s.Zone,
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
	k.link.Client().Retell()
}

// execute executes an intent.
func (k *kiosk) execute(i flow.Intent) {
	switch i := i.(type) {
	case feed.Send:
		k.send(i)
	case flow.IssueOffline:
		k.issueOffline(i)
	case flow.PrintTicket:
		k.printing.enqueue(i)
	}
}

// touched passes a touch on, with a new identifier in case it asks for a ticket.
func (k *kiosk) touched(id string) {
	k.loop.Send(flow.Touched{ID: id, Now: k.link.Now(), NewID: appshell.NewTicketID()})
}

func (k *kiosk) printed(done flow.PrintDone) { k.loop.Send(done) }

func (k *kiosk) printerSays(condition string) { k.loop.Send(flow.PrinterChanged{Condition: condition}) }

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
