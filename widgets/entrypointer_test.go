package widgets

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"okienko/internal/text/textlimit"
)

func shownField(t *testing.T, f *Field, text string) fyne.Canvas {
	w := test.NewTempWindow(t, f)
	w.Resize(fyne.NewSize(400, 200))
	f.SetText(text)
	w.Canvas().Focus(f.Focus())
	return w.Canvas()
}

func primaryAt(x float32) *desktop.MouseEvent {
	return &desktop.MouseEvent{PointEvent: fyne.PointEvent{Position: fyne.NewPos(x, 20)}, Button: desktop.MouseButtonPrimary}
}

func TestThePointerSelectsInALongLineAsTheToolkitWould(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(NewTheme(Day))
	f, text := NewField("Dni", nil), strings.Repeat("Kasa jest nieczynna. ", 15)
	c, e := shownField(t, f, text), f.entry
	e.Entry.MouseDown(primaryAt(100))
	from := e.CursorColumn
	e.Entry.MouseDown(primaryAt(200))
	to := e.CursorColumn

	e.MouseDown(primaryAt(100))
	origin := fyne.CurrentApp().Driver().AbsolutePositionForObject(e)
	for _, x := range []float32{50, 200} {
		test.Drag(c, origin.AddXY(x, 20), 1, 0)
	}
	if got := e.SelectedText(); got == "" || got != text[from:to] {
		t.Fatalf("got %q selected, want %q", got, text[from:to])
	}
	e.MouseDown(primaryAt(100))
	e.MouseUp(primaryAt(100))
	test.Type(e, "xy")
	if want := text[:from] + "xy" + text[from:]; f.Text() != want {
		t.Errorf("got %q, want %q", f.Text(), want)
	}
}

func TestAClickDoesNotMeasureEveryBeginningOfALongLine(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(NewTheme(Day))
	f := NewField("Dni", nil)
	shownField(t, f, strings.Repeat("kasa ", 400))
	if got := testing.AllocsPerRun(1, func() { f.entry.MouseDown(primaryAt(100)) }); got > 1000 {
		t.Errorf("got %v allocations, want far fewer than the 2000 characters", got)
	}
}

func TestAFullFieldRefusesKeysButNotEnterOrErasing(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(NewTheme(Day))
	entered, refused, full := 0, 0, strings.Repeat("a", textlimit.MaxLine)
	f := NewField("Dni", func() { entered++ })
	f.entry.LimitText(func(textlimit.Refused) { refused++ })
	shownField(t, f, full)
	f.entry.TypedRune('b')
	f.entry.ReplaceText(full + "b")
	f.entry.press(fyne.KeyReturn)
	f.entry.press(fyne.KeyBackspace)
	f.entry.TypedRune('c')
	if f.Text() != full[1:]+"c" || refused != 2 || entered != 1 {
		t.Errorf("got %d characters, %d refusals and %d Enters, want a full field, 2 and 1", len(f.Text()), refused, entered)
	}
}
