//go:build cgo

package main

import (
	"cmp"
	"context"
	"crypto/rand"
	_ "embed"
	"log/slog"
	"os"
	"time"

	"fyne.io/fyne/v2"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/audit"
	"okienko/apps/admin/flow/displaced"
	"okienko/apps/admin/flow/nextweek"
	"okienko/apps/admin/flow/overview"
	"okienko/apps/admin/flow/saving"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup"
	"okienko/apps/admin/flow/statistics"
	"okienko/apps/admin/preview"
	"okienko/apps/admin/view"
	"okienko/cluster"
	"okienko/examples/lesznowola"
	"okienko/internal/machine/config"
	"okienko/internal/status/feed"
	"okienko/internal/sys/demo"
	"okienko/internal/sys/statefile"
	"okienko/internal/sys/version"
	"okienko/internal/text/i18n"
	"okienko/internal/toolkit/application"
	"okienko/internal/toolkit/native"
	"okienko/internal/toolkit/repaint"
	"okienko/internal/toolkit/screenreader"
	"okienko/internal/toolkit/systemcontrast"
	"okienko/internal/toolkit/workarea"
	"okienko/internal/ui/contrast"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/helpcall"
	"okienko/internal/ui/page"
	"okienko/internal/ui/signin"
	"okienko/internal/window/apploop"
	"okienko/internal/window/appshell"
	"okienko/internal/window/bell"
	"okienko/internal/window/diaryio"
	"okienko/internal/window/filedialog"
	"okienko/internal/window/firststart"
	"okienko/internal/window/keysheet"
	"okienko/internal/window/launch"
	"okienko/office/machines"
	"okienko/widgets"
)

//go:embed Icon.png
var icon []byte

func main() {
	launch.Program{
		Role:   machines.Admin,
		Icon:   icon,
		NewApp: application.New,
		Views:  view.New,
		About:  "The manager's window, for settings, computers, live queues and statistics.",
	}.Window(run)
}

// manager holds the components that perform the window's side effects.
type manager struct {
	app         fyne.App
	loop        *apploop.Loop[flow.Model, flow.Msg, flow.Intent]
	link        *appshell.Link
	pairer      *pairer
	prover      *appshell.Prover
	rescuer     *rescuer
	editor      *editor
	sampler     *sampler
	printer     *diaryio.Printer
	keyPrinter  *keysheet.Printer
	preferences *statefile.File[flow.SavePreferences]
	lastSignIn  *statefile.File[flow.SaveLastSignIn]
	drafts      *statefile.File[setup.Drafts]
	files       *filedialog.Chooser
	backlog     view.Backlog // input that has not been drawn yet
	closeWindow func()
	raiseWindow func()
	markWindow  func() // draws attention to the window without raising it
	bell        *bell.Bell
	log         *slog.Logger
	data        string         // the machine's data folder
	self        cluster.Member // the machine's own member
	runsMember  bool           // the machine has a member

	cancelSimulation context.CancelFunc // ends the last simulation of a change; used only while performing intents
}

// tickInterval is the interval of clock updates, such as a code's countdown. healthInterval is the interval
// between polls of the machines' health.
const (
	tickInterval   = time.Second
	healthInterval = 2 * time.Second
)

// run connects the window, its flow and the office, starts the background work, and returns once the window is closed.
func run(a fyne.App, s *appshell.Shell) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()

	m := &manager{
		app:         a,
		log:         s.Log,
		bell:        bell.New(s.Log),
		sampler:     &sampler{voice: s.Machine.Voice},
		data:        s.Machine.Data,
		self:        s.Members()[0],
		runsMember:  s.Machine.Member,
		preferences: statefile.Open[flow.SavePreferences](s.Machine.Data, firststart.ManagerState),
		lastSignIn:  statefile.Open[flow.SaveLastSignIn](s.Machine.Data, "manager-sign-in"),
		drafts:      statefile.Open[setup.Drafts](s.Machine.Data, "manager-drafts"),
	}
	m.printer = diaryio.NewPrinter(s.Machine.Data, s.Log)
	defer m.printer.Close()
	m.keyPrinter = keysheet.NewPrinter(s.Machine.Data, s.Log)
	defer m.keyPrinter.Close()

	// m.loop does not exist yet, so these two get a function that looks it up when they send.
	m.rescuer = &rescuer{identity: s.Identity, seeds: s.Members(), send: func(msg flow.Msg) { m.loop.Send(msg) }}
	m.editor = newEditor(s, func(msg flow.Msg) { m.loop.Send(msg) })

	// Build the window, and the loop that draws it.
	a.Settings().SetTheme(widgets.NewTheme(widgets.Day))
	w := appshell.NewWindow(a, machines.Admin, s.Machine.Language)
	m.closeWindow = func() { fyne.Do(w.Close) }
	m.raiseWindow = func() { fyne.Do(func() { native.BringToFront(w) }) }
	m.markWindow = func() { fyne.Do(func() { native.DrawAttention(w) }) }
	m.files = filedialog.New(w, appshell.DocumentsFolder(), m.sendInput)
	m.files.Thumbnail = preview.FileThumbnail
	v := view.New(m.sendInput)
	v.OnDrawn(screenreader.Attach(w, v.Describe).Changed)
	m.loop = apploop.New(flow.New(m.flowConfig(s)), flow.Update, func(model flow.Model) {
		m.backlog.Clear()
		p := model.Page()
		m.files.OnPage(p) // first, so that the page gets the focus from a dialog that closes
		v.Show(p)
		s.SetLanguage(p.Lang)
		appshell.Retitle(w, machines.Admin, p.Lang, model.OfficeName())
	})
	m.loop.SkipDraw = flow.Model.CanSkipRedraw

	// Connect to the office.
	m.link = s.Connect("admin",
		func(n feed.Update) {
			m.rescuer.onUpdate(n)
			m.loop.Send(n)
		},
		func(c feed.Contact) { m.loop.Send(c) },
	)
	defer m.link.Close()
	m.loop.Send(flow.ClientNamed{Client: m.link.Client().Name()})
	m.prover = &appshell.Prover{
		Keyring: s.Keyring,
		Machine: s.Machine.ID,
		Line:    m.link,
		Report:  func(msg signin.Msg) { m.loop.Send(msg) },
	}
	m.pairer = newPairer(m.link.Client(), func(msg flow.Msg) { m.loop.Send(msg) })
	defer m.pairer.close()

	// Show the first page, and start the background work.
	m.loop.Read(func(model flow.Model) { v.Show(model.Page()) })
	repaint.SetContent(w, v.Content())
	v.Attach(w.Canvas())
	m.editor.start(ctx, m.link.Client())
	w.SetOnDropped(func(_ fyne.Position, files []fyne.URI) { m.sendInput(droppedFiles(files)) })
	go systemcontrast.Watch(ctx, func(c contrast.System) { m.loop.Send(c) })
	go m.loop.Paint(ctx)
	go m.loop.Dispatch(ctx, func(i flow.Intent) { m.perform(ctx, i) })
	go m.loop.Tick(ctx, tickInterval, func() flow.Msg { return feed.Tick{Now: m.link.Now()} })
	if !m.link.Client().OnlyEdits() {
		go m.watchHealth(ctx)
	}
	go m.bell.Run(ctx, func(bool) {}) // without sound, a call for help is still visible
	go m.watchPrograms(ctx)
	go removeOldPrints(os.TempDir(), time.Now())
	go firststart.OfferRejoin(ctx, a, w, s, m.link, machines.Admin, view.New)
	go m.link.ServeOrders(ctx, w)
	go m.link.WatchInstalled(ctx, s.Log, func(i feed.Installed) { m.loop.Send(i) })

	appshell.QuitOn(a, w, m.link.Ended(), cancel)
	w.SetCloseIntercept(func() { m.sendInput(flow.CloseRequested{}) })
	a.Lifecycle().SetOnStarted(func() { native.BeforeKeys(w, m.catchUp) })
	workarea.Show(w, fyne.NewSize(1366, 720)) // room for a table beside its form
	a.Run()
	cancel() // before closing the connection, which takes a moment
}

// flowConfig collects the settings and the saved state with which the flow starts.
func (m *manager) flowConfig(s *appshell.Shell) flow.Config {
	c := flow.Config{
		Zone:        s.Zone,
		Self:        machines.ID(s.Machine.ID),
		CanRescue:   s.Machine.Member,
		NamedInFile: !s.Machine.Joins,
		Folder:      appshell.DocumentsFolder(),
		Preferences: m.preferences.Read(),
		LastSignIn:  m.lastSignIn.Read(),
		SetupDrafts: m.drafts.Read(),
		Seed:        rand.Text(),
	}

	for _, l := range i18n.Languages {
		c.Languages = append(c.Languages, l.Code)
	}
	c.Preferences.Lang = cmp.Or(c.Preferences.Lang, s.Machine.Language)
	c.Templates = preview.Templates
	c.Example, _ = config.ReadOfficeText("the example", lesznowola.Office) // a test checks that it parses
	c.Purpose = s.Identity.Self().Role
	c.IsEditorComputer = c.Purpose == machines.Editor
	c.IsExample = demo.IsActive()
	c.Build = version.Current()
	c.HasHandbook = handbookPage("", "") != "" // without a language and a name, this looks for the handbook's index
	c.Office = firststart.OfficeName(s.Machine.Data)
	c.FirstManager, c.FirstPIN = firststart.TakeManager(s.Machine.Data)
	c.ContentDrafts = m.editor.drafts.Read()
	return c
}

// sendInput sends user input to the flow, preceded by the current time. The two share one drawing.
func (m *manager) sendInput(msg flow.Msg) {
	m.loop.SendWithoutDraw(feed.Tick{Now: m.link.Now()})
	m.loop.Send(msg)
	m.backlog.Add(msg)
}

// catchUp runs before a key acts. If earlier input has not been drawn yet, it draws now,
// so that a fast typist's key reaches the page that it is meant for.
func (m *manager) catchUp(functionKey int, edits bool) {
	mustDraw := m.backlog.NeedsDrawBeforeKey(functionKey, edits)
	if mustDraw {
		m.loop.Draw()
	}
}

// perform performs an intent of the flow.
func (m *manager) perform(ctx context.Context, i flow.Intent) {
	// Each of these performs the intents that are its own, and reports whether i was one.
	if isDone := m.prover.Carry(i); isDone {
		return
	}
	if isDone := m.editor.perform(ctx, i); isDone {
		return
	}
	if isDone := m.performComputers(ctx, i); isDone {
		return
	}
	if isDone := m.performOnline(ctx, i); isDone {
		return
	}
	if isDone := m.performSetup(ctx, i); isDone {
		return
	}
	if isDone := m.performBackups(ctx, i); isDone {
		return
	}

	switch i := i.(type) {
	case audit.Search:
		go m.search(ctx, i)
	case audit.Explain:
		go m.explain(ctx, i)
	case displaced.OpenContacts:
		go m.openContacts(ctx, i)
	case session.OpenNames, session.OpenContacts, session.Find, session.Seal:
		go m.askForDiary(ctx, i.(session.Request))
	case session.PrintSlip, session.PrintDay, session.WithdrawPrint, session.ListPrinters, session.ChoosePrinter:
		go m.printer.Do(i.(session.PrinterRequest), func(a session.Answer) { m.loop.Send(a) })
	case feed.Send:
		m.link.Send(i, func(a feed.Answered) { m.loop.Send(a) })
		// A new recovery key needs a backup that it can open.
		if c, ok := i.Command.(machines.ConfirmRecoveryKey); ok && c.Recovery != m.rescuer.lastRegister().Recovery {
			go m.backUpFor(ctx, c.Recovery)
		}
	case flow.ForgetOfficeName:
		if err := firststart.ForgetOfficeName(m.data); err != nil {
			m.log.Warn("the name from the first start stays stored", "error", err)
		}
	case flow.SetPINWithKey:
		go m.setPINWithKey(i)
	case section.OpenHandbook:
		go func() {
			if err := appshell.OpenFile(m.app, handbookPage(i.Lang, i.Page)); err != nil {
				m.log.Warn("the handbook does not open", "error", err)
			}
		}()
	case statistics.Count:
		go m.count(ctx, i)
	case nextweek.PlanWeek:
		go m.planWeek(ctx, i)
	case saving.Save:
		go m.saveChosen(i)
	case saving.Open:
		go m.openDocument(i)
	case saving.Print:
		go m.printDocument(i)
	case flow.SavePreferences:
		if err := m.preferences.Update(func(saved *flow.SavePreferences) { *saved = i }); err != nil {
			m.log.Warn("how the window looks is not remembered", "error", err)
		}
	case flow.SaveLastSignIn:
		if err := m.lastSignIn.Update(func(saved *flow.SaveLastSignIn) { *saved = i }); err != nil {
			m.log.Warn("the last sign-in is not remembered", "error", err)
		}
	case overview.SimulateAdvice:
		go func() { m.loop.Send(i.Run()) }()
	case overview.Count:
		go m.countDays(ctx, i)
	case overview.Signal:
		m.bell.Chime()
		m.markWindow()
	case helpcall.Ring:
		m.bell.Ring()
		if i.First {
			m.raiseWindow()
		}
	case page.ChooseFile:
		fyne.Do(m.loop.Draw) // search opens a page and its dialog at once, and the dialog belongs to the page that is drawn
		m.files.Choose(i)
	case flow.RestartProgram:
		m.link.Restart()
	case flow.CloseWindow:
		m.closeWindow()
	default:
		apploop.LogUnknown(m.log, i)
	}
}
