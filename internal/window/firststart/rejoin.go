package firststart

import (
	"context"
	"os"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"okienko/cluster/joining"
	"okienko/internal/machine/accounts"
	"okienko/internal/machine/config"
	"okienko/internal/machine/machinefile"
	"okienko/internal/machine/rejoin"
	"okienko/internal/text/i18n"
	"okienko/internal/toolkit/repaint"
	"okienko/internal/toolkit/screenreader"
	"okienko/internal/ui/a11y"
	"okienko/internal/ui/page"
	"okienko/internal/window/apploop"
	"okienko/internal/window/appshell"
	shellview "okienko/internal/window/appshell/view"
	"okienko/internal/window/filedialog"
	"okienko/internal/window/firststart/flow"
	"okienko/internal/window/firststart/view"
	"okienko/office/machines"
	"okienko/widgets"
)

// rejoinKey accepts the offer to join again.
var rejoinKey = &desktop.CustomShortcut{KeyName: fyne.KeyG, Modifier: fyne.KeyModifierControl}

// rejoining is the offer to join again, in a window that has lost its office.
type rejoining struct {
	app    fyne.App
	window fyne.Window
	shell  *appshell.Shell
	link   *appshell.Link
	role   machines.Role
	views  view.Factory
}

// OfferRejoin lets a window that has long been out of contact join again, until ctx is done. It
// shows a banner below the program's screen; accepting that opens the pages for joining over the
// screen. The program runs on meanwhile, and gets its screen back as soon as the office answers.
func OfferRejoin(ctx context.Context, a fyne.App, w fyne.Window, s *appshell.Shell, l *appshell.Link, role machines.Role, views view.Factory) {
	if !s.Machine.Joins { // a machine whose identity is fixed in its file cannot join by code
		return
	}
	r := &rejoining{app: a, window: w, shell: s, link: l, role: role, views: views}

	accepted := make(chan struct{}, 1)
	var offer *shellview.Banner // owned by the toolkit's thread
	accept := func() {
		isOffered := offer != nil && offer.IsShown()
		if isOffered || r.mayRestore() {
			apploop.SendLatest(accepted, struct{}{})
		}
	}

	var labelled string // the offer's present text; also owned by the toolkit's thread
	show := func() {
		lang := i18n.LanguagesStartingWith(s.Language())[0].Code
		label := i18n.Translate(lang, "rejoin.offer", 0, nil)
		if label != labelled { // the first time, or the language has changed
			if offer != nil {
				offer.Hide()
			}
			offer = shellview.NewBanner(w, label, "Ctrl+G", accept)
			labelled = label
		}
		offer.Show()
		screenreader.Changed(w)
	}
	hide := func() {
		offer.Hide()
		screenreader.Changed(w)
	}

	onToolkit(ctx, func() {
		w.Canvas().AddShortcut(rejoinKey, func(fyne.Shortcut) { accept() })
		screenreader.Cover(w, func(beneath func() a11y.Node) a11y.Node { return offer.AddTo(beneath()) })
	})

	// Show or hide the banner at each poll. offered says that it was shown at the last poll.
	// showPages blocks the loop while the pages are open.
	for offered := false; ; {
		select {
		case <-ctx.Done():
			return
		case <-accepted:
			if offered {
				onToolkit(ctx, hide)
			}
			r.showPages(ctx)
		case <-time.After(pollInterval):
		}

		switch {
		case l.IsLost():
			onToolkit(ctx, show)
			offered = true
		case offered:
			onToolkit(ctx, hide)
			offered = false
		}
	}
}

// mayRestore reports whether the pages also offer to restore a backup. Management can then open
// them before the banner appears.
func (r *rejoining) mayRestore() bool { return r.role == machines.Admin && r.link.IsDamaged() }

// onToolkit queues do for the toolkit's thread, unless the window is closing.
func onToolkit(ctx context.Context, do func()) {
	fyne.Do(func() {
		if ctx.Err() == nil {
			do()
		}
	})
}

// showPages shows the joining pages until the user leaves them or the office is back.
func (r *rejoining) showPages(program context.Context) {
	ctx, leave := context.WithCancel(program)
	defer leave()
	s := &wizard{
		app:         r.app,
		role:        r.role,
		file:        r.shell.File,
		machine:     r.shell.Machine,
		overProgram: true,
		cancelTask:  func() {},
	}
	s.machine.Language = r.shell.Language()
	cfg := flow.Config{
		Role:      string(r.role),
		Lost:      true,
		Damaged:   r.mayRestore(),
		Languages: s.languages(),
		LongDate:  i18n.LongDate,
	}
	_, cfg.Contrast = lastPreferences(s.machine.Data, r.role)
	cfg.Machine, _ = os.Hostname()

	v := r.views.New(func(m any) { s.loop.Send(m) })
	v.OnDrawn(func() { screenreader.Changed(r.window) })
	s.files = filedialog.New(r.window, appshell.DocumentsFolder(), func(m any) { s.loop.Send(m) })

	// The loop's first drawing puts the pages over the program: it saves the window's content,
	// suspends the program's own drawing, and gives the screen reader the pages instead. uncover
	// undoes all three, and is nil until then.
	var uncover func() // owned by the toolkit's thread
	contrast := false
	s.loop = apploop.New(flow.New(cfg), flow.Update, func(m flow.Model) {
		if ctx.Err() != nil {
			return
		}
		p := m.Page()
		first := uncover == nil // the pages do not cover the program's screen yet
		if first {
			restore := r.saveWindow()
			resume := s.loop.Cover()
			withdraw := screenreader.Cover(r.window, func(func() a11y.Node) a11y.Node { return v.Describe() })
			uncover = func() {
				restore()
				resume()
				withdraw()
			}
		}
		if first || p.Contrast != contrast {
			contrast = p.Contrast
			r.app.Settings().SetTheme(widgets.NewTheme(appshell.Palette(contrast)))
		}
		s.files.OnPage(p)
		v.Show(p)
		if first {
			repaint.SetContent(r.window, v.Content())
			v.Attach(r.window.Canvas())
		}
	})

	go s.watchContrast(ctx)
	go s.loop.Paint(ctx)
	go s.discoverOffices(ctx)

	// Each tick closes the pages if the office is back. Its message only serves as the flow's
	// clock, which counts the seconds without input.
	go s.loop.Tick(ctx, pollInterval, func() flow.Msg {
		awaitsRestore := cfg.Damaged && r.link.IsOutOfContact()
		if !r.link.IsLost() && !awaitsRestore { // the office is back
			leave()
		}
		return flow.MembershipChecked{}
	})
	s.loop.Send(flow.MembershipChecked{}) // draws the first page

	// Dispatch returns once leave is called, or the program ends.
	s.loop.Dispatch(ctx, func(i flow.Intent) {
		switch i := i.(type) {
		case flow.Join: // unlike at the first start, the old identity stays until the next start
			s.runTask(func(ctx context.Context) { r.join(ctx, i, s) })
		case flow.FindBackups, flow.OpenBackup, flow.Restore, flow.Cancel, page.ChooseFile:
			s.execute(ctx, i)
		case flow.Leave, flow.Start:
			leave()
		default:
			apploop.LogUnknown(r.shell.Log, i)
		}
	})

	s.cancel()
	s.tasks.Wait()
	if rejoin.IsPending(r.shell.Machine) { // new keys or restored data are ready, and the next start puts them in place
		r.link.StopMember()
		r.link.Restart()
	}
	onToolkit(program, func() {
		if uncover != nil {
			s.files.OnPage(page.Page{}) // closes any file dialog
			uncover()
		}
	})
}

// saveWindow removes the window's handlers of typed keys. It returns a function that restores the
// window's content, theme, key handlers and focus.
func (r *rejoining) saveWindow() (restore func()) {
	c := r.window.Canvas()
	content := r.window.Content()
	theme := r.app.Settings().Theme()
	focused := c.Focused()
	typed := c.OnTypedKey()
	typedRune := c.OnTypedRune()
	keys, hasKeys := c.(desktop.Canvas)
	var down func(*fyne.KeyEvent)
	if hasKeys {
		down = keys.OnKeyDown()
	}

	c.SetOnTypedKey(nil)
	c.SetOnTypedRune(nil)
	return func() {
		r.app.Settings().SetTheme(theme)
		r.window.SetContent(content)
		c.SetOnTypedKey(typed)
		c.SetOnTypedRune(typedRune)
		if hasKeys {
			keys.SetOnKeyDown(down)
		}
		c.Unfocus()
		if focused != nil {
			c.Focus(focused)
		}
	}
}

// join asks an office to admit the machine under new keys, and sends the flow the result.
func (r *rejoining) join(ctx context.Context, j flow.Join, s *wizard) {
	// A kiosk or display stands in public, where a passer-by could join it to an office of their own. So it accepts only
	// its former office, until it has been without that for a week.
	anyOffice := r.role == machines.Admin || r.role == machines.Desk || r.link.IsAbandoned()
	if _, serves := s.service(); serves {
		s.joinByService(ctx, j, anyOffice)
		return
	}
	accepts := func(creds joining.Credentials) bool { return anyOffice || r.shell.Identity.SameOffice(creds) }
	if err := s.stage(ctx, j, accepts); err != nil {
		r.shell.Log.Error("the machine has not joined again", "error", err)
	}
}

// joinByService joins again through the computer's system service. The window restarts when the
// service shares the new keys. Unless anyOffice is set, only the machine's former office is
// accepted.
func (s *wizard) joinByService(ctx context.Context, j flow.Join, anyOffice bool) {
	order := accounts.Order{Action: accounts.Rejoin, Code: j.Code, At: j.Addresses, Force: anyOffice}
	why := s.runOrder(ctx, order, nil, s.showDigits)
	switch {
	case why == "":
		s.loop.Send(flow.Joined{})
	case ctx.Err() == nil:
		s.loop.Send(flow.Failed{Reason: why})
	}
}

// finishJoining completes a join or a restore of an earlier run. That run could only store the new
// identity beside the old data, since its files were open. finishJoining puts it in place, before
// the program opens any file of the old one.
func finishJoining(args []string) error {
	file, err := machinefile.Find(args)
	if err != nil {
		return nil // reported when the program starts
	}
	m, err := config.ReadMachine(file)
	if err != nil {
		return nil
	}
	return rejoin.FinishStaged(m)
}
