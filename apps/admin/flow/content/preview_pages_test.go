package content_test

import (
	"slices"
	"strings"
	"testing"

	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/apps/admin/preview"
	"okienko/office/plan"
	"okienko/office/signage"
)

var longLetter = strings.Repeat("Uwagi do projektu może wnieść każdy, na piśmie albo przez internet. ", 12) + "\nJan Kowalski, cukrzyca."

// withRealPages returns a window that divides texts into pages as the screens do.
func withRealPages(t *testing.T, who plan.PersonID) *window {
	w := contenttest.Open(t, true)
	w.Templates = preview.Templates
	w.Restart()
	w.SignIn(who)
	return w
}

// textOfPages returns the text of all pages that are drawn side by side.
func textOfPages(w *window) (text string) {
	sight(w, nil)
	w.ThumbSpecs = nil
	sight(w, rowsIn(w, "pages"))
	for _, spec := range w.ThumbSpecs {
		text += spec.Slide.Content.Text.In(spec.Slide.Variant) + "\n"
	}
	return text
}

func enlargedPage(w *window) *signage.Slide { return w.Draws[len(w.Draws)-1].Slide }

func TestAuthorAndApproverSeeEveryPage(t *testing.T) {
	w := withRealPages(t, contenttest.Author)
	w.Press("new")
	w.Type("title", "Projekt planu", "text", longLetter)
	equal(t, "the author sees the last page", strings.Contains(textOfPages(w), "cukrzyca"), true)
	equal(t, "the first page has it", strings.Contains(enlargedPage(w).Content.Text.PL, "cukrzyca"), false)

	pages := rowsIn(w, "pages")
	w.Pick("pages", pages[len(pages)-1].ID)
	equal(t, "the enlarged page", enlargedPage(w).Page, len(pages))

	w.Press("submit")
	w.Restart()
	w.SignIn(contenttest.Approver)
	equal(t, "she can approve", w.HasControl("approve"), true)
	equal(t, "the approver sees the last page", strings.Contains(textOfPages(w), "cukrzyca"), true)
}

func TestThePagesIncludeALanguageThatOnlyOneScreenShows(t *testing.T) {
	w := contenttest.Open(t, true)
	w.AddScreen("hall", "Poczekalnia", "gok", signage.UsualPanel)
	for i := range 3 {
		w.State.Signage.Screens[i].Settings.Variants = []signage.Variant{signage.Polish}
	}
	w.State.Signage.Screens[3].Settings.Variants = []signage.Variant{signage.English}
	w.Restart()
	w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: "a"}, Unit: "gok", Phase: signage.Submitted, Edition: signage.Edition{
		Content: signage.Content{
			Kind:  signage.Notice,
			Title: signage.Text{PL: "Koncert", EN: "Concert", UK: "Концерт"},
			Text:  signage.Text{PL: "Wstęp wolny.", EN: "Free entry.", UK: "Вхід вільний."},
		},
		Audience: signage.Audience{Units: []plan.UnitID{"gok"}},
	}})
	w.SignIn(contenttest.Approver)
	equal(t, "the pages", textOfPages(w), "Wstęp wolny.\nFree entry.\n")
}

func TestAPageIsDrawnAgainWhenItsTextChanges(t *testing.T) {
	w := withRealPages(t, contenttest.Editor)
	w.Press("new")
	w.Type("title", "Projekt planu", "text", "Wstęp wolny.")
	equal(t, "pages beside a single page", w.HasControl("pages"), false)

	w.Type("text", longLetter)
	sight(w, rowsIn(w, "pages"))
	w.Type("text", longLetter+" Astma.")
	hasNewText := func(s content.ThumbSpec) bool { return strings.Contains(s.Slide.Content.Text.PL, "Astma") }
	equal(t, "drawn again", slices.ContainsFunc(w.ThumbSpecs, hasNewText), true)
}

func TestTheFormStatesTheRunningTimeAndSuggestsShortening(t *testing.T) {
	page := signage.Media{File: signage.File{Sum: strings.Repeat("a", 64), Size: 1000}, Width: 1600, Height: 1000}
	document := func(pages int) signage.Content {
		return signage.Content{Kind: signage.Document, Media: slices.Repeat([]signage.Media{page}, pages)}
	}
	for name, c := range map[string]struct {
		content   signage.Content
		want      string
		isTooLong bool
	}{
		"two pages":       {document(2), "2 strony, razem 0:32.", false},
		"three pages":     {document(3), "3 strony, razem 0:48.", true},
		"three photos":    {signage.Content{Kind: signage.Gallery, Media: document(3).Media}, "3 strony, razem 0:30.", false},
		"three languages": {signage.Content{Kind: signage.Notice, Title: signage.Text{EN: "Letter", UK: "Лист"}}, "3 strony, razem 0:30.", false},
	} {
		w := as(t, contenttest.Editor)
		hangIn(w, "gok", "Pismo", c.content)
		w.Edit("Pismo")
		w.WantText(c.want)
		equal(t, name, strings.Contains(w.Text(), "warto skrócić"), c.isTooLong)
	}
}
