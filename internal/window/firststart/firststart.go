package firststart

import (
	"context"
	"flag"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"os"
	"sync"
	"time"

	"fyne.io/fyne/v2"

	"okienko/cluster/joining"
	"okienko/internal/machine/accounts"
	"okienko/internal/machine/config"
	"okienko/internal/machine/identity"
	"okienko/internal/machine/machinefile"
	"okienko/internal/machine/watchdog"
	"okienko/internal/sys/version"
	"okienko/internal/text/i18n"
	"okienko/internal/toolkit/repaint"
	"okienko/internal/toolkit/screenreader"
	"okienko/internal/toolkit/workarea"
	"okienko/internal/ui/keycopy"
	"okienko/internal/ui/page"
	"okienko/internal/window/apploop"
	"okienko/internal/window/appshell"
	"okienko/internal/window/devicesetup"
	"okienko/internal/window/filedialog"
	"okienko/internal/window/firststart/flow"
	"okienko/internal/window/firststart/view"
	"okienko/internal/window/keysheet"
	"okienko/office/machines"
	"okienko/widgets"
)

// wizard runs the first-start window and executes its intents.
//
// An installed computer has a system service, which creates or joins an office on behalf of all its
// user accounts. The wizard sends it orders, and reads the status that it publishes
// (accounts.SharedMachine). Without such a service, the wizard runs the member program.
type wizard struct {
	app           fyne.App
	role          machines.Role
	file          string // the machine file
	machine       config.Machine
	pendingDevice devicesetup.PendingDevice
	loop          *apploop.Loop[flow.Model, flow.Msg, flow.Intent]
	files         *filedialog.Chooser
	keyPrinter    *keysheet.Printer
	mustRestart   bool // restart the program when the window closes
	overProgram   bool // the pages cover a program that has lost its office
	tasks         sync.WaitGroup

	dialled []string // the addresses that the last attempt to join has tried

	// Founding an office takes two orders to the system service, and the user is shown the recovery key between them.
	// These keep the office's name and that key until the second.
	pendingOffice, pendingKey string

	mu         sync.Mutex // guards cancelTask
	cancelTask context.CancelFunc
}

// Begin shows the first start if the machine belongs to no office, and reports whether it did; if
// so, the caller should exit. When the user completes it, the program restarts as part of the
// office.
func Begin(a fyne.App, args []string, role machines.Role, views view.Factory) bool {
	if err := finishJoining(args); err != nil {
		fmt.Fprintln(os.Stderr, "the old data is not set aside yet; close the other windows and start again:", err)
	}

	// A machine with a stopped copy needs the first start too. Such a copy of the office was restored
	// from a backup while the real office still worked, and was then switched off.
	file, machine, isNeeded := appshell.NeedsFirstStart(args, role)
	if !isNeeded {
		return false
	}

	s := &wizard{app: a, role: role, file: file, machine: machine, cancelTask: func() {}}
	s.pendingDevice = devicesetup.PendingDevice{Machine: &s.machine, Role: role}
	s.run(views)
	if s.mustRestart {
		restartProgram()
	}
	return true
}

// RestartIfDue starts the program anew if the shell asks for it. The caller must exit if it returns.
func RestartIfDue(s *appshell.Shell) {
	if s.MustRestart() {
		restartProgram()
	}
}

// restartProgram starts the program anew, or leaves that to its watchdog.
func restartProgram() {
	if watchdog.IsWatched() {
		watchdog.Notify(watchdog.Restart)
		return
	}
	replaceProcess()
}

// ExitWithError logs and shows why the program cannot start, then exits. If the cause is an inaccessible file,
// the program restarts once the file can be opened, since the machine may be unattended.
func ExitWithError(a fyne.App, args []string, role machines.Role, err error) {
	appshell.LogFailure(args, string(role), err)
	fmt.Fprintln(os.Stderr, err)
	if canStart := appshell.ShowStartupError(a, lastLanguage(args, role), err); canStart {
		restartProgram()
		os.Exit(0)
	}
	os.Exit(1)
}

// pollInterval is how often the wizard checks for discovered offices, membership and the
// connection.
const pollInterval = time.Second

// run shows the first start, and returns when its window has closed and its tasks have ended.
func (s *wizard) run(views view.Factory) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	s.keyPrinter = keysheet.NewPrinter(s.machine.Data, slog.Default())
	defer s.keyPrinter.Close()

	s.app.Settings().SetTheme(widgets.NewTheme(widgets.Day))
	w := appshell.NewWindow(s.app, s.role, s.machine.Language)
	v := views.New(func(m any) { s.loop.Send(m) })
	v.OnDrawn(screenreader.Attach(w, v.Describe).Changed)
	s.files = filedialog.New(w, appshell.DocumentsFolder(), func(m any) { s.loop.Send(m) })

	contrast := false
	s.loop = apploop.New(flow.New(s.flowConfig()), flow.Update, func(m flow.Model) {
		p := m.Page()
		if p.Contrast != contrast {
			contrast = p.Contrast
			s.app.Settings().SetTheme(widgets.NewTheme(appshell.Palette(contrast)))
		}
		s.files.OnPage(p) // first, so that the page gets the focus from a dialog that closes
		v.Show(p)
		appshell.Retitle(w, s.role, p.Lang, "")
	})
	s.loop.Read(func(m flow.Model) {
		p := m.Page()
		s.files.OnPage(p) // the first page may ask for a file too
		v.Show(p)
	})
	repaint.SetContent(w, v.Content())
	v.Attach(w.Canvas())

	go s.watchContrast(ctx)
	go s.loop.Paint(ctx)
	go s.loop.Dispatch(ctx, func(i flow.Intent) { s.execute(ctx, i) })
	go s.discoverOffices(ctx)
	go s.loop.Tick(ctx, pollInterval, s.checkMembership)
	go s.loop.Tick(ctx, pollInterval, s.checkAnswerFile)
	go appshell.Heartbeat(ctx, w, s.loop.Ping)

	appshell.QuitOn(s.app, w, nil, cancel)
	w.SetFullScreen(isFullScreen())
	workarea.Show(w, fyne.NewSize(1100, 720))
	s.app.Run()

	cancel()   // ends the loops above
	s.cancel() // ends the running task, which has a context of its own
	s.tasks.Wait()
}

// checkMembership notices that the machine has joined an office without this window: unattended, or under another user
// account.
func (s *wizard) checkMembership() flow.Msg {
	// SyncAccount copies the system service's membership into this account's folder. A failure is
	// reported by the next order to the service, or at the next start.
	_ = accounts.FolderOf(s.file).SyncAccount(s.machine)
	return flow.MembershipChecked{Belongs: identity.BelongsToOffice(s.machine) && !appshell.CopyIsStopped(s.machine)}
}

// checkAnswerFile reports the first mistake in the answer file, if any. An administrator supplies that file so that the
// system service joins an office unattended. If joining fails, the service leaves the reasons in the data folder or in its
// published status. The status takes precedence.
func (s *wizard) checkAnswerFile() flow.Msg {
	mistakes := machinefile.AnswerFailurePath(s.machine.Data).Read()
	if status, found := accounts.FolderOf(s.file).ReadMachine(); found {
		mistakes = status.AnswerFileFailure
	}
	if len(mistakes) == 0 {
		return flow.AnswerFileChecked{}
	}
	return flow.AnswerFileChecked{File: mistakes[0].File, First: fileFailure(mistakes).Details[0]}
}

// isFullScreen reports whether the program will run full screen. If so, the first start does too,
// because the screen's shape may differ from a window's.
func isFullScreen() bool {
	// Only programs that run full screen by default define this flag.
	windowed := flag.Lookup("windowed")
	return windowed != nil && windowed.Value.String() == "false"
}

// flowConfig collects what the flow needs to know about the machine. On a manager's computer, it
// also resumes an unfinished office.
func (s *wizard) flowConfig() flow.Config {
	c := flow.Config{
		Role:     string(s.role),
		Random:   rand.IntN(1 << 20),
		Belongs:  joining.Belongs(s.machine.Data),
		CheckPIN: checkPIN,
		LongDate: i18n.LongDate,
		Version:  version.Text(),
	}
	c.Removed = joining.Folder(s.machine.Identity).Removed()
	c.WasJoining = progressFile(s.machine.Data).Read().IsJoining
	c.Stopped = appshell.CopyIsStopped(s.machine)
	c.StartsOver = joining.Folder(s.machine.Identity).StartsOver()
	c.Erased = joining.Folder(s.machine.Identity).Erased()
	creds, _ := joining.Folder(s.machine.Identity).Credentials() // a new computer has none
	c.WasMember = creds.Keeps
	if service, serves := s.service(); serves {
		status, _ := service.ReadMachine()
		c.Belongs = c.Belongs || status.HasData // the system service has an office's data
		c.Removed = c.Removed || status.Removed
		c.StartsOver = c.StartsOver || status.StartsOver
		c.WasMember = c.WasMember || status.Credentials.Keeps
	}

	if s.role == machines.Kiosk && (s.machine.Kiosk == nil || s.machine.Kiosk.Printer.Kind == "") {
		c.AskDevice = s.startDeviceSetup
	}
	c.Machine, _ = os.Hostname()
	if c.MayCreateOffice() {
		c.Office, c.Key = s.resumeUnfinished()
	}
	c.Languages = s.languages()
	return c
}

func (s *wizard) languages() (codes []string) {
	for _, l := range i18n.LanguagesStartingWith(s.machine.Language) {
		codes = append(codes, l.Code)
	}
	return codes
}

// discoverOffices sends the flow the offices discovered on the network. If discovery does not work, the
// user can still type an address.
func (s *wizard) discoverOffices(ctx context.Context) {
	listener, _ := joining.Listen(nil) // never fails
	defer listener.Close()
	s.loop.Tick(ctx, pollInterval, func() flow.Msg {
		var found flow.Discovered
		for _, o := range listener.Offices() {
			found.Offices = append(found.Offices, flow.Office{ID: o.Office, Name: o.Name, Addresses: o.Addresses})
		}
		return found
	})
}

// execute does what the flow asks for.
func (s *wizard) execute(ctx context.Context, i flow.Intent) {
	switch i := i.(type) {
	case flow.Join:
		s.dialled = i.Addresses
		join := s.join
		if appshell.CopyIsStopped(s.machine) {
			join = s.joinFromCopy
		}
		s.runTask(func(ctx context.Context) { join(ctx, i) })
	case flow.ResumeCopy:
		s.resumeCopy()
	case flow.Admit:
		s.runTask(func(ctx context.Context) { s.admit(ctx, i) })
	case flow.CreateOffice:
		s.runTask(func(ctx context.Context) { s.createOffice(ctx, i) })
	case flow.FindBackups:
		s.runTask(func(ctx context.Context) { s.loop.Send(s.findBackups(ctx, i.In)) })
	case flow.OpenBackup:
		s.runTask(func(ctx context.Context) { s.openBackup(ctx, i) })
	case flow.Restore:
		s.runTask(func(ctx context.Context) { s.restore(ctx, i) })
	case flow.Erase:
		s.runTask(func(ctx context.Context) { s.loop.Send(s.eraseData(ctx)) })
	case flow.Cancel:
		s.cancel()
		s.saveProgress(progress{})
	case flow.Finish:
		s.runTask(func(context.Context) { s.loop.Send(s.finish()) })
	case keycopy.Save:
		s.loop.Send(keysheet.Save(i, time.Now()))
	case keycopy.ListPrinters:
		go func() { s.loop.Send(s.keyPrinter.List(ctx)) }()
	case keycopy.Print:
		go s.keyPrinter.Print(i, s.loop.Send)
	case keycopy.Withdraw:
		s.keyPrinter.Withdraw()
	case keycopy.Delete:
		s.loop.Send(keysheet.Delete(i))
	case page.ChooseFile:
		s.files.Choose(i)
	case flow.ForDevice:
		s.executeForDevice(ctx, i.Intent)
	case flow.SaveDeviceSettings:
		warnIfUnsaved(s.pendingDevice.HandOver())
	case flow.DiscardDeviceSettings:
		warnIfUnsaved(s.pendingDevice.Discard())
	case flow.Start:
		if i.Unattended { // a kiosk or display was admitted from afar, and must begin by itself
			warnIfUnsaved(s.pendingDevice.HandOver())
		}
		if err := handOverPreferences(s.machine.Data, s.role, i); err != nil {
			fmt.Fprintln(os.Stderr, "the chosen language and contrast are not kept:", err)
		}
		if err := handOverManager(s.machine.Data, i.Manager); err != nil {
			fmt.Fprintln(os.Stderr, "Management will ask for the manager's PIN again:", err)
		}
		s.mustRestart = true
		fyne.Do(s.app.Quit)
	default:
		apploop.LogUnknown(slog.Default(), i)
	}
}

// runTask runs do in the background, cancelling the previous task.
func (s *wizard) runTask(do func(context.Context)) {
	ctx, cancel := context.WithCancel(context.Background())
	s.mu.Lock()
	s.cancelTask()
	s.cancelTask = cancel
	s.mu.Unlock()
	s.tasks.Go(func() { do(ctx) })
}

// cancel cancels the running task, if any.
func (s *wizard) cancel() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.cancelTask()
}
