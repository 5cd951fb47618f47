package golden

import (
	"reflect"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"
)

// UseApp gives the test an app with a theme, if possible that of the test before: every new app and
// every new theme parses the fonts, measures each text and renders each icon again. A test that
// registers windows or listeners needs test.NewTempApp.
func UseApp(theme fyne.Theme) {
	if _, ours := fyne.CurrentApp().(*steadyApp); !ours {
		fyne.SetCurrentApp(&steadyApp{test.NewApp()})
	}
	fyne.CurrentApp().Settings().SetTheme(theme)
}

// steadyApp ignores a theme that equals the current one.
type steadyApp struct{ fyne.App }

func (a *steadyApp) Settings() fyne.Settings { return steadySettings{a.App.Settings()} }

type steadySettings struct{ fyne.Settings }

func (s steadySettings) SetTheme(theme fyne.Theme) {
	if !reflect.DeepEqual(theme, s.Theme()) {
		s.Settings.SetTheme(theme)
	}
}
