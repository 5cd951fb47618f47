// Command bare opens a Fyne window with one label, as a baseline for resource usage. The label counts
// the letters typed.
//
//	bare [WIDTHxHEIGHT]
package main

import (
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/app"
	"fyne.io/fyne/v2/widget"
)

func main() {
	size := fyne.NewSize(1100, 720)
	if len(os.Args) > 1 {
		_, _ = fmt.Sscanf(os.Args[1], "%fx%f", &size.Width, &size.Height)
	}
	ended := make(chan os.Signal, 1)
	signal.Notify(ended, syscall.SIGTERM)
	go func() { <-ended; os.Exit(0) }() // the toolkit's own way out sometimes hangs
	w := app.NewWithID("pl.okienko.bare").NewWindow("bare")
	label, typed := widget.NewLabel("Okienko"), 0
	w.Canvas().SetOnTypedRune(func(rune) {
		typed++
		label.SetText(fmt.Sprint("Okienko ", typed))
	})
	w.SetContent(label)
	w.Resize(size)
	w.ShowAndRun()
}
