package widgets_test

import (
	"fmt"

	"fyne.io/fyne/v2/test"

	"okienko/widgets"
)

// A widget draws a plain value, and is changed by giving it another.
func Example() {
	app := test.NewApp() // it needs no screen; a program calls app.New
	app.Settings().SetTheme(widgets.NewTheme(widgets.Day))

	view := widgets.ButtonView{Kind: widgets.Primary, Label: "Call the next person", Shortcut: "F2"}
	button := widgets.NewButton(view, func() { fmt.Println("calling") })
	window := app.NewWindow("Desk 1")
	defer window.Close()
	window.SetContent(button)
	test.Tap(button)

	view.Label, view.Off = "Nobody is waiting", true
	button.Set(view)
	test.Tap(button) // a button that is off does nothing
	// Output: calling
}
