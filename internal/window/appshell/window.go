package appshell

import (
	"fyne.io/fyne/v2"

	"okienko/internal/text/i18n"
	"okienko/office/machines"
)

// NewWindow returns the window of a role's program, named as in the system's menu.
func NewWindow(a fyne.App, role machines.Role, lang string) fyne.Window {
	w := a.NewWindow("Okienko") // X11 takes the first title for the window's class, which must be plain
	w.SetPadded(false)
	go fyne.Do(func() { Retitle(w, role, lang, "") }) // once the toolkit runs
	return w
}

// Retitle keeps a window's title in the language that it shows. subject may be empty.
func Retitle(w fyne.Window, role machines.Role, lang, subject string) {
	title := i18n.ProgramName(lang, string(role))
	if subject != "" {
		title += " – " + subject
	}
	if title != w.Title() {
		w.SetTitle(title)
	}
}
