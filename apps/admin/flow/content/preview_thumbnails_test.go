package content_test

import (
	"image"
	"strconv"
	"testing"
	"time"

	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

func rowsIn(w *window, block string) []page.Row {
	b, _ := w.Model.Page().Block(block)
	return b.Rows
}

func namesIn(w *window, block string) []string {
	return builder.Map(rowsIn(w, block), func(r page.Row) string { return r.Text.Literal })
}

func sight(w *window, rows []page.Row) {
	w.Send(page.PicturesVisible{Pictures: builder.Map(rows, func(r page.Row) string { return r.Picture })})
}

func withManyItems(t testing.TB, n int) *window {
	w := contenttest.Open(t, false)
	for i := range n {
		edition := signage.Edition{Content: signage.Content{Kind: signage.Notice, Title: signage.Text{PL: strconv.Itoa(i)}}, Audience: signage.Audience{Everywhere: true}}
		v := signage.Version{Phase: signage.Published, Live: &edition}
		w.State.Signage.Items = append(w.State.Signage.Items, signage.Item{ID: signage.ItemID(strconv.Itoa(i)), Revision: 1, Version: v, Before: &v})
	}
	w.Restart()
	w.Press("tab_content")
	return w
}

func TestOnlyThumbnailsInSightAreDrawnAndFewAreKept(t *testing.T) {
	w := withManyItems(t, 200)
	rows := rowsIn(w, "items")
	for _, from := range []int{0, 5, 0} {
		sight(w, rows[from:from+10])
		w.Advance(time.Second)
	}
	equal(t, "drawn", len(w.ThumbSpecs), 15)
	for from := 0; from < len(rows); from += 10 {
		sight(w, rows[from:from+10])
	}
	rows = rowsIn(w, "items")
	equal(t, "the first and the last are kept", []bool{rows[0].Image != nil, rows[199].Image != nil}, []bool{false, true})
}

// BenchmarkScrollingThumbnails measures one row's scrolling at the end of the longest list.
func BenchmarkScrollingThumbnails(b *testing.B) {
	w := withManyItems(b, signage.MaxItems)
	rows := rowsIn(w, "items")[signage.MaxItems-200:]
	for n := 0; b.Loop(); n++ {
		sight(w, rows[n%188:][:12])
		w.Model.Page()
	}
}

func TestNoPictureOutlivesItsConsent(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "a.jpg", "b.jpg")
	w.Press("shows_children")
	w.Type("consent", "Segregator 4", "consent_until", "30.06")
	w.Press("publish")
	sight(w, rowsIn(w, "items"))
	equal(t, "a thumbnail", rowsIn(w, "items")[0].Image != nil, true)
	w.DefersIntents = true
	w.ApplyCommand(signage.EndConsent{Item: w.Item("a").ID, Files: w.Item("a").Live.Content.Files()[:1]})
	w.Send(content.ThumbDrawn{Tag: w.ThumbSpecs[0].Tag, Image: image.Black}) // a late one
	_, previewed := rowsIn(w, "preview")[0].Image.(*image.Gray)
	equal(t, "thumbnail and preview", []bool{rowsIn(w, "items")[0].Image != nil, previewed}, []bool{false, false})
	w.RunPendingIntents()
	w.Press("round")
	w.ApplyCommand(signage.EndConsent{Item: w.Item("a").ID})
	equal(t, "what the drawer keeps", w.Draws[len(w.Draws)-1].Slide, nil)
}

func TestAnEarlierPictureIsUsedAgainUnlessItNeedsConsent(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "Rysunek.jpg")
	w.Press("shows_children")
	w.Type("consent", "Segregator 4", "consent_until", "30.06")
	w.Press("publish")
	drop(w, "Ratusz.jpg")
	w.Type("alt", "Budynek zimą")
	w.Press("publish", "new", "library")
	equal(t, "offered", namesIn(w, "uploads"), []string{"Ratusz"})
	w.Type("sought", "zima")
	w.Pick("uploads", "Ratusz")
	w.Type("title", "Sesja")
	w.Press("publish")
	equal(t, "picture", w.Item("Sesja").Live.Content.Media, w.Item("Ratusz").Live.Content.Media)
}

func TestWarningsStandAboveAllShapes(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Press("new")
	w.Type("title", "Ferie")
	w.Send(content.PreviewDrawn{Tag: w.Draws[len(w.Draws)-1].Tag + 1, Image: image.Black, Problems: []content.LegibilityProblem{{Screen: "library", Text: phrase.Literal("Za długi.")}}})
	right := w.Model.Page().Right
	equal(t, "below the choice of screens", []any{right[1].Kind, right[2].ID}, []any{page.Note, "preview"})
	equal(t, "shapes", namesIn(w, "preview"), []string{"Foyer", "Biblioteka"})
}

func inRound(t *testing.T) *window {
	w := as(t, contenttest.Editor)
	for _, title := range []string{"C", "B", "A"} {
		publish(w, title)
		w.Advance(time.Second)
	}
	w.Press("round")
	return w
}

func TestTheRoundIsPutInOrderFasterThanTheOfficeAnswers(t *testing.T) {
	w := inRound(t)
	w.WantText("3 treści, razem 0:30")
	w.DefersIntents = true
	w.Press("after", "after")
	w.Send(page.Moved{ID: "round", Row: string(w.Item("C").ID), To: 0})
	equal(t, "shown", namesIn(w, "round"), []string{"C", "B", "A"})
	w.RunPendingIntents()
	equal(t, "stored", w.State.Signage.Screens[0].Order, []signage.ItemID{w.Item("C").ID, w.Item("B").ID, w.Item("A").ID})
	w.Press("edit")
	w.ChooseImportance("often")
	w.Press("publish", "round")
	equal(t, "often", w.Item("C").Live.Often, true)
	w.Send(feed.Contact{})
	w.Press("after")
	equal(t, "without contact", namesIn(w, "round"), []string{"C", "B", "A"})
	w.Send(feed.Contact{Current: true})
	w.SignIn(contenttest.Author)
	w.Press("round")
	equal(t, "an author may order", w.HasControl("after"), false)
}

func TestTheRoundPlays(t *testing.T) {
	w := inRound(t)
	w.Press("play")
	var seen string
	for range 6 {
		w.Advance(signage.ShortestPage / 2)
		seen += w.Draws[len(w.Draws)-1].Slide.Content.Title.PL
	}
	equal(t, "slides", seen, "ABBCCA")
}
