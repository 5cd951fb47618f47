package view

import (
	"slices"

	"okienko/apps/desk/flow"
	"okienko/internal/text/i18n"
	"okienko/widgets"
)

// languages holds one button per language, labelled in that language for users who cannot read the
// current one. After sign-in a single button replaces them.
type languages []*widgets.DeskButton

func newLanguages(v *View) languages {
	var all languages
	for _, l := range i18n.Languages {
		b := widgets.NewDeskButton(widgets.ButtonView{}, func() { v.send(flow.LanguageChosen{Lang: l.Code}) })
		b.Keys, b.Types = v.pressed, v.typed
		all = append(all, b)
	}
	return all
}

func (all languages) show(s flow.Screen, on bool) {
	for i, b := range all {
		l := i18n.Languages[i]
		at := slices.Index(s.Languages, l.Code)
		visible(at >= 0 && len(s.Languages) > 1 && on, b)
		view := widgets.ButtonView{Kind: widgets.Tab, Label: l.Name, Size: headerText, On: l.Code == s.Lang}
		if at >= 0 && at == (slices.Index(s.Languages, s.Lang)+1)%len(s.Languages) {
			view.Shortcut = flow.Shortcut(flow.Language)
		}
		b.Set(view)
	}
}

func languageName(code string) string {
	for _, l := range i18n.Languages {
		if l.Code == code {
			return l.Name
		}
	}
	return code
}
