// Package outoforder shows and speaks the page that the watchdog puts up after too many crashes. It
// touches neither the data folder nor the network, since either may be what crashes the program.
package outoforder

import (
	"context"
	"log/slog"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"okienko/internal/devices/speech"
	"okienko/internal/text/i18n"
	"okienko/internal/window/appshell"
	"okienko/internal/window/appshell/view"
	"okienko/office/machines"
	"okienko/sounds/device"
	"okienko/widgets"
)

// Show shows the page until the program is told to end. place sizes the window.
func Show(a fyne.App, role machines.Role, place func(context.Context, fyne.Window)) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	a.Settings().SetTheme(widgets.NewTheme(widgets.Day))
	w := appshell.NewWindow(a, role, i18n.Fallback)
	w.SetContent(view.OutOfOrder(string(role)))
	speakOnKey(ctx, w, role)
	go appshell.Heartbeat(ctx, w, nil)
	appshell.EndWith(a, w, nil, cancel)
	place(ctx, w)
	w.ShowAndRun()
}

// speakOnKey makes any key say the page from its start. The loudspeaker is opened only then.
func speakOnKey(ctx context.Context, w fyne.Window, role machines.Role) {
	keys, has := w.Canvas().(desktop.Canvas)
	if !has {
		return
	}
	loudspeaker := device.Interruptible{Default: device.OpenLater()}
	speaker := speech.NewSpeaker(speech.Installed(""), func(err error) {
		if err != nil {
			slog.Warn("the page \"out of order\" is not spoken", "error", err)
		}
	})
	keys.SetOnKeyDown(func(*fyne.KeyEvent) {
		speaker.Stop()
		for _, lang := range i18n.Codes() { // one utterance each, so that a missing voice silences no other
			headline, advice := view.OutOfOrderText(lang, string(role))
			speaker.Say(ctx, speech.Utterance{To: loudspeaker, Sentences: []speech.Sentence{{Lang: lang, Text: headline}, {Lang: lang, Text: advice}}})
		}
	})
}
