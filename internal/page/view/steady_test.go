package view_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"okienko/internal/page"
	"okienko/internal/phrase"
)

// An error appears when a field loses focus, often by a click on the next one.
func TestAFormErrorMovesNothing(t *testing.T) {
	p := form()
	p.Left = []page.Block{
		{Kind: page.Field, ID: "from", Text: phrase.Words("From"), Form: true},
		{Kind: page.Field, ID: "to", Text: phrase.Words("To"), Form: true},
	}
	p.Focus = "to"
	w := open(t, p)
	at := func() fyne.Position {
		return fyne.CurrentApp().Driver().AbsolutePositionForObject(w.Canvas.Focused().(fyne.CanvasObject))
	}
	before := at()
	p.Left = append([]page.Block(nil), p.Left...)
	p.Left[0].Fault = phrase.Words("Write it like 8:00-16:00.")
	if w.Show(p); at() != before {
		t.Errorf("the field moves from %v to %v", before, at())
	}
}
