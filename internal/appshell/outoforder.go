package appshell

import (
	"context"

	"fyne.io/fyne/v2"

	"okienko/internal/appshell/view"
	"okienko/office/machines"
	"okienko/widgets"
)

// OutOfOrder shows the page that the watchdog puts up after too many crashes. It touches neither the
// data folder nor the network, since either may be what crashes the program. place sizes the window.
func OutOfOrder(a fyne.App, role machines.Role, place func(context.Context, fyne.Window)) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	a.Settings().SetTheme(widgets.NewTheme(widgets.Day))
	w := a.NewWindow("Okienko")
	w.SetPadded(false)
	w.SetContent(view.OutOfOrder(string(role)))
	go Heartbeat(ctx, w, nil)
	EndWith(a, w, nil, cancel)
	place(ctx, w)
	w.ShowAndRun()
}
