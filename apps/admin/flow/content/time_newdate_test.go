package content_test

import (
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
)

// editConcert publishes a concert, and opens it again.
func editConcert(t *testing.T) *window {
	w := as(t, contenttest.Editor)
	w.Press("new")
	w.Type("title", "Koncert", "at", "12.12 18:00")
	equal(t, "offered for a new event", w.HasControl("new_date"), false)
	w.Press("publish")
	w.Edit("Koncert")
	return w
}

func TestMovingAPublishedEventOffersTheStamp(t *testing.T) {
	w := editConcert(t)
	w.Type("at", "12.12 18:00-20:00")
	equal(t, "offered for the same beginning", w.HasControl("new_date"), false)

	w.Type("at", "19.12 18:00")
	w.Press("new_date", "publish")
	moved := w.Item("Koncert").Live
	equal(t, "stamped", moved.NewDate, true)
	equal(t, "it stays until the new date", moved.Schedule.Until > moved.Content.At, true)

	w.Edit("Koncert")
	w.Press("new_date", "publish")
	equal(t, "stamped after the tick is removed", w.Item("Koncert").Live.NewDate, false)
}

func TestTheStampNeedsATickAndAnotherDate(t *testing.T) {
	w := editConcert(t)
	w.Type("at", "19.12 18:00")
	w.Press("new_date")
	w.Type("at", "12.12 18:00")
	w.Press("publish")
	equal(t, "stamped with the old date", w.Item("Koncert").Live.NewDate, false)

	w.Edit("Koncert")
	w.Type("at", "19.12 18:00")
	w.Press("publish")
	equal(t, "stamped without a tick", w.Item("Koncert").Live.NewDate, false)
}

func TestACopyHasNoStamp(t *testing.T) {
	w := editConcert(t)
	w.Type("at", "19.12 18:00")
	w.Press("new_date", "publish", "copy")
	w.Type("title", "Jasełka")
	w.Press("publish")
	equal(t, "stamped", w.Item("Jasełka").Live.NewDate, false)
}

func TestCancellingAnEventSaysHowToMoveIt(t *testing.T) {
	w := as(t, contenttest.Editor)
	publish(w, "Koncert", "at", "12.12 18:00")
	w.Press("call_off")
	w.WantText("Zmienia się tylko termin?")
}
