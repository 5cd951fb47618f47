package content_test

import (
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/signage"
)

func TestThumbnailAndOpenFormShowACancellation(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "a.jpg")
	w.Press("publish")
	sight(w, rowsIn(w, "items"))
	item := w.State.Signage.Items[0]
	w.ApplyCommand(signage.Cancelling(signage.Announcement{Item: item}))
	sketched := w.ThumbSpecs[len(w.ThumbSpecs)-1].Item
	equal(t, "the thumbnail is cancelled", sketched.IsCancelled(sketched.Edition()), true)
	w.Edit(string(item.ID))
	equal(t, "the form's preview is cancelled", w.Draws[len(w.Draws)-1].Slide.Cancelled, true)
	w.WantText("odwołane")
}
