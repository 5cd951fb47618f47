package view_test

import (
	"image"
	"reflect"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"okienko/internal/ui/page"
	"okienko/internal/window/pagetest"
	"okienko/widgets"
)

func shownAs[W fyne.CanvasObject](t *testing.T, b page.Block) (*pagetest.Window, W) {
	t.Helper()
	w := pagetest.Open(t, widgets.Day, 1100, 720)
	w.Show(page.Page{Name: "one", Lang: "pl", Focus: b.ID, Left: []page.Block{b}})
	for _, o := range test.LaidOutObjects(w.Content()) {
		if found, ok := o.(W); ok {
			return w, found
		}
	}
	panic("the block has no such widget")
}

func TestASpotMovesByTapAndByKeysWithinItsPicture(t *testing.T) {
	w, spot := shownAs[*widgets.Spot](t, page.Block{Kind: page.Spot, ID: "map", Image: image.NewGray(image.Rect(0, 0, 40, 20))})
	spot.Tapped(&fyne.PointEvent{Position: fyne.NewPos(spot.Size().Width/4, 0)})
	w.Canvas.Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyRight})
	w.Canvas.Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyUp})
	at := func(x int) any { return page.Pointed{ID: "map", Point: image.Pt(x, 0)} }
	if want := []any{at(250), at(260), at(260)}; !reflect.DeepEqual(w.Sent, want) {
		t.Errorf("sent %v, want %v", w.Sent, want)
	}
}

func TestATapOnAWeekPicksItsSpan(t *testing.T) {
	day := func(morning, evening string) page.Day {
		return page.Day{Spans: []page.Span{{ID: morning, To: 720}, {ID: evening, From: 720, To: 1440}}}
	}
	w, week := shownAs[*widgets.Week](t, page.Block{Kind: page.Week, ID: "week", Days: []page.Day{day("a", "b"), day("c", "d")}})
	week.Tapped(&fyne.PointEvent{Position: fyne.NewPos(week.Size().Width/3, week.Size().Height*3/4)})
	if want := []any{page.Picked{ID: "week", Row: "c"}}; !reflect.DeepEqual(w.Sent, want) {
		t.Errorf("sent %v, want %v", w.Sent, want)
	}
}

func TestEnterBeginsALineInALongFieldAndTabLeavesIt(t *testing.T) {
	w, field := shownAs[*widgets.Field](t, page.Block{Kind: page.Field, ID: "text", Long: true, Value: "a"})
	field.Focus().TypedKey(&fyne.KeyEvent{Name: fyne.KeyEnd})
	field.Focus().TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	if want := []any{page.Typed{ID: "text", Text: "a\n"}}; !reflect.DeepEqual(w.Sent, want) || field.Focus().(fyne.Tabbable).AcceptsTab() {
		t.Errorf("sent %q, want %q; or Tab stays in the field", w.Sent, want)
	}
}
