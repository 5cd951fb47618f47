package appshell

import (
	"context"
	"errors"
	"image/color"
	"io/fs"
	"os"
	"runtime/debug"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"

	"okienko/internal/machine/config"
	"okienko/internal/status/feed"
	"okienko/internal/sys/disk"
	"okienko/internal/text/i18n"
	"okienko/internal/toolkit/workarea"
	"okienko/widgets"
)

// maxMemory makes the garbage collector run early: screen images are large and short-lived.
const maxMemory = 256 << 20

// PrepareProcess configures the process before the toolkit starts. Sizes are computed from the machine
// file, because screens misreport theirs; windows at a desk follow the system's scale
// (systemscale).
func PrepareProcess() {
	debug.SetMemoryLimit(maxMemory)
	_ = os.Setenv("FYNE_DISABLE_DPI_DETECTION", "true")
	if os.Getenv("FYNE_SCALE") == "" {
		_ = os.Setenv("FYNE_SCALE", "1")
	}
	clearStaleWindowManager()
}

// Palette returns the palette for a window at a desk.
func Palette(contrast bool) widgets.Palette {
	if contrast {
		return widgets.Contrast
	}
	return widgets.Day
}

// Fill is a layout that gives its object all available space and reports size changes.
type Fill struct {
	Resized func(width, height float32)
	last    fyne.Size
}

// Layout places the object.
func (f *Fill) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	for _, o := range objects {
		o.Move(fyne.NewPos(0, 0))
		o.Resize(size)
	}
	if size != f.last {
		f.last = size
		f.Resized(size.Width, size.Height)
	}
}

// MinSize returns 1×1, so that the layout fits any screen.
func (*Fill) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.NewSize(1, 1) }

// ShowStartupError shows a window explaining why the program cannot start, listing each mistake in the
// files with its position. It returns when the window closes, and reports whether a previously
// inaccessible file can now be opened, in which case the program can start.
func ShowStartupError(a fyne.App, lang string, err error) (canStart bool) {
	a.Settings().SetTheme(widgets.NewTheme(widgets.Day))
	problem := feed.WrongSettings
	if disk.Classify(err) != disk.Other {
		problem = feed.DataInaccessible
	}
	text := i18n.Translate(lang, "trouble."+string(problem), 0, nil) + "\n\n" + err.Error()

	if mistakes, ok := errors.AsType[config.Mistakes](err); ok {
		text = mistakes.Localize(lang)
	}

	title := widgets.NewParagraph(i18n.Translate(lang, "common.cannot_start", 0, nil),
		widgets.TextStyle{Size: 28, Bold: true, Colour: widgets.Foreground})
	body := widgets.NewParagraph(text, widgets.TextStyle{Size: 18, Colour: widgets.Foreground})
	background := canvas.NewRectangle(color.NRGBA(widgets.Day[widgets.Background]))
	w := a.NewWindow("Okienko")
	w.SetContent(container.NewStack(background, container.NewPadded(container.NewBorder(title, nil, nil, nil, body))))

	ctx, cancel := context.WithCancel(context.Background())
	go Heartbeat(ctx, w, nil)
	QuitOn(a, w, nil, cancel)
	if problem == feed.DataInaccessible {
		go func() {
			if waitUntilOpenable(ctx, err) {
				fyne.Do(w.Close)
			}
		}()
	}

	workarea.Show(w, fyne.NewSize(1000, 600))
	a.Run()
	return isOpenable(err)
}

// reopenInterval is the retry interval for an inaccessible file.
const reopenInterval = 5 * time.Second

// waitUntilOpenable waits until the file named in err can be opened. It returns false if ctx is done first.
func waitUntilOpenable(ctx context.Context, err error) bool {
	ticker := time.NewTicker(reopenInterval)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return false
		case <-ticker.C:
			if isOpenable(err) {
				return true
			}
		}
	}
}

// isOpenable reports whether an error is about a file that opens now.
func isOpenable(err error) bool {
	refused, ok := errors.AsType[*fs.PathError](err)
	if !ok || disk.Classify(err) == disk.Other {
		return false
	}
	f, err := os.Open(refused.Path)
	return err == nil && f.Close() == nil
}
