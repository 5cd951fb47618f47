//go:build cgo

// Command guide is the example's small window: what to try, and the switch for the leading computer.
// The example sends its texts as lines of JSON on descriptor 3, and gets a line for each press on 4.
package main

import (
	"encoding/json"
	"fmt"
	"os"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/widget"

	"okienko/internal/toolkit/application"
	"okienko/widgets"
)

type texts struct{ Title, Text, News, Switch, End string }

func main() {
	shown, presses := json.NewDecoder(os.NewFile(3, "texts")), os.NewFile(4, "presses")
	a := application.New("pl.okienko.guide")
	a.Settings().SetTheme(widgets.NewTheme(widgets.Day))
	w := a.NewWindow("Okienko")

	text, end := widget.NewLabel(""), widget.NewButton("", w.Close)
	text.Wrapping, text.Selectable = fyne.TextWrapWord, true // for the web address
	news := widget.NewLabelWithStyle("", fyne.TextAlignLeading, fyne.TextStyle{Bold: true})
	news.Wrapping = fyne.TextWrapWord
	power := &widget.Button{Importance: widget.HighImportance}
	power.OnTapped = func() {
		power.Disable() // until the example says what has happened
		fmt.Fprintln(presses)
	}
	buttons := container.NewBorder(nil, nil, power, end)
	w.SetContent(container.NewBorder(nil, buttons, nil, nil, container.NewVScroll(container.NewBorder(nil, news, nil, nil, text))))

	go func() {
		for {
			var t texts
			if shown.Decode(&t) != nil {
				fyne.Do(a.Quit)
				return
			}
			fyne.Do(func() {
				w.SetTitle(t.Title)
				text.SetText(t.Text)
				news.SetText(t.News)
				end.SetText(t.End)
				power.SetText(t.Switch)
				power.Enable()
			})
		}
	}()
	w.ShowAndRun()
}
