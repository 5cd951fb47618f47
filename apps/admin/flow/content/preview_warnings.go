package content

import (
	"reflect"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// Above the preview, warnings say what would keep people from reading an item: a lost file, text that
// is too small for some screen, or another item that hides it. Legibility is checked while the preview
// is drawn, and arrives with the picture. Its "rivals" are the items that would hide it or be hidden.

// warnings returns what would keep people from reading an item, each with its remedy.
func (pv *previewer) warnings(item signage.Item) (all []phrase.Text) {
	if d := pv.drawn; pv.fileChecker.lacksFile(item.Edition()) {
		all = append(all, phrase.T("editor.file_lost"))
	} else if d.Tag > 0 && d.Image == nil {
		all = append(all, phrase.T("editor.no_picture"))
	}

	all = append(all, pv.illegible(pv.office.screensFor(item))...)
	if ids := pv.monitor.rivals.above; len(ids) > 0 {
		all = append(all, phrase.T("editor.outranked", "Titles", pv.office.titles(ids)))
	}
	if ids := pv.monitor.rivals.below; len(ids) > 0 {
		all = append(all, phrase.T("editor.hides", "Titles", pv.office.titles(ids)))
	}
	return all
}

// illegible returns each problem of legibility once, with the names of its screens unless all
// screens have it.
func (pv *previewer) illegible(screens []signage.Screen) (all []phrase.Text) {
	for _, found := range byProblem(pv.drawn.Problems) {
		// Only one of several equally legible screens was checked. Its problem holds for them all.
		var affected []string
		for _, screen := range screens {
			if pv.office.isLikeAny(screen, found.screens) {
				affected = append(affected, pv.office.screenName(screen))
			}
		}

		text := found.text
		if 0 < len(affected) && len(affected) < len(screens) {
			text = phrase.Literal(pv.office.joinFew(affected) + ": " + pv.office.localize(text))
		}
		all = append(all, text)
	}
	return all
}

// sharedProblem is a problem of legibility with the checked screens that have it.
type sharedProblem struct {
	text    phrase.Text
	screens []signage.ScreenID
}

// byProblem groups equal problems, in the order of their first appearance.
func byProblem(problems []LegibilityProblem) (all []sharedProblem) {
	for _, p := range problems {
		i := slices.IndexFunc(all, func(s sharedProblem) bool { return reflect.DeepEqual(s.text, p.Text) })
		if i < 0 {
			i = len(all)
			all = append(all, sharedProblem{text: p.Text})
		}
		all[i].screens = append(all[i].screens, p.Screen)
	}
	return all
}

// isLikeAny reports whether a screen is as legible as one of some others.
func (ov *officeView) isLikeAny(screen signage.Screen, others []signage.ScreenID) bool {
	return slices.ContainsFunc(others, func(id signage.ScreenID) bool {
		other, _ := ov.signage.Screen(id)
		return isEquallyLegible(screen, other)
	})
}
