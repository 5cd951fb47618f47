package main

import (
	"context"
	"errors"
	"fmt"
	"image"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"okienko/examples/morning/internal/panel"
	"okienko/test/kit/lab"
)

// windowManager arranges other programs' windows, as lab.Display describes.
type windowManager interface {
	WorkArea(context.Context) (image.Rectangle, error)
	MoveWindowTo(context.Context, *lab.Process, image.Rectangle) error
	Focus(context.Context, *lab.Process) error
}

// desktop is the example on the user's screen, with the guide beside its windows.
type desktop struct {
	*example
	screen  windowManager
	layout  map[string]placement    // by program, such as "kiosk" or "guide"
	windows map[string]*lab.Process // the office's windows that have been started, by program
	guide   *guide
}

// runOnScreen opens the guide, and then the office's windows. It runs until the guide is closed.
func runOnScreen(ctx context.Context, folder, lang string) error {
	e, err := prepare(folder, lang, lab.OnScreen)
	if err != nil {
		return err
	}
	defer e.Close()

	d := &desktop{example: e, screen: usersScreen(e.Lab), windows: make(map[string]*lab.Process)}
	area, err := d.screen.WorkArea(ctx)
	if err != nil {
		return fmt.Errorf("no display was found: %w\nDISPLAY is %q, and must name a display that you can use. "+
			"To run without a display, use \"make run DISPLAY=\"", err, os.Getenv("DISPLAY"))
	}

	d.layout = arrange(area)
	d.guide, err = e.startGuide(d.layout["guide"].env())
	if err != nil {
		return e.withLogs(err)
	}
	defer d.guide.updates.Close()

	ctx, cancel := whileRunning(ctx, d.guide.Process)
	defer cancel()
	err = d.play(ctx)
	if ctx.Err() != nil { // the guide has ended, or the user has interrupted the example
		return failureOf(d.guide.Process)
	}
	return e.withLogs(err)
}

// play runs the office until ctx is done or something fails.
func (d *desktop) play(ctx context.Context) error {
	ctx, end := context.WithCancelCause(ctx)
	defer end(nil)

	var running sync.WaitGroup
	running.Go(func() { d.moveIntoPlace(ctx, d.guide.Process) })

	if err := d.open(ctx); err != nil {
		return err
	}
	fmt.Printf("The town hall is open, and its pages are at %s\nPress Enter to switch the leading computer off or on, or Ctrl+C to quit.\n", d.WebURL())

	jobs := []func(context.Context) error{
		d.handleViews,
		d.handleSwitch,
		d.showPaper,
		d.openWeb,
		d.publishContent,
		d.showFirstNotice,
		d.runTown,
	}
	for _, job := range jobs {
		running.Go(func() {
			if err := job(ctx); err != nil {
				end(err)
			}
		})
	}
	running.Wait()
	return context.Cause(ctx)
}

// handleViews shows the hall, and then whichever step or view is chosen in the guide. Management starts only when it
// is first needed, so that the hall opens sooner.
func (d *desktop) handleViews(ctx context.Context) error {
	if err := d.show(ctx, appsByView[panel.Hall]...); err != nil {
		return err
	}
	d.guide.showStep(0, panel.Hall, d.lang)

	// Position the windows once more: on a busy computer, a starting window may restore its own size.
	var placing sync.WaitGroup
	for _, p := range append(slices.Collect(maps.Values(d.windows)), d.guide.Process) {
		placing.Go(func() { d.moveIntoPlace(ctx, p) })
	}
	placing.Wait()

	for current := 0; ; {
		var view string
		select {
		case <-ctx.Done():
			return nil
		case press := <-d.guide.moves:
			current, view = navigate(current, press)
		}

		d.guide.showStep(current, view, d.lang)
		if err := d.show(ctx, appsByView[view]...); err != nil {
			return err
		}
	}
}

// appsByView lists the programs whose windows make up each view that the guide offers.
var appsByView = map[string][]string{
	panel.Hall:       {"kiosk", "hall", "desk"},
	panel.Management: {"admin"},
}

// show brings the windows of apps to the front, after starting the programs that are not running.
// The last window gets the keyboard focus.
func (d *desktop) show(ctx context.Context, apps ...string) (err error) {
	args := map[string][]string{
		"kiosk": {"-windowed", d.FrontDoor.File},
		"hall":  {"-windowed", d.Hall.File},
		"desk":  {d.Clerk.File},
		"admin": {d.Manager.File},
	}

	var placing sync.WaitGroup
	for _, app := range apps {
		if p := d.windows[app]; p != nil && !hasEnded(p) {
			continue
		}
		p, err := d.Start(app, d.layout[app].env(), filepath.Join(d.Programs, "okienko-"+app), args[app]...)
		if err != nil {
			return err
		}
		d.windows[app] = p
		placing.Go(func() { d.moveIntoPlace(ctx, p) })
	}
	placing.Wait()

	for _, app := range apps {
		_ = d.screen.Focus(ctx, d.windows[app]) // a window manager may refuse
		err = errors.Join(err, failureOf(d.windows[app]))
	}
	return err
}

// moveIntoPlace waits for a program's window, and moves it to its area of the layout.
func (d *desktop) moveIntoPlace(ctx context.Context, p *lab.Process) {
	ctx, cancel := whileRunning(ctx, p)
	defer cancel()
	_ = d.screen.MoveWindowTo(ctx, p, d.layout[p.Name].area) // a misplaced window is still usable
}

// whileRunning returns a context that is cancelled when p ends.
func whileRunning(ctx context.Context, p *lab.Process) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	go cancelAtEnd(ctx, cancel, p)
	return ctx, cancel
}

func cancelAtEnd(ctx context.Context, cancel context.CancelFunc, p *lab.Process) {
	select {
	case <-p.Ended():
		cancel()
	case <-ctx.Done():
	}
}

func hasEnded(p *lab.Process) bool {
	select {
	case <-p.Ended():
		return true
	default:
		return false
	}
}

// failureOf returns an error if p has ended with a failure, and nil if it is running or was closed
// normally.
func failureOf(p *lab.Process) error {
	if hasEnded(p) && p.ExitCode() != 0 {
		return fmt.Errorf("the program %q has failed: see %s.log", p.Name, p.Name)
	}
	return nil
}
